//! A seller, a buyer, and a lender that runs their alliance and vouches for both. They take the steps.

use super::book::{DEADLINE, DUE, Day, ORDERED, Order, PRICE, Reaction, Role, Step};
use crate::clerk::{number, pieces, place};
use crate::financing;
use crate::office::{Office, Outcome, items};
use chrono::{Local, NaiveDate, SecondsFormat, TimeDelta};
use node::{Clock, SystemClock};
use serde_json::{Value, json};
use systems::RuleSet;
use test_support::poll;

const FAR_FUTURE: &str = "2099-01-01T00:00:00.000Z";

pub struct Firms {
    pub seller: Office,
    pub buyer: Office,
    pub lender: Office,
    start: NaiveDate,
    pub today: Day,
}

fn payload(kind: &str, body: &Value) -> Value {
    json!({ "kind": format!("{kind}.1"), "body": body })
}

fn review(kind: &str, body: &Value) -> Value {
    json!({ "call": "review", "payloads": [payload(kind, body)] })
}

fn page(firm: &Office, subject: &str) -> Outcome<Value> {
    firm.call(json!({ "call": "open", "subject": subject }))
}

/// The commitment to a private field, which an answer repeats.
fn commitment(page: &Value, name: &str) -> Outcome<Value> {
    let mut all = items(&page["timeline"]).map(|entry| &entry["committed"][name]);
    all.find(|one| !one.is_null()).cloned().ok_or(format!("no {name} yet"))
}

impl Firms {
    pub fn new(rules: RuleSet, products: usize) -> Outcome<Self> {
        let (lender, invitation) = Office::validating_under(rules);
        let seller = lender.new_member("Seller", &invitation);
        let buyer = lender.new_member("Buyer", &invitation);
        for firm in [&seller, &buyer] {
            let vouched = json!({ "party": firm.party, "trader": true, "inspector": false });
            poll(|| lender.record("alliance.member-vouched", &vouched));
        }
        let product = |at: usize| {
            let body = json!({ "number": number(at), "name": { "en": "Pan" }, "unit": "H87" });
            payload("supply-chain.product-defined", &body)
        };
        seller.sign(json!({ "call": "review", "payloads": Vec::from_iter((0..products).map(product)) }))?;
        seller.wait_until_sent();
        Ok(Self {
            seller,
            buyer,
            lender,
            start: Local::now().date_naive(),
            today: 0,
        })
    }

    pub fn wait_until_sent(&self) {
        for firm in [&self.seller, &self.buyer, &self.lender] {
            firm.wait_until_sent();
        }
    }

    /// All computers are off until this day.
    pub fn go_to(&mut self, day: Day) {
        if day > self.today {
            self.seller.stop();
            self.buyer.stop();
            for firm in [&mut self.lender, &mut self.seller, &mut self.buyer] {
                firm.start_ahead(day.try_into().unwrap());
            }
            self.today = day;
        }
    }

    pub const fn firm(&self, role: Role) -> &Office {
        match role {
            Role::Seller => &self.seller,
            Role::Buyer => &self.buyer,
        }
    }

    pub fn date(&self, day: Day) -> String {
        (self.start + TimeDelta::days(day)).to_string()
    }

    fn time(&self, day: Day, hour: u32) -> String {
        let local = (self.start + TimeDelta::days(day)).and_hms_opt(hour, 0, 0).unwrap();
        let time = local.and_local_timezone(Local).unwrap().to_utc();
        time.to_rfc3339_opts(SecondsFormat::Millis, true)
    }

    fn noon(&self, day: Day) -> Value {
        json!({ "time": self.time(day, 12), "zone": "+00:00" })
    }

    pub fn order(&self, at: usize, order: &Order) -> String {
        let owner = if order.is_quoted { &self.seller } else { &self.buyer };
        owner.subject("order", at)
    }

