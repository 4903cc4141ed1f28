//! The table of leaders, and the votes whose arrival is not logged.

use std::collections::BTreeMap;

use lockstep_core::recording::{Begin, Ending, Gap, Leadership, Period, Summary, wording};
use yew::prelude::*;

use crate::screens::recording::{Action, Item, Shown};
use crate::shared::ui::Page;
use crate::shared::words::{plural, say, tr};

/// The maximum number of rows in the table, and in the list of votes.
const MAX_ROWS: usize = 100;

pub(super) fn card(shown: &Shown, page: &Page<Action>) -> Html {
    let (language, summary) = (page.language, &shown.excerpt.summary);
    let missing = missing_votes(shown, page);
    if summary.leaders.is_empty() && missing.is_empty() {
        return Html::default();
    }
    let leaders = summary.leaders.iter().map(|it| (it.period.from_us, Ok(it)));
    let mut rows: Vec<_> =
        leaders.chain(summary.gaps.iter().map(|gap| (gap.period.from_us, Err(*gap)))).collect();
    rows.sort_by_key(|(from_us, _)| *from_us);
    let more = rows.len().saturating_sub(MAX_ROWS);
    let rows = rows.into_iter().take(MAX_ROWS).enumerate().map(|(index, (_, row))| match row {
        Ok(leader) => leader_row(index, summary, leader, page),
        Err(gap) => gap_row(index, summary, gap, page),
    });
    let content = html! {
        <>
            <table>
                <thead>
                    <tr>
                        <th>{ tr!(language, "Leader") }</th>
                        <th>{ tr!(language, "From", context = "start time") }</th>
                        <th>{ tr!(language, "To", context = "end time") }</th>
                        <th>{ tr!(
                            language,
                            "End",
                            context = "how a leadership ended",
                        ) }</th>
                    </tr>
                </thead>
                <tbody>{ for rows }</tbody>
            </table>
            if more > 0 {
                <p class="recorded-note">
                    { plural!(
                        language,
                        more,
                        "{more} more row: `lockstep trace` lists them all.",
                        "{more} more rows: `lockstep trace` lists them all.",
                    ) }
                </p>
            }
            if !missing.is_empty() {
                <h3>
                    { tr!(
                        language,
                        "Votes and requests whose arrival is not logged",
                    ) }
                </h3>
                <ul class="missing-votes">{ for missing }</ul>
            }
        </>
    };
    super::card("recorded-leaders", tr!(language, "Who led when"), content)
}

fn row(
    index: usize,
    class: &'static str,
    zoom: Callback<MouseEvent>,
    [name, from, to, end]: [String; 4],
) -> Html {
    html! {
        <tr key={index} {class}>
            <th scope="row"><button class="zooms" onclick={zoom}>{ name }</button></th>
            <td><time>{ from }</time></td>
            <td><time>{ to }</time></td>
            <td>{ end }</td>
        </tr>
    }
}

fn leader_row(index: usize, summary: &Summary, leader: &Leadership, page: &Page<Action>) -> Html {
    let language = page.language;
    let [from, to] = [leader.period.from_us, leader.period.to_us]
        .map(|it| language.recorded_moment(summary.scale, it));
    let cells = [
        language.leader_name(summary, leader),
        if leader.begin == Begin::Earlier {
            say!(language, "earlier", context = "before the logs begin")
        } else {
            from
        },
        if leader.ending == Ending::NotLogged { "?".to_owned() } else { to },
        wording::ending(language, summary.scale, leader),
    ];
    row(index, "led", page.on(Action::ZoomTo(election(summary, leader))), cells)
}

fn gap_row(index: usize, summary: &Summary, gap: Gap, page: &Page<Action>) -> Html {
    let language = page.language;
    let [from, to] = [gap.period.from_us, gap.period.to_us]
        .map(|it| language.recorded_moment(summary.scale, it));
    let length = language.gap_length(gap);
    let cells = [say!(language, "None known"), from, to, say!(language, "lasted {length}")];
    row(index, "leaderless", page.on(Action::ZoomTo(gap.period)), cells)
}

/// Returns the period of a leader's campaign, or of its leadership if no campaign is logged.
fn election(summary: &Summary, leader: &Leadership) -> Period {
    let spans = &summary.lanes[leader.node].spans;
    let before = spans.iter().rev().skip_while(|span| span.period.from_us >= leader.period.from_us);
    let campaign = before
        .take_while(|span| span.state.to_ascii_lowercase().ends_with("candidate"))
        .take(2)
        .last();
    campaign.map_or(leader.period, |span| Period::new(span.period.from_us, leader.period.from_us))
}

/// Lists the missing votes by link and kind. Each row picks the first of its messages.
fn missing_votes(shown: &Shown, page: &Page<Action>) -> Vec<Html> {
    let mut counts = BTreeMap::new();
    for (index, it) in
        shown.excerpt.messages.iter().enumerate().filter(|(_, it)| it.is_missing_vote())
    {
        counts.entry((it.from, it.to, &it.kind)).or_insert((index, 0)).1 += 1;
    }
    let name = |node: Option<usize>| node.map_or("?", |node| shown.excerpt.summary.name(node));
    let row = |((from, to, kind), (first, count))| {
        html! {
            <li key={first}>
                <button
                    class="zooms"
                    onclick={page.on::<MouseEvent>(Action::Pick(Some(Item::Message(first))))}
                >
                    { format!("{} → {}", name(from), name(to)) }
                </button>
                { format!(" {count} × {kind}") }
            </li>
        }
    };
    counts.into_iter().take(MAX_ROWS).map(row).collect()
}
