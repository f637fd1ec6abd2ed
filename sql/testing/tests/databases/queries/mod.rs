//! Views that are read in pages, and values that the server supplies.

mod actors;
mod callers;
mod filters;
mod references;
mod scale;
mod versions;

use crate::support::{declare, dialect, fails, on_both, schema};
use desk::{AnyNote, AnyTicket, Caller, Command, DeskStore, MineQuery, Tenant, TicketId};
use selvedge::query::{Page, PageRequest, Query, RequestError};
use selvedge::{Store, serve, wire};
use selvedge_engine::Options;
use selvedge_report::verdict::Verdict;
use selvedge_sql::check::{InSqlite, Schema};
use selvedge_sql::{Backend, Database};
use selvedge_sql_schema::Dialect;
use serde_json::{Value, json};
use sqlx::{AssertSqlSafe, Pool};
use std::collections::BTreeSet;

#[allow(dead_code, unreachable_pub)]
mod desk {
    selvedge::lifecycle!(file = "tests/databases/queries/desk.life");
}

#[allow(dead_code, unreachable_pub)]
mod rentals {
    selvedge::lifecycle!(file = "tests/databases/queries/rentals.life");
}

const RENTALS: &str = include_str!("rentals.life");
const TEXT: &str = include_str!("desk.life");
/// Texts that collations, `LIKE`, JSON and SQL treat in their own ways.
const WORDS: [&str; 12] =
    ["", "a", "B", "a ", "é", "\u{ff21}", "\u{1f600}", "10", "9", "%", "'; DROP TABLE ticket; --", "\"\\$1"];
/// As texts on the wire, the second would sort before the first.
const INSTANTS: [&str; 4] =
    ["2030-01-01T00:00:00Z", "2030-01-01T00:00:00.5Z", "2030-01-01T00:00:01Z", "1969-12-31T23:59:59.999Z"];
const URGENCIES: [&str; 3] = ["Low", "High", "Blocker"];

on_both!(
    pages_are_those_of_the_store_in_memory,
    writes_between_pages_hide_and_repeat_no_other_row,
    wrong_requests_are_refused
);

fn caller(tenant: &str, user: &str) -> Caller {
    Caller { tenant: Tenant::new(tenant), user: user.to_owned() }
}

fn command(caller: &Caller, name: &str, input: Value) -> Command {
    serve::command::<DeskStore>(caller, name, input).unwrap()
}

fn file(caller: &Caller, number: i64, at: &str) -> Command {
    command(caller, "File", json!({"id": {"number": number}, "queue": {"name": "q"}, "urgency": "Low", "at": at}))
}

/// Opens the desk. The mapped table has a collation of its own, as an existing one can.
async fn open<B: Backend>(pool: &Pool<B>) -> Database<DeskStore, B> {
    let (plain, collation) = match dialect::<B>() {
        Dialect::Postgres => ("\"title\" varchar(40)", "\"und-x-icu\""),
        Dialect::Sqlite => ("\"title\" text", "NOCASE"),
    };
    let script = schema(TEXT, dialect::<B>());
    assert!(script.contains(plain));
    let script = script.replace(plain, &format!("{plain} COLLATE {collation}"));
    Database::open_or_create(pool.clone(), &script).await.unwrap()
}

fn request(caller: &Caller, view: &str, parameters: &Value, limit: usize, cursor: Option<&str>) -> PageRequest {
    serve::page::<DeskStore>(caller, view, parameters.clone(), limit, cursor).unwrap()
}

