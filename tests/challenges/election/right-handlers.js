// Raft's election without a log (Ongaro and Ousterhout 2014, §5.1 and §5.2).
const MAJORITY = Math.floor(nodes.length / 2) + 1;
const HEARTBEAT_MS = 50;

let term = load("term", 0);
let votedFor = load("votedFor", null);
let role = "follower";
let votes = new Set();
show(() => ({ role, term, votedFor }));

// Term and vote are on disk before any message tells of them (figure 2).
function persist() {
  save("term", term);
  save("votedFor", votedFor);
}

function awaitLeader() {
  // Random timeouts make split votes rare (§5.2).
  setTimer("election", random(150, 300), stand);
}

function stand() {
  role = "candidate";
  term += 1;
  votedFor = me;
  persist();
  votes = new Set([me]);
  for (const peer of peers) send(peer, { type: "requestVote", term });
  // A split vote ends with another timeout (§5.2).
  awaitLeader();
}

function beat() {
  for (const peer of peers) send(peer, { type: "heartbeat", term });
  setTimer("heartbeat", HEARTBEAT_MS, beat);
}

// A higher term makes any server a follower (§5.1).
function observe(seenTerm) {
  if (seenTerm <= term) return;
  if (role === "leader") awaitLeader();
  clearTimer("heartbeat");
  role = "follower";
  term = seenTerm;
  votedFor = null;
  persist();
}

on("requestVote", (m, from) => {
  observe(m.term);
  // One vote in each term, for the first who asks (§5.2).
  const granted = m.term === term && (votedFor === null || votedFor === from);
  if (granted) {
    votedFor = from;
    persist();
    awaitLeader();
  }
  send(from, { type: "vote", term, granted });
});

on("vote", (m, from) => {
  observe(m.term);
  // Only votes of this term count, and each voter counts once (§5.2).
  if (role !== "candidate" || m.term !== term || !m.granted) return;
  if (votes.add(from).size < MAJORITY) return;
  role = "leader";
  clearTimer("election");
  beat();
});

on("heartbeat", (m, from) => {
  observe(m.term);
  // A stale leader is told the current term (§5.1).
  if (m.term < term) return send(from, { type: "stale", term });
  // A candidate gives way to the leader of its term (§5.2).
  role = "follower";
  awaitLeader();
});

on("stale", (m) => observe(m.term));

awaitLeader();
