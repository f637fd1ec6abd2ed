//! The one generator of random declarations.
//!
//! A test takes every [`Construct`], and names those that it must leave out:
//!
//! ```text
//! let generator = Generator::all().with(Construct::Timers).without(Construct::Reads, "zones do not examine it");
//! for drawn in generator.declarations().take(60) { ... drawn.text ... }
//! ```
//!
//! A seed chooses some constructs. The *part* of each adds its fields and commands to a draft, and its conditions,
//! values and effects to a grammar. All guards, effects and rules are then drawn from that one grammar. So a timer
//! sends messages, and a message sets a deadline, although neither part knows the other.
//!
//! Every declaration has the entity `Lamp` with the field `level`, the commands `Go` and usually `Make`, and the bound
//! `drawn`. Each key is called `id`.

pub mod cells;
mod construct;
mod draft;
mod edits;
mod for_compiler;
mod grammar;
mod machine;
mod machine_forms;
mod occurrence;
pub mod outline;
mod parts;
mod versions;

pub use construct::Construct;
pub use outline::Outline;
pub use parts::TimeUnit;
pub use versions::Version;

use draft::Draft;
use fastrand::Rng;
use selvedge_spec::Analysis;
use selvedge_spec::code::Code;
use selvedge_spec::diagnostics::Diagnostic;
use selvedge_spec::ir::System;
use std::collections::BTreeSet;
use std::fmt;

/// A generator that fails for so many seeds in a row cannot write what its test asks for.
const MAX_FAILURES: usize = 1_000;

/// The declarations that a test asks for.
#[derive(Clone, Debug, Default)]
pub struct Generator {
    required: BTreeSet<Construct>,
    /// Constructs that must not occur together, with the reason. Most sets have one.
    left_out: Vec<(BTreeSet<Construct>, &'static str)>,
    time_unit: TimeUnit,
}

impl Generator {
    /// Declarations with any constructs.
    #[must_use]
    pub fn all() -> Self {
        Self::default()
    }

    /// Every declaration has this construct.
    #[must_use]
    pub fn with(mut self, construct: Construct) -> Self {
        self.required.insert(construct);
        self
    }

    /// No declaration has this construct, nor one that [needs](Construct::needs) it.
    #[must_use]
    pub fn without(mut self, construct: Construct, reason: &'static str) -> Self {
        self.left_out.push(([construct].into(), reason));
        self
    }

    /// No declaration has both of these constructs.
    #[must_use]
    pub fn without_both(mut self, one: Construct, other: Construct, reason: &'static str) -> Self {
        self.left_out.push(([one, other].into(), reason));
        self
    }

    /// Sets the unit of all durations, which is a millisecond otherwise. No duration has more than 3 units.
    #[must_use]
    pub fn in_units_of(mut self, unit: TimeUnit) -> Self {
        self.time_unit = unit;
        self
    }

    /// The valid declarations, in the order of their seeds, from the [first](crate::first_seed) on. The iterator does not end.
    pub fn declarations(&self) -> impl Iterator<Item = Drawn> + use<> {
        self.declarations_from(crate::first_seed())
    }

    /// The same from a later seed on.
    ///
    /// # Panics
    /// If the generator finds no declaration of the kind that is asked for.
    pub fn declarations_from(&self, first_seed: u64) -> impl Iterator<Item = Drawn> + use<> {
        let generator = self.clone();
        let mut seeds = first_seed..;

        std::iter::repeat_with(move || {
            let drawn = seeds.by_ref().take(MAX_FAILURES).find_map(|seed| generator.draw(seed));
            drawn.unwrap_or_else(|| panic!("no valid declaration for {generator:?}"))
        })
    }

