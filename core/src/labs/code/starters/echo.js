// You are n1. The client c1 sends each request only once.
// Ask the built-in server n2 for the token of its text, and pass the token back.
// Messages between n1 and n2 can be lost.

on("request", ({ id, text }) => {
  send("n2", { type: "echo", id, text });
});

on("echoed", ({ id, token }) => {
  send("c1", { type: "reply", id, token });
});
