//! From JSON to a scenario.

use std::collections::BTreeSet;

use lockstep_framework::check::Check;
use lockstep_framework::format::Constraint;
use lockstep_framework::format::reader::{Fields, Reader};
use lockstep_framework::format::word::meant;
use lockstep_framework::lab::config::{Like, Preset};
use lockstep_framework::lab::json_codec::{named_node, read_disk};
use lockstep_framework::lab::numbered::AnyBug;
use lockstep_framework::lab::query::{LONGEST_QUERY, topic};
use lockstep_framework::lab::session::default_name;
use lockstep_framework::lab::store_codec::{operation, read_clients};
use lockstep_framework::lab::{Lab, LabConfig, Names, TimedChoice};
use lockstep_framework::raft::store::Operation;
use lockstep_kernel::history::keep_ascending;
use lockstep_kernel::network::{LinkSettings, Transport};
use lockstep_kernel::process::NodeId;
use lockstep_kernel::rules::EngineVersion;
use lockstep_kernel::time::Moment;

use super::choice::Known;
use super::exercise::{read_exercise, read_hand_in};
use super::show::{read_screen, read_show};
use super::{VERSION, places, settings};
use crate::asking::check_expected;
use crate::breakpoint::{read_condition, read_outcome};
use crate::{
    Answer, Before, Bookmark, Branch, Caption, Cursor, Date, ErrorKind, Expected, InputError, Kind,
    LONGEST_CAPTION, Question, Scenario, Source, Unit, Wording, Words, check_length, check_moment,
    no_branch,
};

/// The first engine in whose files a program without `sandbox` gets the newest one.
const FIRST_ENGINE_OF_NEWEST_SANDBOX: u32 = 8;

/// Checks the version of a file's format.
pub fn check_version(fields: &Fields<'_>) -> Result<(), InputError> {
    let no_version = || InputError::new("lockstep", ErrorKind::NotA(Kind::Version));
    let version = fields.get("lockstep").and_then(|version| version.number().ok());
    let version = version.ok_or_else(no_version)?;
    if version != VERSION {
        return Err(InputError::new("lockstep", ErrorKind::UnknownVersion(version)));
    }
    Ok(())
}

