#!/usr/bin/env bash
# Measures how each subcommand, the language server and the macro grow with the size of a declaration: CPU seconds and peak memory, on a
# usual declaration and on ones that are ten times as large. benches/declaration.sh writes them.
#
#   benches/sizes.sh [SECONDS]        the limit for each run; 30 by default        (Debian: curl jq time z3)
#
# Publishes the result in benches/RESULTS.md.
set -euo pipefail
cd "$(dirname "$0")/.."
source benches/measure.sh curl z3
limit=${1:-30} root=$PWD
selvedge=$(realpath "$release/selvedge")

# A title, a form, and the sizes that differ from the usual ones.
shapes=(
    'usual machine'
    'states machine states=100 transitions=150'
    'transitions machine transitions=150'
    'fields machine fields=50'
    'rules machine rules=50'
    'guards machine guards=30'
    'inputs machine inputs=30'
    'all machine states=100 transitions=150 fields=50 rules=50'
    'context context'
    'entities context entities=30'
)

# Writes both versions of a declaration into the current folder, and the files that some subcommands read.
prepare() {
    env "${@:2}" "$root/benches/declaration.sh" "$1" >old.life
    env "${@:2}" version=2 "$root/benches/declaration.sh" "$1" >new.life
    if [[ $1 == machine ]]; then
        entity=Claim goal="self in S$(grep -oP 'final S\K\d+' old.life)" row='state: "S0", amount: 0'
    else
        entity=Folder0 goal='some row in Folder0: row in Closed' row='state: "Open"'
    fi
    sed "\$i reach end: $goal;" old.life >goal.life
    "$selvedge" check goal.life --quiet --rule end --format json >path.json
    jq --null-input --compact-output "range(1000) | { entity: \"$entity\", row: { id: tostring, $row } }" >rows.jsonl
    echo '{"protocol":1}' >answers.jsonl
    "$selvedge" export vectors old.life 2>/dev/null | jq --compact-output '{ id } + .expected' >>answers.jsonl

    local message
    for message in \
        '{"jsonrpc":"2.0","id":1,"method":"initialize","params":{"capabilities":{}}}' \
        '{"jsonrpc":"2.0","method":"initialized","params":{}}' \
        "$(jq -Rsc '{jsonrpc: "2.0", method: "textDocument/didOpen", params: {textDocument: {uri: "file:///old.life", languageId: "life", version: 1, text: .}}}' old.life)" \
        '{"jsonrpc":"2.0","id":2,"method":"textDocument/documentSymbol","params":{"textDocument":{"uri":"file:///old.life"}}}' \
        '{"jsonrpc":"2.0","id":3,"method":"shutdown"}' \
        '{"jsonrpc":"2.0","method":"exit"}'; do
        printf 'Content-Length: %d\r\n\r\n%s' "${#message}" "$message"
    done >session.lsp
    printf 'selvedge::lifecycle! {\n%s\n}\n' "$(<old.life)" >"$place/crate/src/lib.rs"
}

# Starts the explorer, and stops it when its checks have ended and it has served the first page.
explore() {
    local address
    coproc server { exec "$1" explore old.life --port 0 2>/dev/null; }
    read -r _ _ _ address _ <&"${server[0]}"
    until curl --silent --fail --location "$address" >page.html && ! grep -q 'still running' page.html; do sleep 0.2; done
    kill "$server_PID"
    wait || true
}
export -f explore

# task NAME: sets $command
task() {
    case $1 in
    check) command=("$selvedge" check old.life --threads 1 --quiet) ;;
    'check as HTML') command=("$selvedge" check old.life --threads 1 --quiet --format html) ;;
    lint | doc) command=("$selvedge" "$1" old.life) ;;
    fmt) command=("$selvedge" fmt goal.life) ;;
    graph) command=("$selvedge" graph old.life --entity "$entity" --format svg) ;;
    'export sql') command=("$selvedge" export sql old.life --dialect postgres) ;;
    export*) command=("$selvedge" export "${1#export }" old.life) ;;
    replay) command=("$selvedge" replay path.json --rule end) ;;
    trace) command=("$selvedge" trace old.life rows.jsonl --gaps) ;;
    conform) command=("$selvedge" conform --system old.life -- bash -c 'while read -r _ && read -r answer <&3; do echo "$answer"; done 3<answers.jsonl') ;;
    diff | migrate) command=("$selvedge" "$1" old.life new.life --quiet) ;;
    mutants) command=("$selvedge" mutants old.life --threads 1 --quiet) ;;
    explore) command=(bash -c 'explore "$0"' "$selvedge") ;;
    lsp) command=(bash -c 'exec "$0" lsp <session.lsp' "$selvedge") ;;
    macro) command=(cargo check --quiet --manifest-path "$place/crate/Cargo.toml") ;;
    esac
}
tasks=(check 'check as HTML' lint fmt doc graph 'export '{sql,openapi,promela,vectors} replay trace conform diff migrate mutants explore lsp macro)

# Prints the seconds and the mebibytes of $command. Every declaration is right, so it must succeed or be incomplete (4). Only `diff` has
# something to object to.
cell() {
    local status=0
    /usr/bin/time --quiet -f '%U %S %M' -o time timeout --signal KILL "$limit" "${command[@]}" >out 2>&1 || status=$?
    if ((status == 137)); then
        printf ' over %s |' "$limit"
    elif [[ $status != [04] && $name$status != diff1 ]]; then
        echo "error: \`${command[*]}\` has failed with the exit code $status:" >&2
        tail -n 20 out >&2
        exit 1
    else
        awk '{ printf " %.2f (%.0f) |", $1 + $2, $3 / 1024 }' time
    fi
}

mkdir -p "$place/crate/src"
printf '[package]\nname = "sized"\nedition = "2024"\n\n[dependencies]\nselvedge.path = "%s"\n\n[workspace]\n' "$root/runtime" >"$place/crate/Cargo.toml"
cp Cargo.lock "$place/crate"
echo 'pub use selvedge;' >"$place/crate/src/lib.rs"
export CARGO_TARGET_DIR=$place/target CARGO_INCREMENTAL=0
cargo check --quiet --manifest-path "$place/crate/Cargo.toml"

declare -A cells
head='| |' line='| --- |'
for shape in "${shapes[@]}"; do
    read -ra words <<<"$shape"
    head+=" ${words[0]} |" line+=' ---: |'
    cd "$place"
    prepare "${words[@]:1}"
    for name in "${tasks[@]}"; do
        task "$name"
        cells[$name]+=$(cell)
    done
done

cd "$root"
{
    printf '%s\n%s\n' "$head" "$line"
    for name in "${tasks[@]}"; do echo "| $name |${cells[$name]}"; done
} | benches/publish.sh sizes "benches/sizes.sh $limit"
