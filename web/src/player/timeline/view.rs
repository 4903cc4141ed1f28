//! The timeline's view: the run's history, and a slider to any moment of it.
//!
//! The lanes are one picture of a few paths. Their items have no elements, so the update finds the
//! one under the pointer.

use std::ops::Range;
use std::rc::Rc;

use lockstep_core::lab::{Names, NodeName};
use web_sys::Element;
use yew::prelude::*;

use crate::player::timeline::frame::{AXIS, RULER, STRIP};
use crate::player::timeline::picture::Label;
use crate::player::timeline::ruler::{
    Mark, MarkKind, horizon_us, label_length, marks, tick_us, ticks, ticks_to_a_label,
};
use crate::player::timeline::strokes::Stroke;
use crate::player::timeline::tiles::{Shared, Tile};
use crate::player::timeline::update::TALLER;
use crate::player::timeline::{Action, Frame, Input, Kept, Timeline, Touch, picture};
use crate::shared::run;
use crate::shared::run::{Run, Selection};
use crate::shared::ui::Page;
use crate::shared::ui::scale::{ems, text_scale, view_box};
use crate::shared::words::events::called;
use crate::shared::words::number::{fraction, tenths, whole};
use crate::shared::words::{Language, tr};

/// The selector of the element that holds the lanes.
pub(crate) const SURFACE: &str = ".scrubber";
/// The width of the lanes' names, in pixels, as in `web/style/timeline.css`.
const NAMES: u32 = 34;

/// The layers that other features draw over the lanes.
#[derive(Clone, Debug, Default)]
pub(crate) struct Over {
    pub below_cursor: Html,
    pub above_cursor: Html,
    /// The stretches of the ruler that the flags of moves take, in pixels.
    pub flagged: Vec<Range<i64>>,
}

/// Draws the card's upper edge, which resizes the lanes when it is dragged.
pub(crate) fn handle(page: &Page<Action>, frame: &Frame) -> Html {
    let by_key = page.dispatch.filter_reform(|event: KeyboardEvent| {
        let by = match event.key().as_str() {
            "ArrowUp" => TALLER,
            "ArrowDown" => -TALLER,
            _ => return None,
        };
        event.prevent_default();
        Some(Action::Taller(by))
    });
    // Use the position, because some browsers report no movement for a finger.
    let y = |event: &PointerEvent| {
        i32::try_from(whole(f64::from(event.client_y()) / text_scale())).unwrap_or_default()
    };
    let grip = page.dispatch.reform(move |event: PointerEvent| {
        if let Some(handle) = event.target_dyn_into::<Element>() {
            let _ = handle.set_pointer_capture(event.pointer_id());
        }
        Action::Grip(Some(y(&event)))
    });
    html! {
        <div
            class="taller"
            role="separator"
            tabindex="0"
            aria-orientation="horizontal"
            aria-label={tr!(page.language, "Height of the timeline")}
            aria-valuenow={frame.bottom().to_string()}
            onkeydown={move |event| _ = by_key.emit(event)}
            ondblclick={page.on::<MouseEvent>(Action::NextHeight)}
            onpointerdown={grip}
            onpointermove={page.dispatch.reform(move |event| Action::Pull(y(&event)))}
            onpointerup={page.on::<PointerEvent>(Action::Grip(None))}
            onpointercancel={page.on::<PointerEvent>(Action::Grip(None))}
        />
    }
}

