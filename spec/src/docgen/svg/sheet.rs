//! The diagram as columns of cells: nodes in the even columns, edge labels in the odd ones.
//!
//! An edge that passes a column gets a cell there as well. Cells of a column never overlap, so no label covers another
//! label, a state or another edge.

use super::direction::{Direction, Footprint};
use super::label::Label;
use super::measure;
use super::rank::ranks;
use crate::docgen::diagram::{Diagram, Node, NodeKind};

/// The height of a state with few edges.
pub(super) const NODE_HEIGHT: f64 = 38.0;
/// The font size of a state's name.
pub(super) const NAME_SIZE: f64 = 15.0;
/// The distance between two edges at one side of a state.
const PORT: f64 = 18.0;
/// The radius of the start. The end is slightly larger.
pub(super) const DOT: f64 = 7.0;
/// Half of the space for a start or an end.
const DOT_ROOM: f64 = DOT + 2.0;
/// The space for an edge that passes a column.
pub(super) const LANE: f64 = 7.0;

/// The most cells that edges may need. Their number can grow with the square of the states, and nobody can follow so
/// many lines.
const MAX_EDGE_CELLS: usize = 4_000;

/// The content of a cell.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Content {
    /// The node with this index, with its self-loops above it.
    Node(usize),
    /// The label of the edge with this index.
    Label(usize),
    /// An edge that passes the column.
    Lane,
}

/// A cell in a column. `y` is the position of its line: the middle of a state, or below the first line of a label.
#[derive(Clone, Debug)]
pub(super) struct Cell {
    pub(super) content: Content,
    pub(super) column: usize,
    pub(super) width: f64,
    /// The space above `y`.
    pub(super) up: f64,
    /// The space below `y`.
    pub(super) down: f64,
    pub(super) y: f64,
}

/// The path of an edge through the columns, from left to right.
#[derive(Clone, Debug)]
pub(super) struct Route {
    pub(super) edge: usize,
    /// The cells on the path, including both nodes.
    pub(super) cells: Vec<usize>,
    /// True if the edge points from right to left.
    pub(super) backwards: bool,
    /// The position at the left node, relative to its `y`.
    pub(super) left_port: f64,
    /// The position at the right node, relative to its `y`.
    pub(super) right_port: f64,
}

/// All cells and routes of a diagram.
pub(super) struct Sheet {
    pub(super) direction: Direction,
    pub(super) cells: Vec<Cell>,
    /// The cells of each column, from top to bottom.
    pub(super) columns: Vec<Vec<usize>>,
    pub(super) routes: Vec<Route>,
    /// The label of each edge.
    pub(super) labels: Vec<Label>,
    /// The self-loops of each node.
    pub(super) loops: Vec<Vec<usize>>,
}

impl Sheet {
    /// Creates the cells and routes. `None` if there would be too many.
    pub(super) fn new(diagram: &Diagram, labels: &[Label], direction: Direction) -> Option<Self> {
        let ranks = ranks(diagram);
        let edge_cells: usize = diagram.edges.iter().map(|edge| 2 * ranks[edge.from].abs_diff(ranks[edge.to])).sum();
        if edge_cells > MAX_EDGE_CELLS {
            return None;
        }
        let columns = ranks.iter().max().map_or(0, |last| 2 * last + 1);
        let mut sheet = Self {
            direction,
            cells: Vec::new(),
            columns: vec![Vec::new(); columns],
            routes: Vec::new(),
            labels: labels.to_vec(),
            loops: vec![Vec::new(); diagram.nodes.len()],
        };
        for (index, edge) in diagram.edges.iter().enumerate() {
            if edge.from == edge.to {
                sheet.loops[edge.from].push(index);
            }
        }
        for (index, node) in diagram.nodes.iter().enumerate() {
            sheet.add_node(index, node, 2 * ranks[index]);
        }
        for (index, edge) in diagram.edges.iter().enumerate().filter(|(_, edge)| edge.from != edge.to) {
            sheet.add_route(index, edge.from, edge.to);
        }
        Some(sheet)
    }

    fn add(&mut self, content: Content, column: usize, Footprint { width, up, down }: Footprint) -> usize {
        self.columns[column].push(self.cells.len());
        self.cells.push(Cell { content, column, width, up, down, y: 0.0 });
        self.cells.len() - 1
    }

    /// Nodes are added first, so the cell of a node has the node's index.
    fn add_node(&mut self, index: usize, node: &Node, column: usize) {
        let loops: Vec<&Label> = self.loops[index].iter().map(|edge| &self.labels[*edge]).collect();
        self.add(Content::Node(index), column, self.direction.node_footprint(node, &loops));
    }

