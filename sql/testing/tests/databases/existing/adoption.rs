//! Tables of Django, Rails and Prisma are adopted as they are.

use super::{Readable, outcome, rows};
use crate::support::{declare, dialect, fails, on_both, sql};
use selvedge::storage::Persistent;
use selvedge::wire::Decode;
use selvedge_sql::{Database, migrate};
use selvedge_sql_schema::{Dialect, adoption, audit};
use selvedge_tests::scaled;
use serde_json::{Value, json};
use sqlx::Pool;
use std::cell::Cell;

#[allow(dead_code, unreachable_pub)]
pub(super) mod django {
    selvedge::lifecycle!(file = "tests/databases/existing/django.life");
}

#[allow(dead_code, unreachable_pub)]
pub(super) mod rails {
    selvedge::lifecycle!(file = "tests/databases/existing/rails.life");
}

#[allow(dead_code, unreachable_pub)]
mod prisma {
    selvedge::lifecycle!(file = "tests/databases/existing/prisma.life");
}

#[allow(dead_code, unreachable_pub)]
mod slots {
    selvedge::lifecycle!(file = "tests/databases/existing/slots.life");
}

/// An application that has a table of reservations.
pub(super) struct Application {
    pub(super) declaration: &'static str,
    /// The table with its rows, for `PostgreSQL` and for `SQLite`.
    schemas: [&'static str; 2],
    table: &'static str,
    /// The columns that the application reads, beginning with the key.
    columns: &'static str,
    key: fn(usize) -> Value,
    /// The condition by which the application finds a confirmed reservation with breakfast, in its own spelling.
    is_confirmed: &'static str,
}

pub(super) const DJANGO: Application = Application {
    declaration: include_str!("django.life"),
    schemas: [include_str!("django.postgres.sql"), include_str!("django.sqlite.sql")],
    table: "hotel_reservation",
    columns: "id, guest_email, room_no, board, status, booked_at, confirmed_at, note",
    key: |number| number.into(),
    is_confirmed: "status = 'confirmed' AND board = 'BB' AND confirmed_at = '2026-03-02 10:00:00.125000'",
};

pub(super) const RAILS: Application = Application {
    declaration: include_str!("rails.life"),
    schemas: [include_str!("rails.postgres.sql"), include_str!("rails.sqlite.sql")],
    table: "reservations",
    columns: "id, guest_email, room_no, board, status, confirmed_at, created_at, updated_at",
    key: |number| number.into(),
    is_confirmed: "status = 1 AND board = 1 AND created_at = '2026-03-01 09:30:00'",
};

pub(super) const PRISMA: Application = Application {
    declaration: include_str!("prisma.life"),
    schemas: [include_str!("prisma.postgres.sql"), ""],
    table: "\"Reservation\"",
    columns: r#"id, "guestEmail", "roomNo", board, status, "createdAt", "confirmedAt""#,
    key: |number| format!("abcdef00-0000-4000-8000-{number:012}").into(),
    is_confirmed: r#"status = 'CONFIRMED' AND board = 'BREAKFAST' AND "confirmedAt" = '2026-03-02 10:00:00.125'"#,
};

on_both!(
    django_is_adopted,
    rails_is_adopted,
    prisma_is_adopted,
    other_tables_are_created,
    tables_that_do_not_fit_are_refused,
    illegal_rows_are_refused,
    wide_values_are_refused,
    open_names_all_mismatches
);

impl Application {
    pub(super) async fn create<B: Readable>(&self, pool: &Pool<B>, size: usize) {
        let schema = self.schemas[usize::from(dialect::<B>() == Dialect::Sqlite)];
        sql(pool, &schema.replace("ROWS", &size.to_string())).await;
    }

    /// All rows. On `PostgreSQL` with their versions and places, which change if a row is written again.
    async fn read<B: Readable>(&self, pool: &Pool<B>) -> Vec<Vec<String>> {
        let version = if dialect::<B>() == Dialect::Postgres { ", xmin, ctid" } else { "" };
        rows(pool, &format!("SELECT {}{version} FROM {} ORDER BY id", self.columns, self.table)).await
    }

