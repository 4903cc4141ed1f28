// The oldest supported browsers, from `browserslist` in package.json.
import browserslist from "browserslist";

/** Pairs of a name and a version, such as `["safari", "16.4"]`. */
export const BROWSERS = browserslist(undefined, { path: import.meta.dirname }).map((browser) => browser.split(" "));
