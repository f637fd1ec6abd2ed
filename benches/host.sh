#!/usr/bin/env bash
# Compares `selvedge-host` with nginx as a proxy. Publishes the result in benches/RESULTS.md.
#
#   benches/host.sh        (Debian: nginx-light wrk curl jq)
set -euo pipefail
cd "$(dirname "$0")/.."
for tool in nginx wrk curl jq; do
    command -v "$tool" >/dev/null || { echo "error: \`$tool\` is not installed (Debian: nginx-light wrk curl jq)" >&2; exit 2; }
done

cargo build --quiet --release --package selvedge-host --features http
results=$(daemons/host/throughput.sh "${CARGO_TARGET_DIR:-target}/release/selvedge-host" 9)
awk -v nginx="nginx $(nginx -v 2>&1 | sed 's|.*/||')" '
    $3 == "requests/s" { rounds[$1]++; rate[$1] += $2; cpu[$1] += $4 }
    function row(title, name) {
        printf "| %s | %.0f | %.2f | %.1f |\n", title, rate[name] / rounds[name], rate["host"] / rate[name], cpu[name] / rounds[name]
    }
    END {
        print "| proxy | requests a second | the host divided by it | processor time of a request, µs |\n| --- | ---: | ---: | ---: |"
        row("`selvedge-host`", "host")
        row(nginx, "nginx")
    }' <<<"$results" | benches/publish.sh host benches/host.sh
