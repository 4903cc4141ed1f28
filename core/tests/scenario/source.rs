//! The date and the address of an incident's report.

use lockstep_core::scenario::{Date, ErrorKind, InputError, Kind, Source};
use lockstep_scenario::test_support::{LONGEST_ADDRESS, check_source, parse_date};

#[test]
fn a_date_is_a_day_of_the_calendar_in_its_one_spelling() {
    for right in ["2020-11-02", "2024-02-29", "2000-02-29", "0999-12-31"] {
        assert_eq!(parse_date(right).map(|date| date.to_string()).as_deref(), Some(right));
    }
    let wrong = ["2020-11-2", "2023-02-29", "1900-02-29", "2020-13-01", "2020-04-31"];
    for wrong in wrong.into_iter().chain(["2020-01-00", "2020-11", "+020-11-02", "2 Nov", ""]) {
        assert_eq!(parse_date(wrong), None, "{wrong}");
    }
}

#[test]
fn a_report_is_on_a_host_that_its_address_shows() {
    let checked = |url: &str| {
        let date = Date::new(2020, 11, 2).expect("a day");
        check_source(&Source { date, url: url.to_owned() })
    };
    for right in ["https://a.example", "https://a.example/x?y=1#z", "https://a.example#z"] {
        assert_eq!(checked(right), Ok(()), "{right}");
    }
    for wrong in [
        "http://a.example/",
        "javascript:alert(1)",
        "https://",
        "https:///x",
        "https://a.example@b.example/",
        "https://a.example\\@b.example/",
        "https://a.example/x y",
        "https://a.example/\u{202e}",
        " https://a.example/",
    ] {
        let refused = InputError::new("source.url", ErrorKind::NotA(Kind::WebPage));
        assert_eq!(checked(wrong), Err(refused), "{wrong}");
    }
    let long = format!("https://a.example/{}", "x".repeat(LONGEST_ADDRESS));
    assert!(matches!(checked(&long), Err(InputError { wrong: ErrorKind::TooLong(..), .. })));
}
