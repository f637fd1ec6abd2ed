// Compares the page with the command on each machine among some files. The arguments are the command and the files.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { after, test } from "node:test";
import { closeSite, newPage, PLAYGROUND, replaceText, status } from "./site";

interface JsonReport {
  systems: { verdict: string; steps: number; rules: { name: string; verdict: string; scope?: { extent: string } }[] }[];
}

/** The rules that the command proves with Z3 4.8, and the page does not. Another build makes other guesses. */
const OPEN_IN_PAGE = new Map([
  ["right/lsm_write_stall.life", "memory_budget"],
  ["right/rowing_intervals.life", "distance_is_as_planned"],
]);

/** Lists the verdicts of a report, as they would be if this rule were not decided. */
function verdicts({ systems }: JsonReport, openRule?: string): string[] {
  const rules = systems.flatMap((system) => system.rules);
  return [
    ...systems.map((system) => (openRule && system.verdict === "holds" ? "incomplete" : system.verdict)),
    ...rules.map(({ name, verdict, scope }) =>
      name === openRule && verdict === "holds" ? `${name} incomplete tried` : `${name} ${verdict} ${scope?.extent}`,
    ),
  ];
}

const [command = "", ...files] = process.argv.slice(2);
const machines = files.filter((file) => /^(pub )?machine /m.test(readFileSync(file, "utf8")));
assert(machines.length > 0);

const page = await newPage();
await page.goto(PLAYGROUND);
await page.getByRole("tab", { name: "Report" }).click();
after(closeSite);

async function reportOfPage(file: string): Promise<JsonReport> {
  await replaceText(page, readFileSync(file, "utf8"));
  assert.doesNotMatch(String(await status(page)), /failed|invalid/, await page.innerText("#report"));
  const [download] = await Promise.all([page.waitForEvent("download"), page.getByText("Save as JSON").click()]);
  return JSON.parse(readFileSync(await download.path(), "utf8"));
}

function reportOfCommand(file: string): JsonReport {
  const options = ["--quiet", "--threads", "1", "--format", "json"];
  return JSON.parse(spawnSync(command, ["check", file, ...options], { encoding: "utf8", maxBuffer: 1e9 }).stdout);
}

for (const file of machines) {
  test(file, async (context) => {
    const reports = [await reportOfPage(file), reportOfCommand(file)] as const;
    const nameInCorpus = file.split("/").slice(-2).join("/");
    assert.deepEqual(verdicts(reports[0]), verdicts(reports[1], OPEN_IN_PAGE.get(nameInCorpus)));

    // Two builds of Z3 can propose different paths.
    const steps = new Set(reports.map((report) => report.systems[0]?.steps));
    if (steps.size > 1) context.diagnostic(`page and command count ${[...steps].join(" and ")} steps`);
  });
}
