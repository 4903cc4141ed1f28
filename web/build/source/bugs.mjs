// Takes the planted bugs out of a function, and leaves the code that runs without them.
//
// A bug's switch may have these forms. excerpts.mjs fails the build if it would show any other.
//
// - `if … && BUG && … {`: the statement goes, or only its `else` stays.
// - `if !BUG {`, `if … || !BUG {`: the block stays, without its condition.
// - `… && !BUG`, `… || BUG`: the condition stays, without that operand.
import { sliced } from "./highlight.mjs";
import { INDENT, isComment, pieces, statements, withParts } from "./rows.mjs";

/** @typedef {import("./rows.mjs").Row} Row */

const BUG = String.raw`(?:\w+(?:\(\))?\.)+has\(Bug::\w+\)`;
// Whole operands only: a switch within parentheses may be negated with them.
const OTHERS = String.raw`(?:[^|()]|\((?:[^()]|\((?:[^()]|\([^()]*\))*\))*\))*`;
const NEVER = new RegExp(`^if (?:${OTHERS} && )?${BUG}(?: && ${OTHERS})? \\{$`);
const ALWAYS = new RegExp(`^if (?:.* \\|\\| )?!${BUG} \\{$`);
const OPERAND = new RegExp(`(?:^| )(?:&& !${BUG}|\\|\\| ${BUG}(?! &&))(?=$|[ ;),])`);

/** @type {(row: Row) => boolean} */
export const hasBug = (row) => !isComment(row) && row.text.includes("Bug::");

/**
 * Removes the operands that are switches from the rows of one expression.
 * @param {Row[]} rows
 */
const withoutOperands = (rows) => {
  /** @type {Row[]} */
  const kept = [];
  for (const [index, row] of rows.entries()) {
    const found = !isComment(row) && OPERAND.exec(row.text);
    // In `a || BUG && b`, the switch also decides about `b`.
    if (!found || (found[0].includes("||") && rows[index + 1]?.text.startsWith("&&"))) {
      kept.push(row);
      continue;
    }
    const [before, after] = [sliced(row.parts, 0, found.index), sliced(row.parts, found.index + found[0].length)];
    const start = found.index > 0 ? withParts(row, before) : /** @type {Row} */ (kept.pop());
    kept.push(withParts(start, [...start.parts, ...after]));
  }
  return kept;
};

/**
 * Returns the rows of a block as they run without bugs.
 * @param {Row[]} rows
 * @returns {Row[]}
 */
const folded = (rows) =>
  statements(rows).flatMap((statement) => {
    const parts = pieces(statement);
    const [head, block = [], closing = [], otherwise = []] = parts.map(({ rows }) => rows);
    const text = head.filter((row) => !isComment(row)).map((row) => row.text).join(" ");
    /** @type {(rows: Row[]) => Row[]} */
    const unwrapped = (rows) => [...head.filter(isComment), ...folded(rows).map((row) => ({ ...row, depth: row.depth - 1 }))];
    const ending = closing.map((row) => row.text).join(" ");
    if (NEVER.test(text) && ending === "}") return [];
    if (NEVER.test(text) && ending === "} else {") return unwrapped(otherwise);
    if (ALWAYS.test(text) && ["}", "} else {"].includes(ending)) return unwrapped(block);
    return parts.flatMap(({ isBlock, rows }) => (isBlock ? folded(rows) : withoutOperands(rows)));
  });

/**
 * Folds the bugs of a function. A row that has lost a switch, or that follows rows which have gone, keeps the real lines.
 * @param {Row[]} rows
 * @returns {Row[]}
 */
export const withoutBugs = (rows) => {
  const shown = folded(rows);
  /** @type {(row: Row | undefined) => number} */
  const placeOf = (row) => rows.findIndex(({ number }) => number === row?.number);
  let first = 0;
  return shown.map((row, index) => {
    const place = placeOf(row);
    // An operand in a line of its own belongs to the row above it.
    const isGone = (/** @type {number} */ at) => at < rows.length && at !== placeOf(shown[index + 1]);
    let last = place;
    while (isGone(last + 1) && /^(&&|\|\||\}$)/.test(rows[last + 1].text)) last++;
    const real = rows.slice(first, last + 1);
    first = last + 1;
    if (real.length === 1 && real[0].text === row.text) return row;
    const least = Math.min(...real.map(({ depth }) => depth));
    const lines = real.filter((it) => it.number !== row.number || !isComment(it)).map(({ depth, text }) => " ".repeat((depth - least) * INDENT) + text);
    // The mere brace of a block that has lost its condition needs no mark.
    return real.some(hasBug) ? { ...row, real: lines.join("\n") } : row;
  });
};
