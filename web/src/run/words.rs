//! What is said of the clients' history and its verdict.

use lockstep_core::check::Check;
use lockstep_core::check::linearizability::Verdict;
use lockstep_core::lab::Names;
use lockstep_core::lab::view::{OperationView, OutcomeView};
use lockstep_core::labs::raft::operation_outcome::{Holders, OperationOutcome, State, Turn};

use crate::run::history::Judged;
use crate::run::{Reason, Run};
use crate::words::{Language, choose, plural, say, words};

impl Run {
    /// Says what a failed check has found, if the lab records that.
    pub(crate) fn finding(&self, language: Language, check: Check) -> Option<String> {
        words(self.scene.lab).finding(language, self.session.names(), &self.scene.view, check)
    }

    /// Describes the failure that came first, if a check has failed.
    #[must_use]
    pub fn first_failure(&self, language: Language) -> Option<String> {
        let checks = &self.scene.checks;
        let failed = checks.iter().filter_map(|it| Some((it.verdict.failure()?.step, it.check)));
        let (_, check) = failed.min_by_key(|(step, _)| *step)?;
        self.finding(language, check)
            .or_else(|| language.first_failure(checks, self.session.names()))
    }
}

impl Language {
    /// Why something cannot be done now.
    #[must_use]
    pub const fn reason(self, reason: Reason) -> &'static str {
        match reason {
            Reason::SelectNode => choose!(
                self,
                "Select a server or a client first.",
                "Pilih server atau klien dahulu.",
            ),
            Reason::CannotLie => {
                choose!(self, "This node cannot lie.", "Node ini tidak bisa berbohong.")
            }
            Reason::NoDisk => choose!(self, "This node has no disk.", "Node ini tidak punya disk."),
            Reason::NothingWaits => choose!(
                self,
                "No message waits. Fire a timer, or tap a node for its menu.",
                "Tidak ada pesan yang menunggu. Picu timer, atau ketuk node untuk menunya.",
            ),
            Reason::NothingToUndo => {
                choose!(self, "There is no move to undo.", "Tidak ada langkah untuk diurungkan.")
            }
            Reason::NothingToRedo => {
                choose!(self, "There is no move to redo.", "Tidak ada langkah untuk diulangi.")
            }
            Reason::ClientsBusy => choose!(
                self,
                "No client is free. Play on until one has its answer.",
                "Tidak ada klien yang bebas. Putar terus sampai ada yang mendapat jawaban.",
            ),
            Reason::SelectServer => {
                choose!(self, "Select a server first.", "Pilih server dahulu.")
            }
            Reason::SelectMessage => choose!(
                self,
                "Select a message in flight first.",
                "Pilih dulu pesan yang sedang dikirim.",
            ),
            Reason::MessageGone => choose!(
                self,
                "This message is no longer in flight.",
                "Pesan ini sudah tiba atau hilang.",
            ),
            Reason::IsDown => {
                choose!(self, "This node is down: restart it.", "Node ini mati: hidupkan dulu.")
            }
            Reason::IsUp => choose!(self, "This node is already up.", "Node ini sudah hidup."),
            Reason::IsPaused => {
                choose!(self, "This node is paused: resume it.", "Node ini dijeda: lanjutkan dulu.")
            }
            Reason::NoTimer => choose!(
                self,
                "No timer is running on this server.",
                "Tidak ada timer yang berjalan di server ini.",
            ),
            Reason::NobodyElse => {
                choose!(self, "There is no other node.", "Tidak ada node lain.")
            }
            Reason::NothingCut => choose!(self, "No link is cut.", "Tidak ada jalur yang putus."),
            Reason::NoClients => {
                choose!(self, "This cluster has no client.", "Klaster ini tidak punya klien.")
            }
            Reason::OneSided => choose!(
                self,
                "Choose at least one server, and leave at least one.",
                "Pilih sedikitnya satu server, dan sisakan sedikitnya satu.",
            ),
            Reason::Travelling => {
                choose!(self, "The page is still replaying.", "Pemutaran ulang masih berlangsung.",)
            }
            Reason::AtStart => {
                choose!(self, "This is the beginning.", "Ini awal simulasi.")
            }
            Reason::NobodyLeads => {
                choose!(self, "There is no leader now.", "Saat ini tidak ada leader.")
            }
            Reason::NoAmount => choose!(
                self,
                "The amount must be a whole number from 0 to 4 294 967 295.",
                "Jumlahnya harus bilangan bulat dari 0 sampai 4 294 967 295.",
            ),
            Reason::NoNote => {
                choose!(self, "No more notes in this direction.", "Tidak ada catatan ke arah ini.")
            }
            Reason::NothingAhead => choose!(
                self,
                "Nothing more will happen by itself.",
                "Tidak akan terjadi apa-apa lagi dengan sendirinya.",
            ),
        }
    }

    /// The name of the property.
    #[must_use]
    pub const fn linearizability(self) -> &'static str {
        choose!(self, "Linearizability", "Linearizability")
    }

    /// The verdict in a word, or that it is not known yet.
    #[must_use]
    pub const fn linearizability_verdict(self, verdict: Option<&Verdict>) -> &'static str {
        match verdict {
            None => choose!(self, "checking…", "menguji…"),
            Some(Verdict::Linearizable) => choose!(self, "holds", "terpenuhi"),
            Some(Verdict::NotLinearizable(_)) => choose!(self, "fails", "dilanggar"),
            Some(Verdict::Undecided) => choose!(self, "undecided", "belum terjawab"),
        }
    }

    /// What the property asks.
    #[must_use]
    pub const fn linearizability_meaning(self) -> &'static str {
        choose!(
            self,
            "Each operation appears to take effect at one instant between its call and reply.",
            "Tiap operasi seolah terjadi pada satu saat antara panggilan dan jawabannya.",
        )
    }

    /// What the verdict says of the history up to a moment by which so many operations are
    /// completed; more of them may have been judged.
    #[must_use]
    pub fn linearizability_finding(self, judged: &Judged, completed: u64) -> String {
        let count = judged.completed().min(completed);
        match &judged.verdict {
            Verdict::Linearizable => plural!(
                self,
                count,
                "Linearizable: {count} operation fits into one order.",
                "Linearizable: {count} operations fit into one order.",
                "Linearizable: {count} operasi cocok dalam satu urutan.",
            ),
            Verdict::Undecided => plural!(
                self,
                count,
                "Undecided: the search hit its limit on {count} operation.",
                "Undecided: the search hit its limit on {count} operations.",
                "Belum terjawab: pencarian mencapai batasnya pada {count} operasi.",
            ),
            Verdict::NotLinearizable(found) => {
                let key = found.key.as_deref().unwrap_or("?");
                let (from, to) = (self.seconds(found.from), self.seconds(found.to));
                say!(
                    self,
                    "Not linearizable: no order explains what clients saw of {key} from {from} s \
                     to {to} s. These operations cannot be ordered:",
                    "Tidak linearizable: tak ada urutan yang menjelaskan {key} dari {from} s \
                     sampai {to} s. Operasi ini tidak dapat diurutkan:",
                )
            }
        }
    }

    /// Says which local read was stale.
    pub(crate) fn stale_read(self, read: &OperationView) -> String {
        let (time, read) = (self.seconds(read.invoked_us), self.operated(read));
        // Translators: {read} is an operation with its answer, such as "c1 get x → 1".
        say!(
            self,
            "The read at {time} s was stale: {read}. Local reads allow this, so it is not a bug.",
            "Pembacaan pada {time} s usang: {read}. Pembacaan lokal membolehkannya, jadi ini bukan \
             bug.",
        )
    }

    /// An operation with what came of it.
    #[must_use]
    pub fn operated(self, operation: &OperationView) -> String {
        let outcome = self.outcome(operation);
        format!("{} {} → {outcome}", operation.client, operation.operation)
    }

    /// The sign of an outcome, which tells it without colour.
    #[must_use]
    pub const fn outcome_sign(self, outcome: OutcomeView) -> &'static str {
        match outcome {
            OutcomeView::Ok => "✓",
            OutcomeView::Unknown => "?",
            OutcomeView::Pending => "…",
        }
    }

    /// What became of an operation, by the logs.
    #[must_use]
    pub fn became(self, operation_outcome: &OperationOutcome, outcome: OutcomeView) -> String {
        let text = match &operation_outcome.state {
            State::Stored(Holders { servers, majority, voters }) => {
                let servers = self.list(servers);
                return say!(
                    self,
                    "Not committed: {servers} stored it, but {majority} of {voters} are needed.",
                    "Belum di-commit: {servers} menyimpannya, padahal perlu {majority} dari \
                     {voters}.",
                );
            }
            State::Lost(Holders { servers, majority, voters }) => {
                let is_enough = servers.len() >= usize::from(*majority);
                let servers = self.list(servers);
                return if is_enough {
                    say!(
                        self,
                        "Lost, though {servers} had stored it.",
                        "Hilang, padahal {servers} sudah menyimpannya.",
                    )
                } else {
                    say!(
                        self,
                        "Lost: only {servers} had stored it, and {majority} of {voters} were \
                         needed.",
                        "Hilang: hanya {servers} yang menyimpannya, padahal perlu {majority} dari \
                         {voters}.",
                    )
                };
            }
            State::Committed => choose!(
                self,
                "Committed: a majority has stored it.",
                "Sudah di-commit: mayoritas menyimpannya.",
            ),
            State::NotTaken if outcome == OutcomeView::Ok => {
                choose!(self, "Answered without a log entry.", "Dijawab tanpa entri di log.")
            }
            State::NotTaken => {
                choose!(self, "No leader has accepted it.", "Belum ada leader yang menerimanya.")
            }
        };
        text.to_owned()
    }

    /// Something that decided what became of an operation.
    #[must_use]
    pub fn turn(self, names: Names, turn: &Turn) -> String {
        match turn {
            Turn::Parted(choice) => self.choice(names, choice),
            Turn::Taken { leader, index, term } => say!(
                self,
                "{leader} appends it to its log: entry {index}, term {term}.",
                "{leader} memasukkannya ke log: entri {index}, term {term}.",
            ),
            Turn::Committed { leader } => {
                say!(self, "{leader} commits it.", "{leader} meng-commit entri ini.")
            }
            Turn::Saw { client: Some(client), write } => {
                say!(
                    self,
                    "The read returns {client}'s write: {write}.",
                    "Nilai yang dibaca ditulis oleh {client}: {write}."
                )
            }
            Turn::Saw { client: None, write } => say!(
                self,
                "The read returns a value from the initial log: {write}.",
                "Nilai yang dibaca sudah ada di log sejak awal: {write}.",
            ),
            Turn::SawNothing => {
                choose!(self, "The key had not been written yet.", "Key ini belum pernah ditulis.")
                    .to_owned()
            }
            Turn::Overtaken { leader, term } => say!(
                self,
                "{leader} becomes leader in term {term} without this entry.",
                "{leader} menjadi leader term {term}, tanpa entri ini.",
            ),
            Turn::Removed { server, leader: Some(leader) } => say!(
                self,
                "{server} removes it to match {leader}'s log.",
                "{server} menghapusnya, mengikuti log {leader}.",
            ),
            Turn::Removed { server, leader: None } => {
                say!(self, "{server} removes it.", "{server} menghapusnya.")
            }
            Turn::Forgotten { server } => say!(
                self,
                "{server} crashed before writing it to disk.",
                "{server} crash sebelum menulisnya ke disk.",
            ),
        }
    }

    /// The moment at which an operation was called.
    #[must_use]
    pub const fn to_call(self) -> &'static str {
        choose!(self, "Go to its call", "Ke panggilannya")
    }

    /// The moment at which it was answered.
    #[must_use]
    pub const fn to_answer(self) -> &'static str {
        choose!(self, "Go to its answer", "Ke jawabannya")
    }

    /// The page with the clients' history.
    #[must_use]
    pub const fn see_history(self) -> &'static str {
        choose!(self, "See the history", "Lihat riwayat")
    }

    /// What the picture shows.
    #[must_use]
    pub const fn history(self) -> &'static str {
        choose!(self, "Operations over time", "Operasi menurut waktu")
    }

    /// What the signs mean.
    #[must_use]
    pub const fn signs(self) -> &'static str {
        choose!(
            self,
            "✓\u{a0}answered   ?\u{a0}outcome unknown   …\u{a0}pending   \
             ✗\u{a0}cannot be ordered",
            "✓\u{a0}dijawab   ?\u{a0}hasil tak diketahui   …\u{a0}berjalan   \
             ✗\u{a0}tak dapat diurutkan",
        )
    }
}
