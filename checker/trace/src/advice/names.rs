//! The usual names of columns, and the usual words in them, that several guesses look for.

/// The usual names of a column with the state, the likeliest first.
pub(super) const STATE_NAMES: [&str; 6] = ["state", "status", "newstatus", "newstate", "phase", "stage"];

/// Words in the name of a column that has a value from before a change.
pub(super) const EARLIER: [&str; 9] =
    ["old", "from", "before", "previous", "prev", "prior", "former", "oldvalue", "oldstatus"];

/// The usual names of a column that numbers the lines.
pub(super) const SERIALS: [&str; 10] =
    ["id", "rev", "revision", "version", "seq", "sequence", "historyid", "auditid", "eventid", "lsn"];
