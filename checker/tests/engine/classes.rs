//! Symmetry reduction where rows are related: the numbers of classes, when it is used, and faults that it must not hide.

use super::several::two_phase::TwoPhaseStore;
use super::support::{changed, declared, ended, interpreted, rule, subject, within};
use crate::random::found;
use crate::time::paths::replay_all;
use selvedge_checker::__private::mutants::mutants_of;
use selvedge_engine::__private::check::EngineChoice;
use selvedge_engine::__private::subject::{Fault, Generated, Interpreted, Observed, Subject};
use selvedge_engine::Options;
use selvedge_engine::declaration::Declaration;
use selvedge_render::Format;
use selvedge_report::report::SubjectKind;
use selvedge_report::report::{Report, Style};
use selvedge_report::verdict::Verdict;
use selvedge_spec::interpret::wire::Reply;
use selvedge_spec::interpret::{self, World};
use selvedge_spec::ir::OutcomeId;
use std::sync::Arc;

const SEATS: &str = include_str!("seats.life");

fn reduced(bound: &str) -> Options {
    Options { symmetry: true, threads: Some(1), ..within(bound, EngineChoice::Exact) }
}

/// Returns the seats with the bound `four` changed to these entries.
fn seats(entries: &str) -> Declaration {
    declared(&changed(SEATS, "Seat: 4; Booking: 4;", entries))
}

/// A class is a multiset of seats, each with its live booking and its number of ended ones. That gives the numbers of
/// classes. A search without the reduction gave those of worlds.
#[test]
fn seats_have_their_known_classes_and_a_large_search_uses_them() {
    let sizes = |options: &Options| {
        let report = interpreted(&declared(SEATS), options);
        assert_eq!(report.verdict, Verdict::Holds);
        (report.worlds, report.orbits)
    };
    assert_eq!(sizes(&reduced("four")), (37_729, Some(164)));
    assert_eq!(sizes(&within("four", EngineChoice::Exact)), (37_729, None));
    assert_eq!(sizes(&within("six", EngineChoice::Exact)), (63_189_055, Some(990)));
    let without = Options { no_symmetry: true, ..within("four", EngineChoice::Exact) };
    let [one, two, full] = [reduced("four"), Options { threads: Some(2), ..reduced("four") }, without]
        .map(|options| interpreted(&seats("Seat: 3; Booking: 6;"), &options));
    assert!(full.worlds > 100_000 && full.orbits.is_none());
    assert_eq!((found(&one), &one.method), (found(&full), &two.method));
}

#[test]
fn each_format_names_the_reduction() {
    let report = interpreted(&seats("Seat: 2; Booking: 2;"), &reduced("four"));
    for format in <Format as clap::ValueEnum>::value_variants() {
        let style = Style { colour: false, width: 400, verbose: false };
        let text = format.render(report.verdict, std::slice::from_ref(&report), style);
        assert!(text.contains("behave alike (symmetry reduction to 19)"), "{format:?}: {text}");
    }
}

#[test]
fn the_report_names_what_tells_keys_apart() {
    let method = |rules: &str| {
        let text =
            changed(&seats("Seat: 3; Booking: 2;").text, "always one_owner", &format!("{rules} always one_owner"));
        interpreted(&declared(&text), &reduced("four")).method
    };
    for (rules, expected) in [
        (
            "never r: some b in Booking: b.seat == 3 && b in Paid;",
            "not all keys were swapped: `a.seat == 3` in `r` tells keys of `Seat` apart",
        ),
        (
            "never r: some b in Booking: b.seat < b.booking;",
            "had no effect: `a.seat < a.booking` in `r` tells keys of `Seat` apart; `a.seat < a.booking` in `r` tells keys of `Booking` apart",
        ),
        (
            "eventually r under fair Hold: Seat[1] in Taken;",
            "had no effect: the liveness rule `r` is checked without it",
        ),
    ] {
        assert!(method(rules).contains(expected), "{}", method(rules));
    }
}

/// Each of 70 rows is absent or present, and the rule needs 69 of them.
#[test]
fn more_worlds_than_64_bits_can_count_get_a_verdict_and_a_path() {
    let text = "context example.lamps {
        entity Lamp { key id: Int; states initial final Hung; }
        command Hang(id: Int) on Lamp[id] {
            kept when present => keep; hung when count(x in Lamp) < 69 => create; full when absent => keep;
        }
        bound all { Lamp: 1..=70; }
        never full: count(x in Lamp) == 70;
        reach nearly: count(x in Lamp) == 69;
    }";
    let report = interpreted(&declared(text), &reduced("all"));
    assert_eq!((report.verdict, report.orbits, report.has_saturated_counts()), (Verdict::Holds, Some(70), true));
    let nearly = rule(&report, "nearly");
    assert_eq!((nearly.worlds_exercised, nearly.path.as_deref().map(<[_]>::len)), (70, Some(69)));
    assert_eq!(replay_all(&report), 1);
}

