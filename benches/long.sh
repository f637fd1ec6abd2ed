#!/usr/bin/env bash
# The long forms of the random tests that guard a verdict or stored data.
# The output of each run, with its counts of decided and undecided cases, stays in target/long.
#
#   benches/long.sh [--percent N] [NAME...]      all runs if none is named, at this part of their size
#   benches/long.sh --list
set -euo pipefail
cd "$(dirname "$0")/.."

# Each line is `run NAME FACTOR SUBJECT COMMAND...`. The factor multiplies the size that a test has in CI.
all_runs() {
    run compiled 50 'generated code and the interpreter, through the macro and rustc' tests checker \
        random::compiled time::random::timed_paths outside::random::generated_services unbounded::compiled::
    run expressions 40 'rustc, the interpreter, generated code and the encoding for Z3, on random expressions' tests checker random::rust::
    run databases 200 'generated code on both databases, and the interpreter' databases
    run engines 40 'the three engines, the step cache, symmetry, and explicit queues of messages' tests checker \
        random::engines_agree_on rows_are_related no_fault_of_random soundness::keys:: soundness::classes:: outside::random::engines_agree
    run zones 45 'zones, their reductions, and ticks of 1 ms' tests checker \
        time::random::zones_agree time::without_clocks::random time::symmetry::random time::in_flight::zones
    run proofs 30 'proofs, bounded searches, and ticks of 1 ms' tests checker unbounded::random:: time::random::induction
    run progress 100 'ranks and hangs, and the complete search' tests checker progress::random progress::counters progress::messages::no_proof
    run laws 8 'a bound, its order, a proof file or `--unbounded` loses no result of a random declaration' tests checker plan::laws
    run corpus 1 'the same, and a wider integer, for each decided design of the corpus' corpus
    run designs 4 'all fixed designs are proved, and their faulty twins refuted' tests checker \
        unbounded::inference::the_rules unbounded::services::the_rules_of_other unbounded::services::each_planted
    run logs 40 '`trace` and brute force' tests checker random::logs::
    run diff 36 '`diff` and brute force' tests checker diff::random::
    run migrations 34 '`migrate` and brute force' tests checker migrations::random
    run refusals 40 '`migrate` passes no version that `check` refutes' tests checker laws::migrations
    run chains 30 'the rows after two migrations under load, on both databases' tests databases oracle::migrations
    run running 38 'real workers on both databases, the checker, its proofs, and `trace`' tests databases oracle:: --skip oracle::migrations
    run kills 60 'no command, timer or charge is lost or doubled when a process is killed' kills
    run crashes 20 "no request is lost or repeated when the host's disk fails" tests host ha_16_a_crash_at_any_point
}

# tests BINARY FILTER...: runs tests of both tiers with the factor
tests() {
    local filter
    for filter in "${@:2}"; do
        [[ $filter != --skip ]] || break
        [[ $(cargo test --quiet --workspace --test "$1" -- --list "$filter") == *': test'* ]] || fail "no test matches $filter"
    done
    SELVEDGE_SCALE=$factor cargo test --quiet --workspace --test "$1" -- --include-ignored --nocapture "${@:2}"
}

# The program starts Cargo. Without the variable, rustup would choose the compiler of each dependency by that crate's own files.
databases() { RUSTC=$(rustc --print sysroot)/bin/rustc "$target/debug/selvedge-sql-testing" compiled "$factor"; }

# Tests each design in a process of its own. One that has passed with the same program and text is left out, so a run that was cut
# off goes on where it ended.
corpus() {
    local program designs passed
    program=$(cargo test --workspace --test checker --no-run --message-format json |
        jq --raw-output 'select(.target.name == "checker" and .target.kind == ["test"]) | .executable')
    designs=$(basename -s .life checker/tests/corpus/*/*.life | sort -u |
        awk -v percent="$percent" 'percent >= 100 || int(NR * percent / 100) > int((NR - 1) * percent / 100)')

    passed=$target/long/passed-designs/$(sha256sum <"$program" | cut -c1-16)
    export program passed
    export -f laws_of_design
    mkdir -p "$passed"
    xargs --max-args 1 --max-procs "$(nproc)" bash -c 'laws_of_design "$1"' design <<<"$designs"
}

laws_of_design() {
    local stamp output
    stamp=$passed/$1-$(cat checker/tests/corpus/*/"$1.life" | sha256sum | cut -c1-16)
    [[ ! -e $stamp ]] || return 0
    if output=$(SELVEDGE_DESIGN=$1 "$program" --ignored corpus::laws::nothing_that 2>&1) && [[ $output == *' 1 passed'* ]]; then
        touch "$stamp"
        echo "$1 has passed in $SECONDS s"
    else
        printf '%s\n%s has failed\n' "$output" "$1"
        return 1
    fi
}

kills() {
    local program=$target/debug/selvedge-sql-testing count=$((5 * factor))
    "$program" kills "$count"
    "$program" timer-kills "$count" "$((count * 1000))"
    "$program" charge-kills "$count" >"$log.jsonl"
    "$target/debug/selvedge" trace sql/testing/src/orders.life "$log.jsonl"
}

fail() {
    echo "error: $1" >&2
    exit 1
}

run() {
    local name=$1 factor=$((($2 * percent + 99) / 100)) subject=$3
    local log=$target/long/$name TIMEFORMAT="$name: %0R s; CPU: %0U s user, %0S s system"
    [[ " ${asked[*]} " == *" $name "* ]] || return 0

    echo "$name: $subject"
    # As the condition of an `if`, the command would go on after an error.
    : >"$log"
    set +e
    time (set -e; "${@:4}" >>"$log" 2>&1)
    local status=$?
    set -e

    if ((status != 0)); then
        tail -n 40 "$log" >&2
        failed+=("$name")
    fi
}

known=$(run() { echo "$1"; } && all_runs)
percent=100
case ${1:-} in
--list) exec echo "$known" ;;
--percent) percent=${2:-} && shift 2 ;;
esac
[[ $percent =~ ^[1-9][0-9]*$ ]] || fail "\`--percent\` takes a positive number, such as 10"
for name in "$@"; do
    grep -qxF -- "$name" <<<"$known" || fail "no long run is called \`$name\`; \`--list\` names them"
done
read -ra asked <<<"${*:-${known//$'\n'/ }}"

# A test that lacks a program must fail, and not be skipped.
export CI=1
shopt -s inherit_errexit
target=${CARGO_TARGET_DIR:-target}
failed=()

cargo test --quiet --workspace --no-run
mkdir -p "$target/long"
all_runs
((${#failed[@]} == 0)) || fail "these runs failed: ${failed[*]}"
