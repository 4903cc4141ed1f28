// The documents of the chapters: web/build/chapters/documents.mjs.

import assert from "node:assert/strict";
import { test } from "node:test";
import { parseHTML } from "linkedom";
import { chapterDocument, listDocument } from "../../web/build/chapters/documents.mjs";
import { wordsIn } from "../../web/build/chapters/words.mjs";

const HOME = "https://a.example/course/";
const TITLE = 'Is "a" < b & c?';
const term = (isDefinedHere) => ({ kind: "term", id: "leader", isDefinedHere, content: ["leader"] });
const link = (address) => ({ kind: "link", address, content: ["Try"] });
const answer = (isRight) => ({ text: "<So>", reason: "<Thus>.", isRight });
const blocks = [
  { kind: "heading", text: "<Silence>", anchor: "section-1" },
  { kind: "table", rows: [[["Protocol"], ["<Servers>"]], [["Raft"], ["3"]]] },
  { kind: "paragraph", content: ["<b>A ", term(true), term(true), term(false)] },
  { kind: "figure", text: "An election", story: "split-vote", steps: [4, 4], name: "new", options: "", notes: [] },
  { kind: "figure", text: "An election", story: "split-vote", steps: [2, 3], options: "&without=terms", notes: [[2, "<Dots>."], [3, "Rings."]] },
  { kind: "card", lab: "locks", lead: "<Crash>.", groups: [false, true].map((hasExtensions) => ({ name: "<Store>", hasExtensions, lines: [{ content: ["<Save>."], marker: hasExtensions ? null : "raft/apply" }] })) },
  { kind: "figure", text: "Win <it>", story: "split-vote", steps: [1, 1], name: "task", options: '&goal=value x is "a"', notes: [], task: { goal: ["<n1> leads"], losses: ["<n2> leads."], rule: "<Ask> first." } },
  ...[3, 9].map((step) => ({ kind: "question", text: "<Why>?", story: "split-vote", step, answers: [answer(false), answer(true)] })),
  { kind: "list", isOrdered: false, items: ["#story=split-vote", "#story=bug-vote-twice"].map((address) => [link(address), "：see."]) },
];
const chapters = [["election", 0, [true, true]], ["log", null, [true, false]], ["locks", 1, [false, true]]].map(([slug, beginsPart, ways]) => {
  return { slug, title: TITLE, lead: "Who leads?", words: 400, beginsPart, ways, blocks };
});
const edition = {
  site: {
    isPublished: true,
    home: HOME,
    languages: [["en", "English"], ["id", "Bahasa Indonesia"]],
    ...Object.fromEntries(["attributes", "icon", "logo", "reloader", "program"].map((name) => [name, ""])),
    sheets: ['<link rel="stylesheet" href="./style-1.css">'],
    stories: [{ name: "split-vote", lab: "raft" }],
  },
  shared: { script: "learn/page-1.js", sheet: "learn/page-1.css", previews: { raft: "stories/raft-1.jpeg" } },
  language: "id",
  book: { chapters, terms: [{ id: "leader", name: "Leader", definition: "It <decides>.", slug: "election" }] },
  words: wordsIn({ "Chapter {number} of {count}": "Bab {number} dari {count}" }),
};

const chapterAt = (nth) => parseHTML(chapterDocument(edition, chapters[nth], { stills: [], patterns: [] })).document;
const attributes = (document, selector, name) => [...document.querySelectorAll(selector)].map((it) => it.getAttribute(name));

test("a chapter names its addresses and its preview, and its texts stay text", () => {
  const document = chapterAt(0);
  assert.deepEqual(attributes(document, "link[rel=canonical]", "href"), [`${HOME}id/learn/election/`]);
  assert.deepEqual(attributes(document, "link[hreflang=en]", "href"), [`${HOME}learn/election/`]);
  assert.deepEqual(attributes(document, "[property='og:image']", "content"), [`${HOME}stories/raft-1.jpeg`]);
  const texts = ["h1", "main h2", "table + p", ".chapter-kicker > a"].map((selector) => document.querySelector(selector).textContent);
  assert.deepEqual(texts, [TITLE, "<Silence>", "<b>A leaderleaderleader", "Bab 1 dari 3"]);
});

