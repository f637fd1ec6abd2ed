//! The HTML page is self-contained, says everything in words, and is readable without seeing shapes or colours.

use crate::commands::support::run;
use crate::reports::examples;
use roxmltree::{Document, Node, ParsingOptions};
use selvedge_render::html;
use selvedge_report::report::{CellStatus, Report};
use selvedge_report::verdict::Verdict;
use selvedge_tests::need;
use std::collections::BTreeSet;

const LARGEST: usize = 500_000;

fn page(report: Report) -> String {
    html(report.verdict, &[report])
}

fn parsed(page: &str) -> Document<'_> {
    let options = ParsingOptions { allow_dtd: true, ..ParsingOptions::default() };
    Document::parse_with_options(page, options).unwrap_or_else(|error| panic!("{error} in {page}"))
}

fn words(node: Node<'_, '_>) -> String {
    let text: String = node.descendants().filter_map(|node| node.is_text().then(|| node.text()).flatten()).collect();
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

fn tagged<'a>(document: &'a Document<'_>, tag: &'a str) -> impl Iterator<Item = Node<'a, 'a>> {
    document.descendants().filter(move |node| node.tag_name().name() == tag)
}

#[test]
fn the_page_needs_no_network() {
    for report in examples::all().into_iter().chain([examples::hostile()]) {
        let page = page(report);
        assert!(page.len() < LARGEST, "{} bytes", page.len());
        let outside = page.replace("xmlns=\"http://www.w3.org/2000/svg\"", "");
        for forbidden in ["http:", "https:", "<script", "<link", "<iframe", "<img", "@import", "src=", "javascript:"] {
            assert!(!outside.contains(forbidden), "{forbidden}");
        }
        let references = outside.matches("url(").count();
        assert_eq!(references, outside.matches("url(#").count(), "only to marks of the page itself");
    }
    assert!(html(Verdict::Violated, &examples::all()).len() < LARGEST);
}

#[test]
fn links_lead_somewhere_and_names_stand_once() {
    let page = html(Verdict::Violated, &examples::all());
    let document = parsed(&page);
    let ids: Vec<_> = document.descendants().filter_map(|node| node.attribute("id")).collect();
    let distinct: BTreeSet<_> = ids.iter().collect();
    assert_eq!(distinct.len(), ids.len());
    for link in tagged(&document, "a") {
        let target = link.attribute("href").and_then(|href| href.strip_prefix('#')).expect("a link into the page");
        assert!(distinct.contains(&target), "{target}");
    }
}

#[test]
fn headings_are_nested_and_tables_have_captions() {
    for report in examples::all() {
        let page = page(report);
        let document = parsed(&page);
        let mut last = 0;
        for node in document.descendants() {
            if let Some(level) = node.tag_name().name().strip_prefix('h').and_then(|level| level.parse::<u32>().ok()) {
                assert!(level <= last + 1, "h{level} follows h{last}: {}", words(node));
                last = level;
            }
        }
        assert_eq!(tagged(&document, "h1").count(), 1);
        for table in tagged(&document, "table") {
            let caption = table.children().find(|node| node.tag_name().name() == "caption").map(words);
            assert!(caption.is_some_and(|caption| !caption.is_empty()), "{}", words(table));
        }
        for cell in tagged(&document, "th") {
            assert!(cell.attribute("scope").is_some() && !words(cell).is_empty(), "{}", words(cell));
        }
        for picture in tagged(&document, "svg") {
            assert_eq!(picture.attribute("role"), Some("img"));
            assert!(picture.attribute("aria-label").is_some_and(|label| !label.is_empty()));
        }
    }
}

#[test]
fn every_name_is_there() {
    for report in examples::all() {
        let page = page(report.clone());
        let text = words(parsed(&page).root());
        let rules = report.rules.iter().map(|rule| rule.name.as_str());
        let outcomes = report.declaration.lowered.commands.iter().flat_map(|command| &command.outcomes);
        let outcomes = outcomes.map(|outcome| outcome.wire.as_str());
        let not_applicable = report.not_applicable.iter().map(String::as_str);
        for name in rules.chain(not_applicable).chain(outcomes).chain([report.verdict.word()]) {
            assert!(text.contains(name), "{name}");
        }
        for (command, _) in &report.factors {
            assert!(text.contains(command), "{command}");
        }
    }
}

#[test]
fn every_cell_states_its_coverage_in_words() {
    for report in examples::all() {
        let page = page(report.clone());
        let document = parsed(&page);
        let heat = tagged(&document, "table").filter(|table| table.attribute("class") == Some("heat"));
        let cells = heat.flat_map(|table| table.descendants()).filter(|node| node.tag_name().name() == "td");
        let said: Vec<String> = cells.map(words).collect();
        let seen: Vec<&str> = report.cells.iter().map(|cell| cell.seen.word()).collect();
        assert_eq!(said.len(), seen.len());
        for (said, seen) in said.iter().zip(seen) {
            assert!(said.ends_with(seen), "{said} for {seen}");
        }
    }
    let kinds = |report: Report| report.cells.iter().map(|cell| cell.seen.word()).collect::<BTreeSet<_>>();
    assert_eq!(kinds(examples::incomplete()), BTreeSet::from(["impossible", "never reached", "reached"]));
    assert_ne!(CellStatus::Impossible.word(), CellStatus::NeverReached.word());
}

