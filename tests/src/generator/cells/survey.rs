//! Finds the cells that a declaration fills.

use super::kind::KindCollector;
use super::{Cell, Position, Setting};
use crate::generator::Drawn;
use crate::generator::grammar::words;
use crate::generator::occurrence::ends_with_key;
use crate::generator::outline::{self, Binding};
use selvedge_spec::ir::{Command, Expr, Outcome, OutcomeId, RelatedChange, Rule, RuleBody, Target, View};
use std::collections::BTreeSet;

impl Drawn {
    /// The cells that the checked declaration fills.
    #[must_use]
    pub fn cells(&self) -> BTreeSet<Cell> {
        let mut survey = Survey { drawn: self, found: BTreeSet::new() };
        for command in &self.system.commands {
            command.outcome_ids().for_each(|id| survey.add_outcome(command, id));
        }
        for (index, command) in self.outline.commands.iter().enumerate() {
            if !command.bindings.is_empty() {
                survey.add_bindings(index);
            }
        }
        self.system.views.iter().for_each(|view| survey.add_view(view));
        self.system.rules.iter().for_each(|rule| survey.add_rule(rule));
        survey.found
    }
}

struct Survey<'a> {
    drawn: &'a Drawn,
    found: BTreeSet<Cell>,
}

impl<'a> Survey<'a> {
    fn add(&mut self, kinds: &KindCollector<'_>, position: Position, settings: &[Setting]) {
        let settings = if self.drawn.outline.is_machine { &[Setting::Machine] } else { settings };
        for &setting in settings {
            self.found.extend(kinds.found.iter().map(|&kind| Cell { kind, position, setting }));
        }
    }

    fn collector(&self, command: &'a Command) -> KindCollector<'a> {
        let system = &self.drawn.system;
        KindCollector::new(system, Some((system.entity(command.entity), &command.inputs)))
    }

    fn add_outcome(&mut self, command: &'a Command, id: OutcomeId) {
        let outcome = command.outcome(id);
        let [mut guard, mut sets, mut payloads, mut when, mut each] = [(); 5].map(|()| self.collector(command));

        outcome.guard.iter().for_each(|condition| guard.add_expr(condition));
        outcome.changes(command.entity).flat_map(|change| change.sets).for_each(|set| sets.add_value(&set.value));
        outcome.own_sources().skip(outcome.sets.len()).for_each(|value| payloads.add_value(value));
        for also in &outcome.also {
            also.sources().skip(also.sets.len()).for_each(|value| payloads.add_value(value));
            let collector = if ends_with_key(also) { &mut when } else { &mut each };
            written_condition(also).into_iter().for_each(|condition| collector.add_expr(condition));
        }

        let settings = settings(command, id);
        self.add(&guard, Position::Guard, &settings);
        self.add(&sets, Position::Set, &settings);
        self.add(&payloads, Position::Payload, &settings);
        self.add(&when, Position::AlsoWhen, &settings);
        self.add(&each, Position::AlsoEach, &settings);
    }

    /// Adds each `let` of the command with this index in the outline, for the outcomes that use it.
    fn add_bindings(&mut self, index: usize) {
        let written = &self.drawn.outline.commands[index];
        let command = self.drawn.system.commands.iter().find(|it| it.name.text == written.name).expect("it is checked");

        for (name, value) in checked_bindings(self.drawn, index) {
            let mut kinds = self.collector(command);
            kinds.add_expr(&value);
            for user in written.outcomes.iter().filter(|outcome| mentions(outcome, &name)) {
                let id = command.outcome_ids().find(|id| command.outcome(*id).name.text == user.name);
                self.add(&kinds, Position::Let, &settings(command, id.expect("it is checked")));
            }
        }
    }

    fn add_view(&mut self, view: &View) {
        let system = &self.drawn.system;
        let parameters = view.query.as_ref().map_or(&[][..], |query| &query.parameters);
        let mut kinds = KindCollector::new(system, Some((system.entity(view.entity), parameters)));

        let condition = view.query.as_ref().map_or(&view.filter, |query| &query.condition);
        condition.iter().for_each(|condition| kinds.add_expr(condition));
        self.add(&kinds, Position::View, &[Setting::WithRow]);
    }

    fn add_rule(&mut self, rule: &Rule) {
        let system = &self.drawn.system;
        let (conditions, roots) = match &rule.body {
            RuleBody::World(condition) => (vec![condition], None),
            RuleBody::Step(body) => {
                let inputs = body.command.map_or(&[][..], |id| &system.command(id).inputs);
                (vec![&body.condition], Some((system.entity(body.entity), inputs)))
            }
            RuleBody::Run(body) => (body.conditions().collect(), None),
            RuleBody::EveryOutcome | RuleBody::EveryMove | RuleBody::EveryState => return,
        };

        let mut kinds = KindCollector::new(system, roots);
        for condition in conditions {
            kinds.add_expr(condition);
        }
        self.add(&kinds, Position::Rule, &[Setting::WithRow]);
    }
}

fn settings(command: &Command, outcome: OutcomeId) -> Vec<Setting> {
    let mut settings = Vec::new();
    if command.answers.states.iter().any(|answering| answering.contains(&outcome)) {
        settings.push(Setting::WithRow);
    }
    if command.answers.absent.contains(&outcome) {
        settings.push(Setting::WithoutRow);
    }
    settings
}

/// The condition of an `also`, without the comparison of keys to which `when` is translated.
fn written_condition(also: &RelatedChange) -> Option<&Expr> {
    match &also.target {
        Target::Each { condition: Expr::All(parts), .. } if ends_with_key(also) => parts.first(),
        Target::Each { condition, .. } => Some(condition),
        Target::One(_) => None,
    }
}

fn mentions(outcome: &outline::Outcome, name: &str) -> bool {
    outcome.guard.iter().chain(&outcome.effects).any(|text| words(text).any(|word| word == name))
}

/// The checked form of each `let` of a command that is a condition or a number, with its name.
///
/// A checked declaration has no `let`. So this adds two outcomes for each, whose guards use it as a condition and as a
/// number. The analysis keeps the one whose types are right.
fn checked_bindings(drawn: &Drawn, command: usize) -> Vec<(String, Expr)> {
    let mut outline = drawn.outline.clone();
    let outline::Command { bindings, outcomes, .. } = &mut outline.commands[command];
    for Binding { name, .. } in bindings {
        for (prefix, guard) in [("truth_", name.clone()), ("number_", format!("{name} > 0"))] {
            let effects = vec!["keep".to_owned()];
            outcomes.insert(
                outcomes.len() - 1,
                outline::Outcome { name: format!("{prefix}{name}"), guard: Some(guard), effects },
            );
        }
    }

    let tokens = selvedge_spec::source::tokens(&outline.to_string()).expect("it has tokens");
    let system = selvedge_spec::declare(tokens).system.expect("it can be parsed");
    system.commands.into_iter().flat_map(|command| command.outcomes).filter_map(probed_value).collect()
}

fn probed_value(outcome: Outcome) -> Option<(String, Expr)> {
    match (outcome.name.text.split_once('_')?, outcome.guard?) {
        (("truth", name), condition) => Some((name.to_owned(), condition)),
        (("number", name), Expr::Compare(_, number, _)) => Some((name.to_owned(), *number)),
        _ => None,
    }
}
