//! `let`, `also` with a condition, `impossible`, and what else spares a declaration its detours.

use selvedge_spec::ir::System;
use selvedge_spec::print::Printer;
use selvedge_spec::storage::{self, IsolationNeed};
use selvedge_spec::{Code, declare, format, source};
use selvedge_tests::generator::{Construct, Drawn, Generator};
use std::fmt::Write;

/// A declaration with more statements in `Go`.
fn text(statements: &str) -> String {
    format!(
        "context short {{
            newtype Tenant(String);
            supplied tenant: Tenant isolates;
            newtype Count(Int in 0..=9);
            record Id {{ tenant: Tenant, rank: Count }}
            entity Item {{ key id: Id; count: Count; signed: Count; low: Bool; ranks: Set<Count>; states initial final Kept; }}
            entity Bin {{ key id: Id; item: ref Item; count: Count; signed: Int; states initial final Kept; }}
            command Make(id: Id, low: Bool) on Item[id] {{
                made when absent && Bin[input.id] is none => create, set {{ count = 0 + 0, signed = 0, low, ranks = [] }},
                    also Bin[input.id] {{ create, set {{ item = input.id, count = 0, signed = 0 }} }};
                other otherwise => keep;
            }}
            command Go(id: Id, tenant: Tenant, rank: Count, bin: Id?) on Item[id] {{
                missing when absent => keep;
                {statements};
                rest otherwise => keep;
            }}
        }}"
    )
}

fn valid(text: &str) -> System {
    let analysis = declare(source::tokens(text).expect("tokens"));
    analysis.into_valid().unwrap_or_else(|it| panic!("{:?}\n{text}", it.diagnostics)).0
}

fn printed(system: &System) -> Vec<String> {
    let mut all = Vec::new();
    for command in &system.commands {
        let printer = Printer::new(system).in_command(command);
        for outcome in &command.outcomes {
            all.push(printer.guard(outcome.guard.as_ref()));
            all.extend(printer.effects_in_full(outcome));
        }
    }
    all
}

#[test]
fn a_short_form_means_its_long_form_also_after_formatting() {
    for (short, long) in [
        ("let a = input.rank + 1; it when a * 2 > 5 => keep", "it when (input.rank + 1) * 2 > 5 => keep"),
        ("let a = self.low || input.rank > 1; it when !a => keep", "it when !(self.low || input.rank > 1) => keep"),
        (
            "let low = input.rank < 2; let count = input.rank; it when low => set { low, count }",
            "it when input.rank < 2 => set { low = input.rank < 2, count = input.rank }",
        ),
        (
            "let a = self.ranks; let r = input.rank; it when r in a && len(a) > 1 => set { ranks = remove(a, r) }",
            "it when input.rank in self.ranks && len(self.ranks) > 1 => set { ranks = remove(self.ranks, input.rank) }",
        ),
        (
            "let k = input.bin; let b = Bin[k]; it when k is some && b in Kept && b.count > 0 => keep, also b { delete }",
            "it when input.bin is some && Bin[input.bin] in Kept && Bin[input.bin].count > 0 => keep, also Bin[input.bin] { delete }",
        ),
        (
            "let k = Id { tenant, rank }; let n = count(b in Bin: b.item == k); it when some b in Bin: b.id == k && b.count < n => keep",
            "it when some b in Bin: b.id == Id { tenant, rank } && b.count < count(c in Bin: c.item == Id { tenant, rank }) => keep",
        ),
        (
            "it when self.low => keep, also Bin[self.id] when Bin[self.id] is some { delete }",
            "it when self.low => keep, also each b in Bin: Bin[self.id] is some && b.id == self.id { delete }",
        ),
        ("let when self.low => keep", "impossible when self.low => keep"),
    ] {
        let formatted = format::life(&text(short)).expect("it can be formatted");
        assert_eq!(printed(&valid(&formatted)), printed(&valid(&text(long))), "{short}");
    }
}

#[test]
fn naming_each_guard_of_a_random_declaration_changes_nothing() {
    for drawn in Generator::all().declarations_with_each(&[&[], &[Construct::ConditionalAlso]]).take(40) {
        let mut outline = drawn.outline.clone();
        for outcome in outline.commands.iter_mut().flat_map(|command| &mut command.outcomes) {
            let Some(guard) = &mut outcome.guard else { continue };
            let name = format!("is_{}", outcome.name);
            outcome.name.insert_str(0, &format!("let {name} = {guard}; "));
            *guard = name;
        }
        let named = Drawn::of(drawn.seed, outline).unwrap_or_else(|errors| panic!("{errors:?}\n{drawn}"));
        assert_eq!(printed(&named.system), printed(&drawn.system), "{drawn}");
    }
}

/// Asserts that there is one error, at the `^`.
fn assert_refused(marked: &str, code: Code) {
    let analysis = declare(source::tokens(&marked.replace('^', "")).expect("tokens"));
    let place = marked.lines().zip(1..).find_map(|(line, number)| Some((number, line.find('^')?))).expect("a mark");
    let found: Vec<_> = analysis.diagnostics.iter().map(|it| (it.code, analysis.spans.position(it.at))).collect();
    assert_eq!(found, [(code, place)], "{:?}\n{marked}", analysis.diagnostics);
}

