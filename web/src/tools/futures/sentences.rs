//! The sentences that describe the results of sampling futures.
//!
//! The futures come from this model, with its delays and losses. A sentence therefore only counts
//! them, and never claims a cause, a probability or a proof. It gives the count that the curve
//! shows, and never that of the other futures.

use lockstep_core::analysis::condition::Occasion;
use lockstep_core::analysis::futures::{Chance, Decider, Decision, Found, Kind, Outcome, Share};
use lockstep_core::lab::query::NOBODY;
use lockstep_core::lab::view::message_fields;
use lockstep_core::lab::{Choice, Event, EventKind, Names, Session};
use lockstep_core::labs::raft::electable::Support;

use crate::player::stage::drawn::shortened;
use crate::shared::run::Run;
use crate::shared::words::number::grouped;
use crate::shared::words::{Language, plural, say, sentences, text, tr};
use crate::shared::worker::futures::{Course, Finding, Question, Shape};
use crate::tools::futures::shares::{candidates, support};
use crate::tools::futures::words::CHOOSE_AN_ANSWER;
use crate::tools::futures::{Asked, Progress};

/// A guess is right if it misses by at most 1/`NEAR` of the run's time up to the question.
const NEAR: u64 = 25;
/// The maximum length of a quoted command, in characters.
const LONGEST_COMMAND: usize = 24;

impl Language {
    /// Describes an outcome as a clause, without a full stop.
    pub(crate) fn goal(self, session: &Session, outcome: &Outcome) -> String {
        let goal = self.condition(session.config().lab(), session.names(), &outcome.condition());
        match outcome.is_fact_at_any_time() {
            // Translators: {goal} is a clause such as "n3 leads".
            true => say!(self, "{goal}, at any time"),
            false => goal,
        }
    }

    /// Describes what the futures are counted for.
    pub(crate) fn counted(self, session: &Session, asked: &Asked) -> String {
        let goal = asked.outcome.as_ref().map(|it| self.goal(session, it)).unwrap_or_default();
        let [at, end] = [asked.at, asked.run.end()].map(|moment| self.brief(moment.time_us));
        match &asked.question {
            Question::CanHappen { query, .. } => {
                let question = self.question(session.config().lab(), query);
                say!(self, "{question} We run it again from {at} s, and look at {end} s.")
            }
            Question::GoWrong { .. } => {
                say!(self, "Failure to search for, from {at} s: {goal}")
            }
            Question::FromWhen { .. } => match asked.course().map(|it| (it.kind, it.in_the_run)) {
                None => say!(self, "We count the futures with this end: {goal}"),
                Some((Kind::Luck, true)) => say!(self, "Futures that end like this run: {goal}"),
                Some((Kind::Luck, false)) => say!(self, "Futures that end differently: {goal}"),
                Some((Kind::Faults, true)) => {
                    say!(self, "Futures with random faults that end like this run: {goal}")
                }
                Some((Kind::Faults, false)) => {
                    say!(self, "Futures with random faults that end differently: {goal}")
                }
            },
        }
    }

    /// Describes the result so far, or why there is none.
    pub(crate) fn finding_of_futures(self, session: &Session, asked: &Asked) -> String {
        let known = match &asked.finding {
            Some(Finding::Curve(course)) => self.curve(session.names(), course, &asked.events),
            Some(Finding::Tally(..)) => Some(self.translate(CHOOSE_AN_ANSWER).to_owned()),
            Some(Finding::Search(tried, found)) => Some(self.feared(*tried, found.as_ref())),
            None => None,
        };
        let word = match (asked.progress, known) {
            (Progress::Failed, _) => text!("The futures of this run could not be played."),
            (_, Some(known)) => return known,
            (Progress::Over, None) => text!("Stopped before there was an answer."),
            (Progress::Counting(_), None) => text!("Playing futures…"),
        };
        self.translate(word).to_owned()
    }

    fn feared(self, tried: u64, found: Option<&Found>) -> String {
        let (count, tried) = (tried, grouped(tried));
        match found.map(|found| (self.brief(found.future.end.time_us), found.needed.is_empty())) {
            None => plural!(
                self,
                count,
                "Not found in {tried} future with these faults.",
                "Not found in {tried} futures with these faults.",
            ),
            Some((time, true)) => {
                say!(self, "No fault is needed: it happens in your own run by {time} s.")
            }
            Some((time, false)) => {
                say!(self, "It can happen by {time} s (future no. {tried}). Steps to reproduce:")
            }
        }
    }

