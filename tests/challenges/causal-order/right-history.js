// Each post travels behind its causal past, so no node ever waits (Cachin, Guerraoui and
// Rodrigues, Introduction to Reliable and Secure Distributed Programming, §3.9).
const SYNC_MS = 80;

// The delivered posts in order. Each prefix of it holds the causal past of all its posts.
const history = [];
show(() => ({ delivered: history.length }));

class Link {
  // The length of the prefix of `history` that the peer is known to have delivered.
  #acked = 0;

  constructor(peer) {
    this.peer = peer;
  }

  /** Sends all that the peer may lack in one message, which reordering cannot take apart. */
  flush() {
    const values = history.slice(this.#acked);
    if (values.length > 0) send(this.peer, { type: "posts", values, end: history.length });
  }

  acknowledge(end) {
    this.#acked = Math.max(this.#acked, end);
  }
}

const links = new Map(peers.map((peer) => [peer, new Link(peer)]));

function learn(value) {
  // No duplication (CRB2).
  if (history.includes(value)) return;
  history.push(value);
  deliver(value);
}

on("request", ({ value }) => {
  learn(value);
  links.forEach((link) => link.flush());
});

on("posts", ({ values, end }, from) => {
  // Causal delivery (CRB5): the past comes first.
  values.forEach(learn);
  send(from, { type: "ack", end });
});

on("ack", ({ end }, from) => links.get(from).acknowledge(end));

for (;;) {
  await sleep(SYNC_MS);
  links.forEach((link) => link.flush());
}
