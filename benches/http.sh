#!/usr/bin/env bash
# Compares the throughput of the router of `selvedge-http` with hand-written handlers. Prints the result and publishes it in
# benches/RESULTS.md. Fails if the router reaches less than 0.9 of them.
#
#   benches/http.sh [ROUNDS]                                                                                   (Debian: postgresql)
set -euo pipefail
cd "$(dirname "$0")/.."
rounds=${1:-101}
# Only other tests of this binary use the engine.
rows=$(CI=1 SELVEDGE_SCALE=$rounds cargo test --quiet --release --package selvedge-example-payments --test payments_service \
    --config profile.release.package.selvedge-engine.opt-level=0 -- --nocapture --test-threads=1 throughput:: | grep '^|')
result="| database | router, commands a second | hand-written | router divided by it |
| --- | ---: | ---: | ---: |
$rows"
benches/publish.sh http "benches/http.sh $rounds" <<<"$result"
awk -F'|' 'NR > 2 && $5 + 0 < 0.9 { print "error: the router is too slow on" $2 >"/dev/stderr"; failed = 1 } END { exit failed }' <<<"$result"
