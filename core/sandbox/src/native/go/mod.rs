//! Loads Go programs outside a browser.

#[cfg(feature = "compiled")]
mod compiler;
mod interpreter;

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};

use crate::go::file::{Contents, Refusal};
use crate::go::{self, Machine};

/// A function that creates an instance of a program.
type Factory = Arc<dyn Fn() -> Box<dyn Machine> + Send + Sync>;

/// The loaded programs, by their hashes.
static PROGRAMS: Mutex<BTreeMap<String, Factory>> = Mutex::new(BTreeMap::new());

/// Loads a program, so that [`go::find`] finds it on every thread.
///
/// # Errors
/// If its code exceeds a limit of the host.
pub fn load(contents: &Contents) -> Result<(), Refusal> {
    if go::find(&contents.hash).is_some() {
        return Ok(());
    }
    let factory = factory(&contents.metered).ok_or(Refusal::Unsupported("code"))?;
    PROGRAMS.lock().unwrap_or_else(PoisonError::into_inner).insert(contents.hash.clone(), factory);
    go::install(|hash| {
        let create = PROGRAMS.lock().unwrap_or_else(PoisonError::into_inner).get(hash)?.clone();
        Some(go::heap(move || create()))
    });
    Ok(())
}

/// Uses the compiler, if this build has it and this machine can run it, or else the interpreter.
fn factory(metered: &[u8]) -> Option<Factory> {
    #[cfg(feature = "compiled")]
    if let Ok(factory) = compiler::factory(metered) {
        return Some(factory);
    }
    interpreter::factory(metered).ok()
}

/// Defines `Hosted`, the [`Machine`] of a runtime. wasmi copies wasmtime's interface, but the two
/// share no trait.
macro_rules! hosted {
    ($runtime:ident, $error:path) => {
        use $crate::go::{Bytes, Call, Machine, Memory, STEP, Wasi};
        use $runtime::{Caller, Extern, Func, Global, Store, TypedFunc, Val};

        /// The data of a store. Imports are called only once the memory is known.
        type Data = (Wasi, Option<$runtime::Memory>);

        struct Hosted {
            store: Store<Data>,
            step: TypedFunc<(), ()>,
            memory: $runtime::Memory,
            counters: [Global; 2],
        }

        fn import(store: &mut Store<Data>, import: &$runtime::ImportType<'_>) -> Extern {
            let signature = import.ty().func().expect("the meter allows only functions").clone();
            let call = Call::named(import.name());
            let body = move |mut caller: Caller<'_, Data>, given: &[Val], results: &mut [Val]| {
                let argument = |index| given.get(index).and_then(Val::i32).unwrap_or(0);
                let memory = caller.data().1.expect("the meter allows no start function");
                let (bytes, (wasi, _)) = memory.data_and_store_mut(&mut caller);
                let result = wasi.answer_fully(call, Call::ARGUMENTS.map(argument), bytes);
                results.fill(Val::I32(result.ok_or_else(|| $error("the program ends"))?));
                Ok(())
            };
            Func::new(store, signature, body).into()
        }

        impl Hosted {
            fn new(module: &$runtime::Module) -> Result<Self, $runtime::Error> {
                let mut store = Store::new(module.engine(), Data::default());
                let imports = Vec::from_iter(module.imports().map(|it| import(&mut store, &it)));
                let instance = $runtime::Instance::new(&mut store, module, &imports)?;
                let memory = instance.get_memory(&mut store, "memory").expect("it is exported");
                let counter = |name| instance.get_global(&mut store, name).expect("it is exported");
                let counters = ["fuel", "depth"].map(counter);
                store.data_mut().1 = Some(memory);
                Ok(Self {
                    step: instance.get_typed_func(&mut store, STEP)?,
                    store,
                    memory,
                    counters,
                })
            }

            fn factory(module: $runtime::Module) -> Result<super::Factory, $runtime::Error> {
                Self::new(&module)?;
                Ok(std::sync::Arc::new(move || {
                    Box::new(Self::new(&module).expect("there is memory for another instance"))
                }))
            }
        }

        impl Bytes for Hosted {
            fn copy_out(&self, address: usize, into: &mut [u8]) -> bool {
                self.memory.data(&self.store).copy_out(address, into)
            }

            fn copy_in(&mut self, address: usize, bytes: &[u8]) -> bool {
                self.memory.data_mut(&mut self.store).copy_in(address, bytes)
            }
        }

        impl Memory for Hosted {
            fn length_bytes(&self) -> usize {
                self.memory.data_size(&self.store)
            }

            fn extend_to(&mut self, size_bytes: usize) {
                let pages = (size_bytes - self.length_bytes()) as u64 >> 16;
                self.memory.grow(&mut self.store, pages).expect("an instance has had this size");
            }
        }

        impl Machine for Hosted {
            fn step(&mut self, wasi: &mut Wasi) -> bool {
                std::mem::swap(&mut self.store.data_mut().0, wasi);
                let has_returned = self.step.call(&mut self.store, ()).is_ok();
                std::mem::swap(&mut self.store.data_mut().0, wasi);
                has_returned
            }

            fn counters(&mut self) -> $crate::Counters {
                let value = |it: Global| it.get(&mut self.store).i32().expect("it is an i32");
                let [fuel, depth] = self.counters.map(value);
                $crate::Counters { fuel, depth }
            }
        }
    };
}
use hosted;
