// A get must return the latest put, whichever nodes
// the clients ask. One node dies.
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
