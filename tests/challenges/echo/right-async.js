// Awaits each answer, and doubles the timeout after each try.
const FIRST_TIMEOUT_MS = 40;
const MAX_TIMEOUT_MS = 640;

// The function that takes the token, for each open request.
const waiting = new Map();

async function fetchToken(id, text) {
  const answer = new Promise((resolve) => waiting.set(id, resolve));
  for (let ms = FIRST_TIMEOUT_MS; ; ms = Math.min(2 * ms, MAX_TIMEOUT_MS)) {
    send("n2", { type: "echo", id, text });
    // A late answer to an earlier try is as good as one to this try.
    const token = await Promise.race([answer, sleep(ms)]);
    if (token !== undefined) return token;
  }
}

on("echoed", ({ id, token }) => waiting.get(id)?.(token));

on("request", async ({ id, text }, client) => {
  const token = await fetchToken(id, text);
  waiting.delete(id);
  send(client, { type: "reply", id, token });
});
