//! Lockstep's Raft side by side with the `raft` crate (TiKV's, 0.7): commits a second.
//!
//! Both sides run five servers in one thread, all in memory. Each message carries one entry, each
//! command is eight bytes long, and four commands are in flight, one for each of our clients. Time
//! is measured until *every* server has applied all commands, not until the leader has committed
//! them. The sides differ in the work around the protocol. In the crate's loop, messages move from
//! queue to queue and writes complete at once. In ours, each message gets a random delay and
//! delivery plan, each write needs a sync, each client records what it saw, and each step is hashed
//! into the digest and checked.
//!
//! Nothing is chosen in our favour. The crate is measured as it is by default and as it is fastest
//! here, and ratios are given to both. By default its leader tells followers at once what is
//! committed, in four more messages and four more answers; ours tells it with the next entry, as
//! the crate does with `skip_bcast_commit`. Its nodes handle what arrives together in one go; ours
//! handle each message by itself.
//!
//! The contenders are measured in turn, so that a noisy machine disturbs all alike, and by the time
//! that the processor gave to this thread.

mod theirs;

use std::any::Any;
use std::io::{self, Write};

use lockstep_core::bench;
use lockstep_core::raft::setting::SettingValues;
use rustix::time::{ClockId, clock_gettime};

/// How many servers each side has.
const SERVERS: u64 = 5;
const ROUNDS: usize = 5;
const COMMITS: u64 = 100_000;

/// What a contender did: how many messages or steps it took, and what it leaves behind, so that it
/// is thrown away when nobody measures.
type Done = (u64, Box<dyn Any>);

/// One that is measured.
struct Contender {
    name: &'static str,
    /// Has all servers apply so many commands.
    commit: fn(u64) -> Done,
}

/// As it comes, and as it is fastest.
const THEIRS: [Contender; 3] = [
    Contender {
        name: "raft crate, skip_bcast_commit (8 messages a commit)",
        commit: |commits| theirs(commits, 4, false),
    },
    Contender {
        name: "raft crate, as it comes (16 messages a commit)",
        commit: |commits| theirs(commits, 4, true),
    },
    Contender {
        name: "the same, one command at a time",
        commit: |commits| theirs(commits, 1, true),
    },
];

const OURS: [Contender; 6] = [
    Contender { name: "ours, no checks", commit: |commits| ours(commits, plain(), false) },
    Contender { name: "ours, checks on", commit: |commits| ours(commits, plain(), true) },
    Contender { name: "pipeline, no checks", commit: |commits| ours(commits, pipeline(), false) },
    Contender { name: "pipeline, checks on", commit: |commits| ours(commits, pipeline(), true) },
    Contender { name: "all settings, no checks", commit: |commits| ours(commits, full(), false) },
    Contender { name: "all settings, checks on", commit: |commits| ours(commits, full(), true) },
];

fn plain() -> SettingValues {
    SettingValues::default()
}

fn pipeline() -> SettingValues {
    SettingValues { pipeline: 4, ..SettingValues::default() }
}

fn full() -> SettingValues {
    SettingValues::full()
}

fn theirs(commits: u64, under_way: u64, tells_commits: bool) -> Done {
    let mut cluster = theirs::Cluster::new(theirs::Setup { under_way, tells_commits });
    cluster.commit(commits);
    (cluster.messages, Box::new(cluster))
}

fn ours(commits: u64, features: SettingValues, checks: bool) -> Done {
    let world = bench::commits(commits, features, checks);
    (world.steps(), Box::new(world))
}

fn main() -> io::Result<()> {
    let contenders: Vec<&Contender> = THEIRS.iter().chain(&OURS).collect();
    // What each did a second, round by round.
    let mut rates = vec![[0.0; ROUNDS]; contenders.len()];
    let mut work = vec![0; contenders.len()];
    for round in 0..ROUNDS {
        for (place, contender) in contenders.iter().enumerate() {
            let start = seconds();
            let (took, left) = (contender.commit)(COMMITS);
            rates[place][round] = COMMITS as f64 / (seconds() - start);
            work[place] = took;
            drop(left);
        }
    }
    print(&contenders, &rates, &work)
}

fn print(contenders: &[&Contender], rates: &[[f64; ROUNDS]], work: &[u64]) -> io::Result<()> {
    let mut output = io::stdout().lock();
    writeln!(
        output,
        "five servers in memory, one entry a message, 8-byte commands, four under way;\n\
         medians of {ROUNDS} rounds by processor time, ratios too;\n\
         our steps are messages, timers, syncs and choices\n\n\
         {:<52} {:>10} {:>8} {:>9} {:>9}",
        "", "commits/s", "a commit", "to fastest", "to default"
    )?;
    for (place, contender) in contenders.iter().enumerate() {
        let rate = median(rates[place]);
        let each = work[place] as f64 / COMMITS as f64;
        let [fastest, default] = [0, 1].map(|theirs: usize| {
            median(std::array::from_fn(|round| rates[place][round] / rates[theirs][round]))
        });
        let name = contender.name;
        writeln!(output, "{name:<52} {rate:>10.0} {each:>8.1} {fastest:>9.2} {default:>9.2}")?;
    }
    Ok(())
}

fn median(mut figures: [f64; ROUNDS]) -> f64 {
    figures.sort_by(f64::total_cmp);
    figures[ROUNDS / 2]
}

/// The time that the processor has given to this thread.
fn seconds() -> f64 {
    let time = clock_gettime(ClockId::ThreadCPUTime);
    time.tv_sec as f64 + time.tv_nsec as f64 / 1e9
}
