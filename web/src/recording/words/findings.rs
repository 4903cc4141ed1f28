//! A recording's verdicts, remarks and problems. The English is that of the command line, from
//! [`english`]; this module adds the Indonesian.

use lockstep_core::recording::time::{Lack, Scale};
use lockstep_core::recording::{
    Begin, Cause, Check, Contradiction, Ending, Failure, Finding, Leadership, MAX_BYTES,
    MAX_EVENTS, MAX_LANES, MAX_WHOLE_BYTES, Model, Operation, Problem, Remark, Summary, Verdict,
    Why, english,
};

use crate::words::{Language, choose};

impl Language {
    pub(in crate::recording) const fn recorded_check(
        self,
        check: Check,
        model: Option<Model>,
    ) -> &'static str {
        match (check, model) {
            (Check::ElectionSafety, _) => {
                choose!(self, "One leader in a term", "Satu leader per term")
            }
            (Check::OneVotePerTerm, _) => {
                choose!(self, "One vote in a term", "Satu suara per term")
            }
            (Check::LogMatching, _) => choose!(self, "Logs match", "Log cocok"),
            (Check::History, Some(Model::Coherence)) => {
                choose!(self, "Coherent history", "Riwayat koheren")
            }
            (Check::History, Some(Model::TotalQueue)) => {
                choose!(self, "No element lost", "Tidak ada elemen hilang")
            }
            (Check::History, _) => choose!(self, "Linearizable history", "Riwayat linearizable"),
        }
    }

    /// Returns the words before the sentence of a failure, if that does not name the property.
    pub(in crate::recording) const fn failure_heading(
        self,
        check: Check,
        model: Option<Model>,
    ) -> &'static str {
        match (check, model) {
            (Check::History, Some(Model::Coherence)) => {
                choose!(self, "Not coherent. ", "Tidak koheren. ")
            }
            (Check::History, Some(Model::TotalQueue)) => {
                choose!(self, "Not complete. ", "Tidak lengkap. ")
            }
            (Check::History, _) => choose!(self, "Not linearizable. ", "Tidak linearizable. "),
            _ => "",
        }
    }

    pub(in crate::recording) const fn recorded_verdict_name(
        self,
        verdict: &Verdict,
    ) -> &'static str {
        match verdict {
            Verdict::Holds => choose!(self, "holds", "terpenuhi"),
            Verdict::Fails(_) => choose!(self, "fails", "gagal"),
            Verdict::NoEvidence | Verdict::Unfit(_) | Verdict::BeginsLate => {
                choose!(self, "no evidence", "tanpa bukti")
            }
            Verdict::Undecided => choose!(self, "undecided", "belum diputuskan"),
            Verdict::DataLost(_) | Verdict::Rewound(_) => {
                choose!(self, "not applicable", "tidak berlaku")
            }
        }
    }

    pub(in crate::recording) fn recorded_verdict(
        self,
        summary: &Summary,
        check: Check,
        it: &Verdict,
    ) -> String {
        choose!(self, english::verdict(summary, check, it), verdict(summary, check, it))
    }

    pub(in crate::recording) const fn recorded_begin(
        self,
        leader: &Leadership,
    ) -> Option<&'static str> {
        let indonesian = match (leader.begin, leader.term) {
            (Begin::Elected, _) => None,
            (Begin::Reported, _) => Some("menurut node lain"),
            (Begin::Earlier, Some(_)) => Some("disimpulkan"),
            (Begin::Earlier, None) => Some("disimpulkan, term tak diketahui"),
        };
        choose!(self, english::begin(leader), indonesian)
    }

    pub(in crate::recording) fn recorded_ending(self, scale: Scale, leader: &Leadership) -> String {
        choose!(self, english::ending(scale, leader), ending(scale, leader))
    }

    pub(in crate::recording) fn recorded_remark(self, summary: &Summary, it: Remark) -> String {
        choose!(self, english::remark(summary, it), remark(summary, it))
    }

    pub(in crate::recording) fn recording_problem(self, problem: &Problem) -> String {
        let file = problem.file.as_ref().map(|file| format!("{file}: ")).unwrap_or_default();
        let line = problem.line.map(|line| format!("baris {line}: ")).unwrap_or_default();
        choose!(self, problem.to_string(), file + &line + &cause(&problem.cause))
    }
}

