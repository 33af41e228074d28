//! Adds contracts, disputes, credit and filings to the sample, at each stage at which somebody has to act.

use super::Firm::{self, Bank, Buyer, Customs, Seller};
use crate::testing::party_with_role;
use crate::testing::trade::{TradeFixture, pieces, place};
use serde_json::{Value, json};

/// The subjects of one case share a number.
pub(crate) struct Business<'a> {
    trade: &'a TradeFixture,
    parties: [Value; 4],
    /// Every order is forty days late.
    delivery: Value,
}

fn penalty(cap: u32) -> Value {
    json!({ "when": { "late": { "grace": 0, "held_apart": true } }, "owes": { "per-day": { "share": 50, "cap": cap } } })
}

impl<'a> Business<'a> {
    /// Moves the clock on by six days.
    pub(crate) fn plant(trade: &'a TradeFixture) -> Self {
        let business = Self {
            trade,
            parties: ["manufacturer", "buyer", "lender", "authority"]
                .map(|role| json!(party_with_role(&trade.app, role))),
            delivery: json!({ "incoterm": "DAP", "place": place("Duisburg", "DEDUI"), "by": trade.days_from_now(-40) }),
        };
        business.add_product(Seller, "MUG");
        business.claim("CALLED");
        let guarantee = business.accept_guarantee("CALLED");
        let drawn = json!({ "finance": business.pledge("OVERDUE"), "at": trade.now() });
        for firm in [Bank, Seller] {
            business.sign(firm, "credit.finance-drawn", drawn.clone());
        }
        trade
            .app
            .workspace()
            .unwrap()
            .set_clock(trade.days_from_now(6).parse().unwrap());
        let called = json!({ "guarantee": guarantee, "clause": 0, "met": 0, "share": 100 });
        business.sign(Buyer, "credit.guarantee-called", called);
        business.plant_contracts();
        business.plant_disputes();
        business.plant_credit();
        business.plant_filings();
        business
    }

    pub(super) fn party(&self, firm: Firm) -> &Value {
        &self.parties[firm as usize]
    }

    fn subject(&self, subject_type: &str, owner: Firm, number: &str) -> String {
        TradeFixture::subject(subject_type, self.party(owner), number)
    }

    fn sign(&self, firm: Firm, kind: &str, body: Value) -> Value {
        self.trade.submit(self.party(firm), kind, body, json!({}))
    }

    pub(super) fn add_product(&self, firm: Firm, number: &str) {
        let product = json!({ "number": number, "name": { "en": "Mug" }, "unit": "H87" });
        self.sign(firm, "supply-chain.product-defined", product);
    }

    pub(super) fn order_body(&self, number: &str, seller: Firm, product: &str) -> Value {
        json!({ "number": number, "seller": self.party(seller), "delivery": self.delivery,
            "lines": [{ "product": self.subject("product", seller, product), "quantity": pieces(1) }] })
    }

    fn agree(&self, number: &str) -> String {
        let offer = self.sign(Buyer, "marketplace.ordered", self.order_body(number, Seller, "MUG"));
        let order = self.subject("order", Buyer, number);
        self.sign(
            Seller,
            "marketplace.accepted",
            json!({ "order": order, "offer": offer }),
        );
        order
    }

    fn mediator(&self) -> Value {
        json!({ "party": self.party(Bank), "role": "mediator", "days": 30 })
    }

    /// Returns the body of the acceptance.
    fn offer_contract(&self, number: &str, clause: &Value) -> Value {
        let order = self.agree(number);
        let offer = json!({ "number": number, "order": order, "buyer": self.party(Buyer), "seller": self.party(Seller),
            "lines": self.order_body(number, Seller, "MUG")["lines"], "incoterm": "DAP", "place": self.delivery["place"],
            "by": self.delivery["by"], "clauses": [clause], "dispute_days": 5, "law": "DE", "forum": "DIS",
            "third_party": self.mediator() });
        self.sign(Buyer, "contracts.offered", offer);
        json!({ "contract": self.subject("contract", Buyer, number), "order": order })
    }

