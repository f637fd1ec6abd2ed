//! The style of the formatter, shown by one text with all constructs.

use crate::format::set;

const BEFORE: &str = r#"// A shop.
/// Sells.
context   a.shop@"1"{   // the only one
wire{record fields:camelCase;outcomes:"kebab-case"}
newtype  Id ( String ) ;
#[allow(unused_type,reason="later")] enum Kind{A,B,}


enum Tone{Low,High}
record Part{name:String as "n",sizes:List<List<Int>>?,when:Timestamp?}
record Wide{first_of_all:String,second_of_all:String,third_of_all:String,fourth_of_all:String,fifth_of_all:String}
record Told{
 /// What.
 a:Int,b:Int // the other
}
entity Order{key id:Id;note:String?;/* kept */states initial New,Paid,final Gone;move pay:New->Paid;move drop:{New,Paid}->Gone;move back:any->New;}
entity Long{key id:Int;states
/// Nobody knows yet.
initial Unknown,Known,
// the end
final Forgotten;}
event Sold{id:Id}  error No{id:Id}
command Pay(id:Id,note:String?)on Order[id]{
// first
unknown when absent=>reject No;   // gone
  paid when in{New}&&(input.note is none||!(self.note is some))=>move pay,set{note,kind=A},emit Sold{id=input.id};
long when self.note is some&&self.note=="a very long note indeed"&&input.note is some&&input.note!="another very long note"=>keep;
kept otherwise=>keep;}
command Wide(id:Id,first_input_of_all:String,second_input_of_all:String,third_input:String,fourth_input:String)on Order[id]{kept otherwise=>keep;}
bound s{Order:1;id:{"a","b"};n:-1..=3;}
always short:all o in Order:o.note is some implies o in{New,Paid};
never long:some o in Order:o.note is some&&o.note=="some words"&&o in{New,Paid}||o.note is none&&o in{Gone}&&1<-1;
reach every outcome,every move;
// the end
}
// after
"#;

const AFTER: &str = r#"// A shop.
/// Sells.
context a.shop @ "1" {
    // the only one
    wire { record fields: camelCase; outcomes: "kebab-case" }
    newtype Id(String);
    #[allow(unused_type, reason = "later")]
    enum Kind {
        A,
        B,
    }

    enum Tone { Low, High }
    record Part { name: String as "n", sizes: List<List<Int>>?, when: Timestamp? }
    record Wide {
        first_of_all: String,
        second_of_all: String,
        third_of_all: String,
        fourth_of_all: String,
        fifth_of_all: String
    }
    record Told {
        /// What.
        a: Int,
        b: Int // the other
    }
    entity Order {
        key id: Id;
        note: String?;
        /* kept */
        states initial New, Paid, final Gone;
        move pay: New -> Paid;
        move drop: {New, Paid} -> Gone;
        move back: any -> New;
    }
    entity Long {
        key id: Int;
        states
            /// Nobody knows yet.
            initial Unknown,
            Known,
            // the end
            final Forgotten;
    }
    event Sold { id: Id }
    error No { id: Id }
    command Pay(id: Id, note: String?) on Order[id] {
        // first
        unknown when absent => reject No; // gone
        paid    when in {New} && (input.note is none || !(self.note is some))
            => move pay, set { note, kind = A }, emit Sold { id = input.id };
        long    when self.note is some && self.note == "a very long note indeed" && input.note is some
                && input.note != "another very long note"
            => keep;
        kept    otherwise   => keep;
    }
    command Wide(
        id: Id,
        first_input_of_all: String,
        second_input_of_all: String,
        third_input: String,
        fourth_input: String
    ) on Order[id] {
        kept otherwise => keep;
    }
    bound s { Order: 1; id: {"a", "b"}; n: -1..=3; }
    always short: all o in Order: o.note is some implies o in {New, Paid};
    never long: some o in Order:
        o.note is some && o.note == "some words" && o in {New, Paid} || o.note is none && o in {Gone} && 1 < -1;
    reach every outcome, every move;
    // the end
}
// after
"#;

#[test]
fn the_style_is_this() {
    let set = set(BEFORE);
    for (line, (found, expected)) in set.lines().zip(AFTER.lines()).enumerate() {
        assert_eq!(found, expected, "line {}:\n{set}", line + 1);
    }
    assert_eq!(set, AFTER);
}

