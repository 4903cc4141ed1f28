// ESLint rules that refuse what a supported browser lacks, by MDN's compatibility data. Each rule's options are the names to allow.
// They go by names: a method is refused only if every interface that has it is too new, and a partial implementation counts as support.
import { createRequire } from "node:module";
import { BROWSERS } from "../web/build/browsers.mjs";

/** @import { CompatData, Identifier, BrowserName } from "@mdn/browser-compat-data" */
/** @type {CompatData} */
const { api, css, javascript, webassembly } = createRequire(import.meta.url)("@mdn/browser-compat-data");
const GLOBALS = /** @type {Record<string, Identifier>} */ (Object.assign({ WebAssembly: webassembly.api }, api, javascript.builtins));

/** Lists the supported browsers that lack a feature. @param {Identifier} feature */
function lacking(feature) {
  return BROWSERS.filter(([name, version]) => {
    const support = feature.__compat?.support[/** @type {BrowserName} */ (name === "ios_saf" ? "safari_ios" : name)];
    /** @param {unknown} release */
    const isReached = (release) => parseFloat(String(release).replace("≤", "")) <= Number(version);
    const plain = [support ?? []].flat().filter((it) => !it.flags && !it.prefix && !it.alternative_name);
    return support && !plain.some((it) => isReached(it.version_added) && !isReached(it.version_removed));
  });
}

/** Lists the features of this name in any of `owners`. @param {Identifier[]} owners @param {string} name */
const within = (owners, name) => owners.filter((owner) => owner && Object.hasOwn(owner, name)).map((owner) => owner[name]);

/** Lists a feature and all below it. @param {Identifier} feature @returns {Identifier[]} */
const subtree = (feature) => [feature, ...Object.keys(feature).filter((key) => key !== "__compat").flatMap((key) => subtree(feature[key]))];

/**
 * Makes a rule from its visitors. They call `check` with a node, its name, and the features that the name can mean.
 * @param {(check: (node: any, name: string, meanings: Identifier[]) => void, source: any) => Record<string, (node: any) => void>} visitors
 * @returns {import("eslint").Rule.RuleModule}
 */
const rule = (visitors) => ({
  meta: { schema: { type: "array", items: { type: "string" } } },
  create: (context) =>
    visitors((node, name, meanings) => {
      const gaps = meanings.map(lacking);
      // Allowing a property allows its keywords too.
      const isAllowed = context.options.some((allowed) => name === allowed || name.startsWith(`${allowed}: `));
      if (isAllowed || gaps.length === 0 || gaps.some((gap) => gap.length === 0)) return;
      context.report({ loc: node.loc, message: `${name} is missing in ${gaps[0].map((it) => it.join(" ")).join(", ")}` });
    }, context.sourceCode),
});

const scripts = rule((check, source) => ({
  Identifier(node) {
    if (source.isGlobalReference(node)) check(node, node.name, within([GLOBALS, api.Window], node.name));
  },
  "MemberExpression[computed=false][property.type=Identifier]"(node) {
    const [owner, name] = [node.object.name, node.property.name];
    if (owner && source.isGlobalReference(node.object)) {
      const isWindow = ["window", "self", "globalThis"].includes(owner);
      const owners = isWindow ? [GLOBALS, api.Window] : [GLOBALS[owner[0].toUpperCase() + owner.slice(1)]];
      check(node, `${owner}.${name}`, [...within(owners, name), ...within(owners, `${name}_static`)]);
    } else if (node.parent.callee === node) {
      check(node, `.${name}()`, within(Object.values(GLOBALS), name));
    }
  },
}));

const TYPES = subtree(css.types);
const styles = rule((check, source) => ({
  Atrule: (node) => check(node, `@${node.name}`, within([css["at-rules"]], node.name)),
  Feature: (node) => check(node, `(${node.name})`, within([css["at-rules"].media], node.name)),
  "PseudoClassSelector, PseudoElementSelector": (node) => check(node, `:${node.name}`, within([css.selectors], node.name)),
  "Rule Rule": (node) => check(node, "nesting", [css.selectors.nesting]),
  Declaration(node) {
    check(node, node.property, within([css.properties], node.property));
    // The value is read as text, because the parser leaves that of a custom property raw.
    const value = source.getText(node.value).replace(/"[^"]*"|'[^']*'|\/\*.*?\*\//gs, "");
    for (const [, unit, word, call] of value.matchAll(/\d([a-z]+)|([a-z-][\w-]*)(\()?/g)) {
      if (unit) check(node, unit, within([css.types.length], unit));
      else if (call) check(node, `${word}()`, within([...TYPES, css.properties[node.property]], word));
      else check(node, `${node.property}: ${word}`, within([css.properties[node.property]], word));
    }
  },
}));

export default { rules: { scripts, styles } };
