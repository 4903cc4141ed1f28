// Elect a leader, and never two in one term.
// Nodes restart: only what you save survives.
let role = "follower";
let term = 0;
show(() => ({ role, term }));

function waitForLeader() {
  setTimer("election", random(150, 300), () => {
    term += 1;
    role = "leader";
    beat();
  });
}

function beat() {
  for (const peer of peers) send(peer, { type: "heartbeat", term });
  setTimer("heartbeat", 50, beat);
}

on("heartbeat", (m) => {
  if (m.term < term) return;
  term = m.term;
  role = "follower";
  clearTimer("heartbeat");
  waitForLeader();
});

waitForLeader();
