//! The top of a world's page: violations, and the lifecycle of each entity, with the present states and the possible moves.

use super::super::html::Html;
use super::super::position::{OfferedStep, PathPosition};
use super::super::session::WebSession;
use selvedge_engine::__private::state_graph::Delivery;
use selvedge_engine::__private::support::numbers::plural;
use selvedge_spec::docgen::{AnyState, Diagram, DiagramMarks, Edge, NodeKind, transition_label};
use selvedge_spec::interpret::{self, RowChange, StepResult, Value, World};
use selvedge_spec::ir::{Command, EntityId, MoveId, System};

pub(super) fn section(session: &WebSession, position: &PathPosition, title: &str, notice: &Html) -> Html {
    let mut html = Html::default();
    html.raw("<section id=\"overview\"><div class=\"title\"><h1>").text(title).raw("</h1>");
    if let Some((_, before)) = position.path.split_last() {
        html.raw("<nav class=\"ways\" aria-label=\"Navigation\"><a class=\"back\" rel=\"prev\" href=\"");
        html.text(&session.link(before)).raw("\">Back one step</a><a class=\"first\" href=\"").text(&session.link(&[]));
        html.raw("\">Initial world</a></nav>");
    }
    html.raw("</div>").add(&super::rules::alert(session, position)).add(notice);
    if position.path.is_empty() {
        html.add(&super::checks::status(session));
    }
    html.raw("<p class=\"lead\">Run the system step by step: choose a move in the drawing or a command below, ");
    html.raw("or <a href=\"#find\">go to a state or a hazard</a>.</p>");
    if let Some(world) = position.rows() {
        html.add(&drawings(session, position, world));
    }
    html.add(&super::bound::contents(session)).raw("</section>");
    html
}

/// One drawing for each entity. One of them is unfolded: the entity of the last step, or else the first that can move.
fn drawings(session: &WebSession, position: &PathPosition, world: &World) -> Html {
    let entities = &session.system().entities;
    let drawings = linked_drawings(session, position, world);

    let of_last_step =
        position.steps.last().and_then(|step| entities.iter().position(|it| it.name.text == step.entity));
    let first_with_move = drawings.iter().position(|drawing| !drawing.marks.links.is_empty());
    let unfolded = of_last_step.or(first_with_move).unwrap_or(0);

    let mut html = Html::default();
    for (index, (entity, EntityDrawing { diagram, marks })) in entities.iter().zip(&drawings).enumerate() {
        let states: Vec<&str> = marks.current.iter().map(|state| entity.states[*state].name.as_str()).collect();
        let states = if states.is_empty() { "no rows".to_owned() } else { format!("now {}", states.join(", ")) };

        html.raw(if index == unfolded { "<details open>" } else { "<details>" });
        html.raw("<summary><strong>").text(&entity.name.text).raw("</strong> <span class=\"count\">").text(&states);
        html.raw(" · ").text(&plural(marks.links.len(), "possible move")).raw("</span></summary>");
        html.figure(diagram, &format!("e{index}"), marks).raw("</details>");
    }
    html
}

/// The lifecycle of an entity, with the states of its rows and the links on its edges.
struct EntityDrawing {
    diagram: Diagram,
    marks: DiagramMarks,
}

impl EntityDrawing {
    fn without_links(system: &System, entity: EntityId, world: &World) -> Self {
        let current = world.rows(entity).map(|row| row.state.0).collect();
        let marks = DiagramMarks { current, ..DiagramMarks::default() };
        Self { diagram: Diagram::new(system, entity, AnyState::Once), marks }
    }
}

/// The drawing of each declared entity. An edge links to the first offered step that takes it.
fn linked_drawings(session: &WebSession, position: &PathPosition, world: &World) -> Vec<EntityDrawing> {
    let system = session.system();
    let declared = system.as_declared();
    let entities = (0..declared.entities.len()).map(EntityId);
    let mut drawings: Vec<_> = entities.map(|id| EntityDrawing::without_links(declared, id, world)).collect();

    let now = position.here().map_or(system.clock_start, |here| here.now);
    let at_once = position.offered.iter().filter(|offer| offer.preview.action.way == Delivery::AtOnce);
    for OfferedStep { report, preview } in at_once {
        // The interpreter executes the command again, to learn the move of every row that it changes.
        let (command, input) = &session.input.commands[preview.action.command as usize];
        let Ok(step) = interpret::step_at(system, world, *command, input, now) else { continue };

        for row in row_transitions(system, system.command(*command), &step, world) {
            // The rows that hold messages have no drawing.
            let Some(EntityDrawing { diagram, marks }) = drawings.get_mut(row.entity.0) else { continue };
            let Some(edge) = diagram.edges.iter().position(|edge| row.takes(diagram, edge)) else { continue };

            let path = [&position.path[..], &[preview.action]].concat();
            marks.links.entry(edge).or_insert_with(|| (session.link(&path), report.command.clone()));
        }
    }
    drawings
}

/// The effect of a step on one row, in the terms of a diagram.
struct RowTransition<'a> {
    entity: EntityId,
    /// The index of the row's state before the step, which is also that of its node.
    from: Option<usize>,
    change: &'a RowChange,
    /// The name of the move, or of the transition of a machine.
    label: Option<String>,
}

impl RowTransition<'_> {
    fn takes(&self, diagram: &Diagram, edge: &Edge) -> bool {
        let start = diagram.nodes[edge.from].kind;
        if start == NodeKind::Start {
            return matches!(self.change, RowChange::Created(row) if row.state.0 == edge.to);
        }

        let starts_at_row = start == NodeKind::AnyState || self.from == Some(edge.from);
        if diagram.nodes[edge.to].kind == NodeKind::End {
            starts_at_row && *self.change == RowChange::Deleted
        } else {
            starts_at_row && edge.step == self.label
        }
    }
}

/// The effects of a step on the addressed row, and on all others that it changes.
fn row_transitions<'s>(
    system: &System,
    command: &Command,
    step: &'s StepResult,
    before: &World,
) -> Vec<RowTransition<'s>> {
    let outcome = command.outcome(step.outcome);
    let transition = |entity: EntityId, key: &Value, change: &'s RowChange, taken: Option<MoveId>| {
        let label = if !system.is_machine() {
            taken.map(|id| system.entity(entity).move_(id).wire.clone())
        } else if outcome.is_rejection() {
            None
        } else {
            Some(transition_label(system, command, step.outcome))
        };
        RowTransition { entity, from: before.row(entity, key).map(|row| row.state.0), change, label }
    };

    let mut rows = vec![transition(step.entity, &step.key, &step.change, outcome.taken_move())];
    rows.extend(step.others.iter().map(|other| transition(other.entity, &other.key, &other.change, other.taken)));
    rows
}
