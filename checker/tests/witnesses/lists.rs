//! Lists and sets.

use super::small::agree;

#[test]
#[ignore = "slow: needs SPIN and rumur"]
fn the_example_lifecycles() {
    // A document is absent, or has 8 forms without an author and 5 with one.
    agree(include_str!("../../../examples/lifecycles/review.life"), 14 * 14);
    agree(include_str!("../../../examples/lifecycles/printer.life"), 366);
}

/// The cart reaches each of the 7 lists and the absent one, with each of the 8 sets.
#[test]
#[ignore = "slow: needs SPIN and rumur"]
fn every_edit_and_query_is_computed_alike() {
    let text = "context small.carts {
        entity Cart { key id: Int; list: List<Int>?; set: Set<Int>; states initial final Open; }
        command Fill(id: Int, list: List<Int>?) on Cart[id] {
            missing when absent => keep;
            filled otherwise => set { list };
        }
        command Edit(id: Int, n: Int, add: Bool) on Cart[id] {
            missing when absent || self.list is none => keep;
            added when input.add && len(self.list) < 2 => set { list = append(self.list, input.n) };
            removed otherwise => set { list = remove(self.list, input.n) };
        }
        command Mark(id: Int, m: Int, add: Bool) on Cart[id] {
            missing when absent => keep;
            added when input.add => set { set = insert(self.set, input.m) };
            removed otherwise => set { set = remove(self.set, input.m) };
        }
        bound few { Cart: 1; list: {none, [5, 1]}; n: {1, 5}; m: {5, -1, 1}; start { Cart[1] in Open { set = [5, 1] } } }
        always least: all c in Cart: len(c.set) == 0 || (first x in c.set: all y in c.set: x <= y);
        always summed: all c in Cart: c.list is some implies sum(x for x in c.list) == len(c.list) + 4 * count(x in c.list: x == 5);
        always marked: step of Cart by Mark: input.add && input.m in after.set || !input.add && !(input.m in after.set);
    }";
    agree(text, 8 * 8);
}
