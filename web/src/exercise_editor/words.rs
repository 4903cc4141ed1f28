//! The editor's texts.

use lockstep_core::analysis::futures::Share;
use lockstep_core::exercise::trial::Report;
use lockstep_core::lab::Names;
use lockstep_core::scenario::exercise::{MAX_MOVES, Variation};
use lockstep_core::sim::process::NodeId;

use super::{Number, Step};
use crate::exercise::words::moves;
use crate::words::{Language, Text, choose, say, sentences, text};

pub(crate) const MAKE: Text = text!("Make an exercise", "Buat latihan");
pub(crate) const CLOSE: Text = text!("Close", "Tutup");
pub(super) const NEXT: Text = text!("Next", "Lanjut", context = "next step");
pub(super) const FINISHED: Text = text!("done", "selesai", context = "state of a step");
pub(super) const REMOVE: Text = text!("Remove", "Hapus");
pub(super) const RETRY: Text = text!("Try again", "Coba lagi");
pub(super) const WORKER_FAILED: Text = text!(
    "The calculation could not start. Check your connection.",
    "Perhitungan tidak dapat dimulai. Periksa koneksi Anda.",
);
pub(super) const TOO_LARGE: Text = text!(
    "This run is too large to be marked. Let it end earlier in step 1.",
    "Simulasi ini terlalu besar untuk dinilai. Majukan waktu akhirnya di tahap 1.",
);

pub(super) const HOW_TO_PLAY: Text = text!(
    "Go to a moment on the timeline, then act in the picture: select a node and crash it, cut a \
     link or send a request. You can choose another lab at the top.",
    "Pilih waktu di linimasa, lalu bertindaklah di gambar: pilih node dan matikan, putus jalur, \
     atau kirim permintaan. Lab lain bisa dipilih di bagian atas.",
);
pub(super) const WHO_SEES: Text = text!(
    "Students get the set-up, and must find the solution.",
    "Mahasiswa mendapat persiapannya, dan harus menemukan solusinya.",
);
pub(super) const SET_UP: Text = text!("Set-up", "Persiapan");
pub(super) const SOLUTION: Text = text!("Solution", "Solusi");
pub(super) const NO_MOVE: Text = text!(
    "Students cannot make this move, so it belongs to the set-up.",
    "Mahasiswa tidak bisa melakukan langkah ini, jadi langkah ini masuk persiapan.",
);

pub(super) const PROPOSED: Text = text!(
    "Tap what students must achieve. The proposals follow from your solution.",
    "Ketuk hal yang harus dicapai mahasiswa. Usulan ini berasal dari solusi Anda.",
);
pub(super) const PROPOSING: Text = text!(
    "Comparing your solution with doing nothing…",
    "Membandingkan solusi Anda dengan simulasi tanpa langkah…",
);
pub(super) const NO_DIFFERENCE: Text = text!(
    "No effect of your moves was found. Let the run end later in step 1, or type a condition.",
    "Langkah Anda tidak tampak berakibat. Mundurkan waktu akhir di tahap 1, atau ketik kondisi.",
);
pub(super) const OWN_WORDS: Text =
    text!("In your own words (optional)", "Dengan kata-kata Anda sendiri (opsional)");
pub(super) const OWN_LINE: Text = text!("Or type a condition", "Atau ketik kondisi");
pub(super) const ADD: Text = text!("Add", "Tambah");
pub(super) const SYNTAX: Text = text!("How to write a condition", "Cara menulis kondisi");
/// The forms of a goal line, each with its meaning.
pub(super) const FORMS: [(&str, Text); 6] = [
    (
        "QUERY is ANSWER",
        text!("at the end; also at least, at most", "pada akhirnya; juga at least, at most"),
    ),
    ("… at any time", text!("at some moment", "pada suatu saat")),
    ("… for 200ms", text!("for that long", "selama itu")),
    ("never …", text!("at no moment", "tidak pernah")),
    ("with SETTING: …", text!("replayed with that setting", "diulang dengan setelan itu")),
    (
        "with your setting: …",
        text!("the student names the setting", "mahasiswa memilih setelannya"),
    ),
];
pub(super) const QUERIES: Text = text!("Queries in this lab:", "Query di lab ini:");

pub(super) const TASK: Text = text!("Task for the students", "Tugas untuk mahasiswa");
pub(super) const TASK_HINT: Text =
    text!("Say what to achieve, not how.", "Sebutkan apa yang harus dicapai, bukan caranya.");
pub(super) const TITLE: Text = text!("Title (optional)", "Judul (opsional)");
pub(super) const ALLOWED: Text = text!("Allowed moves", "Langkah yang diizinkan");
pub(super) const ALL_NODES: Text = text!("all nodes", "semua node");
pub(super) const NEEDED: Text = text!("Your solution needs this.", "Solusi Anda memerlukan ini.");
pub(super) const FORBID: Text = text!("Forbid this move", "Larang langkah ini");
pub(super) const ALLOW_MORE: Text = text!("Allow another move", "Izinkan langkah lain");

pub(super) const TRYING: Text =
    text!("Trying variants and random moves…", "Mencoba varian dan langkah acak…");
