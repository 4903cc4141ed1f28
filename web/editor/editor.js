// Defines <code-editor>, the CodeMirror editor of web/src/screens/code_editor. The page loads this script on first use.
//
// The element begins with its own text content, which is also what a reader sees until this script has loaded. After each edit it
// fires `change`, and `value` has the text. Its attributes are:
//   label   the accessible name
//   api     a line for each name to complete: the name, its signature and its meaning, with tabs between them
//   those that marks.js and moments.js read
//
// It lives in a shadow root. There CodeMirror adopts its style sheet, which the page's security policy would refuse as an element.
import { autocompletion, closeBrackets, closeBracketsKeymap, ifNotIn, completeFromList } from "@codemirror/autocomplete";
import { defaultKeymap, history, historyKeymap, indentWithTab } from "@codemirror/commands";
import { javascriptLanguage, localCompletionSource } from "@codemirror/lang-javascript";
import { bracketMatching, indentOnInput } from "@codemirror/language";
import { Compartment } from "@codemirror/state";
import { Decoration, EditorView, drawSelection, highlightSpecialChars, keymap, lineNumbers } from "@codemirror/view";
import { looks } from "./looks.js";
import { MARK_ATTRIBUTES, marks, showMarks } from "./marks.js";
import { MOMENT_ATTRIBUTES, moments, showMoments } from "./moments.js";

/** The nodes of the syntax tree in which no name of the API is offered. */
const NOT_COMPLETED = ["String", "TemplateString", "LineComment", "BlockComment", "PropertyName", "VariableDefinition", ".", "?."];

/** Marks each line as English, the language of JavaScript and of the starters' comments. The editor's name has the page's language. */
const englishLines = EditorView.decorations.compute(["doc"], ({ doc }) => {
  const english = Decoration.line({ attributes: { lang: "en" } });
  return Decoration.set(Array.from({ length: doc.lines }, (_, index) => english.range(doc.line(index + 1).from)));
});

/** Returns the extensions that depend on the page's language. */
function texts(element) {
  const rows = (element.getAttribute("api") ?? "").split("\n").map((row) => row.split("\t"));
  const options = rows.map(([label, signature, info]) => ({ label, detail: signature?.slice(label.length), info, boost: 1 }));
  return [
    EditorView.contentAttributes.of({ "aria-label": element.getAttribute("label") ?? "", tabindex: "0" }),
    autocompletion({ icons: false, override: [ifNotIn(NOT_COMPLETED, completeFromList(options)), localCompletionSource] }),
  ];
}

/**
 * Types over a selection. Left to itself, Chrome would keep the selection's colours in an inline style, which the page's security
 * policy reports as a violation.
 */
function typeOver({ inputType, data }, view) {
  const { from, to } = view.state.selection.main;
  if (inputType !== "insertText" || !data || from === to) return false;
  const insert = () => view.state.update(view.state.replaceSelection(data), { userEvent: "input.type", scrollIntoView: true });
  // A bracket or a quote encloses the selection instead.
  const isHandled = view.state.facet(EditorView.inputHandler).some((handler) => handler(view, from, to, data, insert));
  if (!isHandled) view.dispatch(insert());
  return true;
}

class CodeEditor extends HTMLElement {
  static observedAttributes = ["label", "api", ...MARK_ATTRIBUTES, ...MOMENT_ATTRIBUTES];

  #view;
  #texts = new Compartment();
  /** The attributes that have changed since the editor was last updated. */
  #changed = new Set();

  constructor() {
    super();
    // Keys that are typed here are not the page's shortcuts.
    this.addEventListener("keydown", (event) => event.stopPropagation());
  }

  get value() {
    return this.#view?.state.doc.toString() ?? this.textContent;
  }

  connectedCallback() {
    this.attributeChangedCallback("label");
  }

  disconnectedCallback() {
    // An element that is only moved is connected again at once.
    queueMicrotask(() => this.isConnected || this.#view?.destroy());
  }

  attributeChangedCallback(name) {
    // The page sets the attributes and the content one by one.
    if (this.#changed.size === 0) queueMicrotask(() => this.#update());
    this.#changed.add(name);
  }

  #update() {
    const changed = this.#changed;
    this.#changed = new Set();
    if (!this.isConnected) return;
    this.#view ??= this.#create();
    if (changed.has("label") || changed.has("api")) this.#view.dispatch({ effects: this.#texts.reconfigure(texts(this)) });
    showMoments(this.#view, this);
    showMarks(this.#view, this, changed);
  }

  #create() {
    const root = this.attachShadow({ mode: "open" });
    const extensions = [
      moments(this),
      lineNumbers(),
      highlightSpecialChars(),
      history(),
      drawSelection(),
      indentOnInput(),
      bracketMatching(),
      closeBrackets(),
      javascriptLanguage,
      EditorView.lineWrapping,
      englishLines,
      // After Escape, CodeMirror leaves the next Tab to the browser.
      keymap.of([...closeBracketsKeymap, ...defaultKeymap, ...historyKeymap, indentWithTab]),
      this.#texts.of([]),
      looks,
      marks,
      // The page opens a dropped file.
      EditorView.domEventHandlers({ drop: (event) => event.dataTransfer.files.length > 0, beforeinput: typeOver }),
      EditorView.updateListener.of(({ docChanged }) => docChanged && this.dispatchEvent(new Event("change", { bubbles: true }))),
    ];
    return new EditorView({ doc: this.textContent, extensions, root, parent: root });
  }
}

customElements.define("code-editor", CodeEditor);