/// An outcome that changes other rows has a line for each of them if one line would be too long.
#[test]
fn an_outcome_with_other_rows_is_broken_where_it_is_too_long() {
    let outcome = |also: &str| {
        format!("context a {{ command Pay(id: Id) on Order[id] {{ paid otherwise => move pay{also}; }} }}")
    };
    let one = ", also Parcel[input.parcel] { move send }";
    let told = |also: &str| super::set(&outcome(also)).lines().skip(2).map(str::to_owned).collect::<Vec<_>>();
    assert_eq!(told(one)[0], format!("        paid otherwise => move pay{one};"));
    let two =
        format!("{one}, also each other in Order: other in {{New}} && other.customer == self.customer {{ move drop }}");
    let expected = [
        "        paid otherwise",
        "            => move pay,",
        "                also Parcel[input.parcel] { move send },",
        "                also each other in Order: other in {New} && other.customer == self.customer { move drop };",
    ];
    assert_eq!(told(&two)[..4], expected);
}

/// A minus after a number subtracts and stands between spaces; another belongs to the number after it.
#[test]
fn a_minus_is_set_by_its_meaning() {
    let before =
        "context a { command P(n: Int) on O[n] { p when a.b-1==-2&&(a)-c[1]-d>=0-(-3)||min(-1,2-3)!=-4 => keep; } }";
    let after = "when a.b - 1 == -2 && (a) - c[1] - d >= 0 - (-3) || min(-1, 2 - 3) != -4 => keep;";
    let set = set(before);
    assert!(set.contains(after), "{set}");
}

#[test]
fn a_field_or_input_with_the_name_of_a_keyword_is_spaced_like_any_other() {
    let words = ["by", "like", "of", "on", "rows", "to", "within"];
    let guards = [
        "X - 1 > 0",
        "1 + X * 2 == (X & 1)",
        "X[0] > X[1]",
        "[1, 2].contains(&X)",
        "if X { true } else { false }",
        "match X { 0 => true, _ => false }",
    ];
    let formatted = |guard: &str| set(&format!("machine M {{ states initial final On; go: On when {guard}; }}"));
    for name in words.into_iter().flat_map(|word| [word.to_owned(), format!("self.{word}")]) {
        let plain = "q".repeat(name.len());
        for guard in guards {
            let expected = formatted(&guard.replace('X', &plain)).replace(&plain, &name);
            assert_eq!(formatted(&guard.replace('X', &name)), expected);
        }
    }
    for guard in ["self.items.iter().all(|it| *it > 0)", "[1, 2].contains(&self.when)", "self.when - self.some - 1 > 0"]
    {
        assert!(formatted(guard).contains(&format!("when {guard};")), "{}", formatted(guard));
    }
}

#[test]
fn an_example_is_set_off_from_like() {
    for alias in ["type A = a::B like -1, 2;", "type A = Vec<u8> like [1], [];", "type A = [u8; 1] like [1];"] {
        let set = set(&format!("context a {{ {alias} }}"));
        assert!(set.contains(alias), "{set}");
    }
}

/// Effects that are too long get a line each, and so do the fields of one that is still too long.
#[test]
fn long_effects_are_broken() {
    let fields: Vec<String> = (0..6).map(|at| format!("field_number_{at} = input.value_number_{at}")).collect();
    let lines = |count: usize| {
        let effects = format!("create, set {{ {} }}, emit Made", fields[..count].join(", "));
        let once =
            set(&format!("context a {{ command Make(id: Id) on Order[id] {{ made when absent => {effects}; }} }}"));
        assert_eq!(set(&once), once);
        assert!(once.lines().all(|line| line.len() <= 140), "{once}");
        once.lines().skip(2).map(str::to_owned).collect::<Vec<_>>()
    };
    assert!(lines(2)[0].ends_with("emit Made;"));
    assert_eq!(lines(4)[..2], ["        made when absent", "            => create,"]);
    let opened = lines(6);
    assert_eq!(opened[2..4], ["                set {".to_owned(), format!("                    {},", fields[0])]);
    assert_eq!(opened[9..11], ["                },", "                emit Made;"]);
}
