//! Makes the manual's look-up tables from the code: names, ranges and defaults from the registries,
//! and descriptions from the comments. The site and `lockstep labs` read them from one file, which
//! this writes again:
//!
//! ```text
//! LOCKSTEP_REGENERATE=1 cargo test --test all tables::
//! ```

use std::collections::BTreeMap;
use std::fs;

use lockstep_core::check::{Check, Kind};
use lockstep_core::lab::declared::{Count, Number};
use lockstep_core::lab::numbered::{AnyBug, AnySetting};
use lockstep_core::lab::query::{Answers, Topic, topics};
use lockstep_core::lab::{Lab, LabConfig};
use lockstep_core::labs::system::checks::ShopCheck;
use lockstep_core::scenario::gallery::Story;
use lockstep_core::scenario::{ErrorKind, InputError, Scenario};
use lockstep_core::sim::time::SECOND_US;
use lockstep_test_kit::bugs::{expected, failing, played};
use lockstep_tests::comments::{self, File};
use serde_json::json;

const PATH: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../core/tables.json");

/// The fields of `config` that docs/scenario-files.md describes for all labs.
const SHARED_CONFIG: &str =
    "network places round_trips disk request_timeout retry load features bugs";

type Rows = Vec<Vec<String>>;

/// Lists the files that declare a lab's own items.
fn files_of(files: &[File], lab: Lab) -> impl Iterator<Item = &File> {
    let of_raft = ["core/raft/src", "core/framework/src"].map(str::to_owned);
    let mut folders = vec![format!("core/labs/{}/src", lab.name())];
    folders.extend(of_raft.into_iter().filter(|_| lab == Lab::Raft));
    files.iter().filter(move |file| folders.iter().any(|it| file.path.starts_with(it)))
}

/// Pairs a lab's items with the comments of the list that declares them, which has the same order.
fn described<T>(
    (files, lab): (&[File], Lab),
    list: &str,
    items: impl Iterator<Item = T>,
) -> Vec<(T, String)> {
    let comments = Vec::from_iter(files_of(files, lab).flat_map(|it| it.list(list)));
    let items = Vec::from_iter(items);
    assert_eq!(items.len(), comments.len(), "{lab:?} {list}: {comments:#?}");
    items.into_iter().zip(comments.into_iter().map(|[_, text]| text)).collect()
}

/// Returns the row of a parameter or a setting, with its values and its default.
fn of_number(number: &Number, meaning: String) -> Vec<String> {
    let Number { name, default, bounds, options, .. } = *number;
    let (time, is_switch) = (number.is_time || number.is_fine_time, bounds.high == 1);
    let time_us = |value: u64| if number.is_time { 1_000 * value } else { value };
    let written = |value: u64| match options.get(usize::try_from(value).unwrap()) {
        Some(option) => format!("`\"{option}\"`"),
        None if time => {
            format!("`\"{}\"`", lockstep_framework::format::text::duration(time_us(value)))
        }
        None if is_switch => format!("`{}`", value == 1),
        None => value.to_string(),
    };
    let values = match options.is_empty() && !is_switch {
        true => format!("{} to {}", written(bounds.low), written(bounds.high)),
        false => Vec::from_iter((bounds.low..=bounds.high).map(written)).join(", "),
    };
    vec![format!("`{name}`"), format!("{meaning} Values: {values}. Default: {}.", written(default))]
}

fn of_setting(setting: AnySetting, meaning: String) -> Vec<String> {
    let default = LabConfig::default_of(setting.lab()).setting(setting).unwrap();
    let bounds = setting.bounds();
    let number = Number {
        is_time: setting.is_time(),
        is_fine_time: setting.is_fine_time(),
        options: setting.options().leak(),
        ..Number::new(setting.name(), default, bounds.low, bounds.high)
    };
    of_number(&number, meaning)
}

