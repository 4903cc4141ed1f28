//! A client's card on the stage, with its latest operation and the outcome.

use lockstep_core::lab::Lab;
use lockstep_core::lab::view::{ClientView, OperationView, OutcomeView, RoleView};
use lockstep_core::raft::store::{Answer, Operation};
use lockstep_core::scenario::show::Element;

use crate::player::interventions::{Action, Interventions};
use crate::player::stage::copies::{holders, tally};
use crate::player::stage::node::{Node, Outline};
use crate::player::stage::server::short_operation;
use crate::shared::geometry::{Area, Point};
use crate::shared::picture::signs::Outage;
use crate::shared::picture::{Font, Item, text};
use crate::shared::run::Run;
use crate::shared::ui::Page;
use crate::shared::words::{Language, say, text};

/// Returns two lines: the operation, and the answer that the client has.
pub(crate) fn lines(language: Language, client: &ClientView) -> [String; 2] {
    let alone = |word| [language.translate(word).to_owned(), String::new()];
    let last = match &client.last {
        _ if !client.up => return alone(text!("down")),
        _ if client.paused => return alone(text!("paused")),
        None => return alone(text!("idle")),
        Some(last) => last,
    };
    let sign = if last.outcome == OutcomeView::Pending { '…' } else { '→' };
    [language.store_operation(&last.operation), format!("{sign} {}", language.outcome(last))]
}

/// Draws a client. The answer has its own line, so that a long operation cannot push it out.
pub(super) fn card(
    run: &Run,
    interventions: &Interventions,
    page: &Page<Action>,
    client: &ClientView,
) -> Item {
    let (layout, language, node) = (&run.scene.layout, page.language, client.name);
    let area = Area::around(Point::ORIGIN, (layout.card_width, layout.card_height));
    let (inner, size) = (area.inset(6.0, 0.0), if area.width < 130.0 { 12.0 } else { 13.0 });
    let [plain, bold] = [Font::PLAIN, Font::BOLD].map(|font| font.sized(size).start());
    let fit =
        |font: Font, [long, short]: [String; 2], room| font.fit(&[&long, &short], room, 1).concat();
    let (outage, [condition, answer]) =
        (Outage::of(client.up, client.paused), lines(language, client));
    let last = client.last.as_ref().filter(|_| outage.is_none());
    let (name, mut request) = (node.to_string(), [say!(language, "client"), String::new()]);
    let (class, status) = match last {
        None => ("was-told state", [condition.clone(), condition]),
        Some(last) => {
            request = [asked(language, &last.operation), short_operation(&last.operation)];
            match last.outcome {
                OutcomeView::Pending => {
                    ("was-told is-awaited", awaited(language, run, client, last))
                }
                OutcomeView::Ok if is_commit(run, last) => {
                    ("was-told is-answered", [say!(language, "committed"), answer])
                }
                OutcomeView::Ok if last.answer == Some(Answer::Value(None)) => {
                    let nothing = say!(language, "nothing", context = "the value that was read");
                    ("was-told", [format!("→ {nothing}"), answer])
                }
                OutcomeView::Ok => ("was-told is-answered", [answer, language.outcome(last)]),
                OutcomeView::Unknown => ("was-told", [answer, "→ ?".to_owned()]),
            }
        }
    };
    let full = [request[0].clone(), status[0].clone()];
    let indent = bold.width(&name) + 4.0;
    let (request, status) =
        (fit(plain, request, inner.width - indent), fit(bold, status, inner.width));
    let content = [
        text("name", Point::new(inner.left, -9.0), bold, &name),
        text("asks-for", Point::new(inner.left + indent, -9.0), plain, &request),
        text(class, Point::new(inner.left, 9.0), bold, &status),
    ];
    let who = if last.is_some() { say!(language, "client {node}") } else { name };
    // The name starts with the visible texts, for users of voice control.
    let mut said = format!("{who} {request} {status}");
    if full != [request, status] {
        said = format!("{said} ({})", full.join(" "));
    }
    Node::new(client.node, Outline::Card(area), outage)
        .draw(run, interventions, page, content)
        .class("client")
        .named(said)
        .at(layout.place(client.node.index()))
}

/// Tells whether an answer stands for a commit, as the Raft laboratory's headline calls it. Stories
/// quote the answer itself.
fn is_commit(run: &Run, answered: &OperationView) -> bool {
    let view = &run.scene.view;
    let is_raft = run.scene.lab == Lab::Raft && view.situation.sound && view.liars.is_empty();
    is_raft && !run.is_told() && answered.answer == Some(Answer::Done)
}

/// Says what a client does, after its name.
fn asked(language: Language, operation: &Operation) -> String {
    match operation {
        Operation::Put(key, value) => say!(language, "writes {key}={value}"),
        Operation::Get(key) => say!(language, "reads {key}"),
        other => other.to_string(),
    }
}

/// Says what a client waits for, in a long and a short form: for more copies of its entry, or else
/// for the server that it has asked.
fn awaited(
    language: Language,
    run: &Run,
    client: &ClientView,
    last: &OperationView,
) -> [String; 2] {
    let view = &*run.scene.view;
    let (node, request) = (client.target, Some((client.name, last.request)));
    let leader =
        view.servers.iter().find(|it| it.name == node && it.up && it.role == RoleView::Leader);
    let copies =
        leader.filter(|_| view.liars.is_empty() && run.draws(Element::Copies)).and_then(|leader| {
            let entry = leader.log.iter().rfind(|it| it.asked == request && !it.committed)?;
            Some(tally(language, leader, &holders(view, leader, entry)))
        });
    match copies {
        // Translators: {copies} is such as "2 of 5". Keep it short.
        Some(copies) => [say!(language, "waits: {copies}"), format!("… {copies}")],
        None => [say!(language, "waits for {node}"), format!("… {node}")],
    }
}
