#!/usr/bin/env bash
# Measures the compile time of a crate that declares a lifecycle, and of crates that implement a pump with `statum` and `smlang`: CPU
# seconds (user and system) of a clean build, and of a check after a change, both in the default dev profile. Each figure is the
# minimum of several rounds, because other processes only add time. For the check it also counts the compiler's instructions, which do
# not depend on other processes. Prints the result and publishes it in benches/RESULTS.md.
#
#   benches/downstream.sh [ROUNDS]                                                                               (Debian: valgrind)
set -euo pipefail
cd "$(dirname "$0")/.."
root=$PWD
rounds=${1:-3}
source benches/measure.sh valgrind
unset CARGO_INCREMENTAL CI RUSTFLAGS # with `CI`, Cargo is not incremental
peers=benches/benches/work/peers
version() { sed -n "s/^$1 = \"\(.*\)\"/\1/p" Cargo.toml; }

# package NAME DEPENDENCIES: creates a crate with these lines as dependencies, and its code from stdin
package() {
    mkdir -p "$place/$1/src"
    printf '[package]\nname = "%s"\nversion = "0.1.0"\nedition = "2024"\n\n[dependencies]\n%s\n\n[workspace]\n' "$1" "$2" >"$place/$1/Cargo.toml"
    cp Cargo.lock "$place/$1/"
    cat >"$place/$1/src/lib.rs"
}

# Prints the macro call of a declaration in this workspace.
declaration() { sed -n '/^selvedge::lifecycle! {/,/^}/p' "$1"; }

selvedge="selvedge = { path = \"$root/runtime\" }"
declaration model/src/loom_agent.rs | package agent "$selvedge"
declaration benches/src/pump.rs | package pump "$selvedge"
package statum "statum = \"$(version statum)\"" <"$peers/statum.rs"
{ grep -v '^use crate' "$peers/smlang.rs"; grep 'enum Happens' benches/src/single_pump.rs | sed 's/enum/pub enum/'; } |
    package smlang "smlang = \"$(version smlang)\""
package libraries "$(grep -E '^(proc-macro2|quote|syn|serde_core|serde_json) = ' Cargo.toml)" </dev/null

alone="selvedge = { path = \"$root/runtime\", default-features = false }"
sed -n '/^pub mod by_event/,/^}/p' benches/src/single_pump.rs | package standalone "$alone"
states=100 transitions=150 fields=1 rules=0 benches/declaration.sh machine |
    sed '/key id/d; s/^machine .*/selvedge::lifecycle! { #[standalone] machine Claim {/; $s/$/ }/' | package hundred "$alone"
"$release/selvedge" export rust tests/generated/chunked.life | package exported ''
package by_hand '' <"$peers/chunked.rs"

# least COMMAND...: prints the minimum of the CPU seconds of all rounds
least() {
    local TIMEFORMAT='%U %S' round
    for round in $(seq "$rounds"); do
        { time "$@" >"$place/log" 2>&1 || { cat "$place/log" >&2; exit 1; }; } 2>&1
    done | awk '{ cpu = $1 + $2 } NR == 1 || cpu < least { least = cpu } END { printf "%.2f", least }'
}

# Cargo builds dependencies from a registry without incremental compilation, so these are built in the same way.
clean() {
    rm -rf "$place/target"
    CARGO_INCREMENTAL=0 cargo build --quiet --manifest-path "$place/$1/Cargo.toml" --target-dir "$place/target"
}

touched() {
    touch "$place/$1/src/lib.rs"
    cargo check --quiet --manifest-path "$place/$1/Cargo.toml" --target-dir "$place/target"
}

# Runs the compiler, under callgrind for the crate that `COUNTED` names.
cat >"$place/rustc" <<'END'
#!/usr/bin/env bash
[[ " $* " != *" --crate-name ${COUNTED:-none} "* ]] ||
    exec valgrind --tool=callgrind --callgrind-out-file=/dev/null --log-file="$COUNTS" "$@"
exec "$@"
END
chmod +x "$place/rustc"

# instructions NAME: prints the instructions of a check after a change, in millions
instructions() {
    COUNTED=$1 COUNTS=$place/counts RUSTC_WRAPPER=$place/rustc touched "$1" 2>"$place/log" || { cat "$place/log" >&2; exit 1; }
    awk '/Collected/ { printf "%.0f", $NF / 1e6 }' "$place/counts"
}

{
    echo "| crate | clean build | times agent | check when touched | million instructions |"
    echo "| --- | ---: | ---: | ---: | ---: |"
    for name in agent pump statum smlang libraries; do
        cargo fetch --quiet --manifest-path "$place/$name/Cargo.toml"
        built=$(least clean "$name")
        touched "$name" 2>"$place/log"
        checked=$(rounds=$((rounds * 4)) least touched "$name")
        [[ $name != agent ]] || agent=$built
        [[ $name != statum ]] || statum=$built
        counted=$(instructions "$name")
        awk -v name="$name" -v built="$built" -v agent="$agent" -v checked="$checked" -v counted="$counted" \
            'BEGIN { printf "| %s | %.2f | %.2f | %.2f | %s |\n", name, built, built / agent, checked, counted }'
    done
    printf '\n| a standalone machine | CPU seconds | compared with |\n| --- | ---: | --- |\n'
    echo "| clean build of the exported \`tests/generated/chunked.life\` | $(rounds=15 least clean exported) | $(rounds=15 least clean by_hand) by hand |"
    echo "| that of the pump, with the macro and no default features | $(least clean standalone) | $statum for statum |"
    CARGO_INCREMENTAL=0 touched hundred 2>"$place/log"
    echo "| \`cargo check\`, not incremental, of 100 states and 150 transitions | $(CARGO_INCREMENTAL=0 least touched hundred) | |"
    printf '\nLoomAgent: %s lines declared; the pump: %s.\n' \
        "$(declaration model/src/loom_agent.rs | wc -l)" "$(declaration benches/src/pump.rs | wc -l)"
} >"$place/published"
benches/publish.sh downstream "benches/downstream.sh $rounds" <"$place/published"
