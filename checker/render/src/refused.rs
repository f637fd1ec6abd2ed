//! The errors of declarations, in every format of a report.

use crate::repository::path_in_repository;
use crate::{Format, github, html, json, sarif};
use selvedge_report::declaration::DeclarationError;
use selvedge_report::numbers::plural;
use selvedge_report::verdict::{Exit, Verdict};
use selvedge_spec::Code;
use selvedge_spec::docgen::escape::xml;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::fmt::Write as _;

impl Format {
    /// Renders the errors of declarations. `was_check` is true if they prevented a check: its verdict is *incomplete*
    /// then. Text has one line for each error, as editors read it.
    #[must_use]
    pub fn render_errors(self, errors: &[DeclarationError], was_check: bool) -> String {
        let title = format!("{} in the declarations", plural(errors.len(), "error"));
        let lines = || errors.iter().map(|error| line(error) + "\n").collect::<String>();
        match self {
            Self::Text => lines(),
            Self::Json => {
                let mut document = json!({ "schema_version": json::SCHEMA_VERSION, "errors": errors });
                if was_check {
                    document["verdict"] = json!(Verdict::Incomplete);
                    document["systems"] = json!([]);
                }
                format!("{document:#}\n")
            }
            Self::Junit => junit(errors),
            Self::Sarif => sarif_log(errors),
            Self::Github => format!("{title}\n{}", github::render(&errors.iter().map(annotation).collect::<Vec<_>>())),
            // Indented lines are a block of code, which no text can end.
            Self::Markdown => lines().lines().fold(format!("## {title}\n\n"), |out, line| out + "    " + line + "\n"),
            Self::Html => html::notice(&title, errors.iter().map(line)),
        }
    }
}

/// `door.life:3:9: error[syntax]: message; help: remedy`
fn line(error: &DeclarationError) -> String {
    let DeclarationError { path, line, column, code, .. } = error;
    format!("{path}:{line}:{column}: error[{code}]: {}", words(error).replace(['\n', '\r'], "; "))
}

/// The message, and the remedy on a line of its own.
fn words(error: &DeclarationError) -> String {
    error.help.iter().fold(error.message.clone(), |message, help| format!("{message}\nhelp: {help}"))
}

fn annotation(error: &DeclarationError) -> github::WorkflowLine {
    let file = path_in_repository(&error.path);
    github::WorkflowLine::Annotation {
        level: "error",
        file,
        line: error.line,
        title: error.code.to_owned(),
        text: words(error),
    }
}

/// One test case for each error, or one that passes.
fn junit(errors: &[DeclarationError]) -> String {
    let counts = format!("tests=\"{}\" failures=\"0\" errors=\"{}\"", errors.len().max(1), errors.len());
    let mut out = format!(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites name=\"selvedge\" {counts}>\n  \
         <testsuite name=\"declarations\" {counts}>\n"
    );
    for error in errors {
        let DeclarationError { line: number, column, code, .. } = error;
        let [path, message, text] = [&error.path, &error.message, &line(error)].map(|text| xml(text));
        let _ = writeln!(
            out,
            "    <testcase classname=\"{path}\" name=\"{code} at {number}:{column}\">\
             <error type=\"{code}\" message=\"{message}\">{text}</error></testcase>"
        );
    }
    if errors.is_empty() {
        out.push_str("    <testcase classname=\"declarations\" name=\"no errors\"/>\n");
    }
    out + "  </testsuite>\n</testsuites>\n"
}

fn sarif_log(errors: &[DeclarationError]) -> String {
    let codes: BTreeSet<&str> = errors.iter().map(|error| error.code).collect();
    // The lowest code wins: an unreadable file (`Usage`) counts before an invalid declaration.
    let exit = errors.iter().map(DeclarationError::exit).min_by_key(|exit| *exit as u8).unwrap_or(Exit::Holds);
    let invocation = json!({ "executionSuccessful": exit != Exit::Usage, "exitCode": exit as u8 });
    let results: Vec<Value> = errors.iter().map(|error| sarif_result(error, &codes)).collect();
    sarif::log(&codes.iter().copied().map(sarif_rule).collect::<Vec<_>>(), &invocation, &results, &[])
}

fn sarif_rule(code: &str) -> Value {
    let page = Code::named(code).map_or("The file cannot be read as one declaration.", Code::page);
    json!({
        "id": format!("declaration/{code}"),
        "name": code,
        "shortDescription": { "text": code },
        "fullDescription": { "text": page },
        "help": { "text": page },
        "defaultConfiguration": { "level": "error" },
    })
}

/// The result for an error. It refers to its rule by the position of its code among `codes`.
fn sarif_result(error: &DeclarationError, codes: &BTreeSet<&str>) -> Value {
    json!({
        "ruleId": format!("declaration/{}", error.code),
        "ruleIndex": codes.range(..error.code).count(),
        "level": "error",
        "message": { "text": words(error) },
        "locations": [{ "physicalLocation": {
            "artifactLocation": { "uri": sarif::uri(&path_in_repository(&error.path)) },
            "region": {
                "startLine": error.line,
                "startColumn": error.column,
                "endLine": error.end_line,
                "endColumn": error.end_column,
            },
        } }],
    })
}
