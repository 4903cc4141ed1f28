//! What is going on in a queue, and what those on its stage are doing.

use lockstep_core::lab::NodeName;
use lockstep_core::labs::brokers::QueueView;
use lockstep_core::labs::brokers::situation::QueueSituation;
use lockstep_core::labs::brokers::view::{BrokerView, ConsumerView, MessageState, ProducerView};

use crate::ui::kinds::Group;
use crate::words::{Language, choose, say};

impl Language {
    /// The headline of the queue lab.
    pub(in crate::labs::brokers) fn queue_headline(self, view: &QueueView) -> String {
        match &view.situation {
            QueueSituation::Lost { message } => say!(self, "{message} is lost", "{message} hilang"),
            QueueSituation::OwnerDown { broker, waiting } => say!(
                self,
                "{broker} is down: {waiting} of its messages wait",
                "{broker} mati: {waiting} pesannya menunggu",
            ),
            QueueSituation::Awaiting { brokers, awaited } => {
                let (brokers, awaited) = (listed(brokers), listed(awaited));
                say!(self, "Waiting for {awaited}: {brokers}", "Menunggu {awaited}: {brokers}")
            }
            QueueSituation::Moving { brokers } => {
                let brokers = listed(brokers);
                say!(self, "Messages move to {brokers}", "Pesan berpindah ke {brokers}")
            }
            QueueSituation::Twice { message, consumers } => {
                let consumers = listed(consumers);
                say!(
                    self,
                    "{consumers} both have {message}",
                    "{consumers} sama-sama memegang {message}"
                )
            }
            QueueSituation::Again { message, delivery, consumer } => say!(
                self,
                "{message} is with {consumer}: delivery {delivery}",
                "{message} di {consumer}: pemberian ke-{delivery}",
            ),
            QueueSituation::NobodyWorks { waiting } => {
                say!(
                    self,
                    "{waiting} wait, and nobody takes them",
                    "{waiting} menunggu, tak ada yang mengambil"
                )
            }
            QueueSituation::Working { out, waiting } => {
                say!(
                    self,
                    "{out} handed out, {waiting} wait",
                    "{out} diberikan, {waiting} menunggu"
                )
            }
            QueueSituation::Quiet => {
                choose!(self, "No message waits", "Tak ada pesan yang menunggu").to_owned()
            }
        }
    }

    /// The remark below it.
    pub(in crate::labs::brokers) fn queue_remark(self, view: &QueueView) -> String {
        let metrics = &view.metrics;
        match &view.situation {
            QueueSituation::Lost { .. } => choose!(
                self,
                "Its producer has heard that it is stored, and no broker has it",
                "Producer sudah diberi tahu bahwa pesan tersimpan, tetapi tak ada broker punya",
            )
            .to_owned(),
            QueueSituation::OwnerDown { .. } => choose!(
                self,
                "When it has been silent for the grace period, the others go on without it",
                "Setelah ia diam selama masa tenggang, yang lain lanjut tanpanya",
            )
            .to_owned(),
            QueueSituation::Awaiting { awaited, .. } if awaited.contains(&NodeName::Keeper) => {
                choose!(
                    self,
                    "Who may have lost messages takes no part until the keeper has made a new ring",
                    "Broker yang mungkin kehilangan pesan tak ikut sampai keeper membuat ring baru",
                )
                .to_owned()
            }
            QueueSituation::Awaiting { .. } => choose!(
                self,
                "It may have messages that others are to deliver by the new ring",
                "Ia mungkin punya pesan yang menurut ring baru harus diberikan broker lain",
            )
            .to_owned(),
            QueueSituation::Moving { .. } => {
                let (moved, all) = (metrics.moved, metrics.moved_of);
                say!(
                    self,
                    "The new ring gives {moved} of {all} messages another owner",
                    "Ring baru memberi {moved} dari {all} pesan pemilik lain",
                )
            }
            QueueSituation::Twice { .. } => choose!(
                self,
                "The visibility timeout was over before the work was",
                "Visibility timeout habis sebelum kerjanya selesai",
            )
            .to_owned(),
            QueueSituation::Again { .. } => {
                choose!(self, "Nobody acknowledged it before", "Sebelumnya tak ada yang meng-ack",)
                    .to_owned()
            }
            _ => {
                let (done, works) = (metrics.done, metrics.works);
                say!(
                    self,
                    "Messages done: {done}. Worked on: {works}",
                    "{done} pesan selesai, dikerjakan {works} kali",
                )
            }
        }
    }

