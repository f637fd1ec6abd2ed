<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="selvedge" tests="119" failures="4" errors="21" time="1.250">
  <testsuite name="office.desk, bound two" tests="23" failures="0" errors="0" skipped="3" time="0.250">
    <properties>
      <property name="declaration" value="checker/tests/a desk.life"/>
      <property name="bound" value="two"/>
      <property name="engine" value="exact"/>
      <property name="subject" value="the interpreter alone: no generated code was checked"/>
      <property name="method" value="explored each identity alone, then all 3 × 3 combinations of their worlds; this assumes that a command reads and writes only the row that it addresses"/>
      <property name="verdict" value="holds"/>
      <property name="commands" value="4"/>
      <property name="worlds" value="9"/>
      <property name="steps" value="36"/>
      <property name="depth" value="4"/>
      <property name="outcomes" value="6/6"/>
      <property name="moves" value="2/2"/>
      <property name="states" value="2/2"/>
      <property name="cells" value="6/6"/>
      <property name="hazards" value="1"/>
    </properties>
    <testcase name="exploration is complete" classname="office.desk.two.exploration"/>
    <testcase name="one_outcome" classname="office.desk.two.builtin"/>
    <testcase name="declared_moves" classname="office.desk.two.builtin"/>
    <testcase name="rejections_change_nothing" classname="office.desk.two.builtin"/>
    <testcase name="keeps_change_nothing" classname="office.desk.two.builtin"/>
    <testcase name="effects_as_declared" classname="office.desk.two.builtin"/>
    <testcase name="others_untouched" classname="office.desk.two.builtin"/>
    <testcase name="events_as_declared" classname="office.desk.two.builtin"/>
    <testcase name="errors_as_declared" classname="office.desk.two.builtin"/>
    <testcase name="read_your_writes" classname="office.desk.two.builtin"/>
    <testcase name="events_rebuild_rows" classname="office.desk.two.builtin"/>
    <testcase name="facts_hold" classname="office.desk.two.builtin"/>
    <testcase name="wire_as_declared" classname="office.desk.two.builtin"/>
    <testcase name="every_outcome_reached" classname="office.desk.two.builtin"/>
    <testcase name="every_move_reached" classname="office.desk.two.builtin"/>
    <testcase name="every_state_reached" classname="office.desk.two.builtin"/>
    <testcase name="every_cell_reached" classname="office.desk.two.builtin"/>
    <testcase name="shut_has_note" classname="office.desk.two.always"/>
    <testcase name="all_shut" classname="office.desk.two.hazard"/>
    <testcase name="every_outcome" classname="office.desk.two.reach"/>
    <testcase name="deleted_rows_gone" classname="office.desk.two.not_applicable">
      <skipped message="The bound has no instance of it."/>
    </testcase>
    <testcase name="eventual_views_converge" classname="office.desk.two.not_applicable">
      <skipped message="The bound has no instance of it."/>
    </testcase>
    <testcase name="rows_come_back" classname="office.desk.two.not_applicable">
      <skipped message="The bound has no instance of it."/>
    </testcase>
  </testsuite>
  <testsuite name="office.desk, bound two" tests="25" failures="2" errors="0" skipped="3" time="0.250">
    <properties>
      <property name="declaration" value="checker/tests/a desk.life"/>
      <property name="bound" value="two"/>
      <property name="engine" value="exact"/>
      <property name="subject" value="the interpreter alone: no generated code was checked"/>
      <property name="method" value="explored each identity alone, then all 3 × 3 combinations of their worlds; this assumes that a command reads and writes only the row that it addresses"/>
      <property name="verdict" value="violated"/>
      <property name="commands" value="4"/>
      <property name="worlds" value="9"/>
      <property name="steps" value="36"/>
      <property name="depth" value="4"/>
      <property name="outcomes" value="6/6"/>
      <property name="moves" value="2/2"/>
      <property name="states" value="2/2"/>
      <property name="cells" value="6/6"/>
      <property name="hazards" value="1"/>
    </properties>
    <testcase name="exploration is complete" classname="office.desk.two.exploration"/>
    <testcase name="one_outcome" classname="office.desk.two.builtin"/>
    <testcase name="declared_moves" classname="office.desk.two.builtin"/>
    <testcase name="rejections_change_nothing" classname="office.desk.two.builtin"/>
    <testcase name="keeps_change_nothing" classname="office.desk.two.builtin"/>
    <testcase name="effects_as_declared" classname="office.desk.two.builtin"/>
    <testcase name="others_untouched" classname="office.desk.two.builtin"/>
    <testcase name="events_as_declared" classname="office.desk.two.builtin"/>
    <testcase name="errors_as_declared" classname="office.desk.two.builtin"/>
    <testcase name="read_your_writes" classname="office.desk.two.builtin"/>
    <testcase name="events_rebuild_rows" classname="office.desk.two.builtin"/>
    <testcase name="facts_hold" classname="office.desk.two.builtin"/>
    <testcase name="wire_as_declared" classname="office.desk.two.builtin"/>
    <testcase name="every_outcome_reached" classname="office.desk.two.builtin"/>
    <testcase name="every_move_reached" classname="office.desk.two.builtin"/>
    <testcase name="every_state_reached" classname="office.desk.two.builtin"/>
    <testcase name="every_cell_reached" classname="office.desk.two.builtin"/>
    <testcase name="shut_has_note" classname="office.desk.two.always"/>
    <testcase name="all_shut" classname="office.desk.two.hazard"/>
    <testcase name="shut_desk" classname="office.desk.two.never">
      <failure type="violated" message="Violated after 2 steps.">Violated after 2 steps.
