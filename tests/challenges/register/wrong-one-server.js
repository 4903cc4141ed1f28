// Cheat: n1 keeps the value alone, and the others pass requests on to it.
let stored = null;
const done = new Set();

on("request", (request, client) => send("n1", { ...request, type: "forward", client }));

on("forward", ({ id, op, value, client }) => {
  if (done.has(`${client}/${id}`)) return;
  done.add(`${client}/${id}`);
  if (op === "put") stored = value;
  send(client, { type: "reply", id, value: stored });
});
