// Draws the stills of one language. main.mjs runs it in a thread of its own, since the program takes over all globals.
import { parentPort, workerData } from "node:worker_threads";
import { open, start } from "../stories/program.mjs";
import { ANSWERS, texts, verdictsOn } from "../stories/states.mjs";
import { figuresOf, optionsOf } from "./book.mjs";
import { FORM, QUERY, stillOf } from "./still.mjs";

/**
 * @typedef {object} Drawn The stills of a chapter.
 * @property {string[]} stills one for each figure
 * @property {string[]} patterns the patterns that their pictures are filled with
 */

/** @type {{ folder: string, language: string, chapters: import("./book.mjs").Chapter[] }} */
const { folder, language, chapters } = workerData;

/**
 * Opens a state of a figure, and reads it.
 * @param {import("./book.mjs").Figure} figure
 * @param {string} id
 * @param {number} step the step that it shows
 * @returns {Promise<import("./still.mjs").State>}
 */
const capture = async (figure, id, step) => {
  const page = await open(`story=${figure.story}&${id}&${optionsOf(figure)}`, FORM);
  const [drawn, words] = page.children;
  // The styles hide an answer in the picture by this class.
  const picture = `<div class="picture${page.classList.contains("asking") ? " asking" : ""}">${drawn.innerHTML}</div>`;
  const next = step < figure.steps[1] ? `step=${step + 1}` : undefined;
  return { id, step, next, picture, saying: texts(page, ".saying h2").join(" "), answers: texts(page, ANSWERS), words: words.outerHTML };
};

/**
 * Draws all figures of a chapter.
 * @param {import("./book.mjs").Chapter} chapter
 * @returns {Promise<Drawn>}
 */
const drawChapter = async (chapter) => {
  const [stills, patterns] = /** @type {string[][]} */ ([[], []]);
  for (const figure of figuresOf(chapter)) {
    const steps = [];
    for (let [step] = figure.steps; step <= figure.steps[1]; step++) steps.push(await capture(figure, `step=${step}`, step));
    stills.push(stillOf(steps, await verdictsOn(steps, (id, step) => capture(figure, id, step))));
    patterns.push(...(steps.map(({ picture }) => picture).join("").match(/<pattern.*?<\/pattern>/g) ?? []));
  }
  return { stills, patterns: [...new Set(patterns)] };
};

await start(folder, language, FORM, QUERY);
/** @type {Drawn[]} */
const drawn = [];
for (const chapter of chapters) drawn.push(await drawChapter(chapter));
parentPort?.postMessage(drawn);
