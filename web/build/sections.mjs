// Reads and writes the framing of a WebAssembly file. After a header of eight bytes, each section is a byte for its kind, its
// length as a number of variable size (LEB128), and its content.

export const HEADER_BYTES = 8;
/** The kind of the sections that hold names and notes for other tools. */
export const CUSTOM = 0;
/** The kind of the section that holds the bodies of the functions. */
export const CODE = 10;

/**
 * Reads the number at `start`. Returns it, and the position after it.
 * @param {Buffer} bytes
 * @param {number} start
 * @returns {[number, number]}
 */
export const readNumber = (bytes, start) => {
  let [number, at] = [0, start];
  for (let shift = 0; shift === 0 || bytes[at - 1] & 0x80; shift += 7) number |= (bytes[at++] & 0x7f) << shift;
  return [number, at];
};

/**
 * Encodes a number.
 * @param {number} number
 * @returns {Buffer}
 */
export const encodeNumber = (number) =>
  number < 0x80 ? Buffer.of(number) : Buffer.concat([Buffer.of((number & 0x7f) | 0x80), encodeNumber(number >> 7)]);

/**
 * Puts the length of `content` before it.
 * @param {Buffer} content
 * @returns {Buffer}
 */
export const withLength = (content) => Buffer.concat([encodeNumber(content.length), content]);

/**
 * Lists the sections of a file.
 * @param {Buffer} bytes
 * @returns {{kind: number, content: Buffer, whole: Buffer}[]}
 */
export const sections = (bytes) => {
  const all = [];
  for (let start = HEADER_BYTES, end; start < bytes.length; start = end) {
    const [length, at] = readNumber(bytes, start + 1);
    end = at + length;
    all.push({ kind: bytes[start], content: bytes.subarray(at, end), whole: bytes.subarray(start, end) });
  }
  return all;
};
