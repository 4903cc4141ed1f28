// The texts that only the static pages have, as HTML. `cargo xtask translations` finds the arguments of `translated`.

/**
 * Escapes a text for an element or a quoted attribute.
 * @param {string} text
 */
export const escaped = (text) => text.replace(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`);

/** @param {string} english */
const translated = (english) => escaped(globalThis.lockstepTexts.translated(english));

/** Returns the texts in the thread's language. */
export const words = () => ({
  lacks: translated("The simulator is not running, so nothing moves and you cannot add faults."),
  needsScripts: translated("It needs JavaScript."),
  reload: translated("Load again"),
  waits: translated("Loading the simulator …"),
  noPicture: translated("The picture of this step needs the simulator."),
  allStories: translated("All stories"),
  aboutStories: translated("Each story explains one run of a real protocol, step by step. Open one, and crash a node yourself."),
  languages: translated("Languages"),
});
