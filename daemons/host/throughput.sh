#!/usr/bin/env bash
# throughput.sh PROGRAM [ROUNDS [SECONDS]]: compares an optimised `selvedge-host` with nginx, on loopback.
# Both split requests 9 to 1 between the same two servers, keep connections open, and set forwarding headers.
# Needs nginx, wrk, curl and jq, and three free ports from $PORT.
set -euo pipefail
program=$(realpath "$1") rounds=${2:-5} seconds=${3:-3} port=${PORT:-17440}
api=http://127.0.0.1:$port/apis/forms.takoform.com/v2 forms=https://edge.forms.takoform.com/forms
work=$(mktemp -d)
cd "$work"

send() { curl -sf -H "Authorization: Bearer token-of-the-benchmark" -H "Content-Type: application/json" "$@"; }
await() {
    for _ in {1..300}; do "$@" >/dev/null && return; sleep 0.1; done
    cat log >&2
    return 1
}
has_succeeded() { send "$api/operations/$1" | jq -e '.status == "succeeded"'; }
finish() {
    set +e
    send -o /dev/null -X DELETE "$api/resources/wd-1" -H "Idempotency-Key: delete-benchmark" -H "Takoform-Expected-Generation: 1" &&
        await has_succeeded op-2
    kill $(jobs -p)
    wait
    rm -r "$work"
}
trap finish EXIT

# run-nginx NAME PROCESSES CONFIGURATION
cat >run-nginx <<'END'
echo "daemon off; pid $1.pid; worker_processes $2; events {} http { access_log off; keepalive_requests 1000000; $3 }" >"$1.conf"
exec nginx -p "$PWD" -e stderr -c "$1.conf"
END

digest=$(printf %s token-of-the-benchmark | sha256sum | cut -c -64)
echo '{"principals": [{"name": "a", "tokenSha256": "'"$digest"'", "spaces": ["a"]}]}' >tokens
chmod 600 tokens
jq -n --arg form $forms/WorkerVersion/0.6.0/ '{workers: [{uid: "w", space: "a", versions: [("old", "new") | {uid: ., $form,
    provides: ["fetch"], server: {}, program: ["sh", "run-nginx", ., "1", "server { listen 127.0.0.1:{port}; return 200 hello; }"]}]}]}' >workers
"$program" --listen "127.0.0.1:$port" --traffic "w=127.0.0.1:$((port + 1))" --store state --token-file tokens --workers workers &>log &
host=$!
await send "$api/forms"
jq -n --arg form $forms/WorkerDeployment/0.5.0/ '{$form, space: "a", name: "w", spec: {worker: {resourceUid: "w"}, versions: [
    {workerVersion: {resourceUid: "old"}, weight: 9000}, {workerVersion: {resourceUid: "new"}, weight: 1000}]}}' |
    send -o /dev/null "$api/resources" -H "Idempotency-Key: create-benchmark" -d @-
await has_succeeded op-1

address() { grep -o '127.0.0.1:[0-9]*' "$1.conf"; }
sh run-nginx proxy "$(nproc)" "
    upstream w { server $(address old) weight=9; server $(address new); keepalive 64; keepalive_requests 1000000; }
    server { listen 127.0.0.1:$((port + 2)) reuseport; location / {
        proxy_pass http://w; proxy_http_version 1.1; proxy_set_header Connection ''; proxy_set_header Host \$http_host;
        proxy_set_header X-Forwarded-For \$remote_addr; proxy_set_header X-Forwarded-Host \$http_host;
        proxy_set_header X-Forwarded-Proto \$scheme; } }" &
nginx=$!
await curl -sf "http://127.0.0.1:$((port + 2))"

ticks() { for pid; do cat "/proc/$pid/stat"; done | awk '{ sum += $14 + $15 } END { print sum }'; }
# measure NAME PORT PID...
measure() {
    local before
    before=$(ticks "${@:3}")
    wrk -t1 -c64 -d"$seconds" "http://127.0.0.1:$2/" >result
    if grep -E 'Non-2xx|Socket errors' result >&2; then exit 1; fi
    awk -v name="$1" -v ticks=$(($(ticks "${@:3}") - before)) -v hertz="$(getconf CLK_TCK)" '/requests in/ { count = $1 }
        /Requests.sec/ { printf "%-5s %7d requests/s %6.1f CPU µs/request\n", name, $2, ticks / hertz / count * 1e6 }' result | tee -a results
}
for _ in $(seq "$rounds"); do
    measure host $((port + 1)) $host
    measure nginx $((port + 2)) $(pgrep -P $nginx)
done
awk '{ rate[$1] += $2; cpu[$1] += $4 }
    END { printf "host / nginx: %.2f of the requests, %.2f of the CPU time each\n", rate["host"] / rate["nginx"], cpu["host"] / cpu["nginx"] }' results
