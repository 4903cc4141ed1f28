// A key-value store on Raft, with the names of figure 2 (Ongaro and Ousterhout 2014).
// RPCs are awaited. A new leader appends a no-op, and reads bypass the log (§8).
const HEARTBEAT_MS = 70;
const ELECTION_MS = 200;
const RPC_TIMEOUT_MS = 200;
const MAX_ENTRIES = 32;

/** Calls that time out. Their ids count the restarts, so an old reply matches no new call. */
class Rpc {
  #boot = load("boot", 0) + 1;
  #count = 0;
  #open = new Map();

  constructor() {
    save("boot", this.#boot);
  }

  /** Returns the peer's reply, or null if none comes in time. */
  call(peer, request) {
    const rpc = `${this.#boot}.${++this.#count}`;
    send(peer, { ...request, rpc });
    return new Promise((resolve) => {
      const timeout = setTimeout(() => this.settle(rpc, null), RPC_TIMEOUT_MS);
      this.#open.set(rpc, { resolve, timeout });
    });
  }

  settle(rpc, reply) {
    const call = this.#open.get(rpc);
    if (!call) return;
    this.#open.delete(rpc);
    clearTimeout(call.timeout);
    call.resolve(reply);
  }
}

/** Asks each peer, and tells whether those that agree form a majority with this server. */
function majorityAgrees(ask) {
  return new Promise((resolve, reject) => {
    let agreed = 1;
    const answers = peers.map(async (peer) => {
      if ((await ask(peer)) && 2 * ++agreed > nodes.length) resolve(true);
    });
    Promise.all(answers).then(() => resolve(false), reject);
  });
}

class Store {
  values = {};
  #lastIds = {};

  hasApplied(client, id) {
    return id <= (this.#lastIds[client] ?? 0);
  }

  apply({ client, id, op, key, value }) {
    // A command whose serial number has been executed is not executed again (§8).
    if (this.hasApplied(client, id)) return;
    this.#lastIds[client] = id;
    this.values[key] = op === "put" ? value : (this.values[key] ?? "") + value;
  }
}

class Raft {
  currentTerm = load("currentTerm", 0);
  votedFor = load("votedFor", null);
  // The first index is 1. The placeholder gives every entry a predecessor.
  log = load("log", [{ term: 0, command: null }]);
  commitIndex = 0;
  lastApplied = 0;
  nextIndex = new Map();
  matchIndex = new Map();

  state = "Follower";
  leaderId = null;
  electionTimeout = null;
  rpc = new Rpc();
  store = new Store();

  get lastLogIndex() {
    return this.log.length - 1;
  }

  get lastLogTerm() {
    return this.log.at(-1).term;
  }

  leads(term) {
    return this.state === "Leader" && this.currentTerm === term;
  }

  persistVote() {
    save("currentTerm", this.currentTerm);
    save("votedFor", this.votedFor);
  }

  /** Converts to follower if a request or a response has a higher term (§5.1). */
  observeTerm(term) {
    if (term <= this.currentTerm) return;
    if (this.state === "Leader") this.resetElectionTimeout();
    Object.assign(this, { state: "Follower", currentTerm: term, votedFor: null, leaderId: null });
    this.persistVote();
  }

  resetElectionTimeout() {
    clearTimeout(this.electionTimeout);
    this.electionTimeout = setTimeout(() => this.campaign(), random(ELECTION_MS, 2 * ELECTION_MS));
  }

  async campaign() {
    // A candidate increments its term, votes for itself and resets its timer (§5.2).
    const term = this.currentTerm + 1;
    Object.assign(this, { state: "Candidate", currentTerm: term, votedFor: me, leaderId: null });
    this.persistVote();
    this.resetElectionTimeout();
    const { lastLogIndex, lastLogTerm } = this;
    const request = { type: "RequestVote", term, candidateId: me, lastLogIndex, lastLogTerm };
    const asksVote = async (peer) => (await this.rpc.call(peer, request))?.voteGranted;
    const hasWon = await majorityAgrees(asksVote);
    // A leader or another term may have come during the wait (§5.2).
    if (hasWon && this.state === "Candidate" && this.currentTerm === term) await this.lead(term);
  }

  RequestVote({ term, candidateId, lastLogIndex, lastLogTerm }) {
    // Rule 1: refuse a stale term (§5.1).
    if (term < this.currentTerm) return { voteGranted: false };
    // Rule 2: vote once (§5.2), and only for a log that is at least as up to date (§5.4.1).
    const isFree = this.votedFor === null || this.votedFor === candidateId;
    const ahead = lastLogTerm - this.lastLogTerm || lastLogIndex - this.lastLogIndex;
    if (!isFree || ahead < 0) return { voteGranted: false };
    this.votedFor = candidateId;
    this.persistVote();
    this.resetElectionTimeout();
    return { voteGranted: true };
  }

  async lead(term) {
    this.state = "Leader";
    clearTimeout(this.electionTimeout);
    this.nextIndex = new Map(peers.map((peer) => [peer, this.lastLogIndex + 1]));
    this.matchIndex = new Map(peers.map((peer) => [peer, 0]));
    // Committing a no-op tells the leader which earlier entries are committed (§8).
    this.append(null);
    while (this.leads(term)) {
      for (const peer of peers) this.replicate(peer);
      await sleep(HEARTBEAT_MS);
    }
  }