    /// Valid declarations that have each of these sets of constructs in turn.
    pub fn declarations_with_each(&self, sets: &[&[Construct]]) -> impl Iterator<Item = Drawn> + use<> {
        let with = |set: &&[Construct]| set.iter().copied().fold(self.clone(), Self::with).declarations();
        let mut sources: Vec<_> = sets.iter().map(with).collect();

        (0..sources.len()).cycle().map_while(move |index| sources[index].next())
    }

    /// The declaration of a seed. `None` if it is invalid, or not of the kind that is asked for.
    #[must_use]
    pub fn draw(&self, seed: u64) -> Option<Drawn> {
        let drawn = Drawn::of(seed, self.outline(seed)).ok()?;

        let has_required = self.required.is_subset(&drawn.constructs);
        (has_required && self.allows(&drawn.constructs)).then_some(drawn)
    }

    fn allows(&self, constructs: &BTreeSet<Construct>) -> bool {
        !self.left_out.iter().any(|(together, _)| together.is_subset(constructs))
    }

    /// What a seed gives, before it is checked.
    #[must_use]
    pub fn outline(&self, seed: u64) -> Outline {
        let mut random = Rng::with_seed(seed);
        let mut chosen = self.choose(&mut random);
        let mut apart = Rng::with_seed(seed.rotate_left(16) ^ 1);
        for form in Construct::RUST_FORMS {
            let is_possible = form.needs().iter().all(|need| chosen.contains(need));
            if self.takes(form, if form.needs().is_empty() { 6 } else { 3 }, &mut apart) && is_possible {
                chosen.insert(form);
            }
        }

        let mut draft = Draft::new(random, chosen, self.time_unit);
        parts::write(&mut draft);
        for part in Construct::LAST_PARTS {
            if self.takes(part, 4, &mut draft.random) {
                parts::write_last(&mut draft, part);
            }
        }
        let mut outline = draft.finish();

        let mut random = Rng::with_seed(!seed);
        for edit in Construct::EDITS {
            if self.takes(edit, edits::rarity(&outline, edit), &mut random) {
                edits::apply(&mut outline, edit, &mut random);
            }
        }
        outline
    }

    /// Decides on a last part or an edit.
    fn takes(&self, construct: Construct, one_in: u8, random: &mut Rng) -> bool {
        self.required.contains(&construct) || (self.allows(&construct.with_needs()) && random.u8(..one_in) == 0)
    }

