//! A sale of toys with at most one fact against it, and the records of its steps.

use super::firms::{Firm, Firms, review_call};
use super::table::{About, Fact};
use crate::outsiders::marks::USED;
use crate::outsiders::trade::{in_days, now};
use goods::concerns::types::{ConcernKind, Decision};
use serde_json::{Value, json};

pub const RECALL_REASON: &str = "The wheels come off";
pub const CUSTOMS_REASON: &str = "Examined at the quay";
pub const LOT_STANDARD: &str = "Batch test of paint";
pub const COPIED_SERIAL: &str = "COPIED-770412";
pub const EXPIRY_DAY: &str = "2020-01-31";

pub struct Trade<'a> {
    pub firms: &'a Firms,
    /// None for the control.
    pub fact: Option<Fact>,
    /// Of the product and the listing, which are public.
    article: String,
    /// Of all else.
    pub number: String,
}

fn pieces(count: u32) -> Value {
    json!({ "value": count, "scale": 0, "unit": "H87" })
}

fn origin() -> Value {
    json!({ "name": "Ningbo", "country": "CN", "locode": "CNNGB" })
}

fn destination() -> Value {
    json!({ "name": "Duisburg", "country": "DE", "locode": "DEDUI" })
}

fn page(origin: &str) -> Value {
    json!({ "origin": origin, "materials": [], "pictures": [], "identifiers": {}, "claims": [] })
}

/// Signs one step of all trades together.
pub fn sign_all<'a>(trades: &[Trade<'a>], firm: Firm, kind: &str, body: impl Fn(&Trade<'a>) -> Value) {
    trades[0].firms.sign(firm, kind, trades.iter().map(body));
}

