//! The audit lists what the interpreter refuses, on random rows.

use super::{Readable, rows};
use crate::support::{declare, dialect, on_both, schema, sql};
use fastrand::Rng;
use selvedge_engine::__private::rules::facts::contradiction;
use selvedge_spec::interpret::wire::decode_row;
use selvedge_spec::interpret::{Scope, World};
use selvedge_spec::ir::{EntityId, Expr, Field, RuleBody, RuleKind, SqlType, System, Type, TypeKind};
use selvedge_spec::storage::{self, StoredColumn, StoredType};
use selvedge_sql_schema::{Dialect, audit};
use selvedge_tests::scaled;
use serde_json::{Value, json};
use sqlx::Pool;
use std::collections::BTreeSet;

const LIBRARY: &str = include_str!("library.life");
const MAPPING: &str = r#"
    table Book as "Books" {
        id.branch: varchar(9); id.number as "id": smallint;
        kind: enum "Kind" { Novel = "N", Atlas = "A", Comic = "C" };
        since: timestamp(3);
        state as "status" { Listed = 1, Withdrawn = -1 };
    }
    table Loan { wish: columns; kind: integer { Novel = 2, Atlas = 1, Comic = 0 }; due: timestamptz; fee as "key"; }"#;

/// Counts and sums in the forms that are grouped, and in those that are not.
const TOTALS: &str = "
    always unwished: all b in Book: count(l in Loan: l.wish == b.id && b.rare) == count(l in Loan: b.kind == l.kind && l.due == b.since);
    always few_of_a_kind: all a in Loan: count(l in Loan: Book[l.book] is some && Book[l.book].kind == a.kind) < 1;
    always one_reader: all a in Loan: count(l in Loan: l.reader == a.reader) < 2;
    always cheap: all b in Book: sum(l.fee for l in Loan: l.book == b.id && l.fee < b.price) >= 0;
    always even: count(b in Book: sum(l.fee for l in Loan: l.kind == b.kind && l.fee + 1 != 0) != 0) == 0;
    always nested: all a in Book: count(l in Loan: l.book == a.id) > 0 || (some b in Book: count(l in Loan: l.book == b.id) > 0);";

on_both!(
    plain_tables,
    mapped_tables,
    what_sql_cannot_check_is_listed,
    an_overflow_never_passes,
    a_grouped_sum_is_exact
);

async fn plain_tables<B: Readable>(pool: Pool<B>) {
    agrees(&pool, &LIBRARY.replace("// MAPPING", TOTALS)).await;
}

async fn mapped_tables<B: Readable>(pool: Pool<B>) {
    agrees(&pool, &LIBRARY.replace("// MAPPING", &[MAPPING, TOTALS].concat())).await;
}

/// Creates the tables of a declaration without any constraint.
async fn create_bare<B: Readable>(pool: &Pool<B>, text: &str) {
    let schema = schema(text, dialect::<B>());
    let types = schema.lines().filter(|line| line.contains("CREATE TYPE")).map(str::to_owned);
    let tables = schema
        .split("CREATE TABLE \"")
        .skip(1)
        .map(|rest| format!("CREATE TABLE \"{});", rest.split("\n)").next().unwrap().replace(" NOT NULL", "")));
    sql(pool, &types.chain(tables).collect::<String>()).await;
}

fn random(system: &System, ty: &Type, rng: &mut Rng) -> Value {
    let pick = |rng: &mut Rng, values: Value| rng.choice(values.as_array().unwrap()).unwrap().clone();
    match ty {
        Type::Bool => rng.bool().into(),
        Type::Int => rng.i64(-4..=3).into(),
        Type::String => pick(rng, json!(["it's", "north"])),
        Type::Timestamp => {
            pick(rng, json!(["2026-01-01T00:00:00Z", "2026-01-01T00:00:00.25Z", "2028-02-29T00:00:00.5Z"]))
        }
        Type::Json => pick(rng, json!([1, "x", [null], {}])),
        Type::List(item) => (0..rng.usize(..3)).map(|_| random(system, item, rng)).collect(),
        Type::Set(_) => (-2..2).filter(|_| rng.bool()).collect(),
        Type::Ref(entity) => random(system, system.identity(*entity), rng),
        Type::Named(id) => match &system.type_def(*id).kind {
            TypeKind::Enum(variants) => rng.choice(variants).unwrap().0.as_str().into(),
            // Few keys, so that references often find their rows.
            TypeKind::Record(fields) if fields[0].wire == "branch" => {
                json!({ "branch": random(system, &Type::String, rng), "number": rng.i64(1..=2) })
            }
            TypeKind::Record(fields) => object(system, fields, rng),
            _ => rng.i64(0..=3).into(),
        },
    }
}

