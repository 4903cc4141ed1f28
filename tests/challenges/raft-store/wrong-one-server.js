// Cheat: n1 keeps the store alone. The others only show copies of its log.
let log = load("log", []);
let commit = 0;
const heard = new Set([me]);
const leads = () => me === "n1" && 2 * heard.size > nodes.length;
show(() => ({ role: leads() ? "leader" : "follower", term: 1, commit, log }));

if (me !== "n1") setInterval(() => send("n1", { type: "hello", length: log.length }), 30);

on("hello", ({ length }, from) => {
  heard.add(from);
  if (length < log.length) send(from, { type: "copy", log });
});

on("copy", (m) => {
  if (m.log.length > log.length) log = m.log;
  save("log", log);
});

on("request", ({ id, op, key, value }, client) => {
  if (!leads()) return send(client, { type: "redirect", id, leader: "n1" });
  if (op !== "get" && id > load(client, 0)) {
    commit = log.push({ term: 1, value });
    save("log", log);
    save(client, id);
    save(key, (op === "put" ? "" : load(key, "")) + value);
  }
  send(client, { type: "reply", id, value: load(key) });
});
