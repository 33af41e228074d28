//! Two members take deals from quotation to payment. At every step an open deal is somebody's turn: that firm's Home has
//! a task, and the task's action is not refused.

use crate::answers::same;
use crate::clerk::{number, pieces, place};
use crate::dice::Dice;
use crate::goods::forms::{order_input, packing_row, time};
use crate::office::{Office, Outcome, items};
use crate::story::Story;
use crate::{play_firms, setting};
use serde_json::{Value, json};
use std::collections::BTreeSet;
use test_support::poll;

const ORDERED: i64 = 100;
/// In cents.
const PRICE: i64 = 1_000;
const DEPOSIT: i64 = ORDERED * PRICE * 3 / 10;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Step {
    Order,
    Accept,
    PayDeposit,
    BookDeposit,
    Ship,
    Receive,
    OfferToClose,
    Close,
    Invoice,
    Dispute,
    Credit,
    Acknowledge,
    Pay,
    Confirm,
}

impl Step {
    const fn is_buyers(self) -> bool {
        use Step::{Acknowledge, Close, Dispute, Order, Pay, PayDeposit, Receive};
        matches!(self, Order | PayDeposit | Receive | Close | Dispute | Acknowledge | Pay)
    }

    /// The step that an entry of Home asks for.
    fn of_task(task: &Value) -> Outcome<Self> {
        let name = task["values"]["kind"].as_str().or(task["code"].as_str());
        Ok(match name.unwrap_or_default() {
            "marketplace.ordered" => Self::Order,
            "marketplace.accepted" => Self::Accept,
            "supplier-deposit-due" => Self::PayDeposit,
            "logistics.shipment-planned" => Self::Ship,
            "marketplace.received" => Self::Receive,
            "order-not-accepted" => Self::OfferToClose,
            "marketplace.change-answered" => Self::Close,
            "marketplace.invoiced" => Self::Invoice,
            "invoice-disputed" => Self::Credit,
            "marketplace.invoice-answered" | "supplier-invoice-credited" => Self::Acknowledge,
            "marketplace.paid" => Self::Pay,
            "marketplace.payment-confirmed" => Self::Confirm,
            other => return Err(format!("no step does the task {other}")),
        })
    }
}

#[derive(Debug)]
struct Deal {
    at: usize,
    has_deposit: bool,
    is_short: bool,
    is_disputed: bool,
    done: BTreeSet<Step>,
}

impl Deal {
    /// The steps that somebody owes now. None once the deal is finished.
    fn owed(&self) -> Vec<Step> {
        let is_done = |step| self.done.contains(&step);
        let conditions = [
            (Step::Order, true),
            (Step::Accept, is_done(Step::Order)),
            (Step::PayDeposit, is_done(Step::Accept) && self.has_deposit),
            (Step::Ship, is_done(Step::Accept)),
            (Step::Receive, is_done(Step::Ship)),
            (Step::OfferToClose, is_done(Step::Receive) && self.is_short),
            (Step::Close, is_done(Step::OfferToClose)),
            (Step::Invoice, is_done(Step::Ship)),
            (Step::Credit, is_done(Step::Dispute)),
            (
                Step::Acknowledge,
                is_done(Step::Invoice) && is_done(Step::Dispute) == is_done(Step::Credit),
            ),
            (Step::Pay, is_done(Step::Acknowledge)),
            (Step::Confirm, is_done(Step::Pay)),
        ];
        let owed = conditions
            .into_iter()
            .filter(|(step, is_due)| *is_due && !is_done(*step));
        owed.map(|(step, _)| step).collect()
    }

    /// What the firms do instead of a step that is owed. The seller invoices once it has the deposit.
    fn instead_of(&self, step: Step) -> Step {
        let lacks = |step| !self.done.contains(&step);
        match step {
            Step::Invoice if self.has_deposit && lacks(Step::PayDeposit) => Step::PayDeposit,
            Step::Invoice if self.has_deposit && lacks(Step::BookDeposit) => Step::BookDeposit,
            Step::Acknowledge if self.is_disputed && lacks(Step::Dispute) => Step::Dispute,
            step => step,
        }
    }
}