fn object(system: &System, fields: &[Field], rng: &mut Rng) -> Value {
    let present: Vec<&Field> = fields.iter().filter(|field| !field.optional || rng.bool()).collect();
    present.iter().map(|field| (field.wire.clone(), random(system, &field.ty, rng))).collect()
}

/// Random rows of each entity, with distinct keys.
fn random_rows(system: &System, rng: &mut Rng) -> Vec<(EntityId, Value)> {
    let mut all: Vec<(EntityId, Value)> = Vec::new();
    for (index, entity) in system.entities.iter().enumerate() {
        for _ in 0..rng.usize(..6) {
            let mut row = object(system, &entity.fields, rng);
            row["id"] = random(system, &entity.key.ty, rng);
            row["state"] = rng.choice(&entity.states).unwrap().wire.as_str().into();
            if all.iter().all(|(_, other)| other["id"] != row["id"]) {
                all.push((EntityId(index), row));
            }
        }
    }
    all
}

/// Replaces or removes a random part of a value.
fn damage(value: &mut Value, rng: &mut Rng) {
    let junk = json!([
        null,
        7,
        -1,
        1.5,
        9_223_372_036_854_775_808_u64,
        true,
        "Novel",
        "junk",
        [],
        [1, 1],
        [{}],
        {},
        "2026-02-29T00:00:00Z",
        "2026-01-01T24:00:00Z",
        "2026-01-01T00:00:00.Z",
        "2024-02-29T23:59:59.123456789+05:30",
        "2026-01-01 00:00:00Z",
    ]);

    match value {
        Value::Array(items) if !items.is_empty() && rng.u8(..4) > 0 => damage(rng.choice(items).unwrap(), rng),
        Value::Object(fields) if !fields.is_empty() && rng.u8(..6) > 0 => {
            let name = rng.choice(fields.keys()).unwrap().clone();
            match rng.u8(..6) {
                0 => drop(fields.remove(&name)),
                1 => drop(fields.insert("more".into(), 1.into())),
                _ => damage(&mut fields[&name], rng),
            }
        }
        _ => *value = rng.choice(junk.as_array().unwrap()).unwrap().clone(),
    }
}

/// Makes one field of a row arbitrary, as far as its SQL type lets anyone store that.
fn damage_row(system: &System, entity: EntityId, row: &mut Value, rng: &mut Rng) {
    let columns = storage::columns(system, system.entity(entity));
    let column = rng.choice(&columns[1..]).unwrap();
    match (row.get_mut(&column.wire), column.ty) {
        (Some(Value::Object(parts)), _) if !column.parts.is_empty() => drop(parts.remove(&column.parts[0].wire)),
        (Some(value), StoredType::Json) => damage(value, rng),
        (Some(value), StoredType::Int) => *value = 4.into(),
        (Some(value), StoredType::Text) if column.sql_type.is_none() => *value = "Withdrawn".into(),
        _ => drop(row.as_object_mut().unwrap().remove(&column.wire)),
    }
}

/// The constants that store a value in its columns.
fn constants(column: &StoredColumn, value: Option<&Value>, dialect: Dialect) -> Vec<String> {
    if !column.parts.is_empty() {
        let part = |part: &StoredColumn| constants(part, value.and_then(|it| it.get(&part.wire)), dialect);
        return column.parts.iter().flat_map(part).collect();
    }
    let text = match (value, column.ty, dialect) {
        (None, ..) => return vec!["NULL".to_owned()],
        (Some(Value::Bool(value)), StoredType::Bool, _) => u8::from(*value).to_string(),
        (Some(Value::String(instant)), StoredType::Timestamp, Dialect::Sqlite) => match column.sql_type {
            Some(SqlType::Timestamp(_) | SqlType::Timestamptz(_)) => instant.replace('T', " ").replace('Z', ""),
            _ => format!("{}.{:0<9}Z", &instant[..19], instant[19..].trim_matches(['.', 'Z'])),
        },
        (Some(Value::String(text)), StoredType::Text | StoredType::Timestamp, _) => {
            column.spellings.iter().find(|it| it.wire == *text).map_or(text, |it| &it.stored).clone()
        }
        (Some(value), ..) => value.to_string(),
    };
    vec![format!("'{}'", text.replace('\'', "''"))]
}