    fn conclude(&self, number: &str, clause: &Value) -> String {
        self.sign(Seller, "contracts.accepted", self.offer_contract(number, clause));
        self.subject("contract", Buyer, number)
    }

    fn claim(&self, number: &str) -> (String, Value) {
        let contract = self.conclude(number, &penalty(500));
        let claim = json!({ "contract": contract, "clause": 0, "as_of": self.trade.days_from_now(-1), "share": 500 });
        (contract, self.sign(Buyer, "contracts.claimed", claim))
    }

    fn dispute(&self, number: &str) -> (String, Value) {
        let (contract, claim) = self.claim(number);
        self.sign(
            Seller,
            "contracts.disputed",
            json!({ "contract": contract, "claim": claim, "reason": "beyond" }),
        );
        (contract, claim)
    }

    /// Returns the body of the acceptance.
    fn offer_guarantee(&self, number: &str) -> Value {
        let contract = self.subject("contract", Buyer, number);
        let offer = json!({ "number": number, "contract": contract, "debtor": self.party(Seller),
            "creditor": self.party(Buyer), "cap": 500, "until": self.trade.days_from_now(60) });
        self.sign(Bank, "credit.guarantee-offered", offer);
        json!({ "guarantee": self.subject("guarantee", Bank, number), "contract": contract })
    }

    fn accept_guarantee(&self, number: &str) -> String {
        self.sign(Buyer, "credit.guarantee-accepted", self.offer_guarantee(number));
        self.subject("guarantee", Bank, number)
    }

    fn plant_contracts(&self) {
        self.offer_contract("OFFERED", &penalty(500));
        self.conclude("LATE", &penalty(500));
        let amendment = json!({ "contract": self.conclude("GROWING", &penalty(5_000)), "dispute_days": 9, "law": "DE",
            "forum": "DIS" });
        self.sign(Seller, "contracts.amendment-offered", amendment);
        self.offer_guarantee("GROWING");
        let when = json!({ "uncertified": { "standard": "EN 1388", "by": self.trade.days_from_now(20) } });
        self.conclude(
            "UNCERTIFIED",
            &json!({ "when": when, "owes": { "once": { "share": 100 } } }),
        );
        self.claim("CLAIMED");
        self.accept_guarantee("CLAIMED");
    }

    fn plant_disputes(&self) {
        let (contract, claim) = self.dispute("DISPUTED");
        let settlement = json!({ "contract": contract, "claim": claim, "share": 200 });
        self.sign(Seller, "contracts.settlement-offered", settlement);
        let contest = json!({ "number": "CONTEST", "about": self.subject("order", Buyer, "DISPUTED"),
            "against": self.party(Buyer), "fault": "late", "records": [claim] });
        self.sign(Seller, "contracts.contested", contest);
        let [_, (contract, claim)] = ["REFERRED", "MEDIATED"].map(|number| {
            let (contract, claim) = self.dispute(number);
            let referral = json!({ "number": number, "contract": contract, "claim": claim, "against": self.party(Seller),
                "third_party": self.mediator() });
            self.sign(Buyer, "contracts.referred", referral);
            (contract, claim)
        });
        let proposal = json!({ "dispute": self.subject("dispute", Buyer, "MEDIATED"), "answer": "propose",
            "contract": contract, "claim": claim, "share": 200 });
        self.sign(Bank, "contracts.dispute-answered", proposal);
    }

    fn invoice(&self, number: &str) -> Value {
        let invoice = json!({ "number": number, "order": self.agree(number), "due": self.trade.days_from_now(4) });
        let private = json!({ "amount": { "amount": 10_000, "currency": "EUR" } });
        self.trade
            .submit(self.party(Seller), "marketplace.invoiced", invoice, private)
    }

    fn ask_for_finance(&self, number: &str) -> String {
        let record = self.invoice(number);
        let invoice = self.subject("invoice", Seller, number);
        let amount =
            TradeFixture::readable_commitment(&self.trade.open(self.party(Buyer), &invoice), &record, "amount");
        let owed = json!({ "invoice": invoice, "owed": true, "amount": amount });
        self.sign(Buyer, "marketplace.invoice-answered", owed);
        self.sign(
            Seller,
            "credit.finance-asked",
            json!({ "number": number, "invoice": invoice, "lenders": [self.party(Bank)] }),
        );
        self.subject("finance", Seller, number)
    }

