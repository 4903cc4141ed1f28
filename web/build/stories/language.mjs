// Writes the static pages of one language. main.mjs runs it in a thread of its own, since the program takes over all globals.
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parentPort, workerData } from "node:worker_threads";
import { listDocument, storyDocument } from "./documents.mjs";
import { FIRST_FORMS, drawFirstPicture } from "./first-page.mjs";
import { storyMarkup } from "./markup.mjs";
import { neighbourTest } from "./merge.mjs";
import { open, start, subject } from "./program.mjs";
import { pathOf, rootOf, toFirstPage } from "./site.mjs";
import { FORMS, MAX_STATES, readStory } from "./states.mjs";
import { escaped } from "./words.mjs";

/** @type {{ site: import("./site.mjs").Site, shared: import("./documents.mjs").Shared, language: string }} */
const { site, shared, language } = workerData;
/** The story with which the chapters' path begins. */
const FIRST_STORY = "one-server";

const sheets = site.sheets.join("").match(/(?<=href=")[^"]+/g) ?? [];
const needsNeighbour = neighbourTest(sheets.map((name) => readFileSync(join(site.folder, name), "utf8")).join(""));

/** @type {(path: string, html: string) => void} Writes a page, and makes the program's links into the site relative. */
const write = (path, html) => {
  mkdirSync(join(site.folder, path), { recursive: true });
  writeFileSync(join(site.folder, path, "index.html"), html.replaceAll(globalThis.lockstepAddress.file(""), rootOf(path)));
};

/**
 * Returns the link from one story's page to another story. One without a page opens on the first page.
 * @param {string} name
 */
const linkTo = (name) => (site.stories.some((story) => story.name === name) ? `../${name}/` : `${toFirstPage(language, name)}#story=${name}`);

/**
 * Writes a story's page, and returns its entry in the list.
 * @param {import("./site.mjs").Listed} story
 */
const writeStory = async ({ name, lab, steps }) => {
  const { title, states, follower } = await readStory(name, steps);
  if (states.length > MAX_STATES) throw new Error(`${name} has ${states.length} steps and verdicts, and a page can have ${MAX_STATES}`);
  // Only the first step is described, because a later one would give an answer away.
  const about = { name, title: escaped(title), description: escaped(states[0].saying), preview: shared.previews[lab] };
  const markup = storyMarkup(states, { first: toFirstPage(language, name), list: "../", next: follower && linkTo(follower) }, needsNeighbour);
  write(pathOf(language, name), storyDocument(site, shared, language, about, markup));
  return { name, lab, follower, title: about.title };
};

/** @typedef {Awaited<ReturnType<typeof writeStory>>} Entry */

/**
 * Puts the stories in the order in which Next story leads through them.
 * @param {Entry[]} entries
 */
const inOrder = (entries) => {
  const byName = new Map(entries.map((entry) => [entry.name, entry]));
  const followers = new Set(entries.map(({ follower }) => follower));
  /** @type {Set<Entry>} */
  const ordered = new Set();
  for (const first of [FIRST_STORY, ...[...byName.keys()].filter((name) => !followers.has(name)), ...byName.keys()]) {
    for (let entry = byName.get(first); entry && !ordered.has(entry); entry = byName.get(entry.follower ?? "")) ordered.add(entry);
  }
  return [...ordered];
};

await start(site.folder, language, FIRST_FORMS[0]);
const firstPicture = await drawFirstPicture(language);
/** @type {Entry[]} */
const entries = [];
for (const story of site.stories) entries.push(await writeStory(story));

const ordered = inOrder(entries);
const labs = [];
for (const lab of new Set(ordered.map((entry) => entry.lab))) {
  await open(`lab=${lab}`, { ...FORMS[0], reducesMotion: true });
  labs.push({ heading: escaped(subject()), stories: ordered.filter((entry) => entry.lab === lab) });
}
write(pathOf(language), listDocument(site, shared, language, labs));
parentPort?.postMessage(firstPicture);
