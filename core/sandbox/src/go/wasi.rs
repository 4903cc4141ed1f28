//! The calls of WASI (preview 1) that a program gets: its standard streams, a clock and random
//! bytes. Every other call fails, so the program reaches no file and no network. From version 3 on
//! it has a folder that stays empty: a file that it creates there is the console.
//!
//! All hosts share this code, and every address and length in it is untrusted.

use super::{Bytes, FUEL};
use crate::Cause;
use crate::limits::OUTPUT_BYTES;

/// The descriptors. [`IDLE`] becomes readable when all goroutines wait. Go looks for a folder under
/// the same number, and only opens files through it.
const INPUT: u32 = 0;
const OUTPUT: u32 = 1;
const CONSOLE: u32 = 2;
const IDLE: u32 = 3;
const FILE: u32 = 4;

/// WASI's flag that creates a file, and its type of a regular file.
const CREATE: u32 = 1;
const REGULAR_FILE: u8 = 4;

/// WASI's error numbers.
const SUCCESS: i32 = 0;
const AGAIN: i32 = 6;
const BAD_DESCRIPTOR: i32 = 8;
const NO_SUCH_FILE: i32 = 44;
const NOT_IMPLEMENTED: i32 = 52;

/// WASI's kinds of subscriptions, and the sizes of a subscription and of an event.
const CLOCK: u8 = 0;
const READABLE: u8 = 1;
const SUBSCRIPTION_BYTES: usize = 48;
const EVENT_BYTES: usize = 32;

const MAX_SUBSCRIPTIONS: u32 = 8;

/// The fuel of a call. Each byte that it moves costs one more.
const CALL_FUEL: u64 = 50;

/// The time that passes with each look at the clock. Programs expect two readings to differ.
const TICK_NS: u64 = 37;

/// An import of a program.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(missing_docs, reason = "`KNOWN` has each variant's name in WASI")]
pub enum Call {
    ArgumentSizes,
    Arguments,
    EnvironmentSizes,
    Clock,
    Random,
    Exit,
    Status,
    Folder,
    Read,
    Write,
    Poll,
    /// A call that does nothing, and succeeds.
    Ignored,
    /// Any other call. It fails.
    Unknown,
    FolderName,
    Open,
    FileStatus,
    /// A call that changes the folder or closes a file. With a folder it succeeds without effect.
    Tidy,
}

impl Call {
    /// The indexes of the arguments that any call needs. Only [`Self::Open`] needs the last two.
    pub const ARGUMENTS: [usize; 6] = [0, 1, 2, 3, 4, 8];

    /// The calls that are answered, by their names.
    pub const KNOWN: [(&str, Self); 20] = [
        ("args_sizes_get", Self::ArgumentSizes),
        ("args_get", Self::Arguments),
        ("environ_sizes_get", Self::EnvironmentSizes),
        ("clock_time_get", Self::Clock),
        ("random_get", Self::Random),
        ("proc_exit", Self::Exit),
        ("fd_fdstat_get", Self::Status),
        ("fd_prestat_get", Self::Folder),
        ("fd_read", Self::Read),
        ("fd_write", Self::Write),
        ("poll_oneoff", Self::Poll),
        ("sched_yield", Self::Ignored),
        ("fd_fdstat_set_flags", Self::Ignored),
        ("fd_sync", Self::Ignored),
        ("fd_prestat_dir_name", Self::FolderName),
        ("path_open", Self::Open),
        ("path_filestat_get", Self::FileStatus),
        ("path_create_directory", Self::Tidy),
        ("path_unlink_file", Self::Tidy),
        ("fd_close", Self::Tidy),
    ];

    /// Returns the call that an import names.
    #[must_use]
    pub fn named(name: &str) -> Self {
        Self::KNOWN.iter().find(|(known, _)| *known == name).map_or(Self::Unknown, |it| it.1)
    }
}

/// The world of a program during one event.
#[derive(Debug, Default)]
pub struct Wasi {
    pub(super) now_ns: u64,
    pub(super) random_state: u64,
    /// Standard input, of which [`Self::read_bytes`] have been read.
    pub(super) input: Vec<u8>,
    pub(super) read_bytes: usize,
    pub(super) output: Vec<u8>,
    /// The end of what was written to standard error.
    pub(super) console: Vec<u8>,
    /// The time of the program's next timer, as of the last moment at which all goroutines waited.
    pub(super) wake_ns: Option<u64>,
    pub(super) is_idle: bool,
    pub(super) has_folder: bool,
    pub(super) fuel: u64,
    pub(super) exit_code: Option<u32>,
    /// The limit that a call has reached.
    pub(super) limit: Option<Cause>,
}

