//! Systems of several entities: their states can have the same names, and one store contains all rows.

use selvedge::{Store, wire};
use selvedge_tests::systems::{fleet, shop, subscription};
use serde_json::json;

use shop::{
    AnyOrder, Ask, Buy, Cancel, Command, Order, OrderId, Pay, Payment, PaymentId, Reply, Send, ShopStore, order,
    payment,
};

fn bought() -> Order<order::Open> {
    let order::absent::BuyOutcome::Ordered { order, .. } =
        order::absent::buy(Buy { id: OrderId::new("a"), quantity: 2 });
    order
}

fn asked() -> Payment<payment::Open> {
    let payment::absent::AskOutcome::Asked { payment, .. } =
        payment::absent::ask(Ask { id: PaymentId::new(1), amount: 3 });
    payment
}

#[test]
fn states_of_one_name_are_types_of_their_entities() {
    let order::open::SendOutcome::Sent { order, event } =
        bought().send(Send { id: OrderId::new("a"), left_by: "van".to_owned() });
    let settled: Order<order::Settled> = order;
    assert_eq!((settled.left_by().as_str(), event.left_by.as_str()), ("van", "van"));

    let rejected = asked().pay(Pay { id: PaymentId::new(1), amount: 2 }).unwrap_err();
    assert_eq!(rejected.to_string(), "too little: id 1, amount 2");
    let payment::open::PayOutcome::Paid { payment, .. } =
        rejected.subject.pay(Pay { id: PaymentId::new(1), amount: 3 }).unwrap();
    let settled: Payment<payment::Settled> = payment;
    assert_eq!(settled.amount(), 3);
}

#[test]
fn one_store_holds_the_rows_of_all() {
    let mut store = ShopStore::new();
    assert!(store.is_empty());
    store.insert_order(bought());
    store.insert_payment(asked());
    let _: Reply = store.execute(Command::from(Buy { id: OrderId::new("b"), quantity: 1 }));
    assert_eq!((store.len(), store.iter_order().count(), store.iter_payment().count()), (3, 2, 1));
    let rows = |store: &ShopStore| Store::rows(store).into_iter().map(|(entity, _)| entity).collect::<Vec<_>>();
    assert_eq!(rows(&store), ["Order", "Order", "Payment"]);

    let Some(AnyOrder::Open(order)) = store.get_order_mut(&OrderId::new("a")) else { panic!("not open") };
    let _ = order.cancel(Cancel { id: OrderId::new("a") });
    assert_eq!(store.settled().count(), 0);
    assert_eq!(store.orders().map(|row| row.state.name()).collect::<Vec<_>>(), ["Failed", "Open"]);
    assert_eq!(store.payments().count(), 1);
    assert!(store.remove_payment(&PaymentId::new(1)).is_some() && store.get_payment(&PaymentId::new(1)).is_none());
}

#[test]
fn rows_are_loaded_by_their_entity() {
    let mut store = ShopStore::new();
    let row = json!({"id": "a", "quantity": 1, "state": "Settled", "leftBy": "van"});
    store.load("Order", &row).expect("a settled order");
    assert_eq!(Store::rows(&store), [("Order", row.clone())]);
    assert_eq!(store.load("Payment", &row).unwrap_err().path, "leftBy");
    assert_eq!(store.load("Refund", &row).unwrap_err().to_string(), "unknown entity \"Refund\"");
    let row = json!({"id": "a", "quantity": 1, "state": "Settled"});
    let error = store.load("Order", &row).unwrap_err();
    assert_eq!(error.to_string(), "at `leftBy`: must be present in state `Settled`");
}

/// A state may have the name of another entity.
#[test]
fn a_state_named_like_an_entity() {
    let started = fleet::rollout::absent::roll(fleet::Roll { name: fleet::Name::new("r"), weight: 1 });
    let fleet::rollout::absent::RollOutcome::Started { rollout, .. } = started.unwrap();
    let rollout: fleet::Rollout<fleet::rollout::Version> = rollout;
    assert_eq!(wire::to_value(&rollout).unwrap(), json!({"name": "r", "weight": 1, "state": "Version"}));
    let mut store = fleet::FleetStore::new();
    assert!(store.insert_rollout(rollout).is_none());
    assert_eq!((store.rollouts().count(), store.workers().count(), store.len()), (1, 0, 1));
}

/// An outcome without a move returns the row in its state, with the new values. Without a row, `keep` succeeds.
#[test]
fn fields_change_without_a_move() {
    use subscription::subscription::{Active, absent, active};
    use subscription::{AnySubscription, Cancel, Reason, Register, Subscribe, Subscription, SubscriptionStore};

    let cancel = || Cancel { id: 1, reason: Some(Reason::Price) };
    let mut store = SubscriptionStore::new();
    let _ = store.execute(Register { customer: 7 }.into());
    let _ = store.execute(Subscribe { id: 1, customer: 7 }.into());
    let Some(AnySubscription::Active(row)) = store.remove_subscription(&1) else { panic!("not active") };
    let active::CancelOutcome::Flagged { subscription, event } = row.cancel(cancel()) else { panic!("not flagged") };
    let row: Subscription<Active> = subscription;
    assert_eq!((row.ends(), row.reason(), event.reason), (true, Some(Reason::Price), Some(Reason::Price)));
    assert!(matches!(absent::cancel(cancel()), absent::CancelOutcome::Gone));
}
