//! The template's program for the test of faults. It pads each event with a name that ends in `-stalls`, until the line
//! does not fit in a pipe. So a test that stops reading blocks the function for events at that very event.

/// Hides the standard macro from the template.
macro_rules! writeln {
    ($out:expr, "{}", $event:expr) => {{
        let line = $event.to_string();
        let padding = if line.contains("-stalls\"") { 90_000 } else { 0 };
        std::writeln!($out, "{line}{}", " ".repeat(padding))
    }};
}

#[path = "../src/main.rs"]
mod template;

fn main() -> Result<(), selvedge_http::StartError> {
    template::main()
}
