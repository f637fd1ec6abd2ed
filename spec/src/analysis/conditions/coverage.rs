//! Finds a value that no pattern of a `match` covers, by the algorithm of Maranget, "Warnings for pattern matching" (2007).
//!
//! Each pattern is a row, with a column for each part of the value. The first column is split by its constructors. Each keeps
//! the rows that match it, with its fields as new columns.

use super::LocalScope;
use super::numbers::is_computed;
use crate::analysis::Range;
use crate::ast::{CompoundForm, Constructor, LiteralDecl, Operand, Pattern, ValueDecl};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{Comparison, Field, SpanId, Type, TypeKind};
use crate::sort::sort;

/// The values of a column.
#[derive(Clone)]
enum ValueSpace {
    Numbers(Range),
    Constructors(Vec<Made>),
    /// Only `_` covers them.
    Others,
}

/// A constructor by its name, with its fields.
#[derive(Clone)]
struct Made {
    name: String,
    fields: Vec<(String, ValueSpace)>,
}

impl Made {
    fn word(name: &str) -> Self {
        Self { name: name.to_owned(), fields: Vec::new() }
    }

    fn some(content: ValueSpace) -> Self {
        Self { name: "Some".to_owned(), fields: vec![("0".to_owned(), content)] }
    }

    fn text(&self, parts: &[String]) -> String {
        match self.fields.first() {
            None => self.name.clone(),
            Some((first, _)) if first == "0" => format!("{}({})", self.name, parts.join(", ")),
            Some(_) => {
                let fields = self.fields.iter().zip(parts).map(|((name, _), part)| format!("{name}: {part}"));
                format!("{} {{ {} }}", self.name, fields.collect::<Vec<_>>().join(", "))
            }
        }
    }
}

type Row<'p> = Vec<&'p Pattern>;

/// The result of a search.
enum Coverage {
    Complete,
    /// A value for each column that no row matches.
    Lacks(Vec<String>),
}