    pub fn account(&self) -> String {
        self.buyer.numbered("party", "self")
    }

    /// A line for each product, with its pieces under this name.
    fn lines(&self, name: &str, counts: impl Iterator<Item = i64>) -> Value {
        let line =
            |(at, count): (usize, i64)| json!({ "product": self.seller.subject("product", at), name: pieces(count) });
        counts.enumerate().map(line).collect()
    }

    fn ordered_lines(&self, order: &Order) -> Value {
        self.lines("quantity", order.received.iter().map(|_| ORDERED))
    }

    /// A desktop that follows many subjects looks only once a minute for records that do not name its firm.
    pub fn refresh(&self, at: usize, order: &Order) {
        let subjects = [
            self.order(at, order),
            self.buyer.subject("contract", at),
            self.seller.subject("invoice", at),
        ];
        for firm in [&self.seller, &self.buyer] {
            firm.refresh(&subjects);
            firm.refresh(&[firm.numbered("credit", "self")]);
        }
    }

    /// Takes a step once the other firms' records have arrived, and returns its review. `order` is as it was before.
    pub fn take(&self, at: usize, order: &Order, step: &Step) -> Value {
        let mut has_waited = false;
        poll(|| {
            let outcome = self.attempt(at, order, step);
            if let Err(refusal) = &outcome
                && !std::mem::replace(&mut has_waited, true)
            {
                println!("    waits: {refusal}");
                self.refresh(at, order);
            }
            outcome
        })
    }

    fn attempt(&self, at: usize, order: &Order, step: &Step) -> Outcome<Value> {
        match step {
            Step::Quote | Step::Order => self.offer(at, order, matches!(step, Step::Quote)),
            Step::AcceptOrder => {
                let page = page(&self.seller, &self.order(at, order))?;
                let accepted = json!({ "order": self.order(at, order), "offer": page["view"]["offer"],
                    "prices": commitment(&page, "prices")? });
                self.seller.record("marketplace.accepted", &accepted)
            }
            Step::OfferContract => self.offer_contract(at, order),
            Step::AcceptContract => {
                let accepted =
                    json!({ "contract": self.buyer.subject("contract", at), "order": self.order(at, order) });
                self.seller.record("contracts.accepted", &accepted)
            }
            Step::Ship(day) => self.ship(at, order, *day),
            Step::Count(day, counts) => {
                let received = json!({ "order": self.order(at, order), "at": self.noon(*day),
                    "shipment": self.seller.numbered("shipment", &format!("S{at}-{day}")),
                    "lines": self.lines("received", counts.iter().copied()) });
                self.buyer.record("marketplace.received", &received)
            }
            Step::OfferToClose => {
                let offered = json!({ "order": self.order(at, order), "change": { "close": {} } });
                self.buyer.record("marketplace.change-offered", &offered)
            }
            Step::Close => {
                let offer = page(&self.seller, &self.order(at, order))?["view"]["change"]["record"].take();
                let answer = json!({ "order": self.order(at, order), "offer": offer, "agreed": { "close": {} } });
                self.seller.record("marketplace.change-answered", &answer)
            }
            Step::React(role, reaction) => self.react(at, order, *role, *reaction),
            _ => self.attempt_with_money(at, order, step),
        }
    }

