//! The queries of a search, and one answer for each value of a query's key.
//!
//! A *query* is a command, a rule or a view's filter. Take a command with the guard `Shelf[1].stock > 0`. Its *key* is
//! the data on which its answer depends by the declaration, such as whether that guard holds. Worlds with the stocks 1
//! and 2 can so share an answer. The stock itself is a *probe*: further data that faulty code might read.
//!
//! A query's *term* is a tuple of its [key](super::keys) and its probes. The caller evaluates the term in a world, and
//! asks for the answer to that *value*. Only a new value of the key creates an answer.
//!
//! An *identity* is an entity with the key of a row, such as `Shelf[1]`. Its *content* in a world is its row, if there
//! is one, and the commands in flight to it.
//!
//! The key determines the interpreter's answer. Code under check could depend on more, so the search executes it again
//! and compares the result with the cached answer:
//!
//! - for each new value of one of the command's [probes](super::probes), and
//! - for each pair of an outcome and a content of any identity (pairwise testing).
//!
//! A difference ends the search with [`Unfit::System`], and the engine starts again without a cache. After any error
//! the cache is inconsistent and must be dropped. Queries, answers and transitions are only appended, because the
//! leaves of the diagrams keep their indices.
//!
//! For example, a query has one probe, and worlds come in this order:
//!
//! ```text
//! key   probe   consequence
//! k1    p1      executed with the interpreter in lock-step: a new answer
//! k1    p2      the code is executed again, and must repeat that answer
//! k1    p1      nothing is executed, unless the world has a content that is new for this outcome
//! ```

use crate::search::related_rows::execute::{CommandSummary, Executor, LocalAction, QueryTally, Transition};
use crate::search::related_rows::ground::Grounder;
use crate::search::related_rows::identities::{ContentSet, Identity, IdentitySet, Packed, Unfit, Unpacked};
use crate::search::related_rows::keys::{KeySettings, StutteringKey};
use crate::search::related_rows::terms::{GroundTerm, Terms, narrow};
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

/// An index into [`CachedAnswers::queries`].
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(super) struct QueryIndex(u32);

/// An index into [`CachedAnswers::answers`].
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct AnswerIndex(u32);

/// A query with its term.
#[derive(Clone, Copy)]
pub(super) struct GroundedQuery {
    pub(super) index: QueryIndex,
    pub(super) term: GroundTerm,
}

/// A value of one probe.
#[derive(PartialEq, Eq, Hash)]
struct ProbeValue {
    query: QueryIndex,
    /// The position among the probes of the query.
    position: u32,
    value: GroundTerm,
}

/// The answer to a query.
pub(super) struct CachedAnswer {
    pub(super) tally: QueryTally,
    /// The identities that the declaration lets the command change; `None` if no outcome answers, or for other queries.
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
    /// The bits of the packed world that the step flips; `None` if it changes nothing.
    flipped: Option<Packed>,
    /// The index in [`CachedAnswers::tested`].
    tested_index: usize,
}

