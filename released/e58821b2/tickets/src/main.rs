//! Serves the tickets on `ADDRESS` from `DATABASE_URL`.
use axum::http::{StatusCode, request::Parts};
use axum::{Json, extract::State, routing::post};
use selvedge_http::{AnyDatabase, Api, Identity, Message, Problem, Schemas, Service, StartError};
use std::io::{self, Write};
use tickets_e58821b2::Command::{ChargeFailed, ChargeSucceeded, RefundAnswered};
use tickets_e58821b2::{Caller, Command, Event, Reply, Tenant, TicketsStore};

type Database = AnyDatabase<TicketsStore>;

#[tokio::main]
pub async fn main() -> Result<(), StartError> {
    tracing_subscriber::fmt().with_writer(io::stderr).init();
    let (postgres, sqlite) = (include_str!("../schema/postgres.sql"), include_str!("../schema/sqlite.sql"));
    let database = Database::from_env("sqlite:tickets.db", Schemas { postgres, sqlite }).await?;
    let routes = Api::new(database.clone(), identify).router().route("/provider", post(webhook));
    Service::new(database.clone(), routes.with_state(database)).on_event(send).run().await
}

/// Anybody can send these headers. Put a gateway in front that sets them, or verify a token here instead.
fn header<'a>(head: &'a Parts, name: &str) -> Result<&'a str, Problem> {
    head.headers.get(name).and_then(|value| value.to_str().ok()).ok_or_else(|| Problem::unauthorized("Gateway"))
}

async fn identify(head: Parts) -> Result<Identity<TicketsStore>, Problem> {
    let (tenant, user) = (Tenant::new(header(&head, "x-tenant")?), header(&head, "x-user")?);
    let actor = match header(&head, "x-role")? {
        "customer" => selvedge::ActorOf::<Command>::Customer,
        "staff" => selvedge::ActorOf::<Command>::Staff,
        _ => return Err(Problem::forbidden("the role is unknown")),
    };
    Ok(Identity::new(user, Caller { tenant, user: user.to_owned() }).acting_as(actor))
}

/// Executes a command that comes `from` an event of the provider, which repeats it unless the status is 200.
async fn webhook(database: State<Database>, head: Parts, body: String) -> Result<(StatusCode, Json<Reply>), Problem> {
    let (role, command) = (header(&head, "x-role")?, selvedge::wire::from_str(&body)?);
    if role != "provider" || !matches!(command, ChargeSucceeded(_) | ChargeFailed(_) | RefundAnswered(_)) {
        return Err(Problem::forbidden("this route is for the events of the provider"));
    }
    let reply = database.run(command).await?;
    Ok((if reply.error.is_some() { StatusCode::CONFLICT } else { StatusCode::OK }, Json(reply)))
}

/// Prints each event. Call the provider and the mail service here instead; after an error the event comes again.
async fn send(message: Message, _: Event) -> io::Result<()> {
    writeln!(io::stdout(), "{}", message.event)
}
