// Cheat: makes up a token instead of asking n2.
on("request", ({ id, text }, client) => send(client, { type: "reply", id, token: `t${text}` }));
