//! Selvedge turns the declaration of a lifecycle into a typed Rust API in which an illegal transition does not compile.
//!
//! ```
//! selvedge::lifecycle! {
//!     machine Order {
//!         charged: Bool = false;
//!         states initial Placed, Paid, final Shipped;
//!         pay: Placed -> Paid => set { charged = true };
//!         refund: Paid -> Placed => set { charged = false };
//!         ship: Paid -> Shipped;
//!         always shipped_is_charged: self in Shipped implies self.charged;
//!     }
//! }
//!
//! fn main() {
//!     let order: Order<Shipped> = Order::new().pay().ship();
//!     assert!(order.charged());
//!     // Order::new().ship() does not compile: `ship` is not a legal transition in state `Placed`
//! }
//! ```
//!
//! The model checker proves or refutes rules such as `shipped_is_charged`. Run it with the command `selvedge check`, or in a
//! test with the crate `selvedge-engine`.
//!
//! A `machine` is a single value. For stored rows with keys, commands, events and views, declare a `context`:
//!
//! ```
//! selvedge::lifecycle! {
//!     context shop.parcels {
//!         entity Parcel {
//!             key id: String;
//!             courier: String?;
//!             states initial Packed, final Shipped;
//!             move ship: Packed -> Shipped;
//!         }
//!         error ParcelRefused { id: String }
//!         event ParcelPacked { id: String }
//!         event ParcelShipped { id: String, courier: String }
//!         command Pack(id: String) on Parcel[id] {
//!             packed  when absent => create, emit ParcelPacked;
//!             already otherwise   => keep;
//!         }
//!         command Ship(id: String, courier: String) on Parcel[id] {
//!             unknown  when absent    => reject ParcelRefused;
//!             shipped  when in Packed => move ship, set { courier }, emit ParcelShipped;
//!             too_late otherwise      => reject ParcelRefused;
//!         }
//!         view Parcels of Parcel { rows all; order none; fresh read_your_writes; show all; }
//!     }
//! }
//!
//! fn main() {
//!     let mut parcels = Parcels::new();
//!     let reply = parcels.execute(Pack { id: "p1".into() }.into());
//!     assert_eq!(reply.outcome, Outcome::PackPacked);
//!
//!     let Some(AnyParcel::Packed(parcel)) = parcels.get_mut(&"p1".into()) else { panic!("the parcel is packed") };
//!     let packed::ShipOutcome::Shipped { parcel, .. } = parcel.ship(Ship { id: "p1".into(), courier: "Ann".into() });
//!     assert_eq!(parcel.courier(), "Ann"); // not an `Option`: every shipped parcel has a courier
//!     // parcel.ship(..) does not compile here: `Ship` is not a legal command in state `Shipped`
//! }
//! ```
//!
//! `docs/reference/generated-api.md` in the repository describes everything that [`lifecycle!`] generates, and `docs/reference/language.md`
//! the language of declarations. This crate contains what generated code uses:
//!
//! | item | purpose |
//! |---|---|
//! | [`Store`] | trait of all generated stores |
#![cfg_attr(all(feature = "std", feature = "store"), doc = "| [`Shared`] | a store for several threads |")]
//! | [`Slot`] | access to a row without a look-up by key |
//! | [`Rejected`], [`RefusedTransition`], [`OtherState`], [`NeedsStore`], [`Unmet`] | errors of typed methods, with the unchanged row |
//! | [`Timestamp`], [`Duration`], [`Json`], [`OutOfRange`] | field types and their errors |
//! | [`Timer`] | a command that is due at an instant |
//! | [`Hold`], [`Owned`] | bounds for code that is generic over owned and borrowed rows |
//! | [`With`] | a row that carries a value of the program |
//! | [`Prepared`] | the steps of a machine that are not yet committed |
//! | [`RowEvent`] | an event with its row |
//! | [`Authorize`], [`ActorOf`], [`Forbidden`] | the actor of a command |
//! | [`wire`] | strict JSON |
//! | [`query`] | views that are read in pages |
//! | [`serve`] | the requests of a caller, completed by the values that the server supplies |
//! | [`storage`] | the rows that a command reads and changes, for databases |
//!
//! | feature | effect |
//! |---|---|
//! | `alloc` | texts, lists and sets |
//! | `serde` | `alloc`, and `Serialize` and `Deserialize` for generated types |
//! | `json` | `serde`, the functions of [`wire`], [`Json`], and fields of Rust types |
//! | `store` (default) | `json`, and stores, which a `context`, a view and the checker need |
//! | `std` (default) | `alloc`, `Timestamp::now`, and with `store` also `Shared` |
//! | `jiff` | `alloc`, and conversions of [`Timestamp`] from and to `jiff::Timestamp` |
//!
//! Without features, the crate is `no_std`, needs no allocator, and serves machines of numbers, enums and times.
#![no_std]
#![allow(clippy::needless_doctest_main, reason = "an expansion must be outside of functions")]

#[cfg(feature = "alloc")]
extern crate alloc;
#[cfg(feature = "std")]
extern crate std;

mod authorize;
#[cfg(feature = "store")]
mod built_key;
mod hold;
#[cfg(feature = "json")]
mod json;
mod macros;
#[cfg(feature = "store")]
mod operation;
mod out_of_range;
#[cfg(feature = "store")]
pub mod query;
mod rejected;
#[cfg(feature = "store")]
mod row_event;
#[cfg(feature = "store")]
mod rows;
#[cfg(feature = "store")]
pub mod serve;
#[cfg(all(feature = "std", feature = "store"))]
mod shared;
#[cfg(feature = "store")]
pub mod storage;
#[cfg(feature = "store")]
mod store;
mod time;
mod timestamp;
#[cfg(feature = "serde")]
pub mod wire;
mod wrong_length;

pub use authorize::{ActorOf, Authorize, Forbidden};
#[cfg(feature = "store")]
pub use hold::owned::Owned;
pub use hold::{Hold, Prepared, With};
#[cfg(feature = "json")]
pub use json::Json;
pub use out_of_range::OutOfRange;
pub use rejected::{NeedsStore, OtherState, RefusedTransition, Rejected, Unmet};
#[cfg(feature = "store")]
pub use row_event::RowEvent;
#[cfg(feature = "store")]
pub use rows::Slot;
#[cfg(all(feature = "std", feature = "store"))]
pub use shared::Shared;
#[cfg(feature = "store")]
pub use store::Store;
pub use time::{Duration, Timer};
pub use timestamp::{NoTimestamp, Timestamp};
pub use wrong_length::WrongLength;

/// Expands the declaration of a lifecycle to a typed Rust API, in the module of the call. Call it outside of functions.
///
/// The declaration is between the braces, or in a file whose name is relative to the root of the crate:
/// `selvedge::lifecycle!(file = "src/agent.life")`.
#[macro_export]
macro_rules! lifecycle {
    ($($tokens:tt)*) => {
        $crate::__private::lifecycle_impl! { [$crate] $($tokens)* }
    };
}

#[doc(hidden)]
pub mod __private;
