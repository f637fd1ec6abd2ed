//! Clocks, durations and timers of a generated store.

use selvedge::{Duration, Store, Timestamp, wire};
use selvedge_spec::interpret::{self, World, wire as reference};
use selvedge_spec::ir::{CommandId, System};
use selvedge_tests::systems::plans::{Pause, Periods, PlansStore, SOURCE, Subscribe};
use serde_json::{Value, json};

fn at(text: &str) -> Timestamp {
    text.parse().unwrap()
}

fn outcome(store: &mut PlansStore, command: &Value, now: &str) -> Value {
    let reply = store.execute_at(wire::from_value(command).unwrap(), at(now));
    wire::to_value(&reply).unwrap()["outcome"].clone()
}

fn subscribed(anchor: &str, periods: i64) -> PlansStore {
    let mut store = PlansStore::new();
    outcome(&mut store, &json!({"Subscribe": {"id": 1, "anchor": anchor, "periods": periods}}), "2028-01-01T00:00:00Z");
    store
}

#[test]
fn the_caller_passes_the_instant() {
    let now: Timestamp = "2028-01-31T09:00:00Z".parse().unwrap();
    let mut store = PlansStore::new();
    let subscribe = Subscribe { id: 1, anchor: now, periods: Periods::new(1).unwrap() };
    let _ = store.execute(subscribe.into(), now);

    let renewal = store.next_due().unwrap().at;
    assert_eq!(renewal.to_string(), "2028-02-29T09:00:00Z");
    assert_eq!(store.execute_due(now + Duration::from_secs(60)).len(), 0);
    assert_eq!(store.execute_due(renewal).len(), 1);
}

#[test]
fn months_keep_the_day_of_their_anchor() {
    for (anchor, periods, due) in [
        ("2028-01-31T09:00:00Z", 1, "2028-02-29T09:00:00Z"),
        ("2028-01-31T09:00:00Z", 2, "2028-03-31T09:00:00Z"),
        ("2028-02-29T00:00:00Z", 12, "2029-02-28T00:00:00Z"),
        ("2028-02-29T00:00:00Z", 48, "2032-02-29T00:00:00Z"),
        ("2028-01-01T00:00:00.0001Z", 0, "2028-01-01T00:00:00.001Z"),
        ("9999-01-31T00:00:00Z", 1200, "9999-12-30T22:00:00.999Z"),
    ] {
        assert_eq!(subscribed(anchor, periods).next_due().unwrap().at, at(due), "{anchor} + {periods}");
    }
}

#[test]
fn a_timer_changes_nothing_early_whoever_sends_it() {
    let mut store = subscribed("2028-01-31T00:00:00Z", 1);
    let before = store.clone();
    let renew = json!({"Renew": {"id": 1}});
    assert_eq!(outcome(&mut store, &json!({"Renew": {"id": 2}}), "2028-02-01T00:00:00Z"), "not_due");
    assert_eq!(outcome(&mut store, &renew, "2028-02-28T23:59:59.999999Z"), "not_due");
    assert!(store.execute_due(at("2028-02-28T23:59:59.999999Z")).is_empty());
    assert_eq!(store, before);
    assert_eq!(outcome(&mut store, &renew, "2028-02-29T00:00:00Z"), "billed");
    assert_eq!(outcome(&mut store, &renew, "2029-02-28T00:00:00Z"), "not_due");
}

#[test]
fn a_clock_that_jumps_back_reopens_no_deadline() {
    let mut store = subscribed("2028-01-01T00:00:00Z", 0);
    assert_eq!(store.execute_due(at("2028-01-01T00:00:00Z")).len(), 1);
    let pay = json!({"Pay": {"id": 1}});
    assert_eq!(outcome(&mut store.clone(), &pay, "2028-01-07T23:59:59.999Z"), "paid");
    assert_eq!(outcome(&mut store, &pay, "2028-01-08T00:00:00Z"), "too_late");
    assert_eq!(outcome(&mut store, &pay, "2028-01-02T00:00:00Z"), "too_late");
}

#[test]
fn a_timer_that_stays_due_fires_once_in_a_round() {
    let now = "2028-01-01T00:00:00Z";
    let mut store = subscribed(now, 0);
    outcome(&mut store, &json!({"Schedule": {"name": "a", "at": "1999-01-01T00:00:00Z", "pause": 10_000}}), now);
    outcome(&mut store, &json!({"Switch": {"name": "a", "mode": 1}}), now);
    assert_eq!([store.execute_due(at(now)).len(), store.execute_due(at(now)).len()], [2, 1]);
}

