//! Reads and writes a declared lab's part of scenario files, by the names in its manifest.

use lockstep_kernel::bounds::Bounds;
use lockstep_kernel::time::MILLISECOND_US;
use serde_json::{Map, Value};

use super::config::own;
use super::{Manifest, Number, Program, Request};
use crate::format::reader::{Fields, Reader};
use crate::format::text::duration;
use crate::format::{Constraint, ErrorKind, InputError, Kind};
use crate::lab::LabConfig;
use crate::lab::json_codec::{JsonCodec, read_disk};
use crate::lab::machine::AnyRequest;
use crate::lab::store_codec::{read_clients, read_request, write_operation};

impl Number {
    fn is_switch(&self) -> bool {
        self.options.is_empty() && !self.is_time && self.bounds == Bounds::new(0, 1)
    }

    /// Reads a value, and refuses one that is out of bounds.
    fn read(&self, reader: &Reader<'_>) -> Result<u64, InputError> {
        let value = match self.options {
            [] if self.is_time => reader.milliseconds()?,
            [] if self.is_switch() => reader.boolean()?.into(),
            [] => reader.number()?,
            options => reader.which(options)? as u64,
        };
        self.check(value)
            .map_err(|problem| reader.problem(ErrorKind::OutOfBounds(problem.must)))?;
        Ok(value)
    }

    fn write(&self, value: u64) -> Value {
        match usize::try_from(value).ok().and_then(|index| self.options.get(index)) {
            Some(name) => (*name).into(),
            None if self.is_time => duration(value * MILLISECOND_US).into(),
            None if self.is_switch() => (value == 1).into(),
            None => value.into(),
        }
    }
}

/// Reads `code`, a text or a list of lines, or else `wasm`; and `sandbox`.
fn read_program(fields: &Fields<'_>) -> Result<Option<Program>, InputError> {
    let (code, wasm) = (fields.get("code"), fields.get("wasm"));
    if code.is_none() && wasm.is_none() {
        return Ok(None);
    }
    let lines = code.map(|code| code.list().unwrap_or_else(|_| vec![code])).unwrap_or_default();
    let lines = lines.iter().map(Reader::text).collect::<Result<Vec<_>, _>>()?;
    let wasm = wasm.as_ref().map(Reader::text).transpose()?.map(Into::into);
    let mut program =
        Program { source: lines.join("\n").into(), sandbox: Program::NEWEST_SANDBOX, wasm };
    fields.read("sandbox", &mut program.sandbox, Reader::few)?;
    Ok(Some(program))
}

impl JsonCodec for Manifest {
    fn read(&self, fields: &Fields<'_>, config: &mut LabConfig) -> Result<(), InputError> {
        fields.read("servers", &mut config.servers, Reader::few)?;
        fields.read("clients", &mut config.clients, Reader::few)?;
        if self.has_disks {
            read_disk(fields, config)?;
        }
        if self.has_store {
            read_clients(fields, config)?;
        }
        let values = config.declared_mut().into_iter().flat_map(|own| &mut own.parameters);
        let mut pairs = self.parameters.iter().zip(values);
        pairs.try_for_each(|(row, value)| fields.read(row.name, value, |field| row.read(field)))?;
        if let Some(own) = config.declared_mut().filter(|_| self.lab.has_program()) {
            own.program = read_program(fields)?;
        }
        // A file that leaves a count out gets as many nodes as its other numbers need.
        if let Some(bounds) = self
            .narrowed("servers", config)
            .filter(|_| self.lab.has_program() && !fields.has("servers"))
        {
            config.servers = bounds.clamp(config.servers.into()).try_into().unwrap_or(u8::MAX);
        }
        if let Some(bounds) = self.narrowed("clients", config).filter(|_| !fields.has("clients")) {
            config.clients = bounds.clamp(config.clients.into()).try_into().unwrap_or(u8::MAX);
        }
        Ok(())
    }

    fn write(&self, config: &LabConfig, _: &LabConfig, object: &mut Map<String, Value>) {
        for (row, value) in self.parameters.iter().zip(&own(config).parameters) {
            if *value != row.default {
                object.insert(row.name.to_owned(), row.write(*value));
            }
        }
        if let Some(program) = config.program() {
            object.insert("sandbox".to_owned(), program.sandbox.into());
            match &program.wasm {
                Some(hash) => object.insert("wasm".to_owned(), (**hash).into()),
                None => object.insert("code".to_owned(), program.source.split('\n').collect()),
            };
        }
    }

    /// Reads `"write": { "value": 7 }`. An argument that is left out has its default.
    fn read_ask(&self, fields: &Fields<'_>, config: &LabConfig) -> Result<AnyRequest, InputError> {
        if config.asks_store() {
            return read_request(fields, config);
        }
        if self.requests.is_empty() {
            return Err(fields.problem(ErrorKind::OutOfBounds(Constraint::BelongToLab)));
        }
        let names: Vec<&'static str> = self.requests.iter().map(|row| row.name).collect();
        let (name, given) = fields.only(&names, Kind::Choice)?;
        let (kind, row) =
            (0..).zip(self.requests).find(|(_, row)| row.name == name).expect("listed");
        let given = given.fields()?;
        let argument = |row: &Number| {
            let row = self.argument(row, config);
            given.get(row.name).map_or(Ok(row.default), |field| row.read(&field))
        };
        let arguments = row.arguments.iter().map(argument).collect::<Result<_, _>>()?;
        given.finish()?;
        Ok(AnyRequest::Declared(Request { lab: self.lab as u8, kind, arguments }))
    }

    fn write_ask(&self, ask: &AnyRequest) -> Map<String, Value> {
        let request = match ask {
            AnyRequest::Declared(request) => request,
            AnyRequest::Store(operation) => return write_operation(operation),
            _ => return Map::new(),
        };
        let Some(row) = request.row() else { return Map::new() };
        let pairs = row.arguments.iter().zip(&request.arguments);
        let arguments = pairs.map(|(row, value)| (row.name.to_owned(), row.write(*value)));
        Map::from_iter([(row.name.to_owned(), Value::Object(arguments.collect()))])
    }
}
