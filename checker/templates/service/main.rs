//! Serves the tickets on `ADDRESS` from `DATABASE_URL`. `--help` lists the subcommands for operators.
mod credentials;
mod keys;

use axum::{extract::State, http::HeaderMap, http::request::Parts, response::Response, routing::post};
use credentials::Trust;
use selvedge_example_tickets::Command::{ChargeFailed, ChargeSucceeded, RefundAnswered};
use selvedge_example_tickets::{Caller, Command, Event, Tenant, TicketsStore, User};
use selvedge_http::{AnyDatabase, Api, Identity, Message, Problem, Schemas, Service, StartError, respond};
use std::io::{self, Write};
use std::time::Duration;

type Actor = selvedge::ActorOf<Command>;
type Database = AnyDatabase<TicketsStore>;
const SCHEMAS: Schemas =
    Schemas { postgres: include_str!("../schema/postgres.sql"), sqlite: include_str!("../schema/sqlite.sql") };

#[tokio::main]
pub(crate) async fn main() -> Result<(), StartError> {
    // By default, a log on a full disk would end the program.
    tracing_subscriber::fmt().with_writer(io::stderr).log_internal_errors(false).init();
    let trust: &Trust = Box::leak(Box::new(Trust::from_env()?));
    let database = Database::from_env("sqlite:tickets.db", SCHEMAS).await?;

    let api = Api::new(database.clone(), move |head| std::future::ready(identify(trust, &head)));
    let routes = api.router().route("/provider", post(webhook)).with_state((trust, database.clone()));
    let service = Service::new(database, routes).on_event(send);
    service.expire_keys_after(Duration::from_hours(24)).run_with_subcommands().await
}

fn identify(trust: &Trust, head: &Parts) -> Result<Identity<TicketsStore>, Problem> {
    let claims = trust.caller(&head.headers)?;
    let caller = Caller { tenant: Tenant::new(claims.tenant)?, user: User::new(claims.user.as_str())? };

    // The order is fixed, because an idempotency key can belong to the last actor. An issuer also lists roles of its own.
    let mut actors = vec![("customer", Actor::Customer), ("staff", Actor::Staff)];
    actors.retain(|(name, _)| claims.roles.iter().any(|role| role == name));
    actors.first().ok_or_else(|| Problem::forbidden("the role is unknown"))?;
    Ok(actors.into_iter().fold(Identity::new(claims.user, caller), |identity, (_, actor)| identity.acting_as(actor)))
}

/// Executes a command that comes `from` an event of the provider, which repeats it unless the status is 200.
async fn webhook(state: State<(&Trust, Database)>, headers: HeaderMap, body: String) -> Result<Response, Problem> {
    let State((trust, database)) = state;
    trust.provider(&headers, &body)?;

    let command = selvedge::wire::from_str(&body)?;
    if !matches!(command, ChargeSucceeded(_) | ChargeFailed(_) | RefundAnswered(_)) {
        return Err(Problem::forbidden("this route is for the events of the provider"));
    }
    Ok(respond::<TicketsStore>(&database.run(command).await?))
}

/// Prints each event. Call the provider and the mail service here instead; after an error the event comes again.
async fn send(message: Message, _: Event) -> io::Result<()> {
    writeln!(io::stdout(), "{}", message.event)
}
