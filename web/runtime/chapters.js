// Runs the pages of the chapters (web/build/chapters), but for their figures: the reader's progress, and the address.
/* global lockstepAddress, lockstepTexts */
(() => {
  /** The beginnings of the keys of a chapter that has been read, and of its task once that is solved. web/src/store/version.rs has the format. */
  const [READ, SOLVED] = ["lockstep/store/chapter//", "lockstep/store/progress//task-"];
  /** The slugs as earlier releases stored them, in JSON, and the beginning of the key that says that the program has imported those. */
  const [OLD, IMPORTED] = ["lockstep/chapters", "lockstep/imported/lockstep/chapters/"];
  /** The beginning of the key of the reader's place in a lecturer's list. Its body is an item's index, the list's link, and each item's address or `-`. */
  const PLACE = "lockstep/store/place/";
  const root = document.documentElement;

  /** @type {(selector: string) => HTMLElement[]} */
  const all = (selector) => [.../** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll(selector))];

  /**
   * Lists the slugs that are stored under a prefix.
   * @param {string} prefix
   * @returns {unknown[]}
   */
  const recorded = (prefix) => {
    try {
      const keys = Object.keys(localStorage);
      const old = prefix !== READ || keys.some((key) => key.startsWith(IMPORTED)) ? [] : JSON.parse(localStorage[OLD] ?? "[]");
      return keys.filter((key) => key.startsWith(prefix)).map((key) => key.slice(prefix.length).split("/")[0]).concat(old);
    } catch {
      return [];
    }
  };

  const ownSlug = () => all("[data-ends]")[0]?.dataset.ends;

  /** Marks the finished chapters and a solved task, and has the list's button lead to the first of the others. */
  const showProgress = () => {
    const [slugs, chapters] = [recorded(READ), all("[data-chapter]")];
    const open = chapters.filter((chapter) => !chapter.toggleAttribute("data-read", slugs.includes(chapter.dataset.chapter)));
    const count = chapters.length - open.length;
    for (const line of all("[data-finished]")) line.hidden = line.dataset.finished !== `${count}`;
    for (const mark of all(".task-solved")) mark.hidden = !recorded(SOLVED).includes(ownSlug());
    const [button] = all("[data-resume]");
    if (button && count > 0 && open[0]) Object.assign(button, { href: open[0].querySelector("a")?.href, text: button.dataset.resume });
  };

  /**
   * Stores this chapter's slug under a prefix.
   * @param {string} prefix
   */
  const record = (prefix) => {
    try {
      // The format, no date, and an empty body.
      localStorage[`${prefix}${ownSlug()}/0`] = "1  ";
    } catch {
      // The browser stores nothing for this site.
    }
    showProgress();
  };

  /** Shows the way back to the list that this tab follows. If the chapter is on it, its large button leads to the next item. */
  const offerList = () => {
    /** @type {string[]} */
    let stored = [];
    try {
      const key = Object.keys(sessionStorage).find((key) => key.startsWith(PLACE));
      // The body follows the format and the date.
      stored = key ? sessionStorage[key].split(" ").slice(2) : [];
    } catch {
      // The browser stores nothing for this site.
    }
    const [place, link, ...items] = stored;
    /** @type {(holder: Element, fragment: string) => void} */
    const lead = (holder, fragment) => {
      holder.removeAttribute("hidden");
      holder.querySelector("a")?.setAttribute("href", `${lockstepAddress.first()}#${fragment}`);
    };
    for (const line of link ? all(".to-list") : []) lead(line, link);
    const [end] = all(".chapter-end");
    const own = `learn=${end?.dataset.ends}`;
    const index = items.includes(own, Number(place)) ? items.indexOf(own, Number(place)) : items.indexOf(own);
    if (index < 0) return;
    const next = items.slice(index + 1).find((it) => it !== "-");
    const anchor = Object.assign(document.createElement("a"), { text: next ? end.dataset.nextItem : end.dataset.toList });
    end.replaceChildren(anchor);
    lead(end, next ?? link);
    for (const other of all(next ? ".chapter-shortcut" : ".chapter-shortcut, .chapter-end ~ .to-list")) other.hidden = true;
  };

  /** Takes the light theme until the page has been printed. */
  const lighten = () => {
    const { theme } = root.dataset;
    root.dataset.theme = "light";
    addEventListener("afterprint", () => (theme ? (root.dataset.theme = theme) : delete root.dataset.theme), { once: true });
  };

  const asked = lockstepTexts.matching(new URLSearchParams(location.search).get("lang"));
  if (asked && asked !== root.lang) location.replace(lockstepAddress.inLanguage(asked));
  // A chat may have added punctuation to the anchor.
  const [anchor = location.hash] = /^#[\w-]*\w/.exec(location.hash) ?? [];
  if (anchor !== location.hash) location.replace(anchor);

  /** Goes to the glossary if the anchor names a term that another chapter defines. */
  const findMovedTerm = () => {
    const list = /** @type {HTMLAnchorElement | null} */ (document.querySelector(".chapter-kicker > a"));
    if (list && anchor.startsWith("#term-") && !document.getElementById(anchor.slice(1))) location.replace(list.href + anchor);
  };

  addEventListener("DOMContentLoaded", () => {
    findMovedTerm();
    offerList();
    showProgress();
    for (const end of all("[data-ends]")) {
      new IntersectionObserver((entries) => entries.some((it) => it.isIntersecting) && record(READ)).observe(end);
    }
    for (const won of all("[data-when=won]")) {
      new MutationObserver(() => won.hasAttribute("data-is-due") && record(SOLVED)).observe(won, { attributeFilter: ["data-is-due"] });
    }
  });
  // Back may restore the page as it was left.
  addEventListener("pageshow", showProgress);
  addEventListener("beforeprint", lighten);
})();
