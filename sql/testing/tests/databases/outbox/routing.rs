//! Messages reach the commands that come from their events, as the checker assumes.

use super::{Answer, Receiver, answer, assert_nothing_is_left, number};
use crate::support::check_narrowly;
use crate::support::{declare, fails, on_both, open, schema, sql};
use relay::{Count, Event, Link, Pass, RelayStore};
use selvedge_engine::Options;
use selvedge_report::verdict::Verdict;
use selvedge_sql::{Backend, Database, Message, Outbox, OutboxRound};
use selvedge_sql_schema::Dialect;
use selvedge_sql_testing::{Server, charges};
use sqlx::Pool;
use std::time::Duration;

#[allow(dead_code, unreachable_pub)]
mod relay {
    selvedge::lifecycle!(file = "tests/databases/outbox/relay.life");
}

on_both!(
    commands_follow_the_function_and_take_effect_together,
    a_sender_that_has_stalled_repeats_no_command,
    deliver_executes_commands_with_one_connection,
    an_outcome_that_keeps_its_row_locks_it_and_writes_its_message
);

/// Both senders can run in a task of any thread.
const _: fn(Database<RelayStore, sqlx::Postgres>) = |database| {
    let accept = || std::future::ready(Ok::<_, String>(()));
    tokio::spawn(async move {
        database.deliver(1, |_| accept()).await?;
        database.outbox().send_due(|_, _: Event| accept()).await
    });
};

async fn open_relay<B: Backend>(pool: &Pool<B>, counts: &[(i64, i64)]) -> Database<RelayStore, B> {
    let database = open::<RelayStore, B>(pool, include_str!("relay.life")).await.with_history();
    for &(id, n) in counts {
        let _ = database.run(Count { id, n }).await.unwrap();
    }
    database
}

async fn round<B: Backend>(worker: &mut Outbox<RelayStore, B>, receive: Receiver<'_>) -> OutboxRound {
    Box::pin(worker.send_due(|message, _: Event| receive(message))).await.unwrap()
}

/// The numbers that `Write` has accepted for a row, as the digits of a number in base 100.
async fn written<B: Backend>(pool: &Pool<B>, id: i64) -> i64 {
    let select = format!(
        r#"SELECT command FROM selvedge_history WHERE command LIKE '{{"Write":{{"id":{id},%' AND reply NOT LIKE '%Closed%' ORDER BY seq"#
    );
    let rows = B::fetch(&mut pool.acquire().await.unwrap(), select, Vec::new()).await.unwrap();
    let commands = rows.iter().map(|row| row[0].as_ref().unwrap().parse::<serde_json::Value>().unwrap());
    commands.fold(0, |digits, command| 100 * digits + command["Write"]["n"].as_i64().unwrap())
}

