//! Writes the [limits](crate::limits) into the engine's file.
//!
//! The result has two more exported globals, `fuel` and `depth`. Every function takes from both on
//! entry and gives its depth back on exit, and every loop takes fuel on each turn. The engine's
//! question whether to interrupt the code is answered from the fuel, without a call to the host.

use std::fmt;

use sha2::{Digest, Sha256};
use wasm_encoder::{
    BlockType, CodeSection, ConstExpr, ExportKind, ExportSection, GlobalSection, GlobalType,
    InstructionSink, MemorySection, MemoryType, Module, RawSection, ValType,
};
use wasmparser::{ExternalKind, FunctionBody, Operator, Parser, Payload};

use crate::PACKAGE;
use crate::limits::{HARD_FUEL, MEMORY_BYTES, SOFT_FUEL};

/// The SHA-256 hash of the engine's file.
pub const SHA256: &str = "4dc2ff0d041a35fa89e2b08158c4fd4b625aafd134a297eb8da33a99f776ee21";

/// The added globals. The engine has one of its own, its stack pointer.
const ADDED: Globals = Globals::after(1);

/// A bulk copy takes one unit of fuel for each 2⁵ bytes.
const BULK_SHIFT: i32 = 5;

/// The error of a file that is not the pinned engine.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WrongFile;

impl fmt::Display for WrongFile {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "its hash is not that of quickjs.wasm in {PACKAGE}")
    }
}

impl std::error::Error for WrongFile {}

/// Verifies the engine's file by its hash, and returns it with the limits written in.
///
/// # Errors
/// If `engine` is any other file.
pub fn metered(engine: &[u8]) -> Result<Vec<u8>, WrongFile> {
    if base16ct::lower::encode_string(&Sha256::digest(engine)) != SHA256 {
        return Err(WrongFile);
    }
    Ok(rewritten(engine).expect("the pinned file is valid"))
}

fn rewritten(engine: &[u8]) -> wasmparser::Result<Vec<u8>> {
    let (mut module, mut code) = (Module::new(), CodeSection::new());
    let (mut results, mut function_types, mut interrupt) = (Vec::new(), Vec::new(), None);
    for payload in Parser::new(0).parse_all(engine) {
        let payload = payload?;
        match &payload {
            Payload::TypeSection(types) => {
                for signature in types.clone().into_iter_err_on_gc_types() {
                    results.push(block_type(signature?.results()));
                }
            }
            Payload::ImportSection(imports) => {
                let mut imports = (0..).zip(imports.clone().into_iter().flatten());
                interrupt = imports.find(|(_, it)| it.name == "host_interrupt").map(|it| it.0);
            }
            Payload::FunctionSection(types) => {
                function_types = types.clone().into_iter().collect::<Result<_, _>>()?;
            }
            _ => {}
        }
        match payload {
            Payload::MemorySection(memories) => {
                _ = module.section(&capped(memories, MEMORY_BYTES)?)
            }
            Payload::GlobalSection(globals) => _ = module.section(&with_counters(&globals, engine)),
            Payload::ExportSection(exports) => _ = module.section(&exporting_counters(exports)?),
            Payload::CodeSectionEntry(body) => {
                let result = results[function_types[code.len() as usize] as usize];
                code.raw(&metered_body(&body, engine, result, interrupt)?);
                if code.len() as usize == function_types.len() {
                    module.section(&code);
                }
            }
            Payload::CodeSectionStart { .. } | Payload::CustomSection(_) => {}
            other => {
                if let Some((id, range)) = other.as_section() {
                    module.section(&RawSection { id, data: &engine[range] });
                }
            }
        }
    }
    Ok(module.finish())
}

/// Returns the type of a block that yields a function's results.
pub(crate) fn block_type(results: &[wasmparser::ValType]) -> BlockType {
    match results {
        [] => BlockType::Empty,
        [wasmparser::ValType::I32] => BlockType::Result(ValType::I32),
        [wasmparser::ValType::I64] => BlockType::Result(ValType::I64),
        [wasmparser::ValType::F32] => BlockType::Result(ValType::F32),
        [wasmparser::ValType::F64] => BlockType::Result(ValType::F64),
        other => unreachable!("no function of a validated file returns {other:?}"),
    }
}

pub(crate) fn capped(
    memories: wasmparser::MemorySectionReader<'_>,
    max_bytes: usize,
) -> wasmparser::Result<MemorySection> {
    let mut section = MemorySection::new();
    for memory in memories {
        section.memory(MemoryType {
            minimum: memory?.initial,
            maximum: Some(max_bytes as u64 >> 16),
            memory64: false,
            shared: false,
            page_size_log2: None,
        });
    }
    Ok(section)
}

