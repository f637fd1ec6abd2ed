-- example.chain within the bound two: 6 commands.
--
-- Written by `selvedge export`; change the declaration instead.
--
-- A row is flat: every single value of a record is a column, 0 is what is absent, and a row whose state
-- is 0 is not there; all its other columns are 0 then. Values of one type count from 1 in their order.
-- Events and errors are not part of a world, so they are omitted.
--
-- There is one state for each world, the first and empty one among them, and each command with each input is one
-- rule that is always enabled: the states that are found are the worlds, and the rules fired the steps.
--
--   rumur --deadlock-detection off -o pan.c FILE && cc -O3 -march=native -o pan pan.c -lpthread && ./pan

const
  Int_1: 1; -- 1
  Int_2: 2; -- 2
  Link_Slack: 1; -- Link rests in Slack
  Link_Taut: 2; -- Link rests in Taut

type
  Link_key: 0..1;
  Link_row: record
    state: 0..2; -- the state
    next: 0..2; -- next
  end;
  Link_rows: array [Link_key] of Link_row;

var
  Link: Link_rows;

-- by smith
procedure Tie(row: Link_key; in_next: 0..2);
var Link_saved: Link_rows;
begin
  if Link[row].state = 0 then -- tied: create
    Link[row].state := Link_Slack;
    Link[row].next := in_next;
  elsif Link[row].state = Link_Slack & Link[row].next != 0 & (Link[row].next = Int_1 ? Link[0].state : (Link[row].next = Int_2 ? Link[1].state : 0)) = Link_Taut then -- pulled: move pull, also Link[...] move slip
    Link_saved := Link;
    Link[row].state := Link_Taut;
    Link[row].next := 0;
    Link[(Link_saved[row].next = Int_1 ? 0 : 1)].state := Link_Slack;
    assert Link_saved[row].state = 0 | (forall other0: Link_key do Link[other0].state = 0 | Link[other0].state = Link_Slack | (other0 = 0 ? Int_1 : Int_2) = (row = 0 ? Int_1 : Int_2) end) "one";
  elsif Link[row].state = Link_Slack & !(exists other0: Link_key do Link[other0].state != 0 & Link[other0].state = Link_Taut end) then -- first: move pull
    Link_saved := Link;
    Link[row].state := Link_Taut;
    assert Link_saved[row].state = 0 | (forall other0: Link_key do Link[other0].state = 0 | Link[other0].state = Link_Slack | (other0 = 0 ? Int_1 : Int_2) = (row = 0 ? Int_1 : Int_2) end) "one";
  else -- stays: keep
    assert Link[row].state = 0 | Link[row].state != Link_Taut | (forall other0: Link_key do Link[other0].state = 0 | Link[other0].state = Link_Slack | (other0 = 0 ? Int_1 : Int_2) = (row = 0 ? Int_1 : Int_2) end) "one";
  end;
end;

procedure Cut(row: Link_key);
begin
  if Link[row].state = 0 then -- missing: reject Missing
    assert Link[row].state = 0 | Link[row].state != Link_Taut | (forall other0: Link_key do Link[other0].state = 0 | Link[other0].state = Link_Slack | (other0 = 0 ? Int_1 : Int_2) = (row = 0 ? Int_1 : Int_2) end) "one";
  elsif Link[row].state != 0 then -- cut: delete
    Link[row].state := 0;
    Link[row].next := 0;
  else
    error "no outcome answers";
  end;
end;

startstate "nothing is there"
begin
  clear Link; -- all 0
end;

ruleset row: Link_key; in_next: 1..2 do
  rule "Tie" true ==> begin
    Tie(row, in_next);
  end;
end;

ruleset row: Link_key do
  rule "Cut" true ==> begin
    Cut(row);
  end;
end;

invariant "apart"
  forall other0: Link_key do Link[other0].state = 0 | !(exists other1: Link_key do Link[other1].state != 0 & Link[other0].state = Link_Taut & Link[other1].state = Link_Taut & (other1 = 0 ? Int_1 : Int_2) != (other0 = 0 ? Int_1 : Int_2) end) end;
