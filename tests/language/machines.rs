//! The meaning of the forms that only a machine has.

use selvedge_spec::docgen::{AnyState, Diagram, markdown};
use selvedge_spec::ir::{EntityId, Presence, System};
use selvedge_spec::{declare, format, source};
use selvedge_tests::generator::Generator;

fn system(text: &str) -> System {
    let valid = declare(source::tokens(text).unwrap()).into_valid();
    valid.unwrap_or_else(|invalid| panic!("{text}\n{:?}", invalid.diagnostics)).0
}

fn machine(parts: &str) -> String {
    format!(
        "machine M {{
            enum Mode {{ Fast, slow }} mode: Mode; n: u8; list: List<u8>; spare: u8?; on: Bool;
            states initial final A, final B;
            store(spare): A -> B;
            {parts}
        }}"
    )
}

/// Parts of a machine, and the same without Rust's spellings.
const SPELLINGS: &[(&str, &str)] = &[
    ("go(a: bool, b: Vec<i64>, c: Option<BTreeSet<u8>>): _;", "go(a: Bool, b: List<Int>, c: Set<u8>?): any;"),
    ("go: A | B if self.n < u8::MAX => set { n += 1 };", "go: {A, B} when self.n < 255 => set { n = self.n + 1 };"),
    ("go(n: u8): A when n > self.n && n != b'a';", "go(n: u8): A when input.n > self.n && input.n != 97;"),
    ("go: A -> B { spare: Some(1), list: Vec::new() };", "go: A -> B => set { spare = 1, list = [] };"),
    (
        "go: B => set { spare: None, on: self.spare.is_some() };",
        "go: B => set { spare = none, on = self.spare is some };",
    ),
    ("go(x: u8): A when self.list.contains(&x);", "go(x: u8): A when input.x in self.list;"),
    (
        "go(xs: Vec<u8>): A when all x in self.list: x in xs;",
        "go(xs: List<u8>): A when all x in self.list: x in input.xs;",
    ),
    (
        "go: A when self.list.is_empty() || self.list.len() > 2;",
        "go: A when len(self.list) == 0 || len(self.list) > 2;",
    ),
    ("go: A when self.mode == Mode::Fast;", "go: A when self.mode == Fast;"),
    ("go: A when self.n as u32 > u32::from(self.n) / 2;", "go: A when u32(self.n) > u32(self.n) / 2;"),
    ("const TOP: u8 = 9; go: A => set { n = TOP.min(self.n) };", "go: A => set { n = min(9, self.n) };"),
    ("go: A => set { n = self.n.saturating_sub(1) };", "go: A => set { n = max(self.n - 1, 0) };"),
    ("go: A when matches!(self.n, 1 | 5..=7);", "go: A when self.n == 1 || self.n >= 5 && self.n <= 7;"),
    ("go(x: u8): A when !(x..9).contains(&self.n);", "go(x: u8): A when !(self.n >= input.x && self.n < 9);"),
    ("const K = 4; const TOP = (K - 1) * 5 / 2; go: A when self.n < TOP;", "go: A when self.n < 7;"),
    ("const T = Duration::from_secs(2) + 5ms; go(d: Duration): A when d < T;", "go(d: Duration): A when d < 2005ms;"),
    ("go: A when self.list.len().saturating_sub(1) > 1;", "go: A when max(len(self.list) - 1, 0) > 1;"),
    ("const K = 4; go(x: i8): A when -K < -x.min(1);", "go(x: i8): A when -4 < 0 - min(x, 1);"),
    ("go(x: i8): A => set { n = -x as u8 };", "go(x: i8): A => set { n = u8(0 - x).rem_euclid(256) };"),
    ("go: A => set { n = (self.n * 2).clamp(1, 9) };", "go: A => set { n = min(max(self.n * 2, 1), 9) };"),
    ("go(x: i8): A when x.abs() > 1;", "go(x: i8): A when max(max(x, 0 - x), 0) > 1;"),
    ("go(x: u8): A => set { n = x.abs_diff(self.n) };", "go(x: u8): A => set { n = (x - self.n).abs() };"),
    (
        "always r: matches!(self.spare, None | Some(1));",
        "always r: self.spare is none || self.spare is some && self.spare == 1;",
    ),
    ("k: usize; go: A => set { k = self.list.len() };", "k: usize; go: A => set { k = len(self.list) };"),
    ("go(present: bool): A when !present;", "go(present: Bool): A when !input.present;"),
    (
        "newtype N(u8); newtype K(i8 in 1..=2); go(a: N, b: K): A;",
        "newtype N(Int in 0..=255); newtype K(Int in 1..=2); go(a: N, b: K): A;",
    ),
    ("go: A when sum(x as u32 for x in self.list) > 1;", "go: A when u32(sum(x for x in self.list)) > 1;"),
    ("go: A when sum(u32::from(x) for x in self.list) > 1;", "go: A when u32(sum(x for x in self.list)) > 1;"),
    ("let n = 5.min(self.n); go: A => set { n /= n + 1 };", "go: A => set { n = self.n / (min(5, self.n) + 1) };"),
    ("let low = self.n < 3; go: A when low; always r: low;", "go: A when self.n < 3; always r: self.n < 3;"),
    ("eventually r under fair store: self in A | B;", "eventually r under fair Store: self in {A, B};"),
];

