// Shows the glossary's definition of a term, in a caption or in a chapter, when the term is tapped.
//
// A term is a link to the chapter that defines it, so it also works without this script. The definitions are one file for each
// language (xtask/src/translations/terms.rs), which the first tap fetches.
/* global lockstepTexts */
(() => {
  /** The distance from the definition to its term, and to the window's edges. */
  const GAP_PX = 8;
  const MARKUP = '<div><h2 id="term-name"></h2><p id="term-definition"></p><a></a><button autofocus></button></div>';

  /** @typedef {Record<string, { name: string, definition: string }>} Glossary */

  /** @type {HTMLDialogElement | undefined} The latest definition. The browser may report its closing only after further input. */
  let shown;

  /** @type {(english: string) => string} Translates a text. `cargo xtask translations` finds its argument, which must be one string. */
  const translated = (english) => lockstepTexts.translated(english);

  /**
   * Finds a term's entry. Without a network, the entry says that the definition is missing.
   * @param {HTMLAnchorElement} term
   */
  const lookUp = async (term) => {
    /** @type {Glossary} */
    const glossary = await lockstepTexts.loadFile("terms.json").then(JSON.parse).catch(() => ({}));
    const definition = translated("The definition could not be loaded.");
    return glossary[term.dataset.term ?? ""] ?? { name: term.text, definition };
  };

  /**
   * Moves a definition below its term, or above it if only that has room. It leaves a whole caption in sight.
   * @param {HTMLDialogElement} dialog
   * @param {Element} term
   */
  const place = (dialog, term) => {
    const [own, word] = [dialog.getBoundingClientRect(), term.getBoundingClientRect()];
    const text = term.closest("h2")?.getBoundingClientRect() ?? word;
    const fitsBelow = text.bottom + own.height + 2 * GAP_PX <= innerHeight;
    const left = Math.min(word.left, document.documentElement.clientWidth - own.width - GAP_PX);
    const top = fitsBelow ? text.bottom + GAP_PX : text.top - own.height - GAP_PX;
    Object.assign(dialog.style, { left: `${Math.max(left, GAP_PX)}px`, top: `${Math.max(top, GAP_PX)}px` });
  };

  /**
   * Opens a term's definition. It is modal, so the tap that closes it does nothing to the picture.
   * @param {HTMLAnchorElement} term
   */
  const show = async (term) => {
    const { name, definition } = await lookUp(term);
    // The reader may have gone on while the file was on its way.
    if (shown?.open || term.getClientRects().length === 0) return;
    const dialog = Object.assign(document.createElement("dialog"), { className: "definition", innerHTML: MARKUP });
    const [title, text, link, close] = dialog.querySelectorAll("div > *");
    [title.textContent, text.textContent, close.textContent] = [name, definition, translated("Close")];
    Object.assign(link, { textContent: translated("Open the chapter"), href: term.href, target: window === top ? "" : "_blank" });
    if (term.pathname === location.pathname) link.remove();
    dialog.setAttribute("aria-labelledby", "term-name");
    dialog.setAttribute("aria-describedby", "term-definition");
    // A tap on the backdrop has the dialog as its target.
    dialog.onclick = ({ target }) => [dialog, link, close].some((it) => it === target) && dialog.close();
    dialog.onclose = () => dialog.remove();
    shown?.remove();
    shown = document.body.appendChild(dialog);
    dialog.showModal();
    place(dialog, term);
  };

  /** @param {MouseEvent} event */
  const clicked = (event) => {
    const term = /** @type {Element} */ (event.target).closest("a.term");
    if (!(term instanceof HTMLAnchorElement) || event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    show(term);
  };

  addEventListener("click", clicked, { capture: true });
  // No key turns a story's page behind the definition.
  addEventListener("keydown", (event) => shown?.open && event.stopImmediatePropagation(), { capture: true });
  // A static page sends popstate events of its own, to lead the program.
  for (const name of ["resize", "popstate"]) addEventListener(name, (event) => event.isTrusted && shown?.close());
})();
