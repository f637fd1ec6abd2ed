//! The results of all mutants as JSON.

use super::super::{Case, MutantResult, OwnRules, Survey};
use super::{OperatorEntry, ResultCounts, by_operator, why};
use serde::Serialize;

/// Increased when a field changes its meaning or is removed, not when one is added.
const SCHEMA_VERSION: u32 = 1;

#[derive(Serialize)]
struct SurveyDocument<'a> {
    schema_version: u32,
    system: &'a str,
    declaration: &'a str,
    bounds: &'a [String],
    bounds_left_out: &'a [String],
    rules_disregarded: &'a [String],
    counts: ResultCounts,
    operators: Vec<OperatorEntry>,
    mutants: Vec<MutantEntry<'a>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    declared_rules: Option<&'a OwnRules>,
}

#[derive(Serialize)]
struct MutantEntry<'a> {
    id: &'a str,
    operator: &'static str,
    #[serde(flatten)]
    fate: ResultEntry<'a>,
}

#[derive(Serialize)]
#[serde(tag = "fate", rename_all = "snake_case")]
enum ResultEntry<'a> {
    Killed {
        rules: &'a [String],
        #[serde(skip_serializing_if = "Option::is_none")]
        path_length: Option<usize>,
        bound: &'a str,
    },
    Equivalent {
        proofs: Vec<ProofEntry<'a>>,
        why: &'static str,
    },
    Survived {
        bound: &'a str,
        shows_after: u32,
    },
    Undecided {
        bound: &'a str,
    },
    Interrupted,
}

#[derive(Serialize)]
struct ProofEntry<'a> {
    bound: &'a str,
    worlds: usize,
}

/// The results as one JSON object.
#[must_use]
pub fn json(survey: &Survey) -> String {
    json_with(survey, None)
}

/// The results as JSON, with what the declared rules find by themselves.
pub(crate) fn json_with(survey: &Survey, declared_rules: Option<&OwnRules>) -> String {
    let document = SurveyDocument {
        schema_version: SCHEMA_VERSION,
        system: &survey.system,
        declaration: &survey.path,
        bounds: &survey.bounds,
        bounds_left_out: &survey.left_out,
        rules_disregarded: &survey.without,
        counts: ResultCounts::count(&survey.cases),
        operators: by_operator(survey),
        mutants: survey.cases.iter().map(entry).collect(),
        declared_rules,
    };
    let mut text = serde_json::to_string_pretty(&document).unwrap_or_default();
    text.push('\n');
    text
}

fn entry(case: &Case) -> MutantEntry<'_> {
    let fate = match &case.fate {
        MutantResult::Killed { rules, path_length, bound } => {
            ResultEntry::Killed { rules, path_length: *path_length, bound }
        }
        MutantResult::Equivalent(proofs) => ResultEntry::Equivalent {
            proofs: proofs.iter().map(|proof| ProofEntry { bound: &proof.bound, worlds: proof.worlds }).collect(),
            why: why(case.operator),
        },
        MutantResult::Survived { bound, shows_after } => ResultEntry::Survived { bound, shows_after: *shows_after },
        // An unnoticed mutant has broken no rule, but only in samples, so it may still differ from the system.
        MutantResult::Undecided { bound } | MutantResult::Unnoticed { bound } => ResultEntry::Undecided { bound },
        MutantResult::Interrupted => ResultEntry::Interrupted,
    };
    MutantEntry { id: &case.id, operator: case.operator, fate }
}
