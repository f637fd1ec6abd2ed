#!/usr/bin/env bash
# Prints a result from stdin, and writes it to its section of benches/RESULTS.md with the command, the commit and the machine.
#
#   COMMAND | benches/publish.sh SECTION 'COMMAND'
set -euo pipefail
cd "$(dirname "$0")/.."
source benches/figures.sh
section=$1 command=$2 page=benches/RESULTS.md
grep -qx "<!-- $section -->" "$page" || { echo "error: $page has no section \`$section\`" >&2; exit 2; }
place=$(mktemp -d)
trap 'rm -rf "$place"' EXIT
# Whole numbers in the cells of a table get commas.
sed -E ':again; s/(\| [0-9]+)([0-9]{3})((,[0-9]{3})* \|)/\1,\2\3/; t again' | tee "$place/result"
commit=$(measured_commit)
memory=$(awk '/^MemTotal/ { printf "%.0f GiB", $2 / 1048576 }' /proc/meminfo)
printf '\n`%s`, %s, commit %s, %s, %s processors, %s, Rust %s.\n' "$command" "$(date -u +%F)" "$commit" \
    "$(processor)" "$(nproc)" "$memory" "$(rustc -V | cut -d' ' -f2)" >>"$place/result"
awk -v section="$section" -v result="$place/result" '
    $0 == "<!-- /" section " -->" { inside = 0 }
    !inside
    $0 == "<!-- " section " -->" { inside = 1; while ((getline line < result) > 0) print line }' "$page" >"$place/page"
cp "$place/page" "$page"
