//! Public paths and names of earlier releases, so that programs written against those still compile.

pub use crate::diff as compare;
pub use selvedge_engine::{memory, random_testing as drive, subject, verdict};

/// The path of an earlier release.
pub mod declaration {
    pub use selvedge_engine::declaration::{CommandError as Refused, *};
}

/// The path of an earlier release.
pub mod web {
    pub use crate::explorer::{Guide as WebSession, Server};
}

/// The path of an earlier release.
pub mod conformance {
    pub use crate::conform::{
        Conformance, Ended, Failure, Missing, Vector, Vectors, conform, json, lines, text, vectors,
    };
}

/// The path of an earlier release.
pub mod scaffold {
    pub use crate::init::{Source, TEMPLATES, Template, crate_name};
}

/// The path of an earlier release.
pub mod seeded_faults {
    pub use crate::mutants::{
        Case, Mutant, MutantResult, OPERATORS, Proof, Survey, SurveyWatch, json, mutants_of, run, run_watched, text,
    };
}

/// The path of an earlier release.
pub mod trace {
    pub use crate::logs::{TraceOptions as Options, *};
}

/// The path of an earlier release.
pub mod explore {
    pub use selvedge_engine::limits::{Limits, Stop};
    pub use selvedge_engine::progress::{Progress, Stage, Watch};
    pub use selvedge_engine::rules::Ruling;
    pub use selvedge_engine::search::{
        BreadthFirst as Walk, Engine, Exact, Explored, Lockstep, Method, Sliced, Slicing, Stateright, product,
    };
    pub use selvedge_engine::state_graph::{
        Action as Act, Cell, Delivery as Way, Edge as Onward, InFlightCommand as Flight, PathStep as Taken,
        RuleRecord as Tally, StateGraph as Atlas, SystemState as Moment, Witness as Site,
    };
    pub use selvedge_engine::task::Task;
}

/// The path of an earlier release.
pub mod report {
    pub use selvedge_engine::report::{CellStatus as Seen, StepReport as ToldStep, describe_path as told_path, *};
}

/// The path of an earlier release.
pub mod rules {
    pub use selvedge_engine::rules::{Evaluation as Weighed, evaluate as weigh, *};
}

/// The path of an earlier release.
pub mod steering {
    pub use selvedge_engine::interactive::{
        DynSession as Steered, RuleScope as About, RuleStatus as Light, SearchResult as Found, Session as Steering,
        SessionInput as Course, StateView as Sight, StepPreview as Trial, scope_of_rule as about,
    };
}