#[test]
fn a_spelling_of_rust_means_what_the_plain_one_does_also_when_formatted() {
    for (rust, plain) in SPELLINGS {
        let expected = markdown(&system(&machine(plain)));
        assert_eq!(markdown(&system(&machine(rust))), expected, "{rust}");
        assert_eq!(markdown(&system(&format::life(&machine(rust)).unwrap())), expected, "{rust}");
    }
}

#[test]
fn a_word_that_could_stand_alone_in_a_release_is_no_input() {
    for (name, ty, guard) in [
        ("slow", "Mode", "self.mode == slow"),
        ("x", "u8", "all x in self.list: x > 0"),
        ("x", "u8", "count(x in self.list: x > 0) > 1"),
        ("x", "u8", "sum(x for x in self.list) > 1"),
    ] {
        let guard_with = |input: &str| {
            system(&machine(&format!("go({input}: {ty}): A when {guard};"))).commands[2].outcomes[0].guard.clone()
        };
        assert_eq!(guard_with(name), guard_with("other"), "{guard}");
    }
}

#[test]
fn the_field_of_a_state_is_present_just_there() {
    let generator = Generator::all();
    let machines = generator.declarations_from(0).filter_map(|drawn| drawn.as_machine()).take(30);
    let machines: Vec<_> = machines.filter_map(|drawn| drawn.with_machine_forms()).collect();
    assert!(machines.len() >= 15, "only {} machines are valid", machines.len());

    for drawn in machines {
        let lamp = &drawn.system.entities[0];
        let total = lamp.fields.iter().position(|field| field.name.text == "own_total").unwrap();
        for (state, facts) in lamp.states.iter().zip(&lamp.facts) {
            let is_owner = ["Filling", "Draining"].contains(&state.name.as_str());
            let expected = if is_owner { Presence::Present } else { Presence::Absent };
            assert!(facts.iter().all(|facts| facts.fields[total].presence == expected), "{drawn}");
        }
    }
}

#[test]
fn a_guard_above_limits_a_number_also_if_it_reads_the_field_of_a_state() {
    let parts = |limit: &str| {
        format!("states final C {{ ok: bool }}; to(ok): A -> C; go: C when self.ok{limit}; go: C => set {{ n += 1 }};")
    };
    let errors = |limit: &str| declare(source::tokens(&machine(&parts(limit))).unwrap()).diagnostics.len();
    assert_eq!([errors(" || self.n > 9"), errors("")], [0, 1]);
}

#[test]
fn a_guard_above_limits_a_number_if_it_does_so_for_each_alternative() {
    for (bytes, errors) in [("b'a'..=b'f' | b'A'..=b'F'", 0), ("b'a'..=b'f' | b'A'..=b'G'", 1), ("0 | b'a'", 1)] {
        let text = machine(&format!(
            "go(x: u8): A when x.is_ascii_hexdigit() && self.n > 15; go(x: u8): A when matches!(x, {bytes}) => set {{ n *= 16 }};"
        ));
        assert_eq!(declare(source::tokens(&text).unwrap()).diagnostics.len(), errors, "{bytes}");
    }
}

#[test]
fn parentheses_do_not_lift_the_limit_on_methods_and_casts() {
    for suffix in [" as i8 as u8", ".wrapping_add(1)"] {
        let value = (0..8).fold("self.n".to_owned(), |inner, _| format!("({inner}{})", suffix.repeat(40)));
        let found = declare(source::tokens(&machine(&format!("go: A when {value} > 0;"))).unwrap()).diagnostics;
        assert!(found[0].message.contains("operators in one value"), "{found:?}");
    }
}

#[test]
fn the_constants_of_one_state_add_no_cases_to_another() {
    let leads = (1..30)
        .map(|lead| format!("feed(x: u8): A -> C {{ low: x / 2, high: x, left: x / 9 }} when x == {};", lead * 8));
    let system = system(&machine(&format!(
        "states C {{ low: u8, high: u8, left: u8 }}; {}
        feed(x: u8): C -> B when !(self.low..=self.high).contains(&x);
        feed(x: u8): C -> A when self.left > 1;",
        leads.collect::<Vec<_>>().join(" ")
    )));
    assert_eq!(system.commands[2].answers.states[2].len(), 3);
}

#[test]
fn a_diagram_has_an_arrow_for_each_possible_transition() {
    let link = system(
        "machine Link {
            error Busy;
            states initial Idle, Sent { since: Timestamp = now, seq: u8 }, final Gone;
            send(seq): Idle -> Sent;
            send(seq): Sent => reject Busy;
            ack(seq: u8): Sent -> Idle when seq == self.seq;
            retry: Sent due self.since + 1s => set { since = now };
            stop: Sent -> Idle;
            stop: Idle | Sent -> Gone;
        }",
    );
    let Diagram { nodes, edges, .. } = Diagram::new(&link, EntityId(0), AnyState::Each);
    let arrows =
        edges.into_iter().map(|it| format!("{}>{}: {}", nodes[it.from].name, nodes[it.to].name, it.step.unwrap()));
    let expected = [
        ">Idle: new",
        "Idle>Sent: send",
        "Sent>Idle: ack [seq == self.seq]",
        "Sent>Sent: retry [due self.since + 1s]",
        "Sent>Idle: stop",
        "Idle>Gone: stop",
    ];
    assert_eq!(arrows.collect::<Vec<_>>(), expected);
}
