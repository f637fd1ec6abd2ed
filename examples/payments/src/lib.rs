//! Payments over HTTP, stored in `SQLite` or `PostgreSQL`. The service has no authentication.

use axum::Router;
use selvedge_http::{AnyDatabase, Api, Identity, Schemas};

selvedge::lifecycle!(file = "src/payment.life");

/// The store, which has the name of the view.
pub type PaymentStore = Payments;

/// The outputs of `selvedge export sql`.
pub const SCHEMAS: Schemas<'static> =
    Schemas { postgres: include_str!("../schema/postgres.sql"), sqlite: include_str!("../schema/sqlite.sql") };

/// The routes of `selvedge export openapi`, and two other paths to them.
pub fn routes(database: AnyDatabase<PaymentStore>) -> Router {
    let api = Api::new(database, |_| async { Ok(Identity::anonymous()) });
    api.router().route("/commands", api.command_route()).route("/payments/{id}", api.row_route("Payments"))
}
