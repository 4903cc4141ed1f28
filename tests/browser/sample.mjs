// Samples of what `cargo xtask test --all` tries in full.

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";

/** Whether the long samples are asked for. */
export const IS_ALL = Boolean(process.env.LOCKSTEP_ALL);

/**
 * Selects the variants of a test that differ only in window, theme or language.
 * @template T
 * @param {T[]} usual the variants that always run
 * @param {T[]} others the variants that `--all` adds
 * @returns {T[]}
 */
export const variants = (usual, others) => (IS_ALL ? [...usual, ...others] : usual);

/** The most steps in a run of a sampled story, as in tests/kit/src/sample.rs. */
const MAX_STEPS = 5_000;

const pinned = readFileSync(new URL("../links/stories.txt", import.meta.url), "utf8").split("\n").map((line) => line.split(" "));
const tooLong = new Set(pinned.filter(([, , steps]) => Number(steps) > MAX_STEPS).map(([name]) => name));

/**
 * Selects up to `count` short stories by a hash of their names, or all stories under `--all`. A new story can thus only take
 * the place of one other.
 * @template {{ name: string }} T
 * @param {T[]} stories
 * @param {number} count
 * @param {string[]} [always] the names of stories that take the first places, however long they are
 * @returns {T[]}
 */
export function sampleOf(stories, count, always = []) {
  if (IS_ALL) return stories;
  const rank = (/** @type {T} */ { name }) => createHash("sha256").update(name).digest().readUInt32BE();
  const named = always.map((name) => stories.find((story) => story.name === name) ?? assert.fail(`there is no ${name}`));
  const others = stories.filter(({ name }) => !tooLong.has(name) && !always.includes(name));
  return [...named, ...others.sort((one, other) => rank(one) - rank(other))].slice(0, count);
}
