// Prints a table of the times of the page, and saves screenshots in the folder that the argument names.

import type { Page } from "playwright-core";
import { closeSite, editorText, newPage, PLAYGROUND, replaceText, status } from "./site";

const ROUNDS = 7;

/** The examples to choose, each with its row of the table. */
const EXAMPLES = [
  ["tcp", "choosing TCP, which loads Z3"],
  ["loomAgent", "choosing LoomAgent"],
  ["service", "choosing the service"],
] as const;

/** Runs in the page. It measures from the opening, an edit or a choice until the frame with the verdict. */
function measureChecks(): void {
  let start = 0;
  for (const name of ["paste", "change"])
    addEventListener(
      name,
      () => {
        start = performance.now();
      },
      true,
    );
  const observer = new MutationObserver(() => {
    if (!document.querySelector("[data-status=busy]"))
      requestAnimationFrame(() => performance.measure("check", { start }));
  });
  observer.observe(document, { subtree: true, attributeFilter: ["data-status"] });
}

/** Waits for a check of the page, which count from 0, and returns its seconds. */
async function secondsOf(page: Page, check: number): Promise<number> {
  const found = await page.waitForFunction((index) => performance.getEntriesByName("check")[index]?.duration, check, {
    polling: 250,
    timeout: 0,
  });
  return Number(await found.jsonValue()) / 1000;
}

async function printTimes(): Promise<void> {
  const times = new Map<string, number[]>();
  const record = (name: string, seconds: number) => times.set(name, [...(times.get(name) ?? []), seconds]);
  for (let round = 1; round <= ROUNDS; round++) {
    const page = await newPage();
    await page.addInitScript(measureChecks);
    await page.goto(PLAYGROUND);
    record("opening the page, to the counterexample of the order", await secondsOf(page, 0));
    await replaceText(page, (await editorText(page)).replace("Paid -> Paid", "Paid -> Placed"));
    record("repairing the order", await secondsOf(page, 1));

    for (const [index, [example, row]] of (round === ROUNDS ? EXAMPLES : []).entries()) {
      await page.selectOption("#examples", example);
      record(row, await secondsOf(page, 2 + index));
    }
    await page.close();
  }

  console.log("| from | seconds |\n| --- | ---: |");
  for (const [name, seconds] of times) {
    seconds.sort((one, other) => one - other);
    console.log(`| ${name} | ${seconds[seconds.length >> 1]?.toFixed(2)} |`);
  }
}

async function saveScreenshot(width: number, colorScheme: "light" | "dark"): Promise<void> {
  const page = await newPage({ viewport: { width, height: 700 }, colorScheme });
  await page.goto(PLAYGROUND);
  await status(page);
  await page.locator(".steps").getByText("refund()").click();
  await page.screenshot({ path: `${process.argv[2]}/${width}-${colorScheme}.png`, fullPage: true });
  await page.close();
}

for (const width of [1280, 400]) {
  await saveScreenshot(width, "light");
  await saveScreenshot(width, "dark");
}
await printTimes();
await closeSite();
