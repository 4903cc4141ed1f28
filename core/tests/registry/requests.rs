//! Requests as a user types them.

use lockstep_core::lab::LabConfig;
use lockstep_core::labs::queue::ext::*;
use lockstep_core::registry::Lab;
use lockstep_core::registry::commands::AnyRequest;
use lockstep_core::registry::requests::RequestForm;

#[test]
fn every_example_is_a_request_of_its_lab_and_is_written_as_it_was_typed() {
    let mut manual = LabConfig::default_of(Lab::Queue);
    manual.queue_mut().expect("it has a queue").features.manual_consumers = true;
    for config in Lab::ALL.into_iter().map(LabConfig::default_of).chain([manual]) {
        let lab = config.lab();
        for RequestForm { verb, example } in config.request_forms() {
            let ask = AnyRequest::parse(lab, verb, &example).expect("the example parses");
            assert!(lab.schema().has(&config, &ask), "{lab:?}: {verb} {example}");
            assert_eq!(ask.typed(), (verb.to_owned(), example));
            // The page sends requests to its workers through serde.
            let sent = serde_json::to_string(&ask).expect("it is plain data");
            assert_eq!(serde_json::from_str::<AnyRequest>(&sent).ok(), Some(ask));
        }
    }
}

#[test]
fn arguments_that_do_not_fit_are_refused() {
    assert_eq!(AnyRequest::parse(Lab::Raft, "put", "x"), None);
    assert_eq!(AnyRequest::parse(Lab::Cache, "write", "x seven"), None);
    assert_eq!(AnyRequest::parse(Lab::Generals, "put", "x 1"), None);
}
