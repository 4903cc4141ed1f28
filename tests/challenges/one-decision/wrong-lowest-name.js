// Cheat: n1 decides alone, and tells the others.
function decide(value) {
  save("decided", load("decided", value));
}

on("request", ({ id, value }, client) => {
  if (me === "n1") decide(value);
  const decided = load("decided");
  if (decided === undefined) return send(client, { type: "redirect", id, leader: "n1" });
  for (const peer of peers) send(peer, { type: "decided", value: decided });
  send(client, { type: "reply", id, value: decided });
});

on("decided", ({ value }) => decide(value));
