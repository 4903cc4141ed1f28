//! Exports the timeline as a standalone SVG, which looks the same wherever it is opened.
//!
//! The page's styles become attributes of the paths. They use the light palette, because the file
//! may be printed or put on a slide. The file has a title for readers and screen readers. It has no
//! active content, and every text is escaped.

use std::fmt::Write as _;

use lockstep_core::lab::Names;

use crate::player::timeline::Picture;
use crate::player::timeline::frame::{AXIS, RULER};
use crate::player::timeline::ruler::ticks;
use crate::shared::words::Language;
use crate::shared::words::number::tenths;

/// The width of the lanes' names, in pixels.
const NAMES: u32 = 40;
/// The height of the title above the ruler, in pixels.
const TITLE: u32 = 30;
/// The right and bottom margin, in pixels.
const MARGIN: u32 = 14;

/// The width of a mark's label, in pixels.
pub const LABEL: i64 = 72;

const INK: &str = "#1d2330";
const QUIET: &str = "#5a616e";
const HAIRLINE: &str = "#e6e3da";
const LEADER: &str = "#0f7b6c";
const CANDIDATE: &str = "#c77700";
const FOLLOWER: &str = "#4a6fa5";
const FAULT: &str = "#b3261e";
const DOWN: &str = "#848a91";

/// A mark on the ruler: its position in pixels, its label, and whether it is a fault.
pub type Labelled = (i64, String, bool);

/// Writes a run's picture as SVG. `cursor` is the cursor's position, in pixels.
#[must_use]
pub fn svg(
    language: Language,
    picture: &Picture,
    names: Names,
    title: &str,
    marks: &[Labelled],
    cursor: Option<f64>,
) -> String {
    let tick = |time_us| (time_us, format!("{} s", language.seconds(time_us)));
    let margins = Margins {
        names: names.nodes().map(|(_, name)| name.to_string()).collect(),
        names_px: NAMES,
        ticks: ticks(&picture.frame).into_iter().map(tick).collect(),
    };
    with_margins(picture, &margins, title, marks, cursor)
}

/// The texts round the lanes of a picture.
#[derive(Debug)]
pub(crate) struct Margins {
    pub names: Vec<String>,
    /// The width of the names, in pixels.
    pub names_px: u32,
    /// The ticks of the axis, each with its label.
    pub ticks: Vec<(u64, String)>,
}

/// Writes a picture as SVG, with the given lane names and ticks.
pub(crate) fn with_margins(
    picture: &Picture,
    Margins { names, names_px, ticks }: &Margins,
    title: &str,
    marks: &[Labelled],
    cursor: Option<f64>,
) -> String {
    let frame = &picture.frame;
    let (width, bottom) = (frame.width, frame.bottom());
    let (whole_width, whole_height) = (width + names_px + MARGIN, TITLE + bottom + AXIS + MARGIN);
    let title = escape(title);
    let mut text = format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {whole_width} {whole_height}\" \
         width=\"{whole_width}\" height=\"{whole_height}\" role=\"img\" font-size=\"11\" \
         font-family=\"system-ui, sans-serif\" fill=\"{INK}\">\n<title>{title}</title>\n\
         <rect width=\"100%\" height=\"100%\" fill=\"#ffffff\"/>\n\
         <text x=\"{names_px}\" y=\"19\" font-size=\"14\" font-weight=\"600\">{title}</text>\n\
         <g transform=\"translate({names_px} {TITLE})\">\n"
    );
    // Writing to a `String` cannot fail.
    for &(time_us, ref time) in ticks {
        let (x, below) = (tenths(frame.x(time_us)), bottom + 12);
        let anchor = if frame.x(time_us) + 20.0 > f64::from(width) { "end" } else { "middle" };
        let _ = writeln!(
            text,
            "<path d=\"M{x} {RULER}V{bottom}\" stroke=\"{HAIRLINE}\"/>\
             <text x=\"{x}\" y=\"{below}\" text-anchor=\"{anchor}\" fill=\"{QUIET}\">\
             {time}</text>"
        );
    }
    for (lane, name) in (0..).zip(names) {
        let (x, y, name) = (names_px - 8, frame.middle(lane) + 4, escape(name));
        let _ = writeln!(text, "<text x=\"-{x}\" y=\"{y}\" font-weight=\"600\">{name}</text>");
    }
    let _ = writeln!(text, "<svg width=\"{width}\" height=\"{bottom}\">");
    for stroke in &picture.strokes {
        let Some(style) = style(&stroke.class) else { continue };
        let thickness = stroke.thickness.map(|pixels| format!(" stroke-width=\"{pixels}\""));
        let thickness = thickness.unwrap_or_default();
        let _ = writeln!(text, "<path d=\"{}\"{style}{thickness}/>", stroke.path);
    }
    for label in &picture.labels {
        let (x, y, said) = (tenths(label.x), tenths(label.y), escape(&label.text));
        let _ = writeln!(text, "<text x=\"{x}\" y=\"{y}\">{said}</text>");
    }
    text.push_str("</svg>\n");
    for (x, said, fault) in marks {
        let colour = if *fault { FAULT } else { QUIET };
        let said = escape(said);
        let _ = writeln!(
            text,
            "<path d=\"M{x} 13V{bottom}\" stroke=\"{colour}\" opacity=\"0.35\"/>\
             <circle cx=\"{x}\" cy=\"14\" r=\"2.5\" fill=\"{colour}\"/>\
             <text x=\"{x}\" y=\"9\" fill=\"{colour}\">{said}</text>"
        );
    }
    if let Some(x) = cursor.map(tenths) {
        let _ =
            writeln!(text, "<path d=\"M{x} 14V{bottom}\" stroke=\"{INK}\" stroke-width=\"1.5\"/>");
    }
    text.push_str("</g>\n</svg>\n");
    text
}

