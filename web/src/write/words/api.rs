//! The node API in brief, for its list and for completion. The sandbox's `prelude.js` defines it.

use crate::words::{Language, Text, choose, text};

/// Each signature, with its meaning.
const API: [(&str, Text); 20] = [
    ("me", text!("This node's name, such as \"n1\".", "Nama node ini, misalnya \"n1\".")),
    ("nodes", text!("The names of all servers.", "Nama semua server.")),
    ("peers", text!("The names of the other servers.", "Nama server-server lain.")),
    (
        "on(type, (message, from) => …)",
        text!(
            "Handles messages of a type. It may be async. A message without a handler is an error.",
            "Menangani pesan dengan tipe ini. Boleh async. Pesan tanpa handler adalah galat."
        ),
    ),
    (
        "send(to, { type, … })",
        text!("Sends a copy of the object, as JSON.", "Mengirim salinan objek itu, sebagai JSON."),
    ),
    (
        "setTimer(name, ms, action)",
        text!(
            "Calls the action once after ms. It replaces a running timer of this name.",
            "Memanggil action sekali setelah ms. Timer berjalan dengan nama yang sama diganti."
        ),
    ),
    (
        "clearTimer(name)",
        text!("Stops the timer of this name.", "Menghentikan timer dengan nama ini."),
    ),
    ("setTimeout(action, ms)", text!("Calls the action once.", "Memanggil action satu kali.")),
    ("clearTimeout(id)", text!("Stops a setTimeout.", "Menghentikan setTimeout.")),
    ("setInterval(action, ms)", text!("Calls the action every ms.", "Memanggil action tiap ms.")),
    ("clearInterval(id)", text!("Stops a setInterval.", "Menghentikan setInterval.")),
    (
        "sleep(ms)",
        text!(
            "Returns a promise to await. Other events are handled in the meantime.",
            "Mengembalikan promise untuk await. Sementara itu event lain tetap ditangani."
        ),
    ),
    (
        "save(key, value)",
        text!(
            "Writes JSON to the disk. One event's saves are atomic, and its messages wait for \
             them.",
            "Menulis JSON ke disk. Semua save dalam satu event atomik, dan pesannya menunggu itu.",
        ),
    ),
    (
        "load(key, fallback)",
        text!(
            "Returns the saved value, or else the fallback.",
            "Mengembalikan nilai yang disimpan, atau fallback jika tidak ada."
        ),
    ),
    (
        "show(() => ({ … }))",
        text!(
            "Names the fields for the picture and the checks. Call it once, at the top of the \
             file.",
            "Menentukan field untuk gambar dan uji. Panggil sekali, di bagian atas berkas.",
        ),
    ),
    (
        "deliver(value)",
        text!(
            "Delivers a value, in the challenges Broadcast and Causal order.",
            "Menyampaikan nilai, dalam tantangan Broadcast dan Urutan kausal."
        ),
    ),
    (
        "assert(condition, text)",
        text!(
            "Fails the run unless the condition holds.",
            "Menggagalkan simulasi jika kondisinya tidak terpenuhi."
        ),
    ),
    ("now()", text!("Returns this node's clock, in ms.", "Mengembalikan jam node ini, dalam ms.")),
    (
        "random(low, high)",
        text!(
            "Returns a whole number from low to high. Math.random() works too.",
            "Mengembalikan bilangan bulat dari low sampai high. Math.random() juga bisa."
        ),
    ),
    ("console.log(…)", text!("Prints to this node's console.", "Mencetak ke konsol node ini.")),
];

/// Lists the signatures with their meanings.
pub(in crate::write) fn rows(language: Language) -> impl Iterator<Item = [&'static str; 2]> {
    API.into_iter().map(move |(signature, meaning)| [signature, language.translate(meaning)])
}

/// Returns the list in the form of the editor's attribute `api`.
pub(in crate::write) fn completions(language: Language) -> String {
    let line = |[signature, meaning]: [&str; 2]| {
        let name = signature.split('(').next().unwrap_or(signature);
        [name, signature, meaning].join("\t")
    };
    rows(language).map(line).collect::<Vec<_>>().join("\n")
}

/// Returns the paragraphs before and after the list.
pub(in crate::write) const fn notes(language: Language) -> [&'static str; 2] {
    [
        choose!(
            language,
            "Your file runs from the top on every node, each time the node starts. A crash loses \
             all but the disk. There is no Date, fetch or import.",
            "Berkas Anda dijalankan dari atas di setiap node, tiap kali node itu mulai. Crash \
             menghapus semuanya kecuali disk. Tidak ada Date, fetch, atau import.",
        ),
        choose!(
            language,
            "Limits per node: 16 MB of memory, 1 MB of disk, 1,000 timers, 1,000 messages or 1 MB \
             a second, 32 fields, and 256 KB of output per event. An endless loop is stopped. An \
             error or a limit stops the node and fails the run.",
            "Batas per node: memori 16 MB, disk 1 MB, 1.000 timer, 1.000 pesan atau 1 MB per \
             detik, 32 field, dan keluaran 256 KB per event. Loop tanpa akhir dihentikan. Galat \
             atau batas yang terlampaui menghentikan node dan menggagalkan simulasi.",
        ),
    ]
}
