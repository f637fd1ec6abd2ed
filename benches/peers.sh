#!/usr/bin/env bash
# Compares four checkers on nine bounded systems: `selvedge check`, SPIN and rumur on the exported systems, and stateright alone on
# the generated code. All have to find the same numbers of worlds and steps. Figures are CPU seconds (user and system) of one thread,
# without compilation. Selvedge also parses the declaration, evaluates every rule and reports paths; the others only explore.
# The tickets have time: SPIN and rumur get their system without clocks, and stateright cannot run them. The exact engine and SPIN take
# turns five times, except on the three largest systems, and their figures are medians.
# All known answers then take five such turns with SPIN, and the least ratio is published.
# A second table compares the symmetry reductions of Selvedge and rumur. The first has none.
#
#   benches/peers.sh        (Debian: spin rumur gcc time jq)
#
# Publishes the result in benches/RESULTS.md.
set -euo pipefail
cd "$(dirname "$0")/.."
source benches/measure.sh spin rumur cc

# SPIN's stack and hash table, as large as the largest system needs them.
roomy=(-m2000000 -w22)

# two_digits SECONDS: the third digit is noise
two_digits() { awk -v seconds="$1" 'BEGIN { print sprintf("%.2g", seconds) + 0 }'; }

# cell SECONDS RATIO [PREFIX]
cell() { printf ' %s%s (%.1f×) |' "${3:-}" "$(two_digits "$1")" "$2"; }

# build_spin FILE BOUND: exports this bound to $place/model.pml and $place/model.m, and compiles the verifier of SPIN to $place/spin.pan
build_spin() {
    "$release/selvedge" export promela "$1" --bound "$2" --without-rules -o "$place/model.pml"
    "$release/selvedge" export murphi "$1" --bound "$2" --without-rules -o "$place/model.m"
    # SPIN would round its counts to eight digits.
    (cd "$place" && spin -a model.pml && sed -i 's/%9.8g/%9.0f/' pan.c && cc -O2 -DSAFETY -DNOREDUCE -o spin.pan pan.c) >/dev/null
}

# size CHECKER: prints the numbers of worlds and steps in $place/CHECKER.out
size() {
    local output=$place/$1.out first
    case $1 in
    exact) jq -r '.systems[0] | "\(.worlds) \(.steps)"' "$output" ;;
    rumur) sed -n 's/^[[:space:]]*\([0-9]*\) states, \([0-9]*\) rules fired.*/\1 \2/p' "$output" ;;
    stateright) sed -n 's/^\([0-9]*\) worlds, \([0-9]*\) steps$/\1 \2/p' "$output" ;;
    spin)
        # Where rows exist from the start, SPIN has one more state, with a step to each first world.
        first=$(grep -c '^startstate "first world' "$place/model.m" || true)
        awk -v first="$first" '/states, stored/ { w = $1 - (first > 0) } /transitions \(= stored/ { printf "%d %.0f\n", w, $1 - 1 - first }' "$output"
        ;;
    esac
}

# require_same_size TITLE PEER...: times can be compared only if each peer has explored the system that the exact engine has
require_same_size() {
    local peer found expected
    expected=$(size exact)
    for peer in "${@:2}"; do
        found=$(size "$peer")
        if [[ $found != "$expected" ]]; then
            echo "error: $1: $peer finds ${found:-no} worlds and steps, the exact engine $expected" >&2
            exit 1
        fi
    done
}

# race TITLE FILE BOUND EXACT...: prints the row of one bound. EXACT is the command that checks it with the exact engine.
race() {
    local title=$1 file=$2 bound=$3 name peers=(rumur)
    shift 3
    build_spin "$file" "$bound"
    (cd "$place" && rumur --quiet --deadlock-detection off --threads 1 --output rumur.c model.m && cc -O3 -march=native -o rumur.pan rumur.c -lpthread)

    "$@" >"$place/exact.out" || (($? == 1))
    "$place/spin.pan" "${roomy[@]}" >"$place/spin.out"
    if [[ -z ${without_code:-} ]]; then
        peers+=(stateright)
        measure stateright 1 "$release/bare" "$file" "$bound"
    fi
    measure rumur 1 "$place/rumur.pan"
    require_same_size "$title" spin "${peers[@]}"

    pair_with_spin "$@"
    cpu[exact]=$(median '$1' "$place/pairs")
    printf '| %s | %s | %s |' "$title" "$(grouped "$(size exact | cut -d' ' -f1)")" "$(two_digits "${cpu[exact]}")"
    cell "$(median '$2' "$place/pairs")" "$(median '$2 / $1' "$place/pairs")"
    cell "$(median '$3' "$place/pairs")" "$(median '$3 / $1' "$place/pairs")"
    for name in "${peers[@]}"; do
        cell "${cpu[$name]}" "$(jq -n "${cpu[$name]} / ${cpu[exact]}")"
    done
    [[ -z ${without_code:-} ]] || printf ' |'
    echo
}

# pair_with_spin EXACT...: writes $pairs lines to $place/pairs, with the CPU seconds of the exact engine, of SPIN, and of SPIN with the least
# stack and hash table that fit the results in $place/spin.out
pair_with_spin() {
    local fitted own roomy_spin fitted_spin
    read -ra fitted < <(awk '/depth reached/ { depth = $6 + 2 } /states, stored/ { printf "-m%d -w%d\n", depth, log($1) / log(2) + 2 }' "$place/spin.out")
    for _ in $(seq "${pairs:-5}"); do
        own=$(seconds '%3U %3S' "$@")
        roomy_spin=$(seconds '%3U %3S' "$place/spin.pan" "${roomy[@]}")
        fitted_spin=$(seconds '%3U %3S' "$place/spin.pan" "${fitted[@]}")
        echo "$own $roomy_spin $fitted_spin"
    done >"$place/pairs"
}