Nobody shuts &lt;script&gt;alert(1)&lt;/script&gt; a desk.
checker/tests/a desk.life:28
1. OpenDesk(name: &quot;a&quot;)
   opened: absent → Open
   checker/tests/a desk.life:21  opened when absent =&gt; create, emit DeskOpened;
2. ShutDesk(name: &quot;a&quot;, note: &quot;&lt;&amp;]]&gt;%|`\&quot;&quot;)
   shut: Open → Shut by the move shut
   note: absent → &quot;&lt;&amp;]]&gt;%|`\&quot;&quot;
   checker/tests/a desk.life:28  shut when in {Open} =&gt; move shut, set { note }, emit DeskShut;
For `Desk[&quot;a&quot;]`, `state in Shut` is true.</failure>
    </testcase>
    <testcase name="third" classname="office.desk.two.reach">
      <failure type="violated" message="No world and no step within the bound satisfies it.">No world and no step within the bound satisfies it.
checker/tests/a desk.life:44</failure>
    </testcase>
    <testcase name="every_outcome" classname="office.desk.two.reach"/>
    <testcase name="deleted_rows_gone" classname="office.desk.two.not_applicable">
      <skipped message="The bound has no instance of it."/>
    </testcase>
    <testcase name="eventual_views_converge" classname="office.desk.two.not_applicable">
      <skipped message="The bound has no instance of it."/>
    </testcase>
    <testcase name="rows_come_back" classname="office.desk.two.not_applicable">
      <skipped message="The bound has no instance of it."/>
    </testcase>
  </testsuite>
  <testsuite name="office.desk, bound two" tests="23" failures="0" errors="3" skipped="3" time="0.250">
    <properties>
      <property name="declaration" value="checker/tests/a desk.life"/>
      <property name="bound" value="two"/>
      <property name="engine" value="exact"/>
      <property name="subject" value="the interpreter alone: no generated code was checked"/>
      <property name="method" value="explored each identity alone, then all 3 × 3 combinations of their worlds; this assumes that a command reads and writes only the row that it addresses"/>
      <property name="verdict" value="vacuous"/>
      <property name="commands" value="4"/>
      <property name="worlds" value="9"/>
      <property name="steps" value="36"/>
      <property name="depth" value="4"/>
      <property name="outcomes" value="6/7"/>
      <property name="moves" value="2/2"/>
      <property name="states" value="2/2"/>
      <property name="cells" value="6/7"/>
      <property name="hazards" value="1"/>
    </properties>
    <testcase name="exploration is complete" classname="office.desk.two.exploration"/>
    <testcase name="one_outcome" classname="office.desk.two.builtin"/>
    <testcase name="declared_moves" classname="office.desk.two.builtin"/>
    <testcase name="rejections_change_nothing" classname="office.desk.two.builtin"/>
    <testcase name="keeps_change_nothing" classname="office.desk.two.builtin"/>
    <testcase name="effects_as_declared" classname="office.desk.two.builtin"/>
    <testcase name="others_untouched" classname="office.desk.two.builtin"/>
    <testcase name="events_as_declared" classname="office.desk.two.builtin"/>
    <testcase name="errors_as_declared" classname="office.desk.two.builtin"/>
    <testcase name="read_your_writes" classname="office.desk.two.builtin"/>
    <testcase name="events_rebuild_rows" classname="office.desk.two.builtin"/>
    <testcase name="facts_hold" classname="office.desk.two.builtin"/>
    <testcase name="wire_as_declared" classname="office.desk.two.builtin"/>
    <testcase name="every_outcome_reached" classname="office.desk.two.builtin">
      <error type="vacuous" message="never reached: ShutDesk.loud">never reached: ShutDesk.loud
