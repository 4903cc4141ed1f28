// You are n1. Ask the built-in server n2 for each
// text's token, and pass the token back to c1.
// Messages between n1 and n2 can be lost.

on("request", ({ id, text }) => {
  send("n2", { type: "echo", id, text });
});

on("echoed", ({ id, token }) => {
  send("c1", { type: "reply", id, token });
});
