//! The caches' failed checks as harm.

use lockstep_core::check::Evidence;
use lockstep_core::labs::cache::checks::{self, CacheCheck, Evidence as CacheEvidence, Seen};
use lockstep_core::labs::cache::ext::*;

use crate::shared::words::harm::{Failed, Harm};
use crate::shared::words::{Language, say};

pub(crate) fn of(language: Language, failed: &Failed<'_>) -> Option<Harm> {
    let Some(evidence) = failed.failure.evidence.as_ref().and_then(Evidence::get::<CacheEvidence>)
    else {
        return without_evidence(language, failed);
    };
    let names = failed.session.names();
    let shown = language.evidence(failed.failure.line(), evidence, names);
    Some(match *evidence {
        checks::Evidence::Value { seen: Seen::Read, node, address, found, written } => {
            let node = names.name(node);
            Harm::Done(say!(
                language,
                "{node} has read {address} = {found}, although {written} was written last."
            ))
        }
        checks::Evidence::Value { seen: Seen::Memory, node, address, found, written } => {
            let node = names.name(node);
            Harm::Done(say!(
                language,
                "The memory at {node} has lost the write of {address} = {written}, and still has \
                 {found}."
            ))
        }
        checks::Evidence::Waits { .. } => {
            Harm::Done(say!(language, "A processor is stuck: {shown}."))
        }
        checks::Evidence::Value { .. } | checks::Evidence::States(_) => {
            Harm::Possible(say!(language, "A read could now get an old value: {shown}."))
        }
        checks::Evidence::Directory { .. } => {
            Harm::Possible(say!(language, "The next write could miss a copy: {shown}."))
        }
    })
}

fn without_evidence(language: Language, failed: &Failed<'_>) -> Option<Harm> {
    let node = *failed.nodes().first()?;
    Some(Harm::Possible(match failed.check.get::<CacheCheck>() {
        Some(CacheCheck::NoUnexpected) => say!(
            language,
            "{node} got a message for which its state has no rule, so a request could get stuck."
        ),
        Some(CacheCheck::LeaseRespected) => say!(
            language,
            "{node} has used a copy after its lease had expired, so it could miss a write."
        ),
        _ => return None,
    }))
}