fn moment(scale: Scale, time_us: u64) -> String {
    Language::Indonesian.recorded_moment(scale, time_us)
}

fn cause(cause: &Cause) -> String {
    let shorter = "potong log ke rentang waktu yang diperlukan";
    match cause {
        Cause::TooLarge => {
            format!("semua berkas berjumlah lebih dari {} MiB; {shorter}", MAX_BYTES >> 20)
        }
        Cause::TooLargeAtOnce => format!(
            "riwayat, berkas UTF-16, atau satu baris paling besar {} MiB",
            MAX_WHOLE_BYTES >> 20
        ),
        Cause::TooManyEvents => format!("ada lebih dari {MAX_EVENTS} peristiwa; {shorter}"),
        Cause::TooManyLanes => format!("ada lebih dari {MAX_LANES} node dan klien"),
        Cause::Empty => "berkasnya kosong".to_owned(),
        Cause::Archive => "ini arsip; ekstrak dulu".to_owned(),
        Cause::UnknownFormat => {
            "ini bukan log etcd, riwayat klien, log Maelstrom, atau trace Lockstep".to_owned()
        }
        Cause::SingleQuotes => {
            "JSON memerlukan tanda kutip ganda; di Python, cetak json.dumps(line)".to_owned()
        }
        Cause::NoEvents => "tidak ada baris tentang pemilihan, pesan, atau operasi; etcd mencatat \
                            pemilihan pada level info"
            .to_owned(),
        Cause::TwoClusters([one, other]) => {
            format!("log ini dari dua klaster, {one} dan {other}; buka satu per satu")
        }
        Cause::OtherScale => "waktunya tidak bisa disatukan dengan yang lain, karena hanya \
                              sebagian yang berupa tanggal"
            .to_owned(),
        Cause::SecondHistory(first) => format!("{first} sudah memuat riwayat; buka satu per satu"),
        Cause::Malformed(what) => what.clone(),
        Cause::TwoGroups([one, other]) => format!(
            "log ini tampaknya dari dua klaster: {one} dan {other} memimpin term yang sama, dan \
             tidak ada baris yang menghubungkan mereka atau rekannya; buka satu per satu"
        ),
        Cause::Folder => "ini folder; berikan berkas di dalamnya".to_owned(),
        Cause::NoOperations => "pengujian ini tidak menjalankan operasi apa pun".to_owned(),
        Cause::TestCrashed => "pengujian gagal di sini, sebelum menjalankan operasi".to_owned(),
    }
}

fn ending(scale: Scale, leader: &Leadership) -> String {
    let silent = leader.last_line_us.map_or_else(
        || "tidak ada baris darinya".to_owned(),
        |last_us| format!("baris terakhirnya pada {}", moment(scale, last_us)),
    );
    match leader.ending {
        Ending::SteppedDown => "mundur".to_owned(),
        Ending::Stopped => "berhenti".to_owned(),
        Ending::Silent => format!("yang lain kehilangan dia; {silent}"),
        Ending::Restarted => {
            format!("mati pada waktu yang tak diketahui, lalu mulai ulang; {silent}")
        }
        Ending::NotLogged => format!("akhirnya tidak tercatat; {silent}"),
    }
}

