#!/usr/bin/env bash
# Measures `selvedge trace` on logs of LoomAgent and of bookings: lines per second of CPU time (user and system, one thread) and peak resident memory
# of the whole process. Each row of the table has a log that is ten times as long as the one before. Prints and publishes the result.
#
#   benches/trace.sh [LINES]        (Debian: time jq)
set -euo pipefail
cd "$(dirname "$0")/.."
lines=${1:-1000000}

source benches/measure.sh

# bookings LINES: each line is a new row, and every hundredth a show. The last line books a seat again, and a show that does not exist.
bookings() {
    awk -v lines="$1" 'BEGIN {
        for (line = 0; line < lines - 1; line++) {
            if (line % 100 == 0) printf "{\"entity\":\"Show\",\"row\":{\"id\":%d,\"state\":\"OnSale\"}}\n", line / 100
            else printf booking(), line, line / 100, line * 7919 % 10000019
        }
        printf booking(), 0, -1, 7919
    }
    function booking() { return "{\"entity\":\"Booking\",\"row\":{\"id\":%d,\"show\":%d,\"seat\":%d,\"state\":\"Held\"}}\n" }'
}

{
    printf '| log | lines | CPU seconds | lines per CPU second | peak MiB |\n| --- | ---: | ---: | ---: | ---: |\n'
    for kind in commands rows bookings; do
        for count in $((lines / 10)) "$lines"; do
            measured=(/usr/bin/time --quiet -f '%U %S %M' -o "$place/time" "$release/selvedge" trace)
            if [[ $kind == bookings ]]; then
                bookings "$count" >"$place/log"
                "${measured[@]}" benches/bookings.life "$place/log" >"$place/report" || true
                [[ $(grep -c "line $count breaks the rule" "$place/report") == 2 ]] || { cat "$place/report" >&2; exit 1; }
            else
                "$release/log" "$kind" "$count" >"$place/log"
                "${measured[@]}" loom_agent "$place/log" >/dev/null
            fi
            awk -v kind="$kind" -v count="$count" '{ cpu = $1 + $2; printf "| %s | %d | %.2f | %d | %.1f |\n", kind, count, cpu, count / cpu, $3 / 1024 }' "$place/time"
        done
    done
} >"$place/published"
benches/publish.sh trace "benches/trace.sh $lines" <"$place/published"
