//! Opening another run: from the gallery, a link, a file, or set up on the page.

use lockstep_core::exercise::BuiltIn;
use lockstep_core::scenario::gallery::{ShortLink, Story, Unknown};
use lockstep_core::scenario::{LONGEST_NAME, Problem, Scenario, Wrong};
use lockstep_core::sim::rules::Rules;
use web_sys::File;

use crate::app::action::Open;
use crate::app::effect::Effect;
use crate::app::features;
use crate::app::features::trail;
use crate::app::languages;
use crate::app::model::{Dialog, Model, Notice};
use crate::app::parts::lazy_ui;
use crate::app::recordings;
use crate::app::update::visit::visit;
use crate::app::update::{playing, say};
use crate::app::writing;
use crate::labs::first_run;
use crate::labs::sweep::Sweep;
use crate::player::interventions::Interventions;
use crate::player::playback::update as playback;
use crate::screens::catalogue::{self, Shown};
use crate::screens::code_editor;
use crate::screens::exercise;
use crate::screens::side_by_side::SideBySide;
use crate::screens::story::{self, Telling};
use crate::screens::story_editor::Author;
use crate::shared::run::focus::Focus;
use crate::shared::run::history::Watch;
use crate::shared::run::{Origin, Play, Player, Replay, stories};
use crate::shared::worker::{Answer, Errand};
use crate::tools::branches::Branches;
use crate::tools::film::Film;
use crate::tools::inspect::Tab;
use crate::tools::quiz::Quiz;

/// What was asked for and has not begun.
#[derive(Debug, Default)]
pub struct Opening {
    /// The number of files that the web worker has not read yet.
    pub reading: usize,
    /// A file is to be opened when it is read, and this is to be done then.
    pub then: Option<Vec<Play>>,
    /// Another program has asked for something a moment ago.
    pub is_asked: bool,
}

impl Opening {
    /// Whether there is such a thing.
    #[must_use]
    pub const fn awaits(&self) -> bool {
        self.is_asked || self.then.is_some()
    }
}

pub(crate) fn open(model: &mut Model, open: Open) -> Vec<Effect> {
    match open {
        Open::Welcome => {
            let first = Story::ALL[0];
            let effects = install(model, &stories::scenario(first), Origin::Gallery(first));
            model.author = Author::default();
            model.story = Some(story::update::welcome(&mut model.run));
            effects
        }
        Open::Story(story) => install(model, &stories::scenario(story), Origin::Gallery(story)),
        Open::TodaysRules => {
            let scenario = model.scenario().by_rules(Rules::TODAY);
            install(model, &scenario, model.run.origin)
        }
        Open::Lab(lab) if lab.has_program() => writing::open(model, ""),
        Open::Lab(lab) if features::exercise_editor::shown(model).is_some() => {
            features::exercise_editor::begin_in(model, lab)
        }
        Open::Lab(lab) => {
            let (scenario, origin) = first_run(lab);
            install(model, &scenario, origin)
        }
        Open::Link(link) => {
            of_short(model, &link).unwrap_or_else(|| decoded(model, &link, Origin::Link))
        }
        Open::Visit(state, fragment) => visit(model, state.as_deref(), &fragment),
        Open::Chosen(files, _) if files.iter().any(|it| languages::is_catalogue(&it.name())) => {
            languages::read(model, files)
        }
        Open::Chosen(files, bytes) if let Some(name) = writing::program_in(&files) => {
            writing::load(model, &name, bytes)
        }
        Open::Chosen(files, start)
            if recordings::are_logs(
                model,
                &Vec::from_iter(files.iter().map(File::name)),
                &start,
            ) =>
        {
            recordings::open(model, files)
        }
        Open::File(bytes) | Open::Chosen(_, bytes) => {
            model.opening.reading += 1;
            model.opening.then = Some(Vec::new());
            vec![Effect::Ask(Errand::Read(bytes), model.preferences.language)]
        }
        Open::Read(answer) => read(model, answer),
        Open::Unwritten(problem) => say(model, Notice::NotWritten(problem)),
        Open::Then(play) => match &mut model.opening.then {
            Some(then) => {
                then.push(play);
                Vec::new()
            }
            None => playing::play(model, play),
        },
    }
}

