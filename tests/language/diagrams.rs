//! The geometry of rendered diagrams, and the outcomes on their edges.

use fastrand::Rng;
use selvedge_spec::docgen::{AnyState, Diagram, DiagramMarks, Edge, Node, NodeKind};
use selvedge_spec::ir::EntityId;
use selvedge_spec::{declare, source};

/// A chain of states, and further moves between random ones.
fn random_diagram(random: &mut Rng, states: usize) -> Diagram {
    let node = |at| Node { kind: NodeKind::State, name: format!("S{at}{}", "x".repeat(at % 3)), docs: String::new() };
    let further = (0..states / 2 + 2).map(|_| (random.usize(..states), random.usize(..states)));
    let pairs = (1..states).map(|to| (to - 1, to)).chain(further);
    let edges = pairs.map(|(from, to)| Edge { from, to, step: Some("m".into()), takers: Vec::new() }).collect();
    Diagram { title: "Random".into(), nodes: (0..states).map(node).collect(), edges }
}

fn numbers(text: &str) -> Vec<f64> {
    text.split(|own: char| !own.is_ascii_digit() && !"-.".contains(own)).filter_map(|part| part.parse().ok()).collect()
}

fn after<'t>(text: &'t str, start: &str, end: &str) -> &'t str {
    text.split_once(start).and_then(|(_, rest)| rest.split(end).next()).expect(start)
}

/// A browser turns the arrowhead along the last segment of its path, and draws it before the path's end. So it is
/// visible if that segment comes from outside the target's box and ends at its border.
#[test]
fn every_arrow_has_its_head_at_its_target() {
    let mut backwards = 0;
    for seed in 0..100 {
        let random = &mut Rng::with_seed(seed);
        let states = random.usize(2..9);
        let diagram = random_diagram(random, states);
        let figure = diagram.figure("d", &DiagramMarks::default());
        for svg in [&diagram.svg(), after(&figure, "lifecycle across", "</svg>")] {
            let arrows = svg.split("<g class=\"edge\">").skip(1).filter(|edge| edge.contains("</title>\n<path"));
            assert_eq!(arrows.clone().count(), diagram.edges.iter().filter(|edge| edge.from != edge.to).count());
            for arrow in arrows {
                let target = format!(">{}</text>", after(arrow, " to ", " by "));
                let state = svg.split("<g class=\"state\">").skip(1).find(|state| state.contains(&target));
                let [left, top, width, height, ..] = numbers(state.expect("the target"))[..] else { panic!("{svg}") };
                let [.., before, level, x, y] = numbers(after(arrow, " d=\"", "\""))[..] else { panic!("{arrow}") };
                let enters_left = (x - left).abs() < 1.0 && before < x;
                let enters_right = (x - left - width).abs() < 1.0 && before > x;
                let is_level = (level - y).abs() < 0.2 && (top..=top + height).contains(&y);
                assert!((enters_left || enters_right) && is_level, "seed {seed}: {arrow}");
                backwards += usize::from(enters_right);
            }
        }
    }
    assert!(backwards > 100, "{backwards}");
}

#[test]
fn the_size_of_a_large_drawing_is_linear_and_it_has_every_arrow() {
    for states in [200, 2_000] {
        let diagram = random_diagram(&mut Rng::with_seed(1), states);
        let svg = diagram.svg();
        assert_eq!(svg.matches("<g class=\"edge\">").count(), diagram.edges.len());
        assert!(svg.len() < 600 * diagram.edges.len(), "{} bytes for {states} states", svg.len());
    }
}

#[test]
fn changes_by_also_are_drawn_from_the_states_that_the_guards_permit() {
    let text = "context a {
        entity Order { key id: Int; states initial final Open; }
        entity Parcel {
            key id: Int; states initial Packed, Sent, final Lost;
            move send: Packed -> Sent; move lose: {Packed, Sent} -> Lost;
        }
        command Run(id: Int, parcel: Int) on Order[id] {
            opened when absent                          => create;
            packed when Parcel[input.parcel] is none    => delete, also Parcel[input.parcel] { create };
            sent   when Parcel[input.parcel] in Packed  => delete, also Parcel[input.parcel] { move send };
            lost   when Parcel[input.parcel] in Sent    => delete, also each p in Parcel: p in Sent { move lose };
            gone   otherwise                            => delete, also Parcel[input.parcel] { delete };
        }
    }";
    let (system, _) = declare(source::tokens(text).expect("tokens")).into_valid().expect("it is valid");
    let mermaid = Diagram::new(&system, EntityId(1), AnyState::Once).mermaid();
    let arrows: Vec<&str> = mermaid.lines().map(str::trim).filter(|line| line.contains("-->")).collect();
    let expected = [
        "[*] --> Packed: Run packed (also)",
        "Packed --> Sent: send<br/>Run sent (also)",
        "Packed --> Lost: lose",
        "Sent --> Lost: lose<br/>Run lost (also)",
        "Lost --> [*]: Run gone (also)",
    ];
    assert_eq!(arrows, expected);
}