/// The statements that replace the stored rows.
fn store(system: &System, all: &[(EntityId, Value)], dialect: Dialect) -> String {
    let clear = system.entities.iter().map(|entity| format!("DELETE FROM \"{}\";", storage::table_name(entity)));
    let inserts = all.iter().map(|(entity, row)| {
        let entity = system.entity(*entity);
        let columns = storage::columns(system, entity);
        let values: Vec<_> = columns.iter().flat_map(|it| constants(it, row.get(&it.wire), dialect)).collect();
        format!("INSERT INTO \"{}\" VALUES ({});", storage::table_name(entity), values.join(", "))
    });
    clear.chain(inserts).collect()
}

/// The key of a row, in a form that does not depend on its columns. The two entities have different keys.
fn key(text: &str) -> String {
    let key = text.parse::<Value>().ok().filter(Value::is_object);
    key.map_or(text.to_owned(), |key| format!("{}, {}", key["branch"].as_str().unwrap(), key["number"]))
}

/// The findings of the interpreter: `type`, `facts` or a rule, each with a key. Only a rule with one outer quantifier has keys.
fn expected(system: &System, all: &[(EntityId, Value)]) -> BTreeSet<(String, String)> {
    let mut found = BTreeSet::new();
    let mut world = World::empty(system);
    let mut decoded = Vec::new();
    for (entity, json) in all {
        let key = key(&json["id"].to_string());
        let Ok(row) = decode_row(system, *entity, json) else {
            found.insert(("type".to_owned(), key));
            continue;
        };
        found.extend(contradiction(system.entity(*entity), &row).map(|_| ("facts".to_owned(), key.clone())));
        world.put(*entity, row.clone());
        decoded.push((*entity, row, key));
    }
    for rule in &system.rules {
        let RuleBody::World(condition) = &rule.body else { unreachable!() };
        let scope = Scope::world(system, &world);
        let is_broken = |scope: Scope<'_>, condition| scope.holds(condition).unwrap() == (rule.kind == RuleKind::Never);
        if let Expr::Quantified { entity, body, .. } = condition {
            let rows = decoded.iter().filter(|(of, ..)| of == entity);
            let broken = rows.filter(|(_, row, _)| is_broken(scope.clone().with_bound_row(*entity, row), body));
            found.extend(broken.map(|(.., key)| (rule.name.to_string(), key.clone())));
        } else if is_broken(scope, condition) {
            found.insert((rule.name.to_string(), String::new()));
        }
    }
    found
}

/// The same for a row of the audit.
fn listed(system: &System, cells: &[String]) -> (String, String) {
    let problem = &cells[2];
    let Some(name) = problem.strip_prefix("breaks the rule `").map(|rest| rest.trim_end_matches('`')) else {
        return (if problem.starts_with("breaks the facts") { "facts" } else { "type" }.to_owned(), key(&cells[1]));
    };
    let rule = system.rules.iter().find(|rule| rule.name.text == name).unwrap();
    let has_keys = matches!(rule.body, RuleBody::World(Expr::Quantified { .. }));
    (name.to_owned(), if has_keys { key(&cells[1]) } else { String::new() })
}

async fn agrees<B: Readable>(pool: &Pool<B>, text: &str) {
    let system = &declare(text).system;
    let script = audit(system, dialect::<B>()).unwrap();
    assert_eq!(script.unchecked, [""; 0]);
    create_bare(pool, text).await;
    // A view is parsed once.
    sql(pool, &format!("CREATE VIEW illegal AS {}", script.sql)).await;
    let mut broken = BTreeSet::new();
    let worlds: u64 = scaled(80);
    for seed in 0..worlds {
        let rng = &mut Rng::with_seed(seed);
        let mut all = random_rows(system, rng);
        if seed % 2 == 1 {
            all.iter_mut().for_each(|(entity, row)| damage_row(system, *entity, row, rng));
        }
        let statements = store(system, &all, dialect::<B>());
        sql(pool, &statements).await;
        let query = if dialect::<B>() == Dialect::Postgres { "SET jit = off; " } else { "" }.to_owned();
        let found = rows(pool, &(query + "SELECT * FROM illegal")).await;
        let mut found: BTreeSet<_> = found.iter().map(|cells| listed(system, cells)).collect();
        let mut expected = expected(system, &all);
        broken.extend(expected.iter().map(|(what, _)| what.clone()));
        // Facts and rules have no meaning for values of the wrong type.
        if expected.iter().any(|(what, _)| what == "type") {
            found.retain(|(what, _)| what == "type");
            expected.retain(|(what, _)| what == "type");
        }
        let difference: Vec<_> = found.symmetric_difference(&expected).collect();
        assert!(
            difference.is_empty(),
            "seed {seed}: {difference:?}\nfound {found:?}\n{}",
            statements.replace(';', "\n")
        );
    }
    assert_eq!(broken.len(), system.rules.len() + 2, "only these were ever broken: {broken:?}");
}

