//! The four promises of `docs/reference/services.md`, under faults in a random order.
//!
//! A busy machine can make any request time out. So the test asserts what must happen in the end, some of it while the
//! fault still lasts. It only prints the errors of bystanders and the time to recover, for the long run.

mod passing;

use crate::program::{Answer, PATIENCE, Program, Session, eventually, id, one_seat, value_of};
use crate::relay::Relay;
use selvedge_sql_testing::Server;
use selvedge_tests::{first_seed, scaled};
use serde_json::{Value, json};
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::time::{Duration, Instant};

const PAST: &str = "'2020-01-01T00:00:00.000000000Z'";
/// The tenant whose rows a fault hits.
const VICTIM: &str = "victim";
const BYSTANDER: &str = "bystander";
/// The role of the program on `PostgreSQL`.
const ROLE: &str = "app";
const WAITERS: &str = "SELECT count(*) FROM pg_stat_activity WHERE wait_event_type = 'Lock'";
const LOCK_SYSTEM: &str = "SELECT count(pg_advisory_xact_lock(6255584024890501801))";
/// Stands for the time that the lease of a dead worker lasts.
const END_LEASES: &str = "UPDATE selvedge_backlogs SET due = 0 WHERE due IN (SELECT until FROM selvedge_leases);
    UPDATE selvedge_leases SET until = 0";