fn verdict(summary: &Summary, check: Check, verdict: &Verdict) -> String {
    match (verdict, check) {
        (Verdict::Fails(found), _) => return failure(summary, found),
        (Verdict::DataLost(node), _) => {
            return format!(
                "Baru dilanggar setelah {} mulai ulang tanpa datanya.",
                summary.name(*node)
            );
        }
        (Verdict::Rewound(node), _) => {
            return format!(
                "Terpenuhi sebelum dan sesudah term {} dimulai ulang, tetapi tidak jika digabung.",
                summary.name(*node)
            );
        }
        (Verdict::Unfit(Some(what)), _) => return format!("Riwayat tidak bisa diperiksa: {what}."),
        (Verdict::Unfit(None), _) => "Tidak ada model untuk operasi ini, jadi tidak diperiksa.",
        (Verdict::BeginsLate, _) => {
            "Sebuah operasi melihat nilai sebelum ada penulisan yang selesai, jadi log mungkin \
             dimulai di tengah jalan. Untuk memeriksanya, isi nilai awal; null berarti kosong."
        }
        (Verdict::Undecided, _) => "Anggaran pencarian habis; coba `lockstep check --budget`.",
        (Verdict::Holds, Check::ElectionSafety) => "Tidak ada term tercatat dengan dua leader.",
        (Verdict::Holds, Check::OneVotePerTerm) => {
            "Tidak ada node yang tercatat memilih dua node lain dalam satu term."
        }
        (Verdict::Holds, Check::LogMatching) => "Entri yang tercatat saling cocok.",
        (Verdict::Holds, Check::History) => "Semua operasi sesuai dengan model.",
        (Verdict::NoEvidence, Check::ElectionSafety) => {
            "Tidak ada baris yang menyebut leader beserta term-nya. Di trace, itu adalah event \
             “state” dengan state “leader” dan sebuah “term”."
        }
        (Verdict::NoEvidence, Check::OneVotePerTerm) => {
            "Tidak ada baris yang menyebut suara beserta term-nya."
        }
        (Verdict::NoEvidence, Check::LogMatching) => "Tidak ada baris yang memuat entri log.",
        (Verdict::NoEvidence, Check::History) => "Tidak ada riwayat klien.",
    }
    .to_owned()
}

fn failure(summary: &Summary, Failure { period, finding }: &Failure) -> String {
    let [first, second] = [period.from_us, period.to_us].map(|it| moment(summary.scale, it));
    let names = |nodes: &[usize; 2]| nodes.map(|node| summary.name(node));
    match finding {
        Finding::TwoLeaders { term, nodes } => {
            let [one, other] = names(nodes);
            format!(
                "Term {term} punya dua leader: {one} sejak {first}, dan {other} sejak {second}."
            )
        }
        Finding::TwoVotes { term, voter, candidates } => {
            let (voter, [one, other]) = (summary.name(*voter), names(candidates));
            format!(
                "{voter} memilih dua kali di term {term}: {one} pada {first}, dan {other} pada \
                 {second}."
            )
        }
        Finding::LogsDiffer { index, term, nodes } => {
            let [one, other] = names(nodes);
            format!(
                "{one} dan {other} sama-sama menyimpan entri {index} dari term {term}, tetapi \
                 log mereka berbeda sampai situ."
            )
        }
        Finding::History { why, operations } => contradiction(summary.scale, *why, operations),
    }
}

fn contradiction(scale: Scale, why: Why, operations: &[Operation]) -> String {
    let [last, earlier] = [why.last, why.earlier].map(|index| &operations[index]);
    let [at, before] = [last, earlier].map(|it| moment(scale, it.period.to_us));
    let [one, other] =
        [last, earlier].map(|it| format!("“{}” oleh klien {}", it.request, it.client));
    let got = format!("{one} menghasilkan {} pada {at}", last.answer.as_deref().unwrap_or("?"));
    match why.kind {
        Contradiction::StaleRead => match earlier.answer.as_deref() {
            Some("ok" | "true") | None => format!(
                "{got}, padahal {other} sudah selesai pada {before}, sebelum pembacaan itu dimulai."
            ),
            Some(value) => {
                format!("{got}, padahal {other} sudah menghasilkan {value} pada {before}.")
            }
        },
        Contradiction::NeverWritten => {
            format!("{got}, tetapi nilai yang dilihatnya belum pernah ditulis.")
        }
        Contradiction::WrittenByFailure => {
            format!("{got}, tetapi nilai itu hanya ditulis {other}, yang tercatat gagal.")
        }
        Contradiction::HeldTwice => {
            format!("{one} berhasil pada {at}, padahal lock dari {other} belum dilepas.")
        }
        Contradiction::TakenTwice => format!("{got}, padahal {other} mengambil elemen yang sama."),
        Contradiction::PassedOver => {
            format!("{got}, padahal elemen dari {other} ada di depan antrean.")
        }
        Contradiction::Lost(count) => format!(
            "{count} elemen yang diakui tidak pernah keluar; yang pertama dari {one} pada {at}."
        ),
        Contradiction::Incoherent => format!(
            "{got}, dan tidak ada urutan operasi bertanda yang sesuai dengan urutan tiap klien."
        ),
        Contradiction::NoOrder => format!(
            "{got}, dan tidak ada urutan operasi bertanda, dalam rentang waktunya, yang memberi \
             jawaban ini."
        ),
    }
}

