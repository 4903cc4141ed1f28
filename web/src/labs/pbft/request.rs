//! The name and the look of a request. Each has a letter, and a colour and shape that go with it.

use lockstep_core::labs::pbft::picture::Tag;
use yew::prelude::*;

use crate::labs::declared::shapes::{SMALL, plate};
use crate::shared::geometry::Area;
use crate::shared::picture::{Font, Item, text};
use crate::shared::words::{Language, tr};

const COLOURS: [&str; 4] = ["request-a", "request-b", "request-c", "request-d"];

/// Returns the sign on a request's chip.
fn sign(tag: &Tag) -> String {
    tag.letter().unwrap_or(if *tag == Tag::Null { '∅' } else { '?' }).to_string()
}

/// Returns the name of a request in a sentence.
pub(super) fn name(language: Language, tag: &Tag) -> String {
    match tag {
        Tag::Null => "null".to_owned(),
        Tag::Forged => tr!(language, "a forgery").to_owned(),
        Tag::Request { .. } => sign(tag),
    }
}

/// Returns the class that gives a request its colour.
pub(super) fn colour(tag: Option<&Tag>) -> &'static str {
    match tag {
        Some(Tag::Request { place, .. }) => COLOURS[usize::try_from(place % 4).unwrap_or(0)],
        Some(Tag::Forged) => "request-forged",
        Some(Tag::Null) | None => "request-none",
    }
}

/// Draws a request in an area: solid if it `counts`, else hollow. No request is an empty seat.
pub(super) fn chip(tag: Option<&Tag>, area: Area, counts: bool) -> Item {
    let Some(tag) = tag else {
        return plate("seat vacant", area, 3.0, Item::default());
    };
    let is_round = matches!(tag, Tag::Request { place, .. } if place % 2 == 1);
    let radius = area.width.min(area.height) * if is_round { 0.5 } else { 0.16 };
    let font = Font::BOLD.sized((0.62 * area.height).max(SMALL));
    let class = classes!("seat", colour(Some(tag)), counts.then_some("counts"));
    plate(class, area, radius, text("", area.centre(), font, &sign(tag)))
}