test("a chapter's links keep its language and its folder", () => {
  const document = chapterAt(0);
  assert.deepEqual(attributes(document, ".chapter-cards a", "href"), ["../../../id/stories/split-vote/", "../../../?lang=id#story=bug-vote-twice"]);
  assert.equal(document.querySelector(".chapter-cards p").textContent, "see.");
  assert.deepEqual(attributes(document, "a.term", "id"), ["term-leader", null, null]);
  assert.deepEqual(attributes(document, "link[rel=stylesheet]", "href"), ["../../../style-1.css", "../../../learn/page-1.css"]);
});

test("a figure with a name leaves the numbered anchors as they were, and a question leads to its step", () => {
  const document = chapterAt(0);
  assert.deepEqual(attributes(document, "figure", "id"), ["figure-new", "figure-1", "figure-task"]);
  assert.deepEqual(attributes(document, "figure", "data-options").slice(1), ["figure=2-3&without=terms", 'figure=1-1&goal=value x is "a"']);
  assert.deepEqual(attributes(document, ".is-right a", "href"), ["#figure-1", "../../../?lang=id#story=split-vote&step=9"]);
  const texts = ["#figure-1 b", ".task-goal", "legend", ".is-wrong"].map((selector) => document.querySelector(selector).textContent.trim());
  assert.deepEqual(texts, ["Figure 2", "Done: <n1> leads", "<Why>?", "<So>Not quite. <Thus>. See it happen"]);
});

test("each chapter leads to the next, and the last to the exercises", () => {
  assert.deepEqual([0, 2].flatMap((nth) => attributes(chapterAt(nth), ".chapter-end a", "href")), ["../log/", "../../../?lang=id#exercises"]);
});

test("a way is offered where it skips a chapter", () => {
  assert.deepEqual([0, 1, 2].map((nth) => attributes(chapterAt(nth), ".chapter-shortcut a", "href")), [["../locks/"], [], []]);
});

test("a table's cell repeats the header of its column", () => {
  assert.deepEqual([...chapterAt(0).querySelectorAll("tbody tr > *")].map((it) => it.textContent), ["Raft", "<Servers> 3"]);
});

test("the list has each chapter, and the glossary leads to the definitions", () => {
  const { document } = parseHTML(listDocument(edition));
  assert.deepEqual(attributes(document, "#part-2 + ol a", "href"), ["locks/"]);
  assert.deepEqual(attributes(document, "[data-chapter]", "data-ways"), ["0 1", "0", "1"]);
  assert.deepEqual(attributes(document, "[data-chapter] > a, dt > a", "href"), ["election/", "log/", "locks/", "election/#term-leader"]);
  assert.equal(document.querySelector("dd").textContent, "It <decides>.");
});

test("a card numbers its rules but not its extensions, and leads to the code and the laboratory", () => {
  const document = chapterAt(0);
  const texts = ["p", "h3", "ol > li", "ul > li"].map((selector) => document.querySelector(`.protocol-card ${selector}`).textContent);
  assert.deepEqual(texts, ["<Crash>.", "<Store>", "<Save>. its code", "<Save>."]);
  assert.deepEqual(attributes(document, ".protocol-card a, .about-card a", "href"), ["../../../source/raft.html#rule-apply", "../../../?lang=id#lab=locks"]);
});

test("a figure shows the note of its first step, and a task has its endings", () => {
  const document = chapterAt(0);
  const texts = (selector) => [...document.querySelectorAll(selector)].map((it) => it.textContent);
  assert.deepEqual(texts("[data-is-due]"), ["<Dots>."]);
  assert.deepEqual(attributes(document, "[data-when]", "data-when"), ["step=2", "step=3", "won", "lost=moves", "lost=0"]);
  assert.deepEqual(texts("[data-when=won], [data-when='lost=0']"), ["Solved. <Ask> first.", "Not this way. <n2> leads."]);
});
