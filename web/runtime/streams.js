// Rearranges the first chunk, the viewer and the laboratory so that they compress better, and restores them in the browser.
//
// WebAssembly code alternates between opcodes and their operands. With each kind of operand in a stream of its own, gzip and
// Brotli find longer repeats and better codes. The rearranged file holds the length of each
// stream (four bytes, little endian), then the streams. The opcodes are shortened further (web/runtime/pairs.js).
//
// The code is not parsed, which keeps restoring fast. A byte that only looks like an opcode, as in a function's header, sends
// the next bytes to the wrong stream. That costs a little compression, and they are restored all the same.
//
// web/build/split.mjs calls `toStreams`, and appends both files to the program's script. That and web/runtime/parts.js call
// `readProgram`.
import { fromPairs, toPairs } from "./pairs.js";

const [OPCODES, LOCALS, CALLS, INTEGERS, OFFSETS, LABELS, WIDE_INTEGERS, BEFORE_CODE, AFTER_CODE] = [0, 1, 2, 3, 4, 5, 6, 7, 8];
const STREAM_COUNT = 9;
const LENGTH_BYTES = 4;
// An operand is a number of variable size (LEB128), in which this bit marks each byte but the last.
const CONTINUES = 0x80;

// The stream of each opcode's operand. Any other operand stays among the opcodes.
const OPERAND_STREAMS = new Uint8Array(256)
  .fill(LABELS, 0x0c, 0x0f) // br, br_if, br_table
  .fill(CALLS, 0x10, 0x11) // call
  .fill(LOCALS, 0x20, 0x23) // local.get, local.set, local.tee
  .fill(OFFSETS, 0x28, 0x3f) // loads and stores
  .fill(INTEGERS, 0x41, 0x42) // i32.const
  .fill(WIDE_INTEGERS, 0x42, 0x43); // i64.const

/**
 * Rearranges a WebAssembly module, whose code lies between `codeStart` and `codeEnd`, into streams.
 * @param {Uint8Array} module
 * @param {number} codeStart
 * @param {number} codeEnd
 * @returns {Uint8Array}
 */
export const toStreams = (module, codeStart, codeEnd) => {
  const streams = Array.from({ length: STREAM_COUNT }, () => []);
  let at = 0;
  const take = (stream) => {
    streams[stream].push(module[at]);
    return module[at++];
  };
  while (at < codeStart) take(BEFORE_CODE);
  while (at < codeEnd) {
    const stream = OPERAND_STREAMS[take(OPCODES)];
    // The alignment of a load or store nearly follows from its opcode.
    if (stream === OFFSETS) take(OPCODES);
    if (stream !== OPCODES) while (take(stream) & CONTINUES);
  }
  while (at < module.length) take(AFTER_CODE);
  streams[OPCODES] = toPairs(streams[OPCODES]);
  const content = streams.flat();
  const file = new Uint8Array(STREAM_COUNT * LENGTH_BYTES + content.length);
  streams.forEach(({ length }, stream) => new DataView(file.buffer).setUint32(stream * LENGTH_BYTES, length, true));
  file.set(content, STREAM_COUNT * LENGTH_BYTES);
  return file;
};

// Writes the code into `module` from position `at` on. Advances `positions`, which says where each stream is in `file`.
const restoreCode = (opcodes, file, positions, module, at) => {
  for (let next = 0; next < opcodes.length; ) {
    const stream = OPERAND_STREAMS[(module[at++] = opcodes[next++])];
    if (stream === OFFSETS) module[at++] = opcodes[next++];
    if (stream !== OPCODES) while ((module[at++] = file[positions[stream]++]) & CONTINUES);
  }
};

/**
 * Restores the module that `toStreams` was given. Throws if the file is cut short or of another kind.
 * @param {ArrayBuffer} buffer
 * @returns {Uint8Array}
 */
export const fromStreams = (buffer) => {
  const [file, starts] = [new Uint8Array(buffer), new Int32Array(STREAM_COUNT)];
  let end = STREAM_COUNT * LENGTH_BYTES;
  for (let stream = 0; stream < STREAM_COUNT && end <= file.length; stream++) {
    starts[stream] = end;
    end += new DataView(buffer).getUint32(stream * LENGTH_BYTES, true);
  }
  if (end !== file.length) throw new Error("The program is damaged.");
  const opcodes = fromPairs(file.subarray(starts[OPCODES], starts[LOCALS]));
  const module = new Uint8Array(opcodes.length + end - starts[LOCALS]);
  const [before, after] = [file.subarray(starts[BEFORE_CODE], starts[AFTER_CODE]), file.subarray(starts[AFTER_CODE])];
  module.set(before);
  restoreCode(opcodes, file, starts, module, before.length);
  module.set(after, module.length - after.length);
  return module;
};

/**
 * Reads a rearranged module from the host's response.
 * @param {Response} response
 * @returns {Promise<Uint8Array>}
 */
export const readProgram = async (response) => {
  if (!response.ok) throw new Error(`${response.url}: status ${response.status}`);
  return fromStreams(await response.arrayBuffer());
};
