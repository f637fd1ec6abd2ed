// Runs tasks in workers. The page compiles each module once, so a new worker starts quickly.

import {
  type Answers,
  messageOf,
  type Progress,
  type Task,
  type WorkerReply,
  type WorkerRequest,
  type Z3Module,
} from "./protocol";

type ShowProgress = (progress: Progress) => void;

async function compile(file: string): Promise<WebAssembly.Module> {
  const response = await fetch(file).catch(() => undefined);
  if (!response?.ok)
    throw new Error(`\`${file}\` did not load (${response ? `status ${response.status}` : "no answer"})`);
  // Some file servers do not know this type, which streaming demands.
  return WebAssembly.compileStreaming(new Response(response.body, { headers: { "content-type": "application/wasm" } }));
}

const checker = compile("checker.wasm");
// Each task reports a failure, but the first may come later.
checker.catch(() => {});

let z3Download: Promise<Z3Module> | undefined;
let z3: Z3Module | undefined;

/** The workers that wait for a task. */
const idle: Worker[] = [];

/** The milliseconds that the command gives Z3 for a question: `MAX_MILLISECONDS` in the engine. */
const QUESTION_LIMIT = 30_000;

/** The answer to a request, or the reason to try it again. */
type Ending = { kind: "answer"; json: string } | { kind: "needs-z3" } | { kind: "timeout"; question: number };

/** Lets a worker try a request. The signal ends the worker. */
function ask(request: WorkerRequest, signal: AbortSignal, showProgress?: ShowProgress): Promise<Ending> {
  signal.throwIfAborted();
  const worker = idle.pop() ?? new Worker("worker.js");
  let timer: ReturnType<typeof setTimeout> | undefined;

  return new Promise((resolve, reject) => {
    function release(isReusable: boolean): void {
      clearTimeout(timer);
      signal.removeEventListener("abort", abort);
      worker.onmessage = worker.onerror = null;
      if (isReusable) idle.push(worker);
      else worker.terminate();
    }
    function end(ending: Ending): void {
      release(ending.kind === "answer");
      resolve(ending);
    }
    function fail(reason: unknown): void {
      release(false);
      reject(reason);
    }
    function abort(): void {
      fail(signal.reason);
    }

    signal.addEventListener("abort", abort);
    worker.onerror = (event) => fail(new Error(event.message ?? "`worker.js` did not load"));
    worker.onmessage = ({ data: reply }: MessageEvent<WorkerReply>) => {
      switch (reply.kind) {
        case "progress":
          return showProgress?.(JSON.parse(reply.json));
        case "z3-works":
          timer = setTimeout(() => end({ kind: "timeout", question: reply.question }), QUESTION_LIMIT);
          return;
        case "z3-rests":
          return clearTimeout(timer);
        case "failure":
          return fail(new Error(reply.message));
        default:
          return end(reply);
      }
    };
    worker.postMessage(request);
  });
}

/** A worker can neither wait for a download nor interrupt Z3, so the task starts anew after either. */
export async function run<T extends Task>(
  task: T,
  text: string,
  signal: AbortSignal,
  { columns = 0, showProgress }: { columns?: number; showProgress?: ShowProgress } = {},
): Promise<Answers[T]> {
  const abandoned: number[] = [];
  for (;;) {
    const request = { task, text, columns, checker: await checker, z3: task === "check" ? z3 : undefined, abandoned };
    const ending = await ask(request, signal, showProgress);
    if (ending.kind === "answer") return JSON.parse(ending.json);

    if (ending.kind === "timeout") {
      abandoned.push(ending.question);
    } else {
      showProgress?.({ method: "loading the solver Z3", worlds: 0, so_far: null });
      z3Download ??= compile("z3-built.wasm").catch((error) => `${messageOf(error)}. Reload the page to try again`);
      z3 = await z3Download;
    }
  }
}