/// Draws the lanes, ruler, axis and cursor as one slider.
pub(crate) fn line(
    (timeline, input): (&Timeline, &Input<'_>),
    run: &Run,
    page: &Page<Action>,
    over: Over,
) -> Html {
    let scene = &run.scene;
    let now_us = scene.moment.time_us;
    let horizon_us = horizon_us(run);
    let frame = &input.frame;
    let is_folded = frame.is_folded();
    let height = frame.bottom() + AXIS + if is_folded { 0 } else { STRIP };
    let grown = scene.branches[scene.branch].parent.map(|(_, moment)| moment.time_us);
    let grown = grown.filter(|time_us| frame.shows(*time_us));
    let [press, turn, release, leave] =
        [Gesture::Press, Gesture::Move, Gesture::Release, Gesture::Leave]
            .map(|gesture| pointer(page, gesture));
    html! {
        <div class="line">
            if !is_folded {
                { names(run, page, frame) }
            }
            <div
                id={super::SLIDER_ID}
                class={classes!("scrubber", timeline.pointed.map(|_| "pointing"))}
                role="slider"
                tabindex="0"
                aria-label={tr!(page.language, "Moment")}
                aria-valuemin="0"
                aria-valuemax={(horizon_us / 1_000).to_string()}
                aria-valuenow={(now_us / 1_000).to_string()}
                aria-valuetext={format!("{} s", page.language.seconds(now_us))}
                onpointerdown={press}
                onpointermove={turn}
                onpointerup={release.clone()}
                onpointercancel={release}
                onpointerleave={leave}
                ondblclick={page.on::<MouseEvent>(Action::GoTo)}
                onkeydown={by_key(page)}
            >
                <svg
                    class="lanes"
                    height={ems(height)}
                    viewBox={view_box(frame.width, height)}
                    aria-hidden="true"
                >
                    { drawing(&timeline.kept, input, page.language) }
                    <Marks
                        key={frame.width}
                        marks={marks(run.session.choices(), &scene.checks, frame)}
                        flagged={over.flagged}
                        names={run.session.names()}
                        language={page.language}
                        grown={grown.map(|time_us| tenths(frame.x(time_us)))}
                        width={frame.width}
                        height={frame.bottom()}
                    />
                    { over.below_cursor }
                    <g>
                        if frame.shows(now_us) {
                            { cursor(&tenths(frame.x(now_us)), frame.bottom()) }
                        }
                    </g>
                    { over.above_cursor }
                    if !is_folded {
                        { strip(frame, horizon_us, now_us) }
                    }
                </svg>
            </div>
        </div>
    }
}

/// Draws the grid and the contents of the lanes.
pub(crate) fn drawing(kept: &Kept, input: &Input<'_>, language: Language) -> Html {
    let frame = &input.frame;
    html! {
        <>
            // Recreate the grid for printing: Yew may update an existing component too late.
            <Grid key={frame.width} frame={*frame} {language} />
            <svg width={frame.width.to_string()} height={frame.bottom().to_string()}>
                { tiled(kept, input) }
            </svg>
        </>
    }
}

pub(crate) fn path(stroke: Stroke) -> Html {
    let thickness = stroke.thickness.map(|thickness| thickness.to_string());
    html! {
        <path
            key={stroke.class.clone()}
            class={stroke.class}
            d={stroke.path}
            stroke-width={thickness}
        />
    }
}

/// Draws a picture's labels.
pub(crate) fn texts<'a>(labels: impl Iterator<Item = &'a Label>) -> Html {
    let labels = labels.enumerate().map(|(nth, label)| {
        html! {
            <text key={nth} class={label.class} x={tenths(label.x)} y={tenths(label.y)}>
                { label.text.clone() }
            </text>
        }
    });
    html! { <g>{ for labels }</g> }
}

#[derive(Clone, Debug, Properties)]
struct StillProps {
    strokes: Rc<[Shared]>,
}

impl PartialEq for StillProps {
    /// Compares by pointer, to avoid comparing long paths in every frame.
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.strokes, &other.strokes)
    }
}

/// Draws paths that stay the same for many frames.
#[component]
fn Still(props: &StillProps) -> Html {
    html! { <>{ for props.strokes.iter().map(shared) }</> }
}

fn shared(stroke: &Shared) -> Html {
    let class = AttrValue::from(Rc::clone(&stroke.class));
    let thickness = stroke.thickness.map(|thickness| thickness.to_string());
    html! {
        <path
            key={&*class}
            {class}
            d={AttrValue::from(Rc::clone(&stroke.path))}
            stroke-width={thickness}
        />
    }
}

/// Draws the contents of the lanes. Finished messages lie on tiles, which are only moved.
fn tiled(Kept { tiles, behind }: &Kept, input: &Input<'_>) -> Html {
    let frame = &input.frame;
    // Behind single messages, the background is small enough to redraw. Otherwise it is cached.
    let (backdrop, labels) =
        input.timeline_data.map(|_| picture::backdrop(input)).unwrap_or_default();
    let still = |(nth, strokes): (usize, &Rc<[Shared]>)| {
        html! { <g key={nth}><Still strokes={Rc::clone(strokes)} /></g> }
    };
    let tile = |tile: &Tile| {
        let shift = format!("translate({} 0)", tenths(frame.x(tile.anchor_us)));
        let strokes = Rc::clone(&tile.strokes);
        html! { <g key={tile.number} transform={shift}><Still {strokes} /></g> }
    };
    let timeline_data = input.timeline_data.filter(|_| input.filter.messages);
    let flying = timeline_data.iter().flat_map(|timeline_data| timeline_data.flying());
    let flying = flying.filter(|arrow| input.filter.shows(arrow) && arrow.sent_us <= frame.to_us);
    let flying = picture::messages(input, flying, [].iter(), false);
    html! {
        <>
            <g>{ for behind.drawn().enumerate().map(still) }</g>
            <g>{ for backdrop.into_iter().map(path) }</g>
            <g>{ for tiles.seen(frame).map(tile) }</g>
            <g>{ for flying.into_iter().map(path) }</g>
            <g>{ for picture::foreground(input).into_iter().map(path) }</g>
            { texts(labels.iter().chain(behind.labels())) }
        </>
    }
}

