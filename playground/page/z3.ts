// Z3 inside a worker, through its C interface.
//
// The package's own interface answers from threads, which need headers that a plain file server does not send. The C
// functions answer at once, on the calling thread.

/** The parts of Emscripten's module that are used. Numbers are pointers. */
export interface Z3 {
  HEAPU8: Uint8Array;
  _malloc(size: number): number;
  _free(pointer: number): void;
  _Z3_mk_context(config: number): number;
  _Z3_del_context(context: number): void;
  _Z3_global_param_reset_all(): void;
  _set_noop_error_handler(context: number): void;
  ccall(name: string, result: "string" | null, types: string[], values: (number | string)[]): string;
}

type Receive = (instance: WebAssembly.Instance, module: WebAssembly.Module) => void;
declare function importScripts(url: string): void;
declare function initZ3(options: {
  instantiateWasm(imports: WebAssembly.Imports, receive: Receive): object;
}): Promise<Z3>;

export async function startZ3(module: WebAssembly.Module): Promise<Z3> {
  try {
    importScripts("z3-built.js");
  } catch (cause) {
    // Firefox does not name the file.
    throw new Error("`z3-built.js` did not load", { cause });
  }
  return new Promise((resolve, reject) => {
    function instantiateWasm(imports: WebAssembly.Imports, receive: Receive): object {
      WebAssembly.instantiate(module, imports)
        .then((instance) => receive(instance, module))
        .catch(reject);
      return {};
    }
    initZ3({ instantiateWasm }).then(resolve, reject);
  });
}

/** The command that asks a question. No other one can take long. */
const QUESTION = /\(check-sat.*$/m;

/** The time limit of questions. Z3 would measure it on a thread, so the page does that. */
export interface QuestionTimer {
  /** Runs a function that answers the next question. Returns nothing if that one is known to take too long. */
  time(answer: () => string): string | undefined;
}

/** A context of Z3, which stands for one process of it. */
export class Solver {
  /** Z3 has one set of options for all contexts. They are those of this solver. */
  static #current: Solver | undefined;

  readonly #z3: Z3;
  readonly #timer: QuestionTimer;
  readonly #context: number;
  readonly #options = new Map<string, string>();

  constructor(z3: Z3, timer: QuestionTimer) {
    this.#z3 = z3;
    this.#timer = timer;
    this.#restoreOptions();
    this.#context = z3._Z3_mk_context(0);
    // An error is then a line of the answer, as with the program.
    z3._set_noop_error_handler(this.#context);
  }

  evaluate(commands: string): string {
    this.#restoreOptions();
    for (const [, name = "", value = ""] of commands.matchAll(/\(set-option :([\w.]+) (\w+)\)/g)) {
      this.#options.set(name, value);
    }

    if (!QUESTION.test(commands)) return this.#execute(commands);

    // The other commands still run, because later questions rely on their declarations and scopes.
    const answer = this.#timer.time(() => this.#execute(commands));
    return answer ?? this.#execute(commands.replace(QUESTION, '(echo "timeout")'));
  }

  close(): void {
    this.#z3._Z3_del_context(this.#context);
  }

  #execute(commands: string): string {
    // `ccall` would copy a string to the stack, for which a script can be too long.
    const script = new TextEncoder().encode(`${commands}\0`);
    const pointer = this.#z3._malloc(script.length);
    this.#z3.HEAPU8.set(script, pointer);
    const answer = this.#z3.ccall("Z3_eval_smtlib2_string", "string", ["number", "number"], [this.#context, pointer]);
    this.#z3._free(pointer);
    return answer;
  }

  #restoreOptions(): void {
    if (Solver.#current === this) return;
    Solver.#current = this;
    this.#z3._Z3_global_param_reset_all();
    for (const option of this.#options) this.#z3.ccall("Z3_global_param_set", null, ["string", "string"], option);
  }
}
