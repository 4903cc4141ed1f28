//! The gallery: what each scenario asks, and what there is to see in it.

use lockstep_core::scenario::gallery::{Section, Story};

use crate::shared::words::{Language, Text, say, text, tr, words};

/// The names of the stories' branches, but for symbols and protocols, which all languages share.
const BRANCHES: [Text; 69] = [
    text!("1 copy", context = "branch"),
    text!("2 confirmations", context = "branch"),
    text!("2 copies", context = "branch"),
    text!("3 confirmations", context = "branch"),
    text!("5 deliveries", context = "branch"),
    text!("Accepted", context = "branch"),
    text!("Answer at once", context = "branch"),
    text!("Answer lost", context = "branch"),
    text!("Bounded", context = "branch"),
    text!("Bug", context = "branch"),
    text!("CheckQuorum", context = "branch"),
    text!("Crash caught", context = "branch"),
    text!("Crash", context = "branch"),
    text!("Credit 1", context = "branch"),
    text!("Credit 10", context = "branch"),
    text!("Cut off", context = "branch"),
    text!("Detection", context = "branch"),
    text!("Effects once", context = "branch"),
    text!("Every effect", context = "branch"),
    text!("Extension", context = "branch"),
    text!("Fencing", context = "branch"),
    text!("Fixed timeouts", context = "branch"),
    text!("Grace 0", context = "branch"),
    text!("Grace 2 s", context = "branch"),
    text!("Hearsay", context = "branch"),
    text!("Helpers", context = "branch"),
    text!("Later crash", context = "branch"),
    text!("Local", context = "branch"),
    text!("Lock kept", context = "branch"),
    text!("Longer timeouts", context = "branch"),
    text!("Modulo", context = "branch"),
    text!("No PreVote", context = "branch"),
    text!("No bound", context = "branch"),
    text!("No extension", context = "branch"),
    text!("No fencing", context = "branch"),
    text!("No helpers", context = "branch"),
    text!("No limit", context = "branch"),
    text!("No-wait", context = "branch"),
    text!("One connection", context = "branch"),
    text!("Own word", context = "branch"),
    text!("Pause", context = "branch"),
    text!("PreVote", context = "branch"),
    text!("Refused", context = "branch"),
    text!("Released early", context = "branch"),
    text!("Request lost", context = "branch"),
    text!("Ring", context = "branch"),
    text!("Same timeouts", context = "branch"),
    text!("Sessions", context = "branch"),
    text!("Stall", context = "branch"),
    text!("Sync always", context = "branch"),
    text!("Sync every second", context = "branch"),
    text!("Time-out", context = "branch"),
    text!("Timeout 0.5 s", context = "branch"),
    text!("Timeout 2 s", context = "branch"),
    text!("Timer", context = "branch"),
    text!("Transfer", context = "branch"),
    text!("Tuned timeouts", context = "branch"),
    text!("Two connections", context = "branch"),
    text!("Wait for a copy", context = "branch"),
    text!("Wait-die", context = "branch"),
    text!("Worker", context = "branch"),
    text!("Wound-wait", context = "branch"),
    text!("Write back within 20 ms", context = "branch"),
    text!("n1 crashes", context = "branch"),
    text!("n1 leads again", context = "branch"),
    text!("n2 elected", context = "branch"),
    text!("n2 runs again", context = "branch"),
    text!("n2 stays out", context = "branch"),
    text!("n4 elected", context = "branch"),
];

/// The same of the branches that futures grow as.
const FUTURES: [Text; 3] = [
    text!("Other end", context = "branch"),
    text!("One future", context = "branch"),
    text!("Gone wrong", context = "branch"),
];

/// Tells whether a story is the one that shows a planted bug.
pub(crate) const fn shows_bug(story: Story) -> bool {
    matches!(story.section(), Section::BrokenRules | Section::BrokenOf(_))
}

impl Language {
    /// What a branch of a story is called; any other keeps the name that it was given.
    #[must_use]
    pub fn branch(self, name: &str) -> &str {
        let told = BRANCHES.iter().chain(&FUTURES).find(|it| Self::ENGLISH.translate(**it) == name);
        told.map_or(name, |text| self.translate(*text))
    }

