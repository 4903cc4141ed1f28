//! The answers that a run can give to a query. Conditions that expect any other are rejected.

/// The answer that stands for any count above two.
pub const MORE: &str = "more";

/// The set of answers that a run can give to the queries of a topic.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Values {
    /// One of these words.
    Words(&'static [&'static str]),
    /// One server, or `nobody`.
    Server,
    /// Servers in ascending order, or `nobody`.
    Servers,
    /// One client, or `nobody`.
    Client,
    /// Clients in any order, or `nobody`.
    Clients,
    /// A whole number from 0.
    Count,
    /// A count that is given as `0`, `1`, `2` or [`MORE`].
    SmallCount,
    /// A whole number that may be negative.
    Integer,
    /// A time, rounded down to a tenth of a second: `1.2 s`.
    Time,
    /// One of these words, or a text that the key-value store holds.
    Text(&'static [&'static str]),
    /// A name that the lab [knows](crate::lab::parts::Schema::check_answer).
    Name,
    /// As many numbers as the lab [says](crate::lab::parts::Schema::check_answer). A comparison
    /// looks at the first.
    Numbers,
}

/// The highest value of a [count](Values::Count).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Max {
    /// The number of servers.
    Servers,
    /// The number of clients.
    Clients,
    /// 100.
    Percent,
}
