//! Chooses integers for variables of which only the order is known.
//!
//! Each variable lies in a gap of its class. A *chain* is a sequence of variables of one gap, each of which has to be
//! less than the next. The *height* of a variable is the length of the longest chain that ends in it.
//!
//! For example, a path raises a bid three times, so it has the chain `a < b < c`, with the heights 1, 2 and 3. Between
//! the constants 0 and 100, the bids become 1, 2 and 3. Between 0 and 3 they would not fit: that is a [`NarrowGap`].

use super::classes::ValueClasses;
use super::gaps::ValueGap;
use selvedge_spec::interpret::Value;
use selvedge_spec::places::{EXAMPLE_INSTANT, SECOND, ValueSort};

/// A gap that has too few integers for a path.
pub(super) struct NarrowGap {
    pub(super) class: usize,
    pub(super) gap: ValueGap,
}

#[derive(Clone, Copy)]
pub(super) struct OrderedId(usize);

struct OrderedVariable {
    class: usize,
    gap: ValueGap,
    /// The variables that must be greater.
    greater: Vec<OrderedId>,
    height: i128,
}

#[derive(Default)]
pub(super) struct Chains(Vec<OrderedVariable>);

impl Chains {
    /// Adds a variable that lies above the `less` and below the `greater` ones, which are all in the same gap.
    pub(super) fn add(
        &mut self,
        class: usize,
        gap: ValueGap,
        less: &[OrderedId],
        greater: Vec<OrderedId>,
    ) -> OrderedId {
        let new = OrderedId(self.0.len());
        let mut height = 1;
        for lower in less {
            self.0[lower.0].greater.push(new);
            height = height.max(self.0[lower.0].height + 1);
        }

        self.0.push(OrderedVariable { class, gap, greater, height });
        self.raise_heights_above(new);
        new
    }

    /// Lengthens the chains that pass through a new variable.
    fn raise_heights_above(&mut self, new: OrderedId) {
        let mut raised = vec![new];
        while let Some(lower) = raised.pop() {
            let least_height = self.0[lower.0].height + 1;
            for upper in self.0[lower.0].greater.clone() {
                if self.0[upper.0].height < least_height {
                    self.0[upper.0].height = least_height;
                    raised.push(upper);
                }
            }
        }
    }

    /// Checks that each gap has integers for its chains, even if the inputs of one more command lengthen them.
    pub(super) fn check_room(&self, classes: &ValueClasses<'_>) -> Result<(), NarrowGap> {
        for &OrderedVariable { class, gap, height, .. } in &self.0 {
            let needed = height + classes.all[class].inputs_per_command as i128;
            let available = gap.width() - 1;
            if needed > available {
                return Err(NarrowGap { class, gap });
            }
        }
        Ok(())
    }

    /// Chooses the value of a variable: a small integer or a whole second, where the gap allows it.
    pub(super) fn value(&self, id: OrderedId, classes: &ValueClasses<'_>) -> Value {
        let OrderedVariable { class, gap, height, .. } = self.0[id.0];
        let sort = classes.all[class].sort;

        let in_gap = self.0.iter().filter(|other| other.class == class && other.gap == gap);
        let longest_chain = in_gap.map(|other| other.height).fold(height, i128::max);
        // The last unit leads from the top of that chain to the end of the gap.
        let units = longest_chain + 1;

        let has_seconds = sort == ValueSort::Instant && units * SECOND <= gap.width();
        let (origin, unit) = if has_seconds { (EXAMPLE_INSTANT, SECOND) } else { (0, 1) };
        // All chains of the gap start at one base, as near to the origin as the longest of them allows.
        let base = origin.min(gap.high - units * unit).max(gap.low);
        sort.value(base + height * unit)
    }
}
