// Runs of users' code for tests, as the command line reads them.

import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { commandLine } from "./harness.mjs";

// Keeps its state in a closure and in a suspended `await`, and uses randomness, floating point and the disk.
export const GOSSIP = `let sum = load("sum", 0);
show(() => ({ sum }));
on("gossip", ({ value }) => save("sum", (sum += Math.sqrt(value))));
for (;;) {
  await sleep(random(20, 60));
  send(peers[random(0, peers.length - 1)], { type: "gossip", value: Math.random() + sum });
}`;

// Returns the link of 300 ms of `code`, and the command line's result for it.
export async function runOf(code) {
  const folder = await mkdtemp(join(tmpdir(), "lockstep-"));
  try {
    const file = join(folder, "code.json");
    await writeFile(file, JSON.stringify({ lockstep: 1, lab: "code", seed: 5, config: { code }, until: "300ms" }));
    const [link, result] = await Promise.all([commandLine("link", file), commandLine("run", file)]);
    return { link: link.slice(link.indexOf("#") + 1), ...JSON.parse(result) };
  } finally {
    await rm(folder, { recursive: true });
  }
}
