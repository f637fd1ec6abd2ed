//! The names of the engines.

/// The search that explores the worlds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "clap", derive(clap::ValueEnum))]
pub enum EngineChoice {
    /// Explore rows separately, or cache the results of steps where rows are related: the fastest
    #[default]
    Exact,
    /// stateright's breadth-first search, world by world
    Stateright,
    /// Selvedge's own breadth-first search, world by world
    Walk,
}

impl EngineChoice {
    /// The engine's name on the command line.
    #[must_use]
    pub fn word(self) -> &'static str {
        match self {
            Self::Exact => "exact",
            Self::Stateright => "stateright",
            Self::Walk => "walk",
        }
    }
}
