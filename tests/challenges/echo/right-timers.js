// Repeats each request at a fixed interval, with one named timer for each.
const RETRY_MS = 100;

const open = new Set();
show(() => ({ open }));

function ask(id, text) {
  send("n2", { type: "echo", id, text });
  // A lost question and a lost answer look the same from here, so ask again in both cases.
  setTimer(`retry ${id}`, RETRY_MS, () => ask(id, text));
}

on("request", ({ id, text }) => {
  open.add(id);
  ask(id, text);
});

on("echoed", ({ id, token }) => {
  // Each repeated question may get an answer of its own.
  if (!open.delete(id)) return;
  clearTimer(`retry ${id}`);
  send("c1", { type: "reply", id, token });
});
