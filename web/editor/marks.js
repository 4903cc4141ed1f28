// Marks the lines of the editor that the run is about. The element's attributes name them, counted from 1:
//   handler, badge     the line on which the handler of the current event begins, and the text beside it
//   sent               the lines that sent messages in that event, with spaces between them
//   sender             the line that sent the selected message
//   error, error-text  the line of an error, and its text
//   follows            present if the editor may scroll to the handler
import { ensureSyntaxTree } from "@codemirror/language";
import { EditorSelection, StateEffect, StateField } from "@codemirror/state";
import { Decoration, EditorView, WidgetType } from "@codemirror/view";

export const MARK_ATTRIBUTES = ["handler", "badge", "sent", "sender", "error", "error-text", "follows"];

const FUNCTIONS = ["ArrowFunction", "FunctionDeclaration", "FunctionExpression", "MethodDeclaration"];
/** The longest wait for the parser. Without its tree, only a handler's first line is marked. */
const PARSE_MS = 50;
/** The room around the lines that are scrolled into view. */
const MARGIN_PX = 30;

/** A text that stands in the code, and is no part of it. */
class Remark extends WidgetType {
  constructor(className, text) {
    super();
    Object.assign(this, { className, text });
  }

  eq({ className, text }) {
    return className === this.className && text === this.text;
  }

  toDOM() {
    return Object.assign(document.createElement("div"), { className: this.className, textContent: this.text });
  }
}

const replace = StateEffect.define();

/** The extension that holds the marks. An edit removes them. */
export const marks = StateField.define({
  create: () => Decoration.none,
  update: (old, { docChanged, effects }) => effects.find((it) => it.is(replace))?.value ?? (docChanged ? Decoration.none : old),
  provide: (field) => EditorView.decorations.from(field),
});

/** Returns the last line of the longest function that begins on `line`. */
function lastLine(state, line) {
  let end = line.to;
  const enter = ({ name, from, to }) => {
    if (FUNCTIONS.includes(name) && from >= line.from) end = Math.max(end, to);
  };
  ensureSyntaxTree(state, state.doc.length, PARSE_MS)?.iterate({ from: line.from, to: line.to, enter });
  return state.doc.lineAt(end);
}

/** Draws the marks that `element` names, and scrolls to the most important of those that have `changed`. */
export function showMarks(view, element, changed) {
  const { state } = view;
  const linesOf = (name) => {
    const numbers = (element.getAttribute(name) ?? "").split(" ").map(Number);
    return numbers.filter((number) => number >= 1).map((number) => state.doc.line(Math.min(number, state.doc.lines)));
  };
  const [[handler], sent, [selected], [error]] = ["handler", "sent", "sender", "error"].map(linesOf);
  const ranges = [];
  const mark = (line, name) => ranges.push(Decoration.line({ class: name }).range(line.from));
  const remark = (line, name, block) => {
    const widget = new Remark(name, element.getAttribute(name) ?? "");
    ranges.push(Decoration.widget({ widget, block, side: 1 }).range(line.to));
  };
  if (handler) {
    const last = lastLine(state, handler).number;
    for (let number = handler.number; number <= last; number++) mark(state.doc.line(number), "ran");
    remark(handler, "badge", false);
  }
  sent.forEach((line) => mark(line, "sent"));
  if (selected) mark(selected, "selected");
  if (error) {
    mark(error, "error");
    remark(error, "error-text", true);
  }
  const effects = [replace.of(Decoration.set(ranges, true))];
  const hasMoved = ["handler", "follows"].some((name) => changed.has(name));
  const followed = element.hasAttribute("follows") && (hasMoved || changed.has("error")) && (error ?? handler);
  const target = (changed.has("sender") && selected) || followed;
  if (target) {
    const end = target === handler ? lastLine(state, handler) : target;
    effects.push(EditorView.scrollIntoView(EditorSelection.range(end.from, target.from), { yMargin: MARGIN_PX }));
  }
  view.dispatch({ effects });
}
