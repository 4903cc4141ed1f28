// Writes the documents of one language: a chapter's, and the list of chapters with the glossary.
import { description } from "../stories/documents.mjs";
import { ENGLISH, pathOf as storyPathOf, rootOf } from "../stories/site.mjs";
import { escaped } from "../stories/words.mjs";
import { barOf } from "./bar.mjs";
import { figuresOf, partsOf, pathOf } from "./book.mjs";
import { proseOf } from "./prose.mjs";
import { FORM, QUERY } from "./still.mjs";

/**
 * @typedef {import("./book.mjs").Chapter} Chapter
 *
 * @typedef {object} Edition All that the pages of one language share.
 * @property {import("../stories/site.mjs").Site} site
 * @property {import("../stories/documents.mjs").Shared} shared
 * @property {string} language
 * @property {import("./book.mjs").Book} book
 * @property {import("./words.mjs").Words} words
 */

const WORDS_PER_MINUTE = 200;
const MINUTES_PER_FIGURE = 0.75;
const MINUTES_PER_CARD = 2;

/** @param {Chapter} chapter */
const minutesOf = (chapter) => {
  const cards = chapter.blocks.filter(({ kind }) => kind === "card").length;
  return Math.ceil(chapter.words / WORDS_PER_MINUTE + figuresOf(chapter).length * MINUTES_PER_FIGURE + cards * MINUTES_PER_CARD);
};

/**
 * Returns the link from a page to a fragment of the first page. A story that has a page of its own opens there.
 * @param {Edition} edition
 * @param {string | undefined} slug the page's
 * @param {string} fragment
 */
const linkTo = ({ site, language }, slug, fragment) => {
  const story = site.isPublished && site.stories.find(({ name }) => fragment === `#story=${name}`);
  return rootOf(pathOf(language, slug)) + (story ? storyPathOf(language, story.name) : (language === ENGLISH ? "" : `?lang=${language}`) + fragment);
};

/**
 * Returns a whole document. Its script comes before all else that loads, because it sets the security policy.
 * @param {Edition} edition
 * @param {{ slug?: string, title: string, lead: string, preview?: string }} page its texts are HTML
 * @param {string} content
 */
const documentOf = (edition, { slug, title, lead, preview }, content) => {
  const { site, shared, language, words } = edition;
  const root = rootOf(pathOf(language, slug));
  /** @type {(elements: string) => string} */
  const rooted = (elements) => elements.replaceAll('href="./', `href="${root}`);
  const others = site.languages.filter(([tag]) => tag !== language);
  const translations = others.map(([tag, name]) => `<a lang="${tag}" hreflang="${tag}" href="${root}${pathOf(tag, slug)}">${escaped(name)}</a>`);
  const languages = `<nav class="chapter-languages" aria-label="${words.languages}">${translations.join("")}</nav>`;
  const menu = `<details class="language-menu"><summary aria-label="${language.toUpperCase()}: ${words.languages}">${language.toUpperCase()}</summary>${languages}</details>`;
  /** @type {import("./bar.mjs").Bar} */
  const bar = { logo: site.logo, words, linkTo: (fragment) => linkTo(edition, slug, fragment), chapters: slug ? "../" : "./", inChapters: slug ? "true" : "page" };
  return `<!doctype html>
<html lang="${language}" data-lang="${language}" data-root="${root}" data-starts-on="lockstep-wanted" ${site.attributes}>
<head>
${description(site, language, { title, description: lead, preview }, (tag) => pathOf(tag, slug))}
${site.reloader}<script src="${root}${shared.script}"></script>
${rooted(site.sheets.join("\n"))}
<link rel="stylesheet" href="${root}${shared.sheet}">
<template id="program">${rooted(site.program)}</template>
</head>
<body id="chapter">
${barOf(bar, languages + menu)}
${content}
</body>
</html>
`;
};

/**
 * Returns the list of all chapters, with the sections of one.
 * @param {Edition} edition
 * @param {Chapter} open
 */
const contentsOf = ({ book, words }, open) => {
  const headings = open.blocks.filter((block) => block.kind === "heading");
  const sections = headings.map((it) => `<li><a href="#${it.anchor}">${escaped(it.text)}</a></li>`);
  /** @param {Chapter} chapter */
  const item = ({ slug, title }) => {
    const [current, inside] = slug === open.slug ? [' aria-current="page"', `<ul>${sections.join("")}</ul>`] : ["", ""];
    return `<li data-chapter="${slug}"><a href="../${slug}/"${current}>${escaped(title)}<span class="is-read unseen"> ${words.isRead}</span></a>${inside}</li>`;
  };
  const parts = partsOf(book).map((chapters, nth) => `<b>${words.parts[nth]}</b><ol>${chapters.map(item).join("\n")}</ol>`);
  return `<nav class="chapter-contents" aria-label="${words.chapters}">${parts.join("")}<a href="../#glossary">${words.glossary}</a></nav>`;
};

/**
 * Returns the link to the next chapter of each way that skips some here.
 * @param {Edition} edition
 * @param {Chapter} chapter
 */
const shortcutsFrom = ({ book, words }, chapter) => {
  const later = book.chapters.slice(book.chapters.indexOf(chapter) + 1);
  const shortcuts = chapter.ways.map((isOnWay, way) => {
    const next = later.find((it) => it.ways[way]);
    return isOnWay && next && next !== later[0] ? `<p class="chapter-shortcut">${words.shortcuts[way]} <a href="../${next.slug}/">${escaped(next.title)}</a></p>` : "";
  });
  return shortcuts.join("");
};

/**
 * Returns a chapter's document.
 * @param {Edition} edition
 * @param {Chapter} chapter
 * @param {import("./draw.mjs").Drawn} drawn
 * @param {string} problem the still of its first problem
 */
