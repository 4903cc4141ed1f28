// Every living node must deliver each value once.
// Messages can be lost, and one node dies.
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
