//! The Indonesian of built-in stories, exercises and comparisons, which comes from a catalogue.

use lockstep_core::comparison;
use lockstep_core::exercise::{Assignment, BuiltIn};
use lockstep_core::list::{List, Target};
use lockstep_core::marking::{linked_scenario, untranslated_scenario};
use lockstep_core::scenario::exercise::HandIn;
use lockstep_core::scenario::gallery::Story;
use lockstep_core::scenario::{Question, Scenario, Wording};

const STUDENTS: [&str; 3] = ["", "A11.2021.007", "2106751234"];

fn assert_translated(name: &str, english: &str, indonesian: &str) {
    assert_ne!(english, indonesian, "{name}: translate this in core/locales/stories/id.po");
}

/// Lists an exercise's title, task and goal lines.
fn texts(assignment: &Assignment) -> Vec<&Wording> {
    let lines = assignment.exercise().goal.iter().map(|line| &line.words);
    [&assignment.start().title, &assignment.exercise().task].into_iter().chain(lines).collect()
}

#[test]
fn every_story_has_its_indonesian() {
    for story in Story::ALL {
        let name = story.name();
        for caption in story.scenario().captions {
            if caption.says_something() {
                assert_translated(name, &caption.english, &caption.indonesian);
            }
            if let Some(words) = caption.ask.as_ref().and_then(Question::written) {
                assert_translated(name, &words.english, &words.indonesian);
            }
        }
        // An answer such as "20 ms" is its own translation, so count the fields.
        let [english, indonesian] =
            ["\"en\":", "\"id\":"].map(|it| story.json().matches(it).count());
        assert_eq!(english, indonesian, "{name}: core/locales/stories/id.po lacks an answer");
    }
}

#[test]
fn every_comparison_has_its_indonesian() {
    for story in comparison::Story::all() {
        let script = story.script();
        for text in script.captions.iter().map(|it| &it.text).chain([&script.question]) {
            assert_translated(story.name, &text.english, &text.indonesian);
        }
    }
}

#[test]
fn every_exercise_has_its_indonesian() {
    for built_in in BuiltIn::all() {
        for text in texts(&built_in.assignment()) {
            assert!(!text.is_empty(), "{}: a title or a goal line has no text", built_in.name);
            assert_translated(built_in.name, &text.english, &text.indonesian);
        }
    }
}

#[test]
fn a_built_in_translation_is_told_from_an_author_s() {
    let stories = Story::ALL.into_iter().map(|it| (it.scenario(), it.in_english()));
    let exercises = BuiltIn::all().map(|it| (it.scenario(), it.in_english()));
    for (mut both, english) in stories.chain(exercises) {
        assert_ne!(both, english);
        assert_eq!(both.clone().in_english(), english);
        assert_eq!(both.clone().without_built_in_translation(), english);
        match both.captions.first_mut() {
            Some(caption) => caption.indonesian.push('!'),
            None => both.title.indonesian.push('!'),
        }
        assert_eq!(both.clone().without_built_in_translation(), both);
    }
}

#[test]
fn an_exercise_s_link_is_recognised_with_and_without_its_indonesian() {
    for built_in in BuiltIn::all() {
        for link in [built_in.scenario().encode(), built_in.in_english().encode()] {
            assert_eq!(Target::read(&link), Ok(Target::Exercise(built_in)));
            assert_eq!(untranslated_scenario(&link), Ok(built_in.in_english()));
        }
        assert_eq!(linked_scenario(built_in.name), Ok(built_in.scenario()));
        assert_eq!(Target::Exercise(built_in).exercise(), Some(built_in.scenario()));
    }
}

#[test]
fn a_list_keeps_a_lecturer_s_own_indonesian() {
    let mut own = BuiltIn::named("two-leaders").unwrap().scenario();
    own.title.indonesian = "Tugas 1".to_owned();
    let mut list = List::default();
    list.add(Target::read(&own.encode()).unwrap()).unwrap();
    assert_eq!(list.items[0].target.untranslated_exercise(), Some(own));
}

#[test]
fn a_hand_in_answers_its_exercise_with_and_without_indonesian() {
    for (built_in, student) in BuiltIn::all().flat_map(|it| STUDENTS.map(|student| (it, student))) {
        let handouts = [built_in.assignment(), built_in.assignment_in_english()];
        let [both, english] = handouts.map(|it| it.for_student(student));
        assert!(both != english && both.is_same_in_english(&english), "{}", built_in.name);
        let hand_in = |variant: &Assignment| {
            let own = HandIn { student: student.to_owned(), ..HandIn::default() };
            Scenario::decode(&variant.hand_in(&[], own).encode()).unwrap()
        };
        assert!(english.is_answered_by(&hand_in(&both)), "{}", built_in.name);
        assert!(both.is_answered_by(&hand_in(&english)), "{}", built_in.name);
    }
}

#[test]
fn a_translation_is_renamed_as_the_variant_s_own_text() {
    let mut renamed = 0;
    for (built_in, student) in BuiltIn::all().flat_map(|it| STUDENTS.map(|student| (it, student))) {
        let (english, both) = (built_in.assignment_in_english(), built_in.assignment());
        for (text, own) in texts(&both).into_iter().zip(texts(&both.for_student(student))) {
            assert_eq!(english.text_for(student, &text.english), own.english);
            assert_eq!(english.text_for(student, &text.indonesian), own.indonesian);
            renamed += usize::from(text != own);
        }
    }
    assert!(renamed > 20, "{renamed} texts differ in a variant");
}
