//! Validates and meters one function.
//!
//! Beyond what the [engine's meter](crate::meter) does, an untrusted function needs three things.
//! Long code without a loop takes fuel too. A large frame takes more depth, so that the host's
//! stack is never the limit. And a NaN gets fixed bits, because processors differ in them.

use wasm_encoder::{BlockType, InstructionSink};
use wasmparser::{FuncToValidate, FunctionBody, Operator, ValidatorResources};

use crate::go::file::Refusal;
use crate::meter::{Globals, give_back, take};

/// The most instructions on any path between two charges of fuel.
const MAX_UNCHARGED: u32 = 250;

/// The locals and operands of a frame that count as one further call.
const SLOTS_PER_DEPTH: u32 = 32;

/// The most locals and operands of a frame.
const MAX_SLOTS: u32 = 1_000;

/// The limit on a metered function. Browsers refuse one of over 7.6 MB.
const MAX_BYTES: usize = 4 << 20;

pub(super) fn metered(
    function: FuncToValidate<ValidatorResources>,
    body: &FunctionBody<'_>,
    program: &[u8],
    result: BlockType,
    globals: Globals,
) -> Result<Vec<u8>, Refusal> {
    let mut validator = function.into_validator(Default::default());
    validator.read_locals(&mut body.get_binary_reader())?;
    let mut operators = body.get_operators_reader()?;
    let locals = &program[body.range().start..operators.original_position()];
    let (mut code, mut paths, mut slots) = (Vec::new(), Paths { now: 0, joins: vec![0] }, 0);
    while !operators.eof() {
        let (operator, start) = operators.read_with_offset()?;
        if paths.joins.is_empty() || changes_more_than_memory(&operator) {
            return Err(Refusal::Unsupported("code"));
        }
        validator.op(start, &operator)?;
        slots = slots.max(validator.len_locals() + validator.operand_stack_height());
        if slots > MAX_SLOTS || code.len() > MAX_BYTES {
            return Err(Refusal::Unsupported("code"));
        }
        if matches!(operator, Operator::MemoryCopy { .. } | Operator::MemoryFill { .. }) {
            globals.take_for_bulk(&mut code);
        }
        if matches!(operator, Operator::Return) {
            // A branch to the end of the body passes the exit code.
            InstructionSink::new(&mut code).br(validator.control_stack_height() - 1);
        } else {
            code.extend(&program[start..operators.original_position()]);
        }
        fix_nan(&operator, &mut code, globals);
        if paths.needs_charge_after(&operator) {
            take(&mut code, globals.fuel, 1);
        }
    }
    validator.finish(operators.original_position())?;

    let (mut whole, depth) = (locals.to_vec(), (1 + slots / SLOTS_PER_DEPTH).cast_signed());
    take(&mut whole, globals.fuel, 1);
    take(&mut whole, globals.depth, depth);
    InstructionSink::new(&mut whole).block(result);
    whole.extend(code);
    give_back(&mut whole, globals.depth, depth);
    InstructionSink::new(&mut whole).end();
    Ok(whole)
}

/// Tells whether an instruction uses state that a copy of the memory would miss.
const fn changes_more_than_memory(operator: &Operator<'_>) -> bool {
    use Operator::{DataDrop, ElemDrop, MemoryInit, TableCopy, TableInit};
    matches!(
        operator,
        MemoryInit { .. } | DataDrop { .. } | TableInit { .. } | TableCopy { .. } | ElemDrop { .. }
    )
}

/// The lengths of the longest paths since the last charge of fuel.
struct Paths {
    /// To the present instruction.
    now: u32,
    /// To the end of each open block.
    joins: Vec<u32>,
}

impl Paths {
    /// Follows a valid instruction.
    fn needs_charge_after(&mut self, operator: &Operator<'_>) -> bool {
        match operator {
            Operator::Block { .. } => self.joins.push(0),
            Operator::Loop { .. } => {
                self.joins.push(0);
                self.now = MAX_UNCHARGED;
            }
            Operator::If { .. } => self.joins.push(self.now),
            Operator::Else => self.now = self.branch(0),
            Operator::End => self.now = self.now.max(self.joins.pop().unwrap_or(0)),
            Operator::BrIf { relative_depth } => _ = self.branch(*relative_depth),
            Operator::Br { relative_depth } => {
                self.branch(*relative_depth);
                self.now = 0;
            }
            Operator::BrTable { targets } => {
                let depths = targets.targets().flatten().chain([targets.default()]);
                depths.for_each(|depth| _ = self.branch(depth));
                self.now = 0;
            }
            _ => self.now += 1,
        }
        let is_due = self.now >= MAX_UNCHARGED;
        if is_due {
            self.now = 0;
        }
        is_due
    }

    /// Records a branch, and returns the longest path to its target.
    fn branch(&mut self, depth: u32) -> u32 {
        let index = self.joins.len() - 1 - depth as usize;
        self.joins[index] = self.joins[index].max(self.now + 1);
        self.joins[index]
    }
}

/// Replaces the result of an instruction by one fixed NaN, if it may be any NaN.
fn fix_nan(operator: &Operator<'_>, code: &mut Vec<u8>, globals: Globals) {
    use Operator::*;
    let (mut sink, narrow, wide) =
        (InstructionSink::new(code), globals.scratch + 1, globals.scratch + 2);
    match operator {
        F32Add | F32Sub | F32Mul | F32Div | F32Sqrt | F32Min | F32Max | F32Ceil | F32Floor
        | F32Trunc | F32Nearest | F32DemoteF64 => {
            sink.global_set(narrow).global_get(narrow).f32_const(f32::from_bits(0x7fc << 20));
            sink.global_get(narrow).global_get(narrow).f32_eq().select();
        }
        F64Add | F64Sub | F64Mul | F64Div | F64Sqrt | F64Min | F64Max | F64Ceil | F64Floor
        | F64Trunc | F64Nearest | F64PromoteF32 => {
            sink.global_set(wide).global_get(wide).f64_const(f64::from_bits(0x7ff8 << 48));
            sink.global_get(wide).global_get(wide).f64_eq().select();
        }
        _ => {}
    }
}