/// Returns the fields of `config` that a lab's manifest declares.
fn of_manifest(files: &[File], lab: Lab) -> Rows {
    let Some(manifest) = lab.manifest() else { return Vec::new() };
    let count = |(name, Count { default, min, max }): (&str, Count)| {
        let meaning = format!("The number of {name}, {min} to {max}. Default: {default}.");
        vec![format!("`{name}`"), meaning]
    };
    let counts = [("servers", manifest.servers), ("clients", manifest.clients)];
    let parameters = described((files, lab), "Parameter", manifest.parameters.iter());
    let counts = counts.into_iter().filter(|it| it.1.max > 0).map(count);
    counts.chain(parameters.into_iter().map(|(it, meaning)| of_number(it, meaning))).collect()
}

/// Returns a lab's queries. One that runs Raft leaves Raft's to that lab's table.
fn queries(files: &[File], lab: Lab) -> Rows {
    let is_of_raft =
        |it: &Topic| lab != Lab::Raft && lab.has_raft() && topics(Lab::Raft).contains(&it);
    let row = |topic: &Topic| {
        // Two layers may have a query of one word.
        let layer = lab.layers().iter().copied().find(|it| topics(*it).contains(&topic));
        let owners = [layer.as_slice(), &[lab], lab.layers(), &[Lab::Raft]].concat();
        let mut sources = owners.into_iter().flat_map(|it| files_of(files, it));
        let meaning = sources.find_map(|file| file.query(topic.word)).unwrap_or_default();
        let can_be_asked = if topic.answers == Answers::Open { "no" } else { "yes" };
        vec![format!("`{}`", topic.form()), meaning, can_be_asked.to_owned()]
    };
    topics(lab).into_iter().filter(|it| !is_of_raft(it)).map(row).collect()
}

/// Finds a bug whose story fails a check, preferably of its own lab.
fn caught_by(check: Check, stories: &[(AnyBug, Scenario)]) -> Option<AnyBug> {
    // This deadline is longer than a story may be, so the run goes on past its end.
    let fails_later = |story: &Scenario| {
        let longer = Scenario { until_us: 40 * SECOND_US, ..story.clone() };
        check == Check::from(ShopCheck::ShopRecovers) && failing(&played(&longer)).contains(&check)
    };
    let own = || stories.iter().filter(|it| it.0.lab() == check.lab());
    let found = own().chain(stories).find(|it| expected(&it.1).contains(&check));
    Some(found.or_else(|| own().find(|it| fails_later(&it.1)))?.0)
}

/// Returns each lab's checks. One that does not run Raft also lists the checks that it shares.
fn checks(files: &[File]) -> impl Iterator<Item = (Lab, Rows)> {
    let stories = Vec::from_iter(AnyBug::all().map(|bug| (bug, Story::of_bug(bug).scenario())));
    let of_lab = |lab| described((files, lab), "Check", Check::all().filter(|it| it.lab() == lab));
    let row = |(check, meaning): (Check, String)| {
        let bug = caught_by(check, &stories);
        // A coverage check cannot fail, and the checks of users' code have wrong programs instead.
        let needs_bug = check.kind() != Kind::Sometimes && !check.lab().has_program();
        assert!(bug.is_some() || !needs_bug || check.lab() == Lab::Example, "{check:?} has no bug");
        let bug = bug.map(|it| format!("`{}`", it.name())).unwrap_or_default();
        (check, vec![format!("`{}`", check.name()), meaning, bug])
    };
    let all = Vec::from_iter(Lab::ALL.into_iter().flat_map(of_lab).map(row));
    Lab::ALL.into_iter().map(move |lab| {
        let shares = |check: Check| !lab.has_raft() && lab.all_checks().any(|it| it == check);
        let own = all.iter().filter(|it| it.0.lab() == lab).cloned();
        // The bug of a shared check is another lab's.
        let shared = all.iter().filter(|it| it.0.lab() != lab && shares(it.0));
        let shared = shared.map(|it| [&it.1[..2], &[String::new()]].concat());
        (lab, own.map(|it| it.1).chain(shared).collect())
    })
}

