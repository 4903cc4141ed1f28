//! Matching of names, and suggestions for misspelt ones.

use lockstep_framework::test_support::format::{MAX_OFFERED, instead, meant};

#[test]
fn a_word_is_known_however_it_is_written() {
    let known = ["raft", "pre_vote", "not reached"];
    for word in ["pre_vote", "Pre-Vote", "preVote", "PREVOTE", "pre vote"] {
        assert_eq!(meant(word, &known), Some(1), "{word}");
    }
    assert_eq!(meant("not_reached", &known), Some(2));
    assert_eq!(meant("post_vote", &known), None);
}

#[test]
fn the_nearest_names_are_offered_and_all_if_none_is_near() {
    let nodes = ["n1", "n2", "c1", "vault"];
    assert_eq!(instead("valut", &nodes), ["vault"]);
    assert_eq!(instead("n12", &nodes), ["n1", "n2"]);
    assert_eq!(instead("n9", &nodes), nodes);
    assert!(instead("server", &nodes[..1]).is_empty());
    assert_eq!(instead("server", &nodes), nodes);
    assert_eq!(instead(&"n".repeat(1 << 22), &nodes), nodes);
    let many: Vec<String> = (100..200).map(|number| format!("name{number}")).collect();
    let many: Vec<&str> = many.iter().map(String::as_str).collect();
    assert_eq!(instead("x", &many).len(), MAX_OFFERED + 1);
}
