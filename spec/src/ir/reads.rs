//! The data that conditions and outcomes read, and the dependencies between rows that follow.

use super::{Expr, ListQuery, Outcome, Root, RuleBody, System, ValueExpr};

impl Expr {
    /// Returns true for a number of rows or elements, which is never negative.
    pub(crate) fn is_count(&self) -> bool {
        matches!(self, Self::Count(_)) || matches!(self, Self::Elements(elements) if elements.query == ListQuery::Count)
    }

    /// Returns true if the condition reads `basis`.
    #[must_use]
    pub fn reads_basis(&self) -> bool {
        let mut reads =
            self.contains(|part| matches!(part, Self::Gone | Self::In(Root::Basis, _) | Self::Exists(Root::Basis, _)));
        self.visit_paths(&mut |path| reads |= path.root == Root::Basis);
        reads
    }

    /// Returns true if the condition reads rows other than those in its scope.
    #[must_use]
    pub fn relates_rows(&self) -> bool {
        self.contains(|part| match part {
            Self::Quantified { .. } | Self::Count(_) | Self::Sum(..) | Self::Unique(..) => true,
            Self::In(root, _) | Self::Exists(root, _) => root.is_other(),
            Self::Path(path) | Self::Is(path, _) => path.root.is_other(),
            Self::Elements(elements) => elements.paths().any(|path| path.root.is_other()),
            _ => false,
        })
    }

    /// Returns true if the condition reads the elements of a list or a set.
    #[must_use]
    pub fn reads_elements(&self) -> bool {
        self.contains(|part| matches!(part, Self::Elements(_)))
    }

    fn computes_numbers(&self) -> bool {
        self.contains(|part| matches!(part, Self::Arithmetic(..) | Self::Elements(_) | Self::Time(_)))
    }
}

impl Root {
    /// Returns true for a row that is found by its key.
    #[must_use]
    pub fn is_other(&self) -> bool {
        matches!(self, Self::Other(_))
    }
}

impl ValueExpr {
    /// The values from which a record or a list is built.
    #[must_use]
    pub fn parts(&self) -> Vec<&Self> {
        match self {
            Self::Record(_, fields) => fields.iter().collect(),
            Self::List(list, edits) => std::iter::once(&**list).chain(edits.iter().map(|(_, item)| item)).collect(),
            Self::Literal(_) | Self::Path(_) | Self::Number(_) | Self::Absent => Vec::new(),
        }
    }

    /// Returns true if the value depends on the input.
    #[must_use]
    pub fn reads_input(&self) -> bool {
        match self {
            Self::Path(path) => path.root == Root::Input,
            Self::Record(..) | Self::List(..) => self.parts().into_iter().any(Self::reads_input),
            Self::Number(number) => {
                let mut reads = false;
                number.visit_paths(&mut |path| reads |= path.root == Root::Input);
                reads
            }
            Self::Literal(_) | Self::Absent => false,
        }
    }

    fn computes_numbers(&self) -> bool {
        match self {
            Self::Number(_) => true,
            Self::Record(..) | Self::List(..) => self.parts().into_iter().any(Self::computes_numbers),
            Self::Literal(_) | Self::Path(_) | Self::Absent => false,
        }
    }

    /// Returns true if the expression reads rows other than those in its scope.
    #[must_use]
    pub fn relates_rows(&self) -> bool {
        match self {
            Self::Path(path) => path.root.is_other(),
            Self::Record(..) | Self::List(..) => self.parts().into_iter().any(Self::relates_rows),
            Self::Number(expr) => expr.relates_rows(),
            Self::Literal(_) | Self::Absent => false,
        }
    }
}

impl Outcome {
    /// Returns true if the outcome reads or changes rows that its command does not address.
    #[must_use]
    pub fn relates_rows(&self) -> bool {
        !self.also.is_empty()
            || self.guard.as_ref().is_some_and(Expr::relates_rows)
            || self.sources().any(ValueExpr::relates_rows)
    }
}

impl System {
    /// Returns true if a command or a rule computes numbers.
    #[must_use]
    pub fn computes_numbers(&self) -> bool {
        let outcomes = self.commands.iter().flat_map(|command| &command.outcomes);
        let guards = outcomes.clone().filter_map(|outcome| outcome.guard.as_ref());
        let rules = self.rules.iter().filter_map(|rule| match &rule.body {
            RuleBody::World(body) => Some(body),
            RuleBody::Step(body) => Some(&body.condition),
            _ => None,
        });
        outcomes.flat_map(Outcome::sources).any(ValueExpr::computes_numbers)
            || guards.chain(rules).any(Expr::computes_numbers)
    }

