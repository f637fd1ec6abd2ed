//! The table of instruction counts, and its comparison with the committed one.

use super::count;
use crate::work::{self, Work};
use std::collections::BTreeMap;
use std::fmt;
use std::fs;
use std::path::PathBuf;

/// The factor by which a ratio may exceed the committed one.
const TOLERANCE: f64 = 1.05;

/// The width of the longest bar.
const BAR: u64 = 30;

/// For each task, the instructions of each implementation; the generated code comes first.
pub(crate) struct Table(Vec<(&'static str, Vec<(&'static str, u64)>)>);

/// Counts the instructions of every task.
pub(crate) fn counted() -> Result<Table, String> {
    let mut table: Vec<(&'static str, Vec<(&'static str, u64)>)> = Vec::new();
    for work in work::all() {
        let Work { group, name, .. } = work;
        let count = count::instructions(&work)?;
        match table.last_mut() {
            Some((last, rows)) if *last == group => rows.push((name, count)),
            _ => table.push((group, vec![(name, count)])),
        }
    }
    Ok(Table(table))
}

impl fmt::Display for Table {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (group, rows) in &self.0 {
            let own = rows[0].1;
            let most = rows.iter().map(|row| row.1).max().unwrap_or(own);
            writeln!(f, "| {group} | instructions | selvedge needs | |\n| --- | ---: | ---: | --- |")?;
            for (name, count) in rows {
                let bar: String = (0..(count * BAR).div_ceil(most)).map(|_| '█').collect();
                writeln!(f, "| {name} | {count} | {:.2} times | {bar} |", ratio(own, *count))?;
            }
            writeln!(f)?;
        }
        Ok(())
    }
}

impl Table {
    /// For each task and alternative, the instructions of the generated code divided by those of the alternative.
    fn ratios(&self) -> BTreeMap<(String, String), f64> {
        let rows = self.0.iter().flat_map(|(group, rows)| rows.iter().map(move |row| (group, rows[0].1, row)));
        rows.map(|(group, own, (name, count))| (((*group).to_owned(), (*name).to_owned()), ratio(own, *count)))
            .collect()
    }
}

#[allow(clippy::cast_precision_loss, reason = "nobody counts so far")]
fn ratio(own: u64, theirs: u64) -> f64 {
    own as f64 / theirs as f64
}

fn place() -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("RESULTS.md")
}

/// The marks around the table in the committed page.
const MARKS: [&str; 2] = ["<!-- instructions -->\n", "<!-- /instructions -->"];

/// Splits the committed page into the text before the table, the table, and the text after it.
fn page() -> Result<[String; 3], String> {
    let text = fs::read_to_string(place()).map_err(|error| format!("benches/RESULTS.md: {error}"))?;
    let parts = text.split_once(MARKS[0]).and_then(|(before, rest)| Some((before, rest.split_once(MARKS[1])?)));
    let (before, (table, after)) = parts.ok_or("benches/RESULTS.md has no marks for the table")?;
    Ok([before, table, after].map(str::to_owned))
}

/// Replaces the committed table.
pub(crate) fn write(table: &Table) -> Result<(), String> {
    let [before, _, after] = page()?;
    let text = format!("{before}{}{table}{}{after}", MARKS[0], MARKS[1]);
    fs::write(place(), text).map_err(|error| format!("benches/RESULTS.md: {error}"))
}

/// Compares the counts with the committed table.
pub(crate) fn check(table: &Table) -> Result<(), String> {
    let [_, committed, _] = page()?;
    let committed = read(&committed);
    let counted = table.ratios();
    print!("{table}");
    if !committed.keys().eq(counted.keys()) {
        return Err("benches/RESULTS.md is about other tasks: run with `--write`".to_owned());
    }
    let worse = counted.iter().filter(|(work, ratio)| **ratio > committed[*work] * TOLERANCE);
    let worse: Vec<_> = worse
        .map(|((group, name), ratio)| {
            let before = committed[&(group.clone(), name.clone())];
            format!("{group}: {ratio:.2} times {name}, and {before:.2} times in benches/RESULTS.md")
        })
        .collect();
    if worse.is_empty() { Ok(()) } else { Err(worse.join("\n")) }
}

/// Reads the ratios of a committed table.
fn read(table: &str) -> BTreeMap<(String, String), f64> {
    let mut group = String::new();
    let mut ratios = BTreeMap::new();
    for line in table.lines() {
        match line.split('|').map(str::trim).collect::<Vec<_>>().as_slice() {
            ["", heading, "instructions", ..] => (*heading).clone_into(&mut group),
            ["", name, _, times, ..] => {
                if let Some(ratio) = times.strip_suffix(" times").and_then(|times| times.parse().ok()) {
                    ratios.insert((group.clone(), (*name).to_owned()), ratio);
                }
            }
            _ => {}
        }
    }
    ratios
}