async fn what_sql_cannot_check_is_listed<B: Readable>(pool: Pool<B>) {
    let rule = "always dated: all b in Book: all n in b.notes: n.at is some implies n.at >= b.since;\n always local";
    let text = LIBRARY.replace("always local", rule).replace("at: Timestamp?,", "at: Timestamp?, replies: List<Note>,");
    let script = audit(&declare(&text).system, dialect::<B>()).unwrap();
    let unchecked = [
        "the type of `Book.note`, because it contains itself",
        "the type of `Book.notes`, because it contains itself",
        "the rule `dated`, because SQL cannot compare the instants in JSON exactly",
    ];
    assert_eq!(script.unchecked, unchecked);
    create_bare(&pool, &text).await;
    let listed: Vec<String> = rows(&pool, &script.sql).await.into_iter().map(|cells| cells[2].clone()).collect();
    assert_eq!(listed, unchecked.map(|it| format!("not checked: {it}")));
}

/// In floating point, both rules would hold.
async fn an_overflow_never_passes<B: Readable>(pool: Pool<B>) {
    let declaration = |rule: &str| {
        format!(
            "context c {{ entity N {{ key id: Int; states initial final S; }}
             command Put(id: Int) on N[id] {{ put when absent => create; kept otherwise => keep; }} always exact: {rule}; }}"
        )
    };
    create_bare(&pool, &declaration("true")).await;
    sql(&pool, "INSERT INTO n VALUES (9223372036854775807, 'S')").await;
    for rule in ["all n in N: n.id + 1 == n.id + 2", "all n in N: max(n.id + 2 - n.id, 1) == 1"] {
        let script = audit(&declare(&declaration(rule)).system, dialect::<B>()).unwrap();
        match B::query(&pool, &script.sql).await {
            Ok(found) => assert_eq!(found, [["N", "9223372036854775807", "breaks the rule `exact`"]]),
            Err(error) => {
                assert!(dialect::<B>() == Dialect::Sqlite && error.to_string().ends_with(") integer overflow"));
            }
        }
    }
}

async fn a_grouped_sum_is_exact<B: Readable>(pool: Pool<B>) {
    let text = "context c {
        entity Team { key id: Int; spent: Int; states initial final S; }
        entity Claim { key id: Int; team: Int?; amount: Int; states initial final S; }
        command Found(id: Int, spent: Int) on Team[id] { put when absent => create, set { spent }; kept otherwise => keep; }
        command Pay(id: Int, team: Int?, amount: Int) on Claim[id] { put when absent => create, set { team, amount }; kept otherwise => keep; }
        always exact: all t in Team: sum(c.amount for c in Claim: c.team == t.id) == t.spent;
    }";
    let query = audit(&declare(text).system, dialect::<B>()).unwrap().sql;
    assert!(query.contains("GROUP BY"), "{query}");
    create_bare(&pool, text).await;

    // The teams 1 and 2 have no claims. The sums of the claims without a team, and of the missing team 9, overflow.
    let min = i64::MIN;
    let max = i64::MAX;
    let teams = [(1, 0), (2, 1), (3, max), (4, min), (5, max), (6, -1)];
    let claims: [(&str, &[i64]); 6] = [
        ("3", &[max - 1, 1]),
        ("4", &[min + 1, -1]),
        ("5", &[max - 2, 1]),
        ("6", &[max, min]),
        ("9", &[max, max]),
        ("NULL", &[min, min]),
    ];
    for (id, spent) in teams {
        sql(&pool, &format!("INSERT INTO team VALUES ({id}, 'S', {spent})")).await;
    }
    let claims = claims.iter().flat_map(|(team, amounts)| amounts.iter().map(move |amount| (team, amount)));
    for (id, (team, amount)) in claims.enumerate() {
        sql(&pool, &format!("INSERT INTO claim VALUES ({id}, 'S', {team}, {amount})")).await;
    }
    let broken = |found: Vec<Vec<String>>| found.into_iter().map(|cells| cells[1].clone()).collect::<BTreeSet<_>>();
    let expected = BTreeSet::from(["2", "5"].map(String::from));
    assert_eq!(broken(rows(&pool, &query).await), expected);

    // A sum beyond 64 bits is the nearest integer, which `SQLite` does not compute.
    sql(&pool, &format!("INSERT INTO team VALUES (9, 'S', {max})")).await;
    let found = B::query(&pool, &query).await;
    match dialect::<B>() {
        Dialect::Postgres => assert_eq!(broken(found.unwrap()), expected),
        Dialect::Sqlite => assert!(found.unwrap_err().to_string().ends_with(") integer overflow")),
    }
}