/// A fault with its assertions. It has ended when the function returns.
type Fault = (&'static str, fn(&mut World));

const ON_BOTH: [Fault; 6] = [
    ("changed tables", World::changed_tables),
    ("full disk", World::full_disk),
    ("blocking function", World::blocking_function),
    ("deadly message", World::deadly_message),
    ("flood of timers", World::flood_of_timers),
    ("other version", World::other_version),
];
const ON_POSTGRES: [Fault; 10] = [
    ("lost synchronous standby", World::lost_synchronous_standby),
    ("sequence that is behind", World::sequence_behind),
    ("table locked against writes", World::table_locked_against_writes),
    ("locked rows", World::locked_rows),
    ("locked table", World::locked_table),
    ("silent connections", World::silent_connections),
    ("standby", World::standby),
    ("lost privilege", World::lost_privilege),
    ("lost privilege to write", World::lost_privilege_to_write),
    ("timers that cannot be listed", World::unlisted_timers),
];

#[test]
#[ignore = "slow: takes several seconds"]
fn the_promises_hold_on_postgres() {
    let Some(server) = Server::start() else { return };
    Session::open(&server.url()).run(&format!("CREATE ROLE {ROLE} LOGIN; GRANT CREATE ON SCHEMA public TO {ROLE}"));
    let relay = Relay::start(&server);
    let program = Program::start_padded(Some(relay.url(ROLE))).with_sessions_at(server.url());
    World::new(program, Some(relay)).suffer([ON_BOTH.as_slice(), &ON_POSTGRES].concat());
}

#[test]
#[ignore = "slow: takes several seconds"]
fn the_promises_hold_on_sqlite() {
    let locked_file: Fault = ("locked file", World::locked_file);
    World::new(Program::start_padded(None), None).suffer([ON_BOTH.as_slice(), &[locked_file]].concat());
}

#[test]
fn a_function_that_blocks_for_ever_does_not_keep_the_program_from_ending() {
    let mut world = World::new(Program::start_padded(None), None);
    world.book(VICTIM, &world.program.stall_at("last"));
    let _stall = world.program.stall();

    world.program.terminate();
    assert!(world.program.wait().success(), "{}", world.program.log());
}

struct World {
    program: Program,
    relay: Option<Relay>,
    random: fastrand::Rng,
    /// The number of clients that retry a locked row.
    clients: u64,
    names: AtomicUsize,
    /// The number of bookings that the service has confirmed.
    bookings: AtomicUsize,
    /// The number of answers with 503 to [`answered`](Self::answered).
    refusals: AtomicUsize,
    /// Those of them that the bystander got while rows of the victim were locked.
    refusals_beside_locks: usize,
    /// The longest time from the end of a fault, or the start of a silence, until everything worked again.
    slowest_recovery: Duration,
}

/// The oracle.
impl World {
    fn new(program: Program, relay: Option<Relay>) -> Self {
        program.open_show(VICTIM, 100_000);
        program.open_show(BYSTANDER, 100_000);
        Self {
            program,
            relay,
            random: fastrand::Rng::with_seed(first_seed()),
            clients: scaled(24),
            names: 0.into(),
            bookings: 0.into(),
            refusals: 0.into(),
            refusals_beside_locks: 0,
            slowest_recovery: Duration::ZERO,
        }
    }

    fn suffer(mut self, mut faults: Vec<Fault>) {
        let rounds: usize = scaled(1);
        for _ in 0..rounds {
            self.random.shuffle(&mut faults);
            for (name, fault) in &faults {
                println!("{name}");
                fault(&mut self);

                let ended = Instant::now();
                self.assert_serves(VICTIM);
                self.record_recovery(ended);
            }
        }

        let stored = self.program.sql("SELECT count(*) FROM booking")[0];
        assert_eq!(usize::try_from(stored), Ok(self.bookings.into_inner()));
        eventually("the outbox is empty", || self.program.sql("SELECT count(*) FROM selvedge_outbox") == [0]);
        println!(
            "faults: {} suffered, slowest recovery {} ms, {} errors beside locked rows",
            rounds * faults.len(),
            self.slowest_recovery.as_millis(),
            self.refusals_beside_locks
        );
    }

    fn record_recovery(&mut self, since: Instant) {
        self.slowest_recovery = self.slowest_recovery.max(since.elapsed());
    }

    /// Takes a booking through commands, a page, the outbox and a timer.
    fn assert_serves(&self, tenant: &str) {
        let name = self.new_name();
        self.book(tenant, &name);
        self.await_event("SeatsHeld", &name);

        let customer = self.program.client(tenant, &name, "customer").with("idempotency-key", "pay");
        let paid = self.answered(|| customer.post("/commands/Pay", &id(&name)));
        assert_eq!(paid, serde_json::json!({ "command": "Pay", "outcome": "started" }), "its event is internal");
        self.await_event("ChargeRequested", &name);

        self.make_due(&name);
        self.await_event("BookingExpired", &name);
        assert_eq!(self.state(tenant, &name), "Expired");
        self.await_health(204);
    }

    fn assert_is_alive_and_not_ready(&self) {
        self.await_health(503);
        assert_eq!(self.program.stranger().get("/health?live").status, 204);
        assert_eq!(self.program.metric("ready"), Some(0.0));
    }

    fn await_health(&self, status: u16) {
        eventually(&format!("health is {status}"), || self.program.stranger().get("/health").status == status);
    }

    fn await_event(&self, event: &str, name: &str) {
        while self.program.event(event)["id"]["name"] != name {}
    }

    /// Repeats a request while it gets 503, and returns the body of its 200.
    fn answered(&self, request: impl Fn() -> Answer) -> Value {
        let started = Instant::now();
        loop {
            let answer = request();
            if answer.status == 200 {
                return answer.body;
            }
            assert!(answer.status == 503 && started.elapsed() < PATIENCE, "{answer:?}\n{}", self.program.log());
            self.refusals.fetch_add(1, Ordering::Relaxed);
            std::thread::sleep(Duration::from_millis(100));
        }
    }

    fn new_name(&self) -> String {
        format!("booking-{}.", self.names.fetch_add(1, Ordering::Relaxed))
    }

    /// Sends `Book` once, for a customer with the name of the booking.
    fn try_to_book(&self, tenant: &str, name: &str) -> Answer {
        let customer = self.program.client(tenant, name, "customer").with("idempotency-key", "book");
        customer.post("/commands/Book", &one_seat(name))
    }

    fn book(&self, tenant: &str, name: &str) {
        let reply = self.answered(|| self.try_to_book(tenant, name));
        assert_eq!(reply["event"]["SeatsHeld"]["id"]["tenant"], tenant);
        self.bookings.fetch_add(1, Ordering::Relaxed);
    }

    fn make_due(&self, name: &str) {
        self.program.sql(&format!("UPDATE booking SET expires_at = {PAST} WHERE customer = '{name}'"));
    }

    fn state(&self, tenant: &str, name: &str) -> Value {
        let mut page = self.answered(|| self.program.client(tenant, name, "customer").get("/views/MyBookings"));
        assert_eq!(page["rows"].as_array().map(Vec::len), Some(1));
        page["rows"][0]["state"].take()
    }

    /// Repeats a request in several threads, until `meanwhile` has returned.
    fn under_load(clients: u64, request: impl Fn() + Sync, meanwhile: impl FnOnce()) {
        /// Also stops the threads if an assertion fails.
        struct Stop<'a>(&'a AtomicBool);

        impl Drop for Stop<'_> {
            fn drop(&mut self) {
                self.0.store(true, Ordering::Relaxed);
            }
        }

        let is_over = AtomicBool::new(false);
        std::thread::scope(|scope| {
            let _stop = Stop(&is_over);
            for _ in 0..clients {
                scope.spawn(|| {
                    request();
                    while !is_over.load(Ordering::Relaxed) {
                        request();
                    }
                });
            }
            meanwhile();
        });
    }
}

