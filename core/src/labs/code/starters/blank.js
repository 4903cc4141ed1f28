// Any protocol. This file runs from the top on every node, each time the node starts.
// Test injects faults, and fails at an error or at an assert that does not hold.
let highest = load("highest", 0);
show(() => ({ highest }));

// A request comes from "user": from Test, or from a node's menu.
on("request", ({ value }) => learn(value));
on("gossip", ({ value }) => learn(value));

on("probe", ({ atLeast }) => {
  assert(highest >= atLeast, `${me} knows ${highest}, but a peer knows ${atLeast}`);
});

function learn(value) {
  if (value <= highest) return;
  highest = value;
  save("highest", highest);
  for (const peer of peers) send(peer, { type: "gossip", value });
  // Has everybody heard after half a second?
  setTimeout(() => peers.forEach((peer) => send(peer, { type: "probe", atLeast: value })), 500);
}
