//! The time axis below a recording's lanes.

use lockstep_core::recording::time::{POSITION_US, Scale};
use lockstep_core::sim::time::SECOND_US;

use crate::player::timeline::Frame;
use crate::player::timeline::ruler::{label_length, tick_us};
use crate::shared::words::Language;
use crate::shared::words::number::whole;

/// The tick intervals for times of day. They divide a minute or an hour, unlike decimal intervals.
const CLOCK_STEPS_S: [u64; 7] = [10, 15, 30, 60, 120, 300, 600];

/// Lists the ticks of a frame, each with its label. A label is empty if it has no room.
pub(super) fn ticks(frame: &Frame, scale: Scale, language: Language) -> Vec<(u64, String)> {
    let round_us = tick_us(frame.span_us());
    let step_us = match scale {
        Scale::Dates if round_us > 10 * SECOND_US => {
            let mut steps_us = CLOCK_STEPS_S.iter().map(|step_s| step_s * SECOND_US);
            steps_us.find(|step_us| frame.span_us() <= 10 * step_us).unwrap_or(round_us)
        }
        Scale::Dates | Scale::Seconds => round_us,
        Scale::Lines | Scale::Events => round_us.max(POSITION_US),
    };
    let decimals = 6_usize.saturating_sub(step_us.ilog10() as usize);
    let unit = if scale == Scale::Seconds { " s" } else { "" };
    let label = |time_us| language.decimal(&scale.number(time_us, decimals)) + unit;
    let apart_px = whole(frame.x(frame.from_us + step_us)).unsigned_abs().max(1);
    // The first and last labels are aligned to one side, so each needs half a label more room.
    let every =
        (label_length(&label(frame.to_us)).unsigned_abs() * 3 / 2).div_ceil(apart_px).max(1);
    let tick = |tick: u64| {
        (
            tick * step_us,
            if tick.is_multiple_of(every) { label(tick * step_us) } else { String::new() },
        )
    };
    (frame.from_us.div_ceil(step_us)..=frame.to_us / step_us).map(tick).collect()
}