/// Code that loses the change of one command of the bound, if one outcome answers.
struct LosesOneChange<S> {
    code: S,
    command: usize,
    outcome: OutcomeId,
}

impl<S: Subject> Subject for LosesOneChange<S> {
    type World = S::World;

    fn first(&self) -> S::World {
        self.code.first()
    }

    fn step(&self, world: &S::World, command: usize) -> Result<(S::World, Reply), Fault> {
        let (after, reply) = self.code.step(world, command)?;
        let is_lost = (command, reply.outcome) == (self.command, self.outcome);
        let before = || self.code.restore(&self.code.observe(world).expect("it has rows").rows).expect("a world");
        Ok((if is_lost { before() } else { after }, reply))
    }

    fn restore(&self, rows: &World) -> Option<S::World> {
        self.code.restore(rows)
    }

    fn observe(&self, world: &S::World) -> Result<Observed, Fault> {
        self.code.observe(world)
    }

    fn kind(&self) -> SubjectKind {
        SubjectKind::MutantInBound
    }
}

/// Checks with a fault in each change of each command of a bound, and returns the number of faults.
fn lose_each_change(declaration: &Declaration, bound: usize, check: impl Fn(usize, OutcomeId) -> Report) -> usize {
    let system = &declaration.lowered;
    let mut count = 0;
    for (index, (id, input)) in interpret::commands(system, &system.bounds[bound]).enumerate() {
        let command = system.command(id);
        // The input `paid` decides between two outcomes.
        let is_possible = |name: &str| match input.0.last() {
            Some(Some(interpret::Value::Bool(paid))) => *paid == (name == "paid"),
            _ => true,
        };
        for outcome in command.outcome_ids() {
            if command.outcome(outcome).changes_rows() && is_possible(command.outcome(outcome).name.as_str()) {
                let report = check(index, outcome);
                assert!(
                    ended(&report, Verdict::Violated).contains(&"effects_as_declared"),
                    "{} {input:?}",
                    command.name
                );
                assert_eq!(report.orbits, None, "{}", report.method);
                count += 1;
            }
        }
    }
    count
}

/// No representative need have the one key, or the one pair of keys, that a fault concerns.
#[test]
fn a_fault_that_concerns_a_single_key_is_found() {
    let two_phase = declared(include_str!("two_phase.life"));
    let faults = lose_each_change(&two_phase, 0, |command, outcome| {
        subject(&two_phase, &reduced("three"), |system, commands| {
            Ok(LosesOneChange {
                code: Generated::<TwoPhaseStore>::new(Arc::clone(system), commands)?,
                command,
                outcome,
            })
        })
    });
    assert_eq!(faults, 21);
    let seats = seats("Seat: 4; Booking: 2;");
    let faults = lose_each_change(&seats, 0, |command, outcome| {
        subject(&seats, &reduced("four"), |system, commands| {
            Ok(LosesOneChange { code: Interpreted::new(Arc::clone(system), commands.into()), command, outcome })
        })
    });
    assert_eq!(faults, 16);
}

#[test]
fn generated_code_without_a_fault_is_reduced() {
    let report =
        super::support::generated::<TwoPhaseStore>(&declared(include_str!("two_phase.life")), &reduced("five"));
    assert_eq!((report.verdict, report.worlds), (Verdict::Holds, 8_832 + 32));
    assert!(report.orbits.is_some_and(|classes| classes < 400), "{}", report.method);
}

#[test]
fn the_order_of_pages_tells_keys_apart_only_for_code() {
    let view = "view Seats of Seat { rows all; order by seat; fresh read_your_writes; show all; } always one_owner";
    let seats = declared(&changed(&seats("Seat: 2; Booking: 2;").text, "always one_owner", view));
    let code = subject(&seats, &reduced("four"), |system, commands| {
        Ok(Interpreted::new(Arc::new((**system).clone()), commands.into()))
    });
    assert!(code.method.contains("the order of `self.seat` in `Seats` tells keys of `Seat` apart"), "{}", code.method);
    assert_eq!(interpreted(&seats, &reduced("four")).orbits, Some(19));
}

#[test]
#[ignore = "slow: checks each mutant twice"]
fn the_reduction_hides_no_mutant() {
    for declaration in [seats("Seat: 2; Booking: 2;"), declared(include_str!("two_phase.life"))] {
        let bound = declaration.lowered.bounds[0].name.as_str();
        let mutants = mutants_of(&declaration.system);
        assert!(mutants.len() > 50);
        for mutant in mutants {
            let [few, all] = [reduced(bound), Options { symmetry: false, ..reduced(bound) }].map(|options| {
                found(&mutant.check(&declaration, &options).unwrap_or_else(|refused| panic!("{}", refused.message)))
            });
            assert_eq!(few, all, "{}", mutant.id);
        }
    }
}