Every declared outcome answers some command.
checker/tests/a desk.life:2</error>
    </testcase>
    <testcase name="every_move_reached" classname="office.desk.two.builtin"/>
    <testcase name="every_state_reached" classname="office.desk.two.builtin"/>
    <testcase name="every_cell_reached" classname="office.desk.two.builtin">
      <error type="vacuous" message="never reached: ShutDesk.loud in Open">never reached: ShutDesk.loud in Open
Every outcome answers in each state in which it can. Commands whose guards read other rows or lists are exempt.
checker/tests/a desk.life:2</error>
    </testcase>
    <testcase name="shut_has_note" classname="office.desk.two.always"/>
    <testcase name="all_shut" classname="office.desk.two.hazard"/>
    <testcase name="loud_is_shut" classname="office.desk.two.always">
      <error type="vacuous" message="It was never exercised within the bound.">It was never exercised within the bound.
checker/tests/a desk.life:43</error>
    </testcase>
    <testcase name="deleted_rows_gone" classname="office.desk.two.not_applicable">
      <skipped message="The bound has no instance of it."/>
    </testcase>
    <testcase name="eventual_views_converge" classname="office.desk.two.not_applicable">
      <skipped message="The bound has no instance of it."/>
    </testcase>
    <testcase name="rows_come_back" classname="office.desk.two.not_applicable">
      <skipped message="The bound has no instance of it."/>
    </testcase>
  </testsuite>
  <testsuite name="office.desk, bound two" tests="23" failures="0" errors="18" skipped="5" time="0.250">
    <properties>
      <property name="declaration" value="checker/tests/a desk.life"/>
      <property name="bound" value="two"/>
      <property name="engine" value="walk"/>
      <property name="subject" value="the interpreter alone: no generated code was checked"/>
      <property name="method" value="executed every command in every world"/>
      <property name="verdict" value="incomplete"/>
      <property name="commands" value="4"/>
      <property name="worlds" value="3"/>
      <property name="steps" value="4"/>
      <property name="depth" value="1"/>
      <property name="outcomes" value="2/6"/>
      <property name="moves" value="0/2"/>
      <property name="states" value="1/2"/>
      <property name="cells" value="2/6"/>
      <property name="hazards" value="0"/>
    </properties>
    <testcase name="exploration is complete" classname="office.desk.two.exploration">
      <error type="incomplete" message="the depth limit was reached">the depth limit was reached