#[test]
fn a_duration_outside_its_range_is_refused() {
    assert_eq!(Pause::new(Duration::from_secs(90)).unwrap().get().to_string(), "90s");
    assert!(Pause::new(Duration::from_secs(9)).is_err());
    assert!(wire::from_value::<Pause>(&json!(3_600_001)).is_err());
    assert!(wire::from_value::<Duration>(&json!(i64::MAX)).is_err());
}

#[test]
#[should_panic(expected = "this declaration reads `now`")]
fn a_store_makes_up_no_instant() {
    let _ = Store::execute(&mut PlansStore::new(), wire::from_value(&json!({"Pay": {"id": 1}})).unwrap());
}

fn random_command(rng: &mut fastrand::Rng, now: i64) -> Value {
    let id = rng.i64(0..3);
    let name = id.to_string();
    let instant = match rng.u8(..6) {
        0 => at("0000-01-31T00:00:00Z"),
        1 => at("9999-12-30T22:00:00.9999Z"),
        2 => at("2028-01-31T23:59:59.9995Z"),
        _ => Timestamp::from_millis(now + rng.i64(-10_000_000..10_000_000)),
    };
    match rng.u8(..9) {
        0 => json!({"Subscribe": {"id": id, "anchor": instant, "periods": rng.choice([0, 1, 13, 1200])}}),
        1 => json!({"Renew": {"id": id}}),
        2 => json!({"Pay": {"id": id}}),
        3 => json!({"Lapse": {"id": id}}),
        4 => json!({"Schedule": {"name": name, "at": instant, "pause": rng.i64(10_000..=3_600_000)}}),
        5 => json!({"Switch": {"name": name, "mode": rng.i64(0..3)}}),
        6 => json!({"Retry": {"name": name}}),
        7 => json!({"Tick": {"name": name}}),
        _ => json!({"Spin": {"name": name}}),
    }
}

/// The instant and the command of each timer of a world, sorted.
fn timers(system: &System, world: &World) -> Vec<(i64, String)> {
    let mut timers = Vec::new();
    for (index, command) in system.commands.iter().enumerate() {
        for row in world.rows(command.entity) {
            let Some(due) = interpret::due_at(system, CommandId(index), row).unwrap() else { continue };
            let input = interpret::Input(vec![Some(row.key.clone())]);
            timers.push((due, reference::encode_command(system, CommandId(index), &input).to_string()));
        }
    }
    timers.sort();
    timers
}

#[test]
fn generated_code_and_the_interpreter_agree_at_every_instant() {
    let (system, _) = selvedge_spec::declare(SOURCE.parse().unwrap()).into_valid().unwrap();
    let mut reached = std::collections::BTreeSet::new();
    for seed in 0..60 {
        let mut rng = fastrand::Rng::with_seed(seed);
        let mut store = PlansStore::new();
        let mut world = World::empty(&system);
        let mut now = at("2028-01-30T00:00:00Z").millis();
        for _ in 0..60 {
            // Half of the steps are at a deadline or a millisecond before it.
            let deadline = timers(&system, &world).into_iter().map(|(due, _)| due).find(|due| *due > now);
            now = deadline.filter(|_| rng.bool()).map_or(now, |due| due - rng.i64(0..=1));
            let command = random_command(&mut rng, now);
            let (id, input) = reference::decode_command(&system, &command).unwrap();
            let step = interpret::step_at(&system, &world, id, &input, now).unwrap();
            interpret::apply(&mut world, &step);
            reached.insert((id.0, step.outcome.0));

            let reply = store.execute_at(wire::from_value(&command).unwrap(), Timestamp::from_millis(now));
            let expected = reference::encode_reply(&system, &reference::Reply::from_step(id, &step));
            assert_eq!(wire::to_value(&reply).unwrap(), expected, "seed {seed}: {command}");
            let rows = world.all_rows().map(|(entity, row)| reference::encode_row(&system, entity, row));
            assert!(store.rows().into_iter().map(|(_, row)| row).eq(rows), "seed {seed}: {command}");
            let late = interpret::view_rows_at(&system, &system.views[0], &world, now).unwrap();
            assert_eq!(store.views()[0].1.len(), late.len(), "seed {seed}: {command}");
            let found = store.timers().into_iter();
            let mut found: Vec<_> =
                found.map(|it| (it.at.millis(), wire::to_value(&it.command).unwrap().to_string())).collect();
            found.sort();
            assert_eq!(found, timers(&system, &world), "seed {seed}: {command}");
        }
    }
    assert_eq!(reached.len(), system.commands.iter().map(|it| it.outcomes.len()).sum::<usize>());
}
