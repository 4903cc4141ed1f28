//! The demo's strip with the sentence, and its bar of scenes.

use yew::prelude::*;

use crate::player::interventions::condition;
use crate::player::playback::controls::Player;
use crate::screens::chapters::pages::Pages;
use crate::screens::demo::scenes::{self, Scene};
use crate::screens::demo::{Mode, Show};
use crate::screens::story::strip::{finger, next_once};
use crate::screens::story::{Action, Telling, code, controls};
use crate::shared::run::embed::{Control, shows};
use crate::shared::run::{self, Run};
use crate::shared::ui::Page;
use crate::shared::ui::icons::{icon, paths};
use crate::shared::ui::site;
use crate::shared::words::number::{real, whole};
use crate::shared::words::{Language, columns, say, text, tr};

/// The width in columns above which a sentence gets a smaller font, and may take two lines.
const LONG: usize = 78;

/// Returns the step that is shown, or at which the reader has left the story.
fn shown_step(show: &Show, telling: &Telling, run: &Run) -> usize {
    let left_at = telling.left_at.filter(|_| telling.is_left(run));
    let step = show.next_step.or(left_at).or_else(|| telling.step(run)).unwrap_or(0);
    step.min(telling.steps(run).len() - 1)
}

/// Returns the index of the figure that the shown step is about, if any.
pub(crate) fn shown_figure(show: &Show, telling: &Telling, run: &Run) -> Option<usize> {
    let step = telling.steps(run)[shown_step(show, telling, run)];
    scenes::figure(step).filter(|_| !telling.is_left(run))
}

/// Returns the title and the sentence of the shown step.
pub(crate) fn texts(show: &Show, telling: &Telling, run: &Run, language: Language) -> [String; 2] {
    let caption = telling.steps(run)[shown_step(show, telling, run)];
    let sentence = language.caption(&caption.english, &caption.indonesian);
    [language.demo_place(Scene::of(caption)), sentence.to_owned()]
}

/// Draws the strip, with a title above its sentence unless the top bar has that. `marked` is the
/// sentence with its terms, and `code` the button that shows the code.
pub(crate) fn strip(
    show: &Show,
    telling: &Telling,
    run: &Run,
    page: &Page<Action>,
    [above, sentence]: [String; 2],
    marked: Option<Html>,
    code: Option<Html>,
) -> Html {
    let [code_above, code_in_row] = code::placed(code, telling.has_sheet(run));
    let class = classes!("sentence", (columns(&sentence) > LONG).then_some("long"));
    html! {
        <section class="demo-strip" aria-labelledby="sentence">
            <div
                class="saying"
                onpointerdown={finger(page, Action::Press)}
                onpointerup={finger(page, Action::Lift)}
            >
                <div class="above">
                    if !telling.has_sheet(run) {
                        <p class="asked">{ above }</p>
                    }
                    { code_above }
                    if shows(run.window.embed, Control::Act) {
                        { hint(run, page, shown_figure(show, telling, run).is_some()) }
                    }
                </div>
                <h2 id="sentence" {class} aria-live="polite" aria-atomic="true">
                    { marked.unwrap_or_else(|| sentence.into()) }
                </h2>
            </div>
            if shows(run.window.embed, Control::Step) {
                { buttons(show, telling, run, page, code_in_row) }
            }
        </section>
    }
}

/// Says what a tap on a machine does. A button stands in while the figures replace the picture.
fn hint(run: &Run, page: &Page<Action>, has_figures: bool) -> Html {
    let (language, view) = (page.language, &run.scene.view);
    let leader = view.servers.iter().find(|server| Some(server.name) == view.situation.leader);
    if let Some(leader) = leader.filter(|_| has_figures) {
        let onclick = page.act::<MouseEvent>(run::Action::Touch(leader.node));
        let label = tr!(language, "Stop the leader");
        return html! { <button class="hint" {onclick}>{ label }</button> };
    }
    let text = match run.session.names().nodes().find(|(node, _)| !condition(view, *node).0) {
        Some((_, machine)) => say!(language, "Tap {machine} to start it again."),
        None => tr!(language, "Tap a machine to stop it.").to_owned(),
    };
    html! { <p class="hint">{ text }</p> }
}

