// The folder of stories of each lab that the page has.

import { readdir } from "node:fs/promises";
import { fileURLToPath } from "node:url";

const LABS = new URL("../../core/labs/", import.meta.url);

// The example lab is compiled only for the Rust tests, and the lab for users' code has no stories.
const folders = (await readdir(LABS)).filter((name) => !["example", "code"].includes(name));

export const STORY_FOLDERS = folders.map((name) => new URL(`${name}/stories/`, LABS));

const isScenario = (file) => file.endsWith(".json");

// Returns the path of one story file of each lab.
export const storyOfEachLab = () =>
  Promise.all(STORY_FOLDERS.map(async (folder) => fileURLToPath(new URL((await readdir(folder)).sort().find(isScenario), folder))));
