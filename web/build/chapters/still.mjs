// Joins the states of a figure into its still, which web/runtime/figures.js steps through without the program.
//
// Each part lists the states that show it in `data-in`, and each button names the state that it leads to in `data-to`.
import { edited, replaced, shortened } from "../stories/markup.mjs";
import { ANSWERS } from "../stories/states.mjs";

/**
 * @typedef {import("../stories/states.mjs").Reading & { words: string, picture: string }} State
 */

/** @type {import("../stories/browser.mjs").Form} The room of a figure's picture on a phone. Larger screens enlarge the same picture. */
export const FORM = { name: "for-phone", isNarrow: true, roomPx: [390, 340] };
/** The query string under which the program is a figure: see web/src/shared/run/embed.rs. */
export const QUERY = "embed&figure&controls=play,step,branch,act";

/**
 * Changes a part, marks it with the states that show it, and returns its markup.
 * @param {string} markup
 * @param {State[]} users
 * @param {State} first the state that the figure begins with
 * @param {(part: Element) => void} change
 */
const finished = (markup, users, first, change) =>
  edited(markup, (holder) => {
    const part = /** @type {Element} */ (holder.firstElementChild);
    change(part);
    part.setAttribute("data-in", users.map(({ id }) => id).join(" "));
    if (users.includes(first)) part.setAttribute("data-shown", "");
  });

/**
 * Has the buttons below a state's caption lead to other states, and fits the caption into a chapter.
 * @param {Element} words
 * @param {State} state
 * @param {State} first
 */
const adapt = (words, state, first) => {
  /** @type {(button: Element | null, id: string) => void} */
  const lead = (button, id) => button?.setAttribute("data-to", id);
  lead(words.querySelector(".back"), `step=${Math.max(state.step - 1, first.step)}`);
  lead(words.querySelector(".next"), state.next ?? first.id);
  words.querySelectorAll(".dot").forEach((dot, nth) => lead(dot, `step=${first.step + nth}`));
  words.querySelectorAll(ANSWERS).forEach((answer, nth) => lead(answer, `step=${state.step}&answer=${nth + 1}`));
  // A caption is no section of the chapter.
  for (const heading of words.querySelectorAll("h2")) replaced(heading, "p");
  for (const term of words.querySelectorAll("a.term")) term.setAttribute("href", `../${term.getAttribute("href")?.split("learn/").pop()}`);
  words.querySelector(".asked")?.remove();
};

/**
 * Returns each distinct picture. Those of the first and the last step also go on paper.
 * @param {State[]} states
 * @param {State} last
 */
const picturesOf = (states, last) => {
  /** @type {Map<string, State[]>} */
  const distinct = new Map();
  for (const state of states) {
    const markup = shortened(state.picture);
    distinct.set(markup, [...(distinct.get(markup) ?? []), state]);
  }
  return [...distinct.values()].map((users) =>
    finished(users[0].picture, users, states[0], (picture) => {
      if (users.includes(last)) picture.classList.add("for-paper");
      else if (users.includes(states[0])) picture.classList.add("first-on-paper");
    }),
  );
};

/**
 * Returns a figure's still. A browser without scripts shows only its last picture and the list of its captions, and paper its first
 * picture too.
 * @param {State[]} steps
 * @param {State[]} verdicts
 */
export const stillOf = (steps, verdicts) => {
  const states = [...steps, ...verdicts];
  const pictures = picturesOf(states, steps[steps.length - 1]);
  const captions = steps.map(({ saying }) => Object.assign(document.createElement("li"), { textContent: saying }).outerHTML);
  const words = states.map((state) => finished(state.words, [state], steps[0], (part) => adapt(part, state, steps[0])));
  return `${pictures.join("")}${words.join("")}<ol class="figure-steps">${captions.join("")}</ol>`;
};