fn with_counters(globals: &wasmparser::GlobalSectionReader<'_>, engine: &[u8]) -> GlobalSection {
    assert_eq!(globals.count(), ADDED.fuel, "the counters follow the stack pointer");
    let mut section = GlobalSection::new();
    section.raw(&engine[globals.original_position()..globals.range().end]);
    for _ in [ADDED.fuel, ADDED.depth, ADDED.scratch] {
        let counter = GlobalType { val_type: ValType::I32, mutable: true, shared: false };
        section.global(counter, &ConstExpr::i32_const(0));
    }
    section
}

/// Exports the counters, the memory and the functions that the sandbox calls. Hosts create an
/// instance faster without the other exports.
fn exporting_counters(
    exports: wasmparser::ExportSectionReader<'_>,
) -> wasmparser::Result<ExportSection> {
    let mut section = ExportSection::new();
    for export in exports {
        let wasmparser::Export { name, kind, index } = export?;
        if kind == ExternalKind::Memory {
            section.export(name, ExportKind::Memory, index);
        } else if crate::Export::NAMES.contains(&name) {
            section.export(name, ExportKind::Func, index);
        }
    }
    ADDED.export(&mut section);
    Ok(section)
}

fn metered_body(
    body: &FunctionBody<'_>,
    engine: &[u8],
    result: BlockType,
    interrupt: Option<u32>,
) -> wasmparser::Result<Vec<u8>> {
    let mut operators = body.get_operators_reader()?;
    let mut code = engine[body.range().start..operators.original_position()].to_vec();
    take(&mut code, ADDED.fuel, 1);
    take(&mut code, ADDED.depth, 1);
    // The body becomes a block, so that a branch to its end passes the exit code.
    InstructionSink::new(&mut code).block(result);
    while !operators.eof() {
        let (operator, start) = operators.read_with_offset()?;
        let original = &engine[start..operators.original_position()];
        match operator {
            Operator::Call { function_index } if Some(function_index) == interrupt => {
                let mut sink = InstructionSink::new(&mut code);
                sink.global_get(ADDED.fuel).i32_const(HARD_FUEL - SOFT_FUEL).i32_lt_s();
                continue;
            }
            Operator::Return
            | Operator::ReturnCall { .. }
            | Operator::ReturnCallIndirect { .. } => give_back(&mut code, ADDED.depth, 1),
            Operator::MemoryCopy { .. } | Operator::MemoryFill { .. } => {
                ADDED.take_for_bulk(&mut code)
            }
            _ => {}
        }
        code.extend(original);
        if matches!(operator, Operator::Loop { .. }) {
            take(&mut code, ADDED.fuel, 1);
        }
    }
    give_back(&mut code, ADDED.depth, 1);
    InstructionSink::new(&mut code).end();
    Ok(code)
}

/// The indexes of the globals that a meter adds.
#[derive(Clone, Copy)]
pub(crate) struct Globals {
    pub(crate) fuel: u32,
    pub(crate) depth: u32,
    pub(crate) scratch: u32,
}

impl Globals {
    /// Numbers them after a module's own.
    pub(crate) const fn after(own: u32) -> Self {
        Self { fuel: own, depth: own + 1, scratch: own + 2 }
    }

    /// Exports the counters.
    pub(crate) fn export(self, section: &mut ExportSection) -> &ExportSection {
        section.export("fuel", ExportKind::Global, self.fuel);
        section.export("depth", ExportKind::Global, self.depth)
    }

    /// Takes fuel for the length of a bulk operation, which is on top of the stack and stays there.
    pub(crate) fn take_for_bulk(self, code: &mut Vec<u8>) {
        let mut sink = InstructionSink::new(code);
        sink.global_set(self.scratch).global_get(self.fuel);
        sink.global_get(self.scratch).i32_const(BULK_SHIFT).i32_shr_u();
        subtract_or_trap(code, self.fuel);
        InstructionSink::new(code).global_get(self.scratch);
    }
}

pub(crate) fn take(code: &mut Vec<u8>, counter: u32, amount: i32) {
    InstructionSink::new(code).global_get(counter).i32_const(amount);
    subtract_or_trap(code, counter);
}

/// Stores the difference of the two values on the stack in `counter`, and traps if it is negative.
fn subtract_or_trap(code: &mut Vec<u8>, counter: u32) {
    let mut sink = InstructionSink::new(code);
    sink.i32_sub().global_set(counter);
    sink.global_get(counter).i32_const(0).i32_lt_s().if_(BlockType::Empty).unreachable().end();
}

pub(crate) fn give_back(code: &mut Vec<u8>, counter: u32, amount: i32) {
    InstructionSink::new(code).global_get(counter).i32_const(amount).i32_add().global_set(counter);
}
