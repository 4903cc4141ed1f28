//! The questions of the quorums lab.

use crate::find::practised::{Practised, asks};
use crate::words::text;

pub(super) const QUESTIONS: &[Practised] = &[
    asks(
        "quorums-meet",
        1,
        text!(
            "Three replicas hold x. With W = 1, c1's write of B is done, but a slow network has \
             let it reach only n1.",
            "Tiga replika menyimpan x. Dengan W = 1, penulisan B oleh c1 selesai, tetapi jaringan \
             yang lambat membuatnya baru sampai di n1."
        ),
    ),
    asks(
        "quorums-meet",
        3,
        text!(
            "Three replicas hold x. With W = 2, c1's write of C is done. n3 still has the older A.",
            "Tiga replika menyimpan x. Dengan W = 2, penulisan C oleh c1 selesai. n3 masih punya A \
             yang lebih lama."
        ),
    ),
    asks(
        "quorums-back-in-time",
        2,
        text!(
            "N = 3 and R = W = 2, without read repair. An unfinished write of B has reached only \
             n1. c2 has just read B.",
            "N = 3 dan R = W = 2, tanpa read repair. Penulisan B yang belum selesai baru sampai di \
             n1. c2 baru saja membaca B."
        ),
    ),
    asks(
        "quorums-last-writer",
        2,
        text!(
            "A write's version is the time on its coordinator's clock. n1's clock is 200 ms ahead. \
             A is written at n1, and 100 ms later B at n2.",
            "Versi penulisan adalah waktu pada jam koordinatornya. Jam n1 lebih cepat 200 ms. A \
             ditulis di n1, lalu 100 ms kemudian B di n2."
        ),
    ),
    asks(
        "quorums-two-carts",
        2,
        text!(
            "The replicas use version vectors. c1 and c2 have both read the cart A. Now c1 writes \
             A+B, and c2 writes A+C.",
            "Replika memakai vektor versi. c1 dan c2 sama-sama sudah membaca keranjang A. Sekarang \
             c1 menulis A+B, dan c2 menulis A+C."
        ),
    ),
    asks(
        "quorums-sloppy",
        2,
        text!(
            "A partition cuts the replicas n1 and n2 off. The replica n3 and a fallback have \
             acknowledged B, as a sloppy quorum.",
            "Partisi memisahkan replika n1 dan n2. Replika n3 dan satu cadangan sudah \
             mengonfirmasi B, sebagai sloppy quorum."
        ),
    ),
    asks(
        "quorums-cap",
        2,
        text!(
            "Five replicas, with R = W = 3, are split three to two by a partition.",
            "Lima replika, dengan R = W = 3, terbelah tiga lawan dua oleh partisi."
        ),
    ),
];