/// The faults.
impl World {
    /// A forgotten transaction has locked one booking or many, whose timers then fall due.
    fn locked_rows(&mut self) {
        let count = if self.random.bool() { 1 } else { 20 };
        let names: Vec<_> = (0..count).map(|_| self.new_name()).collect();
        names.iter().for_each(|name| self.book(VICTIM, name));
        let rows = format!("customer IN ('{}')", names.join("', '"));
        let mut holder = self.program.session();
        holder.run(&format!(
            "UPDATE booking SET expires_at = date_trunc('second', now()) + interval '2 s' WHERE {rows}; COMMIT;
             BEGIN; UPDATE booking SET seats = seats WHERE {rows}"
        ));

        let turns = AtomicUsize::new(0);
        let retry = || {
            let name = &names[turns.fetch_add(1, Ordering::Relaxed) % count];
            self.program
                .client(VICTIM, name, "customer")
                .post("/commands/Pay", &id(name))
                .assert_problem(503, "repeat");
        };
        let refusals = self.refusals.load(Ordering::Relaxed);
        let mut observer = self.program.session();
        Self::under_load(self.clients, retry, || {
            eventually("the clients wait", || observer.run(WAITERS)[0] > 0);
            let mut samples = 0;
            eventually("the waiting clients leave some of the 16 connections free", || {
                samples = if observer.run(WAITERS)[0] <= 12 { samples + 1 } else { 0 };
                samples == 10
            });
            // This lasts until the clients have been refused, and have come again.
            while turns.load(Ordering::Relaxed) as u64 <= self.clients {
                self.assert_serves(BYSTANDER);
            }
            self.assert_serves(BYSTANDER);
        });
        self.refusals_beside_locks += self.refusals.load(Ordering::Relaxed) - refusals;

        eventually("no call that was given up still waits", || observer.run(WAITERS) == [0]);
        drop(holder);
        let ended = Instant::now();
        let held = format!("SELECT count(*) FROM booking WHERE {rows} AND state = 'Held'");
        eventually("the timers of the rows have fired", || observer.run(&held) == [0]);
        self.record_recovery(ended);
    }

    /// Even reads wait for this lock, which a change of the schema takes.
    fn locked_table(&mut self) {
        let mut holder = self.program.session();
        holder.run("BEGIN; LOCK TABLE show");

        let path = if self.random.bool() { "/views/Shows" } else { "/rows/Shows?key.name=gala" };
        let read = || self.program.client(VICTIM, "ann", "customer").get(path).assert_problem(503, "repeat");
        Self::under_load(4, read, || self.assert_is_alive_and_not_ready());
        eventually("no call that was given up still waits", || self.program.sql(WAITERS) == [0]);
    }

