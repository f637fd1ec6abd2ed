# The common part of the scripts that measure the model checker: `source benches/measure.sh TOOL...` fails unless these tools are
# installed, builds the programs in $release, and creates the temporary folder $place.
source benches/figures.sh
for tool in jq /usr/bin/time "$@"; do
    command -v "$tool" >/dev/null || { echo "error: \`$tool\` is not installed (Debian: spin rumur gcc jq time)" >&2; exit 2; }
done
# With a benchmark among the targets, Cargo chooses the features of `cargo bench` and shares its build.
cargo build --quiet --release --package selvedge-checker --package selvedge-benches --bins --bench instructions
release=${CARGO_TARGET_DIR:-target}/release
place=$(mktemp -d)
trap 'rm -rf "$place"' EXIT
declare -A cpu wall peak

# measure NAME ROUNDS COMMAND...: writes the output to $place/NAME.out. Sets cpu[NAME] and wall[NAME] to the mean seconds of a round, and
# peak[NAME] to the largest resident size in bytes.
measure() {
    local name=$1 rounds=$2
    shift 2
    rounds=$rounds out=$place/$name.out /usr/bin/time -f '%U %S %e %M' -o "$place/time" \
        bash -ec 'for ((round = 0; round < rounds; round++)); do "$@" >"$out"; done' measure "$@" ||
        { echo "error: \`$*\` has failed with the exit code $?:" >&2; tail -n 20 "$place/$name.out" >&2; return 1; }
    read -r "cpu[$name]" "wall[$name]" "peak[$name]" < <(awk -v rounds="$rounds" '{ printf "%f %f %.0f\n", ($1 + $2) / rounds, $3 / rounds, $4 * 1024 }' "$place/time")
}

# seconds FIELDS COMMAND...: runs a command once, and prints the sum of these fields of bash's `time`, such as '%3U %3S'. The exit code 1
# is no failure, since a check reports a violation with it.
seconds() {
    local TIMEFORMAT=$1
    shift
    { time "$@" >"$place/seconds.out" 2>&1 || (($? == 1)); } 2>"$place/time" ||
        { echo "error: \`$*\` has failed:" >&2; tail -n 20 "$place/seconds.out" >&2; return 1; }
    awk '{ print $1 + $2 }' "$place/time"
}

# median EXPRESSION FILE: prints the median of an awk expression over the lines of a file, whose number is odd
median() { awk "{ print $1 }" "$2" | sort -g | awk '{ values[NR] = $0 } END { print values[(NR + 1) / 2] }'; }
