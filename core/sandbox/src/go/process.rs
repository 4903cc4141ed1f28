//! A running program: its memory, its clock and its unread input.

use std::fmt::Write;

use super::lines::{Event, Lines, print};
use super::{FUEL, Machine, Wasi, crash};
use crate::heap::Code;
use crate::image::Image;
use crate::limits::OUTPUT_BYTES;
use crate::pool::{Capacity, Pool, Snapshot};
use crate::{Cause, Counters, Handled, Heap, Stop};

const CAPACITY: Capacity = Capacity { running: 10, spare: 3, spare_bytes: 16 << 20 };

/// The program's time at the start of a run: 14 November 2023.
const EPOCH_NS: u64 = 1_700_000_000_000_000_000;

/// The distance between the clocks of two servers. Programs seed their timeouts from the clock, so
/// with equal clocks they would split their votes for ever.
const STAGGER_NS: u64 = 61_803_398_875;

/// The longest delay of the node's timer.
const MAX_DELAY_US: u64 = 3_600_000_000;

/// The most unread input. Further messages are lost, as at a full socket.
const MAX_UNREAD_BYTES: usize = 4 * OUTPUT_BYTES;

/// The most printed lines of one event. The console keeps no more.
const MAX_PRINTED_LINES: usize = 100;

/// Returns the heap of a program that has not started. `create` makes an instance of it.
pub fn heap(create: impl Fn() -> Box<dyn Machine> + 'static) -> Heap {
    let memory = Snapshot::new(Pool::new(CAPACITY, Box::new(create)), Image::default());
    Heap::of(Process {
        memory,
        clock: Clock::default(),
        unread: Vec::new(),
        lines: Lines::default(),
    })
}

#[derive(Clone)]
struct Process {
    memory: Snapshot<dyn Machine>,
    clock: Clock,
    unread: Vec<u8>,
    lines: Lines,
}

/// The program's clock. It follows the node's, but never goes back.
#[derive(Clone, Copy, Default)]
struct Clock {
    now_ns: u64,
    /// The node's time at the last event.
    node_us: u64,
    /// The time for which the node's one timer is set.
    wake_ns: Option<u64>,
}

impl Clock {
    fn advance(&mut self, event: &Event) {
        if let Some(index) = event.starting {
            self.now_ns = EPOCH_NS + index * STAGGER_NS + event.seed % 1_000_000;
        }
        let passed_us = event.time_us.saturating_sub(self.node_us);
        self.now_ns = self.now_ns.saturating_add(passed_us.saturating_mul(1_000));
        self.node_us = event.time_us;
        // A timer that is fired early takes the clock along, or the program would sleep on.
        if event.input.is_empty() {
            self.now_ns = self.now_ns.max(self.wake_ns.take().unwrap_or(0));
        }
    }

    /// Sets the node's timer for the program's next one, unless it is set for that time.
    fn set_timer(&mut self, wasi: &Wasi, effects: &mut String) {
        self.now_ns = wasi.now_ns;
        match (self.wake_ns, wasi.wake_ns) {
            (None, None) => {}
            // Each event computes the time again, from another reading of the clock.
            (Some(old_ns), Some(new_ns)) if old_ns.abs_diff(new_ns) < 2_000 => {}
            (Some(_), None) => {
                self.wake_ns = None;
                effects.push_str("C\t\"sleep\"\n");
            }
            (_, Some(wake_ns)) => {
                let delay_us = wake_ns.saturating_sub(self.now_ns).div_ceil(1_000);
                let delay_us = delay_us.min(MAX_DELAY_US);
                self.wake_ns = Some(self.now_ns.saturating_add(delay_us * 1_000));
                let _ = writeln!(effects, "T\t\"sleep\"\t{delay_us}\tsleep");
            }
        }
    }
}

impl Code for Process {
    fn copy(&self) -> Heap {
        Heap::of(self.clone())
    }

    fn handle(self: Box<Self>, event: &str) -> Handled {
        let Self { memory, mut clock, unread: mut input, mut lines } = *self;
        let event = lines.read_event(event).expect("the simulator writes valid events");
        clock.advance(&event);
        if input.len() < MAX_UNREAD_BYTES {
            input.extend(event.input.bytes());
        }
        let (now_ns, has_folder) = (clock.now_ns, lines.has_folder);
        let mut wasi =
            Wasi { now_ns, random_state: event.seed, input, has_folder, ..Wasi::default() };
        let memory = memory.run(|machine| {
            let has_returned = machine.step(&mut wasi);
            let counters = machine.counters();
            wasi.fuel += u64::from(FUEL.abs_diff(counters.fuel.max(0)));
            if has_returned { Ok(()) } else { Err(stop(&wasi, counters)) }
        });

        let (mut effects, console) = (String::new(), String::from_utf8_lossy(&wasi.console));
        let skipped = console.lines().count().saturating_sub(MAX_PRINTED_LINES);
        console.lines().skip(skipped).for_each(|line| print(line, &mut effects));
        let translated = lines.translate(&wasi.output, &mut effects);
        clock.set_timer(&wasi, &mut effects);
        let unread = wasi.input.split_off(wasi.read_bytes);
        let heap = memory.and_then(|memory| {
            translated.map(|()| Heap::of(Self { memory, clock, unread, lines }))
        });
        Handled { heap, effects, fuel: wasi.fuel }
    }
}

/// Finds the reason for a trap. Hosts word their traps differently, so it does not come from them.
fn stop(wasi: &Wasi, counters: Counters) -> Stop {
    match (&wasi.limit, counters) {
        (Some(limit), _) => limit.clone().into(),
        (_, Counters { fuel: ..0, .. }) => Cause::Busy.into(),
        (_, Counters { depth: ..0, .. }) => Cause::Depth.into(),
        _ => crash::stop(&String::from_utf8_lossy(&wasi.console), wasi.exit_code),
    }
}
