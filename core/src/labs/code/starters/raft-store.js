// A key-value store on Raft (Ongaro and Ousterhout 2014, figure 2).
// Requests: { id, op: "get" | "put" | "append", key, value }. A client repeats a request, with the
// same id, until it has the reply. Its ids count up from 1.
// Nodes restart: only what you save survives. In the end, one node stays down.
let role = "follower";
let term = 0;
let commit = 0; // The number of committed entries.
const log = []; // Each entry has its term, and the value that it writes.
const store = new Map();
show(() => ({ role, term, commit, log }));

// This starter has no election and no replication: n1 simply leads.
setTimer("election", random(150, 300), () => {
  if (me !== "n1") return;
  term += 1;
  role = "leader";
});

on("request", ({ id, op, key, value }, client) => {
  if (role !== "leader") return send(client, { type: "redirect", id, leader: "n1" });
  log.push({ term, client, id, op, key, value });
  commit = log.length;
  if (op === "put") store.set(key, value);
  if (op === "append") store.set(key, (store.get(key) ?? "") + value);
  send(client, { type: "reply", id, value: store.get(key) });
});
