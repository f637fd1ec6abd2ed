//! The queries of a search, and one answer for each value of a query's key.
//!
//! The key determines the interpreter's answer. Code under check could depend on more, so the search executes it again
//! and compares the result with the cached answer:
//!
//! - for each new value of one of the command's [probes](super::probes), and
//! - for each pair of an outcome and a content of any identity (pairwise testing).

use crate::search::related_rows::execute::{Executor, LocalAction, Tally};
use crate::search::related_rows::ground::Grounder;
use crate::search::related_rows::identities::{ContentSet, Identity, IdentitySet, Packed, Unfit, Unpacked};
use crate::search::related_rows::terms::{Term, Terms, narrow};
use crate::state_graph::WorldId;
use crate::support::fast_map::{Map, Set};
use selvedge_spec::interpret::wire::Reply;
use selvedge_spec::ir::{Expr, OutcomeId};
use std::ops::Range;

/// A question that the search asks in every world.
#[derive(Clone, Copy, Debug)]
pub(super) enum Query<'a> {
    /// The steps of the bound's command with this index.
    Command(usize),
    /// The value of a declared rule over worlds, given by its index and its body.
    Rule(usize, &'a Expr),
    /// The presence of a row in a view with this filter, which reads other rows.
    View(Identity, &'a Expr),
}

/// The answer to a query.
pub(super) struct CachedAnswer {
    pub(super) tally: Tally,
    /// See [`Executor::command`].
    pub(super) touched: Option<IdentitySet>,
    /// The steps that change the world, in [`Executor::transitions`].
    pub(super) transitions: Range<u32>,
    /// `None` unless code under check gave the answer.
    expected: Option<Box<ExpectedStep>>,
}

/// The result that the code under check must repeat.
struct ExpectedStep {
    command: usize,
    reply: Reply,
    /// `None` if the step changes nothing.
    flipped: Option<Packed>,
    /// The index in [`CachedAnswers::tested`].
    outcome: usize,
}

/// All answers found so far.
pub(super) struct CachedAnswers<'a> {
    pub(super) executor: Executor<'a>,
    pub(super) terms: Terms,
    /// False if the system under check is the interpreter itself.
    pub(super) checks_code: bool,
    queries: Vec<Query<'a>>,
    pub(super) all: Vec<CachedAnswer>,
    /// The answer for a query and a value of its key.
    by_key: Map<(u32, Term), u32>,
    /// The answer for a query and a value of its [`CachedAnswers::term`].
    by_value: Map<(u32, Term), u32>,
    /// The values with which the code has been executed, by query and position of the probe.
    probed: Set<(u32, u32, Term)>,
    /// For each outcome of each command, the contents of the worlds in which the code has given it.
    tested: Vec<ContentSet>,
    outcomes: Map<(usize, OutcomeId), usize>,
    /// The number of commands executed.
    pub(super) executed: usize,
}

impl<'a> CachedAnswers<'a> {
    pub(super) fn new(executor: Executor<'a>) -> Self {
        Self {
            checks_code: !executor.task.subject.interprets(&executor.task.system),
            executor,
            terms: Terms::new(),
            queries: Vec::new(),
            all: Vec::new(),
            by_key: Map::default(),
            by_value: Map::default(),
            probed: Set::default(),
            tested: Vec::new(),
            outcomes: Map::default(),
            executed: 0,
        }
    }

    /// Adds a query. Returns its number and its term: the key, followed by the probes.
    pub(super) fn add_query(&mut self, query: Query<'a>) -> (u32, Term) {
        self.queries.push(query);
        (narrow(self.queries.len() - 1), self.term(query))
    }

    fn term(&mut self, query: Query<'a>) -> Term {
        let Executor { task, rules, identities, .. } = &self.executor;
        let mut grounder = Grounder::new(&task.system, identities, &mut self.terms);
        let key = match query {
            Query::Command(index) => grounder.command_key(task, rules, index),
            Query::Rule(index, body) => grounder.conditions_key([body, &rules.premises[index]]),
            Query::View(row, filter) => grounder.view_key(filter, row),
        };
        let mut parts = vec![key];
        if let (Query::Command(index), true) = (query, self.checks_code) {
            parts.extend(grounder.command_probes(task.system.command(task.commands[index].0), key));
        }
        grounder.tuple(&parts)
    }