fn random_command(random: &mut fastrand::Rng, caller: &Caller) -> Command {
    let mut pick = |all: &[&'static str]| all[random.usize(..all.len())];
    let (word, urgency, at) = (pick(&WORDS), pick(&URGENCIES), pick(&INSTANTS));
    let number = [i64::MIN, i64::MAX].get(random.usize(..20)).copied().unwrap_or(random.i64(-9..30));
    let id = json!({"number": number});
    match random.u8(..5) {
        0 => command(caller, "Assign", json!({"id": id, "helper": word})),
        1 | 2 => command(caller, "File", json!({"id": id, "queue": {"name": word}, "urgency": urgency, "at": at})),
        _ => {
            let id = json!({"uuid": format!("{:08x}-0000-0000-0000-000000000000", random.u32(..))});
            command(
                caller,
                "Write",
                json!({"id": id, "title": word, "urgency": urgency, "is_pinned": random.bool(), "at": at}),
            )
        }
    }
}

/// Each view with each combination of its optional parameters.
fn questions() -> Vec<(&'static str, Value)> {
    let mut all = Vec::from(["Tickets", "Mine", "Waiting", "Helped", "Notes"].map(|view| (view, json!({}))));
    all.extend(
        WORDS.iter().flat_map(|it| [("Waiting", json!({"queue": {"name": it}})), ("Helped", json!({"helper": it}))]),
    );
    all.extend(URGENCIES.map(|it| ("Notes", json!({"urgency": it}))));
    all.extend(INSTANTS.iter().flat_map(|it| [("Mine", json!({"since": it})), ("Mine", json!({"before": it}))]));
    all.push(("Mine", json!({"since": INSTANTS[0], "before": INSTANTS[2]})));
    all
}

async fn pages_are_those_of_the_store_in_memory<B: Backend>(pool: Pool<B>) {
    let (database, mut store) = (open(&pool).await, DeskStore::new());
    let callers = [caller("a", "ann"), caller("a", WORDS[10]), caller("A", "ann")];
    let mut random = fastrand::Rng::with_seed(1);
    for round in 0..180 {
        let command = random_command(&mut random, &callers[round % 3]);
        assert_eq!(database.run(command.clone()).await.unwrap(), store.execute(command));
    }
    let mut rows = 0;
    for (view, parameters) in questions() {
        for (caller, limit) in callers.iter().zip([1, 3, 1000]) {
            let mut cursor = None;
            loop {
                let request = request(caller, view, &parameters, limit, cursor.as_deref());
                let page = database.read_page(&request).await.unwrap();
                assert_eq!(page, store.read_page(&request), "{view} {parameters}");
                assert!(page.rows.iter().all(|row| row["id"]["tenant"] == caller.tenant.as_str()));
                rows += page.rows.len();
                let Some(next) = page.next else { break };
                cursor = Some(next);
            }
        }
    }
    assert!(rows > 500, "{rows}");
    let mine = MineQuery { tenant: Tenant::new("a"), user: "ann".into(), since: None, before: None };
    let page = database.page(&mine, 1000, None).await.unwrap();
    assert_eq!(page, mine.page(&store, 1000, None).unwrap());
    assert!(page.rows.len() > 3 && page.rows.is_sorted_by_key(|row| std::cmp::Reverse((row.at, row.id.number))));
}

async fn writes_between_pages_hide_and_repeat_no_other_row<B: Backend>(pool: Pool<B>) {
    let (database, ann) = (open(&pool).await, caller("a", "ann"));
    for number in 0..40 {
        let _ = database.run(file(&ann, number, INSTANTS[usize::try_from(number).unwrap() % 4])).await.unwrap();
    }
    let (mut seen, mut changed, mut cursor) = (Vec::new(), BTreeSet::new(), None);
    let mut random = fastrand::Rng::with_seed(2);
    for round in 100.. {
        let page = database.read_page(&request(&ann, "Waiting", &json!({}), 3, cursor.as_deref())).await.unwrap();
        seen.extend(page.rows.iter().map(|row| row["id"]["number"].as_i64().unwrap()));
        let Some(next) = page.next else { break };
        cursor = Some(next);
        // The row of the cursor leaves the view, and so does some other; a new one enters anywhere.
        for number in [seen[seen.len() - 1], random.i64(0..40)] {
            changed.insert(number);
            let _ = database
                .run(command(&ann, "Assign", json!({"id": {"number": number}, "helper": "bob"})))
                .await
                .unwrap();
        }
        let _ = database.run(file(&ann, round, INSTANTS[random.usize(..4)])).await.unwrap();
    }
    assert!(changed.len() < 30);
    for number in (0..40).filter(|number| !changed.contains(number)) {
        assert_eq!(seen.iter().filter(|it| **it == number).count(), 1, "{number}");
    }
}

async fn wrong_requests_are_refused<B: Backend>(pool: Pool<B>) {
    let (database, ann) = (open(&pool).await, caller("a", "ann"));
    for number in 0..3 {
        let _ = database.run(file(&ann, number, INSTANTS[0])).await.unwrap();
    }
    let cursor = database.read_page(&request(&ann, "Mine", &json!({}), 1, None)).await.unwrap().next.unwrap();
    let ask = |caller, view, parameters, limit, cursor| {
        serve::page::<DeskStore>(caller, view, parameters, limit, Some(cursor)).err()
    };
    assert_eq!(ask(&ann, "Mine", json!({}), 2, &cursor), None);
    let (neighbour, stranger) = (caller("a", "bob"), caller("b", "ann"));
    let others = [
        (&ann, "Waiting", json!({})),
        (&ann, "Mine", json!({"since": INSTANTS[3]})),
        (&neighbour, "Mine", json!({})),
        (&stranger, "Mine", json!({})),
    ];
    for (caller, view, parameters) in others {
        assert_eq!(ask(caller, view, parameters, 1, &cursor), Some(RequestError::Cursor));
    }
    let mut damaged = vec![cursor.to_uppercase(), format!("{cursor}20"), "é".repeat(20), "' OR 1=1".to_owned()];
    for (at, digit) in cursor.char_indices() {
        damaged.extend([
            cursor[..at].to_owned(),
            format!("{}{}{}", &cursor[..at], u8::from(digit == '0'), &cursor[at + 1..]),
        ]);
    }
    for cursor in &damaged {
        assert_eq!(ask(&ann, "Mine", json!({}), 1, cursor), Some(RequestError::Cursor), "{cursor}");
    }
    for limit in [0, 1001, usize::MAX] {
        assert_eq!(ask(&ann, "Mine", json!({}), limit, &cursor), Some(RequestError::Limit));
    }
    for parameters in [json!({"until": 1}), json!({"since": "today"}), json!({"since": null}), json!([{}]), json!(null)]
    {
        assert!(matches!(ask(&ann, "Mine", parameters, 1, &cursor), Some(RequestError::Wire(_))));
    }

    // The checksum is no secret. Whoever forges it chooses a position within the selected rows, or is refused.
    let parameters = json!({"since": INSTANTS[0], "tenant": "a", "user": "ann"});
    let context = json!(["help.desk", "Mine", [[["at"], true], [["id", "number"], true]], parameters]).to_string();
    let forged = |position: Value| {
        let step = |hash: u64, byte| (hash ^ u64::from(byte)).wrapping_mul(0x100_0000_01b3);
        let sum = format!("{context}{position}").bytes().fold(0xcbf2_9ce4_8422_2325, step);
        let cursor = position.to_string().bytes().fold(format!("{sum:016x}"), |text, byte| format!("{text}{byte:02x}"));
        serve::page::<DeskStore>(&ann, "Mine", json!({"since": INSTANTS[0]}), 9, Some(&cursor))
    };
    assert_eq!(database.read_page(&forged(json!([INSTANTS[0], 2])).unwrap()).await.unwrap().rows.len(), 2);
    for position in
        [json!([INSTANTS[3], 2]), json!([INSTANTS[0]]), json!([INSTANTS[0], "2"]), json!([null, 2]), json!({})]
    {
        assert_eq!(forged(position).err(), Some(RequestError::Cursor));
    }

    if dialect::<B>() == Dialect::Postgres {
        fails(database.read_page(&request(&ann, "Helped", &json!({"helper": "\0"}), 1, None)).await, "U+0000");
        let long: String = std::iter::repeat_with(fastrand::alphanumeric).take(3000).collect();
        fails(database.run(file(&caller("a", &long), 9, INSTANTS[0])).await, "`user`: it is too long for an index");
    }
}

macro_rules! assert_typed_reads {
        ($pool:expr) => {{
            let pool = $pool;
            let (database, ann) = (open(&pool).await, caller("a", "ann"));
            let _ = database.run(file(&ann, 7, INSTANTS[1])).await.unwrap();
            let id = json!({"uuid": "00000000-0000-0000-0000-000000000001"});
            let note = json!({"id": id, "title": "t", "urgency": "High", "is_pinned": true, "at": INSTANTS[1]});
            let _ = database.run(command(&ann, "Write", note)).await.unwrap();
            let key = |tenant| TicketId { tenant: Tenant::new(tenant), number: 7 };
            assert_eq!(database.find::<AnyTicket>(&key("b")).await.unwrap(), None);
            let ticket = database.find::<AnyTicket>(&key("a")).await.unwrap().unwrap();
            let (tickets, notes) = (database.columns::<AnyTicket>("t"), database.columns::<AnyNote>("n"));
            let query = AssertSqlSafe(format!("SELECT 1, {notes}, {tickets} FROM ticket t, notes n WHERE n.title = $1"));
            let row = sqlx::query(query).bind("t").fetch_one(&pool).await.unwrap();
            assert_eq!(database.decode::<AnyTicket>(&row).unwrap(), ticket);
            let note = wire::to_value(&database.decode::<AnyNote>(&row).unwrap()).unwrap();
            assert_eq!([&note["urgency"], &note["at"], &note["state"]], ["High", INSTANTS[1], "Written"]);
            let row = sqlx::query("SELECT * FROM ticket").fetch_one(&pool).await.unwrap();
            fails(database.decode::<AnyTicket>(&row), "put `columns` after `SELECT`");
        }};
    }

#[tokio::test]
async fn rows_are_read_by_typed_keys_and_from_own_queries_on_sqlite() {
    assert_typed_reads!(crate::support::in_memory().await);
}

#[tokio::test]
async fn rows_are_read_by_typed_keys_and_from_own_queries_on_postgres() {
    let Some(server) = selvedge_sql_testing::Server::start() else { return };
    assert_typed_reads!(sqlx::PgPool::connect(&server.url()).await.unwrap());
}

/// The schema with one of the [`DEFECTS`].
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Desk<const DEFECT: usize>;

/// Edits of the SQL views: none, a filter that drops rows, and a tenant that is the same in all rows.
const DEFECTS: [(&str, &str); 3] =
    [("", ""), ("WHERE \"state\" IN ('Open')", "WHERE 0"), ("(\"id_tenant\") COLLATE BINARY AS", "'a' AS")];

impl<const DEFECT: usize> Schema for Desk<DEFECT> {
    type Store = DeskStore;

    fn sqlite() -> String {
        let (script, (right, wrong)) = (schema(TEXT, Dialect::Sqlite), DEFECTS[DEFECT]);
        assert!(script.contains(right), "{script}");
        script.replace(right, wrong)
    }
}

/// The names of the violated rules.
fn violated<S: Store + 'static>() -> Vec<String> {
    let options = Options { threads: Some(1), ..Options::default() };
    let report = crate::support::check_store::<S>(TEXT, options);
    let rules: Vec<_> =
        report.rules.iter().filter(|it| it.verdict == Verdict::Violated).map(|it| it.name.clone()).collect();
    assert_eq!(report.verdict == Verdict::Holds, rules.is_empty(), "{:?}", report.verdict);
    rules
}

