/*
 * example.chain within the bound two: 6 commands.
 *
 * Written by `selvedge export`; change the declaration instead.
 *
 * A row is flat: every single value of a record is a column, 0 is what is absent, and a row whose state
 * is 0 is not there; all its other columns are 0 then. Values of one type count from 1 in their order.
 * Events and errors are not part of a world, so they are omitted.
 *
 * The process is at the head of its loop between steps, and each step is one `d_step`, so that there is one
 * state for each world: "states, stored" of `pan` is the number of worlds, the first and empty one among them.
 * The rules over worlds are asserted in a step of their own, which leads from each world to itself.
 *
 *   spin -a FILE && cc -O2 -DSAFETY -DNOREDUCE -o pan pan.c && ./pan -m1000000
 */

#define Int_1 1 /* 1 */
#define Int_2 2 /* 2 */
#define Link_Slack 1 /* Link rests in Slack */
#define Link_Taut 2 /* Link rests in Taut */

typedef Link_row {
    byte state; /* the state, to 2 */
    byte next_; /* next, to 2 */
};
Link_row Link_[2];
hidden Link_row Link_saved[2];

/* by smith */
inline Tie_(row, in_next) {
    if
    :: (Link_[row].state == 0) -> Link_[row].state = Link_Slack; Link_[row].next_ = in_next /* tied: create */
    :: else ->
    if
    :: (Link_[row].state == Link_Slack && Link_[row].next_ != 0 && (Link_[row].next_ == Int_1 -> Link_[0].state : (Link_[row].next_ == Int_2 -> Link_[1].state : 0)) == Link_Taut) -> Link_saved[0].state = Link_[0].state; Link_saved[1].state = Link_[1].state; Link_saved[0].next_ = Link_[0].next_; Link_saved[1].next_ = Link_[1].next_; Link_[row].state = Link_Taut; Link_[row].next_ = 0; Link_[(Link_saved[row].next_ == Int_1 -> 0 : 1)].state = Link_Slack; assert(Link_saved[row].state == 0 || ((Link_[0].state == 0 || Link_[0].state == Link_Slack || Int_1 == (row == 0 -> Int_1 : Int_2)) && (Link_[1].state == 0 || Link_[1].state == Link_Slack || Int_2 == (row == 0 -> Int_1 : Int_2)))) /* one */ /* pulled: move pull, also Link[...] move slip */
    :: else ->
    if
    :: (Link_[row].state == Link_Slack && !((Link_[0].state != 0 && Link_[0].state == Link_Taut) || (Link_[1].state != 0 && Link_[1].state == Link_Taut))) -> Link_saved[0].state = Link_[0].state; Link_saved[1].state = Link_[1].state; Link_[row].state = Link_Taut; assert(Link_saved[row].state == 0 || ((Link_[0].state == 0 || Link_[0].state == Link_Slack || Int_1 == (row == 0 -> Int_1 : Int_2)) && (Link_[1].state == 0 || Link_[1].state == Link_Slack || Int_2 == (row == 0 -> Int_1 : Int_2)))) /* one */ /* first: move pull */
    :: else ->
    assert(Link_[row].state == 0 || Link_[row].state != Link_Taut || ((Link_[0].state == 0 || Link_[0].state == Link_Slack || Int_1 == (row == 0 -> Int_1 : Int_2)) && (Link_[1].state == 0 || Link_[1].state == Link_Slack || Int_2 == (row == 0 -> Int_1 : Int_2)))) /* one */ /* stays: keep */
    fi fi fi
}

inline Cut_(row) {
    if
    :: (Link_[row].state == 0) -> assert(Link_[row].state == 0 || Link_[row].state != Link_Taut || ((Link_[0].state == 0 || Link_[0].state == Link_Slack || Int_1 == (row == 0 -> Int_1 : Int_2)) && (Link_[1].state == 0 || Link_[1].state == Link_Slack || Int_2 == (row == 0 -> Int_1 : Int_2)))) /* one */ /* missing: reject Missing */
    :: else ->
    if
    :: (Link_[row].state != 0) -> Link_[row].state = 0; Link_[row].next_ = 0 /* cut: delete */
    fi fi
}

inline rules() {
    assert((Link_[0].state == 0 || !((Link_[0].state != 0 && Link_[0].state == Link_Taut && Link_[0].state == Link_Taut && Int_1 != Int_1) || (Link_[1].state != 0 && Link_[0].state == Link_Taut && Link_[1].state == Link_Taut && Int_2 != Int_1))) && (Link_[1].state == 0 || !((Link_[0].state != 0 && Link_[1].state == Link_Taut && Link_[0].state == Link_Taut && Int_1 != Int_2) || (Link_[1].state != 0 && Link_[1].state == Link_Taut && Link_[1].state == Link_Taut && Int_2 != Int_2)))) /* apart */;
}

active proctype world() {
    do
    :: d_step { rules() }
    :: d_step { Tie_(0, Int_1) }
    :: d_step { Tie_(0, Int_2) }
    :: d_step { Tie_(1, Int_1) }
    :: d_step { Tie_(1, Int_2) }
    :: d_step { Cut_(0) }
    :: d_step { Cut_(1) }
    od
}
