// A user's Go program, under the browser's own WebAssembly. web/src/browser/go.rs is its only caller.
// The page compiles the metered module once, and shares it with its web workers.

// After a failed request the page loads engine.js from another address. A static import would then run it again, and lose the engine.
if (!("LockstepMetered" in globalThis)) await import("./engine.js");
/** @type {typeof import("./engine.js").Metered} */
const Metered = Reflect.get(globalThis, "LockstepMetered");

/** @typedef {{ hash: string, module: WebAssembly.Module }} Program */
/** @typedef {(call: number, ...values: number[]) => number} Answer Takes `Call::ARGUMENTS`. A negative result ends the program. */

/** @type {Program | undefined} */
let loaded;
/** @type {WeakMap<Worker, Program>} */
const shared = new WeakMap();

/**
 * Converts an argument of an import. One of 64 bits, or a missing one, is 0.
 * @param {unknown} value
 */
const narrow = (value) => (typeof value === "number" ? value : 0);

/** An instance of a program. All its imports lead to the sandbox's own WASI. */
class LockstepGo extends Metered {
  // V8 undercounts a grown memory, and would let dead instances pile up to hundreds of megabytes. It counts this buffer, which is
  // never touched and so occupies nothing.
  ballast = new ArrayBuffer(64 << 20);
  #step;
  /** @type {Answer} */
  #answer = () => -1;

  /**
   * Compiles a program, which replaces the one before.
   * @param {string} hash
   * @param {Uint8Array<ArrayBuffer>} metered
   */
  static async load(hash, metered) {
    const module = await WebAssembly.compile(metered);
    // Some browsers refuse to instantiate a large module at once, which a run would find out too late.
    new LockstepGo(module, "");
    loaded = { hash, module };
  }

  /** @param {string} hash */
  static find(hash) {
    return loaded?.hash === hash ? loaded.module : undefined;
  }

  /**
   * Sends the program to a web worker that lacks it.
   * @param {Worker} worker
   */
  static share(worker) {
    if (!loaded || shared.get(worker) === loaded) return;
    worker.postMessage(loaded);
    shared.set(worker, loaded);
  }

  /**
   * @param {WebAssembly.Module} module
   * @param {string} calls the names of the imports that `answer` numbers, with spaces between them
   */
  constructor(module, calls) {
    const names = calls.split(" ");
    /** @type {(call: number) => (...values: unknown[]) => number} */
    const answering = (call) => (a, b, c, d, e, _f, _g, _h, i) => {
      const result = this.#answer(call, narrow(a), narrow(b), narrow(c), narrow(d), narrow(e), narrow(i));
      if (result < 0) throw new WebAssembly.RuntimeError("The program ends.");
      return result;
    };
    const imports = WebAssembly.Module.imports(module).map(({ name }) => [name, answering(names.indexOf(name))]);
    const { exports } = new WebAssembly.Instance(module, { wasi_snapshot_preview1: Object.fromEntries(imports) });
    super(exports);
    this.#step = /** @type {() => void} */ (exports.lockstep_step);
  }

  /**
   * Runs one event. Returns `false` if it traps.
   * @param {Answer} answer
   */
  step(answer) {
    this.#answer = answer;
    try {
      this.#step();
      return true;
    } catch (error) {
      // Any other error is a limit of this browser, and must not become a verdict.
      if (error instanceof WebAssembly.RuntimeError) return false;
      throw error;
    }
  }
}

Object.assign(globalThis, { LockstepGo });

// Only a web worker listens, since any site can post to a window.
if (!("document" in globalThis)) {
  addEventListener("message", (event) => {
    if (Array.isArray(event.data)) return;
    loaded = event.data;
    event.stopImmediatePropagation();
  });
}