#[test]
fn a_misuse_is_one_error_at_its_place() {
    for (statements, code) in [
        ("let ^a = 1", Code::Syntax),
        ("let a^: Int = 1; it when a > input.rank => keep", Code::Syntax),
        ("let ^now = 1", Code::ReservedName),
        ("let ^Bin = 1", Code::ReservedName),
        ("let ^rank = 1", Code::DuplicateName),
        ("let a = 1; let ^a = 2", Code::DuplicateName),
        ("let a = 1; it when some ^a in Bin: true => keep", Code::DuplicateName),
        ("let a = ^a + 1; it when a > 1 && a < 5 => keep", Code::UnknownName),
        ("let a = ^b.id; it when some b in Bin: a == self.id => keep", Code::UnknownName),
        ("let a = ^x; it when some x in self.ranks: a == 1 => keep", Code::UnknownName),
        ("let a = !self.low; it when input.rank == ^a => keep", Code::TypeMismatch),
        ("let a = 1; it when a.^b => keep", Code::TypeMismatch),
        ("let a = self.id; it when self.low => keep, also ^a { delete }", Code::TypeMismatch),
        ("let b = Bin[self.id]; let n = b.count; it when ^n > 1 => keep", Code::RowMayBeAbsent),
        ("it when self.low => keep, ^also Bin[self.id] when input.rank > 1 { delete }", Code::WrongPresence),
        ("let b = Bin[self.id]; it when b is none => keep, also b when self.low { ^create }", Code::BadEffect),
        (
            "let b = Bin[self.id]; it when b is some => keep, also b { delete }, ^also b when self.low { delete }",
            Code::BadEffect,
        ),
        (
            "let b = Bin[self.id]; it when self.low => keep, also b when b is some { set { ^count = b.count + 1 } }",
            Code::OutOfRange,
        ),
        ("it when self.low => ^impossible, delete", Code::BadEffect),
    ] {
        assert_refused(&text(statements), code);
    }
}

#[test]
fn an_unknown_actor_in_a_list_gets_the_declared_ones_as_help() {
    let marked = text("it when self.low => keep")
        .replace("Id?) on Item[id]", "Id?) on Item[id] by clerk, ^nobody")
        .replace("newtype Tenant", "actor clerk; newtype Tenant");
    assert_refused(&marked, Code::UnknownName);

    let analysis = declare(source::tokens(&marked.replace('^', "")).expect("tokens"));
    assert_eq!(analysis.diagnostics[0].help.as_deref(), Some("known here: `clerk`"));
}

#[test]
fn chains_of_names_neither_explode_nor_overflow_the_stack() {
    for value in ["$ + $", "$", "min($, 1)"] {
        let mut lets = "let a0 = input.rank".to_owned();
        for index in 1..=140 {
            write!(lets, "; let a{index} = {}", value.replace('$', &format!("a{}", index - 1))).expect("a text");
        }
        let found = declare(source::tokens(&text(&lets)).expect("tokens")).diagnostics;
        assert_eq!(found[0].code, Code::NestingTooDeep, "{value}");
    }
}

#[test]
fn a_sum_has_the_sign_of_its_values() {
    let stored = |value: &str, mark: &str| {
        text(&format!(
            "let n = Count(sum({value} for b in Bin: b.item == self.id)); it when n <= 9 => set {{ {mark}count = n }}"
        ))
    };
    valid(&stored("b.count", ""));
    assert_refused(&stored("b.signed", "^"), Code::OutOfRange);

    // The values are those of the outer row.
    let outer = "it when self.low => keep, also each b in Bin: b.item == self.id {
        set { ^count = Count(min(sum(b.signed for i in Item: i.id == self.id), 9)) } }";
    assert_refused(&text(outer), Code::OutOfRange);

    let below = |limit: &str| format!("it when sum(b.count for b in Bin: b.item == self.id) - 1 < {limit} => keep");
    valid(&text(&below("0")));
    assert_refused(&text(&format!("^{}", below("-9223372036854775808"))), Code::OutcomeShadowed);
}

#[test]
fn a_named_key_locks_only_its_rows_and_a_released_comparison_keeps_its_locks() {
    use IsolationNeed::{Keys, Sets, Tables};
    for (outcome, expected) in [
        ("some b in Bin: b.item == k => keep", Sets),
        ("all b in Bin: k != b.item || b.count > 0 => keep", Sets),
        ("count(b in Bin: b.count == 1 && b.id == k) > 0 => keep", Keys),
        ("self.low => keep, also Bin[Id { tenant, rank }] when Bin[k] is some { delete }", Keys),
        ("some b in Bin: b.id.tenant == input.tenant && b.item != k => keep", Tables),
        ("some b in Bin: b.id.tenant == input.tenant && (b.item == k || b.count > 0) => keep", Tables),
        ("some b in Bin: b.id.tenant == input.tenant && self.id == k => keep", Tables),
        ("Bin[k] is some && some b in Bin: b.item == Id { tenant, rank } => keep", Tables),
    ] {
        let system = valid(&text(&format!("let k = Id {{ tenant, rank }}; it when {outcome}")));
        assert_eq!(storage::isolation(&storage::reads(&system, &system.commands[1])), expected, "{outcome}");
    }
}

#[test]
fn the_error_of_impossible_outcomes_belongs_to_the_service_only_if_that_has_one() {
    let outside = "context short { outside bank { entity Cash { key id: Int; states initial final In; }
        command Pay(id: Int) on Cash[id] { paid when absent => create; twice otherwise => impossible; } }";
    for (effect, count) in [("keep", 0), ("impossible", 1)] {
        let system = valid(&text(&format!("it when self.low => {effect}")).replace("context short {", outside));
        assert_eq!((system.errors.len(), system.rules.len()), (1, count + 1));
        assert_eq!((system.service().errors.len(), system.service().rules.len()), (count, count));
    }
}