    fn curve(self, names: Names, course: &Course, events: &[Event]) -> Option<String> {
        let (_, first) = course.points.first()?;
        let (all, first) = (first.of, self.futures_ending(course, *first));
        let said = match (&course.shape, course.kind) {
            (Shape::Unknown, _) => return None,
            (Shape::Jump(decision), _) => match decision.decider {
                Some(decider) => self.hung_on(names, course, decision, decider, events),
                None => self.tipped(names, course, decision, events),
            },
            (Shape::Flat, Kind::Luck) => say!(
                self,
                "Luck played no part: from every moment, all {all} futures end like this run.",
            ),
            (Shape::Flat, Kind::Faults) => say!(
                self,
                "Random faults change nothing: from every moment, all {all} futures end the same.",
            ),
            // Translators: {first} is a clause such as "81 of 100 futures end like this run".
            (Shape::Gradual, _) => {
                say!(self, "No single moment decided it. We ran it again from the start: {first}.")
            }
        };
        Some(match course.is_beyond_luck {
            true => say!(self, "Luck alone changes nothing, so we added random faults. {said}"),
            false => said,
        })
    }

    /// Says how the futures of a share end, compared with the run.
    fn futures_ending(self, course: &Course, share: Share) -> String {
        let share = self.share(share);
        match course.in_the_run {
            // Translators: {share} is a phrase such as "81 of 100".
            true => say!(self, "{share} futures end like this run"),
            false => say!(self, "{share} futures end differently"),
        }
    }

    /// Describes a jump that no single random draw explains, by the event of its step.
    fn tipped(self, names: Names, course: &Course, jump: &Decision, events: &[Event]) -> String {
        let time = self.seconds(jump.time_us);
        let what = events.iter().find_map(|event| self.event(names, event));
        let what = what.filter(|_| jump.step > 0);
        let what = what.unwrap_or_else(|| say!(self, "The nodes start."));
        let moment = match jump.is_certain {
            // Translators: {what} is a sentence.
            true => say!(self, "It was settled at {time} s: {what}"),
            false => say!(self, "The turning point is at {time} s: {what}"),
        };
        let (before, after) = (self.futures_ending(course, jump.before), self.share(jump.after));
        // Translators: {before} is a clause, and {after} a phrase such as "81 of 100".
        let counts = say!(
            self,
            "We ran it again from just before that: {before}. From just after it: {after}."
        );
        sentences([moment, counts])
    }

    /// Describes the random draw that decided the outcome, and the value that would have changed
    /// it.
    fn hung_on(
        self,
        names: Names,
        course: &Course,
        jump: &Decision,
        decider: Decider,
        events: &[Event],
    ) -> String {
        let (what, time) = (self.chance(names, decider.chance, events), self.seconds(jump.time_us));
        let drawn = match (decider.chance, decider.own_us.map(|time_us| precise(self, time_us))) {
            // Translators: {what} is a phrase such as "n1's message to n2".
            (_, None) => say!(self, "{what} was sent at {time} s and lost."),
            (Chance::Message(_), Some(length)) => {
                say!(self, "{what} was sent at {time} s and took {length}.")
            }
            // Translators: {what} is a phrase such as "n1's election timer".
            (Chance::Timer(..), Some(length)) => {
                say!(self, "{what} was set to {length} at {time} s.")
            }
        };
        let other = decider.other_side().ending(!course.in_the_run);
        let is_clear =
            other.is_nearly_all() && jump.after.ending(course.in_the_run).is_nearly_all();
        let besides = if is_clear { "" } else { tr!(self, "Other random events mattered too.") };
        let ending = self.futures_ending(course, decider.other_side());
        let limit = decider.limit_us.map(|time_us| precise(self, time_us));
        let otherwise = match (limit, decider.was_shorter()) {
            // Translators: {ending} is a clause such as "81 of 100 futures end like this run".
            (Some(limit), true) => say!(self, "We ran it again with over {limit}: {ending}."),
            (Some(limit), false) => say!(self, "We ran it again with under {limit}: {ending}."),
            (None, true) => say!(self, "We ran it again and lost that message: {ending}."),
            (None, false) => say!(self, "We ran it again and let it arrive: {ending}."),
        };
        sentences([&drawn, &otherwise, besides])
    }

