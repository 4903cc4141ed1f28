//! Tests of the labels in the chapters' figures and in Practice, on a phone. `LOCKSTEP_SHOTS` names
//! a folder for the markup of each picture, as in `picture_tests`.

use lockstep_core::scenario::gallery::{ShortLink, Story};
use lockstep_learn::{Block, Figure, Prose};
use yew::Callback;

use crate::app::features::practice::staged;
use crate::app::model::Model;
use crate::app::view::figure_tests::{ROOM_PX, chapters, on_phone, press};
use crate::app::view::picture_tests::{missing_nodes, shoot};
use crate::app::view::{rendered, stage_card};
use crate::screens::catalogue::PRACTISED;
use crate::screens::catalogue::practised::Practised;
use crate::screens::practice::{self, Stage};
use crate::screens::story::{Action, terms};
use crate::shared::geometry::Form;
use crate::shared::picture::findings::findings;
use crate::shared::words::Language;

/// The picture of one step.
struct Seen {
    /// Each text, with its size in pixels.
    labels: Vec<(String, f64)>,
    terms: Vec<&'static str>,
    faults: Vec<String>,
}

/// Looks at the picture of a page, and returns its scale too.
fn seen(model: &Model, place: &str) -> (Seen, f64) {
    let (page, lab) = (rendered::context(model, Callback::noop()), model.run.scene.lab);
    let (mut picture, bounds) = stage_card::picture_of(model, &page);
    let [width, height] = ROOM_PX.map(f64::from);
    let scale = (width / bounds.width).min(height / bounds.height);
    let caption = model.run.caption().map(|it| it.english.clone()).unwrap_or_default();
    let mut faults = findings(&mut picture, bounds, 11.0 / scale - 0.01);
    faults.extend(missing_nodes(model, &caption, &mut picture));
    shoot(model, place, &caption);
    let texts = picture.placed().into_iter().filter_map(|part| part.text());
    let labels = Vec::from_iter(texts.map(|it| (it.0.to_owned(), it.1.size * scale)));
    let terms = labels.iter().flat_map(|(label, _)| terms::in_label(label, lab)).collect();
    let faults = faults.into_iter().map(|fault| format!("{place}: {fault}")).collect();
    (Seen { labels, terms, faults }, scale)
}

/// Looks at each step of a figure.
fn look(figure: &Figure, language: Language) -> Vec<Seen> {
    let (mut model, mut first_scale) = (on_phone(figure, language), None);
    let at = |step: usize| {
        press(&mut model, Action::To(step - 1));
        let place = format!("{}.{step}.line-{}.{}", figure.story, figure.line, language.tag());
        let (mut seen, scale) = seen(&model, &place);
        if (scale - *first_scale.get_or_insert(scale)).abs() > 0.01 {
            seen.faults.push(format!("{place}: the scale has changed"));
        }
        seen
    };
    figure.steps.clone().map(at).collect()
}

const fn figure_of(block: &Block) -> Option<&Figure> {
    match block {
        Block::Figure(figure) => Some(figure),
        Block::Task(task) => Some(&task.figure),
        _ => None,
    }
}

mod long {
    use super::*;

    #[test]
    fn no_figure_shows_a_term_before_the_section_that_defines_it() {
        let (chapters, mut defined, mut early) = (chapters(), Vec::new(), Vec::new());
        for chapter in &chapters {
            for section in chapter.blocks.split(|it| matches!(it, Block::Heading { .. })) {
                let used = section.iter().flat_map(Block::prose).flat_map(Prose::terms);
                defined.extend(used.filter(|it| it.1).map(|it| it.0));
                for figure in section.iter().filter_map(figure_of) {
                    let shown = look(figure, Language::ENGLISH).into_iter().flat_map(|it| it.terms);
                    let unknown = shown.filter(|term| !defined.contains(term));
                    early.extend(
                        unknown.map(|it| format!("{}:{}: {it}", chapter.path, figure.line)),
                    );
                }
            }
        }
        early.dedup();
        assert!(early.is_empty(), "{early:#?}");
    }

