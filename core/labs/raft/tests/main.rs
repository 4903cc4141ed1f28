//! The lab's tests. They are one program, because each program links the framework again.

mod advice;
mod bug_areas;
mod checks;
mod operation_outcome;
