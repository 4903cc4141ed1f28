// Compares the boxes that the page predicts for a picture's texts with those that the browser draws.

/**
 * Keeps the canvas with which the page measures its next text, as `lockstepRuler`.
 * @param {import("playwright-core").Page} page
 */
export const watchRuler = (page) =>
  page.evaluate(() => {
    const { prototype } = CanvasRenderingContext2D;
    const { measureText } = prototype;
    prototype.measureText = function (text) {
      Object.assign(globalThis, { lockstepRuler: this });
      prototype.measureText = measureText;
      return this.measureText(text);
    };
  });

/**
 * Returns a sentence for each text that lies elsewhere than its attributes say, as when a style sheet has changed its font.
 * Needs `watchRuler`, to measure as the page does.
 * @param {import("playwright-core").Page} page
 * @returns {Promise<string[]>}
 */
export const findMispredicted = (page) =>
  page.evaluate(() => {
    const SLACK = 1.5;
    // For a symbol that the font lacks, Chromium may give a canvas another substitute than the page.
    const SYMBOL_SLACK = 2.5;
    const pen = /** @type {CanvasRenderingContext2D} */ (document.createElement("canvas").getContext("2d"));
    pen.textRendering = Reflect.get(globalThis, "lockstepRuler").textRendering;
    const texts = /** @type {SVGTextElement[]} */ ([...document.querySelectorAll(".stage text[text-anchor]")]);
    return texts.flatMap((text) => {
      const line = text.textContent?.trim();
      if (!line || text.getClientRects().length === 0) return [];
      pen.font = `${text.getAttribute("font-weight")} 100px ${getComputedStyle(document.body).fontFamily}`;
      const width = (pen.measureText(line).width * Number(text.getAttribute("font-size"))) / 100;
      const halves = ["start", "middle", "end"].indexOf(text.getAttribute("text-anchor") ?? "");
      const left = Number(text.getAttribute("x")) - (halves * width) / 2;
      const error = Math.max(Math.abs(text.getStartPositionOfChar(0).x - left), Math.abs(text.getComputedTextLength() - width));
      const slack = SLACK + SYMBOL_SLACK * (line.match(/[→✓]/g)?.length ?? 0);
      return error > slack ? [`“${line}” (${text.classList}) is ${error.toFixed(1)} units off its predicted box`] : [];
    });
  });