    /// `CREATE INDEX` takes the first lock, and a migration the second. Both let reads and row locks pass.
    fn table_locked_against_writes(&mut self) {
        let table = self.random.choice(["booking", "selvedge_outbox", "selvedge_requests"]).unwrap();
        for lock in [&format!("LOCK TABLE {table} IN SHARE MODE"), LOCK_SYSTEM] {
            let mut holder = self.program.session();
            holder.run(&format!("BEGIN; {lock}"));
            self.assert_is_alive_and_not_ready();
            assert!(self.program.listed(&["messages"]).is_empty());

            drop(holder);
            self.await_health(204);
        }
    }

    /// Each commit then hangs.
    fn lost_synchronous_standby(&mut self) {
        let configure = |change: &str| {
            self.program.sql(&format!("ALTER SYSTEM {change}"));
            self.program.sql("SELECT count(pg_reload_conf())");
        };
        let staff = self.program.client(VICTIM, "sam", "staff");
        let open_show = || {
            staff.post("/commands/OpenShow", &json!({ "id": { "name": self.new_name() }, "capacity": 1, "price": 1 }))
        };

        configure("SET synchronous_standby_names = 'gone'");
        eventually("a commit hangs", || open_show().status == 503);
        self.await_health(503);
        configure("RESET synchronous_standby_names");
    }

    /// A copy of the rows alone leaves it so. That is no fault of the client.
    fn sequence_behind(&mut self) {
        // Without the lock, a timer could take further numbers before the sequence is set back, and each would fail a command.
        self.program.sql(
            "DO $$ DECLARE taken bigint; BEGIN
                LOCK TABLE selvedge_outbox IN EXCLUSIVE MODE;
                INSERT INTO selvedge_outbox (system, entity, key, event) VALUES ('other', '', '', '') RETURNING seq INTO taken;
                PERFORM setval(pg_get_serial_sequence('selvedge_outbox', 'seq'), taken, false);
             END $$",
        );

        // A timer can take the number first.
        let name = self.new_name();
        assert_ne!(self.try_to_book(VICTIM, &name).status, 422);
        self.program.sql("DELETE FROM selvedge_outbox WHERE system = 'other'");
        self.book(VICTIM, &name);
    }

    /// Health shows it before any command has failed.
    fn changed_tables(&mut self) {
        for (change, undo) in [
            ("booking RENAME COLUMN refunded TO other", "booking RENAME COLUMN other TO refunded"),
            ("selvedge_requests RENAME TO other", "other RENAME TO selvedge_requests"),
        ] {
            self.program.sql(&format!("ALTER TABLE {change}"));
            self.assert_is_alive_and_not_ready();

            self.program.sql(&format!("ALTER TABLE {undo}"));
            self.await_health(204);
        }
    }

    /// Another program has the write lock of `SQLite`.
    fn locked_file(&mut self) {
        let name = self.new_name();
        self.book(BYSTANDER, &name);
        let mut holder = self.program.session();
        holder.run("BEGIN IMMEDIATE");

        let refused = self.new_name();
        let write = || self.try_to_book(VICTIM, &refused).assert_problem(503, "repeat");
        Self::under_load(4, write, || {
            self.assert_is_alive_and_not_ready();
            assert_eq!(self.state(BYSTANDER, &name), "Held");
            assert!(self.program.listed(&["messages"]).is_empty());
        });
    }

    /// The connections fall silent under load, while one command holds its locks.
    fn silent_connections(&mut self) {
        let relay = self.relay.as_ref().unwrap();
        let name = self.new_name();
        let clients = self.random.u64(4..12);
        let book = || {
            self.book(BYSTANDER, &self.new_name());
            std::thread::sleep(Duration::from_millis(200));
        };
        let started = Instant::now();
        Self::under_load(clients, book, || {
            relay.silence_at(&name);
            self.try_to_book(VICTIM, &name).assert_problem(503, "repeat");
        });

        // The silence does not end: both sides have to give up by themselves.
        self.book(VICTIM, &name);
        self.assert_serves(BYSTANDER);
        eventually("the pool has lost no connection", || {
            let metrics = self.program.metrics();
            value_of(&metrics, "connections_open") == value_of(&metrics, "connections_idle")
        });
        relay.close_silent();
        self.record_recovery(started);
    }

