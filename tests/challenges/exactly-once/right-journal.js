// Writes each addition to a journal, and rebuilds the total and the answers from it at a restart. A checkpoint keeps that replay
// short: many restarts in a row would otherwise use up the node's fuel.
const CHECKPOINT_EVERY = 50;

class Counter {
  total = 0;
  #records = 0;
  /** The latest addition of each client, with its answer. */
  #latest = new Map();

  constructor() {
    const checkpoint = load("checkpoint");
    if (checkpoint) [this.total, this.#records, this.#latest] = [checkpoint.total, checkpoint.records, new Map(checkpoint.latest)];
    for (let record; (record = load(this.#nextKey())); ) this.#apply(record);
  }

  /** Returns the total after a client's addition, which takes effect only the first time. Returns nothing for a late copy. */
  add(client, id, amount) {
    if (id > (this.#latest.get(client)?.id ?? 0)) {
      save(this.#nextKey(), { client, id, amount });
      this.#apply({ client, id, amount });
      if (this.#records % CHECKPOINT_EVERY === 0) save("checkpoint", { total: this.total, records: this.#records, latest: [...this.#latest] });
    }
    const latest = this.#latest.get(client);
    return latest.id === id ? latest.total : undefined;
  }

  #nextKey() {
    return `record ${this.#records}`;
  }

  #apply({ client, id, amount }) {
    this.total += amount;
    this.#records += 1;
    this.#latest.set(client, { id, total: this.total });
  }
}

const counter = new Counter();
show(() => ({ total: counter.total }));

on("request", ({ id, amount }, client) => {
  const total = counter.add(client, id, amount);
  if (total !== undefined) send(client, { type: "reply", id, total });
});
