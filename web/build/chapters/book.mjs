// The chapters and the glossary of one language, as `cargo xtask chapters` prints them, and the addresses of their pages.
import "../../runtime/paths.js";

/**
 * @typedef {string
 *   | { kind: "code" | "em" | "strong", content: Inline[] }
 *   | { kind: "link", address: string, content: Inline[] }
 *   | { kind: "term", id: string, isDefinedHere: boolean, content: Inline[] }} Inline
 *
 * @typedef {object} Figure A figure, or the chapter's task.
 * @property {"figure"} kind
 * @property {string} text
 * @property {string} story
 * @property {[first: number, last: number]} steps
 * @property {string | null} name its anchor, unless it is numbered
 * @property {string} options for the program: see web/src/app/features/figure/mod.rs
 * @property {[step: number, text: string][]} notes they explain the marks of their steps
 * @property {{ goal: string[], losses: string[], rule: string } | null} task
 *
 * @typedef {{ kind: "question", text: string, story: string, step: number, answers: { text: string, reason: string, isRight: boolean }[] }} Question
 * @typedef {{ kind: "heading", text: string, anchor: string }} Heading
 *
 * @typedef {{ content: Inline[], marker: string | null, problems: string | null }} CardLine `marker` is its first one, as `LAB/NAME`, and `problems` an address
 * @typedef {{ kind: "card", lab: string, lead: string, groups: { name: string, hasExtensions: boolean, lines: CardLine[] }[] }} Card
 *
 * @typedef {Figure | Question | Heading | Card
 *   | { kind: "paragraph", content: Inline[] }
 *   | { kind: "table", rows: Inline[][][] }
 *   | { kind: "list", isOrdered: boolean, items: Inline[][] }} Block
 *
 * @typedef {{ slug: string, title: string, lead: string, words: number, beginsPart: number | null, ways: boolean[], blocks: Block[] }} Chapter
 *   `ways` says which of the shorter ways include it
 * @typedef {{ id: string, name: string, definition: string, slug: string }} Term `slug` is that of the chapter that defines it
 * @typedef {{ chapters: Chapter[], terms: Term[] }} Book
 */

/**
 * Returns the path of a chapter's page in the site, or without a slug that of their list.
 * @param {string} language
 * @param {string} [slug]
 */
export const pathOf = (language, slug) => globalThis.lockstepPaths.of("learn", language, slug);

/** @param {{ blocks: Block[] }} chapter */
export const figuresOf = ({ blocks }) => blocks.filter((block) => block.kind === "figure");

/**
 * Finds the paragraph that is only a link to problems, and that link's address.
 * @param {{ blocks: Block[] }} chapter
 */
export const problemsOf = ({ blocks }) =>
  blocks.flatMap((block) => {
    const [link, ...rest] = block.kind === "paragraph" ? block.content : [];
    const isLink = typeof link === "object" && link.kind === "link" && rest.length === 0;
    return isLink && link.address.startsWith("#problem=") ? [{ block, address: link.address }] : [];
  })[0];

/**
 * Returns the anchor of a figure. Those without a name are numbered among themselves, so one with a name can be added anywhere.
 * @param {Block[]} blocks
 * @param {Figure} figure
 */
export const anchorOf = (blocks, figure) => `figure-${figure.name ?? figuresOf({ blocks }).filter((it) => !it.name).indexOf(figure) + 1}`;

/**
 * Groups the chapters by their parts.
 * @param {Book} book
 */
export const partsOf = ({ chapters }) => {
  const starts = chapters.flatMap(({ beginsPart }, nth) => (beginsPart === null ? [] : [nth]));
  return starts.map((start, nth) => chapters.slice(start, starts[nth + 1]));
};

/**
 * Returns the part of a figure's address that follows its step.
 * @param {Figure} figure
 */
export const optionsOf = ({ steps, options }) => `figure=${steps.join("-")}${options}`;
