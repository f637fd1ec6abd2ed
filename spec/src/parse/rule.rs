//! Rules: over worlds, over steps, and over runs (liveness).

use super::cursor::Cursor;
use super::{Parsed, condition, operand};
use crate::ast::{Attributes, ConditionDecl, FairDecl, Quantifier, RuleBodyDecl, RuleDecl, RunDecl, StepDecl};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{ListQuery, Name, RuleKind, RuleOrigin, SpanId};
use proc_macro2::{Delimiter, TokenTree};

/// `always name: condition;`, `never name: step of Entity: condition;`
pub(super) fn rule(cursor: &mut Cursor<'_>, attributes: Attributes, kind: RuleKind) -> Parsed<RuleDecl> {
    let name = cursor.name("a rule")?;
    let within = within(cursor)?;
    cursor.punct(":")?;

    let is_before_step = matches!(cursor.peek_second(), Some(TokenTree::Ident(word)) if word == "step");
    let is_every_step = is_before_step && cursor.take_word("every").is_some();
    let body = match cursor.take_word("step") {
        Some(_) => RuleBodyDecl::Step(step(cursor, is_every_step)?),
        None => RuleBodyDecl::World(condition::condition(cursor)?),
    };
    Ok(RuleDecl { attributes, name, origin: RuleOrigin::Declared, kind, within, body })
}

/// `of Entity by Command.outcome: condition`, after `step`
fn step(cursor: &mut Cursor<'_>, is_every_step: bool) -> Parsed<StepDecl> {
    cursor.word("of")?;
    let entity = cursor.name("an entity")?;
    let mut command = None;
    let mut outcome = None;
    if cursor.take_word("by").is_some() {
        command = Some(cursor.command_name()?);
        if cursor.take_punct(".").is_some() {
            outcome = Some(cursor.name("an outcome")?);
        }
    }
    cursor.punct(":")?;
    Ok(StepDecl { is_every_step, entity, command, outcome, condition: condition::condition(cursor)? })
}

/// `within s, m`
pub(super) fn within(cursor: &mut Cursor<'_>) -> Parsed<Vec<Name>> {
    let mut bounds = Vec::new();
    if cursor.take_word("within").is_some() {
        bounds.push(cursor.name("a bound")?);
        while cursor.take_punct(",").is_some() {
            bounds.push(cursor.name("a bound")?);
        }
    }
    Ok(bounds)
}

/// `reach name: condition;` or `reach every outcome, every move;`
pub(super) fn reach(cursor: &mut Cursor<'_>, attributes: Attributes, rules: &mut Vec<RuleDecl>) -> Parsed<()> {
    if !cursor.peek_word("every") {
        rules.push(rule(cursor, attributes, RuleKind::Reach)?);
        return Ok(());
    }
    let parser = cursor.parser();
    rules.extend(parser.parse_each(cursor.split(','), every));
    Ok(())
}

fn every(cursor: &mut Cursor<'_>) -> Parsed<RuleDecl> {
    let at = cursor.word("every")?;
    let what = cursor.any_name("`outcome`, `move` or `state`")?;
    let body = match what.text.as_str() {
        "outcome" => RuleBodyDecl::EveryOutcome,
        "move" => RuleBodyDecl::EveryMove,
        "state" => RuleBodyDecl::EveryState,
        _ => {
            let message = format!("`every {what}` is not a rule");
            let problem = Diagnostic::new(Code::Syntax, what.at, message);
            return Err(problem.help("write `every outcome`, `every move` or `every state`").into());
        }
    };
    let name = Name { text: format!("every_{what}"), at };
    Ok(RuleDecl {
        attributes: Attributes::default(),
        name,
        origin: RuleOrigin::Declared,
        kind: RuleKind::Reach,
        within: Vec::new(),
        body,
    })
}

/// `eventually name under fair Command: all row in Entity: premise leads to goal;`
pub(super) fn eventually(cursor: &mut Cursor<'_>, attributes: Attributes) -> Parsed<RuleDecl> {
    let name = cursor.name("a rule")?;
    let within = within(cursor)?;
    let fair = fairness(cursor)?;
    cursor.punct(":")?;
    let body = RuleBodyDecl::Run(RunDecl { fair, ..run(cursor)? });
    Ok(RuleDecl { attributes, name, origin: RuleOrigin::Declared, kind: RuleKind::Eventually, within, body })
}