#[test]
fn the_total_of_cells_agrees_with_the_table() {
    for report in examples::all().into_iter().filter(|report| report.steps > 0) {
        let count = |status| report.cells.iter().filter(|cell| cell.seen == status).count();
        let cells = &report.coverage.cells;
        assert_eq!(count(CellStatus::Reached), cells.reached, "{}", report.system);
        assert_eq!(count(CellStatus::NeverReached), cells.declared - cells.reached, "{}", report.system);
    }
    let page = crate::commands::support::run(&[
        "check",
        concat!(env!("CARGO_MANIFEST_DIR"), "/../examples/time/hold.life"),
        "--bound",
        "small",
        "--format",
        "html",
    ]);
    assert!(page.out.contains("not required") && !page.out.contains("<td class=\"c-never\""), "{}", page.err);
}

#[test]
fn decisions_say_where_each_outcome_answers() {
    let page = page(examples::loom_agent());
    let document = parsed(&page);
    let mut tables = tagged(&document, "table").filter(|table| words(*table).starts_with("Outcomes of RecordCheck"));
    let rows =
        tables.next().expect("a table of the command").descendants().filter(|node| node.tag_name().name() == "tr");
    let places = rows.filter_map(|row| row.children().rfind(|cell| cell.tag_name().name() == "td")).map(words);
    let out_of_order = "Running, Refused, Degraded, Completed, Failed";
    assert_eq!(places.collect::<Vec<_>>(), ["absent", "every state", out_of_order, "Pending", "Pending"]);
}

#[test]
fn every_path_is_a_sequence_diagram() {
    for report in examples::all() {
        let page = page(report.clone());
        let document = parsed(&page);
        let pictures: Vec<String> =
            tagged(&document, "svg").filter(|svg| svg.attribute("class") == Some("sequence")).map(words).collect();
        let is_told = |verdict: Verdict, is_hazard: bool| verdict == Verdict::Violated || is_hazard;
        let paths = report.rules.iter().filter_map(|rule| {
            let is_hazard = report.findings.iter().any(|finding| finding.name == rule.name);
            rule.path.as_ref().filter(|path| is_told(rule.verdict, is_hazard) && !path.is_empty())
        });
        let paths: Vec<_> = paths.collect();
        assert_eq!(pictures.len() + page.matches("The path is the same as for").count(), paths.len());
        for step in paths.iter().flat_map(|path| path.iter()) {
            let name = step.command.split('(').next().unwrap_or_default();
            let rows: BTreeSet<&str> = BTreeSet::from([name, &step.outcome, &step.to]);
            for part in rows.into_iter().chain(step.taken.as_deref()) {
                assert!(pictures.iter().any(|picture| picture.contains(part)), "{part}");
            }
            for change in &step.changes {
                let line = format!("{}:", change.field);
                assert!(pictures.iter().any(|picture| picture.contains(&line)), "{line}");
            }
        }
    }
}

/// Each box of a diagram contains its lines of text, and the diagram contains all its elements.
#[test]
fn diagrams_contain_their_elements() {
    let number = |node: Node<'_, '_>, name| node.attribute(name).and_then(|value| value.parse::<usize>().ok());
    let mut lines = 0;
    for report in examples::all().into_iter().chain([examples::hostile()]) {
        let page = page(report);
        let document = parsed(&page);
        for picture in tagged(&document, "svg").filter(|svg| svg.attribute("class") == Some("sequence")) {
            let height = number(picture, "height").expect("a picture has a height");
            // The bottom and the width of the last box.
            let mut last = None;
            for node in picture.descendants().filter(|node| ["rect", "text"].contains(&node.tag_name().name())) {
                let y = number(node, "y").expect("the elements have positions");
                if let Some(own) = number(node, "height") {
                    assert!(y + own <= height, "a box at {y} in {height}");
                    last = Some((y + own, number(node, "width").expect("a box has a width")));
                    continue;
                }
                assert!(y <= height, "{} at {y} in {height}", words(node));
                let is_boxed = node
                    .parent()
                    .is_some_and(|parent| parent.attribute("class").is_some_and(|class| class.starts_with("q-state")));
                if !is_boxed && !["q-change", "q-said"].contains(&node.attribute("class").unwrap_or_default()) {
                    continue;
                }
                let (end, width) = last.expect("a box stands before its lines");
                let long = number(node, "textLength").unwrap_or_else(|| words(node).chars().count() * 74 / 10);
                assert!(y < end && long <= width, "{} in a box of {width}, at {y} of {end}", words(node));
                lines += 1;
            }
        }
    }
    assert!(lines > 100, "{lines}");
}

