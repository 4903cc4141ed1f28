//! Links to lists: unknown items, limits and later versions.

use lockstep_core::format::{ErrorKind, InputError};
use lockstep_core::list::{Item, LINK_PREFIX, List, MAX_ITEMS, MAX_NAME_CHARS, Target};
use lockstep_course::test_support::{Kind, MARKER, VERSION, pack};
use lockstep_scenario::test_support::written;

fn decode(code: &str) -> Result<List, InputError> {
    List::read(&format!("{LINK_PREFIX}{code}")).expect("it is a link to a list")
}

fn opened(name: &str, fragments: &[&str]) -> Result<List, InputError> {
    let items = fragments.iter().map(|it| ((*it).to_owned(), String::new())).collect();
    let payload: (String, Vec<(String, String)>) = (name.to_owned(), items);
    decode(&pack(Kind::List, &payload))
}

#[test]
fn an_unknown_item_names_its_cause_and_stays_in_the_link() {
    let newer_run = written(&[1, 0xf0, 0x01]);
    let fragments = ["story=next-year", &newer_run, "film=Abc", "a b#c", "story=split-vote"];
    let list = opened("", &fragments).unwrap();
    let wrong = |item: &Item| match &item.target {
        Target::Unknown(_, problem) => Some(problem.wrong.clone()),
        _ => None,
    };
    let (unknown, newer) =
        (Some(ErrorKind::NoSuchName("next-year".into())), Some(ErrorKind::Newer));
    let expected = [unknown, newer.clone(), newer.clone(), newer, None];
    assert_eq!(Vec::from_iter(list.items.iter().map(wrong)), expected);
    assert_eq!(List::read(&list.link()), Some(Ok(list)));
}

#[test]
fn a_link_past_a_limit_is_refused() {
    let names = Vec::from_iter((0..=MAX_ITEMS).map(|number| format!("story=s{number}")));
    let names = Vec::from_iter(names.iter().map(String::as_str));
    assert!(opened("", &names[1..]).is_ok());
    assert_eq!(opened("", &names).unwrap_err().place, "items");
    assert!(opened(&"é".repeat(MAX_NAME_CHARS), &[]).is_ok());
    assert_eq!(opened(&"é".repeat(MAX_NAME_CHARS + 1), &[]).unwrap_err().place, "name");
    assert_eq!(opened("", &["write=echo", "write=echo"]).unwrap_err().wrong, ErrorKind::Altered);
}

#[test]
fn a_later_version_of_the_format_says_so() {
    let code = written(&[&MARKER[..], &[Kind::List as u8, VERSION + 1, 0, 0]].concat());
    assert_eq!(decode(&code).unwrap_err().wrong, ErrorKind::Newer);
}
