// Puts the tables that come from the code into the manual's pages. tests/tests/tables.rs makes them.
//
// A line `<!-- table: NAME -->` becomes that table, and `<!-- tables: LAB -->` becomes a section for each kind of a lab's tables.
import { readFileSync } from "node:fs";
import { join } from "node:path";

/** @typedef {Record<string, string[][]>} Tables The rows of each table, by its name. A cell is Markdown. */

export const DIRECTIVE = /^<!-- (table|tables): ([\w/-]+) -->$/gm;

/** The tables of a lab, each with its heading and its columns. */
const OF_LAB = {
  config: ["## Configuration and settings", "Field of `config`", "Meaning"],
  settings: ["### `features`", "Setting", "Meaning"],
  choices: ["## Choices", "Choice", "Effect"],
  queries: ["## Queries", "Query", "Answer", "`ask` accepts it"],
  bugs: ["## Planted bugs", "Bug", "Behaviour"],
  checks: ["## Checks", "Check", "Property", "Catches, for example"],
};

/**
 * @param {string} root the repository
 * @returns {Tables}
 */
export const readTables = (root) => JSON.parse(readFileSync(join(root, "core/tables.json"), "utf8"));

/** @type {(columns: string[], rows: string[][]) => string} */
const markdownOf = (columns, rows) => [columns, columns.map(() => "-"), ...rows].map((cells) => `| ${cells.join(" | ")} |\n`).join("");

/**
 * Replaces a page's directives by their tables. Throws if one names a table that the code lacks.
 * @param {string} markdown
 * @param {Tables} tables
 */
export const withTables = (markdown, tables) =>
  markdown.replace(DIRECTIVE, (directive, kind, name) => {
    const sections = Object.entries(OF_LAB).flatMap(([table, [heading, ...columns]]) => {
      const rows = tables[`${name}/${table}`];
      return rows ? [`${heading}\n\n${markdownOf(columns, rows)}`] : [];
    });
    if (kind === "tables" && sections.length > 0) return sections.join("\n");
    if (!tables[name]) throw new Error(`${directive} names no table of core/tables.json`);
    // A row that a constant gives begins with its description, and every other with a name.
    const usual = tables[name][0][0].startsWith("`") ? ["Name", "Meaning"] : ["Limit", "Value"];
    return markdownOf(name === "measurements" ? ["Measured by", "Result"] : usual, tables[name]);
  });
