//! Every command on random declarations. Only the refusals that the manual lists are allowed.

use super::support::{ROOT, Ran, Scratch, run_in};
use selvedge_tests::generator::{Construct, Drawn, Generator, Outline};
use selvedge_tests::{need, scaled};
use std::collections::BTreeMap;

/// The exit code of a command that does not accept its input.
const REFUSED: i32 = 2;

/// The commands that take a declaration, apart from the servers and `replay`.
const COMMANDS: [&str; 21] = [
    "lint one.life",
    "fmt one.life",
    "doc one.life",
    "graph one.life --entity Lamp",
    "check one.life --max-worlds 2000 --report json=report.json --report html=report.html",
    "check bare.life --max-worlds 2000",
    "diff one.life two.life --max-worlds 200",
    "migrate one.life two.life",
    "trace one.life log.jsonl --midway",
    "conform --system one.life -- cat",
    "mutants bare.life --quiet",
    "export promela one.life",
    "export murphi one.life",
    "export tla one.life",
    "export vectors one.life",
    "export json one.life",
    "export schema one.life",
    "export openapi one.life",
    "export sql one.life --dialect postgres",
    "export audit one.life --dialect sqlite",
    "export crd one.life --entity Lamp --group lamps.example.org",
];

/// The rows of the manual's table of refusals: some commands, and words of their message.
fn allowed_refusals() -> Vec<(Vec<String>, String)> {
    let page = std::fs::read_to_string(format!("{ROOT}/docs/reference/limits.md")).expect("the page exists");
    let section = page.split("\n## ").find(|it| it.starts_with("Refusals")).expect("the page lists the refusals");
    let quoted = |cell: &str| cell.split('`').skip(1).step_by(2).map(str::to_owned).collect::<Vec<_>>();

    let rows = section.lines().filter(|line| line.starts_with("| `"));
    rows.map(|row| {
        let cells: Vec<_> = row.split(" | ").collect();
        (quoted(cells[0]), quoted(cells[2]).remove(0))
    })
    .collect()
}

/// Runs every command, and returns each command line with its result.
fn run_all(drawn: &Drawn) -> Vec<(String, Ran)> {
    let scratch = Scratch::new("drawn");
    let with_version =
        |version: &str| Outline { version: Some(version.to_owned()), ..drawn.outline.clone() }.to_string();
    scratch.file("one.life", with_version("v1"));
    scratch.file("two.life", with_version("v2"));
    scratch.file("bare.life", Outline { bounds: Vec::new(), ..drawn.outline.clone() }.to_string());
    scratch.file("log.jsonl", "");

    let run = |line: &str| (line.to_owned(), run_in(scratch.directory(), &line.split(' ').collect::<Vec<_>>()));
    let mut results = Vec::from(COMMANDS.map(run));

    let report = std::fs::read_to_string(scratch.path("report.json")).unwrap_or_default();
    let report: serde_json::Value = serde_json::from_str(&report).unwrap_or_default();
    let rules = report["systems"][0]["rules"].as_array().into_iter().flatten();
    for rule in rules.filter(|rule| rule["path"].is_array()) {
        results.push(run(&format!("replay report.json --rule {}", rule["name"].as_str().expect("a name"))));
    }
    results
}

#[test]
#[ignore = "slow: starts each command many times"]
fn no_command_refuses_a_declaration_unless_the_manual_says_so() {
    need!(Z3);
    let allowed = allowed_refusals();
    let kinds: [&[Construct]; 3] = [
        &[Construct::Tenants, Construct::Timers, Construct::Outside],
        &[Construct::Reads],
        &[Construct::ConditionalAlso, Construct::Impossible, Construct::EveryStep, Construct::Until],
    ];

    let mut wrong = Vec::new();
    let mut counts = BTreeMap::from([("answered", 0), ("refused", 0)]);
    for drawn in Generator::all().declarations_with_each(&kinds).take(scaled(3)) {
        for (line, ran) in run_all(&drawn) {
            let is_listed = |(commands, words): &(Vec<String>, String)| {
                commands.iter().any(|command| line.starts_with(command)) && ran.err.contains(words)
            };
            *counts.entry(if ran.exit == REFUSED { "refused" } else { "answered" }).or_default() += 1;
            if ran.exit == REFUSED && !allowed.iter().any(is_listed) {
                wrong.push(format!("selvedge {line}\n{}{drawn}", ran.err));
            }
        }
    }
    println!("every command: {counts:?}");
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));

    for (commands, _) in allowed {
        // A migration needs the SQL tables of both versions.
        let has_no_tables = commands.iter().any(|command| command == "export sql");
        let may_refuse = |command: &String| command.starts_with("export ") || (command == "migrate" && has_no_tables);
        assert!(commands.iter().all(may_refuse), "only an export may refuse");
    }
}
