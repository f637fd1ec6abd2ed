//! Checks that the README's figures are those of `benches/RESULTS.md`, and that each section of that page was written
//! by a script or names the missing command.

fn page() -> String {
    std::fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/../RESULTS.md")).expect("the page is there")
}

/// The cells of a table's row.
fn cells(line: &str) -> Vec<&str> {
    line.split('|').map(str::trim).collect()
}

/// The ratio in `benches/RESULTS.md`: instructions of the generated code divided by those of the alternative.
fn counted(work: &str, alternative: &str) -> Option<String> {
    let mut group = "";
    for line in page().lines() {
        match cells(line).as_slice() {
            ["", heading, "instructions", ..] => group = heading,
            ["", name, _, takes, ..] if group == work && *name == alternative => return Some((*takes).to_owned()),
            _ => {}
        }
    }
    None
}

#[test]
fn the_readme_shows_the_counted_figures() {
    let readme = include_str!("../../README.md");
    let (_, table) = readme.split_once("| task | compared with | instructions |").expect("the README has the table");
    let rows: Vec<_> = table.lines().skip(2).take_while(|line| line.starts_with('|')).map(cells).collect();
    assert!(rows.len() >= 3, "{rows:?}");
    for row in rows {
        let ["", work, alternative, takes, ""] = row.as_slice() else { panic!("{row:?}") };
        assert_eq!(counted(work, alternative).as_deref(), Some(*takes), "{work} compared with {alternative}");
    }
}

/// A published result names its command, commit and machine. Without a result, the section names the command to run.
#[test]
fn every_measured_section_names_its_command() {
    let page = page();
    for section in ["downstream", "peers", "growth", "sql", "trace"] {
        let script = format!("benches/{section}.sh");
        let (_, rest) = page.split_once(&format!("<!-- {section} -->\n")).expect("the section begins");
        let (result, _) = rest.split_once(&format!("<!-- /{section} -->")).expect("the section ends");
        let last = result.trim_end().lines().last().unwrap_or_default();
        let is_published =
            last.starts_with(&format!("`{script}")) && last.contains("commit") && last.contains("processors");
        assert!(is_published || last == format!("<!-- measure: {script} -->"), "{section}: {last}");
    }
}