    /// Names a message or a timer, as the subject of a sentence.
    fn chance(self, names: Names, chance: Chance, events: &[Event]) -> String {
        let wanted = match chance {
            Chance::Message(id) => id,
            Chance::Timer(node, _) if names.has_named_timers => {
                let node = names.name(node);
                return say!(self, "A timer of {node}");
            }
            Chance::Timer(node, timer) => {
                let (node, timer) = (names.name(node), self.timer(timer));
                return say!(self, "{node}'s {timer}");
            }
        };
        let [from, to] = [wanted.from, wanted.to].map(|node| names.name(node));
        let says = events.iter().find_map(|event| match &event.what {
            EventKind::Sent { id, message, .. } if *id == wanted => {
                let asks = message_fields(message, names).into_iter().find(|it| it.0 == "command");
                let asks = asks.map(|(_, command)| shortened(&command, LONGEST_COMMAND));
                Some(asks.unwrap_or_else(|| self.kind_of(message).to_owned()))
            }
            _ => None,
        });
        let says = says.map(|says| self.with_aside("", &says)).unwrap_or_default();
        // Translators: {says} is empty, or a space and the content in brackets.
        say!(self, "{from}'s message to {to}{says}")
    }

    /// Describes the alternative to a draw, such as "If it is lost".
    fn other_side(self, decider: Decider) -> String {
        match (decider.limit_us.map(|time_us| precise(self, time_us)), decider.was_shorter()) {
            (Some(limit), true) => say!(self, "If over {limit}"),
            (Some(limit), false) => say!(self, "If under {limit}"),
            (None, true) => say!(self, "If it is lost"),
            (None, false) => say!(self, "If it arrives"),
        }
    }

    /// Returns the labels for the two ends of a forked curve: this run's, then the other outcome's.
    pub(crate) fn ends(self, jump: &Decision) -> [String; 2] {
        let (own, (had, other)) = match jump.decider {
            Some(it) => (tr!(self, "As in this run"), (self.other_side(it), it.other_side())),
            None => (tr!(self, "After it"), (say!(self, "Before it"), jump.before)),
        };
        [self.with_label(own, &self.share(jump.after)), self.with_label(&had, &self.share(other))]
    }

    /// Returns the label of the deciding moment.
    pub(crate) fn decided_by(self, names: Names, asked: &Asked) -> String {
        match asked.decision().and_then(|jump| jump.decider).map(|it| it.chance) {
            Some(Chance::Message(id)) => {
                let [from, to] = [id.from, id.to].map(|node| names.name(node));
                say!(self, "decided: {from} → {to}")
            }
            Some(Chance::Timer(node, _)) => {
                let node = names.name(node);
                say!(self, "decided: timer {node}")
            }
            None => {
                say!(self, "decided", context = "the moment that decided the outcome")
            }
        }
    }

    /// Describes the shares before and after a jump, with their confidence intervals.
    pub(crate) fn sureness(self, jump: &Decision) -> String {
        let [before, after] = [jump.before, jump.after].map(|share| {
            let (low, high) = share.limits();
            self.with_aside(&self.share(share), &format!("{}–{} %", low / 10, high.div_ceil(10)))
        });
        let step = grouped(jump.step);
        say!(
            self,
            "At step {step} the curve jumps from {before} to {after}. The brackets and the pale \
             band show 95 % confidence intervals.",
        )
    }

    /// Describes how far the reader's guess is from the deciding time.
    pub(crate) fn tapped(self, asked: &Asked) -> Option<String> {
        let (tapped_us, decided_us) = (asked.tapped_us?, asked.decision()?.time_us);
        let off_us = tapped_us.abs_diff(decided_us);
        let by = self.duration(off_us);
        Some(if off_us * NEAR <= asked.at.time_us {
            say!(self, "✓ Right.")
        } else if tapped_us > decided_us {
            // Translators: {by} is a duration.
            say!(self, "{by} earlier than you thought.")
        } else {
            say!(self, "{by} later than you thought.")
        })
    }

    /// Lists the possible answers, the reader's mistakes, and the votes of servers that never lead.
    pub(crate) fn marked(self, asked: &Asked, run: &Run) -> Option<String> {
        let tally = asked.tally()?;
        let list = |answers: Vec<&String>| {
            let told: Vec<String> = answers.iter().map(|answer| self.told_answer(answer)).collect();
            (!told.is_empty()).then(|| self.listed(&told))
        };
        let answers = tally.answers.iter().map(|one| &one.answer);
        let (all, count) = (list(answers.collect())?, tally.futures());
        let is_election =
            asked.query() == Some("leader") && tally.answers.iter().all(|it| it.answer != NOBODY);
        let mut said = vec![
            plural!(self, count, "We ran it again {count} time.", "We ran it again {count} times."),
            match is_election {
                true => say!(self, "Only {all} ever won."),
                false => say!(self, "The answers that came up: {all}."),
            },
        ];
        let votes = |(node, name)| Some((name, support(asked, run, node)?));
        let unelected: Vec<_> = candidates(asked, run).into_iter().filter_map(votes).collect();
        if !asked.marked.is_empty() {
            let missed =
                tally.answers.iter().filter(|one| !asked.marked.iter().any(|it| one.names(it)));
            let can_be = |name: &&String| {
                tally.share(name).hits > 0
                    || unelected.iter().any(|(other, votes)| other == *name && votes.is_enough)
            };
            let wrong = list(asked.marked.iter().filter(|name| !can_be(name)).collect());
            let missed = list(missed.map(|one| &one.answer).collect());
            if wrong.is_none() && missed.is_none() {
                said.insert(0, say!(self, "✓ Right."));
            }
            said.extend(missed.map(|it| say!(self, "You missed {it}.")));
            said.extend(wrong.map(|it| say!(self, "You were wrong about {it}.")));
        }
        said.extend(unelected.iter().map(|(name, votes)| self.support(name, *votes)));
        Some(sentences(said))
    }

