//! A small picture for each lab: what its opening story is about. Each is 200 units wide and 100
//! high, and is made of a few paths, whose classes `web/style/find/overview.css` paints.

use yew::prelude::*;

fn path(class: &'static str, shape: impl Into<AttrValue>) -> Html {
    html! { <path {class} d={shape.into()} /> }
}

fn text(class: &'static str, x: i32, y: i32, text: &'static str) -> Html {
    html! { <text {class} x={x.to_string()} y={y.to_string()}>{ text }</text> }
}

/// A circle around a point.
fn disc(class: &'static str, x: i32, y: i32, radius: i32) -> Html {
    let (left, width) = (x - radius, 2 * radius);
    let half = format!("a{radius} {radius} 0 1 0");
    path(class, format!("M{left} {y}{half} {width} 0{half} -{width} 0"))
}

/// A rectangle with round corners, from its top left corner.
fn tile(class: &'static str, x: i32, y: i32, width: i32, height: i32) -> Html {
    let [x, y, width, height] = [x, y, width, height].map(|number| number.to_string());
    html! { <rect {class} {x} {y} {width} {height} rx="5" /> }
}

/// Five servers, two of which ask for votes at once.
pub(super) fn two_candidates() -> Html {
    Html::from_iter([
        path("wire", "M100 18 160 42 136 82H64L40 42zM100 18 136 82 40 42H160L64 82z"),
        disc("blue", 100, 18, 12),
        disc("blue", 64, 82, 12),
        disc("blue", 136, 82, 12),
        disc("amber solid", 40, 42, 14),
        disc("amber solid", 160, 42, 14),
        path("amber solid", "M68 25l9 2-6 7zM132 25l-9 2 6 7z"),
    ])
}

/// Two quorums of five acceptors, which share one.
pub(super) fn two_quorums() -> Html {
    let quorums = [tile("green line", 8, 22, 112, 48), tile("blue line", 80, 30, 112, 48)];
    let classes = ["green", "green", "amber solid", "blue", "blue"];
    let acceptors = (0..).zip(classes).map(|(nth, class)| disc(class, 28 + 36 * nth, 50, 11));
    quorums.into_iter().chain(acceptors).collect()
}

/// A crashed coordinator, and three participants in doubt.
pub(super) fn in_doubt() -> Html {
    let coordinator = [
        path("wire", "M45 74 100 24l55 50M100 24v50"),
        tile("grey", 78, 8, 44, 30),
        path("red line", "M92 15l16 16m0-16-16 16"),
    ];
    let participant = |x| [disc("amber", x, 74, 17), text("large", x, 74, "?")];
    coordinator.into_iter().chain([45, 100, 155].into_iter().flat_map(participant)).collect()
}

/// A primary that is split in two, and tells its three backups different things.
pub(super) fn lying_primary() -> Html {
    let primary = [
        path("wire", "M45 74 84 24l16 50M116 24l39 50"),
        path("red", "M66 8h34l-6 10 8 10-6 10H66zM105 8h29v30h-33l6-10-8-10z"),
    ];
    let told = [("blue", 45, "A"), ("blue", 100, "A"), ("amber", 155, "B")];
    let backup = |(class, x, request)| [disc(class, x, 74, 17), text("large", x, 74, request)];
    primary.into_iter().chain(told.into_iter().flat_map(backup)).collect()
}

/// Two clients, each of which waits for the other.
pub(super) fn deadlock() -> Html {
    Html::from_iter([
        tile("red", 12, 28, 52, 44),
        tile("red", 136, 28, 52, 44),
        text("large", 38, 50, "c1"),
        text("large", 162, 50, "c2"),
        path("red line", "M134 40Q104 26 74 38M66 60Q96 74 126 62"),
        path("red solid", "M68 41l7-8 3 9zM132 59l-7 8-3-9z"),
    ])
}

/// The states of a line.
pub(super) fn four_states() -> Html {
    let states = [("red", "M"), ("amber", "E"), ("blue", "S"), ("grey", "I")];
    let state = |(nth, (class, letter))| {
        [tile(class, 14 + 44 * nth, 30, 39, 40), text("large", 33 + 44 * nth, 50, letter)]
    };
    (0..).zip(states).flat_map(state).collect()
}

/// Ten messages, and how often they were worked on.
pub(super) fn fifty_runs() -> Html {
    let messages =
        (0..10).map(|nth| tile("green", 12 + 21 * (nth % 5), 30 + 22 * (nth / 5), 17, 18));
    let runs = [path("grey line", "M119 50h14m-5-5 5 5-5 5"), text("large alarm", 167, 50, "50×")];
    messages.chain(runs).collect()
}

/// Heartbeats that stop.
pub(super) fn silence() -> Html {
    Html::from_iter([
        path("wire", "M12 68H188"),
        path("green line", "M22 68V34M42 68V34M62 68V34M82 68V34"),
        path("grey line missed", "M102 68V34M122 68V34M142 68V34"),
        text("large alarm", 170, 50, "?"),
    ])
}

/// Three machines with their layers, one of which has crashed.
pub(super) fn layers() -> Html {
    let layer = |(row, class): (i32, &'static str)| {
        let classes = [class, class, "grey"];
        (0..)
            .zip(classes)
            .map(move |(nth, class)| tile(class, 22 + 55 * nth, 14 + 19 * row, 46, 14))
    };
    let layers = (0..).zip(["green", "red", "amber", "blue"]).flat_map(layer);
    layers.chain([path("red line", "M139 33l32 32m0-32-32 32")]).collect()
}
