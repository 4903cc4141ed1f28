//! The layout of the log table in the manual mode, where it replaces the ring of servers.
//!
//! Each server has a row: its waiting messages, its disc, role, term and timer, and its log. In a
//! narrow room the messages have a line of their own, below the rest. The clients share the last
//! line. All text has 12 units or more.

use lockstep_core::lab::Names;

use crate::shared::geometry::room::LEAST_SCALE;
use crate::shared::geometry::{Area, Form, Layout, Room};
use crate::shared::table::Own;

/// The width at which a projector of 1280 × 720 shows 12 units as 18 pixels.
const FULL_WIDTH: f64 = 820.0;
/// The least width of a table whose messages wait beside their nodes.
const LEAST_WIDTH: f64 = 660.0;
/// The width of a table whose messages wait below their nodes.
const STACKED_WIDTH: f64 = 366.0;
/// The scale down to which a table shrinks before it becomes narrower than [`FULL_WIDTH`].
const LEGIBLE_SCALE: f64 = 1.2;
/// The height of a message or a button for a pointer, and for a finger.
const TARGETS: [f64; 2] = [23.0, 37.0];
/// The height to which a finger's targets shrink so that an exercise fits its room.
const LOW_TARGET: f64 = 27.0;
/// The least height of a message for a pointer, where that gains a line of slots.
const LOW_SLOT: f64 = 19.0;
/// The gap between two slots.
const GAP: f64 = 2.0;
/// The width that stays free at the left for the line on which replies wait.
pub(crate) const GUTTER: f64 = 10.0;
/// The height of the key below the rows.
const FOOT_HEIGHT: f64 = 18.0;
/// The most entries that a log may start with for timers to have room for their word.
const MAX_SHORT_LOG: usize = 5;
/// The width of the button for the messages and timers that have no slot.
const REST_WIDTH: f64 = 42.0;

/// The measures of the table.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct LogRows {
    /// Whether messages wait below their node, and not beside it.
    pub(crate) is_stacked: bool,
    pub(crate) width: f64,
    /// The height of the line of titles and indexes.
    pub(crate) head_height: f64,
    /// The height of a message or a button.
    target: f64,
    row_height: f64,
    foot_height: f64,
    /// The widths of the inbox, disc, role, term and timer. The log has the rest.
    widths: [f64; 5],
    servers: u8,
    clients: u8,
}

/// The parts of a server's row.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct ServerRow {
    pub(crate) whole: Area,
    pub(crate) inbox: Area,
    pub(crate) disc: Area,
    pub(crate) role: Area,
    pub(crate) term: Area,
    pub(crate) timer: Area,
    /// The cells of the log. The arrow of its next index lies below them.
    pub(crate) log: Area,
}

/// The parts of a client's share of the last line.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct ClientRow {
    pub(crate) slot: Area,
    pub(crate) disc: Area,
    /// The button that makes a request, if there is room for it.
    pub(crate) verb: Option<Area>,
    pub(crate) timer: Area,
    /// The latest operation and its outcome, if there is room for them.
    pub(crate) state: Option<Area>,
}

impl Layout {
    /// Returns the measures of the rows, if the log table has replaced the ring.
    pub(crate) fn log_rows(&self) -> Option<&LogRows> {
        self.own.as_ref()?.get()
    }

    /// Lays out a cluster as rows. `longest_log` is the most entries that a server starts with.
    pub(crate) fn of_log_rows(names: Names, longest_log: usize, room: Room, told: bool) -> Self {
        let (rows, height) = LogRows::fit(names, longest_log, room, told);
        let discs = (0..rows.servers).map(|server| rows.server(server).disc);
        let discs = discs.chain((0..rows.clients).map(|client| rows.client(client).disc));
        let others: Vec<_> = discs.map(Area::card).collect();
        Self {
            form: room.form,
            width: rows.width,
            height,
            told,
            speakers: Some(others.len()),
            has_own_clients: true,
            others,
            own: Some(Own::new(rows)),
            ..Self::wide_frame(names.servers)
        }
    }
}

