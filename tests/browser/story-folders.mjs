// The folder of stories of each lab that the page has.

import { readdir } from "node:fs/promises";

const LABS = new URL("../../core/src/labs/", import.meta.url);

// The example lab is compiled only for the Rust tests.
const folders = (await readdir(LABS)).filter((name) => !name.endsWith(".rs") && name !== "example");

export const STORY_FOLDERS = folders.map((name) => new URL(`${name}/stories/`, LABS));
