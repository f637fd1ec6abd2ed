#!/usr/bin/env bash
# Compares the throughput of `selvedge-sql` with hand-written statements on a temporary PostgreSQL server. Prints the result and publishes it
# in docs/internals/performance.md.
#
#   benches/sql.sh [ROUNDS]                                                                                    (Debian: postgresql)
set -euo pipefail
cd "$(dirname "$0")/.."
rounds=${1:-101}
result=$(cargo run --quiet --release --package selvedge-sql-testing -- throughput "$rounds")
benches/publish.sh sql "benches/sql.sh $rounds" <<<"$result"
result=$(cargo run --quiet --release --package selvedge-sql-testing -- timer-throughput $((rounds / 5 + 1)) 1000000)
benches/publish.sh timers "benches/sql.sh $rounds" <<<"$result"
result=$(cargo run --quiet --release --package selvedge-sql-testing -- outbox-throughput $((rounds / 5 + 1)) 1000000)
benches/publish.sh outbox "benches/sql.sh $rounds" <<<"$result"
