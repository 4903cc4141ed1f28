//! The parts of an office program's file, by their paths.

use std::collections::BTreeMap;

use super::super::archive::{Archive, Budget};
use super::super::{ReadError, bytes};
use super::xml::{self, Node};

/// An archive whose parts are unpacked on demand, so that its pictures cost nothing.
pub(super) struct Package<'a, 'b> {
    archive: &'a mut Archive<'b>,
    /// The index of each part, by its path in lower case.
    parts: BTreeMap<String, usize>,
    pub(super) budget: &'a mut Budget,
}

impl<'a, 'b> Package<'a, 'b> {
    pub(super) fn new(archive: &'a mut Archive<'b>, budget: &'a mut Budget) -> Self {
        let parts = archive.files.iter().map(|(index, path)| (path.to_lowercase(), *index));
        Self { parts: parts.collect(), archive, budget }
    }

    pub(super) fn has(&self, path: &str) -> bool {
        self.parts.contains_key(&path.to_lowercase())
    }

    /// Lists the paths of all parts, in lower case.
    pub(super) fn paths(&self) -> Vec<String> {
        self.parts.keys().cloned().collect()
    }

    /// Unpacks a part. A missing one is empty.
    pub(super) fn part(&mut self, path: &str) -> Result<String, ReadError> {
        let Some(&index) = self.parts.get(&path.to_lowercase()) else { return Ok(String::new()) };
        self.budget.take_bytes(self.archive.cost(index))?;
        let unpacked = self.archive.unpack(index).and_then(|it| bytes::text(path, &it));
        unpacked.map(|decoded| decoded.text).map_err(ReadError::Unreadable)
    }

    /// Returns the targets of a part's relationships, by their IDs.
    pub(super) fn targets(&mut self, path: &str) -> Result<BTreeMap<String, String>, ReadError> {
        let (folder, name) = path.rsplit_once('/').unwrap_or(("", path));
        let mut targets = BTreeMap::new();
        xml::walk(&self.part(&format!("{folder}/_rels/{name}.rels"))?, &[], |node| {
            if let Node::Start("Relationship", tag) = node {
                targets.extend(tag.get("Id").zip(tag.get("Target")));
            }
            Ok(())
        })?;
        Ok(targets)
    }
}
