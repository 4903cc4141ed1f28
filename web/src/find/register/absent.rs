//! Subjects and products that no story covers, each with the stories that are nearest to it.
//!
//! Remove a subject when a story covers it. A test fails if one of its terms is also a story's.

use lockstep_core::scenario::gallery::{
    BrokerStory, CacheStory, ClockStory, ExamStory, LockStory, Story,
};

use crate::find::absent::Absent;
use crate::find::register::agreement::declared;
use crate::words::text;

pub(in crate::find) static ABSENT: &[Absent] = &[
    // Election and mutual exclusion.
    Absent {
        name: text!(
            "the bully algorithm",
            "algoritma bully",
            context = "Lockstep does not cover …"
        ),
        // Translators: Search terms, separated by commas. Add or drop any.
        terms: text!(
            "bully, bully election, Garcia-Molina",
            "pemilihan bully",
            context = "search terms"
        ),
        difference: text!(
            "The bully algorithm picks the live node with the highest ID and trusts its timeouts, \
             while Raft needs a majority of votes, so a partition cannot give one term two \
             leaders.",
            "Algoritma bully memilih node hidup dengan ID tertinggi dan memercayai timeout, \
             sedangkan Raft butuh suara mayoritas, sehingga partisi tak bisa memberi satu term dua \
             leader."
        ),
        nearest: &[Story::FirstElection, Story::MinorityLeader],
    },
    Absent {
        name: text!(
            "election in a ring",
            "pemilihan dalam ring",
            context = "Lockstep does not cover …"
        ),
        // Translators: Search terms, separated by commas. Add or drop any.
        terms: text!(
            "ring election, ring leader election, ring algorithm, Chang-Roberts, LCR, \
             Hirschberg-Sinclair",
            "algoritma ring, algoritma cincin, pemilihan ring, pemilihan cincin",
            context = "search terms"
        ),
        difference: text!(
            "A ring election passes IDs from neighbour to neighbour and picks the highest, while a \
             Raft candidate asks all servers at once and needs a majority.",
            "Pemilihan dalam ring meneruskan ID dari tetangga ke tetangga dan memilih yang \
             tertinggi, sedangkan candidate Raft meminta suara semua server sekaligus dan butuh \
             mayoritas."
        ),
        nearest: &[Story::FirstElection],
    },
    Absent {
        name: text!(
            "mutual exclusion without a lock server",
            "mutual exclusion tanpa server lock",
            context = "Lockstep does not cover …"
        ),
        // Translators: Search terms, separated by commas. Add or drop any.
        terms: text!(
            "Ricart-Agrawala, Ricart, Agrawala, Maekawa, Lamport mutual exclusion, Lamport mutex, \
             token ring, Suzuki-Kasami, Raymond",
            "Ricart-Agrawala, Ricart, Agrawala, Maekawa, Lamport mutual exclusion, Lamport mutex, \
             token ring, Suzuki-Kasami, Raymond",
            context = "search terms"
        ),
        difference: text!(
            "In Ricart–Agrawala, Maekawa's algorithm or a token ring, peers grant each other \
             access, while the clients here ask a lock service that Raft replicates.",
            "Dalam Ricart–Agrawala, algoritma Maekawa, atau token ring, para node saling memberi \
             izin, sedangkan klien di sini meminta ke layanan lock yang direplikasi Raft."
        ),
        nearest: &[Story::Locks(LockStory::Free), Story::Clocks(ClockStory::Lamport)],
    },
    // Time and global state.
    Absent {
        name: text!(
            "clock synchronization",
            "sinkronisasi jam",
            context = "Lockstep does not cover …"
        ),
        // Translators: Search terms, separated by commas. Add or drop any.
        terms: text!(
            "clock synchronization, clock sync, time synchronization, physical clock, NTP, PTP, \
             Cristian, Berkeley",
            "sinkronisasi jam, sinkronisasi waktu, sinkronisasi clock, jam fisik",
            context = "search terms"
        ),
        difference: text!(
            "NTP, Cristian's algorithm and the Berkeley algorithm bring clocks close together, \
             while the stories here show what drifting clocks break, and how to order events \
             without them.",
            "NTP, algoritma Cristian, dan algoritma Berkeley mendekatkan jam satu sama lain, \
             sedangkan cerita di sini menunjukkan akibat jam yang melenceng dan cara mengurutkan \
             peristiwa tanpa jam."
        ),
        nearest: &[Story::StaleLease, Story::Clocks(ClockStory::Lamport)],
    },
    Absent {
        name: text!(
            "TrueTime or hybrid logical clocks",
            "TrueTime atau hybrid logical clock",
            context = "Lockstep does not cover …"
        ),
        // Translators: Search terms, separated by commas. Add or drop any.
        terms: text!(
            "TrueTime, commit wait, hybrid logical clock, hybrid clock, HLC",
            "TrueTime, commit wait, hybrid logical clock, hybrid clock, HLC",
            context = "search terms"
        ),
        difference: text!(
            "Both keep timestamps close to real time, while a Lamport clock only counts events.",
            "Keduanya menjaga timestamp tetap dekat dengan waktu nyata, sedangkan jam Lamport \
             hanya menghitung peristiwa."
        ),
        nearest: &[Story::Clocks(ClockStory::Lamport)],
    },
    Absent {
        name: text!(
            "distributed snapshots",
            "snapshot terdistribusi",
            context = "Lockstep does not cover …"
        ),
        // Translators: Search terms, separated by commas. Add or drop any.
        terms: text!(
            "Chandy-Lamport, Chandy-Lamport snapshot, Chandy, distributed snapshot, global \
             snapshot, consistent snapshot, snapshot algorithm, global state, consistent cut",
            "snapshot terdistribusi, snapshot global, algoritma snapshot, state global, keadaan \
             global",
            context = "search terms"
        ),
        difference: text!(
            "Chandy–Lamport records a consistent state of all nodes and channels with marker \
             messages, while vector clocks only order events, and a Raft snapshot compacts one \
             server's log.",
            "Chandy–Lamport merekam keadaan semua node dan kanal secara konsisten dengan pesan \
             penanda, sedangkan jam vektor hanya mengurutkan peristiwa, dan snapshot Raft \
             memadatkan log satu server."
        ),
        nearest: &[Story::Clocks(ClockStory::Vector)],
    },
    Absent {
        name: text!(
            "termination detection",
            "deteksi terminasi",
            context = "Lockstep does not cover …"
        ),
        // Translators: Search terms, separated by commas. Add or drop any.
        terms: text!(
            "termination detection, Dijkstra-Scholten",
            "deteksi terminasi",
            context = "search terms"
        ),
        difference: text!(
            "Termination detection finds out that all nodes are idle with no message in flight, \
             while deadlock detection finds another lasting state: a cycle of waiting clients.",
            "Deteksi terminasi memastikan bahwa semua node menganggur dan tak ada pesan di jalan, \
             sedangkan deteksi deadlock mencari keadaan menetap yang lain: siklus klien yang \
             saling menunggu."
        ),
        nearest: &[Story::Locks(LockStory::Phantom)],
    },
    Absent {
        name: text!(
            "rollback recovery",
            "pemulihan dengan rollback",
            context = "Lockstep does not cover …"
        ),
        // Translators: Search terms, separated by commas. Add or drop any.
        terms: text!(
            "rollback recovery, coordinated checkpointing, domino effect, recovery line, message \
             logging",
            "efek domino",
            context = "search terms"
        ),
        difference: text!(
            "Rollback recovery returns several nodes to checkpoints that fit together, while a \
             node here recovers from its own disk and catches up with the others.",
            "Pemulihan dengan rollback mengembalikan beberapa node ke checkpoint yang saling \
             cocok, sedangkan node di sini pulih dari disknya sendiri lalu menyusul yang lain."
        ),
        nearest: &[declared("pbft-checkpoint")],
    },
    // Replication and consistency.
    Absent {
        name: text!("CRDTs", "CRDT", context = "Lockstep does not cover …"),
        // Translators: Search terms, separated by commas. Add or drop any.
        terms: text!(
            "CRDT, conflict-free replicated data type, G-counter, OR-set, operational \
             transformation",
            "CRDT, conflict-free replicated data type, G-counter, OR-set, operational \
             transformation",
            context = "search terms"
        ),
        difference: text!(
            "A CRDT lets every replica accept writes and merges them by a rule of its data type, \
             while the quorums lab keeps concurrent writes as siblings, for the client to merge.",
            "CRDT membiarkan tiap replika menerima penulisan lalu menggabungkannya menurut aturan \
             tipe datanya, sedangkan lab kuorum menyimpan penulisan konkuren sebagai sibling, \
             untuk digabungkan klien."
        ),
        nearest: &[declared("quorums-two-carts")],
    },
    Absent {
        name: text!(
            "causal or sequential consistency",
            "konsistensi kausal atau sekuensial",
            context = "Lockstep does not cover …"
        ),
        // Translators: Search terms, separated by commas. Add or drop any.
        terms: text!(
            "causal consistency, sequential consistency, session guarantees, client-centric \
             consistency, read your writes, monotonic reads",
            "konsistensi kausal, konsistensi sekuensial",
            context = "search terms"
        ),
        difference: text!(
            "These models allow some stale reads, while Lockstep checks histories for \
             linearizability, which allows none.",
            "Model-model ini membolehkan sebagian pembacaan basi, sedangkan Lockstep menguji \
             linearizability, yang tidak membolehkannya sama sekali."
        ),
        nearest: &[Story::LocalRead],
    },
    Absent {
        name: text!(
            "primary-backup or chain replication",
            "replikasi primary-backup atau chain replication",
            context = "Lockstep does not cover …"
        ),
        // Translators: Search terms, separated by commas. Add or drop any.
        terms: text!(
            "primary-backup, primary-backup replication, chain replication, CRAQ",
            "replikasi primary-backup, replikasi berantai",
            context = "search terms"
        ),
        difference: text!(
            "Both wait for every replica and need another service to replace a failed one, while \
             Raft waits for a majority and elects its own leader.",
            "Keduanya menunggu semua replika dan butuh layanan lain untuk mengganti replika yang \
             gagal, sedangkan Raft menunggu mayoritas dan memilih leader sendiri."
        ),
        nearest: &[Story::SmallestCluster],
    },
    Absent {
        name: text!(
            "total order broadcast as an algorithm of its own",
            "total order broadcast sebagai algoritma tersendiri",
            context = "Lockstep does not cover …"
        ),
        // Translators: Search terms, separated by commas. Add or drop any.
        terms: text!(
            "total order broadcast, total order multicast, totally ordered multicast, atomic \
             broadcast, atomic multicast, virtual synchrony",
            "multicast atomik",
            context = "search terms"
        ),
        difference: text!(
            "Total order broadcast delivers the same messages in the same order everywhere, which \
             is equivalent to consensus and is what the logs of Raft and Multi-Paxos provide.",
            "Total order broadcast menyampaikan pesan yang sama dengan urutan yang sama di semua \
             node; ini setara dengan konsensus, dan disediakan oleh log Raft dan Multi-Paxos."
        ),
        nearest: &[declared("paxos-gap"), Story::ConflictingLog],
    },
    // Other consensus protocols.
    Absent {
        name: text!(
            "Zab or Viewstamped Replication",
            "Zab atau Viewstamped Replication",
            context = "Lockstep does not cover …"
        ),
        // Translators: Search terms, separated by commas. Add or drop any.
        terms: text!(
            "Zab, ZooKeeper, viewstamped, viewstamped replication",
            "Zab, ZooKeeper, viewstamped, viewstamped replication",
            context = "search terms"
        ),
        difference: text!(
            "Like Raft, both replicate a log through a leader and majorities, but they choose the \
             leader and bring its log up to date in other ways.",
            "Seperti Raft, keduanya mereplikasi log lewat leader dan mayoritas, tetapi cara \
             memilih leader dan memutakhirkan log-nya berbeda."
        ),
        nearest: &[Story::WhoCanBeElected, Story::ConflictingLog],
    },
    Absent {
        name: text!(
            "Fast Paxos or EPaxos",
            "Fast Paxos atau EPaxos",
            context = "Lockstep does not cover …"
        ),
        // Translators: Search terms, separated by commas. Add or drop any.
        terms: text!(
            "Fast Paxos, EPaxos, Egalitarian Paxos",
            "Fast Paxos, EPaxos, Egalitarian Paxos",
            context = "search terms"
        ),
        difference: text!(
            "Both skip the trip to a leader when commands do not conflict, while Multi-Paxos sends \
             every command through its leader.",
            "Keduanya tidak perlu melewati leader selama perintahnya tidak berkonflik, sedangkan \
             Multi-Paxos mengirim setiap perintah lewat leader."
        ),
        nearest: &[declared("paxos-gap")],
    },
    Absent {
        name: text!(
            "randomized consensus",
            "konsensus acak",
            context = "Lockstep does not cover …"
        ),
        // Translators: Search terms, separated by commas. Add or drop any.
        terms: text!(
            "randomized consensus, randomised consensus, Ben-Or, common coin",
            "konsensus acak",
            context = "search terms"
        ),
        difference: text!(
            "Ben-Or's protocol flips coins to decide with probability 1 without any timeout, while \
             Paxos here uses chance only for its waiting times.",
            "Protokol Ben-Or melempar koin agar memutuskan dengan peluang 1 tanpa timeout, \
             sedangkan Paxos di sini memakai keacakan hanya untuk waktu tunggunya."
        ),
        nearest: &[declared("paxos-flp"), declared("paxos-duel")],
    },
    Absent {
        name: text!(
            "the oral messages algorithm",
            "algoritma pesan lisan",
            context = "Lockstep does not cover …"
        ),
        // Translators: Search terms, separated by commas. Add or drop any.
        terms: text!(
            "oral messages, Lamport-Shostak-Pease, Dolev-Strong",
            "pesan lisan",
            context = "search terms"
        ),
        difference: text!(
            "The algorithms for the Byzantine generals need synchronous rounds, while PBFT stays \
             safe however late its messages are.",
            "Algoritma untuk jenderal Bizantium butuh ronde yang sinkron, sedangkan PBFT tetap \
             aman seberapa pun pesannya terlambat."
        ),
        nearest: &[declared("pbft-three-replicas")],
    },
    Absent {
        name: text!(
            "Tendermint or HotStuff",
            "Tendermint atau HotStuff",
            context = "Lockstep does not cover …"
        ),
        // Translators: Search terms, separated by commas. Add or drop any.
        terms: text!("Tendermint, HotStuff", "Tendermint, HotStuff", context = "search terms"),
        difference: text!(
            "Like PBFT, both need 3f + 1 replicas, but they can change the leader for every block, \
             while PBFT changes it only on suspicion.",
            "Seperti PBFT, keduanya butuh 3f + 1 replika, tetapi bisa mengganti leader di setiap \
             blok, sedangkan PBFT hanya menggantinya jika dicurigai."
        ),
        nearest: &[declared("pbft-normal-case"), declared("pbft-view-change")],
    },
    Absent {
        name: text!("blockchains", "blockchain", context = "Lockstep does not cover …"),
        // Translators: Search terms, separated by commas. Add or drop any.
        terms: text!(
            "blockchain, Bitcoin, Nakamoto, proof of work, proof of stake",
            "blockchain, Bitcoin, Nakamoto, proof of work, proof of stake",
            context = "search terms"
        ),
        difference: text!(
            "Bitcoin is open to anyone and its blocks are only probably final, while PBFT has a \
             fixed set of replicas and its decisions are final.",
            "Bitcoin terbuka bagi siapa saja dan bloknya hanya final dengan peluang tinggi, \
             sedangkan PBFT punya himpunan replika yang tetap dan keputusannya final."
        ),
        nearest: &[declared("pbft-normal-case")],
    },
    // Transactions and locks.
    Absent {
        name: text!(
            "concurrency control without locks",
            "kendali konkurensi tanpa lock",
            context = "Lockstep does not cover …"
        ),
        // Translators: Search terms, separated by commas. Add or drop any.
        terms: text!(
            "MVCC, snapshot isolation, write skew, isolation levels, optimistic concurrency \
             control, optimistic concurrency, optimistic locking, OCC, timestamp ordering",
            "tingkat isolasi",
            context = "search terms"
        ),
        difference: text!(
            "Multi-version and optimistic methods let transactions proceed and abort them on a \
             conflict, while the transactions here take locks first.",
            "Metode multiversi dan optimistis membiarkan transaksi berjalan lalu membatalkannya \
             jika berkonflik, sedangkan transaksi di sini mengambil lock lebih dulu."
        ),
        nearest: &[Story::Exam(ExamStory::NotTwoPhase)],
    },
    Absent {
        name: text!(
            "sagas or the outbox pattern",
            "saga atau pola outbox",
            context = "Lockstep does not cover …"
        ),
        // Translators: Search terms, separated by commas. Add or drop any.
        terms: text!(
            "saga, saga pattern, compensating transaction, outbox, outbox pattern",
            "transaksi kompensasi",
            context = "search terms"
        ),
        difference: text!(
            "Both commit each step on its own and rely on retries or compensation, while two-phase \
             commit holds locks until all steps commit together.",
            "Keduanya meng-commit tiap langkah sendiri-sendiri dan mengandalkan retry atau \
             kompensasi, sedangkan two-phase commit menahan lock sampai semua langkah ter-commit \
             bersama."
        ),
        nearest: &[declared("commit-transfer"), Story::Brokers(BrokerStory::ExactlyOnce)],
    },
    Absent {
        name: text!(
            "deadlock detection by edge chasing",
            "deteksi deadlock dengan edge chasing",
            context = "Lockstep does not cover …"
        ),
        // Translators: Search terms, separated by commas. Add or drop any.
        terms: text!(
            "edge chasing, Chandy-Misra-Haas, Chandy-Misra",
            "edge chasing, Chandy-Misra-Haas, Chandy-Misra",
            context = "search terms"
        ),
        difference: text!(
            "Chandy–Misra–Haas sends probes along the edges of the wait-for graph, while the lock \
             service here searches the graph in one place.",
            "Chandy–Misra–Haas mengirim probe menyusuri sisi wait-for graph, sedangkan layanan \
             lock di sini menelusuri graf itu di satu tempat."
        ),
        nearest: &[Story::Locks(LockStory::Phantom)],
    },
    Absent {
        name: text!(
            "the banker's algorithm",
            "algoritma bankir",
            context = "Lockstep does not cover …"
        ),
        // Translators: Search terms, separated by commas. Add or drop any.
        terms: text!(
            "banker, banker's algorithm, deadlock avoidance",
            "bankir, penghindaran deadlock",
            context = "search terms"
        ),
        difference: text!(
            "The banker's algorithm avoids deadlock by knowing each client's needs in advance, \
             while the lock service here aborts transactions to prevent or break it.",
            "Algoritma bankir menghindari deadlock karena tahu kebutuhan tiap klien sejak awal, \
             sedangkan layanan lock di sini membatalkan transaksi untuk mencegah atau memutusnya."
        ),
        nearest: &[Story::Locks(LockStory::Prevention)],
    },
    Absent {
        name: text!("semaphores", "semafor", context = "Lockstep does not cover …"),
        // Translators: Search terms, separated by commas. Add or drop any.
        terms: text!("semaphore", "semafor", context = "search terms"),
        difference: text!(
            "A semaphore admits a set number of holders, while a lock here has either one writer \
             or any number of readers.",
            "Semafor menerima pemegang sampai jumlah tertentu, sedangkan lock di sini dipegang \
             satu penulis atau berapa pun pembaca."
        ),
        nearest: &[Story::Locks(LockStory::ReaderStream)],
    },
    // Systems and products.
    Absent {
        name: text!(
            "distributed hash tables",
            "distributed hash table",
            context = "Lockstep does not cover …"
        ),
        // Translators: Search terms, separated by commas. Add or drop any.
        terms: text!(
            "Chord, DHT, distributed hash table, finger table, Kademlia, Pastry, peer-to-peer, P2P",
            "tabel hash terdistribusi",
            context = "search terms"
        ),
        difference: text!(
            "In Chord or Kademlia, a node knows few others and a lookup takes several hops, while \
             every broker here knows the whole hash ring.",
            "Di Chord atau Kademlia, node hanya mengenal sedikit node lain dan pencarian butuh \
             beberapa lompatan, sedangkan tiap broker di sini mengenal seluruh hash ring."
        ),
        nearest: &[Story::Brokers(BrokerStory::OneLeaves)],
    },
    Absent {
        name: text!("MapReduce", "MapReduce", context = "Lockstep does not cover …"),
        // Translators: Search terms, separated by commas. Add or drop any.
        terms: text!(
            "MapReduce, Hadoop, Spark",
            "MapReduce, Hadoop, Spark",
            context = "search terms"
        ),
        difference: text!(
            "MapReduce splits a computation into tasks and reruns those of a failed worker, while \
             the queue here shows only the rerun and its duplicates.",
            "MapReduce membagi komputasi menjadi tugas dan mengulang tugas worker yang gagal, \
             sedangkan antrean di sini hanya menunjukkan pengulangan itu dan duplikatnya."
        ),
        nearest: &[Story::Brokers(BrokerStory::ExactlyOnce)],
    },
    Absent {
        name: text!(
            "distributed file systems",
            "sistem berkas terdistribusi",
            context = "Lockstep does not cover …"
        ),
        // Translators: Search terms, separated by commas. Add or drop any.
        terms: text!(
            "distributed file system, file system, NFS, AFS, GFS, HDFS",
            "sistem berkas terdistribusi, sistem file terdistribusi",
            context = "search terms"
        ),
        difference: text!(
            "Such a system stores and caches whole files or blocks, while the cache lab shows one \
             of its problems on single values: keeping copies up to date.",
            "Sistem seperti itu menyimpan dan meng-cache berkas atau blok, sedangkan lab cache \
             menunjukkan salah satu masalahnya pada nilai tunggal: menjaga salinan tetap mutakhir."
        ),
        nearest: &[Story::Cache(CacheStory::PartitionedSharer)],
    },
    Absent {
        name: text!("RPC frameworks", "framework RPC", context = "Lockstep does not cover …"),
        // Translators: Search terms, separated by commas. Add or drop any.
        terms: text!(
            "RMI, gRPC, CORBA, marshalling, remote method invocation",
            "RMI, gRPC, CORBA, marshalling, remote method invocation",
            context = "search terms"
        ),
        difference: text!(
            "A framework turns calls into messages, while the stories here show what it cannot \
             hide: after a timeout, a call may or may not have run.",
            "Framework mengubah pemanggilan menjadi pesan, sedangkan cerita di sini menunjukkan \
             hal yang tak bisa disembunyikannya: setelah timeout, pemanggilan bisa sudah atau \
             belum dijalankan."
        ),
        nearest: &[Story::AppliedTwice],
    },
    Absent {
        name: text!(
            "particular brokers, or publish-subscribe",
            "broker tertentu atau publish-subscribe",
            context = "Lockstep does not cover …"
        ),
        // Translators: Search terms, separated by commas. Add or drop any.
        terms: text!(
            "Kafka, RabbitMQ, SQS, MQTT, publish-subscribe, pub-sub",
            "Kafka, RabbitMQ, SQS, MQTT, publish-subscribe, pub-sub",
            context = "search terms"
        ),
        difference: text!(
            "Publish-subscribe gives a message to every subscriber, while the queue here gives it \
             to one consumer and redelivers it after a timeout, as SQS does.",
            "Publish-subscribe memberikan pesan kepada semua pelanggan, sedangkan antrean di sini \
             memberikannya kepada satu consumer dan mengirim ulang setelah timeout, seperti SQS."
        ),
        nearest: &[
            Story::Brokers(BrokerStory::FiftyRuns),
            Story::Brokers(BrokerStory::ExactlyOnce),
        ],
    },
    Absent {
        name: text!(
            "Redis, Chubby or Consul",
            "Redis, Chubby, atau Consul",
            context = "Lockstep does not cover …"
        ),
        // Translators: Search terms, separated by commas. Add or drop any.
        terms: text!("Redis, Chubby, Consul", "Redis, Chubby, Consul", context = "search terms"),
        difference: text!(
            "Each can grant locks that expire, as the lock service here does, but none of their \
             code runs in Lockstep.",
            "Masing-masing bisa memberikan lock yang kedaluwarsa, seperti layanan lock di sini, \
             tetapi kodenya tidak dijalankan di Lockstep."
        ),
        nearest: &[Story::Locks(LockStory::PausedClient)],
    },
    Absent {
        name: text!(
            "retry storms or circuit breakers",
            "retry storm atau circuit breaker",
            context = "Lockstep does not cover …"
        ),
        // Translators: Search terms, separated by commas. Add or drop any.
        terms: text!(
            "retry storm, circuit breaker",
            "retry storm, circuit breaker",
            context = "search terms"
        ),
        difference: text!(
            "A circuit breaker stops retries from overloading a service, while the queue here \
             shows how redeliveries multiply the work.",
            "Circuit breaker mencegah retry membebani layanan, sedangkan antrean di sini \
             menunjukkan bagaimana pengiriman ulang melipatgandakan pekerjaan."
        ),
        nearest: &[Story::Brokers(BrokerStory::FiftyRuns)],
    },
    Absent {
        name: text!("look-aside caches", "cache look-aside", context = "Lockstep does not cover …"),
        // Translators: Search terms, separated by commas. Add or drop any.
        terms: text!(
            "memcached, thundering herd, stampede, cache stampede, cache-aside",
            "memcached, thundering herd, stampede, cache stampede, cache-aside",
            context = "search terms"
        ),
        difference: text!(
            "With memcached, the application fills and invalidates the cache itself, while the \
             caches here follow a coherence protocol.",
            "Dengan memcached, aplikasi sendiri yang mengisi dan menginvalidasi cache, sedangkan \
             cache di sini mengikuti protokol koherensi."
        ),
        nearest: &[Story::Cache(CacheStory::ReadMostly)],
    },
];
