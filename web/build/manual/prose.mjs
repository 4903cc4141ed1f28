// Turns a Markdown file of the manual into HTML, with the anchors that GitHub gives it.
//
// A paragraph that is only a link with the title "Rule: NAME" becomes that rule's excerpt. On GitHub, it stays a link to the file,
// in which a reader can search for the title.
import { Marked, Renderer } from "marked";
import { escaped } from "../stories/words.mjs";

/**
 * @typedef {object} Context
 * @property {(href: string, title?: string | null) => string | undefined} linkTo returns nothing for a link that becomes plain text
 * @property {(href: string, rule: string, text: string) => string} excerptOf
 *
 * @typedef {{ depth: number, id: string, html: string }} Heading
 */

/** The most characters of a table's cell that may stand in a narrow column. */
const MAX_SHORT_CELL_CHARS = 40;

/** @param {string} html */
export const plain = (html) => html.replace(/<[^>]*>/g, "");

/**
 * Returns a file's HTML and its headings.
 * @param {string} markdown
 * @param {Context} context
 */
export const proseOf = (markdown, { linkTo, excerptOf }) => {
  /** @type {Heading[]} */
  const headings = [];
  /** @type {import("marked").RendererObject} */
  const renderer = {
    heading({ tokens, depth }) {
      const html = this.parser.parseInline(tokens);
      const slug = plain(html).toLowerCase().replace(/&#?\w+;|[^\p{L}\p{N}_ -]/gu, "").replaceAll(" ", "-");
      const earlier = headings.filter(({ id }) => id.replace(/-\d+$/, "") === slug || id === slug).length;
      const id = headings.some((it) => it.id === slug) ? `${slug}-${earlier}` : slug;
      headings.push({ depth, id, html });
      return `<h${depth} id="${id}">${html}</h${depth}>\n`;
    },
    paragraph({ tokens: [first, other] }) {
      const rule = first.type === "link" && !other && /^Rule: (.*)/.exec(first.title ?? "")?.[1];
      return rule ? excerptOf(first.href, rule, this.parser.parseInline(first.tokens ?? [])) : false;
    },
    link({ href, title, tokens }) {
      const [address, text] = [linkTo(href, title), this.parser.parseInline(tokens)];
      return address ? `<a href="${escaped(address)}">${text}</a>` : text;
    },
    image: ({ href, text }) => `<img src="${escaped(linkTo(href) ?? "")}" alt="${escaped(text)}" loading="lazy">`,
    html: ({ text }) => text.replace(/\b(src|srcset|href)="([^"]*)"/g, (_, name, href) => `${name}="${escaped(linkTo(href) ?? "")}"`),
    // The keyboard must reach what scrolls.
    table(token) {
      return `<div class="wide" tabindex="0">${Renderer.prototype.table.call(this, token)}</div>\n`;
    },
    tablecell({ header, text, tokens }) {
      const name = header ? "th" : "td";
      return `<${name}${text.replace(/\]\(.*?\)/g, "").length > MAX_SHORT_CELL_CHARS ? ' class="long"' : ""}>${this.parser.parseInline(tokens)}</${name}>`;
    },
    code: ({ text }) => `<pre tabindex="0"><code>${escaped(text)}</code></pre>\n`,
  };
  const html = new Marked({ renderer }).parse(markdown, { async: false });
  return { html, headings };
};
