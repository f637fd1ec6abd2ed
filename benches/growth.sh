#!/usr/bin/env bash
# Measures how time and memory of the exact engine grow with the worlds and with the commands, on the generated code of WorkerDeployment.
# Each row changes some entries of the bound `wide`. Memory is the peak resident size of the whole process.
#
#   benches/growth.sh        (Debian: time jq)
#
# Publishes the result in benches/RESULTS.md.
set -euo pipefail
cd "$(dirname "$0")/.."
source benches/measure.sh

# row THREADS ENTRY...: checks the bound with these entries in place of its own
row() {
    local threads=$1 entry changes=
    shift
    cp model/src/worker_deployment.rs "$place/changed.rs"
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

# in_two_processes COMMAND...
in_two_processes() {
    "$@" &
    "$@"
    wait $!
}

# Compares two threads with one, on the bound of the last row. Two separate processes show how much the machine can do at once.
two_threads() {
    local exact=("$release/exact" "$place/changed.rs" wide) one two processes
    for _ in 1 2 3 4 5; do
        one=$(seconds %3R "${exact[@]}" 1)
        two=$(seconds %3R "${exact[@]}" 2)
        processes=$(seconds %3R in_two_processes "${exact[@]}" 1)
        echo "$one $two $processes"
    done >"$place/rounds"
    printf '\nOn that last bound, two threads are %.2f times as fast as one, and reach %.2f of the throughput of two separate processes (medians of five rounds).\n' \
        "$(median '$1 / $2' "$place/rounds")" "$(median '$3 / 2 / $2' "$place/rounds")"
}

{
    echo '| changes to `wide` | worlds | commands | threads | CPU seconds | seconds | CPU ns per step | bytes per world |'
    echo '| --- | ---: | ---: | ---: | ---: | ---: | ---: | ---: |'
    row 1
    row 1 'expected: 1..=100'
    row 1 'Context: 4'
    row 2 'Context: 4'
    row 1 'Context: 2' 'Demand: 2'
    two_threads
} >"$place/published"
benches/publish.sh growth benches/growth.sh <"$place/published"
