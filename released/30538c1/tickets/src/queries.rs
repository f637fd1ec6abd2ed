//! Reads from the database. Declared views exist only in memory, so these repeat them in SQL.

use sqlx::{Pool, Postgres, Sqlite};
use std::future::Future;

#[derive(serde::Deserialize)]
pub struct Filter {
    pub state: Option<String>,
    pub show: Option<String>,
    pub after: Option<String>,
    pub limit: Option<i64>,
}

pub trait Queries: selvedge_sql::Backend {
    fn bookings(
        pool: &Pool<Self>,
        tenant: &str,
        filter: &Filter,
    ) -> impl Future<Output = sqlx::Result<Vec<String>>> + Send;
    fn overdue(pool: &Pool<Self>, now: i64) -> impl Future<Output = sqlx::Result<Vec<String>>> + Send;
    fn waiting(pool: &Pool<Self>) -> impl Future<Output = sqlx::Result<Vec<String>>> + Send;
}

macro_rules! queries {
    ($backend:ty) => {
        impl Queries for $backend {
            async fn bookings(pool: &Pool<Self>, tenant: &str, filter: &Filter) -> sqlx::Result<Vec<String>> {
                sqlx::query_scalar(
                    "SELECT id FROM booking WHERE tenant = $1 AND ($2 IS NULL OR state = $2)
                     AND ($3 IS NULL OR \"show\" = $3) AND id > $4 ORDER BY id LIMIT $5",
                )
                .bind(tenant)
                .bind(&filter.state)
                .bind(filter.show.as_ref().map(|show| format!("{tenant}/{show}")))
                .bind(filter.after.as_deref().unwrap_or(""))
                .bind(filter.limit.unwrap_or(50).clamp(1, 500))
                .fetch_all(pool)
                .await
            }
            async fn overdue(pool: &Pool<Self>, now: i64) -> sqlx::Result<Vec<String>> {
                sqlx::query_scalar("SELECT id FROM booking WHERE state IN ('Held', 'Paying') AND expires_at <= $1 LIMIT 100")
                    .bind(now)
                    .fetch_all(pool)
                    .await
            }
            async fn waiting(pool: &Pool<Self>) -> sqlx::Result<Vec<String>> {
                sqlx::query_scalar(
                    "SELECT id FROM wait w WHERE created_at = (SELECT min(created_at) FROM wait WHERE \"show\" = w.\"show\")",
                )
                .fetch_all(pool)
                .await
            }
        }
    };
}
queries!(Postgres);
queries!(Sqlite);
