// The register of Attiya, Bar-Noy and Dolev (1995), for many writers (Lynch and Shvartsman, 1997).
// Each operation first queries a majority, and then stores at a majority.
const MAJORITY = Math.floor(nodes.length / 2) + 1;
const RETRY_MS = 100;

// The tag of a value is its number and its writer.
let stored = { number: 0, writer: "", value: null };
const operations = new Map();
show(() => ({ ...stored, open: operations.size }));

function isNewer(a, b) {
  return a.number > b.number || (a.number === b.number && a.writer > b.writer);
}

function begin(operation, phase) {
  operation.phase = phase;
  operation.answered = new Set();
  ask(operation);
}

function ask(operation) {
  const { name, phase, answered, latest } = operation;
  for (const node of nodes) {
    if (!answered.has(node)) send(node, { type: phase, name, version: latest });
  }
  setTimer(name, RETRY_MS, () => ask(operation));
}

on("request", ({ id, op, value }, client) => {
  const operation = { name: `${client}/${id}`, client, id, op, value, latest: stored };
  operations.set(operation.name, operation);
  begin(operation, "query");
});

on("query", ({ name }, from) => send(from, { type: "found", name, version: stored }));

on("found", ({ name, version }, from) => {
  const operation = operations.get(name);
  if (operation?.phase !== "query") return;
  if (isNewer(version, operation.latest)) operation.latest = version;
  // Any majority has a node of the majority that stored the latest finished operation.
  if (operation.answered.add(from).size < MAJORITY) return;
  // A put takes a higher tag. Its name sets it apart from a concurrent put, even at this node.
  if (operation.op === "put") {
    const number = operation.latest.number + 1;
    operation.latest = { number, writer: name, value: operation.value };
  }
  // A get writes back what it has found, so that no later get returns an older value.
  begin(operation, "store");
});

on("store", ({ name, version }, from) => {
  // A replica only moves to a higher tag, but acknowledges any.
  if (isNewer(version, stored)) stored = version;
  send(from, { type: "stored", name });
});

on("stored", ({ name }, from) => {
  const operation = operations.get(name);
  if (operation?.phase !== "store") return;
  if (operation.answered.add(from).size >= MAJORITY) finish(operation);
});

function finish({ name, client, id, latest }) {
  operations.delete(name);
  clearTimer(name);
  send(client, { type: "reply", id, value: latest.value });
}
