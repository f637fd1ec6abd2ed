//! Describes the method of a search, and what symmetry reduction has done in it.

use super::SubjectKind;
use crate::explored::{Method, ZoneSummary};
use crate::ledger::BoundSearch;
use crate::support::numbers::grouped;

const INDEPENDENT_ROWS: &str = "this assumes that a command reads and writes only the row that it addresses";

/// The method of a search and its assumptions, in a sentence.
pub(super) fn method_of(search: &BoundSearch) -> String {
    if search.subject == SubjectKind::Undecodable {
        return "none".to_owned();
    }
    method_text(&search.method) + &SymmetryUse::of(search).remark()
}

fn method_text(method: &Method) -> String {
    let product = |sizes: &[usize]| sizes.iter().map(ToString::to_string).collect::<Vec<_>>().join(" × ");

    match method {
        Method::WorldByWorld => "executed every command in every world".to_owned(),
        Method::Zones(zones) => zones_text(zones),
        Method::Joined(executed) => format!(
            "visited the worlds one by one, and reused the results of {executed} executed steps; this assumes that a command \
             depends only on the rows that its declaration names"
        ),
        Method::Classes { executed, classes } => format!(
            "visited one world of each of {} classes of worlds that differ only by swapped keys or values (symmetry \
             reduction), and reused the results of {executed} executed steps; this assumes that a command depends only on \
             the rows that its declaration names",
            grouped(*classes)
        ),
        Method::Exhaustion(sizes) if sizes.len() < 2 => "executed every command in every world".to_owned(),
        Method::Exhaustion(sizes) => {
            format!(
                "explored each identity alone, then all {} combinations of their worlds; {INDEPENDENT_ROWS}",
                product(sizes)
            )
        }
        Method::Symmetry { sizes, orbits } => format!(
            "explored each identity alone, then {} of the {} combinations of their worlds, one of those that differ only \
             by swapped identities; {INDEPENDENT_ROWS}",
            grouped(*orbits),
            product(sizes)
        ),
        Method::Groups { searches, .. } => {
            let each = searches
                .iter()
                .map(|(worlds, of_group)| format!("for {} worlds, {}", grouped(*worlds), method_text(of_group)));
            let each = each.collect::<Vec<_>>().join("; ");
            format!(
                "searched {} groups of entities separately, because no command or rule relates them: {each}",
                searches.len()
            )
        }
        Method::Decomposition(sizes) => {
            format!(
                "explored each identity alone and multiplied their numbers of worlds, {}; {INDEPENDENT_ROWS}",
                product(sizes)
            )
        }
    }
}

/// The part of [`method_text`] for a system with time.
fn zones_text(zones: &ZoneSummary) -> String {
    if let Some(inner) = &zones.method_without_clocks {
        format!(
            "let timers fire at any moment and comparisons of instants go either way, which only adds runs, and executed \
             each path at real instants; {}",
            method_text(inner)
        )
    } else if let Some(worlds) = zones.worlds_without_clocks {
        format!(
            "visited all {} worlds without clocks, and for what that left open explored every command at every instant up \
             to the year 4000: each world is a zone",
            grouped(worlds)
        )
    } else if zones.separate_rows > 1 {
        format!(
            "explored each identity alone, for every instant up to the year 4000: each world is a zone; {INDEPENDENT_ROWS}"
        )
    } else {
        "explored every command at every instant up to the year 4000: each world is a zone".to_owned()
    }
}

/// The use of symmetry reduction, as far as [`method_text`] does not name it.
enum SymmetryUse {
    NothingToAdd,
    /// These obstacles have kept it from swapping some keys.
    Partial(String),
    /// Zones have used it, and their text lacks its assumption.
    InZones,
    /// It was asked for or tried, and had no effect for this reason.
    NoEffect(String),
}

impl SymmetryUse {
    fn of(search: &BoundSearch) -> Self {
        let obstacles = search.symmetry_obstacles.join("; ");
        // If zones have left the search to a method without clocks, this is that method.
        let method = search.method.of_counts();
        match method {
            Method::Classes { .. } if !obstacles.is_empty() => Self::Partial(obstacles),
            // The texts of these methods, or those of their groups, already name any use of the reduction.
            Method::Classes { .. } | Method::Symmetry { .. } | Method::Groups { .. } => Self::NothingToAdd,
            // Any other method has obstacles only if the search has tried the reduction.
            _ if !obstacles.is_empty() => Self::NoEffect(obstacles),
            _ if search.asks_for_symmetry => Self::on_request(method),
            _ => Self::NothingToAdd,
        }
    }

    /// The use by a method whose text does not name the reduction, although the user has asked for it.
    fn on_request(method: &Method) -> Self {
        let reason = match method {
            Method::Zones(zones) if zones.has_symmetry => return Self::InZones,
            Method::Zones(_) => "zones use it only for related rows, in the engine `exact`",
            Method::WorldByWorld => "this system is searched as by the engine `walk`",
            _ => "a rule or the bound distinguishes the identities, or a limit is set",
        };
        Self::NoEffect(reason.to_owned())
    }

    /// The words that follow the text of the method.
    fn remark(&self) -> String {
        match self {
            Self::NothingToAdd => String::new(),
            Self::Partial(obstacles) => format!("; not all keys were swapped: {obstacles}"),
            Self::InZones => {
                "; this assumes that worlds which differ only by swapped keys or values behave alike (symmetry reduction)"
                    .to_owned()
            }
            Self::NoEffect(reason) => format!("; symmetry reduction had no effect: {reason}"),
        }
    }
}
