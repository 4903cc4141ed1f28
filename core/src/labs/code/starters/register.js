// Keep one value. A get must return the latest put, whichever nodes the clients ask.
// Requests: { id, op: "get" } and { id, op: "put", value }. A client never repeats one.
// The network can split, and one node dies for good. No node restarts.
let stored = null;
show(() => ({ stored }));

on("request", ({ id, op, value }, client) => {
  if (op === "put") {
    stored = value;
    for (const peer of peers) send(peer, { type: "store", value });
  }
  send(client, { type: "reply", id, value: stored });
});

on("store", ({ value }) => {
  stored = value;
});
