//! The sentence at the top of the cache lab's stage, and the remark below it.

use lockstep_core::lab::NodeName;
use lockstep_core::labs::cache::CacheView;
use lockstep_core::labs::cache::situation::{CacheSituation, Going};

use crate::words::{Language, choose, say};

impl Language {
    /// The headline of the cache lab.
    #[must_use]
    pub fn cache_headline(self, view: &CacheView) -> String {
        match &view.situation.going {
            Going::Lost { line, node, .. } => say!(
                self,
                "{line} may have been lost with {node}",
                "{line} mungkin hilang bersama {node}",
            ),
            Going::WaitingOut { node, home, .. } => {
                say!(self, "{home} is still waiting for {node}", "{home} masih menunggu {node}")
            }
            Going::Invalidating { writer, line, left, .. } => say!(
                self,
                "{writer} needs {left} more Inv-Ack to write {line}",
                "{writer} perlu {left} Inv-Ack lagi untuk menulis {line}",
            ),
            Going::Handing { from, to, line, .. } => {
                say!(
                    self,
                    "{line} moves from {from} to {to}",
                    "{line} berpindah dari {from} ke {to}",
                )
            }
            Going::Fetching { node, line, .. } => {
                say!(self, "{node} waits for {line}", "{node} menunggu {line}")
            }
            Going::GivingUp { node, line } => {
                say!(self, "{node} releases {line}", "{node} melepas {line}")
            }
            Going::Pending { node, operation } => {
                say!(self, "{node} waits: {operation}", "{node} menunggu: {operation}")
            }
            // Translators: {says} is the name of a message, such as GetM.
            Going::Travelling { says, line, from, to } => say!(
                self,
                "{says} {line} is in flight from {from} to {to}",
                "{says} {line} sedang dikirim dari {from} ke {to}",
            ),
            Going::Quiet => choose!(self, "Nothing in progress", "Tidak ada transaksi").to_owned(),
        }
    }

    /// What matters about it.
    #[must_use]
    pub fn cache_remark(self, view: &CacheView) -> String {
        match &view.situation.going {
            Going::Lost { node, kept: true, .. } => say!(
                self,
                "But {node} is up and still has its copy.",
                "Padahal {node} hidup dan salinannya masih ada.",
            ),
            Going::Lost { .. } => choose!(
                self,
                "That node was the owner, and memory has only what it wrote back.",
                "Node itu pemiliknya, dan memori hanya berisi data yang sudah di-write-back.",
            )
            .to_owned(),
            Going::WaitingOut { node, line, .. } => say!(
                self,
                "The directory says {node} has {line}, but {node} is down or its lease has \
                 expired.",
                "Menurut direktori {node} punya {line}, padahal {node} mati atau lease-nya habis.",
            ),
            Going::Invalidating { readers, .. } if readers.is_empty() => choose!(
                self,
                "No other cache has a copy now.",
                "Tidak ada lagi salinan di cache lain.",
            )
            .to_owned(),
            Going::Invalidating { readers, .. } => {
                let readers = self.list(readers);
                say!(
                    self,
                    "The old value can still be read from copies in {readers}.",
                    "Nilai lama masih bisa terbaca dari salinan di {readers}.",
                )
            }
            Going::Handing { from, to, to_write, keeps, .. } => {
                let asked = self.asked(*to, *to_write);
                match keeps {
                    // Translators: {asked} is a clause such as "n1 asked to read (GetS)".
                    Some(state) => say!(
                        self,
                        "{asked}: {from} sends the data and keeps a copy in {state}.",
                        "{asked}: {from} mengirim data dan menyimpan salinan berstatus {state}.",
                    ),
                    // Translators: {asked} is a clause such as "n1 asked to read (GetS)".
                    None => say!(
                        self,
                        "{asked}: {from} sends the data and drops its copy.",
                        "{asked}: {from} mengirim data dan membuang salinannya.",
                    ),
                }
            }
            Going::Fetching { node, to_write, message, .. } => {
                let asked = self.asked(*node, *to_write);
                match message {
                    // Translators: {asked} is a clause such as "n1 asked to read (GetS)".
                    Some((says, from, to)) => say!(
                        self,
                        "{asked}: {says} is in flight from {from} to {to}.",
                        "{asked}: {says} sedang dikirim dari {from} ke {to}.",
                    ),
                    // Translators: {asked} is a clause such as "n1 asked to read (GetS)".
                    None => say!(
                        self,
                        "{asked}: no message is in flight for it.",
                        "{asked}: tidak ada pesan yang sedang dikirim untuk itu.",
                    ),
                }
            }
            Going::GivingUp { .. } => choose!(
                self,
                "The home has not acknowledged it yet.",
                "Home belum mengonfirmasinya.",
            )
            .to_owned(),
            Going::Pending { .. } => choose!(
                self,
                "Its processor is waiting, but its cache has not requested the line yet.",
                "Prosesornya menunggu, tetapi cache-nya belum meminta baris itu.",
            )
            .to_owned(),
            Going::Travelling { .. } | Going::Quiet => self.memory_behind(view),
        }
    }

    /// What a node asked for: "n1 asked to write (GetM)".
    fn asked(self, node: NodeName, to_write: bool) -> String {
        match to_write {
            true => say!(self, "{node} asked to write (GetM)", "{node} minta menulis (GetM)"),
            false => say!(self, "{node} asked to read (GetS)", "{node} minta membaca (GetS)"),
        }
    }

    /// Which copies and how much of memory are out of date.
    fn memory_behind(self, view: &CacheView) -> String {
        let CacheSituation { modified, kept, outdated, .. } = &view.situation;
        if let Some((node, line)) = outdated {
            return say!(
                self,
                "{node}'s copy of {line} is stale.",
                "Salinan {line} di {node} sudah usang.",
            );
        }
        if *modified == 0 {
            return choose!(
                self,
                "Every copy matches memory.",
                "Setiap salinan sama dengan memori."
            )
            .to_owned();
        }
        let late = view.lines.iter().filter(|line| line.stale.contains(&true));
        let late = self.listed(&late.map(|line| line.name.clone()).collect::<Vec<_>>());
        match kept {
            // Translators: {late} lists cache lines.
            true => say!(
                self,
                "Memory lacks the last write to {late}: only a cache has it.",
                "Nilai terbaru {late} belum ada di memori, hanya di cache.",
            ),
            // Translators: {late} lists cache lines.
            false => say!(
                self,
                "Memory lacks the last write to {late}.",
                "Nilai terbaru {late} tidak ada di memori.",
            ),
        }
    }
}
