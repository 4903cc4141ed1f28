// Cheat: gives no answer, and so no wrong one.
show(() => ({ role: "follower", term: 0, commit: 0, log: [] }));
on("request", () => {});
