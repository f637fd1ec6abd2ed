#!/usr/bin/env bash
# Runs a target under libFuzzer with the stable toolchain, whose flags can instrument code for coverage.
#
#   fuzz/run.sh declaration|expand|wire RUNS [libFuzzer's options]      RUNS inputs, seed 1; fails with the first input that causes a fault
#   fuzz/run.sh declaration|expand|wire -max_total_time=60              runs for this number of seconds
#   fuzz/run.sh declaration|expand|wire 0                               runs only the initial inputs, in a build without instrumentation
set -euo pipefail
target=$1 runs=$2
shift 2
[[ $runs == -* ]] || runs=-runs=$runs
cd "$(dirname "$0")"
directory=${CARGO_TARGET_DIR:-target}
# `--cfg fuzzing`, which cargo-fuzz sets by default, would disable the spans of proc-macro2.
marks=(
    -Cpasses=sancov-module
    -Cllvm-args=-sanitizer-coverage-level=4
    -Cllvm-args=-sanitizer-coverage-inline-8bit-counters
    -Cllvm-args=-sanitizer-coverage-pc-table
    -Cllvm-args=-sanitizer-coverage-trace-compares
    -Cllvm-args=-simplifycfg-branch-fold-threshold=0
    -Ccodegen-units=1
)
# With an explicit target, cargo does not instrument procedural macros and build scripts.
host=$(rustc -vV | sed -n 's/^host: //p')
features=()
[[ $target != wire ]] || features=(--features systems)
if [[ $runs == -runs=0 ]]; then
    cargo build --quiet --bin "$target" "${features[@]}"
    program=$directory/debug/$target
else
    RUSTFLAGS="${marks[*]}" cargo build --quiet --release --target "$host" --bin "$target" "${features[@]}"
    program=$directory/$host/release/$target
fi
seeds=$(mktemp -d)
trap 'rm -r "$seeds"' EXIT
corpus=$directory/corpus/$target
mkdir -p "$corpus" "artifacts/$target" "$seeds/seeds"
touch "$seeds/seeds.dict"
SELVEDGE_SEEDS=$seeds/seeds "$program" "$corpus" "$seeds/seeds" -dict="$seeds/seeds.dict" \
    -artifact_prefix="artifacts/$target/" -seed=1 -timeout=20 -rss_limit_mb=4096 -print_final_stats=1 "$runs" "$@"
