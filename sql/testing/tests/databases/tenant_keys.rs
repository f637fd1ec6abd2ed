//! Tickets whose keys are records of a tenant and a name. A booking reads and locks only the rows of its show.

use crate::support::check_narrowly;
use crate::support::{declare, on_both, open, sql};
use selvedge::storage::{Isolation, Persistent};
use selvedge::wire;
use selvedge_engine::Options;
use selvedge_report::verdict::Verdict;
use selvedge_sql::{Backend, Database};
use selvedge_sql_testing::Server;
use serde_json::json;
use sqlx::{PgPool, Pool};
use tickets::{Command, Outcome, TicketsStore};

#[allow(dead_code, unreachable_pub)]
pub(crate) mod tickets {
    selvedge::lifecycle!(file = "tests/databases/tickets.life");
}

const TEXT: &str = include_str!("tickets.life");
/// Each differs from the first in one part of its key.
const SHOWS: [(&str, &str); 3] = [("a", "gala"), ("b", "gala"), ("a", "matinee")];

on_both!(each_show_sells_its_own_seats);

fn book((tenant, show): (&str, &str), name: &str) -> Command {
    let id = json!({ "tenant": tenant, "name": format!("{show} {name}") });
    let show = json!({ "tenant": tenant, "name": show });
    wire::from_value(&json!({ "Book": { "id": id, "show": show, "customer": "ann", "seats": 1, "now": 0 } })).unwrap()
}

async fn with_shows<B: Backend>(pool: &Pool<B>) -> Database<TicketsStore, B> {
    let database = open::<TicketsStore, B>(pool, TEXT).await;
    for (tenant, name) in SHOWS {
        let open = json!({ "OpenShow": { "id": { "tenant": tenant, "name": name }, "capacity": 2, "price": 1 } });
        assert!(database.run(wire::from_value::<Command>(&open).unwrap()).await.unwrap().error.is_none());
    }
    database
}

async fn each_show_sells_its_own_seats<B: Backend>(pool: Pool<B>) {
    let database = with_shows(&pool).await;
    for (name, outcome) in [("1", Outcome::BookHeld), ("2", Outcome::BookHeld), ("3", Outcome::BookSoldOut)] {
        for show in SHOWS {
            assert_eq!(database.run(book(show, name)).await.unwrap().outcome, outcome, "{show:?}");
        }
    }
}

#[tokio::test]
async fn a_booking_reads_and_locks_no_row_of_another_tenant_or_show() {
    let Some(server) = Server::start() else { return };
    let pool = PgPool::connect(&server.url()).await.unwrap();
    let database = with_shows(&pool).await;
    let _ = database.run(book(SHOWS[0], "1")).await.unwrap();
    let others = "INSERT INTO booking (id, state, show, customer, seats, amount, refunded, created_at, expires_at)
        SELECT jsonb_build_object('tenant', show.id -> 'tenant', 'name', show.id::text || n), 'Held', show.id, 'bob', 1, 1, 0, 0, 900
        FROM show, generate_series(1, 1000) n WHERE show.id != '{\"tenant\": \"a\", \"name\": \"gala\"}'; ANALYZE booking";
    sql(&pool, others).await;

    let mut transaction = database.begin().await.unwrap();
    let rows_read = || {
        sqlx::query_scalar(
            "SELECT seq_tup_read + idx_tup_fetch FROM pg_stat_xact_user_tables WHERE relname = 'booking'",
        )
    };
    let before: i64 = rows_read().fetch_one(&mut *transaction).await.unwrap();
    assert_eq!(database.run_in(&mut transaction, book(SHOWS[0], "2")).await.unwrap().outcome, Outcome::BookHeld);
    assert_eq!(rows_read().fetch_one(&mut *transaction).await.unwrap() - before, 1);

    // While that transaction is open, only a booking of the same show has to wait.
    let impatient = PgPool::connect(&format!("{}&options=-c%20lock_timeout%3D100", server.url())).await.unwrap();
    let impatient = Database::<TicketsStore, _>::open(impatient).await.unwrap();
    assert!(impatient.run(book(SHOWS[0], "3")).await.unwrap_err().to_string().contains("lock timeout"));
    for show in &SHOWS[1..] {
        assert_eq!(impatient.run(book(*show, "3")).await.unwrap().outcome, Outcome::BookSoldOut);
    }
}

#[test]
fn the_rules_hold_and_no_command_locks_a_table() {
    assert!(TicketsStore::LAYOUT.commands.iter().all(|command| command.isolation < Isolation::Tables));
    let report = check_narrowly(&declare(TEXT), &Options::default()).unwrap();
    assert_eq!(report.verdict, Verdict::Holds, "{:?}", report.rules.iter().find(|rule| rule.verdict != Verdict::Holds));
}
