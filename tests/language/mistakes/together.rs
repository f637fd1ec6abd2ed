//! Many errors in one declaration: each causes one message at its position, and none causes further ones.

use super::{LOOM_AGENT, diagnosed, edited};
use selvedge_spec::Code;

/// Edits: the old text, the new text with the reported range between `«` and `»`, and the error code. An edit without a
/// code belongs to the next or the last one.
const PLANTED: &[(&str, &str, Option<Code>)] = &[
    // A missing `;` is reported at the next token.
    (
        "external AgentSpec = \"loom.agent.AgentSpec\";\n\n        enum AgentVariant",
        "external AgentSpec = \"loom.agent.AgentSpec\"\n\n        «enum» AgentVariant",
        Some(Code::Syntax),
    ),
    ("{ True, False, Unknown }", "{ True, False, Unknown, «True» }", Some(Code::DuplicateName)),
    ("record GitBoundary { upstream: String,", "record GitBoundary { upstream «String»,", Some(Code::Syntax)),
    (
        "record Workspace { mount_path: String,",
        "record Workspace { mount_path: String, «mountPath»: Int,",
        Some(Code::WireCollision),
    ),
    (
        "#[allow(field_never_written, reason = \"the custom resource declares it, and no outcome writes it\")]",
        "#[allow(«field_never_written»)]",
        Some(Code::UnknownLint),
    ),
    ("conditions: List<Condition>?;", "conditions: List<«Conditon»>?;", Some(Code::UnknownName)),
    (
        "move observe_degraded: Degraded -> Degraded;",
        "move observe_degraded: Degraded -> «Degrded»;",
        Some(Code::UnknownName),
    ),
    ("create, set { observed_generation = input.generation },", "create,", None),
    ("created     when absent", "«created»     when absent", Some(Code::FieldUnset)),
    ("self.observed_generation == input.generation", "self.observed_generation == «\"1\"»", Some(Code::TypeMismatch)),
    ("command DeleteLoomAgent(", "«comand» DeleteLoomAgent(", Some(Code::Syntax)),
    ("running      when input.exit_code == 0 ", "running      otherwise ", None),
    ("refused      otherwise  ", "«refused»      when input.exit_code == 0", Some(Code::OutcomeShadowed)),
    ("=> move degrade,", "=> move «degrad»,", Some(Code::UnknownName)),
    (
        "no_deployment  otherwise                                                  => reject LoomAgentStateConflict",
        "no_deployment  otherwise => reject «LoomAgentStateConflct»",
        Some(Code::UnknownName),
    ),
    (
        "event LoomAgentRunObserved { name: ResourceName,",
        "event LoomAgentRunObserved { since: Int, name: ResourceName,",
        None,
    ),
    ("emit LoomAgentRunObserved;", "emit «LoomAgentRunObserved»;", Some(Code::MissingPayload)),
    ("finished     when in", "no_run     when in", None),
    ("no_run       otherwise", "«no_run»       otherwise", Some(Code::DuplicateName)),
    ("command ObserveScheduledRun(", "command «ObserveScheduledRun»(", Some(Code::OutcomesNotTotal)),
    ("not_running        otherwise ", "not_running        when in {Pending, Refused}", None),
    ("show all; }", "show { name, «chek» }; }", Some(Code::UnknownName)),
    ("generation: 1..=3;", "generation: «3»..=1;", Some(Code::BadBound)),
    ("variant: {AgentServe};", "variant: {«AgentServ»};", Some(Code::UnknownName)),
    ("<= after.observed_generation;", "<= «afer».observed_generation;", Some(Code::UnknownName)),
    (
        "        /// One LoomAgent has both a run that ended and a schedule's last run.\n        hazard run_and_last_run",
        "        hazard «run_and_last_run»",
        Some(Code::Syntax),
    ),
];

/// Removes the marks from a text. Returns the line and column (from 1) of each marked range.
fn unmarked(marked: &str) -> (String, Vec<(usize, usize)>) {
    let (mut text, mut places) = (String::new(), Vec::new());
    let (mut line, mut column) = (1, 1);
    for character in marked.chars() {
        match character {
            '«' => places.push((line, column)),
            '»' => {}
            '\n' => {
                (line, column) = (line + 1, 1);
                text.push('\n');
            }
            other => {
                column += 1;
                text.push(other);
            }
        }
    }
    (text, places)
}

#[test]
fn each_gives_its_one_message_at_its_place() {
    let mut marked = LOOM_AGENT.to_owned();
    for (find, replace, _) in PLANTED {
        marked = edited(&marked, find, replace);
    }
    let (text, places) = unmarked(&marked);
    let found: Vec<_> =
        diagnosed(&text).iter().map(|diagnosed| ((diagnosed.line, diagnosed.column), diagnosed.code.name())).collect();
    // The edits and the marks are in the order of the text.
    let codes: Vec<_> = PLANTED.iter().filter_map(|planted| planted.2).map(Code::name).collect();
    assert_eq!(places.len(), codes.len(), "each code has its mark");
    let expected: Vec<_> = places.into_iter().zip(codes).collect();
    assert_eq!(found, expected);
}
