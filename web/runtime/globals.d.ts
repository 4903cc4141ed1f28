// The global variables through which the page's scripts and its program call each other.

/** The part of language.js that typed scripts use. */
declare var lockstepTexts: {
  ready: Promise<unknown>;
  translated(english: string): string;
};

/** The interface of stopped.js. */
declare var lockstepStopped: {
  /** Records what a reload would lose: see web/src/browser/stopped.rs. */
  setLosses(names: string, backup: object | undefined): void;
  /** Tells whether the page holds work or files that are not stored. */
  holdsWork(): boolean;
};