/// Makes all tables, by their names.
fn tables(files: &[File]) -> BTreeMap<String, Rows> {
    let mut tables = BTreeMap::new();
    for (lab, checks) in checks(files) {
        let settings =
            described((files, lab), "Setting", AnySetting::all().filter(|it| it.lab() == lab));
        let bugs = described((files, lab), "Bug", AnyBug::all().filter(|it| it.lab() == lab));
        let own: [(_, Rows); _] = [
            ("config", of_manifest(files, lab)),
            ("settings", settings.into_iter().map(|(it, text)| of_setting(it, text)).collect()),
            ("queries", queries(files, lab)),
            (
                "bugs",
                bugs.into_iter().map(|(it, text)| vec![format!("`{}`", it.name()), text]).collect(),
            ),
            ("checks", checks),
        ];
        tables.extend(own.map(|(kind, rows)| (format!("{}/{kind}", lab.name()), rows)));
    }
    for (table, row) in files.iter().flat_map(File::marked_rows) {
        tables.entry(table).or_default().push(row.into());
    }
    tables.retain(|_, rows| !rows.is_empty());
    tables
}

/// Lists the texts between backticks.
fn quoted(cell: &str) -> impl Iterator<Item = &str> {
    cell.split('`').skip(1).step_by(2)
}

/// Lists the names in the first column of a stored table.
fn names(table: &str) -> Vec<String> {
    let tables: BTreeMap<String, Rows> = serde_json::from_slice(&fs::read(PATH).unwrap()).unwrap();
    let cells = tables.get(table).into_iter().flatten().map(|row| &row[0]);
    cells.flat_map(|cell| quoted(cell)).map(str::to_owned).collect()
}

fn read(lab: Lab, fields: &str) -> Result<Scenario, InputError> {
    Scenario::from_json(&format!("{{ lockstep: 1, lab: '{}', {fields} }}", lab.name()))
}

#[test]
fn a_labs_table_of_config_has_the_fields_that_its_reader_knows() {
    let rows = |lab: Lab| names(&format!("{}/config", lab.name()));
    for lab in Lab::ALL {
        let unknown = |field: &str| {
            // A sandbox's version needs a program beside it.
            let code = if field.contains("sandbox") { "code: ''," } else { "" };
            let error = read(lab, &format!("config: {{ {code} {field} }}")).err();
            error.filter(|it| it.wrong == ErrorKind::UnknownField)
        };
        for row in rows(lab) {
            let field =
                format!("{}: 1{}", row.replace('.', ": {"), "}".repeat(row.matches('.').count()));
            assert_eq!(unknown(&field), None, "{lab:?}");
        }
        let raft = lab.has_raft().then_some(&Lab::Raft);
        let owners = [&lab].into_iter().chain(lab.layers()).chain(raft);
        let described = Vec::from_iter(owners.flat_map(|it| rows(*it)));
        // The list that an error offers is cut short with an ellipsis.
        for known in unknown("qqqqqqqq: 1").unwrap().instead.iter().filter(|it| *it != "…") {
            // A lab without clients accepts their number, if it is 0.
            let is_shared = known == "clients" || SHARED_CONFIG.split(' ').any(|it| it == known);
            assert!(is_shared || described.contains(known), "{lab:?} needs a row for {known}");
        }
    }
}

#[test]
fn each_choice_in_a_labs_table_can_be_made_there() {
    for lab in Lab::ALL {
        let config = match lab {
            Lab::Paxos => "log: true",
            Lab::Queue => "brokers: 4",
            Lab::Code => "challenge: 'raft-store'",
            _ => "",
        };
        // A row may show only a part of its choice.
        let rests =
            ["", "client: 'c1',", "client: 'p1', put: 'a',", "tamper: 'n1', towards: ['n2'],"];
        for row in names(&format!("{}/choices", lab.name())) {
            let row = row.replace("SCRIPT", "work 1ms");
            let error = |config, rest| {
                read(lab, &format!("config: {{ {config} }}, choices: [{{ at: 0, {rest} {row} }}]"))
                    .err()
            };
            let errors = ["", config].map(|config| rests.map(|rest| error(config, rest)));
            assert!(errors.as_flattened().contains(&None), "{lab:?}: {row}: {errors:?}");
        }
    }
}

