// The JavaScript engine for users' code, under the browser's own WebAssembly. web/src/browser/engine.rs is its only caller.
// engine.wasm is the metered file that `cargo xtask engine` writes.

const FILE = new URL("./engine.wasm", import.meta.url);

let compiled;

/** Compiles the engine at once. Only a web worker may wait for a file like this. */
function compileNow() {
  const request = new XMLHttpRequest();
  request.open("GET", FILE, false);
  request.responseType = "arraybuffer";
  request.send();
  if (request.status !== 200) throw new Error(`The host answers ${FILE} with status ${request.status}.`);
  return new WebAssembly.Module(request.response);
}

/** The memory and the counters of an instance of a metered module. */
export class Metered {
  #exports;
  #view = new Uint8Array();

  /** @param {WebAssembly.Exports} exports */
  constructor(exports) {
    this.#exports = exports;
  }

  // Growth detaches the old view, which then has no length.
  get #bytes() {
    if (this.#view.length === 0) this.#view = new Uint8Array(this.#exports.memory.buffer);
    return this.#view;
  }

  counter(isDepth) {
    return (isDepth ? this.#exports.depth : this.#exports.fuel).value;
  }

  setCounters(fuel, depth) {
    this.#exports.fuel.value = fuel;
    this.#exports.depth.value = depth;
  }

  /** Grows the memory to at least `sizeBytes`, and returns its size. */
  reserve(sizeBytes) {
    if (sizeBytes > this.#bytes.length) this.#exports.memory.grow((sizeBytes - this.#bytes.length) >> 16);
    return this.#bytes.length;
  }

  read(address, into) {
    const fits = address + into.length <= this.#bytes.length;
    if (fits) into.set(this.#bytes.subarray(address, address + into.length));
    return fits;
  }

  write(address, bytes) {
    const fits = address + bytes.length <= this.#bytes.length;
    if (fits) this.#bytes.set(bytes, address);
    return fits;
  }
}

// go.js builds on this class.
globalThis.LockstepMetered = Metered;

/** An instance of the engine. Its imports do nothing, so the code inside reaches nothing. */
globalThis.LockstepEngine = class extends Metered {
  #functions;
  #rejections = [];

  /** Fetches and compiles the engine without blocking. A page must wait for this before it creates an instance. */
  static async load() {
    if (compiled) return;
    const response = await fetch(FILE);
    if (!response.ok) throw new Error(`The host answers ${FILE} with status ${response.status}.`);
    compiled = await WebAssembly.compile(await response.arrayBuffer());
  }

  /**
   * @param {string} functions the names of the exports that `call` numbers, with spaces between them
   * @param {string} recorded the import whose arguments `takeRejection` returns
   */
  constructor(functions, recorded) {
    compiled ??= compileNow();
    const record = (...values) => {
      this.#rejections.push(...values);
      return 0;
    };
    const imports = {};
    for (const { module, name } of WebAssembly.Module.imports(compiled)) {
      (imports[module] ??= {})[name] = name === recorded ? record : () => 0;
    }
    const { exports } = new WebAssembly.Instance(compiled, imports);
    super(exports);
    this.#functions = functions.split(" ").map((name) => exports[name]);
  }

  /** Calls an export. Returns `undefined` if it traps. */
  call(index, a, b, c, d) {
    try {
      return this.#functions[index](a, b, c, d) ?? 0;
    } catch (error) {
      // Any other error is a limit of this browser, and must not become a verdict.
      if (!(error instanceof WebAssembly.RuntimeError)) throw error;
    }
  }

  /** Removes and returns the oldest recorded argument, if there is one. */
  takeRejection() {
    return this.#rejections.shift();
  }
};
