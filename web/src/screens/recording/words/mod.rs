//! The texts of recordings: times, labels, and the headlines above the timeline.

mod findings;
mod items;

use std::cmp::Ordering;

use lockstep_core::recording::time::{Lack, Scale, date};
use lockstep_core::recording::{
    Begin, Ending, Excerpt, Finding, Gap, Lane, Leadership, Model, Period, Remark, Span, Summary,
    Verdict, english, wording,
};

use crate::shared::words::number::grouped;
use crate::shared::words::{Language, say, sentences, tr};

impl Language {
    /// Formats a time: `06:11:20.885`, `2.500 s` or `line 35`.
    pub(super) fn recorded_moment(self, scale: Scale, time_us: u64) -> String {
        wording::moment(self, scale, time_us)
    }

    pub(super) fn recorded_duration(self, length_us: u64) -> String {
        wording::duration(self, length_us)
    }

    /// Returns the title of the time axis.
    pub(super) fn axis_name(self, excerpt: &Excerpt) -> String {
        let day = date(excerpt.period.from_us);
        match excerpt.summary.scale {
            Scale::Dates if excerpt.summary.remarks.contains(&Remark::Lacks(Lack::Year)) => {
                say!(self, "Times as logged")
            }
            Scale::Dates => self.with_clause(&day, "UTC"),
            Scale::Seconds => say!(self, "Seconds"),
            Scale::Lines => say!(self, "Lines of the file, which has no times"),
            Scale::Events => say!(self, "Events of the file, which has no times"),
        }
    }

    /// Returns the note below a lane's name, if it needs one.
    pub(super) fn lane_note(self, lane: &Lane) -> Option<String> {
        if !lane.has_log {
            return Some(say!(self, "no log"));
        }
        let (sign, by_us) = match lane.shift_us {
            0 if lane.delay_us == 0 => return None,
            0 => ("≤ +", lane.delay_us),
            shift_us => (if shift_us < 0 { "−" } else { "+" }, shift_us.unsigned_abs()),
        };
        let by = self.recorded_duration(by_us);
        // Translators: the shift of a node's clock, such as "clock +3 ms".
        Some(say!(self, "clock {sign}{by}"))
    }

