// The camera: makes a film of the stage, picture by picture, or a still. The page (web/src/browser/camera.rs) loads it on first
// use, and calls it whenever the run has come to the next picture. web/build/bundle-film.mjs makes one file of it and its encoder.
import { Encoder } from "modern-gif";

// The longer side of the drawing with its margins, in pixels.
const LONG_SIDE = { gif: 720, video: 960 };
// The size of what is written below it, and the margin, in parts of that side.
const LETTERS = 1 / 44;
// The most lines that a sentence takes, and one for the page's address.
const LINES = 3 + 1;
const LINE_HEIGHT = 1.35;

const SVG = "http://www.w3.org/2000/svg";

// A picture stands still: what would move into its place is there already.
const STILL = "* { animation: none !important; transition: none !important }";

const withAttributesOf = (element, copy) => {
  for (const { name, value } of element.attributes) copy.setAttribute(name, value);
  return copy;
};

// The stage as a document of its own. Style sheets ask for what an element stands in, so groups of the same classes are put
// around it.
function documentOf(stage, width, height) {
  let copy = stage.cloneNode(true);
  // A stage that is larger than its room says so.
  copy.removeAttribute("width");
  for (let around = stage.parentElement; around !== document.documentElement; around = around.parentElement) {
    const group = withAttributesOf(around, document.createElementNS(SVG, "g"));
    group.append(copy);
    copy = group;
  }
  const root = withAttributesOf(document.documentElement, document.createElementNS(SVG, "svg"));
  root.setAttribute("width", width);
  root.setAttribute("height", height);
  const style = document.createElementNS(SVG, "style");
  const rules = [...document.styleSheets].flatMap(({ cssRules }) => [...cssRules]);
  style.textContent = [...rules.map(({ cssText }) => cssText), STILL].join("\n");
  root.append(style, copy);
  return new XMLSerializer().serializeToString(root);
}

const isTransparent = (colour) => /^rgba\(.*, 0\)$|^transparent$/.test(colour);

// The colour on which an element stands.
function ground(element) {
  const { backgroundColor } = getComputedStyle(element);
  return isTransparent(backgroundColor) && element.parentElement ? ground(element.parentElement) : backgroundColor;
}

// Where the page is: at home, if that is known, else here. Nobody else finds a page on the viewer's own machine.
function address() {
  const home = document.querySelector("meta[name=lockstep-home]")?.content ?? globalThis.lockstepAddress.first();
  const { hostname, host, pathname } = new URL(home);
  if (/^((.*\.)?localhost|127\.[\d.]+|0\.0\.0\.0|\[::1?\])$/.test(hostname)) return "Lockstep";
  return (host + pathname).replace(/(index\.html)?$/, "").replace(/\/$/, "");
}

function wrapped(pen, text, width) {
  const lines = [""];
  for (const word of text.split(/\s+/)) {
    const longer = `${lines.at(-1)} ${word}`.trim();
    if (pen.measureText(longer).width <= width) lines[lines.length - 1] = longer;
    else lines.push(word);
  }
  return lines;
}

// Keeps the stage's room at its present size, until the returned animation is cancelled. The stage is laid out for its room,
// which grows and shrinks with the text around it: the drawing would jump. (The security policy forbids a style attribute.)
function holdRoom() {
  const room = document.querySelector(".room");
  const { width, height } = room.getBoundingClientRect();
  const size = { minWidth: `${width}px`, maxWidth: `${width}px`, minHeight: `${height}px`, maxHeight: `${height}px` };
  return room.animate({ ...size, boxSizing: "border-box" }, { fill: "forwards" });
}

