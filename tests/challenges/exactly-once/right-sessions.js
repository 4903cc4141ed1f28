// Keeps each client's latest request with its answer (Ongaro's dissertation, 2014, §6.3).
let total = load("total", 0);
const sessions = load("sessions", {});
show(() => ({ total, sessions }));

on("request", ({ id, amount }, client) => {
  const latest = sessions[client] ?? { id: 0 };
  // The client has moved on, so this is a late copy of a request that was answered.
  if (id < latest.id) return;
  // A repeated request gets its first answer, and is not executed again (§6.3).
  if (id === latest.id) return send(client, { type: "reply", id, total: latest.total });

  total += amount;
  sessions[client] = { id, total };
  // The saves of one event are one atomic write, and the reply waits for it.
  save("total", total);
  save("sessions", sessions);
  send(client, { type: "reply", id, total });
});
