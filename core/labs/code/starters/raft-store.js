// A key-value store on Raft: see figure 2 of the
// paper. Only what you save survives a restart.
let role = "follower";
let term = 0;
let commit = 0; // The number of committed entries.
const log = []; // Entries: { term, value, … }
const store = new Map();
show(() => ({ role, term, commit, log }));

// No election, no replication yet: n1 simply leads.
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