/// Reads a scenario, apart from the version of its format.
pub(super) fn scenario(fields: &Fields<'_>) -> Result<Scenario, InputError> {
    let labs = Lab::ALL.map(Lab::name);
    let lab = fields.require("lab").map_err(|problem| problem.instead(labs.map(Into::into).into()));
    let kind = lab?.one_of(&Lab::ALL, Lab::name)?;
    let usual = LabConfig::default_of(kind);
    let mut scenario = Scenario { config: usual, ..Scenario::default() };
    let mut engine = None;
    fields.read("engine", &mut engine, |field| Ok(Some(field.narrow()?)))?;
    // A digest pins the steps that the file's own version took.
    let is_old =
        fields.has("digest") || engine.is_some_and(|it| it < FIRST_ENGINE_OF_NEWEST_SANDBOX);
    fields.read("seed", &mut scenario.seed, Reader::number)?;
    fields.read("until", &mut scenario.until_us, Reader::duration)?;
    if let Some(field) = fields.get("config") {
        scenario.config = config(&field, kind, is_old)?;
    }
    let known = Known { names: scenario.config.names(), config: &scenario.config };
    if let Some(choices) = fields.get("choices") {
        (scenario.choices, scenario.by_hand) = known.choices(
            &choices,
            (0, Moment::START),
            (&mut scenario.captions, &mut scenario.joined),
        )?;
    }
    // Row `first` of `fields/scenario`: The name of the first branch. Default: `"A"`.
    fields.read("first", &mut scenario.first, owned)?;
    if let Some(branches) = fields.get("branches") {
        for (place, branch) in (1..).zip(branches.list()?) {
            let among = (&mut scenario.captions, &mut scenario.joined);
            scenario.branches.push(known.branch(place, &branch, among)?);
        }
    }
    // Row `bookmarks` of `fields/scenario`: Places to jump to, each `{"branch": 0, "at": moment,
    // "say": text}`. `say` is optional, and can be `{"en": …, "id": …}`. The page treats bookmarks
    // as captions.
    if let Some(bookmarks) = fields.get("bookmarks") {
        scenario.bookmarks = read_bookmarks(&bookmarks, scenario.branches.len())?;
    }
    if let Some(breakpoints) = fields.get("breakpoints") {
        for field in breakpoints.list()? {
            let condition = read_condition(field.path(), field.text()?, kind, known.names)?;
            scenario.breakpoints.push(condition);
        }
    }
    // Row `cursor` of `fields/scenario`: The opening position: `{"branch": 0, "at": moment}`.
    // Default: the start.
    fields.read("cursor", &mut scenario.cursor, |field| Ok(Some(cursor(field)?)))?;
    // Row `compare` of `fields/scenario`: The number of a branch that is shown beside the cursor's,
    // with their first difference.
    fields.read("compare", &mut scenario.compare, |field| Ok(Some(field.narrow()?)))?;
    // Row `beside` of `fields/scenario`: Up to two other configurations, each written like
    // `config`. The page runs them side by side on one clock, with the same seed, and the same
    // choices by name. Only a file can show three runs at once.
    if let Some(beside) = fields.get("beside") {
        for field in beside.list()? {
            scenario.beside.push(config(&field, kind, is_old)?);
        }
    }
    // Row `before` of `fields/scenario`: The run that a change of the settings has replaced: its
    // `seed`, `config` and `choices`, without captions. The page compares the steps of both runs,
    // as **What if** does.
    fields.read("before", &mut scenario.before, |field| {
        Ok(Some(Box::new(before(field, kind, is_old)?)))
    })?;
    // Row `metrics` of `fields/scenario`: `true` opens the laboratory with metrics in place of the
    // picture.
    fields.read("metrics", &mut scenario.metrics, Reader::boolean)?;
    // Row `layer` of `fields/scenario`: In the `system` lab, the layer that is shown alone, such as
    // `"raft"`. Default: all layers.
    fields.read("layer", &mut scenario.layer, |field| {
        Ok(Some(field.one_of(&Lab::ALL, Lab::name)?))
    })?;
    if let Some(field) = fields.get("show") {
        let screen = read_screen(&field, &scenario.config, scenario.layer.unwrap_or(kind))?;
        scenario.screen = Some(Box::new(screen));
    }
    fields.read("digest", &mut scenario.digest, |field| Ok(Some(digest(field)?)))?;
    fields.read("expect", &mut scenario.expect, expect)?;
    // Row `quiz` of `fields/scenario`: `true` makes the reader guess the planted bugs.
    fields.read("quiz", &mut scenario.quiz, Reader::boolean)?;
    // Row `source` of `fields/scenario`: `{"date": "2020-11-02", "url": "https://…"}` names the
    // real incident that the run models. The URL must begin with `https://`.
    fields.read("source", &mut scenario.source, |field| Ok(Some(source(field)?)))?;
    // Row `title` of `fields/scenario`: A text, or `{"en": …, "id": …}` for English and Indonesian.
    fields.read("title", &mut scenario.title, wording)?;
    if let Some(field) = fields.get("exercise") {
        scenario.exercise = Some(Box::new(read_exercise(&field, &scenario.config)?));
    }
    if let Some(field) = fields.get("hand_in") {
        scenario.hand_in = Some(Box::new(read_hand_in(&field, &scenario.config)?));
    }
    fields.finish()?;
    scenario.config.rules = match engine {
        Some(engine) => EngineVersion::of(engine),
        // The first engine did not write its version, and it alone wrote digests without one.
        None if scenario.digest.is_some() => EngineVersion::FIRST,
        // A person wrote the file.
        None => EngineVersion::TODAY,
    };
    scenario.captions.sort_by_key(Caption::place);
    scenario.bookmarks.sort_by_key(Bookmark::place);
    Ok(scenario)
}

