//! Calls into QuickJS: compiling a program, and running one event.
//!
//! A JavaScript value is the address of a box in the engine's memory. Every address and length that
//! the engine returns is untrusted, and is used only through the instance's bounds checks.

use crate::VERSION;
use crate::instance::{Counters, Export, Instance};
use crate::limits::{DEPTH, HARD_FUEL, HEAP_BYTES, OUTPUT_BYTES, SOFT_FUEL, STACK_BYTES};
use crate::stop::{Cause, Stop};

/// The JavaScript of one version of the sandbox.
struct Scripts {
    prelude: &'static str,
    /// A function that turns an error into the text that [`Stop::described`] parses.
    describe: &'static str,
}

/// The scripts of each version, from 1 on.
const SCRIPTS: [Scripts; VERSION as usize] = [
    Scripts {
        prelude: include_str!("prelude-1.js"),
        describe: r"(e) => `${/node\.js:(\d+)/.exec(e?.stack)?.[1] ?? 0} ${e}`.slice(0, 500)",
    },
    SECOND,
    SECOND,
];

/// The scripts of version 2. Version 3 differs only in its test, and for Go. Each byte of a script
/// costs fuel, so even its indentation must stay.
const SECOND: Scripts = Scripts {
    prelude: include_str!("prelude.js"),
    describe: r"(e) => {
            const lines = [...`${e?.stack}`.matchAll(/node\.js:(\d+)/g)].map((it) => it[1]);
            let text = 'an object';
            try {
                const isData = typeof e === 'object' && !(e instanceof Error);
                text = isData ? JSON.stringify(e) : String(e);
            } catch {}
            return `${lines.join() || 0} ${text}`.slice(0, 500);
        }",
};

/// The built-in objects beyond the basic ones: `eval`, `RegExp`, `JSON`, `Map` and `Set`, `Promise`
/// and `BigInt`. There is no `Date`, `Proxy`, `WeakRef` or typed array.
const INTRINSICS: i32 = 0b1_1010_1110;

/// The free memory of a new heap. Most heaps then never grow, and can reuse each other's instances.
const ROOM_BYTES: i32 = 384 << 10;

const FULL: Counters = Counters { fuel: HARD_FUEL, depth: DEPTH };

/// Addresses in the engine's memory. They are the same in all copies of a heap.
#[derive(Clone, Copy, Default)]
pub(crate) struct Handles {
    /// The prelude's entry point.
    step: i32,
    describe: i32,
    undefined: i32,
    /// Room for the arguments of one call, or for a length.
    scratch: i32,
}

pub(crate) struct Engine<'a> {
    instance: &'a mut dyn Instance,
    handles: Handles,
    /// The fuel taken before the counters were last reset.
    taken: u64,
}

impl<'a> Engine<'a> {
    fn new(instance: &'a mut dyn Instance, handles: Handles) -> Self {
        instance.set_counters(FULL);
        // Rejections after an event's end, as in `show`, are no part of the memory. They must not
        // reach a later event, or the next heap that uses the instance.
        instance.take_rejections();
        Self { instance, handles, taken: 0 }
    }

