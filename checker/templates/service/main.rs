//! Serves the tickets on `ADDRESS` from `DATABASE_URL`. `--help` lists the subcommands for operators.
mod credentials;
mod endpoint;
mod key_cache;
mod keys;
mod receivers;
mod tokens;
mod webhooks;

use axum::{http::request::Parts, routing::post};
use credentials::Trust;
use receivers::Receivers;
use selvedge_example_tickets::{Caller, Command, Tenant, TicketsStore, User};
use selvedge_http::{AnyDatabase, Api, Identity, Problem, Schemas, Service, StartError};
use std::io;
use std::time::Duration;
use webhooks::{Events, webhook};

type Actor = selvedge::ActorOf<Command>;
type Database = AnyDatabase<TicketsStore>;
const SCHEMAS: Schemas =
    Schemas { postgres: include_str!("../schema/postgres.sql"), sqlite: include_str!("../schema/sqlite.sql") };

#[tokio::main]
pub(crate) async fn main() -> Result<(), StartError> {
    // By default, a log on a full disk would end the program.
    tracing_subscriber::fmt().with_writer(io::stderr).log_internal_errors(false).init();
    let trust: &Trust = Box::leak(Box::new(Trust::from_env().await?));
    let receivers: &Receivers = Box::leak(Box::new(Receivers::from_env(trust)?));
    let database = Database::from_env("sqlite:tickets.db", SCHEMAS).await?;
    let events: &Events = Box::leak(Box::new(Events::from_env()?));
    trust.warn_of_headers();

    let api = Api::new(database.clone(), move |head| identify(trust, head));
    let routes = api.router().route("/provider", post(webhook)).with_state((trust, events, database.clone()));
    let send = move |message, event| async move { receivers.send(&message, &event) };
    let service = Service::new(database, routes).on_event(send);
    service.expire_keys_after(Duration::from_hours(24)).run_with_subcommands().await
}

async fn identify(trust: &Trust, head: Parts) -> Result<Identity<TicketsStore>, Problem> {
    let claims = trust.caller(&head.headers).await?;
    let caller = Caller { tenant: Tenant::new(claims.tenant)?, user: User::new(claims.user.as_str())? };

    // The order is fixed, because an idempotency key can belong to the last actor. An issuer also lists roles of its own.
    let mut actors = vec![("customer", Actor::Customer), ("staff", Actor::Staff)];
    actors.retain(|(name, _)| claims.roles.iter().any(|role| role == name));
    actors.first().ok_or_else(|| Problem::forbidden("the role is unknown"))?;
    Ok(actors.into_iter().fold(Identity::new(claims.user, caller), |identity, (_, actor)| identity.acting_as(actor)))
}
