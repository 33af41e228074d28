//! Compares one sale with a model while it is invoiced and credited in December and January, in any order of entry.

use crate::answers::{figures, same, same_rows, whole};
use crate::calendar::{Day, date, due_date};
use crate::clerk::{pieces, unit_price};
use crate::dice::{Choice, Dice};
use crate::goods::forms::order_input;
use crate::office::{Office, Outcome, items};
use crate::story::Story;
use crate::{Counts, play_firms, setting};
use serde_json::{Value, json};

const ORDERED: i64 = 5_000;
/// Prices are whole euros, so that no VAT is rounded.
const PRICE: i64 = 10_000;
const VAT_PERCENT: i64 = 19;
/// 31 December and 1 January.
const DAYS: [Day; 2] = [-1, 0];
/// The only number that is typed.
const FIRST_NUMBER: usize = 41;

#[derive(Clone, Copy, Debug)]
enum Change {
    /// These pieces can be invoiced again.
    Goods(i64),
    FinalGoods(i64),
    /// Off the price of each piece that is not credited.
    LowerPrice(i64),
}

#[derive(Clone, Copy, Debug)]
enum Step {
    Invoice {
        day: Day,
        count: i64,
    },
    /// An invoice is reviewed and not signed.
    Abandon(Day),
    Credit {
        invoice: usize,
        day: Day,
        change: Change,
    },
    /// The newest credit note of an invoice.
    VoidCredit(usize),
}

/// What an invoice bills from a day on.
#[derive(Clone, Copy)]
struct State {
    day: Day,
    count: i64,
    price: i64,
    /// The pieces that cannot be invoiced again.
    used: i64,
}

struct Invoice {
    number: String,
    /// As it was issued, and after each credit note.
    states: Vec<State>,
}

impl Invoice {
    fn now(&self) -> State {
        *self.states.last().unwrap()
    }

    fn net_until(&self, day: Day) -> i64 {
        let state = self.states.iter().rfind(|state| state.day <= day);
        state.map_or(0, |state| state.count * state.price)
    }
}

const fn gross(net: i64) -> i64 {
    net * (100 + VAT_PERCENT) / 100
}

fn choose(invoices: &[Invoice], choice: Choice) -> Option<Step> {
    let mut dice = Dice::new(choice);
    let count = 10 + dice.up_to(30)?;
    let Some(invoice) = dice.below(invoices.len()) else {
        return Some(Step::Invoice { day: DAYS[0], count });
    };
    let day = dice.among(&DAYS)?;
    let now = invoices[invoice].now();
    let change = match dice.below(9)? {
        0 | 1 => return Some(Step::Invoice { day, count }),
        2 => return Some(Step::Abandon(day)),
        3 => return (invoices[invoice].states.len() > 1).then_some(Step::VoidCredit(invoice)),
        4 => Change::Goods(dice.up_to(now.count / 2)?),
        5 | 6 => Change::FinalGoods(dice.up_to(now.count / 2)?),
        _ => Change::LowerPrice(100 * dice.up_to(now.price / 500)?),
    };
    (day >= now.day).then_some(Step::Credit { invoice, day, change })
}

fn apply(invoices: &mut Vec<Invoice>, step: Step) {
    match step {
        Step::Invoice { day, count } => {
            let earlier = invoices.iter().filter(|invoice| invoice.states[0].day == day).count();
            let first = if day == DAYS[0] { FIRST_NUMBER } else { 1 };
            invoices.push(Invoice {
                number: format!("RE-{}-{:04}", &date(day)[..4], first + earlier),
                states: vec![State {
                    day,
                    count,
                    price: PRICE,
                    used: count,
                }],
            });
        }
        Step::Abandon(_) => {}
        Step::Credit { invoice, day, change } => {
            let mut state = invoices[invoice].now();
            state.day = day;
            match change {
                Change::Goods(count) => {
                    state.count -= count;
                    state.used -= count;
                }
                Change::FinalGoods(count) => state.count -= count,
                Change::LowerPrice(cents) => state.price -= cents,
            }
            invoices[invoice].states.push(state);
        }
        Step::VoidCredit(invoice) => {
            invoices[invoice].states.pop();
        }
    }
}

