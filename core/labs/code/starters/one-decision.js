// Each client proposes a value. All must be told
// the same one. Only what you save survives.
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
