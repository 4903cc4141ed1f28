//! The host that compiles a Go program to machine code with `wasmtime`.

super::hosted!(wasmtime, wasmtime::Error::msg);

pub(super) fn factory(metered: &[u8]) -> wasmtime::Result<super::Factory> {
    let runtime = wasmtime::Engine::new(&wasmtime::Config::new())?;
    Hosted::factory(wasmtime::Module::new(&runtime, metered)?)
}
