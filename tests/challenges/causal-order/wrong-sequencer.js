// Cheat: n1 puts all posts into one order, so a node that is cut off cannot deliver its own.
const order = [];
const unordered = new Set();

function learn(value) {
  unordered.delete(value);
  if (order.includes(value)) return;
  order.push(value);
  deliver(value);
}

function submit() {
  send("n1", { type: "submit", values: [...unordered], has: order.length });
}

on("request", ({ value }) => {
  unordered.add(value);
  submit();
});

on("submit", ({ values, has }, from) => {
  values.forEach(learn);
  if (has < order.length) send(from, { type: "ordered", values: order.slice(has) });
});

on("ordered", ({ values }) => values.forEach(learn));

setInterval(submit, 30);
