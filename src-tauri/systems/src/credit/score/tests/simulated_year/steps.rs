//! The records that the simulated firms sign.

use super::super::market::day;
use super::chain::{Chain, Signer, commitment};
use crate::testing::{amount, place, profile};
use serde_json::{Value, json};

pub(super) const DELIVERY_DAYS: i64 = 20;
pub(super) const PAYMENT_DAYS: i64 = 30;
pub(super) const LOAN_DAYS: i64 = 120;

/// An order, or a loan from `seller` to `buyer`.
#[derive(Clone, Copy)]
pub(super) struct Deal<'a> {
    pub(super) number: usize,
    pub(super) seller: &'a Signer,
    pub(super) buyer: &'a Signer,
}

/// What happens to a deal on one day.
#[derive(Clone, Copy)]
pub(super) enum Step {
    Order,
    /// Unless the seller reports the arrival, it only hands the goods over.
    Deliver {
        is_reported: bool,
    },
    Acknowledge,
    Pay {
        is_reported: bool,
    },
    Lend,
    ConfirmRepayment,
    DeclareDefault,
}

fn now(chain: &Chain) -> Value {
    json!({"time": day(chain.today), "zone": "+00:00"})
}

pub(super) fn register(chain: &mut Chain, firm: &Signer) {
    chain.submit(firm, "parties.registered", json!({"profile": profile("Firm")}));
}

/// Two operators admit a firm, which makes its stock for the year.
pub(super) fn join(chain: &mut Chain, operators: &[Signer], firm: &Signer) {
    for operator in &operators[..2] {
        let vote = json!({"party": firm.party, "standing": "admitted", "reason": "Applied"});
        chain.submit(operator, "alliance.member-voted", vote);
    }
    register(chain, firm);
    let product = json!({"number": "P", "name": {"en": "Goods"}, "unit": "H87"});
    chain.submit(firm, "supply-chain.product-defined", product);
    let lot = json!({"number": "L", "product": format!("product:{}:P", firm.party), "quantity": amount(100, "H87"),
        "place": place("CNXIA"), "at": now(chain), "origin": "CN"});
    chain.submit(firm, "supply-chain.lot-made", lot);
}

pub(super) fn vouch(chain: &mut Chain, operator: &Signer, firm: &Signer) {
    let body = json!({"party": firm.party, "trader": true, "inspector": false});
    chain.submit(operator, "alliance.member-vouched", body);
}

impl Deal<'_> {
    pub(super) fn take(&self, step: Step, chain: &mut Chain) {
        match step {
            Step::Order => self.order(chain),
            Step::Deliver { is_reported } => self.deliver(chain, is_reported),
            Step::Acknowledge => {
                let body =
                    json!({"invoice": self.subject("invoice"), "owed": true, "amount": commitment("amount").hash});
                chain.submit(self.buyer, "marketplace.invoice-answered", body);
            }
            Step::Pay { is_reported } => self.pay(chain, is_reported),
            Step::Lend => self.lend(chain),
            Step::ConfirmRepayment => self.end_loan(chain, "repayment-confirmed"),
            Step::DeclareDefault => self.end_loan(chain, "defaulted"),
        }
    }

    fn subject(&self, subject_type: &str) -> String {
        let owner = if subject_type == "order" {
            self.buyer
        } else {
            self.seller
        };
        format!("{subject_type}:{}:{}", owner.party, self.number)
    }

    fn product(&self) -> String {
        format!("product:{}:P", self.seller.party)
    }

    fn order(&self, chain: &mut Chain) {
        let ordered = json!({"number": self.number.to_string(), "seller": self.seller.party,
            "lines": [{"product": self.product(), "quantity": amount(1, "H87")}],
            "delivery": {"incoterm": "DAP", "place": place("DEDUI"), "by": day(chain.today + DELIVERY_DAYS)}});
        let offer = chain.submit(self.buyer, "marketplace.ordered", ordered);
        let accepted = json!({"order": self.subject("order"), "offer": offer});
        chain.submit(self.seller, "marketplace.accepted", accepted);
    }

    fn deliver(&self, chain: &mut Chain, is_reported: bool) {
        let number = self.number.to_string();
        let order = self.subject("order");
        let shipment = self.subject("shipment");
        let at = now(chain);
        let plan = json!({"number": number, "orders": [order],
            "consignor": {"party": self.seller.party}, "consignee": {"party": self.buyer.party},
            "legs": [{"from": place("CNXIA"), "to": place("DEDUI"), "mode": "rail"}]});
        chain.submit(self.seller, "logistics.shipment-planned", plan);
        let contents = json!([{"subject": format!("lot:{}:L", self.seller.party), "quantity": amount(1, "H87")}]);
        let packed = json!({"shipment": shipment, "place": place("CNXIA"), "at": at,
            "packages": [{"mark": "1/1", "kind": "CT", "contents": contents, "gross_grams": 1_000}]});
        chain.submit(self.seller, "logistics.packed", packed);
        if is_reported {
            let arrived =
                json!({"shipment": shipment, "place": place("DEDUI"), "at": at, "mode": "rail", "reported": true});
            chain.submit(self.seller, "logistics.arrived", arrived);
        } else {
            let offered = json!({"shipment": shipment, "to": {"party": self.buyer.party}, "place": place("CNXIA"),
                "at": at, "packages": 1});
            let offer = chain.submit(self.seller, "logistics.handover-offered", offered);
            let accepted = json!({"shipment": shipment, "offer": offer, "at": at, "packages": 1});
            chain.submit(self.buyer, "logistics.handover-accepted", accepted);
        }
        let received = json!({"order": order, "shipment": shipment, "at": at,
            "lines": [{"product": self.product(), "received": amount(1, "H87")}]});
        chain.submit(self.buyer, "marketplace.received", received);
        let invoiced = json!({"number": number, "order": order, "due": day(chain.today + PAYMENT_DAYS)});
        chain.submit(self.seller, "marketplace.invoiced", invoiced);
    }

    fn pay(&self, chain: &mut Chain, is_reported: bool) {
        let invoice = self.subject("invoice");
        let at = now(chain);
        let mut confirmed = json!({"invoice": invoice, "whole": true, "at": at});
        if is_reported {
            let report = chain.submit(self.buyer, "marketplace.paid", json!({"invoice": invoice, "at": at}));
            confirmed["payment"] = json!(report);
        }
        chain.submit(self.seller, "marketplace.payment-confirmed", confirmed);
    }

    fn lend(&self, chain: &mut Chain) {
        let proposal = json!({"number": self.number.to_string(), "grace_days": 0, "until": day(chain.today + 1),
            "lender": {"party": self.seller.party}, "borrower": {"party": self.buyer.party},
            "instalments": [{"due": day(chain.today + LOAN_DAYS), "share": 10_000}]});
        chain.submit(self.seller, "credit.loan-proposed", proposal);
        for (signer, step) in [(self.buyer, "accepted"), (self.seller, "paid-out")] {
            chain.submit(
                signer,
                "credit.loan-updated",
                json!({"loan": self.subject("loan"), "step": step}),
            );
        }
    }

    fn end_loan(&self, chain: &mut Chain, step: &str) {
        let body = json!({"loan": self.subject("loan"), "step": step, "share": 10_000});
        chain.submit(self.seller, "credit.loan-updated", body);
    }
}
