// Lets the program take over from a static picture without moving anything (web/src/browser/handover.rs).
//
// The build draws a picture for a typical room, and with fixed widths of text. The program holds on to both until the reader
// goes on or resizes the window.
(() => {
  /** The advances of printable ASCII in hundredths of an em, plain and bold. They are those of DejaVu Sans, the widest usual font. */
  const ADVANCES = [
    `32 40 46 84 64 95 78 27 39 39 50 84 32 36 32 34 64 64 64 64 64 64 64 64 64 64 34 34 84 84 84 53 100 68 69 70 77 63 58 77 75 29 29 66 56 86 75 79
     60 79 69 63 61 73 68 99 69 61 69 39 34 39 84 50 50 61 63 55 63 62 35 63 63 28 28 58 28 97 63 61 63 63 41 52 39 63 59 82 59 59 52 64 34 64 84`,
    `35 46 52 84 70 100 87 31 46 46 52 84 38 42 38 37 70 70 70 70 70 70 70 70 70 70 40 40 84 84 84 58 100 77 76 73 83 68 68 82 84 37 37 77 64 100 84 85
     73 85 77 72 68 81 77 110 77 72 73 46 37 46 84 50 50 67 72 59 72 68 44 72 71 34 34 67 34 104 71 69 72 72 49 60 48 71 65 92 65 65 58 71 37 71 84`,
  ].map((row) => row.split(/\s+/).map(Number));
  /** The fewest pixels per unit at which a picture is legible: see web/src/shared/geometry/room.rs. */
  const LEAST_SCALE = 0.82;
  const DEFAULT_FONT_PX = 16;

  /**
   * Estimates the advance of a character outside ASCII: a small sign, a letter, an arrow, or a Han character.
   * @param {string} character
   */
  const otherAdvance = (character) => {
    if ("·’".includes(character)) return 38;
    if (character === "…" || character >= "\u2e80") return 100;
    return character < "\u2190" && character !== "×" ? 68 : 84;
  };

  /** @type {typeof lockstepHandover.fixedRuler} */
  const fixedRuler = () => ({
    font: "",
    measureText(text) {
      const advances = ADVANCES[Number(parseInt(this.font) > 500)];
      const advance = (/** @type {string} */ character) => advances[character.charCodeAt(0) - 32] ?? otherAdvance(character);
      // The program measures at a size of 100 pixels.
      return { width: [...text].reduce((sum, character) => sum + advance(character), 0) };
    },
  });

  let isHeld = false;
  /** @type {number[] | undefined} */
  let room;

  /** @type {(selector: string) => HTMLElement | undefined} */
  const shown = (selector) => [.../** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll(selector))].find((it) => it.getClientRects().length > 0);

  /** Tells whether the static picture can be read. If not, it is better that the program moves it. */
  const isLegible = () => {
    const stage = shown("[data-room] svg.stage");
    if (!(stage instanceof SVGSVGElement)) return true;
    const [box, units] = [stage.getBoundingClientRect(), stage.viewBox.baseVal];
    const textScale = parseFloat(getComputedStyle(document.documentElement).fontSize) / DEFAULT_FONT_PX;
    return Math.min(box.width / units.width, box.height / units.height) >= LEAST_SCALE * textScale;
  };

  /** Holds on to the static picture that is on the screen, or lets go if there is none. */
  const hold = () => {
    const drawn = shown("[data-room]");
    // In a hidden frame, a story's page is not on the screen yet.
    isHeld = Boolean(drawn ?? document.querySelector(":root:not([data-resumes]) #static"));
    room = drawn && isLegible() ? drawn.dataset.room?.split(" ").map(Number) : undefined;
  };

  addEventListener("resize", hold);
  addEventListener("popstate", hold);

  globalThis.lockstepHandover = {
    hold,
    fixedRuler,
    isHeld: () => isHeld,
    room: () => room,
    ruler: () => (isHeld ? fixedRuler() : undefined),
    release: hold,
    drawn() {},
  };
})();