/// `invoices` are those after the step.
fn take(office: &Office, step: Step, invoices: &[Invoice]) -> Outcome<Value> {
    let product = office.subject("product", 0);
    let lines = |count: i64| json!([{ "product": product, "quantity": pieces(count) }]);
    let bill = |day: Day, count: i64| {
        json!({ "call": "billing-review", "input": { "about": office.subject("order", 0), "day": date(day),
            "due": due_date(0), "lines": lines(count) } })
    };
    match step {
        Step::Invoice { day, count } => {
            let mut request = bill(day, count);
            if let [first] = invoices {
                request["input"]["number"] = json!(first.number);
            }
            office.sign(request)
        }
        Step::Abandon(day) => office.call(bill(day, 1)),
        Step::Credit { invoice, day, change } => {
            let invoice = &invoices[invoice];
            let mut input = match change {
                Change::Goods(count) => json!({ "lines": lines(count), "is_final": false }),
                Change::FinalGoods(count) => json!({ "lines": lines(count), "is_final": true }),
                Change::LowerPrice(_) => {
                    json!({ "new_prices": [{ "product": product, "price": unit_price(invoice.now().price) }] })
                }
            };
            input["about"] = json!(office.numbered("invoice", &invoice.number));
            input["day"] = json!(date(day));
            input["reason"] = json!("scratches");
            office.sign(json!({ "call": "billing-review", "input": input }))
        }
        Step::VoidCredit(invoice) => {
            let subject = office.numbered("invoice", &invoices[invoice].number);
            let page = office.call(json!({ "call": "billing", "subject": subject }))?;
            let note = items(&page["invoices"][0]["credit_notes"])
                .next_back()
                .ok_or("no credit note")?;
            let review = office.sign(json!({ "call": "review-void", "record": note["record"], "reason": "a slip" }))?;
            same(
                "warns of an earlier year",
                review.to_string().contains("consequence.earlier-sales-rise"),
                true,
            )
            .map(|()| review)
        }
    }
}

/// December's debit comes back in January, which leaves all as it was.
fn bounce_debit(office: &Office, invoice: &Invoice) -> Outcome<Value> {
    let subject = office.numbered("invoice", &invoice.number);
    office.sign(json!({ "call": "receipt-review", "input": { "about": subject, "day": date(DAYS[0]) } }))?;
    let page = office.call(json!({ "call": "billing", "subject": subject }))?;
    office.sign(
        json!({ "call": "receipt-review", "input": { "returned": date(DAYS[1]) },
        "corrects": { "record": page["invoices"][0]["payments"][0]["record"] } }),
    )
}

/// The customer pays with 2% off, and gets back what it has paid for one piece.
fn return_after_discount(office: &Office, invoice: &Invoice) -> Outcome {
    let subject = office.numbered("invoice", &invoice.number);
    let piece = gross(invoice.now().price) * 98 / 100;
    let paid = json!({ "about": subject, "amount": piece * invoice.now().count, "write_off": true });
    office.sign(json!({ "call": "payment-review", "input": paid }))?;
    let line = json!({ "product": office.subject("product", 0), "quantity": pieces(1) });
    let credit = json!({ "about": subject, "lines": [line], "is_final": false, "keeps_discount": true });
    office.sign(json!({ "call": "billing-review", "input": credit }))?;
    let page = office.call(json!({ "call": "billing", "subject": subject }))?;
    let input = json!({ "about": office.subject("partner", 0), "currency": "EUR" });
    let next = office.call(json!({ "call": "receipt-draft", "input": input }))?;
    same("may be deducted", whole(&next["in_credit"][0][1]), piece)?;
    same("to refund", whole(&page["invoices"][0]["balance"]["open"]), -piece)
}

