//! The lines of text in the picture. In little room, they get lighter type before shorter words.

use crate::labs::system::plan::Shape;
use crate::labs::system::view::picture::Picture;
use crate::shared::geometry::font::Anchor;
use crate::shared::geometry::{Area, Point};
use crate::shared::picture::{Font, Item, fitted, left_out, list, text};

/// The type of titles and names at a desk.
pub(super) const LARGE: Font = Font::BOLD.sized(15.0);

impl Picture<'_> {
    /// Writes a name or a number, unless the picture is a miniature.
    pub(super) fn word(&self, class: &'static str, at: Point, font: Font, said: &str) -> Item {
        (self.plan.shape != Shape::Miniature).then(|| text(class, at, font, said)).into()
    }

    /// Writes one of `forms` along the top of `line`, if the plan has room for such a line.
    pub(super) fn text(&self, class: &'static str, line: Area, font: Font, forms: &[&str]) -> Item {
        if self.plan.shape == Shape::Miniature || line.width <= 0.0 || forms[0].is_empty() {
            return Item::default();
        }
        let font = font.shrunk(forms[0], line.width);
        let font = Font { is_bold: font.is_bold && font.fits(forms[0], line.width), ..font };
        let x = match font.anchor {
            Anchor::Start => line.left,
            Anchor::Middle => line.middle(),
            Anchor::End => line.right(),
        };
        fitted(class, Point::new(x, line.top), font, forms, line.width)
    }

    /// Writes the first of `forms` that fits, or records that the label is left out.
    pub(super) fn whole(
        &self,
        class: &'static str,
        line: Area,
        font: Font,
        forms: &[&str],
    ) -> Item {
        match forms.iter().find(|form| !form.is_empty() && Font::PLAIN.fits(form, line.width)) {
            Some(form) => self.text(class, line, font, &[*form]),
            None => self.left_out(forms[0]),
        }
    }

    /// Records that a label has found no room. A miniature has no labels.
    pub(super) fn left_out(&self, said: &str) -> Item {
        (self.plan.shape != Shape::Miniature && !said.is_empty()).then(|| left_out(said)).into()
    }

    /// Writes the label below a machine's part.
    pub(super) fn label(
        &self,
        class: &'static str,
        part: Area,
        font: Font,
        forms: &[&str],
    ) -> Item {
        let line = part.inset(-3.0, 0.0).shifted(0.0, part.height + 8.0);
        if self.plan.has_labels {
            self.whole(class, line, font, forms)
        } else {
            self.left_out(forms[0])
        }
    }
}

/// Writes the first of `forms` that fits along the top of `line`. A form has two parts, each with
/// its class, and the second is plain.
pub(super) fn two_tones(
    classes: [&'static str; 2],
    line: Area,
    font: Font,
    forms: &[[&str; 2]],
) -> Item {
    let indent =
        |font: Font, first: &str| if first.is_empty() { 0.0 } else { font.width(first) + 4.0 };
    let mut tries = forms.iter().flat_map(|form| [(font, *form), (Font::PLAIN, *form)]);
    let (font, [first, second]) = tries
        .find(|(font, [first, second])| Font::PLAIN.fits(second, line.width - indent(*font, first)))
        .unwrap_or((Font::PLAIN, forms[forms.len() - 1]));
    let part = |class, indent: f64, font: Font, said: &str| {
        let at = Point::new(line.left + indent, line.top);
        (!said.is_empty()).then(|| fitted(class, at, font.start(), &[said], line.width - indent))
    };
    let rest = part(classes[1], indent(font, first), Font::PLAIN, second);
    list([part(classes[0], 0.0, font, first).into(), rest.into()])
}