    /// Labels a span that no line of its node confirms.
    pub(super) fn doubt(self, span: &Span) -> Option<&'static str> {
        match (span.is_inferred, span.is_presumed) {
            (true, _) => Some(tr!(self, "inferred")),
            (false, true) => Some(tr!(self, "presumed")),
            (false, false) => None,
        }
    }

    pub(super) fn gap_length(self, gap: Gap) -> String {
        let length = self.recorded_duration(gap.period.length_us());
        if gap.is_minimum { say!(self, "at least {length}") } else { length }
    }

    pub(super) fn gap_label(self, gap: Gap) -> String {
        let length = self.recorded_duration(gap.period.length_us());
        let sign = if gap.is_minimum { "≥ " } else { "" };
        // Translators: the sign is "≥ " or empty.
        say!(self, "no known leader, {sign}{length}")
    }

    pub(super) fn failure_label(self, finding: &Finding) -> String {
        match finding {
            Finding::TwoLeaders { term, .. } => {
                say!(self, "two leaders in term {term}")
            }
            Finding::TwoVotes { term, .. } => {
                say!(self, "two votes in term {term}")
            }
            Finding::LogsDiffer { .. } => say!(self, "logs differ"),
            Finding::History { .. } => say!(self, "contradiction"),
        }
    }

    /// Names a leader with its term, and says if it is inferred or only reported.
    pub(super) fn leader_name(self, summary: &Summary, leader: &Leadership) -> String {
        let name = summary.name(leader.node);
        match (leader.term, english::begin(leader).map(|it| self.translate_marked(it))) {
            // Translators: the doubt is a remark such as "inferred".
            (Some(term), Some(doubt)) => {
                say!(self, "{name} (term {term}, {doubt})")
            }
            (Some(term), None) => say!(self, "{name} (term {term})"),
            (None, Some(doubt)) => say!(self, "{name} ({doubt})"),
            (None, None) => name.to_owned(),
        }
    }

    /// Describes the excerpt's first change of leader, followed by its cause `why`. Returns `None`
    /// if no leader is logged.
    pub(super) fn leaders_headline(self, excerpt: &Excerpt, why: Option<&str>) -> Option<String> {
        let (summary, is_whole) = (&excerpt.summary, excerpt.hours.is_empty());
        let explained = |change: String| sentences([change.as_str(), why.unwrap_or_default()]);
        let at = |time_us| self.recorded_moment(summary.scale, time_us);
        let (first, next) = (summary.leaders.first()?, summary.leaders.get(1));
        let (one, from, to) =
            (self.leader_name(summary, first), at(first.period.from_us), at(first.period.to_us));
        let Some(next) = next else {
            return Some(explained(match (first.begin, first.ending) {
                // Other hours may have other leaders.
                (_, Ending::NotLogged) if !is_whole => {
                    say!(self, "{one} is the only known leader in the time shown.")
                }
                _ if !is_whole => {
                    say!(self, "{one} led until {to}.")
                }
                (Begin::Earlier, Ending::NotLogged) => {
                    say!(self, "{one} is the only leader that the logs tell of.")
                }
                (_, Ending::NotLogged) => {
                    say!(self, "{one} leads from {from}. No line tells of a change.")
                }
                _ => say!(self, "{one} led until {to}. No later leader is logged."),
            }));
        };
        let (other, elected) = (self.leader_name(summary, next), at(next.period.from_us));
        let between = Period::new(first.period.to_us, next.period.from_us);
        let gap = summary.gaps.iter().find(|gap| gap.period == between);
        let apart = self
            .gap_length(Gap { period: between, is_minimum: gap.is_some_and(|gap| gap.is_minimum) });
        let change = match first.period.to_us.cmp(&next.period.from_us) {
            Ordering::Less => say!(
                self,
                "{one} led until {to}. No leader is known for {apart}; then {other} leads from \
                 {elected}.",
            ),
            Ordering::Equal => say!(self, "{other} took over from {one} at {elected}."),
            Ordering::Greater => say!(
                self,
                "{other} leads from {elected}, while {one} takes itself for the leader for \
                 another {apart}.",
            ),
        };
        let change = explained(change);
        let more = summary.leaders.len() - 2;
        let longest = summary.gaps.iter().max_by_key(|gap| gap.period.length_us());
        let longest = longest.map(|gap| self.gap_length(*gap));
        if more == 0 {
            return Some(change);
        }
        let later = say!(self, "Later changes: {more}.");
        let longest =
            longest.map(|longest| say!(self, "Longest time without a known leader: {longest}."));
        Some(sentences([change, later].into_iter().chain(longest)))
    }

    /// Describes the verdict on the history. Returns `None` if there is no history, or if it has
    /// failed.
    pub(super) fn history_headline(self, summary: &Summary) -> Option<String> {
        let report = summary.checks.last()?;
        Some(match (&report.verdict, summary.model) {
            (Verdict::Fails(_) | Verdict::NoEvidence, _) => return None,
            (Verdict::Holds, Some(Model::Coherence)) => {
                say!(self, "The history is coherent.")
            }
            (Verdict::Holds, Some(Model::TotalQueue)) => {
                say!(self, "Every acknowledged element came out of the queue.")
            }
            (Verdict::Holds, _) => {
                say!(self, "The history is linearizable.")
            }
            (verdict, _) => wording::verdict(self, summary, report.check, verdict),
        })
    }

    /// Describes a recording without a leader or a history.
    pub(super) fn plain_headline(self, excerpt: &Excerpt) -> String {
        let [events, messages] =
            [excerpt.events.len(), excerpt.messages.len()].map(|it| grouped(it as u64));
        say!(self, "No line here tells of a leader. Events: {events}. Messages: {messages}.")
    }
}
