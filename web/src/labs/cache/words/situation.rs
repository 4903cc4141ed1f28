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
                "{line} is possibly lost with {node}",
                "{line} mungkin hilang bersama {node}",
            ),
            Going::WaitingOut { node, home, .. } => say!(
                self,
                "{home} has not given {node} up yet",
                "{home} belum menyerah pada {node}",
            ),
            Going::Invalidating { writer, line, left, .. } => say!(
                self,
                "{writer} wants to write {line}, waits for {left} Inv-Ack",
                "{writer} ingin menulis {line}: menunggu {left} Inv-Ack",
            ),
            Going::Handing { from, to, line, .. } => {
                say!(
                    self,
                    "{line} goes from {from} to {to}",
                    "{line} berpindah dari {from} ke {to}"
                )
            }
            Going::Fetching { node, line, .. } => {
                say!(self, "{node} waits for {line}", "{node} menunggu {line}")
            }
            Going::GivingUp { node, line } => {
                say!(self, "{node} gives {line} up", "{node} melepas {line}")
            }
            Going::Pending { node, operation } => {
                say!(self, "{node} waits: {operation}", "{node} menunggu: {operation}")
            }
            Going::Travelling { says, line, from, to } => say!(
                self,
                "{says} {line} is on its way from {from} to {to}",
                "{says} {line} sedang menuju {to} dari {from}",
            ),
            Going::Quiet => {
                choose!(self, "Nothing is under way", "Tak ada yang sedang berlangsung").to_owned()
            }
        }
    }

    /// What matters about it.
    #[must_use]
    pub fn cache_remark(self, view: &CacheView) -> String {
        match &view.situation.going {
            Going::Lost { node, kept: true, .. } => say!(
                self,
                "But {node} runs, and has its copy still.",
                "Padahal {node} berjalan, dan salinannya masih ada.",
            ),
            Going::Lost { .. } => choose!(
                self,
                "It was the owner, and memory has only what was written back.",
                "Ia pemiliknya, dan memori hanya punya yang sudah di-write-back.",
            )
            .to_owned(),
            Going::WaitingOut { node, line, .. } => say!(
                self,
                "By the directory {node} has {line}; but it is down, or its lease is over.",
                "Menurut direktori {node} punya {line}; padahal ia mati atau lease-nya habis.",
            ),
            Going::Invalidating { readers, .. } if readers.is_empty() => choose!(
                self,
                "No other cache has a copy now.",
                "Kini tak ada salinan di cache lain."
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
                    Some(state) => say!(
                        self,
                        "{asked}: {from} sends its copy, and keeps one in {state}.",
                        "{asked}: {from} mengirim salinannya, dan menyimpan satu di {state}.",
                    ),
                    None => say!(
                        self,
                        "{asked}: {from} sends its copy, and keeps none.",
                        "{asked}: {from} mengirim salinannya, tanpa menyimpan satu pun.",
                    ),
                }
            }
            Going::Fetching { node, to_write, message, .. } => {
                let asked = self.asked(*node, *to_write);
                match message {
                    Some((says, from, to)) => say!(
                        self,
                        "{asked}: {says} is on its way from {from} to {to}.",
                        "{asked}: {says} sedang menuju {to} dari {from}.",
                    ),
                    None => say!(
                        self,
                        "{asked}: nothing is on its way for that.",
                        "{asked}: tak ada pesan di jalan untuk itu.",
                    ),
                }
            }
            Going::GivingUp { .. } => {
                choose!(self, "That is not acknowledged yet.", "Itu belum dikonfirmasi.",)
                    .to_owned()
            }
            Going::Pending { .. } => choose!(
                self,
                "Its processor waits, and its cache has not asked for the line yet.",
                "Prosesornya menunggu, dan cache-nya belum meminta baris itu.",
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
                "{node}'s copy of {line} is out of date.",
                "Salinan {line} di {node} sudah usang.",
            );
        }
        if *modified == 0 {
            return choose!(
                self,
                "Every copy says what memory says.",
                "Setiap salinan sama dengan memori.",
            )
            .to_owned();
        }
        let late = view.lines.iter().filter(|line| line.stale.contains(&true));
        let late = self.listed(&late.map(|line| line.name.clone()).collect::<Vec<_>>());
        match kept {
            true => say!(
                self,
                "Memory lacks the last write to {late}: only a cache has it.",
                "Memori belum punya tulisan terakhir ke {late}: hanya cache yang punya.",
            ),
            false => say!(
                self,
                "Memory lacks the last write to {late}.",
                "Memori belum punya tulisan terakhir ke {late}.",
            ),
        }
    }
}
