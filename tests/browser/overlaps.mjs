// Finds text that cannot be read: text under other text or under a shape, text that is cut off, and labels that rest on a node.

// Returns one sentence for each finding in the element that `selector` names. `change` runs in the page just before, in the same
// task, so that the page cannot draw over what it does.
export const findUnreadable = (page, selector = "main", change = () => {}) =>
  page.evaluate(`(${change})(), (${inspect})(${JSON.stringify(selector)})`);

// Runs in the browser, so it can use nothing from outside. All lengths are CSS pixels.
function inspect(selector) {
  // Glyphs have some space at their sides, so boxes may overlap by this much.
  const SLACK_PX = 1.5;
  // A message's label may touch a node, but not reach further into it than this.
  const GRAZE_PX = 4;
  // Anything fainter hides nothing, and is not meant to be read.
  const MIN_OPACITY = 0.3;

  const root = document.querySelector(selector);
  const box = (left, top, right, bottom) => ({ left, top, right, bottom });
  const common = (a, b) =>
    box(Math.max(a.left, b.left), Math.max(a.top, b.top), Math.min(a.right, b.right), Math.min(a.bottom, b.bottom));
  const thickness = ({ left, top, right, bottom }) => Math.min(right - left, bottom - top);
  const overlap = (a, b) => thickness(common(a, b));
  const excess = (inner, outer) => [
    Math.max(outer.left - inner.left, inner.right - outer.right),
    Math.max(outer.top - inner.top, inner.bottom - outer.bottom),
  ];
  const ancestors = (element) => (element ? [element, ...ancestors(element.parentElement)] : []);
  const styles = new Map();
  const style = (element) => styles.get(element) ?? styles.set(element, getComputedStyle(element)).get(element);
  const opacity = (element) => ancestors(element).reduce((product, one) => product * style(one).opacity, 1);
  const isDisplayed = (element) => ancestors(element).every((one) => style(one).display !== "none" && !one.matches(".unseen, defs"));
  const isShown = (element) => isDisplayed(element) && style(element).visibility === "visible" && opacity(element) >= MIN_OPACITY;
  const isLater = (one, other) => Boolean(other.compareDocumentPosition(one) & Node.DOCUMENT_POSITION_FOLLOWING);
  const quote = (text) => `“${text.trim().slice(0, 48)}”`;

  // Returns the part of a box that the element's scrolling and clipping ancestors leave in sight.
  const inSight = (element, area) =>
    ancestors(element)
      .filter((one) => one instanceof HTMLElement && style(one).overflow !== "visible")
      .reduce((rest, one) => common(rest, one.getBoundingClientRect()), area);

  // Lists each line of each text, with the box of its letters: a line's own box includes the space above and below them.
  function lines() {
    const found = [];
    const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
    while (walker.nextNode()) {
      const { data, parentElement: element } = walker.currentNode;
      if (!data.trim() || !isShown(element)) continue;
      const range = document.createRange();
      range.setStart(walker.currentNode, data.length - data.trimStart().length);
      range.setEnd(walker.currentNode, data.trimEnd().length);
      for (const { left, top, right, bottom, height } of range.getClientRects()) {
        // Chromium measures the last letter of a pressed text at its full width.
        const end = element.hasAttribute("textLength") ? left + element.textLength.baseVal.value * element.getScreenCTM().a : right;
        const area = box(left, top + height * 0.22, end, bottom - height * 0.18);
        found.push({ element, data, area, seen: inSight(element, area) });
      }
    }
    return found;
  }

  // Returns how opaque a CSS colour is. A pattern or a gradient counts as transparent.
  function alpha(colour) {
    if (colour === "none" || colour.startsWith("url")) return 0;
    return Number(/(?:\/|rgba\(.*,)\s*([\d.]+)\)/.exec(colour)?.[1] ?? 1);
  }

  // Lists the filled shapes of drawings, and the buttons that float above them.
  function covers() {
    const isOpaque = (element, colour) => alpha(colour) * style(element).fillOpacity * opacity(element) >= 0.5;
    // A split server replaces the plain one by covering it, and the map's land is clipped to its frame.
    const shapes = [...root.querySelectorAll("svg :is(rect, circle, ellipse, path, polygon):not(.split, .split *, .land)")];
    const buttons = [...root.querySelectorAll(".picture button")];
    return [
      ...shapes.filter((shape) => isOpaque(shape, style(shape).fill)),
      ...buttons.filter((button) => isOpaque(button, style(button).backgroundColor)),
    ]
      .filter(isShown)
      .map((element) => ({ element, area: inSight(element, element.getBoundingClientRect()) }));
  }

  // Returns whether a shape is filled anywhere in an area, more than `margin` from that area's edge.
  function fills({ element, area }, other, margin) {
    const part = common(area, box(other.left + margin, other.top + margin, other.right - margin, other.bottom - margin));
    if (thickness(part) <= 0) return false;
    if (element instanceof HTMLElement) return true;
    const toShape = element.getScreenCTM().inverse();
    const shares = [0.1, 0.3, 0.5, 0.7, 0.9];
    const point = (x, y) => new DOMPoint(part.left + (part.right - part.left) * x, part.top + (part.bottom - part.top) * y);
    return shares.some((x) => shares.some((y) => element.isPointInFill(point(x, y).matrixTransform(toShape))));
  }

  // Returns whether a shape is filled anywhere on a slanted text, whose upright box is mostly empty.
  function fillsSlanted(shape, text) {
    const [{ x, y, width, height }, toShape] = [text.getBBox(), shape.getScreenCTM().inverse().multiply(text.getScreenCTM())];
    const isFilled = (along, down) => shape.isPointInFill(new DOMPoint(x + width * along, y + height * down).matrixTransform(toShape));
    return [0.1, 0.3, 0.5, 0.7, 0.9].some((along) => [0.3, 0.5, 0.7].some((down) => isFilled(along, down)));
  }

  function describe(element) {
    const message = element.closest("[data-message]");
    if (message) return `the message ${quote(message.textContent || message.dataset.message)}`;
    if (element instanceof HTMLElement) return `the button ${quote(element.textContent)}`;
    return `a shape (${element.closest("[class]").getAttribute("class")})`;
  }

  // Returns why a text is cut off, if it is. A reader expects to scroll down, and to scroll a picture that says so.
  function cutOff({ element, data, area }) {
    if (element instanceof SVGElement && /\S…(\s|$)/.test(data)) return "is shortened";
    for (const one of ancestors(element)) {
      const { overflowX, overflowY } = style(one);
      if (one.matches(".scrolls .pane")) return null;
      if (overflowX === "visible" || (one instanceof SVGElement && !(one instanceof SVGSVGElement))) continue;
      const [across, down] = excess(area, one.getBoundingClientRect());
      if (across > SLACK_PX || (down > SLACK_PX && overflowY !== "auto")) return `is cut off by ${one.localName}.${one.classList[0]}`;
      if (down > SLACK_PX) return null;
    }
    return area.left < -SLACK_PX || area.right > innerWidth + SLACK_PX ? "leaves the window" : null;
  }

  const [texts, shapes] = [lines(), covers()];
  const bodies = shapes.filter(({ element }) => element.matches("[data-node] :is(.body, .disc)"));
  const labels = shapes.filter(({ element }) => element.matches(".message .pill-body"));
  const findings = [];
  texts.forEach((text, nth) => {
    const say = (what) => findings.push(`${quote(text.data)} ${what}`);
    const cause = cutOff(text);
    if (cause) say(cause);
    const above = texts.slice(nth + 1).find((other) => !other.element.closest(".split") && overlap(text.seen, other.seen) > SLACK_PX);
    const hides = (shape) => isLater(shape.element, text.element) && !shape.element.contains(text.element);
    const isMissed = ({ element }) => text.element.getScreenCTM?.().b && element instanceof SVGElement && !fillsSlanted(element, text.element);
    const cover = shapes.find((shape) => hides(shape) && fills(shape, text.seen, SLACK_PX) && !isMissed(shape));
    if (cover) say(`is under ${describe(cover.element)}`);
    else if (above) say(`is under ${quote(above.data)}`);
    // A text that is mostly on its node's card belongs into it.
    const card = bodies.find(({ element }) => element.localName === "rect" && element.closest("[data-node]").contains(text.element));
    const isOnCard = card && overlap(text.seen, card.area) > 0.8 * thickness(text.area);
    if (isOnCard && excess(text.seen, card.area)[0] > SLACK_PX) say("sticks out of its card");
  });
  for (const label of labels) {
    // The whole system's messages fly across its cards.
    const body = bodies.find((one) => !one.element.closest(".unit") && fills(one, label.area, GRAZE_PX));
    if (body) findings.push(`${describe(label.element)} rests on ${body.element.closest("[data-node]").dataset.node}`);
  }
  return [...new Set(findings)];
}