impl LogRows {
    /// Returns the measures that fill a room, and the height of the drawing.
    fn fit(names: Names, longest_log: usize, room: Room, told: bool) -> (Self, f64) {
        let usual_px = if room.form == Form::Wide { [1_248, 490] } else { [366, 470] };
        let [width_px, height_px] = room.size_px.unwrap_or(usual_px).map(|px| f64::from(px.max(1)));
        let is_stacked = width_px < LEAST_WIDTH * LEAST_SCALE;
        // A story or an exercise has no stepper, and on a phone a key only if there is room.
        let is_bare = is_stacked && told;
        let mut rows = Self {
            is_stacked,
            width: STACKED_WIDTH,
            head_height: if is_bare { 18.0 } else { TARGETS[usize::from(is_stacked)] + 3.0 },
            target: TARGETS[usize::from(is_stacked)],
            row_height: 0.0,
            foot_height: if is_bare { 0.0 } else { FOOT_HEIGHT },
            widths: [0.0, 40.0, 74.0, 28.0, 45.0],
            servers: names.servers,
            clients: names.clients,
        };
        if is_bare {
            let lines = 2.0 * f64::from(rows.servers) + rows.clients_height() / (rows.target + 4.0);
            let line = (height_px * STACKED_WIDTH / width_px - rows.head_height) / lines;
            rows.target = (line - 4.0).clamp(LOW_TARGET, rows.target);
        }
        let (servers, pitch) = (f64::from(rows.servers), rows.target + GAP);
        let mut fixed = rows.head_height + rows.clients_height() + rows.foot_height;
        let least_row = if is_stacked { 2.0 * pitch + 4.0 } else { pitch + 2.0 };
        let mut scale = width_px / STACKED_WIDTH;
        if !is_stacked {
            let by_width = (width_px / FULL_WIDTH).max(LEGIBLE_SCALE.min(width_px / LEAST_WIDTH));
            scale = by_width.min(height_px / (fixed + least_row * servers)).max(LEAST_SCALE);
            rows.width = width_px / scale;
            let has_words = longest_log <= MAX_SHORT_LOG && rows.width > FULL_WIDTH - 1.0;
            let (timer, share) = if has_words { (94.0, 0.655) } else { (38.0, 0.51) };
            rows.widths = [(rows.width - 150.0 - timer) * share, 36.0, 82.0, 32.0, timer];
        }
        if is_bare
            && rows.clients > 0
            && height_px / scale >= fixed + least_row * servers + FOOT_HEIGHT
        {
            (rows.foot_height, fixed) = (FOOT_HEIGHT, fixed + FOOT_HEIGHT);
        }
        let share = (height_px / scale - fixed) / servers;
        rows.row_height = share.clamp(least_row, 3.0 * pitch + 12.0);
        (rows, fixed + rows.row_height * servers)
    }

    /// Returns the most clients in one line.
    const fn clients_per_line(&self) -> u8 {
        if self.is_stacked { 2 } else { 4 }
    }

    fn clients_height(&self) -> f64 {
        // In a narrow room, the line also holds the button for the rest.
        let lines = self.clients.div_ceil(self.clients_per_line()).max(self.is_stacked.into());
        f64::from(lines) * (self.target + 4.0)
    }

    /// Returns the `y` at which the servers' rows end.
    pub(crate) fn bottom(&self) -> f64 {
        self.head_height + self.row_height * f64::from(self.servers)
    }

    /// Returns the parts of a server's row.
    pub(crate) fn server(&self, server: u8) -> ServerRow {
        let top = self.head_height + self.row_height * f64::from(server);
        let whole = Area::new(0.0, top, self.width, self.row_height);
        let line =
            if self.is_stacked { Area { height: self.target + 4.0, ..whole } } else { whole };
        let mut left = 0.0;
        let [beside, disc, role, term, timer] = self.widths.map(|width| {
            left += width;
            Area { left: left - width, width, ..line }
        });
        let inbox = if self.is_stacked {
            Area { top: line.bottom(), height: whole.height - line.height - GAP, ..whole }
        } else {
            Area { left: GUTTER, width: beside.width - GUTTER, ..beside }
        };
        let side = (line.height - 2.0).min(disc.width - 2.0).min(self.target.max(34.0));
        let cells = (line.height - 14.0).clamp(19.0, 34.0);
        let rise = if line.height < 48.0 { 2.0 } else { 0.0 };
        let is_icon = timer.width < 2.0 * self.target;
        let button = if is_icon { self.target.max(side - 4.0) } else { timer.width - 9.0 };
        let button_height = if is_icon { button } else { self.target };
        ServerRow {
            whole,
            inbox,
            disc: Area::around(disc.centre(), (side, side)),
            role: Area { left: role.left + 3.0, width: role.width - 3.0, ..role },
            term,
            timer: Area::around(timer.centre(), (button, button_height)),
            log: Area::new(
                left,
                line.centre().y - cells / 2.0 - rise,
                self.width - left - 2.0,
                cells,
            ),
        }
    }

