// Eager reliable broadcast over links that retransmit (Cachin, Guerraoui and Rodrigues,
// Introduction to Reliable and Secure Distributed Programming, §2.4 and §3.3).
const RETRY_MS = 150;

const seen = new Set();
const unacked = new Map(peers.map((peer) => [peer, new Set()]));
show(() => ({ seen: seen.size }));

function learn(value) {
  // No duplication (RB2).
  if (seen.has(value)) return;
  seen.add(value);
  deliver(value);
  // Agreement (RB4): the sender may die, so each node passes on what it delivers.
  relay(value);
}

function relay(value) {
  for (const peer of peers) {
    unacked.get(peer).add(value);
    send(peer, { type: "value", value });
  }
}

function retry() {
  // A dead peer cannot be told from a slow one, so never give up.
  for (const [peer, values] of unacked) {
    for (const value of values) send(peer, { type: "value", value });
  }
  setTimer("retry", RETRY_MS, retry);
}

on("request", ({ value }) => learn(value));

on("value", ({ value }, from) => {
  send(from, { type: "ack", value });
  learn(value);
});

on("ack", ({ value }, from) => unacked.get(from).delete(value));

retry();
