//! The links of the stage: which pass messages, which are cut, and which are worse than the rest.

use std::rc::Rc;

use lockstep_core::lab::{Names, NodeName};
use lockstep_core::sim::process::NodeId;
use yew::prelude::*;

use crate::geometry::{Form, Lane, Layout, Point};
use crate::interventions::Action;
use crate::stage::drawn::word;
use crate::stage::message::translate;
use crate::ui::Page;
use crate::words::number::tenths;

/// A pair of nodes of whose link something is so, in one direction or both.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct CutLink {
    from: usize,
    to: usize,
    both_ways: bool,
}

impl CutLink {
    /// The line between the two, or the lane of its one direction.
    fn lane(self, layout: &Layout) -> Lane {
        if self.both_ways {
            layout.link(self.from, self.to)
        } else {
            layout.lane(self.from, self.to)
        }
    }
}

/// The positions of icons along a link, as fractions. A cut is halfway, where messages are dropped.
const CUT: f64 = 0.5;
const CLOG: f64 = 0.36;
const JOINT: f64 = 0.22;

/// Links of which something is so; those of which it is so both ways, once. What is so of links
/// between nodes that have nothing to say to each other is not shown.
pub(crate) fn pairs(links: &[(NodeName, NodeName)], names: Names, layout: &Layout) -> Vec<CutLink> {
    let number = |name| names.id(name).map_or(0, NodeId::index);
    let cuts: Vec<_> = links.iter().map(|(from, to)| (number(*from), number(*to))).collect();
    let cut = |&(from, to): &(usize, usize)| {
        let both_ways = cuts.contains(&(to, from));
        let shown = layout.talk(from, to) && (!both_ways || from < to);
        shown.then_some(CutLink { from, to, both_ways })
    };
    cuts.iter().filter_map(cut).collect()
}

#[derive(Clone, Debug, PartialEq, Properties)]
pub(crate) struct LinksProps {
    pub(crate) layout: Rc<Layout>,
    pub(crate) names: Names,
    pub(crate) cuts: Vec<CutLink>,
    pub(crate) clogged: Vec<CutLink>,
    /// Whose connection is broken, and whose is being opened anew.
    pub(crate) broken: Vec<CutLink>,
    pub(crate) opening: Vec<CutLink>,
    pub(crate) page: Page<Action>,
}

/// The links between servers, and which links are cut.
#[component]
pub(crate) fn Links(props: &LinksProps) -> Html {
    let LinksProps { layout, names, cuts, clogged, broken, opening, page } = props;
    let whole = |from: usize, to: usize| {
        let is_cut = |cut: &CutLink| cut.both_ways && (cut.from, cut.to) == (from, to);
        !cuts.iter().any(is_cut)
    };
    // What those say to each other who begin to talk is little; lines between all of them would be
    // many.
    let count = layout.bodies();
    let (first, others) = match layout.speakers {
        Some(speakers) if speakers == count => (count, 0..count),
        Some(speakers) => (speakers, speakers..count),
        None => (layout.server_count(), 0..layout.server_count()),
    };
    let pairs = (0..first)
        .flat_map(|from| others.clone().filter(move |to| from < *to).map(move |to| (from, to)));
    let links = pairs
        .filter(|(from, to)| layout.talk(*from, *to) && whole(*from, *to))
        .map(|(from, to)| line("link", layout.link(from, to), format!("{from}-{to}")));
    let marks = cuts.iter().map(|cut| cut_icon(page, layout, *names, *cut));
    let clogs = clogged.iter().map(|link| clog_icon(page, layout, *names, *link));
    let joint = |link: &CutLink, opens: bool| joint_icon(page, layout, *names, *link, opens);
    // In a story it goes without saying that a cut link carries no connection.
    let is_news = |link: &&CutLink| !layout.told || !cuts.contains(link);
    let joints = broken.iter().filter(is_news).map(|link| joint(link, false));
    let joints = joints.chain(opening.iter().filter(is_news).map(|link| joint(link, true)));
    let name = |number: usize| names.name(NodeId(u8::try_from(number).unwrap_or(u8::MAX)));
    // In a story, the first icon of each kind gets a label that explains it.
    let beside = |class, link: &CutLink, share, text: &str| {
        let at = link.lane(layout).at(share);
        word(class, Point::new(at.x, at.y - 13.0), text)
    };
    let language = page.language;
    let words = layout.told.then(|| {
        let cut = cuts.first().map(|cut| {
            let text = language.cut_link(name(cut.from), name(cut.to), cut.both_ways);
            beside("beside-mark bad", cut, CUT, &text)
        });
        let clog = clogged.first();
        let clog = clog.map(|link| beside("beside-mark", link, CLOG, language.bad_link()));
        let joint = broken.iter().chain(opening).find(is_news);
        [cut, clog, joint.map(|link| beside("beside-mark", link, JOINT, language.no_connection()))]
    });
    html! {
        <g class="links">
            <g>{ for links }</g>
            <g>{ for clogs }</g>
            <g>{ for joints }</g>
            <g>{ for marks }</g>
            <g aria-hidden="true">{ for words.into_iter().flatten().flatten() }</g>
        </g>
    }
}

