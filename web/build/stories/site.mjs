// Reads what the static pages need to know of the built site, and of the stories' files, and adds their shared files.
import { createHash } from "node:crypto";
import { mkdirSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { basename, join, parse } from "node:path";
import { parseHTML } from "linkedom";
import "../../runtime/paths.js";
import { minified } from "../minify.mjs";

/**
 * @typedef {object} Listed A story that gets a page.
 * @property {string} name
 * @property {string} lab
 * @property {number} steps the number of captions on its first branch
 *
 * @typedef {object} Site
 * @property {string} folder
 * @property {boolean} isPublished false for the development build
 * @property {string | undefined} home its published address
 * @property {[tag: string, name: string][]} languages English first
 * @property {string} attributes those of the first page's root element, which the scripts read
 * @property {string} texts the folder of the translations
 * @property {string} icon the element
 * @property {string} logo the element
 * @property {string} slash the script that adds the slash to a folder's address, where the host has not
 * @property {string} reloader the script with which `trunk serve` reloads a page after each build, or nothing
 * @property {string[]} sheets the style sheets that a story needs, as elements whose addresses begin with `./`
 * @property {string} program the elements that fetch the program, likewise
 * @property {Listed[]} stories
 */

export const ENGLISH = "en";
const LABS = "core/labs";
const PREVIEWS = "web/previews";

/**
 * Lists the stories. Those of planted bugs get no page: `ShortLink::page` in the core agrees, as a test shows. The example lab is
 * not published.
 * @returns {Listed[]}
 */
const listStories = () =>
  readdirSync(LABS, { recursive: true, encoding: "utf8" })
    .filter((path) => /^(?!example\/)\w+\/stories\/[\w-]+\.json$/.test(path) && !/[/-]bug-/.test(path))
    .sort()
    .map((path) => {
      /** @type {{ lab: string, choices: object[] }} */
      const { lab, choices } = JSON.parse(readFileSync(join(LABS, path), "utf8"));
      return { name: basename(path, ".json"), lab, steps: choices.filter((choice) => "say" in choice).length };
    });

/**
 * Reads a built site.
 * @param {string} folder
 * @returns {Site}
 */
export const readSite = (folder) => {
  const source = readFileSync(join(folder, "index.html"), "utf8");
  const { document } = parseHTML(source);
  /** @type {(selector: string) => string[]} */
  const elements = (selector) => [...document.querySelectorAll(selector)].map((it) => it.outerHTML);
  const sheets = elements("link[rel=stylesheet]");
  const labs = document.querySelector("[data-labs]")?.getAttribute("data-labs");
  const texts = JSON.parse(document.documentElement.getAttribute("data-texts") ?? "");
  return {
    folder,
    isPublished: Boolean(document.documentElement.getAttribute("data-build")),
    home: document.querySelector("meta[name=lockstep-home]")?.getAttribute("content") ?? undefined,
    languages: [[ENGLISH, "English"], ...texts.languages],
    attributes: /<html lang="en" ([^>]*)>/.exec(source)?.[1] ?? "",
    texts: texts.folder,
    icon: elements("link[rel=icon]").join(""),
    logo: elements(".logo").join(""),
    slash: elements("#slash").join(""),
    reloader: /<script>.*?<\/script>/s.exec(source)?.[0] ?? "",
    sheets: labs ? [sheets[0], `<link rel="stylesheet" href="./labs-${labs}.css">`, sheets[1]] : sheets,
    program: elements("link[rel$=preload]").join(""),
    stories: listStories(),
  };
};

/**
 * Writes a file into a site, with a hash of its content added to its name. Returns its path there.
 * @param {Site} site
 * @param {string} path
 * @param {string | Buffer} content
 */
export const publish = ({ folder }, path, content) => {
  const { dir, name, ext } = parse(path);
  const hashed = `${dir}/${name}-${createHash("sha256").update(content).digest("hex").slice(0, 16)}${ext}`;
  mkdirSync(join(folder, dir), { recursive: true });
  writeFileSync(join(folder, hashed), content);
  return hashed;
};

/**
 * Publishes some scripts of web/runtime as one file. Returns its path.
 * @param {Site} site
 * @param {string} path
 * @param {string[]} names
 */
export const publishScripts = (site, path, names) => publish(site, path, minified(names.map((name) => readFileSync(`web/runtime/${name}.js`)).join("\n"), {}));

/**
 * Publishes each lab's picture for previews of links, if the site has a home. Returns their paths by lab.
 * @param {Site} site
 */
export const publishPreviews = (site) => {
  const files = site.home ? readdirSync(PREVIEWS) : [];
  return Object.fromEntries(files.map((file) => [parse(file).name, publish(site, `stories/${file}`, readFileSync(join(PREVIEWS, file)))]));
};

/**
 * Returns the path of a story's page in the site, or without a name that of their list.
 * @param {string} language
 * @param {string} [name]
 */
export const pathOf = (language, name) => globalThis.lockstepPaths.of("stories", language, name);

/**
 * Returns the way from a page back to the site's folder.
 * @param {string} path
 */
export const rootOf = (path) => path.replace(/[^/]+/g, "..");

/**
 * Returns the link from a page to the first page, which keeps the language of a translation.
 * @param {string} language
 * @param {string} [name] the story's, unless the page is their list
 */
export const toFirstPage = (language, name) => rootOf(pathOf(language, name)) + (language === ENGLISH ? "" : `?lang=${language}`);