fn remark(summary: &Summary, remark: Remark) -> String {
    let duration = |length_us| Language::Indonesian.recorded_duration(length_us);
    match remark {
        Remark::NoLog(node) => format!(
            "Tidak ada log dari {}: jalurnya hanya memuat keterangan node lain.",
            summary.name(node)
        ),
        Remark::Shifted(node) => {
            let (name, shift_us) = (summary.name(node), summary.lanes[node].shift_us);
            let (by, way) = (
                duration(shift_us.unsigned_abs()),
                if shift_us < 0 { "dimundurkan" } else { "dimajukan" },
            );
            format!("Jam {name} {way} {by}, agar tidak ada akibat yang mendahului sebabnya.")
        }
        Remark::Delayed(node) => {
            let (name, by) = (summary.name(node), duration(summary.lanes[node].delay_us));
            format!("Beberapa peristiwa {name} ditunda hingga {by}, agar mengikuti sebabnya.")
        }
        Remark::Lacks(Lack::Zone) => {
            "Sebagian waktu tidak menyebut zona, dan dianggap UTC.".to_owned()
        }
        Remark::Lacks(Lack::Year) => {
            "Waktunya tidak menyebut tahun, dan ditampilkan mulai tahun 2000.".to_owned()
        }
        Remark::WholeSeconds => {
            "Sebagian waktu dalam detik bulat, jadi durasi bisa meleset hingga satu detik."
                .to_owned()
        }
        Remark::OtherUnit => {
            "Jika waktu dihitung sejak 1970, satuannya bukan mikrodetik, dan semua durasi salah."
                .to_owned()
        }
        Remark::MissingTerms => {
            "Beberapa term tidak ada di log, jadi leader pada saat itu tidak diketahui.".to_owned()
        }
        Remark::NoOverlap => "Riwayat dan log tidak mencakup waktu yang sama.".to_owned(),
        Remark::CutOff(file) => {
            let source = &summary.sources[file];
            format!("{} terpotong di baris {}.", source.name, source.cut_off.unwrap_or_default())
        }
        Remark::Trailer(file) => {
            let name = &summary.sources[file].name;
            format!("{name} memuat byte lain setelah data gzip-nya; byte itu tidak dibaca.")
        }
        Remark::Rewound(node, time_us) => format!(
            "Pada {}, {} kembali ke term yang lebih rendah, seperti setelah pemulihan dari \
             snapshot atau kehilangan data. Term sebelum dan sesudahnya diperiksa terpisah.",
            moment(summary.scale, time_us),
            summary.name(node)
        ),
        Remark::Apart(nodes) => {
            let [one, other] = nodes.map(|node| summary.name(node));
            format!(
                "Tidak ada baris yang menghubungkan {one} dan {other} atau rekannya: mungkin \
                 mereka dari dua klaster."
            )
        }
        Remark::Skipped(file) => {
            let source = &summary.sources[file];
            format!(
                "{} tidak dipakai: {}.",
                source.name,
                source.skipped.as_ref().map(cause).unwrap_or_default()
            )
        }
    }
}
