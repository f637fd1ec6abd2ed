#!/usr/bin/env bash
# Long versions of tests that run briefly after every change. Prints a row for each: subject, number of runs,
# result, name, seed, date, commit. A run that finds a fault fails and prints it.
#
#   benches/long.sh [texts|schema|commands|declarations|sizes|random|related|compiled|fuzz|threads|crashes|requests|logs|timed-logs|diff|clients|values|outbox|tables|rollout|kills|charges|operator|operator-histories|agent|host|unbounded|trades|services|migrations|keys|classes|zones|without-clocks|timed-proofs|messages|running|proofs|pages|faults|service]...     (all of them, if none is named)
set -euo pipefail
cd "$(dirname "$0")/.."
known=(texts schema commands declarations sizes random related compiled fuzz threads crashes requests logs timed-logs diff clients values outbox tables rollout kills charges operator operator-histories agent host unbounded trades services migrations keys classes zones without-clocks timed-proofs messages running proofs pages faults service)
asked=("${@:-${known[@]}}")
for name in "${asked[@]}"; do
    [[ " ${known[*]} " == *" $name "* ]] || { echo "error: no long run is called \`$name\`; known are ${known[*]}" >&2; exit 2; }
done
commit=$(git rev-parse --short HEAD)
[[ -z $(git status --porcelain --untracked-files=no) ]] || commit="$commit, changed"

# tests PACKAGE BINARY FILTERS: runs these tests of both tiers, optimised
tests() { cargo test --quiet --release --package "$1" --test "$2" -- --include-ignored --nocapture $3 2>&1; }

# tried COUNT PACKAGE BINARY FILTERS: the same, with the environment variable $variable set to COUNT
tried() { (export "$variable=$1" && tests "${@:2}"); }

row() { printf '| %s | %s | %s | `%s` | %s | %s | %s |\n' "$1" "$2" "$3" "$name" "$4" "$(date +%F)" "$commit"; }

