#!/usr/bin/env bash
# Measures the coverage of each crate by its own tests: lines, functions and branches.
#
#   benches/coverage.sh [PACKAGE]...        (Debian: jq, and llvm-N of the LLVM that rustc has)
set -euo pipefail
cd "$(dirname "$0")/.."
[[ $# -gt 0 ]] || set -- selvedge-instant selvedge selvedge-spec selvedge-macros selvedge-engine selvedge-checker
version=$(rustc -vV | sed -n 's/^LLVM version: \([0-9]*\).*/\1/p')
for tool in "llvm-profdata-$version" "llvm-cov-$version"; do
    command -v "$tool" >/dev/null || { echo "error: \`$tool\` is not installed (Debian: llvm-$version)" >&2; exit 2; }
done
metadata=$(cargo metadata --no-deps --format-version 1)
place=$(jq -r .target_directory <<<"$metadata")/coverage
rm -rf "$place"
mkdir -p "$place"

# Cargo passes only the crates of the workspace to this wrapper, so the dependencies of `cargo test` are reused.
# Branch coverage is an unstable feature of the compiler, which the variable RUSTC_BOOTSTRAP enables.
cat >"$place/compile" <<'SCRIPT'
#!/bin/sh
RUSTC_BOOTSTRAP=1 LLVM_PROFILE_FILE=/dev/null exec "$@" -Cinstrument-coverage -Zcoverage-options=branch
SCRIPT
# Runs a test program, and keeps the counts of each package apart. Crates that a test compiles are not instrumented.
cat >"$place/run" <<'SCRIPT'
#!/bin/sh
unset RUSTC_WORKSPACE_WRAPPER
LLVM_PROFILE_FILE="$(dirname "$0")/$CARGO_PKG_NAME/%m.profraw" exec "$@"
SCRIPT
chmod +x "$place/compile" "$place/run"

# testers PACKAGE: the packages whose tests count for it
testers() {
    case $1 in
    selvedge-engine | selvedge-render | selvedge-report | selvedge-smt) echo "$1" selvedge-checker ;;
    selvedge | selvedge-core | selvedge-spec) echo "$1" selvedge-tests ;;
    *) echo "$1" ;;
    esac
}

options=(--tests --config "target.'cfg(all())'.runner = ['$place/run']")
for package; do for tester in $(testers "$package"); do options+=(--package "$tester"); done; done
export RUSTC_WORKSPACE_WRAPPER=$place/compile CARGO_INCREMENTAL=0
cargo test "${options[@]}" --no-run --message-format=json-render-diagnostics >"$place/programs.json"
status=0
cargo test "${options[@]}" --no-fail-fast -- --include-ignored >&2 || status=$?

manifest() { jq -r --arg name "$1" '.packages[] | select(.name == $name) | .manifest_path' <<<"$metadata"; }

printf '| crate | lines | run | functions | run | branches | taken |\n| --- | ---: | ---: | ---: | ---: | ---: | ---: |\n'
for package; do
    counts=() objects=()
    for tester in $(testers "$package"); do
        counts+=("$place/$tester"/*.profraw)
        # A crate of procedural macros exports nothing else, so its tests compile its sources again. Only that copy is counted.
        mapfile -t -O "${#objects[@]}" objects < <(jq -r --arg manifest "$(manifest "$tester")" '
            select(.manifest_path == $manifest and .executable != null and .target.kind != ["proc-macro"]) | "--object=\(.executable)"' "$place/programs.json")
    done
    "llvm-profdata-$version" merge --sparse "${counts[@]}" -o "$place/$package.profdata"
    "llvm-cov-$version" export --summary-only --instr-profile "$place/$package.profdata" "${objects[@]}" | tee "$place/$package.json" |
        jq -r --arg name "$package" --arg source "$(dirname "$(manifest "$package")")/src" '
            [.data[0].files[] | select(.filename | sub("/tests/[.][.]/"; "/") | startswith($source)) | .summary] as $files |
            ["lines", "functions", "branches"] |
            map(. as $what | $files | map(.[$what]) | {count: map(.count) | add, covered: map(.covered) | add}) |
            map("\(.count) | \(.covered / .count * 1000 | round / 10) %") | "| `\($name)` | \(join(" | ")) |"'
done
exit "$status"
