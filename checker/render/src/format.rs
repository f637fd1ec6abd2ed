//! The formats of a report. The command line and its help are derived from this list.

use crate::{github, html, json, junit, markdown, sarif};
use selvedge_report::report::{Report, Style, text};
use selvedge_report::verdict::Verdict;
use selvedge_spec::spelling::nearest;

/// The format of a report.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "clap", derive(clap::ValueEnum))]
pub enum Format {
    /// Text for people
    #[default]
    Text,
    /// One JSON object, described by `checker/schema/report.schema.json`
    Json,
    /// Test results as XML for continuous integration: a test suite for each system, a test case for each rule
    Junit,
    /// SARIF 2.1.0 for code scanning, with the counterexamples as code flows
    Sarif,
    /// Annotations for GitHub Actions; on stdout, the Markdown is also added to the file `GITHUB_STEP_SUMMARY`
    Github,
    /// Markdown for the summary of a job or a pull request
    Markdown,
    /// One self-contained page with diagrams, coverage, counterexamples and decision tables
    Html,
}

impl Format {
    /// Every format with its name, in the order of the command's help.
    const ALL: [(Self, &'static str); 7] = [
        (Self::Text, "text"),
        (Self::Json, "json"),
        (Self::Junit, "junit"),
        (Self::Sarif, "sarif"),
        (Self::Github, "github"),
        (Self::Markdown, "markdown"),
        (Self::Html, "html"),
    ];

    /// The format's name on the command line.
    #[must_use]
    pub fn word(self) -> String {
        Self::ALL.iter().find(|(format, _)| *format == self).map_or_else(String::new, |(_, word)| (*word).to_owned())
    }

    /// The format of this name.
    ///
    /// # Errors
    /// If there is none; the message lists the formats and suggests the nearest.
    pub fn named(name: &str) -> Result<Self, String> {
        let words = Self::ALL.map(|(_, word)| word);
        Self::ALL.iter().find(|(_, word)| *word == name).map(|(format, _)| *format).ok_or_else(|| {
            let near = nearest(name, words).map_or(String::new(), |near| format!(", did you mean `{near}`?"));
            format!("`{name}` is no format of a report{near} (formats: {})", words.join(", "))
        })
    }

    /// Renders the reports in this format.
    #[must_use]
    pub fn render(self, verdict: Verdict, reports: &[Report], style: Style) -> String {
        match self {
            Self::Text => text(verdict, reports, style),
            Self::Json => json(verdict, reports),
            Self::Junit => junit(reports),
            Self::Sarif => sarif(verdict, reports),
            Self::Github => github(reports),
            Self::Markdown => markdown(verdict, reports),
            Self::Html => html::stamped(verdict, reports),
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::format::*;

    #[test]
    fn the_error_for_an_unknown_format_suggests_the_nearest() {
        assert_eq!(Format::named("junit"), Ok(Format::Junit));
        let message = Format::named("markdwon").expect_err("no such format");
        assert!(message.contains("did you mean `markdown`?"), "{message}");
        assert!(message.contains("text, json, junit, sarif, github, markdown, html"), "{message}");
    }
}