    /// Returns the body of the acceptance.
    fn bid(&self, number: &str) -> Value {
        let finance = self.ask_for_finance(number);
        let offer = json!({ "finance": finance, "advance": 8_000, "fee": 120, "until": self.trade.days_from_now(1) });
        json!({ "finance": finance, "invoice": self.subject("invoice", Seller, number), "lender": self.party(Bank),
            "offer": self.sign(Bank, "credit.finance-offered", offer) })
    }

    fn pledge(&self, number: &str) -> String {
        self.sign(Seller, "credit.finance-accepted", self.bid(number));
        self.subject("finance", Seller, number)
    }

    fn plant_credit(&self) {
        self.invoice("INVOICED");
        self.ask_for_finance("ASKED");
        self.bid("BID");
        self.pledge("PLEDGED");
        self.sign(
            Bank,
            "credit.finance-declined",
            json!({ "finance": self.ask_for_finance("DECLINED") }),
        );
        let inquire = |number: &str| {
            let inquiry = json!({ "number": number, "about": self.party(Seller), "purpose": "trade",
                "until": self.trade.days_from_now(14) });
            self.sign(Buyer, "credit.inquired", inquiry);
            self.subject("inquiry", Buyer, number)
        };
        let inquiry = inquire("REPORT");
        let report =
            json!({ "inquiry": inquiry, "consent": true, "as_of": self.trade.app.workspace().unwrap().height() });
        self.sign(Seller, "credit.answered", report);
        // Home announces a proof before it is checked.
        let proved = json!({ "inquiry": inquire("PROOF"), "consent": false, "proved": true });
        self.trade.submit(
            self.party(Seller),
            "credit.answered",
            proved,
            json!({ "proof": "AAAA" }),
        );
        inquire("ASKED");
        self.sign(
            Seller,
            "grants.given",
            json!({ "subject": self.subject("credit", Seller, "self"), "reader": self.party(Bank) }),
        );
    }

    fn declare(&self, number: &str) -> (String, Value) {
        let plan = json!({ "number": number, "consignor": { "party": self.party(Seller) },
            "consignee": { "party": self.party(Buyer) }, "eta": self.trade.days_from_now(5),
            "legs": [{ "from": place("Changchun", "CNCGC"), "to": self.delivery["place"], "mode": "rail" }] });
        self.sign(Seller, "logistics.shipment-planned", plan);
        let line = json!({ "product": self.subject("product", Seller, "MUG"), "tariff": "6911100090", "origin": "CN",
            "description": "Porcelain mug", "quantity": pieces(1), "net_grams": 1_000, "gross_grams": 1_100,
            "procedures": [], "identifiers": {}, "certificates": [] });
        let filing = json!({ "number": number, "shipment": self.subject("shipment", Seller, number), "declaration": {
            "regime": "eu-h1", "authority": self.party(Customs), "transport_document": number, "packages": 1,
            "gross_grams": 1_100, "lines": [line], "rules": "eu-2026-11-01" } });
        let private = json!({ "values": { "currency": "EUR", "freight": 0, "lines": [10_000] } });
        let record = self.trade.submit(self.party(Seller), "customs.filed", filing, private);
        (self.subject("filing", Seller, number), record)
    }

    fn plant_filings(&self) {
        let text = json!({ "en": "Certificate of origin" });
        let request =
            json!({ "filing": self.declare("REQUESTED").0, "what": text, "until": self.trade.days_from_now(7) });
        self.sign(Customs, "customs.requested", request);
        let [_, appeal] = [("HELD", "hold"), ("REFUSED", "refuse")].map(|(number, decision)| {
            let (filing, record) = self.declare(number);
            let decided = json!({ "filing": filing, "declaration": record, "decision": decision, "basis": "Article 198",
                "reason": text, "at_fault": true, "at": self.trade.now() });
            json!({ "filing": filing, "decision": self.sign(Customs, "customs.decided", decided), "grounds": text })
        });
        self.sign(Seller, "customs.appealed", appeal);
    }
}