    /// How a broker is, in a few letters.
    pub(in crate::labs::brokers) fn queue_broker(self, broker: &BrokerView) -> String {
        match broker {
            BrokerView { member: false, .. } => choose!(self, "outside", "di luar").to_owned(),
            BrokerView { settled: false, .. } => {
                choose!(self, "takes over", "mengambil alih").to_owned()
            }
            BrokerView { syncing: true, .. } => choose!(self, "writes", "menulis").to_owned(),
            _ => String::new(),
        }
    }

    /// What a consumer does.
    pub(in crate::labs::brokers) fn queue_consumer(self, consumer: &ConsumerView) -> String {
        match consumer {
            ConsumerView { there: false, .. } => {
                choose!(self, "has left", "sudah pergi").to_owned()
            }
            ConsumerView { works: 0, since_us: Some(_), .. } => {
                choose!(self, "works", "bekerja").to_owned()
            }
            ConsumerView { works: 0, .. } => choose!(self, "idle", "menganggur").to_owned(),
            ConsumerView { works, .. } => say!(self, "{works} worked on", "{works} dikerjakan"),
        }
    }

    /// After a message's name: for which time it is put or delivered.
    pub(in crate::labs::brokers) fn queue_try(self, tries: u64) -> String {
        say!(self, ", try {tries}", ", ke-{tries}")
    }

    /// How much a producer has to do.
    pub(in crate::labs::brokers) fn queue_producer(self, producer: &ProducerView) -> String {
        let ProducerView { waiting, puts, .. } = producer;
        match waiting {
            0 => say!(self, "{puts} put", "{puts} dikirim"),
            _ => say!(self, "{puts} put, {waiting} to go", "{puts} dikirim, sisa {waiting}"),
        }
    }

    /// Whom the keeper misses.
    pub(in crate::labs::brokers) fn queue_missing(self, missing: &[NodeName]) -> String {
        if missing.is_empty() {
            return choose!(self, "all are there", "semua ada").to_owned();
        }
        let missing = listed(missing);
        say!(self, "misses {missing}", "tanpa {missing}")
    }

    /// What a ledger has.
    pub(in crate::labs::brokers) fn queue_effects(self, effects: u64, messages: u64) -> String {
        say!(
            self,
            "{effects} effects of {messages} messages",
            "{effects} efek dari {messages} pesan"
        )
    }

    /// Where a message is in its life.
    pub(in crate::labs::brokers) const fn queue_state(self, state: MessageState) -> &'static str {
        match state {
            MessageState::Waiting => choose!(self, "waits", "menunggu"),
            MessageState::Out => choose!(self, "with a consumer", "di consumer"),
            MessageState::Done => choose!(self, "done", "selesai"),
            MessageState::Dead => "dead letter",
            MessageState::Lost => choose!(self, "lost", "hilang"),
        }
    }

    /// A group of messages between nodes.
    pub(in crate::labs::brokers) const fn queue_group(self, group: Group) -> &'static str {
        match group {
            Group::Votes => "ring",
            Group::Entries => choose!(self, "copies", "salinan"),
            Group::Acks => "ack",
            Group::Clients => choose!(self, "put, deliver", "kirim, beri"),
            Group::Beats => choose!(self, "heartbeats", "heartbeat"),
        }
    }
}

fn listed(names: &[NodeName]) -> String {
    names.iter().map(ToString::to_string).collect::<Vec<_>>().join(", ")
}
