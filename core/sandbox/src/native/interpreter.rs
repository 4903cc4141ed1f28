//! The host that interprets the engine with `wasmi`.

use std::sync::OnceLock;

use wasmi::{Caller, Config, Engine, Extern, Func, Global, Memory, Module, Store, Val};

use crate::instance::{self, Counters, Export, Instance, REJECTION_IMPORT};
use crate::limits::DEPTH;

static MODULE: OnceLock<Module> = OnceLock::new();

/// Configures the interpreter.
pub(super) fn runtime() -> Engine {
    let mut config = Config::default();
    // The meter's limit on depth must be reached before the interpreter's.
    config.set_max_recursion_depth(4 * DEPTH.unsigned_abs() as usize);
    config.set_max_stack_height(16 << 20);
    Engine::new(&config)
}

/// Installs this host, for the metered `engine`.
pub(super) fn install(engine: &[u8]) {
    let module = Module::new(&runtime(), engine).expect("the metered engine is valid");
    MODULE.get_or_init(|| module);
    instance::install(|| Box::new(Interpreter::new()));
}

/// An instance under `wasmi`. The store's data are the arguments of the reported rejections.
struct Interpreter {
    store: Store<Vec<i32>>,
    /// Each [`Export`], with the number of its results.
    functions: Vec<(Func, usize)>,
    memory: Memory,
    fuel: Global,
    depth: Global,
}

impl Interpreter {
    fn new() -> Self {
        let module = MODULE.get().expect("the engine is loaded");
        let mut store = Store::new(module.engine(), Vec::new());
        let stub = |import: wasmi::ImportType<'_>| {
            let signature = import.ty().func().expect("the engine imports only functions").clone();
            let is_recorded = import.name() == REJECTION_IMPORT;
            let body = move |mut caller: Caller<'_, Vec<i32>>,
                             given: &[Val],
                             results: &mut [Val]| {
                caller.data_mut().extend(given.iter().filter(|_| is_recorded).filter_map(Val::i32));
                results.fill(Val::I32(0));
                Ok(())
            };
            Extern::from(Func::new(&mut store, signature, body))
        };
        let imports: Vec<Extern> = module.imports().map(stub).collect();
        let instance = wasmi::Instance::new(&mut store, module, &imports).expect("the imports fit");
        let function = |name: &&str| {
            let function = instance.get_func(&store, name).expect("the engine exports it");
            (function, function.ty(&store).results().len())
        };
        let counter = |name| instance.get_global(&store, name).expect("the meter exports it");
        Self {
            functions: Export::NAMES.iter().map(function).collect(),
            memory: instance.get_memory(&store, "memory").expect("the engine exports its memory"),
            fuel: counter("fuel"),
            depth: counter("depth"),
            store,
        }
    }
}

impl Instance for Interpreter {
    fn call(&mut self, export: Export, arguments: &[i32]) -> Option<i32> {
        let (function, count) = self.functions[export as usize];
        let arguments: Vec<Val> = arguments.iter().copied().map(Val::I32).collect();
        let mut results = [Val::I32(0)];
        if let Err(error) = function.call(&mut self.store, &arguments, &mut results[..count]) {
            assert!(error.as_trap_code().is_some(), "{export:?} fails in the host: {error}");
            return None;
        }
        results[0].i32()
    }

    fn counters(&self) -> Counters {
        let value = |counter: Global| counter.get(&self.store).i32().expect("a counter is an i32");
        Counters { fuel: value(self.fuel), depth: value(self.depth) }
    }

    fn set_counters(&mut self, Counters { fuel, depth }: Counters) {
        for (counter, value) in [(self.fuel, fuel), (self.depth, depth)] {
            counter.set(&mut self.store, Val::I32(value)).expect("a counter is mutable");
        }
    }

    fn size_bytes(&self) -> usize {
        self.memory.data_size(&self.store)
    }

    fn grow_to(&mut self, size_bytes: usize) {
        let pages = (size_bytes - self.size_bytes()) as u64 >> 16;
        self.memory.grow(&mut self.store, pages).expect("an instance has had this size");
    }

    fn read(&self, address: usize, into: &mut [u8]) -> bool {
        self.memory.read(&self.store, address, into).is_ok()
    }

    fn write(&mut self, address: usize, bytes: &[u8]) -> bool {
        self.memory.write(&mut self.store, address, bytes).is_ok()
    }

    fn take_rejections(&mut self) -> Vec<i32> {
        std::mem::take(self.store.data_mut())
    }
}
