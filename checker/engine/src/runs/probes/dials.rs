//! The dials of a probe.
//!
//! A dial is the clock, an integer, an instant, a Boolean, the variant of an enum, or the length of a list or a text.
//! One more dial shifts all integers at once, which keeps `a == b` true on the way to the boundary of `a > 500`.

use super::probe::{Probe, ProbeSite, SiteHolder};
use crate::random_values::list_of;
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{
    CLOCK_END, Command, EntityId, Expr, IntRange, Lengths, RustType, System, Type, constants_in, outcome_conditions,
};
use selvedge_spec::places::{ValueSort, number, sort_of};
use selvedge_spec::values::nth;

/// The greatest length to which a list or a text is extended.
const MAX_LENGTH: i128 = 1_100;

/// The name of a dial in all probes of a command.
#[derive(PartialEq, Eq, Hash)]
pub(super) enum DialId {
    Clock,
    /// The entity of its row if it has one, and the path of its site.
    Site(Option<EntityId>, Vec<usize>),
    Shift,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(super) enum DialEnd {
    Low,
    High,
}

enum DialKind<'a> {
    Clock,
    /// The value itself, as its [`number`].
    Number(ProbeSite<'a>, ValueSort),
    /// An instant, in milliseconds.
    Instant(ProbeSite<'a>),
    Length(ProbeSite<'a>),
    /// The number that is added to each of these integers.
    Shift(Vec<ProbeSite<'a>>),
}

pub(super) struct Dial<'a> {
    kind: DialKind<'a>,
    /// Its number in the probe from which it was taken.
    pub(super) position: i128,
    low: i128,
    high: i128,
}

impl<'a> Dial<'a> {
    pub(super) fn all(system: &'a System, probe: &Probe) -> Vec<Self> {
        let command = system.command(probe.command);
        let longest = longest_length(command);
        let mut sites = probe.sites(system);
        let mut dials: Vec<_> = sites.iter().filter_map(|site| Self::at(system, site.clone(), longest)).collect();

        // Keys stay, so that the same rows are read.
        sites.retain(|site| {
            let is_own_key = matches!(site.holder, SiteHolder::Input) && site.path[0] == command.key_input;
            matches!(site.value, Some(Value::Int(_))) && !is_own_key && !matches!(site.ty, Type::Ref(_))
        });
        if sites.len() > 1 {
            dials.push(Self { kind: DialKind::Shift(sites), position: 0, low: i64::MIN.into(), high: i64::MAX.into() });
        }
        if system.uses_time() {
            let low = system.clock_start.into();
            dials.push(Self { kind: DialKind::Clock, position: probe.now.into(), low, high: CLOCK_END.into() });
        }
        dials
    }

    fn at(system: &System, site: ProbeSite<'a>, longest: i128) -> Option<Self> {
        let (sort, (low, high)) = sort_of(system, site.ty);
        let length = |position: usize, low: i128, high: i128| {
            let position = position as i128;
            Self { kind: DialKind::Length(site.clone()), position, low, high: high.min(longest).max(position) }
        };

        Some(match site.value.as_ref()? {
            Value::List(elements) => length(elements.len(), 0, longest),
            // A text of another length need not be legal for a Rust type.
            Value::Text(text) if longest > 0 && RustType::of(system, site.ty).is_none() => {
                let IntRange { low, high } = system.text_length(site.ty).unwrap_or(IntRange::ANY_LENGTH);
                length(text.chars().count(), low, high)
            }
            instant @ Value::Timestamp(_) => {
                let [low, high] = [low, high].map(|nanoseconds| nanoseconds / 1_000_000);
                Self { position: instant.millis()?.into(), kind: DialKind::Instant(site), low, high }
            }
            value => Self { position: number(value)?, kind: DialKind::Number(site, sort), low, high },
        })
    }

    pub(super) fn id(&self) -> DialId {
        match &self.kind {
            DialKind::Clock => DialId::Clock,
            DialKind::Shift(_) => DialId::Shift,
            DialKind::Number(site, _) | DialKind::Instant(site) | DialKind::Length(site) => {
                let entity = if let SiteHolder::Row(entity, _) = site.holder { Some(entity) } else { None };
                DialId::Site(entity, site.path.clone())
            }
        }
    }

    pub(super) fn end(&self, end: DialEnd) -> i128 {
        if end == DialEnd::Low { self.low } else { self.high }
    }

    /// Returns false for the greatest length, which is only where the search ends. A step with it is costly.
    pub(super) fn is_end_of_type(&self, end: DialEnd) -> bool {
        end == DialEnd::Low || !matches!(self.kind, DialKind::Length(_))
    }

    /// Returns true if the numbers only name values, so that each has to be tried.
    pub(super) fn is_enum(&self) -> bool {
        matches!(self.kind, DialKind::Number(_, ValueSort::Enum))
    }

    /// Returns a copy of a probe in which the dial has a number of its range.
    pub(super) fn turned(&self, system: &System, probe: &Probe, position: i128) -> Probe {
        match &self.kind {
            DialKind::Clock => Probe { now: position.try_into().expect("an instant has 64 bits"), ..probe.clone() },
            DialKind::Number(site, sort) => probe.with(system, site, Some(sort.value(position))),
            DialKind::Instant(site) => probe.with(system, site, Some(Value::instant(position))),
            DialKind::Length(site) => probe.with(system, site, resized(system, site, position)),
            DialKind::Shift(sites) => sites.iter().fold(probe.clone(), |probe, site| {
                let (sort, (low, high)) = sort_of(system, site.ty);
                let shifted =
                    site.value.as_ref().and_then(number).map(|it| sort.value((it + position).clamp(low, high)));
                probe.with(system, site, shifted)
            }),
        }
    }
}

/// Returns the length up to which lists and texts are tried: just beyond the constants with which a command can compare
/// a length, and 0 if it reads no elements.
fn longest_length(command: &Command) -> i128 {
    let conditions: Vec<_> = command.outcomes.iter().flat_map(outcome_conditions).collect();
    if !conditions.iter().any(|condition| condition.contains(|part| matches!(part, Expr::Elements(_)))) {
        return 0;
    }

    let constants = constants_in(&conditions, &[]);
    let lengths = constants.iter().filter_map(|constant| number(&constant.into())).filter(|it| *it < MAX_LENGTH);
    lengths.fold(1, i128::max) + 1
}

/// Cuts or extends the list or the text at a site. A list repeats its last element, and a set gets new ones.
fn resized(system: &System, site: &ProbeSite<'_>, length: i128) -> Option<Value> {
    Some(match (site.value.as_ref()?, system.underlying_type(site.ty)) {
        (Value::Text(text), _) => Value::text(&IntRange { low: length, high: length }.fitted(text)),
        (Value::List(elements), list @ (Type::List(item) | Type::Set(item))) => {
            let last = if matches!(list, Type::List(_)) { elements.last() } else { None };
            let element = |index| elements.get(index).or(last).cloned().unwrap_or_else(|| nth(system, item, index));
            list_of(list, (0..usize::try_from(length).ok()?).map(element).collect())
        }
        (other, _) => other.clone(),
    })
}