// Returns the canvas for all pictures of a film, with the size of its letters and of its drawing. Encoders take one size only.
function frameFor(stage, long) {
  const { width: across, height: down } = stage.viewBox.baseVal;
  const letters = Math.round(long * LETTERS);
  const scale = (long - 2 * letters) / Math.max(across, down);
  const [width, height] = [across, down].map((side) => Math.round(side * scale));
  const canvas = document.createElement("canvas");
  // Video codecs want even numbers.
  const size = [width + 2 * letters, letters + height + letters * LINE_HEIGHT * (LINES + 0.5)];
  [canvas.width, canvas.height] = size.map((side) => 2 * Math.ceil(side / 2));
  return { canvas, letters, width, height };
}

// Draws what is on the stage, and what is said there below it. A stage of another shape is fitted in by its `viewBox`.
async function draw({ canvas, letters, width, height }, stage, said) {
  const bottom = letters + height;
  const image = new Image();
  image.src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(documentOf(stage, width, height))}`;
  await image.decode();
  const pen = canvas.getContext("2d", { willReadFrequently: true });
  pen.fillStyle = ground(stage);
  pen.fillRect(0, 0, canvas.width, canvas.height);
  pen.drawImage(image, letters, letters, width, height);

  const { color, fontFamily } = getComputedStyle(document.body);
  pen.fillStyle = color;
  pen.font = `600 ${letters}px ${fontFamily}`;
  const lines = wrapped(pen, said, width).slice(0, LINES - 1);
  lines.forEach((line, nth) => pen.fillText(line, letters, bottom + letters * LINE_HEIGHT * (nth + 1)));
  pen.font = `${Math.round(letters * 0.85)}px ${fontFamily}`;
  pen.textAlign = "right";
  pen.fillText(address(), canvas.width - letters, canvas.height - letters * 0.7);
  pen.textAlign = "left";
}

const gif = ({ width, height }, pictureMs) => {
  const encoder = new Encoder({ width, height });
  return {
    add: (canvas) => {
      const { data } = canvas.getContext("2d").getImageData(0, 0, width, height);
      return encoder.encode({ data, delay: pictureMs });
    },
    finish: () => encoder.flush("blob"),
    drop: () => {},
  };
};

const encoders = {
  gif,
  // Larger than all else here, so it comes for who wants a video.
  video: async (canvas, pictureMs) => (await import(new URL("./video.js", import.meta.url))).video(canvas, pictureMs),
};

// The film that is being taken.
let film;

function endFilm() {
  film?.hold.cancel();
  film = undefined;
}

function download(file, name) {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(file);
  link.download = name;
  link.click();
  // The browser reads it after this.
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
}

const orders = {
  async take(said, kind, pictureMs, nth) {
    if (nth === 0) {
      endFilm();
      film = { hold: holdRoom() };
    }
    const mine = film;
    // The page measures the room in the next frame, and then lays the stage out for it.
    if (nth === 0) await new Promise((laidOut) => requestAnimationFrame(() => setTimeout(laidOut)));
    const stage = document.querySelector(".stage");
    mine.frame ??= frameFor(stage, LONG_SIDE[kind]);
    await draw(mine.frame, stage, said);
    mine.encoder ??= await encoders[kind](mine.frame.canvas, pictureMs);
    await mine.encoder.add(mine.frame.canvas, nth);
    // Nobody waits for a picture of a film that was dropped meanwhile.
    if (film !== mine) await new Promise(() => {});
  },
  async finish(name) {
    const file = await film.encoder.finish();
    download(file, `${name}.${file.type.split("/")[1]}`);
    endFilm();
  },
  async still(subject, format, title) {
    const { still } = await import(new URL("./still.js", import.meta.url));
    download(await still(subject, format, title, { ground, wrapped }), `lockstep-${subject}.${format}`);
  },
  async drop() {
    film?.encoder?.drop();
    endFilm();
  },
};

globalThis.lockstepCamera = async (order, ...given) => {
  // The page draws what it has just been told as soon as its caller has come to an end.
  await new Promise((drawn) => setTimeout(drawn));
  try {
    await orders[order](...given);
  } catch (error) {
    endFilm();
    throw error;
  }
};
