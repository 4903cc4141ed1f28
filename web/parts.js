// How the parts of the program come. web/split.mjs puts this behind the loader that wasm-split writes, and lets that call it.
/* global OF_TOUR */

// Not every host says what a WebAssembly file is, which a browser asks for before it compiles one while it comes.
export const instantiate = async (coming, imports) => {
  const file = await coming;
  if (file instanceof ArrayBuffer) return WebAssembly.instantiate(file, imports);
  if (file.headers.get("Content-Type") === "application/wasm") return WebAssembly.instantiateStreaming(file, imports);
  return WebAssembly.instantiate(await file.arrayBuffer(), imports);
};

// The labs' styles (web/join-styles.mjs) come along with the small parts, so they are there before any lab is drawn.
const fetchStyles = () => {
  const next = document.querySelector("[data-labs]");
  const link = document.createElement("link");
  link.rel = "stylesheet";
  link.href = new URL(`./labs-${next.dataset.labs}.css`, import.meta.url);
  next.before(link);
  return new Promise((resolve, reject) => {
    link.onload = resolve;
    link.onerror = () => {
      link.remove();
      reject(new Error("The styles of the labs did not come."));
    };
  });
};

const fetchPack = async () => {
  const coming = fetch(import.meta.url.replace("_parts.js", "_pack.wasm"));
  const [response] = await Promise.all([coming, fetchStyles()]);
  if (!response.ok) throw new Error(response.statusText);
  return response.arrayBuffer();
};

let pack;
// One of the small parts, out of the file that holds them all. What did not come is fetched again the next time.
export const packed = async (start, end) => {
  pack ??= fetchPack();
  try {
    return (await pack).slice(start, end);
  } catch (error) {
    pack = undefined;
    throw error;
  }
};

// Who comes for the tour waits for the lazy UI, then for four labs, then for the whole system. Asked for one after the other,
// they would leave the network idle in between.
const early = new Map();
if (location.hash.startsWith("#tour=")) {
  for (const name of OF_TOUR) {
    const address = new URL(name, import.meta.url).href;
    early.set(address, fetch(address));
  }
  // What does not come is said when it is needed.
  for (const coming of [...early.values(), packed(0, 0)]) coming.catch(() => {});
}

// A part in a file of its own. What was asked for early is used once: if it did not come, it is fetched again the next time.
export const fetchPart = ({ href }) => {
  const coming = early.get(href) ?? fetch(href);
  early.delete(href);
  return coming;
};
