//! A machine: its cards, its Raft server, and the heartbeats that it hears.

use lockstep_core::lab::view::{RoleView, ServerView};
use lockstep_core::labs::detectors::protocol::opinion::MemberState;
use lockstep_core::labs::detectors::view::ThoughtView;
use lockstep_core::scenario::show::Element;

use crate::labs::system::plan::Shape;
use crate::labs::system::view::picture::Picture;
use crate::labs::system::view::texts::{LARGE, two_tones};
use crate::player::stage::server::{role_word, state};
use crate::shared::geometry::{Area, Lane, Point};
use crate::shared::picture::{
    Font, Item, Role, disc, group, line, list, paragraph, path, rect, text,
};
use crate::shared::words::number::{fraction, real, tenths};
use crate::shared::words::{say, tr};

/// The number of heartbeat intervals that a line of pulses spans.
const BEATS: u64 = 5;

impl Picture<'_> {
    /// Draws the parts of the machine with this index. `how` is its condition. Only its name and
    /// role are spoken: the picture as text has its layers.
    pub(super) fn machine(&self, index: usize, how: &str) -> Vec<Item> {
        let (place, server) = (&self.plan.machines[index], &self.view.servers[index]);
        let [from, to] =
            [place.front.right(), place.back.left].map(|x| Point::new(x, place.front.centre().y));
        vec![
            // In columns, the store stands between the cards.
            (!self.is_upright()).then(|| line("bridge", Lane::straight(from, to))).into(),
            rect("body", place.back, 8.0),
            self.ring(server, place.ring),
            (place.role.width > 0.0).then(|| self.role(server, place.role, how)).into(),
            self.part(Element::Heartbeats, || self.pulses(index, place.pulses).class("pulses")),
            self.part(Element::Logs, || self.log(server, place.log)),
            self.locks(index, place.locks).unspoken(),
            self.tags(index, place.tags).unspoken(),
            self.queue(index, place.queue).unspoken(),
        ]
    }

    /// Draws a part for the eye alone, unless the picture leaves it out.
    fn part(&self, part: Element, draw: impl FnOnce() -> Item) -> Item {
        self.shown.run.draws(part).then(|| draw().unspoken()).into()
    }

    /// Tells whether another machine leads in a later term.
    fn is_replaced(&self, server: &ServerView) -> bool {
        let mut leaders =
            self.view.servers.iter().filter(|it| it.up && it.role == RoleView::Leader);
        leaders.any(|other| other.current_term > server.current_term)
    }

    fn role(&self, server: &ServerView, area: Area, how: &str) -> Item {
        let (language, term) = (self.language, server.current_term);
        let (full, plain) =
            (role_word(language, self.view, server), language.lane_state(state(server)));
        let (tone, [role, short]) = match (how, server.role) {
            ("down" | "paused", _) => ("state", [language.node_condition(how); 2]),
            (_, RoleView::Leader) if self.is_replaced(server) => {
                ("good", [language.stale_leader(), tr!(language, "stale")])
            }
            (_, RoleView::Leader) => ("good", [full.as_str(), plain]),
            _ if !self.shown.run.draws(Element::Followers) => ("", [""; 2]),
            (_, RoleView::Follower) => ("calm", [full.as_str(), plain]),
            _ => ("busy", [full.as_str(), tr!(language, "candidate")]),
        };
        let (tone_after, term) = match how {
            "down" => ("", String::new()),
            "cut off" => ("bad", language.node_condition(how).to_owned()),
            _ if !self.shown.run.draws(Element::Terms) => ("", String::new()),
            _ => ("minor", say!(language, "term {term}")),
        };
        if area.height <= 0.0 {
            // The disc shows the role too, but not the fault.
            let least = if how == "cut off" { ["", term.as_str()] } else { [short, ""] };
            let forms = [[role, &term], [short, &term], least];
            return two_tones([tone, tone_after], area, Font::BOLD, &forms);
        }
        list([
            self.text(tone, area, Font::BOLD.start(), &[role, short]),
            self.text(tone_after, area.shifted(0.0, area.height), Font::PLAIN.start(), &[&term]),
        ])
    }

    /// Draws a line of pulses for each other machine. Where they do not all fit, it draws only
    /// the silent ones. Once most detectors declare the only silent one failed, it says so instead.
    fn pulses(&self, index: usize, area: Area) -> Item {
        let watcher = &self.system.detectors.nodes[index];
        let beat_us = self.system.detectors.features.beat_us;
        let lines = if area.height > 24.0 { 2 } else { 1 };
        let is_silent = |thought: &ThoughtView| 2 * thought.silent_us > 3 * beat_us;
        let silent: Vec<_> = watcher.thinks.iter().filter(|it| is_silent(it)).collect();
        if let [only] = silent[..]
            && 2 * failures(only) > only.opinions.len()
            && area.width > 80.0
        {
            let (node, failed, all) = (only.about, failures(only), only.opinions.len());
            // Translators: Two lines of 13 letters.
            let long = say!(self.language, "{node} failed, say {failed}/{all} detectors");
            let short = self.language.with_label(&node, tr!(self.language, "failed"));
            let area = area.inset(0.0, if lines > 1 { -2.0 } else { 0.0 });
            return list([paragraph("", area, Font::PLAIN.start(), &[&long, &short]).class("bad")]);
        }
        let has_room = watcher.thinks.len() <= lines && area.width > 60.0;
        let listed =
            watcher.thinks.iter().filter(|it| area.width > 0.0 && (has_room || is_silent(it)));
        let height = area.height / real(lines as u64);
        let line = |(nth, thought): (u8, &ThoughtView)| {
            let y = area.top + height * (f64::from(nth) + 0.5);
            let (tone, cross) = match failures(thought) {
                0 => (if is_silent(thought) { "busy" } else { "minor" }, ""),
                _ => ("bad", "m-6-3.5l7 7m0-7l-7 7"),
            };
            let (left, length) = (area.left + 20.0, (area.width - 2.0).min(100.0) - 20.0);
            let mut data = format!("M{} {}", tenths(left), tenths(y));
            for beat in &thought.trace {
                let age = fraction(0, BEATS * beat_us, watcher.now_us.saturating_sub(beat.came_us));
                let x = left + length * (1.0 - age) - 7.0;
                if x > left {
                    data += &format!("H{}l2-5.5 3 10 2-4.5", tenths(x));
                }
            }
            data += &format!("H{}{cross}", tenths(left + length));
            let name = thought.about.to_string();
            let name = text("", Point::new(area.left, y), Font::PLAIN.start(), &name);
            group(tone, [name, path("pulse", data)])
        };
        list((0..).zip(listed.take(lines)).map(line))
    }

    /// Draws a server's disc. The ring round it is the time left on its election timer.
    fn ring(&self, server: &ServerView, area: Area) -> Item {
        let (radius, now_us) = (area.width / 2.0 - 1.5, self.view.time_us);
        let state = match server.role {
            _ if !server.up => "down",
            _ if server.paused => "paused",
            RoleView::Leader if self.is_replaced(server) => "is-replaced",
            RoleView::Leader => "leader",
            RoleView::Follower => "follower",
            _ => "candidate",
        };
        let timer = server.election.filter(|_| server.up && server.role != RoleView::Leader);
        let has_timer = self.shown.run.draws(Element::Timers);
        let timer = timer.filter(|_| has_timer);
        let left = timer.map_or(0.0, |timer| 1.0 - fraction(timer.set_us, timer.due_us, now_us));
        let font = match self.plan.shape {
            Shape::Miniature => LARGE.sized(19.0),
            _ if radius > 18.0 => LARGE,
            _ => Font::BOLD,
        };
        let parts = [
            disc("ring-track", Point::ORIGIN, radius).role(Role::Sign),
            disc("ring-face", Point::ORIGIN, if has_timer { radius - 3.0 } else { radius + 1.5 }),
            disc("ring-timer", Point::ORIGIN, radius)
                .with("transform", "rotate(-90)")
                .with("pathLength", "100")
                .with("stroke-dasharray", format!("{} 100", tenths(100.0 * left))),
            text("", Point::ORIGIN, font, &server.name.to_string()),
        ];
        group("raft-ring", parts).class(state).at(area.centre())
    }
}

/// Counts the detectors that have declared a machine failed.
fn failures(thought: &ThoughtView) -> usize {
    let opinions = thought.opinions.iter();
    opinions.filter(|it| it.opinion.is_bad() && it.opinion != MemberState::Suspect).count()
}