/// Reads the run before a change.
fn before(reader: &Reader<'_>, lab: Lab, is_old: bool) -> Result<Before, InputError> {
    let fields = reader.fields()?;
    let (mut seed, mut own) = (Scenario::default().seed, LabConfig::default_of(lab));
    fields.read("seed", &mut seed, Reader::number)?;
    fields.read("config", &mut own, |field| config(field, lab, is_old))?;
    let (known, mut captions, mut joined) =
        (Known { names: own.names(), config: &own }, vec![], vec![]);
    let read = |field| known.choices(&field, (0, Moment::START), (&mut captions, &mut joined));
    let (choices, by_hand) = fields.get("choices").map(read).transpose()?.unwrap_or_default();
    if !captions.is_empty() {
        return Err(InputError::new("before.choices", ErrorKind::TooLong(0, Unit::Captions)));
    }
    fields.finish()?;
    Ok(Before { config: own, seed, choices, by_hand, joined })
}

fn owned(reader: &Reader<'_>) -> Result<String, InputError> {
    reader.text().map(str::to_owned)
}

fn cursor(reader: &Reader<'_>) -> Result<Cursor, InputError> {
    let fields = reader.fields()?;
    let at = fields.require("at")?.moment()?;
    let mut cursor = Cursor { branch: 0, at };
    fields.read("branch", &mut cursor.branch, Reader::narrow)?;
    fields.finish()?;
    Ok(cursor)
}

fn source(reader: &Reader<'_>) -> Result<Source, InputError> {
    let fields = reader.fields()?;
    let date = fields.require("date")?.parsed(Kind::Date, Date::parse)?;
    let url = owned(&fields.require("url")?)?;
    fields.finish()?;
    Ok(Source { date, url })
}

fn digest(reader: &Reader<'_>) -> Result<u64, InputError> {
    let hexadecimal = |text: &str| {
        let digits = text.len() == 16 && text.bytes().all(|byte| byte.is_ascii_hexdigit());
        if digits { u64::from_str_radix(text, 16).ok() } else { None }
    };
    reader.parsed(Kind::Digest, hexadecimal)
}

fn expect(reader: &Reader<'_>) -> Result<Vec<(Check, Expected)>, InputError> {
    let checks: Vec<Check> = Check::all().collect();
    let names: Vec<&str> = checks.iter().copied().map(Check::name).collect();
    let pair = |(name, verdict): (&str, Reader<'_>)| {
        let check = meant(name, &names);
        let check = check.ok_or_else(|| verdict.unknown(name, &names, ErrorKind::NoSuchName))?;
        Ok((checks[check], verdict.one_of(&Expected::ALL, Expected::name)?))
    };
    let mut pairs: Vec<_> = reader.fields()?.all().map(pair).collect::<Result<_, _>>()?;
    pairs.sort_unstable_by_key(|(check, _)| *check);
    Ok(pairs)
}

/// The fields of a configuration that are about the cluster which runs Raft.
const CLUSTER: [&str; 10] = [
    "servers",
    "clients",
    "election_timeout",
    "heartbeat",
    "most_entries",
    "disk",
    "request_timeout",
    "retry",
    "load",
    "voters",
];

fn read_cluster(fields: &Fields<'_>, config: &mut LabConfig) -> Result<(), InputError> {
    fields.read("servers", &mut config.servers, Reader::few)?;
    fields.read("clients", &mut config.clients, Reader::few)?;
    let mut election = (config.election_min_us, config.election_max_us);
    fields.read("election_timeout", &mut election, Reader::durations)?;
    (config.election_min_us, config.election_max_us) = election;
    fields.read("heartbeat", &mut config.heartbeat_us, Reader::duration)?;
    fields.read("most_entries", &mut config.max_entries, Reader::narrow)?;
    read_disk(fields, config)?;
    read_clients(fields, config)?;
    fields.read("voters", &mut config.voters, Reader::few)
}

