// Cheat: never elects a leader, and so never two.
show(() => ({ role: "follower", term: 0 }));
