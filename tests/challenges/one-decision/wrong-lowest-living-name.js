// Cheat: the lowest name among the nodes that seem to be alive decides alone.
const SILENCE_MS = 300;

const heardMs = new Map(peers.map((peer) => [peer, now()]));
const seemsAlive = (node) => node === me || now() - heardMs.get(node) < SILENCE_MS;

setInterval(() => {
  for (const peer of peers) send(peer, { type: "alive", decided: load("decided") });
}, 50);

on("alive", ({ decided }, from) => {
  heardMs.set(from, now());
  if (decided !== undefined) save("decided", load("decided", decided));
});

on("request", ({ id, value }, client) => {
  const leader = nodes.find(seemsAlive);
  if (leader === me) save("decided", load("decided", value));
  if (load("decided") === undefined) return send(client, { type: "redirect", id, leader });
  send(client, { type: "reply", id, value: load("decided") });
});