/// Reads a configuration. In a file that `is_old`, a program may be as old as its language.
fn config(reader: &Reader<'_>, lab: Lab, is_old: bool) -> Result<LabConfig, InputError> {
    let (fields, mut config) = (reader.fields()?, LabConfig::default_of(lab));
    // A preset comes first, so that every other field overrides it.
    let presets = config.lab().manifest().map_or(&[][..], |manifest| manifest.presets);
    if config.lab().has_store() {
        if let Some(like) = fields.get("like") {
            let known = || Like::ALL.map(|like| like.name().into()).into();
            let like = like.one_of(&Like::ALL, Like::name).map_err(|it| it.instead(known()));
            like?.apply(&mut config);
        }
    } else if presets.is_empty() {
        if fields.has("like") {
            return Err(fields
                .require("like")?
                .problem(ErrorKind::OutOfBounds(Constraint::BelongToLab)));
        }
    } else if let Some(like) = fields.get("like") {
        let known = || presets.iter().map(|preset| preset.name.into()).collect();
        let preset = like.one_of(presets, |it| it.name).map_err(|it| it.instead(known()))?;
        config.declared_mut().into_iter().for_each(preset.apply);
    }
    // A declared lab reads its node counts itself, and may use the other names for its parameters.
    let of_cluster =
        CLUSTER.into_iter().find(|name| config.declared().is_none() && fields.has(name));
    if config.lab().has_raft() {
        read_cluster(&fields, &mut config)?;
    } else if let Some(name) = of_cluster {
        // Where there is no cluster, only that can be said of it which the lab has a use for.
        read_cluster(&fields, &mut config)?;
        if config.lab().schema().check(&config).is_err_and(|it| it.must == Constraint::BelongToLab)
        {
            let wrong = ErrorKind::OutOfBounds(Constraint::BelongToLab);
            return Err(fields.require(name)?.problem(wrong));
        }
    }
    if let Some(network) = fields.get("network") {
        let network = network.fields()?;
        network.read("transport", &mut config.transport, transport)?;
        config.network = links(&network, config.network)?;
        network.finish()?;
    }
    if let Some(features) = fields.get("features") {
        settings::read(&features, &mut config)?;
    }
    let own = config.lab().json_codec();
    own.read(&fields, &mut config)?;
    if let Some(program) = config.declared_mut().and_then(|own| own.program.as_mut())
        && is_old
        && !fields.has("sandbox")
    {
        program.sandbox = program.oldest_sandbox();
    }
    // Names are resolved below, so there must be few enough nodes to be numbered.
    config.check().map_err(|problem| InputError::of_config("config.", problem))?;
    let names = config.names();
    own.read_named(&fields, &mut config)?;
    config.places = places::read(&fields, names)?;
    if let Some(start) = fields.get("start") {
        if !config.lab().has_raft() && start.fields()?.all().next().is_some() {
            return Err(start.problem(ErrorKind::OutOfBounds(Constraint::BelongToLab)));
        }
        for (name, preset_of) in start.fields()?.all() {
            let server = named_node(&preset_of, name, names)?;
            if server.0 >= names.servers {
                return Err(preset_of.problem(ErrorKind::OutOfBounds(Constraint::NameServers)));
            }
            config.presets.push((server, preset(&preset_of, names)?));
        }
        config.presets.sort_unstable_by_key(|(server, _)| *server);
    }
    if let Some(bugs) = fields.get("bugs") {
        for name in bugs.list()? {
            let bug = any_bug(&name, config.lab())?;
            if config.all_bugs().any(|other| other == bug) {
                return Err(name.problem(ErrorKind::Repeated));
            }
            config.plant(bug).map_err(|must| name.problem(ErrorKind::OutOfBounds(must)))?;
        }
        config.sort_bugs();
    }
    if !config.lab().has_raft() {
        let of_raft = [&CLUSTER[..], &["start"]].concat();
        fields.offer_only(&of_raft, &config.lab().schema().shared_fields());
    }
    settings::refuse_misplaced(&fields, config.lab())?;
    fields.finish()?;
    Ok(config)
}

fn transport(reader: &Reader<'_>) -> Result<Transport, InputError> {
    reader.one_of(&Transport::ALL, Transport::name)
}

pub(super) fn network(
    reader: &Reader<'_>,
    usual: LinkSettings,
) -> Result<LinkSettings, InputError> {
    let fields = reader.fields()?;
    let settings = links(&fields, usual)?;
    fields.finish()?;
    Ok(settings)
}