/// `under fair Command, strongly fair Command.outcome`
fn fairness(cursor: &mut Cursor<'_>) -> Parsed<Vec<FairDecl>> {
    let mut assumptions = Vec::new();
    if cursor.take_word("under").is_some() {
        assumptions.push(fair(cursor)?);
        while cursor.take_punct(",").is_some() {
            assumptions.push(fair(cursor)?);
        }
    }
    Ok(assumptions)
}

fn fair(cursor: &mut Cursor<'_>) -> Parsed<FairDecl> {
    let strong = cursor.take_word("strongly").is_some();
    if cursor.take_word("fair").is_none() {
        let expected = if strong { "`fair`" } else { "`fair` or `strongly fair`, and a command" };
        return Err(cursor.expected(expected).into());
    }
    let mut commands = vec![action(cursor)?];
    while cursor.take_punct("||").is_some() {
        commands.push(action(cursor)?);
    }
    let any_row = cursor.take_word("on").is_some();
    if any_row {
        cursor.word("any")?;
        cursor.word("row")?;
    }
    Ok(FairDecl { strong, commands, any_row })
}

/// `Command` or `Command.outcome`
fn action(cursor: &mut Cursor<'_>) -> Parsed<(Name, Option<Name>)> {
    let command = cursor.command_name()?;
    let outcome = cursor.take_punct(".").map(|_| cursor.name("an outcome")).transpose()?;
    Ok((command, outcome))
}

/// `goal`, `premise leads to goal` or `all row in Entity: premise leads to goal`. The scope of a leading quantifier
/// includes the goal: each row is an obligation of its own.
fn run(cursor: &mut Cursor<'_>) -> Parsed<RunDecl> {
    let at = cursor.location();
    let quantifier = condition::quantifier(cursor)?;
    let mut run = temporal(cursor)?;
    match quantifier {
        None => {}
        Some(quantifier) if run.premises.is_empty() => {
            run.goal = ConditionDecl::Quantified(quantifier, Box::new(run.goal));
        }
        Some(Quantifier { query: ListQuery::All, name, collection }) => {
            run.row = Some((name, condition::entity_only(&collection)?));
        }
        Some(Quantifier { name, .. }) => return Err(leads_to_of_some_row(at, &name).into()),
    }
    Ok(run)
}

/// `a` or `a leads to b`, where either side can be a `leads to` in parentheses
fn temporal(cursor: &mut Cursor<'_>) -> Parsed<RunDecl> {
    let at = cursor.location();
    let mut left = side(cursor)?;
    if cursor.take_word("leads").is_none() {
        return Ok(left);
    }
    cursor.word("to")?;
    if left.forever || !matches!(left.premises[..], [] | [(None, _)]) {
        let problem = Diagnostic::new(Code::Syntax, at, "this is not allowed before `leads to`");
        return Err(problem.help("write a condition, or `(a leads to b)` of two conditions").into());
    }
    let mut run = side(cursor)?;
    if cursor.peek_word("leads") {
        let problem = Diagnostic::new(Code::Syntax, cursor.location(), "a second `leads to` needs parentheses");
        return Err(problem.help("for a sequence, write two rules: `a leads to b` and `b leads to c`").into());
    }
    run.premises.insert(0, (left.premises.pop().map(|(_, trigger)| trigger), left.goal));
    Ok(run)
}

/// `condition`, `condition forever` or `(a leads to b)`
fn side(cursor: &mut Cursor<'_>) -> Parsed<RunDecl> {
    if matches!(cursor.peek(), Some(TokenTree::Group(group)) if has_leads_to(&Vec::from_iter(group.stream()))) {
        let group = cursor.group(Delimiter::Parenthesis, "`(`")?;
        return operand::in_parentheses(cursor, &group, temporal);
    }
    let goal = condition::condition(cursor)?;
    let forever = cursor.take_word("forever").is_some();
    Ok(RunDecl { row: None, premises: Vec::new(), goal, forever, fair: Vec::new() })
}

/// Returns true if the words `leads to` stand among some tokens, outside their groups.
pub(super) fn has_leads_to(tokens: &[TokenTree]) -> bool {
    tokens
        .windows(2)
        .any(|pair| matches!(pair, [TokenTree::Ident(a), TokenTree::Ident(b)] if a == "leads" && b == "to"))
}

fn leads_to_of_some_row(at: SpanId, row: &Name) -> Diagnostic {
    let message = "`leads to` applies to all rows, or to the whole world";
    Diagnostic::new(Code::Syntax, at, message)
        .help(format!("write `all {row} in ...`, or `(some {row} in ...: ...) leads to ...`"))
}
