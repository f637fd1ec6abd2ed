// A worker, which answers one request after another. The page discards it after a failure.

import { api, check, describe, initSync } from "checker";
import { messageOf, type Task, type WorkerReply, type WorkerRequest, type Z3Module } from "./protocol";
import { type QuestionTimer, Solver, startZ3, type Z3 } from "./z3";

const TASKS: Record<Task, (text: string, columns: number) => string> = { api, check, describe };

/** The running Z3, or the reason why there is none. */
let z3: Z3 | string | undefined;
let panic: string | undefined;
let timer = timerWithout([]);

function reply(message: WorkerReply): void {
  postMessage(message);
}

/** Numbers the questions of one task, and lets the page time each. A task that is tried again asks the same ones. */
function timerWithout(abandoned: number[]): QuestionTimer {
  let question = 0;
  return {
    time(answer) {
      question += 1;
      if (abandoned.includes(question)) return undefined;
      reply({ kind: "z3-works", question });
      const text = answer();
      reply({ kind: "z3-rests" });
      return text;
    },
  };
}

/** The functions that `src/browser.rs` calls. */
const host = {
  startSolver(): Solver {
    if (typeof z3 === "object") return new Solver(z3, timer);
    // A check cannot wait for a download. The page ends this worker, and asks again when it has Z3.
    if (z3 === undefined) reply({ kind: "needs-z3" });
    throw z3;
  },
  showProgress(json: string): void {
    reply({ kind: "progress", json });
  },
  notePanic(message: string): void {
    panic = message;
  },
};
Object.assign(globalThis, { host });

async function tryToStart(module: Z3Module): Promise<Z3 | string> {
  if (typeof module === "string") return module;
  return startZ3(module).catch((error) => `it did not start in this browser (${messageOf(error)})`);
}

function explain(error: unknown): string {
  if (typeof error === "string") return error;
  if (panic !== undefined) return `This is a fault of Selvedge. It ${panic}`;
  // Without a panic, Rust traps only if an allocation fails, and the browser throws if its stack is full.
  const isExhausted = error instanceof WebAssembly.RuntimeError || error instanceof RangeError;
  const advice = "Run `selvedge check` on your own machine, which can use more";
  return isExhausted ? `The memory seems to be exhausted (${error.message}). ${advice}.` : messageOf(error);
}

addEventListener("message", async ({ data: request }: MessageEvent<WorkerRequest>) => {
  try {
    initSync({ module: request.checker });
    if (request.z3 !== undefined) z3 ??= await tryToStart(request.z3);
    timer = timerWithout(request.abandoned);
    reply({ kind: "answer", json: TASKS[request.task](request.text, request.columns) });
  } catch (error) {
    reply({ kind: "failure", message: explain(error) });
  }
});
