//! The time zone of instants that a log writes without one.

use jiff::tz::TimeZone;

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
    match TimeZone::get(name) {
        Ok(zone) if !zone.is_unknown() => Ok(zone),
        _ => Err(format!("this system knows no such time zone: {forms}")),
    }
}
