// A quorum register whose reads mostly take one round trip. It follows Attiya, Bar-Noy and Dolev
// (1995), with Lamport clocks as tags, and one kind of message for both phases.
const RETRY_MS = 80;

class Replica {
  tag = 0;
  value = null;

  /** Adopts a version if it is newer, and returns the one that is held then. */
  merge({ tag, value }) {
    if (tag > this.tag) Object.assign(this, { tag, value });
    return { tag: this.tag, value: this.value };
  }
}

const replica = new Replica();
const rounds = new Map();
let lastRound = 0;
show(() => ({ tag: replica.tag, value: replica.value }));

/** Offers this node's version to all, and returns the versions that a majority holds then. */
async function exchange() {
  const round = ++lastRound;
  const version = { tag: replica.tag, value: replica.value };
  const answers = new Map([[me, version]]);
  const offer = () => peers.forEach((peer) => send(peer, { type: "offer", round, version }));
  const retry = setInterval(offer, RETRY_MS);
  offer();
  await new Promise((resolve) => rounds.set(round, { answers, resolve }));
  clearInterval(retry);
  rounds.delete(round);
  return [...answers.values()];
}

on("offer", ({ round, version }, from) => {
  send(from, { type: "held", round, version: replica.merge(version) });
});

on("held", ({ round, version }, from) => {
  replica.merge(version);
  const open = rounds.get(round);
  if (open && 2 * open.answers.set(from, version).size > nodes.length) open.resolve();
});

async function get() {
  const versions = await exchange();
  // A majority holds this version already, so every later operation will meet it.
  if (versions.every(({ tag }) => tag === versions[0].tag)) return versions[0].value;
  // Otherwise the newest may be a put in progress. Write it back before returning it.
  const { value } = replica;
  await exchange();
  return value;
}

async function put(value) {
  await exchange();
  // The tag exceeds those of all finished puts, and its remainder names this node.
  const tag = (Math.floor(replica.tag / nodes.length) + 1) * nodes.length + nodes.indexOf(me);
  replica.merge({ tag, value });
  await exchange();
}

on("request", async ({ id, op, value }, client) => {
  send(client, { type: "reply", id, value: await (op === "get" ? get() : put(value)) });
});