export const chapterDocument = (edition, chapter, { stills, patterns }, problem) => {
  const { site, shared, book, words } = edition;
  const { slug, blocks } = chapter;
  const [title, lead, number] = [escaped(chapter.title), escaped(chapter.lead), book.chapters.indexOf(chapter) + 1];
  const next = book.chapters.at(number);
  const [kicker, href, heading, sentence] = next
    ? [words.next, `../${next.slug}/`, escaped(next.title), escaped(next.lead)]
    : [words.end, linkTo(edition, slug, "#exercises"), words.exercises, words.afterEnd];
  const lab = site.stories.find(({ name }) => figuresOf(chapter).some(({ story }) => story === name))?.lab;
  // chapters.js shows this link to a reader who follows a list with this chapter.
  const toList = `<p class="to-list" hidden><a href="${linkTo(edition, slug, "")}">← ${words.toList}</a></p>`;
  const wayOn = `<div class="chapter-card chapter-end" data-ends="${slug}" data-next-item="${words.nextItem}" data-to-list="${words.toList}"><b>${kicker}</b> <a href="${href}">${heading}</a> <p>${sentence}</p></div>${shortcutsFrom(edition, chapter)}${toList}`;
  // handover.js has the program draw for this room, and with the stills' widths of text.
  const room = `<i data-room="${FORM.roomPx.join(" ")}"></i>`;
  const content = `<div class="chapter-layout">
<main class="chapter-text">
${toList}
<p class="chapter-kicker"><a href="../">${words.place(number, book.chapters.length)}</a> · ${words.duration(minutesOf(chapter))}</p>
<h1>${title}</h1>
<p class="chapter-lead">${lead}</p>
${proseOf(blocks, { terms: book.terms, words, stills, problem, wayOn, root: rootOf(pathOf(edition.language, slug)), linkTo: (fragment) => linkTo(edition, slug, fragment) })}
<div id="app" data-query="?${escaped(QUERY)}" inert></div>
<p id="figure-status" role="status" data-waits="${words.waits}" data-lacks="${words.lacks}"></p>
<p id="figure-spoken" class="unseen" aria-live="polite"></p>
<div class="unseen" aria-hidden="true">${room}<svg>${patterns.join("")}</svg></div>
</main>
${contentsOf(edition, chapter)}
</div>`;
  return documentOf(edition, { slug, title, lead, preview: shared.previews[lab ?? ""] }, content);
};

/**
 * Returns the document with the list of chapters and the glossary.
 * @param {Edition} edition
 */
export const listDocument = (edition) => {
  const { shared, language, book, words } = edition;
  const { chapters } = book;
  /** @param {Chapter} chapter */
  const row = (chapter) => {
    const ways = chapter.ways.flatMap((isOnWay, way) => (isOnWay ? [way] : [])).join(" ");
    const link = `<a href="${chapter.slug}/"><b>${chapters.indexOf(chapter) + 1}</b> <span>${escaped(chapter.title)}</span></a>`;
    const state = `<span class="is-read">✓<span class="unseen"> ${words.isRead}</span></span> <small>${words.duration(minutesOf(chapter))}</small>`;
    return `<li data-chapter="${chapter.slug}" data-ways="${ways}">${link} ${state}</li>`;
  };
  const parts = partsOf(book).map((part, nth) => `<section><h2 id="part-${nth + 1}">${words.parts[nth]}</h2>\n<ol>${part.map(row).join("\n")}</ol></section>`);
  // The style sheet hides the chapters that are not on the chosen way.
  const ways = [words.allChapters, ...words.ways].map((name, nth) => `<label><input type="radio" name="way" ${nth === 0 ? "checked" : `value="${nth - 1}"`}> ${name}</label>`);
  const progress = chapters.map((_, nth) => `<span data-finished="${nth + 1}" hidden>${words.progress(nth + 1, chapters.length)}</span>`);
  const terms = book.terms.toSorted((one, other) => one.name.localeCompare(other.name, language));
  const entries = terms.map(({ id, name, definition, slug }) => `<div id="term-${id}"><dt><a href="${slug}/#term-${id}">${escaped(name)}</a></dt><dd>${escaped(definition)}</dd></div>`);
  const content = `<main class="chapter-text chapter-list">
<h1>${words.title}</h1>
<fieldset class="chapter-ways"><legend class="unseen">${words.wayLabel}</legend>${ways.join("")}</fieldset>
<div class="chapter-parts">${parts.join("\n")}</div>
<p class="chapter-progress"><a class="primary" href="${chapters[0].slug}/" data-resume="${words.resume}">${words.start}</a> ${progress.join("")}</p>
<p class="chapter-lead">${words.lead}</p>
<h2 id="glossary">${words.glossary}</h2>
<dl>${entries.join("\n")}</dl>
</main>`;
  return documentOf(edition, { title: words.title, lead: words.lead, preview: shared.previews.system }, content);
};

/**
 * Returns the page that the service worker shows in place of one that it has not stored. It fills in the link's address.
 * @param {string} language
 * @param {import("./words.mjs").Words} words
 */
export const notStoredDocument = (language, words) =>
  `<!doctype html><html lang="${language}"><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">` +
  '<meta name="color-scheme" content="light dark"><link rel="icon" href="data:,"><title>Lockstep</title>' +
  '<body style="font: 1.1rem/1.5 system-ui, sans-serif; max-width: 34rem; margin: 15vh auto; padding: 0 1rem">' +
  `<main><h1>Lockstep</h1><p>${words.notStored}</p><p><a href="">${words.toFirstPage}</a></p></main>`;
