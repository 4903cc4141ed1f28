// Anti-entropy by pulling (Demers et al., Epidemic Algorithms for Replicated Database Maintenance,
// 1987, §1.3). Nothing is acknowledged: the next round repairs whatever was lost.
const known = new Set();
show(() => ({ known: known.size }));

function merge(values) {
  for (const value of values) {
    if (known.has(value)) continue;
    known.add(value);
    deliver(value);
  }
}

on("request", ({ value }) => merge([value]));

on("pull", ({ has }, from) => {
  // Values of any origin are passed on, so they outlive the node that got them first.
  const values = [...known].filter((value) => !has.includes(value));
  if (values.length > 0) send(from, { type: "missing", values });
});

on("missing", ({ values }) => merge(values));

// Taking the peers in turn bounds the time until each has been asked.
for (let round = 0; ; round++) {
  await sleep(random(30, 70));
  send(peers[round % peers.length], { type: "pull", has: [...known] });
}