/// All answers found so far.
pub(super) struct CachedAnswers<'a> {
    pub(super) executor: Executor<'a>,
    pub(super) terms: Terms,
    /// False if the system under check is the interpreter itself.
    pub(super) checks_code: bool,
    queries: Vec<Query<'a>>,
    answers: Vec<CachedAnswer>,
    /// The answer for a query and a value of its key.
    by_key: Map<(QueryIndex, GroundTerm), AnswerIndex>,
    /// The answer for a query and a value of its [`CachedAnswers::term`].
    by_value: Map<(QueryIndex, GroundTerm), AnswerIndex>,
    /// The values with which the code has been executed.
    probed: Set<ProbeValue>,
    /// For each outcome of each command, the contents of the worlds in which the code has given it.
    tested: Vec<ContentSet>,
    /// The index in `tested` for a command of the bound and an outcome.
    tested_indices: Map<(usize, OutcomeId), usize>,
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
            answers: Vec::new(),
            by_key: Map::default(),
            by_value: Map::default(),
            probed: Set::default(),
            tested: Vec::new(),
            tested_indices: Map::default(),
            executed: 0,
        }
    }

    /// Returns the number of answers.
    pub(super) fn len(&self) -> usize {
        self.answers.len()
    }

    pub(super) fn get(&self, answer: AnswerIndex) -> &CachedAnswer {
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
        // A stuttering step changes no row and emits no event, so its key could have just the values that it reads.
        // But code under check may read more than its declaration. And `examples` keeps the world of each execution, to
        // repeat it with clocks, which the terms lack. So both need the whole content of the addressed row in the key.
        let needs_each_content = self.checks_code || examples.is_some();
        let stuttering = if needs_each_content { StutteringKey::WholeRow } else { StutteringKey::UsedValues };
        let key = match query {
            Query::Command(index) => grounder.command_key(KeySettings { task, rules, stuttering }, index),
            Query::Rule(index, body) => grounder.conditions_key([body, &rules.premises[index]]),
            Query::View(row, filter) => grounder.view_key(filter, row),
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
        let next_answer = AnswerIndex(narrow(self.answers.len()));
        let answer = *self.by_key.entry((query, *key)).or_insert(next_answer);
        let has_new_key = answer == next_answer;

        let probed_before = self.probed.len();
        self.probed.extend((0..).zip(probes).map(|(position, &value)| ProbeValue { query, position, value }));
        let has_new_probe = self.probed.len() > probed_before;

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
    fn execute(&mut self, query: Query<'a>, id: WorldId, world: &Unpacked) -> Result<CachedAnswer, Unfit> {
        let tally = match query {
            Query::Command(command) => return self.execute_command(command, id, world),
            Query::Rule(index, body) => self.executor.rule(index, body, id, world),
            Query::View(..) => {
                self.check_views(world)?;
                QueryTally::new(&self.executor.rules)
            }
        };
        Ok(CachedAnswer { tally, touched: None, transitions: 0..0, expected: None })
    }

    /// Checks the built-in rules over worlds, which include those about views.
    fn check_views(&mut self, world: &Unpacked) -> Result<(), Unfit> {
        let store = self.executor.store(world)?;
        self.executor.check_world(store)?;
        if let Some(examples) = &mut self.executor.examples {
            examples.note_views(world);
        }
        Ok(())
    }

    fn execute_command(&mut self, command: usize, id: WorldId, world: &Unpacked) -> Result<CachedAnswer, Unfit> {
        self.executed += 1;
        let start = self.executor.transitions.len();
        let CommandSummary { tally, touched } = self.executor.command(command, id, world)?;
        let transitions = narrow(start)..narrow(self.executor.transitions.len());

        let expected = if self.checks_code { Some(Box::new(self.expected_step(command, start, world)?)) } else { None };
        Ok(CachedAnswer { tally, touched, transitions, expected })
    }

    /// Returns the result of the command that was just executed, whose transitions begin at `start`. Marks its outcome
    /// as tested with the contents of the world.
    fn expected_step(&mut self, command: usize, start: usize, world: &Unpacked) -> Result<ExpectedStep, Unfit> {
        let store = self.executor.store(world)?;
        let (_, reply) = self.executor.task.subject.step(&store, command).map_err(|_| Unfit::System)?;

        // `AtOnce` executes the command without leaving it in flight. Its transition comes first, but exists only if it
        // changes the world.
        let flipped = match self.executor.transitions.get(start) {
            Some(Transition { action: LocalAction::AtOnce(_), flipped, .. }) => Some(flipped.clone()),
            _ => None,
        };

        let tested_index = *self.tested_indices.entry((command, reply.outcome)).or_insert_with(|| {
            self.tested.push(ContentSet::default());
            self.tested.len() - 1
        });
        self.tested[tested_index].add(&self.executor.identities.content_set(world));
        Ok(ExpectedStep { command, reply, flipped, tested_index })
    }

    /// Returns the contents with which the code has given the outcome of an answer; all if there is no code to test.
    pub(super) fn tested(&self, answer: AnswerIndex) -> &ContentSet {
        match &self.get(answer).expected {
            Some(step) => &self.tested[step.tested_index],
            None => &ContentSet::ALL,
        }
    }

    /// Executes the code under check in another world with the same key. It must repeat the answer.
    pub(super) fn execute_again(&mut self, answer: AnswerIndex, world: &Unpacked) -> Result<(), Unfit> {
        let Some(expected) = &self.answers[answer.0 as usize].expected else { return Ok(()) };
        let executor = &mut self.executor;
        let before = executor.store(world)?;
        let expected_store = match &expected.flipped {
            None => before.clone(),
            Some(flipped) => {
                // The key has the content of each row that changes, so the step flips the same bits here.
                let after = world.packed().xor(flipped);
                executor.restore(&executor.identities.unpack(after.words()))?
            }
        };

        self.executed += 1;
        if let Some(examples) = &mut executor.examples {
            examples.note_command(world, expected.command);
        }
        self.tested[expected.tested_index].add(&executor.identities.content_set(world));

        match executor.task.subject.step(&before, expected.command) {
            Ok((store, reply)) if store == expected_store && reply == expected.reply => Ok(()),
            _ => Err(Unfit::System),
        }
    }

    /// Estimates the memory of the answers and their contents, in bytes.
    pub(super) fn bytes(&self) -> usize {
        let entries = self.answers.len() + self.executor.identities.content_count();
        self.terms.bytes()
            + entries * BYTES_PER_ENTRY
            + self.executor.identities.element_count * BYTES_PER_ELEMENT
            + (self.by_value.capacity() + self.probed.capacity()) * BYTES_PER_SLOT
    }
}

/// The estimated memory of an answer with its transition and reply, or of a content with its row.
const BYTES_PER_ENTRY: usize = 384;

/// The estimated memory of an element of a list, with its copies in a term and in a reply.
const BYTES_PER_ELEMENT: usize = 72;

/// The estimated memory of a slot in a hash table of three 32-bit numbers.
const BYTES_PER_SLOT: usize = 16;
