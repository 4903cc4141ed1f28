// Runs the figures of a chapter. Each is a still (web/build/chapters/still.mjs), whose steps and answers need no program.
//
// The first figure that comes into view starts the program. Its root, #app, is moved into the figure in view or in use, follows the
// still out of sight, and is shown once it has drawn the same step. All other figures stay stills.
// If the browser asks to save data, the program starts only at the first tap.
/* global lockstepAddress, lockstepHandover */
(() => {
  /** The time without a tap after which the program takes over. It would take a quicker tap for a double press. */
  const REST_MS = 600;
  /** The share of its figure in the window below which the program moves to one that is seen better. */
  const IN_VIEW = 0.25;

  /** @type {(id: string) => HTMLElement} */
  const byId = (id) => /** @type {HTMLElement} */ (document.getElementById(id));
  /** @type {(within: ParentNode, selector: string) => HTMLElement[]} */
  const all = (within, selector) => [.../** @type {NodeListOf<HTMLElement>} */ (within.querySelectorAll(selector))];
  /** @type {(figure: HTMLElement) => HTMLElement} */
  const stillOf = (figure) => all(figure, ".still")[0];

  /** @type {HTMLElement | undefined} The figure that holds the program's root. */
  let current;
  /** @type {string | undefined} The fragment that the program has drawn. */
  let drawn;
  /** @type {Element | undefined} The control of the still that was tapped although it needs the program. */
  let wanted;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let resting;
  /** @type {Map<Element | undefined, number>} The share of each figure that is in the window. */
  const shares = new Map();
  /** The number of times that a question has led to a figure. */
  let visits = 0;
  let [isPressed, isRunning, isUsed, hasFailed] = [false, false, false, false];

  const isLive = () => Boolean(current?.hasAttribute("data-live"));
  const chapter = /([^/]+)\/[^/]*$/.exec(location.pathname)?.[1];
  const fragment = () => (current ? `story=${current.dataset.story}&${current.dataset.state}&${current.dataset.options}&from=${chapter}/${current.id}` : "");

  /** @param {"waits" | "lacks"} [status] */
  const report = (status) => {
    const line = byId("figure-status");
    line.dataset.status = status ?? "";
    line.textContent = (status && line.dataset[status]) ?? "";
  };

  /**
   * Finds the like of a control in the part of a figure that is shown.
   * @param {Element} control
   * @param {HTMLElement} figure
   */
  const likeOf = (control, figure) => {
    /** @type {(it: Element) => string} */
    const name = (it) =>
      it.getAttribute("data-node") ?? it.getAttribute("data-key") ?? ["next", "back"].find((role) => it.classList.contains(role)) ?? it.ariaLabel ?? it.textContent;
    const part = figure.hasAttribute("data-live") ? "#app" : ".still > [data-shown]";
    return all(figure, `${part} :is(a, button, [data-node])`).find((it) => name(it) === name(control));
  };

  /**
   * Changes what a figure shows, and keeps the focus in it.
   * @param {HTMLElement} figure
   * @param {() => void} change
   */
  const keepingFocus = (figure, change) => {
    const focused = all(figure, ":is(.still, #app) :focus")[0];
    change();
    if (focused) (likeOf(focused, figure) ?? all(figure, "[data-live] #app .next, [data-shown] .next").at(-1))?.focus({ preventScroll: true });
  };

  /**
   * Shows a figure's note on a step, or the ending of its task. Returns that if it is new.
   * @param {HTMLElement} figure
   * @param {string | undefined} when
   */
  const showNote = (figure, when) =>
    all(figure, "[data-when]").filter((note) => {
      const isNew = !note.hasAttribute("data-is-due");
      return note.toggleAttribute("data-is-due", note.dataset.when === when) && isNew;
    })[0];

  /**
   * Shows a state of a figure's still.
   * @param {HTMLElement} figure
   * @param {string} state
   */
  const show = (figure, state) => {
    figure.dataset.state = state;
    showNote(figure, /^step=\d+/.exec(state)?.[0]);
    for (const copy of all(figure, ".with-moves")) copy.remove();
    for (const part of all(figure, "[data-in]")) part.toggleAttribute("data-shown", part.dataset.in?.split(" ").includes(state));
  };

  /**
   * Returns copies of the program's picture and caption, for a state that the build has not drawn.
   * @param {string} kind their class
   */
  const copies = (kind) =>
    all(byId("app"), ".in-figure > :is(.picture, .figure-words)").map((part) => {
      const copy = /** @type {HTMLElement} */ (part.cloneNode(true));
      for (const named of all(copy, "[id]:not(pattern), [aria-labelledby]")) ["id", "aria-labelledby"].forEach((name) => named.removeAttribute(name));
      copy.classList.add(kind, ...(part.matches(".asking > *") ? ["asking"] : []));
      copy.dataset.shown = "";
      return copy;
    });

  /**
   * Turns the live figure back into a still, at the step that it has reached, or with the result of the reader's moves.
   * The program keeps those moves.
   * @param {HTMLElement} figure
   */
  const freeze = (figure) => {
    const nth = all(byId("app"), ".dot").findIndex((dot) => dot.matches(".now"));
    show(figure, nth < 0 ? (figure.dataset.state ?? "") : `step=${parseInt(figure.dataset.steps ?? "") + nth}`);
    if (!figure.querySelector(".figure-steps")) stillOf(figure).replaceChildren(...copies("for-paper"));
    else if (figure.querySelector("[data-moved]")) {
      for (const part of all(figure, ".still > [data-shown]")) part.removeAttribute("data-shown");
      stillOf(figure).append(...copies("with-moves"));
    }
    keepingFocus(figure, () => (byId("app").inert = !figure.toggleAttribute("data-live", false)));
  };

  /** Shows the program's figure, if it has the still's state and no tap is under way. */
  const swap = () => {
    const figure = current;
    if (!figure || isLive() || resting || isPressed || drawn !== fragment()) return;
    keepingFocus(figure, () => (byId("app").inert = !figure.toggleAttribute("data-live", true)));
    report();
    if (!wanted) return drawBlank();
    likeOf(wanted, figure)?.dispatchEvent(new MouseEvent("click", { bubbles: true }));
    wanted = undefined;
  };

  /** Has the program open the state of the current figure. */
  const follow = () => {
    drawn = undefined;
    dispatchEvent(new PopStateEvent("popstate"));
  };

  /**
   * Moves the program into a figure, and starts it if it has not started.
   * @param {HTMLElement} figure
   */
  const enter = (figure) => {
    if (current && isLive()) freeze(current);
    [current, drawn, wanted] = [figure, undefined, undefined];
    report();
    stillOf(figure).after(byId("app"), byId("figure-status"));
    dispatchEvent(new Event("lockstep-wanted"));
  };

  /** @param {HTMLElement} figure */
  const wake = (figure) => {
    enter(figure);
    follow();
  };

  /** Finds a figure that has no still. The development build makes none. */
  const blank = () => all(document, ".chapter-figure").find((figure) => figure !== current && !stillOf(figure).firstChild);

  /** Draws the next such figure. After the last, the program returns to the reader's. */
  const drawBlank = () => {
    const next = blank();
    if (next) wake(next);
    else if (!isUsed) followView();
  };

  /**
   * Steps a still. The program follows once the reader rests, because opening each step would slow the taps down.
   * @param {HTMLElement} figure
   * @param {string} state
   */
  const step = (figure, state) => {
    keepingFocus(figure, () => show(figure, state));
    byId("figure-spoken").textContent = all(figure, "[data-shown] :is(.sentence, .question > p)").map((it) => it.textContent).join(" ");
    enter(figure);
    clearTimeout(resting);
    resting = setTimeout(() => {
      resting = undefined;
      if (!isLive()) follow();
    }, REST_MS);
  };

  /** @param {MouseEvent} event */
  const clicked = (event) => {
    const target = /** @type {Element} */ (event.target);
    const figure = /** @type {HTMLElement | null} */ (target.closest(".chapter-figure"));
    // The program's links to other runs lead out of the chapter.
    const link = target.closest("#app a[href^='#']");
    link?.setAttribute("href", lockstepAddress.first() + link.getAttribute("href"));
    const answerLink = target.closest(".chapter-question a[data-step]");
    if (answerLink instanceof HTMLAnchorElement) return showAnswer(answerLink);
    const control = target.closest(".still :is(button, [data-node], .picture)");
    if (!figure || !control) return;
    // A node stands for the answer that has its name.
    const isAnswer = (/** @type {Element} */ button) => button.textContent === control.getAttribute("data-node");
    const state = (all(figure, "[data-shown] [role=group] > button").find(isAnswer) ?? control).getAttribute("data-to");
    // The running program plays the step, unless the reader is tapping on without it.
    const isPlayed = isRunning && !hasFailed && !resting && !wanted && !figure.querySelector("[data-shown] .sentence > :is(.right, .wrong)");
    isUsed = true;
    if (state && !isPlayed) return step(figure, state);
    if (figure !== current || !isRunning || resting) wake(figure);
    wanted = control;
    report(hasFailed ? "lacks" : isRunning ? undefined : "waits");
  };

  /**
   * Shows the step that answers a question, in the figure that its link leads to.
   * @param {HTMLAnchorElement} link
   */
  const showAnswer = (link) => {
    const figure = byId(link.hash.slice(1));
    if (figure === current && isLive()) freeze(figure);
    // A figure with moves would open with them.
    figure.dataset.options = `${figure.dataset.options?.split("&visit=")[0]}&visit=${++visits}`;
    step(figure, `step=${link.dataset.step}`);
  };

  /** Ticks the lines of a task's goal that the program reports as met, and shows the note that it reports as due. */
  const followProgram = () => {
    const reported = current && drawn === fragment() ? all(current, ".in-figure")[0]?.dataset : undefined;
    if (!current || !reported) return;
    const [{ met }, note] = [reported, showNote(current, reported.when)];
    all(current, ".task-goal > li").forEach((line, nth) => {
      const isNew = !line.hasAttribute("data-done");
      if (line.toggleAttribute("data-done", nth < Number(met)) && isNew) byId("figure-spoken").textContent = line.textContent;
    });
    if (!note || met === undefined) return;
    byId("figure-spoken").textContent = note.textContent;
    note.scrollIntoView({ block: "nearest" });
  };

  /** Moves the program to the figure that is seen best, once its own has nearly left the window. Open code would close, and shift the text. */
  const followView = () => {
    const savesData = /** @type {{ connection?: { saveData?: boolean } }} */ (navigator).connection?.saveData;
    /** @type {(figure?: Element) => number} */
    const shareOf = (figure) => shares.get(figure) ?? 0;
    const [best] = all(document, ".chapter-figure").sort((one, other) => shareOf(other) - shareOf(one));
    const isLeft = shareOf(current) < Math.min(IN_VIEW, shareOf(best)) && !current?.querySelector(".code-panel");
    if (isLeft && !resting && !wanted && (isRunning || !savesData) && !blank()) wake(best);
  };

  const followScrolling = () => {
    const observer = new IntersectionObserver(
      (entries) => {
        for (const { target, intersectionRatio } of entries) shares.set(target, intersectionRatio);
        followView();
      },
      { threshold: [0, IN_VIEW / 2, IN_VIEW, 2 * IN_VIEW] },
    );
    for (const figure of all(document, ".chapter-figure")) observer.observe(figure);
  };

  Object.assign(lockstepAddress, {
    fragment,
    query: () => byId("app").dataset.query,
    // A new window would count as a pop-up, where the tap has waited for the program.
    openAlone: (/** @type {string} */ link) => location.assign(`${lockstepAddress.first()}#${link}`),
  });

  lockstepHandover.drawn = (opened) => {
    [drawn, isRunning, hasFailed] = [opened, true, false];
    // The picture follows its caption within a frame.
    requestAnimationFrame(swap);
  };

  addEventListener("click", clicked);
  addEventListener("pointerdown", () => (isPressed = true), { capture: true });
  // A context menu swallows the pointer's release. The swap waits for the click that follows a release.
  for (const name of ["pointerup", "pointercancel", "contextmenu"]) {
    addEventListener(name, () => setTimeout(() => ((isPressed = false), swap())), { capture: true });
  }
  // A link to a section must not open the figure again.
  addEventListener("popstate", (event) => event.isTrusted && event.stopImmediatePropagation());
  for (const name of ["lockstep-failed", "lockstep-missed"]) {
    addEventListener(name, () => {
      hasFailed = true;
      wanted = undefined;
      if (isUsed && !isLive()) report("lacks");
    });
  }
  addEventListener("DOMContentLoaded", () => {
    if (byId("app")) new MutationObserver(followProgram).observe(byId("app"), { subtree: true, attributeFilter: ["data-met", "data-when"] });
    drawBlank();
  });
  // The text and the stills come first.
  addEventListener("load", followScrolling);
})();