# Prints a sentence with the least ratio of SPIN's time to that of the exact engine on a known answer.
known_answers() {
    local folder=checker/tests/known_answers file bound exact ratio name
    for file in "$folder"/*.life "$folder"/created/*.life; do
        # It has more first worlds than an export lists. Its twin in `created` starts without rows.
        [[ $file != "$folder/tokenring.life" ]] || continue
        bound=$(awk '$1 == "bound" { print $2; exit }' "$file")
        build_spin "$file" "$bound"
        exact=("$release/selvedge" check "$file" --bound "$bound" --no-symmetry --threads 1 --quiet --format json)
        "${exact[@]}" >"$place/exact.out" || (($? == 1))
        "$place/spin.pan" "${roomy[@]}" >"$place/spin.out"
        require_same_size "$file" spin
        pair_with_spin "${exact[@]}"
        echo "$(median '$2 / $1' "$place/pairs") ${file#"$folder"/}"
    done >"$place/ratios"
    read -r ratio name < <(sort -g "$place/ratios")
    printf '\nOn each of the %d known answers that can be exported, SPIN takes at least %.1f times as long as Selvedge, in the median of five' \
        "$(wc -l <"$place/ratios")" "$ratio"
    printf ' paired runs. The least ratio is that of `%s`.\n' "$name"
}

# seats SIZE BOUND: prints the row of this number of seats and bookings. rumur gets two minutes.
seats() {
    local size=$1 bound=$2 worlds classes states
    sed "s/scalarset(N)/scalarset($size)/g" benches/seats.m >"$place/model.m"
    (cd "$place" && rumur --quiet --deadlock-detection off --symmetry-reduction heuristic --threads 1 --output rumur.c model.m &&
        cc -O3 -march=native -o rumur.pan rumur.c -lpthread)
    measure exact 3 "$release/selvedge" check checker/tests/engine/seats.life --bound "$bound" --symmetry --threads 1 --quiet --format json
    measure rumur 1 bash -c 'timeout 120 "$0" || (($? == 124))' "$place/rumur.pan"
    worlds=$(grep -m1 -o '"worlds": [0-9]*' "$place/exact.out")
    classes=$(jq -r '.systems[0].orbits' "$place/exact.out")
    states=$(sed -n 's/^[[:space:]]*\([0-9]*\) states, [0-9]* rules fired.*/\1/p' "$place/rumur.out")
    printf '| %s | %s | %s | %s | %s |' "$size" "$(grouped "${worlds#*: }")" "$(grouped "$classes")" "$(two_digits "${cpu[exact]}")" \
        "$(grouped "${states:-stopped}")"
    cell "${cpu[rumur]}" "$(jq -n "${cpu[rumur]} / ${cpu[exact]}")" "$([[ -n $states ]] || echo 'over ')"
    echo
}

# checked TITLE FILE BOUND
checked() { race "$@" "$release/selvedge" check "$2" --bound "$3" --no-symmetry --threads 1 --quiet --format json; }

{
    printf '| system, bound | worlds | Selvedge | %s | SPIN, memory fitted | %s | stateright %s |\n| --- | ---: | ---: | ---: | ---: | ---: | ---: |\n' \
        "$(spin -V | sed 's/Spin Version \([0-9.]*\).*/SPIN \1/')" "$(rumur --version 2>&1 | sed 's/Rumur version v\([0-9.]*\).*/rumur \1/')" \
        "$(sed -n '/^name = "stateright"$/{n;s/version = "\(.*\)"/\1/p}' Cargo.lock)"
    without_code=yes checked "faulty commitment" checker/tests/known_answers/acp_nb_wrong.life model
    checked "readers and writers" checker/tests/known_answers/created/rw.life model
    checked "atomic commitment" checker/tests/known_answers/created/acp_sb.life model
    checked "token ring" checker/tests/known_answers/created/tokenring.life model
    checked 'WorkerDeployment, `ci`' model/src/worker_deployment.rs ci
    checked 'WorkerDeployment, `wide`' model/src/worker_deployment.rs wide
    pairs=1 checked 'two-phase commit, `eight`' checker/tests/engine/two_phase.life eight
    pairs=1 checked 'LoomAgent, `peers`' model/src/loom_agent.rs peers
    { sed '$d' examples/tickets/src/lifecycle.life; cat benches/tickets.bound; echo '}'; } >"$place/tickets.life"
    pairs=1 without_code=yes checked "tickets with two bookings" "$place/tickets.life" model
    printf '\nUp to WorkerDeployment, the figures of Selvedge and SPIN are medians of five paired runs. SPIN clears its stack and its hash table first,'
    printf ' so *memory fitted* has the least sizes of both that the system needs, which a user knows only after a first run.\n'
    known_answers
    printf '\n| seats and bookings | worlds | classes | Selvedge with symmetry | states of rumur | rumur with symmetry |\n| ---: | ---: | ---: | ---: | ---: | ---: |\n'
    seats 6 six
    seats 8 eight
    seats 10 ten
} >"$place/published"
benches/publish.sh peers benches/peers.sh <"$place/published"
