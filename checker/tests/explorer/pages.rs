//! The content of the explorer's pages.

use crate::explorer::support::Explorer;
use selvedge_tests::Scratch;
use std::time::{Duration, Instant};

fn has(page: &str, all: &[&str]) {
    for words in all {
        assert!(page.contains(words), "{words:?} is not in {page}");
    }
}

#[test]
fn the_first_world_offers_every_command_under_its_outcome() {
    let explorer = Explorer::start(&[]);
    let page = explorer.get(&explorer.first());
    has(&page.body, &["There are no rows.", "No step yet.", "with 25 inputs", "Rejected here"]);
    has(&page.body, &["created</span> absent → <strong>Pending</strong>", "LoomAgentNotFound"]);
    assert_eq!(page.body.matches("class=\"step\"").count(), 25);
    has(&page.body, &["the generated code, the interpreter in lock-step"]);
    assert!(!page.body.contains("no answer"), "every command is answered");
}

#[test]
fn a_world_shows_its_rows_its_path_and_the_changes() {
    let explorer = Explorer::start(&[]);
    let applied = explorer.get(&explorer.get(&explorer.first()).step(&["ApplyLoomAgent", "generation: 1"]));
    has(&applied.body, &["<mark>created</mark>", "Pending", "emits <code>LoomAgentApplied("]);
    let running = explorer.get(&applied.step(&["RecordCheck", "generation: 1", "exit_code: 0", "AgentServe"]));
    has(
        &running.body,
        &[
            "<mark>was Pending</mark>",
            "<tr class=\"changed\"><th scope=\"row\">check</th>",
            "<td><span class=\"faint\">absent</span> → <code>",
            "<tr><th scope=\"row\">observed_generation</th><td><code>1</code></td>",
            "by the move run",
            "model/src/loom_agent.rs:",
            "running when input.exit_code == 0",
        ],
    );
    let deleted = explorer.get(&running.step(&["DeleteLoomAgent"]));
    has(&deleted.body, &["<mark>Deleted</mark>", "There are no rows."]);
}

#[test]
fn rules_have_a_status_in_each_world_and_on_each_step() {
    let explorer = Explorer::start(&[]);
    let running = explorer.get(&format!("{}0.3", explorer.first()));
    has(&running.body, &["✓ holds</span></span><span>never <code>unchecked_run</code>"]);
    has(&running.body, &["– not exercised</span></span><span>always <code>failed_check_refuses</code>"]);
    has(&running.body, &["on the last step</small></span><span>always <code>only_growing</code>"]);
    has(&running.body, &["– not here</span></span><span>hazard <code>job_of_a_server</code>"]);
    has(&running.body, &["leads to hazard</span> job_of_a_server", "none violated"]);
    assert!(!running.body.contains("hazard here"), "{}", running.body);
    let (taken, last) = running.body.split_once("<span aria-current=\"step\">").expect("the last step");
    assert!(taken.contains("<ol><li><a href=") && last.starts_with("<code>RecordCheck"), "{}", running.body);
    let completed = explorer.get(&running.step(&["ObserveRun", "Succeeded"]));
    has(&completed.body, &["⚠ hazard here</span></span><span>hazard <code>job_of_a_server</code>"]);
    assert!(!completed.body.contains("leads to hazard</span> job_of_a_server"), "the danger is here already");
}

#[test]
fn a_search_leads_to_the_nearest_world() {
    let explorer = Explorer::start(&[]);
    let find = |condition: &str| explorer.get(&format!("/search?at=x&q={condition}"));
    let found = find("some+a+in+LoomAgent%3A+a+in+%7BFailed%7D");
    has(&found.body, &["Found after 3 steps", "Searched, nearest first: "]);
    has(&found.body, &["<span class=\"chip\">Failed</span>"]);
    let none = find("some+a+in+LoomAgent%3A+a.conditions+is+some");
    has(&none.body, &["None within the bound", "227 worlds"]);
    assert!(!none.body.contains("cannot be read") && !none.body.contains("cannot be evaluated"), "{}", none.body);
    has(&find("all+a+in+LoomAgent%3A+a+in+%7BFailed%7D").body, &["<h1>Initial world", "1 world."]);
}

