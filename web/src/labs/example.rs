//! The words of the example lab of `docs/adding-a-lab.md`.

use crate::labs::declared::dictionary::{Dictionary, entry, event, question, statement};
use crate::words::text;

/// The lab's words.
pub const WORDS: Dictionary = Dictionary {
    name: text!("Example", "Contoh"),
    subject: text!("Quorum writes", "Penulisan dengan kuorum"),
    entries: &[
        entry("idle", text!("idle", "menganggur", context = "without work")),
        entry("writing", text!("writing", "menulis")),
        entry("serving", text!("serving", "melayani")),
        entry("store", text!("store", "simpan", context = "a message: store this value")),
        entry("stored", text!("stored", "tersimpan")),
        entry("stores", text!("stores", "menyimpan", context = "verb")),
        entry("value", text!("value", "nilai")),
        entry("version", text!("version", "versi")),
        entry("acks", text!("acks", "konfirmasi")),
        entry("write", text!("write", "tulis")),
        event(
            "write_done",
            text!("{node} has written {value}.", "{node} selesai menulis {value}."),
        ),
        question("stores", text!("Which value does {1} store?", "Nilai apa yang disimpan {1}?")),
        statement("stores", text!("{1} stores {answer}", "{1} menyimpan {answer}")),
        statement("stores nothing", text!("{1} stores no value", "{1} tidak menyimpan nilai")),
        entry("majority", text!("a majority", "mayoritas")),
        entry("all", text!("all servers", "semua server")),
        entry("retry", text!("Retry interval", "Interval kirim ulang")).about(text!(
            "The client sends an unacknowledged write again after this time.",
            "Klien mengirim ulang penulisan yang belum dikonfirmasi setelah waktu ini."
        )),
        entry("write_quorum", text!("Write quorum", "Kuorum tulis")).about(text!(
            "The servers that must acknowledge a write. With all, one crash blocks every write.",
            "Server yang harus mengonfirmasi. Jika semua, satu crash menghambat tiap penulisan."
        )),
        entry(
            "write_acked_early",
            text!("Acknowledging before the sync", "Konfirmasi sebelum sync"),
        )
        .about(text!(
            "A server that crashes forgets a write that it has acknowledged.",
            "Server yang crash melupakan penulisan yang sudah dikonfirmasinya."
        )),
        entry("write_not_retried", text!("No retries", "Tanpa kirim ulang")).about(text!(
            "A few lost messages block a write forever.",
            "Beberapa pesan yang hilang menghambat penulisan selamanya."
        )),
        entry("write_durable", text!("Writes are durable", "Penulisan tahan lama")).about(text!(
            "A finished write, or a later one, is on the disks of a majority.",
            "Penulisan yang selesai, atau yang lebih baru, ada di disk mayoritas server."
        )),
        entry("write_finishes", text!("Writes finish", "Penulisan selesai")).about(text!(
            "Once faults stop, the pending write finishes.",
            "Setelah gangguan berhenti, penulisan yang tertunda selesai."
        )),
        entry("example-one-server-down", text!("One server is down", "Satu server mati"))
            .about(text!(
                "Can a write finish without every server?",
                "Bisakah penulisan selesai tanpa semua server?"
            ))
            .guide(text!(
                "Crash a second server, then write again.",
                "Matikan server kedua, lalu tulis lagi."
            )),
    ],
};