    pub(super) fn reserve(&self, number: usize, room: usize) -> Value {
        json!({ "Reserve": {
            "id": (self.key)(number), "email": "new@example.org", "room": room, "board": "Breakfast",
            "now": "2026-03-01T09:30:00Z",
        } })
    }
}

pub(super) fn step<B: Readable>(declaration: &str) -> String {
    let script = adoption(&declare(declaration).system, &[], dialect::<B>()).unwrap();
    assert_eq!(script.unchecked, [""; 0]);
    script.sql
}

async fn is_adopted<S: Persistent<Reply: Decode>, B: Readable>(pool: Pool<B>, application: &Application) {
    let size = scaled(300);
    application.create(&pool, size).await;
    let before = application.read(&pool).await;
    assert_eq!(before.len(), size);
    let is_done = Cell::new(false);
    let adopt = async {
        sql(&pool, &step::<B>(application.declaration)).await;
        is_done.set(true);
    };
    let read = async {
        // The SQLite of these tests has one connection.
        while !is_done.get() && dialect::<B>() == Dialect::Postgres {
            let last = format!("SELECT count(*) FROM {} WHERE id = '{}'", application.table, before[size - 1][0]);
            assert_eq!(rows(&pool, &last).await, [["1"]]);
            tokio::time::sleep(std::time::Duration::from_millis(5)).await;
        }
    };
    tokio::join!(adopt, read);
    assert!(application.read(&pool).await == before, "a row has changed");

    let database = Database::<S, B>::open(pool.clone()).await.unwrap();
    let stored = database.snapshot().await.unwrap().rows();
    assert_eq!(stored.len(), size);
    let first = &stored.iter().find(|(_, row)| row["id"] == (application.key)(1)).unwrap().1;
    assert_eq!((&first["state"], &first["board"]), (&json!("Confirmed"), &json!("Breakfast")));
    assert_eq!(first["booked_at"], "2026-01-31T12:00:00Z");
    assert_eq!(first["confirmed_at"], "2026-02-01T08:00:00.25Z");

    // Room 1 has a confirmed reservation, and room 2 a cancelled one.
    let confirm = json!({ "Confirm": { "id": (application.key)(size + 1), "now": "2026-03-02T10:00:00.125Z" } });
    assert_eq!(outcome(&database, application.reserve(size + 1, 1)).await.unwrap(), "taken");
    assert_eq!(outcome(&database, application.reserve(size + 1, 2)).await.unwrap(), "reserved");
    assert_eq!(outcome(&database, confirm).await.unwrap(), "confirmed");
    let Application { table, is_confirmed, .. } = application;
    let found = rows(&pool, &format!("SELECT count(*) FROM {table} WHERE {is_confirmed}")).await;
    assert_eq!(found, [["1"]]);
    assert!(application.read(&pool).await[..size] == before, "another row has changed");

    // The application's own statements are held to the declaration.
    let revive = format!(
        "UPDATE {table} SET status = (SELECT status FROM {table} WHERE id = '{}') WHERE id = '{}'",
        before[2][0], before[1][0]
    );
    fails(migrate(&pool, &revive).await, "declared move");
    let query = audit(&declare(application.declaration).system, dialect::<B>()).unwrap().sql;
    assert_eq!(rows(&pool, &query).await.len(), 0);
    fails(migrate(&pool, &step::<B>(application.declaration)).await, "has a schema of this system already");
}

async fn django_is_adopted<B: Readable>(pool: Pool<B>) {
    is_adopted::<django::ReservationStore, B>(pool, &DJANGO).await;
}

async fn rails_is_adopted<B: Readable>(pool: Pool<B>) {
    is_adopted::<rails::ReservationStore, B>(pool, &RAILS).await;
}

/// On `SQLite`, Prisma has neither enums nor UUIDs. There the same mapping creates a table instead.
async fn prisma_is_adopted<B: Readable>(pool: Pool<B>) {
    if dialect::<B>() == Dialect::Postgres {
        return is_adopted::<prisma::ReservationStore, B>(pool, &PRISMA).await;
    }
    let database = crate::support::open::<prisma::ReservationStore, B>(&pool, PRISMA.declaration).await;
    assert_eq!(outcome(&database, PRISMA.reserve(1, 1)).await.unwrap(), "reserved");
    assert_eq!(rows(&pool, "SELECT status, board FROM Reservation").await, [["PENDING", "BREAKFAST"]]);
}

/// The keys of the adopted table are instants, which `SQLite` may hold with any number of zeros.
async fn other_tables_are_created<B: Readable>(pool: Pool<B>) {
    let values =
        "('2026-01-10 10:00:00.000', 'Free'), ('2026-01-10 10:00:00.5', 'Free'), ('2026-01-10 10:00:10', 'Free')";
    sql(
        &pool,
        &format!("CREATE TABLE slots (at timestamp PRIMARY KEY, state text); INSERT INTO slots VALUES {values}"),
    )
    .await;
    let system = declare(include_str!("slots.life")).system;
    sql(&pool, &adoption(&system, &["Room".to_owned()], dialect::<B>()).unwrap().sql).await;
    let database = Database::<slots::DiaryStore, B>::open(pool).await.unwrap();
    for (time, expected) in [("00", "taken"), ("00.5", "taken"), ("01", "offered"), ("10", "taken"), ("00", "kept")] {
        let take = json!({ "Take": { "at": format!("2026-01-10T10:00:{time}Z") } });
        assert_eq!(outcome(&database, take).await.unwrap(), expected, "{time}");
    }
    for command in ["AddDoctor", "AddRoom"] {
        assert_eq!(outcome(&database, json!({ command: { "id": 1 } })).await.unwrap(), "added");
    }
}

/// Runs a step that must fail with all of these words and change nothing.
pub(super) async fn is_refused<B: Readable>(pool: &Pool<B>, step: &str, words: &[&str]) {
    let catalog = match dialect::<B>() {
        Dialect::Postgres => "SELECT (SELECT count(*) FROM pg_class), (SELECT count(*) FROM pg_constraint)",
        Dialect::Sqlite => "SELECT sql FROM sqlite_master",
    };
    let before = rows(pool, catalog).await;
    let message = migrate(pool, step).await.unwrap_err().to_string();
    for words in words {
        assert!(message.contains(words), "{words:?} is not in: {message}");
    }
    assert_eq!(rows(pool, catalog).await, before);
}

async fn tables_that_do_not_fit_are_refused<B: Readable>(pool: Pool<B>) {
    DJANGO.create(&pool, 9).await;
    let wrong = DJANGO.declaration.replace("\"guest_email\"", "\"mail\"").replace("as \"room_no\"", "as \"note\"");
    let words = [
        "the table `hotel_reservation` has no column `mail`",
        "has a column `note` of the type `text` instead of `integer`",
        "requires the column `guest_email`",
        "requires the column `room_no`",
    ];
    is_refused(&pool, &step::<B>(&wrong), &words).await;
    let optional = DJANGO.declaration.replace("email: String;", "email: String?;");
    is_refused(&pool, &step::<B>(&optional), &["refuses NULL in the column `guest_email`"]).await;
    let elsewhere = DJANGO.declaration.replace("hotel_reservation", "hotel_booking");
    is_refused(&pool, &step::<B>(&elsewhere), &["hotel_booking"]).await;

    let by_room =
        DJANGO.declaration.replace("room as \"room_no\": integer", "id as \"room_no\": integer; room as \"id\"");
    is_refused(&pool, &step::<B>(&by_room), &["has no primary key or unique index on `room_no`"]).await;
    sql(&pool, "CREATE UNIQUE INDEX wider ON hotel_reservation (room_no, board)").await;
    sql(&pool, "CREATE UNIQUE INDEX partial ON hotel_reservation (room_no) WHERE board = 'BB'").await;
    is_refused(&pool, &step::<B>(&by_room), &["has no primary key or unique index on `room_no`"]).await;
    sql(&pool, "CREATE UNIQUE INDEX exact ON hotel_reservation (room_no)").await;
    sql(&pool, &step::<B>(&by_room)).await;

    if dialect::<B>() == Dialect::Postgres {
        PRISMA.create(&pool, 9).await;
        let step = step::<B>(&PRISMA.declaration.replace("\"CANCELLED\"", "\"VOID\""));
        is_refused(&pool, &step, &["cannot store `VOID` in the column `status`"]).await;
    }
}

async fn illegal_rows_are_refused<B: Readable>(pool: Pool<B>) {
    RAILS.create(&pool, 30).await;
    let changes = [
        ("status = 7 WHERE id = 5", "Reservation 5 has no declared state: 7"),
        ("guest_email = NULL WHERE id = 6", "Reservation 6 breaks the type `email: String`: NULL"),
        ("confirmed_at = NULL WHERE id = 7", "Reservation 7 breaks the facts of `Confirmed`"),
        ("board = 2 WHERE id = 8", "Reservation 8 breaks the type `board: Board`: 2"),
        ("room_no = 12 WHERE id = 9", "Reservation 12 breaks the rule `one_guest_a_room`"),
        ("created_at = '2019-12-31 23:59:59.999999' WHERE id = 10", "Reservation 10 breaks the rule `recent`"),
    ];
    for (change, _) in changes {
        sql(&pool, &format!("UPDATE reservations SET {change}")).await;
    }
    is_refused(&pool, &step::<B>(RAILS.declaration), &changes.map(|(_, words)| words)).await;
    if dialect::<B>() == Dialect::Postgres {
        PRISMA.create(&pool, 3).await;
        sql(&pool, "UPDATE \"Reservation\" SET status = 'ARCHIVED' WHERE \"roomNo\" = 2").await;
        is_refused(&pool, &step::<B>(PRISMA.declaration), &["000000000002 has no declared state: ARCHIVED"]).await;
    } else {
        // Only SQLite lets such values in.
        DJANGO.create(&pool, 3).await;
        sql(&pool, "UPDATE hotel_reservation SET guest_email = hex(zeroblob(128)) WHERE id = 1").await;
        sql(&pool, "UPDATE hotel_reservation SET room_no = 2147483648, booked_at = '2026-02-30 00:00:00' WHERE id = 2")
            .await;
        let words = ["1 breaks the type `email", "2 breaks the type `room", "2 breaks the type `booked_at"];
        is_refused(&pool, &step::<B>(DJANGO.declaration), &words).await;
    }
}

async fn wide_values_are_refused<B: Readable>(pool: Pool<B>) {
    async fn attempt<S: Persistent<Reply: Decode>, B: Readable>(
        pool: &Pool<B>,
        application: &Application,
        cases: &[(&str, Value, Value, &str)],
    ) {
        let database = crate::support::open::<S, B>(pool, application.declaration).await;
        for (index, (input, widest, too_wide, column)) in cases.iter().enumerate() {
            let before = database.snapshot().await.unwrap();
            let mut command = application.reserve(index, index);
            command["Reserve"][input] = too_wide.clone();
            fails(outcome(&database, command.clone()).await, &format!("cannot store the value of `{column}`"));
            assert_eq!(database.snapshot().await.unwrap(), before);
            command["Reserve"][input] = widest.clone();
            assert_eq!(outcome(&database, command).await.unwrap(), "reserved");
            let field = if *input == "now" { "booked_at" } else { input };
            assert!(database.snapshot().await.unwrap().rows().iter().any(|(_, row)| row[field] == *widest));
        }
    }
    let cases = [
        ("email", json!("é".repeat(254)), json!("é".repeat(254) + " "), "guest_email"),
        ("room", json!(i32::MAX), json!(i64::from(i32::MAX) + 1), "room_no"),
        ("room", json!(i32::MIN), json!(i64::from(i32::MIN) - 1), "room_no"),
        ("now", json!("2026-01-01T00:00:00.000001Z"), json!("2026-01-01T00:00:00.0000001Z"), "booked_at"),
    ];
    attempt::<django::ReservationStore, B>(&pool, &DJANGO, &cases).await;
    let uuid = "0123abcd-0000-0000-0000-00000000000f";
    let cases = [
        ("id", json!(uuid), json!(uuid.to_uppercase()), "id"),
        ("id", (PRISMA.key)(77), json!("'; --"), "id"),
        ("now", json!("2026-01-01T00:00:00.001Z"), json!("2026-01-01T00:00:00.0001Z"), "createdAt"),
    ];
    attempt::<prisma::ReservationStore, B>(&pool, &PRISMA, &cases).await;
    // No row has a key that its column cannot hold.
    let database = Database::<prisma::ReservationStore, B>::open(pool).await.unwrap();
    assert_eq!(outcome(&database, json!({ "Cancel": { "id": uuid.to_uppercase() } })).await.unwrap(), "refused");
}

async fn open_names_all_mismatches<B: Readable>(pool: Pool<B>) {
    let other = DJANGO.declaration.replace("\"guest_email\"", "\"mail\"").replace("\"status\"", "\"phase\"");
    let other =
        other.replace("varchar(2) { RoomOnly = \"RO\", Breakfast = \"BB\" }", "bigint { RoomOnly = 0, Breakfast = 1 }");
    sql(&pool, &crate::support::schema(&other, dialect::<B>())).await;
    for words in ["has no column `status`", "has no column `guest_email`", "has a column `board` of the type"] {
        fails(Database::<django::ReservationStore, B>::open(pool.clone()).await, words);
    }
}

/// The step waits for a reader only after it has checked the rows, so no reader has to wait for that check.
#[tokio::test]
async fn readers_go_on_while_rows_are_checked() {
    let Some(server) = selvedge_sql_testing::Server::start() else { return };
    let pool = sqlx::PgPool::connect(&server.url()).await.unwrap();
    DJANGO.create(&pool, 9).await;
    let step = step::<sqlx::Postgres>(DJANGO.declaration);
    let (checks, last) = step.split_at(step.rfind("ALTER TABLE").unwrap());
    assert_eq!(last.matches("CHECK").count(), last.matches("NOT VALID").count());
    let mut transaction = pool.begin().await.unwrap();
    sqlx::raw_sql(sqlx::AssertSqlSafe(checks)).execute(&mut *transaction).await.unwrap();
    sql(&pool, "SET LOCAL lock_timeout = '1ms'; SELECT count(*)::text FROM hotel_reservation").await;
    fails(migrate(&pool, "SET LOCAL lock_timeout = '1ms'; DELETE FROM hotel_reservation").await, "lock timeout");
}
