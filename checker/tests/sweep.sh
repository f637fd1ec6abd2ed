#!/usr/bin/env bash
# Checks each declaration in the repository of a release, and fails if a rule has lost the proof or the violation that it had then.
#
#   checker/tests/sweep.sh RELEASE [PART OF A PATH]...          (Debian: jq z3)
#   checker/tests/sweep.sh --record PROGRAM RELEASE             writes decided.tsv with the `selvedge` of that release
set -euo pipefail
cd "$(dirname "$0")/../.."
export LC_ALL=C

fail() {
    echo "error: $1" >&2
    exit 1
}

# Lists the files of the release, and writes both sides of each pair `«faulty¦right»` to files of their own.
declarations() {
    local pair
    for pair in checker/tests/unbounded/trades/*.txt; do
        awk -F '[ :]' '/^# / { file = $2 ".pair"; next } { print >file }' "$pair"
    done
    for pair in *.pair; do
        LC_ALL=C.UTF-8 sed -zE 's/«([^¦]*)¦[^»]*»/\1/g' "$pair" >"${pair%.pair}.faulty.life"
        LC_ALL=C.UTF-8 sed -zE 's/«[^¦]*¦([^»]*)»/\1/g' "$pair" >"${pair%.pair}.right.life"
    done
    find . -name '*.life' | cut -c3- | sort
}

# decided FILE: prints the violated rules and the proved ones. A file that is refused or takes ten minutes has none.
decided() {
    { timeout 600 "$program" check --quiet --threads 1 --format json "$1" 2>/dev/null || true; } |
        jq --raw-output --arg file "$1" '.systems[]?.rules[] |
            if .verdict == "violated" then [$file, .name, "violated"]
            elif .verdict == "holds" and .scope.extent == "unbounded" then [$file, .name, "proved"]
            else empty end | @tsv' | sort
}

for tool in jq z3; do
    command -v "$tool" >/dev/null || fail "\`$tool\` is not installed"
done

is_recording=false
if [[ ${1:-} == --record ]]; then
    is_recording=true program=${2:?--record takes a program}
    shift 2
else
    program=${SELVEDGE_PROGRAM:-${CARGO_TARGET_DIR:-target}/release/selvedge}
    [[ -v SELVEDGE_PROGRAM ]] || cargo build --quiet --release
fi
program=$(realpath -e "$program")
release=${1:?name a release, such as e0a9e2f9}
table=$PWD/checker/tests/decided.tsv
$is_recording || [[ -s $table ]] || fail "$table is missing; \`--record\` writes it"

place=$(mktemp -d)
trap 'rm -rf "$place"' EXIT
git archive "$release" | tar -x -C "$place"
cd "$place"
declarations >files

if $is_recording; then
    while read -r file; do decided "$file"; done <files >recorded
    cp recorded "$table"
    exit
fi

cut -f1 "$table" | uniq | grep -F -f <(printf '%s\n' "${@:2}") >files || fail "no declaration has such a path"
while read -r file; do
    awk -v file="$file" '$1 == file' "$table" | tee -a expected | comm -23 - <(decided "$file") | tee -a lost
done <files
echo "$(wc -l <lost) of $(wc -l <expected) results in $(wc -l <files) declarations are lost"
[[ ! -s lost ]]
