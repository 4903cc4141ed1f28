//! The README's table of labs states the right number of planted bugs for each lab.

use lockstep_core::lab::Lab;
use lockstep_core::lab::numbered::AnyBug;

const README: &str = include_str!("../../README.md");

#[test]
fn every_lab_has_a_row_with_its_number_of_bugs() {
    for lab in Lab::with_protocol().filter(|lab| *lab != Lab::Example) {
        let bugs = AnyBug::all().filter(|bug| bug.lab() == lab).count();
        let name = format!("| `{}` |", lab.name());
        let row = README.lines().find(|line| line.contains(&name)).unwrap_or_default();
        assert!(row.ends_with(&format!(" {bugs} |")), "README.md needs a row `{name} … {bugs} |`");
    }
}