pub(super) const NOT_ALLOWED: Text = text!(
    "Your solution is not among the allowed moves. Check them in step 3.",
    "Solusi Anda tidak termasuk langkah yang diizinkan. Periksa di tahap 3.",
);
pub(super) const UNMET: Text = text!("Your solution does not meet:", "Solusi Anda tidak memenuhi:");
pub(super) const NEEDS_NO_MOVE: Text = text!(
    "Doing nothing reaches the goal. Add a condition that needs your moves.",
    "Tujuan tercapai tanpa langkah apa pun. Tambahkan kondisi yang memerlukan langkah Anda.",
);
pub(super) const REACHES: Text = text!(
    "Your solution reaches the goal; doing nothing does not.",
    "Solusi Anda mencapai tujuan; tanpa langkah, tujuan tidak tercapai.",
);
pub(super) const SAME_FOR_ALL: Text = text!(
    "All students get the same exercise, so a copied solution always passes. No variation was \
     found in which your solution works for everyone. A goal that names a node, such as the \
     winner of an election, often depends on the seed: try one without names.",
    "Semua mahasiswa mendapat latihan yang sama, jadi solusi salinan selalu lolos. Tidak ditemukan \
     variasi yang membuat solusi Anda berhasil untuk semua. Tujuan yang menyebut node, misalnya \
     pemenang pemilihan, sering bergantung pada seed: coba tujuan tanpa nama.",
);
pub(super) const NAMES_NODE: Text = text!(
    "Your task names a node. With another seed, another node may lead or get the work. Check that \
     the task is true for everyone, or fix that role in the set-up.",
    "Tugas Anda menyebut sebuah node. Dengan seed lain, node lain bisa menjadi leader atau \
     mendapat pekerjaan. Pastikan tugasnya benar untuk semua, atau tetapkan peran itu di \
     persiapan.",
);
pub(super) const EASY_TO_COPY: Text = text!(
    "Other times do not stop a recipe. A goal about a particular node or value is harder to copy. \
     Mark the explanation too.",
    "Waktu yang berbeda tidak menghalangi resep. Tujuan tentang node atau nilai tertentu lebih \
     sulit disalin. Nilai juga penjelasannya.",
);
pub(super) const IDEA_IS_FREE: Text = text!(
    "A recipe that names roles, such as “crash the leader”, can still be passed on. Mark the \
     explanation too.",
    "Resep yang menyebut peran, misalnya “matikan leader”, tetap bisa diteruskan. Nilai juga \
     penjelasannya.",
);
pub(super) const EASY_TO_GUESS: Text = text!(
    "Guessing works: add a condition, or allow fewer moves.",
    "Menebak pun berhasil: tambah kondisi, atau kurangi jumlah langkah.",
);
pub(super) const CUT_SHORT: Text = text!(
    "The run is long, so the trial tried fewer cases. An earlier end allows more.",
    "Simulasinya panjang, jadi uji coba memakai lebih sedikit kasus. Majukan waktu akhirnya agar \
     lebih banyak.",
);
pub(super) const LINK: Text = text!("Link for the students", "Tautan untuk mahasiswa");
pub(super) const COPY: Text = text!("Copy the link", "Salin tautan");
pub(super) const TRY: Text = text!("Try it as a student", "Coba sebagai mahasiswa");
pub(super) const SAVE: Text = text!("Save as a file", "Simpan sebagai berkas");
pub(super) const SAVE_DRAFT: Text = text!("Save with my solution", "Simpan dengan solusi saya");
pub(super) const KEEP_LINK: Text = text!(
    "Hand out only this link or its file: they hold no solution. Keep one, since you need it for \
     marking.",
    "Bagikan hanya tautan ini atau berkasnya, yang tidak memuat solusi. Simpanlah, karena \
     diperlukan untuk penilaian.",
);
pub(super) const MARK: Text = text!("Mark a class", "Nilai satu kelas");
pub(super) const HOMEWORK: Text = text!(
    "Use it for homework, not for exams: anyone who runs the simulator can search for an answer.",
    "Pakailah untuk PR, bukan untuk ujian: siapa pun yang menjalankan simulator bisa mencari \
     jawabannya.",
);
pub(super) const LOCAL: Text = text!(
    "This address works only on your computer. Give your students the file instead.",
    "Alamat ini hanya bisa dibuka di komputer Anda. Berikan berkasnya kepada mahasiswa.",
);

pub(super) const fn step(step: Step) -> Text {
    match step {
        Step::Solution => text!("Play your solution", "Mainkan solusi Anda"),
        Step::Goal => text!("Choose the goal", "Pilih tujuan"),
        Step::Task => text!("Write the task", "Tulis tugasnya"),
        Step::Trial => text!("Test it and hand it out", "Uji dan bagikan"),
    }
}

