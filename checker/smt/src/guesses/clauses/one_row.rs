//! Lists the premises and conclusions from which invariants about one row, and the rows that it names, are guessed.

use super::settings::{PremiseKinds, Settings};
use super::{ClauseSpace, NO_ROWS, negated};
use crate::guesses::candidates::Breadth;
use crate::guesses::flow::{ValueFlow, roots_within};
use crate::guesses::templates::{Guesses, Vocabulary};
use crate::guesses::terms::{ROW, add_new, compare, flags_of, is_aggregate, lookup};
use selvedge_spec::ir::{Comparison, Expr, Path, Root, Slot, Step};

/// Returns the space over one row of the entity of `own`. A *vocabulary* has the values and conditions from which the
/// guesses about an entity are built, and `all` has that of each entity.
pub(super) fn space(
    flow: &ValueFlow<'_>,
    own: &Vocabulary<'_>,
    all: &[Vocabulary<'_>],
    breadth: Breadth,
) -> ClauseSpace {
    let settings = Settings::of(breadth);
    let entities = vec![own.row.entity];
    let roots = roots_within(&entities);

    let mut guesses = Guesses::default();
    // The first conclusion is `false`, which says that no row satisfies the premises.
    guesses.add([NO_ROWS]);
    own.guess(all, breadth, &mut guesses);
    // The list of guesses has a limit, so a full one may lack some.
    let is_cut = guesses.is_full();
    let mut conclusions = guesses.list;
    if settings.only_suggested_conclusions {
        conclusions.retain(|guess| flow.suggests(guess, &roots));
    }

    let mut premises = own.premises(settings.premises);
    for conclusion in conclusions.iter().filter(|guess| flow.suggests(guess, &roots)) {
        for premise in positions_relative_to_counter(conclusion, &settings) {
            add_new(&mut premises, premise);
        }
    }
    ClauseSpace { entities, premises, conclusions, max_premises: settings.max_premises, is_cut }
}

/// Lists the premises that a row lies at, after or before a counter of a row that it names. The conclusion
/// `Log[a.log].next < a.id` gives that comparison with `==`, `<` and `>`, and a conclusion of another form gives none.
///
/// [`Vocabulary::guess`] compares two such values with every operator, and puts the named row on the left. So this one
/// form finds each pair of values once.
fn positions_relative_to_counter(conclusion: &Expr, settings: &Settings) -> Vec<Expr> {
    if let Expr::Compare(Comparison::Lt, counter, position) = conclusion
        && let Expr::Path(Path { root: Root::Other(_), .. }) = &**counter
        && let Expr::Path(Path { steps, .. }) = &**position
        && (steps[0] == Step::Slot(Slot::Key) || settings.compares_counters_with_fields)
    {
        [Comparison::Eq, Comparison::Lt, Comparison::Gt].map(|order| compare(order, counter, position)).into()
    } else {
        Vec::new()
    }
}

impl Vocabulary<'_> {
    /// Lists a condition for each value of each Boolean and enum of a row, such as `a.paid` and `!a.paid`.
    pub fn flags(&self) -> Vec<Expr> {
        let mut flags = flags_of(self.row.system, self.row.entity, &ROW).concat();
        let tests_presence = |flag: &Expr| matches!(flag, Expr::Is(..));
        flags.retain(|flag| !tests_presence(flag));
        flags
    }

    /// Lists the conditions under which a guess may hold if it does not hold for all rows of a state.
    fn premises(&self, kinds: PremiseKinds) -> Vec<Expr> {
        let mut premises = self.flags();
        // Some guesses hold only until a named row exists, such as those about a message that will create it.
        premises.extend(self.links.iter().map(|link| Expr::Exists(lookup(link.entity, &link.key), false)));
        if kinds == PremiseKinds::Basic {
            return premises;
        }

        // Unlike `self.flags()`, these include the presence of optional fields.
        for flag in flags_of(self.row.system, self.row.entity, &ROW).concat() {
            add_new(&mut premises, flag);
        }

        // The state of each named row.
        for link in &self.links {
            let states = self.row.system.entity(link.entity).state_ids();
            premises.extend(states.map(|state| Expr::In(lookup(link.entity, &link.key), [state].into())));
        }

        // The guards, assignments and rules of the declaration, restated as conditions on this row.
        let is_simple = |it: &&Expr| {
            !it.contains(|part| is_aggregate(part) || matches!(part, Expr::Quantified { .. } | Expr::Exists(..)))
        };
        for condition in self.restated.conditions.iter().filter(is_simple) {
            add_new(&mut premises, condition.clone());
            add_new(&mut premises, negated(condition.clone()));
        }

        if self.has_lists && kinds == PremiseKinds::ExtendedWithLists {
            self.premises_about_lists().into_iter().for_each(|premise| add_new(&mut premises, premise));
        }
        premises
    }
}
