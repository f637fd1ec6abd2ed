//! Serves payments on `ADDRESS` (default `127.0.0.1:3000`) from `DATABASE_URL` (in development `sqlite:payments.db`).

use selvedge_example_payments::{Event, SCHEMAS, routes};
use selvedge_http::{AnyDatabase, Message, Service, StartError};
use std::io::{self, Write};

#[tokio::main(flavor = "current_thread")]
async fn main() -> Result<(), StartError> {
    tracing_subscriber::fmt().with_writer(io::stderr).log_internal_errors(false).init();
    let database = AnyDatabase::from_env("sqlite:payments.db", SCHEMAS).await?;
    // A real service sends the events to a broker here.
    let send = |message: Message, _: Event| async move { writeln!(io::stdout(), "{}", message.event) };
    Service::new(database.clone(), routes(database)).on_event(send).run_with_subcommands().await
}