for name in "${asked[@]}"; do
    case $name in
    pages)
        variable=SELVEDGE_ROWS
        found=$(tried 1000000 selvedge-sql-testing databases queries::scale) || { echo "$found"; exit 1; }
        most() { awk -v name="$1" '$0 ~ name && $NF > most { most = $NF } END { print most }' <<<"$found"; }
        row "pages of 10 rows throughout views" "1,000,000 rows" "at most $(most PostgreSQL) rows read on PostgreSQL, $(most SQLite) instructions on SQLite" none
        ;;
    texts)
        variable=SELVEDGE_TEXTS
        found=$(tried 10000000 selvedge-tests generated schema::texts) || { echo "$found"; exit 1; }
        taken=$(awk '/ taken, / { t += $2; r += $4; n += $6 } END { print t " accepted, " r " rejected, " n " no JSON" }' <<<"$found")
        row "changed JSON texts: both decoders, JSON Schema, interpreter" "10,000,000" "0 differences ($taken)" 3
        ;;
    schema)
        variable=SELVEDGE_DOCUMENTS
        found=$(tried 1000000 selvedge-tests generated schema_and_decoders_agree) || { echo "$found"; exit 1; }
        row "generated JSON documents: JSON Schema, generated decoders" "1,000,000" "0 differences" 1
        ;;
    commands)
        variable=SELVEDGE_COMMANDS
        found=$(tried 25000000 selvedge-checker checker random::commands::) || { echo "$found"; exit 1; }
        told=$(grep -o '[0-9]* of [0-9]* outcomes' <<<"$found" | paste -sd ';' | sed 's/;/; /g')
        row "random commands to three systems: typed calls, store, interpreter" "100,000,000" "0 differences ($told)" "1 to 4"
        ;;
    declarations)
        variable=SELVEDGE_CASES
        # Each kind of damage gets a share of this number; together they get about five sixths.
        cases=${SELVEDGE_CASES:-12200000}
        found=$(tried "$cases" selvedge-tests language robust::) || { echo "$found"; exit 1; }
        row "broken declarations: parsed, checked, formatted, documented" "$((cases * 50 / 61))" "0 panics" fixed
        ;;
    sizes)
        variable=SELVEDGE_SIZE
        cargo test --quiet --release --package selvedge-tests --test language --no-run
        TIMEFORMAT=%U
        half=$({ time tried 50000 selvedge-tests language many_of_each >/dev/null; } 2>&1)
        all=$({ time tried 100000 selvedge-tests language many_of_each >/dev/null; } 2>&1)
        awk -v all="$all" -v half="$half" 'BEGIN { exit !(all < 2.6 * half) }' || { echo "error: $all CPU seconds, and $half for half as many" >&2; exit 1; }
        row "declarations with up to 100,000 items of a kind" "19" "0 panics, $all CPU seconds; 50,000 of each $half" none
        ;;
    random)
        variable=SELVEDGE_DECLARATIONS
        found=$(tried 3334 selvedge-checker checker random::engines_agree_on) || { echo "$found"; exit 1; }
        row "random declarations: three engines" "10,000" "0 differences" "from 0"
        ;;
    related)
        variable=SELVEDGE_DECLARATIONS
        found=$(tried 10000 selvedge-checker checker 'rows_are_related no_fault_of_random') || { echo "$found"; exit 1; }
        row "random declarations with related rows: three engines; all mutants of 40 of them" "10,000" \
            "0 differences; $(grep -o '[0-9]* faults found' <<<"$found"), 0 hidden by the cache" "from 0"
        ;;
    logs)
        variable=SELVEDGE_LOGS
        found=$(tried 100000 selvedge-checker checker "random::logs:: --skip so_are_logs_with_time") || { echo "$found"; exit 1; }
        row "random logs: \`selvedge trace\`, brute force" "100,000" "0 differences ($(grep -o 'right: [^}]*[0-9]' <<<"$found"))" "from 0"
        row "random logs with rules, under every combination of options: \`selvedge trace\`, interpreter, brute force" "100,000" \
            "0 differences ($(sed -n 's/.*rules: Counts { \(.*\) }$/\1/p' <<<"$found"))" "from 0"
        ;;
    timed-logs)
        variable=SELVEDGE_LOGS
        found=$(tried 100000 selvedge-checker checker random::logs::so_are_logs_with_time) || { echo "$found"; exit 1; }
        row "logs with time: \`selvedge trace\`, interpreter, brute force" "100,000" "0 differences ($(grep -o 'declarations: [^}]*[0-9]' <<<"$found"))" "from 0"
        ;;
    diff)
        variable=SELVEDGE_PAIRS
        found=$(tried 10000 selvedge-checker checker diff::random::) || { echo "$found"; exit 1; }
        row "random declarations and mutants: \`selvedge diff\`, brute force" "10,000" "0 wrong answers ($(sed -n 's/.*mutants: {\(.*\)}/\1/p' <<<"$found"))" "from 0"
        row "the same with harmless edits, without Z3" "9,999" "$(grep -o '[a-z]*: [0-9]* of [0-9]* undecided' <<<"$found" | paste -sd ';')" "from 0"
        ;;
    keys)
        variable=SELVEDGE_DECLARATIONS
        found=$(tried 4000 selvedge-checker checker soundness::keys::) || { echo "$found"; exit 1; }
        row "random declarations about keys: symmetry and the step cache against the walk" "4,000" "0 differences" "from 0"
        ;;
    classes)
        variable=SELVEDGE_DECLARATIONS
        found=$(tried 10000 selvedge-checker checker soundness::classes::) || { echo "$found"; exit 1; }
        row "random declarations with related rows, half with something that tells keys apart: symmetry reduction against the walk" "10,000" \
            "0 differences ($(grep -o '[0-9]* were reduced.*replayed' <<<"$found"))" "from 0"
        ;;
    zones)
        variable=SELVEDGE_DECLARATIONS
        found=$(tried 10000 selvedge-checker checker time::random::zones_agree) || { echo "$found"; exit 1; }
        row "random declarations with time: zones, ticks of 1 ms" "10,000" "0 wrong verdicts ($(sed -n 's/.*timed: {\(.*\)}/\1/p' <<<"$found" | tr -d '"'))" "from 0"
        variable=SELVEDGE_COMPILED
        found=$(tried "${SELVEDGE_COMPILED:-10000}" selvedge-checker checker time::random::timed_paths) || { echo "$found"; exit 1; }
        row "the same, compiled: generated code, interpreter" "${SELVEDGE_COMPILED:-10000}" "0 differences ($(sed -n 's/.*replayed: //p' <<<"$found"))" "from 0"
        ;;
    without-clocks)
        variable=SELVEDGE_DECLARATIONS count=${SELVEDGE_DECLARATIONS:-4000}
        found=$(tried "$count" selvedge-checker checker time::without_clocks::random) || { echo "$found"; exit 1; }
        row "random declarations with time: search without clocks, plain zones" "$count" "0 differences ($(sed -n 's/.*without clocks: //p' <<<"$found"))" "from 0"
        found=$(tried "$((count / 20))" selvedge-checker checker "time::symmetry::random time::in_flight::zones") || { echo "$found"; exit 1; }
        row "zones with symmetry against plain zones; with commands in flight against the walk" "$((count / 20)) each" "0 differences" "from 0"
        ;;
    timed-proofs)
        variable=SELVEDGE_TIMED_PROOFS
        found=$(tried "${SELVEDGE_TIMED_PROOFS:-1000}" selvedge-checker checker time::random::induction) || { echo "$found"; exit 1; }
        row "random declarations with time: induction alone, ticks of 1 ms with late timers" "${SELVEDGE_TIMED_PROOFS:-1000}" \
            "0 wrong proofs ($(sed -n 's/.*timed proofs: {\(.*\)}/\1/p' <<<"$found" | tr -d '"'))" "from 0"
        ;;
    messages)
        variable=SELVEDGE_DECLARATIONS
        found=$(tried 1200 selvedge-checker checker outside::random::engines_agree) || { echo "$found"; exit 1; }
        row "random declarations with messages: three engines, explicit queues" "150" "0 differences" "from 0"
        variable=SELVEDGE_COMPILED
        found=$(tried "${SELVEDGE_COMPILED:-1000}" selvedge-checker checker outside::random::generated_services) || { echo "$found"; exit 1; }
        row "those with messages, compiled: generated code, interpreter" "${SELVEDGE_COMPILED:-1000}" "0 differences" "from 0"
        ;;
    unbounded)
        variable=SELVEDGE_DECLARATIONS
        found=$(tried 10000 selvedge-checker checker unbounded::random::) || { echo "$found"; exit 1; }
        row "random declarations: without a bound; three engines in bounds with more values and more rows" "10,000" "0 contradictions ($(sed -n 's/.*compared: //p' <<<"$found"))" "from 0"
        row "random declarations that need inferred invariants, against bounds" "1,000" "0 contradictions ($(sed -n 's/.*compared accounts: //p' <<<"$found"))" "from 0"
        row "random declarations with record keys, tenants, computed keys or messages: induction, bounds" "1,000" "0 contradictions ($(sed -n 's/.*compared keys: //p' <<<"$found"))" "from 0"
        variable=SELVEDGE_COMPILED
        found=$(tried "${SELVEDGE_COMPILED:-10000}" selvedge-checker checker unbounded::compiled::) || { echo "$found"; exit 1; }
        row "random declarations without a bound, compiled: generated code, interpreter" "${SELVEDGE_COMPILED:-10000}" "0 differences ($(sed -n 's/.*replayed: //p' <<<"$found"))" "from 0"
        ;;
    trades)
        variable=SELVEDGE_TRADES
        found=$(tried 24 selvedge-checker checker unbounded::inference::the_rules) || { echo "$found"; exit 1; }
        row "declarations without auxiliary rules, each with a faulty twin" "24" "all hold, all twins violated ($(sed -n 's/.*proved: //p' <<<"$found"))" fixed
        ;;
    services)
        variable=SELVEDGE_SERVICES
        found=$(tried 6 selvedge-checker checker unbounded::services::the_rules_of_other) || { echo "$found"; exit 1; }
        row "services with tenants, a timer and a provider, without lemmas" "6" "all 30 rules are proved" fixed
        variable=SELVEDGE_PLANTED
        found=$(tried 11 selvedge-checker checker unbounded::services::each_planted) || { echo "$found"; exit 1; }
        row "faults planted in the tickets, checked without a bound" "11" "each gets a path" fixed
        ;;
    migrations)
        variable=SELVEDGE_MIGRATIONS
        found=$(tried "${SELVEDGE_MIGRATIONS:-600}" selvedge-checker checker migrations::random) || { echo "$found"; exit 1; }
        row "random migrations: \`selvedge migrate\`, brute force" "${SELVEDGE_MIGRATIONS:-600}" "0 differences ($(sed -n 's/.*migrations: {\(.*\)}/\1/p' <<<"$found" | tr -d '"'))" "from 0"
        variable=SELVEDGE_CHAINS
        found=$(tried "${SELVEDGE_CHAINS:-200}" selvedge-sql-testing databases oracle::migrations) || { echo "$found"; exit 1; }
        row "chains of two random migrations on a database, with clients, timers and the outbox of both versions" \
            "${SELVEDGE_CHAINS:-200} on SQLite, half as many on PostgreSQL" "0 faults ($(sed -n 's/.*chains on //p' <<<"$found" | paste -sd ';'))" "from 0"
        ;;
    fuzz)
        # The number of inputs for each target. A valid declaration takes a thousand times as long as a document.
        for target in wire=10000000 declaration=1000000 expand=100000; do
            runs=${SELVEDGE_FUZZ:-${target#*=}} target=${target%=*}
            found=$(fuzz/run.sh "$target" "$runs" 2>&1) || { echo "$found"; exit 1; }
            marks=$(grep -o 'cov: [0-9]*' <<<"$found" | tail -1)
            row "$target under libFuzzer" "$runs" "0 faults (${marks#cov: } marks reached)" 1
        done
        ;;
    clients)
        cargo run --quiet --release --package selvedge-sql-testing -- load 1000000 >target/clients.jsonl
        cargo run --quiet --release -- trace sql/testing/src/stock.life target/clients.jsonl >&2
        row "commands of 64 clients on PostgreSQL: store in memory, \`selvedge trace\`" "1,000,000" "0 differences, 0 rules broken, 0 deadlocks" "0 to 999,999"
        ;;
    running)
        variable=SELVEDGE_DECLARATIONS
        found=$(tried "${SELVEDGE_DECLARATIONS:-4000}" selvedge-sql-testing databases oracle::) || { echo "$found"; exit 1; }
        for database in SQLite PostgreSQL; do
            counts=$(sed -n "s/.*runs on $database: //p" <<<"$found")
            row "random declarations that run on $database with the real workers: checker, \`selvedge trace\`" \
                "$(grep -o '[0-9]* declarations' <<<"$counts" | cut -d ' ' -f 1)" "0 disagreements ($counts)" fixed
        done
        ;;
    proofs)
        variable=SELVEDGE_PROOFS
        found=$(tried "${SELVEDGE_PROOFS:-1000}" selvedge-sql-testing databases oracle::proofs::) || { echo "$found"; exit 1; }
        row "random declarations: proofs without a bound, a bound, runs on SQLite with the real workers" "${SELVEDGE_PROOFS:-1000}" \
            "0 proved rules broken ($(sed -n 's/.*proofs: //p' <<<"$found"))" "from ${SELVEDGE_SEED:-0}"
        ;;
    values)
        variable=SELVEDGE_SQL_VALUES
        found=$(tried 100000 selvedge-sql-testing databases values::) || { echo "$found"; exit 1; }
        row "random values on PostgreSQL and on SQLite: row, outbox, stored reply" "100,000" "0 differences" "from 0"
        ;;
    outbox)
        variable=SELVEDGE_OUTBOX_MESSAGES
        found=$(tried 1000000 selvedge-sql-testing databases outbox::scale::) || { echo "$found"; exit 1; }
        row "messages that wait, or are held back by one row or by many, on PostgreSQL and SQLite" "1,000,000" "a round does at most 1.5 times the work" none
        variable=SELVEDGE_OUTBOX_ROUNDS
        found=$(tried 10000 selvedge-sql-testing databases outbox::sharing::random) || { echo "$found"; exit 1; }
        row "steps of three senders that fail, die and are dropped, on PostgreSQL and SQLite" "60,000" "0 lost, 0 out of order" "0 to 2"
        ;;
    tables)
        variable=SELVEDGE_ROWS
        found=$(tried 100000 selvedge-sql-testing databases existing::adoption::on_) || { echo "$found"; exit 1; }
        row "rows in tables of Django, Rails and Prisma that are adopted" "100,000" "0 rows changed" none
        variable=SELVEDGE_WORLDS
        found=$(tried 5000 selvedge-sql-testing databases existing::audit::) || { echo "$found"; exit 1; }
        row "random databases: audit on PostgreSQL and SQLite, interpreter" "20,000" "0 differences" "0 to 4,999"
        ;;
    rollout)
        variable=SELVEDGE_BOOKINGS
        found=$(tried 1000000 selvedge-sql-testing databases rollout::) || { echo "$found"; exit 1; }
        figures=$(sed -n 's/.*rollout: //p' <<<"$found")
        longest=$(sed 's/.*longest \([0-9]*\) ms.*/\1/' <<<"$figures")
        ((longest <= 2000)) || { echo "error: a command took more than two seconds: $figures" >&2; exit 1; }
        row "bookings that two online migrations convert, under 16 clients of both versions and a long reader" "1,000,000" "0 commands failed, 0 rules broken ($figures)" none
        ;;
    kills)
        found=$(cargo run --quiet --release --package selvedge-sql-testing -- kills 1000)
        row "kills of PostgreSQL or its client" "1,000" "0 lost, 0 doubled, outbox in order ($found)" 1
        found=$(cargo run --quiet --release --package selvedge-sql-testing -- timer-kills 1000 1000000)
        row "kills of PostgreSQL or one of four workers for timers" "1,000" "0 lost, 0 doubled, 0 early ($found)" 1
        ;;
    charges)
        found=$(cargo run --quiet --release --package selvedge-sql-testing -- charge-kills 1000 2>&1 >target/charges.jsonl) || { echo "$found"; exit 1; }
        cargo run --quiet --release -- trace sql/testing/src/orders.life target/charges.jsonl >&2
        row "kills of one of three workers that call an unreliable provider: its ledger, \`selvedge trace\`" "1,000" \
            "each order charged once or refunded ($(sed -n 's/^charges: //p' <<<"$found"))" 1
        ;;
    faults)
        found=$(SELVEDGE_FAULT_ROUNDS=${SELVEDGE_FAULT_ROUNDS:-10} SELVEDGE_FAULT_CLIENTS=100 tests selvedge-example-tickets tickets_service faults::the_promises) || { echo "$found"; exit 1; }
        read -r count slowest errors < <(grep -o 'faults: .*' <<<"$found" | awk '{ n += $2; if ($6 > s) s = $6; e += $8 } END { print n, s, e }')
        ((slowest <= 30000 && errors == 0)) || { echo "error: a recovery took $slowest ms, and $errors requests failed beside locked rows" >&2; exit 1; }
        row "faults of the service on PostgreSQL and SQLite, with 100 clients on locked rows: its promises" "$count" "0 promises broken; slowest recovery $slowest ms" "${SELVEDGE_SEED:-0}"
        ;;
    service)
        place=$(mktemp -d)
        cargo run --quiet --release -- init --template service "$place/shop" >&2
        cp Cargo.lock "$place/shop"
        (cd "$place/shop" && CARGO_TARGET_DIR=$OLDPWD/target/service cargo test --quiet >&2)
        rm -r "$place"
        cargo build --quiet --workspace --bins
        found=$(examples/tickets/clients/run.sh 1000) || { echo "$found"; exit 1; }
        row "requests of schemathesis to the tickets, on SQLite and PostgreSQL; the template is built alone" \
            "$(awk '/ generated, / { n += $1 } END { print n }' <<<"$found")" "0 responses outside the description, 0 with status 500" 1
        ;;
    threads)
        # A factor for the number of schedules in the tests. Exhaustive tests are not repeated.
        export SELVEDGE_SCHEDULES=${SELVEDGE_SCHEDULES:-100}
        found=$(cargo test --quiet --package selvedge --package selvedge-engine --package selvedge-checker --lib -- --nocapture 2>&1) || { echo "$found"; exit 1; }
        count=$(grep -o '[0-9]* schedules' <<<"$found" | awk '{ sum += $1 } END { print sum }')
        row "thread schedules" "$count" "0 differences, 0 deadlocks" 1
        ;;
    operator)
        export SELVEDGE_OPERATIONS=${SELVEDGE_OPERATIONS:-1000}
        daemons/operator/cluster.sh install
        cargo build --quiet --package selvedge-checker
        found=$(CI=1 cargo test --quiet --package selvedge-operator --test cluster chaos -- --include-ignored --nocapture 2>&1) || { echo "$found"; exit 1; }
        row "random operations on agents in Kubernetes, with two operators" "$SELVEDGE_OPERATIONS" "all settled; $(grep -o '[0-9]* kills.*' <<<"$found")" 1
        row "random operations and faults in Kubernetes: the operator's promises" "$SELVEDGE_OPERATIONS" "0 promises broken" "from 0"
        ;;
    operator-histories)
        variable=SELVEDGE_HISTORIES
        found=$(tried "${SELVEDGE_HISTORIES:-100000}" selvedge-operator cluster promises::no_history) || { echo "$found"; exit 1; }
        row "random histories of 20 operations in a simulated cluster: the operator's promises" "${SELVEDGE_HISTORIES:-100000}" "0 promises broken" "from 0"
        ;;
    agent | host)
        [[ $name == agent ]] && binary=reconcile || binary=host
        export SELVEDGE_HISTORIES=${SELVEDGE_HISTORIES:-100000} SELVEDGE_OPERATIONS=${SELVEDGE_OPERATIONS:-1000}
        found=$(CI=1 tests "selvedge-$binary" "$binary" promises::) || { echo "$found"; exit 1; }
        row "random histories of the decisions of \`selvedge-$binary\`" "$SELVEDGE_HISTORIES" "0 promises broken" "from 0"
        row "random operations on the real \`selvedge-$binary\`" "$SELVEDGE_OPERATIONS" "0 promises broken" "from 0"
        ;;
    crashes)
        # The number of simulated lives of the host. Each is stopped at a write, restarted, and continued to its end.
        lives=${SELVEDGE_CRASHES:-10000}
        found=$(SELVEDGE_CRASHES=$lives tests selvedge-host host ha_16_a_crash_at_any_point) || { echo "$found"; exit 1; }
        row "crashes of the host at a write" "$lives" "0 requests lost, 0 repeated" "0 to $((lives - 1))"
        ;;
    requests)
        # The number of finished requests in the store, of new requests, and of kills during rollouts.
        export SELVEDGE_FINISHED=${SELVEDGE_FINISHED:-1000000} SELVEDGE_REQUESTS=${SELVEDGE_REQUESTS:-20000} SELVEDGE_KILLS=${SELVEDGE_KILLS:-100}
        found=$(tests selvedge-host host http::long) || { echo "$found"; exit 1; }
        row "requests to selvedge-host: $(grep -o '[0-9]* finished, opened.*' <<<"$found")" "$SELVEDGE_REQUESTS" "$(grep -o 'killed .*' <<<"$found")" 1
        ;;
    compiled)
        variable=SELVEDGE_COMPILED
        found=$(tried "${SELVEDGE_COMPILED:-10000}" selvedge-checker checker random::compiled) || { echo "$found"; exit 1; }
        row "random declarations, compiled, 2,000 commands each: generated code, interpreter" "${SELVEDGE_COMPILED:-10000}" "0 differences" "from 0"
        ;;
    esac
done
