// The page as a visitor uses it.

import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { after, afterEach, beforeEach, test } from "node:test";
import { gzipSync } from "node:zlib";
import type { Page } from "playwright-core";
import { closeSite, editorText, faults, linkTo, newPage, ORIGIN, PLAYGROUND, replaceText, SITE, status } from "./site";

const DOOR = "machine Door { states initial Shut, final Open; open: Shut -> Open; }";

let page: Page;
let requests: string[];
let errors: Error[];

beforeEach(async () => {
  page = await newPage();
  requests = [];
  errors = [];
  page.context().on("request", (request) => requests.push(request.url()));
  page.on("pageerror", (error) => errors.push(error));
});

afterEach(async () => {
  faults.clear();
  await page.close();
  assert.deepEqual(errors, []);
  assert.deepEqual(
    requests.filter((url) => !url.startsWith(`${ORIGIN}/`)),
    [],
  );
});

after(closeSite);

async function open(address: string): Promise<string | null> {
  await page.goto(address);
  return status(page);
}

function missing(): never {
  throw new Error("no such file");
}

test("the order has a counterexample, its repair is proved, and both need under 4 MB", async () => {
  assert.equal(await open(PLAYGROUND), "violated");
  assert.deepEqual(await page.locator(".steps code").allTextContents(), ["new()", "pay()", "refund()", "ship()"]);

  await replaceText(page, (await editorText(page)).replace("Paid -> Paid", "Paid -> Placed"));
  assert.equal(await status(page), "holds");
  assert.match(await page.innerText(".rules"), /shipped_is_charged\s+for every value and any number of rows/);

  const sizes = [...new Set(requests)].map((url) => gzipSync(readFileSync(SITE + new URL(url).pathname)).length);
  assert(sizes.reduce((sum, size) => sum + size) < 4e6, `${requests}: ${sizes}`);
});

test("the keyboard reaches the steps and every panel", async () => {
  await open(PLAYGROUND);
  async function press(...keys: string[]) {
    for (const key of keys) await page.keyboard.press(key);
  }

  // The examples, the link, two links, the editor, the tabs, the panel, and two buttons.
  await press(...Array(9).fill("Tab"), "Enter", "ArrowRight");
  assert.equal(await page.innerText(".steps [aria-current] code"), "refund()");
  assert.equal(await page.textContent(".across .state[aria-current] text"), "Paid");
  assert.match(await page.innerText(".deciding"), /refund: Paid -> Paid/);

  await press("Shift+Tab", "Shift+Tab", "Shift+Tab", "ArrowRight");
  await page.locator("#diagram .lifecycle:visible").getByText("Shipped", { exact: true }).waitFor();
  await press("ArrowRight");
  await page.locator("#rust").getByText("pub struct Order<").waitFor();
  await press("End");
  assert.match(await page.innerText("#report"), /Shortest path, 4 steps/);
});

test("an error is marked at its place, also after letters of two UTF-16 units", async () => {
  assert.equal(await open(linkTo(`/* 😀😀 */ ${DOOR.replace("-> Open", "-> Opn")}`)), "invalid");
  assert.equal(await page.innerText(".cm-lintRange-error"), "Opn");
  assert.match(await page.innerText("#verdicts"), /did you mean `Open`/);
});

test("the verdicts have the errors of the macro, and the next step", async () => {
  const cases = new Map([
    [DOOR.replaceAll("Open", "AnyDoor"), /with warnings.*the macro refuses this/s],
    [DOOR.replace("{", "{ n: u8 = 0;").replace("-> Open", "-> Open when self.n > 0"), /vacuous.*Next:/s],
  ]);
  await open(PLAYGROUND);
  for (const [text, expected] of cases) {
    await replaceText(page, text);
    await status(page);
    assert.match(await page.innerText("#results"), expected);
  }
});

