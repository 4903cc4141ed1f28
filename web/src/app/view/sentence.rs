//! Draws the laboratory's sentence, which the [report](crate::labs::report) has chosen.

use yew::prelude::*;

use crate::app::features::autoplay;
use crate::app::model::Model;
use crate::app::parts::lazy_ui;
use crate::app::view::Context;
use crate::labs::report::Sentence;
use crate::player::stage;
use crate::shared::words::{columns, tr};

/// The most characters of a headline that fit one line on a projector.
const LONG_HEADLINE: usize = 74;

impl Sentence {
    /// Draws the sentence. The second line is the author's note, or the rule, or says how to begin.
    /// `last` follows it. Text that has no room scrolls, so the keyboard must reach it.
    pub(crate) fn draw(&self, model: &Model, page: &Context, last: Html) -> Html {
        let language = page.language;
        let code = lazy_ui().and_then(|it| it.code_button(model, page));
        let caption = model.run.said(language);
        let rule_class = if caption.is_some() { "subline rule" } else { "second-line rule" };
        let has_room = caption.is_none() && self.rule.is_none() && !autoplay::is_on(model);
        let lazy_ui = lazy_ui().filter(|_| has_room);
        let long = (columns(&self.headline) > LONG_HEADLINE).then_some("long");
        let class = classes!("headline", self.is_failure.then_some("failed"), long);
        html! {
            <div class="situation" tabindex="0">
                <h2 id="headline" {class}>{ &self.headline }</h2>
                <p class="subline">{ &self.remark }</p>
                { code.unwrap_or_default() }
                { stage::liars::legend(&model.run, language) }
                if let Some(rule) = self.rule {
                    <p class={rule_class}>
                        <b>{ tr!(language, "Rule:") }</b>{ " " }{ rule }
                    </p>
                }
                if let Some(caption) = caption {
                    <p class="second-line caption">{ caption }</p>
                }
                if let Some(invitation) = lazy_ui.and_then(|it| it.invitation(model, language)) {
                    <p class="second-line invitation">{ invitation }</p>
                }
                { last }
            </div>
        }
    }
}

#[cfg(test)]
mod tests {
    use lockstep_core::lab::{Choice, Lab};
    use lockstep_core::raft::participant::Timer;
    use lockstep_core::scenario::gallery::Story;
    use lockstep_core::sim::process::{NodeId, TimerKind};

    use super::*;
    use crate::app::action::{Action, Open, Page};
    use crate::app::features::interventions::verbs;
    use crate::app::update::tests::{act, open_file, page, seek};
    use crate::app::view::node_menu::invitation;
    use crate::app::view::rendered::Rendered;
    use crate::labs::report::Report;
    use crate::player::interventions;
    use crate::shared::words::Language;
    use crate::tools::by_hand;
    use crate::tools::by_hand::Action::{DeliverAll, Tap};
    use crate::tools::inspect::Tab;

    fn by_hand(file: &str, taps: &[by_hand::Action]) -> Sentence {
        let mut model = page();
        open_file(&mut model, file);
        seek(&mut model, 0);
        act(&mut model, [Action::ByHand(by_hand::Action::Switch)]);
        act(&mut model, taps.iter().cloned().map(Action::ByHand));
        Report::of(&model.run, Language::ENGLISH).sentence()
    }

    #[test]
    fn a_vote_that_has_split_is_called_so() {
        let file = r#"{ "lockstep": 1, "lab": "raft", "config": { "servers": 2 } }"#;
        let stand =
            |node| Tap(Choice::Fire { node: NodeId(node), timer: Timer::Election.number() });
        let Sentence { headline, remark, .. } =
            by_hand(file, &[stand(0), stand(1), DeliverAll, DeliverAll]);
        assert_eq!(headline, "Term 1 has no leader · 0 entries committed");
        assert!(remark.starts_with("The vote is split"), "{remark}");
        let open = by_hand(&file.replace('2', "3"), &[stand(0), stand(1)]).below;
        assert!(open.ends_with("the vote may split."), "{open}");
    }

    #[test]
    fn a_round_of_the_cache_is_told_by_a_cache_and_not_by_the_directory() {
        let (mut model, language) = (page(), Language::ENGLISH);
        act(&mut model, [Action::Open(Open::Lab(Lab::Cache))]);
        act(&mut model, [Action::ByHand(by_hand::Action::Switch)]);
        for (node, rounds) in [(0, 2), (1, 3)] {
            let call = verbs(&model.run, language, NodeId(node)).remove(0).call;
            act(&mut model, [Action::Interventions(interventions::Action::Call(call))]);
            act(&mut model, (0..rounds).map(|_| Action::ByHand(DeliverAll)));
        }
        let headline = Report::of(&model.run, language).sentence().headline;
        assert!(headline.starts_with("n2"), "{headline}");
    }

