//! Values of a domain.

use super::{BoundResolver, MAX_GENERATED, Values};
use crate::ast::{BoundEntry, ConstantDecl, DomainDecl, RangeDecl};
use crate::ir::{
    Command, Entity, Field, Limit, Literal, Name, Oversize, SpanId, Type, TypeKind, made_up, single_values,
};
use crate::name_map::NameSet;
use crate::print::Printer;

/// A larger domain is certainly a mistake: the number of worlds would explode.
const MAX_VALUES: i128 = 10_000;

/// An input with more lists is certainly a mistake, too.
const MAX_LISTS: usize = 10_000;

/// The most single values in the domains of all bounds together. Each input and field has a copy of its domain.
const MAX_LISTED: u128 = 10_000_000;

/// More commands in flight to one row do not reveal further behaviour.
const MAX_LATE: i128 = 4;

/// Each message multiplies the worlds, so no check with more would end.
const MAX_MESSAGES: i128 = 64;

impl BoundResolver<'_> {
    /// The keys in the entry of an entity.
    pub(super) fn identities(&self, entry: &BoundEntry, key: &Field, entity: &Name) -> Vec<Literal> {
        match &entry.domain {
            DomainDecl::Count(at, count) => self.counted_keys(*at, *count, &key.ty),
            DomainDecl::Set(at, elements) if elements.is_empty() => {
                self.report(*at, format!("the bound has no row of `{entity}`"), "give it at least one key");
                Vec::new()
            }
            _ => self.values(entry, key).into_iter().flatten().collect(),
        }
    }

    /// The number of commands in flight to one row: `Entity.late: 1`. Zero without an entry.
    pub(super) fn late(&self, entity: &Entity) -> usize {
        let Some(entry) = self.entry(&format!("{}.late", entity.name)) else { return 0 };
        let help = "write how many commands to one row can be in flight: `Entity.late: 1;`";
        match &entry.domain {
            DomainDecl::Count(_, count) if (0..=MAX_LATE).contains(count) => usize::try_from(*count).unwrap_or(0),
            DomainDecl::Count(at, count) => {
                let message = format!("{count} commands in flight: a bound allows 0 to {MAX_LATE}");
                self.report(*at, message, help);
                0
            }
            DomainDecl::Range(RangeDecl { at, .. })
            | DomainDecl::Duration(at, _)
            | DomainDecl::Set(at, _)
            | DomainDecl::Resolved(at, _)
            | DomainDecl::Lists(at, ..) => {
                self.report(*at, "expected a number of commands in flight".to_owned(), help);
                0
            }
        }
    }

    /// The most different messages for a command: `Confirm.messages: 3`. By default, two more than two for each key.
    pub(super) fn messages(&self, command: &Command, keys: &[Vec<Literal>]) -> usize {
        let entry = self.entry(&format!("{}.messages", command.name));
        let Some(entry) = entry.filter(|entry| self.assumption_about(&command.name, &entry.subject[1]).is_some())
        else {
            return if command.from.is_some() { 2 + 2 * keys[command.entity.0].len() } else { 0 };
        };
        let (message, help) = match entry.domain {
            _ if self.has_bad_trigger(command) => return 0,
            _ if command.from.is_none() => (format!("no event sends `{}`", command.name), "remove the entry"),
            DomainDecl::Count(_, count @ 1..=MAX_MESSAGES) => return usize::try_from(count).unwrap_or(1),
            _ => (format!("a bound allows 1 to {MAX_MESSAGES} messages for a command"), "write one number"),
        };
        self.report(entry.subject[0].at, message, help);
        0
    }

    /// Returns true if an error about the `from` of a command has been reported.
    pub(super) fn has_bad_trigger(&self, command: &Command) -> bool {
        self.bad_triggers.contains(command.name.as_str())
    }

    /// Returns `count` keys: `"a"`, `"b"`, ... or 1, 2, ...
    fn counted_keys(&self, at: SpanId, count: i128, ty: &Type) -> Vec<Literal> {
        if !(1..=26).contains(&count) {
            let message = format!("{count} keys: a bound has 1 to 26 keys of an entity");
            self.report(at, message, "write a number from 1 to 26, or list them: `{...}`");
            return Vec::new();
        }
        let keys: Option<Vec<Literal>> = match self.records(ty, &[]) {
            Some(records) => usize::try_from(count).ok().and_then(|count| Some(records.get(..count)?.to_vec())),
            None => (0..count).map(|index| self.nth_key(index, ty)).collect(),
        };
        keys.unwrap_or_else(|| {
            let message = format!("keys of type `{}` cannot be generated", self.type_name(ty));
            self.report(at, message, "list them: `{...}`");
            Vec::new()
        })
    }

    pub(super) fn nth_key(&self, index: i128, ty: &Type) -> Option<Literal> {
        match ty {
            Type::Int => Some(Literal::Int(index + 1)),
            Type::String => {
                let letter = u8::try_from(index).ok()?.checked_add(b'a')?;
                Some(Literal::Text(char::from(letter).to_string()))
            }
            Type::Named(id) => match &self.system.type_def(*id).kind {
                TypeKind::Newtype(_, Limit::Range(range) | Limit::Duration(range)) => {
                    let key = range.low.checked_add(index).filter(|key| range.contains(*key))?;
                    Some(Literal::Newtype(*id, Box::new(Literal::Int(key))))
                }
                TypeKind::Newtype(base, Limit::None | Limit::Length(_)) => {
                    Some(made_up(self.system, *id, self.nth_key(index, base)?))
                }
                TypeKind::Record(fields) => self.nth_record(index, *id, fields),
                _ => None,
            },
            _ => None,
        }
    }

    /// The values that an entry gives to a field, in order and without duplicates.
    pub(super) fn values(&self, entry: &BoundEntry, field: &Field) -> Values {
        let optional = if field.optional { "?" } else { "" };
        let key = format!("{} {}{optional}", super::subject(entry), self.type_name(&field.ty));
        let list = || {
            if let Some(values) = self.read.borrow().get(&key) {
                return values.clone();
            }
            let values = self.domain_values(&entry.domain, field);
            self.read.borrow_mut().insert(key, values.clone());
            values
        };
        self.listed(|| Some(list())).unwrap_or_default()
    }

    /// Lists a domain and counts its values. Beyond the limit, all domains are empty.
    pub(super) fn listed(&self, list: impl FnOnce() -> Option<Values>) -> Option<Values> {
        let listed = &self.totals.listed;
        if listed.get() <= MAX_LISTED {
            let values = list()?;
            listed.set(listed.get() + values.iter().flatten().map(single_values).sum::<u128>());
            if listed.get() <= MAX_LISTED {
                return Some(values);
            }
        }

        if self.local.scope.is_first_report("too many values in bounds".to_owned()) {
            let message =
                format!("with `{}`, the bounds list over {MAX_LISTED} values for their inputs", self.decl.name);
            self.report(self.decl.name.at, message, Oversize::HELP);
        }
        self.whole.set(false);
        Some(Vec::new())
    }

    /// The values of a domain for a field, in order and without duplicates.
    pub(super) fn domain_values(&self, domain: &DomainDecl, field: &Field) -> Values {
        let mut values = match domain {
            DomainDecl::Count(at, value) => {
                let message = format!("`{}` is given the number {value}, not a set", field.name);
                self.report(*at, message, "write `{1, 2}` or `1..=2`: only an entity takes a number of rows");
                Vec::new()
            }
            DomainDecl::Duration(at, _) | DomainDecl::Range(RangeDecl { at, is_duration: true, .. }) => {
                self.report(*at, format!("`{}` needs a set of values", field.name), "list them: `{10s, 1min}`");
                Vec::new()
            }
            DomainDecl::Range(range) => self.range(*range, field),
            DomainDecl::Set(at, elements) => self.set(*at, elements, field),
            DomainDecl::Lists(at, most, elements) => self.lists(*at, *most, elements, field),
            DomainDecl::Resolved(_, values) => values.clone(),
        };
        // Equal values of one type have equal text.
        let (printer, mut seen) = (Printer::new(self.system), NameSet::default());
        values.retain(|value| seen.insert(value.as_ref().map_or_else(String::new, |value| printer.literal(value))));
        values
    }

    /// All lists or sets with at most `most` elements of a domain, the shorter ones first.
    fn lists(&self, at: SpanId, most: i128, elements: &DomainDecl, field: &Field) -> Values {
        let ty = self.system.underlying_type(&field.ty);
        let (Type::List(element) | Type::Set(element)) = ty else {
            let message = format!("`{}` is a `{}`, not a list", field.name, self.type_name(&field.ty));
            self.report(at, message, "write its values: `{...}`");
            return Vec::new();
        };
        let element = Field { ty: (**element).clone(), optional: false, ..field.clone() };
        let elements: Vec<Literal> = self.domain_values(elements, &element).into_iter().flatten().collect();
        let (mut lists, mut longest) = (vec![Vec::new()], vec![Vec::new()]);
        let of_elements: u128 = elements.iter().map(single_values).sum();
        let mut values = 0;
        for _ in 0..most {
            // Each of the longest lists is about to be copied once for each element.
            let of_longest: u128 = longest.iter().flatten().map(single_values).sum();
            let added = of_longest * elements.len() as u128 + of_elements * longest.len() as u128;
            let excess = if lists.len() + longest.len() * elements.len() > MAX_LISTS {
                Some(format!("over {MAX_LISTS} lists have up to {most} of {} elements", elements.len()))
            } else if values + added > MAX_GENERATED {
                Some(format!("the lists of up to {most} elements contain over {MAX_GENERATED} values in all"))
            } else {
                None
            };
            if let Some(message) = excess {
                self.report(at, message, "allow fewer elements, or write the lists that matter: `{[...], [...]}`");
                return Vec::new();
            }
            values += added;

            let with =
                |list: &Vec<Literal>, element: &Literal| [list.as_slice(), std::slice::from_ref(element)].concat();
            longest = longest.iter().flat_map(|list| elements.iter().map(move |element| with(list, element))).collect();
            longest.retain(|list| matches!(ty, Type::List(_)) || list.is_sorted_by(|a, b| a.compare(b).is_lt()));
            if longest.is_empty() {
                break;
            }
            lists.extend(longest.iter().cloned());
        }
        lists.into_iter().map(|list| Some(self.wrapped(Literal::List(list), &field.ty))).collect()
    }

    /// Wraps a constant in the newtypes around its type.
    pub(super) fn wrapped(&self, constant: Literal, ty: &Type) -> Literal {
        match ty {
            Type::Named(id) => match &self.system.type_def(*id).kind {
                TypeKind::Newtype(base, _) => Literal::Newtype(*id, Box::new(self.wrapped(constant, base))),
                _ => constant,
            },
            _ => constant,
        }
    }

    fn range(&self, range: RangeDecl, field: &Field) -> Values {
        let RangeDecl { at, low, high, .. } = range;
        let ty = self.type_name(&field.ty);
        let (message, help) = if low > high {
            (format!("the range {low}..={high} is empty"), "the smaller number comes first")
        } else if high.saturating_sub(low) >= MAX_VALUES {
            (format!("{low}..={high} has over {MAX_VALUES} values"), "a few values of each kind are enough")
        } else {
            match self.numbers(&field.ty, low, high) {
                Some(values) if values.len() as u128 == high.abs_diff(low) + 1 => {
                    return values.into_iter().map(Some).collect();
                }
                Some(_) => (format!("not all of {low}..={high} are values of `{ty}`"), "stay within the type's range"),
                None => {
                    let message = format!("a range of numbers for `{}`, which is a `{ty}`", field.name);
                    (message, "write a set: `{...}`")
                }
            }
        };
        self.report(at, message, help);
        Vec::new()
    }

    /// Converts integers to values of a type, without those outside its range. Returns `None` if the type has no
    /// integers.
    fn numbers(&self, ty: &Type, low: i128, high: i128) -> Option<Vec<Literal>> {
        match ty {
            _ if self.system.is_duration(ty) => None,
            Type::Int => Some((low..=high).map(Literal::Int).collect()),
            Type::Ref(entity) => self.numbers(self.system.identity(*entity), low, high),
            Type::Named(id) => match &self.system.type_def(*id).kind {
                TypeKind::Newtype(base, limit) => {
                    let (least, most) =
                        limit.range().map_or((low, high), |range| (low.max(range.low), high.min(range.high)));
                    let numbers = self.numbers(base, least, most)?;
                    Some(numbers.into_iter().map(|number| Literal::Newtype(*id, Box::new(number))).collect())
                }
                _ => None,
            },
            _ => None,
        }
    }

    fn set(&self, at: SpanId, elements: &[(SpanId, Option<ConstantDecl>)], field: &Field) -> Values {
        if elements.is_empty() && self.whole.get() {
            self.report(at, format!("the domain of `{}` is empty", field.name), "give it at least one value");
        }
        let element = |(at, element): &(SpanId, Option<ConstantDecl>)| match element {
            Some(constant) => self.constant(constant, &field.ty).map(Some),
            None if field.optional => Some(None),
            None => {
                self.report(*at, format!("`{}` is never absent", field.name), "leave `none` out");
                None
            }
        };
        elements.iter().filter_map(element).collect()
    }
}