    /// Starts the engine in a new instance, and compiles the prelude and `source`.
    pub(crate) fn compile(
        instance: &'a mut dyn Instance,
        version: u8,
        source: &str,
    ) -> Result<Handles, Stop> {
        let scripts = &SCRIPTS[usize::from(version) - 1];
        let mut engine = Self::new(instance, Handles::default());
        engine.call(Export::Initialize, &[])?;
        engine.call(Export::CreateRuntime, &[INTRINSICS])?;
        engine.call(Export::LimitStack, &[STACK_BYTES])?;
        engine.call(Export::LimitHeap, &[HEAP_BYTES])?;
        engine.call(Export::WatchInterrupts, &[1])?;
        engine.call(Export::WatchRejections, &[1])?;
        engine.handles.scratch = engine.call(Export::Allocate, &[12])?;
        engine.handles.undefined = engine.call(Export::Undefined, &[])?;
        engine.handles.describe = engine.evaluate("api", scripts.describe)?;
        let prelude = engine.evaluate("api", scripts.prelude)?;
        // The wrapper allows `await` at the top level, and keeps the lines' numbers.
        // A hashbang is allowed only before the wrapper, so it becomes a comment.
        let comment = if version > 1 && source.starts_with("#!") { "//" } else { "" };
        let wrapped = format!("(async function () {{ 'use strict'; {comment}{source}\n}})");
        let last_line = u32::try_from(source.lines().count().max(1)).unwrap_or(u32::MAX);
        let main = engine
            .evaluate("node.js", &wrapped)
            .map_err(|stop| Stop { line: stop.line.map(|line| line.min(last_line)), ..stop })?;
        engine.handles.step = engine.apply(prelude, &[main])?;
        let room = engine.call(Export::Allocate, &[ROOM_BYTES])?;
        engine.call(Export::Free, &[room])?;
        Ok(engine.handles)
    }

    /// Runs one event. Returns its effects, the reason why the code stopped if it did, and the fuel
    /// that it took.
    pub(crate) fn handle(
        instance: &'a mut dyn Instance,
        handles: Handles,
        event: &str,
    ) -> (String, Option<Stop>, u64) {
        let mut engine = Self::new(instance, handles);
        let result = engine.run(event);
        let fuel = engine.fuel_taken();
        match result {
            // The engine looks at the fuel only now and then.
            Ok(effects) if fuel > SOFT_FUEL.unsigned_abs().into() => {
                (effects, Some(Cause::Fuel.into()), fuel)
            }
            Ok(effects) => (effects, None, fuel),
            Err(stop) => (engine.effects_before_error().unwrap_or_default(), Some(stop), fuel),
        }
    }

    fn run(&mut self, event: &str) -> Result<String, Stop> {
        let Handles { step, undefined, .. } = self.handles;
        let (address, length) = self.put(event)?;
        let text = self.call(Export::NewString, &[address, length])?;
        self.call(Export::Free, &[address])?;
        let result = self.apply(step, &[text])?;
        self.free(&[result, text])?;
        loop {
            match self.call(Export::RunJob, &[])? {
                0 => break,
                1 => {}
                _ => return Err(self.exception()),
            }
        }
        for &[promise, reason, is_handled] in self.instance.take_rejections().as_chunks().0 {
            let arguments = [undefined, promise, reason];
            let result = self.apply(step, &arguments[..if is_handled == 0 { 3 } else { 2 }])?;
            self.free(&[result, promise, reason])?;
        }
        let effects = self.apply(step, &[undefined])?;
        self.take_text(effects)
    }

    /// Fetches the effects of an event that has failed, for its console output.
    fn effects_before_error(&mut self) -> Result<String, Stop> {
        let Counters { fuel, depth } = self.instance.counters();
        if fuel < 0 || depth != DEPTH {
            return Err(Cause::Trap.into());
        }
        let effects = self.apply(self.handles.step, &[])?;
        self.take_text(effects)
    }

    fn fuel_taken(&self) -> u64 {
        self.taken + u64::from(HARD_FUEL.abs_diff(self.instance.counters().fuel.max(0)))
    }

    /// Calls an export. Hosts word their traps differently, so the cause comes from the counters.
    fn call(&mut self, export: Export, arguments: &[i32]) -> Result<i32, Stop> {
        self.instance.call(export, arguments).ok_or_else(|| match self.instance.counters() {
            Counters { fuel: ..0, .. } => Cause::Fuel.into(),
            Counters { depth: ..0, .. } => Cause::Depth.into(),
            _ => Cause::Trap.into(),
        })
    }

    fn free(&mut self, values: &[i32]) -> Result<(), Stop> {
        values.iter().try_for_each(|value| self.call(Export::FreeValue, &[*value]).map(drop))
    }

