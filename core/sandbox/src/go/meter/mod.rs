//! Validates a stranger's file, and writes the limits into it.
//!
//! The result exports its memory, the counters `fuel` and `depth`, and a [`STEP`] of its own. That
//! function fills the counters, initializes the program on its first call, and keeps the program's
//! globals in the first bytes of the memory, which Go leaves unused. No instruction that is allowed
//! changes a table or a segment, so the memory is the whole state.

mod body;
mod shape;

use sha2::{Digest, Sha256};
use wasm_encoder::{
    BlockType, CodeSection, ConstExpr, Encode, ExportKind, ExportSection, Function, GlobalType,
    MemArg, Module, RawSection, SectionId, ValType,
};
use wasmparser::{
    BinaryReaderError, Parser, Payload, SectionLimited, ValidPayload, Validator, WasmFeatures,
};

use super::file::{Contents, MAGIC, Refusal};
use super::{FILE_BYTES, FUEL, MEMORY_BYTES, STEP};
use crate::limits::DEPTH;
use crate::meter::{Globals, capped};
use shape::Shape;

/// The extensions of WebAssembly that Go's compiler uses.
const FEATURES: WasmFeatures = WasmFeatures::WASM1
    .union(WasmFeatures::SIGN_EXTENSION)
    .union(WasmFeatures::SATURATING_FLOAT_TO_INT)
    .union(WasmFeatures::BULK_MEMORY);

/// The address of the flag that the program is initialized. Its globals follow, in 8 bytes each.
const STATE_ADDRESS: u64 = 1024;

impl From<BinaryReaderError> for Refusal {
    fn from(error: BinaryReaderError) -> Self {
        let letters = error.message().chars().filter(|it| !it.is_control());
        Self::Malformed(error.offset(), letters.take(200).collect())
    }
}

/// Reads a program's file.
///
/// # Errors
/// If it is too large, not valid, or not a Go program that was built for Lockstep.
pub fn read(file: &[u8]) -> Result<Contents, Refusal> {
    if file.len() > FILE_BYTES {
        return Err(Refusal::TooLarge);
    }
    if !file.starts_with(MAGIC) {
        return Err(Refusal::NotWasm);
    }
    let shape = Shape::of(file)?;
    let program = &file[..shape.program_bytes];
    Ok(Contents {
        metered: rewritten(program, &shape)?,
        hash: base16ct::lower::encode_string(&Sha256::digest(program)),
        program_bytes: program.len(),
        about: shape.about,
        run: shape.run,
    })
}

fn parser() -> Parser {
    let mut parser = Parser::new(0);
    parser.set_features(FEATURES);
    parser
}

fn rewritten(program: &[u8], shape: &Shape) -> Result<Vec<u8>, Refusal> {
    let mut validator = Validator::new_with_features(FEATURES);
    let (mut module, mut code) = (Module::new(), CodeSection::new());
    let added = Globals::after(shape.global_count);
    for payload in parser().parse_all(program) {
        let payload = payload?;
        if let ValidPayload::Func(function, body) = validator.payload(&payload)? {
            let result = shape.results[function.ty as usize];
            code.raw(&body::metered(function, &body, program, result, added)?);
            if code.byte_len() > 4 * FILE_BYTES {
                return Err(Refusal::Unsupported("code"));
            }
            if code.len() == shape.function_count {
                module.section(code.function(&step(shape, added)));
            }
        }
        match payload {
            Payload::FunctionSection(types) => {
                let mut data = extended(&types, 1, program);
                shape.step_type.encode(&mut data);
                module.section(&RawSection { id: SectionId::Function.into(), data: &data });
            }
            Payload::MemorySection(memories) => {
                module.section(&capped(memories, MEMORY_BYTES)?);
            }
            Payload::GlobalSection(globals) => {
                let data = with_added_globals(&globals, program);
                module.section(&RawSection { id: SectionId::Global.into(), data: &data });
            }
            Payload::ExportSection(_) => {
                let mut exports = ExportSection::new();
                exports.export(STEP, ExportKind::Func, shape.import_count + shape.function_count);
                module.section(added.export(exports.export("memory", ExportKind::Memory, 0)));
            }
            Payload::CodeSectionStart { .. } | Payload::CustomSection(_) => {}
            other => {
                if let Some((id, range)) = other.as_section() {
                    module.section(&RawSection { id, data: &program[range] });
                }
            }
        }
    }
    Ok(module.finish())
}

/// Returns the bytes of a section, to which `more` items are to be appended.
fn extended<T>(section: &SectionLimited<'_, T>, more: usize, program: &[u8]) -> Vec<u8> {
    let mut data = Vec::new();
    (section.count() as usize + more).encode(&mut data);
    data.extend(&program[section.original_position()..section.range().end]);
    data
}

/// Appends the [`Globals`], and after them a scratch value for each type of float.
fn with_added_globals(globals: &wasmparser::GlobalSectionReader<'_>, program: &[u8]) -> Vec<u8> {
    let counter = || (ValType::I32, ConstExpr::i32_const(0));
    let added = [
        counter(),
        counter(),
        counter(),
        (ValType::F32, ConstExpr::f32_const(0.0)),
        (ValType::F64, ConstExpr::f64_const(0.0)),
    ];
    let mut data = extended(globals, added.len(), program);
    for (val_type, zero) in added {
        GlobalType { val_type, mutable: true, shared: false }.encode(&mut data);
        zero.encode(&mut data);
    }
    data
}

/// Returns the function that the host calls.
fn step(shape: &Shape, added: Globals) -> Function {
    let slot = |index: u32| MemArg {
        offset: STATE_ADDRESS + 8 * u64::from(index),
        align: 0,
        memory_index: 0,
    };
    let mut function = Function::new([]);
    let mut code = function.instructions();
    code.i32_const(FUEL).global_set(added.fuel).i32_const(DEPTH).global_set(added.depth);
    code.i32_const(0).i32_load(slot(0)).if_(BlockType::Empty);
    for (index, is_wide) in (0..).zip(&shape.wide_globals) {
        code.i32_const(0).i64_load(slot(index + 1));
        if !is_wide {
            code.i32_wrap_i64();
        }
        code.global_set(index);
    }
    code.else_().call(shape.initialize).end().call(shape.step);
    for (index, is_wide) in (0..).zip(&shape.wide_globals) {
        code.i32_const(0).global_get(index);
        if !is_wide {
            code.i64_extend_i32_u();
        }
        code.i64_store(slot(index + 1));
    }
    code.i32_const(0).i32_const(1).i32_store(slot(0)).end();
    function
}
