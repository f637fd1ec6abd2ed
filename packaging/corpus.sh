#!/usr/bin/env bash
# Checks each design of the corpus with the wheel that build.sh has written, and so with the Z3 that it installs. Fails unless just those
# of undecided.txt are incomplete, and all others get their verdict.
set -euo pipefail
cd "$(dirname "$0")/.."
source packaging/tools.sh

wheels=("$target"/dist/wheel/*.whl)
[[ -f ${wheels[0]} ]] || fail "there is no wheel; \`packaging/build.sh wheel\` builds it"
place=$(mktemp -d)
trap 'rm -rf "$place"' EXIT
"$tools/bin/python" -m venv "$place"
"$place/bin/pip" install --quiet --only-binary :all: "${wheels[@]}"
"$place/bin/z3" --version

# The scoreboard fails for any undecided design.
PATH=$place/bin:$PATH SELVEDGE_PROGRAM=$place/bin/selvedge benches/scoreboard.sh >"$place/scores" || true
designs=(checker/tests/corpus/{right,faulty}/*.life)
[[ $(grep -c '\.life ' "$place/scores") == "${#designs[@]}" ]] || fail "the scoreboard has not finished"
tail -n 1 "$place/scores"
awk '/WRONG$/ { print $1 ($2 == 4 ? "" : " has the exit code " $2) }' "$place/scores" | diff packaging/undecided.txt - ||
    fail "these results differ from packaging/undecided.txt"
