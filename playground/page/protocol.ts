// The messages between the page and a worker. The answers are the JSON of the functions in `src/lib.rs`.

export type Verdict = "holds" | "violated" | "incomplete" | "vacuous";

/** Lines and columns count from 1, and columns count code points. */
export interface DeclarationError {
  line: number;
  column: number;
  end_line: number;
  end_column: number;
  code: string;
  message: string;
  help?: string;
}

export interface Diagram {
  entity: string;
  svg: string;
}

export type Warning = [line: number, message: string];

export type Description =
  | { kind: "invalid"; errors: DeclarationError[]; text: string }
  | { kind: "valid"; warnings: Warning[]; diagrams: Diagram[] };

export interface Step {
  number: number;
  call: string;
  effects: string[];
  line: number | null;
  repeats: string | null;
  entity: string;
  state: string;
}

export interface Path {
  rule: string;
  is_counterexample: boolean;
  remarks: string[];
  steps: Step[];
}

export interface Rule {
  verdict: Verdict;
  name: string;
  extent: string;
  remarks: string[];
}

export interface Checked {
  outline: {
    verdict: Verdict;
    headline: string;
    obstacles: string[];
    rules: Rule[];
    footnotes: string[];
    hazards: string[];
    paths: Path[];
  };
  figures: Record<string, string>;
  text: string;
  json: string;
}

export interface Progress {
  /** The method that begins; `null` while one goes on. */
  method: string | null;
  /** The number of worlds that its search has found. */
  worlds: number;
  so_far: Checked | null;
}

export interface Answers {
  describe: Description;
  api: string;
  check: Checked;
}

export type Task = keyof Answers;

/** The compiled Z3, or the reason why there is none. */
export type Z3Module = WebAssembly.Module | string;

export interface WorkerRequest {
  task: Task;
  text: string;
  /** The width of the report, in characters. */
  columns: number;
  checker: WebAssembly.Module;
  /** Absent until a check has asked for it. */
  z3?: Z3Module;
  /** The numbers of the questions to Z3 that took too long when this task was tried before. */
  abandoned: number[];
}

export type WorkerReply =
  | { kind: "answer"; json: string }
  | { kind: "failure"; message: string }
  | { kind: "progress"; json: string }
  | { kind: "needs-z3" }
  | { kind: "z3-works"; question: number }
  | { kind: "z3-rests" };

export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