    fn attempt_with_money(&self, at: usize, order: &Order, step: &Step) -> Outcome<Value> {
        let invoice = self.seller.subject("invoice", at);
        let receipt = |input: Value| self.seller.sign(json!({ "call": "receipt-review", "input": input }));
        let payment = |firm: &Office, input: Value| firm.sign(json!({ "call": "payment-review", "input": input }));
        let bill = |input: Value| self.seller.sign(json!({ "call": "billing-review", "input": input }));
        match *step {
            Step::Invoice => bill(json!({ "about": self.order(at, order), "number": number(at),
                "lines": self.ordered_lines(order), "due": self.date(DUE), "vat_treatment": "outside-scope" })),
            Step::Answer { is_owed } => {
                let amount = commitment(&page(&self.buyer, &invoice)?, "amount")?;
                let answer = json!({ "invoice": invoice, "owed": is_owed, "amount": amount });
                self.buyer.record("marketplace.invoice-answered", &answer)
            }
            Step::Pledge => Ok(self.pledge(at)),
            Step::Report(amount) => payment(&self.buyer, json!({ "about": invoice, "amount": amount })),
            Step::Book(day, amount) if order.is_pledged => {
                let at = json!({ "time": self.time(day, 3), "zone": Local::now().offset().to_string() });
                let confirmed = json!({ "invoice": invoice, "whole": amount == order.open(), "at": at });
                let mut request = review("marketplace.payment-confirmed", &confirmed);
                request["private"] = json!([{ "amount": { "amount": amount, "currency": "EUR" } }]);
                self.lender.sign(request)
            }
            Step::Book(day, amount) => receipt(json!({ "about": invoice, "amount": amount, "day": self.date(day) })),
            Step::BookOnAccount(day) => receipt(json!({ "about": self.account(), "amount": order.amount(),
                "currency": "EUR", "day": self.date(day), "allocations": [] })),
            Step::Allocate(_) => receipt(json!({ "about": self.account(), "moves": true, "currency": "EUR",
                "allocations": [{ "subject": invoice }] })),
            Step::Waive { is_by_script: true } => payment(
                &self.seller,
                json!({ "about": invoice, "amount": 0, "write_off": true }),
            ),
            Step::Waive { is_by_script: false } => receipt(json!({ "about": invoice, "amount": 0,
                "allocations": [{ "subject": invoice, "write_off": true }] })),
            Step::Credit => {
                bill(json!({ "about": invoice, "lines": [], "reduction": order.open(), "reason": "Scratches" }))
            }
            Step::Return(day) => self.return_payment(&invoice, day),
            _ => panic!("{step:?} moves no money"),
        }
    }

    fn offer(&self, at: usize, order: &Order, is_quotation: bool) -> Outcome<Value> {
        let delivery = json!({ "incoterm": "DAP", "place": place("DEHAM"), "by": self.time(DEADLINE, 23) });
        let mut body = json!({ "number": number(at), "lines": self.ordered_lines(order), "delivery": delivery });
        let prices = json!({ "currency": "EUR", "freight": 0, "lines": vec![PRICE; order.received.len()] });
        let priced = |kind: &str, body: &Value| {
            let mut request = review(kind, body);
            request["private"] = json!([{ "prices": prices }]);
            request
        };
        if is_quotation {
            body["buyer"] = json!({ "party": self.buyer.party });
            body["until"] = json!(self.time(DEADLINE, 23));
            return self.seller.sign(priced("marketplace.quotation-issued", &body));
        }
        body["seller"] = json!(self.seller.party);
        if !order.is_quoted {
            return self.buyer.sign(priced("marketplace.ordered", &body));
        }
        body["order"] = json!(self.order(at, order));
        body["quotation"] = page(&self.buyer, &self.order(at, order))?["view"]["offer"].take();
        if body["quotation"].is_null() {
            return Err("no quotation yet".to_owned());
        }
        self.buyer.record("marketplace.ordered", &body)
    }

    fn offer_contract(&self, at: usize, order: &Order) -> Outcome<Value> {
        let owes = json!({ "per-day": { "share": 10, "cap": 1_000 } });
        let clauses = json!([{ "when": { "late": { "grace": 0, "held_apart": true } }, "owes": owes },
            { "when": { "unpaid": { "grace": 0 } }, "owes": owes }]);
        let offered = json!({ "number": number(at), "order": self.order(at, order), "buyer": self.buyer.party,
            "seller": self.seller.party, "lines": self.ordered_lines(order), "incoterm": "DAP", "place": place("DEHAM"),
            "by": self.time(DEADLINE, 23), "clauses": clauses, "dispute_days": 10, "law": "DE", "forum": "DIS" });
        self.buyer.record("contracts.offered", &offered)
    }

