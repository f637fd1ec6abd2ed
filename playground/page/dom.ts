// Builds elements. Strings become text nodes, so nothing in a declaration can become markup.

export type Content = Node | string;

export function element<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  className: string,
  ...content: Content[]
): HTMLElementTagNameMap[Tag] {
  const made = document.createElement(tag);
  made.className = className;
  made.append(...content);
  return made;
}

export function byId<Found extends HTMLElement = HTMLElement>(id: string): Found {
  return document.getElementById(id) as Found;
}

/** The page has no options, so one that a report names is shown with its command. */
function code(text: string): HTMLElement {
  return element("code", "", text.startsWith("--") ? `selvedge check ${text}` : text);
}

/** A paragraph in which backticks mark code. */
export function prose(className: string, text: string): HTMLElement {
  const parts = text.split(/`([^`]+)`/).map((part, index) => (index % 2 ? code(part) : part));
  return element("p", className, ...parts);
}

/** A drawing from left to right that has more pixels would be too small to read. That from top to bottom replaces it. */
const MAX_WIDTH = 860;

/** Puts both drawings of a lifecycle into an element. Their renderer escapes all names. */
export function draw(figure: HTMLElement, drawings: string): void {
  figure.innerHTML = drawings;
  figure.classList.toggle("is-wide", Number(figure.querySelector(".across")?.getAttribute("width")) > MAX_WIDTH);
}

/** The output of the command, with a class for each of its colour codes: `ESC[1;31m` gives `ansi-1 ansi-31`. */
export function terminal(text: string): HTMLElement {
  const [plain = "", ...coloured] = text.split("\x1b[");
  const output = element("pre", "terminal", plain);
  let classes: string[] = [];
  for (const part of coloured) {
    const [sequence = "", codes = "0"] = /^([\d;]+)m/.exec(part) ?? [];
    classes = codes === "0" ? [] : [...classes, ...codes.split(";").map((code) => `ansi-${code}`)];
    output.append(element("span", classes.join(" "), part.slice(sequence.length)));
  }
  return output;
}