test("a counterexample shows while other rules are still checked", async () => {
  await open(linkTo(DOOR));
  await page.evaluate(() => {
    const early = "[data-status=busy] #verdicts:not([inert]) .stepper";
    const observer = new MutationObserver(() => document.querySelector(early) && document.body.classList.add("seen"));
    observer.observe(document, { subtree: true, childList: true });
  });
  await replaceText(page, readFileSync("checker/tests/corpus/faulty/rentals.life", "utf8"));
  await page.locator("body.seen").waitFor({ timeout: 600_000 });
});

test("the stepper keeps its place and its focus when the check ends", async () => {
  // The first counterexample comes before Z3 is needed, so the check cannot end until the file is released.
  const z3 = Promise.withResolvers<void>();
  faults.set("/playground/z3-built.wasm", (content) => z3.promise.then(() => content));
  const text = `machine Meter {
    low: u32 = 0; high: u32 = 0;
    states initial A, B, C, final D;
    b: A -> B; c: B -> C; d: C -> D;
    add(n: u32): D when self.high + input.n < 99999999 && self.low + input.n < 99999999
      => set { low = self.low + input.n, high = self.high + input.n };
    never deep: self in D;
    always equal: self.low == self.high;
  }`;
  await page.goto(linkTo(text));
  await page.getByText("Next →").click();
  await page.keyboard.press("Enter");
  assert.equal(await page.getAttribute("#results", "data-status"), "busy");
  await page.locator("#effort", { hasText: /\d s$/ }).waitFor();

  z3.resolve();
  assert.equal(await status(page), "violated");
  assert.equal(await page.innerText(".controls output"), "Step 3 of 4");
  assert.equal(await page.innerText(":focus"), "Next →");
});

test("at the limit of steps, the page counts its worlds and gives the command's answer", async () => {
  await page.goto(linkTo(readFileSync("playground/tests/limits/steps.life")));
  await page.locator("#effort", { hasText: /worlds, \d+ s/ }).waitFor({ timeout: 600_000 });
  assert.equal(await status(page), "incomplete");
  assert.doesNotMatch(await page.innerText("#verdicts"), /(?<!selvedge check )--[a-z]/);
});

test("at the limit of memory, the page says what fills it", async () => {
  await page.goto(linkTo(readFileSync("playground/tests/limits/memory.life")));
  assert.equal(await status(page), "incomplete");
  assert.match(await page.innerText("#verdicts"), /do not fit into the memory.*Log\.entries/);
});

for (const width of [1280, 400]) {
  test(`at ${width} pixels, no panel is wider than the page`, async () => {
    await page.setViewportSize({ width, height: 800 });
    await open(PLAYGROUND);
    const overflow = DOOR.replace("{", "{ n: u8 = 0;").replace("}", "add: Shut => set { n = self.n + 1 }; }");
    for (const text of [await editorText(page), overflow]) {
      await replaceText(page, `${text}\n`);
      await status(page);
      for (const name of ["Verdicts", "Diagram", "Report"]) {
        await page.getByRole("tab", { name }).click();
        const hidden = await page.getByRole("tabpanel", { name }).evaluate((panel) => {
          const parts = [document.documentElement, panel, ...panel.querySelectorAll("pre")];
          return Math.max(...parts.map((part) => part.scrollWidth - part.clientWidth));
        });
        assert.equal(hidden, 0, name);
      }
    }
  });
}

