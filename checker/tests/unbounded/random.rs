//! Random declarations: no check within a bound contradicts a check without one.

use crate::random::parsed;
use crate::unbounded::support::{certificate, checked, confirm, invariants, shown, unbounded};
use selvedge_engine::__private::check::EngineChoice;
use selvedge_engine::__private::limits::Limits;
use selvedge_engine::__private::rules::Kind;
use selvedge_engine::Options;
use selvedge_engine::declaration::Declaration;
use selvedge_report::report::{Extent, Report};
use selvedge_report::verdict::Verdict;
use selvedge_spec::ir::{Root, System, Target};
use selvedge_tests::generator::outline::Bound;
use selvedge_tests::generator::{Construct, Drawn, Generator, Outline};
use selvedge_tests::{need, scaled};
use std::collections::BTreeMap;

/// Leaves a declaration without a bound, unless that has its first rows or its skew.
pub(crate) fn without_bound(drawn: &Drawn) -> Drawn {
    if drawn.has(Construct::FirstRows) || drawn.has(Construct::Skew) {
        return drawn.clone();
    }
    drawn.edited(|outline| outline.bounds.clear()).expect("a bound is optional")
}

/// Adds a bound with many values and one with many rows.
fn add_wider_bounds(outline: &mut Outline, has_wide_numbers: bool) {
    let drawn = outline.bounds[0].clone();
    // Each gap between the constants has several values, as far as it has room for them.
    let mut many_values = Bound { name: "many_values".to_owned(), ..drawn.clone() };
    for (name, values) in &mut many_values.entries {
        match name.as_str() {
            "n" if has_wide_numbers => *values = String::from("-2..=9"),
            "amount" => *values = String::from("0..=3"),
            _ => {}
        }
    }

    let mut many_rows = Bound { name: "many_rows".to_owned(), ..drawn };
    many_rows.entries.retain(|(name, _)| !name.ends_with("late"));
    let has_loans = many_rows.rows.iter().any(|(entity, _)| entity == "Loan");
    for (entity, count) in &mut many_rows.rows {
        match entity.as_str() {
            "Lamp" | "Remote" if !has_loans => *count = (*count + 2).min(4),
            "Loan" => *count = 3,
            _ => *count = (*count).max(2),
        }
    }

    // Other keys would give `each` other first rows, about which the proof says nothing.
    if many_rows.starts.is_empty() {
        many_values.rows[0].1 = 1;
        outline.bounds.push(many_rows);
    }
    outline.bounds.push(many_values);
}

/// The most arrangements of one search.
pub(crate) const ARRANGEMENTS: usize = 100;

/// The most worlds of a bound that are explored.
const MAX_WORLDS: usize = 1_000;

/// In a bound with no more worlds than this, all three engines are tried.
const FEW_WORLDS: usize = 100;

fn limits(worlds: usize) -> Limits {
    Limits { worlds: Some(worlds), ..Limits::default() }
}

/// Checks a declaration without a bound, and then in its bounds with the invariants that were inferred.
fn prove_and_compare(drawn: &Drawn, uses_solver: bool, certifies: bool, counts: &mut BTreeMap<String, usize>) {
    let mut options = Options { limits: limits(ARRANGEMENTS), ..unbounded() };
    options.unbounded.solver = (!uses_solver).then(|| "./no-solver".into());
    options.unbounded.certificate = certifies;
    let report = checked(&parsed(&without_bound(drawn)), &options);

    let bounded = drawn.edited(|outline| {
        add_wider_bounds(outline, !drawn.text.contains("Level(Int in 0..=1)"));
        outline.rules.extend_from_slice(invariants(&report));
    });
    let bounded = bounded.unwrap_or_else(|| panic!("the invariants are invalid: {drawn}\n{}", shown(&report)));

    let mut count = |what: &str, number| *counts.entry(what.to_owned()).or_default() += number;
    let mut result = compare_with_bounds(&report, &parsed(&bounded), &mut count);
    if certifies {
        result = result.and(confirm(certificate(&report)).map(|questions| count("questions to Z3", questions)));
    }
    if let Err(fault) = result {
        panic!("{fault}\n{bounded}\n{}", shown(&report));
    }
}