3 worlds · 4 steps · depth 1 · incomplete: the depth limit was reached</error>
    </testcase>
    <testcase name="one_outcome" classname="office.desk.two.builtin">
      <error type="incomplete" message="The search is incomplete: the depth limit was reached.">The search is incomplete: the depth limit was reached.
Exactly one declared outcome answers, and it is the first whose guard holds.
checker/tests/a desk.life:2</error>
    </testcase>
    <testcase name="declared_moves" classname="office.desk.two.builtin">
      <error type="incomplete" message="The search is incomplete: the depth limit was reached.">The search is incomplete: the depth limit was reached.
A row changes its state only along the move that its outcome declares.
checker/tests/a desk.life:2</error>
    </testcase>
    <testcase name="rejections_change_nothing" classname="office.desk.two.builtin">
      <error type="incomplete" message="The search is incomplete: the depth limit was reached.">The search is incomplete: the depth limit was reached.
A rejection changes no row and emits no event.
checker/tests/a desk.life:2</error>
    </testcase>
    <testcase name="effects_as_declared" classname="office.desk.two.builtin">
      <error type="incomplete" message="The search is incomplete: the depth limit was reached.">The search is incomplete: the depth limit was reached.
A step changes each row that it affects exactly as declared.
checker/tests/a desk.life:2</error>
    </testcase>
    <testcase name="events_as_declared" classname="office.desk.two.builtin">
      <error type="incomplete" message="The search is incomplete: the depth limit was reached.">The search is incomplete: the depth limit was reached.
The declared event is emitted with the declared payload, and no other.
checker/tests/a desk.life:2</error>
    </testcase>
    <testcase name="errors_as_declared" classname="office.desk.two.builtin">
      <error type="incomplete" message="The search is incomplete: the depth limit was reached.">The search is incomplete: the depth limit was reached.
The declared error is reported with the declared payload, and no other.
checker/tests/a desk.life:2</error>
    </testcase>
    <testcase name="read_your_writes" classname="office.desk.two.builtin">
      <error type="incomplete" message="The search is incomplete: the depth limit was reached.">The search is incomplete: the depth limit was reached.
Every view is current when the command returns.
checker/tests/a desk.life:2</error>
    </testcase>
    <testcase name="events_rebuild_rows" classname="office.desk.two.builtin">
      <error type="incomplete" message="The search is incomplete: the depth limit was reached.">The search is incomplete: the depth limit was reached.
The events alone are enough to rebuild every row that their commands address.
checker/tests/a desk.life:2</error>
    </testcase>
    <testcase name="facts_hold" classname="office.desk.two.builtin">
      <error type="incomplete" message="The search is incomplete: the depth limit was reached.">The search is incomplete: the depth limit was reached.
Every row has its declared types, and satisfies the facts that the static analysis proved for its state.
checker/tests/a desk.life:2</error>
    </testcase>
    <testcase name="wire_as_declared" classname="office.desk.two.builtin">
      <error type="incomplete" message="The search is incomplete: the depth limit was reached.">The search is incomplete: the depth limit was reached.
The JSON of rows, views, commands and replies is exactly as declared.
checker/tests/a desk.life:2</error>
    </testcase>
    <testcase name="every_outcome_reached" classname="office.desk.two.builtin">
      <error type="incomplete" message="never reached: OpenDesk.reopened, OpenDesk.is-open, ShutDesk.shut, ShutDesk.is-shut">never reached: OpenDesk.reopened, OpenDesk.is-open, ShutDesk.shut, ShutDesk.is-shut
Every declared outcome answers some command.
checker/tests/a desk.life:2</error>
    </testcase>
    <testcase name="every_move_reached" classname="office.desk.two.builtin">
      <error type="incomplete" message="never reached: shut, reopen">never reached: shut, reopen