async fn commands_follow_the_function_and_take_effect_together<B: Backend>(pool: Pool<B>) {
    let database = open_relay(&pool, &[(1, 13), (1, 14), (2, 21), (2, 22), (3, 31)]).await;
    let mut worker = database.outbox().with_attempts(1);
    while round(&mut worker, &mut |message| answer(message.key != 3)).await.pause.is_zero() {}
    assert_eq!([written(&pool, 1).await, written(&pool, 2).await, written(&pool, 3).await], [0, 2122, 0]);
    assert_eq!(number(&pool, "SELECT sum(id) FROM flag").await, 2, "a rejection undoes the other command");
    let [rejected, failed] = &worker.list_set_aside(0, 9).await.unwrap()[..] else { panic!("two are set aside") };
    assert_eq!(rejected.cause, r#"the command "Write" rejects it with {"Closed":{}}"#);

    let _ = database.run(Pass { id: 1, source: 1 }).await.unwrap();
    assert!(worker.send_again(rejected.seq).await.unwrap() && worker.send_again(failed.seq).await.unwrap());
    while round(&mut worker, &mut |_| answer(true)).await.pause.is_zero() {}
    assert_eq!([written(&pool, 1).await, written(&pool, 2).await, written(&pool, 3).await], [1314, 2122, 31]);
    assert_nothing_is_left(&pool).await;
}

#[tokio::test]
async fn a_message_whose_commands_the_database_refuses_is_tried_again() {
    let Some(server) = Server::start() else { return };
    let pool = sqlx::PgPool::connect(&server.url()).await.unwrap();
    open_relay(&pool, &[(1, 11)]).await;
    sql(&pool, "CREATE ROLE app LOGIN; GRANT ALL ON ALL TABLES IN SCHEMA public TO app").await;

    let own = sqlx::PgPool::connect(&server.url().replace("user=test", "user=app")).await.unwrap();
    let mut worker = Database::<RelayStore, _>::open(own).await.unwrap().outbox().with_first_pause(Duration::ZERO);
    for (fault, repair) in [
        ("REVOKE INSERT ON flag FROM app", "GRANT INSERT ON flag TO app"),
        ("ALTER TABLE flag RENAME TO other", "ALTER TABLE other RENAME TO flag"),
        ("ALTER TABLE flag ADD CONSTRAINT never CHECK (false)", "ALTER TABLE flag DROP CONSTRAINT never"),
    ] {
        sql(&pool, fault).await;
        assert!(!round(&mut worker, &mut |_| answer(true)).await.failures[0].is_set_aside, "{fault}");
        sql(&pool, repair).await;
    }
    assert_eq!(round(&mut worker, &mut |_| answer(true)).await.sent, 1);
}

#[tokio::test]
async fn with_a_timeout_a_locked_row_fails_only_the_message_whose_commands_need_it() {
    let Some(server) = Server::start() else { return };
    let pool = sqlx::PgPool::connect(&server.url()).await.unwrap();
    let database = open_relay(&pool, &[(1, 11), (2, 21), (2, 22)]).await;
    sql(&pool, "INSERT INTO flag VALUES (1, 'Raised')").await;
    let mut holder = pool.begin().await.unwrap();
    sqlx::query("SELECT FROM flag FOR UPDATE").execute(&mut *holder).await.unwrap();

    // On a busy machine any attempt or round can run out of time, so the worker goes on until the result is there.
    let limited = database.with_timeout(Duration::from_secs(1));
    let mut worker = limited.outbox().with_first_pause(Duration::ZERO).with_attempts(u32::MAX);
    let mut work_until_left = async |messages: i64, must_fail: bool| {
        let mut lacks_failure = must_fail;
        for _ in 0..100 {
            let receive: Receiver<'_> = &mut |_| answer(true);
            let round = Box::pin(worker.send_due(|message, _: Event| receive(message))).await.unwrap_or_default();
            lacks_failure &=
                !round.failures.iter().any(|it| it.seq == 1 && it.error.to_string().contains("lock timeout"));
            if !lacks_failure && number(&pool, "SELECT count(*) FROM selvedge_outbox").await == messages {
                return;
            }
            tokio::time::sleep(round.pause).await;
        }
        panic!("the outbox never has {messages} messages");
    };

    work_until_left(1, true).await;
    assert_eq!([written(&pool, 1).await, written(&pool, 2).await], [0, 2122]);
    holder.rollback().await.unwrap();
    work_until_left(0, false).await;
    assert_eq!(written(&pool, 1).await, 11);
}

async fn a_sender_that_has_stalled_repeats_no_command<B: Backend>(pool: Pool<B>) {
    let database = open_relay(&pool, &[(1, 11), (1, 13)]).await;
    let _ = database.run(Pass { id: 1, source: 1 }).await.unwrap();
    let mut worker = database.outbox().with_timeout(Duration::from_mins(10));
    // Another sender overtakes the worker. Then the gate closes, so a repeat of 13 would be rejected.
    let mut overtake = |_| -> Answer {
        let database = database.clone();
        Box::pin(async move {
            database.deliver(9, accept).await.unwrap();
            sql(database.pool(), "DELETE FROM gate").await;
            Ok(())
        })
    };
    let stalled = round(&mut worker, &mut overtake).await;
    assert!(stalled.sent > 0 && stalled.failures.is_empty(), "{stalled:?}");
    assert_eq!(written(&pool, 1).await, 1113);
}

fn accept(_: Message) -> Answer {
    answer(true)
}

async fn deliver_executes_commands_with_one_connection<B: Backend>(pool: Pool<B>) {
    let mut taken = Vec::new();
    for _ in 1..pool.options().get_max_connections() {
        taken.push(pool.acquire().await.unwrap());
    }
    let database = open_relay(&pool, &[(1, 13), (2, 21), (1, 14), (2, 22)]).await;
    fails(database.deliver(9, accept).await, "rejects it");
    assert_eq!([written(&pool, 1).await, written(&pool, 2).await], [0, 2122]);
    let _ = database.run(Pass { id: 1, source: 1 }).await.unwrap();
    assert_eq!(database.deliver(9, accept).await.unwrap(), 2);
    assert_eq!(written(&pool, 1).await, 1314);

    let _ = database.run(Count { id: 4, n: 41 }).await.unwrap();
    sql(&pool, r#"UPDATE selvedge_outbox SET event = '{"Counted":{"id":4}}'"#).await;
    fails(database.deliver(9, accept).await, "selvedge_outbox");
    assert_eq!(number(&pool, "SELECT count(*) FROM selvedge_outbox").await, 1);
}

async fn an_outcome_that_keeps_its_row_locks_it_and_writes_its_message<B: Backend>(pool: Pool<B>) {
    let database = open_relay(&pool, &[(1, 11)]).await;
    let _ = database.run(Pass { id: 1, source: 1 }).await.unwrap();
    let commands: [(relay::Command, _); 2] =
        [(Count { id: 1, n: 12 }.into(), 1), (Pass { id: 1, source: 7 }.into(), 2)];
    for (command, rows) in commands {
        let mut transaction = database.begin().await.unwrap();
        let _ = database.run_in(&mut transaction, command).await.unwrap();
        // SQLite has a single writer.
        if B::NAME != "SQLite" {
            let locks = "SELECT count(*) FROM pg_locks WHERE locktype = 'advisory' AND mode = 'ExclusiveLock'";
            assert_eq!(number(&pool, locks).await, rows);
        }
        transaction.commit().await.unwrap();
    }
    for (key, messages) in [(1, 2), (7, 1)] {
        let count = format!("SELECT count(*) FROM selvedge_outbox WHERE entity = 'Source' AND key = '{key}'");
        assert_eq!(number(&pool, &count).await, messages);
    }
}

#[tokio::test]
async fn messages_whose_commands_lock_in_opposite_orders_do_not_deadlock() {
    let Some(server) = Server::start() else { return };
    let pool = sqlx::PgPool::connect(&server.url()).await.unwrap();
    let database = open_relay(&pool, &[]).await;
    // The trigger keeps each transaction at its first row until the others have theirs.
    let slow =
        "CREATE FUNCTION slow() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM pg_sleep(0.1); RETURN NEW; END';
        CREATE TRIGGER slow BEFORE INSERT ON flag FOR EACH ROW EXECUTE FUNCTION slow()";
    sql(&pool, slow).await;
    for id in 0..12 {
        let _ = database.run(Link { id, left: id % 3, right: (id + 1 + id / 6) % 3 }).await.unwrap();
    }
    let mut worker = database.outbox().with_attempts(1);
    while round(&mut worker, &mut accept).await.pause.is_zero() {}
    assert_nothing_is_left(&pool).await;
    assert!(!server.log().contains("deadlock"), "{}", server.log());
}

#[test]
fn the_checker_orders_the_event_of_an_also_under_the_row_of_that_also() {
    let emit = ", emit Counted { id = 1, n = 1 }";
    for key in ["input.id", "1", "input.id + 0"] {
        for (own, also, verdict) in [(emit, "", Verdict::Violated), ("", emit, Verdict::Holds)] {
            let text = format!(
                "context parts {{
                entity Whole {{ key id: Int; states initial final There; }}
                entity Part {{ key id: Int; states initial One, final Two; move next: One -> Two; }}
                entity Note {{ key id: Int; first: Int; states initial final Kept; }}
                event Counted {{ id: Int, n: Int }}
                command Count(id: Int) on Whole[id] {{
                    one when absent && Part[{key}] is none => create{own}, also Part[{key}] {{ create{also} }};
                    two when present && Part[{key}] in One => keep, also Part[{key}] {{ move next, emit Counted {{ id = 1, n = 2 }} }};
                    done when absent || present => keep;
                }}
                command Write(id: Int, n: Int) on Note[id] from Counted {{
                    made when absent => create, set {{ first = input.n }};
                    known otherwise => keep;
                }}
                bound one {{ Whole: 1; Part: 1; Note: 1; }}
                always in_order: all n in Note: n.first == 1;
            }}"
            );
            let report = check_narrowly(&declare(&text), &Options::default()).unwrap();
            assert_eq!(report.rules.iter().find(|rule| rule.name == "in_order").unwrap().verdict, verdict, "{text}");
        }
    }
}

#[test]
fn the_orders_hold_and_their_schema_has_nothing_of_the_provider() {
    let report = check_narrowly(&declare(charges::SOURCE), &Options::default()).unwrap();
    assert_eq!(report.verdict, Verdict::Holds, "{:?}", report.rules.iter().find(|rule| rule.verdict != Verdict::Holds));
    for dialect in [Dialect::Postgres, Dialect::Sqlite] {
        let schema = schema(charges::SOURCE, dialect).to_lowercase();
        assert!(schema.contains("shipment"));
        for word in ["charge", "refund", "provider"] {
            assert!(!schema.contains(word), "{word} is in: {schema}");
        }
    }
}

#[tokio::test]
#[ignore = "slow: takes several seconds"]
async fn killed_workers_leave_each_order_charged_once_or_refunded() {
    let Some(server) = Server::start() else { return };
    let program = env!("CARGO_BIN_EXE_selvedge-sql-testing");
    println!("{}", charges::kills(&server, program.as_ref(), 5).await.0);
}
