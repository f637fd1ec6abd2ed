#!/usr/bin/env bash
# Publishes each crate of the workspace whose version the registry lacks. So a run that was cut off can be repeated.
#
#   packaging/publish.sh REGISTRY [--no-verify]      REGISTRY is `crates-io`, or one of Cargo's configuration
#
# It first builds all packages, unless `--no-verify` is given. If the registry limits the rate of new crates, it waits.
# A published version is final: a change to its crate needs a new version of all.
set -euo pipefail
cd "$(dirname "$0")/.."
[[ $* =~ ^[a-z][a-z0-9_-]*( --no-verify)?$ ]] || { echo "usage: $0 REGISTRY [--no-verify]" >&2; exit 2; }
registry=$1
place=$(mktemp -d)
trap 'rm -rf "$place"' EXIT

fail() {
    echo "error: $*" >&2
    exit 1
}

members=$(cargo tree --locked --workspace --depth 0 --prefix none --format '{p}' | sed -En 's/^(\S+) v(\S+).*/\1@\2/p')
declare -A is_published
excluded=()

# Asks the registry for each member that it has lacked so far. Within the workspace, Cargo would find the member itself.
exclude_published() {
    local crate
    for crate in $members; do
        if [[ ! -v is_published[$crate] ]] && (cd "$place" && cargo info --quiet --registry "$registry" "$crate" &>/dev/null); then
            echo "$crate is published"
            is_published[$crate]=yes
            excluded+=(--exclude "${crate%@*}")
        fi
    done
}

publish() { cargo publish --locked --workspace --registry "$registry" "${excluded[@]}" "$@"; }

# Sleeps until the time that the registry has named in its refusal.
wait_for_limit() {
    local again seconds
    again=$(grep -oP '429 Too Many Requests.* try again after \K.*? GMT' "$place/log") ||
        fail "a crate was not published. Mend the cause above, and run this script again"
    # A clock that is ahead of the registry's must not cause a flood of requests.
    seconds=$(($(date --date "$again" +%s) - $(date +%s)))
    echo "The registry takes the next crate after $again"
    sleep $((seconds > 0 ? seconds + 10 : 10))
}

exclude_published
publish --dry-run "${@:2}" || fail "a package does not build, so this run has published nothing"
until publish --no-verify 2>&1 | tee "$place/log"; do
    wait_for_limit
    exclude_published
done
