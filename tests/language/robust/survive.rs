//! Runs every stage on a text. None may panic.

use selvedge_spec::interpret::{World, apply, commands, step_at, view_rows_at};
use selvedge_spec::ir::{CLOCK_START, EntityId, System};
use selvedge_spec::{declare, docgen, render_plain, render_plain_lex_error, source};
use std::panic::{AssertUnwindSafe, catch_unwind};

/// Parses a text. If it is a valid declaration, documents and interprets it, and returns true.
pub(crate) fn survive(text: &str) -> bool {
    catch_unwind(AssertUnwindSafe(|| read(text))).unwrap_or_else(|_| panic!("this text makes a panic:\n{text}"))
}

fn read(text: &str) -> bool {
    // The spans of all earlier texts would fill the memory.
    proc_macro2::extra::invalidate_current_thread_spans();
    let tokens = match source::tokens(text) {
        Ok(tokens) => tokens,
        Err(error) => {
            assert!(render_plain_lex_error(&error, text, "a.life").contains("[syntax]"));
            drop(selvedge_spec::render_lex_error(&error, text, "a.life", true, 80));
            return false;
        }
    };
    let declared = declare(tokens);
    // Only the first diagnostics are rendered: all may refer to one long line, which each of them scans.
    let drawn = &declared.diagnostics[..declared.diagnostics.len().min(5)];
    for problem in drawn {
        let told = render_plain(problem, &declared.spans, text, "a.life");
        assert!(told.contains(problem.code.name()), "{told}");
    }
    drop(selvedge_spec::render(&declared.spans, drawn, text, "a.life", false, 80));
    assert!(declared.system.is_some() || !declared.diagnostics.is_empty(), "nothing read and nothing told");
    match declared.into_valid() {
        Ok((system, _)) => {
            document(&system);
            run(&system);
            true
        }
        Err(_) => false,
    }
}

fn document(system: &System) {
    assert!(!docgen::markdown(system).is_empty());
    for entity in (0..system.entities.len()).map(EntityId) {
        assert!(docgen::mermaid(system, entity).starts_with("stateDiagram-v2"));
        assert!(docgen::dot(system, entity).contains("digraph"));
        assert!(docgen::svg(system, entity).contains("</svg>"));
    }
}

/// Executes each command of each bound once, in sequence. The outcome must be one that the analysis considers possible.
fn run(system: &System) {
    for bound in &system.bounds {
        let mut world = World::empty(system);
        for (command, input) in commands(system, bound).take(200) {
            let step = step_at(system, &world, command, &input, CLOCK_START)
                .expect("a sound declaration answers every command");
            let place = world.row(step.entity, &step.key).map(|row| row.state);
            let able = system.command(command).answers.at(place);
            assert!(able.contains(&step.outcome), "{:?} is not among {able:?}", step.outcome);
            apply(&mut world, &step);
        }
        for view in &system.views {
            view_rows_at(system, view, &world, CLOCK_START).expect("a sound view shows every world");
        }
    }
}
