//! Serves `desk.life` with a history, which expires after `HISTORY_SECONDS`.

use selvedge_http::{AnyDatabase, Api, Identity, Schemas, Service, StartError};
use std::time::Duration;

selvedge::lifecycle!(file = "../e0a9e2f9/desk/src/desk.life");

const SCHEMAS: Schemas =
    Schemas { postgres: include_str!("../schema/postgres.sql"), sqlite: include_str!("../schema/sqlite.sql") };

#[tokio::main]
async fn main() -> Result<(), StartError> {
    let database = AnyDatabase::<DeskStore>::from_env("sqlite::memory:", SCHEMAS).await?.with_history();
    let api = Api::new(database.clone(), |head| {
        let user = head.headers["x-user"].to_str().unwrap().to_owned();
        std::future::ready(Ok(Identity::new(user.clone(), Caller { user })))
    });
    let seconds = std::env::var("HISTORY_SECONDS").map_or(3_000_000_000, |it| it.parse().unwrap());
    Service::new(database, api.router()).expire_history_after(Duration::from_secs(seconds)).run_with_subcommands().await
}

/// This only has to compile.
#[allow(dead_code)]
async fn forget(database: &AnyDatabase<DeskStore>) -> Result<usize, selvedge_http::selvedge_sql::Error> {
    use selvedge_http::selvedge_sql::{Erasure, Error};
    let Erasure { history, requests, waiting, undecoded, .. } = database.erase("Note", &"id".into()).await?;
    let _: (Vec<i64>, Error) = (waiting, Error::Erased);
    Ok(history
        + requests
        + undecoded
        + database.erase_callers().await?
        + database.expire_history(Duration::ZERO).await?)
}
