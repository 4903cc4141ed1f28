// The global variables that the harness uses in the page.

/** The program's JavaScript API: web/src/browser/api.rs. */
declare var lockstep:
  | {
      open(text: string): void;
      seek(seconds: number): void;
      state(): { origin: string; seed: string; time_us: number };
    }
  | undefined;

/** The program's signals for tests: web/src/browser/probe.rs. */
declare var lockstepProbe:
  | {
      drawn(): Promise<{ changes: number; is_pending: boolean }>;
      restart(): void;
      /** The count of changes at the last frame that waiting.mjs has waited for. */
      measured?: number;
    }
  | undefined;

/** The number of messages from web workers: see `countWorkerMessages` in waiting.mjs. */
declare var workerMessages: number;
