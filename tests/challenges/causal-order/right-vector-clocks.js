// Causal broadcast with vector clocks (Birman, Schiper and Stephenson, Lightweight Causal and
// Atomic Group Multicast, 1991, §5.1).
const RETRY_MS = 100;

// The number of each node's posts that have been delivered here.
const clock = Object.fromEntries(nodes.map((node) => [node, 0]));
// The posts that have come too early, by value.
const held = new Map();
const unacked = new Map(peers.map((peer) => [peer, new Map()]));
show(() => ({ clock, held: held.size }));

function isReady({ origin, stamp }) {
  // It is the next post of its origin, and all that the origin had delivered is here (§5.1).
  const isNext = stamp[origin] === clock[origin] + 1;
  return isNext && nodes.every((node) => node === origin || stamp[node] <= clock[node]);
}

function deliverReady() {
  const post = [...held.values()].find(isReady);
  if (!post) return;
  held.delete(post.value);
  clock[post.origin] += 1;
  deliver(post.value);
  // This post may be the one that others have waited for.
  deliverReady();
}

function retry() {
  for (const [peer, posts] of unacked) posts.forEach((post) => send(peer, post));
  setTimer("retry", RETRY_MS, retry);
}

on("request", ({ value }) => {
  clock[me] += 1;
  deliver(value);
  const post = { type: "post", origin: me, stamp: { ...clock }, value };
  for (const peer of peers) {
    unacked.get(peer).set(value, post);
    send(peer, post);
  }
});

on("post", (post, from) => {
  send(from, { type: "ack", value: post.value });
  // A copy of a delivered post would be held for ever.
  if (post.stamp[post.origin] <= clock[post.origin]) return;
  held.set(post.value, post);
  deliverReady();
});

on("ack", ({ value }, from) => unacked.get(from).delete(value));

retry();