#[test]
fn the_checker_reads_pages_in_memory_and_through_sql() {
    assert_eq!(violated::<DeskStore>(), [""; 0]);
    assert_eq!(violated::<InSqlite<Desk<0>>>(), [""; 0]);
    assert_eq!(violated::<InSqlite<Desk<1>>>(), ["read_your_writes"]);
    assert_eq!(violated::<InSqlite<Desk<2>>>(), ["read_your_writes"]);
}

#[test]
fn the_store_in_memory_sorts_as_the_interpreter_does() {
    use selvedge_spec::interpret::{Input, World, query_rows, wire as reference};

    let system = declare(TEXT).system;
    let (mut store, mut world, ann) = (DeskStore::new(), World::empty(&system), caller("a", "ann"));
    let mut random = fastrand::Rng::with_seed(3);
    for round in 0..200 {
        let _ = store.execute(random_command(&mut random, &caller(WORDS[round % 2], ["ann", "ann", "bob"][round % 3])));
    }

    for (entity, row) in store.rows() {
        let entity = selvedge_spec::ir::EntityId(usize::from(entity == "Note"));
        world.put(entity, reference::decode_row(&system, entity, &row).unwrap());
    }

    for (name, parameters) in questions() {
        let view = system.views.iter().find(|view| view.name.text == name).unwrap();
        let mut whole = parameters.clone();
        whole.get_mut("queue").into_iter().for_each(|queue| queue["tenant"] = "a".into());
        (whole["tenant"], whole["user"]) = ("a".into(), "ann".into());
        let fields = view.query.iter().flat_map(|query| &query.parameters);
        let input = Input(
            fields.map(|it| Some(reference::decode_value(&system, &it.ty, whole.get(&it.wire)?).unwrap())).collect(),
        );

        let rows = query_rows(&system, view, &world, &input).unwrap();
        let rows = rows.iter().map(|row| reference::encode_view_row(&system, view, row)).collect();
        assert_eq!(
            store.read_page(&request(&ann, name, &parameters, 1000, None)),
            Page { rows, next: None },
            "{name} {parameters}"
        );
    }
}