/// Draws Back and Next, each labelled with its current effect.
fn buttons(show: &Show, telling: &Telling, run: &Run, page: &Page<Action>, code: Html) -> Html {
    let (step, is_left) = (shown_step(show, telling, run), telling.is_left(run));
    let is_last = step + 1 == telling.steps(run).len();
    let back = match is_left {
        true => text!("Back to the demo"),
        false => text!("Back", context = "button in a story"),
    };
    let next = match is_last {
        _ if is_left => (show.mode != Mode::Plays).then_some(text!("Go on")),
        true if telling.is_last_item() => Some(text!("Back to the list")),
        true if telling.is_listed() => Some(text!("Next in the list")),
        true => run.window.embed.is_none().then_some(text!("Break it yourself")),
        false => Some(text!("Next", context = "button in a story")),
    };
    html! {
        <div class="on">
            <button
                class="button back"
                aria-disabled={(step == 0 && !is_left).to_string()}
                onclick={page.on::<MouseEvent>(Action::Back)}
            >
                { page.language.translate(back) }
            </button>
            if let Some(next) = next {
                <button class="primary next" onclick={next_once(page)}>
                    { page.language.translate(next) }
                </button>
            }
            { code }
        </div>
    }
}

/// Draws the bar: the player, the scenes, and the link to the scene's chapter.
pub(crate) fn bar(
    show: &Show,
    telling: &Telling,
    run: &Run,
    page: &Page<Action>,
    pages: &Pages,
) -> Html {
    let (language, steps, step) =
        (page.language, telling.steps(run), shown_step(show, telling, run));
    let current = Scene::of(steps[step]);
    let played = real(step as u64) + share_of_step(show, run);
    let can_step = shows(run.window.embed, Control::Step);
    let is_animated = !run.window.reduced_motion;
    let player = Player {
        // With reduced motion Play only steps, so Next replaces it.
        is_playing: (is_animated || !can_step).then(|| show.is_playing(run)),
        speed: if is_animated { controls::tempo(run, page) } else { Html::default() },
        ..Player::default()
    };
    let item = |scene: Scene| {
        let own = scene.steps(&steps);
        let share = (played - real(own.start as u64)) / real(own.len() as u64);
        let width = format!("{}%", whole(100.0 * share.clamp(0.0, 1.0)));
        html! {
            <li key={scene as u8}>
                <button
                    disabled={!can_step}
                    aria-label={language.scene(scene)}
                    aria-current={(scene == current).then_some("step")}
                    onclick={page.on::<MouseEvent>(Action::To(own.start))}
                >
                    <svg class="scene-track" aria-hidden="true"><rect {width} height="100%" /></svg>
                    <span class="scene-name">{ language.scene(scene) }</span>
                </button>
            </li>
        }
    };
    let chapter = current.chapter().filter(|_| run.window.embed.is_none());
    html! {
        <nav class="scenes" aria-label={tr!(language, "Scenes")}>
            <div class="transport">{ player.draw(run, page) }</div>
            <ol>{ for Scene::ALL.into_iter().map(item) }</ol>
            if let Some(chapter) = chapter {
                <a class="more-about" href={site::address_of(&pages.chapter(chapter))}>
                    { language.chapter(chapter) }
                    { icon(paths::NEXT) }
                </a>
            }
        </nav>
    }
}

/// Returns how much of the shown step has been played, from 0 to 1.
fn share_of_step(show: &Show, run: &Run) -> f64 {
    match run.player.way() {
        _ if show.next_step.is_some() => 0.0,
        Some(way) if way.is_announced() => way.share(),
        _ => 1.0,
    }
}