    /// The title of the scenario that the page begins with.
    #[must_use]
    pub fn first_story(self) -> &'static str {
        tr!(self, "First election")
    }

    /// Returns a story's short title. That of a planted bug's story says that it is one.
    #[must_use]
    pub fn story(self, story: Story) -> String {
        let [title, ..] = self.story_texts(story);
        if shows_bug(story) {
            return say!(self, "Planted bug: {title}");
        }
        title.to_owned()
    }

    /// Returns the question that a story answers, or the title of a planted bug's story.
    #[must_use]
    pub fn story_question(self, story: Story) -> String {
        if shows_bug(story) { self.story(story) } else { self.story_texts(story)[1].to_owned() }
    }

    /// What to look at in a scenario, and what to try.
    #[must_use]
    pub fn story_guide(self, story: Story) -> &'static str {
        self.story_texts(story)[2]
    }

    fn story_texts(self, story: Story) -> [&'static str; 3] {
        match story {
            Story::Happened(incident) => self.incident(incident),
            Story::Exam(story) => self.exam(story),
            Story::Clocks(story) => self.clock_story(story),
            Story::Places(story) => self.place_story(story),
            _ => words(story.section().lab()).story(self, story),
        }
    }

    /// The title of a scenario of Raft.
    pub(crate) fn raft_story(self, story: Story) -> &'static str {
        match story {
            Story::FirstElection => self.first_story(),
            Story::SplitVote => tr!(self, "Two candidates"),
            Story::LeaderCrash => {
                tr!(self, "Leader crashes under load")
            }
            Story::MinorityLeader => {
                tr!(self, "Leader in the minority")
            }
            Story::ConflictingLog => {
                tr!(self, "Conflicting log (figure 7)")
            }
            Story::OldTermEntry => {
                tr!(self, "Old-term entry (figure 8)")
            }
            Story::OldTermCounted => {
                tr!(self, "Figure 8 with a bug")
            }
            Story::SmallestCluster => tr!(self, "Smallest cluster"),
            Story::LostWrite => {
                tr!(self, "A bug loses a write")
            }
            Story::DisruptiveServer => tr!(self, "A server comes back"),
            Story::RemovedServer => tr!(self, "A removed server"),
            Story::Membership2015 => {
                tr!(self, "The membership bug of 2015")
            }
            Story::JointChange => tr!(self, "Three members at once"),
            Story::SnapshotRace => tr!(self, "A late snapshot"),
            Story::AppliedTwice => tr!(self, "Applied twice"),
            Story::StaleLease => {
                tr!(self, "A lease and fast clocks")
            }
            Story::Maintenance => tr!(self, "Leader maintenance"),
            Story::LocalRead => tr!(self, "A local read"),
            Story::HungDisk => tr!(self, "The leader's disk hangs"),
            Story::TunedCrash => tr!(self, "Tuned timeouts"),
            Story::TunedSlowdown => tr!(self, "The network slows down"),
            Story::LyingLeader => tr!(self, "The leader lies"),
            Story::WriteJustTooLate
            | Story::WriteInTheMinority
            | Story::FatalRestart
            | Story::WhoCanBeElected => self.raft_futures_story(story)[0],
            Story::Broken(bug) => self.bug_rule(bug),
            _ => "",
        }
    }

    /// What it asks.
    pub(crate) fn raft_question(self, story: Story) -> &'static str {
        match story {
            Story::FirstElection => tr!(self, "How does a cluster get its first leader?"),
            Story::SplitVote => tr!(self, "What if two servers start an election at once?"),
            Story::LeaderCrash => tr!(self, "What happens to clients when the leader crashes?"),
            Story::MinorityLeader => {
                tr!(self, "What happens to a write during a network partition?")
            }
            Story::ConflictingLog => tr!(self, "How is a follower's conflicting log repaired?"),
            Story::OldTermEntry => {
                tr!(self, "Why isn't a majority enough to commit an old entry?")
            }
            Story::OldTermCounted => {
                tr!(self, "What if a leader commits an old entry by counting copies?")
            }
            Story::SmallestCluster => {
                tr!(self, "How many crashes can a three-server cluster survive?")
            }
            Story::LostWrite => tr!(self, "Why must a voter compare logs?"),
            Story::DisruptiveServer
            | Story::RemovedServer
            | Story::Membership2015
            | Story::JointChange
            | Story::SnapshotRace
            | Story::AppliedTwice
            | Story::StaleLease
            | Story::TunedCrash
            | Story::TunedSlowdown
            | Story::Maintenance => self.settings_question(story),
            Story::LocalRead => tr!(self, "What can go wrong if any server answers reads?"),
            Story::HungDisk => tr!(self, "What does a leader with a hung disk do to the cluster?"),
            Story::LyingLeader => tr!(self, "What if Raft's leader lies to its followers?"),
            Story::WriteJustTooLate
            | Story::WriteInTheMinority
            | Story::FatalRestart
            | Story::WhoCanBeElected => self.raft_futures_story(story)[1],
            _ => "",
        }
    }

    fn settings_question(self, story: Story) -> &'static str {
        match story {
            Story::DisruptiveServer => {
                tr!(self, "What happens when an isolated server rejoins, with and without PreVote?")
            }
            Story::RemovedServer => tr!(self, "What if a server doesn't know it was removed?"),
            Story::Membership2015 => {
                tr!(self, "Why must a new leader commit an entry before changing membership?")
            }
            Story::JointChange => {
                tr!(self, "How do you replace every server while serving clients?")
            }
            Story::SnapshotRace => tr!(self, "What if a snapshot arrives after newer entries?"),
            Story::AppliedTwice => tr!(self, "What happens when a client retries a command?"),
            Story::StaleLease => tr!(self, "Is a lease still safe when clocks drift?"),
            Story::TunedCrash => {
                tr!(self, "Is a crash noticed sooner if timeouts follow the network?")
            }
            Story::TunedSlowdown => {
                tr!(self, "What do tuned timeouts cost when the network slows down?")
            }
            _ => tr!(self, "How do you shut down a leader without clients noticing?"),
        }
    }

    /// What to look at in it, and what to try.
    pub(crate) fn raft_guide(self, story: Story) -> &'static str {
        match story {
            Story::FirstElection | Story::SplitVote | Story::SmallestCluster => {
                self.election_guide(story)
            }
            Story::LeaderCrash | Story::MinorityLeader => self.fault_guide(story),
            Story::ConflictingLog
            | Story::OldTermEntry
            | Story::OldTermCounted
            | Story::LostWrite => self.log_guide(story),
            Story::LocalRead => tr!(
                self,
                "Open Clients to see which read was stale. Send a request to read at any server.",
            ),
            Story::HungDisk => tr!(
                self,
                "Select a server and choose Disk. What if a follower's disk hangs, or the leader's \
                 is only slow?",
            ),
            Story::LyingLeader => tr!(
                self,
                "Select n1 while it lies to compare its two copies, and change who hears which. \
                 Checks says when the honest servers first disagreed.",
            ),
            Story::TunedCrash | Story::TunedSlowdown => tr!(
                self,
                "Inspect the leader to see each follower's timeout over its round trips. Then \
                 compare this branch with the one that has fixed timeouts.",
            ),
            Story::JointChange => tr!(
                self,
                "Inspect a server and watch its configuration change: old, old with learners, \
                 joint, new. Try cutting links along the way: the joint phase needs two \
                 majorities, and losing either one stops it.",
            ),
            Story::DisruptiveServer
            | Story::RemovedServer
            | Story::Membership2015
            | Story::SnapshotRace
            | Story::AppliedTwice
            | Story::StaleLease
            | Story::Maintenance => tr!(
                self,
                "Follow the captions, then compare this branch with the other one. The first event \
                 that differs is marked.",
            ),
            Story::WriteJustTooLate
            | Story::WriteInTheMinority
            | Story::FatalRestart
            | Story::WhoCanBeElected => self.raft_futures_story(story)[2],
            Story::Broken(_) => tr!(
                self,
                "Follow the captions, and open Checks to see which guarantee is violated and when. \
                 Then start a new run with the same interventions but without the bug: no check \
                 fails.",
            ),
            _ => "",
        }
    }

    /// The title of a section of the gallery.
    #[must_use]
    pub fn story_section(self, section: Section) -> String {
        let title = match section {
            Section::Questions => tr!(self, "Stories"),
            Section::Settings => tr!(self, "What settings are for"),
            Section::BrokenRules => tr!(self, "Planted bugs"),
            Section::Of(lab) => self.lab(lab),
            Section::Happened(_) => tr!(self, "Real outages"),
            Section::Exams(_) => tr!(self, "Exam questions"),
            Section::Clocks => tr!(self, "Logical clocks"),
            Section::BrokenOf(lab) => {
                let lab = self.lab(lab);
                return say!(self, "{lab}: planted bugs");
            }
        };
        title.to_owned()
    }

    fn election_guide(self, story: Story) -> &'static str {
        match story {
            Story::SplitVote => tr!(
                self,
                "Two election timers expire so close together that neither candidate gets a \
                 majority, so this term has no leader. Watch the rings: the next timeouts are \
                 random, so one server soon gets a head start.",
            ),
            Story::SmallestCluster => tr!(
                self,
                "With one server down, two of three are still a majority. Crash another and \
                 nothing can be committed. Restart one: everything it saved to disk is still \
                 there.",
            ),
            _ => tr!(
                self,
                "All servers start as followers. The ring around each is its election timer. The \
                 server whose timer expires first asks the others for votes. Then crash the leader \
                 (select it and press K) and watch another take over.",
            ),
        }
    }

    fn fault_guide(self, story: Story) -> &'static str {
        match story {
            Story::MinorityLeader => tr!(
                self,
                "The old leader doesn't know it has been replaced. It accepts commands but cannot \
                 commit them, and these entries are removed once the partition heals. To find that \
                 moment, run to the end and search Events for “removes”.",
            ),
            _ => tr!(
                self,
                "The leader crashes while clients are sending requests. Its pending requests are \
                 never answered, so their outcome is unknown, as the Clients page shows. Committed \
                 entries survive.",
            ),
        }
    }

    fn log_guide(self, story: Story) -> &'static str {
        match story {
            Story::ConflictingLog => tr!(
                self,
                "The servers start with the logs from figure 7 of the Raft paper. Open Logs: the \
                 leader finds the last entry where each follower's log matches its own, and \
                 overwrites the rest.",
            ),
            Story::LostWrite => tr!(
                self,
                "The bug: servers vote for a candidate whose log is behind their own (§5.4.1). A \
                 client reads x = 2, and later x = 1. Open Clients: no order of the operations \
                 explains that.",
            ),
            Story::OldTermCounted => tr!(
                self,
                "The bug: a leader commits an entry from an earlier term as soon as a majority \
                 stores it. Another leader then overwrites it. Open Checks to see which guarantee \
                 is violated and when.",
            ),
            _ => tr!(
                self,
                "Even if a majority stores an entry from an earlier term, a later leader can \
                 overwrite it. So a leader commits it only together with an entry from its own \
                 term (§5.4.2).",
            ),
        }
    }

    /// Title, question and guide of the stories that ask other futures.
    fn raft_futures_story(self, story: Story) -> [&'static str; 3] {
        match story {
            Story::WriteJustTooLate => [
                tr!(self, "A write and a crash"),
                tr!(self, "At what point was the write lost?"),
                tr!(
                    self,
                    "Follow c1's request on the timeline. In a future where it arrives sooner, x = \
                     2 is committed along with y = 1, although c1 still gets no answer.",
                ),
            ],
            Story::WriteInTheMinority => [
                tr!(self, "A write in the minority"),
                tr!(self, "What decides whether a write survives a partition?"),
                tr!(
                    self,
                    "The partition always cuts off n1 and n2. Go back to the start and make n3 \
                     time out first: the leader is then on the majority side.",
                ),
            ],
            Story::FatalRestart => [
                tr!(self, "A bug, two leaders"),
                tr!(self, "Which fault led to two leaders in one term?"),
                tr!(
                    self,
                    "The bug: votes are not written to disk. Most crashes and restarts are \
                     harmless. Watch how n2 votes in term 4, and open Checks to see which \
                     guarantee is violated.",
                ),
            ],
            _ => [
                tr!(self, "Five different logs"),
                tr!(self, "Who can be elected?"),
                tr!(
                    self,
                    "Open Logs and compare the last entries (§5.4.1). Then go back to the start, \
                     make another server time out first, and count its votes.",
                ),
            ],
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use lockstep_core::analysis::futures::Future;
    use std::collections::BTreeSet;

    #[test]
    fn the_branches_of_stories_have_names_in_every_language_or_are_called_by_a_term() {
        let terms = ["A", "B", "IS_D_I", "MESI", "MSI", "R = W = 1", "ReadIndex"];
        let named = Story::ALL.into_iter().flat_map(|story| {
            let scenario = story.scenario();
            let names = scenario.branches.into_iter().map(|branch| branch.name);
            names.chain([scenario.first]).collect::<Vec<_>>()
        });
        let named: BTreeSet<String> = named.collect();
        let told = BRANCHES.map(|text| Language::ENGLISH.translate(text));
        let known: BTreeSet<String> = told.into_iter().chain(terms).map(str::to_owned).collect();
        assert_eq!(named, known);
        assert_eq!(Language::indonesian().branch("No bound"), "Tanpa batas");
        assert_eq!(Language::ENGLISH.branch("No bound"), "No bound");
        assert_eq!(Language::indonesian().branch("my own"), "my own");
    }

    #[test]
    fn the_branches_of_futures_have_the_names_that_the_core_gives_them() {
        let names = FUTURES.map(|text| Language::ENGLISH.translate(text));
        assert_eq!(names, [Future::OTHER_END, Future::POSSIBLE, Future::FEARED]);
    }
}
