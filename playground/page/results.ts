// Fills the status line and the panels.

import { byId, draw, element, prose, terminal } from "./dom";
import type { Checked, Diagram, Progress, Rule, Verdict, Warning } from "./protocol";
import { type MarkLine, placeIn, restoreFocus, stepper } from "./stepper";

type Status = Verdict | "busy" | "empty" | "invalid" | "failed";

export function showStatus(status: Status, text: string): void {
  byId("results").dataset.status = status;
  byId("status").textContent = text;
  byId("effort").textContent = "";
  // While a check runs, these two belong to an earlier text.
  byId("verdicts").inert = byId("report").inert = status === "busy";
}

/** Shows the reason why there is no report, in its place. */
export function showObstacle(status: Status, headline: string, reason: HTMLElement): void {
  showStatus(status, headline);
  byId("verdicts").replaceChildren(reason);
  byId("report").replaceChildren(status === "empty" ? "" : reason.cloneNode(true));
}

export function showDiagrams(diagrams: Diagram[]): void {
  byId("diagrams").replaceChildren(...diagrams.map(diagramFigure));
}

function diagramFigure({ entity, svg }: Diagram): HTMLElement {
  const drawing = element("div", "");
  draw(drawing, svg);
  return element("figure", "", element("figcaption", "", entity), drawing);
}

/** Counts the characters that fit into a line of the report. */
export function reportColumns(): number {
  const PADDING = 56;
  const CHARACTER = 7.6;
  return Math.min(100, Math.floor((byId("results").clientWidth - PADDING) / CHARACTER));
}

/** Shows the seconds of a running check, and the worlds of its present search. */
export function showEffort(seconds: number, worlds: number): void {
  const found = worlds > 0 ? `${worlds.toLocaleString("en")} worlds, ` : "";
  byId("effort").textContent = `${found}${seconds} s`;
}

export function showProgress({ method, so_far }: Progress, markLine: MarkLine): void {
  if (method) byId("status").textContent = `Checking: ${method}`;
  // A check starts again when Z3 has loaded, and then sends its first counterexample once more.
  if (so_far?.outline.paths[0]?.is_counterexample && byId("verdicts").inert) {
    byId("verdicts").replaceChildren(stepper(so_far, markLine));
    byId("verdicts").inert = false;
  }
}

export function showChecked(checked: Checked, warnings: Warning[], markLine: MarkLine): void {
  const { verdict, headline, obstacles, paths } = checked.outline;
  // Unless it is inert, the panel has an early counterexample of this check.
  const place = byId("verdicts").inert ? undefined : placeIn(byId("verdicts"));
  showStatus(verdict, warnings.length > 0 ? `${headline}, with warnings` : headline);

  const warningBoxes = () => warnings.map(([line, message]) => prose("obstacle", `Line ${line}: ${message}`));
  const parts = [...obstacles.map((obstacle) => prose("obstacle", obstacle)), rulesSection(checked)];
  if (paths[0]?.is_counterexample) parts.unshift(stepper(checked, markLine, place));
  else if (paths[0]) parts.push(stepper(checked, markLine, place));
  byId("verdicts").replaceChildren(...warningBoxes(), ...parts);
  restoreFocus(byId("verdicts"), place);

  const save = element("button", "", "Save as JSON");
  save.onclick = () => download("report.json", checked.json);
  const origin = prose("remark", "The command `selvedge check` prints this, and has the options that it names.");
  byId("report").replaceChildren(...warningBoxes(), origin, terminal(checked.text), save);
}

function rulesSection({ outline: { rules, footnotes, hazards } }: Checked): HTMLElement {
  const section = element("section", "", element("h2", "", "Rules"), element("ul", "rules", ...rules.map(ruleItem)));
  section.append(...footnotes.map((note) => prose("remark", note)));
  if (hazards.length > 0)
    section.append(prose("obstacle", `The declaration permits these hazards: ${hazards.join(", ")}`));
  return section;
}

function ruleItem({ verdict, name, extent, remarks }: Rule): HTMLElement {
  const about = element("div", "", element("code", "", name), " ", element("span", "faint", extent));
  about.append(...remarks.map((remark) => prose("remark", remark)));
  return element("li", "", element("span", `verdict ${verdict}`, verdict), about);
}

function download(name: string, text: string): void {
  const link = element("a", "");
  link.download = name;
  link.href = URL.createObjectURL(new Blob([text], { type: "application/json" }));
  link.click();
  URL.revokeObjectURL(link.href);
}