fn summary(counts: &BTreeMap<String, usize>) -> String {
    counts.iter().map(|(what, count)| format!("{count} {what}")).collect::<Vec<_>>().join(", ")
}

/// Two declarations that searches can prove, and then one of any kind, again and again.
fn declarations(usual_count: usize) -> impl Iterator<Item = Drawn> {
    // Proofs by search rest on the order of values and on the number of rows.
    let searched = Generator::all()
        .with(Construct::WideNumbers)
        .without(Construct::Time, "the other half has it; there is no such search with it")
        .without(Construct::Messages, "the other half has them; there is no such search with them")
        .without(Construct::Reads, "the other half has it; there is no such search with it")
        .without(Construct::Arithmetic, "the other half has it; a search only samples it")
        .without(Construct::Lists, "the other half has them; a search only samples them")
        .without(Construct::Also, "the other half has it; no number of rows suffices for it");
    let any = Generator::all().declarations_with_each(&[
        &[],
        &[Construct::DistinctKeys, Construct::EveryStep],
        &[Construct::FirstRows, Construct::Impossible],
    ]);

    let mut searched = searched.declarations();
    let both = any.flat_map(move |other| [searched.next(), searched.next(), Some(other)]).flatten();
    both.take(scaled(usual_count))
}

#[test]
fn no_bound_contradicts_a_proof() {
    let mut counts = BTreeMap::new();
    for drawn in declarations(90) {
        prove_and_compare(&drawn, false, false, &mut counts);
    }

    println!("compared: {}", summary(&counts));
    assert!(counts["proofs that a whole bound confirms"] >= 50 && counts["paths"] >= 50, "{counts:?}");
}

#[test]
fn no_bound_contradicts_a_proof_with_a_certificate() {
    need!(Z3);
    let mut counts = BTreeMap::new();

    // The solver takes much longer than the searches.
    for drawn in declarations(50).step_by(11) {
        prove_and_compare(&drawn, true, true, &mut counts);
    }

    println!("compared with Z3: {}", summary(&counts));
    assert!(counts["questions to Z3"] > 0 && counts["proofs that a whole bound confirms"] > 0, "{counts:?}");
}

#[test]
#[ignore = "slow: needs Z3"]
fn no_bound_contradicts_a_proof_with_inferred_invariants() {
    need!(Z3);
    let mut counts = BTreeMap::new();

    // One of these takes as long as ten of the other declarations with Z3.
    let declarations = Generator::all().with(Construct::Totals).declarations();
    for (index, drawn) in declarations.take(scaled(40) / 5).enumerate() {
        prove_and_compare(&drawn, true, index % 10 == 0, &mut counts);
    }

    println!("compared accounts: {}", summary(&counts));
    assert!(counts["inferred invariants"] > 0 && counts["proofs that a whole bound confirms"] > 0, "{counts:?}");
}

#[test]
#[ignore = "slow: needs Z3"]
fn no_bound_contradicts_an_induction_over_keys_and_messages() {
    use Construct::{
        ComputedKeys, Messages, Outside, RecordKeys, References, RelatedRows, SeveralReceivers, Tenants, Timers,
    };

    need!(Z3);
    let mut counts = BTreeMap::new();

    let sets: [&[Construct]; 6] = [
        &[RecordKeys, References, RelatedRows],
        &[Tenants, Messages],
        &[ComputedKeys],
        &[Outside, Timers],
        &[Tenants, RelatedRows],
        &[SeveralReceivers],
    ];
    for drawn in Generator::all().declarations_with_each(&sets).take(scaled(60) / 10) {
        prove_and_compare(&drawn, true, false, &mut counts);
    }

    println!("compared keys: {}", summary(&counts));
    assert!(counts.contains_key("proofs by induction"), "{counts:?}");
}

#[test]
#[ignore = "slow: needs Z3"]
fn no_bound_contradicts_a_proof_over_the_forms_of_rust() {
    need!(Z3);
    let mut counts = BTreeMap::new();

    let sets: [&[Construct]; 3] = [&[Construct::RustExpressions], &[Construct::Composites], &[Construct::ListOrder]];
    for drawn in Generator::all().declarations_with_each(&sets).take(scaled(9)) {
        prove_and_compare(&drawn, true, false, &mut counts);
    }

    println!("compared forms of Rust: {}", summary(&counts));
    assert!(counts["proofs that a whole bound confirms"] > 0, "{counts:?}");
}

