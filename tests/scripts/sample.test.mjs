// The browser tests' samples of stories do not move when a story is added.

import assert from "node:assert/strict";
import { test } from "node:test";
import { IS_ALL, sampleOf } from "../browser/sample.mjs";

const sampled = (names, count) => sampleOf(names.map((name) => ({ name })), count).map(({ name }) => name);
const options = { skip: IS_ALL && "`--all` takes every story" };

test("a new story brings no other story into a sample", options, () => {
  const names = Array.from({ length: 40 }, (_, number) => `story-${number}`);
  const before = sampled(names, 10);
  assert.equal(before.length, 10);
  for (const added of ["a", "b", "c", "d", "e"]) {
    const after = sampled([added, ...names], 10);
    assert.deepEqual(after.filter((name) => name !== added && !before.includes(name)), []);
  }
});

test("a story with a long run is in no sample", options, () => {
  assert.deepEqual(sampled(["system-demo", "leader-crash"], 2), ["leader-crash"]);
});
