// Cheat: all nodes agree without a message, on a value that is fixed in advance.
on("request", ({ id }, client) => send(client, { type: "reply", id, value: "a1" }));
