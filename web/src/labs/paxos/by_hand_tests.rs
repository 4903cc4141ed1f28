//! Tests of the Paxos lab's picture in the manual mode.

use lockstep_core::lab::{Choice, Names};
use lockstep_core::sim::process::TimerKind;

use crate::app::action::Action;
use crate::app::model::Model;
use crate::app::update::tests::{act, open_file, page, seek, settle};
use crate::app::view::rendered::Rendered;
use crate::labs::declared::canvas::checks::{PHONE, PROJECTOR, rooms, scale, targets};
use crate::labs::paxos::by_hand::label;
use crate::labs::paxos::rows::{Rows, layout};
use crate::shared::geometry::Form;
use crate::shared::geometry::area::assert_apart;
use crate::shared::words::Language;
use crate::tools::by_hand::Action::{Switch, Tap};

fn names(servers: u8, clients: u8) -> Names {
    Names { servers, clients, ..Names::default() }
}

/// Opens three servers, of which n1 proposes X and n3 proposes Y, and makes moves: `12` delivers
/// the newest message from n1 to n2, and `1` fires the timer of n1.
fn played(moves: &str) -> Model {
    let mut model = page();
    let file = "{lockstep: 1, lab: 'paxos', choices: [\
        {at: '0s', client: 'n1', propose: {value: 'X'}}, \
        {at: '0s', client: 'n3', propose: {value: 'Y'}}]}";
    open_file(&mut model, file);
    seek(&mut model, 1);
    act(&mut model, [Action::ByHand(Switch)]);
    for word in moves.split_whitespace() {
        settle(&mut model);
        let nodes: Vec<_> = word.bytes().map(|digit| digit - b'1').collect();
        let choice = if let [from, to] = nodes[..] {
            let ids = model.run.scene.view.messages.iter().map(|message| message.id);
            Choice::Deliver(ids.filter(|id| (id.from.0, id.to.0) == (from, to)).max().expect(word))
        } else {
            let node = model.run.scene.view.declared_nodes()[usize::from(nodes[0])].node;
            Choice::Fire { node, timer: model.run.session.timers(node)[0].0.number() }
        };
        act(&mut model, [Action::ByHand(Tap(choice))]);
    }
    settle(&mut model);
    model
}

/// Returns the text of each element that a selector finds.
fn texts(model: &Model, selector: &str) -> Vec<String> {
    let words = |text: &String| text.split_whitespace().collect::<Vec<_>>().join(" ");
    Rendered::of(model).texts(selector).iter().map(words).collect()
}

#[test]
fn nothing_overlaps_at_any_size() {
    for (servers, clients) in (1..=9).flat_map(|one| (0..=4).map(move |other| (one, other))) {
        for room in rooms().filter(|room| clients == 0 || room.form == Form::Wide) {
            let layout = layout(names(servers, clients), room);
            let rows = Rows::of(&layout).expect("it has rows");
            let mut areas =
                [layout.drawn(), targets(&rows.inboxes), vec![rows.table.rows]].concat();
            areas.extend(rows.learners);
            let steppers = rows.steppers(Language::ENGLISH, &layout);
            areas.extend(steppers.iter().flat_map(|it| [it.pill, it.label_area]));
            let what = format!("{servers} + {clients}, {room:?}");
            assert_apart(&areas, (layout.width, layout.height), &what);
        }
    }
}

#[test]
fn five_servers_have_large_text_on_a_projector_and_fit_a_phone() {
    for (servers, slots) in [(3, 6), (4, 4), (5, 4)] {
        let layout = layout(names(servers, 0), PROJECTOR);
        let rows = Rows::of(&layout).expect("it has rows");
        assert!(scale(&layout, PROJECTOR) >= 1.5 && rows.table.slots >= 4, "{servers}");
        assert_eq!(rows.inboxes.inboxes[0].slots.len(), slots, "{servers}");
    }
    assert!(scale(&layout(names(5, 4), PROJECTOR), PROJECTOR) >= 1.5);
    let layout = layout(names(5, 0), PHONE);
    let targets = targets(&Rows::of(&layout).expect("it has rows").inboxes);
    assert!(scale(&layout, PHONE) >= 1.0);
    assert!(targets.iter().all(|it| it.width.min(it.height) >= 36.0));
}

#[test]
fn a_refusal_is_outlined_in_the_column_of_its_ballot() {
    let model = played("12 21 32 12");
    let first = "Ballot 1.1 n1 wants X X refuses too late overtaken";
    let second = "Ballot 1.3 n3 wants Y no vote promise promise promised";
    assert_eq!(texts(&model, "[data-ballot]"), [first, second]);
    assert_eq!(texts(&model, ".affected").len(), 1);
    assert_eq!(texts(&model, "[data-ballot='1.1'] .affected").len(), 1);
}

#[test]
fn a_chosen_value_stays_in_the_column_of_old_ballots() {
    // n1 does not hear the vote that chooses X, and begins more ballots than the picture lists.
    let model = played("12 21 12 1 1 1 1 1 1 1");
    assert_eq!(texts(&model, ".earlier"), ["Earlier ≤ 5.1 X 1.1 X 1.1 – chosen"]);
    assert_eq!(texts(&model, "[data-ballot]").len(), 3);
    assert_eq!(texts(&model, ".paxos .unaware").len(), 3);
}

#[test]
fn a_short_label_keeps_the_ballots_and_the_vote() {
    let model = played("12 21 12 32");
    let mut messages = model.run.scene.view.messages.iter();
    let promise =
        messages.find(|it| (it.id.from.0, it.id.to.0) == (1, 2)).expect("n2 has promised");
    let label = label(&model.shown(), promise).expect("it has a label");
    assert_eq!([label.bold, label.plain, label.short], ["promise 1.3", "X (1.1)", "1.3 X (1.1)"]);
}