/// Says what a step still lacks.
pub(super) fn missing(language: Language, step: Step) -> String {
    match step {
        Step::Solution => say!(
            language,
            "First play a solution of 1 to {MAX_MOVES} moves.",
            "Mainkan dulu solusi dengan 1 sampai {MAX_MOVES} langkah."
        ),
        Step::Goal => say!(language, "First choose a goal.", "Pilih dulu tujuannya."),
        Step::Task | Step::Trial => say!(language, "First write the task.", "Tulis dulu tugasnya."),
    }
}

pub(super) const fn number(number: Number) -> Text {
    match number {
        Number::MaxMoves => text!("Move limit", "Langkah maksimal"),
        Number::From => text!("Earliest move (ms)", "Langkah paling awal (ms)"),
        Number::End => text!("The run ends at (ms)", "Simulasi berakhir pada (ms)"),
    }
}

pub(super) fn bounds(language: Language, (low, high): (u64, u64)) -> String {
    say!(
        language,
        "Your solution needs a whole number from {low} to {high}.",
        "Solusi Anda memerlukan bilangan bulat dari {low} sampai {high}."
    )
}

pub(super) fn node_list(names: Names, nodes: &[NodeId]) -> String {
    nodes.iter().map(|node| names.name(*node).to_string()).collect::<Vec<_>>().join(", ")
}

pub(super) fn works_for(language: Language, students: u64, adapted: u64) -> String {
    match adapted {
        0 => say!(
            language,
            "It works in all {students} student variants tried.",
            "Solusi itu berhasil di semua {students} varian mahasiswa yang dicoba."
        ),
        _ => say!(
            language,
            "It works in all {students} student variants tried. In {adapted} of them, it takes \
             other nodes or times.",
            "Solusi itu berhasil di semua {students} varian mahasiswa yang dicoba, {adapted} di \
             antaranya dengan node atau waktu lain.",
        ),
    }
}

/// Says what differs between students, and what does not.
pub(super) fn variation(language: Language, names: Names, vary: &Variation) -> String {
    let (nodes, delay) =
        (node_list(names, &vary.roles.concat()), language.duration(vary.max_delay_us));
    let parts = [
        match vary.roles.is_empty() {
            true => Err(choose!(language, "the set-up's nodes", "node di persiapan")),
            false => Ok(say!(language, "the roles of {nodes}", "peran {nodes}")),
        },
        match vary.max_delay_us {
            0 => Err(choose!(language, "the set-up's times", "waktu persiapan")),
            _ => Ok(say!(language, "times (up to {delay} later)", "waktu (mundur hingga {delay})")),
        },
        match vary.value {
            None => Err(choose!(language, "values", "nilai", context = "values in requests")),
            Some(value) => Ok(say!(language, "the value {value}", "nilai {value}")),
        },
        match vary.has_common_seed {
            true => Err(choose!(language, "the seed", "seed")),
            false => Ok(say!(
                language,
                "the seed, and so the timers and delays",
                "seed, sehingga juga timer dan penundaan"
            )),
        },
    ];
    let varied = parts.iter().flatten().cloned().collect::<Vec<_>>().join("; ");
    let same = parts.iter().filter_map(|it| it.clone().err()).collect::<Vec<_>>().join("; ");
    let varied =
        say!(language, "Differs by student: {varied}.", "Berbeda tiap mahasiswa: {varied}.");
    if same.is_empty() {
        return varied;
    }
    let same = say!(language, "The same for all: {same}.", "Sama untuk semua: {same}.");
    sentences([varied, same])
}

pub(super) fn sample(language: Language, task: &str) -> String {
    say!(language, "One student reads: “{task}”", "Seorang mahasiswa membaca: “{task}”")
}

pub(super) fn copied(language: Language, report: &Report) -> String {
    let (Share { hits, of }, Share { hits: retold, of: tried }) = (report.copied, report.recipes);
    say!(
        language,
        "A copied solution passes in {hits} of {of} variants. As a recipe, such as “step 8 times, \
         then crash”, it passes in {retold} of {tried}.",
        "Solusi salinan lolos di {hits} dari {of} varian. Sebagai resep, misalnya “maju 8 kali, \
         lalu matikan”, solusi itu lolos di {retold} dari {tried}."
    )
}

pub(super) fn random(language: Language, Share { hits, of }: Share) -> String {
    say!(
        language,
        "Random moves pass in {hits} of {of} attempts.",
        "Langkah acak lolos dalam {hits} dari {of} percobaan."
    )
}

pub(super) fn shortest(language: Language, found: usize, own: usize) -> String {
    let count = moves(language, found);
    match found < own {
        // Translators: the count includes its noun, such as "2 moves".
        true => say!(
            language,
            "There is a shorter solution than yours, with {count}. Is the goal too weak?",
            "Ada solusi yang lebih pendek dari solusi Anda: {count}. Apakah tujuannya terlalu \
             lemah?"
        ),
        // Translators: the count includes its noun, such as "2 moves".
        false => say!(
            language,
            "No solution shorter than yours ({count}) was found.",
            "Tidak ditemukan solusi yang lebih pendek dari solusi Anda ({count})."
        ),
    }
}

pub(super) fn named_setting(language: Language, setting: &str) -> String {
    say!(language, "A setting that works: {setting}.", "Setelan yang berhasil: {setting}.")
}