fn put(memory: &mut (impl Bytes + ?Sized), address: u32, bytes: &[u8]) -> Option<i32> {
    memory.copy_in(address as usize, bytes).then_some(SUCCESS)
}

fn put_count(memory: &mut (impl Bytes + ?Sized), address: u32, count: usize) -> Option<i32> {
    put(memory, address, &count.to_le_bytes()[..4])
}

/// Returns the address and the length of the first buffer of a list. Go passes only one.
fn buffer(memory: &(impl Bytes + ?Sized), list: u32) -> Option<(u32, usize)> {
    let mut words = [[0; 4]; 2];
    memory.copy_out(list as usize, words.as_flattened_mut()).then_some(())?;
    Some((u32::from_le_bytes(words[0]), u32::from_le_bytes(words[1]) as usize))
}

impl Wasi {
    /// Answers a call, given its first four arguments; a missing one, or one of 64 bits, is 0.
    /// Returns its result, or `None` if the host must trap.
    ///
    /// A host that lets programs create files calls [`Self::answer_fully`] instead.
    pub fn answer(
        &mut self,
        call: Call,
        [a, b, c, d]: [i32; 4],
        memory: &mut (impl Bytes + ?Sized),
    ) -> Option<i32> {
        self.answer_fully(call, [a, b, c, d, 0, 0], memory)
    }

    /// Answers a call like [`Self::answer`], given its [`Call::ARGUMENTS`].
    pub fn answer_fully(
        &mut self,
        call: Call,
        arguments: [i32; 6],
        memory: &mut (impl Bytes + ?Sized),
    ) -> Option<i32> {
        self.charge(0)?;
        let [a, b, c, d, flags, opened] = arguments.map(i32::cast_unsigned);
        match (call, [a, b, c, d]) {
            (Call::Folder, [IDLE, address, ..]) if self.has_folder => {
                // A directory, whose name has one byte.
                put(memory, address, &[0, 0, 0, 0, 1, 0, 0, 0])
            }
            (Call::FolderName, [IDLE, name, ..]) if self.has_folder => put(memory, name, b"/"),
            (Call::Open, _) if self.has_folder && flags & CREATE != 0 => {
                put(memory, opened, &FILE.to_le_bytes())
            }
            (Call::Open | Call::FileStatus, _) if self.has_folder => Some(NO_SUCH_FILE),
            (Call::Tidy, _) if self.has_folder => Some(SUCCESS),
            (Call::Status, [FILE, address, ..]) if self.has_folder => {
                let mut status = [0; 24];
                status[0] = REGULAR_FILE;
                put(memory, address, &status)
            }
            (Call::ArgumentSizes, [count, size, ..]) => {
                put_count(memory, count, 1).and(put_count(memory, size, b"node\0".len()))
            }
            (Call::Arguments, [list, text, ..]) => {
                put(memory, list, &text.to_le_bytes()).and(put(memory, text, b"node\0"))
            }
            (Call::EnvironmentSizes, [count, size, ..]) => {
                put_count(memory, count, 0).and(put_count(memory, size, 0))
            }
            (Call::Clock, [_, _, time, _]) => {
                self.now_ns = self.now_ns.saturating_add(TICK_NS);
                put(memory, time, &self.now_ns.to_le_bytes())
            }
            (Call::Random, [address, length, ..]) => {
                self.charge(length as usize)?;
                put(memory, address, &Vec::from_iter((0..length).map(|_| self.random_byte())))
            }
            (Call::Exit, [code, ..]) => {
                self.exit_code = Some(code);
                None
            }
            (Call::Status, [descriptor @ ..=IDLE, address, ..]) => {
                // A character device. Those to read do not block, so Go waits for them in its poll.
                let mut status = [0; 24];
                (status[0], status[2]) = (2, 4 * u8::from(matches!(descriptor, INPUT | IDLE)));
                put(memory, address, &status)
            }
            (Call::Read, [INPUT, list, _, count]) => self.read(list, count, memory),
            (Call::Read, [IDLE, _, _, count]) => {
                let is_idle = std::mem::take(&mut self.is_idle);
                if is_idle { put_count(memory, count, 1) } else { Some(AGAIN) }
            }
            (Call::Write, [descriptor @ (OUTPUT | CONSOLE | FILE), list, _, count])
                if descriptor != FILE || self.has_folder =>
            {
                let length = self.write(descriptor, list, memory)?;
                put_count(memory, count, length)
            }
            (Call::Poll, [list, events, length @ ..=MAX_SUBSCRIPTIONS, count]) => {
                let mut subscriptions = vec![[0; SUBSCRIPTION_BYTES]; length as usize];
                memory.copy_out(list as usize, subscriptions.as_flattened_mut()).then_some(())?;
                let event = self.poll(&subscriptions);
                put(memory, events, event.as_slice().as_flattened())?;
                put_count(memory, count, event.iter().len())
            }
            (Call::Status | Call::Folder | Call::Read | Call::Write, _) => Some(BAD_DESCRIPTOR),
            (Call::Ignored, _) => Some(SUCCESS),
            _ => Some(NOT_IMPLEMENTED),
        }
    }

