//! A machine's padlocks, and the count of things that have no room.

use lockstep_core::labs::system::view::HeldLock;

use crate::labs::locks::view::shapes::padlock;
use crate::labs::system::view::picture::{Picture, shape};
use crate::shared::geometry::{Area, Point};
use crate::shared::picture::{Font, Item, Role, disc, group, list};
use crate::shared::words::number::real;
use crate::shared::words::tr;

/// The most locks, tags or envelopes that a machine shows.
pub(super) const MAX_SHOWN: usize = 3;
/// The width of a count such as "+4".
pub(super) const COUNT: f64 = 19.0;
/// The width of a waiter with its arrow.
const WAITER: f64 = 35.0;

/// Returns how many of `count` things of width `pitch` are shown in `room`, beside a count of the
/// others.
pub(super) fn fitting(count: usize, pitch: f64, room: f64) -> usize {
    let fits = |shown: &usize| {
        real(*shown as u64) * pitch + if *shown < count { COUNT } else { 0.0 } <= room + 0.5
    };
    (1..=count.min(MAX_SHOWN)).rfind(fits).unwrap_or(count.min(1))
}

impl Picture<'_> {
    /// Draws the count of the things that are not shown, at the right end of their part.
    pub(super) fn more(&self, area: Area, left: f64, count: usize) -> Item {
        let at = Point::new(left, area.bottom() - 11.0);
        let is_shown = count > 0 && area.right() - left > COUNT - 4.0;
        is_shown.then(|| self.word("minor", at, Font::PLAIN.start(), &format!("+{count}"))).into()
    }

    /// Draws the locks that are held by the machine's own table, the order's first. Only the
    /// leader's are dark, because only the leader grants locks.
    pub(super) fn locks(&self, index: usize, area: Area) -> Item {
        let server = &self.view.servers[index];
        if !server.up {
            return Item::default();
        }
        let leads = self.view.situation.leader == Some(server.name);
        let mut held = self.system.shop.held_locks[index].clone();
        let pitch = area.height.clamp(33.0, 36.0);
        let count = fitting(held.len(), pitch, area.width);
        if let Some(at) = held.iter().skip(count).position(|lock| lock.item == self.item) {
            held.swap(0, count + at);
        }
        let hidden = held.len() - count;
        let body = |left: f64| {
            let height = 0.62 * area.height.min(40.0);
            Area::new(left + 3.0, area.bottom() - height, pitch - 6.0, height)
        };
        let draw = |class, left| padlock(class, body(left), 0.36 * area.height.min(40.0));
        let mut spare =
            area.width - pitch * real(count as u64) - if hidden > 0 { COUNT } else { 0.0 };
        let (mut left, mut parts) = (area.left, Vec::new());
        for lock in held.iter().take(count) {
            let name = if leads {
                self.language.item(&self.system.shop.stock[lock.item].name)
            } else {
                ""
            };
            let case = body(left);
            parts.push(list([
                draw(if lock.is_shared { "shared" } else { "" }, left),
                self.word("on-dark", case.centre(), Font::BOLD, &lock.holder.to_string()),
                self.label("", case, Font::PLAIN, &[name]),
            ]));
            left += pitch;
            if lock.waiter.is_some() && spare >= WAITER - 0.5 {
                parts.push(self.waiter(lock, Area { left, width: WAITER, ..case }, leads));
                (left, spare) = (left + WAITER, spare - WAITER);
            }
        }
        if held.is_empty() {
            parts.push(draw("free", left));
        }
        group("held-locks", [list(parts), self.more(area, left, hidden)])
            .class((!leads).then_some("is-replica"))
    }

    /// Draws the first waiter of a lock, with an arrow to the padlock on its left.
    fn waiter(&self, lock: &HeldLock, area: Area, leads: bool) -> Item {
        let at = Point::new(area.middle(), area.bottom() - 11.0);
        let name = lock.waiter.map(|name| name.to_string()).unwrap_or_default();
        let is_deadlocked = lock.waiter.is_some_and(|it| self.system.locks.cycle.contains(&it));
        let said = match lock.waiting - 1 {
            0 if leads => tr!(self.language, "waits", context = "a client, for a lock").to_owned(),
            0 => String::new(),
            others => format!("+{others}"),
        };
        let parts = [
            shape("waiter-arrow", at, 1.0, "M-11 0h-8m4-3.5l-4 3.5 4 3.5"),
            disc("waiter-disc", at, 11.0).role(Role::Sign),
            self.word("", at, Font::BOLD, &name),
            self.label("", area, Font::PLAIN, &[&said]),
        ];
        let tone = if is_deadlocked { "bad" } else { "busy" };
        group(if leads { tone } else { "minor" }, parts)
    }
}
