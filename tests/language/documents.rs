//! Compares the documents of `LoomAgent` with committed files, and tests documents for names with special characters.
//!
//! `SELVEDGE_BLESS=1 cargo test --workspace --test language documents::` updates the files.

use selvedge_spec::docgen::{self, AnyState, Diagram, Edge, Node, NodeKind, Taker};
use selvedge_spec::ir::{EntityId, System};
use selvedge_spec::{declare, export, source};
use serde_json::Value;
use std::path::Path;

const LOOM_AGENT: &str = include_str!("../../model/src/loom_agent.rs");

fn loom_agent() -> System {
    let mut found = source::lifecycles(LOOM_AGENT).expect("the model is made of tokens");
    let declared = declare(found.remove(0));
    declared.into_valid().map_err(|declared| declared.diagnostics).expect("the model's declaration is sound").0
}

/// Compares a document with the committed file, or updates the file.
fn golden(name: &str, document: &str) {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("language/golden").join(name);
    selvedge_tests::assert_expected(path, document);
}

#[test]
fn page() {
    golden("loom_agent.md", &docgen::markdown(&loom_agent()));
}

#[test]
fn diagrams() {
    let system = loom_agent();
    golden("loom_agent.mmd", &docgen::mermaid(&system, EntityId(0)));
    golden("loom_agent.dot", &docgen::dot(&system, EntityId(0)));
    golden("loom_agent.svg", &docgen::svg(&system, EntityId(0)));
    golden("loom_agent.each.svg", &Diagram::new(&system, EntityId(0), AnyState::Each).svg());
}

/// The exported formats: JSON Schema, `OpenAPI`, the declaration as JSON, the Kubernetes resource, and a TLA+ module.
#[test]
fn exports() {
    let system = loom_agent();
    let document = |name: &str, document: &Value| golden(name, &format!("{document:#}\n"));
    document("loom_agent.schema.json", &export::schema(&system));
    document("loom_agent.openapi.json", &export::openapi(&system).expect("it can be exported"));
    document("loom_agent.declaration.json", &export::declaration(&system));
    document(
        "loom_agent.crd.json",
        &export::crd(&system, EntityId(0), "loom.beyond10x.dev").expect("it can be exported"),
    );
    golden("loom_agent.s.tla", &export::tla(&system, 0, true).expect("it can be exported"));
}

/// A small system for SPIN and rumur. These languages assign one value after another, so a value that addresses another
/// row has to be copied before it is cleared.
#[test]
fn a_small_system_for_other_checkers() {
    let text = "context example.chain {
        actor smith;
        entity Link {
            key link: Int;
            next: ref Link?;
            states initial Slack, Taut;
            move pull: Slack -> Taut;
            move slip: Taut -> Slack;
        }
        command Tie(link: Int, next: ref Link) on Link[link] by smith {
            tied   when absent => create, set { next };
            pulled when in Slack && self.next is some && Link[self.next] in Taut
                => move pull, clear { next }, also Link[self.next] { move slip };
            first  when in Slack && !(some other in Link: other in Taut) => move pull;
            stays  otherwise   => keep;
        }
        error Missing { link: Int }
        #[allow(command_without_actor, reason = \"anybody may\")]
        command Cut(link: Int) on Link[link] {
            missing when absent  => reject Missing;
            cut     when present => delete;
        }
        bound two { Link: 2; next: {1, 2}; }
        always apart: all link in Link: !(some other in Link: link in Taut && other in Taut && other.link != link.link);
        always one: step of Link: after in Taut implies all other in Link: other in Slack || other.link == after.link;
    }";
    let declared = declare(source::tokens(text).expect("tokens")).into_valid();
    let system = declared.unwrap_or_else(|unsound| panic!("{:#?}", unsound.diagnostics)).0;
    golden("chain.pml", &export::promela(&system, 0, true).expect("it can be exported"));
    golden("chain.m", &export::murphi(&system, 0, true).expect("it can be exported"));
}

/// The page lists the actors first, and names the actor of each command.
#[test]
fn the_page_names_the_actor_of_each_command() {
    let text = "context rooms {
        /// Keeps warm.
        actor thermostat;
        entity Heater { key room: Int; states initial final On; }
        command Heat(room: Int) on Heater[room] by thermostat { on when absent => create; warm otherwise => keep; }
        #[allow(command_without_actor, reason = \"anybody may\")]
        command Look(room: Int) on Heater[room] { on when absent => create; seen otherwise => keep; }
    }";
    let page = docgen::markdown(&declare(source::tokens(text).expect("tokens")).into_valid().expect("it is sound").0);
    for told in [
        "| `thermostat` | `Heat` | Keeps warm. |",
        "| anybody | `Look` |",
        "names. `thermostat` issues it.",
        "1 actor ·",
    ] {
        assert!(page.contains(told), "{told}\n{page}");
    }
}

/// Every illegal pair of states is listed as `A may not become B`, in declared order.
#[test]
fn the_page_lists_the_illegal_pairs() {
    let page = docgen::markdown(&loom_agent());
    let pairs: Vec<_> = page.lines().filter(|line| line.contains(" may not become ")).collect();
    assert_eq!(pairs.len(), 19);
    assert_eq!(pairs[0], "- Completed may not become Degraded");
    assert_eq!(pairs[18], "- Running may not become Refused");
}

/// A move that starts in every state is drawn as one edge, or as one for each state.
#[test]
fn any_state_is_drawn_once_or_from_each() {
    let system = loom_agent();
    let respecify = |any| {
        let diagram = Diagram::new(&system, EntityId(0), any);
        diagram.edges.iter().filter(|edge| edge.step.as_deref() == Some("respecify")).count()
    };
    assert_eq!((respecify(AnyState::Once), respecify(AnyState::Each)), (1, 6));
}

