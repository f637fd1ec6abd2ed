//! Decides which searches for explanations a log needs, and prepares them.
//!
//! With `--reordered`, a search tries many orders of the lines. If no command relates rows, it can order the lines of
//! each row alone, which is much cheaper. But it then cannot evaluate a rule over several rows, so a second search
//! does that.
//!
//! | `--reordered` | commands relate rows | rules relate rows | main search | second search |
//! |---|---|---|---|---|
//! | no | either | either | all rows together | none |
//! | yes | yes | either | all rows together | none |
//! | yes | no | no | each row alone | none |
//! | yes | no | yes | each row alone | all rows together, only for these rules |

use crate::follow::explain::Explainer;
use crate::follow::index::IndexPlans;
use crate::follow::judge::Judge;
use crate::follow::track::{SearchPurpose, TraceSetup};
use crate::options::TraceOptions;
use selvedge_spec::ir::System;
use std::ops::Range;

/// The tools that all searches of a log borrow.
pub(super) struct Tools<'a> {
    /// It finds the steps that lead to a line.
    explainer: Explainer<'a>,
    /// It evaluates the rules.
    judge: Judge<'a>,
    /// The indexes that speed up conditions over many rows: first those of guards, and then those of rules.
    plans: IndexPlans<'a>,
    /// The positions in `plans` of the indexes of guards.
    guard_indexes: Range<usize>,
    /// The empty list, for a search that sees one row at a time.
    no_plans: IndexPlans<'a>,
}

/// The setups of the searches of a log.
pub(super) struct Setups<'a> {
    pub(super) main: TraceSetup<'a>,
    /// The setup of the second search.
    pub(super) for_rules: Option<TraceSetup<'a>>,
    /// It is present if commands or rules relate rows. If lines with one instant have too many orders, the main search
    /// tries those of each row with this setup, as if no row knew of the others.
    pub(super) for_tied_rows: Option<TraceSetup<'a>>,
}

impl<'a> Tools<'a> {
    pub(super) fn new(system: &'a System) -> Self {
        // The explainer and the judge each append their indexes.
        let mut plans = IndexPlans::default();
        let explainer = Explainer::new(system, &mut plans);
        let guard_indexes = 0..plans.len();
        let judge = Judge::new(system, &mut plans);
        Self { explainer, judge, plans, guard_indexes, no_plans: IndexPlans::default() }
    }

    pub(super) fn setups(&'a self, options: TraceOptions) -> Setups<'a> {
        let commands_relate_rows = self.explainer.relates_rows();
        let rules_relate_rows = self.judge.relating().next().is_some();
        let setup = |purpose| self.setup(options, purpose);

        let for_tied_rows =
            if commands_relate_rows || rules_relate_rows { Some(setup(SearchPurpose::EachRow)) } else { None };
        if options.reordered == 0 || commands_relate_rows {
            return Setups { main: setup(SearchPurpose::Everything), for_rules: None, for_tied_rows };
        }
        let for_rules = if rules_relate_rows { Some(setup(SearchPurpose::ForRules)) } else { None };
        Setups { main: setup(SearchPurpose::EachRow), for_rules, for_tied_rows }
    }

    fn setup(&'a self, options: TraceOptions, purpose: SearchPurpose) -> TraceSetup<'a> {
        let (plans, guard_indexes) = match purpose {
            SearchPurpose::EachRow => (&self.no_plans, 0..0),
            SearchPurpose::Everything | SearchPurpose::ForRules => (&self.plans, self.guard_indexes.clone()),
        };
        TraceSetup::new(&self.explainer, &self.judge, plans, guard_indexes, options, purpose)
    }
}
