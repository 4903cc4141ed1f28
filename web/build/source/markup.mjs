// Writes code as HTML: an excerpt, with the elements of web/src/tools/code/lines.rs, and a protocol's page.
import { escaped } from "../stories/words.mjs";
import { highlighted, sliced, textOf } from "./highlight.mjs";
import { INDENT, MARKER } from "./rows.mjs";

/**
 * @typedef {import("./excerpts.mjs").Line} Line
 * @typedef {import("./files.mjs").File} File
 */

/** @type {Record<string, string>} */
const ELEMENTS = { keyword: "b", comment: "i", literal: "em" };
/** @type {Record<string, string>} */
const CLASSES = { marked: ' class="ran"', dim: ' class="dim"' };
const BUG = "The real code, with the switch of a planted bug";
/** The opening bracket of a call with arguments. A long line may break after it. */
const BEFORE_ARGUMENTS = /[\w!]\((?!\))/g;
/** The sign that begins a line of a comment. */
const COMMENT = /^\/\/[/!]? ?/;
/** The start of a comment's line that does not continue the line before: an item of a list, or a row of a table. */
const ITEM = /^([-*|]|\d+\.) /;
/** The deepest indentation, in levels, that source.css has a rule for. */
const MAX_COMMENT_DEPTH = 6;
/** The id of the index of files. */
const CONTENTS = "contents";
/** The files that a reader looks for first. */
const OPENING = /(?:^|\/)(?:lib|mod)\.rs$/;

/** @param {import("./highlight.mjs").Part[]} parts */
const coloured = (parts) =>
  parts
    .map(([kind, text]) => {
      if (kind === "fold") return `<span class="folded">${text}</span>`;
      return kind in ELEMENTS ? `<${ELEMENTS[kind]}>${escaped(text)}</${ELEMENTS[kind]}>` : escaped(text);
    })
    .join("");

/** @param {Line[]} lines */
const listed = (lines) => {
  const items = lines.map(({ number, depth, phrases, role, real }) => {
    const margin = `<span class="line-number" aria-hidden="true">${number ?? ""}</span><span class="indent" aria-hidden="true">${" ".repeat(depth)}</span>`;
    const bug = real ? `<details class="folded-bug"><summary title="${BUG}"><span>${BUG}</span></summary><pre>${escaped(real)}</pre></details>` : "";
    return `<li${CLASSES[role ?? ""] ?? ""}>${margin}<code>${phrases.map((parts) => `<span>${coloured(parts).replace(BEFORE_ARGUMENTS, "$&<wbr>")}</span>`).join("")}</code>${bug}</li>`;
  });
  return `<ol class="code-lines">${items.join("")}</ol>`;
};

/**
 * Returns an excerpt: the rule's few lines, and its functions on request.
 * @param {import("./excerpts.mjs").Excerpt} excerpt
 */
export const excerptMarkup = ({ brief, functions }) => {
  const more = `More lines${functions[1] ? `, with ${functions[1].name}` : ""}`;
  const whole = functions.map(({ lines }) => `<div>${listed(lines)}</div>`).join("");
  return `<div class="excerpt"><div class="brief">${listed(brief)}</div><details class="more-lines"><summary>${more}</summary><div>${whole}</div></details></div>`;
};

/**
 * Returns the anchor of a file on its protocol's page, or of one of its lines.
 * @param {string} name
 * @param {number} [line]
 */
export const anchorOf = (name, line) => (line ? `${name}-L${line}` : name);

/**
 * Groups a file's lines: those of a comment's paragraph stand together, and every other line alone.
 * @param {string} text
 */