    /// Describes how many votes a server's log allows, for a server that leads in no future.
    pub(crate) fn support(
        self,
        name: &str,
        Support { votes, voters, is_enough }: Support,
    ) -> String {
        match is_enough {
            true => say!(self, "{name} could also win with its log."),
            false => say!(self, "{name}'s log gets at most {votes} of {voters} votes."),
        }
    }

    /// Describes how the opened future differs from the run and, if it `is_over`, how it ended.
    pub(crate) fn in_future(self, session: &Session, asked: &Asked, is_over: bool) -> String {
        let (lab, names) = (session.config().lab(), session.names());
        let time = self.seconds(asked.shown.as_ref().map_or(0, |future| future.at.time_us));
        let differs = match asked.decision().and_then(|jump| jump.decider) {
            Some(decider) => {
                let what = self.chance(names, decider.chance, &asked.events);
                let limit = decider.limit_us.map(|time_us| precise(self, time_us));
                match (limit, decider.was_shorter()) {
                    // Translators: {what} is a phrase such as "n1's message to n2".
                    (Some(limit), true) => say!(self, "This time {what} takes over {limit}."),
                    (Some(limit), false) => say!(self, "This time {what} takes under {limit}."),
                    (None, true) => {
                        say!(self, "This time {what} is lost.")
                    }
                    (None, false) => {
                        say!(self, "This time {what} arrives.")
                    }
                }
            }
            None if let Some(choice) = left_out(session, asked) => {
                let what = self.choice(names, choice);
                say!(self, "This time we leave out one event: {what}")
            }
            None if session.seed() != asked.run.seed => {
                say!(self, "The same start, with other random timers and delays.")
            }
            None => say!(self, "The same run up to {time} s, then a different future."),
        };
        let state = |query: &str| self.statement(lab, query, &session.answer(query));
        let end = match &asked.outcome {
            _ if !is_over => return differs,
            None => state(asked.query().unwrap_or_default()),
            Some(Outcome::Ends(fact)) => state(&fact.query),
            Some(Outcome::Fails(Some(check))) if Some(*check) != session.history_check() => {
                state(&format!("check {}", check.name()))
            }
            Some(outcome) if asked.course().is_some_and(|course| course.in_the_run) => {
                let goal = self.goal(session, outcome);
                match outcome.condition().occasion {
                    Occasion::Fact(_) => {
                        say!(self, "it was never true that {goal}")
                    }
                    // Translators: {goal} is the name of an event, such as "commit".
                    Occasion::Happening(_) => say!(self, "no {goal}"),
                }
            }
            Some(outcome) => self.goal(session, outcome),
        };
        // Translators: {end} is a clause such as "n3 leads".
        sentences([differs, say!(self, "In the end: {end}.")])
    }

    /// Formats a share, such as "81 of 100".
    pub(crate) fn share(self, Share { hits, of }: Share) -> String {
        say!(self, "{hits} of {of}", context = "share of futures")
    }
}

/// Returns the intervention in the deciding step, if the opened future omits it.
fn left_out<'a>(session: &Session, asked: &'a Asked) -> Option<&'a Choice> {
    let event = asked.events.first()?;
    let EventKind::Chosen(choice) = &event.what else { return None };
    let is_made =
        session.choices().iter().any(|(at, it)| (at.time_us, it) == (event.time_us, choice));
    (!is_made).then_some(choice)
}

/// Formats a duration with at least three digits, such as `2.78 ms`, since small differences can
/// decide a run.
fn precise(language: Language, time_us: u64) -> String {
    let (hundredths, tenths) = ((time_us + 5) / 10, (time_us + 50) / 100);
    match time_us {
        1_000..10_000 => {
            language.decimal(&format!("{}.{:02} ms", hundredths / 100, hundredths % 100))
        }
        10_000..100_000 => format!("{} ms", language.tenths(tenths)),
        1_000_000.. => format!("{} s", language.seconds(time_us)),
        _ => language.duration(time_us),
    }
}
