// Add each request's amount once, though clients
// repeat requests. Only what you save survives.
let total = load("total", 0);
show(() => ({ total }));

on("request", ({ id, amount }, client) => {
  total += amount;
  save("total", total);
  send(client, { type: "reply", id, total });
});