/// How links behave that differ from others.
fn links(fields: &Fields<'_>, usual: LinkSettings) -> Result<LinkSettings, InputError> {
    let mut settings = usual;
    let mut delay = (settings.delay_min_us, settings.delay_max_us);
    fields.read("delay", &mut delay, Reader::durations)?;
    (settings.delay_min_us, settings.delay_max_us) = delay;
    fields.read("loss", &mut settings.loss, Reader::probability)?;
    fields.read("duplicate", &mut settings.duplicate, Reader::probability)?;
    fields.read("reorder", &mut settings.reorder, Reader::probability)?;
    Ok(settings)
}

/// A bug. One of another lab is known too, and refused elsewhere; what is offered is this lab's.
pub(super) fn any_bug(reader: &Reader<'_>, lab: Lab) -> Result<AnyBug, InputError> {
    let all: Vec<AnyBug> = AnyBug::all().collect();
    let known = reader.one_of(&all, AnyBug::name);
    let here: Vec<AnyBug> = all.into_iter().filter(|bug| bug.is_of(lab)).collect();
    known.or_else(|_| reader.one_of(&here, AnyBug::name))
}

fn preset(reader: &Reader<'_>, names: Names) -> Result<Preset, InputError> {
    let fields = reader.fields()?;
    let mut preset = Preset::default();
    if let Some(log) = fields.get("log") {
        preset.log = log.list()?.iter().map(preset_entry).collect::<Result<_, _>>()?;
    }
    preset.term = preset.log.last().map_or(0, |(term, _)| *term);
    fields.read("term", &mut preset.term, Reader::number)?;
    fields.read("vote", &mut preset.voted_for, |field| Ok(Some(node(field, names)?)))?;
    fields.finish()?;
    let wrong = |must| reader.problem(ErrorKind::OutOfBounds(must));
    preset.check(names.servers).map_err(wrong)?;
    Ok(preset)
}

fn preset_entry(reader: &Reader<'_>) -> Result<(u64, Option<Operation>), InputError> {
    if let Ok(term) = reader.number() {
        return Ok((term, None));
    }
    let fields = reader.fields()?;
    let term = fields.require("term")?.number()?;
    let operation = operation(&fields)?;
    fields.finish()?;
    Ok((term, Some(operation)))
}

pub(super) fn node(reader: &Reader<'_>, names: Names) -> Result<NodeId, InputError> {
    let name = reader.text().map_err(|_| reader.not_a(Kind::Node))?;
    named_node(reader, name, names)
}

/// The lists that grow while choices are read: the captions, and the choices that continue a move.
type Among<'a> = (&'a mut Vec<Caption>, &'a mut Vec<Cursor>);