/// Returns the attributes that replace a class's styles, or `None` if the class is not exported.
fn style(class: &str) -> Option<String> {
    let mut words = class.split(' ').filter(|word| !word.is_empty());
    let (what, which) = (words.next()?, words.next().unwrap_or_default());
    let kind = match which {
        "vote-request" | "vote-granted" | "vote-refused" | "candidate" => CANDIDATE,
        "heartbeat" | "entries" | "leader" => LEADER,
        "accepted" => FOLLOWER,
        "refused" | "redirect" | "choice" | "failed" => FAULT,
        "timer" => CANDIDATE,
        "follower" => "#bac8dd",
        "down" => DOWN,
        _ => QUIET,
    };
    let (fill, stroke, more) = match (what, which) {
        ("stretch", _) if class.ends_with("presumed") => {
            ("none", kind, " stroke-dasharray=\"2 3\" opacity=\"0.6\"")
        }
        ("flight", _) if class.contains("unlogged") => ("none", kind, " stroke-dasharray=\"3 2\""),
        ("recorded-band", "unled") => (CANDIDATE, "none", " opacity=\"0.17\""),
        ("recorded-band", _) => (FAULT, "none", " opacity=\"0.1\""),
        ("bar", "cause") => ("#e8bebc", FAULT, " stroke-width=\"2.2\""),
        ("injected", _) => ("none", FAULT, " stroke-dasharray=\"4 3\""),
        ("note" | "not-logged", _) => ("none", QUIET, ""),
        ("stretch", "down" | "paused") => ("none", kind, " stroke-dasharray=\"4 3\""),
        ("stretch", _) => ("none", kind, ""),
        ("ahead", _) => ("none", HAIRLINE, ""),
        ("density", _) => ("none", INK, " opacity=\"0.45\""),
        ("bar", "unknown" | "pending" | "failed") => ("#ffffff", kind, " stroke-dasharray=\"4 3\""),
        ("bar", _) => ("#e9eaec", kind, ""),
        ("flight", "heartbeat" | "accepted") => ("none", kind, " opacity=\"0.5\""),
        ("flight", _) => ("none", kind, " opacity=\"0.8\""),
        ("tip", "entries" | "heartbeat" | "answer" | "vote-granted") => (kind, kind, ""),
        ("tip", _) => ("#ffffff", kind, " stroke-width=\"1.2\""),
        ("dot", "parted") => ("#ffffff", FAULT, " stroke-width=\"1.6\""),
        ("dot", "joined") => ("#ffffff", LEADER, " stroke-width=\"1.8\""),
        ("dot", _) => (kind, "#ffffff", ""),
        ("slow-disk", _) => ("none", FAULT, " opacity=\"0.15\""),
        ("hung-disk", _) => ("none", FAULT, " opacity=\"0.4\""),
        ("lying", _) => ("none", FAULT, " stroke-dasharray=\"2 3\""),
        ("broken", _) => ("none", FAULT, " stroke-width=\"1.8\""),
        ("picked-message" | "picked-event", _) => ("none", INK, " stroke-width=\"2.5\""),
        _ => return None,
    };
    Some(format!(" fill=\"{fill}\" stroke=\"{stroke}\"{more}"))
}

