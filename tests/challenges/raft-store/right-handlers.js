// A key-value store on Raft (Ongaro and Ousterhout 2014). Reads go through the log.
// Entries count from 1, so entry i is log[i - 1].
const MAJORITY = Math.floor(nodes.length / 2) + 1;
const HEARTBEAT_MS = 50;
const MAX_BATCH = 20;

let term = load("term", 0);
let votedFor = load("votedFor", null);
const log = Array.from({ length: load("length", 0) }, (_, at) => load(`entry ${at + 1}`));

let role = "follower";
let leader = null;
let commit = 0;
let votes = new Set();
// For each follower, the next entry to send, and the last one that it is known to have.
const next = {};
const match = {};

const store = new Map();
// The id of each client's latest applied request.
const applied = new Map();

show(() => ({ role, term, commit, log }));

const termAt = (index) => log[index - 1]?.term ?? 0;

// Term, vote and log are on disk before any message tells of them (figure 2).
function setBallot(newTerm, candidate) {
  term = newTerm;
  votedFor = candidate;
  save("term", term);
  save("votedFor", votedFor);
}

/** Writes the entry at `index`, and drops all that follow it. */
function write(index, entry) {
  log.length = index - 1;
  log.push(entry);
  save(`entry ${index}`, entry);
  save("length", index);
}

// A higher term makes any server a follower (§5.1).
function observe(seenTerm) {
  if (seenTerm <= term) return;
  if (role === "leader") awaitLeader();
  clearTimer("heartbeat");
  role = "follower";
  leader = null;
  setBallot(seenTerm, null);
}

// Election (§5.2)

function awaitLeader() {
  setTimer("election", random(150, 300), stand);
}

function stand() {
  role = "candidate";
  leader = null;
  setBallot(term + 1, me);
  votes = new Set([me]);
  const last = log.length;
  for (const peer of peers) send(peer, { type: "requestVote", term, last, lastTerm: termAt(last) });
  awaitLeader();
}

on("requestVote", (m, from) => {
  observe(m.term);
  // The later last term is more up to date, and with equal terms the longer log (§5.4.1).
  const ownTerm = termAt(log.length);
  const isUpToDate = m.lastTerm > ownTerm || (m.lastTerm === ownTerm && m.last >= log.length);
  // One vote in each term, for the first who asks (§5.2).
  const granted = m.term === term && (votedFor ?? from) === from && isUpToDate;
  if (granted) {
    setBallot(term, from);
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
  for (const peer of peers) {
    next[peer] = log.length + 1;
    match[peer] = 0;
  }
  clearTimer("election");
  beat();
});

// Replication (§5.3)

function beat() {
  peers.forEach(replicate);
  setTimer("heartbeat", HEARTBEAT_MS, beat);
}

function replicate(peer) {
  const prev = next[peer] - 1;
  const entries = log.slice(prev, prev + MAX_BATCH);
  send(peer, { type: "append", term, prev, prevTerm: termAt(prev), entries, commit });
}

on("append", (m, from) => {
  observe(m.term);
  // A stale leader is told the current term (§5.1).
  if (m.term < term) return send(from, { type: "stale", term });
  // A candidate gives way to the leader of its term (§5.2).
  role = "follower";
  leader = from;
  awaitLeader();
  // The log must hold the entry before the new ones (§5.3). Committed entries always match.
  if (termAt(m.prev) !== m.prevTerm) {
    return send(from, { type: "mismatch", term, prev: m.prev, commit });
  }
  // Only a conflict removes entries: this message may be older than the log's end (§5.3).
  let index = m.prev;
  for (const entry of m.entries) {
    index += 1;
    if (termAt(index) !== entry.term) write(index, entry);
  }
  // Entries beyond this message may differ from the leader's (figure 2, AppendEntries, rule 5).
  commitThrough(Math.min(m.commit, index));
  send(from, { type: "appended", term, index });
});

on("stale", (m) => observe(m.term));

on("mismatch", (m, from) => {
  // Step back and try again (§5.3), unless this answers an earlier try.
  if (role !== "leader" || m.term !== term || m.prev !== next[from] - 1) return;
  next[from] = Math.max(m.commit, match[from]) + 1;
  replicate(from);
});

on("appended", (m, from) => {
  if (role !== "leader" || m.term !== term || m.index <= match[from]) return;
  match[from] = m.index;
  next[from] = m.index + 1;
  const lengths = [log.length, ...Object.values(match)].sort((a, b) => b - a);
  const replicated = lengths[MAJORITY - 1];
  // Counting replicas commits only an entry of the leader's own term (§5.4.2).
  if (termAt(replicated) === term) commitThrough(replicated);
});

// The store and its clients (§8)

function commitThrough(index) {
  while (commit < index) apply(log[commit++]);
}

function apply({ client, id, op, key, value }) {
  // A repeated request can be in the log twice, but takes effect once (§8).
  if (id > (applied.get(client) ?? 0)) {
    applied.set(client, id);
    if (op === "put") store.set(key, value);
    if (op === "append") store.set(key, (store.get(key) ?? "") + value);
  }
  if (role === "leader") send(client, { type: "reply", id, value: store.get(key) });
}

on("request", ({ id, op, key, value }, client) => {
  // Any other server names the leader that it has last heard from (§8).
  if (role !== "leader") return send(client, { type: "redirect", id, leader });
  write(log.length + 1, { term, client, id, op, key, value });
  peers.forEach(replicate);
});

awaitLeader();