    fn charge(&mut self, bytes: usize) -> Option<()> {
        self.fuel += CALL_FUEL + bytes as u64;
        self.require(self.fuel <= FUEL.unsigned_abs().into(), Cause::Busy)
    }

    fn require(&mut self, holds: bool, limit: Cause) -> Option<()> {
        self.limit = (!holds).then_some(limit);
        holds.then_some(())
    }

    /// Returns the top byte of a linear congruential generator, with Knuth's constants for MMIX.
    const fn random_byte(&mut self) -> u8 {
        let product = self.random_state.wrapping_mul(6_364_136_223_846_793_005);
        self.random_state = product.wrapping_add(1_442_695_040_888_963_407);
        self.random_state.to_be_bytes()[0]
    }

    fn read(&mut self, list: u32, count: u32, memory: &mut (impl Bytes + ?Sized)) -> Option<i32> {
        let ((address, room), unread) = (buffer(memory, list)?, &self.input[self.read_bytes..]);
        if unread.is_empty() {
            return Some(AGAIN);
        }
        let length = unread.len().min(room);
        put(memory, address, &unread[..length])?;
        self.read_bytes += length;
        put_count(memory, count, length)
    }

    /// Takes as much of a buffer as one event may write, and returns that length.
    fn write(&mut self, to: u32, list: u32, memory: &(impl Bytes + ?Sized)) -> Option<usize> {
        let (address, length) = buffer(memory, list)?;
        let length = length.min(OUTPUT_BYTES);
        self.charge(length)?;
        if self.console.len() > 2 * OUTPUT_BYTES {
            self.console.drain(..self.console.len() - OUTPUT_BYTES);
        }
        let stream = if to == OUTPUT { &mut self.output } else { &mut self.console };
        let start = stream.len();
        stream.resize(start + length, 0);
        memory.copy_out(address as usize, &mut stream[start..]).then_some(())?;
        self.require(self.output.len() <= OUTPUT_BYTES, Cause::Output).and(Some(length))
    }

    /// Returns the event that ends a wait, unless that is its timeout.
    fn poll(&mut self, subscriptions: &[[u8; SUBSCRIPTION_BYTES]]) -> Option<[u8; EVENT_BYTES]> {
        // A subscription has the caller's tag at 0, its kind at 8, a descriptor at 16, and a
        // timeout at 24. An event has the tag at 0, and its kind at 10.
        let readable = |descriptor: u32| {
            let mut reads = subscriptions.iter().filter(|it| it[8] == READABLE);
            let subscription = reads.find(|it| it[16..20] == descriptor.to_le_bytes())?;
            let mut event = [0; EVENT_BYTES];
            event[..8].copy_from_slice(&subscription[..8]);
            event[10] = READABLE;
            Some(event)
        };
        let clock = subscriptions.iter().find(|it| it[8] == CLOCK);
        let timeout_ns = clock.map(|it| u64::from_le_bytes(it.as_chunks().0[3]));
        let input = readable(INPUT).filter(|_| self.read_bytes < self.input.len());
        if input.is_some() || timeout_ns == Some(0) {
            return input;
        }
        // Go blocks only when all goroutines wait: end the event.
        self.wake_ns = timeout_ns.map(|timeout_ns| self.now_ns.saturating_add(timeout_ns));
        let idle = readable(IDLE);
        self.is_idle = idle.is_some();
        if !self.is_idle {
            // The event cannot end, as in a package's `init`: let the time pass at once.
            self.now_ns = self.wake_ns.unwrap_or(self.now_ns);
        }
        idle
    }
}
