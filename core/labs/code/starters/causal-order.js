// A post may answer anything that its node had
// delivered, so that must come first everywhere.
const seen = new Set();
const unacked = new Map(peers.map((peer) => [peer, new Set()]));
show(() => ({ seen: seen.size }));

function learn(value) {
  if (seen.has(value)) return;
  seen.add(value);
  deliver(value);
}

on("request", ({ value }) => {
  learn(value);
  for (const peer of peers) {
    unacked.get(peer).add(value);
    send(peer, { type: "post", value });
  }
});

on("post", ({ value }, from) => {
  learn(value);
  send(from, { type: "ack", value });
});

on("ack", ({ value }, from) => unacked.get(from).delete(value));

setInterval(() => {
  for (const [peer, values] of unacked) {
    for (const value of values) send(peer, { type: "post", value });
  }
}, 100);