#[test]
fn markers_make_rows_of_comments_variants_and_constants() {
    let text = "
// ROW `a` of `fields/x`: One
// line.
// ROW `b`, `c` of `fields/x`: Two.
//
// No row.

/// A list.
///
/// TABLE: `kinds`.
#[derive(
    Clone,
)]
enum Kind {
    /// The first.
    FirstOne,
    /// The second.
    Second = Named::new(\"other\"),
}

/// The largest file.
///
/// TABLE: `limits/x`.
const MAX_BYTES: usize = 2 * 1_024 << 20;
";
    // This file is read for markers too.
    let text = text.replace("ROW", "Row").replace("TABLE", "Table");
    let rows = File::new("a.rs".into(), &text).marked_rows();
    let rows = Vec::from_iter(rows.iter().map(|(table, [name, text])| [&**table, name, text]));
    let expected = [
        ["fields/x", "`a`", "One line."],
        ["fields/x", "`b`, `c`", "Two."],
        ["kinds", "`first_one`", "The first."],
        ["kinds", "`other`", "The second."],
        ["limits/x", "The largest file.", "2,048 MiB"],
    ];
    assert_eq!(rows, expected);
}

/// These read the browser's benchmarks too, which the other steps of the suite ignore.
mod docs {
    use super::*;

    #[test]
    fn the_stored_tables_are_those_of_the_code_and_every_row_has_words_for_users() {
        let tables = tables(&comments::files());
        // A line for each row keeps the file's changes readable.
        let table = |(name, rows): (&String, &Rows)| {
            let rows = Vec::from_iter(rows.iter().map(|row| format!("    {}", json!(row))));
            format!("  {}: [\n{}\n  ]", json!(name), rows.join(",\n"))
        };
        let text = format!("{{\n{}\n}}\n", Vec::from_iter(tables.iter().map(table)).join(",\n"));
        if std::env::var_os("LOCKSTEP_REGENERATE").is_some() {
            fs::write(PATH, &text).unwrap();
        }
        let is_wrong = |row: &&Vec<String>| {
            row[1].is_empty() || row.iter().any(|cell| cell.contains("[`") || cell.contains('|'))
        };
        let wrong = Vec::from_iter(tables.values().flatten().filter(is_wrong));
        assert!(
            wrong.is_empty(),
            "these need a comment without `|` and rustdoc's links: {wrong:#?}"
        );
        assert!(
            fs::read_to_string(PATH).unwrap() == text,
            "run this test with LOCKSTEP_REGENERATE=1"
        );
    }

    #[test]
    fn each_name_in_a_table_of_fields_is_in_the_code_of_its_crate_or_of_the_command_line() {
        let letters =
            |text: &str| text.to_lowercase().replace(|it: char| !it.is_alphanumeric(), "");
        let files = comments::files();
        let code = Vec::from_iter(files.iter().map(|it| (&it.path, letters(&it.code()))));
        for file in &files {
            let own = file.path.ancestors().find(|it| it.ends_with("src")).unwrap_or(&file.path);
            let near =
                || code.iter().filter(|it| it.0.starts_with(own) || it.0.starts_with("core/src"));
            for (table, [cell, _]) in
                file.marked_rows().iter().filter(|it| it.0.starts_with("fields/"))
            {
                // A name with a digit stands for a column of each item.
                let names = quoted(cell).filter(|it| !it.contains(|it: char| it.is_ascii_digit()));
                for name in
                    names.filter_map(|it| it.split(':').next()?.rsplit('.').next()).map(letters)
                {
                    assert!(near().any(|it| it.1.contains(&name)), "{table}: {cell}");
                }
            }
        }
    }
}
