// Any protocol. This file runs from the top on every
// node, at each start. Test fails at a false assert.
let highest = load("highest", 0);
show(() => ({ highest }));

// Requests come from Test, or from a node's menu.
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