    fn ship(&self, at: usize, order: &Order, day: Day) -> Outcome<Value> {
        let number = format!("S{at}-{day}");
        let shipment = self.seller.numbered("shipment", &number);
        let plan = json!({ "number": number, "consignor": { "party": self.seller.party },
            "consignee": { "party": self.buyer.party }, "orders": [self.order(at, order)],
            "legs": [{ "from": place("CNNBO"), "to": place("DEHAM"), "mode": "vessel" }],
            "cargo": { "description": "Pans", "packages": 1 } });
        let passed = |port: &str, day: Day| json!({ "shipment": shipment, "place": place(port), "at": self.noon(day), "mode": "vessel" });
        let payloads = [
            payload("logistics.shipment-planned", &plan),
            payload("logistics.departed", &passed("CNNBO", 1)),
            payload("logistics.arrived", &passed("DEHAM", day)),
        ];
        self.seller.sign(json!({ "call": "review", "payloads": payloads }))
    }

    fn pledge(&self, at: usize) -> Value {
        let invoice = self.seller.subject("invoice", at);
        let finance = self.seller.subject("finance", at);
        let asked = json!({ "number": number(at), "invoice": invoice, "lenders": [self.lender.party] });
        financing::sign(&self.seller, "credit.finance-asked", &asked, None);
        let offered = json!({ "finance": finance, "advance": 8_000, "fee": 100, "until": FAR_FUTURE });
        let offer = financing::sign(&self.lender, "credit.finance-offered", &offered, None);
        let accepted = json!({ "finance": finance, "invoice": invoice, "offer": offer, "lender": self.lender.party });
        financing::sign(&self.seller, "credit.finance-accepted", &accepted, None);
        let drawn = json!({ "finance": finance, "at": { "time": SystemClock.now(), "zone": "+00:00" } });
        financing::sign(&self.seller, "credit.finance-drawn", &drawn, None)
    }

    fn return_payment(&self, invoice: &str, day: Day) -> Outcome<Value> {
        let mut billing = self.seller.call(json!({ "call": "billing", "subject": invoice }))?;
        let record = billing["invoices"][0]["payments"][0]["record"].take();
        let request = json!({ "call": "receipt-review", "input": { "about": invoice, "returned": self.date(day) },
            "corrects": { "record": record } });
        match self.seller.sign(request.clone()) {
            Err(refusal) if refusal.contains("shared.void-consent") => {
                self.seller.get_consent(&record, &self.buyer)?;
                Ok(poll(|| self.seller.sign(request.clone())))
            }
            outcome => outcome,
        }
    }

    fn react(&self, at: usize, order: &Order, role: Role, reaction: Reaction) -> Outcome<Value> {
        let firm = self.firm(role);
        let subject = self.order(at, order);
        match reaction {
            Reaction::DismissTask => firm.call(json!({ "call": "credit-entry-dismiss", "order": subject })),
            Reaction::Contest => {
                let lines = firm.call(json!({ "call": "credit-entries" }))?;
                let entry = items(&lines)
                    .map(|line| &line["entry"])
                    .find(|entry| entry["about"] == subject);
                let entry = entry.ok_or("the entry is not listed")?;
                let contested = json!({ "number": number(at), "about": subject, "against": entry["against"],
                    "fault": entry["fault"], "records": entry["records"] });
                firm.record("contracts.contested", &contested)
            }
            Reaction::Concede => {
                let other = if role == Role::Seller {
                    &self.buyer
                } else {
                    &self.seller
                };
                let answer = json!({ "dispute": firm.subject("dispute", at), "answer": "concede" });
                other.record("contracts.dispute-answered", &answer)
            }
        }
    }
}