    /// The connections that are made meanwhile stay read-only, as those to a standby do after a failover.
    fn standby(&mut self) {
        self.program.sql(&format!(
            "ALTER ROLE {ROLE} SET default_transaction_read_only = on; COMMIT;
             SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity WHERE usename = '{ROLE}'"
        ));
        let log = self.program.log().len();
        eventually("a worker has met the standby", || self.program.log()[log..].contains("read-only"));

        self.assert_is_alive_and_not_ready();
        self.try_to_book(VICTIM, &self.new_name()).assert_problem(503, "repeat");
        self.answered(|| self.program.client(BYSTANDER, "ann", "customer").get("/views/Shows"));
        self.program.sql(&format!("ALTER ROLE {ROLE} RESET default_transaction_read_only"));
    }

    fn lost_privilege(&mut self) {
        let view = |pattern| format!("(SELECT min(viewname::text) FROM pg_views WHERE viewname LIKE '{pattern}')");
        let choices = [
            ("SELECT", view("selvedge_due_%")),
            ("SELECT", view("selvedge_view_%")),
            ("UPDATE", "'booking'".to_owned()),
        ];
        let (privilege, relation) = self.random.choice(choices).unwrap();
        let execute = |verb, word| {
            self.program
                .sql(&format!("DO $$ BEGIN EXECUTE '{verb} {privilege} ON ' || {relation} || ' {word} {ROLE}'; END $$"))
        };

        execute("REVOKE", "FROM");
        self.assert_is_alive_and_not_ready();
        execute("GRANT", "TO");
    }

    /// Only a command shows that it needs such a privilege.
    fn lost_privilege_to_write(&mut self) {
        let name = self.new_name();
        self.book(VICTIM, &name);
        self.program.sql(&format!("REVOKE UPDATE ON booking FROM {ROLE}; GRANT UPDATE (seats) ON booking TO {ROLE}"));
        self.make_due(&name);
        self.await_health(503);
        self.program.sql(&format!("GRANT UPDATE ON booking TO {ROLE}"));
        self.await_health(204);

        for table in ["booking", "selvedge_outbox", "selvedge_requests"] {
            self.program.sql(&format!("REVOKE INSERT ON {table} FROM {ROLE}"));
            eventually("a command is refused", || self.try_to_book(VICTIM, &self.new_name()).status == 500);
            self.assert_is_alive_and_not_ready();

            self.program.sql(&format!("GRANT INSERT ON {table} TO {ROLE}"));
            self.await_health(204);
        }
    }

    /// The timers of `Expire` come first in a round, and those of `Promote` must not wait for them.
    fn unlisted_timers(&mut self) {
        let view = "(SELECT viewname FROM pg_views WHERE viewname LIKE 'selvedge_due_expire%')";
        let mut holder = self.program.session();
        if self.random.bool() {
            holder
                .run(&format!("BEGIN; DO $$ BEGIN EXECUTE 'ALTER VIEW ' || {view} || ' RESET (check_option)'; END $$"));
        } else {
            holder.run(&format!("DO $$ BEGIN EXECUTE 'REVOKE SELECT ON ' || {view} || ' FROM {ROLE}'; END $$"));
        }
        self.assert_is_alive_and_not_ready();

        let name = self.new_name();
        self.answered(|| {
            self.program.client(BYSTANDER, &name, "customer").post("/commands/JoinWaitingList", &one_seat(&name))
        });
        self.await_event("SeatsHeld", &name);
        self.bookings.fetch_add(1, Ordering::Relaxed);

        drop(holder);
        self.program.sql(&format!("DO $$ BEGIN EXECUTE 'GRANT SELECT ON ' || {view} || ' TO {ROLE}'; END $$"));
    }

