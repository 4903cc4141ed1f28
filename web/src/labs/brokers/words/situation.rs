//! What is going on in a queue, and what those on its stage are doing.

use lockstep_core::lab::NodeName;
use lockstep_core::labs::brokers::QueueView;
use lockstep_core::labs::brokers::situation::QueueSituation;
use lockstep_core::labs::brokers::view::{BrokerView, ConsumerView, MessageState, ProducerView};

use crate::ui::kinds::Group;
use crate::words::{Language, choose, plural, say};

impl Language {
    /// The headline of the queue lab.
    pub(in crate::labs::brokers) fn queue_headline(self, view: &QueueView) -> String {
        match &view.situation {
            QueueSituation::Lost { message } => say!(self, "{message} is lost", "{message} hilang"),
            QueueSituation::OwnerDown { broker, waiting: 1 } => say!(
                self,
                "{broker} is down: one of its messages waits",
                "{broker} mati: satu pesannya menunggu",
            ),
            QueueSituation::OwnerDown { broker, waiting } => say!(
                self,
                "{broker} is down: {waiting} of its messages wait",
                "{broker} mati: {waiting} pesannya menunggu",
            ),
            QueueSituation::Awaiting { brokers, awaited } => {
                let (brokers, awaited) = (listed(brokers), listed(awaited));
                // Translators: the nodes in {brokers} wait for those in {awaited}.
                say!(self, "Waiting for {awaited}: {brokers}", "Menunggu {awaited}: {brokers}")
            }
            QueueSituation::Moving { brokers } => {
                let brokers = listed(brokers);
                say!(self, "Messages are moving to {brokers}", "Pesan berpindah ke {brokers}")
            }
            QueueSituation::Twice { message, consumers } => {
                let consumers = listed(consumers);
                say!(
                    self,
                    "{consumers} both hold {message}",
                    "{consumers} sama-sama memegang {message}"
                )
            }
            QueueSituation::Again { message, delivery, consumer } => say!(
                self,
                "{consumer} holds {message}: delivery {delivery}",
                "{message} di {consumer}: pengiriman ke-{delivery}",
            ),
            QueueSituation::NobodyWorks { waiting } => {
                say!(
                    self,
                    "{waiting} waiting, no consumer available",
                    "{waiting} menunggu, tak ada consumer aktif"
                )
            }
            QueueSituation::Working { out, waiting } => {
                say!(
                    self,
                    "{out} delivered, {waiting} waiting",
                    "{out} dikirim, {waiting} menunggu"
                )
            }
            QueueSituation::Quiet => {
                choose!(self, "No messages waiting", "Tak ada pesan yang menunggu").to_owned()
            }
        }
    }

    /// The remark below it.
    pub(in crate::labs::brokers) fn queue_remark(self, view: &QueueView) -> String {
        let metrics = &view.metrics;
        match &view.situation {
            QueueSituation::Lost { .. } => choose!(
                self,
                "The producer was told it was stored, but no broker has it",
                "Producer sudah mendapat konfirmasi, tetapi tak ada broker yang menyimpannya",
            )
            .to_owned(),
            QueueSituation::OwnerDown { broker, .. } if !has_copies(view, *broker) => say!(
                self,
                "No other broker has a copy, so delivery resumes only when {broker} restarts",
                "Broker lain tak punya salinan, jadi pengiriman menunggu {broker} hidup lagi",
            ),
            QueueSituation::OwnerDown { .. } => choose!(
                self,
                "Delivery resumes when it restarts, or when a broker with copies takes over",
                "Pesan menunggu sampai ia hidup lagi atau broker dengan salinan mengambil alih",
            )
            .to_owned(),
            QueueSituation::Awaiting { awaited, .. } if awaited.contains(&NodeName::Keeper) => {
                choose!(
                    self,
                    "A broker that may have lost messages waits for a new ring from the keeper",
                    "Broker yang mungkin kehilangan pesan menunggu ring baru dari keeper",
                )
                .to_owned()
            }
            QueueSituation::Awaiting { .. } => choose!(
                self,
                "It may still have messages that the new ring assigns to other brokers",
                "Ia mungkin masih menyimpan pesan yang menurut ring baru milik broker lain",
            )
            .to_owned(),
            QueueSituation::Moving { .. } => {
                let (moved, all) = (metrics.moved, metrics.moved_of);
                plural!(
                    self,
                    all,
                    "On the new ring, {moved} of {all} message changes owner",
                    "On the new ring, {moved} of {all} messages change owner",
                    "Di ring baru, {moved} dari {all} pesan berganti pemilik",
                )
            }
            QueueSituation::Twice { .. } => choose!(
                self,
                "The visibility timeout expired before processing finished",
                "Visibility timeout habis sebelum pesan selesai diproses",
            )
            .to_owned(),
            QueueSituation::Again { .. } => choose!(
                self,
                "The previous delivery was not acknowledged",
                "Pengiriman sebelumnya tidak dikonfirmasi",
            )
            .to_owned(),
            _ => {
                let (done, works) = (metrics.done, metrics.works);
                say!(
                    self,
                    "Messages done: {done}. Times processed: {works}",
                    "{done} pesan selesai, diproses {works} kali",
                )
            }
        }
    }

