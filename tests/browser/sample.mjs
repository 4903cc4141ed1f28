// Samples of what `cargo xtask test --all` tries in full.

/** Whether the long samples are asked for. */
export const IS_ALL = Boolean(process.env.LOCKSTEP_ALL);

/** The options of a slow test whose feature has another test that always runs. */
export const ONLY_ALL = { skip: !IS_ALL && "runs under --all" };

/**
 * Selects the variants of a test that differ only in window, theme or language.
 * @template T
 * @param {T[]} usual the variants that always run
 * @param {T[]} others the variants that `--all` adds
 * @returns {T[]}
 */
export const variants = (usual, others) => (IS_ALL ? [...usual, ...others] : usual);

/**
 * Selects the first of these stories and every `stride`th after it, or all of them under `--all`.
 * @template T
 * @param {T[]} stories
 * @param {number} [stride]
 * @returns {T[]}
 */
export const sampleOf = (stories, stride = 12) => stories.filter((_, index) => IS_ALL || index % stride === 0);
