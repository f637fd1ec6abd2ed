#!/usr/bin/env bash
# Measures transitions a second with criterion. Publishes the result in benches/RESULTS.md.
#
#   benches/throughput.sh        (Debian: time jq)
set -euo pipefail
cd "$(dirname "$0")/.."
source benches/measure.sh

CRITERION_HOME=$place cargo bench --quiet --package selvedge-checker --package selvedge-benches --bench throughput \
    -- --warm-up-time 1 --measurement-time 3 --sample-size 50 '^(dispatch commands|state machine|keyed|typed calls)' >/dev/null

{
    printf '| task | million transitions a second |\n| --- | --- |\n'
    # Each run of a task has five transitions.
    for result in "$place"/*/*/new; do
        jq --slurp 'add | { task: .group_id, name: .function_id, rate: (5000 / .median.point_estimate) }' "$result"/{benchmark,estimates}.json
    done | jq --slurp --raw-output 'group_by(.task)[] | "| \(.[0].task) | \(sort_by(-.rate) | map("\(.name) \(if .rate < 100 then (.rate * 10 | round) / 10 else .rate | round end)") | join("; ")) |"'
} >"$place/published"
benches/publish.sh throughput benches/throughput.sh <"$place/published"
