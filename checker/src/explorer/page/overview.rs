//! The top of a world's page: violations, and the lifecycle of each entity, with the present states and the possible moves.

use super::super::html::Html;
use super::super::session::{OfferedStep, PathPosition, WebSession};
use selvedge_engine::state_graph::Delivery;
use selvedge_engine::support::numbers::plural;
use selvedge_spec::docgen::{AnyState, Diagram, DiagramMarks, Edge, NodeKind};
use selvedge_spec::internal::{is_machine, transition_label};
use selvedge_spec::interpret::{self, RowChange, World};
use selvedge_spec::ir::{Command, EntityId, OutcomeId, System};

pub(super) fn section(session: &WebSession, position: &PathPosition, title: &str, notice: &Html) -> Html {
    let mut html = Html::default();
    html.raw("<section id=\"overview\"><div class=\"title\"><h1>").text(title).raw("</h1>");
    if let Some((_, before)) = position.path.split_last() {
        html.raw("<nav class=\"ways\" aria-label=\"Navigation\"><a class=\"back\" rel=\"prev\" href=\"");
        html.text(&session.link(before)).raw("\">Back one step</a><a class=\"first\" href=\"").text(&session.link(&[]));
        html.raw("\">Initial world</a></nav>");
    }
    html.raw("</div>").add(&super::rules::alert(session, position)).add(notice);
    html.raw("<p class=\"lead\">Run the system step by step: choose a move in the drawing or a command below, ");
    html.raw("or <a href=\"#find\">go to a state or a hazard</a>.</p>");
    if let Some(world) = position.rows() {
        html.add(&drawings(session, position, world));
    }
    html.raw("</section>");
    html
}

/// One drawing for each entity. One of them is unfolded: the entity of the last step, or else the first that can move.
fn drawings(session: &WebSession, position: &PathPosition, world: &World) -> Html {
    let system = session.system();
    let mut html = Html::default();
    let marked = marked_diagrams(session, position, world);
    let last_entity = position
        .steps
        .last()
        .and_then(|step| system.entities.iter().position(|entity| entity.name.text == step.entity));
    let open = last_entity.or_else(|| marked.iter().position(|(_, marks)| !marks.links.is_empty())).unwrap_or(0);
    for (index, (entity, (diagram, marks))) in system.entities.iter().zip(&marked).enumerate() {
        let states: Vec<&str> = marks.current.iter().map(|state| entity.states[*state].name.as_str()).collect();
        let states = if states.is_empty() { "no rows".to_owned() } else { format!("now {}", states.join(", ")) };
        html.raw(if index == open { "<details open>" } else { "<details>" });
        html.raw("<summary><strong>").text(&entity.name.text).raw("</strong> <span class=\"count\">").text(&states);
        html.raw(" · ").text(&plural(marks.links.len(), "possible move")).raw("</span></summary>");
        html.figure(diagram, &format!("e{index}"), marks).raw("</details>");
    }
    html
}

/// The label of the edge that an outcome of a machine takes, unless it rejects.
fn machine_label(system: &System, command: &Command, outcome: OutcomeId) -> Option<String> {
    if command.outcome(outcome).is_rejection() { None } else { Some(transition_label(system, command, outcome)) }
}

/// The diagram of each entity. An edge links to the first offered step that takes it.
fn marked_diagrams(session: &WebSession, position: &PathPosition, world: &World) -> Vec<(Diagram, DiagramMarks)> {
    let system = session.system();
    let unlinked = (0..system.as_declared().entities.len()).map(EntityId).map(|id| {
        let current = world.rows(id).map(|row| row.state.0).collect();
        (Diagram::new(system.as_declared(), id, AnyState::Once), DiagramMarks { current, ..DiagramMarks::default() })
    });
    let mut all: Vec<_> = unlinked.collect();
    let now = position.here().map_or(system.clock_start, |here| here.now);

    // The interpreter executes each offered command again, to learn the move of every row that it changes.
    let at_once = position.offered.iter().filter(|offer| offer.preview.act.way == Delivery::AtOnce);
    for OfferedStep { report, preview } in at_once {
        let (command, input) = &session.input.commands[preview.act.command as usize];
        let Ok(step) = interpret::step_at(system, world, *command, input, now) else { continue };
        let addressed =
            (step.entity, &step.key, &step.change, system.command(*command).outcome(step.outcome).taken_move());
        let others = step.others.iter().map(|other| (other.entity, &other.key, &other.change, other.taken));
        for (entity, key, change, taken) in std::iter::once(addressed).chain(others) {
            // The rows that hold messages have no diagram.
            let Some((diagram, marks)) = all.get_mut(entity.0) else { continue };
            let state_before = world.row(entity, key).map(|row| row.state.0);
            let label = if is_machine(system) {
                machine_label(system, system.command(*command), step.outcome)
            } else {
                taken.map(|id| system.entity(entity).move_(id).wire.clone())
            };
            if let Some(edge) =
                diagram.edges.iter().position(|edge| takes_edge(diagram, edge, state_before, change, label.as_deref()))
            {
                let link = || (session.link(&[&position.path[..], &[preview.act]].concat()), report.command.clone());
                marks.links.entry(edge).or_insert_with(link);
            }
        }
    }
    all
}

/// Returns true if a change takes an edge. `state` is that of the row before, and `label` names its move.
fn takes_edge(diagram: &Diagram, edge: &Edge, state: Option<usize>, change: &RowChange, label: Option<&str>) -> bool {
    // The node of a state has the index of that state.
    match (diagram.nodes[edge.from].kind, diagram.nodes[edge.to].kind) {
        (NodeKind::Start, _) => matches!(change, RowChange::Created(row) if row.state.0 == edge.to),
        // Any other edge must start at the state of the row, or at the node that stands for all states.
        (from, _) if from != NodeKind::AnyState && state != Some(edge.from) => false,
        (_, NodeKind::End) => *change == RowChange::Deleted,
        _ => edge.step.as_deref() == label,
    }
}
