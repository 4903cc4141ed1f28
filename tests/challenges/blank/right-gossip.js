// Spreads the highest value, and asserts that no node forgets a value that it has acknowledged.
const GOSSIP_MS = 100;

let highest = load("highest", 0);
const acknowledged = new Map(peers.map((peer) => [peer, 0]));
show(() => ({ highest, acknowledged }));

function learn(value) {
  highest = Math.max(highest, value);
  save("highest", highest);
}

function gossip() {
  for (const [peer, atLeast] of acknowledged) {
    send(peer, { type: "gossip", value: highest, atLeast });
  }
  setTimer("gossip", GOSSIP_MS, gossip);
}

on("request", ({ value }) => learn(value));

on("gossip", ({ value, atLeast }, from) => {
  assert(highest >= atLeast, `${me} knows ${highest}, but has acknowledged ${atLeast}`);
  learn(value);
  send(from, { type: "ack", value });
});

on("ack", ({ value }, from) => {
  acknowledged.set(from, Math.max(acknowledged.get(from), value));
});

gossip();