/// Opens what a link says.
pub(crate) fn decoded(model: &mut Model, link: &str, origin: Origin) -> Vec<Effect> {
    show(model, Scenario::decode(link), origin)
}

/// Shows what was in a link, or says why that cannot be opened.
pub(super) fn show(
    model: &mut Model,
    link: Result<Scenario, Problem>,
    origin: Origin,
) -> Vec<Effect> {
    match link {
        Ok(scenario) => {
            let effects = install(model, &scenario, origin);
            features::saved::restore_view(model, &scenario);
            if let Some(problem) = scenario.warnings().into_iter().next() {
                let is_older = matches!(model.notice, Some(Notice::OlderRules));
                model.notice = Some(Notice::Warning { problem, is_older });
            }
            effects
        }
        Err(problem) => {
            // The run that is still there may be told as a story now, or no longer.
            model.run.lay_out(model.is_told());
            say(model, Notice::BadLink(problem))
        }
    }
}

/// Opens the story or exercise that a short link names; `None` if the link is no short one.
pub(super) fn of_short(model: &mut Model, link: &str) -> Option<Vec<Effect>> {
    if let Some(effects) = of_comparison(model, link) {
        return Some(effects);
    }
    if let Some(effects) = features::list::open_link(model, link) {
        return Some(effects);
    }
    if let Some(name) =
        code_editor::list::name_in(link).filter(|_| model.run.window.embed.is_none())
    {
        return Some(writing::open(model, name));
    }
    if let Some(name) = exercise::list::name_in(link) {
        return Some(match BuiltIn::named(name) {
            Some(exercise) => install(model, &exercise.in_english(), Origin::Link),
            None => {
                let mut effects =
                    features::catalogue::update(model, catalogue::Action::Show(Shown::Exercises));
                let wrong = Wrong::NoSuchName(name.chars().take(LONGEST_NAME).collect());
                effects.extend(say(model, Notice::BadLink(Problem::new("exercise", wrong))));
                effects
            }
        });
    }
    Some(match ShortLink::read_with(link, stories::scenario)? {
        Ok(short) => tell(model, short),
        Err(unknown) => {
            let mut effects = match &unknown {
                Unknown::Step { story, .. } => tell(model, ShortLink::to(*story)),
                _ if model.run.window.embed.is_some() => Vec::new(),
                // What was meant may be among what these words find.
                Unknown::Story(name) => search(model, &name.replace('-', " ")),
                Unknown::Part(_) => search(model, "tour"),
            };
            effects.extend(say(model, Notice::Unknown(unknown)));
            effects
        }
    })
}

/// Shows the comparison of protocols that a link leads to; `None` if it leads to none.
fn of_comparison(model: &mut Model, link: &str) -> Option<Vec<Effect>> {
    let shown = Shown::of_fragment(link.rsplit('#').next()?)?;
    let is_shown = matches!(shown, Shown::Comparison(_)) && model.run.window.embed.is_none();
    is_shown.then(|| {
        model.dialog = None;
        features::catalogue::update(model, catalogue::Action::Show(shown))
    })
}

fn search(model: &mut Model, text: &str) -> Vec<Effect> {
    features::catalogue::update(model, catalogue::Action::Show(Shown::search(text)))
}

/// Tells a story of the gallery from one of its steps on.
pub(crate) fn tell(model: &mut Model, short: ShortLink) -> Vec<Effect> {
    model.story = Some(Telling::default());
    install(model, &short.scenario_with(stories::scenario), Origin::Gallery(short.story))
}

