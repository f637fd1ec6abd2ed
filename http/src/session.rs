//! The part of the router that depends on the store. The rest is compiled once for all stores.

use crate::database::with_database;
use crate::parameters::Parameters;
use crate::{AnyDatabase, Identity, Problem, request};
use axum::http::StatusCode;
use futures_util::future::BoxFuture;
use selvedge::serve::{self, Action, Operation, Served};
use selvedge::wire::{self, Decode};
use selvedge::{Json, Store};
use selvedge_sql::__private::run_once_with_alias;
use serde_json::{Value, json};

/// The JSON of a response, or the reason why there is none.
type Answer<'a> = BoxFuture<'a, Result<Value, Problem>>;

/// A database together with the sender of a request. The router has checked the actor before it calls an operation.
pub(crate) trait Session: Send + Sync {
    fn permitted_actors<'a>(&self, operation: &'a Operation) -> &'a [&'static str];
    /// The actor as which the sender uses an operation: the first after `by` whose role it has, and else its last role.
    fn actor(&self, operation: &Operation) -> Option<&str>;
    /// Returns true if a parameter of a URL only repeats what the server supplies, as a key from a reply does.
    fn repeats_supplied(&self, operation: &Operation, name: &str, text: &str) -> bool;
    fn command<'a>(&'a self, operation: &'a Operation, inputs: Value, key: Option<&'a str>) -> Answer<'a>;
    fn rows<'a>(&'a self, view: &'a str) -> Answer<'a>;
    fn page<'a>(&'a self, view: &'a str, parameters: Parameters) -> Answer<'a>;
    fn row<'a>(&'a self, operation: &'a Operation, key: Value) -> Answer<'a>;
}

impl<S: Served<Reply: Decode>> Session for (AnyDatabase<S>, Identity<S>) {
    fn permitted_actors<'a>(&self, operation: &'a Operation) -> &'a [&'static str] {
        S::permitted_actors(operation)
    }

    fn actor(&self, operation: &Operation) -> Option<&str> {
        let actors = &self.1.actors;
        let permitted = S::permitted_actors(operation).iter().find_map(|name| actors.iter().find(|own| own == name));
        permitted.or(actors.last()).map(String::as_str)
    }

    fn repeats_supplied(&self, operation: &Operation, name: &str, text: &str) -> bool {
        let path: Vec<_> = name.split('.').collect();
        let part = if operation.action == Action::Row {
            // The key has the name of its field in a row, and the name `key` in a URL.
            let table = S::LAYOUT.tables.iter().position(|table| table.entity == operation.entity);
            let tenants = table.map_or(&[][..], |table| S::ROWS[table].tenants);
            tenants.iter().find(|(place, _)| path[0] == "key" && path[1..] == place[1..])
        } else {
            let query = S::QUERIES.iter().position(|query| query.name == operation.name);
            query.and_then(|query| S::ASKED[query].iter().find(|(place, _)| path == *place))
        };

        let Some((_, supplied)) = part else { return false };
        wire::to_value(&self.1.supplied).is_ok_and(|caller| match &caller[supplied] {
            Value::String(own) => own == text,
            own => text.parse::<Value>().is_ok_and(|sent| sent == *own),
        })
    }

    fn command<'a>(&'a self, operation: &'a Operation, inputs: Value, key: Option<&'a str>) -> Answer<'a> {
        let (database, identity) = self;
        Box::pin(async move {
            let command = serve::command::<S>(&identity.supplied, operation.name, inputs).map_err(Problem::of_body)?;
            let reply = if let Some(key) = key {
                let who = identity.name.as_ref().map(|name| (name, self.actor(operation), &identity.supplied));
                let alias = request::other_spelling(key);
                with_database!(database, it => run_once_with_alias(it, who.as_ref(), key, alias.as_deref(), command).await)
            } else {
                database.run(command).await
            }?;
            serve::reply::<S>(&reply).map_err(|error| Problem::internal(&error))
        })
    }

    fn rows<'a>(&'a self, view: &'a str) -> Answer<'a> {
        Box::pin(async move {
            let store = self.0.snapshot().await?;
            Ok(rows_of(&store, view).into())
        })
    }

    fn page<'a>(&'a self, view: &'a str, parameters: Parameters) -> Answer<'a> {
        let (database, identity) = self;
        Box::pin(async move {
            let Parameters { values, limit, cursor } = parameters;
            let request = serve::page::<S>(&identity.supplied, view, values, limit, cursor.as_deref());
            let request = request.map_err(Problem::of_url)?;
            let page = database.read_page(&request).await?;
            wire::to_value(&page).map_err(|error| Problem::internal(&error))
        })
    }

    /// Finds the row by its primary key, and lets the view judge it in memory. Only a view whose filter reads nothing
    /// but the row has this operation.
    fn row<'a>(&'a self, operation: &'a Operation, key: Value) -> Answer<'a> {
        let ((database, identity), &Operation { name: view, entity, .. }) = (self, operation);
        Box::pin(async move {
            let key = serve::row::<S>(&identity.supplied, entity, key).map_err(Problem::of_url)?.key().clone();
            let mut store = S::default();
            if let Some(Json(row)) = database.get(entity, key).await? {
                store
                    .load_unchecked(entity, &row)
                    .map_err(|error| Problem::internal(&format!("a row of {entity}: {error}")))?;
            }
            let mut rows = if S::QUERIES.iter().any(|query| query.name == view) {
                let page = serve::page::<S>(&identity.supplied, view, json!({}), 1, None).map_err(Problem::of_url)?;
                store.read_page(&page).rows
            } else {
                // The store computes its other views too, and they may read the clock.
                store.advance_clock(selvedge_sql::now());
                rows_of(&store, view)
            };
            rows.pop().ok_or_else(|| Problem::new(StatusCode::NOT_FOUND, "the view has no row with this key"))
        })
    }
}

/// The rows of a view that is no query.
fn rows_of(store: &impl Store, view: &str) -> Vec<Value> {
    store.views().into_iter().filter(|(name, _)| *name == view).flat_map(|(_, rows)| rows).collect()
}
