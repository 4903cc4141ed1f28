// Starts the program of web/src/shared/worker/mod.rs in its web worker. Requests that arrive before it has loaded are queued.
const waiting = [];
const keep = ({ data }) => waiting.push(data);
addEventListener("message", keep);
try {
  const [program] = await Promise.all([import("./lockstep-worker.js"), import("./engine.js"), import("./go.js")]);
  await program.default({ module_or_path: new URL("./lockstep-worker_bg.wasm", import.meta.url) });
} catch (error) {
  // Thrown from here, it would only be a promise that failed: the page hears of errors alone.
  setTimeout(() => { throw error; });
}
removeEventListener("message", keep);
for (const data of waiting) dispatchEvent(new MessageEvent("message", { data }));