fn order_page(office: &Office, invoices: &[Invoice]) -> Outcome {
    let page = office.call(json!({ "call": "billing", "subject": office.subject("order", 0) }))?;
    let shown = items(&page["invoices"]).map(|sheet| (sheet["number"].as_str(), whole(&sheet["balance"]["open"])));
    let modelled = invoices
        .iter()
        .map(|invoice| (Some(invoice.number.as_str()), gross(invoice.net_until(Day::MAX))));
    same_rows("numbers and open amounts", shown, modelled)?;
    let used: i64 = invoices.iter().map(|invoice| invoice.now().used).sum();
    same(
        "uninvoiced",
        whole(&page["order"]["uninvoiced"]),
        gross((ORDERED - used) * PRICE),
    )?;
    let in_list = figures(office, "orders", &office.subject("order", 0))?;
    same(
        "uninvoiced in the list",
        whole(&in_list["uninvoiced"][0]["amount"]),
        gross((ORDERED - used) * PRICE),
    )?;
    let on_home = office.call(json!({ "call": "account-balances", "side": "customer" }))?;
    same("uninvoiced on Home", &on_home["uninvoiced"], &in_list["uninvoiced"])?;
    let draft = office.call(json!({ "call": "billing-draft", "input": { "about": office.subject("order", 0) } }))?;
    same("proposed", whole(&draft["total"]), gross((ORDERED - used) * PRICE))
}

fn sales(office: &Office, invoices: &[Invoice]) -> Outcome {
    let until = |day: Day| invoices.iter().map(|invoice| invoice.net_until(day)).sum::<i64>();
    let months = json!([until(DAYS[0]), until(DAYS[1]) - until(DAYS[0])]);
    for by in ["customer", "product"] {
        let query = json!({ "from": date(DAYS[0])[..7], "to": date(DAYS[1])[..7], "by": by });
        let report = office.call(json!({ "call": "sales-report", "query": query }))?;
        same(("net sales", by), &report["rows"][0]["sums"]["months"], &months)?;
        same(("all net sales", by), &report["total"]["months"], &months)?;
    }
    let page =
        office.call(json!({ "call": "customer-account", "subject": office.subject("partner", 0), "limit": 1 }))?;
    same("balance", whole(&page["balances"][0]["open"]), gross(until(DAYS[1])))
}

fn play(mut story: Story, choices: &[Choice], counts: &mut Counts) -> Outcome {
    let office = Office::alone();
    office.add_product("N0")?;
    office.add_partner("N0")?;
    let customer = json!({ "partner": office.subject("partner", 0) });
    let mut input = order_input(&customer, &office.subject("product", 0), ORDERED, PRICE);
    input["purpose"] = json!("sale");
    input["number"] = json!("N0");
    input["currency"] = json!("EUR");
    input["vat"] = json!({ "rate": 100 * VAT_PERCENT, "included": false });
    office.sign(json!({ "call": "order-review", "input": input }))?;
    let mut invoices = Vec::<Invoice>::new();
    for choice in choices {
        if let Some(step) = choose(&invoices, *choice).filter(|step| story.takes(step, counts)) {
            apply(&mut invoices, step);
            take(&office, step, &invoices)?;
            story.expect(false, || {
                vec![order_page(&office, &invoices), sales(&office, &invoices)]
            })?;
        }
    }
    if let Some(invoice) = invoices.first() {
        bounce_debit(&office, invoice)?;
        story.expect(false, || {
            vec![order_page(&office, &invoices), sales(&office, &invoices)]
        })?;
        return_after_discount(&office, invoice)?;
    }
    story.finish()
}

#[test]
fn credits_and_numbers_equal_the_model() {
    let required = ["Invoice { day: 0", "Abandon", "FinalGoods", "LowerPrice", "VoidCredit"];
    play_firms(1, 1, |choices, counts| play(Story::new(20, &required), choices, counts));
}

#[test]
#[ignore = "long"]
fn credits_and_numbers_of_many_firms() {
    play_firms(setting("SEALROAD_FIRMS", 100), 1, |choices, counts| {
        play(Story::new(40, &[]), choices, counts)
    });
}