    /// Returns true if a command, a view or a rule over steps reads or changes rows other than its own. Otherwise rows
    /// are independent, and the checker explores each of them alone.
    #[must_use]
    pub fn relates_rows(&self) -> bool {
        let mut outcomes = self.commands.iter().flat_map(|command| &command.outcomes);
        let mut filters = self.views.iter().filter_map(|view| view.filter.as_ref());
        let mut rules = self.rules.iter();
        outcomes.any(Outcome::relates_rows)
            || filters.any(Expr::relates_rows)
            || rules.any(|rule| matches!(&rule.body, RuleBody::Step(body) if body.condition.relates_rows()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::source;

    #[test]
    fn what_a_command_was_issued_on_is_read_wherever_it_stands() {
        for (condition, reads) in [
            ("basis is gone", true),
            ("after in {Open} implies !(basis in {Shut})", true),
            ("before.width < 3 || basis.width == after.width", true),
            ("some d in Door: d.width == basis.width", true),
            ("Door[basis.number] is some", true),
            ("Door[count(d in Door: basis is gone)] is some", true),
            ("before in {Shut} && after.width == 3", false),
            ("Door[before.number] is some", false),
        ] {
            let text = format!(
                "context doors {{
                    entity Door {{ key number: Int; width: Int; states initial Shut, Open; move open: Shut -> Open; }}
                    always one: step of Door: {condition};
                }}"
            );
            let declared = crate::declare(source::tokens(&text).expect("tokens"));
            let RuleBody::Step(body) = &declared.system.expect("it can be read").rules[0].body else {
                panic!("a rule over steps")
            };
            assert_eq!(body.reads_basis(), reads, "{condition}");
        }
    }

    /// If nothing relates rows, the checker explores each of them alone.
    #[test]
    fn rows_are_related_by_what_asks_for_others() {
        let relates = |from: &str, to: &str| {
            let text = "context doors {
                entity Door { key number: Int; next: Int?; states initial Shut, Open; move open: Shut -> Open; }
                error Stuck { number: Int, next: Int? }
                command Push(number: Int) on Door[number] {
                    hung  when absent              => create;
                    stuck when self.number == 7    => reject Stuck;
                    open  when in Shut             => move open, set { next = 3 };
                    stays otherwise                => keep;
                }
                view Doors of Door { rows when in Shut; order none; fresh read_your_writes; show all; }
                always one: step of Door: after in Open;
                always two: all d in Door: some e in Door: d.number == e.number;
            }";
            assert!(text.contains(from), "{from}");
            let declared = crate::declare(source::tokens(&text.replace(from, to)).expect("tokens"));
            declared.system.expect("it can be read").relates_rows()
        };
        assert!(!relates("", ""));
        for guard in [
            "some d in Door: d in Open",
            "count(d in Door) > 1",
            "sum(d.number for d in Door) > 1",
            "unique(d.next for d in Door: d.next is some)",
            "Door[self.next] in Open",
            "Door[self.next] is some",
        ] {
            assert!(relates("self.number == 7", &format!("self.next is some && ({guard})")), "{guard}");
        }
        assert!(relates("rows when in Shut", "rows when in Shut && (some d in Door: d in Open)"));
        assert!(relates("step of Door: after in Open", "step of Door: all d in Door: d in Open"));
        assert!(relates("set { next = 3 }", "set { next = 3 }, also each d in Door: d in Open { delete }"));
    }

    /// After an outcome has established that another row exists, later outcomes can read it without a test.
    #[test]
    fn an_outcome_relates_rows_by_what_it_compares_writes_and_reports() {
        let text = "context doors {
            entity Door { key number: Int; next: Int; states initial Shut, Open; move open: Shut -> Open; }
            error Stuck { next: Int }
            command Push(number: Int, force: Int) on Door[number] {
                hung  when absent                      => create, set { next = 3 };
                last  when Door[self.next] is none     => keep;
                like  when Door[self.next].next == 7   => keep;
                stuck when input.force == 7            => reject Stuck { next = Door[self.next].next };
                open  when in Shut && input.force == 8 => move open, set { next = Door[self.next].next };
                stays otherwise                        => keep;
            }
        }";
        let system = crate::declare(source::tokens(text).expect("tokens")).system.expect("it can be read");
        let relates: Vec<bool> = system.commands[0].outcomes.iter().map(Outcome::relates_rows).collect();
        assert_eq!(relates, [false, true, true, true, true, false]);
    }
}
