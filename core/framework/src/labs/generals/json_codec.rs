//! The JSON codec for the one value that only the two generals' scenario files have: the hour.

use serde_json::{Map, Value};

use crate::format::InputError;
use crate::format::reader::{Fields, Reader};
use crate::format::text::duration;
use crate::lab::LabConfig;
use crate::lab::json_codec::JsonCodec;

/// This lab's JSON codec.
pub(crate) struct GeneralsCodec;

/// The instance of this lab's JSON codec.
pub(crate) static JSON_CODEC: GeneralsCodec = GeneralsCodec;

impl JsonCodec for GeneralsCodec {
    fn read(&self, fields: &Fields<'_>, config: &mut LabConfig) -> Result<(), InputError> {
        let Some(own) = config.generals_mut() else { return Ok(()) };
        fields.read("hour", &mut own.hour_us, Reader::duration)
    }

    fn write(&self, config: &LabConfig, defaults: &LabConfig, object: &mut Map<String, Value>) {
        let hour_us = |config: &LabConfig| config.generals().map(|own| own.hour_us);
        if let Some(own_us) = hour_us(config).filter(|own_us| Some(*own_us) != hour_us(defaults)) {
            object.insert("hour".to_owned(), duration(own_us).into());
        }
    }
}