#[test]
fn an_invalid_condition_is_explained() {
    let explorer = Explorer::start(&[]);
    for (condition, words) in [
        ("some+a+in+LoomAgent%3A+a+in+%7BFaild%7D", "did you mean <code>Failed</code>?"),
        ("%28", "never closed"),
        ("true%3B+false", "without a <code>;</code>"),
        ("true+false", "expected the end"),
        ("step+of+LoomAgent%3A+before+in+%7BFailed%7D", "a search needs a condition over worlds"),
        ("%3Cscript%3E", "&lt;script&gt;"),
    ] {
        let answer = explorer.get(&format!("/search?q={condition}"));
        assert_eq!(answer.status, 400, "{condition}");
        has(&answer.body, &[words]);
    }
    assert_eq!(explorer.get("/search?q=%ff").status, 400);
    for query in ["/search", "/search?q=", "/search?q=++"] {
        let answer = explorer.get(query);
        assert_eq!(answer.status, 200, "{query}");
        has(&answer.body, &["For example:"]);
    }
}

#[test]
fn a_declaration_is_text_wherever_it_shows() {
    let scratch = Scratch::new("explorer");
    let text = include_str!("../reports/desk.life").replacen(
        "always ",
        "/// <script>alert(1)</script> & \"more\"\n    always ",
        1,
    );
    let path = scratch.file("markup.life", &text);
    let explorer = Explorer::start(&[&path]);
    let page = explorer.get(&explorer.first()).body;
    assert!(!page.contains("<script>alert"), "{page}");
    has(&page, &["&lt;script&gt;alert(1)", "the interpreter alone: no generated code was checked"]);
}

#[test]
fn the_preview_of_a_step_shows_violated_rules() {
    let scratch = Scratch::new("explorer");
    let reach = "reach shut: some d in Desk: d in {Shut};\n    never noted:";
    let path = scratch.file("broken.life", crate::explorer::support::noted_desk().replace("never noted:", reach));
    let explorer = Explorer::start(&[&path, "--bound", "one"]);
    let open = explorer.get(&explorer.get(&explorer.first()).step(&["OpenDesk"]));
    has(&open.body, &["✗ violates</span> noted", "✓ reaches</span> shut"]);
    let shut = explorer.get(&open.step(&["ShutDesk"]));
    has(&shut.body, &["✗ violated</span></span><span>never <code>noted</code>"]);
    has(&explorer.get("/search?at=x&q=some+d+in+Desk%3A+d+in+%7BShut%7D").body, &["Found after 2 steps"]);
}

#[test]
fn every_row_has_a_table_that_marks_changes() {
    let scratch = Scratch::new("explorer");
    let path = scratch.file("two.life", include_str!("../reports/desk.life"));
    let explorer = Explorer::start(&[&path, "--bound", "two"]);
    // `OpenDesk` for both desks, then `ShutDesk` for the first.
    let page = explorer.get(&format!("{}0.1.2", explorer.first()));
    assert_eq!(page.body.matches("<caption>").count(), 2);
    assert_eq!(page.body.matches("<tr class=\"changed\">").count(), 1);
    has(&page.body, &["<mark>was Open</mark>", "&lt;&amp;]]&gt;%|`"]);
}

#[test]
fn a_command_is_issued_and_lands_late() {
    let explorer = Explorer::start(&["--bound", "late"]);
    let applied = explorer.get(&format!("{}0", explorer.first()));
    has(&applied.body, &["Issue now, deliver later", "<span class=\"word\">in flight</span>"]);
    assert!(!applied.body.contains("no answer"), "it comes when the command is executed");
    let check = applied.step(&["RecordCheck", "generation: 1", "exit_code: 0"]);
    let issued = explorer.get(&format!("{check}i"));
    has(
        &issued.body,
        &["In flight</span>", "issued in state Pending", "Commands in flight that can be delivered now:"],
    );
    let landed = explorer.get(&issued.step(&["RecordCheck", "generation: 1", "exit_code: 0"]));
    has(&landed.body, &["<span class=\"chip\">Running</span>", "delivered late, "]);
    assert!(!landed.body.contains("In flight</span>"), "{}", landed.body);
}

#[test]
fn every_ready_made_search_leads_to_its_state_or_hazard() {
    let explorer = Explorer::start(&[]);
    let links = explorer.get(&explorer.first()).links();
    let searches: Vec<_> = links.iter().filter(|link| link.starts_with("/search?")).collect();
    assert!(searches.len() > 12, "{searches:?}");
    for link in searches {
        let (page, name) = (explorer.get(link).body, link.rsplit(['=', '+']).next().expect("a name"));
        let is_here = |item: &str| item.contains("hazard here") && item.contains(&format!("hazard <code>{name}<"));
        assert!(page.contains(&format!("now {name} ")) || page.split("<li>").any(is_here), "{link}");
    }
    assert_eq!(explorer.get("/search?hazard=only_growing").status, 404);
}

