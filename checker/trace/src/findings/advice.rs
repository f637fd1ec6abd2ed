//! The advice on a log, as a part of the result. The stage `advice` fills it in.

use serde::Serialize;

/// The columns of a log, and the options that probably fit them.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct Advice {
    pub(crate) columns: Vec<ColumnValues>,
    /// Each option with its value, quoted for a shell.
    pub(crate) options: Vec<String>,
    /// An objection to the way in which the log was read, with the option that settles it.
    #[serde(skip)]
    pub(crate) doubt: Option<String>,
    #[serde(skip)]
    pub(crate) format: LogFormat,
}

#[derive(Clone, Debug, Serialize)]
pub(crate) struct ColumnValues {
    pub(crate) name: String,
    pub(crate) values: Vec<String>,
}

#[derive(Clone, Copy, Debug, Default)]
pub(crate) enum LogFormat {
    Csv,
    Json,
    Logfmt,
    Xes,
    Xml,
    #[default]
    Unknown,
}

impl LogFormat {
    /// Says what to do about a log without a record.
    pub(crate) fn remedy(self) -> &'static str {
        match self {
            Self::Csv => "it is CSV, and `--column` says which column is what",
            Self::Json => "it is JSON, and `--column` says which key is what",
            Self::Logfmt => "it is logfmt, and `--column` says which key is what",
            Self::Xes => "it is XES, so convert it to CSV",
            Self::Xml => "it is XML, so convert it to CSV or JSON",
            Self::Unknown => "it is neither JSON nor logfmt, and a CSV file needs a header",
        }
    }
}
