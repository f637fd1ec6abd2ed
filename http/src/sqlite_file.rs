//! Finds or creates the file that the URL of a `SQLite` database names.

use crate::database::{IfMissing, NO_DATABASE};
use crate::start_error::StartError;
use sqlx::sqlite::SqliteConnectOptions;
use std::fs::File;
use std::io::ErrorKind;

/// Returns true if the URL asks for a database that ends with the program.
pub(crate) fn is_in_memory(url: &str) -> bool {
    let (path, parameters) = url.split_once('?').unwrap_or((url, ""));
    ["sqlite::memory:", "sqlite://:memory:"].contains(&path) || parameters.split('&').any(|it| it == "mode=memory")
}

/// Logs which database the URL names, and returns the options that open it.
pub(crate) fn connect_options(url: &str, if_missing: IfMissing) -> Result<SqliteConnectOptions, StartError> {
    const ACTION: &str = "connect to the database";

    let options: SqliteConnectOptions = url.parse().map_err(|error| StartError::new(ACTION, error))?;
    if is_in_memory(url) {
        tracing::warn!("the database is SQLite in memory, so all rows are lost when the program ends");
        return Ok(options);
    }

    // An empty variable leaves this of `sqlite:$FILE`. SQLite would use a file that it deletes at the end.
    let path = std::path::absolute(options.get_filename())
        .map_err(|_| StartError::new(ACTION, "its URL, usually `DATABASE_URL`, names no file: write `sqlite:FILE`"))?;
    tracing::info!(file = ?path, "the database is SQLite");

    let failed = |cause: String| StartError::new(format!("{ACTION} {:?}", path.to_string_lossy()), cause);
    match if_missing {
        IfMissing::Create => {
            let mut file = File::options();
            // SQLite gives its logs the same permissions.
            #[cfg(unix)]
            std::os::unix::fs::OpenOptionsExt::mode(&mut file, 0o600);
            // Closing a file that exists would end the locks that this process has on it.
            if let Err(error) = file.write(true).create_new(true).open(&path)
                && error.kind() != ErrorKind::AlreadyExists
            {
                return Err(failed(error.to_string()));
            }
        }
        IfMissing::Refuse => {
            if !path.try_exists().map_err(|error| failed(error.to_string()))? {
                return Err(failed(format!("there is no such file: {NO_DATABASE}")));
            }
        }
    }
    Ok(options.filename(path).create_if_missing(false))
}
