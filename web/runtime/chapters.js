// Runs the pages of the chapters (web/build/chapters), but for their figures: the reader's progress, and the address.
/* global lockstepAddress, lockstepTexts */
(() => {
  /** The slugs of the chapters that have been read to the end, as JSON. The program reads them too. */
  const STORED = "lockstep/chapters";
  /** The reader's place in a lecturer's list: an item's index, the list's link, and each item's address or `-`. The program stores it for the tab. */
  const PLACE = "lockstep/list";
  const root = document.documentElement;

  /** @type {(selector: string) => HTMLElement[]} */
  const all = (selector) => [.../** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll(selector))];

  /** @returns {unknown[]} */
  const finished = () => {
    try {
      return [JSON.parse(localStorage[STORED] ?? "[]")].flat();
    } catch {
      return [];
    }
  };

  /** Marks the finished chapters, and has the list's button lead to the first of the others. */
  const showProgress = () => {
    const [slugs, chapters] = [finished(), all("[data-chapter]")];
    const open = chapters.filter((chapter) => !chapter.toggleAttribute("data-read", slugs.includes(chapter.dataset.chapter)));
    const count = chapters.length - open.length;
    for (const line of all("[data-finished]")) line.hidden = line.dataset.finished !== `${count}`;
    const [button] = all("[data-resume]");
    if (button && count > 0 && open[0]) Object.assign(button, { href: open[0].querySelector("a")?.href, text: button.dataset.resume });
  };

  /** @param {string | undefined} slug */
  const finish = (slug) => {
    try {
      localStorage[STORED] = JSON.stringify([...new Set([...finished(), slug])]);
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
      stored = sessionStorage[PLACE]?.split(" ") ?? [];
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
      new IntersectionObserver((entries) => entries.some((it) => it.isIntersecting) && finish(end.dataset.ends)).observe(end);
    }
  });
  // Back may restore the page as it was left.
  addEventListener("pageshow", showProgress);
  addEventListener("beforeprint", lighten);
})();
