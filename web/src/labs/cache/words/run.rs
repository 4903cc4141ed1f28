//! What is said in the form of a new run of the cache lab, and where a processor is asked for
//! something.

use lockstep_core::lab::config::Field;
use lockstep_core::labs::cache::protocol::table::Interconnect;
use lockstep_core::labs::cache::protocol::workload::Pattern;

use crate::labs::cache::form::{AccessKind, CacheBlank};
use crate::words::{Language, choose};

impl Language {
    /// The title of what only cache labs have.
    #[must_use]
    pub const fn cache_lab(self) -> &'static str {
        choose!(self, "Caches and memory", "Cache dan memori")
    }

    /// The title of how coherence is kept.
    #[must_use]
    pub const fn cache_protocol(self) -> &'static str {
        choose!(self, "Protocol", "Protokol")
    }

    /// The title of what processors do by themselves.
    #[must_use]
    pub const fn cache_workload(self) -> &'static str {
        choose!(self, "Workload", "Beban kerja")
    }

    /// A number that only cache labs have: its name, and what it does.
    #[must_use]
    pub const fn cache_number(self, blank: CacheBlank) -> [&'static str; 2] {
        match blank {
            CacheBlank::Caches => [
                choose!(self, "caches", "cache"),
                choose!(
                    self,
                    "Nodes with a processor and a cache: n1, n2, …",
                    "Node dengan prosesor dan cache: n1, n2, …",
                ),
            ],
            CacheBlank::Homes => [
                choose!(self, "homes", "home"),
                choose!(
                    self,
                    "Each home holds the directory and memory for the lines that hash to it.",
                    "Setiap home menyimpan direktori dan memori untuk baris yang di-hash ke sana.",
                ),
            ],
            CacheBlank::Lines => [
                choose!(self, "lines", "baris", context = "cache lines"),
                choose!(
                    self,
                    "Number of lines in memory: x, y, z, w, a, b, …",
                    "Jumlah baris di memori: x, y, z, w, a, b, …",
                ),
            ],
            CacheBlank::Words => [
                choose!(self, "words per line", "word per baris"),
                choose!(
                    self,
                    "With more than one, nodes that share no data can slow each other down: false \
                     sharing.",
                    "Jika lebih dari satu, node yang tidak berbagi data bisa saling memperlambat: \
                     false sharing.",
                ),
            ],
            CacheBlank::Writes | CacheBlank::Think | CacheBlank::Zipf => {
                self.workload_number(blank)
            }
        }
    }

    const fn workload_number(self, blank: CacheBlank) -> [&'static str; 2] {
        match blank {
            CacheBlank::Writes => [
                choose!(self, "writes", "penulisan", context = "number of writes"),
                choose!(
                    self,
                    "The share of accesses that are writes. The rest are reads.",
                    "Porsi akses yang menulis. Sisanya membaca.",
                ),
            ],
            CacheBlank::Think => [
                choose!(self, "an access every", "akses tiap"),
                choose!(
                    self,
                    "Mean time between a processor's accesses.",
                    "Jeda rata-rata prosesor di antara dua akses.",
                ),
            ],
            _ => [
                choose!(self, "skew", "kemiringan"),
                choose!(
                    self,
                    "The exponent s in Zipf's law: 0 is uniform; higher values favour the first \
                     lines.",
                    "Eksponen s pada hukum Zipf: 0 berarti merata; makin besar, makin sering \
                     baris-baris awal diakses.",
                ),
            ],
        }
    }

    /// What a number of the network does here, where that differs from other labs.
    #[must_use]
    pub const fn cache_effect(self, field: Field) -> Option<&'static str> {
        match field {
            Field::DelayMax => Some(choose!(
                self,
                "The longest delay. The node that is asked first may answer last.",
                "Tundaan terlama. Node yang ditanya pertama bisa menjawab terakhir.",
            )),
            _ => None,
        }
    }

    /// The interconnect: what it is called, and a word of help.
    #[must_use]
    pub const fn interconnect(self) -> [&'static str; 2] {
        [
            choose!(self, "interconnect", "interkoneksi"),
            choose!(
                self,
                "A directory tracks which caches hold a line and contacts only those. On a bus, \
                 every cache sees every request, one at a time.",
                "Direktori mencatat cache yang menyimpan tiap baris dan hanya menghubungi cache \
                 itu. Di bus, semua cache melihat setiap permintaan, satu per satu.",
            ),
        ]
    }

    /// One of the interconnects.
    #[must_use]
    pub const fn interconnect_kind(self, interconnect: Interconnect) -> &'static str {
        match interconnect {
            Interconnect::Directory => choose!(self, "directory", "direktori"),
            Interconnect::Bus => choose!(self, "snooping bus", "bus snooping"),
        }
    }

    /// Links that nodes keep reliable by themselves: the name, and what it does.
    #[must_use]
    pub const fn reliable_links(self) -> [&'static str; 2] {
        [
            choose!(self, "reliable links", "jalur andal"),
            choose!(
                self,
                "Nodes number, acknowledge and resend their messages. The protocol needs in-order, \
                 lossless delivery between two nodes: turn this off over datagrams, and the checks \
                 show what goes wrong.",
                "Node menomori, mengonfirmasi, dan mengirim ulang pesannya. Protokol ini butuh \
                 pesan antara dua node tiba berurutan dan tidak hilang: matikan opsi ini pada \
                 datagram, dan uji akan menunjukkan akibatnya.",
            ),
        ]
    }

    /// Who reads and writes what, as the name of where it is chosen.
    #[must_use]
    pub const fn pattern_row(self) -> &'static str {
        choose!(self, "pattern", "pola")
    }

    /// A pattern of a workload.
    #[must_use]
    pub const fn pattern(self, pattern: Pattern) -> &'static str {
        match pattern {
            Pattern::None => choose!(self, "none", "tanpa", context = "no workload"),
            Pattern::Uniform => choose!(self, "uniform", "merata"),
            Pattern::Zipf => "Zipf",
            Pattern::ReadMostly => {
                choose!(self, "read-mostly, Zipf", "dominan baca, Zipf")
            }
            Pattern::ProducerConsumer => {
                choose!(self, "producer and consumers", "produsen dan konsumen")
            }
            Pattern::Migratory => choose!(self, "migratory", "berpindah-pindah"),
            Pattern::FalseSharing => choose!(self, "false sharing", "false sharing"),
            Pattern::Padded => {
                choose!(self, "the same, padded", "sama, diberi padding")
            }
        }
    }

    /// What a pattern does.
    #[must_use]
    pub const fn pattern_effect(self, pattern: Pattern) -> &'static str {
        match pattern {
            Pattern::None => {
                choose!(self, "Only the accesses that you request.", "Hanya akses yang Anda minta.")
            }
            Pattern::Uniform => {
                choose!(self, "All lines are equally likely.", "Semua baris sama peluangnya.")
            }
            Pattern::Zipf => choose!(
                self,
                "A few lines are used often, most rarely: the k-th in proportion to 1/k^s.",
                "Beberapa baris sering dipakai, sisanya jarang: baris ke-k sebanding dengan 1/k^s.",
            ),
            Pattern::ReadMostly => choose!(
                self,
                "Zipf's law, with at most 3 writes per 100 accesses.",
                "Mengikuti hukum Zipf, dengan paling banyak 3 penulisan per 100 akses.",
            ),
            Pattern::ProducerConsumer => choose!(
                self,
                "One node writes, and the others read what it wrote.",
                "Satu node menulis, node lain membaca hasilnya.",
            ),
            Pattern::Migratory => choose!(
                self,
                "Each node in turn reads a line and then writes it.",
                "Setiap node bergiliran membaca sebuah baris lalu menulisnya.",
            ),
            Pattern::FalseSharing => choose!(
                self,
                "Each node writes its own word, but the words share a line.",
                "Setiap node menulis word-nya sendiri, tetapi word-word itu ada di baris yang \
                 sama.",
            ),
            Pattern::Padded => choose!(
                self,
                "Each node writes its own word, in a separate line.",
                "Setiap node menulis word-nya sendiri, di baris yang terpisah.",
            ),
        }
    }

    /// What a processor can be asked for.
    #[must_use]
    pub const fn access(self, kind: AccessKind) -> &'static str {
        match kind {
            AccessKind::Read => {
                choose!(self, "read", "read (baca)", context = "operation of a processor")
            }
            AccessKind::Write => {
                choose!(self, "write", "write (tulis)", context = "operation of a processor")
            }
            AccessKind::CompareAndSwap => "cas",
            AccessKind::Own => choose!(self, "own (read for ownership)", "own (minta kepemilikan)"),
            AccessKind::Evict => {
                choose!(self, "evict", "evict (keluarkan)", context = "operation of a processor")
            }
            AccessKind::Flush => {
                choose!(self, "flush", "flush (tulis balik)", context = "operation of a processor")
            }
            AccessKind::Invalidate => choose!(
                self,
                "invalidate",
                "invalidate (batalkan semua)",
                context = "operation of a processor"
            ),
        }
    }

    /// A value that is typed is none.
    #[must_use]
    pub const fn not_a_value(self) -> &'static str {
        choose!(self, "Enter a whole number below 2³².", "Masukkan bilangan bulat di bawah 2³².")
    }

    /// Which cache is asked.
    #[must_use]
    pub const fn which_cache(self) -> &'static str {
        choose!(self, "Cache", "Cache")
    }

    /// Which line.
    #[must_use]
    pub const fn which_line(self) -> &'static str {
        choose!(self, "Line", "Baris", context = "cache line")
    }

    /// Which word of the line.
    #[must_use]
    pub const fn which_word(self) -> &'static str {
        choose!(self, "Word", "Word", context = "part of a cache line")
    }
}
