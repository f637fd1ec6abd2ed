//! Finds the flows of commands, rules and conditions.
//!
//! Items of the declaration are taken apart without `..`, so that a new part does not compile until it has an answer
//! here.

#![deny(clippy::wildcard_enum_match_arm)]

use super::{CopyCause, Flow, FlowScope, FlowVisitor, Holder, Place};
use crate::ir::{
    Assignment, Command, CommandId, Comparison, Effect, Elements, Emission, EntityId, Expr, Lookup, Outcome, OutcomeId,
    Path, RelatedChange, Root, Rule, RuleBody, Slot, Step, StepBody, System, Target, ValueExpr, declared_paths,
};

/// A walk that tells a visitor each flow, in the order of the source.
pub struct FlowWalk<'v>(pub &'v mut dyn FlowVisitor);

impl FlowWalk<'_> {
    /// Walks through a command with all its outcomes.
    pub fn command(&mut self, system: &System, id: CommandId) {
        let command = system.command(id);
        // The guard of the first outcome has all that `due` reads, and the hidden rows of messages are like any others.
        let Command {
            entity,
            key_input,
            reads,
            from,
            outcomes,
            due: _,
            inbox: _,
            name: _,
            docs: _,
            written: _,
            derives: _,
            is_public: _,
            inputs: _,
            key_parts: _,
            by: _,
            answers: _,
        } = command;
        let scope = FlowScope::new(Some(*entity), Some(id));
        let input = |index| Place::new(Holder::Inputs(id), Step::Input(index));

        self.0.visit(Flow::Address { key: &Place::key(*entity), input: &input(*key_input) }, &scope);
        for (index, field) in reads {
            let source = Place::new(Holder::Row(*entity), Step::Slot(Slot::Field(*field)));
            self.0.visit(Flow::Send { source: &source, input: &input(*index) }, &scope);
        }
        if let Some(trigger) = from
            && let Some(event) = trigger.event
        {
            for (path, field) in declared_paths(command).iter().zip(&trigger.fields) {
                let source = Place::new(Holder::Event(event, *entity), Step::Field(*field));
                self.0.visit(Flow::Send { source: &source, input: &scope.place(path) }, &scope);
            }
        }

        for (index, outcome) in outcomes.iter().enumerate() {
            self.outcome(OutcomeId(index), outcome, &scope);
        }
    }

    fn outcome(&mut self, id: OutcomeId, outcome: &Outcome, scope: &FlowScope<'_>) {
        let Outcome {
            guard,
            effect,
            sets,
            emits,
            also,
            clears: _,
            name: _,
            docs: _,
            wire: _,
            role: _,
            written_sources: _,
            guard_at: _,
        } = outcome;

        guard.iter().for_each(|guard| self.condition(guard, scope));
        match effect {
            Effect::Reject { error, payload } => {
                self.payload(Holder::Error(*error, scope.roots.command, id), payload, scope);
            }
            Effect::Create(_) | Effect::Move(_) | Effect::Update | Effect::Keep | Effect::Delete => {}
        }
        self.change(scope.roots.entity, sets, emits, scope);
        also.iter().for_each(|also| self.related_change(also, scope));
    }

    fn related_change(&mut self, also: &RelatedChange, scope: &FlowScope<'_>) {
        // This effect is never a rejection, and so has no values.
        let RelatedChange { target, sets, emits, effect: _, clears: _, at: _ } = also;
        match target {
            Target::One(lookup) => {
                self.lookup(lookup, scope);
                self.change(lookup.entity, sets, emits, scope);
            }
            Target::Each { entity, condition } => {
                if !emits.is_empty() {
                    self.0.visit(Flow::EventOrder(*entity), scope);
                }
                let scope = scope.bind(*entity);
                self.condition(condition, &scope);
                self.change(*entity, sets, emits, &scope);
            }
        }
    }

    fn change(&mut self, entity: EntityId, sets: &[Assignment], emits: &[Emission], scope: &FlowScope<'_>) {
        for Assignment { field, value, at: _ } in sets {
            self.write(&Place::new(Holder::Row(entity), Step::Slot(Slot::Field(*field))), value, scope);
        }
        emits.iter().for_each(|emission| self.emission(entity, emission, scope));
    }

    /// Walks through an event about a row of an entity.
    pub fn emission(&mut self, entity: EntityId, emission: &Emission, scope: &FlowScope<'_>) {
        let Emission { event, payload } = emission;
        self.payload(Holder::Event(*event, entity), payload, scope);
    }

    fn payload(&mut self, holder: Holder, values: &[ValueExpr], scope: &FlowScope<'_>) {
        for (index, value) in values.iter().enumerate() {
            self.write(&Place::new(holder, Step::Field(index)), value, scope);
        }
    }

    fn write(&mut self, target: &Place, value: &ValueExpr, scope: &FlowScope<'_>) {
        if !self.0.follows(target, value) {
            return;
        }

        let cause = CopyCause::Value(value);
        match value {
            ValueExpr::If(choice) => {
                self.condition(choice.condition(), scope);
                choice.branches().into_iter().for_each(|branch| self.write(target, branch, scope));
            }
            ValueExpr::Retained(retained) => {
                self.value(retained.count(), scope);
                self.write(target, retained.list(), scope);
            }
            ValueExpr::Absent => {}
            ValueExpr::Literal(literal) => self.copy(target, &Expr::Literal(literal.clone()), cause, scope),
            ValueExpr::Path(path) => self.copy(target, &Expr::Path(path.clone()), cause, scope),
            ValueExpr::Number(number) => self.copy(target, number, cause, scope),
            ValueExpr::Record(_, fields) => {
                for (index, field) in fields.iter().enumerate() {
                    self.write(&target.part(&[Step::Field(index)]), field, scope);
                }
            }
            ValueExpr::List(start, edits) => {
                for (edit, element) in edits {
                    self.0.visit(Flow::Edit { list: target, edit: *edit, value }, scope);
                    self.write(&target.part(&[Step::Element]), element, scope);
                }
                self.write(target, start, scope);
            }
        }
    }

    fn copy(&mut self, target: &Place, value: &Expr, cause: CopyCause<'_>, scope: &FlowScope<'_>) {
        self.value(value, scope);
        self.0.visit(Flow::Copy { target, value, cause }, scope);
    }

    /// Walks through the conditions of a rule.
    pub fn rule(&mut self, rule: &Rule) {
        let Rule { body, name: _, docs: _, origin: _, kind: _, within: _ } = rule;
        match body {
            RuleBody::World(condition) => self.condition(condition, &FlowScope::new(None, None)),
            RuleBody::Step(StepBody { entity, command, condition, outcome: _, needs: _, covers_absent: _ }) => {
                self.condition(condition, &FlowScope::new(Some(*entity), *command));
            }
            RuleBody::Run(run) => {
                let scope = FlowScope::new(None, None).bind(run.entity);
                run.conditions().for_each(|condition| self.condition(condition, &scope));
            }
            RuleBody::EveryOutcome | RuleBody::EveryMove | RuleBody::EveryState => {}
        }
    }

    /// Walks through an expression that is tested for being true.
    pub fn condition(&mut self, condition: &Expr, scope: &FlowScope<'_>) {
        self.value(condition, scope);
        if let Expr::Path(path) = condition {
            self.0.visit(Flow::Truth(&scope.place(path)), scope);
        }
    }

    /// Walks through an expression. What becomes of its value is left to the caller.
    pub fn value(&mut self, expr: &Expr, scope: &FlowScope<'_>) {
        match expr {
            Expr::Literal(_) | Expr::Position(_) | Expr::Gone => {}
            Expr::Path(Path { root, .. }) | Expr::In(root, _) | Expr::Exists(root, _) => self.root(root, scope),
            Expr::Is(path, _) => {
                self.root(&path.root, scope);
                self.0.visit(Flow::Presence(&scope.place(path)), scope);
            }
            Expr::Compare(comparison, left, right) => {
                if matches!(comparison, Comparison::Eq | Comparison::Ne) {
                    expr.for_each_child(|side, _| self.value(side, scope));
                } else {
                    self.operands(expr, scope);
                }
                self.0.visit(Flow::Compare { expr, comparison: *comparison, sides: [left, right] }, scope);
            }
            Expr::Arithmetic(..) => {
                self.operands(expr, scope);
                self.0.visit(Flow::Arithmetic(expr), scope);
            }
            // A record occurs only as a key, which `key` takes apart. Anywhere else, it would count as computed.
            Expr::Convert(..) | Expr::Time(_) | Expr::Record(..) => self.operands(expr, scope),
            Expr::Not(_)
            | Expr::All(_)
            | Expr::Any(_)
            | Expr::Implies(..)
            | Expr::Quantified { .. }
            | Expr::Count(_) => expr.for_each_child(|part, role| self.condition(part, &scope.bind(role.bound))),
            Expr::Sum(summand, rows) => {
                let inner = scope.bind(rows.entity);
                self.condition(&rows.condition, &inner);
                self.root(&summand.root, &inner);
                self.0.visit(Flow::Operand { place: &inner.place(summand), of: expr }, scope);
            }
            Expr::Unique(path, rows) => {
                let inner = scope.bind(rows.entity);
                self.condition(&rows.condition, &inner);
                self.root(&path.root, &inner);

                let side = Expr::Path(path.clone());
                let expr = &Expr::Compare(Comparison::Eq, Box::new(side.clone()), Box::new(side.clone()));
                self.0.visit(Flow::Compare { expr, comparison: Comparison::Eq, sides: [&side, &side] }, &inner);
            }
            Expr::Elements(elements) => self.elements(expr, elements, scope),
        }
    }

    /// Walks through the operands of an operation that may tell any two values apart.
    fn operands(&mut self, operation: &Expr, scope: &FlowScope<'_>) {
        operation.for_each_child(|operand, _| {
            self.value(operand, scope);
            if let Expr::Path(path) = operand {
                self.0.visit(Flow::Operand { place: &scope.place(path), of: operation }, scope);
            }
        });
    }

    fn elements(&mut self, expr: &Expr, elements: &Elements, scope: &FlowScope<'_>) {
        let Elements { list, condition, query: _ } = elements;
        self.root(&list.root, scope);
        self.0.visit(Flow::Elements { expr, elements }, scope);

        let inner = scope.bind_elements(expr, list);
        self.condition(condition, &inner);
        if let Some(summand) = elements.summand() {
            self.root(&summand.root, &inner);
            self.0.visit(Flow::Operand { place: &inner.place(summand), of: expr }, scope);
        }
    }

    /// Walks through the key by which a root finds its row, if there is one.
    fn root(&mut self, root: &Root, scope: &FlowScope<'_>) {
        match root {
            Root::Other(lookup) => self.lookup(lookup, scope),
            Root::Key(entity, key) => self.key(&Place::key(*entity), key, scope),
            Root::Input | Root::Row | Root::Before | Root::After | Root::Basis | Root::Bound(_) | Root::Element(_) => {}
        }
    }

    fn lookup(&mut self, lookup: &Lookup, scope: &FlowScope<'_>) {
        let Lookup { entity, key } = lookup;
        self.copy(&Place::key(*entity), &Expr::Path(key.clone()), CopyCause::Lookup(key), scope);
    }

    /// Walks through a constant, computed or built key. It goes to the key of its entity, field by field for a record.
    fn key(&mut self, target: &Place, key: &Expr, scope: &FlowScope<'_>) {
        let Expr::Record(_, fields) = key else { return self.copy(target, key, CopyCause::Key, scope) };

        for (index, field) in fields.iter().enumerate() {
            let target = target.part(&[Step::Field(index)]);
            self.0.visit(Flow::KeyField(&target), scope);
            field.iter().for_each(|field| self.key(&target, field, scope));
        }
    }
}
