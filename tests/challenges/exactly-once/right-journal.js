// Writes each addition to a journal, and rebuilds the total and all answers from it at a restart.
class Counter {
  total = 0;
  #answers = new Map();

  constructor() {
    for (let record; (record = load(this.#nextKey())); ) this.#apply(record);
  }

  /** Returns the total after the addition `name`, which takes effect only the first time. */
  add(name, amount) {
    if (!this.#answers.has(name)) {
      save(this.#nextKey(), { name, amount });
      this.#apply({ name, amount });
    }
    return this.#answers.get(name);
  }

  #nextKey() {
    return `record ${this.#answers.size}`;
  }

  #apply({ name, amount }) {
    this.total += amount;
    this.#answers.set(name, this.total);
  }
}

const counter = new Counter();
show(() => ({ total: counter.total }));

on("request", ({ id, amount }, client) => {
  // Each client counts its own ids, so only both together name a request.
  send(client, { type: "reply", id, total: counter.add(`${client}/${id}`, amount) });
});
