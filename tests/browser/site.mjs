// The page and the programs under test. `cargo xtask test` serves the page twice (at a root and below a folder), and sets:
//   LOCKSTEP_URL, LOCKSTEP_SUB_PATH_URL   the page's addresses, ending in a slash
//   LOCKSTEP_CLI                          the command line
//   LOCKSTEP_CHROMIUM                     the browser

import assert from "node:assert/strict";

/** @param {string} name */
function fromEnvironment(name) {
  const value = process.env[name];
  assert.ok(value, `${name} is not set: run \`cargo xtask test --browser NAME\``);
  return value;
}

export const site = {
  url: fromEnvironment("LOCKSTEP_URL"),
  subPathUrl: fromEnvironment("LOCKSTEP_SUB_PATH_URL"),
  cli: fromEnvironment("LOCKSTEP_CLI"),
  chromium: fromEnvironment("LOCKSTEP_CHROMIUM"),
};

// Refuses a test's own request to another machine. chromium.mjs does so for the browser's.
const { fetch } = globalThis;
globalThis.fetch = async (address, options) => {
  const url = new URL(address instanceof Request ? address.url : address);
  assert.ok(["127.0.0.1", "localhost", ""].includes(url.hostname), `a test must not leave the machine: ${url}`);
  return fetch(address, options);
};
