//! Keys and fields of Rust types.

use crate::support::{on_both, open};
use rust_decimal::Decimal;
use selvedge_sql::Backend;
use sqlx::Pool;
use uuid::Uuid;

selvedge::lifecycle!(file = "../../examples/machines/order.life");

on_both!(a_database_keeps_what_the_store_keeps);

async fn a_database_keeps_what_the_store_keeps<B: Backend>(pool: Pool<B>) {
    let database = open::<OrderStore, B>(&pool, include_str!("../../../../examples/machines/order.life")).await;
    let mut store = OrderStore::new();
    let paid_at = selvedge::Timestamp::from_millis(0);

    let values = [
        (Decimal::MAX, f64::MAX),
        (Decimal::new(100, 2), 0.1 + 0.2),
        (Decimal::ZERO, 5e-324),
        (Decimal::ONE, 1.0),
        (Decimal::MIN, 1e17),
        (Decimal::TEN, -0.0),
    ];
    for (number, (total, weight)) in (0..).zip(values) {
        let id = || Id::from(Uuid::from_u128(number));
        let all: [Command; 4] = [
            commands::New { id: id(), buyer: id(), total: total.into(), weight: Weight::new(weight).unwrap() }.into(),
            commands::Pay { id: id(), payer: Uuid::max().into(), paid_at }.into(),
            commands::Pay { id: id(), payer: id(), paid_at }.into(),
            commands::Ship { id: id(), label: vec![0, 255] }.into(),
        ];
        for command in all {
            assert_eq!(database.run(command.clone()).await.unwrap(), store.execute(command));
        }
    }

    assert!(store.iter().all(|row| row.state() == OrderState::Shipped));
    // `jsonb` has no negative zero.
    let text = |store: &OrderStore| format!("{store:?}").replace("weight: -0.0,", "weight: 0.0,");
    assert_eq!(text(&database.snapshot().await.unwrap()), text(&store));
}
