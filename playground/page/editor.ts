// The editor for the declaration, and the read-only one for Rust.

import { defaultKeymap, history, historyKeymap, isolateHistory } from "@codemirror/commands";
import { bracketMatching, indentOnInput, indentUnit, StreamLanguage, syntaxHighlighting } from "@codemirror/language";
import { rust } from "@codemirror/legacy-modes/mode/rust";
import { type Diagnostic, lintGutter, lintKeymap, setDiagnostics } from "@codemirror/lint";
import { Compartment, EditorState, type Line, Transaction } from "@codemirror/state";
import { Decoration, EditorView, highlightSpecialChars, keymap, lineNumbers } from "@codemirror/view";
import { classHighlighter } from "@lezer/highlight";
import { selvedge } from "./highlighting";
import type { DeclarationError, Description } from "./protocol";

export class Editor {
  readonly #view: EditorView;
  readonly #markedLine = new Compartment();

  constructor(parent: HTMLElement, onChange: () => void) {
    // Tab is not bound, so that it leaves the editor.
    const extensions = [
      lineNumbers(),
      lintGutter(),
      history(),
      bracketMatching(),
      highlightSpecialChars(),
      indentUnit.of("    "),
      indentOnInput(),
      keymap.of([...defaultKeymap, ...historyKeymap, ...lintKeymap]),
      selvedge,
      EditorView.lineWrapping,
      syntaxHighlighting(classHighlighter),
      this.#markedLine.of([]),
      EditorView.contentAttributes.of({ "aria-label": "Declaration" }),
      EditorView.updateListener.of((update) => update.docChanged && onChange()),
    ];
    this.#view = new EditorView({ parent, extensions });
  }

  get text(): string {
    return this.#view.state.doc.toString();
  }

  /** Replaces the text in a step that can be undone, unless the editor was empty. */
  set text(insert: string) {
    const changes = { from: 0, to: this.#view.state.doc.length, insert };
    this.#view.dispatch({
      changes,
      selection: { anchor: 0 },
      scrollIntoView: true,
      annotations: [isolateHistory.of("full"), Transaction.addToHistory.of(changes.to > 0)],
    });
  }

  focus(): void {
    this.#view.focus();
  }

  showProblems(description: Description): void {
    const problems =
      description.kind === "invalid"
        ? description.errors.map((error) => this.#error(error))
        : description.warnings.map(([line, message]) => this.#warning(line, message));
    this.#view.dispatch(setDiagnostics(this.#view.state, problems));
  }

  /** Marks the line that decides a step. The editor scrolls there, unless somebody is typing in it. */
  markLine(number: number | null): void {
    const marks = number === null ? [] : [Decoration.line({ class: "deciding" }).range(this.#line(number).from)];
    this.#view.dispatch({ effects: this.#markedLine.reconfigure(EditorView.decorations.of(Decoration.set(marks))) });
    if (marks[0] && !this.#view.hasFocus) {
      const scroller = this.#view.scrollDOM;
      scroller.scrollTop = this.#view.lineBlockAt(marks[0].from).top - scroller.clientHeight / 2;
    }
  }

  #error(error: DeclarationError): Diagnostic {
    const from = this.#offset(error.line, error.column);
    const to = Math.max(from, this.#offset(error.end_line, error.end_column));
    const message = error.help ? `${error.message}\nhelp: ${error.help}` : error.message;
    return { from, to, severity: "error", message, source: error.code };
  }

  #warning(number: number, message: string): Diagnostic {
    const line = this.#line(number);
    return { from: line.to - line.text.trimStart().length, to: line.to, severity: "warning", message };
  }

  #line(number: number): Line {
    const { doc } = this.#view.state;
    return doc.line(Math.max(1, Math.min(number, doc.lines)));
  }

  /** The editor counts units of UTF-16. */
  #offset(number: number, column: number): number {
    const line = this.#line(number);
    return line.from + [...line.text].slice(0, column - 1).join("").length;
  }
}

/** Returns a function that shows Rust in an element. */
export function rustViewer(parent: HTMLElement): (code: string) => void {
  const extensions = [
    StreamLanguage.define(rust),
    syntaxHighlighting(classHighlighter),
    EditorView.lineWrapping,
    EditorState.readOnly.of(true),
    EditorView.contentAttributes.of({ "aria-label": "Generated Rust" }),
  ];
  const view = new EditorView({ parent, extensions });
  return (insert) => view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert } });
}