    fn add_route(&mut self, edge: usize, from: usize, to: usize) {
        let backwards = self.cells[from].column > self.cells[to].column;
        let (left, right) = if backwards { (to, from) } else { (from, to) };
        let (first, last) = (self.cells[left].column + 1, self.cells[right].column - 1);
        // The label is next to the state at which the edge starts.
        let labelled = if backwards { last } else { first };
        let mut cells = vec![left];
        for column in first..=last {
            let (content, footprint) = if column == labelled {
                (Content::Label(edge), self.direction.label_footprint(&self.labels[edge]))
            } else {
                (Content::Lane, Footprint { width: 0.0, up: LANE, down: LANE })
            };
            cells.push(self.add(content, column, footprint));
        }
        cells.push(right);
        self.routes.push(Route { edge, cells, backwards, left_port: 0.0, right_port: 0.0 });
    }

    /// Distributes the edges over the sides of their states, in the order of the columns, and increases the height of
    /// states if necessary. All edges of a start or an end meet in one point.
    pub(super) fn assign_ports(&mut self) {
        let places = self.places();
        for (node, [mut left, mut right]) in self.sides().into_iter().enumerate() {
            if self.cells[node].down <= DOT_ROOM {
                continue;
            }
            let cells = |route: &usize| &self.routes[*route].cells;
            right.sort_by_key(|route| places[cells(route)[1]]);
            left.sort_by_key(|route| places[cells(route)[cells(route).len() - 2]]);
            for (index, route) in right.iter().enumerate() {
                self.routes[*route].left_port = offset(index, right.len());
            }
            for (index, route) in left.iter().enumerate() {
                self.routes[*route].right_port = offset(index, left.len());
            }
            let needed = offset(left.len().max(right.len()), left.len().max(right.len()));
            let more = (needed - self.cells[node].down).max(0.0);
            self.cells[node].down += more;
            self.cells[node].up += more;
        }
    }

    /// The routes at the left and at the right side of each node.
    fn sides(&self) -> Vec<[Vec<usize>; 2]> {
        let mut sides = vec![[Vec::new(), Vec::new()]; self.loops.len()];
        for (index, route) in self.routes.iter().enumerate() {
            sides[route.cells[0]][1].push(index);
            sides[route.cells[route.cells.len() - 1]][0].push(index);
        }
        sides
    }

    /// The position of each cell in its column.
    pub(super) fn places(&self) -> Vec<usize> {
        let mut places = vec![0; self.cells.len()];
        self.columns
            .iter()
            .flat_map(|column| column.iter().enumerate())
            .for_each(|(place, cell)| places[*cell] = place);
        places
    }

    /// All pairs of cells in adjacent columns that a route connects.
    pub(super) fn links(&self) -> Vec<Link> {
        let sides = self.sides();
        self.routes.iter().flat_map(|route| Self::links_of(route, &sides)).collect()
    }

    /// Lists, for each cell, the links that end in it.
    pub(super) fn by_cell(&self, links: &[Link]) -> Vec<Vec<Link>> {
        let mut by_cell = vec![Vec::new(); self.cells.len()];
        for link in links {
            by_cell[link.left].push(*link);
            by_cell[link.right].push(*link);
        }
        by_cell
    }

    fn links_of(route: &Route, sides: &[[Vec<usize>; 2]]) -> impl Iterator<Item = Link> {
        let last = route.cells.len() - 2;
        let left_share = sides[route.cells[0]][1].len();
        let right_share = sides[route.cells[last + 1]][0].len();
        route.cells.windows(2).enumerate().map(move |(index, pair)| Link {
            left: pair[0],
            right: pair[1],
            left_offset: if index == 0 { route.left_port } else { 0.0 },
            right_offset: if index == last { route.right_port } else { 0.0 },
            left_share: if index == 0 { left_share } else { 1 },
            right_share: if index == last { right_share } else { 1 },
        })
    }
}

/// Two cells in adjacent columns that a route connects.
#[derive(Clone, Copy, Debug)]
pub(super) struct Link {
    pub(super) left: usize,
    pub(super) right: usize,
    /// The position of the line at the left cell, relative to its `y`.
    pub(super) left_offset: f64,
    /// The position of the line at the right cell, relative to its `y`.
    pub(super) right_offset: f64,
    /// The number of edges at this side of the left cell.
    pub(super) left_share: usize,
    /// The number of edges at this side of the right cell.
    pub(super) right_share: usize,
}

/// The position of edge `index` out of `count` at the side of a state.
fn offset(index: usize, count: usize) -> f64 {
    let count = u32::try_from(count).unwrap_or(u32::MAX);
    let index = u32::try_from(index).unwrap_or(u32::MAX);
    PORT * (f64::from(index) - (f64::from(count) - 1.0) / 2.0)
}

/// The width and half of the height of a node.
pub(super) fn node_size(node: &Node) -> (f64, f64) {
    match node.kind {
        NodeKind::Start | NodeKind::End => (2.0 * DOT_ROOM, DOT_ROOM),
        _ => (measure::width(&node.name, NAME_SIZE) * 1.08 + 32.0, NODE_HEIGHT / 2.0),
    }
}
