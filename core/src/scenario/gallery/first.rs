//! The first story, which the page begins with: made here, it needs neither the others nor what
//! reads them.

use crate::check::raft::RaftCheck;
use crate::lab::Choice;
use crate::lab::LabConfig;
use crate::raft::store::Operation;
use crate::scenario::{Caption, Expected, Question, Scenario};
use crate::sim::process::NodeId;
use crate::sim::time::Moment;

/// A caption as it is written here.
struct Said {
    at_us: u64,
    english: &'static str,
    indonesian: &'static str,
    /// What it takes for granted: queries, each with its answer.
    expect: &'static [(&'static str, &'static str)],
}

/// What is said.
const CAPTIONS: [Said; 5] = [
    Said {
        at_us: 100_000,
        english: "Five servers, and nobody leads. The first whose ring runs out asks the others \
             for their votes. Who will lead?",
        indonesian: "Lima server, dan belum ada leader. Server yang lingkarannya habis lebih \
             dulu meminta suara yang lain. Siapa yang akan memimpin?",
        expect: &[("leader", "nobody")],
    },
    Said {
        at_us: 230_000,
        english: "n5 was first. Three votes of five, its own among them, made it the leader.",
        indonesian: "n5 yang pertama. Tiga dari lima suara, termasuk suaranya sendiri, \
             menjadikannya leader.",
        expect: &[("leader", "n5")],
    },
    Said {
        at_us: 265_000,
        english: "The leader sends heartbeats, and each of them winds the other rings up again. \
             What if the leader crashes? Tap n5 and try it, or go on.",
        indonesian: "Leader mengirim heartbeat, dan setiap heartbeat memutar ulang lingkaran \
             yang lain. Bagaimana jika leader mati? Ketuk n5 dan coba, atau lanjutkan.",
        expect: &[("leader", "n5")],
    },
    Said {
        at_us: 940_000,
        english: "Client c1 asks for x = 9. The leader writes it into its log, and sends it to \
             the others.",
        indonesian: "Klien c1 meminta x = 9. Leader menulisnya ke log, lalu mengirimkannya ke \
             yang lain.",
        expect: &[("copies c1", "1")],
    },
    Said {
        at_us: 970_000,
        english: "A majority has stored it: now it is committed, and c1 is told so. Whichever \
             two servers crash, it stays.",
        indonesian: "Mayoritas sudah menyimpannya: kini ia ter-commit, dan c1 diberi tahu. Dua \
             server mana pun yang mati, ia tetap ada.",
        expect: &[("told c1", "ok"), ("value x", "9")],
    },
];

/// The story.
#[must_use]
pub fn first() -> Scenario {
    let config = LabConfig::default();
    let client = NodeId(config.servers);
    let ask = |operation: Operation| Choice::Operate { node: client, operation: operation.into() };
    let caption = |Said { at_us, english, indonesian, expect }| {
        let caption =
            Caption::new(Moment::before(at_us), english.to_owned(), indonesian.to_owned());
        let owned = |(query, answer): &(&str, &str)| ((*query).to_owned(), (*answer).to_owned());
        Caption { expect: expect.iter().map(owned).collect(), ..caption }
    };
    let mut captions: Vec<Caption> = CAPTIONS.map(caption).into();
    captions[0].ask = Some(Question::of_run("leader"));
    Scenario {
        config,
        seed: 3,
        until_us: 2_000_000,
        choices: vec![
            (Moment::before(900_000), ask(Operation::Put("x".into(), "9".into()))),
            (Moment::before(1_400_000), ask(Operation::Get("x".into()))),
        ],
        captions,
        expect: [RaftCheck::LeaderElected, RaftCheck::EntryCommitted]
            .map(|check| (check.into(), Expected::Holds))
            .into(),
        ..Scenario::default()
    }
}
