//! Draws a link as a QR code (ISO/IEC 18004), for a handout or a projector.

use std::fmt::Write as _;

use qrcodegen::{QrCode, QrCodeEcc};
use yew::prelude::*;

use crate::screens::paper::words::NO_CODE_FOR_LOCAL;
use crate::shared::words::{Language, tr};
use crate::tools::saved::link::is_local;

/// The maximum length of a link, in bytes. Its code has about 120 squares a side. Smaller squares
/// are too small for a phone's camera, on a handout or across a room.
pub(super) const LONGEST: usize = 1_200;
/// The white margin that the standard requires, in squares.
const MARGIN: i32 = 4;

/// Draws the code, black on white in every theme. Returns `None` if a phone could not use it: the
/// link is too long, or opens only on this computer.
pub(crate) fn picture(language: Language, link: &str) -> Option<Html> {
    if link.len() > LONGEST || is_local(link) {
        return None;
    }
    // Low error correction gives the largest squares. The encoder raises it if the size allows.
    let code = QrCode::encode_binary(link.as_bytes(), QrCodeEcc::Low).ok()?;
    let mut path = String::new();
    for y in 0..code.size() {
        for x in (0..code.size()).filter(|x| code.get_module(*x, y)) {
            // Writing to a `String` cannot fail.
            let _ = write!(path, "M{} {}h1v1h-1z", x + MARGIN, y + MARGIN);
        }
    }
    let side = code.size() + 2 * MARGIN;
    Some(html! {
        <svg
            class="qr"
            viewBox={format!("0 0 {side} {side}")}
            role="img"
            aria-label={tr!(language, "QR code")}
        >
            <rect width="100%" height="100%" fill="#fff" />
            <path d={path} fill="#000" shape-rendering="crispEdges" />
        </svg>
    })
}

/// Draws the code at the size of the window, with its title above and its link below.
pub(crate) fn wall(language: Language, title: String, link: &str) -> Html {
    let Some(code) = picture(language, link) else {
        let reason = if is_local(link) {
            language.translate(NO_CODE_FOR_LOCAL).to_owned()
        } else {
            language.too_long_for_code(link.len())
        };
        return html! { <p class="trouble">{ reason }</p> };
    };
    html! {
        <figure>
            <h3>{ title }</h3>
            { code }
            <figcaption>{ link }</figcaption>
        </figure>
    }
}
