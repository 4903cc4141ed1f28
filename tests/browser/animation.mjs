// Makes an animated WebP of screenshots. A browser encodes the frames, and this module joins them:
// https://developers.google.com/speed/webp/docs/riff_container

// Runs in the browser. Encodes each PNG as a WebP in which the blocks that are as in the one before are transparent.
async function encodeChanges({ pictures, quality }) {
  const BLOCK = 16;
  const frames = [];
  let before = null;
  for (const picture of pictures) {
    const image = await globalThis.createImageBitmap(new Blob([Uint8Array.from(atob(picture), (byte) => byte.charCodeAt(0))]));
    const { width, height } = image;
    const canvas = Object.assign(document.createElement("canvas"), { width, height });
    const pen = canvas.getContext("2d", { willReadFrequently: true });
    pen.drawImage(image, 0, 0);
    const pixels = new Uint32Array(pen.getImageData(0, 0, width, height).data.buffer);
    const blockOf = (x, y) => Math.floor(y / BLOCK) * width + Math.floor(x / BLOCK);
    const changed = new Set();
    pixels.forEach((pixel, at) => pixel === before?.[at] || changed.add(blockOf(at % width, Math.floor(at / width))));
    for (let y = 0; y < height; y += BLOCK) {
      for (let x = 0; x < width; x += BLOCK) if (!changed.has(blockOf(x, y))) pen.clearRect(x, y, BLOCK, BLOCK);
    }
    frames.push({ width, height, data: canvas.toDataURL("image/webp", quality / 100).split(",")[1] });
    before = pixels;
  }
  return frames;
}

function littleEndian(length, ...numbers) {
  const bytes = Buffer.alloc(length * numbers.length);
  numbers.forEach((number, nth) => bytes.writeUIntLE(number, nth * length, length));
  return bytes;
}

function chunk(name, ...parts) {
  const data = Buffer.concat(parts);
  return Buffer.concat([Buffer.from(name), littleEndian(4, data.length), data, Buffer.alloc(data.length % 2)]);
}

// Returns the chunks of a still WebP that hold its pixels.
function pixelChunks(file) {
  const chunks = [];
  for (let at = 12; at < file.length; ) {
    const [name, length] = [file.toString("latin1", at, at + 4), file.readUInt32LE(at + 4)];
    if (["ALPH", "VP8 ", "VP8L"].includes(name)) chunks.push(chunk(name, file.subarray(at + 8, at + 8 + length)));
    at += 8 + length + (length % 2);
  }
  return chunks;
}

// Returns a WebP that shows `frames` in a loop. Each is `{ png, duration_ms }`, and all have one size.
export async function animate(page, frames, quality) {
  const encoded = await page.evaluate(encodeChanges, { pictures: frames.map(({ png }) => png), quality });
  const size = [encoded[0].width - 1, encoded[0].height - 1];
  const HAS_ALPHA_AND_ANIMATION = 0x12;
  // Each frame stands at the origin, and is blended over the one before.
  const frame = ({ data }, nth) =>
    chunk("ANMF", littleEndian(3, 0, 0, ...size, frames[nth].duration_ms), Buffer.alloc(1), ...pixelChunks(Buffer.from(data, "base64")));
  const head = [chunk("VP8X", littleEndian(4, HAS_ALPHA_AND_ANIMATION), littleEndian(3, ...size)), chunk("ANIM", Buffer.alloc(6))];
  return chunk("RIFF", Buffer.from("WEBP"), ...head, ...encoded.map(frame));
}
