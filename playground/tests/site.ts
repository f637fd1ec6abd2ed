// The built site in a headless browser, from a plain file server on loopback.

import { execSync } from "node:child_process";
import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { extname, join } from "node:path";
import { gzipSync } from "node:zlib";
import { type BrowserContextOptions, chromium, firefox, type Page } from "playwright-core";

export const SITE = process.env.SITE ?? "target/dist/site";
const TYPES: Record<string, string> = {
  ".html": "text/html",
  ".js": "text/javascript",
  ".css": "text/css",
  ".svg": "image/svg+xml",
};

/** For a path, a function that changes its file, or throws to make it missing. */
export const faults = new Map<string, (content: Buffer) => Buffer | string | Promise<Buffer>>();

const server = createServer(async (request, response) => {
  const path = new URL(request.url ?? "", "http://localhost").pathname;
  try {
    const file = await readFile(join(SITE, path));
    const content = (await faults.get(path)?.(file)) ?? file;
    response.writeHead(200, { "content-type": TYPES[extname(path)] ?? "application/octet-stream" }).end(content);
  } catch {
    response.writeHead(404).end();
  }
});
await once(server.listen(0, "127.0.0.1"), "listening");
export const ORIGIN = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
export const PLAYGROUND = `${ORIGIN}/playground/index.html`;

const BROWSER = process.env.BROWSER_UNDER_TEST ?? "chromium";
const executablePath = execSync(`command -v ${BROWSER}`, { encoding: "utf8" }).trim();
// This channel speaks WebDriver BiDi, which needs no patched Firefox. From version 1.65, Playwright sends it a command
// that Debian's Firefox 153 does not know.
const browser = await (BROWSER === "chromium"
  ? chromium.launch({ executablePath })
  : firefox.launch({ executablePath, channel: "moz-firefox" }));

export async function closeSite(): Promise<void> {
  await browser.close();
  server.close();
}

/** A page with an empty cache. */
export async function newPage(options: BrowserContextOptions = {}): Promise<Page> {
  const page = await browser.newPage({ viewport: { width: 1400, height: 800 }, ...options });
  page.setDefaultTimeout(30_000);
  return page;
}

export function linkTo(text: string | Buffer): string {
  return `${PLAYGROUND}#text=${gzipSync(text).toString("base64url")}`;
}

/** Waits for the end of the check, and returns its verdict, `invalid` or `failed`. */
export async function status(page: Page): Promise<string | null> {
  return page.locator("#results:not([data-status=busy])").getAttribute("data-status", { timeout: 600_000 });
}

export async function replaceText(page: Page, text: string): Promise<void> {
  await page.getByRole("textbox", { name: "Declaration" }).press("Control+a");
  await page.evaluate((pasted) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", pasted);
    // Firefox would drop the data of a `ClipboardEvent` that a script has made.
    document.activeElement?.dispatchEvent(Object.assign(new Event("paste", { bubbles: true }), { clipboardData }));
  }, text);
}

/** Returns the text of the editor, if it is short enough to be drawn whole. */
export async function editorText(page: Page): Promise<string> {
  return (await page.locator("#editor .cm-line").allTextContents()).join("\n");
}