#[test]
fn a_page_shows_the_time_and_offers_to_wait_until_a_timer_is_due() {
    let explorer = Explorer::start(&["examples/time/grace.life"]);
    let first = explorer.get(&explorer.first());
    has(&first.body, &["It is 2028-01-01T00:00:00Z."]);
    let validated = explorer.get(&first.step(&["Validate("]));
    has(&explorer.get(&validated.step(&["14 d pass"])).body, &["It is 2028-01-15T00:00:00Z."]);
    has(&explorer.get(&validated.step(&["14 d 1 h pass"])).body, &["A timer has to fire before more time passes."]);
}

/// The text of a page before its drawings, once the check of the bound has ended.
fn top(explorer: &Explorer, link: &str) -> String {
    let deadline = Instant::now() + Duration::from_mins(2);
    while !explorer.get(&explorer.first()).body.contains("is violated within this bound") {
        assert!(Instant::now() < deadline, "the first page names no violation");
        std::thread::sleep(Duration::from_millis(50));
    }
    explorer.get(link).body.split("<svg").next().unwrap_or_default().to_owned()
}

/// The link of the first page leads to the violation, whatever kind of steps its path has.
#[test]
fn a_violation_is_on_top_of_the_first_page_and_of_its_own() {
    let scratch = Scratch::new("explorer");
    let lamps = |rule: &str, bound: &str| {
        format!(
            "context lamps {{ entity Lamp {{ key id: Int; since: Timestamp?; states initial Off, On; move on: Off -> On; move off: On -> Off; }}
             command Flip(id: Int) on Lamp[id] {{
                 made when absent => create; lit when in Off => move on, set {{ since = \"2020-01-01T00:00:00Z\" }}; dark otherwise => move off;
             }} bound b {{ Lamp: 2; {bound} }} {rule} }}"
        )
    };
    let lit = "never r: some lamp in Lamp: lamp in On;";
    let timed = lamps("never r: some l in Lamp: l.since is some && now > l.since + 1h;", "");
    for (text, words) in [
        (lamps(lit, ""), "This world violates <code>r</code>"),
        (lamps(lit, "Lamp.late: 1; start { Lamp[1] in Off } start { each Lamp in Off }"), "This world violates"),
        (lamps("never r: step of Lamp: before in On && after in Off;", ""), "The last step violates <code>r</code>"),
        (lamps("eventually r: all l in Lamp: l in On leads to l in Off;", ""), "This run violates"),
        (timed.replace("\"2020-01-01T00:00:00Z\"", "now"), "This world violates"),
    ] {
        let explorer = Explorer::start(&[&scratch.file("violated.life", &text)]);
        has(&top(&explorer, &explorer.first()), &["<code>r</code> is violated", "href=\"/search?rule=r\""]);
        has(&top(&explorer, "/search?rule=r"), &[words]);
    }
}

#[test]
fn the_name_of_a_state_is_a_search() {
    let explorer = Explorer::start(&[]);
    has(&explorer.get("/search?q=+failed").body, &["Found after 3 steps", "<span class=\"chip\">Failed</span>"]);
    assert!(!explorer.get(&explorer.first()).body.contains("violation"), "LoomAgent has none");
}

#[test]
fn messages_are_one_list_beside_the_diagram_and_no_rows() {
    let explorer = Explorer::start(&["checker/tests/reports/race.life"]);
    let offered = explorer.get(&explorer.get(&explorer.first()).step(&["Offer"]));
    has(
        &offered.body,
        &[
            "class=\"sequence\"",
            "<li><code>Asked</code> from Bid vase/7 to <code>Approve</code> on Credit vase/7, since step 1</li>",
        ],
    );

    let approved = explorer.get(&offered.step(&["Approve", "from Asked"])).body;
    assert_eq!(approved.matches("<caption>").count(), 2, "{approved}");
    assert!(!approved.contains("Stray") && !approved.contains("no message"), "{approved}");
    has(&approved, &["<code>Approved</code> from Credit vase/7"]);
}

#[test]
fn each_creation_takes_the_edge_to_its_own_state() {
    let club = "context club {
        entity Guest { key id: Int; states initial final Seated, initial final Waiting; }
        command Seat(id: Int) on Guest[id] { made when absent => create in Seated; known otherwise => keep; }
        command Queue(id: Int) on Guest[id] { made when absent => create in Waiting; known otherwise => keep; }
        bound one { Guest: 1; }
    }";
    let scratch = Scratch::new("creations");
    let explorer = Explorer::start(&[&scratch.file("club.life", club)]);
    has(&explorer.get(&explorer.first()).body, &["2 possible moves"]);
}
