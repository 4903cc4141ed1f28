// Writes the versions of one part of a story's page, with all that they share only once.
//
// Each version belongs to some states. An element that not all states of its parent have lists its own in `data-in`. The styles of
// the HTML depend on its structure, so two versions are merged only if they differ in nothing but their slots.

/**
 * @typedef {object} Node An element, or a text.
 * @property {string} whole its markup
 * @property {string} start its start tag, which is empty for a text
 * @property {Node[]} children
 * @property {string[]} [leaves] the result of {@link leavesOf}
 *
 * @typedef {{ node: Node, states: number[] }} Version
 * @typedef {{ start: string, leaves: Set<string>, versions: Version[] }} Place The children of several versions that become one element.
 */

/** The classes of the elements in which versions may differ: the drawings with their texts, the caption, the beats, and Share. */
const SLOT = / class="(stage|thin|saying|beats-room|unseen picture-text|time|lane-legend|primary share)[ "]/;
/** The start tags of the elements whose versions can share some of their children. */
const CONTAINER = /^<(svg|g|ul)[ >]/;
const TOKEN = /<(?:[^>"]|"[^"]*")*>|[^<]+/g;
const WITHOUT_END = /^<(br|hr|img|input|wbr)\b|\/>$/;

/**
 * Reads markup as linkedom and `shortened` write it.
 * @param {string} markup one element
 * @returns {Node}
 */
const parsed = (markup) => {
  /** @type {{ from: number, start: string, children: Node[] }[]} */
  const open = [{ from: 0, start: "", children: [] }];
  for (const { 0: token, index } of markup.matchAll(TOKEN)) {
    const start = token.startsWith("<") ? token : "";
    if (token.startsWith("</")) {
      const { from, start, children } = /** @type {typeof open[0]} */ (open.pop());
      open[open.length - 1].children.push({ whole: markup.slice(from, index + token.length), start, children });
    } else if (start && !WITHOUT_END.test(start)) {
      open.push({ from: index, start, children: [] });
    } else {
      open[open.length - 1].children.push({ whole: token, start, children: [] });
    }
  }
  if (open.length !== 1 || open[0].children.length !== 1) throw new Error(`this is not one element: ${markup}`);
  return open[0].children[0];
};

/** @param {{ states: number[] }[]} versions */
const statesOf = (versions) => versions.flatMap(({ states }) => states).sort((one, other) => one - other);

/**
 * Groups items by a key, in the order of their first appearance.
 * @template Item
 * @param {Item[]} items
 * @param {(item: Item) => string} keyOf
 */
const grouped = (items, keyOf) => {
  /** @type {Map<string, Item[]>} */
  const groups = new Map();
  for (const item of items) {
    const key = keyOf(item);
    groups.set(key, [...(groups.get(key) ?? []), item]);
  }
  return [...groups.values()];
};

/**
 * Lists an element's states in its markup, unless it has all those of its parent.
 * @param {string} markup
 * @param {number[]} states
 * @param {number} count the number of the parent's states
 */
const marked = (markup, states, count) => (states.length === count ? markup : markup.replace(/^<\w+/, `$& data-in="${states.join(" ")}"`));

/**
 * Lists the markup of the shapes and texts in an element.
 * @param {Node} node
 * @returns {string[]}
 */
const leavesOf = (node) => (node.leaves ??= CONTAINER.test(node.start) ? node.children.flatMap(leavesOf) : [node.whole]);

/**
 * Adds a version's children to the places of the earlier versions, in their order, so that they share the most markup. This is the
 * longest common subsequence, with weights.
 * @param {Place[]} places
 * @param {Version} version
 * @returns {Place[]}
 */
const withChildren = (places, { node: { children }, states }) => {
  /** @type {(place: Place, node: Node) => number} */
  const shared = ({ start, leaves }, node) => (start === node.start ? leavesOf(node).reduce((sum, it) => sum + (leaves.has(it) ? it.length : 0), 1) : -1);
  // `best[row][column]` is the most that the places from `row` on can share with the children from `column` on.
  const best = Array.from({ length: places.length + 1 }, () => new Int32Array(children.length + 1));
  for (let row = places.length - 1; row >= 0; row--) {
    for (let column = children.length - 1; column >= 0; column--) {
      best[row][column] = Math.max(best[row + 1][column], best[row][column + 1], best[row + 1][column + 1] + shared(places[row], children[column]));
    }
  }
  /** @type {Place[]} */
  const result = [];
  let row = 0;
  children.forEach((node, column) => {
    while (row < places.length && best[row][column] === best[row + 1][column]) result.push(places[row++]);
    const isNew = best[row][column] === best[row][column + 1];
    /** @type {Place} */
    const place = isNew ? { start: node.start, leaves: new Set(), versions: [] } : places[row++];
    place.versions.push({ node, states });
    for (const leaf of leavesOf(node)) place.leaves.add(leaf);
    result.push(place);
  });
  return [...result, ...places.slice(row)];
};

/**
 * Writes the versions of an element: apart, or merged if that is shorter.
 * @param {Version[]} versions
 * @param {number} count the number of the parent's states
 * @param {(start: string) => boolean} needsNeighbour
 * @returns {string}
 */
const written = (versions, count, needsNeighbour) => {
  /** @param {Version[]} alike versions with one start tag */
  const shortest = (alike) => {
    const distinct = grouped(alike, ({ node }) => node.whole).map((same) => ({ node: same[0].node, states: statesOf(same) }));
    const apart = distinct.map(({ node, states }) => marked(node.whole, states, count)).join("");
    const [{ start }, states] = [alike[0].node, statesOf(alike)];
    const isLoose = distinct.every(({ node }) => node.children.every((child) => child.start && !needsNeighbour(child.start)));
    const [, tag] = CONTAINER.exec(start) ?? [];
    if (distinct.length === 1 || !tag || !isLoose) return apart;
    const children = distinct.reduce(withChildren, []).map((place) => written(place.versions, states.length, needsNeighbour));
    const merged = marked(`${start}${children.join("")}</${tag}>`, states, count);
    return merged.length < apart.length ? merged : apart;
  };
  return grouped(versions, ({ node }) => node.start).map(shortest).join("");
};

/**
 * Cuts the slots out of a part. Returns them, and the markup around them.
 * @param {string} markup
 */
const cut = (markup) => {
  /** @type {(node: Node) => Node[]} */
  const slotsIn = (node) => (SLOT.test(node.start) ? [node] : node.children.flatMap(slotsIn));
  const [slots, frame] = [slotsIn(parsed(markup)), [markup]];
  for (const { whole } of slots) {
    const rest = /** @type {string} */ (frame.pop());
    const from = rest.indexOf(whole);
    frame.push(rest.slice(0, from), rest.slice(from + whole.length));
  }
  return { slots, frame };
};

/**
 * Returns a test for the start tags whose class a style sheet names before `+` or `~`. A hidden element of another state must not
 * come between such an element and its neighbour.
 * @param {string} styles
 * @returns {(start: string) => boolean}
 */
export const neighbourTest = (styles) => {
  const classes = new Set(styles.match(/(?<=\.)[a-z][\w-]*(?=\s*[+~])/g));
  return (start) => (/ class=(?:"([^"]*)"|([\w-]+))/.exec(start) ?? []).slice(1).join("").split(" ").some((name) => classes.has(name));
};

/**
 * Writes the versions of a part.
 * @param {Map<string, number[]>} versions the states that have each markup
 * @param {number} count the number of all states
 * @param {(start: string) => boolean} needsNeighbour see {@link neighbourTest}
 */
export const merged = (versions, count, needsNeighbour) => {
  const parts = [...versions].map(([markup, states]) => ({ ...cut(markup), states }));
  const withSlots = grouped(parts, ({ frame }) => frame.join("\0")).map((alike) => {
    const [[first, ...rest], states] = [alike[0].frame, statesOf(alike)];
    const slot = (/** @type {number} */ nth) => written(alike.map((part) => ({ node: part.slots[nth], states: part.states })), states.length, needsNeighbour);
    return marked(first + rest.map((after, nth) => slot(nth) + after).join(""), states, count);
  });
  return withSlots.join("");
};