/// Draws the names of the lanes. Pressing a name selects the node.
pub(crate) fn names<A>(run: &Run, page: &Page<A>, frame: &Frame) -> Html {
    let lane = |(node, name): (lockstep_core::sim::process::NodeId, NodeName)| {
        let selection = Selection::Node(node);
        let picked = run.selection == Some(selection);
        // There is room for four letters, or for five small ones.
        let (text, small) = match name {
            NodeName::Server(_)
            | NodeName::Client(_)
            | NodeName::Producer(_)
            | NodeName::Home(_)
            | NodeName::Worker(_)
            | NodeName::Bus => (name.to_string(), None),
            NodeName::Vault | NodeName::Store | NodeName::Post => {
                (called(name).to_string(), Some("small"))
            }
            NodeName::Collector => ("coll.".to_owned(), Some("small")),
            NodeName::Keeper => ("keep.".to_owned(), Some("small")),
            NodeName::Coordinator => ("coor.".to_owned(), Some("small")),
            NodeName::Acceptor(_) => (name.to_string(), None),
            NodeName::Ledger => ("ledg.".to_owned(), Some("small")),
        };
        html! {
            <text
                key={name.to_string()}
                class={classes!(picked.then_some("picked"), small)}
                y={(frame.middle(u32::from(node.0)) + 4).to_string()}
                onclick={page.act::<MouseEvent>(run::Action::Select(Some(selection)))}
            >
                { text }
            </text>
        }
    };
    html! {
        <svg
            class="lane-names"
            height={ems(frame.bottom())}
            viewBox={view_box(NAMES, frame.bottom())}
            aria-hidden="true"
        >
            <g>{ for run.session.names().nodes().map(lane) }</g>
        </svg>
    }
}

#[derive(Clone, Copy, Debug)]
pub(crate) enum Gesture {
    Press,
    Move,
    Release,
    Leave,
}

/// Returns the handler that reports a gesture with its position on the lanes.
pub(crate) fn pointer(page: &Page<Action>, gesture: Gesture) -> Callback<PointerEvent> {
    let dispatch = page.dispatch.clone();
    Callback::from(move |event: PointerEvent| {
        // Yew listens at the page's root, so find the lanes from the event's target.
        let target = event.target_dyn_into::<Element>();
        let line = target.and_then(|target| target.closest(SURFACE).ok().flatten());
        let Some(line) = line else { return };
        let (area, scale) = (line.get_bounding_client_rect(), text_scale());
        let touch = Touch {
            id: event.pointer_id(),
            x: (f64::from(event.client_x()) - area.left()) / scale,
            y: (f64::from(event.client_y()) - area.top()) / scale,
            reach: if event.pointer_type() == "touch" { 14.0 } else { 6.0 },
        };
        let action = match gesture {
            Gesture::Press => {
                let middle = event.button() == 1;
                if event.button() > 1 {
                    return;
                }
                // Capture the pointer, so that a drag continues outside the lanes.
                let _ = line.set_pointer_capture(event.pointer_id());
                Action::Press(touch, middle || event.shift_key())
            }
            Gesture::Move => Action::Move(touch),
            Gesture::Release => Action::Release(touch),
            Gesture::Leave => Action::Leave,
        };
        dispatch.emit(action);
    })
}

/// Returns the handler for Enter, which moves the cursor to the selection.
fn by_key(page: &Page<Action>) -> Callback<KeyboardEvent> {
    let dispatch = page.dispatch.clone();
    Callback::from(move |event: KeyboardEvent| {
        if event.key() == "Enter" {
            event.prevent_default();
            dispatch.emit(Action::GoTo);
        }
    })
}

#[derive(Clone, Debug, PartialEq, Properties)]
struct GridProps {
    frame: Frame,
    language: Language,
}

/// Draws a thin line for each tick, and as many labels as fit.
#[component]
fn Grid(props: &GridProps) -> Html {
    let (frame, language) = (&props.frame, props.language);
    let step = tick_us(frame.span_us());
    let label = |time_us: u64| {
        // Show enough decimals to tell ticks apart, and at least one.
        match step {
            ..1_000 => format!("{}{} s", language.seconds(time_us), time_us % 1_000 / 100),
            1_000..100_000 => format!("{} s", language.seconds(time_us)),
            _ => {
                let text = language.seconds(time_us);
                format!("{} s", &text[..text.len() - 2])
            }
        }
    };
    let written_us = step * ticks_to_a_label(frame, &label(frame.to_us));
    let tick = |time_us: u64| {
        tick(frame, time_us, time_us.is_multiple_of(written_us).then(|| label(time_us)))
    };
    html! { <g class="grid">{ for ticks(frame).into_iter().map(tick) }</g> }
}