impl LocalScope<'_> {
    /// Reports a value of the subject that none of the patterns matches.
    pub(super) fn check_coverage(&self, at: SpanId, subject: &Operand, patterns: &[Pattern]) -> Option<()> {
        let rows: Vec<_> = patterns.iter().map(|pattern| vec![pattern]).collect();
        let Coverage::Lacks(value) = self.coverage(at, &rows, &[&self.values_of(subject, &rows.concat())?])? else {
            return Some(());
        };
        let problem = Diagnostic::new(Code::OutcomesNotTotal, at, format!("no pattern matches `{}`", value[0]));
        self.report(problem.help("add an arm for it, or one for `_`; an arm with `if` does not count"));
        None
    }

    /// Returns the values of a subject, which has these patterns.
    fn values_of(&self, subject: &Operand, patterns: &[&Pattern]) -> Option<ValueSpace> {
        let patterns: Vec<_> =
            patterns.iter().flat_map(|pattern| with_each_alternative(pattern, &[])).flatten().collect();
        let is_option =
            patterns.iter().any(|it| matches!(it, Pattern::Built(_, Constructor::Some | Constructor::None, _)));
        let stored = self.stored_type(subject);
        Some(match (subject, subject.form(), stored) {
            // What `Some(x)` has bound is still the optional path, and no longer an `Option`.
            (_, _, Some((ty, true))) if !is_option => self.values_of_type(&ty, false),
            (_, _, Some((ty, is_optional))) if is_optional || !self.is_number(&ty) => {
                self.values_of_type(&ty, is_optional)
            }
            _ if self.is_truth(subject) => self.values_of_type(&Type::Bool, false),
            (_, Some(CompoundForm::Item { .. }), Some((ty, _))) => self.values_of_type(&ty, false),
            (_, Some(CompoundForm::Value(ValueDecl::None(_))), _) => ValueSpace::Constructors(vec![Made::word("None")]),
            (_, Some(CompoundForm::Built(constructor, fields)), _) => {
                let inner = patterns
                    .iter()
                    .filter_map(|it| if let Pattern::Built(_, _, fields) = it { Some(fields) } else { None })
                    .flatten();
                let of_field = |name: &str| {
                    inner.clone().filter(|(field, _)| field.text == name).map(|(_, it)| it).collect::<Vec<_>>()
                };
                let fields = fields
                    .iter()
                    .map(|(name, field)| Some((name.text.clone(), self.values_of(field, &of_field(&name.text))?)));
                ValueSpace::Constructors(vec![Made {
                    name: constructor.to_string(),
                    fields: fields.collect::<Option<_>>()?,
                }])
            }
            (Operand::Path(path), _, None) if self.is_value(path) => self.path(path).map(|_| ValueSpace::Others)?,
            (Operand::Path(word), _, None) => ValueSpace::Constructors(vec![Made::word(word.first().as_str())]),
            (Operand::Literal(_, LiteralDecl::Int(_)), ..) | (_, _, Some(_)) => {
                ValueSpace::Numbers(self.range_here(&self.number(subject)?))
            }
            _ if is_computed(subject) => match self.scope.quietly(|| self.number(subject)) {
                Some(number) => ValueSpace::Numbers(self.range_here(&number).within(self.range_of_unit(&number))),
                None => ValueSpace::Others,
            },
            _ => ValueSpace::Others,
        })
    }

    fn values_of_type(&self, ty: &Type, is_optional: bool) -> ValueSpace {
        let field = |field: &Field| self.values_of_type(&field.ty, field.optional);
        ValueSpace::Constructors(match (self.system.underlying_kind(ty), self.variant_data(ty)) {
            _ if is_optional => vec![Made::word("None"), Made::some(self.values_of_type(ty, false))],
            _ if *ty == Type::Bool => vec![Made::word("false"), Made::word("true")],
            _ if self.is_number(ty) => return ValueSpace::Numbers(Range::of_type(self.system, ty)),
            (Some(TypeKind::Enum(variants)), _) => variants.iter().map(|(name, _)| Made::word(name.as_str())).collect(),
            (Some(TypeKind::Record(fields)), Some(data)) => {
                let ValueSpace::Constructors(tags) = field(&fields[0]) else { return ValueSpace::Others };
                let with_fields = tags.into_iter().zip(data).map(|(tag, own)| {
                    let values = fields[own.indices()].iter().map(field);
                    Made { fields: own.names.iter().map(|name| name.text.clone()).zip(values).collect(), ..tag }
                });
                with_fields.collect()
            }
            _ => return ValueSpace::Others,
        })
    }

    fn coverage(&self, at: SpanId, rows: &[Row<'_>], columns: &[&ValueSpace]) -> Option<Coverage> {
        self.spend_work(at, rows.len() + 1)?;
        let Some((first, others)) = columns.split_first() else {
            return Some(if rows.is_empty() { Coverage::Lacks(Vec::new()) } else { Coverage::Complete });
        };
        let rows: Vec<Row<'_>> = rows.iter().flat_map(|row| with_each_alternative(row[0], &row[1..])).collect();
        let is_any = |pattern: &Pattern| matches!(pattern, Pattern::Any);

        let cases: Vec<(Made, Vec<Row<'_>>)> = match first {
            ValueSpace::Numbers(range) if !rows.iter().all(|row| is_any(row[0])) => {
                let ends = rows.iter().filter_map(|row| self.numbers_of(row[0])).flat_map(|it| [it.low, it.high + 1]);
                let mut starts: Vec<_> =
                    ends.chain([range.low]).filter(|start| range.covers(Range::only(*start))).collect();
                sort(&mut starts);
                starts.dedup();
                let case = |start: i128| {
                    let matches = |row: &&Row<'_>| {
                        is_any(row[0]) || self.numbers_of(row[0]).is_some_and(|it| it.covers(Range::only(start)))
                    };
                    (Made::word(&start.to_string()), rows.iter().filter(matches).map(|row| row[1..].to_vec()).collect())
                };
                starts.into_iter().map(case).collect()
            }
            ValueSpace::Constructors(all) if !rows.iter().all(|row| is_any(row[0])) || rows.is_empty() => all
                .iter()
                .map(|made| (made.clone(), rows.iter().filter_map(|row| specialized(row, made)).collect()))
                .collect(),
            _ => {
                vec![(Made::word("_"), rows.iter().filter(|row| is_any(row[0])).map(|row| row[1..].to_vec()).collect())]
            }
        };

        for (made, rows) in cases {
            let columns: Vec<_> = made.fields.iter().map(|(_, values)| values).chain(others.iter().copied()).collect();
            if let Coverage::Lacks(parts) = self.coverage(at, &rows, &columns)? {
                let (own, rest) = parts.split_at(made.fields.len());
                return Some(Coverage::Lacks([&[made.text(own)], rest].concat()));
            }
        }
        Some(Coverage::Complete)
    }

    /// Returns the integers that a pattern of constants matches.
    fn numbers_of(&self, pattern: &Pattern) -> Option<Range> {
        let constant = |end: &Operand| self.scope.quietly(|| self.number(end))?.range.constant();
        match pattern {
            Pattern::Constant(only) => constant(only).map(Range::only),
            Pattern::Range(_, low, high) => {
                let last =
                    |(below, end): &(Comparison, Operand)| Some(constant(end)? - i128::from(*below == Comparison::Lt));
                Some(Range {
                    low: low.as_ref().map_or(Some(i128::MIN), constant)?,
                    high: high.as_ref().map_or(Some(i128::MAX - 1), last)?,
                })
            }
            Pattern::Any | Pattern::Binding(..) | Pattern::Built(..) | Pattern::Or(_) => None,
        }
    }
}

/// Lists a row for each alternative of its first pattern, without bindings.
fn with_each_alternative<'p>(first: &'p Pattern, rest: &[&'p Pattern]) -> Vec<Row<'p>> {
    match first {
        Pattern::Binding(_, inner) => with_each_alternative(inner, rest),
        Pattern::Or(all) => all.iter().flat_map(|one| with_each_alternative(one, rest)).collect(),
        _ => vec![[&[first], rest].concat()],
    }
}

/// Returns a row with the fields of a constructor in place of its first pattern, if that matches.
fn specialized<'p>(row: &Row<'p>, made: &Made) -> Option<Row<'p>> {
    let fields: &[_] = match row[0] {
        Pattern::Any => &[],
        Pattern::Constant(constant) if constant.to_string() == made.name => &[],
        Pattern::Built(_, constructor, fields) if Constructor::to_string(constructor) == made.name => fields,
        _ => return None,
    };
    let pattern = |(name, _): &(String, ValueSpace)| {
        fields.iter().find(|(field, _)| field.text == *name).map_or(&Pattern::Any, |it| &it.1)
    };
    Some(made.fields.iter().map(pattern).chain(row[1..].iter().copied()).collect())
}