    /// Chooses the constructs of one declaration. All at once would have too many worlds, so it takes any two and a
    /// few more, or the required ones and fewer more.
    fn choose(&self, random: &mut Rng) -> BTreeSet<Construct> {
        let comes_later = |it: &Construct| {
            Construct::EDITS.contains(it) || Construct::LAST_PARTS.contains(it) || Construct::RUST_FORMS.contains(it)
        };
        let is_allowed = |it: &Construct| !comes_later(it) && self.allows(&it.with_needs());
        let allowed: Vec<Construct> = Construct::ALL.iter().copied().filter(is_allowed).collect();

        let is_free = self.required.is_empty();
        let first = random.choose_multiple(allowed.iter().copied(), if is_free { 2 } else { 1 });
        let mut chosen: BTreeSet<_> = self.required.iter().chain(&first).flat_map(|it| it.with_needs()).collect();

        for construct in allowed {
            let needs = construct.needs();
            let one_in = match (needs.is_empty(), is_free) {
                (true, true) => 10,
                (true, false) => 20,
                (false, _) => 4,
            };
            if needs.iter().all(|need| chosen.contains(need)) && random.u8(..one_in) == 0 {
                chosen.insert(construct);
            }
        }
        chosen
    }
}

fn analyse(text: &str) -> Analysis {
    selvedge_spec::declare(selvedge_spec::source::tokens(text).unwrap_or_else(|_| panic!("no tokens:\n{text}")))
}

/// Allows the lints about skipped steps at each rule that has them; `None` if there is none. A rule begins its line.
fn allowing_skipped_steps(text: &str, analysis: &Analysis) -> Option<String> {
    let positions = analysis.spans.positions();
    let lints =
        analysis.diagnostics.iter().filter(|it| matches!(it.code, Code::SkippedDeletion | Code::SkippedCreation));
    let lints: Vec<_> = lints.map(|it| (positions[it.at.0 as usize].0, it.code)).collect();

    let allows = |number| {
        let codes = lints.iter().filter(|(line, _)| *line == number);
        codes.map(|(_, code)| format!("#[allow({code}, reason = \"drawn\")]")).collect::<Vec<_>>().concat()
    };
    let lines = (1..).zip(text.split_inclusive('\n')).map(|(number, line)| allows(number) + line);
    if lints.is_empty() { None } else { Some(lines.collect()) }
}

/// A valid declaration. It is displayed as its seed and its text, for the message of a failing test.
#[derive(Clone, Debug)]
pub struct Drawn {
    /// The seed, which gives the same declaration with the same [`Generator`].
    pub seed: u64,
    /// The items, for tests that edit them.
    pub outline: Outline,
    /// The text of the outline.
    pub text: String,
    /// The checked declaration as written: its messages are not yet rows.
    pub system: System,
    /// The constructs that occur in the checked declaration.
    pub constructs: BTreeSet<Construct>,
}

impl Drawn {
    /// Checks an outline.
    ///
    /// # Errors
    /// If the declaration is invalid.
    ///
    /// # Panics
    /// If its text has no tokens of Rust.
    pub fn of(seed: u64, mut outline: Outline) -> Result<Self, Vec<Diagnostic>> {
        outline.allowed.clear();
        let mut text = outline.to_string();
        let mut analysis = analyse(&text);

        let is_about_callers = |code: &Code| matches!(code, Code::HiddenFieldInReply | Code::CommandWithoutActor);
        outline.allowed = analysis.diagnostics.iter().map(|it| it.code).filter(is_about_callers).collect();
        if !outline.allowed.is_empty() {
            text = outline.to_string();
            analysis = analyse(&text);
        }
        if let Some(allowing) = allowing_skipped_steps(&text, &analysis) {
            text = allowing;
            analysis = analyse(&text);
        }
        let (system, _) = analysis.into_valid().map_err(|analysis| analysis.diagnostics)?;

        let constructs = occurrence::constructs_in(&system);
        Ok(Self { seed, outline, text, system, constructs })
    }

    /// Returns true if the declaration has a construct.
    #[must_use]
    pub fn has(&self, construct: Construct) -> bool {
        self.constructs.contains(&construct)
    }

    /// The part of the declaration that a machine can say. `None` if it has tenants or several entities, or if that part is invalid.
    #[must_use]
    pub fn as_machine(&self) -> Option<Self> {
        if self.outline.entities.len() > 1 || self.has(Construct::Tenants) {
            return None;
        }
        self.edited(|outline| machine::reduce(outline, &self.system))
    }

    /// The declaration, sometimes with constants beyond 32 bits or with an optional record of optional fields.
    #[must_use]
    pub fn for_compiler(self) -> Self {
        self.edited(|outline| for_compiler::edit(outline, &mut Rng::with_seed(self.seed.rotate_left(32))))
            .unwrap_or(self)
    }

    /// A machine with fields of states, events, errors and Rust's spellings. `None` if these do not fit its other parts.
    #[must_use]
    pub fn with_machine_forms(&self) -> Option<Self> {
        self.edited(|outline| machine_forms::add(outline, &mut Rng::with_seed(self.seed)))
    }

    /// The declaration after an edit. `None` if that makes it invalid.
    #[must_use]
    pub fn edited(&self, edit: impl FnOnce(&mut Outline)) -> Option<Self> {
        let mut outline = self.outline.clone();
        edit(&mut outline);
        Self::of(self.seed, outline).ok()
    }
}

impl fmt::Display for Drawn {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "seed {}:\n{}", self.seed, self.text)
    }
}
