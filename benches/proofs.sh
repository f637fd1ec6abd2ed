#!/usr/bin/env bash
# Measures `selvedge check` with one thread, Z3 included, on two services. Publishes the result in benches/RESULTS.md.
#
#   benches/proofs.sh        (Debian: time jq z3)
set -euo pipefail
cd "$(dirname "$0")/.."
source benches/measure.sh z3

# row TITLE FILE: fails unless every rule holds
row() {
    measure check 1 "$release/selvedge" check "$2" --threads 1 --quiet
    printf '| %s | %s | %.1f |\n' "$1" "$(wc -l <"$2")" "${cpu[check]}"
}

cp examples/billing/billing.life "$place"
{
    printf '| declaration | lines | CPU seconds |\n| --- | ---: | ---: |\n'
    row 'the service template' examples/tickets/src/lifecycle.life
    row 'billing' "$place/billing.life"
    row 'billing, with its proof file' examples/billing/billing.life
} >"$place/published"
benches/publish.sh proofs benches/proofs.sh <"$place/published"
