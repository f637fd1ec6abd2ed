#!/usr/bin/env bash
# Runs the plain check on each design of checker/tests/corpus, and prints its exit code and its CPU seconds, with those of Z3.
# Fails unless the right designs exit with 0 and the faulty ones with 1.
#
#   benches/scoreboard.sh [--without METHOD]... [PART OF A NAME]...      for example: --without 'guided search' faulty/
set -euo pipefail
cd "$(dirname "$0")/.."
command -v z3 >/dev/null || { echo "error: \`z3\` is not installed (Debian: z3)" >&2; exit 2; }

options=()
while [[ ${1:-} == --without ]]; do
    options+=(--without-method "${2:?--without takes the name of a method}")
    shift 2
done

program=${SELVEDGE_PROGRAM:-${CARGO_TARGET_DIR:-target}/release/selvedge}
[[ -v SELVEDGE_PROGRAM ]] || cargo build --quiet --release

# score FILE: prints the name, the exit code, and the user and system time. `--timeout` would enlarge the budgets of the check.
score() {
    local TIMEFORMAT='%U %S'
    { time { timeout 600 "$program" check -q --threads 1 --fail-fast "${options[@]}" "$1" >/dev/null 2>&3 && printf '0 ' || printf '%s ' $?; }; } 3>&2 2>&1
}

for file in checker/tests/corpus/{right,faulty}/*.life; do
    name=${file#checker/tests/corpus/}
    if grep -qF -f <(printf '%s\n' "$@") <<<"$name"; then
        echo "$name $(score "$file")"
    fi
done | awk '
    {
        kind = $1 ~ /^right/ ? "right" : "faulty"
        is_good = $2 == (kind == "faulty")
        all[kind]++; good[kind] += is_good; seconds += $3 + $4
        printf "%-32s %3d %6.1f%s\n", $1, $2, $3 + $4, is_good ? "" : "  WRONG"
        fflush()
    }
    END {
        printf "right: %d of %d, faulty: %d of %d, %.0f CPU seconds\n", good["right"], all["right"], good["faulty"], all["faulty"], seconds
        exit NR == 0 || good["right"] + good["faulty"] < NR
    }'
