// Raft's election as one loop, with a poll before each new term, so that a server which is cut off
// does not raise its term (Ongaro's dissertation, 2014, §3.4 and §9.6).
const HEARTBEAT_MS = 60;
const MIN_TIMEOUT_MS = 200;
const POLL_MS = 120;

class Server {
  role = "follower";
  ballot = load("ballot", { term: 0, votedFor: null });
  // The time at which it has last heard from a leader, or given a vote.
  contactMs = -Infinity;
  // The question that it is asking, with the servers that have agreed.
  poll = null;

  get term() {
    return this.ballot.term;
  }

  /** Changes term and vote, which must survive a restart (figure 3.1). */
  record(term, votedFor) {
    this.ballot = { term, votedFor };
    save("ballot", this.ballot);
  }

  async run() {
    for (;;) {
      const sinceMs = now();
      await sleep(random(MIN_TIMEOUT_MS, 2 * MIN_TIMEOUT_MS));
      if (this.contactMs < sinceMs) await this.campaign();
      while (this.role === "leader") {
        for (const peer of peers) send(peer, { type: "heartbeat", term: this.term });
        await sleep(HEARTBEAT_MS);
      }
    }
  }

  async campaign() {
    const wanted = this.term + 1;
    // The term rises only if a majority would vote (§9.6).
    if (!(await this.canvass("preVote", wanted)) || this.term >= wanted) return;
    this.role = "candidate";
    this.record(wanted, me);
    const hasWon = await this.canvass("vote", wanted);
    // A leader or a higher term may have appeared during the wait (§3.4).
    if (hasWon && this.role === "candidate") this.role = "leader";
  }

  /** Asks all peers, and tells whether a majority has agreed in time. */
  canvass(kind, wanted) {
    for (const peer of peers) send(peer, { type: kind, term: this.term, wanted });
    return new Promise((resolve) => {
      this.poll = { kind, wanted, agreed: new Set([me]), resolve };
      setTimeout(resolve, POLL_MS, false);
    });
  }

  preVote({ wanted }, from) {
    // A server that has a leader helps nobody to depose it (§9.6).
    const hasLeader = this.role === "leader" || now() - this.contactMs < MIN_TIMEOUT_MS;
    const granted = wanted > this.term && !hasLeader;
    send(from, { type: "answer", term: this.term, kind: "preVote", wanted, granted });
  }

  vote({ wanted }, from) {
    // One vote in each term (§3.4).
    const granted = wanted === this.term && (this.ballot.votedFor ?? from) === from;
    if (granted) {
      this.record(wanted, from);
      this.contactMs = now();
    }
    send(from, { type: "answer", term: this.term, kind: "vote", wanted, granted });
  }

  answer({ kind, wanted, granted }, from) {
    const { poll } = this;
    if (!granted || poll?.kind !== kind || poll.wanted !== wanted) return;
    if (2 * poll.agreed.add(from).size > nodes.length) poll.resolve(true);
  }

  heartbeat({ term }, from) {
    // A stale leader is told the current term (§3.3).
    if (term < this.term) return send(from, { type: "answer", term: this.term, granted: false });
    this.role = "follower";
    this.contactMs = now();
  }
}

const server = new Server();
show(() => ({ role: server.role, ...server.ballot }));

for (const type of ["preVote", "vote", "answer", "heartbeat"]) {
  on(type, (message, from) => {
    // A higher term makes any server a follower (§3.3).
    if (message.term > server.term) {
      server.role = "follower";
      server.record(message.term, null);
    }
    server[type](message, from);
  });
}

await server.run();
