// The files that `build.sh` writes, or that the bundler reads as text.

declare module "checker" {
  export function initSync(options: { module: WebAssembly.Module }): void;
  export function describe(text: string): string;
  export function api(text: string): string;
  export function check(text: string, columns: number): string;
}

declare module "*.life" {
  const text: string;
  export default text;
}
