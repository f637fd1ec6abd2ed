//! The queries of a search, and one answer for each value of a query's key.
//!
//! The term of a query is a tuple of its [key](super::keys) and its probes. The caller evaluates the term in a world,
//! and asks for the answer to that *value*. Only a new value of the key creates an answer.
//!
//! The key determines the interpreter's answer. Code under check could depend on more, so [`Retests`] executes it
//! again. After any error the table is inconsistent and must be dropped. Queries and answers are only appended, because
//! the leaves of the diagrams keep their indices.
//!
//! For example, a query has one probe, and worlds come in this order:
//!
//! ```text
//! key   probe   consequence
//! k1    p1      executed with the interpreter in lock-step: a new answer
//! k1    p2      the code is executed again, and must repeat that answer
//! k1    p1      the answer is looked up; the caller may still ask for `execute_again`
//! ```

mod retesting;

use crate::search::related_rows::content_set::ContentSet;
use crate::search::related_rows::execute::{CommandSummary, Executor};
use crate::search::related_rows::ground::Grounder;
use crate::search::related_rows::identities::{Identity, IdentitySet};
use crate::search::related_rows::keys::{KeySettings, StutteringKey};
use crate::search::related_rows::layout::Unpacked;
use crate::search::related_rows::tally::QueryTally;
use crate::search::related_rows::terms::{GroundTerm, Terms, narrow};
use crate::search::related_rows::transitions::TransitionRange;
use crate::search::related_rows::unfit::Unfit;
use crate::state_graph::WorldId;
use crate::support::fast_map::Map;
use retesting::{ExpectedStep, Retests};
use selvedge_spec::ir::Expr;

/// A question that the search asks in every world.
#[derive(Clone, Copy, Debug)]
pub(super) enum Query<'a> {
    /// The steps of the bound's command with this index.
    Command(usize),
    /// The value of a declared rule over worlds, given by its index and its body.
    Rule(usize, &'a Expr),
    /// The presence of a row in a view with this filter, which reads other rows.
    View(Identity, &'a Expr),
    /// The pages that generated code returns for a row, if their filter reads a second one.
    Pages([Identity; 2]),
}

/// An index into [`AnswerTable::queries`].
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(super) struct QueryIndex(u32);

/// An index into [`AnswerTable::answers`].
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct AnswerIndex(u32);

/// A query with its term.
#[derive(Clone, Copy)]
pub(super) struct GroundedQuery {
    pub(super) index: QueryIndex,
    pub(super) term: GroundTerm,
}

/// The answer to a query.
pub(super) struct Answer {
    pub(super) tally: QueryTally,
    /// The identities, such as `Shelf[1]`, whose rows the declaration lets the command change; `None` if no outcome
    /// answers, or for other queries.
    pub(super) touched: Option<IdentitySet>,
    /// The steps that change the world, in [`Executor::transitions`].
    pub(super) transitions: TransitionRange,
    /// `None` unless code under check gave the answer.
    expected: Option<Box<ExpectedStep>>,
}

/// All answers found so far.
pub(super) struct AnswerTable<'a> {
    pub(super) executor: Executor<'a>,
    pub(super) terms: Terms,
    /// False if the system under check is the interpreter itself.
    pub(super) checks_code: bool,
    queries: Vec<Query<'a>>,
    answers: Vec<Answer>,
    /// The answer for a query and a value of its key.
    by_key: Map<(QueryIndex, GroundTerm), AnswerIndex>,
    /// The answer for a query and a value of its [`AnswerTable::term`].
    by_value: Map<(QueryIndex, GroundTerm), AnswerIndex>,
    retests: Retests,
    /// The number of commands executed.
    pub(super) executed: usize,
}

impl<'a> AnswerTable<'a> {
    pub(super) fn new(executor: Executor<'a>) -> Self {
        Self {
            checks_code: !executor.task.subject.interprets(&executor.task.system),
            executor,
            terms: Terms::new(),
            queries: Vec::new(),
            answers: Vec::new(),
            by_key: Map::default(),
            by_value: Map::default(),
            retests: Retests::default(),
            executed: 0,
        }
    }

    /// Returns the number of answers.
    pub(super) fn len(&self) -> usize {
        self.answers.len()
    }

    pub(super) fn get(&self, answer: AnswerIndex) -> &Answer {
        &self.answers[answer.0 as usize]
    }

    pub(super) fn add_query(&mut self, query: Query<'a>) -> GroundedQuery {
        let index = QueryIndex(narrow(self.queries.len()));
        self.queries.push(query);
        GroundedQuery { index, term: self.term(query) }
    }