/// Draws a thin line across the lanes, with its label below them.
pub(crate) fn tick(frame: &Frame, time_us: u64, label: Option<String>) -> Html {
    let place = frame.x(time_us);
    let half = label.as_deref().map_or(0, label_length).max(40) / 2;
    let anchor = match whole(place) {
        at if at < half => "start",
        at if at + half > i64::from(frame.width) => "end",
        _ => "middle",
    };
    let x = tenths(place);
    html! {
        <g key={time_us}>
            <line
                x1={x.clone()}
                x2={x.clone()}
                y1={RULER.to_string()}
                y2={frame.bottom().to_string()}
            />
            if let Some(label) = label {
                <text {x} y={(frame.bottom() + 12).to_string()} text-anchor={anchor}>
                    { label }
                </text>
            }
        </g>
    }
}

#[derive(Clone, Debug, PartialEq, Properties)]
struct MarksProps {
    marks: Vec<Mark>,
    flagged: Vec<Range<i64>>,
    names: Names,
    language: Language,
    grown: Option<String>,
    width: u32,
    height: u32,
}

/// Draws the ruler's marks: interventions, failed checks and the start of the branch.
#[component]
fn Marks(props: &MarksProps) -> Html {
    let language = props.language;
    let width = i64::from(props.width);
    // A label is written where there is room before the next mark, and no flag or other label.
    let mut taken = props.flagged.clone();
    let next = props.marks.iter().skip(1).map(|mark| mark.at).chain([width + 60]);
    let mark = |(nth, (mark, next)): (usize, (&Mark, i64))| {
        let x = mark.at.to_string();
        let (label, title) = match &mark.kind {
            MarkKind::Choice(choice) => {
                (language.choice_label(props.names, choice), language.choice(props.names, choice))
            }
            MarkKind::Choices { count, .. } => (format!("×{count}"), format!("×{count}")),
            MarkKind::Failure => {
                (tr!(language, "fails").to_owned(), tr!(language, "fails").to_owned())
            }
        };
        let class = match &mark.kind {
            MarkKind::Failure => "failure",
            kind if kind.is_fault() => "fault",
            _ => "operation",
        };
        let length = label_length(&label);
        let (anchor, span) = match mark.at + length.max(70) > width {
            true => ("end", mark.at - length..mark.at),
            false => ("start", mark.at..mark.at + length),
        };
        let is_free = taken.iter().all(|it| it.end <= span.start || span.end <= it.start);
        let room = is_free && span.start >= 0 && next - mark.at > length.max(72);
        taken.extend(room.then_some(span));
        html! {
            <g key={nth} {class}>
                <title>{ title }</title>
                <line x1={x.clone()} x2={x.clone()} y1="13" y2={props.height.to_string()} />
                <circle cx={x.clone()} cy="14" r="2.5" />
                <text {x} y="9" text-anchor={anchor}>
                    { if room { label } else { String::new() } }
                </text>
            </g>
        }
    };
    html! {
        <g class="marks">
            <g>
                if let Some(x) = &props.grown {
                    <line
                        class="grown"
                        x1={x.clone()}
                        x2={x.clone()}
                        y1="0"
                        y2={props.height.to_string()}
                    />
                }
            </g>
            <g>{ for props.marks.iter().zip(next).enumerate().map(mark) }</g>
        </g>
    }
}

/// Draws the cursor.
pub(crate) fn cursor(x: &str, height: u32) -> Html {
    html! {
        <g class="cursor" transform={format!("translate({x} 0)")}>
            <path class="stem" d={format!("M0 14V{height}")} />
            <path d="M-6 10h12l-6 8z" />
        </g>
    }
}

/// Draws the overview strip, which shows the window and the cursor within the whole run.
fn strip(frame: &Frame, horizon_us: u64, now_us: u64) -> Html {
    let width = f64::from(frame.width);
    let [from, to, now] = [frame.from_us, frame.to_us, now_us]
        .map(|time_us| fraction(0, horizon_us, time_us) * width);
    let y = f64::from(frame.bottom() + AXIS + 3);
    html! {
        <g class="strip">
            <rect y={tenths(y)} width={tenths(width)} height="6" rx="3" />
            <rect
                class="seen"
                x={tenths(from.min(width - 8.0))}
                y={tenths(y)}
                width={tenths((to - from).max(8.0))}
                height="6"
                rx="3"
            />
            <circle cx={tenths(now)} cy={tenths(y + 3.0)} r="2.5" />
        </g>
    }
}