impl Known<'_> {
    /// The choices of a branch, which grows at `from`, and the places of those that a person made
    /// who played. Captions stand among them.
    fn choices(
        &self,
        reader: &Reader<'_>,
        (branch, from): (usize, Moment),
        (captions, joined): Among<'_>,
    ) -> Result<(Vec<TimedChoice>, Vec<usize>), InputError> {
        let (mut choices, mut by_hand): (Vec<TimedChoice>, Vec<usize>) = (Vec::new(), Vec::new());
        let (mut moments, mut continuing) = (Vec::new(), Vec::new());
        for item in reader.list()? {
            let fields = item.fields()?;
            let at = fields.require("at")?;
            let moment = at.moment()?;
            check_moment(at.path(), moment)?;
            if fields.has("say") {
                let said = self.caption(&fields.require("say")?, moment)?;
                captions.push(Caption { branch, ..said });
            } else {
                if choices.last().is_some_and(|(before, _)| moment.time_us < before.time_us) {
                    return Err(at.problem(ErrorKind::OutOfOrder));
                }
                let choice = self.choice(&fields)?;
                // The page writes it, and nobody misses it who writes a file.
                if fields.has("by_hand") && fields.require("by_hand")?.boolean()? {
                    by_hand.push(choices.len());
                }
                if fields.has("same_move") && fields.require("same_move")?.boolean()? {
                    continuing.push(choices.len());
                }
                choices.push((moment, choice));
                moments.push(at);
            }
            fields.finish()?;
        }
        keep_ascending(&mut choices);
        joined.extend(continuing.into_iter().map(|index| Cursor { branch, at: choices[index].0 }));
        match choices.iter().zip(&moments).find(|((moment, _), _)| *moment < from) {
            Some((_, at)) => Err(at.problem(ErrorKind::OutOfOrder)),
            None => Ok((choices, by_hand)),
        }
    }

    fn caption(&self, reader: &Reader<'_>, at: Moment) -> Result<Caption, InputError> {
        let Ok(fields) = reader.fields() else {
            let Wording { english, indonesian } = wording(reader)?;
            return Ok(Caption::new(at, english, indonesian));
        };
        let words = in_languages(&fields)?;
        let says_nothing = words.is_none();
        let Wording { english, indonesian } = words.unwrap_or_default();
        let mut caption = Caption::new(at, english, indonesian);
        let lab = self.config.lab();
        let known = |field: &Reader<'_>, query: &str, guessed: bool| {
            let topic = topic(lab, self.names, query, guessed);
            topic.map(drop).map_err(|(wrong, forms)| field.problem(wrong).instead(forms))
        };
        // Row `ask` of `fields/say`: A query for the reader to predict. The run answers it at the
        // next caption.
        if let Some(ask) = fields.get("ask") {
            let query = query(&ask)?;
            known(&ask, &query, true)?;
            caption.ask = Some(Question::of_run(query));
        } else if let Some(answers) = fields.get("answers") {
            // Row `answers` of `fields/say`: Instead of `ask`: 2 to 6 answers. Each is a text of up
            // to 80 characters, or one for each language.
            // Row `right` of `fields/say`: The correct one of the `answers`.
            let answer = written(reader.path(), &answers, &fields.require("right")?)?;
            caption.ask = Some(Question::new(answer));
        } else if let Some(goal) = fields.get("decided") {
            // Row `decided` of `fields/say`: Instead of `ask`: a goal, such as `"locks deadlock"`.
            // The reader taps the moment at which the outcome was decided, and then sees the curve
            // up to this caption.
            let text = query(&goal)?;
            read_outcome(goal.path(), &text, lab, self.names)?;
            let answer = Answer::Decided(text);
            caption.ask = Some(Question::new(answer));
        } else if let Some(possible) = fields.get("possible") {
            // Row `possible` of `fields/say`: Instead of `ask`: any query. The reader marks the
            // answers that are possible at `until`, and the page then counts the futures from this
            // caption on.
            let text = query(&possible)?;
            known(&possible, &text, false)?;
            let answer = Answer::Possible(text);
            caption.ask = Some(Question::new(answer));
        }
        if let Some(question) = &mut caption.ask {
            // Row `question` of `fields/say`: A separate line for the question: a text, or one for
            // each language. With `true`, the page words it ("Who leads at 0.5 s?"). By default,
            // the caption itself asks.
            fields.read("question", &mut question.words, words_of)?;
            question.check(reader.path())?;
        }
        if let Some(show) = fields.get("show") {
            caption.show = Some(Box::new(read_show(&show, self.config)?));
        }
        // Without a sentence there must be a question.
        let is_put = caption.ask.as_ref().is_some_and(|asked| asked.words != Words::Sentence);
        if says_nothing && !is_put {
            fields.finish()?;
            return Err(reader.problem(ErrorKind::Missing));
        }
        if let Some(expect) = fields.get("expect") {
            for (query, answer) in expect.fields()?.all() {
                check_expected(lab, self.names, query)
                    .map_err(|(wrong, forms)| answer.problem(wrong).instead(forms))?;
                let text = answer.spelling().ok_or_else(|| answer.not_a(Kind::Text))?;
                caption.expect.push((query.to_owned(), text.to_owned()));
            }
            caption.expect.sort_unstable();
        }
        fields.finish()?;
        Ok(caption)
    }

    fn branch(
        &self,
        place: usize,
        reader: &Reader<'_>,
        among: Among<'_>,
    ) -> Result<Branch, InputError> {
        let fields = reader.fields()?;
        let at = fields.require("at")?.moment()?;
        let mut branch = Branch {
            parent: 0,
            at,
            name: default_name(place),
            choices: Vec::new(),
            by_hand: Vec::new(),
            follows: None,
        };
        fields.read("from", &mut branch.parent, Reader::narrow)?;
        fields.read("name", &mut branch.name, owned)?;
        if let Some(choices) = fields.get("choices") {
            (branch.choices, branch.by_hand) = self.choices(&choices, (place, at), among)?;
        }
        let mut follows = false;
        fields.read("follow", &mut follows, Reader::boolean)?;
        if follows {
            let mut without = Vec::new();
            fields.read("without", &mut without, |field| {
                field.list()?.iter().map(Reader::moment).collect()
            })?;
            branch.follows = Some(without);
        }
        fields.finish()?;
        Ok(branch)
    }
}

