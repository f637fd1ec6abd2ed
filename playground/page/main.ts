// Connects the editor, the workers and the panels. Each edit ends the work on the text before it.

import loomAgent from "examples/loom_agent.life";
import order from "examples/order.life";
import tcp from "../../examples/library/src/tcp.life";
import service from "../../examples/tickets/src/lifecycle.life";
import { byId, element, prose, terminal } from "./dom";
import { Editor, rustViewer } from "./editor";
import { fitsInLink, fragmentOf, textOf } from "./link";
import { type Checked, messageOf, type Progress } from "./protocol";
import {
  reportColumns,
  showChecked,
  showDiagrams,
  showEffort,
  showObstacle,
  showProgress,
  showStatus,
} from "./results";
import { run } from "./runner";
import { connectTabs } from "./tabs";

const EXAMPLES: Record<string, string> = { order, tcp, loomAgent, service };

const SKELETON = `machine Door {
    states initial Closed, Open, final Gone;
    open: Closed -> Open;
    close: Open -> Closed;
    remove: Open -> Gone;

    reach removed: self in Gone;
}
`;

/** The milliseconds without a key after which work begins. A held key would otherwise start a worker for each letter. */
const PAUSE = 40;

const editor = new Editor(byId("editor"), restart);
const showRust = rustViewer(byId("rust"));
const examples = byId<HTMLSelectElement>("examples");

/** The work on the current text. */
let work = new AbortController();
/** True if that text is valid, and its API is not asked for yet. */
let isApiDue = false;
/** The text of the current entry of the history, while it is unpacked. The editor then still has that of another. */
let opening: Promise<string> | null = null;

function restart(): void {
  work.abort();
  work = new AbortController();
  const { signal } = work;
  const { text } = editor;
  isApiDue = false;
  notify("");
  editor.markLine(null);
  examples.value = Object.keys(EXAMPLES).find((name) => EXAMPLES[name] === text) ?? "";
  byId("hint").hidden = text !== order;
  showStatus("busy", "Checking");

  setTimeout(async () => {
    if (signal.aborted) return;
    keepInAddress(text, signal);
    try {
      await examine(text, signal);
    } catch (error) {
      if (!signal.aborted) showObstacle("failed", "The check did not finish", prose("obstacle", messageOf(error)));
    }
  }, PAUSE);
}

async function examine(text: string, signal: AbortSignal): Promise<void> {
  if (text.trim() === "") return offerSkeleton();
  const description = await run("describe", text, signal);
  editor.showProblems(description);
  if (description.kind === "invalid") {
    showObstacle("invalid", "The declaration has errors", terminal(description.text));
    return;
  }

  showDiagrams(description.diagrams);
  isApiDue = true;
  showApiIfVisible();
  showChecked(await check(text, signal), description.warnings, markLine);
}

function markLine(line: number | null): void {
  editor.markLine(line);
}

/** Runs a check, and shows every second how far it has come. */
async function check(text: string, signal: AbortSignal): Promise<Checked> {
  const started = performance.now();
  let worlds = 0;
  const clock = setInterval(() => showEffort(Math.round((performance.now() - started) / 1000), worlds), 1000);
  function note(progress: Progress): void {
    worlds = progress.worlds;
    showProgress(progress, markLine);
  }

  try {
    return await run("check", text, signal, { columns: reportColumns(), showProgress: note });
  } finally {
    clearInterval(clock);
  }
}

function offerSkeleton(): void {
  editor.showProblems({ kind: "valid", warnings: [], diagrams: [] });
  showDiagrams([]);
  showRust("");
  const start = element("button", "", "Start from a skeleton");
  start.onclick = () => {
    editor.text = SKELETON;
    editor.focus();
  };
  const words = prose("", "Write a `machine`, or paste a `.life` file or a Rust file with `lifecycle! { ... }`.");
  showObstacle("empty", "The editor is empty", element("div", "", words, start));
}

async function showApiIfVisible(): Promise<void> {
  if (!isApiDue || byId("api").hidden) return;
  isApiDue = false;
  const { signal } = work;
  const code = await run("api", editor.text, signal).catch((error) => `/* ${messageOf(error)} */`);
  if (!signal.aborted) showRust(code);
}

/** With the text in the address, a reload or a crash of the tab loses nothing. Returns false if it does not fit. */
async function keepInAddress(text: string, signal: AbortSignal): Promise<boolean> {
  if (!fitsInLink(text)) {
    notify("This text exceeds the 1 MiB that a link can hold. Save it in a file before you leave the page.");
    return false;
  }
  const address = text === order ? location.pathname : await fragmentOf(text);
  if (!signal.aborted && !opening) history.replaceState(null, "", address);
  return true;
}

function notify(message: string): void {
  byId("notice").textContent = message;
}

/** The state of an entry has its text if the entry was left before its address did. */
async function textOfEntry(): Promise<string> {
  return history.state ?? ((location.hash && (await textOf(location.hash))) || order);
}

async function openAddress(): Promise<void> {
  // The earlier work would write its text into this entry.
  work.abort();
  const unpacked = textOfEntry();
  opening = unpacked;
  const [result] = await Promise.allSettled([unpacked]);
  // Another entry has become the current one.
  if (opening !== unpacked) return;
  opening = null;

  if (result.status === "fulfilled") {
    editor.text = result.value;
  } else {
    editor.text ||= order;
    restart();
    notify(messageOf(result.reason));
  }
}

/** Opens the example in a new entry of the history, so that going back restores the text. */
function openExample(): void {
  if (!opening) history.replaceState(editor.text, "");
  opening = null;
  history.pushState(null, "");
  editor.text = EXAMPLES[examples.value] ?? editor.text;
}

async function copyLink(): Promise<void> {
  if (!(await keepInAddress(editor.text, work.signal))) return;
  try {
    await navigator.clipboard.writeText(location.href);
    notify("The link is copied. It contains the whole text.");
  } catch {
    notify("Copy the address of this page. It contains the whole text.");
  }
}

connectTabs(showApiIfVisible);
examples.onchange = openExample;
byId("share").onclick = copyLink;
// `hashchange` comes later than the change of the entry, and not at all between two entries with one address.
addEventListener("popstate", openAddress);
openAddress();
