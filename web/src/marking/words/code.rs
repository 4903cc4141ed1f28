//! The texts for homework in code.

use lockstep_core::labs::code::Challenge;
use lockstep_core::marking::{CodeTest, FailedRun, Group};

use super::{Text, plural};
use crate::words::{Language, choose, say};
use crate::write::list;

pub(in crate::marking) const SEED: Text = ["First seed", "Seed pertama"];
pub(in crate::marking) const RUNS: Text = ["Runs (1 to 9999)", "Simulasi (1–9999)"];
pub(in crate::marking) const USE_SEEDS: Text = ["Use these seeds", "Pakai seed ini"];
pub(in crate::marking) const CHECKED: Text =
    ["Checked by running the code with your seeds", "Diperiksa: kode dijalankan dengan seed Anda"];
pub(in crate::marking) const FINDING: Text = ["What happened", "Yang terjadi"];

/// Names a challenge among the exercises.
pub(in crate::marking) fn title(language: Language, challenge: Challenge) -> String {
    let name = list::title(challenge, language);
    say!(language, "Code challenge: {name}", "Tantangan kode: {name}")
}

/// Says what is tested, and what a pass means.
pub(in crate::marking) fn test(language: Language, test: &CodeTest) -> String {
    let CodeTest { first_seed, runs, .. } = *test;
    let s = if runs == 1 { "" } else { "s" };
    say!(
        language,
        "Each student's code gets {runs} run{s} from seed {first_seed}. Keep the seed private; \
         with it you can repeat this marking. A pass is no proof.",
        "Kode tiap mahasiswa diuji dalam {runs} simulasi mulai seed {first_seed}. Rahasiakan seed \
         ini; dengannya penilaian bisa diulang. Lulus bukan bukti bahwa kodenya benar.",
    )
}

/// Says how many students have passed.
pub(in crate::marking) fn headline(language: Language, passed: usize, students: usize) -> String {
    let s = plural(students);
    say!(
        language,
        "{passed} of {students} student{s} passed.",
        "{passed} dari {students} mahasiswa lulus.",
    )
}

/// Names a group, after the number of its rows.
pub(super) const fn group(language: Language, group: Group) -> Option<&'static str> {
    match group {
        Group::NotReached => Some(choose!(language, "failed", "gagal")),
        Group::Reached => Some(choose!(language, "passed", "lulus")),
        Group::Attention | Group::NotMarked => None,
    }
}

/// Lists the check that fails, and the seed.
pub(in crate::marking) fn chips(failure: &FailedRun) -> [String; 2] {
    [failure.check.clone(), format!("seed {}", failure.seed)]
}