    /// Shows a story in the laboratory at a time or its end, once its history has been checked.
    fn judged(story: &str, time_us: Option<u64>) -> Model {
        let story = Story::named(story).expect("the story exists");
        let (mut model, mut scenario) = (page(), story.scenario());
        scenario.captions = Vec::new();
        open_file(&mut model, &scenario.to_json());
        seek(&mut model, time_us.unwrap_or(scenario.until_us));
        while model.run.watch.judged(&model.run.session).is_none() {
            model.run.watch.work(&model.run.session);
        }
        model
    }

    #[test]
    fn a_wrong_read_outranks_the_event_and_the_checks_give_the_same_verdict() {
        let verdict = "Not linearizable, which these settings do not promise.";
        let mut model = judged("quorums-back-in-time", Some(580_000));
        let sentence = Report::of(&model.run, Language::ENGLISH).sentence();
        assert_eq!(sentence.headline, "c2 reads A, although an earlier read returned B.");
        assert_eq!((&*sentence.remark, sentence.is_failure), (verdict, true));
        act(&mut model, [Action::Page(Page::Tab(Tab::Checks))]);
        let shown = Rendered::of(&model);
        assert_eq!(shown.texts(".check-state"), ["⚠ Not linearizable"]);
        assert!(shown.texts(".check-count")[0].starts_with(verdict));

        seek(&mut model, 0);
        assert_eq!(Rendered::of(&model).texts(".check-state"), ["✓ No check fails"]);
    }

    #[test]
    fn two_chosen_values_outrank_the_event_and_the_checks_give_the_reason() {
        let mut model = judged("paxos-disjoint-quorums", None);
        let Sentence { headline, remark, is_failure, .. } =
            Report::of(&model.run, Language::ENGLISH).sentence();
        assert!(is_failure && headline.contains("” is violated"), "{headline}");
        assert!(remark.starts_with("X and Y are chosen. The quorums"), "{remark}");
        act(&mut model, [Action::Page(Page::Tab(Tab::Checks))]);
        let shown = Rendered::of(&model);
        assert_eq!(shown.texts(".check-state"), ["⚠ Quorums too small"]);
        assert!(shown.text(".check-count").starts_with("The quorums of the two phases"));
    }

    #[test]
    fn a_stale_local_read_is_the_headline() {
        let sentence = Report::of(&judged("local-read", None).run, Language::ENGLISH).sentence();
        assert!(sentence.headline.contains(", although "), "{}", sentence.headline);
        assert!(sentence.remark.ends_with("do not promise."), "{}", sentence.remark);
    }

    #[test]
    fn a_request_in_a_paused_run_asks_for_play() {
        let (mut model, language) = (page(), Language::ENGLISH);
        act(&mut model, [Action::Open(Open::Lab(Lab::Paxos))]);
        let call = verbs(&model.run, language, NodeId(0)).remove(0).call;
        act(&mut model, [Action::Interventions(interventions::Action::Call(call))]);
        assert!(invitation(&model, language).is_some_and(|it| it.starts_with("Press Play")));
        seek(&mut model, 1_000_000);
        assert_eq!(invitation(&model, language), None);
    }

    #[test]
    fn a_new_run_says_what_to_do_and_then_tells_the_move_with_its_rule() {
        let (mut model, language) = (page(), Language::ENGLISH);
        act(&mut model, [Action::Open(Open::Lab(Lab::Paxos))]);
        let invited = invitation(&model, language);
        assert_eq!(invited.as_deref(), Some("Select a node such as n1, and choose “Propose”."));

        let call = verbs(&model.run, language, NodeId(0)).remove(0).call;
        act(&mut model, [Action::Interventions(interventions::Action::Call(call))]);
        let Sentence { headline, rule, .. } = Report::of(&model.run, language).sentence();
        let begun = "You asked n1 to propose X. n1 begins ballot 1.1 and asks for promises.";
        assert_eq!(headline, begun);
        assert_eq!(rule, Some("A proposer begins a ballot above all that it has heard of."));

        seek(&mut model, 1_000_000);
        assert_eq!(invitation(&model, language), None);
        assert_eq!(
            Report::of(&model.run, language).sentence().rule,
            None,
            "the run rests at no step"
        );
    }
}