    /// Builds the term of a query: the key, followed by the probes.
    fn term(&mut self, query: Query<'a>) -> GroundTerm {
        let Executor { task, rules, identities, examples, .. } = &self.executor;
        let mut grounder = Grounder::new(&task.system, identities, &mut self.terms);

        // A *stuttering* step changes no row and emits no event, so its key could have just the values that it reads.
        // In two cases the key needs the whole *content* of the addressed row, with the commands in flight to it:
        //
        // - Code under check may read more than its declaration does.
        // - `examples` keeps the world of each execution, to repeat it later with clocks. The terms have no clocks.
        let needs_each_content = self.checks_code || examples.is_some();
        let stuttering = if needs_each_content { StutteringKey::WholeRow } else { StutteringKey::UsedValues };
        let key = match query {
            Query::Command(index) => grounder.command_key(KeySettings { task, rules, stuttering }, index),
            Query::Rule(index, body) => grounder.conditions_key([body, &rules.premises[index]]),
            Query::View(row, filter) => grounder.view_key(filter, row),
            Query::Pages(rows) => grounder.pages_key(rows),
        };

        let mut parts = vec![key];
        if self.checks_code
            && let Query::Command(index) = query
        {
            let sent = &task.commands[index];
            parts.extend(grounder.with_command(sent, |it| it.command_probes(task.system.command(sent.0), key)));
        }
        grounder.tuple(&parts)
    }

    /// Returns the answer to a query whose term has this value in a world. Executes the query there if the value of its
    /// key or of a probe is new.
    pub(super) fn answer(
        &mut self,
        query: QueryIndex,
        value: GroundTerm,
        id: WorldId,
        world: &Unpacked,
    ) -> Result<AnswerIndex, Unfit> {
        if let Some(answer) = self.by_value.get(&(query, value)) {
            return Ok(*answer);
        }

        let (key, probes) = self.terms.operands(value).split_first().expect("a term begins with its key");
        let has_new_probe = self.retests.add_probes(query, probes);
        let unused_index = AnswerIndex(narrow(self.answers.len()));
        let answer = *self.by_key.entry((query, *key)).or_insert(unused_index);
        let has_new_key = answer == unused_index;

        if has_new_key {
            let new = self.execute(self.queries[query.0 as usize], id, world)?;
            self.answers.push(new);
        } else if has_new_probe {
            self.execute_again(answer, world)?;
        }
        self.by_value.insert((query, value), answer);
        Ok(answer)
    }

    /// Computes a new answer. The executor records the findings and the coverage.
    fn execute(&mut self, query: Query<'a>, id: WorldId, world: &Unpacked) -> Result<Answer, Unfit> {
        let tally = match query {
            Query::Command(command) => return self.execute_command(command, id, world),
            Query::Rule(index, body) => self.executor.rule(index, body, id, world),
            Query::View(..) | Query::Pages(_) => {
                self.check_views(world)?;
                QueryTally::new(&self.executor.rules)
            }
        };
        Ok(Answer { tally, touched: None, transitions: TransitionRange::EMPTY, expected: None })
    }

    /// Checks the built-in rules over worlds, which include those about views.
    fn check_views(&mut self, world: &Unpacked) -> Result<(), Unfit> {
        let store = self.executor.restore_cached(world)?;
        self.executor.check_world(store)?;
        if let Some(examples) = &mut self.executor.examples {
            examples.note_views(world);
        }
        Ok(())
    }

    fn execute_command(&mut self, command: usize, id: WorldId, world: &Unpacked) -> Result<Answer, Unfit> {
        self.executed += 1;
        let CommandSummary { tally, transitions, touched } = self.executor.command(command, id, world)?;
        let expected = if self.checks_code {
            Some(Box::new(self.retests.first_test(&mut self.executor, command, transitions, world)?))
        } else {
            None
        };
        Ok(Answer { tally, touched, transitions, expected })
    }

    /// Returns the contents of rows with which the code under check has already given the outcome of an answer. If
    /// there is no such code, all contents count as tested.
    pub(super) fn tested(&self, answer: AnswerIndex) -> &ContentSet {
        match &self.get(answer).expected {
            Some(step) => self.retests.tested(step),
            None => &ContentSet::ALL,
        }
    }

    /// Executes the code under check in another world with the same key. It must repeat the answer.
    pub(super) fn execute_again(&mut self, answer: AnswerIndex, world: &Unpacked) -> Result<(), Unfit> {
        let Some(expected) = &self.answers[answer.0 as usize].expected else { return Ok(()) };
        self.executed += 1;
        self.retests.repeat(&mut self.executor, expected, world)
    }

    /// Estimates the memory of the answers and their contents, in bytes.
    pub(super) fn bytes(&self) -> usize {
        let entries = self.answers.len() + self.executor.identities.content_count();
        self.terms.bytes()
            + entries * BYTES_PER_ENTRY
            + self.executor.identities.element_count * BYTES_PER_ELEMENT
            + (self.by_value.capacity() + self.retests.probe_capacity()) * BYTES_PER_SLOT
    }
}

/// The estimated memory of an answer with its transition and reply, or of a content with its row.
const BYTES_PER_ENTRY: usize = 384;

/// The estimated memory of an element of a list, with its copies in a term and in a reply.
const BYTES_PER_ELEMENT: usize = 72;

/// The estimated memory of a slot in a hash table of three 32-bit numbers.
const BYTES_PER_SLOT: usize = 16;
