// Single-decree Paxos (Lamport, Paxos Made Simple, 2001). Each node plays all three roles.
const MAJORITY = Math.floor(nodes.length / 2) + 1;

// An acceptor remembers its promise and its accepted proposal across restarts (§2.2).
let promised = load("promised", 0);
let accepted = load("accepted", null);
// A proposer never uses a number twice (§2.5).
let round = load("round", 0);
let decided = load("decided", null);
let proposal = null;
// The id of each client's open request.
const waiting = new Map();
show(() => ({ promised, accepted, decided }));

function sendToAll(message) {
  for (const node of nodes) send(node, message);
}

function propose(value) {
  round = Math.max(round, Math.floor(promised / nodes.length)) + 1;
  save("round", round);
  // Different proposers draw their numbers from disjoint sets (§2.5).
  const number = round * nodes.length + nodes.indexOf(me);
  proposal = { number, value, phase: 1, highest: 0, promises: new Set(), accepts: new Set() };
  sendToAll({ type: "prepare", number });
  // Random timeouts end a duel of proposers (§2.4).
  setTimer("retry", random(150, 350), () => propose(value));
}

function decide(value) {
  decided = value;
  save("decided", decided);
  proposal = null;
  clearTimer("retry");
  for (const [client, id] of waiting) send(client, { type: "reply", id, value });
  waiting.clear();
}

on("request", ({ id, value }, client) => {
  if (decided !== null) return send(client, { type: "reply", id, value: decided });
  waiting.set(client, id);
  if (proposal === null) propose(value);
});

on("prepare", ({ number }, from) => {
  // Phase 1b: promise only a number above all earlier ones.
  if (number <= promised) return;
  promised = number;
  save("promised", promised);
  send(from, { type: "promise", number, accepted });
});

on("promise", (m, from) => {
  if (proposal?.number !== m.number || proposal.phase !== 1) return;
  // Phase 2a: if the promises report votes, the latest one sets the value (P2c).
  if (m.accepted !== null && m.accepted.number > proposal.highest) {
    proposal.highest = m.accepted.number;
    proposal.value = m.accepted.value;
  }
  if (proposal.promises.add(from).size < MAJORITY) return;
  proposal.phase = 2;
  sendToAll({ type: "accept", number: proposal.number, value: proposal.value });
});

on("accept", ({ number, value }, from) => {
  // Phase 2b: accept, unless a higher number has been promised (P1a).
  if (number < promised) return;
  promised = number;
  accepted = { number, value };
  save("promised", number);
  save("accepted", accepted);
  send(from, { type: "accepted", number });
});

on("accepted", ({ number }, from) => {
  if (proposal?.number !== number) return;
  // A value is chosen once a majority has accepted one proposal (§2.3).
  if (proposal.accepts.add(from).size < MAJORITY) return;
  for (const peer of peers) send(peer, { type: "decided", value: proposal.value });
  decide(proposal.value);
});

on("decided", ({ value }) => decide(value));
