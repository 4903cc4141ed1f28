//! Tests of the commit lab's picture in the manual mode.

use lockstep_core::lab::{Choice, Names};
use lockstep_core::sim::node_set::NodeSet;

use crate::app::action::Action;
use crate::app::model::Model;
use crate::app::update::tests::{act, open_file, page, seek, settle};
use crate::app::view::rendered::Rendered;
use crate::labs::commit::by_hand::{layout, wiring};
use crate::labs::commit::geometry::places;
use crate::labs::declared::canvas::checks::{PHONE, PROJECTOR, rooms, scale, targets};
use crate::shared::geometry::area::assert_apart;
use crate::tools::by_hand::Action::{DeliverAll, Switch, Tap};

fn names(servers: u8, clients: u8, acceptors: u8) -> Names {
    Names { servers, clients, coordinator: true, acceptors, ..Names::default() }
}

/// Opens a run in which n4 pays n2, and delivers all messages `rounds` times.
fn paying(protocol: &str, rounds: u8) -> Model {
    let mut model = page();
    let file = format!(
        "{{lockstep: 1, lab: 'commit', config: {{servers: 5, protocol: '{protocol}'}}, choices: \
         [{{at: '0s', client: 'c1', pay: {{from: 'n4', to: 'n2', amount: 30}}}}]}}"
    );
    open_file(&mut model, &file);
    seek(&mut model, 1);
    for action in [Switch].into_iter().chain((0..rounds).map(|_| DeliverAll)) {
        act(&mut model, [Action::ByHand(action)]);
        settle(&mut model);
    }
    model
}

#[test]
fn nothing_overlaps_at_any_size() {
    let sizes = (2..=6).flat_map(|servers| (1..=servers).map(move |count| (servers, count)));
    for (servers, count) in sizes {
        for (clients, acceptors) in [(1, 0), (2, 0), (1, 3), (2, 3)] {
            for room in rooms() {
                let layout =
                    layout(names(servers, clients, acceptors), NodeSet::first(count), room);
                let what = format!("{count} of {servers}, {clients}, {acceptors}, {room:?}");
                let (own, wiring) = (places(&layout).unwrap(), wiring(&layout).unwrap());
                let size = (layout.width, layout.height);
                assert_apart(&targets(&wiring.inboxes), size, &what);
                // Buttons lie on their cards.
                let slots = wiring.inboxes.inboxes.iter().flat_map(|inbox| &inbox.slots);
                let mut areas = layout.drawn();
                assert_eq!(areas.len(), usize::from(servers + clients + acceptors + 1), "{what}");
                areas.extend(slots.chain(&own.notes).chain(&own.choice).chain([&own.money]));
                areas.extend(wiring.idle.into_iter().chain(wiring.stepper));
                assert_apart(&areas, size, &what);
            }
        }
    }
}

#[test]
fn five_servers_have_large_text_on_a_projector_and_a_transfer_fits_a_phone() {
    for acceptors in [0, 3] {
        let layout = layout(names(5, 2, acceptors), NodeSet::first(5), PROJECTOR);
        assert!(scale(&layout, PROJECTOR) >= 1.5, "{acceptors}");
    }
    let layout = layout(names(5, 1, 0), NodeSet::first(2), PHONE);
    assert!(scale(&layout, PHONE) >= 1.0);
    let inboxes = &wiring(&layout).unwrap().inboxes;
    assert!(targets(inboxes).iter().all(|it| it.width.min(it.height) >= 36.0));
    let mut wires = inboxes.inboxes.iter().filter(|inbox| inbox.node.0 != 5);
    assert!(wires.all(|inbox| inbox.slots.len() >= 2));
}

#[test]
fn only_the_servers_of_the_transfer_have_a_card() {
    let cards = Rendered::of(&paying("two_phase", 3)).texts(".accounts .face");
    let cards: Vec<_> =
        cards.iter().map(|it| it.split_whitespace().collect::<Vec<_>>().join(" ")).collect();
    assert_eq!(
        cards,
        ["n2 in doubt 50 +30 T1 disk: prepared", "n4 in doubt 60 −30 T1 disk: prepared"]
    );
}

#[test]
fn every_protocol_can_be_played_to_its_end_from_the_picture() {
    for protocol in ["two_phase", "three_phase", "replicated"] {
        let mut model = paying(protocol, 0);
        while !model.run.scene.view.messages.is_empty() {
            let drawn = Rendered::of(&model).texts(".stage .waiting").len();
            assert_eq!(drawn, model.run.scene.view.messages.len(), "{protocol}");
            act(&mut model, [Action::ByHand(DeliverAll)]);
            settle(&mut model);
        }
        assert!(Rendered::of(&model).text("[data-node=c1]").contains("T1 committed"), "{protocol}");
    }
}

#[test]
fn a_lost_message_stays_in_its_place_until_the_next_move() {
    let mut model = paying("two_phase", 4);
    let [first, second] = [0, 1].map(|index| model.run.scene.view.messages[index].id);
    let mut lost_after = |choice| {
        act(&mut model, [Action::ByHand(Tap(choice))]);
        settle(&mut model);
        Rendered::of(&model).texts(".lost-message").concat().trim().to_owned()
    };
    assert_eq!(lost_after(Choice::Lose(first)), "✕ commit lost");
    assert_eq!(lost_after(Choice::Deliver(second)), "");
}