#[test]
fn every_row_of_a_table_has_the_columns_of_its_head() {
    let text = r#"
        /// Guards with `||` and a wire name with bars.
        context bars {
            record Note { a: Int as "x|y\n|", b: Bool }
            /// One | two
            ///
            /// three
            entity Door { key number: Int; note: Note?; states initial final Shut; }
            event Hung { number: Int }
            command Hang(number: Int, note: Note?, hard: Bool) on Door[number] {
                hung when absent && (input.hard || input.number == 3) => create, set { note }, emit Hung;
                stays otherwise => keep;
            }
        }
    "#;
    // Without `#[allow]`s the example has lint errors, which do not matter for the page.
    let declared = declare(source::tokens(text).expect("the text is made of tokens"));
    let page = docgen::markdown(&declared.system.expect("the context can be made out"));
    assert!(page.contains(r"x\|y"), "the bar of the wire name is escaped");
    let mut columns = None;
    for line in page.lines() {
        let count = line.replace("\\|", "").matches('|').count();
        if line.starts_with('|') {
            assert_eq!(*columns.get_or_insert(count), count, "{line}");
        } else {
            columns = None;
        }
    }
}

/// The smallest diagrams: one without nodes, and one without edges.
#[test]
fn a_diagram_may_be_empty() {
    let empty = Diagram { title: "Nothing".into(), nodes: Vec::new(), edges: Vec::new() };
    assert!(empty.svg().ends_with("</svg>\n"));
    let node = Node { kind: NodeKind::State, name: "Alone".into(), docs: String::new() };
    let alone = Diagram { nodes: vec![node], ..empty };
    assert!(alone.svg().contains(">Alone</text>"));
}

/// A diagram whose names consist of special characters.
fn hostile() -> Diagram {
    let node = |kind, name: &str| Node { kind, name: name.into(), docs: "a \"b\"\n<c>".into() };
    let nodes =
        vec![node(NodeKind::Initial, "A<&\"'|;:\\"), node(NodeKind::State, "end"), node(NodeKind::Final, "\u{1}]]>")];
    let taker = Taker { command: "C\\N{x}".into(), outcome: "<o>&#35;\n".into() };
    let edge = |from, to| Edge { from, to, step: Some("m\"-->%%".into()), takers: vec![taker.clone()] };
    Diagram { title: "<title> & \"more\"\n".into(), nodes, edges: vec![edge(0, 1), edge(1, 0), edge(1, 2), edge(1, 1)] }
}

#[test]
fn no_name_breaks_out_of_a_diagram() {
    let svg = hostile().svg();
    let outside_style = svg.replace(&svg[svg.find("<style>").unwrap_or(0)..svg.find("</style>").unwrap_or(0)], "");
    assert!(outside_style.contains("A&lt;&amp;&quot;&#39;|;:\\"));
    assert!(!outside_style.contains("<o>") && !outside_style.contains('\u{1}'));
    let tags = outside_style.matches('<').count();
    assert_eq!(tags, outside_style.matches('>').count(), "every bracket belongs to a tag");

    let mermaid = hostile().mermaid();
    assert!(mermaid.contains("state \"end\" as state_1"), "a word of the grammar is no id");
    let labels = mermaid.lines().filter_map(|line| line.split_once(" --> "));
    for (_, label) in labels {
        let text = label.split_once(": ").map_or("", |(_, text)| text).replace("<br/>", "");
        let harmless = |c: char| c.is_alphanumeric() || " _-.,@()#;".contains(c);
        assert!(text.chars().all(harmless), "{text}");
    }

    let dot = hostile().dot();
    assert!(dot.starts_with("digraph \"<title> & \\\"more\\\"\\n\" {"));
    assert!(dot.contains("<b>m&quot;--&gt;%%</b>"));
}

/// The boxes of states never overlap, for any lifecycle.
#[test]
fn states_do_not_overlap_in_a_picture() {
    for any in [AnyState::Once, AnyState::Each] {
        let svg = Diagram::new(&loom_agent(), EntityId(0), any).svg();
        let boxes: Vec<_> = svg.lines().filter_map(rectangle).collect();
        assert!(boxes.len() >= 6);
        for (index, a) in boxes.iter().enumerate() {
            for b in &boxes[index + 1..] {
                let apart = a[0] + a[2] <= b[0] || b[0] + b[2] <= a[0] || a[1] + a[3] <= b[1] || b[1] + b[3] <= a[1];
                assert!(apart, "{a:?} and {b:?} overlap");
            }
        }
    }
}

/// A final state has a second border inside the first, at the same distance on each side.
#[test]
fn a_final_state_has_two_borders() {
    let node = Node { kind: NodeKind::Final, name: "Done".into(), docs: String::new() };
    let svg = Diagram { title: "Ends".into(), nodes: vec![node], edges: Vec::new() }.svg();
    let boxes: Vec<_> = svg.lines().filter_map(rectangle).collect();
    let [outer, inner] = boxes[..] else { panic!("two borders: {boxes:?}") };
    let between =
        |side: usize| [inner[side] - outer[side], (outer[side] + outer[side + 2]) - (inner[side] + inner[side + 2])];
    let gaps = [between(0), between(1)].concat();
    assert!(gaps.iter().all(|gap| (gap - 3.5).abs() < 0.01), "{gaps:?}");
}

/// The x and y position, the width and the height of a state's box.
fn rectangle(line: &str) -> Option<[f64; 4]> {
    let rest = line.strip_prefix("<rect x=\"")?;
    let numbers: Vec<f64> = rest.split('"').filter_map(|part| part.parse().ok()).collect();
    numbers.get(..4)?.try_into().ok()
}
