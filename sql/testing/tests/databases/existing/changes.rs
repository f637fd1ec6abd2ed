//! `migrate` changes a mapped table rightly, or refuses in words.

use super::adoption::{DJANGO, PRISMA, RAILS, django, step};
use super::parts::TENANTS;
use super::{Readable, rows};
use crate::support::{declare, dialect, on_both, schema, sql};
use selvedge_spec::export::Unexportable;
use selvedge_sql::Database;
use selvedge_sql_schema::{Dialect, Migration, MigrationOptions, MigrationRequest, audit, plan_migration};
use sqlx::Pool;

on_both!(a_field_is_added_online, states_are_converted, an_enum_gets_a_label, records_in_columns_are_read_and_added);

type Edits<'a> = &'a [(&'a str, &'a str)];

fn edited(old: &str, edits: Edits<'_>) -> String {
    edits.iter().fold(old.replace("@ \"1\"", "@ \"2\""), |text, (from, to)| {
        assert!(text.contains(from), "{from}");
        text.replace(from, to)
    })
}

fn offline(renames: &[&str], defaults: &[&str]) -> MigrationOptions {
    let owned = |all: &[&str]| all.iter().map(ToString::to_string).collect();
    MigrationOptions {
        renames: owned(renames),
        defaults: owned(defaults),
        offline: true,
        ..MigrationOptions::default()
    }
}

fn plan(old: &str, new: &str, options: &MigrationOptions, dialect: Dialect) -> Result<Migration, Unexportable> {
    let request = MigrationRequest { old_text: Some(old), ..MigrationRequest::new(options) };
    plan_migration(&declare(old).system, &declare(new).system, request, dialect)
}

/// Runs the first step, after which all rows must be legal.
async fn migrated<B: Readable>(pool: &Pool<B>, old: &str, edits: Edits<'_>, options: &MigrationOptions) -> Migration {
    let new = edited(old, edits);
    let planned = plan(old, &new, options, dialect::<B>()).unwrap();
    assert_eq!(planned.problems, []);
    sql(pool, &planned.before).await;
    assert_eq!(rows(pool, &audit(&declare(&new).system, dialect::<B>()).unwrap().sql).await.len(), 0);
    planned
}

async fn a_field_is_added_online<B: Readable>(pool: Pool<B>) {
    DJANGO.create(&pool, 3).await;
    sql(&pool, &step::<B>(DJANGO.declaration)).await;
    let edits = [
        ("board: Board;", "board: Board; wish: Board; seen: Timestamp;"),
        (
            "booked_at: timestamptz;",
            "booked_at: timestamptz; seen: timestamp(0); wish as \"Wish\" { RoomOnly = 5, Breakfast = 6 };",
        ),
        ("booked_at = input.now", "booked_at = input.now, seen = input.now, wish = input.board"),
    ];
    let defaults = ["Reservation.wish=Breakfast", "Reservation.seen=2026-05-01T01:02:03Z"];
    let options = MigrationOptions { offline: false, ..offline(&[], &defaults) };
    let planned = migrated(&pool, DJANGO.declaration, &edits, &options).await;
    let added = "SELECT DISTINCT \"Wish\", seen FROM hotel_reservation";
    assert_eq!(rows(&pool, added).await, [["6", "2026-05-01 01:02:03"]]);
    // The old version has another fingerprint than the constraints now have, and still opens.
    Database::<django::ReservationStore, B>::open(pool.clone()).await.unwrap();
    sql(&pool, &planned.undo.unwrap()).await;
    Database::<django::ReservationStore, B>::open(pool.clone()).await.unwrap();
    sql(&pool, &planned.before).await;
    sql(&pool, &planned.after.unwrap()).await;
}

/// The program is the new version here, and the old one has a move that it lacks.
#[tokio::test]
async fn the_new_version_opens_between_the_steps() {
    let pool = crate::support::in_memory().await;
    let old = edited(DJANGO.declaration, &[("final Cancelled", "Cancelled"), ("confirm: Pending", "confirm: any")]);
    sql(&pool, &schema(&old, Dialect::Sqlite)).await;
    let planned = plan(&old, DJANGO.declaration, &MigrationOptions::default(), Dialect::Sqlite).unwrap();
    for step in [planned.before, planned.after.unwrap()] {
        sql(&pool, &step).await;
        Database::<django::ReservationStore, _>::open(pool.clone()).await.unwrap();
    }
}

async fn states_are_converted<B: Readable>(pool: Pool<B>) {
    RAILS.create(&pool, 6).await;
    sql(&pool, &step::<B>(RAILS.declaration)).await;
    let edits = [("Confirmed = 1", "Confirmed = 7"), ("Confirmed", "Settled")];
    let renames = ["Reservation.Confirmed=Settled", "Reservation.Pending=Cancelled if self.board == Breakfast"];
    migrated(&pool, RAILS.declaration, &edits, &offline(&renames, &[])).await;
    let states = rows(&pool, "SELECT status FROM reservations ORDER BY id").await.concat();
    assert_eq!(states, ["7", "2", "2", "7", "2", "0"]);
}