    /// Row `a_first_figure` of `measurements`: On a phone, a chapter's first figure opens with up
    /// to 20 labels (target: at most 20), and the median figure with 17 (target: at most 25). No
    /// label is below 13 px.
    #[test]
    #[expect(clippy::print_stdout, reason = "`--nocapture` shows the counts")]
    fn a_first_figure_opens_with_20_labels_of_13_pixels_and_the_median_has_25() {
        let mut counts = Vec::new();
        for chapter in chapters() {
            for (nth, figure) in chapter.figures().enumerate() {
                let labels = look(figure, Language::ENGLISH).remove(0).labels;
                let is_plain = labels.len() <= 20 && labels.iter().all(|it| it.1 >= 13.0);
                assert!(nth > 0 || is_plain, "{}: {} in {labels:?}", chapter.path, labels.len());
                counts.push(labels.len());
            }
        }
        println!("labels: {counts:?}");
        counts.sort_unstable();
        assert!(counts[counts.len() / 2] <= 25, "{counts:?}");
    }

    /// The stories whose figures have too many labels. docs/figures.md has their numbers.
    const CROWDED: [&str; 1] = ["minority-leader"];

    #[test]
    #[expect(clippy::print_stdout, reason = "`--nocapture` shows the counts")]
    fn no_figure_has_a_label_below_13_pixels_and_no_other_has_more_than_45() {
        let chapters = chapters();
        let is_crowded = |figure: &&Figure| {
            let steps = look(figure, Language::ENGLISH).into_iter().map(|it| it.labels);
            let (mut most, mut least) = (0, f64::MAX);
            for labels in steps {
                most = most.max(labels.len());
                least = labels.iter().fold(least, |least, it| least.min(it.1));
            }
            println!("{}: {most} labels, {least:.1} px", figure.story);
            assert!(least >= 13.0, "{}: {least:.1} px", figure.story);
            most > 45
        };
        let figures = chapters.iter().flat_map(|it| &it.blocks).filter_map(figure_of);
        let mut crowded = Vec::from_iter(figures.filter(is_crowded).map(|it| it.story.as_str()));
        crowded.dedup();
        assert_eq!(crowded, CROWDED);
    }

    #[test]
    fn no_question_of_practice_has_more_than_45_labels_or_one_below_13_pixels() {
        let mut phone = crate::app::update::tests::page();
        (phone.run.window.form, phone.run.window.stage_px) = (Form::Narrow, Some(ROOM_PX));
        let mut faults = Vec::new();
        for Practised { story, number, figure, .. } in PRACTISED {
            let story = Story::named(story).unwrap();
            // The question, and then its answer.
            for step in [number - 1, *number] {
                let mut model = staged(&phone, ShortLink { story, step }, figure);
                let mut stage = Stage { run: model.run, telling: model.story.take().unwrap() };
                practice::update::arrange(&mut stage, phone.run.window);
                (model.run, model.story) = (stage.run, Some(stage.telling));
                let place = format!("{}.q{number}.{}", story.name(), step + 1);
                let Seen { labels, faults: found, .. } = seen(&model, &place).0;
                let least = labels.iter().fold(f64::MAX, |least, it| least.min(it.1));
                if labels.len() > 45 || least < 13.0 {
                    faults.push(format!("{place}: {} labels, {least:.1} px", labels.len()));
                }
                faults.extend(found);
            }
        }
        assert!(faults.is_empty(), "{} faults:\n{}", faults.len(), faults.join("\n"));
    }

    #[test]
    fn every_step_of_every_figure_can_be_read_in_every_language() {
        let chapters = chapters();
        let figures = || chapters.iter().flat_map(|it| &it.blocks).filter_map(figure_of);
        let all =
            Language::all().into_iter().flat_map(|it| figures().flat_map(move |of| look(of, it)));
        let faults = Vec::from_iter(all.flat_map(|seen| seen.faults));
        assert!(faults.is_empty(), "{} faults:\n{}", faults.len(), faults.join("\n"));
    }
}
