//! A message that fails holds back its own row, and no other.

use super::{Answer, Receiver, Stopped, answer, assert_nothing_is_left, drain, emit, round};
use crate::support::{fails, on_both, outbox, sql};
use selvedge_sql::{Backend, Message};
use selvedge_sql_testing::Server;
use sqlx::Pool;
use std::cell::{Cell, RefCell};
use std::collections::BTreeSet;
use std::future::poll_fn;
use std::rc::Rc;
use std::task::Poll;
use std::time::Duration;

on_both!(
    pauses_grow_until_the_message_is_set_aside,
    messages_that_do_not_decode_are_set_aside,
    a_send_that_hangs_has_failed,
    only_the_messages_that_kill_their_workers_are_set_aside,
    deliver_passes_any_number_of_failing_rows,
    a_key_is_one_row_in_any_order_of_its_fields
);

async fn pauses_grow_until_the_message_is_set_aside<B: Backend>(pool: Pool<B>) {
    let stopped = Stopped::open(&pool).await;
    let mut worker = stopped.database.outbox().with_attempts(5).with_first_pause(Duration::from_mins(10));
    emit(&pool, &[1, 1, 2, 1, 2, 1]).await;
    assert_eq!(drain(&mut worker, &[2]).await, (vec![1, 3, 5], vec![(2, 1)]));
    for (attempts, minutes) in [(2, 10), (3, 20), (4, 40), (5, 60)] {
        assert!(!worker.discard(2).await.unwrap() && worker.list_set_aside(0, 9).await.unwrap().is_empty());
        stopped.advance(minutes * 60_000 - 1);
        assert_eq!(drain(&mut worker, &[2]).await, (vec![], vec![]));
        stopped.advance(1);
        assert_eq!(drain(&mut worker, &[2]).await, (vec![], vec![(2, attempts)]));
    }
    stopped.advance(1 << 40);
    emit(&pool, &[1, 2]).await;
    assert_eq!(drain(&mut worker, &[]).await, (vec![8], vec![]));
    let [listed] = &worker.list_set_aside(0, 9).await.unwrap()[..] else { panic!("one is set aside") };
    assert_eq!((listed.seq, &*listed.entity, &*listed.key, listed.attempts), (2, "Reservation", "1", 5));
    assert_eq!(listed.cause, "the provider\u{fffd}is 'down'");

    assert_eq!([worker.send_again(4).await.unwrap(), worker.send_again(2).await.unwrap()], [false, true]);
    assert_eq!(drain(&mut worker, &[2]).await, (vec![], vec![(2, 1)]));
    stopped.advance(600_000);
    assert_eq!(drain(&mut worker, &[6]).await, (vec![2, 4], vec![(6, 1)]));
    stopped.advance(600_000);
    assert_eq!(drain(&mut worker, &[]).await, (vec![6, 7], vec![]));
    assert_nothing_is_left(&pool).await;
}

