//! The sentences for the queries and trace events of the quorums lab.

use crate::labs::declared::dictionary::{Entry, event, question, statement};
use crate::words::text;

pub(super) const SENTENCES: &[Entry] = &[
    // Trace events.
    event(
        "read_begun",
        text!(
            "{node} coordinates a read of {key}, and asks all replicas.",
            "{node} mengoordinasi pembacaan {key}, dan bertanya ke semua replika."
        ),
    ),
    event(
        "versions_queried",
        text!(
            "{node} coordinates a write of {key}, and first asks for its versions.",
            "{node} mengoordinasi penulisan {key}, dan lebih dulu menanyakan versinya."
        ),
    ),
    event(
        "version_issued",
        text!(
            "{node} gives {value} the version {version}, and sends it to all replicas.",
            "{node} memberi {value} versi {version}, lalu mengirimnya ke semua replika."
        ),
    ),
    event(
        "put_resumed",
        text!(
            "{node} knows {client}'s write already, and sends it again with the same version.",
            "{node} sudah mengenal penulisan {client}, dan mengirimnya lagi dengan versi yang sama."
        ),
    ),
    event(
        "reply_counted",
        text!(
            "{node} has {count} of the {needed} replies that it needs.",
            "{node} punya {count} dari {needed} balasan yang dibutuhkan."
        ),
    ),
    event(
        "ack_counted",
        text!(
            "{node} has {count} of the {needed} acknowledgements that it needs.",
            "{node} punya {count} dari {needed} konfirmasi yang dibutuhkan."
        ),
    ),
    event(
        "write_back_begun",
        text!(
            "{node} has read {value}, and writes it back before it answers.",
            "{node} membaca {value}, dan menulisnya balik sebelum menjawab."
        ),
    ),
    event(
        "read_answered",
        text!(
            "{node} answers the read with {value}, after replies from {quorum}.",
            "{node} menjawab pembacaan dengan {value}, setelah balasan dari {quorum}."
        ),
    ),
    event(
        "repair_sent",
        text!(
            "{node} sends the result to {replicas}, and does not wait.",
            "{node} mengirim hasilnya ke {replicas}, tanpa menunggu."
        ),
    ),
    event(
        "write_answered",
        text!(
            "{node} reports the write as done, after acknowledgements from {quorum}.",
            "{node} melaporkan penulisan selesai, setelah konfirmasi dari {quorum}."
        ),
    ),
    event(
        "asked_again",
        text!(
            "{node} has no reply from {replicas}, and asks again.",
            "{node} belum mendapat balasan dari {replicas}, dan bertanya lagi."
        ),
    ),
    event(
        "fallback_asked",
        text!(
            "{node} asks the fallback {fallback} in place of {replica}.",
            "{node} bertanya ke cadangan {fallback} sebagai ganti {replica}."
        ),
    ),
    event(
        "copy_reported",
        text!("{node} reports its copy: {value}.", "{node} melaporkan salinannya: {value}."),
    ),
    event(
        "copy_changed",
        text!(
            "{node} now holds {key} = {value}, version {version}.",
            "{node} kini menyimpan {key} = {value}, versi {version}."
        ),
    ),
    event(
        "copy_kept",
        text!(
            "{node} keeps {value}, version {version}.",
            "{node} mempertahankan {value}, versi {version}."
        ),
    ),
    event(
        "hint_kept",
        text!(
            "{node} keeps {value} as a hint for {replica}.",
            "{node} menyimpan {value} sebagai hint untuk {replica}."
        ),
    ),
    event(
        "hint_dropped",
        text!(
            "{node} drops its hint, which {replica} now has.",
            "{node} membuang hint-nya, karena {replica} sudah menerimanya."
        ),
    ),
    event(
        "identity_taken",
        text!(
            "{node} finds its disk empty, and takes a new identity for its versions.",
            "{node} mendapati disk-nya kosong, dan memakai identitas baru untuk versinya."
        ),
    ),
    // Queries.
    question("holds", text!("Which value does {1} hold?", "Nilai apa yang disimpan {1}?")),
    statement("holds", text!("{1} holds {answer}", "{1} menyimpan {answer}")),
    statement("holds nothing", text!("{1} holds no value", "{1} tidak menyimpan nilai")),
    question("hints", text!("How many hints does {1} keep?", "Ada berapa hint yang disimpan {1}?")),
    statement("hints", text!("hints on {1}: {answer}", "hint di {1}: {answer}")),
    question(
        "value",
        text!(
            "What is the newest value of {1} among the replicas?",
            "Apa nilai terbaru {1} di antara para replika?"
        ),
    ),
    statement(
        "value",
        text!("the newest value of {1} is {answer}", "nilai terbaru {1} adalah {answer}"),
    ),
    statement("value nothing", text!("no replica has {1}", "tak ada replika yang punya {1}")),
    question("siblings", text!("How many values does {1} have?", "Ada berapa nilai {1}?")),
    statement("siblings", text!("values of {1}: {answer}", "jumlah nilai {1}: {answer}")),
    question(
        "holders",
        text!(
            "How many replicas have the newest version of {1}?",
            "Ada berapa replika yang punya versi terbaru {1}?"
        ),
    ),
    statement(
        "holders",
        text!(
            "replicas with the newest version of {1}: {answer}",
            "replika dengan versi terbaru {1}: {answer}"
        ),
    ),
    question("converged", text!("Do the replicas agree?", "Apakah para replika sudah sama?")),
    statement("converged yes", text!("the replicas agree", "para replika sudah sama")),
    statement("converged no", text!("the replicas do not agree", "para replika belum sama")),
    question("fresh", text!("Is {1}'s read up to date?", "Apakah pembacaan {1} mutakhir?")),
    statement("fresh yes", text!("{1}'s read is up to date", "pembacaan {1} mutakhir")),
    statement("fresh no", text!("{1} has read an old value", "{1} membaca nilai lama")),
    question(
        "stale_reads",
        text!(
            "How many reads have missed a finished write?",
            "Ada berapa pembacaan yang melewatkan penulisan yang selesai?"
        ),
    ),
    statement("stale_reads", text!("stale reads: {answer}", "pembacaan usang: {answer}")),
    question(
        "reversed_reads",
        text!("How many reads have gone back in time?", "Ada berapa pembacaan yang mundur?"),
    ),
    statement(
        "reversed_reads",
        text!("reads that went back in time: {answer}", "pembacaan yang mundur: {answer}"),
    ),
    question(
        "lost_writes",
        text!(
            "How many writes have lost to an earlier one?",
            "Ada berapa penulisan yang kalah dari penulisan sebelumnya?"
        ),
    ),
    statement("lost_writes", text!("lost writes: {answer}", "penulisan yang hilang: {answer}")),
];
