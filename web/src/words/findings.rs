//! The findings of the checks on users' code. The core has their sentences in English.

use lockstep_core::lab::Names;
use lockstep_core::labs::code::{Cause, Exchange, Finding, Halt, Limit, Loss, Reason, State};
use lockstep_core::sim::node_set::NodeSet;
use lockstep_core::sim::process::NodeId;

use crate::words::{Language, choose, say};

/// The Indonesian predicate of each reason for a stop that has no text of its own.
const REASONS: [(Reason, &str); 12] = [
    (Reason::Sandbox(Cause::Fuel), "tidak menyelesaikan satu peristiwa dalam batas kerjanya"),
    (Reason::Sandbox(Cause::Depth), "menyarangkan panggilan atau nilai terlalu dalam"),
    (Reason::Sandbox(Cause::Memory), "menghabiskan 16 MB memorinya"),
    (
        Reason::Sandbox(Cause::Output),
        "mengirim, menyimpan, dan mencetak lebih dari 256 KB dalam satu peristiwa",
    ),
    (Reason::Sandbox(Cause::Trap), "merusak mesin JavaScript atau API node"),
    (Reason::Sandbox(Cause::NoEngine), "tidak dapat mulai: mesin JavaScript tidak ada"),
    (Reason::Limit(Limit::Work), "terus menghitung dalam terlalu banyak peristiwa beruntun"),
    (Reason::Limit(Limit::TotalWork), "menghabiskan jatah kerja sebuah node untuk satu run"),
    (Reason::Limit(Limit::Messages), "terus mengirim lebih dari 1.000 pesan atau 1 MB per detik"),
    (Reason::Limit(Limit::Disk), "menyimpan lebih dari 1 MB, kapasitas disknya"),
    (Reason::Limit(Limit::Timers), "menjalankan lebih dari 1.000 timer sekaligus"),
    (Reason::Limit(Limit::Fields), "menampilkan lebih dari 32 field atau 100.000 entri log"),
];

impl Language {
    /// Says what a check has found. The user's own names and values stay as they are.
    #[must_use]
    pub fn finding(self, finding: &Finding, names: Names) -> String {
        match self {
            Self::English => finding.sentence(names),
            Self::Indonesian => in_indonesian(finding, names),
        }
    }

    /// Names a finding in a few words, in lower case.
    #[must_use]
    pub const fn finding_title(self, finding: &Finding) -> &'static str {
        let [english, indonesian] = match finding {
            Finding::Halted { halt, .. } => match halt.reason {
                Reason::Sandbox(Cause::Thrown(_) | Cause::Trap | Cause::NoEngine) => {
                    ["the code stopped with an error", "kode berhenti karena galat"]
                }
                _ => ["the code reached a limit", "kode mencapai batas"],
            },
            Finding::TooManyEchoes { .. } => ["too many messages", "terlalu banyak pesan"],
            Finding::WrongToken { .. }
            | Finding::NotLinearizable { .. }
            | Finding::TotalTooHigh { .. }
            | Finding::NotProposed { .. } => ["a wrong answer", "jawaban yang salah"],
            Finding::NoReply { .. } | Finding::Unserved { .. } => {
                ["a request without a reply", "permintaan tanpa balasan"]
            }
            Finding::AppliedTwice { .. } => {
                ["a write applied twice", "penulisan diterapkan dua kali"]
            }
            Finding::TwoDecisions(_) => ["two decisions", "dua keputusan"],
            Finding::NeverPosted { .. } => {
                ["a value that nobody posted", "nilai yang tidak pernah diposting"]
            }
            Finding::DeliveredTwice { .. } => {
                ["a value delivered twice", "nilai disampaikan dua kali"]
            }
            Finding::OutOfOrder { .. } => ["posts out of order", "urutan posting salah"],
            Finding::OwnPostLate { .. } | Finding::NotDelivered { .. } => {
                ["a value not delivered", "nilai tidak disampaikan"]
            }
            Finding::FieldMissing { .. } => ["a field is missing", "ada field yang kurang"],
            Finding::TwoLeaders { .. } => ["two leaders in one term", "dua leader dalam satu term"],
            Finding::MinorityLeader { .. } => {
                ["a leader without a majority", "leader tanpa mayoritas"]
            }
            Finding::NoStableLeader(_) => ["no stable leader", "tidak ada leader yang stabil"],
            Finding::CommitBeyondLog { .. } | Finding::CommitWithoutLeader { .. } => {
                ["a commit that came too early", "commit yang terlalu dini"]
            }
            Finding::TermBehindLog { .. } => ["a term behind the log", "term tertinggal dari log"],
            Finding::CommitsDiffer { .. } => {
                ["committed entries differ", "entri yang di-commit berbeda"]
            }
            Finding::CommitCanBeLost { .. } => {
                ["a committed entry can be lost", "entri yang di-commit bisa hilang"]
            }
            Finding::WriteNotCommitted { .. } => {
                ["an answered write is not committed", "penulisan yang dijawab belum di-commit"]
            }
        };
        choose!(self, english, indonesian)
    }

    /// Says how a server's code has stopped, as the rest of a sentence that begins with its name.
    #[must_use]
    pub fn halt(self, halt: &Halt) -> String {
        self.stop(&halt.reason.predicate(), halt.line.map(u64::from))
    }

    /// Does the same for the English predicate of a reason, which is all that a trace event has.
    pub(crate) fn stop(self, predicate: &str, line: Option<u64>) -> String {
        let translated = || {
            let thrown = Reason::Sandbox(Cause::Thrown(String::new())).predicate();
            if let Some(error) = predicate.strip_prefix(&thrown) {
                return Some(format!("berhenti dengan {error}"));
            }
            let known = REASONS.into_iter().find(|(reason, _)| reason.predicate() == predicate);
            known.map(|(_, text)| text.to_owned())
        };
        let text = choose!(self, None, translated()).unwrap_or_else(|| predicate.to_owned());
        match line {
            Some(line) => say!(self, "{text} (line {line})", "{text} (baris {line})"),
            None => text,
        }
    }
}

