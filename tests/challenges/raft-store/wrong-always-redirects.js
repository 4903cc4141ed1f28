// Cheat: sends every client on to another server.
show(() => ({ role: "follower", term: 0, commit: 0, log: [] }));
on("request", ({ id }, client) => send(client, { type: "redirect", id, leader: peers[0] }));