#[test]
fn each_row_of_a_path_has_a_lifeline() {
    let page = page(examples::holds());
    let document = parsed(&page);
    let picture = tagged(&document, "svg").find(|svg| svg.attribute("class") == Some("sequence")).expect("a picture");
    let keys = picture.descendants().filter(|node| node.attribute("class") == Some("q-head q-key")).map(words);
    assert_eq!(keys.collect::<Vec<_>>(), ["client", "a", "b"]);
}

#[test]
fn each_arrow_comes_from_its_sender_and_a_message_from_its_emission() {
    need!(Z3);
    let page = run(&["check", "reports/race.life", "--format", "html"]).out;
    let document = parsed(&page);
    let picture = tagged(&document, "svg").find(|svg| svg.attribute("class") == Some("sequence")).expect("a picture");
    let of_class = |classes: &'static [&str]| {
        let is_one = move |class: &str| classes.iter().any(|own| class.starts_with(own));
        picture.descendants().filter(move |node| node.attribute("class").is_some_and(is_one))
    };
    let number = |node: Node, name| node.attribute(name).and_then(|it| it.parse::<usize>().ok()).expect("a number");

    let lane = |x| {
        let mut lanes = of_class(&["q-lane"]);
        words(lanes.find(|lane| lane.first_element_child().is_some_and(|text| number(text, "x") == x)).expect("a lane"))
    };
    let step = |y| of_class(&["q-ball"]).filter(|ball| number(*ball, "cy") < y).count();

    // An arrow is `M x y H x`, and that of a message `M x y H x V y H x`.
    let arrows = of_class(&["q-call", "q-message"]).map(|arrow| {
        let numbers = arrow.attribute("d").expect("a path").split(['M', ' ', 'H', 'V']);
        let numbers: Vec<usize> = numbers.filter_map(|number| number.parse().ok()).collect();
        let arrival = step(*numbers.get(3).unwrap_or(&numbers[1]));
        let late = if arrow.attribute("class") == Some("q-message q-late") { ", late" } else { "" };
        format!(
            "{} at {} -> {} at {arrival}{late}",
            lane(numbers[0]),
            step(numbers[1]),
            lane(numbers[numbers.len() - 1])
        )
    });
    let expected = [
        "bidder at 1 -> Bid vase/7 at 1",
        "Bid vase/7 at 1 -> outside Credit vase/7 at 2",
        "timers at 4 -> Bid vase/7 at 4",
        "outside Credit vase/7 at 2 -> Bid vase/7 at 5, late",
    ];
    assert_eq!(arrows.collect::<Vec<_>>(), expected);

    let bands = of_class(&["q-time"]).map(|band| step(number(band, "y") + number(band, "height")));
    assert_eq!(bands.collect::<Vec<_>>(), [3]);
}

#[test]
fn lanes_follow_rows_that_also_creates_nested_keys_and_other_services() {
    let page = run(&["check", "reports/parcels.life", "--bound", "one", "--format", "html"]).out;
    let document = parsed(&page);
    let of_class = |class: &'static str| {
        document.descendants().filter(move |node| node.attribute("class").is_some_and(|own| own.starts_with(class)))
    };
    let x = |group: Node| group.last_element_child().and_then(|text| text.attribute("x")).map(str::to_owned);

    let lanes: Vec<_> = of_class("q-lane").collect();
    let [.., parcel, trip, carrier] = lanes[..] else { panic!("too few lanes") };
    assert_eq!([parcel, trip, carrier].map(words), ["Parcel a/7", "outside Trip a/7/1", "outside"]);

    let states: Vec<_> = of_class("q-state").filter(|state| x(*state) == x(parcel)).map(words).collect();
    assert_eq!(states, ["absent", "Packed", "Sent", "Lost"]);
    assert!(of_class("q-name").any(|call| words(call) == "Miss(id: a/7/1)"));
}

#[test]
fn the_same_check_gives_the_same_page() {
    assert_eq!(page(examples::violated()), page(examples::violated()));
}

#[test]
fn a_rule_is_shown_as_written_and_its_counterexample_once() {
    assert!(page(examples::loom_agent()).contains("<code>some agent in LoomAgent: agent.conditions is some</code>"));
    let mut report = examples::violated();
    let drawings = |page: &str| page.matches("class=\"sequence\"").count();
    let before = drawings(&page(report.clone()));
    let mut twin = report.rules.iter().find(|rule| rule.name == "shut_desk").expect("it is violated").clone();
    twin.says = "Like `<this>`.".to_owned();
    report.rules.push(twin);
    let page = page(report);
    assert!(drawings(&page) == before && page.contains("Like <code>&lt;this&gt;</code>."));
}

#[test]
fn a_hazard_is_no_rule_that_holds() {
    let report = examples::holds();
    let page = html(report.verdict, std::slice::from_ref(&report));
    let row = |name: &str| page.find(&format!("<tr><th scope=\"row\"><code>{name}</code>")).expect(name);
    let hazard = page[row(&report.findings[0].name)..].lines().next().expect("its row");
    assert!(hazard.contains("can happen") && !hazard.contains("v-holds"), "{hazard}");
    assert!(page.contains(&format!("All {} rules hold", report.rules.len() - report.findings.len())));
    assert!(row("shut_has_note") < row("one_outcome"), "declared rules come first");
}
