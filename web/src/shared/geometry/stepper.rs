//! The place of a stepper: a number of the configuration, between a − and a +.
//!
//! A lab's picture only lists its steppers. The lazy UI draws them, and applies their steps.

use crate::shared::geometry::Area;

/// The width of a stepper's pill, as a multiple of its height.
const ASPECT: f64 = 3.0;
/// The height of a label above its pill, as a multiple of the text size.
const LINE: f64 = 1.35;

/// The number that a stepper changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Counted {
    Servers,
    /// A setting, or a parameter of a declared lab, by its name in files.
    Named(&'static str),
}

/// A stepper in a picture.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Stepper {
    pub counted: Counted,
    /// The translated label, which may be empty.
    pub label: &'static str,
    /// The room of the label. The label stands next to the pill.
    pub label_area: Area,
    /// The outline of the buttons and the value.
    pub pill: Area,
    /// The font size of the label and the value.
    pub size: f64,
}

impl Stepper {
    /// Places the pill at the right end of `area`, and the label to its left. The pill is as high
    /// as the area, and three times as wide.
    #[must_use]
    pub fn beside(counted: Counted, label: &'static str, area: Area, size: f64) -> Self {
        let width = (ASPECT * area.height).min(area.width);
        let pill = Area { left: area.left + area.width - width, width, ..area };
        let label_area = Area { width: (area.width - width - 0.45 * size).max(0.0), ..area };
        Self { counted, label, label_area, pill, size }
    }

    /// Places the label in a line at the top of `area`, and the pill in the middle below it.
    #[must_use]
    pub fn below(counted: Counted, label: &'static str, area: Area, size: f64) -> Self {
        let label_area = Area { height: LINE * size, ..area };
        let height = area.height - label_area.height;
        let width = (ASPECT * height).min(area.width);
        let pill = Area::new(area.middle() - width / 2.0, label_area.bottom(), width, height);
        Self { counted, label, label_area, pill, size }
    }
}
