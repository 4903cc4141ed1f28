//! Scenario files as people write them, right and wrong.

use lockstep_core::lab::{Lab, LabConfig};
use lockstep_core::scenario::{Answer, Caption, Expected, Question, Scenario, Wording, Words};
use lockstep_core::sim::network::Transport;
use lockstep_core::sim::random::Probability;
use lockstep_core::sim::rules::EngineVersion;

fn read(fields: &str) -> Scenario {
    let text = format!(r#"{{ "lockstep": 1, "lab": "raft"{fields} }}"#);
    Scenario::from_json(&text).unwrap_or_else(|problem| panic!("{text}: {problem}"))
}

#[test]
fn a_file_that_says_nothing_is_the_default() {
    assert_eq!(read(""), Scenario::default());
    assert_eq!(read(r#", "config": {}, "choices": [], "branches": []"#), Scenario::default());
}

#[test]
fn defaults_are_not_written() {
    let lines = [
        "{",
        "  \"engine\": 8,",
        "  \"lab\": \"raft\",",
        "  \"lockstep\": 1,",
        "  \"seed\": 1,",
        "  \"until\": \"5s\"",
        "}\n",
    ]
    .join("\n");
    assert_eq!(Scenario::default().to_json(), lines);
}

#[test]
fn fractions_are_read_however_json_spells_them() {
    let parts = |spelled: &str| {
        let fields = format!(r#", "config": {{ "network": {{ "loss": {spelled} }} }}"#);
        read(&fields).config.network.loss.parts()
    };
    for spelled in ["0.00001", "1e-5", "1E-05", "\"0.00001\"", "0.000010"] {
        assert_eq!(parts(spelled), 42_950, "{spelled}");
    }
    for spelled in ["1", "1.0", "1e0", "\"1\""] {
        assert_eq!(parts(spelled), Probability::ALWAYS.parts(), "{spelled}");
    }
}

#[test]
fn a_file_may_be_written_as_people_write() {
    let plain = read(
        r#", "seed": 5, "until": "8s", "quiz": true,
             "config": { "election_timeout": ["150ms", "300ms"], "network": { "loss": 0.5 },
                         "features": { "pre_vote": true, "reads": "read_index" },
                         "bugs": ["vote_twice"] },
             "choices": [ { "at": "0s", "crash": "n3" },
                          { "at": "1s", "lose": "n1>n2#1" },
                          { "at": "2s", "client": "c1", "put": ["x", "9"] } ],
             "breakpoints": ["role_change n2"], "expect": { "log_matching": "not reached" }"#,
    );
    let free = r#"// What this is for.
        { lockstep: 1.0, Lab: 'Raft', seed: "5", until: "8 s", quiz: "True", cursor: null,
          config: { electionTimeout: ["150 MS", ".3s",], network: { loss: .5 },
                    features: { "pre-vote": true, Reads: "Read-Index", pipeline: null },
                    bugs: ["Vote twice"] }, /* and so
          on */
          choices: [ { at: 0, crash: "N3" }, { at: "1s", lose: "N1>N2#1" },
                     { at: "2s", client: "c1", put: ["x", 9] }, ],
          breakpoints: ["Role change n2"], expect: { logMatching: "not_reached" }, }
    "#;
    let fenced = format!("```json5\n{free}\n```\n");
    let marked = format!("\u{feff}{free}");
    for text in [free.to_owned(), fenced, marked, free.replace('\n', "\r\n")] {
        assert_eq!(Scenario::from_bytes(text.into()).as_ref(), Ok(&plain));
    }
    let utf_16 = free.encode_utf16().flat_map(u16::to_le_bytes);
    assert_eq!(Scenario::from_bytes([0xff, 0xfe].into_iter().chain(utf_16).collect()), Ok(plain));
}

#[test]
fn a_setting_that_counts_milliseconds_takes_a_time() {
    let lease = |spelled: &str| {
        let file = r#"{ "lockstep": 1, "lab": "locks", "config": { "features": { "lease": @ } } }"#;
        Scenario::from_json(&file.replace('@', spelled)).map(|scenario| scenario.encode())
    };
    assert!(lease("1500").is_ok());
    assert_eq!(lease("1500"), lease("\"1.5s\""));
    assert!(lease("\"1500.5ms\"").is_err());
}

#[test]
fn a_transport_is_a_part_of_the_network_in_files_and_links_of_every_lab() {
    for lab in ["raft", "locks", "cache"] {
        for network in [r#""transport": "streams""#, r#""transport": "streams", "loss": 0.5"#] {
            let fields = format!(r#""config": {{ "network": {{ {network} }} }}"#);
            let text = format!(r#"{{ "lockstep": 1, "lab": "{lab}", {fields} }}"#);
            let scenario = Scenario::from_json(&text).expect("it is a scenario");
            assert_eq!(scenario.config.transport, Transport::Streams);
            assert_eq!(Scenario::from_json(&scenario.to_json()).as_ref(), Ok(&scenario));
            assert_eq!(Scenario::decode(&scenario.encode()).as_ref(), Ok(&scenario));
        }
    }
    let plain = read(r#", "config": { "network": { "transport": "datagrams" } }"#);
    assert_eq!(plain, Scenario::default());
}

#[test]
fn what_is_said_in_a_branch_is_told_there_and_looked_at_there() {
    let said = |at: &str, leader: &str| {
        format!(
            r#"{{ "at": "{at}", "say": {{ "en": "!", "expect": {{ "leader": "{leader}" }} }} }}"#
        )
    };
    let scenario = read(&format!(
        r#", "choices": [ {} ],
             "branches": [ {{ "at": "1s", "choices": [ {{ "at": "1s", "crash": "n1" }}, {} ] }} ]"#,
        said("3s", "n1"),
        said("1100ms", "nobody"),
    ));
    let places: Vec<usize> = scenario.captions.iter().map(|caption| caption.branch).collect();
    assert_eq!(places, [0, 1]);
    assert_eq!(scenario.untrue(scenario.end()), []);
    assert_eq!(Scenario::from_json(&scenario.to_json()).as_ref(), Ok(&scenario));
    assert_eq!(Scenario::decode(&scenario.encode()).as_ref(), Ok(&scenario));
    let mut elsewhere = scenario;
    elsewhere.captions[1].branch = 0;
    elsewhere.captions.sort_by_key(Caption::place);
    assert_eq!(elsewhere.untrue(elsewhere.end()).len(), 1, "n1 leads on the first branch");
}

#[test]
fn captions_stand_among_the_choices_and_are_kept_in_order() {
    let scenario = read(
        r#", "choices": [ { "at": "2s", "say": { "en": "two" } },
                          { "at": "1s", "crash": "n1" },
                          { "at": "1s", "say": { "en": "one", "id": "satu" } } ]"#,
    );
    let captions = scenario.captions.iter();
    let texts: Vec<_> =
        captions.map(|caption| (caption.english.as_str(), caption.indonesian.as_str())).collect();
    assert_eq!(texts, [("one", "satu"), ("two", "two")]);
    assert_eq!(scenario.choices.len(), 1);
}

/// Reads a scenario, and sees to it that files and links give it back whole.
fn kept(fields: &str) -> Scenario {
    let scenario = read(fields);
    assert_eq!(Scenario::from_json(&scenario.to_json()).as_ref(), Ok(&scenario));
    assert_eq!(Scenario::decode(&scenario.encode()).as_ref(), Ok(&scenario));
    scenario
}

#[test]
fn a_title_and_a_caption_may_be_in_one_language() {
    let scenario = kept(
        r#", "title": { "id": "Leader yang sendirian" },
             "choices": [ { "at": "1s", "say": "one" }, { "at": "2s", "say": { "id": "dua" } } ]"#,
    );
    assert_eq!(scenario.title, Wording::one("Leader yang sendirian"));
    let texts = scenario.captions.iter().map(|said| [&*said.english, &*said.indonesian]);
    assert_eq!(texts.collect::<Vec<_>>(), [["one", "one"], ["dua", "dua"]]);
    assert!(kept("").title.is_empty());
}

#[test]
fn a_question_is_put_by_its_sentence_by_the_page_or_by_its_author() {
    let put = |question: &str| {
        let said = format!(r#"{{ "en": "?", "ask": "leader"{question} }}"#);
        let choices = format!(r#"{{ "at": "1s", "say": {said} }}, {{ "at": "2s", "say": "" }}"#);
        let mut scenario = kept(&format!(r#", "choices": [ {choices} ]"#));
        let question = scenario.captions.remove(0).ask.expect("it asks");
        assert_eq!(question.query().map(String::as_str), Some("leader"));
        question.words
    };
    assert_eq!(put(""), Words::Sentence);
    assert_eq!(put(r#", "question": false"#), Words::Sentence);
    assert_eq!(put(r#", "question": true"#), Words::Usual);
    assert_eq!(put(r#", "question": "Who?""#), Words::Written(Wording::one("Who?")));
    assert_eq!(put(r#", "question": "true""#), Words::Written(Wording::one("true")));
}

#[test]
fn answers_may_be_written_and_the_right_one_is_named_in_either_language() {
    for right in ["No", "tidak"] {
        let scenario = kept(&format!(
            r#", "choices": [ {{ "at": "1s", "say": {{ "question": "Is x = 2 safe?",
                 "answers": ["maybe", {{ "en": "no", "id": "tidak" }}], "right": "{right}" }} }} ]"#
        ));
        let no = Wording { english: "no".to_owned(), indonesian: "tidak".to_owned() };
        let answer = Answer::Written { all: vec![Wording::one("maybe"), no], right: 1 };
        let words = Words::Written(Wording::one("Is x = 2 safe?"));
        assert_eq!(scenario.captions[0].ask, Some(Question { words, answer }));
    }
}

#[test]
fn a_bookmark_in_one_language_is_one_in_both_and_bookmarks_are_kept_in_order() {
    let scenario = read(
        r#", "branches": [ { "at": "1s", "name": "B" } ],
             "bookmarks": [ { "at": "3s", "branch": 1, "say": { "id": "tiga" } },
                            { "at": "2s", "say": "two" }, { "at": "1s" },
                            { "at": "4s", "branch": 1, "say": { "en": "four", "id": "empat" } } ]"#,
    );
    let texts: Vec<_> = scenario
        .bookmarks
        .iter()
        .map(|bookmark| (bookmark.branch, &*bookmark.english, &*bookmark.indonesian))
        .collect();
    assert_eq!(texts, [(0, "", ""), (0, "two", "two"), (1, "tiga", "tiga"), (1, "four", "empat")]);
    assert!(!scenario.to_json().contains("name"), "B is what it is called anyway");
    assert_eq!(Scenario::from_json(&scenario.to_json()), Ok(scenario));
}

#[test]
fn breakpoints_are_a_few_words_and_travel_in_links() {
    let scenario = read(
        r#", "breakpoints": ["leader", "commit", "fault", "role_change", "role_change n2",
             "message_to c1", "failure", "failure log_matching", "locks deadlock",
             "locks stale"]"#,
    );
    assert_eq!(scenario.breakpoints.len(), 10);
    assert_eq!(Scenario::from_json(&scenario.to_json()).as_ref(), Ok(&scenario));
    assert_eq!(Scenario::decode(&scenario.encode()), Ok(scenario));
}

#[test]
fn choices_of_one_time_are_made_one_after_the_other() {
    let scenario = read(
        r#", "choices": [ { "at": "1s", "crash": "n1" }, { "at": "1s", "crash": "n2" },
                          { "at": "1s", "crash": "n3" } ]"#,
    );
    let taken: Vec<u32> = scenario.choices.iter().map(|(at, _)| at.taken).collect();
    assert_eq!(taken, [0, 1, 2]);
}

#[test]
fn bugs_and_expectations_may_be_named_in_any_order() {
    let one = read(
        r#", "config": { "bugs": ["commit_old_term", "vote_twice"] },
             "expect": { "log_matching": "holds", "election_safety": "fails" }"#,
    );
    let other = read(
        r#", "expect": { "election_safety": "fails", "log_matching": "holds" },
             "config": { "bugs": ["vote_twice", "commit_old_term"] }"#,
    );
    assert_eq!(one, other);
    assert_eq!(one.encode(), other.encode());
}

#[test]
fn a_file_that_names_no_engine_is_a_persons_or_of_the_first() {
    let written = read("");
    assert_eq!(written.config.rules, EngineVersion::TODAY);
    assert_eq!(read(r#", "engine": 1"#).config.rules, EngineVersion::FIRST);
    assert_eq!(read(r#", "digest": "0123456789abcdef""#).config.rules, EngineVersion::FIRST);
    // What is written today says it.
    let saved = Scenario { digest: Some(1), ..written };
    assert_eq!(Scenario::from_json(&saved.to_json()), Ok(saved));
}

#[test]
fn a_string_may_hold_a_tab() {
    assert_eq!(read(",\t'title':\t'a\tb\t' /* it's\t */").title.english, "a\tb\t");
}

#[test]
fn a_file_without_an_engine_means_holds_strictly() {
    assert_eq!(read(r#", "expect": { "log_matching": "holds" }"#).expect[0].1, Expected::Holds);
}

#[test]
fn a_program_gets_the_newest_sandbox_unless_its_file_is_old() {
    let sandboxes = |fields: &str| {
        let file = format!(
            "{{ lockstep: 1, lab: 'code', config: {{ code: '' }}, beside: [{{ code: '' }}],
                {fields} }}"
        );
        let Scenario { config, beside, .. } = Scenario::from_json(&file).expect("a scenario");
        [&config, &beside[0]].map(|config| config.program().expect("a program").sandbox)
    };
    assert_eq!(["", "engine: 8"].map(sandboxes), [[lockstep_sandbox::VERSION; 2]; 2]);
    assert_eq!(["engine: 7", "engine: 8, digest: '0123456789abcdef'"].map(sandboxes), [[1; 2]; 2]);
}

#[test]
fn the_view_survives_links_and_files_and_names_a_layer_of_the_lab() {
    let text = r#"{ "lockstep": 1, "lab": "system", "metrics": true, "layer": "cache" }"#;
    let scenario = Scenario::from_json(text).expect("a layer of the system");
    assert!(scenario.metrics && scenario.layer.is_some());
    assert_eq!(Scenario::decode(&scenario.encode()).as_ref(), Ok(&scenario));
    assert_eq!(Scenario::from_json(&scenario.to_json()), Ok(scenario));
    for wrong in [text.replace("system", "raft"), text.replace("cache", "generals")] {
        let problem = Scenario::from_json(&wrong).expect_err("no such layer").to_string();
        assert!(problem.ends_with("layer: must be something that this lab has"), "{problem}");
    }
}

#[test]
fn up_to_two_other_configurations_survive_links_and_files() {
    let file = |beside: &str| {
        Scenario::from_json(&format!(
            r#"{{ "lockstep": 1, "lab": "cache", "config": {{ "caches": 3 }},
                  "beside": [{beside}] }}"#
        ))
    };
    let scenario = file(r#"{ "bus": true }, {}"#).expect("two configurations");
    assert_eq!(scenario.beside[1], LabConfig::default_of(Lab::Cache));
    assert_ne!(scenario.beside[0], scenario.beside[1]);
    assert_eq!(Scenario::decode(&scenario.encode()).as_ref(), Ok(&scenario));
    assert_eq!(Scenario::from_json(&scenario.to_json()).as_ref(), Ok(&scenario));
    assert!(file("{}, {}, {}").expect_err("too many").to_string().contains("beside: "));
    let of_raft = Scenario { beside: vec![LabConfig::default()], ..scenario };
    assert!(Scenario::decode(&of_raft.encode()).is_err());
}

#[test]
fn the_run_before_a_change_survives_links_and_files() {
    let file = |choice: &str| {
        Scenario::from_json(&format!(
            "{{ lockstep: 1, lab: 'cache', engine: 7, config: {{ caches: 2 }}, beside: [{{}}],
                before: {{ seed: 5, config: {{ caches: 4 }}, choices: [
                    {{ at: '1ms', pause: 'n1' }},
                    {{ at: '2ms', crash: 'n4', by_hand: true }},
                    {{ at: '2ms', {choice} }}] }} }}"
        ))
    };
    let scenario = file("crash: 'n3', by_hand: true, same_move: true").unwrap();
    assert_eq!(Scenario::decode(&scenario.encode()).as_ref(), Ok(&scenario));
    assert_eq!(Scenario::from_json(&scenario.to_json()).as_ref(), Ok(&scenario));
    let before = scenario.before.as_deref().unwrap();
    let session = before.scenario(scenario.config.rules).open();
    assert_eq!((session.moves().len(), session.config().rules.engine()), (1, 7));
    assert_eq!(&lockstep_core::scenario::Before::capture(&session), before);

    for wrong in ["crash: 'n5'", "say: { en: 'A caption.' }"] {
        assert!(file(wrong).unwrap_err().to_string().contains("before.choices"), "{wrong}");
    }
    let of_raft = Scenario { before: scenario.before, ..Scenario::default() };
    assert!(Scenario::decode(&of_raft.encode()).unwrap_err().to_string().starts_with("before: "));
}