struct Firms {
    seller: Office,
    buyer: Office,
}

fn review(kind: &str, body: &Value) -> Value {
    json!({ "call": "review", "payloads": [{ "kind": format!("{kind}.1"), "body": body }] })
}

fn input(call: &str, input: Value) -> Value {
    json!({ "call": call, "input": input })
}

impl Firms {
    fn new(deals: &[Deal]) -> Outcome<Self> {
        let (seller, invitation) = Office::validating();
        let buyer = seller.new_member("Buyer", &invitation);
        seller.add_product("N0")?;
        let product = seller.subject("product", 0);
        let lot = json!({ "number": "L", "product": product, "quantity": pieces(1_000_000), "origin": "CN",
            "place": place("CNNBO"), "at": time(-9) });
        seller.record("supply-chain.lot-made", &lot)?;
        for deal in deals {
            let mut input = order_input(&json!({ "party": buyer.party }), &product, ORDERED, PRICE);
            input["purpose"] = json!("quotation");
            input["number"] = json!(number(deal.at));
            input["until"] = input["delivery"]["by"].clone();
            if deal.has_deposit {
                input["terms"] =
                    json!({ "schedule": [{ "share": 3_000, "due": "deposit" }, { "share": 7_000, "due": "bl-copy" }] });
            }
            poll(|| seller.sign(json!({ "call": "order-review", "input": input })));
        }
        Ok(Self { seller, buyer })
    }

    const fn of(&self, step: Step) -> &Office {
        if step.is_buyers() { &self.buyer } else { &self.seller }
    }

    /// The call with which the window takes a step.
    fn request(&self, at: usize, step: Step, is_short: bool) -> Outcome<Value> {
        let [order, shipment] = ["order", "shipment"].map(|kind| self.seller.subject(kind, at));
        let page = |subject: &str| self.of(step).call(json!({ "call": "open", "subject": subject }));
        let product = self.seller.subject("product", 0);
        Ok(match step {
            Step::Order => {
                let quotation = page(&order)?["timeline"][0].take();
                let terms = &quotation["payload"]["body"];
                let body = json!({ "number": number(at), "order": order, "seller": self.seller.party, "lines": terms["lines"],
                    "delivery": terms["delivery"], "periods": terms["periods"], "quotation": quotation["id"] });
                review("marketplace.ordered", &body)
            }
            Step::Accept => {
                let page = page(&order)?;
                let prices = &page["timeline"][0]["committed"]["prices"];
                review(
                    "marketplace.accepted",
                    &json!({ "order": order, "offer": page["view"]["offer"], "prices": prices }),
                )
            }
            Step::PayDeposit => input(
                "receipt-review",
                json!({ "side": "supplier", "about": order, "amount": DEPOSIT }),
            ),
            Step::BookDeposit => input("payment-review", json!({ "about": order, "amount": DEPOSIT })),
            Step::Ship => self.seller.packing(
                &json!(order),
                &number(at),
                vec![packing_row(&product, "L", ORDERED)],
                -5,
            )?,
            Step::Receive => {
                let line = json!({ "product": product, "received": pieces(ORDERED - 10 * i64::from(is_short)) });
                review(
                    "marketplace.received",
                    &json!({ "order": order, "shipment": shipment, "lines": [line], "at": time(0) }),
                )
            }
            Step::OfferToClose => review(
                "marketplace.change-offered",
                &json!({ "order": order, "change": { "close": {} } }),
            ),
            Step::Close => {
                let offer = page(&order)?["view"]["change"]["record"].take();
                review(
                    "marketplace.change-answered",
                    &json!({ "order": order, "offer": offer, "agreed": { "close": {} } }),
                )
            }
            _ => self.billing_request(at, step)?,
        })
    }