fn in_indonesian(finding: &Finding, names: Names) -> String {
    let language = Language::Indonesian;
    let name = |node: &NodeId| names.name(*node);
    let list =
        |nodes: &NodeSet| language.list(&nodes.iter().map(|it| name(&it)).collect::<Vec<_>>());
    match finding {
        Finding::Halted { node, halt } => format!("{} {}.", name(node), language.halt(halt)),
        Finding::TooManyEchoes { sent, allowed, requests, open } => format!(
            "n1 mengirim {sent} pesan ke n2, padahal anggarannya {allowed}. Permintaan sejauh \
             ini: {requests}; yang belum dibalas: {open}."
        ),
        Finding::WrongToken { id, token, expected } => format!(
            "n1 menjawab permintaan {id} dengan token {token}, padahal token n2 untuk teksnya \
             adalah \"{expected}\"."
        ),
        Finding::NoReply { id, arrived_us } => format!(
            "n1 menerima permintaan {id} pada {} ms, dan belum mengirim balasan 5 s setelah \
             gangguan terakhir.",
            arrived_us / 1_000
        ),
        Finding::NotLinearizable { wrong, others } => {
            let others: Vec<_> = others.iter().map(|other| clause(other, names)).collect();
            let because = if others.is_empty() { "" } else { ", mengingat " };
            format!(
                "{}. Tidak ada urutan permintaan yang menjelaskannya{because}{}.",
                clause(wrong, names),
                language.listed(&others)
            )
        }
        Finding::TotalTooHigh { wrong, sum } => {
            format!(
                "{}, padahal jumlah semua permintaan sejauh ini hanya {sum}.",
                clause(wrong, names)
            )
        }
        Finding::AppliedTwice { read, write } => {
            format!("{}, padahal \"{write}\" hanya ditulis sekali.", clause(read, names))
        }
        Finding::NotProposed { client, value } => {
            format!("{} diberi tahu keputusan {value}, yang tidak pernah diusulkan.", name(client))
        }
        Finding::TwoDecisions([(first, one), (second, other)]) => format!(
            "{} menjawab bahwa {one} diputuskan, lalu {} menjawab {other}.",
            name(first),
            name(second)
        ),
        Finding::Unserved { client, down, roles } => format!(
            "{} tidak mendapat balasan selama 5 s, padahal tidak ada gangguan dan {}.{}",
            name(client),
            if down.is_empty() {
                "semua server hidup".to_owned()
            } else {
                format!("hanya {} yang mati", list(down))
            },
            roles_sentence(roles, names)
        ),
        Finding::NeverPosted { node, value } => {
            format!("{} menyampaikan {value}, yang tidak pernah diposting.", name(node))
        }
        Finding::DeliveredTwice { node, value } => {
            format!("{} menyampaikan {value} untuk kedua kalinya.", name(node))
        }
        Finding::OutOfOrder { node, value, origin, earlier } => format!(
            "{} menyampaikan {value} sebelum {earlier}, padahal {} sudah punya {earlier} saat \
             {value} diposting di sana.",
            name(node),
            name(origin)
        ),
        Finding::OwnPostLate { node, value } => {
            format!(
                "{} belum menyampaikan postingnya sendiri, {value}, setelah 100 ms.",
                name(node)
            )
        }
        Finding::NotDelivered { node, value, origin, has_crashed, by } => format!(
            "{value} diposting di {}{}. {} belum menyampaikannya 5 s setelah gangguan \
             terakhir{}{}.",
            name(origin),
            if *has_crashed { ", yang kemudian crash" } else { "" },
            name(node),
            if by.is_empty() { "" } else { ", tidak seperti " },
            list(by)
        ),
        Finding::FieldMissing { node, field } => {
            let kind = match *field {
                "role" => "\"follower\", \"candidate\", atau \"leader\"",
                "log" => "array yang tiap entrinya punya term 1 atau lebih",
                _ => "bilangan bulat mulai dari 0",
            };
            format!("{} tidak menampilkan field {field} sebagai {kind}.", name(node))
        }
        Finding::TwoLeaders { term, nodes: [first, second] } => format!(
            "{} menjadi leader di term {term}, padahal {} sudah menjadi leader di term itu.",
            name(second),
            name(first)
        ),
        Finding::MinorityLeader { node, term, heard } => format!(
            "{} menjadi leader di term {term}, padahal di term itu ia {}{}: bukan mayoritas.",
            name(node),
            if heard.is_empty() { "tidak mendengar siapa pun" } else { "hanya mendengar " },
            list(heard)
        ),
        Finding::NoStableLeader(roles) => format!(
            "Selama 5 s tanpa gangguan, tidak ada leader yang bertahan sedetik dengan semua \
             server hidup di term-nya.{}",
            roles_sentence(roles, names)
        ),
        Finding::TermBehindLog { node, term, entry_term } => format!(
            "{} berada di term {term}, padahal log-nya sudah memuat entri dari term {entry_term}.",
            name(node)
        ),
        Finding::CommitBeyondLog { node, commit, length } => format!(
            "{} menampilkan entri {commit} sebagai sudah di-commit, padahal panjang log-nya \
             {length}.",
            name(node)
        ),
        Finding::CommitsDiffer { index, entries: [(first, one), (second, other)] } => format!(
            "{} meng-commit {one} di indeks {index}, lalu {} meng-commit {other} di sana.",
            name(first),
            name(second)
        ),
        Finding::CommitWithoutLeader { node, index } => format!(
            "{} bukan leader, tetapi meng-commit entri {index} sebelum leader mana pun.",
            name(node)
        ),
        Finding::CommitCanBeLost { index, term, by, in_term, node, voters, loss } => {
            let loss = loss.map(|Loss { node, time_us, is_restart }| {
                let verb = if is_restart { "restart tanpa" } else { "menghapus" };
                format!(" {} {verb} entri itu pada {} ms.", name(&node), time_us / 1_000)
            });
            format!(
                "Di term {in_term}, {} meng-commit entri {index} dari term {term}.{} Sekarang {} \
                 tidak memilikinya, dan bisa dipilih oleh {}.",
                name(by),
                loss.unwrap_or_default(),
                name(node),
                list(voters)
            )
        }
        Finding::WriteNotCommitted { client, server, request } => format!(
            "{} menjawab {request} dari {}, tetapi nilai itu tidak ada di entri yang sudah \
             di-commit pada log server mana pun.",
            name(server),
            name(client)
        ),
    }
}