/// Escapes a text for XML, and removes the characters that XML forbids.
fn escape(text: &str) -> String {
    let mut escaped = String::new();
    for character in text.chars() {
        match character {
            '&' => escaped.push_str("&amp;"),
            '<' => escaped.push_str("&lt;"),
            '>' => escaped.push_str("&gt;"),
            '\u{fffe}' | '\u{ffff}' => {}
            _ if character.is_control() => escaped.push(' '),
            _ => escaped.push(character),
        }
    }
    escaped
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::player::timeline::{Filter, Frame, Input, picture};
    use lockstep_core::lab::Session;
    use lockstep_core::scenario::story;
    use lockstep_core::sim::run::Goal;
    use lockstep_core::sim::time::{Moment, Window};

    fn played() -> Session {
        let mut session = story!("minority-leader").scenario().open();
        session.go(Goal::Moment(Moment::after(2_500_000)));
        session
    }

    fn drawn(session: &Session) -> Picture {
        let mut reading = crate::player::timeline::reading::Reading::default();
        while reading.work(session, 0, Window::new(0, 2_500_000), 10_000) {}
        picture(&Input {
            session,
            line: 0,
            branch: 0,
            frame: Frame::new(Window::new(0, 2_500_000), 900, 6, 0),
            timeline_data: reading.timeline_data(),
            filter: Filter::default(),
            selection: None,
            selected_at: None,
            lit: None,
            cone: None,
            followed: None,
        })
    }

    #[test]
    fn everything_that_is_drawn_is_in_the_file_with_a_style_of_its_own() {
        let session = played();
        let picture = drawn(&session);
        assert!(picture.strokes.len() > 8, "{}", picture.strokes.len());
        let marks = [(120, "a & <b>".to_owned(), true)];
        let text =
            svg(Language::ENGLISH, &picture, session.names(), "Why? <i>", &marks, Some(900.0));
        for stroke in &picture.strokes {
            assert!(style(&stroke.class).is_some(), "no style for {:?}", stroke.class);
            assert!(text.contains(&stroke.path), "{:?}", stroke.class);
        }
        assert!(text.starts_with("<svg xmlns=\"http://www.w3.org/2000/svg\" "));
        for part in ["<title>Why? &lt;i&gt;</title>", "a &amp; &lt;b&gt;", ">n1</text>", "1.000 s"]
        {
            assert!(text.contains(part), "{part}");
        }
        assert!(!text.contains("class=") && !text.contains("var("), "needs no style sheet");
        assert!(!text.contains("NaN") && !text.contains("--"));
    }

    #[test]
    fn elements_are_closed_in_their_order() {
        let session = played();
        let text = svg(Language::ENGLISH, &drawn(&session), session.names(), "x", &[], None);
        let mut open = Vec::new();
        for tag in text.split('<').skip(1) {
            let name = tag.split([' ', '>', '/']).next().unwrap_or_default();
            if let Some(closed) = tag.strip_prefix('/') {
                let closed = closed.split('>').next();
                assert_eq!(open.pop(), closed, "{tag}");
            } else if !tag.split('>').next().is_some_and(|inside| inside.ends_with('/')) {
                open.push(name);
            }
        }
        assert_eq!(open, Vec::<&str>::new());
    }

    #[test]
    fn colours_are_those_of_the_page() {
        let style_sheet = include_str!("../../../style/page.css");
        for colour in [INK, QUIET, HAIRLINE, LEADER, CANDIDATE, FOLLOWER, FAULT, DOWN] {
            assert!(style_sheet.contains(colour), "{colour}");
        }
    }
}
