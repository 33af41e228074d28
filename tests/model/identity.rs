//! A firm moves in by sheets. Its customers and suppliers are each numbered from 1, its stock is counted with and
//! without lots, imports are undone, and two clerks import at once.

use crate::answers::{same, same_rows, whole};
use crate::dice::Dice;
use crate::office::{Office, Outcome, items};
use crate::story::Story;
use crate::{play_firms, setting};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use test_support::poll;

const PRODUCTS: [&str; 2] = ["CUP", "POT"];
const LOTS: [Option<&str>; 4] = [None, Some("A"), Some("B"), Some("C")];
const CUSTOMERS: [&str; 3] = ["Zeller Wohnen GmbH", "Veenlaken BV", "Brink AB"];
const SUPPLIERS: [&str; 3] = ["Hengda Ltd", "Anji Bamboo Ltd", "Yuyao Plastics Ltd"];

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Side {
    Customer,
    Supplier,
}

impl Side {
    const fn name(self, at: usize) -> &'static str {
        match self {
            Self::Customer => CUSTOMERS[at],
            Self::Supplier => SUPPLIERS[at],
        }
    }
}

/// How a row names its partner.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Clue {
    Number,
    Name,
    Both,
}

#[derive(Clone, Debug)]
enum Step {
    /// The first partners of a side, numbered from 1.
    Partners(Side, usize),
    Invoice(Side, usize, Clue, i64),
    /// Two clerks import the same invoices, of a supplier that may be new.
    TwoWriters(usize, i64),
    Recount(usize, Vec<(Option<&'static str>, i64)>),
    AddStock(usize, Vec<(Option<&'static str>, i64)>),
    Undo,
}

#[derive(Clone, Debug, Default, PartialEq)]
struct Book {
    /// Whether each partner has its number, and its open amount in euros.
    partners: BTreeMap<(Side, usize), (bool, i64)>,
    stock: [i64; 2],
    /// What the last count has said of lots.
    counted: [Vec<(&'static str, i64)>; 2],
}

impl Book {
    fn apply(&mut self, step: &Step) {
        match step {
            Step::Partners(side, count) => {
                for at in 0..*count {
                    self.partners.entry((*side, at)).or_default().0 = true;
                }
            }
            Step::Invoice(side, at, _, euros) => self.partners.entry((*side, *at)).or_default().1 += euros,
            Step::TwoWriters(at, euros) => self.partners.entry((Side::Supplier, *at)).or_default().1 += euros,
            Step::Recount(product, rows) => {
                self.stock[*product] = rows.iter().map(|(_, pieces)| pieces).sum();
                self.counted[*product] = rows
                    .iter()
                    .filter_map(|(lot, pieces)| Some(((*lot)?, *pieces)))
                    .collect();
            }
            Step::AddStock(product, rows) => {
                self.stock[*product] += rows.iter().map(|(_, pieces)| pieces).sum::<i64>();
                self.counted[*product].clear();
            }
            Step::Undo => {}
        }
    }

    fn is_numbered(&self, side: Side, at: usize) -> bool {
        self.partners.get(&(side, at)).is_some_and(|partner| partner.0)
    }
}

#[derive(Clone, Copy)]
enum Kind {
    Partners,
    Invoice,
    TwoWriters,
    Stock,
    Undo,
}

fn draw(book: &Book, kinds: &[(usize, Kind)], mut dice: Dice) -> Option<Step> {
    let kind = dice.weighted(kinds)?;
    let side = dice.among(&[Side::Customer, Side::Supplier])?;
    let amount = 1 + i64::try_from(dice.below(9_000)?).ok()?;
    Some(match kind {
        Kind::Partners => Step::Partners(side, 1 + dice.below(3)?),
        Kind::Invoice => {
            let at = dice.such(3, |at| book.is_numbered(side, at))?;
            Step::Invoice(side, at, dice.among(&[Clue::Number, Clue::Name, Clue::Both])?, amount)
        }
        Kind::TwoWriters => Step::TwoWriters(dice.below(3)?, amount),
        Kind::Stock => {
            let lots = BTreeMap::from([(dice.among(&LOTS)?, amount), (dice.among(&LOTS)?, amount / 3 + 1)]);
            let step = dice.among(&[Step::Recount as fn(_, _) -> _, Step::Recount, Step::AddStock])?;
            step(dice.below(2)?, lots.into_iter().collect())
        }
        Kind::Undo => Step::Undo,
    })
}

/// A preview in which every question that offers this answer has it.
fn preview(office: &Office, kind: &str, sheet: &str, answer: &str) -> Outcome<Value> {
    let mut request = json!({ "call": "import-preview", "name": "list.csv", "as": kind, "mapping": null,
        "options": { "answers": {} }, "file": base::convert::encode_base64(sheet.as_bytes()) });
    let first = office.call(request.clone())?;
    for question in first["report"]["questions"].as_array().into_iter().flatten() {
        if items(&question["choices"]).any(|choice| choice[0] == answer) {
            request["options"]["answers"][question["id"].as_str().unwrap()] = json!(answer);
        }
    }
    office.call(request)
}

fn finish(office: &Office, call: &str, import: &Value) -> Value {
    poll(|| {
        let progress = office.call(json!({ "call": call, "import": import }))?;
        (progress["state"] != "running")
            .then_some(progress)
            .ok_or("still running".to_owned())
    })
}

fn start(office: &Office, preview: &Value) -> Outcome {
    same("refused rows", &preview["report"]["refused"], &json!([]))?;
    office.call(json!({ "call": "import-start", "import": preview["import"], "mapping": null, "mended": [] }))?;
    same(
        "state",
        finish(office, "import-progress", &preview["import"])["state"].as_str(),
        Some("done"),
    )
}

fn invoice_sheet(side: Side, at: usize, clue: Clue, euros: i64, position: usize) -> String {
    let number = if clue == Clue::Name {
        String::new()
    } else {
        (at + 1).to_string()
    };
    let name = if clue == Clue::Number { "" } else { side.name(at) };
    format!(
        "Invoice number,Invoice date,{side:?} No.,{side:?},Currency,Amount,Due date\n\
         R-{position},2026-01-10,{number},{name},EUR,{euros},2099-01-01\n"
    )
}

fn take(office: &Office, step: &Step, position: usize) -> Outcome {
    let import = |kind: &str, sheet: &str, answer: &str| start(office, &preview(office, kind, sheet, answer)?);
    match *step {
        Step::Partners(side, count) => {
            let rows: String = (0..count)
                .map(|at| format!("{},{},DE\n", at + 1, side.name(at)))
                .collect();
            import("partners", &format!("{side:?} No.,{side:?} name,Country\n{rows}"), "")
        }
        Step::Invoice(side, at, clue, euros) => {
            let kind = if side == Side::Customer {
                "invoices"
            } else {
                "supplier-invoices"
            };
            import(kind, &invoice_sheet(side, at, clue, euros, position), "")
        }
        Step::TwoWriters(at, euros) => {
            let sheet = invoice_sheet(Side::Supplier, at, Clue::Name, euros, position);
            let previews = [(); 2].map(|()| preview(office, "supplier-invoices", &sheet, ""));
            std::thread::scope(|scope| {
                let clerks = previews.map(|preview| scope.spawn(move || start(office, &preview?)));
                clerks.into_iter().try_for_each(|clerk| clerk.join().unwrap())
            })
        }
        Step::Recount(product, ref rows) | Step::AddStock(product, ref rows) => {
            let product = PRODUCTS[product];
            let row = |(lot, pieces): &(Option<&str>, i64)| {
                format!(
                    "{product},{},{pieces}\n",
                    lot.map(|lot| format!("{product}-{lot}")).unwrap_or_default()
                )
            };
            let answer = if matches!(step, Step::Recount(..)) {
                "replace"
            } else {
                "add"
            };
            import(
                "lots",
                &format!("Item,Batch,Quantity\n{}", String::from_iter(rows.iter().map(row))),
                answer,
            )
        }
        Step::Undo => {
            let history = office.call(json!({ "call": "import-history", "offset": 0, "limit": 1 }))?;
            let last = &history["imports"][0]["id"];
            office.call(json!({ "call": "import-undo", "import": last }))?;
            same(
                "what stays",
                &finish(office, "import-undo-progress", last)["kept"],
                &json!([]),
            )
        }
    }
}

fn compare_partners(office: &Office, book: &Book) -> Outcome {
    let list = office.call(
        json!({ "call": "list", "table": "parties", "text": "", "chip": "active", "sort": "number",
        "descending": false, "offset": 0, "limit": 100 }),
    )?;
    let shown = items(&list["rows"]).filter(|row| row["type"] == "partner").map(|row| {
        let number = row["number"].as_str().and_then(|number| number.parse::<usize>().ok());
        (row["name"]["en"].as_str().unwrap(), number)
    });
    let partners = book.partners.iter();
    let modelled = partners.map(|((side, at), (is_numbered, _))| (side.name(*at), is_numbered.then_some(at + 1)));
    same_rows("partners", shown, modelled)
}

fn compare_balances(office: &Office, book: &Book, side: Side) -> Outcome {
    let list = office.call(json!({ "call": "account-balances", "side": format!("{side:?}").to_lowercase() }))?;
    let shown = items(&list["rows"]).map(|row| (row["name"]["en"].as_str().unwrap(), whole(&row["balance"]["open"])));
    let owing = book
        .partners
        .iter()
        .filter(|((own, _), (_, euros))| *own == side && *euros > 0);
    same_rows(
        side,
        shown,
        owing.map(|((_, at), (_, euros))| (side.name(*at), euros * 100)),
    )
}

fn compare_stock(office: &Office, book: &Book, at: usize) -> Outcome {
    let product = PRODUCTS[at];
    let list = office.call(json!({ "call": "stock-list", "subject": office.numbered("product", product) }))?;
    let shown = &list["products"][0];
    same(("stock", product), whole(&shown["on_hand"][0]["value"]), book.stock[at])?;
    book.counted[at].iter().try_for_each(|(lot, pieces)| {
        let rows = items(&shown["lots"]).filter(|row| row["number"] == format!("{product}-{lot}"));
        same(
            (product, lot),
            rows.map(|row| whole(&row["on_hand"]["value"])).sum(),
            *pieces,
        )
    })
}

fn run(kinds: &[(usize, Kind)], required: &[&'static str]) {
    play_firms(setting("SEALROAD_FIRMS", 1), 1, |choices, counts| {
        let office = Office::alone();
        office.import(
            "products",
            "SKU,Name,Unit,Country of origin\nCUP,Cup,pcs,CN\nPOT,Pot,pcs,CN\n",
            &json!({}),
        )?;
        let mut story = Story::new(20, required);
        let mut book = Book::default();
        // What an undo restores, if the last step has signed anything.
        let mut before = None;
        for (position, choice) in choices.iter().enumerate() {
            let step = draw(&book, kinds, Dice::new(*choice));
            let step = step.filter(|step| before.is_some() || !matches!(step, Step::Undo));
            let Some(step) = step.filter(|step| story.takes(step, counts)) else {
                continue;
            };
            take(&office, &step, position)?;
            let earlier = book.clone();
            book.apply(&step);
            before = match step {
                Step::Undo => {
                    book = before.unwrap();
                    None
                }
                Step::TwoWriters(..) => None,
                _ => Some(earlier).filter(|earlier| *earlier != book),
            };
            story.expect(false, || {
                let balances = [Side::Customer, Side::Supplier].map(|side| compare_balances(&office, &book, side));
                let stocks = [0, 1].map(|product| compare_stock(&office, &book, product));
                [vec![compare_partners(&office, &book)], balances.into(), stocks.into()].concat()
            })?;
        }
        story.finish()
    });
}

#[test]
fn colliding_numbers_equal_the_model() {
    run(
        &[(2, Kind::Partners), (4, Kind::Invoice), (1, Kind::Undo)],
        &["Number", "Both", "Undo"],
    );
}

#[test]
fn recounts_equal_the_model() {
    run(&[(1, Kind::Stock)], &["Recount", "AddStock", "None"]);
}

#[test]
fn undone_recounts_equal_the_model() {
    run(&[(2, Kind::Stock), (1, Kind::Undo)], &["Undo"]);
}

#[test]
fn two_writers_equal_the_model() {
    let kinds = [
        (4, Kind::TwoWriters),
        (1, Kind::Partners),
        (1, Kind::Invoice),
        (1, Kind::Stock),
        (1, Kind::Undo),
    ];
    run(&kinds, &["TwoWriters"]);
}
