//! Views in schemas of other versions, and during migrations.

use super::desk::DeskStore;
use super::{INSTANTS, TEXT, caller, file, request};
use crate::support::{declare, dialect, fails, holds, on_both, schema, sql};
use selvedge::Store;
use selvedge_sql::{Backend, Database, Error};
use selvedge_sql_schema::{Dialect, Migration, MigrationOptions};
use serde_json::json;
use sqlx::Pool;

on_both!(a_changed_view_needs_a_migration, pages_go_on_through_migrations);

fn version(name: &str) -> String {
    TEXT.replace("@ \"1\"", &format!("@ \"{name}\""))
}

fn migration<B: Backend>(old: &str, new: &str, offline: bool) -> Migration {
    let options = MigrationOptions { offline, ..MigrationOptions::default() };
    selvedge_sql_schema::migration(&declare(old).system, &declare(new).system, &options, dialect::<B>()).unwrap()
}

async fn a_changed_view_needs_a_migration<B: Backend>(pool: Pool<B>) {
    // A schema that exists keeps its SQL views, so their names never change.
    assert_eq!(DeskStore::QUERIES[2].sql_view, "selvedge_view_waiting_8ac22ba8");
    sql(&pool, &schema(&TEXT.replace("rows when in Open", "rows when in Assigned"), dialect::<B>())).await;
    let error = Database::<DeskStore, B>::open(pool).await.err().unwrap().to_string();
    assert!(error.contains("the pages of `Waiting`") && error.matches("pages of").count() == 1, "{error}");
}

async fn pages_go_on_through_migrations<B: Backend>(pool: Pool<B>) {
    let old = |name| version(name).replace("order by at desc", "order by at");
    let first = old("0").replace("view Tickets of", "view Everything of").replace("order none", "order by user");
    sql(&pool, &schema(&first, dialect::<B>())).await;
    sql(&pool, &migration::<B>(&first, &old("00"), true).before).await;
    let steps = migration::<B>(&old("00"), TEXT, false);
    let building = steps.indexes.as_ref().unwrap_or(&steps.before);
    assert_eq!(building.matches("CREATE INDEX").count(), 1, "the other views keep their indexes");
    let (ann, undo) = (caller("a", "ann"), steps.undo.unwrap());
    let mine = request(&ann, "Mine", &json!({}), 9, None);
    sql(&pool, &steps.before).await;
    let database = Database::<DeskStore, B>::open(pool.clone()).await.unwrap();
    let _ = database.run(file(&ann, 1, INSTANTS[0])).await.unwrap();
    sql(&pool, &undo).await;
    assert!(matches!(database.read_page(&mine).await, Err(Error::Version { .. })));
    sql(&pool, &steps.before).await;
    let after = steps.after.unwrap();
    if let Some(indexes) = &steps.indexes {
        fails(selvedge_sql::migrate(&pool, &after).await, "run indexes.sql first");
        selvedge_sql::build_indexes(&pool, indexes).await.unwrap();
    }
    sql(&pool, &after).await;
    let (indexes, views) = match dialect::<B>() {
        Dialect::Sqlite => ("sqlite_master WHERE name", "sqlite_master WHERE name"),
        Dialect::Postgres => ("pg_indexes WHERE indexname", "pg_views WHERE viewname"),
    };
    holds(&pool, &format!("(SELECT count(*) FROM {indexes} LIKE 'selvedge_pages_%') = 8")).await;
    holds(&pool, &format!("(SELECT count(*) FROM {views} LIKE 'selvedge_view_%') = 5")).await;

    // The SQL views name every column, and must keep none from coming or going.
    let wider = version("2")
        .replace("helper: String?;", "helper: String?;\n last: String?;")
        .replace("set { helper }", "set { helper, last = input.helper }");
    let wider = wider.replace("last: String?;", "#[allow(absent_in_old_rows, reason = \"new\")] last: String?;");
    let steps = migration::<B>(TEXT, &wider, false);
    sql(&pool, &steps.before).await;
    assert_eq!(database.read_page(&mine).await.unwrap().rows.len(), 1);
    sql(&pool, &steps.after.unwrap()).await;
    let steps = migration::<B>(&wider, TEXT, false);
    sql(&pool, &(steps.before + &steps.after.unwrap())).await;
    assert_eq!(database.read_page(&mine).await.unwrap().rows.len(), 1);
}

#[tokio::test]
async fn the_views_of_a_new_version_have_the_readers_of_the_old_ones_and_no_others() {
    let Some(server) = selvedge_sql_testing::Server::start() else { return };
    let pool = sqlx::PgPool::connect(&server.url()).await.unwrap();
    let timed = |name| {
        let timer = "command Look(id: TicketId) on Ticket[id] due self.at when in Open { seen otherwise => delete; }";
        version(name).replacen("    view ", &format!("{timer}\n    view "), 1)
    };
    let view = |pattern: &str| format!("(SELECT min(viewname::text) FROM pg_views WHERE viewname LIKE '{pattern}%')");
    let (timer, waiting, mine) = (view("selvedge_due_look"), view("selvedge_view_waiting"), view("selvedge_view_mine"));

    sql(&pool, &schema(&timed("1"), Dialect::Postgres)).await;
    let grants = format!(
        r#"CREATE ROLE "the 'app'"; CREATE ROLE former; DO $$ BEGIN
        EXECUTE 'GRANT SELECT ON ' || {timer} || ' TO "the ''app''" WITH GRANT OPTION';
        EXECUTE 'GRANT SELECT ON ' || {waiting} || ' TO PUBLIC';
        EXECUTE 'ALTER VIEW ' || {mine} || ' OWNER TO former'; END $$"#
    );
    sql(&pool, &grants).await;

    for (old, new, offline) in [("1", "2", false), ("2", "3", true)] {
        let steps = migration::<sqlx::Postgres>(&timed(old), &timed(new), offline);
        sql(&pool, &(steps.before + &steps.after.unwrap_or_default())).await;

        for (role, view, privilege, has_it) in [
            ("the ''app''", &timer, "SELECT WITH GRANT OPTION", true),
            ("the ''app''", &waiting, "SELECT", true),
            ("the ''app''", &mine, "SELECT", false),
            ("former", &mine, "SELECT", true),
            ("former", &timer, "SELECT", false),
        ] {
            holds(&pool, &format!("has_table_privilege('{role}', {view}, '{privilege}') = {has_it}")).await;
        }
    }
}
