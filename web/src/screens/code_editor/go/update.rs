//! Takes a file through its stages, and opens its run.

use lockstep_core::lab::declared::Program;
use lockstep_core::labs::code::{Challenge, stored_name};
use lockstep_core::scenario::Scenario;
use lockstep_sandbox::go::file::{Contents, RUN, with_section};

use crate::screens::code_editor::go::{Action, Binary, Problem, Request, State, Task};
use crate::screens::code_editor::list::named_in;
use crate::screens::code_editor::update::plain_run;
use crate::shared::worker::Answer;
use crate::shared::worker::futures::unpack;

/// Applies an action. `awaited` is the link that asks for a file, or empty, and `shown` the
/// challenge on the screen.
pub(crate) fn update(
    state: &mut State,
    action: Action,
    awaited: &str,
    shown: Option<Challenge>,
) -> Option<Request> {
    match action {
        Action::Open(file) => Some(Request::Browser(Task::Read(file))),
        // The screen says which file it is still opening.
        Action::Read(..) if state.arriving.is_some() => None,
        Action::Read(name, bytes) => {
            let (challenge, link) =
                (named_in(&name).or(shown), hash_in(awaited).map(|_| awaited.to_owned()));
            state.arriving = Some(Binary { name, link, challenge, ..Binary::default() });
            state.refused = None;
            Some(Request::Meter(bytes))
        }
        Action::Metered(bytes, answer) => match fill(state.arriving.as_mut()?, bytes, answer) {
            Ok(task) => Some(Request::Browser(task)),
            Err(problem) => refuse(state, problem),
        },
        Action::Compiled(false) => refuse(state, Problem::NotCompiled),
        Action::Compiled(true) => {
            let binary = state.loaded.insert(state.arriving.take()?);
            let (link, challenge, program) =
                (binary.link.take(), binary.challenge, Program::go(&binary.hash));
            let run =
                plain_run(challenge.unwrap_or(Challenge::Blank), program, state.loaded_parts());
            Some(link.map_or(Request::Begin(run, challenge.is_some()), Request::Replay))
        }
        Action::Choose(challenge) => {
            let program = Program::go(&state.loaded.as_ref()?.hash);
            Some(Request::Begin(plain_run(challenge, program, state.parts()), false))
        }
        Action::Select(selection) => {
            state.selection = selection;
            let program = Program::go(&state.loaded.as_ref()?.hash);
            Some(Request::Begin(plain_run(Challenge::RaftStore, program, state.parts()), true))
        }
        Action::ShowFile(name, step) => {
            state.chosen_file = Some((name, step));
            None
        }
        Action::Save => Some(Request::Link),
        Action::SaveWith(link) => {
            let Binary { name, bytes, .. } = state.loaded.as_ref()?;
            let stem = name.rsplit_once('.').map_or(&**name, |(stem, _)| stem);
            let name = format!("{}-run.wasm", stem.trim_end_matches("-run"));
            Some(Request::Browser(Task::Download { name, bytes: with_section(bytes, RUN, &link) }))
        }
    }
}

/// Returns the hash of the Go program that a link names.
pub(super) fn hash_in(link: &str) -> Option<String> {
    Scenario::decode(link).ok()?.config.go_hash().map(str::to_owned)
}

fn refuse(state: &mut State, problem: Problem) -> Option<Request> {
    state.refused = state.arriving.take().map(|binary| (binary.name, problem));
    None
}

/// Completes a file's record from the web worker's answer. An awaited run goes before its own.
fn fill(binary: &mut Binary, mut bytes: Vec<u8>, answer: Answer) -> Result<Task, Problem> {
    let contents = match answer {
        Err(reason) if !reason.is_empty() => return Err(Problem::Refused(reason)),
        answer => answer.ok().and_then(|text| unpack(&text)),
    };
    let Contents { hash, program_bytes, about, run, metered } =
        contents.ok_or(Problem::NoWorker)?;
    let links = Vec::from_iter(binary.link.take().into_iter().chain(run));
    binary.link = links.iter().find(|link| hash_in(link).as_ref() == Some(&hash)).cloned();
    if binary.link.is_none() && !links.is_empty() {
        return Err(Problem::OtherProgram(hash));
    }
    bytes.truncate(program_bytes);
    (binary.hash, binary.bytes) = (hash.clone(), bytes);
    binary.has_parts = about.has_parts;
    binary.challenge = Challenge::named(&about.challenge).or(binary.challenge);
    for (name, text) in about.sources {
        let name = stored_name(&name);
        if binary.sources.iter().all(|(known, _)| *known != name) {
            binary.sources.push((name, text.into()));
        }
    }
    Ok(Task::Compile { hash, metered })
}