pub(crate) fn line(class: &'static str, lane: Lane, key: String) -> Html {
    if let Some(via) = lane.via {
        let [from, via, to] = [lane.from, via, lane.to]
            .map(|point| format!("{} {}", tenths(point.x), tenths(point.y)));
        return html! { <path {key} {class} d={format!("M{from}Q{via} {to}")} fill="none" /> };
    }
    html! {
        <line
            {key}
            {class}
            x1={tenths(lane.from.x)}
            y1={tenths(lane.from.y)}
            x2={tenths(lane.to.x)}
            y2={tenths(lane.to.y)}
        />
    }
}

/// A thick line with an hourglass on it.
fn clog_icon(page: &Page<Action>, layout: &Layout, names: Names, link: CutLink) -> Html {
    let CutLink { from, to, both_ways } = link;
    let lane = link.lane(layout);
    let name = |number: usize| names.name(NodeId(u8::try_from(number).unwrap_or(u8::MAX)));
    let label = page.language.clogged_link(name(from), name(to), both_ways);
    html! {
        <g key={label.clone()} class="clog" role="img" aria-label={label.clone()}>
            <title>{ label }</title>
            { line("clog-line", lane, "line".to_owned()) }
            <path d="M-4-6h8l-8 12h8z" transform={translate(lane.at(CLOG))} />
        </g>
    }
}

/// A connection that is broken: a ring, struck out; one that is being opened anew: a dotted ring.
/// Where the link is cut, too, it is beside that sign.
fn joint_icon(
    page: &Page<Action>,
    layout: &Layout,
    names: Names,
    link: CutLink,
    opens: bool,
) -> Html {
    let CutLink { from, to, .. } = link;
    let name = |number: usize| names.name(NodeId(u8::try_from(number).unwrap_or(u8::MAX)));
    let label = page.language.broken_connection(name(from), name(to), opens);
    let lane = layout.link(from, to);
    let class = classes!("joint", opens.then_some("opens"));
    html! {
        <g key={label.clone()} {class} role="img" aria-label={label.clone()}>
            <title>{ label }</title>
            { line("link", lane, "line".to_owned()) }
            <g transform={translate(lane.at(JOINT))}>
                <circle r="5.5" />
                if !opens {
                    <path d="M-7 7 7-7" />
                }
            </g>
        </g>
    }
}

/// A dotted line, broken by two strokes across it. One that is cut one way only ends at its
/// strokes: nothing goes on from there. A click heals it.
fn cut_icon(page: &Page<Action>, layout: &Layout, names: Names, cut: CutLink) -> Html {
    let CutLink { from, to, both_ways } = cut;
    let lane = cut.lane(layout);
    let middle = lane.at(CUT);
    let dotted = if both_ways { lane } else { lane.first_half() };
    let stroke = |nth: u8, ahead: f64| {
        let [start, end] = lane.across(CUT, ahead, if layout.told { 10.0 } else { 6.0 });
        line("stroke", Lane::straight(start, end), nth.to_string())
    };
    let node = |number: usize| NodeId(u8::try_from(number).unwrap_or(u8::MAX));
    let (from, to) = (node(from), node(to));
    let label = page.language.heal_link(names.name(from), names.name(to), both_ways);
    let heal = Action::Heal { from, to, both_ways };
    html! {
        <g
            key={label.clone()}
            class={classes!("cut", (!both_ways).then_some("one-way"))}
            role="button"
            tabindex="0"
            aria-label={label.clone()}
            onclick={page.on::<MouseEvent>(heal.clone())}
            onkeydown={page.on_key(heal)}
        >
            <title>{ label }</title>
            { line("cut-line", dotted, "line".to_owned()) }
            <circle
                class="hit"
                cx={tenths(middle.x)}
                cy={tenths(middle.y)}
                r={if layout.form == Form::Wide { "14" } else { "22" }}
            />
            { stroke(1, -2.5) }
            { stroke(2, 2.5) }
        </g>
    }
}
