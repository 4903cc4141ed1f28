//! Exports the run as a file for other programs.

use lockstep_core::scenario::export::Format;

use crate::player::timeline::ruler::{Mark, MarkKind, label_length, marks};
use crate::player::timeline::{Picture, file};
use crate::shared::run::{Origin, Run};
use crate::shared::words::{Language, tr};
use crate::shared::worker::Errand;

/// Renders the timeline as an SVG file, and returns its name and contents.
pub(crate) fn drawing(run: &Run, picture: &Picture, language: Language) -> (String, String) {
    let frame = picture.frame;
    let marks = marks(run.session.choices(), &run.scene.checks, &frame);
    let mark = |Mark { at, kind, .. }: Mark| {
        let text = match &kind {
            MarkKind::Choice(choice) => language.choice_label(run.session.names(), choice),
            MarkKind::Choices { count, .. } => format!("×{count}"),
            MarkKind::Failure => tr!(language, "fails").to_owned(),
        };
        (at, text, kind.is_fault())
    };
    let mut marks: Vec<_> = marks.into_iter().map(mark).collect();
    // As on the page, drop a label that does not fit before the next mark.
    for nth in 1..marks.len() {
        let length = label_length(&marks[nth - 1].1).max(file::LABEL);
        if marks[nth].0 - marks[nth - 1].0 <= length {
            marks[nth - 1].1.clear();
        }
    }
    let now_us = run.scene.moment.time_us;
    let cursor = frame.shows(now_us).then(|| frame.x(now_us));
    let (from, to) = (language.seconds(frame.from_us), language.seconds(frame.to_us));
    let title = format!("{} {from} – {to} s", intent(run, language));
    let text = file::svg(language, picture, run.session.names(), &title, &marks, cursor);
    (format!("lockstep-{}.svg", run.scene.steps()), text)
}

/// Returns the request that makes the web worker export the run of `link`.
pub(crate) fn errand(run: &Run, link: String, format: Format, language: Language) -> Errand {
    let name = format!("lockstep-{}.{}", run.scene.steps(), format.extension());
    Errand::Export { name, format, link, intent: intent(run, language) }
}

/// Returns the title of an exported file.
fn intent(run: &Run, language: Language) -> String {
    match run.origin {
        Origin::Gallery(story) => language.story_question(story),
        _ => "Lockstep".to_owned(),
    }
}
