//! The questions of the quorums lab.

use crate::screens::catalogue::practised::{Practised, asks};
use crate::shared::words::text;

pub(super) const QUESTIONS: &[Practised] = &[
    asks(
        "quorums-meet",
        1,
        text!(
            "Three replicas hold x. With W = 1, c1's write of B is done, but a slow network has \
             let it reach only n1."
        ),
    ),
    asks(
        "quorums-meet",
        3,
        text!(
            "Three replicas hold x. With W = 2, c1's write of C is done. n3 still has the older A."
        ),
    ),
    asks(
        "quorums-back-in-time",
        2,
        text!(
            "N = 3 and R = W = 2, without read repair. An unfinished write of B has reached only \
             n1. c2 has just read B."
        ),
    ),
    asks(
        "quorums-last-writer",
        2,
        text!(
            "A write's version is the time on its coordinator's clock. n1's clock is 200 ms ahead. \
             A is written at n1, and 100 ms later B at n2."
        ),
    ),
    asks(
        "quorums-two-carts",
        2,
        text!(
            "The replicas use version vectors. c1 and c2 have both read the cart A. Now c1 writes \
             A+B, and c2 writes A+C."
        ),
    ),
    asks(
        "quorums-sloppy",
        2,
        text!(
            "A partition cuts the replicas n1 and n2 off. The replica n3 and a fallback have \
             acknowledged B, as a sloppy quorum."
        ),
    ),
    asks(
        "quorums-cap",
        2,
        text!("Five replicas, with R = W = 3, are split three to two by a partition."),
    ),
    asks(
        "quorums-timed-out",
        3,
        text!(
            "N = 3 and R = W = 2, and x is A. A write of B reached only n1, and its client and n1 \
             have given it up. The network has healed, and c2 reads at n1."
        ),
    ),
];
