//! Determines which outcomes of a command can answer in each state, and reports errors in that.

use crate::analysis::exhaustiveness::{CaseAnalysis, GuardReads, TooManyCases, Witness};
use crate::analysis::scope::GlobalScope;
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{Answers, Command, CommandId, Effect, Entity, Expr, Name, Root, StateId, System};

/// The outcomes that can answer in each state. An outcome in the wrong state is reported once per command and
/// suppresses reports of shadowed outcomes, because correcting it usually corrects those as well.
pub(super) fn answering_outcomes(
    system: &System,
    id: CommandId,
    reads: &GuardReads<'_>,
    scope: &GlobalScope<'_>,
) -> Answers {
    let command = system.command(id);
    let entity = system.entity(command.entity);

    let mut answers = Answers { absent: Vec::new(), states: vec![Vec::new(); entity.states.len()] };
    let mut unanswered: Option<Witness<'_, '_>> = None;
    for place in std::iter::once(None).chain(entity.state_ids().map(Some)) {
        let found = match CaseAnalysis::new(system, command, reads, place).evaluate() {
            Ok(found) => found,
            Err(cases) => {
                too_many(command, &cases, scope);
                return answers;
            }
        };
        unanswered = unanswered.or(found.unanswered);
        match place {
            None => answers.absent = found.outcomes,
            Some(state) => answers.states[state.0] = found.outcomes,
        }
    }

    if let Some(witness) = unanswered {
        let message = format!("no outcome of `{}` answers {witness}", command.name);
        let problem = Diagnostic::new(Code::OutcomesNotTotal, command.name.at, message);
        scope.report(problem.help("add an outcome for it, or `otherwise` as the last one"));
    }
    match misplaced(entity, command, &answers) {
        Some(problem) => scope.report(problem),
        None => shadowed(command, &answers, scope),
    }

    answers
}

/// The number of conditions that the message about too many cases names.
const NAMED_FACTORS: usize = 4;

fn too_many(command: &Command, cases: &TooManyCases, scope: &GlobalScope<'_>) {
    let TooManyCases { count, factors } = cases;
    let message = format!("the guards of `{}` distinguish {count} cases, too many to examine", command.written);
    let named: Vec<String> =
        factors.iter().take(NAMED_FACTORS).map(|(name, size)| format!("`{name}` ({size})")).collect();
    let others = match factors.len().saturating_sub(NAMED_FACTORS) {
        0 => String::new(),
        others => format!(" and {others} more"),
    };
    let help = format!(
        "the cases of {}{others} multiply: compare them with fewer constants and with fewer of each other, or \
         split the command",
        named.join(", ")
    );
    scope.report(Diagnostic::new(Code::TooManyCases, command.name.at, message).help(help));
}

fn shadowed(command: &Command, answers: &Answers, scope: &GlobalScope<'_>) {
    let mut answers_somewhere = vec![false; command.outcomes.len()];
    for id in answers.states.iter().chain([&answers.absent]).flatten() {
        answers_somewhere[id.0] = true;
    }
    let unreachable = command.outcomes.iter().zip(answers_somewhere).filter(|(_, answers)| !answers);
    let mut never = unreachable.map(|(outcome, _)| &outcome.name);
    let Some(first) = never.next() else { return };
    if scope.is_machine() {
        let message = format!("this transition `{}` is never taken", command.written);
        let help = "its guard is never true, or those above it apply first: move it up, or remove it";
        return scope.report(Diagnostic::new(Code::OutcomeShadowed, first.at, message).help(help));
    }
    let others: Vec<String> = never.map(|name| format!("`{name}`")).collect();
    let also = if others.is_empty() { String::new() } else { format!(", nor can {}", others.join(", ")) };
    let message = format!("the outcome `{first}` can never answer{also}");
    let help = "the outcomes before it answer every case in which its guard holds: move it up";
    scope.report(Diagnostic::new(Code::OutcomeShadowed, first.at, message).help(help));
}

/// Reports the first outcome that can answer in a state in which its effect is impossible.
fn misplaced(entity: &Entity, command: &Command, answers: &Answers) -> Option<Diagnostic> {
    let mut answering: Vec<Vec<StateId>> = vec![Vec::new(); command.outcomes.len()];
    for state in entity.state_ids() {
        answers.at(Some(state)).iter().for_each(|id| answering[id.0].push(state));
    }
    command.outcome_ids().find_map(|id| {
        let (outcome, states) = (command.outcome(id), &answering[id.0]);
        let is_absent = answers.absent.binary_search(&id).is_ok();
        match outcome.effect {
            Effect::Create(_) => states.first().map(|state| creates_again(&outcome.name, &entity.state(*state).name)),
            Effect::Move(_) | Effect::Update | Effect::Delete if is_absent => Some(needs_row(&outcome.name)),
            // A guard such as `!in Open` is often written with rows in mind.
            Effect::Keep if is_absent && !outcome.guard.as_ref().is_none_or(tests_presence) => {
                Some(keeps_nothing(&outcome.name))
            }
            Effect::Move(taken) => {
                let mv = entity.move_(taken);
                let wrong: Vec<StateId> = states.iter().copied().filter(|state| !mv.from.contains(state)).collect();
                (!wrong.is_empty()).then(|| starts_elsewhere(entity, &outcome.name, &mv.name, &wrong))
            }
            Effect::Update | Effect::Delete | Effect::Keep | Effect::Reject { .. } => None,
        }
    })
}

fn creates_again(outcome: &Name, state: &Name) -> Diagnostic {
    let message = format!("`{outcome}` creates a row, but can answer where one exists in `{state}`");
    let help = "guard it with `absent`, or let an outcome before it answer there";
    Diagnostic::new(Code::WrongPresence, outcome.at, message).help(help)
}

/// Returns true if the guard tests whether the addressed row exists.
fn tests_presence(guard: &Expr) -> bool {
    let mut tests = false;
    guard.visit(&mut |part| tests |= matches!(part, Expr::Exists(Root::Row, _)));
    tests
}

fn keeps_nothing(outcome: &Name) -> Diagnostic {
    let message = format!("`{outcome}` keeps a row, but can answer where none exists");
    let help = "add an outcome `when absent` before it: `=> keep` succeeds without a row, `=> reject ...` fails";
    Diagnostic::new(Code::WrongPresence, outcome.at, message).help(help)
}

fn needs_row(outcome: &Name) -> Diagnostic {
    let message = format!("`{outcome}` needs a row, but can answer where none exists");
    let help = "guard it with `present`, or let an outcome before it answer there";
    Diagnostic::new(Code::WrongPresence, outcome.at, message).help(help)
}

fn starts_elsewhere(entity: &Entity, outcome: &Name, mv: &Name, wrong: &[StateId]) -> Diagnostic {
    let states: Vec<String> = wrong.iter().map(|state| format!("`{}`", entity.state(*state).name)).collect();
    let message = format!("`{outcome}` can answer in {}, where the move `{mv}` does not start", states.join(", "));
    let help = "let an outcome before it answer there, or guard it with `in {...}`";
    Diagnostic::new(Code::MoveNotFromHere, outcome.at, message).related(mv.at, "the move").help(help)
}
