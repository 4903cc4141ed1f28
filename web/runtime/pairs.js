// Shortens the stream of opcodes (web/runtime/streams.js) by byte pair encoding: the rarest bytes become symbols for the most frequent pairs.
// gzip codes single bytes without their context and looks back only 32 KB, so it compresses the shorter stream better.
//
// The result holds the original length (four bytes, little endian), the escape byte, each symbol with the two bytes that it
// stands for, and then the data. Where the original has a symbol or the escape byte, the escape byte precedes it.

// More symbols save little, because ever more bytes need an escape.
const SYMBOL_COUNT = 96;
const [ESCAPE_AT, SYMBOLS_AT] = [4, 5];
const DATA_AT = SYMBOLS_AT + 3 * SYMBOL_COUNT;
// Added to a byte that needs an escape, to tell it from the symbol.
const LITERAL = 256;

// Returns the most frequent pair of neighbours in `values`, other than literals, or null if there is none.
const mostFrequentPair = (values) => {
  const counts = new Uint32Array(256 * 256);
  for (let at = 1; at < values.length; at++) {
    if (values[at - 1] < LITERAL && values[at] < LITERAL) counts[values[at - 1] * 256 + values[at]]++;
  }
  const pair = counts.indexOf(counts.reduce((most, count) => Math.max(most, count)));
  return counts[pair] > 0 ? [pair >> 8, pair & 0xff] : null;
};

/**
 * Encodes bytes.
 * @param {number[]} bytes
 * @returns {number[]}
 */
export const toPairs = (bytes) => {
  const counts = new Uint32Array(256);
  for (const byte of bytes) counts[byte]++;
  const reserved = [...counts.keys()].sort((a, b) => counts[a] - counts[b]).slice(0, 1 + SYMBOL_COUNT);
  const [escape, ...symbols] = reserved;
  const header = [...[0, 8, 16, 24].map((shift) => (bytes.length >> shift) & 0xff), escape];
  let values = bytes.map((byte) => (reserved.includes(byte) ? LITERAL + byte : byte));
  for (const symbol of symbols) {
    const [first, second] = mostFrequentPair(values) ?? [escape, escape];
    header.push(symbol, first, second);
    const shorter = [];
    for (let at = 0; at < values.length; at++) {
      const isPair = values[at] === first && values[at + 1] === second;
      shorter.push(isPair ? symbol : values[at]);
      if (isPair) at++;
    }
    values = shorter;
  }
  return header.concat(values.flatMap((value) => (value < LITERAL ? value : [escape, value - LITERAL])));
};

/**
 * Restores the bytes that `toPairs` was given.
 * @param {Uint8Array} encoded
 * @returns {Uint8Array}
 */
export const fromPairs = (encoded) => {
  const meanings = Array.from({ length: 256 }, (_, byte) => [byte]);
  for (let at = SYMBOLS_AT; at < DATA_AT; at += 3) {
    meanings[encoded[at]] = meanings[encoded[at + 1]].concat(meanings[encoded[at + 2]]);
  }
  const bytes = new Uint8Array(new DataView(encoded.buffer, encoded.byteOffset).getUint32(0, true));
  for (let at = DATA_AT, end = 0; at < encoded.length; at++) {
    if (encoded[at] === encoded[ESCAPE_AT]) bytes[end++] = encoded[++at];
    else for (let meaning = meanings[encoded[at]], n = 0; n < meaning.length; n++) bytes[end++] = meaning[n];
  }
  return bytes;
};
