// Highlights declarations by the grammar for editors, so the page has no list of keywords.

import { StreamLanguage, type StringStream } from "@codemirror/language";
import grammar from "../../spec/editors/life.tmLanguage.json";

/** CodeMirror's name for the scopes with each beginning. The first that fits applies. */
const STYLES = Object.entries({
  comment: "comment",
  string: "string",
  meta: "meta",
  constant: "number",
  "keyword.operator": "operator",
  support: "typeName",
  entity: "typeName",
});

interface Token {
  style: string;
  begin: RegExp;
  /** Matches the rest of a token that can span lines. */
  rest?: RegExp;
}

const TOKENS: Token[] = grammar.patterns.map(({ name, match, begin, end, patterns }) => {
  const character = patterns ? "\\\\.|[^\\\\]" : ".";
  return {
    style: STYLES.find(([scope]) => name.startsWith(scope))?.[1] ?? "keyword",
    begin: new RegExp(`^(?:${match ?? begin})`),
    rest: end ? new RegExp(`^(?:${character})*?${end}`) : undefined,
  };
});

interface State {
  /** The token that goes on from the line before. */
  open?: Token;
  /** The number of open brackets. */
  depth: number;
}

function token(stream: StringStream, state: State): string | null {
  const found = state.open ?? TOKENS.find(({ begin }) => stream.match(begin));
  if (!found) {
    if (!stream.eatWhile(/\w/)) stream.next();
    if (/[{([]/.test(stream.current())) state.depth += 1;
    if (/[})\]]/.test(stream.current())) state.depth = Math.max(0, state.depth - 1);
    return null;
  }
  state.open = found.rest && !stream.match(found.rest) ? found : undefined;
  if (state.open) stream.skipToEnd();
  return found.style;
}

export const selvedge = StreamLanguage.define({
  token,
  startState: (): State => ({ depth: 0 }),
  indent: ({ depth }, textAfter, { unit }) => unit * Math.max(0, depth - Number(/^[})\]]/.test(textAfter))),
  languageData: { commentTokens: { line: "//" }, indentOnInput: /^\s*[})\]]$/ },
});