/// Compares a report with those of every engine in every bound.
fn compare_with_bounds(
    report: &Report,
    declaration: &Declaration,
    count: &mut dyn FnMut(&str, usize),
) -> Result<(), String> {
    let text = shown(report);
    if let Some(fault) =
        ["could not be replayed", "a step failed", "the solver "].into_iter().find(|it| text.contains(it))
    {
        return Err(fault.to_owned());
    }
    let mut others = Vec::new();
    for bound in &declaration.lowered.bounds {
        count("bounds", 1);
        for engine in [EngineChoice::Exact, EngineChoice::Walk, EngineChoice::Stateright] {
            let bound = Some(bound.name.text.clone());
            // A zone or a world with messages costs as much as ten others.
            let is_costly = declaration.lowered.uses_time() || declaration.lowered.has_hidden_entities();
            let worlds = if is_costly { FEW_WORLDS } else { MAX_WORLDS };
            let options = Options { bound, engine, limits: limits(worlds), threads: Some(1), ..Options::default() };
            let bounded = checked(declaration, &options);
            compare(report, &bounded).map_err(|fault| format!("{fault}\n{}", shown(&bounded)))?;
            count(&format!("bounds that {} completed", engine.word()), bounded.incomplete.is_none().into());
            others.extend(bounded.rules);
            if is_costly || bounded.worlds > FEW_WORLDS {
                break;
            }
        }
    }
    count("inferred invariants", invariants(report).len());
    count("paths", report.rules.iter().filter(|rule| rule.path.is_some()).count());
    for rule in report.rules.iter().filter(|rule| rule.kind != Kind::Builtin && rule.path.is_none()) {
        let scope = report.scope(&rule.name).expect("each rule has a scope");
        if scope.extent == Extent::Unbounded {
            count(if scope.reason.contains("induction") { "proofs by induction" } else { "proofs by search" }, 1);
            count("proofs with inferred invariants", scope.reason.contains("inferred").into());
            let is_confirmed = others.iter().any(|other| other.name == rule.name && other.verdict == rule.verdict);
            count("proofs that a whole bound confirms", is_confirmed.into());
        } else {
            count("open rules", 1);
        }
    }
    Ok(())
}

fn compare(report: &Report, bounded: &Report) -> Result<(), String> {
    let Declaration { lowered: system, text, .. } = &report.declaration;
    let has_shortest_paths =
        !system.computes_numbers() && !text.contains("count(") && !text.contains("sum(") && !system.relates_rows();
    for other in &bounded.rules {
        if other.name.starts_with("inferred_") && other.path.is_some() {
            return Err(format!("the bound contradicts `{}`", other.name));
        }
        let Some(rule) = report.rules.iter().find(|rule| rule.name == other.name) else { continue };
        // A bound has no command for a row beyond its keys, so that row waits there although a fair command would free it.
        if rule.kind == Kind::Eventually && creates_by_computed_key(system) {
            continue;
        }
        if report.scope(&rule.name).is_some_and(|scope| scope.extent == Extent::Unbounded) {
            let is_unreached = matches!(rule.verdict, Verdict::Vacuous | Verdict::Violated);
            if other.path.is_some() || is_unreached && other.verdict == Verdict::Holds {
                return Err(format!("the bound contradicts `{}`", rule.name));
            }
        } else if let (true, Some(path), Some(other)) = (has_shortest_paths, &rule.path, &other.path)
            && other.len() < path.len()
            && !report.scope(&rule.name).is_some_and(|scope| scope.reason.contains("a shorter one may exist"))
        {
            return Err(format!("the bound has a shorter path for `{}`", rule.name));
        }
    }
    Ok(())
}

fn creates_by_computed_key(system: &System) -> bool {
    let changes = system.commands.iter().flat_map(|command| &command.outcomes).flat_map(|outcome| &outcome.also);
    let mut created = changes.filter(|also| also.effect.creates());
    created.any(|also| matches!(&also.target, Target::One(lookup) if matches!(lookup.key.root, Root::Key(..))))
}