async fn an_enum_gets_a_label<B: Readable>(pool: Pool<B>) {
    sql(&pool, &schema(PRISMA.declaration, dialect::<B>())).await;
    let insert = |board| {
        let values = format!(
            "'{}', 'CANCELLED', '', 1, '{board}', '2026-01-01 00:00:00', NULL",
            "00000000-0000-0000-0000-000000000000"
        );
        format!("INSERT INTO \"Reservation\" VALUES ({values})")
    };
    let edits = [("Breakfast }", "Breakfast, Dinner }"), ("\"BREAKFAST\"", "\"BREAKFAST\", Dinner = \"DINNER\"")];
    migrated(&pool, PRISMA.declaration, &edits, &offline(&[], &[])).await;
    sql(&pool, &insert("DINNER")).await;
}

async fn records_in_columns_are_read_and_added<B: Readable>(pool: Pool<B>) {
    sql(&pool, &schema(TENANTS, dialect::<B>())).await;
    sql(&pool, "INSERT INTO show VALUES ('a', 'x', 'on-sale', 5), ('b', 'x', 'full', 6)").await;
    let bookings = "('a', 1, 'held-back', 'a', 'x', NULL, NULL), ('b', 1, 'paid-for', 'b', 'x', NULL, NULL)";
    sql(&pool, &format!("INSERT INTO bookings VALUES {bookings}")).await;
    let edits = [
        ("second_choice: ref Show?;", "second_choice: ref Show?; third: ref Show?; hall: Int?;"),
        ("second_choice: columns;", "second_choice: columns; third: columns; hall: smallint;"),
        ("second_choice: ref Show?)", "second_choice: ref Show?, third: ref Show?, hall: Int?)"),
        ("set { show, second_choice }", "set { show, second_choice, third, hall }"),
    ];
    let default = "Booking.hall=Show[self.show].seats if Show[self.show] in SoldOut";
    migrated(&pool, TENANTS, &edits, &offline(&[], &[default])).await;
    let added = rows(&pool, "SELECT tenant, hall, third_tenant, third_name FROM bookings ORDER BY tenant").await;
    assert_eq!(added, [["a", "", "", ""], ["b", "6", "", ""]]);
}

#[test]
fn other_changes_of_a_mapping_are_refused() {
    let (django, prisma) = (DJANGO.declaration, PRISMA.declaration);
    let optional = ("email: String;", "email: String?;");
    let cases: [(&str, Edits<'_>, &[&str], &str); 13] = [
        (django, &[("\"hotel_reservation\"", "\"other\"")], &[], "cannot rename its table"),
        (django, &[("\"status\"", "\"phase\"")], &[], "rename the column of the state"),
        (django, &[("varchar(254)", "varchar(300)")], &[], "change the SQL type"),
        (django, &[("\"pending\"", "\"new\"")], &[], "change a stored spelling"),
        (django, &[("\"RO\", Breakfast = \"BB\"", "\"BB\", Breakfast = \"RO\"")], &[], "change a stored spelling"),
        (TENANTS, &[("\"full\"", "\"sold\"")], &[], "change a stored spelling"),
        (TENANTS, &[("show: columns;", "")], &[], "change the columns of a record"),
        (TENANTS, &[("as \"tenant\"", "as \"owner\"")], &[], "change the columns of a record"),
        (TENANTS, &[], &["Booking.second_choice=self.show"], "a column for each part"),
        (prisma, &[], &["Reservation.confirmed_at=self.booked_at"], "compute a default"),
        (prisma, &[], &["Reservation.confirmed_at=2026-01-01T00:00:00.0001Z"], "too wide"),
        (
            django,
            &[
                ("email: String;", "email: String; short: String?;"),
                ("booked_at: timestamptz;", "booked_at: timestamptz; short: varchar(253);"),
                ("booked_at = input.now", "booked_at = input.now, short = input.email"),
            ],
            &["Reservation.short=self.email"],
            "fits the SQL type",
        ),
        (django, &[optional], &[], "SQLite cannot drop `NOT NULL`"),
    ];

    for (old, edits, defaults, words) in cases {
        let error = plan(old, &edited(old, edits), &offline(&[], defaults), Dialect::Sqlite).unwrap_err();
        assert!(error.words.contains(words), "{words}: {error}");
    }

    let renamed = edited(prisma, &[("Cancelled", "Void"), ("CANCELLED", "VOID")]);
    let error = plan(prisma, &renamed, &offline(&["Reservation.Cancelled=Void"], &[]), Dialect::Postgres).unwrap_err();
    assert!(error.words.contains("add a label"), "{error}");
}