    /// Describes a broker's state in a few letters. `newest` is the version of the newest ring.
    pub(in crate::labs::brokers) fn queue_broker(self, broker: &BrokerView, newest: u32) -> String {
        match broker {
            BrokerView { member: false, .. } => {
                choose!(self, "not in ring", "di luar ring").to_owned()
            }
            BrokerView { settled: false, .. } => {
                choose!(self, "taking over", "mengambil alih").to_owned()
            }
            BrokerView { epoch, .. } if (1..newest).contains(epoch) => {
                say!(self, "still on v{epoch}", "masih v{epoch}")
            }
            BrokerView { syncing: true, .. } => choose!(self, "writing", "menulis").to_owned(),
            BrokerView { out: out @ 1.., .. } => {
                plural!(self, *out, "awaits ack", "awaits acks", "tunggu ack")
            }
            _ => String::new(),
        }
    }

    /// What a consumer does.
    pub(in crate::labs::brokers) fn queue_consumer(self, consumer: &ConsumerView) -> String {
        match consumer {
            ConsumerView { there: false, .. } => {
                choose!(self, "not connected", "tak terhubung", context = "a consumer").to_owned()
            }
            ConsumerView { works: 0, since_us: Some(_), .. } => {
                choose!(self, "working", "memproses").to_owned()
            }
            ConsumerView { works: 0, .. } => {
                choose!(self, "idle", "menganggur", context = "without work").to_owned()
            }
            ConsumerView { works, .. } => say!(self, "{works} processed", "{works} diproses"),
        }
    }

    /// Says that a consumer's acknowledgement of a message is not confirmed yet.
    pub(in crate::labs::brokers) fn queue_unconfirmed(self, message: &str) -> String {
        say!(self, "ack {message}: no reply yet", "ack {message} belum dibalas")
    }

    /// Adds the number of the delivery to a message's name.
    pub(in crate::labs::brokers) fn queue_try(self, message: &str, tries: u64) -> String {
        say!(self, "{message}, try {tries}", "{message}, ke-{tries}")
    }

    /// Says how many messages a producer has sent, or which try this is if it is retrying.
    pub(in crate::labs::brokers) fn queue_producer(self, producer: &ProducerView) -> String {
        let ProducerView { waiting, puts, putting, .. } = producer;
        if let Some((_, tries @ 2..)) = putting {
            return say!(self, "try {tries}", "percobaan ke-{tries}");
        }
        match waiting {
            0 => say!(self, "{puts} sent", "{puts} dikirim"),
            _ => say!(self, "{puts} sent, {waiting} left", "{puts} dikirim, sisa {waiting}"),
        }
    }

    /// Names the brokers that the keeper misses, or else its role.
    pub(in crate::labs::brokers) fn queue_missing(self, missing: &[NodeName]) -> String {
        if missing.is_empty() {
            // The keeper notices a crash late, so it must not claim that all brokers are up.
            return choose!(self, "tracks brokers", "memantau broker").to_owned();
        }
        let missing = listed(missing);
        say!(self, "{missing} missing", "tanpa {missing}")
    }

    /// What a ledger has.
    pub(in crate::labs::brokers) fn queue_effects(self, effects: u64, messages: u64) -> String {
        say!(
            self,
            "effects: {effects}, messages: {messages}",
            "{effects} efek dari {messages} pesan"
        )
    }

    /// Where a message is in its life.
    pub(in crate::labs::brokers) const fn queue_state(self, state: MessageState) -> &'static str {
        match state {
            MessageState::Waiting => choose!(self, "waiting", "menunggu"),
            MessageState::Out => choose!(self, "with a consumer", "di consumer"),
            MessageState::Done => choose!(self, "done", "selesai"),
            MessageState::Dead => choose!(self, "dead letter", "dead letter"),
            MessageState::Lost => choose!(self, "lost", "hilang"),
        }
    }

    /// A group of messages between nodes.
    pub(in crate::labs::brokers) const fn queue_group(self, group: Group) -> &'static str {
        match group {
            Group::Votes => choose!(self, "ring", "ring"),
            Group::Entries => choose!(self, "copies", "salinan"),
            Group::Acks => choose!(self, "ack", "ack"),
            Group::Clients => choose!(self, "put, deliver", "put, kirim"),
            Group::Beats => choose!(self, "heartbeats", "heartbeat"),
        }
    }
}

/// Tells whether another broker stores any unfinished message of `owner`.
fn has_copies(view: &QueueView, owner: NodeName) -> bool {
    let others = || view.brokers.iter().filter(|broker| broker.name != owner);
    let mut waiting = view.messages.iter().filter(|it| it.owner == owner && it.state.is_undone());
    waiting.any(|message| {
        others().flat_map(|broker| &broker.contents.messages).any(|it| it.name == message.name)
    })
}

fn listed(names: &[NodeName]) -> String {
    names.iter().map(ToString::to_string).collect::<Vec<_>>().join(", ")
}
