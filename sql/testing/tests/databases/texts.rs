//! The limits of texts in constraints and in migrations.

use crate::support::{declare, dialect, fails, on_both, open, sql};
use selvedge::wire;
use selvedge_sql::Backend;
use selvedge_sql_schema::{Dialect, MigrationOptions, migration};
use selvedge_tests::systems::forum::{Command, ForumStore, SOURCE};
use serde_json::json;
use sqlx::Pool;

on_both!(constraints_count_as_the_decoder_does, a_limit_can_grow_but_not_shrink);

fn write(number: usize, tenant: &str, title: &str) -> Command {
    wire::from_value(&json!({"Write": {"id": {"tenant": tenant, "number": number}, "user": "ann", "title": title}}))
        .unwrap()
}

async fn constraints_count_as_the_decoder_does<B: Backend>(pool: Pool<B>) {
    let database = open::<ForumStore, B>(&pool, SOURCE).await;
    let is_sqlite = dialect::<B>() == Dialect::Sqlite;

    let letters = ["a", "é", "\u{301}", "\u{1f600}", " "].into_iter().chain(is_sqlite.then_some("\0"));
    for (number, letter) in letters.enumerate() {
        let _ = database.run(write(number, &letter.repeat(8), &letter.repeat(4))).await.unwrap();
        fails(selvedge_sql::migrate(&pool, "UPDATE post SET title = title || 'a';").await, "type_of_title");
        fails(selvedge_sql::migrate(&pool, "UPDATE post SET title = '';").await, "type_of_title");
        sql(&pool, "DELETE FROM post;").await;
    }

    let insert = r#"INSERT INTO post (id, state, author, title) VALUES ('{"number":1,"tenant":"123456789"}', 'Shown', 'ann', 'ab');"#;
    fails(selvedge_sql::migrate(&pool, insert).await, "type_of_id");
}

async fn a_limit_can_grow_but_not_shrink<B: Backend>(pool: Pool<B>) {
    let to = |title: &str, offline| {
        let new = SOURCE.replace("@ \"1\"", "@ \"2\"").replace("String in 1..=4", title);
        let options = MigrationOptions { offline, ..MigrationOptions::default() };
        migration(&declare(SOURCE).system, &declare(&new).system, &options, dialect::<B>()).unwrap()
    };
    assert!(to("String in 1..=4", false).problems.is_empty());
    assert!(to("String", true).problems.is_empty());

    // Online, the old code would read the longer titles.
    for (title, offline) in
        [("String in 1..=3", true), ("String in 1..=5", false), ("String in 0..=4", false), ("String", false)]
    {
        let refusal = format!("{:?}", to(title, offline).problems);
        assert!(refusal.contains("title"), "{title}: {refusal}");
    }

    let _ = open::<ForumStore, B>(&pool, SOURCE).await.run(write(1, "a", "abcd")).await.unwrap();
    sql(&pool, &to("String in 1..=5", true).before).await;
    sql(&pool, "UPDATE post SET title = title || 'e';").await;
    fails(selvedge_sql::migrate(&pool, "UPDATE post SET title = title || 'f';").await, "type_of_title");
}