    /// Lists the slots of a server's row, from its node outwards. `waiting` is the number of its
    /// messages: a single one in a low row gets the room that its whole label needs.
    pub(crate) fn slots(&self, server: u8, waiting: usize) -> Vec<Area> {
        let inbox = self.server(server).inbox;
        let least = if self.is_stacked { self.target } else { LOW_SLOT };
        let lines = (2..=3).rfind(|lines| f64::from(*lines) * (least + GAP) <= inbox.height - GAP);
        let lines: u8 = lines.unwrap_or(1);
        let height = ((inbox.height - GAP) / f64::from(lines) - GAP).clamp(least, self.target);
        let pitch = height + GAP;
        let columns = if self.is_stacked { 3 } else { 2 };
        let top = inbox.centre().y - (f64::from(lines) * pitch - GAP) / 2.0;
        let slot = |column: u8, line: u8| {
            let Area { left, width, .. } = inbox.column(column, columns);
            Area::new(left + GAP / 2.0, top + pitch * f64::from(line), width - GAP, height)
        };
        if self.is_stacked {
            return (0..lines * columns).map(|nth| slot(nth % columns, nth / columns)).collect();
        }
        let whole = |line: u8| slot(0, line).union(slot(1, line));
        let far = |line: u8, share: f64| Area { width: inbox.width * share - GAP, ..whole(line) };
        let near =
            |line: u8, share: f64| far(line, share).shifted(inbox.width * (1.0 - share), 0.0);
        // The first request takes the first slot and the first reply the last, so those are long.
        match lines {
            1 if waiting == 1 => vec![near(0, 0.9), far(0, 0.9)],
            1 => vec![slot(1, 0), slot(0, 0)],
            2 => vec![near(0, 0.62), near(1, 0.38), far(0, 0.38), far(1, 0.62)],
            _ => vec![whole(1), slot(1, 0), slot(0, 0), whole(2)],
        }
    }

    /// Returns the parts of a client's share of the last line.
    pub(crate) fn client(&self, client: u8) -> ClientRow {
        let (target, per_line) = (self.target, self.clients_per_line().min(self.clients));
        let top = self.bottom() + f64::from(client / per_line) * (target + 4.0) + 3.0;
        let at = |left: f64, width: f64| Area::new(left, top, width, target);
        if !self.is_stacked && self.clients == 1 {
            let ServerRow { inbox, disc, role, term, timer, log, .. } = self.server(0);
            let slot = inbox.column(1, 2);
            return ClientRow {
                slot: at(slot.left + GAP / 2.0, slot.width - GAP),
                disc: at(disc.left, disc.width),
                verb: Some(at(role.left, role.width + term.width - 8.0)),
                timer: at(timer.left, timer.width),
                state: Some(at(log.left + 2.0, log.width - 2.0)),
            };
        }
        let line = at(0.0, self.width - if self.is_stacked { REST_WIDTH } else { 0.0 });
        let share = line.column(client % per_line, per_line);
        let side = target.max(30.0);
        let slot = (share.width - side - target - 4.0 * GAP).min(if self.is_stacked {
            120.0
        } else {
            170.0
        });
        let disc = at(share.left + slot + GAP, side);
        let timer = at(disc.left + side + GAP, target);
        let left = timer.left + target + 2.0 * GAP;
        let state = Some(at(left, share.left + share.width - left - GAP));
        let state = state.filter(|state| state.width >= 80.0);
        ClientRow { slot: at(share.left, slot), disc, verb: None, timer, state }
    }

    /// Returns the place of the button for the messages and timers that have no slot.
    pub(crate) fn rest(&self) -> Area {
        match self.is_stacked {
            true => {
                Area::new(self.width - REST_WIDTH, self.bottom() + 3.0, REST_WIDTH, self.target)
            }
            false => Area::new(0.0, 0.0, REST_WIDTH, self.target),
        }
    }

    /// Returns the place of the stepper for the number of servers, if the head has room for it.
    pub(crate) fn stepper(&self) -> Option<Area> {
        let ServerRow { role, log, .. } = self.server(0);
        let (right, width) = match self.is_stacked {
            true => (log.left - 6.0, log.left - 6.0),
            false => (role.left + role.width - 10.0, 140.0),
        };
        let area = Area::new(right - width, 0.0, width, self.target);
        (self.head_height >= self.target).then_some(area)
    }

    /// Returns the line of the key below the rows, if there is one.
    pub(crate) fn foot(&self) -> Option<Area> {
        if self.is_stacked && self.clients == 0 && self.foot_height == 0.0 {
            return Some(Area { left: 2.0, width: self.width - REST_WIDTH - 4.0, ..self.rest() });
        }
        let top = self.bottom() + self.clients_height();
        (self.foot_height > 0.0).then(|| Area::new(2.0, top, self.width - 4.0, self.foot_height))
    }
}

#[cfg(test)]
mod tests;
