//! A machine: its cards, its Raft server, and the heartbeats that it hears.

use lockstep_core::lab::view::{RoleView, ServerView};
use lockstep_core::labs::detectors::protocol::opinion::Opinion;
use lockstep_core::labs::detectors::view::ThoughtView;
use yew::prelude::*;

use crate::labs::figure::{Outage, rounded};
use crate::labs::system::plan::Machine;
use crate::labs::system::view::picture::{Picture, disc, text};
use crate::player::stage::message::translate;
use crate::player::stage::server::role_word;
use crate::shared::geometry::{Area, Point};
use crate::shared::words::number::{fraction, real, tenths};
use crate::shared::words::say;

/// The number of heartbeat intervals that a line of pulses spans.
const BEATS: u64 = 5;

impl Picture<'_> {
    /// Draws the machine with this index. `how` is its condition.
    pub(super) fn machine(&self, index: usize, how: &str) -> Html {
        let (place, server) = (&self.plan.machines[index], &self.view.servers[index]);
        let middle = self.plan.split(place.front.centre()).1;
        let [from, to] = [place.front, place.back].map(|card| self.plan.split(card.centre()).0);
        let [from, to] = [from, to].map(|along| self.plan.point(along, middle));
        let bridge =
            format!("M{} {}L{} {}", tenths(from.x), tenths(from.y), tenths(to.x), tenths(to.y));
        let cards = |class| [place.front, place.back].map(|card| rounded(class, card, 11.0));
        html! {
            <>
                // In columns, the store stands between the cards.
                if !self.is_upright() {
                    <path class="bridge" d={bridge} />
                }
                { for cards("body") }
                if !server.up {
                    { for cards("hatched") }
                }
                { ring(server, place.ring, self.view.time_us) }
                <g>{ self.role(server, place, how) }</g>
                <g class="pulses">{ for self.pulses(index, place.pulses) }</g>
                { self.log(server, place.log) }
                { self.locks(index, place.locks) }
                { self.tags(index, place.tags) }
                { self.queue(index, place.queue) }
            </>
        }
    }

    fn role(&self, server: &ServerView, place: &Machine, how: &str) -> Html {
        let (language, term) = (self.language, server.current_term);
        let (tone, role) = match (how, server.role) {
            ("down" | "paused", _) => ("bad", language.outage(how).to_owned()),
            (_, RoleView::Leader) => ("good", role_word(language, self.view, server)),
            (_, RoleView::Follower) => ("calm", role_word(language, self.view, server)),
            _ => ("busy", role_word(language, self.view, server)),
        };
        let (tone_after, term) = match how {
            "down" => ("", String::new()),
            "cut off" => ("bad", language.outage(how).to_owned()),
            _ => ("minor", say!(language, "term {term}")),
        };
        let (at, class) =
            (Point::new(place.role.left, place.role.top), format!("is-bold at-start {tone}"));
        if !self.is_upright() {
            let term = if term.is_empty() { term } else { format!(" · {term}") };
            return self.two_tones(&class, at, (&role, tone_after, &term), place.role.width);
        }
        let beside = Point::new(at.x + place.ring.width + 4.0, place.ring.centre().y + 4.0);
        let room = place.role.width - place.ring.width - 2.0;
        html! {
            <>
                { self.text(&class, at, &role, place.role.width) }
                if room > 34.0 {
                    { self.text(&format!("at-start {tone_after}"), beside, &term, room) }
                }
            </>
        }
    }

    /// Draws a line of pulses for each other machine. Where they do not all fit, it draws only
    /// the silent ones.
    fn pulses(&self, index: usize, area: Area) -> Vec<Html> {
        let node = &self.system.detectors.nodes[index];
        let beat_us = self.system.detectors.features.beat_us;
        let lines = if area.height > 24.0 { 2 } else { 1 };
        let is_silent = |thought: &ThoughtView| 2 * thought.silent_us > 3 * beat_us;
        let has_room = node.thinks.len() <= lines && area.width > 60.0;
        let listed =
            node.thinks.iter().filter(|it| area.width > 0.0 && (has_room || is_silent(it)));
        let height = area.height / real(lines as u64);
        let line = |(nth, thought): (u8, &ThoughtView)| {
            let y = area.top + height * (f64::from(nth) + 0.5);
            let opinions = || thought.opinions.iter();
            let failed =
                opinions().filter(|it| it.opinion.is_bad() && it.opinion != Opinion::Suspect);
            let (failed, all) = (failed.count(), opinions().count());
            let tone = if failed > 0 {
                "bad"
            } else if is_silent(thought) {
                "busy"
            } else {
                "minor"
            };
            let has_count = 2 * failed > all && area.width > 76.0;
            let length = (area.width - 2.0).min(100.0) - 20.0;
            let right = area.left + 20.0 + length
                - if has_count {
                    30.0
                } else if failed > 0 {
                    4.0
                } else {
                    0.0
                };
            let (left, span_us) = (area.left + 20.0, BEATS * beat_us);
            let mut path = format!("M{} {}", tenths(left), tenths(y));
            for beat in &thought.trace {
                let age = fraction(0, span_us, node.now_us.saturating_sub(beat.came_us));
                let x = right - length * age - 7.0;
                if x > left {
                    path += &format!("H{}l2-5.5 3 10 2-4.5", tenths(x));
                }
            }
            path += &format!("H{}", tenths(right));
            if failed > 0 {
                path += "m-3-3.5l7 7m0-7l-7 7";
            }
            let (name, after) = (thought.about.to_string(), Point::new(right + 8.0, y + 4.3));
            html! {
                <g class={tone}>
                    { self.text("at-start", Point::new(area.left, y + 4.3), &name, 18.0) }
                    <path class={classes!("pulse", (failed > 0).then_some("is-failed"))} d={path} />
                    if has_count {
                        { self.text("at-start", after, &format!("{failed}/{all}"), 24.0) }
                    }
                </g>
            }
        };
        (0..).zip(listed.take(lines)).map(line).collect()
    }
}

/// Draws a server's disc. The ring round it is the time left on its election timer.
fn ring(server: &ServerView, area: Area, now_us: u64) -> Html {
    let (radius, origin) = (area.width / 2.0 - 1.5, Point::new(0.0, 0.0));
    let state = match server.role {
        _ if !server.up => "down",
        _ if server.paused => "paused",
        RoleView::Leader => "leader",
        RoleView::Follower => "follower",
        _ => "candidate",
    };
    let timer = server.election.filter(|_| server.up && server.role != RoleView::Leader);
    let left = timer.map_or(0.0, |timer| 1.0 - fraction(timer.set_us, timer.due_us, now_us));
    let class = if radius > 18.0 { "is-large" } else { "is-bold" };
    html! {
        <g class={classes!("raft-ring", state)} transform={translate(area.centre())}>
            { disc("ring-track", origin, radius) }
            { disc("ring-face", origin, radius - 3.5) }
            <circle
                class="ring-timer"
                r={tenths(radius)}
                transform="rotate(-90)"
                pathLength="100"
                stroke-dasharray={format!("{} 100", tenths(100.0 * left))}
            />
            { text(class, Point::new(0.0, 5.0), (&server.name.to_string(), "", ""), area.width) }
            if server.up && server.paused {
                { Outage::Paused.badge(Point::new(0.8 * radius, 0.8 * radius), 7.0) }
            }
        </g>
    }
}
