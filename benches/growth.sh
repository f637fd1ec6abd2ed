#!/usr/bin/env bash
# Measures how time and memory of the exact engine grow with the worlds and with the commands, on the generated code of WorkerDeployment.
# Each row changes some entries of the bound `wide`. Memory is the peak resident size of the whole process.
#
#   benches/growth.sh        (Debian: time jq)
#
# Publishes the result in docs/internals/performance.md.
set -euo pipefail
cd "$(dirname "$0")/.."
source benches/measure.sh

# row THREADS ENTRY...: checks the bound with these entries in place of its own
row() {
    local threads=$1 entry changes=
    shift
    cp daemons/host/src/worker_deployment.rs "$place/changed.rs"
    for entry in "$@"; do
        sed -i "/bound wide/,/^        }/s/ ${entry%%:*}: .*;/ $entry;/" "$place/changed.rs"
        changes+="${changes:+, }\`$entry\`"
    done
    measure exact 1 "$release/exact" "$place/changed.rs" wide "$threads"
    read -r verdict worlds steps < <(jq -r '.systems[0] | "\(.verdict) \(.worlds) \(.steps)"' "$place/exact.out")
    [[ $verdict == holds ]] || { echo "error: with $changes the verdict is $verdict" >&2; exit 1; }
    printf '| %s | %s | %s | %s | %.2f | %.2f | %.1f | %s |\n' "${changes:-none}" "$(grouped "$worlds")" $((steps / worlds)) "$threads" \
        "${cpu[exact]}" "${wall[exact]}" "$(jq -n "${cpu[exact]} * 1e9 / $steps")" $((peak[exact] / worlds))
}

{
    echo '| changes to `wide` | worlds | commands | threads | CPU seconds | seconds | CPU ns per step | bytes per world |'
    echo '| --- | ---: | ---: | ---: | ---: | ---: | ---: | ---: |'
    row 1
    row 1 'expected: 1..=100'
    row 1 'Context: 2' 'Demand: 2'
    row 1 'Context: 4'
    row 2 'Context: 4'
} >"$place/published"
benches/publish.sh growth benches/growth.sh <"$place/published"
