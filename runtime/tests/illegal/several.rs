//! Calls that are legal only in another state, or in a state with the same name of another entity.
#![allow(dead_code)]

#[path = "../../../tests/src/systems/shop.rs"]
mod shop;

use shop::*;

fn command_in_state(order: Order<order::Settled>, input: Send) { let _ = order.send(input); }
fn the_same_state_of_another_entity(payment: Payment<payment::Settled>, input: Pay) { let _ = payment.pay(input); }
fn states() { fn may_become<S: payment::MayBecome<T>, T: payment::State>() {} may_become::<payment::Settled, payment::Open>(); }
fn generic() { fn accepts<S: order::AcceptsSend>() {} accepts::<order::Failed>(); }

fn main() {}