/// Makes, certifies and lists the goods.
pub fn make(firms: &Firms, trades: &[Trade<'_>]) {
    sign_all(
        trades,
        Firm::Seller,
        "supply-chain.product-defined",
        |trade| json!({ "number": trade.article, "name": { "en": "Toy train" }, "unit": "H87", "hs": "950300" }),
    );
    let wood = json!({ "number": "WOOD", "name": { "en": "Beech block" }, "unit": "H87" });
    firms.sign(Firm::Seller, "supply-chain.product-defined", [wood]);
    sign_all(trades, Firm::Seller, "supply-chain.lot-made", |trade| {
        json!({ "number": trade.material_number(), "product": firms.subject(Firm::Seller, "product", "WOOD"),
            "quantity": pieces(20), "place": origin(), "at": now(), "origin": "CN" })
    });
    sign_all(trades, Firm::Seller, "supply-chain.processed", |trade| {
        json!({ "inputs": [{ "lot": trade.material(), "quantity": pieces(20) }], "place": origin(), "at": now(),
            "outputs": [{ "number": trade.number, "product": trade.subject("product"), "quantity": pieces(20) }] })
    });
    sign_all(
        trades,
        Firm::Seller,
        "marketplace.listed",
        |trade| json!({ "product": trade.subject("product"), "page": page("CN") }),
    );
    let certificates = trades.iter().filter_map(Trade::required_certificate);
    firms.sign(Firm::Inspector, "marketplace.certified", certificates);
}

/// Sells half of each lot, carries it to the border and invoices it. A shipment for the other half is planned.
pub fn ship(firms: &Firms, trades: &[Trade<'_>]) {
    sign_all(trades, Firm::Buyer, "marketplace.ordered", |trade| {
        trade.order(&trade.number)
    });
    sign_all(trades, Firm::Seller, "marketplace.accepted", |trade| {
        let order = trade.subject("order");
        let offer = firms.entry(Firm::Seller, &order, "marketplace.ordered");
        json!({ "order": order, "offer": offer["id"], "prices": offer["committed"]["prices"] })
    });
    firms.sign(
        Firm::Seller,
        "logistics.shipment-planned",
        trades.iter().flat_map(Trade::plans),
    );
    sign_all(trades, Firm::Seller, "logistics.packed", |trade| {
        trade.packing(&trade.number)
    });
    sign_all(trades, Firm::Seller, "logistics.handover-offered", |trade| {
        json!({ "shipment": trade.subject("shipment"), "to": { "party": firms.party(Firm::Carrier) },
            "place": origin(), "at": now(), "packages": 1 })
    });
    sign_all(trades, Firm::Carrier, "logistics.handover-accepted", |trade| {
        let shipment = trade.subject("shipment");
        let offer = firms.entry(Firm::Carrier, &shipment, "logistics.handover-offered");
        json!({ "shipment": shipment, "offer": offer["id"], "at": now(), "packages": 1 })
    });
    for (kind, place) in [("logistics.departed", origin()), ("logistics.arrived", destination())] {
        sign_all(
            trades,
            Firm::Carrier,
            kind,
            |trade| json!({ "shipment": trade.subject("shipment"), "place": place, "at": now(), "mode": "rail" }),
        );
    }
    sign_all(trades, Firm::Buyer, "customs.filed", |trade| {
        trade.filing(&trade.number)
    });
    sign_all(
        trades,
        Firm::Seller,
        "marketplace.invoiced",
        |trade| json!({ "number": trade.number, "order": trade.subject("order"), "due": in_days(60) }),
    );
}

impl<'a> Trade<'a> {
    pub fn new(firms: &'a Firms, position: usize, fact: Option<Fact>) -> Self {
        Self {
            firms,
            fact,
            article: format!("TOY-{position:02}"),
            number: format!("{USED}-{position:02}"),
        }
    }

    pub fn subject(&self, subject_type: &str) -> String {
        match subject_type {
            "product" | "listing" => self.firms.subject(Firm::Seller, subject_type, &self.article),
            "order" | "filing" => self.firms.subject(Firm::Buyer, subject_type, &self.number),
            _ => self.firms.subject(Firm::Seller, subject_type, &self.number),
        }
    }

    fn material_number(&self) -> String {
        format!("{}-WOOD", self.number)
    }

    fn material(&self) -> String {
        self.firms.subject(Firm::Seller, "lot", &self.material_number())
    }

    /// The number of a second order, shipment or filing.
    fn next_number(&self) -> String {
        format!("{}-2", self.number)
    }

    /// The call that reviews a decision.
    pub fn review(&self, decision: Decision, firm: Firm) -> Value {
        let shipment = self.subject("shipment");
        match decision {
            Decision::Listing => {
                let changed = json!({ "listing": self.subject("listing"), "page": page("VN") });
                review_call("marketplace.listing-changed", [changed])
            }
            Decision::Ordering => review_call("marketplace.ordered", [self.order(&self.next_number())]),
            Decision::Packing => review_call("logistics.packed", [self.packing(&self.next_number())]),
            Decision::Declaring => review_call("customs.filed", [self.filing(&self.next_number())]),
            Decision::Releasing => review_call("customs.decided", [self.decision(Firm::Buyer, "release")]),
            Decision::Delivering => {
                let delivered = json!({ "shipment": shipment, "place": destination(), "at": now(), "packages": 1 });
                review_call("logistics.delivered", [delivered])
            }
            Decision::Receiving => {
                let line =
                    json!({ "product": self.subject("product"), "lot": self.subject("lot"), "received": pieces(10) });
                let input = json!({ "order": self.subject("order"), "shipment": shipment, "lines": [line] });
                json!({ "call": "review-goods-receipt", "input": input })
            }
            Decision::AcceptingInvoice => review_call("marketplace.invoice-answered", [self.invoice_answer()]),
            Decision::Financing if firm == Firm::Seller => {
                review_call("credit.finance-asked", [self.finance_request()])
            }
            Decision::Financing => {
                let offer =
                    json!({ "finance": self.subject("finance"), "advance": 8_000, "fee": 120, "until": in_days(14) });
                review_call("credit.finance-offered", [offer])
            }
        }
    }

    /// Has a fact stated by the firm that would find it.
    pub fn state(&self, fact: Fact) {
        let is_public = fact.about == About::Product;
        let goods = self.subject(if is_public { "product" } else { "lot" });
        let seller = self.firms.desktop(Firm::Seller);
        match fact.kind {
            ConcernKind::Recall => self.recall(&goods, if is_public { "Faulty design" } else { RECALL_REASON }),
            ConcernKind::MaterialRecall => self.recall(&self.material(), RECALL_REASON),
            ConcernKind::Seizure => self.stop_at_customs("detain"),
            ConcernKind::Refusal => self.stop_at_customs("refuse"),
            ConcernKind::Hold => self.stop_at_customs("hold"),
            ConcernKind::Counterfeit => {
                seller.call(json!({ "call": "serials-issue", "subject": goods, "source": { "text": COPIED_SERIAL } }));
                seller.call(
                    json!({ "call": "serials-mark", "subject": goods, "serials": [COPIED_SERIAL], "mark": "copied" }),
                );
            }
            ConcernKind::FailedInspection => {
                let failed = json!({ "about": goods, "outcome": "failed", "at": now() });
                self.firms.sign(Firm::Inspector, "supply-chain.inspected", [failed]);
            }
            ConcernKind::RevokedCertificate if is_public => self.revoke(&self.article),
            ConcernKind::RevokedCertificate => {
                let certificate = self.certificate(&self.number, LOT_STANDARD, &goods, 400);
                self.firms.sign(Firm::Inspector, "marketplace.certified", [certificate]);
                self.revoke(&self.number);
            }
            // No record says so: see `required_certificate`.
            ConcernKind::ExpiredCertificate | ConcernKind::MissingCertificate => {}
            ConcernKind::Expiry => {
                let expiry =
                    json!({ "about": goods, "topic": "expiry", "value": { "day": EXPIRY_DAY }, "travels": false });
                self.firms.sign(Firm::Seller, "supply-chain.published", [expiry]);
            }
        }
    }

    fn recall(&self, goods: &str, reason: &str) {
        let recall = json!({ "about": [goods], "hazard": "serious", "reason": { "en": reason },
            "instruction": { "en": "Stop selling" } });
        self.firms.sign(Firm::Seller, "supply-chain.recalled", [recall]);
    }

    fn revoke(&self, number: &str) {
        let certificate = self.firms.subject(Firm::Inspector, "certificate", number);
        let revoked = json!({ "certificate": certificate, "reason": "Wrong sample" });
        self.firms
            .sign(Firm::Inspector, "marketplace.certificate-revoked", [revoked]);
    }

    /// Decides on a filing of the seller, so that the buyer's is still to be released.
    fn stop_at_customs(&self, decision: &str) {
        self.firms
            .sign(Firm::Seller, "customs.filed", [self.filing(&self.number)]);
        self.firms.sign(
            Firm::Authority,
            "customs.decided",
            [self.decision(Firm::Seller, decision)],
        );
    }

    /// The only one that toys need in the EU.
    fn required_certificate(&self) -> Option<Value> {
        let kind = self.fact.map(|fact| fact.kind);
        let days_left = if kind == Some(ConcernKind::ExpiredCertificate) {
            -5
        } else {
            400
        };
        let is_issued = kind != Some(ConcernKind::MissingCertificate);
        is_issued.then(|| self.certificate(&self.article, "EN 71", &self.subject("product"), days_left))
    }

    fn certificate(&self, number: &str, standard: &str, goods: &str, days_left: i64) -> Value {
        json!({ "number": number, "standard": standard, "holder": self.firms.party(Firm::Seller), "scope": [goods],
            "valid_from": in_days(-400), "valid_until": in_days(days_left) })
    }

    fn order(&self, number: &str) -> Value {
        json!({ "number": number, "seller": self.firms.party(Firm::Seller),
            "lines": [{ "product": self.subject("product"), "quantity": pieces(10) }],
            "delivery": { "incoterm": "DAP", "place": destination(), "by": in_days(30) },
            "periods": { "payment": 30, "withdrawal": 0 } })
    }

    fn plans(&self) -> [Value; 2] {
        let plan = |number: &str| {
            json!({ "number": number, "consignor": { "party": self.firms.party(Firm::Seller) },
                "consignee": { "party": self.firms.party(Firm::Buyer) },
                "legs": [{ "from": origin(), "to": destination(), "mode": "rail" }] })
        };
        let mut ordered = plan(&self.number);
        ordered["orders"] = json!([self.subject("order")]);
        [ordered, plan(&self.next_number())]
    }

    fn packing(&self, number: &str) -> Value {
        let contents = json!([{ "subject": self.subject("lot"), "quantity": pieces(10) }]);
        json!({ "shipment": self.firms.subject(Firm::Seller, "shipment", number), "place": origin(), "at": now(),
            "packages": [{ "mark": "1", "kind": "CT", "contents": contents }] })
    }

    fn filing(&self, number: &str) -> Value {
        let line = json!({ "product": self.subject("product"), "tariff": "9503007000", "description": "Toy trains",
            "origin": "CN", "quantity": pieces(10), "net_grams": 1_900, "gross_grams": 2_000,
            "procedures": [], "identifiers": {}, "certificates": [] });
        let declaration = json!({ "regime": "eu-h1", "authority": self.firms.party(Firm::Authority), "packages": 1,
            "transport_document": "ES400117", "gross_grams": 2_000, "rules": "eu-2026-07-01", "lines": [line] });
        json!({ "number": number, "shipment": self.subject("shipment"), "declaration": declaration })
    }

    fn decision(&self, declarant: Firm, decision: &str) -> Value {
        let filing = self.firms.subject(declarant, "filing", &self.number);
        let filed = self.firms.entry(Firm::Authority, &filing, "customs.filed");
        json!({ "filing": filing, "declaration": filed["id"], "decision": decision, "basis": "UCC Article 194",
            "reason": { "en": CUSTOMS_REASON }, "at_fault": false, "at": now() })
    }

    pub fn invoice_answer(&self) -> Value {
        let invoice = self.subject("invoice");
        let invoiced = self.firms.entry(Firm::Buyer, &invoice, "marketplace.invoiced");
        json!({ "invoice": invoice, "owed": true, "amount": invoiced["committed"]["amount"] })
    }

    pub fn finance_request(&self) -> Value {
        let mut lenders = [Firm::Lender, Firm::LenderWithoutGrant].map(|firm| self.firms.party(firm));
        lenders.sort();
        json!({ "number": self.number, "invoice": self.subject("invoice"), "lenders": lenders })
    }
}
