//! What an action does to the search for a story.

use lockstep_core::scenario::gallery::{ShortLink, Story};

use crate::exercise::list;
use crate::find::hits::Hits;
use crate::find::progress::Progress;
use crate::find::register::WEEKS;
use crate::find::view::{comparisons, exercises};
use crate::find::{Action, BODY, Find, Request, Shown, catalogue};
use crate::words::Language;

/// Carries an action out.
pub(crate) fn update(find: &mut Find, language: Language, action: Action) -> Vec<Request> {
    match action {
        Action::Show(shown) => {
            show(find, shown);
            // What was pressed is gone, so the focus needs a new place.
            let mut requests = vec![Request::Focus(BODY)];
            if let Some(story) = find.played.take() {
                requests.push(Request::Focus(story.name()));
            }
            requests
        }
        Action::Type(text) => {
            show(find, Shown::search(&text));
            Vec::new()
        }
        Action::Leave if find.shown == Some(Shown::Overview) => {
            find.shown = None;
            Vec::new()
        }
        Action::Leave if matches!(find.shown, Some(Shown::Practice | Shown::Marking)) => {
            update(find, language, Action::Show(Shown::Exercises))
        }
        Action::Leave => update(find, language, Action::Show(Shown::Overview)),
        Action::Choose(story) => {
            find.chosen = Some(story);
            Vec::new()
        }
        Action::Play(story) => {
            find.played = Some(story);
            vec![Request::Play(story)]
        }
        Action::PlayChosen if find.chosen.is_none() && !find.comparisons.is_empty() => {
            show(find, Shown::Comparison(find.comparisons[0].short_link()));
            Vec::new()
        }
        Action::PlayChosen => {
            find.played = find.chosen;
            find.chosen.map(Request::Play).into_iter().collect()
        }
        Action::PlayNext(story) => match catalogue::after(story) {
            Some(next) => vec![Request::Play(next)],
            None => update(find, language, Action::Show(Shown::Overview)),
        },
        Action::CopyLink(story) => {
            vec![Request::Copy(vec![(language.in_list(story).to_owned(), fragment(story))])]
        }
        Action::PrintHandout(story) => {
            find.played = Some(story);
            vec![Request::Play(story), Request::Print]
        }
        Action::CopyCourse => {
            let mut lines = Vec::new();
            for (number, week) in (1..).zip(&WEEKS) {
                lines.push((format!("{number}. {}", language.both(week.name)), None));
                let line = |story| (format!("   {}", language.in_list(story)), fragment(story));
                lines.extend(week.stories().map(line));
                for story in comparisons::of_week(week) {
                    let line = format!("   {}", language.text(&story.script().question));
                    lines.push((line, Some(story.short_link())));
                }
                for entry in list::entries().iter().filter(|it| exercises::is_of(week, it)) {
                    let (heading, title) = (list::heading(language), language.text(&entry.title));
                    lines.push((format!("   {heading}: {title}"), Some(entry.fragment())));
                }
            }
            vec![Request::Copy(lines)]
        }
        Action::Print => vec![Request::Print],
        Action::Write => vec![Request::Write],
        Action::MakeExercise => vec![Request::MakeExercise],
        Action::FindBug(lab) => vec![Request::FindBug(lab)],
        Action::Forget => {
            find.progress = Progress::default();
            vec![Request::Forget, Request::Focus(BODY)]
        }
    }
}

fn fragment(story: Story) -> Option<String> {
    Some(ShortLink::to(story).to_string())
}

fn show(find: &mut Find, shown: Shown) {
    find.hits = match &shown {
        Shown::Search(text) => Hits::of(text),
        _ => Hits::default(),
    };
    find.exercises = exercises::found(&find.hits.query);
    find.comparisons = comparisons::found(&find.hits.query);
    find.chosen = find.hits.first();
    find.shown = Some(shown);
}