/// A query as it is kept: with one space between its words.
fn query(reader: &Reader<'_>) -> Result<String, InputError> {
    let text = reader.text()?;
    check_length(reader.path(), text, LONGEST_QUERY)?;
    Ok(text.split_whitespace().collect::<Vec<_>>().join(" "))
}

fn said(reader: &Reader<'_>) -> Result<String, InputError> {
    let text = reader.text()?;
    check_length(reader.path(), text, LONGEST_CAPTION)?;
    Ok(text.to_owned())
}

/// Bookmarks, in any order; each branch has one at a moment.
fn read_bookmarks(reader: &Reader<'_>, last_branch: usize) -> Result<Vec<Bookmark>, InputError> {
    let mut bookmarks = Vec::new();
    let mut places = BTreeSet::new();
    for item in reader.list()? {
        let fields = item.fields()?;
        let at = fields.require("at")?;
        let moment = at.moment()?;
        check_moment(at.path(), moment)?;
        let mut branch = 0;
        fields.read("branch", &mut branch, |field| {
            let branch = field.narrow()?;
            if branch <= last_branch {
                Ok(branch)
            } else {
                Err(field.problem(no_branch(last_branch)))
            }
        })?;
        let mut say = Wording::default();
        fields.read("say", &mut say, wording)?;
        let Wording { english, indonesian } = say;
        fields.finish()?;
        let bookmark = Bookmark { branch, at: moment, english, indonesian };
        if !places.insert(bookmark.place()) {
            return Err(at.problem(ErrorKind::Repeated));
        }
        bookmarks.push(bookmark);
    }
    Ok(bookmarks)
}

/// A text, or one in each language, of which one is enough.
pub fn wording(reader: &Reader<'_>) -> Result<Wording, InputError> {
    let Ok(fields) = reader.fields() else { return said(reader).map(Wording::one) };
    let texts = in_languages(&fields)?;
    fields.finish()?;
    texts.ok_or_else(|| reader.problem(ErrorKind::Missing))
}

/// The text that fields say in one language or in both, if they do.
pub fn in_languages(fields: &Fields<'_>) -> Result<Option<Wording>, InputError> {
    let text = |language| fields.get(language).map(|field| said(&field)).transpose();
    Ok(match (text("en")?, text("id")?) {
        (Some(english), Some(indonesian)) => Some(Wording { english, indonesian }),
        (one, other) => one.or(other).map(Wording::one),
    })
}

/// How a question is put: `true`, or a text.
fn words_of(reader: &Reader<'_>) -> Result<Words, InputError> {
    match reader.boolean() {
        Ok(is_usual) if reader.text().is_err() => {
            Ok(if is_usual { Words::Usual } else { Words::Sentence })
        }
        _ => wording(reader).map(Words::Written),
    }
}

/// The answers that a caption offers. The right one is named by its text.
fn written(caption: &str, all: &Reader<'_>, right: &Reader<'_>) -> Result<Answer, InputError> {
    let all = all.list()?.iter().map(wording).collect::<Result<_, _>>()?;
    let mut answer = Answer::Written { all, right: 0 };
    // Before the right one is looked for: there may be far too many.
    answer.check(caption)?;
    if let Answer::Written { all, right: place } = &mut answer {
        let english: Vec<&str> = all.iter().map(|answer| &*answer.english).collect();
        let indonesian: Vec<&str> = all.iter().map(|answer| &*answer.indonesian).collect();
        let found = right.which(&english);
        *place = found.or_else(|problem| right.which(&indonesian).map_err(|_| problem))?;
    }
    Ok(answer)
}