    fn write(&mut self, address: i32, bytes: &[u8]) -> Result<(), Stop> {
        let is_written = self.instance.write(address.cast_unsigned() as usize, bytes);
        if is_written { Ok(()) } else { Err(Cause::Trap.into()) }
    }

    fn read(&self, address: i32, into: &mut [u8]) -> Result<(), Stop> {
        let is_read = self.instance.read(address.cast_unsigned() as usize, into);
        if is_read { Ok(()) } else { Err(Cause::Trap.into()) }
    }

    /// Copies a text into the engine, with a zero at its end. Returns its address and length.
    fn put(&mut self, text: &str) -> Result<(i32, i32), Stop> {
        let length = i32::try_from(text.len()).ok().filter(|length| *length < HEAP_BYTES);
        let length = length.ok_or(Cause::Memory)?;
        let address = self.call(Export::Allocate, &[length + 1])?;
        if address == 0 {
            return Err(Cause::Memory.into());
        }
        self.write(address, &[text.as_bytes(), &[0]].concat())?;
        Ok((address, length))
    }

    fn evaluate(&mut self, file: &str, source: &str) -> Result<i32, Stop> {
        let ((address, length), (name, _)) = (self.put(source)?, self.put(file)?);
        let value = self.call(Export::Evaluate, &[address, length, name, 0])?;
        let value = self.checked(value)?;
        self.call(Export::Free, &[address])?;
        Ok(value)
    }

    /// Calls a JavaScript function with up to three arguments. The result may be an exception.
    fn invoke(&mut self, function: i32, arguments: &[i32]) -> Result<i32, Stop> {
        let (mut words, mut count) = ([[0; 4]; 3], 0);
        for (word, argument) in words.iter_mut().zip(arguments) {
            *word = argument.to_le_bytes();
            count += 1;
        }
        let Handles { scratch, undefined, .. } = self.handles;
        self.write(scratch, words.as_flattened())?;
        self.call(Export::Call, &[function, undefined, count, scratch])
    }

    fn apply(&mut self, function: i32, arguments: &[i32]) -> Result<i32, Stop> {
        let value = self.invoke(function, arguments)?;
        self.checked(value)
    }

    fn checked(&mut self, value: i32) -> Result<i32, Stop> {
        let is_exception = self.call(Export::IsException, &[value])? != 0;
        if is_exception { Err(self.exception()) } else { Ok(value) }
    }

    /// Takes the pending exception. Describing it gets new fuel and memory, since it may be about
    /// their lack.
    fn exception(&mut self) -> Stop {
        self.taken = self.fuel_taken();
        self.instance.set_counters(FULL);
        let is_out_of_fuel = self.taken > SOFT_FUEL.unsigned_abs().into();
        let mut describe = || {
            self.call(Export::LimitHeap, &[0])?;
            let error = self.call(Export::TakeException, &[])?;
            let description = self.invoke(self.handles.describe, &[error])?;
            self.take_text(description)
        };
        let stop = describe().map_or_else(|stop| stop, |text| Stop::described(&text));
        if is_out_of_fuel { Stop { cause: Cause::Fuel, ..stop } } else { stop }
    }

    /// Copies a JavaScript string out of the engine, and frees it.
    fn take_text(&mut self, value: i32) -> Result<String, Stop> {
        let address = self.call(Export::ToText, &[value, self.handles.scratch])?;
        if address == 0 {
            return Err(Cause::Memory.into());
        }
        let mut length = [0; 4];
        self.read(self.handles.scratch, &mut length)?;
        let length = u32::from_le_bytes(length) as usize;
        if length > OUTPUT_BYTES {
            return Err(Cause::Output.into());
        }
        let mut bytes = vec![0; length];
        self.read(address, &mut bytes)?;
        self.call(Export::FreeText, &[address])?;
        self.free(&[value])?;
        Ok(String::from_utf8(bytes)
            .unwrap_or_else(|error| String::from_utf8_lossy(error.as_bytes()).into_owned()))
    }
}