  append(command) {
    this.log.push({ term: this.currentTerm, command });
    save("log", this.log);
  }

  /** Sends a peer what it lacks. Tells whether it has answered as a follower of this leader. */
  async replicate(peer) {
    const term = this.currentTerm;
    const prevLogIndex = this.nextIndex.get(peer) - 1;
    const entries = this.log.slice(prevLogIndex + 1, prevLogIndex + 1 + MAX_ENTRIES);
    const reply = await this.rpc.call(peer, {
      type: "AppendEntries",
      term,
      leaderId: me,
      prevLogIndex,
      prevLogTerm: this.log[prevLogIndex].term,
      entries,
      leaderCommit: this.commitIndex,
    });
    if (reply === null || !this.leads(term)) return false;
    if (reply.success) {
      // Replies can overtake each other, so matchIndex only grows (figure 2).
      const matched = Math.max(this.matchIndex.get(peer), prevLogIndex + entries.length);
      this.matchIndex.set(peer, matched);
      this.nextIndex.set(peer, matched + 1);
      this.advanceCommitIndex();
    } else if (this.nextIndex.get(peer) === prevLogIndex + 1) {
      // After an inconsistency, skip the conflicting term and retry (§5.3).
      this.nextIndex.set(peer, reply.conflictIndex);
      this.replicate(peer);
    }
    return true;
  }

  advanceCommitIndex() {
    // Find an N of the current term that a majority has (§5.3, §5.4.2).
    for (let n = this.lastLogIndex; n > this.commitIndex; n--) {
      const copies = 1 + peers.filter((peer) => this.matchIndex.get(peer) >= n).length;
      if (this.log[n].term === this.currentTerm && 2 * copies > nodes.length) this.commitIndex = n;
    }
    this.applyCommitted();
  }

  AppendEntries({ term, leaderId, prevLogIndex, prevLogTerm, entries, leaderCommit }) {
    // Rule 1: refuse a stale term (§5.1).
    if (term < this.currentTerm) return { success: false };
    this.state = "Follower";
    this.leaderId = leaderId;
    this.resetElectionTimeout();
    // Rule 2: refuse unless the log has a matching entry at prevLogIndex (§5.3).
    if (prevLogIndex > this.lastLogIndex) return { success: false, conflictIndex: this.log.length };
    const ownTerm = this.log[prevLogIndex].term;
    if (ownTerm !== prevLogTerm) {
      return { success: false, conflictIndex: this.log.findIndex((it) => it.term === ownTerm) };
    }
    // Rules 3 and 4: delete from the first conflict on, and append what is new (§5.3).
    const known = entries.findIndex((it, at) => this.log[prevLogIndex + 1 + at]?.term !== it.term);
    if (known >= 0) {
      this.log = [...this.log.slice(0, prevLogIndex + 1 + known), ...entries.slice(known)];
      save("log", this.log);
    }
    // Rule 5: commit no further than the last new entry.
    const committed = Math.min(leaderCommit, prevLogIndex + entries.length);
    this.commitIndex = Math.max(this.commitIndex, committed);
    this.applyCommitted();
    return { success: true };
  }

  applyCommitted() {
    while (this.lastApplied < this.commitIndex) {
      const { command } = this.log[++this.lastApplied];
      if (command === null) continue;
      this.store.apply(command);
      // The leader responds once the entry is applied (§5.3).
      if (this.state === "Leader") send(command.client, { type: "reply", id: command.id });
    }
  }

  async read({ id, key }, client) {
    const term = this.currentTerm;
    // Until its no-op is committed, the leader's store may lack committed writes (§8).
    while (this.leads(term) && this.log[this.commitIndex].term !== term) await sleep(20);
    if (!this.leads(term)) return;
    const value = this.store.values[key];
    // A round of heartbeats shows that the leader had not been deposed when it read (§8).
    const isConfirmed = await majorityAgrees((peer) => this.replicate(peer));
    if (isConfirmed) send(client, { type: "reply", id, value });
  }

  request({ id, op, key, value }, client) {
    // Any other server names the leader that it has last heard from (§8).
    if (this.state !== "Leader") {
      return send(client, { type: "redirect", id, leader: this.leaderId });
    }
    if (op === "get") return this.read({ id, key }, client);
    // A command that has been executed is answered at once (§8).
    if (this.store.hasApplied(client, id)) return send(client, { type: "reply", id });
    this.append({ client, id, op, key, value });
    for (const peer of peers) this.replicate(peer);
  }
}

const raft = new Raft();
show(() => ({ role: raft.state, term: raft.currentTerm, commit: raft.commitIndex, log: raft.log }));

for (const type of ["RequestVote", "AppendEntries"]) {
  on(type, (request, from) => {
    raft.observeTerm(request.term);
    const results = raft[type](request);
    send(from, { type: `${type}Reply`, rpc: request.rpc, term: raft.currentTerm, ...results });
  });
  on(`${type}Reply`, (reply) => {
    raft.observeTerm(reply.term);
    raft.rpc.settle(reply.rpc, reply);
  });
}
on("request", (request, client) => raft.request(request, client));

raft.resetElectionTimeout();
