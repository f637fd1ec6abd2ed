//! The time zone of instants that a log writes without one.

use jiff::tz::TimeZone;
use std::path::PathBuf;

/// The folder of the time zone database, unless the environment variable `TZDIR` names another.
const DATABASE: &str = "/usr/share/zoneinfo";

/// Finds a time zone: `UTC`, an offset such as `+01:00`, or a name in the system's database such as `Europe/Berlin`.
pub(super) fn time_zone(name: &str) -> Result<TimeZone, String> {
    let forms = "write `UTC`, an offset such as `+01:00`, or a name such as `Europe/Berlin`";
    if name.eq_ignore_ascii_case("utc") || name == "Z" {
        return Ok(TimeZone::UTC);
    }
    if name.starts_with(['+', '-']) {
        let zone = jiff::fmt::temporal::DateTimeParser::new().parse_time_zone(name);
        return zone.map_err(|_| format!("it is no offset: {forms}"));
    }
    let folder = std::env::var_os("TZDIR").map_or_else(|| PathBuf::from(DATABASE), PathBuf::from);
    let is_name = name.split('/').all(|part| part.starts_with(char::is_alphabetic));
    let data = if is_name { std::fs::read(folder.join(name)).ok() } else { None };
    let zone = data.and_then(|data| TimeZone::tzif(name, &data).ok());
    zone.ok_or_else(|| format!("`{}` has no such time zone: {forms}", folder.display()))
}