    /// Nothing can be added. On `PostgreSQL` triggers raise the server's own error, because a limit on its files would
    /// stop it.
    fn full_disk(&mut self) {
        let no_room = |body| {
            format!("CREATE OR REPLACE FUNCTION no_room() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN {body}; END'")
        };
        let name = self.new_name();
        self.book(BYSTANDER, &name);
        self.await_event("SeatsHeld", &name);

        if self.program.is_on_postgres() {
            self.program.sql(&no_room("RAISE disk_full"));
            for table in ["booking", "selvedge_outbox", "selvedge_requests", "selvedge_leases"] {
                self.program.sql(&format!(
                    "CREATE OR REPLACE TRIGGER no_room BEFORE INSERT ON {table} EXECUTE FUNCTION no_room()"
                ));
            }
        } else {
            self.program.limit_files(Some(0));
        }

        let refused = self.new_name();
        self.try_to_book(VICTIM, &refused).assert_problem(503, "repeat");
        self.assert_is_alive_and_not_ready();
        assert_eq!(self.state(BYSTANDER, &name), "Held");

        if self.program.is_on_postgres() {
            self.program.sql(&no_room("RETURN NULL"));
        }
        self.program.limit_files(None);
        // A process that is not ready gets no request, so it must notice this by itself.
        self.await_health(204);
        self.book(VICTIM, &refused);
    }

    fn other_version(&mut self) {
        self.program.sql("UPDATE selvedge_schema SET version = 'x' || version");
        self.assert_is_alive_and_not_ready();
        self.try_to_book(VICTIM, &self.new_name()).assert_problem(503, "repeat");
        self.program.sql("UPDATE selvedge_schema SET version = substr(version, 2)");
    }

    fn blocking_function(&mut self) {
        self.book(VICTIM, &self.program.stall_at(&self.new_name()));
        let stall = self.program.stall();

        let name = self.new_name();
        self.book(BYSTANDER, &name);
        self.make_due(&name);
        eventually("the timer has fired", || self.state(BYSTANDER, &name) == "Expired");
        self.await_health(204);
        eventually("the metrics show the wait", || self.program.metric("oldest_message_age_seconds") > Some(0.1));

        drop(stall);
        self.await_event("BookingExpired", &name);
    }

    /// The process is killed whenever it sends one message, which shares its first batch with others.
    fn deadly_message(&mut self) {
        self.book(VICTIM, &self.program.stall_at(&self.new_name()));
        let gate = self.program.stall();
        let prefix = self.new_name();
        let deadly = self.program.stall_at(&prefix);
        let place = self.random.usize(..4);
        let names: Vec<_> = (0..4).map(|index| if index == place { deadly.clone() } else { self.new_name() }).collect();
        names.iter().for_each(|name| self.book(VICTIM, name));
        drop(gate);

        for _ in 0..3 {
            let _stall = self.program.stall();
            self.program.stall_at(&prefix);
            self.program.restart(END_LEASES);
        }
        eventually("only the deadly message is left", || {
            let metrics = self.program.metrics();
            [value_of(&metrics, "messages"), value_of(&metrics, "messages_set_aside")] == [Some(1.0); 2]
        });
        self.assert_serves(BYSTANDER);

        let [listed] = &self.program.listed(&["messages"])[..] else { panic!("one message is set aside") };
        assert!(listed["key"]["name"] == deadly && listed["cause"].to_string().contains("have died"));
        self.program.listed(&["discard", &listed["seq"].to_string()]);
    }

    /// More timers fall due at once than a round takes.
    fn flood_of_timers(&mut self) {
        let names: Vec<_> = (0..self.random.usize(65..80)).map(|_| self.new_name()).collect();
        names.iter().for_each(|name| self.book(VICTIM, name));
        let rows = format!("customer IN ('{}')", names.join("', '"));
        self.program.sql(&format!("UPDATE booking SET expires_at = {PAST} WHERE {rows}"));

        self.assert_serves(BYSTANDER);
        let held = format!("SELECT count(*) FROM booking WHERE {rows} AND state = 'Held'");
        eventually("all timers have fired", || self.program.sql(&held) == [0]);
    }
}