Every declared move is executed.
checker/tests/a desk.life:2</error>
    </testcase>
    <testcase name="every_state_reached" classname="office.desk.two.builtin">
      <error type="incomplete" message="never reached: Shut">never reached: Shut
Every declared state is reached by some row.
checker/tests/a desk.life:2</error>
    </testcase>
    <testcase name="every_cell_reached" classname="office.desk.two.builtin">
      <error type="incomplete" message="never reached: OpenDesk.is-open in Open, OpenDesk.reopened in Shut, ShutDesk.shut in Open, ShutDesk.is-shut in Shut">never reached: OpenDesk.is-open in Open, OpenDesk.reopened in Shut, ShutDesk.shut in Open, ShutDesk.is-shut in Shut
Every outcome answers in each state in which it can. Commands whose guards read other rows or lists are exempt.
checker/tests/a desk.life:2</error>
    </testcase>
    <testcase name="shut_has_note" classname="office.desk.two.always">
      <error type="incomplete" message="The search is incomplete: the depth limit was reached.">The search is incomplete: the depth limit was reached.
A desk that is shut has a note.
checker/tests/a desk.life:39</error>
    </testcase>
    <testcase name="all_shut" classname="office.desk.two.hazard">
      <error type="incomplete" message="The search is incomplete: the depth limit was reached.">The search is incomplete: the depth limit was reached.
Both desks are shut: nobody works.
checker/tests/a desk.life:41</error>
    </testcase>
    <testcase name="every_outcome" classname="office.desk.two.reach">
      <error type="incomplete" message="never reached: OpenDesk.reopened, OpenDesk.is-open, ShutDesk.shut, ShutDesk.is-shut">never reached: OpenDesk.reopened, OpenDesk.is-open, ShutDesk.shut, ShutDesk.is-shut
checker/tests/a desk.life:42</error>
    </testcase>
    <testcase name="keeps_change_nothing" classname="office.desk.two.not_applicable">
      <skipped message="The search has found no instance of it so far."/>
    </testcase>
    <testcase name="others_untouched" classname="office.desk.two.not_applicable">
      <skipped message="The search has found no instance of it so far."/>
    </testcase>
    <testcase name="deleted_rows_gone" classname="office.desk.two.not_applicable">
      <skipped message="The search has found no instance of it so far."/>
    </testcase>
    <testcase name="eventual_views_converge" classname="office.desk.two.not_applicable">
      <skipped message="The search has found no instance of it so far."/>
    </testcase>
    <testcase name="rows_come_back" classname="office.desk.two.not_applicable">
      <skipped message="The search has found no instance of it so far."/>
    </testcase>
  </testsuite>
  <testsuite name="office.desk, bound one" tests="25" failures="2" errors="0" skipped="5" time="0.250">
    <properties>
      <property name="declaration" value="checker/tests/a desk.life"/>
      <property name="bound" value="one"/>
      <property name="engine" value="exact"/>
      <property name="subject" value="the interpreter alone: no generated code was checked"/>
      <property name="method" value="executed every command in every world"/>
      <property name="verdict" value="violated"/>
      <property name="commands" value="2"/>
      <property name="worlds" value="3"/>
      <property name="steps" value="6"/>
      <property name="depth" value="2"/>
      <property name="outcomes" value="6/6"/>
      <property name="moves" value="2/2"/>
      <property name="states" value="2/2"/>
      <property name="cells" value="6/6"/>
      <property name="hazards" value="0"/>
      <property name="gaps" value="1 left out"/>
    </properties>
    <testcase name="exploration is complete" classname="office.desk.one.exploration"/>
    <testcase name="one_outcome" classname="office.desk.one.builtin"/>
    <testcase name="declared_moves" classname="office.desk.one.builtin"/>
    <testcase name="rejections_change_nothing" classname="office.desk.one.builtin"/>
    <testcase name="keeps_change_nothing" classname="office.desk.one.builtin"/>
    <testcase name="effects_as_declared" classname="office.desk.one.builtin"/>
    <testcase name="events_as_declared" classname="office.desk.one.builtin"/>
    <testcase name="errors_as_declared" classname="office.desk.one.builtin"/>
    <testcase name="read_your_writes" classname="office.desk.one.builtin"/>
    <testcase name="events_rebuild_rows" classname="office.desk.one.builtin"/>
    <testcase name="facts_hold" classname="office.desk.one.builtin"/>
    <testcase name="wire_as_declared" classname="office.desk.one.builtin"/>
    <testcase name="every_outcome_reached" classname="office.desk.one.builtin"/>
    <testcase name="every_move_reached" classname="office.desk.one.builtin"/>
    <testcase name="every_state_reached" classname="office.desk.one.builtin"/>
    <testcase name="every_cell_reached" classname="office.desk.one.builtin"/>
    <testcase name="shut_has_note" classname="office.desk.one.always"/>
    <testcase name="opened" classname="office.desk.one.eventually">
      <failure type="violated" message="This fair run never satisfies the rule: from the initial world on, nothing changes any more.">This fair run never satisfies the rule: from the initial world on, nothing changes any more.