    fn billing_request(&self, at: usize, step: Step) -> Outcome<Value> {
        let [order, invoice] = ["order", "invoice"].map(|kind| self.seller.subject(kind, at));
        Ok(match step {
            Step::Invoice => input(
                "billing-review",
                json!({ "about": order, "number": number(at), "due": "2099-01-01" }),
            ),
            Step::Dispute | Step::Acknowledge => {
                let amount = self.buyer.call(json!({ "call": "open", "subject": invoice }))?["timeline"][0]["committed"]["amount"].take();
                let answer = json!({ "invoice": invoice, "owed": step == Step::Acknowledge, "amount": amount });
                review("marketplace.invoice-answered", &answer)
            }
            Step::Credit => input(
                "billing-review",
                json!({ "about": invoice, "reduction": 100, "reason": "Scratches" }),
            ),
            Step::Pay | Step::Confirm => {
                let billing = self.of(step).call(json!({ "call": "billing", "subject": invoice }))?;
                let open = &billing["invoices"][0]["balance"]["open"];
                let side = if step == Step::Pay { "supplier" } else { "customer" };
                input(
                    "receipt-review",
                    json!({ "side": side, "about": invoice, "amount": open }),
                )
            }
            _ => return Err(format!("{step:?} is not about an invoice")),
        })
    }

    /// Goods at sea wait for their carrier, so shipping ends with their arrival.
    fn take(&self, deal: &Deal, step: Step) -> Outcome {
        self.of(step).sign(self.request(deal.at, step, deal.is_short)?)?;
        if step == Step::Ship {
            self.seller.depart(&number(deal.at), -4)?;
            self.seller
                .deliver(&json!(self.seller.subject("shipment", deal.at)), &place("DEHAM"), 1, -1)?;
        }
        Ok(())
    }

    /// The steps that both firms' Homes ask for in a deal. Fails if one of them is refused.
    fn tasks(&self, deal: &Deal, homes: &[Value; 2]) -> Outcome<BTreeSet<Step>> {
        let subjects = ["order", "invoice"].map(|kind| json!(self.seller.subject(kind, deal.at)));
        let mut steps = BTreeSet::new();
        for (home, is_buyers) in homes.iter().zip([false, true]) {
            for task in items(&home["now"]).filter(|task| subjects.contains(&task["subject"])) {
                let step = Step::of_task(task)?;
                same((deal.at, step, "is the buyer's"), is_buyers, step.is_buyers())?;
                let review = self.of(step).review(self.request(deal.at, step, deal.is_short)?)?;
                let problems = review["review"].get("problems").unwrap_or(&review["problems"]);
                same((deal.at, step, "is refused"), problems, &json!([]))?;
                steps.insert(step);
            }
        }
        Ok(steps)
    }

    fn compare(&self, deals: &[Deal]) -> Vec<Outcome> {
        let homes = [&self.seller, &self.buyer].map(|firm| firm.call(json!({ "call": "home" })).unwrap());
        let compare = |deal: &Deal| same(deal, self.tasks(deal, &homes)?, BTreeSet::from_iter(deal.owed()));
        deals.iter().map(compare).collect()
    }
}

#[test]
fn an_open_deal_is_always_somebodys_turn() {
    play_firms(setting("SEALROAD_FIRMS", 1), 1, |choices, counts| {
        // Any two of the three complications meet in some deal.
        let mut deals = Vec::from_iter((0..4).map(|at| Deal {
            at,
            has_deposit: at == 1 || at == 2,
            is_short: at == 2 || at == 3,
            is_disputed: at == 1 || at == 3,
            done: BTreeSet::new(),
        }));
        let firms = Firms::new(&deals)?;
        let mut story = Story::new(u32::from(u8::MAX), &["BookDeposit", "Close", "Credit", "Confirm"]);
        // The deals advance together, so that the firms seldom wait for each other.
        for choice in choices {
            story.expect(true, || firms.compare(&deals))?;
            let mut dice = Dice::new(*choice);
            let next = Vec::from_iter(
                deals
                    .iter()
                    .map(|deal| Some(deal.instead_of(dice.among(&deal.owed())?))),
            );
            if next.iter().all(Option::is_none) {
                break;
            }
            for (deal, step) in deals.iter_mut().zip(next) {
                if let Some(step) = step.filter(|step| story.takes(step, counts)) {
                    firms.take(deal, step)?;
                    deal.done.insert(step);
                }
            }
        }
        story.finish()
    });
}