const paragraphs = (text) => {
  /** @type {{ number: number, depth: number, sign: string, parts: import("./highlight.mjs").Part[] }[][]} */
  const all = [];
  let [mayJoin, isInSample] = [false, false];
  for (const [index, line] of highlighted(text.trimEnd()).entries()) {
    const depth = Math.floor(Math.max(textOf(line).search(/\S/), 0) / INDENT);
    const parts = sliced(line, depth * INDENT);
    const sign = (parts[0]?.[0] === "comment" && COMMENT.exec(parts[0][1])?.[0]) || "";
    const words = sign && textOf(parts).slice(sign.length);
    const isFence = words.startsWith("```");
    isInSample = isInSample !== isFence;
    const isProse = words !== "" && !isFence && !isInSample && !MARKER.test(textOf(parts));
    if (!(isProse && mayJoin && all.at(-1)?.[0].sign === sign && !ITEM.test(words.trimStart()))) all.push([]);
    // A sample within a comment is code, and keeps its lines.
    all[all.length - 1].push({ number: index + 1, depth, sign: isInSample ? "" : sign, parts });
    mayJoin = isProse;
  }
  return all;
};

/**
 * Returns a file's section. Each line is an anchor, and each marker links to a run.
 *
 * A phone lets a comment's paragraph flow as one text. So the paragraph is an element, whose class gives its depth, and the signs of
 * its later lines are elements that can be hidden. Indentation is by tabs, which a phone makes narrower.
 * @param {File} file
 * @param {(rule: string) => string | undefined} runOf
 */
const section = ({ name, path, text }, runOf) => {
  const blocks = paragraphs(text).map((paragraph) => {
    const lines = paragraph.map(({ number, depth, sign, parts }, nth) => {
      const [id, rule] = [anchorOf(name, number), MARKER.exec(textOf(parts))?.[1]];
      const run = rule && runOf(rule);
      const own = nth > 0 ? `<i><span>${sign}</span>${escaped(textOf(parts).slice(sign.length))}</i>` : coloured(parts);
      const code = rule ? `<mark id="rule-${rule}">${own}${run ? ` <a href="${run}">See it fire</a>` : ""}</mark>` : own;
      return `<span id="${id}"><a href="#${id}" tabindex="-1" aria-hidden="true"></a>${"\t".repeat(depth)}${code}\n</span>`;
    });
    const [{ sign, depth }] = paragraph;
    return sign ? `<span class="d${Math.min(depth, MAX_COMMENT_DEPTH)}">${lines.join("")}</span>` : lines[0];
  });
  const heading = `<header><h2>${name} <small>${path}</small></h2><a href="#${CONTENTS}">All files</a></header>`;
  return `<section id="${name}">${heading}<pre tabindex="0">${blocks.join("")}</pre></section>`;
};

/**
 * Returns the content of a protocol's page: its files with their rules, and then all code.
 * @param {File[]} files
 * @param {(rule: string) => string | undefined} runOf returns the link to a run in which a rule fires
 */
export const sourceMarkup = (files, runOf) => {
  /** @type {(file: File) => string[]} */
  const rulesOf = ({ text }) => text.split("\n").flatMap((line) => MARKER.exec(line.trim())?.[1] ?? []);
  /** @type {(file: File) => number} */
  const rank = (file) => (OPENING.test(file.name) && !file.name.includes("/") ? 0 : rulesOf(file).length > 0 ? 1 : 2);
  const ordered = files.toSorted((one, other) => rank(one) - rank(other));
  /** @type {(file: File) => string} */
  const link = ({ name }) => `<a href="#${name}">${name}</a>`;
  const items = ordered.filter((file) => rank(file) < 2).map((file) => {
    const rules = rulesOf(file).map((rule) => `<a href="#rule-${rule}">${rule.replaceAll("_", " ")}</a>`);
    return `<div><dt>${link(file)}</dt><dd>${rules.join(", ") || "An overview"}</dd></div>`;
  });
  const others = `<div><dt>Other files</dt><dd>${ordered.filter((file) => rank(file) === 2).map(link).join(", ")}</dd></div>`;
  const contents = `<nav id="${CONTENTS}" class="source-contents" aria-label="Files and their rules"><dl>${items.join("\n")}${others}</dl></nav>`;
  return `${contents}\n<div>${ordered.map((file) => section(file, runOf)).join("\n")}</div>`;
};
