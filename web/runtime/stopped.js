// Takes over when the program has stopped. The first time in a tab, it reloads the page, which restores the run from the browser's
// history. If that would lose something, or at a second stop, it covers the page and asks.
//
// It also asks before a tab is closed that holds work which the browser has refused to store.
/* global lockstepAddress, lockstepTexts */
(() => {
  /** The key, in the tab's own storage, that is set from the first stop on. */
  const STOPPED = "lockstep/stopped";
  /** Its value until the reload has been announced. */
  const RELOADING = "reloading";
  /** The events that reach the program's listeners although a modal dialog is open. */
  const INPUTS = ["keydown", "keyup", "pointerdown", "pointerup", "focusin", "wheel", "dragover", "drop", "popstate", "storage"];
  const isEmbedded = "embed" in document.documentElement.dataset;

  /** The names of what the page holds but never stores: see web/src/app/features/work/mod.rs. */
  let neverStored = "";
  /** @type {object | undefined} A backup of the work that the browser has refused to store. */
  let unsaved;
  let hasStopped = false;

  /**
   * Translates a text. `cargo xtask translations` finds its argument, which must be one string.
   * @param {string} english
   */
  const translated = (english) => lockstepTexts.translated(english);

  /**
   * Creates an element.
   * @template {"a" | "button" | "dialog" | "div" | "h2" | "input" | "label" | "p"} Tag
   * @param {Tag} tag
   * @param {Partial<HTMLElementTagNameMap[Tag]>} properties
   * @param {(Node | string)[]} children
   * @returns {HTMLElementTagNameMap[Tag]}
   */
  const element = (tag, properties, ...children) => {
    const created = Object.assign(document.createElement(tag), properties);
    created.append(...children);
    return created;
  };

  /** @type {(label: string, onclick: () => void) => HTMLButtonElement} */
  const button = (label, onclick) => element("button", { className: "button", onclick }, label);

  /**
   * Changes the tab's record of stops, if it is `from`. Returns false otherwise, and if the browser stores nothing.
   * @param {string | null} from
   * @param {string} to
   */
  const advance = (from, to) => {
    try {
      if (sessionStorage.getItem(STOPPED) !== from) return false;
      sessionStorage.setItem(STOPPED, to);
      return true;
    } catch {
      return false;
    }
  };

  /** Returns a sentence for each thing that a reload would lose. */
  const losses = () =>
    [
      unsaved && translated("The browser had no room for your latest work. Back it up before you load the page again."),
      neverStored.includes("files") && translated("Some files or pasted hand-ins are not stored: you will have to open them again."),
      (isEmbedded || neverStored.includes("moves")) && translated("Your latest moves in this run are not stored."),
      !navigator.onLine && translated("You are offline, so the page may not load again."),
    ].filter((sentence) => typeof sentence === "string");

  /** Returns the link to what the page showed. The address lacks the moves, which web/src/tools/saved/trail.rs keeps in the state. */
  const link = () => {
    const run = /^\S+ (\S+) (story|laboratory|sheet|dialog)$/.exec(history.state);
    return run ? `${lockstepAddress.first()}#${run[1]}` : location.href;
  };

  const backUp = () => {
    const href = URL.createObjectURL(new Blob([JSON.stringify(unsaved)]));
    element("a", { href, download: "lockstep-unsaved-work.json" }).click();
  };

  /** Loads the first page. The run stays in the browser's history. */
  const startAfresh = () => {
    history.pushState(null, "", lockstepAddress.first());
    location.reload();
  };

  /** Covers the page with a dialog that cannot be closed. */
  const cover = () => {
    const safe = translated("The drafts, code, attempts and runs that this browser has stored are safe.");
    const sentences = isEmbedded ? losses() : [safe, ...losses()];
    const field = element("input", { className: "field link", readOnly: true, value: link() });
    field.onfocus = () => field.select();
    const buttons = element("div", { className: "dialog-foot" });
    if (unsaved) buttons.append(button(translated("Back up my work"), backUp));
    buttons.append(button(translated("Load again"), () => location.reload()));
    if (!isEmbedded) buttons.append(button(translated("Start afresh"), startAfresh));
    const dialog = element(
      "dialog",
      { id: "stopped", className: "dialog", oncancel: (event) => event.preventDefault() },
      // The title takes the focus, so that somebody who types on presses no button.
      element("h2", { id: "stopped-title", tabIndex: -1, autofocus: true }, translated("Lockstep has stopped because of an error in its program.")),
      element("div", { id: "stopped-text" }, ...sentences.map((sentence) => element("p", {}, sentence))),
      isEmbedded ? "" : element("label", {}, translated("A link to this moment"), field),
      buttons,
    );
    dialog.setAttribute("role", "alertdialog");
    dialog.setAttribute("aria-labelledby", "stopped-title");
    dialog.setAttribute("aria-describedby", "stopped-text");
    // A phone's Back gesture can close any dialog.
    dialog.onclose = () => dialog.showModal();
    document.body.append(dialog);
    dialog.showModal();
  };

  /** Says that the page was reloaded, until the user's next click. */
  const announceReload = () => {
    const notices = element("div", { id: "reloaded", className: "notices", role: "alert" });
    const text = translated("Lockstep stopped because of an error, and has loaded again. Your stored work is safe.");
    const dismiss = () => notices.remove();
    notices.append(element("div", { className: "notice trouble" }, element("p", {}, text), button(translated("Dismiss"), dismiss)));
    addEventListener("click", dismiss, { once: true });
    document.body.append(notices);
  };

  /**
   * Handles an uncaught error. The browser reports a trap or a full stack as an error of whatever called the program last. Any
   * other error of the browser that passes through the program also leaves it in the middle of a step. A plain `Error` is one that
   * the program has thrown at a caller.
   * @param {unknown} error
   */
  const stopOn = (error) => {
    const hasPassed = error instanceof Error && error.name !== "Error" && error.stack?.includes("wasm-function");
    const isTrap = error instanceof Error && error.name === "RuntimeError";
    if (!(isTrap || hasPassed) || hasStopped) return;
    // A static page stays usable without the program.
    if (document.querySelector(":root:not([data-resumes]) #static")) return void dispatchEvent(new Event("lockstep-failed"));
    // start.js explains a program that could not start.
    if (document.querySelector("#shell")) return;
    hasStopped = true;
    document.querySelector("#reloaded")?.remove();
    cover();
    if (losses().length === 0 && advance(null, RELOADING)) location.reload();
  };

  /** @param {Event} event */
  const withhold = (event) => {
    if (!hasStopped) return;
    event.stopImmediatePropagation();
    // The browser would open a dropped file in place of the page, and close the cover on Escape.
    if (event instanceof DragEvent || (event instanceof KeyboardEvent && event.key === "Escape")) event.preventDefault();
  };

  addEventListener("error", ({ error }) => stopOn(error));
  addEventListener("unhandledrejection", ({ reason }) => stopOn(reason));
  for (const name of INPUTS) addEventListener(name, withhold, { capture: true });
  addEventListener("beforeunload", (event) => {
    if (unsaved && !hasStopped) event.preventDefault();
    withhold(event);
  });
  if (advance(RELOADING, "announced")) lockstepTexts.ready.then(announceReload);

  globalThis.lockstepStopped = {
    setLosses: (names, backup) => void ([neverStored, unsaved] = [names, backup]),
    holdsWork: () => Boolean(neverStored || unsaved),
  };
})();