async fn messages_that_do_not_decode_are_set_aside<B: Backend>(pool: Pool<B>) {
    let mut worker = Stopped::open(&pool).await.database.outbox();
    emit(&pool, &[1, 2, 3, 1, 2, 3, 4]).await;
    let events = [(1, "{"), (2, r#"{"Gone":{}}"#), (3, r#"{"Ended":{"reservation":"3"}}"#)];
    for (seq, event) in events {
        sql(&pool, &format!("UPDATE selvedge_outbox SET event = '{event}' WHERE seq = {seq}")).await;
    }
    let first = round(&mut worker, &mut |_| answer(true)).await.unwrap();
    assert_eq!(first.failures.iter().map(|it| it.is_set_aside).collect::<Vec<_>>(), [true; 3]);
    drain(&mut worker, &[]).await;
    let mut after = 0;
    for ((seq, event), words) in events.into_iter().zip(["EOF", "Gone", "reservation"]) {
        let [listed] = &worker.list_set_aside(after, 1).await.unwrap()[..] else { panic!("a page of one") };
        assert!(listed.seq == seq && listed.event == event && listed.cause.contains(words), "{listed:?}");
        after = listed.seq;
    }
    assert!(worker.discard(1).await.unwrap());
    assert_eq!(drain(&mut worker, &[]).await.0, [4]);
    sql(&pool, r#"UPDATE selvedge_outbox SET event = '{"Ended":{"reservation":2}}' WHERE seq = 2"#).await;
    assert!(worker.send_again(2).await.unwrap());
    assert_eq!(drain(&mut worker, &[]).await.0, [2, 5]);
    sql(&pool, "DELETE FROM selvedge_outbox WHERE seq = 3").await;
    assert_eq!(drain(&mut worker, &[]).await.0, [6]);
    assert_nothing_is_left(&pool).await;
}

#[tokio::test]
async fn a_locked_message_holds_back_only_its_row() {
    let Some(server) = Server::start() else { return };
    let pool = sqlx::PgPool::connect(&server.url()).await.unwrap();
    let stopped = Stopped::open(&pool).await;
    let mut worker = stopped.database.clone().with_timeout(Duration::from_secs(30)).outbox();
    emit(&pool, &[1]).await;
    assert_eq!(drain(&mut worker, &[1]).await.1, [(1, 1)]);
    emit(&pool, &[2, 3, 1, 2, 4]).await;
    stopped.advance(1000);

    // The first has failed, the second is fresh, and the sixth is locked during its send.
    let lock = |seqs: &'static str| {
        let pool = pool.clone();
        async move {
            let mut holder = pool.begin().await.unwrap();
            let update = format!("UPDATE selvedge_outbox SET event = event WHERE seq IN ({seqs})");
            sqlx::raw_sql(sqlx::AssertSqlSafe(update)).execute(&mut *holder).await.unwrap();
            holder
        }
    };
    let holders = Rc::new(RefCell::new(vec![lock("1, 2").await]));
    let mut sent = Vec::new();
    let mut receive = |message: Message| -> Answer {
        sent.push(message.seq);
        if message.seq != 6 {
            return answer(true);
        }
        let holders = holders.clone();
        let locked = lock("6");
        Box::pin(async move {
            let holder = locked.await;
            holders.borrow_mut().push(holder);
            Ok(())
        })
    };
    while round(&mut worker, &mut receive).await.unwrap().pause.is_zero() {}
    assert_eq!(sent, [3, 6]);

    for holder in holders.take() {
        holder.commit().await.unwrap();
    }
    stopped.advance(1000);
    let (mut accepted, failures) = drain(&mut worker, &[]).await;
    accepted.sort_by_key(|seq| [0, 1, 2, 3, 1, 2, 4][usize::try_from(*seq).unwrap()]);
    assert_eq!((accepted, failures), (vec![1, 4, 2, 5, 6], vec![]));
    assert_nothing_is_left(&pool).await;
}

#[tokio::test]
async fn a_lock_of_any_kind_on_a_leased_message_stops_no_other_worker_and_counts_only_while_it_lasts() {
    let Some(server) = Server::start() else { return };
    let pool = sqlx::PgPool::connect(&server.url()).await.unwrap();
    let database = Stopped::open(&pool).await.database.with_timeout(Duration::from_secs(30));
    let mut worker = database.outbox();
    let locks = [
        "SELECT FROM selvedge_outbox WHERE seq = $1 FOR KEY SHARE",
        "SELECT FROM selvedge_outbox WHERE seq = $1 FOR UPDATE",
        "UPDATE selvedge_outbox SET event = event WHERE seq = $1",
        "DELETE FROM selvedge_outbox WHERE seq = $1",
    ];

    for (leased, lock) in (1..).step_by(3).zip(locks) {
        emit(&pool, &[1]).await;
        let mut meanwhile = |_| -> Answer {
            let database = database.clone();
            Box::pin(async move {
                emit(database.pool(), &[1, 2]).await;
                let mut holder = database.pool().begin().await.unwrap();
                sqlx::query(lock).bind(leased).execute(&mut *holder).await.unwrap();
                assert_eq!(drain(&mut database.outbox(), &[]).await, (vec![leased + 2], vec![]), "{lock}");
                holder.rollback().await.unwrap();
                Ok(())
            })
        };
        assert_eq!(round(&mut worker, &mut meanwhile).await.unwrap().sent, 1, "{lock}");

        assert_eq!(drain(&mut worker, &[]).await, (vec![leased + 1], vec![]), "{lock}");
        assert_nothing_is_left(&pool).await;
    }
}

async fn a_send_that_hangs_has_failed<B: Backend>(pool: Pool<B>) {
    let mut worker = Stopped::open(&pool).await.database.outbox().with_timeout(Duration::from_millis(1));
    emit(&pool, &[1, 2, 1]).await;
    let mut receive =
        |it: Message| -> Answer { if it.seq == 1 { Box::pin(std::future::pending()) } else { answer(true) } };
    let round = round(&mut worker, &mut receive).await.unwrap();
    assert_eq!((round.sent, round.failures.len()), (1, 1));
    assert!(round.failures[0].error.to_string().contains("no answer within 1ms"));
}

/// Runs a new worker until it is idle, or dies of a message. Returns true if it has died.
async fn dies<B: Backend>(stopped: &Stopped<B>, deadly: &[i64], accepted: &mut BTreeSet<i64>) -> bool {
    let is_dead = Cell::new(false);
    let mut receive = |message: Message| -> Answer {
        is_dead.set(is_dead.get() || deadly.contains(&message.seq));
        if is_dead.get() {
            return Box::pin(std::future::pending());
        }
        accepted.insert(message.seq);
        answer(true)
    };

    let mut worker = stopped.database.outbox();
    let mut life = Box::pin(async { while round(&mut worker, &mut receive).await.unwrap().pause.is_zero() {} });
    poll_fn(
        |context| if life.as_mut().poll(context).is_ready() || is_dead.get() { Poll::Ready(()) } else { Poll::Pending },
    )
    .await;
    is_dead.get()
}

/// The deadly messages are the first of a row, a later one, and one that has failed before.
async fn only_the_messages_that_kill_their_workers_are_set_aside<B: Backend>(pool: Pool<B>) {
    let stopped = Stopped::open(&pool).await;
    let mut operator = stopped.database.outbox();
    emit(&pool, &[1]).await;
    assert_eq!(drain(&mut operator, &[1]).await.1, [(1, 1)]);
    emit(&pool, &[2, 3, 3, 4, 2, 3, 3, 5, 5, 1]).await;
    stopped.advance(1000);

    let deadly = [1, 2, 7];
    let mut accepted = BTreeSet::new();
    let mut deaths = 0;
    while dies(&stopped, &deadly, &mut accepted).await {
        deaths += 1;
        assert!(deaths <= 1 + 2 * deadly.len(), "they share the first death, and each causes two more");
        assert!(deaths == 1 || stopped.database.status().await.unwrap().failing > 0, "an operator sees the suspects");
        stopped.advance(60_000);
    }
    assert_eq!(accepted, BTreeSet::from([3, 4, 5, 9, 10]));

    let listed = operator.list_set_aside(0, 9).await.unwrap();
    assert_eq!(listed.iter().map(|it| (it.seq, it.attempts)).collect::<Vec<_>>(), [(1, 2), (2, 1), (7, 1)]);
    assert!(listed.iter().all(|it| it.cause.contains("three workers have died")), "{listed:?}");
    let status = stopped.database.status().await.unwrap();
    assert_eq!((status.messages, status.seqs, status.failing, status.set_aside), (6, Some(1..=11), 0, 3));

    for seq in deadly {
        assert!(operator.send_again(seq).await.unwrap());
    }
    assert_eq!(drain(&mut operator, &[]).await.0.len(), 6);
    assert_nothing_is_left(&pool).await;
}

#[test]
fn a_number_that_is_reused_after_a_failover_gives_another_identifier() {
    let message = |seq, entity: &str, key: &str, event: &str| {
        Message { seq, entity: entity.into(), key: key.parse().unwrap(), event: event.parse().unwrap() }.id()
    };
    let first = message(7, "Item", r#"{"a":1,"b":2}"#, r#"{"Sold":{}}"#);
    // Receivers store it, so it never changes.
    assert_eq!(first, "7-3b571345dc861a98");
    assert_eq!(first, message(7, "Item", r#"{"b":2,"a":1}"#, r#"{"Sold":{}}"#));

    for other in [
        message(8, "Item", r#"{"a":1,"b":2}"#, r#"{"Sold":{}}"#),
        message(7, "Shop", r#"{"a":1,"b":2}"#, r#"{"Sold":{}}"#),
        message(7, "Item", r#"{"a":1,"b":3}"#, r#"{"Sold":{}}"#),
        message(7, "Item", r#"{"a":1,"b":2}"#, r#"{"Lost":{}}"#),
    ] {
        assert_ne!(first, other);
    }
}

async fn deliver_passes_any_number_of_failing_rows<B: Backend>(pool: Pool<B>) {
    let database = Stopped::open(&pool).await.database;
    let blocked = [1, 1, 1, 1, 1, 1, 1, 2, 3, 4, 5, 6, 7, 2];
    emit(&pool, &blocked).await;
    sql(&pool, "UPDATE selvedge_outbox SET event = '{' WHERE seq = 9").await;
    for limit in [1, 2, 3, 8, 99] {
        emit(&pool, &[8, 9, 8, 1]).await;
        let mut accepted = Vec::new();
        for _ in 0..=24 / limit {
            let mut passed = 0;
            let receive: Receiver<'_> = &mut |message| {
                passed += 1;
                let is_accepted = message.key.as_i64() > Some(7);
                assert!(is_accepted || message.seq == 1 || (8..=13).contains(&message.seq), "{message:?}");
                accepted.extend(is_accepted.then_some(message.key));
                answer(is_accepted)
            };
            let result = database.deliver(limit, receive).await;
            assert!(passed <= limit && (result.is_err() || limit < 4));
        }
        assert_eq!(accepted, [8, 9, 8], "{limit}");
    }
    let receive: Receiver<'_> = &mut |_| answer(true);
    fails(database.deliver(99, receive).await, "row 9 of the table `selvedge_outbox`");
    sql(&pool, "DELETE FROM selvedge_outbox WHERE seq = 9").await;
    assert_eq!(outbox(&database).await, []);
}

async fn a_key_is_one_row_in_any_order_of_its_fields<B: Backend>(pool: Pool<B>) {
    let database = Stopped::open(&pool).await.database;
    emit(&pool, &[1, 2]).await;
    let keys = r#"CASE seq WHEN 1 THEN '{"a":1,"b":"''"}' ELSE '{"b":"''","a":1}' END"#;
    sql(&pool, &format!("UPDATE selvedge_outbox SET key = {keys}")).await;
    assert_eq!(drain(&mut database.outbox(), &[1]).await, (vec![], vec![(1, 1)]));
    let receive: Receiver<'_> = &mut |message| answer(message.seq != 1);
    fails(database.deliver(2, receive).await, "down");
    assert_eq!(outbox(&database).await.len(), 2);
}
