#!/usr/bin/env bash
# Measures what each method of the plain check alone decides or saves. It checks checker/tests/corpus, and then once more without
# each method those designs that got their right verdict with a result of it. Publishes the table in benches/RESULTS.md.
#
#   benches/methods.sh [COUNT]      (Debian: z3)   with COUNT, only that many evenly spaced designs for a method that has over twice as many
#
# The single results stay in target/methods, so a run that was cut off goes on where it ended.
set -euo pipefail
cd "$(dirname "$0")/.."
command -v z3 >/dev/null || { echo "error: \`z3\` is not installed (Debian: z3)" >&2; exit 2; }

methods=(
    'arrangements' 'arrangements, without Z3' 'induction' 'runs' 'paths' 'inference' 'ranks' 'hangs' 'derived bounds'
)
count=${1:-1000000}
program=${SELVEDGE_PROGRAM:-${CARGO_TARGET_DIR:-target}/release/selvedge}
[[ -v SELVEDGE_PROGRAM ]] || cargo build --quiet --release
results=${CARGO_TARGET_DIR:-target}/methods/$(sha256sum <"$program" | cut -c1-16)

# score METHOD DESIGN: checks a design without a method, or with all if that is `none`. The result is a line with 1 for the
# right verdict or else 0, the number of proved rules of a right design, and the user and system time.
score() {
    local TIMEFORMAT='%U %S' file=$results/$1/$2 options=() status=0 is_right=0 proofs=0
    [[ ! -s $file ]] || return 0
    mkdir -p "$(dirname "$file")"
    case $1 in
    none) ;;
    *', without Z3') options=(--without-method "${1%,*}" --solver absent) ;;
    *) options=(--without-method "$1") ;;
    esac
    {
        time timeout 600 "$program" check --quiet --threads 1 --fail-fast --trace-methods "${options[@]}" \
            "checker/tests/corpus/$2.life" >"$file.report" 2>"$file.methods" || status=$?
    } 2>"$file.time"

    if grep -q 'Z3 reached its time limit' "$file.report"; then
        echo "error: Z3 ran out of time on $2, so the result depends on the machine" >&2
        return 255
    fi
    case $status:$2 in
    0:right/* | 1:faulty/*) is_right=1 ;;
    2:* | 130:*) cat "$file.methods" >&2 && return 255 ;;
    esac
    [[ $2 != right/* ]] || proofs=$(grep -cE '^ *holds +(always|never|eventually) .* for every value' "$file.report" || true)
    echo "$is_right $proofs $(<"$file.time")" >"$file"
}
export -f score
export program results

score_all() { xargs --no-run-if-empty --max-args 1 --max-procs "$(nproc)" bash -c 'score "$@"' score "$1"; }

designs() { (cd checker/tests/corpus && printf '%s\n' {right,faulty}/*.life | sed 's/\.life$//'); }

# has_added METHOD TRACE: succeeds if the number of results has changed during a method, or the check has ended with it
has_added() {
    awk -F '\t' -v method="method: $1" '
        /^method: / { has_added += is_running && $2 != results; is_running = index($1, method ":") == 1; results = $2 }
        END { exit !(has_added || is_running) }' "$2"
}

# uses METHOD TRACE: a design counts for "METHOD, without Z3" if its check ends with that method, and so before it needs Z3
uses() {
    case $1 in
    *', without Z3') [[ $(tail -n 1 "$2" | cut -f1) == "method: ${1%,*}:"* ]] ;;
    *) has_added "$1" "$2" ;;
    esac
}

designs_using() {
    local design
    for design in $(designs); do
        if grep -q '^1 ' "$results/none/$design" && uses "$1" "$results/none/$design.methods"; then
            echo "$design"
        fi
    done
}

row() {
    local users tried design
    users=$(designs_using "$1" | wc -l)
    tried=$(designs_using "$1" | awk -v all="$users" -v count="$count" 'all <= 2 * count || int(NR * count / all) > int((NR - 1) * count / all)')
    score_all "$1" <<<"$tried"
    for design in $tried; do
        paste "$results/none/$design" "$results/$1/$design"
    done | awk -v method="$1" -v users="$users" '
        { verdicts += $1 - $5; proofs += $2 > $6 ? $2 - $6 : 0; with += $3 + $4; without += $7 + $8 }
        END { printf "| %s | %d | %d | %d | %d | %.0f | %.0f |\n", method, users, NR, verdicts, proofs, with, without }'
}

designs | score_all none
{
    for design in $(designs); do
        echo "${design%/*} $(<"$results/none/$design")"
    done | awk '
        { all[$1]++; good[$1] += $2; seconds += $4 + $5 }
        END {
            printf "With all methods, %d of %d right designs pass and %d of %d faulty ones fail, in %.0f CPU seconds.\n\n",
                good["right"], all["right"], good["faulty"], all["faulty"], seconds
        }'
    echo '| method | designs to which it adds | tried without it | verdicts lost | proofs lost | CPU seconds with it | without it |'
    echo '| --- | ---: | ---: | ---: | ---: | ---: | ---: |'
    for method in "${methods[@]}"; do
        row "$method"
    done
} >"$results/published"
benches/publish.sh methods "benches/methods.sh${1:+ $1}" <"$results/published"