    /// Returns the number of the answer to a query whose term has this value in a world.
    pub(super) fn answer(&mut self, query: u32, value: Term, id: WorldId, world: &Unpacked) -> Result<u32, Unfit> {
        if let Some(answer) = self.by_value.get(&(query, value)) {
            return Ok(*answer);
        }
        let next = narrow(self.all.len());
        let answer = *self.by_key.entry((query, self.terms.operands(value)[0])).or_insert(next);
        let known = self.probed.len();
        self.probed.extend((0..).zip(&self.terms.operands(value)[1..]).map(|(index, probe)| (query, index, *probe)));
        if answer == next {
            let new = self.execute(self.queries[query as usize], id, world)?;
            self.all.push(new);
        } else if self.probed.len() > known {
            self.execute_again(answer, world)?;
        }
        self.by_value.insert((query, value), answer);
        Ok(answer)
    }

    fn execute(&mut self, query: Query<'a>, id: WorldId, world: &Unpacked) -> Result<CachedAnswer, Unfit> {
        let start = self.executor.transitions.len();
        let (mut expected, mut touched) = (None, None);
        let tally = match query {
            Query::Rule(index, body) => self.executor.rule(index, body, id, world),
            Query::View(..) => {
                let store = self.executor.store(world)?;
                self.executor.check_world(store)?;
                self.executor.examples.iter_mut().for_each(|examples| examples.execute(world, None));
                Tally::new(&self.executor.rules)
            }
            Query::Command(command) => {
                self.executed += 1;
                let tally;
                (tally, touched) = self.executor.command(command, id, world)?;
                if self.checks_code {
                    expected = Some(Box::new(self.expected_step(command, start, world)?));
                }
                tally
            }
        };
        Ok(CachedAnswer {
            tally,
            touched,
            transitions: narrow(start)..narrow(self.executor.transitions.len()),
            expected,
        })
    }

    /// Returns the result of the command whose transitions begin at `start`.
    fn expected_step(&mut self, command: usize, start: usize, world: &Unpacked) -> Result<ExpectedStep, Unfit> {
        let store = self.executor.store(world)?;
        let (_, reply) = self.executor.task.subject.step(&store, command).map_err(|_| Unfit::System)?;
        let at_once = self.executor.transitions.get(start).filter(|step| matches!(step.action, LocalAction::AtOnce(_)));
        let outcome = *self.outcomes.entry((command, reply.outcome)).or_insert_with(|| {
            self.tested.push(ContentSet::default());
            self.tested.len() - 1
        });
        self.tested[outcome].add(&self.executor.identities.content_set(world));
        Ok(ExpectedStep { command, reply, flipped: at_once.map(|step| step.flipped.clone()), outcome })
    }

    /// Returns the contents with which the code has given the outcome of an answer.
    pub(super) fn tested(&self, answer: u32) -> &ContentSet {
        self.all[answer as usize].expected.as_ref().map_or(&ContentSet::ALL, |step| &self.tested[step.outcome])
    }

    /// Executes the code under check in another world with the same key. It must repeat the answer.
    pub(super) fn execute_again(&mut self, answer: u32, world: &Unpacked) -> Result<(), Unfit> {
        let Some(expected) = &self.all[answer as usize].expected else { return Ok(()) };
        let executor = &mut self.executor;
        let before = executor.store(world)?;
        let after = match &expected.flipped {
            None => before.clone(),
            Some(flipped) => executor.restore(&executor.identities.unpack(world.packed().xor(flipped).words()))?,
        };
        self.executed += 1;
        executor.examples.iter_mut().for_each(|examples| examples.execute(world, Some(expected.command)));
        self.tested[expected.outcome].add(&executor.identities.content_set(world));
        match executor.task.subject.step(&before, expected.command) {
            Ok((store, reply)) if store == after && reply == expected.reply => Ok(()),
            _ => Err(Unfit::System),
        }
    }

    /// Estimates the memory of the answers and their contents, in bytes.
    pub(super) fn bytes(&self) -> usize {
        let entries = self.all.len() + self.executor.identities.content_count();
        self.terms.bytes()
            + entries * BYTES_PER_ENTRY
            + self.executor.identities.element_count * BYTES_PER_ELEMENT
            + (self.by_value.capacity() + self.probed.capacity()) * size_of::<[u32; 4]>()
    }
}

/// The estimated memory of an answer with its transition and reply, or of a content with its row.
const BYTES_PER_ENTRY: usize = 384;

/// The estimated memory of an element of a list, with its copies in a term and in a reply.
const BYTES_PER_ELEMENT: usize = 72;
