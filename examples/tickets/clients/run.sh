#!/usr/bin/env bash
# Generates clients for TypeScript and Python from the OpenAPI description of the tickets, and runs them and schemathesis against the
# program. Fails on any warning of a generator. The tools are installed in target/clients.
#
#   cargo build --workspace --bins && examples/tickets/clients/run.sh [EXAMPLES]             (Debian: postgresql, python3-pip, npm)
#
# Without EXAMPLES this is the short form: only PostgreSQL, and 10 random requests for each operation of a customer.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
target=$(cd "$here/../../.." && realpath "${CARGO_TARGET_DIR:-target}")
tools=$target/clients
examples=${1:-10}
databases=(postgres ${1:+sqlite}) fuzzed=(customer ${1:+staff})
export NO_PROXY=127.0.0.1 NO_COLOR=1 PATH=$tools/python/bin:$tools/node_modules/.bin:$PATH

if ! cat "$here/requirements.txt" "$here/package.json" | cmp --silent - "$tools/installed"; then
    rm -rf "$tools" && mkdir -p "$tools" && cp "$here/package.json" "$tools"
    # uv installs the packages in a quarter of the time that pip needs.
    PIP_ROOT_USER_ACTION=ignore python3 -m pip install --quiet --no-compile --only-binary :all: --target "$tools/uv" uv==0.13.15
    uv() { "$tools/uv/bin/uv" "$@" --quiet --no-cache --no-python-downloads --system-certs; }
    uv venv --python python3 "$tools/python"
    uv pip install --python "$tools/python" --no-deps --only-binary :all: --requirements "$here/requirements.txt"
    npm install --prefix "$tools" --silent --no-audit --no-fund --ignore-scripts
    cat "$here/requirements.txt" "$here/package.json" >"$tools/installed"
fi

# The folder lies below the tools, where Node.js looks for packages. PostgreSQL needs one that its user can reach.
work=$(mktemp -d "$tools/run.XXXXXX") cluster=$(mktemp -d -p /tmp selvedge-postgres.XXXXXX) service=
programs=$(printf '%s\n' /usr/lib/postgresql/*/bin | sort -V | tail -n 1)
postgres() { (cd / && if ((EUID == 0)); then runuser -u nobody -- "$programs/$1" "${@:2}"; else "$programs/$1" "${@:2}"; fi); }
finish() {
    [[ -z $service ]] || kill "$service" || true
    postgres pg_ctl -D "$cluster/data" -m immediate stop &>/dev/null || true
    rm -rf "$work" "$cluster"
}
trap finish EXIT
cd "$work"

# quietly COMMAND...: fails if the command does, or if it mentions a warning
quietly() {
    local output
    if ! output=$("$@" 2>&1) || grep -qiE 'warn|⚠' <<<"$output"; then
        printf '%s\nerror: `%s` has failed or warned\n' "$output" "$*" >&2
        return 1
    fi
}

describe() { "$target/debug/selvedge" export openapi "$here/../src/lifecycle.life" "$@"; }
describe -o whole.json
for actor in customer staff; do
    describe --actor "$actor" -o "$actor.json"
    quietly openapi-typescript "$actor.json" --output "$actor.d.ts"
done
cp "$here/booking.ts" "$here/booking.py" .
quietly tsc --strict --noUncheckedIndexedAccess --noUnusedLocals --target es2022 --module nodenext --skipDefaultLibCheck booking.ts
quietly openapi-python-client generate --path whole.json --meta none --output-path tickets --fail-on-warning
quietly ruff check --line-length 120 --select E,F,B,UP,ANN booking.py
quietly mypy --strict --follow-imports silent booking.py

python "$here/credentials.py" "$target/debug/selvedge-example-tickets"
python -B "$here/issuers.py" "$target/debug/selvedge-example-tickets"

((EUID != 0)) || chown nobody "$cluster"
postgres initdb --auth trust --username test --encoding UTF8 --no-locale --no-sync -D "$cluster/data" >/dev/null
postgres pg_ctl --wait -D "$cluster/data" -o "-k $cluster -c listen_addresses='' -c fsync=off" -l "$cluster/log" start >/dev/null

# The service may refuse a request that fits the description: a forged cursor, a reused key, or a text that PostgreSQL cannot store.
checks=(--checks all --exclude-checks positive_data_acceptance)
for database in "${databases[@]}"; do
    url=sqlite:tickets.db
    [[ $database == sqlite ]] || url="postgres:///postgres?user=test&port=5432&host=$cluster"
    DATABASE_URL=$url quietly "$target/debug/selvedge-example-tickets" create-database
    : >output
    ADDRESS=127.0.0.1:0 DATABASE_URL=$url "$target/debug/selvedge-example-tickets" >output 2>log &
    service=$!
    until address=$(sed -n 's/^listening on //p' output) && [[ -n $address ]]; do
        kill -0 "$service" || { cat log >&2; exit 1; }
        sleep 0.05
    done
    echo "== $database"
    node booking.js "$address"
    python booking.py "$address"
    for actor in "${fuzzed[@]}"; do
        # This tenant has the rows of the client above.
        schemathesis run "$actor.json" --url "$address" -H 'x-tenant: python' -H 'x-user: ann' -H "x-role: $actor" "${checks[@]}" \
            --max-examples "$examples" --seed 1 --generation-database none >report || { cat report log >&2; exit 1; }
        grep ' generated, ' report
    done
    kill "$service" && wait "$service"
    service=
done
