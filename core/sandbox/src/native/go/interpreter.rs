//! The host that interprets a Go program with `wasmi`.

super::hosted!(wasmi, wasmi::Error::new);

pub(super) fn factory(metered: &[u8]) -> Result<super::Factory, wasmi::Error> {
    Hosted::factory(wasmi::Module::new(&crate::native::interpreter::runtime(), metered)?)
}
