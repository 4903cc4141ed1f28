//! The result of a client's order: a grant, a wait, a release, or the end of a script.

use lockstep_core::lab::NodeName;
use lockstep_core::labs::locks::protocol::client::ClientStatus;
use lockstep_core::labs::locks::protocol::mode::Mode;
use lockstep_core::labs::locks::protocol::payload::Request;
use lockstep_core::labs::locks::protocol::script::Step;
use lockstep_core::labs::locks::view::{LockerView, ResourceView};
use lockstep_core::sim::process::NodeId;

use crate::labs::locks::answer::{Change, client, held, holds};
use crate::labs::locks::steps::{is_running, queue_of};
use crate::labs::obstacle::Fault;
use crate::labs::play::{Answer, Claim};
use crate::shared::words::{plural, say, sentences};

impl Change<'_> {
    pub(super) fn order(self, node: NodeId, order: &Request) -> Option<Answer> {
        let (language, locker) =
            (self.language, client(self.now, node).filter(|it| is_running(it))?);
        let (client, queue) = (locker.name, queue_of(self.now, locker.name));
        let steps: &[Step] = match order {
            Request::Run(script) | Request::Extend(script) => script.steps(),
            Request::Stop => &[Step::ReleaseAll],
        };
        let text = match (locker.doing, steps) {
            (_, [.., Step::Repeat { .. }]) if locker.queued == 0 => {
                let text = say!(language, "{client} repeats its script until you stop it.");
                return Some(Answer::result(text));
            }
            (ClientStatus::Waiting, _) if let Some(lock) = queue => self.wait(client, lock),
            (ClientStatus::Idle, _) if let Some(why) = self.mishap(locker) => {
                let why = language.mishap(why);
                // Translators: {why} is a phrase such as "nothing to upgrade".
                say!(language, "{client}’s request fails: {why}.")
            }
            (ClientStatus::Idle, [Step::Release { .. } | Step::ReleaseAll]) => self.release(client),
            (
                ClientStatus::Idle,
                [Step::Lock { resource, .. } | Step::Upgrade { resource, .. }],
            ) if locker.is_open => self.grant(client, resource)?,
            (ClientStatus::Idle | ClientStatus::Working, _) => self.progress(locker),
            _ => {
                let asks = || Answer::pending(language.order_in_words(client, order));
                return Some(self.obstacle(locker).unwrap_or_else(asks));
            }
        };
        Some(self.once_told(node, text))
    }

    /// Says why a client's request cannot be answered, if a fault is in its way.
    fn obstacle(self, locker: &LockerView) -> Option<Answer> {
        let (language, client, node) = (self.language, locker.name, locker.node);
        let blame = |text, matters: &dyn Fn(Fault) -> bool| {
            let fault = self.moved.obstacle_among(node, matters)?;
            Some(Answer::result(text).claiming(Claim::Blames(node, fault)))
        };
        if matches!(locker.doing, ClientStatus::Reading | ClientStatus::Writing) {
            let store = self.moved.session.names().id(NodeName::Vault)?;
            let text = say!(language, "{client} waits, because the store does not answer.");
            return blame(text, &|it| it.concerns(store));
        }
        self.without_leader().or_else(|| {
            let text = say!(language, "{client} waits, because it cannot reach the leader.");
            self.is_cut_off(client).then(|| blame(text, &|it| matches!(it, Fault::Cut(..))))?
        })
    }

    /// Says for whom a client waits in the queue of `lock`.
    fn wait(self, client: NodeName, lock: &ResourceView) -> String {
        let (language, resource) = (self.language, &lock.name);
        let edges = || self.now.edges.iter().filter(|edge| edge.from == client);
        let holders: Vec<_> = edges().filter(|edge| !edge.soft).map(|edge| edge.to).collect();
        let (count, others) = (holders.len(), language.list(&holders));
        match edges().next_back().map(|edge| edge.to) {
            None => say!(language, "{client} waits for {resource}, although nothing blocks it."),
            Some(ahead) if count == 0 => {
                say!(
                    language,
                    "{client} waits for {resource}, because {ahead} is ahead in the queue."
                )
            }
            Some(_) if holds(lock, client) => plural!(
                language,
                count,
                "{client} waits for its upgrade, because {others} still shares {resource}.",
                "{client} waits for its upgrade, because {others} still share {resource}.",
            ),
            Some(_) => plural!(
                language,
                count,
                "{client} waits for {resource}, because {others} holds it.",
                "{client} waits for {resource}, because {others} hold it.",
            ),
        }
    }

    /// Tells a grant. Returns `None` if the table lacks it, or has one that conflicts with it.
    fn grant(self, client: NodeName, resource: &str) -> Option<String> {
        let mut locks = self.before.resources.iter().zip(&self.now.resources);
        let (was, lock) = locks.find(|(_, it)| it.name == resource && holds(it, client))?;
        let holders: Vec<_> = lock.holders.iter().map(|it| it.client).collect();
        let (language, names) = (self.language, self.language.list(&holders));
        let is_shared = lock.holders.iter().all(|it| it.mode == Mode::Shared.letter());
        Some(match (holders.len(), is_shared) {
            (1, true) => {
                say!(
                    language,
                    "{client} gets a shared lock on {resource}, so other readers can join it."
                )
            }
            (_, true) => {
                say!(language, "{names} share {resource} as readers. To write, one must upgrade.")
            }
            (1, false) if holds(was, client) => say!(
                language,
                "{client} upgrades to an exclusive lock, because nobody else shares {resource}.",
            ),
            (1, false) => {
                say!(
                    language,
                    "{client} gets an exclusive lock on {resource}, because nobody else holds it."
                )
            }
            (_, false) => return None,
        })
    }

    fn release(self, client: NodeName) -> String {
        let (language, kept) = (self.language, held(self.now, client));
        let mut released = held(self.before, client);
        released.retain(|it| !kept.contains(it));
        if released.is_empty() {
            return say!(language, "{client} gives up its request.");
        }
        let resource = language.listed(&released);
        sentences([say!(language, "{client} releases {resource}."), self.handover(client)])
    }

    /// Tells how far a script has come, once it works or has ended.
    fn progress(self, locker: &LockerView) -> String {
        let (language, client) = (self.language, locker.name);
        let resources = language.listed(&held(self.now, client));
        match (locker.doing, resources.is_empty()) {
            (ClientStatus::Working, true) => say!(language, "{client} works, and holds no lock."),
            (ClientStatus::Working, false) => {
                say!(language, "{client} holds {resources} while it works.")
            }
            (_, true) => {
                say!(language, "{client} has finished its script, which releases its locks.")
            }
            (_, false) => {
                say!(language, "{client} has finished these steps, and still holds {resources}.")
            }
        }
    }
}