Somebody opens a desk.
checker/tests/a desk.life:43
The goal is not met, because `some a in Desk: a in Open` is false.</failure>
    </testcase>
    <testcase name="bare" classname="office.desk.one.eventually">
      <failure type="violated" message="This fair run never satisfies the rule: after 2 steps, steps 3 to 4 repeat forever.">This fair run never satisfies the rule: after 2 steps, steps 3 to 4 repeat forever.
A closed desk loses its note.
checker/tests/a desk.life:45
1. OpenDesk(name: &quot;a&quot;)
   opened: absent → Open
   checker/tests/a desk.life:21  opened when absent =&gt; create, emit DeskOpened;
2. ShutDesk(name: &quot;a&quot;, note: &quot;n&quot;)
   shut: Open → Shut by the move shut
   note: absent → &quot;n&quot;
   checker/tests/a desk.life:28  shut when in {Open} =&gt; move shut, set { note }, emit DeskShut;
3. OpenDesk(name: &quot;a&quot;)
   reopened: Shut → Open by the move reopen
   note: &quot;n&quot; → absent
   checker/tests/a desk.life:22  reopened when in {Shut} =&gt; move reopen, clear { note }, emit DeskOpened;
4. ShutDesk(name: &quot;a&quot;, note: &quot;n&quot;)
   shut: Open → Shut by the move shut
   note: absent → &quot;n&quot;
   checker/tests/a desk.life:28  shut when in {Open} =&gt; move shut, set { note }, emit DeskShut;
`Desk[&quot;a&quot;]` still waits, because `note is none` is false: `note` is &quot;n&quot;.
`OpenDesk` is among the steps that repeat.
`ShutDesk` is among the steps that repeat.</failure>
    </testcase>
    <testcase name="every_outcome" classname="office.desk.one.reach"/>
    <testcase name="others_untouched" classname="office.desk.one.not_applicable">
      <skipped message="The bound has no instance of it."/>
    </testcase>
    <testcase name="deleted_rows_gone" classname="office.desk.one.not_applicable">
      <skipped message="The bound has no instance of it."/>
    </testcase>
    <testcase name="eventual_views_converge" classname="office.desk.one.not_applicable">
      <skipped message="The bound has no instance of it."/>
    </testcase>
    <testcase name="rows_come_back" classname="office.desk.one.not_applicable">
      <skipped message="The bound has no instance of it."/>
    </testcase>
    <testcase name="all_shut" classname="office.desk.one.not_applicable">
      <skipped message="It is decided within other bounds: two."/>
    </testcase>
  </testsuite>
</testsuites>
