//! The comparison of log entries in a user's program.

use lockstep_code::test_support::{first_entry_digest, writes_in};

#[test]
fn entries_are_compared_by_term_and_writes_alone() {
    let prefix = |term, json| first_entry_digest(term, json).unwrap();
    let entry = prefix("2", r#"{"term":2,"value":"a17;"}"#);
    assert_eq!(entry, prefix("2", r#"{"cmd":"put é a17;","acks":3,"term":2}"#));
    assert_ne!(entry, prefix("2", r#"{"term":2,"value":"a117;"}"#));
    assert_ne!(entry, prefix("3", r#"{"term":3,"value":"a17;"}"#));
    assert_eq!(writes_in("a1;b22;x3;c;;é4;").collect::<Vec<_>>(), ["a1;", "b22;"]);
}
