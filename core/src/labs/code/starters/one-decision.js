// Each client proposes a value. Reply with the one value that all nodes have decided on.
// A client repeats a request at other nodes until it has a reply, and later asks again.
// Nodes restart: only what you save survives. In the end, one node stays down.
let decided = load("decided", null);
show(() => ({ decided }));

function decide(value) {
  if (decided !== null) return;
  decided = value;
  save("decided", decided);
  for (const peer of peers) send(peer, { type: "decided", value });
}

on("request", ({ id, value }, client) => {
  decide(value);
  send(client, { type: "reply", id, value: decided });
});

on("decided", ({ value }) => decide(value));
