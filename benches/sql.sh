#!/usr/bin/env bash
# Compares the throughput of `selvedge-sql` with hand-written statements on a temporary PostgreSQL server. Prints the result and publishes it
# in benches/RESULTS.md.
#
#   benches/sql.sh [ROUNDS]                                                                                    (Debian: postgresql)
set -euo pipefail
cd "$(dirname "$0")/.."
rounds=${1:-101}
measure() {
    local result
    result=$(cargo run --quiet --release --package selvedge-sql-testing --features seats -- "${@:2}")
    benches/publish.sh "$1" "benches/sql.sh $rounds" <<<"$result"
}
measure sql throughput "$rounds"
measure seats seats $((rounds / 10 + 1))
measure timers timer-throughput $((rounds / 5 + 1)) 1000000
measure outbox outbox-throughput $((rounds / 5 + 1)) 1000000
measure pages pages $((rounds / 5 + 1))
