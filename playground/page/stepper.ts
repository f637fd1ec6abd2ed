// Steps through the paths of a report. The drawing marks the state after a step, and the editor the line that decides it.

import { draw, element, prose } from "./dom";
import type { Checked, Path, Step } from "./protocol";

export type MarkLine = (line: number | null) => void;

/** The reader's place in a stepper. */
export interface Place {
  rule: string;
  /** The index among the listed steps. */
  step: number;
  /** The name of the control that has the focus. */
  focus?: string;
}

/** Returns the place in the stepper within an element, if it has one. */
export function placeIn(panel: HTMLElement): Place | undefined {
  const section = panel.querySelector<HTMLElement>(".stepper");
  if (!section) return undefined;
  const step = [...section.querySelectorAll(".steps li")].findIndex((item) => item.ariaCurrent);
  const focus = section.querySelector(":focus")?.getAttribute("name") ?? undefined;
  return { rule: section.dataset.rule ?? "", step, focus };
}

/** Gives the focus back to the control that had it, once the new stepper is on the page. */
export function restoreFocus(panel: HTMLElement, place?: Place): void {
  if (place?.focus) panel.querySelector<HTMLElement>(`.stepper [name=${place.focus}]`)?.focus({ preventScroll: true });
  const list = panel.querySelector<HTMLElement>(".steps");
  if (list) centreCurrent(list);
}

function centreCurrent(list: HTMLElement): void {
  const item = list.querySelector<HTMLElement>("[aria-current]");
  if (item) list.scrollTop = item.offsetTop - (list.clientHeight - item.clientHeight) / 2;
}

export function stepper({ outline: { paths }, figures }: Checked, markLine: MarkLine, place?: Place): HTMLElement {
  const title = element("h2", "");
  const choice = element("select", "", ...paths.map((path) => new Option(path.rule)));
  choice.ariaLabel = "Rule";
  choice.name = "rule";
  const kept = paths.findIndex((path) => path.rule === place?.rule);
  choice.selectedIndex = Math.max(kept, 0);

  const body = element("div", "");
  const rule = paths.length > 1 ? choice : element("code", "", choice.value);
  const section = element("section", "stepper", element("div", "heading", title, rule), body);

  function showChosen(step: number): void {
    const path = paths[choice.selectedIndex];
    if (!path) return;
    section.dataset.rule = path.rule;
    title.textContent = path.is_counterexample ? "Counterexample to" : "Path to";
    const view = pathView(path, figures, markLine, Math.min(step, path.steps.length - 1));
    body.replaceChildren(...path.remarks.map((remark) => prose("remark", remark)), view);
  }
  choice.onchange = () => showChosen(0);
  showChosen(place && kept >= 0 ? place.step : 0);
  return section;
}

function pathView(path: Path, figures: Checked["figures"], markLine: MarkLine, first: number): HTMLElement {
  const { steps, is_counterexample } = path;
  const back = element("button", "", "← Back");
  const next = element("button", "", "Next →");
  back.name = "back";
  next.name = "next";
  const position = element("output", "faint");
  const figure = element("figure", "");
  const list = element("ol", "steps");
  let current = 0;

  function goTo(index: number): void {
    const step = steps[index];
    const item = list.children[index];
    if (!step || !(item instanceof HTMLElement)) return;
    list.children[current]?.removeAttribute("aria-current");
    item.ariaCurrent = "step";
    centreCurrent(list);
    current = index;

    // A disabled button would lose the focus.
    back.ariaDisabled = String(index === 0);
    next.ariaDisabled = String(index === steps.length - 1);
    position.value = `Step ${step.number} of ${steps.at(-1)?.number}`;
    // The path to a hazard moves the editor only when the reader asks for it.
    if (is_counterexample || list.isConnected) markLine(step.line);
    // A step such as a wait leaves the drawing as it is.
    draw(figure, figures[`${step.entity}.${step.state}`] ?? figure.innerHTML);
    figure.dataset.entity = step.entity || figure.dataset.entity || "";
  }

  for (const [index, step] of steps.entries()) list.appendChild(stepItem(step)).onclick = () => goTo(index);
  back.onclick = () => goTo(current - 1);
  next.onclick = () => goTo(current + 1);
  const view = element("div", "", element("div", "controls", back, next, position), list, figure);
  view.onkeydown = ({ key }) => {
    if (key === "ArrowLeft") back.click();
    if (key === "ArrowRight") next.click();
  };
  goTo(first);
  return view;
}

function stepItem({ number, call, effects, repeats }: Step): HTMLElement {
  const lines = effects.map((effect) => element("span", "effect", effect));
  if (repeats) lines.push(element("span", "repeats", repeats));
  return element(
    "li",
    "",
    element("span", "number", String(number)),
    element("div", "", element("code", "", call), ...lines),
  );
}