fn clause(exchange: &Exchange, names: Names) -> String {
    let asked = format!("{} dari {}", exchange.request, names.name(exchange.client));
    let from = exchange.asked_us / 1_000;
    match (&exchange.answer, exchange.answered_us.map(|time_us| time_us / 1_000)) {
        (Some(answer), Some(ms)) => format!("{asked} ({from}–{ms} ms) menghasilkan {answer}"),
        (None, Some(ms)) => format!("{asked} ({from}–{ms} ms) selesai"),
        (_, None) => format!("{asked} (sejak {from} ms) tidak dibalas"),
    }
}

/// Says in Indonesian which roles and terms the servers show, after a space, if they show any.
fn roles_sentence(roles: &[(NodeId, State, u64)], names: Names) -> String {
    let clause = |(node, role, term): &(NodeId, State, u64)| {
        format!("{} {} di term {term}", names.name(*node), role.name())
    };
    let clauses = roles.iter().map(clause).collect::<Vec<_>>().join(", ");
    if roles.is_empty() { clauses } else { format!(" Sekarang: {clauses}.") }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_stop_is_translated_but_its_error_is_not() {
        let thrown = Reason::Sandbox(Cause::Thrown("Error: leader".to_owned()));
        let halt = Halt { reason: thrown, line: Some(3) };
        assert_eq!(Language::English.halt(&halt), "stopped with Error: leader (line 3)");
        assert_eq!(Language::Indonesian.halt(&halt), "berhenti dengan Error: leader (baris 3)");
        for (reason, text) in REASONS {
            assert_eq!(Language::Indonesian.halt(&Halt { reason, line: None }), text);
        }
    }
}
