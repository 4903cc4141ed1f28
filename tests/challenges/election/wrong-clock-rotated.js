// Cheat: the clock names term and leader. Messages only make it look as if there were votes.
const TERM_MS = 2000;

let term = 0;
let role = "follower";
show(() => ({ role, term }));

function look() {
  const current = 1 + Math.floor(now() / TERM_MS);
  // The delay gives the peers' messages of this term the time to arrive.
  const isDue = current === term && now() % TERM_MS > 200;
  term = current;
  role = isDue && nodes[term % nodes.length] === me ? "leader" : "follower";
}

on("hello", look);

setInterval(() => {
  look();
  for (const peer of peers) send(peer, { type: "hello" });
}, 50);
