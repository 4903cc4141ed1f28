//! A program that is ready to start.

use std::cell::RefCell;
use std::rc::Rc;

use lockstep_framework::lab::declared::{Program, Shape};
use lockstep_sandbox::{Cause, Heap, Stop, go};

use crate::names::{Palette, shape_by_name};

pub(super) struct Compiled {
    pub(super) program: Program,
    pub(super) heap: Result<Heap, Stop>,
    palette: Palette,
}

thread_local! {
    /// The program that was compiled last. A search starts it thousands of times.
    static LATEST: RefCell<Option<Rc<Compiled>>> = const { RefCell::new(None) };
}

impl Compiled {
    pub(super) fn of(program: &Program) -> Rc<Self> {
        LATEST.with_borrow_mut(|latest| {
            latest.take_if(|it| it.program != *program || it.lacked_file());
            Rc::clone(latest.get_or_insert_with(|| Rc::new(Self::new(program))))
        })
    }

    fn new(program: &Program) -> Self {
        let heap = match &program.wasm {
            Some(hash) => go::find(hash).ok_or_else(|| Cause::NoFile.into()),
            None => Heap::compile_for(program.sandbox, &program.source),
        };
        Self { program: program.clone(), heap, palette: Palette::of(&program.source) }
    }

    /// Tells whether the host lacked the engine or the program, which it may have loaded since.
    const fn lacked_file(&self) -> bool {
        matches!(self.heap, Err(Stop { cause: Cause::NoEngine | Cause::NoFile, .. }))
    }

    /// Returns the shape of a type of message.
    pub(super) fn shape(&self, kind: &str) -> Shape {
        if self.program.wasm.is_some() { shape_by_name(kind) } else { self.palette.shape(kind) }
    }
}