test("an empty editor offers a skeleton that holds, and a new line is indented", async () => {
  await open(PLAYGROUND);
  await page.getByRole("textbox").press("Control+a");
  await page.keyboard.press("Delete");
  await page.getByText("Start from a skeleton").click();
  assert.equal(await status(page), "holds");

  await page.keyboard.press("End");
  await page.keyboard.press("Enter");
  await page.keyboard.type("// a");
  assert.match(await editorText(page), /^machine Door \{\n {4}\/\/ a\n/);
});

test("a pasted call of the macro is checked, and has an API", async () => {
  assert.equal(await open(linkTo(`use std::fmt;\n\nselvedge::lifecycle! {\n${DOOR}\n}`)), "holds");
  await page.getByRole("tab", { name: "Rust API" }).click();
  await page.locator("#rust").getByText("pub struct Door<").waitFor();
});

test("after an error, the diagram says why it is missing", async () => {
  assert.equal(await open(linkTo("machine Door {")), "invalid");
  await page.getByRole("tab", { name: "Diagram" }).click();
  assert.match(await page.innerText("#diagram"), /once that has no errors/);
});

test("the verdicts say what is left out", async () => {
  const allowed = '#[allow(every_outcome_reached, reason = "not yet")] wait: Shut when self.n > 0; }';
  await open(linkTo(DOOR.replace("{", "{ n: u8 = 0;").replace("}", allowed)));
  assert.match(await page.innerText("#results"), /1 left out.*Left out: every_outcome_reached .*not yet/s);
});

test("a text that is too long for a link says so", async () => {
  await open(PLAYGROUND);
  await replaceText(page, `// ${"x".repeat(96)}\n`.repeat(11_000));
  await page.getByText("Copy link").click();
  assert.match(await page.innerText("#notice:not(:empty)"), /exceeds the 1 MiB/);
});

test("a file with a byte order mark and CRLF is read", async () => {
  await open(PLAYGROUND);
  await replaceText(page, `\ufeff${DOOR.replaceAll("; ", ";\r\n")}`);
  assert.equal(await status(page), "holds");
});

for (const example of ["tcp", "loomAgent", "service"]) {
  test(`the example ${example} holds, and has an API`, async () => {
    await open(PLAYGROUND);
    await page.selectOption("#examples", example);
    assert.equal(await status(page), "holds");
    await page.getByRole("tab", { name: "Rust API" }).click();
    assert.match(await page.locator("#rust .tok-comment").first().innerText(), /^\/\/\//);
  });
}

for (const file of ["z3-built.wasm", "z3-built.js"]) {
  test(`without ${file}, the page says what is incomplete, and why`, async () => {
    faults.set(`/playground/${file}`, missing);
    await open(PLAYGROUND);
    await page.selectOption("#examples", "service");
    assert.equal(await status(page), "incomplete");
    assert.match(await page.innerText(".obstacle"), new RegExp(`cannot run Z3: .*${file}`));
    assert.match(await page.innerText(".rules"), /incomplete\s+always \w+/);
  });
}

test("a question that Z3 never answers is given up, and the check goes on", async () => {
  // This Z3 hangs at its first question, unless the page has left one out.
  const hangingZ3 = `;{
    const start = initZ3;
    initZ3 = async (options) => {
      const z3 = await start(options);
      const { ccall } = z3;
      let hasSkipped = false;
      z3.ccall = (name, result, types, values) => {
        const [, pointer] = values;
        if (name === "Z3_eval_smtlib2_string") {
          const script = new TextDecoder().decode(z3.HEAPU8.slice(pointer, z3.HEAPU8.indexOf(0, pointer)));
          if (script.includes('(echo "timeout")')) {
            hasSkipped = true;
            console.log("skipped");
          }
          while (!hasSkipped && script.includes("(check-sat"));
        }
        return ccall(name, result, types, values);
      };
      return z3;
    };
  }`;
  faults.set("/playground/z3-built.js", (content) => `${content}\n${hangingZ3}`);
  await open(PLAYGROUND);
  const skipped = page.waitForEvent("console", { predicate: (it) => it.text() === "skipped", timeout: 600_000 });
  await page.selectOption("#examples", "tcp");
  await skipped;
  assert.equal(await status(page), "holds");
});

test("an edit ends the worker of a running check", async () => {
  await open(PLAYGROUND);
  await page.selectOption("#examples", "loomAgent");
  await page.getByText("Checking: ").waitFor();
  const ended = new Promise((resolve) => page.workers()[0]?.on("close", resolve));
  await replaceText(page, DOOR);
  await ended;
  assert.equal(await status(page), "holds");
  assert.match(await page.innerText("#status"), /^door/);
});

test("the address carries the text, and choosing an example can be undone", async () => {
  const text = `// ä 😀 % # +\n${DOOR}`;
  await open(PLAYGROUND);
  await replaceText(page, text);
  await page.waitForURL(/#text=/);
  await page.reload();
  assert.equal(await status(page), "holds");
  assert.equal(await editorText(page), text);

  await page.getByRole("textbox").press("Control+z");
  assert.equal(await editorText(page), text);

  await page.selectOption("#examples", "order");
  await page.waitForURL(PLAYGROUND);
  await page.goBack();
  await page.getByText("door, unbounded: holds").first().waitFor();

  await page.selectOption("#examples", "order");
  await page.getByRole("textbox").press("Control+z");
  assert.equal(await editorText(page), text);
});

test("going back twice keeps each text, although the first is unpacked last", async () => {
  const gate = DOOR.replace("Door", "Gate");
  await open(linkTo(DOOR));
  for (const text of [gate, DOOR.replace("Door", "Hatch")]) {
    await page.goto(linkTo(text));
    await page.locator("#editor", { hasText: text }).waitFor();
  }

  const finishUnpacking = await page.evaluateHandle(async () => {
    const { text } = Response.prototype;
    const held = new Promise<() => void>((hold) => {
      Response.prototype.text = async function (this: Response) {
        Response.prototype.text = text;
        const unpacked = await this.text();
        return new Promise((resolve) => hold(() => resolve(unpacked)));
      };
    });
    history.back();
    const finish = await held;
    history.back();
    return finish;
  });
  await page.locator("#editor", { hasText: DOOR }).waitFor();
  await finishUnpacking.evaluate((finish) => finish());
  assert.equal(await status(page), "holds");
  assert.equal(await editorText(page), DOOR);

  await page.reload();
  await status(page);
  assert.equal(await editorText(page), DOOR);
  await page.goForward();
  await page.locator("#editor", { hasText: gate }).waitFor();
});

test("a text stays in the history if an example is chosen before the address has it", async () => {
  await open(PLAYGROUND);
  await page.evaluate(() => {
    const examples = document.querySelector("select") as HTMLSelectElement;
    addEventListener("paste", () => {
      examples.value = "tcp";
      examples.dispatchEvent(new Event("change"));
    });
  });
  await replaceText(page, DOOR);
  await page.waitForURL(/#text=/);
  await page.goBack();
  await page.locator("#editor", { hasText: DOOR }).waitFor();
});

test("a link that is cut off anywhere, or too large, gives a message and leaves the text", async () => {
  const link = linkTo(DOOR.replace("Door", "Gate"));
  const cases = new Map([
    [linkTo(" ".repeat(50 << 20)), /exceeds the limit/],
    [`${PLAYGROUND}#<img>`, /damaged/],
  ]);
  for (let end = link.indexOf("#") + 2; end < link.length; end += 3) cases.set(link.slice(0, end), /damaged/);

  await open(linkTo(DOOR));
  for (const [address, message] of cases) {
    await page.locator("#notice").evaluate((notice) => notice.replaceChildren());
    await page.goto(address);
    assert.match(await page.innerText("#notice:not(:empty)"), message);
    assert.equal(await editorText(page), DOOR);
  }
});

test("markup in a declaration stays text", async () => {
  const markup = "</text></svg><marquee>x</marquee>";
  const text = `/// ${markup}
    machine Sign {
      label: String = "";
      states initial Blank, final Written;
      write(label: String): Blank -> Written when input.label == "${markup}" => set { label = input.label };
      /// ${markup}
      never written: self.label == "${markup}";
    }`;
  await open(PLAYGROUND);
  for (const [declaration, expected] of [
    [text, "violated"],
    [markup, "invalid"],
  ] as const) {
    await replaceText(page, declaration);
    assert.equal(await status(page), expected);
    assert((await page.innerText("#verdicts")).includes(markup));
    assert.equal(await page.locator("marquee").count(), 0);
    assert.match((await page.textContent("#diagrams")) ?? "", /marquee/);
  }
});

/** Scripts that run before the worker's own, and make it fail. */
const FAILURES = {
  // The clock of the checker panics without this object.
  "fault of Selvedge. It panicked at": "Object.defineProperty(self, 'performance', { value: undefined })",
  // All 65,536 pages are taken, so the first allocation that needs another fails.
  "memory seems to be exhausted": `WebAssembly.Instance = class extends WebAssembly.Instance {
    constructor(...all) { super(...all); const { memory } = this.exports; memory.grow(65536 - memory.grow(0)); } }`,
};

for (const [message, script] of Object.entries(FAILURES)) {
  test(`after "${message}", the editor keeps its text and the next check works`, async () => {
    faults.set("/playground/worker.js", (worker) => `${script};${worker}`);
    assert.equal(await open(linkTo(DOOR)), "failed");
    assert.match(await page.innerText("#verdicts"), new RegExp(message));
    assert.equal(await editorText(page), DOOR);

    faults.clear();
    await replaceText(page, `${DOOR}\n`);
    assert.equal(await status(page), "holds");
  });
}

for (const file of ["checker.wasm", "worker.js"]) {
  test(`a missing ${file} is named`, async () => {
    faults.set(`/playground/${file}`, missing);
    assert.equal(await open(PLAYGROUND), "failed");
    assert.match(await page.innerText("#verdicts"), new RegExp(`${file} did not load`));
    // Firefox reports a missing worker itself, too.
    errors = errors.filter((error) => !String(error).includes(`${file}” was blocked`));
  });
}

test("each page of the manual has a search that works", async () => {
  const files = readdirSync(`${SITE}/docs`, { recursive: true, encoding: "utf8" });
  const pages = files.filter((file) => file.endsWith(".html"));
  assert(pages.length > 30);
  // A script that fails on a page fails this test afterwards.
  for (const file of pages) await page.goto(`${ORIGIN}/docs/${file}`);

  await page.goto(`${ORIGIN}/docs/reference/exports.html?search=timer`);
  await page.locator("#mdbook-searchresults a").first().waitFor();
});

test("the search finds each guide by its title, and each guide leads to a whole declaration", async () => {
  const titles = new Map<string, string>();
  for (const file of readdirSync(`${SITE}/docs/guide`).filter((name) => /^\w+\.html$/.test(name))) {
    await page.goto(`${ORIGIN}/docs/guide/${file}`);
    titles.set(file, await page.innerText("main h1"));
    const declarations = page.locator("main code.language-selvedge:not(.fragment), main a[href$='.life.html']");
    assert((await declarations.count()) > 0, `${file} has no declaration to open`);
  }

  await page.goto(`${ORIGIN}/index.html?search=timer`);
  const first = page.locator("#mdbook-searchresults li:first-child");
  await first.waitFor();
  for (const [file, title] of titles) {
    await page.fill("#mdbook-searchbar", title);
    await page.keyboard.press("End");
    await first.locator(`a[href*="guide/${file}"]`).waitFor();
  }
});

test("each whole example of the book opens, and has errors only if the book says so", async () => {
  const files = readdirSync(SITE, { recursive: true, encoding: "utf8" }).filter((file) => file.endsWith(".html"));
  const examples = [];
  for (const file of files.filter((name) => readFileSync(`${SITE}/${name}`, "utf8").includes("language-selvedge"))) {
    await page.goto(`${ORIGIN}/${file}`);
    for (const code of await page.locator("code.language-selvedge:not(.fragment)").all()) {
      const link = code.locator("xpath=../following-sibling::*[1][self::a]");
      const address = await link.evaluate((anchor: HTMLAnchorElement) => anchor.href);
      examples.push({ file, address, isRefused: (await code.getAttribute("class"))?.includes("refused") });
    }
  }

  assert(examples.length > 50);
  await open(PLAYGROUND);
  for (const { file, address, isRefused } of examples) {
    await page.locator("#status").evaluate((line) => line.replaceChildren());
    await page.goto(address);
    const headline = await page.locator("#status", { hasText: /: |errors/ }).innerText();
    // A name that collides only in Rust is marked, but does not keep the checker from running.
    const isMarked = (await page.locator(".cm-lint-marker").count()) > 0;
    assert(isRefused ? isMarked : headline !== "The declaration has errors", `${file}: ${await editorText(page)}`);
    await replaceText(page, DOOR);
    await status(page);
  }
});