/// Handles a file that the web worker has read. Opens it unless something else was opened since or
/// another file is being read, then performs the actions queued in the meantime.
fn read(model: &mut Model, answer: Answer) -> Vec<Effect> {
    model.opening.reading = model.opening.reading.saturating_sub(1);
    if model.opening.reading > 0 {
        return Vec::new();
    }
    let Some(then) = model.opening.then.take() else { return Vec::new() };
    match answer {
        Ok(link) => {
            if let Some(effects) = of_comparison(model, &link) {
                return effects;
            }
            let mut effects = decoded(model, &link, Origin::File);
            effects.extend(then.into_iter().flat_map(|play| playing::play(model, play)));
            effects
        }
        Err(problem) => say(model, Notice::BadFile(problem)),
    }
}

/// Puts another run in the place of the one before. The scenario was checked. Whatever a feature
/// knows of the run before is put away here.
pub(crate) fn install(model: &mut Model, scenario: &Scenario, origin: Origin) -> Vec<Effect> {
    trail::leave(model, trail::place(scenario, origin));
    model.opening.then = None;
    // Another run does not take the place of the one that was kept under this name.
    model.saved.name.clear();
    model.run.session = scenario.open();
    model.run.origin = origin;
    model.run.until_us = scenario.until_us;
    model.run.captions = scenario.notes().into();
    model.run.title.clone_from(&scenario.title);
    model.run.source.clone_from(&scenario.source);
    model.quiz = Quiz::of(scenario);
    // The task of a quiz stands among the details.
    model.shows_details |= model.quiz.is_some() && !model.has_sheet();
    model.find.shown = None;
    model.film = Film::default();
    if let Some(writing) = &mut model.writing {
        writing.forget_run();
    }
    (model.tray, model.moves) = Default::default();
    model.author = Author::default();
    // Without the lazy UI, neither this run nor the one before has a draft or an exercise.
    if let Some(lazy_ui) = lazy_ui() {
        lazy_ui.open_draft(model, scenario);
    }
    model.branches = Branches::of(scenario);
    let beside = if scenario.exercise.is_none() { scenario.beside.clone() } else { Vec::new() };
    model.side_by_side = SideBySide::of(beside);
    model.run.replay = match scenario.digest {
        Some(expected) => {
            Replay::Underway { expected, same_engine: scenario.config.rules <= Rules::TODAY }
        }
        None => Replay::Unclaimed,
    };
    let Player { speed, tempo, .. } = model.run.player;
    model.run.player = Player { speed, tempo, ..Player::default() };
    model.run.selection = None;
    model.timeline = model.timeline.cleared();
    model.metrics = model.metrics.cleared();
    let was_asked = std::mem::take(&mut model.futures).asked.is_some();
    if model.tab == Tab::Futures {
        model.tab = Tab::Inspect;
    }
    model.run.watch = Watch::default();
    let one_way = model.interventions.one_way;
    model.interventions = Interventions { one_way, ..Interventions::default() };
    // An exercise keeps its engine on purpose, so that a protocol fix does not change its task.
    let is_older = scenario.config.rules < Rules::TODAY && scenario.exercise.is_none();
    model.notice = is_older.then_some(Notice::OlderRules);
    model.speech.forget();
    model.search = model.search.of_another(&model.run.session, &scenario.breakpoints);
    model.run.focus = Focus::default();
    model.run.map = None;
    model.labs.sweep = Sweep::default();
    // It was opened from there, and is to be seen; and what was filmed is gone.
    if matches!(model.dialog, Some(Dialog::Saved | Dialog::Film | Dialog::Still)) {
        model.dialog = None;
    }
    // On its way to a far moment, the run is shown at its beginning.
    model.run.lists_operations = model.tab == Tab::Clients;
    model.run.draw(model.story.is_some());
    features::story::begin(model, scenario.cursor.is_some());
    if let Some(lazy_ui) = lazy_ui() {
        lazy_ui.open_exercise(model, scenario);
    }
    playback::travel(&mut model.run);
    if was_asked { vec![Effect::StopFutures] } else { Vec::new() }
}
