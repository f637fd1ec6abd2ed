//! The advice on a log, as a part of the result. The stage `advice` fills it in.

use serde::Serialize;

/// The columns of a log, and the options that probably fit them.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct Advice {
    pub(crate) columns: Vec<ColumnValues>,
    /// Each option with its value, quoted for a shell.
    pub(crate) options: Vec<String>,
    #[serde(skip)]
    pub(crate) format: LogFormat,
}

#[derive(Clone, Debug, Serialize)]
pub(crate) struct ColumnValues {
    pub(crate) name: String,
    pub(crate) values: Vec<String>,
}

#[derive(Clone, Debug, Default)]
pub(crate) enum LogFormat {
    Csv,
    /// The header of a CSV file, and no further line.
    HeaderOnly,
    /// A table whose columns are aligned with spaces.
    Aligned,
    Json,
    /// One object with a list of objects. This filter of `jq` gives them.
    ListInObject(String),
    Logfmt,
    Xes,
    Xml,
    /// It has zero bytes, as an archive or a workbook does.
    Binary,
    #[default]
    Unknown,
}

impl LogFormat {
    /// Says what to do about a log without a record.
    pub(crate) fn remedy(&self) -> String {
        let words = match self {
            Self::Csv => "it is CSV, and `--column` says which column is what",
            Self::HeaderOnly => "the log has only a header",
            Self::Aligned => "it is a table that is aligned with spaces, so export it as CSV or JSON",
            Self::Json => "it is JSON, and `--column` says which key is what",
            Self::ListInObject(filter) => &format!("it is one object with a list, so pipe it through `jq -c {filter}`"),
            Self::Logfmt => "it is logfmt, and `--column` says which key is what",
            Self::Xes => "it is XES, so convert it to CSV",
            Self::Xml => "it is XML, so convert it to CSV or JSON",
            Self::Binary => "it is not text, so unpack it, or save it as CSV or JSON in UTF-8",
            Self::Unknown => "it is neither JSON nor logfmt, and a CSV file needs a header",
        };
        words.to_owned()
    }
}
