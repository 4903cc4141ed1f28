//! The lines of a machine's card for each layer.

use lockstep_core::lab::NodeName;
use lockstep_core::lab::view::{RoleView, ServerView};
use lockstep_core::labs::brokers::view::MessageState;
use lockstep_core::labs::detectors::protocol::opinion::{Detector, Opinion};
use lockstep_core::labs::detectors::view::ThoughtView;

use crate::labs::system::layers::order_in;
use crate::labs::system::words::cell::Line::Text;
use crate::labs::system::words::cell::{Card, Line, listed, tiles};
use crate::player::stage::server::role_word;
use crate::shared::words::{plural, say};

/// The number of a log's last entries that are shown.
const ENTRIES: usize = 9;

impl Card<'_> {
    /// Shows the role and the term, then the end of the log.
    pub(super) fn raft(&self, server: &ServerView) -> Vec<Line> {
        let Self { language, view, .. } = *self;
        let (term, commit) = (server.current_term, server.commit_index);
        let term = Text("", say!(language, "term {term}"));
        let tone = match server.role {
            RoleView::Leader => "good",
            RoleView::Follower => "calm",
            _ => "busy",
        };
        let mut lines = match view.situation.leader {
            _ if server.up => vec![Text(tone, role_word(language, view, server).to_string()), term],
            Some(leader) => {
                vec![term, Text("good", say!(language, "{leader} leads"))]
            }
            None => vec![term, Text("busy", say!(language, "no leader"))],
        };
        let last = server.log.iter().skip(server.log.len().saturating_sub(ENTRIES));
        let log: Vec<_> = last
            .map(|entry| (if entry.committed { "good" } else { "" }, entry.index.to_string()))
            .collect();
        lines.push(Text("", say!(language, "commit {commit}")));
        lines.extend(tiles(3, &log));
        lines
    }

    /// Shows holders and waiters on the machine whose table counts, and the others' progress.
    pub(super) fn locks(&self, server: &ServerView, is_open: bool) -> Option<Vec<Line>> {
        let Self { language, view, system, name, .. } = *self;
        let (table, applied) = (system.locks.tables.first()?, server.last_applied);
        if !server.up {
            let others =
                listed(view.servers.iter().filter(|other| other.up).map(|other| other.name));
            let place = match others.is_empty() {
                true => say!(language, "on disk"),
                false => say!(language, "on {others}", context = "locks kept on these machines"),
            };
            return Some(vec![Text("", say!(language, "locks kept")), Text("good", place)]);
        }
        let entry = Text("", say!(language, "entry {applied}"));
        if applied < table.applied {
            return Some(vec![
                Text("", say!(language, "behind", context = "a machine's lock table")),
                entry,
            ]);
        }
        if applied > table.applied {
            return Some(vec![
                Text("", say!(language, "ahead", context = "a machine's lock table")),
                entry,
            ]);
        }
        if table.server != name && !is_open {
            return Some(vec![Text("", say!(language, "same locks")), entry]);
        }
        let mut lines = Vec::new();
        for resource in &system.locks.resources {
            let (item, holders) =
                (&resource.name, listed(resource.holders.iter().map(|one| one.client)));
            if !holders.is_empty() {
                lines.push(Text("", language.with_label(&item, &holders)));
            } else if is_open {
                lines.push(Text(
                    "",
                    say!(language, "{item}: free", context = "a machine's lock table"),
                ));
            }
            let waiters = listed(resource.queue.iter().map(|one| one.client));
            if !waiters.is_empty() {
                lines.push(Text("busy", say!(language, "waiting: {waiters}")));
            }
        }
        if lines.is_empty() {
            lines.push(Text("", say!(language, "all free", context = "a machine's lock table")));
        }
        lines.push(entry);
        Some(lines)
    }

    /// Names the item whose price a cache line holds, or else the line.
    pub(super) fn item<'a>(&'a self, line: &'a str) -> &'a str {
        self.system.shop.stock.iter().find(|item| item.line == line).map_or(line, |item| &item.name)
    }

    /// Shows the states of the first cache lines. An open row adds their values and homes.
    pub(super) fn cache(&self, is_open: bool) -> Option<Vec<Line>> {
        let Self { language, system, node, .. } = *self;
        let cache = system.cache.caches.get(node.index())?;
        if !cache.up {
            return Some(self.lost_cache());
        }
        let (mut letters, mut names, mut lines) = (Vec::new(), Vec::new(), Vec::new());
        for line in &system.cache.lines {
            let copy = cache.copies.iter().find(|copy| copy.line == line.line);
            let (item, state) = (self.item(&line.name), copy.map_or("I", |copy| copy.state));
            let letter = state.get(..1).unwrap_or("I");
            let tone = state_tone(letter);
            let value = copy.and_then(|copy| copy.words.first()).filter(|_| letter != "I");
            let value = value.map(ToString::to_string).unwrap_or_default();
            letters.push((tone, format!("{letter} {value}").trim_end().to_owned()));
            names.push(("bare", item.to_owned()));
            lines.push(Line::Tiles(
                3,
                vec![("bare", item.to_owned()), (tone, letter.to_owned()), ("bare", value)],
            ));
        }
        if !is_open {
            return Some(tiles(3, &letters).take(1).chain(tiles(3, &names).take(1)).collect());
        }
        lines.extend(self.homed().map(|item| Text("", say!(language, "home of {item}"))));
        Some(lines)
    }

    /// Lists the items whose home is this machine.
    fn homed(&self) -> impl Iterator<Item = &str> {
        let home = Some(NodeName::Home(self.node.0 + 1));
        let lines = self.system.cache.lines.iter().filter(move |line| line.home == home);
        lines.map(|line| self.item(&line.name))
    }

    /// Shows what only this node had, and which cache lines wait for it.
    fn lost_cache(&self) -> Vec<Line> {
        let Self { language, system, name, .. } = *self;
        let losses = || system.cache.homes.iter().flat_map(|home| &home.losses);
        let lost = system.cache.lines.iter().filter(|line| {
            line.owner == Some(name)
                || losses().any(|loss| loss.node == name && loss.line == line.name)
        });
        let lost = lost.map(|line| self.item(&line.name));
        let mut lines: Vec<_> =
            lost.map(|item| Text("bad", say!(language, "{item}: lost?"))).collect();
        if lines.is_empty() {
            lines.push(Text("", say!(language, "no copies", context = "a machine's cache")));
        }
        lines.extend(self.homed().map(|item| Text("busy", say!(language, "{item} home ×"))));
        lines
    }

    /// Counts the broker's messages by state. An open row lists them, and the copies that it keeps.
    pub(super) fn queue(&self) -> Option<Vec<Line>> {
        let Self { language, system, node, name, .. } = *self;
        let queue = &system.queue;
        let broker = queue.brokers.get(node.index())?;
        let open = || {
            queue
                .messages
                .iter()
                .filter(|one| matches!(one.state, MessageState::Waiting | MessageState::Out))
        };
        let own = || open().filter(|one| one.owner == name);
        let kept = || open().filter(|one| one.owner != name && one.copies.contains(&name));
        let is_on_ring = queue.ring.shares.iter().any(|(member, _)| *member == name);
        let first = match own().count() {
            _ if !is_on_ring => say!(language, "off the ring"),
            0 => say!(language, "empty", context = "a machine's queue"),
            count => {
                plural!(language, count, "{count} message", "{count} messages")
            }
        };
        let workers = listed(own().flat_map(|one| one.holders.iter().copied()));
        let ring = listed(queue.ring.shares.iter().map(|(member, _)| *member));
        let second = match kept().count() {
            _ if !is_on_ring => {
                Text("good", say!(language, "now {ring}", context = "the machines on the ring"))
            }
            _ if !broker.up => Text("busy", say!(language, "still on ring")),
            _ if !workers.is_empty() => {
                Text("", say!(language, "with {workers}", context = "messages held by workers"))
            }
            0 => Text("", String::new()),
            count => Text("", plural!(language, count, "{count} copy", "{count} copies")),
        };
        let toned = own().map(|one| (if one.holders.is_empty() { "calm" } else { "busy" }, one));
        let all: Vec<_> = toned
            .chain(kept().map(|one| ("", one)))
            .map(|(tone, one)| (tone, order_in(queue, &one.name).to_owned()))
            .collect();
        Some([Text("", first), second].into_iter().chain(tiles(2, &all)).collect())
    }

    /// Shows the failed machines, and how many detectors agree. An open row has each opinion.
    pub(super) fn detectors(&self, is_open: bool) -> Option<Vec<Line>> {
        let language = self.language;
        let node = self.system.detectors.nodes.get(self.node.index())?;
        if !node.up {
            return Some(vec![Text("", say!(language, "silent"))]);
        }
        if is_open {
            return Some(opinions(&node.thinks));
        }
        let against = |thought: &ThoughtView| {
            thought.opinions.iter().filter(|one| one.opinion.is_bad()).count()
        };
        let doubted = || node.thinks.iter().filter(|thought| against(thought) > 0);
        let Some(least) = doubted().min_by_key(|thought| against(thought)) else {
            return Some(vec![Text("", say!(language, "all alive"))]);
        };
        let (who, bad, all) =
            (listed(doubted().map(|thought| thought.about)), against(least), least.opinions.len());
        let verdict = if 2 * bad > all {
            Text("bad", say!(language, "{who} failed"))
        } else {
            Text("busy", say!(language, "{who} failed?"))
        };
        Some(vec![
            verdict,
            Text("", say!(language, "{bad} of {all} agree", context = "failure detectors")),
        ])
    }
}

/// Returns the class of a cache state's letter.
pub(super) fn state_tone(letter: &str) -> &'static str {
    match letter {
        "M" => "st-m",
        "E" => "st-e",
        "S" => "st-s",
        _ => "",
    }
}

/// Lists the opinions on each other machine, by the three detectors that the ring can use.
fn opinions(thoughts: &[ThoughtView]) -> Vec<Line> {
    let mut lines = Vec::new();
    for (by, name) in
        [(Detector::Timeout, "timeout"), (Detector::Phi, "φ accrual"), (Detector::Swim, "SWIM")]
    {
        let tile = |thought: &ThoughtView| {
            let (tone, sign) = match thought.by(by)?.opinion {
                Opinion::Alive => ("", ""),
                Opinion::Suspect => ("busy", "?"),
                Opinion::Failed | Opinion::Forgotten => ("bad", "×"),
            };
            Some((tone, format!("{}{sign}", thought.about)))
        };
        let row: Vec<_> = thoughts.iter().filter_map(tile).collect();
        if let Ok(columns @ 1..) = u8::try_from(row.len()) {
            lines.extend([Text("minor", name.to_owned()), Line::Tiles(columns, row)]);
        }
    }
    lines
}
