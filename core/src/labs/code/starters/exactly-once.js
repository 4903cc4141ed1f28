// Add each request's amount to the total once, and reply with the total after that addition.
// A client repeats a request, with the same id, until it has the reply. Its ids count up from 1.
// This file runs from the top after each restart. Only what you save survives.
let total = load("total", 0);
show(() => ({ total }));

on("request", ({ id, amount }, client) => {
  total += amount;
  save("total", total);
  send(client, { type: "reply", id, total });
});
