// Cheat: each server keeps a store of its own, and leads a term of its own.
const term = nodes.indexOf(me) + 1;
const log = load("log", []);
const heard = new Set([me]);
const leads = () => 2 * heard.size > nodes.length;
show(() => ({ role: leads() ? "leader" : "follower", term, commit: log.length, log }));

setInterval(() => peers.forEach((peer) => send(peer, { type: "hello" })), 100);
on("hello", (_, from) => heard.add(from));

on("request", ({ id, op, key, value }, client) => {
  if (!leads()) return;
  if (op !== "get" && id > load(client, 0)) {
    log.push({ term, value });
    save("log", log);
    save(client, id);
    save(key, (op === "put" ? "" : load(key, "")) + value);
  }
  send(client, { type: "reply", id, value: load(key) });
});
