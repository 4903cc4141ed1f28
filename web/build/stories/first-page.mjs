// Adds the first picture to the shell in index.html, and a link to the pages of stories for those without the program.
import { edited } from "./markup.mjs";
import { open } from "./program.mjs";
import { ENGLISH } from "./site.mjs";

/** @type {import("./browser.mjs").Form[]} The rooms at 1280 × 720, 390 × 664 and 390 × 844. first-page.css chooses among them. */
export const FIRST_FORMS = [
  { name: "for-desk", isNarrow: false, roomPx: [736, 396] },
  { name: "for-phone", isNarrow: true, roomPx: [390, 374] },
  { name: "for-tall-phone", isNarrow: true, roomPx: [390, 514] },
];

/**
 * Draws the first page's picture in all its forms. language.js shows the one of the visitor's language.
 * @param {string} language
 */
export const drawFirstPicture = async (language) => {
  let rooms = "";
  for (const form of FIRST_FORMS) {
    const stage = /** @type {Element} */ ((await open("", form)).querySelector(".stage"));
    rooms += `<div class="${form.name}" data-room="${form.roomPx.join(" ")}">${edited(stage.outerHTML, () => {})}</div>`;
  }
  return `<div class="picture" data-language="${language}" aria-hidden="true"${language === ENGLISH ? "" : " hidden"}>${rooms}</div>`;
};

/**
 * Returns index.html with these pictures.
 * @param {string} page
 * @param {string[]} pictures
 */
export const withPictures = (page, pictures) => {
  const failure = /(<div id="shell-failed"[^]*?<\/p>)\s*<\/div>/;
  if (!failure.test(page)) throw new Error("index.html has lost #shell-failed");
  // The text is also in words.mjs, which has it translated.
  const list = '<p><a href="stories/" data-text="">All stories</a></p>';
  return page.replace(failure, (_, start) => `${pictures.join("")}${start}${list}</div>`);
};
