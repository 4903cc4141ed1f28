// The client gives each value to one node. Every living node must deliver(value) exactly once.
// Messages can be lost, and one node dies for good. The client needs no reply.
const seen = new Set();
show(() => ({ seen: seen.size }));

function learn(value) {
  if (seen.has(value)) return;
  seen.add(value);
  deliver(value);
}

on("request", ({ value }) => {
  learn(value);
  for (const peer of peers) send(peer, { type: "value", value });
});

on("value", ({ value }) => learn(value));
