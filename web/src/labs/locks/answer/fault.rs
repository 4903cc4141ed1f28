//! The result of a crash, a pause or a partition, and of its end.

use lockstep_core::lab::cluster::situation::Remark;
use lockstep_core::lab::view::ServerView;
use lockstep_core::lab::{Choice, LabView, NodeName};
use lockstep_core::labs::locks::protocol::client::transaction::Why;
use lockstep_core::labs::locks::situation::is_undecided;
use lockstep_core::labs::locks::view::LockerView;
use lockstep_core::sim::process::NodeId;

use crate::labs::fault_words;
use crate::labs::locks::answer::{Change, client, held};
use crate::labs::locks::steps::is_running;
use crate::labs::play::{Answer, Claim};
use crate::player::interventions::condition;
use crate::shared::words::{say, sentences};

impl Change<'_> {
    pub(super) fn fault(self, choice: &Choice) -> Option<Answer> {
        let language = self.language;
        let fact = match *choice {
            Choice::Crash(node)
            | Choice::Restart(node)
            | Choice::Pause(node)
            | Choice::Resume(node) => {
                return self.of_node(node);
            }
            Choice::Partition(_) | Choice::Cut { .. } | Choice::Heal { .. } | Choice::HealAll => {
                fault_words::stated(language, &self.moved)?
            }
            _ => return None,
        };
        // Only a running client whose links have changed has anything new to tell.
        let links = |view: &LabView, name| view.cuts.iter().filter(|it| it.0 == name).count();
        let is_touched = |it: &&LockerView| {
            let lost_leader = self.is_cut_off(it.name) || self.moved.is_repair();
            is_running(it)
                && lost_leader
                && links(self.moved.before, it.name) != links(self.moved.now, it.name)
        };
        let lapse = || self.now.clients.iter().filter(is_touched).find_map(|it| self.lapse(it));
        let lone = || fault_words::lone_client(language, &self.moved);
        self.without_leader().or_else(lapse).or_else(lone).or_else(|| self.service(fact, 0))
    }

    fn of_node(self, id: NodeId) -> Option<Answer> {
        let (language, node) = (self.language, self.moved.session.names().name(id));
        let (is_up, is_paused) = condition(self.moved.now, id);
        if node == NodeName::Vault {
            return Some(Answer::result(match is_up && !is_paused {
                true => say!(language, "The store runs again, with all its values and tokens."),
                false => {
                    say!(language, "Reads and writes now wait for the store. Locks do not need it.")
                }
            }));
        }
        let fact = match (is_up, is_paused) {
            (false, _) => say!(language, "{node} is down."),
            (true, true) => say!(language, "{node} is paused."),
            (true, false) => say!(language, "{node} runs again."),
        };
        let Some(locker) = client(self.now, id) else {
            let table = self.now.tables.iter().position(|it| it.servers.contains(&node))?;
            return self.without_leader().or_else(|| self.service(fact, table));
        };
        let resources = language.listed(&held(self.now, node));
        let locks = match resources.is_empty() {
            true => say!(language, "It holds no lock."),
            false => say!(language, "It holds {resources}, because its lease has not expired."),
        };
        Some(self.lapse(locker).unwrap_or_else(|| Answer::result(sentences([fact, locks]))))
    }

    /// Tells of a client that cannot keep its lease, or that has lost it earlier.
    fn lapse(self, locker: &LockerView) -> Option<Answer> {
        let (language, client) = (self.language, locker.name);
        if self.mishap(locker) == Some(Why::LostSession) {
            let text = say!(
                language,
                "{client} learns that its lease has expired, so its locks are gone."
            );
            return Some(Answer::result(text));
        }
        let resources = language.listed(&held(self.now, client));
        let text = if resources.is_empty() {
            let resource = &locker.holds.first().filter(|_| locker.up)?.resource;
            say!(language, "{client} still believes that it holds {resource}.")
        } else if !locker.up {
            say!(language, "{client} is down, but holds {resources} until its lease expires.")
        } else if locker.paused || self.is_cut_off(client) {
            say!(
                language,
                "{client} cannot renew its lease, and holds {resources} until it expires."
            )
        } else if locker.script.is_empty() {
            say!(
                language,
                "{client} has forgotten {resources}, but holds it until its lease expires."
            )
        } else {
            return None;
        };
        // A paused client learns nothing more.
        Some(Answer::result(text).once(locker.paused && resources.is_empty()))
    }

    /// Adds to `fact` who serves a table.
    fn service(self, fact: String, table: usize) -> Option<Answer> {
        let Self { language, before, now, .. } = self;
        let leader = now.tables[table].raft.leader?;
        let is_kept = |it: &LockerView| held(before, it.name) == held(now, it.name);
        let is_same = before.tables[table].raft.leader == Some(leader);
        let service = if is_same && self.moved.is_repair() {
            let servers = &now.tables[table].servers;
            let is_reached = |it: &&NodeName| self.runs(**it) && !self.is_cut(leader, **it);
            let (some, all) = (servers.iter().filter(is_reached).count(), servers.len());
            say!(language, "{leader} still grants the locks, and reaches {some} of {all} servers.")
        } else if is_same {
            say!(language, "{leader} still leads a majority, so it can grant locks.")
        } else if now.situation.held > 0 && now.clients.iter().all(is_kept) {
            say!(language, "{leader} takes over all locks, because it has a copy.")
        } else {
            say!(language, "{leader} is elected, and grants the locks from now on.")
        };
        // A new leader's table lacks the last changes until it has committed an entry of its own.
        let is_behind = |it: &ServerView| it.name == leader && it.last_applied < it.last_index;
        let answer = Answer::result(service).after(fact).claiming(Claim::Serves(true));
        Some(answer.once(!self.moved.now.servers.iter().any(is_behind)))
    }

    /// Says that a table has no leader that can commit, if that is so.
    pub(super) fn without_leader(self) -> Option<Answer> {
        let (language, runs) = (self.language, |name| self.runs(name));
        self.now.tables.iter().find_map(|table| {
            let running = || table.servers.iter().copied().filter(|it| runs(*it));
            let has_majority = |one| {
                2 * running().filter(|other| !self.is_cut(one, *other)).count()
                    > table.servers.len()
            };
            if matches!(table.raft.remark, Remark::NoMajority { .. })
                || !running().any(has_majority)
            {
                if self.now.tables.len() > 1 {
                    let servers = language.list(&table.servers);
                    return Some(Answer::result(say!(
                        language,
                        "The table on {servers} has no majority, so it grants no lock."
                    )));
                }
                let text = say!(
                    language,
                    "No server reaches a majority, so no lock can be granted or released."
                );
                return Some(Answer::result(text).claiming(Claim::Serves(false)));
            }
            let is_led = !is_undecided(&table.raft) && table.raft.leader.is_some_and(has_majority);
            let text =
                say!(language, "No lock is granted until the servers have elected a leader.");
            (!is_led || !table.raft.leader.is_some_and(runs)).then_some(Answer::pending(text))
        })
    }

    fn runs(self, server: NodeName) -> bool {
        self.moved.now.servers.iter().any(|it| it.name == server && it.up && !it.paused)
    }

    /// Tells whether a client cannot reach a leader.
    pub(super) fn is_cut_off(self, client: NodeName) -> bool {
        self.now.tables.iter().filter_map(|it| it.raft.leader).any(|it| self.is_cut(client, it))
    }

    pub(super) fn is_cut(self, one: NodeName, other: NodeName) -> bool {
        self.moved.now.cuts.iter().any(|cut| *cut == (one, other) || *cut == (other, one))
    }
}
