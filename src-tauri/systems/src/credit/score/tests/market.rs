//! Test fixture: a market of firms whose records go to their credit files without passing the ledger's rules.

use super::super::{AsOf, Model, Profile, Score, Side, TradeGraph, score};
use crate::testing::{party, place, secret_key};
use crate::{CommittedRecord, Payload};
use ledger::{DAY_MILLIS, Hash, Party, Record, RecordDraft, Subject, Time};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};

/// Noon of a day, counted from the first of 2026.
pub(super) fn day(day: i64) -> Time {
    let first: Time = "2026-01-01T12:00:00.000Z".parse().unwrap();
    first.plus_millis(day * DAY_MILLIS)
}

/// A handle to an order in the fixture.
#[derive(Clone)]
pub(super) struct Order {
    pub(super) subject: Subject,
    buyer: String,
    seller: String,
}

impl Order {
    pub(super) fn shipment(&self) -> String {
        format!(
            "shipment:{}:{}",
            party(&self.seller),
            crate::shared::state_parts::subject_number(&self.subject)
        )
    }

    pub(super) fn invoice(&self) -> String {
        self.shipment().replace("shipment:", "invoice:")
    }

    pub(super) fn contract(&self) -> String {
        self.shipment().replace("shipment:", "contract:")
    }
}

#[derive(Default)]
pub(super) struct Market {
    pub(super) records: Vec<(Record, Payload, Time)>,
    operators: BTreeSet<Party>,
    vouchers: BTreeMap<Party, Vec<Party>>,
}

/// The trade graph of all firms, as a node would cache it.
pub(super) struct GraphFixture {
    partners: BTreeMap<Party, Vec<Party>>,
    operators: BTreeSet<Party>,
    vouchers: BTreeMap<Party, Vec<Party>>,
}

impl Market {
    /// A market in which V is the operator, and `known` traded with V long ago and have its word.
    pub(super) fn with_known(known: &[&str]) -> Self {
        let mut market = Self::default();
        market.operators.insert(party("V"));
        for name in known {
            market.complete_trade("V", name, -700);
            market.vouch("V", name);
        }
        market
    }

    /// Makes a firm an operator, which vouches for a member.
    pub(super) fn vouch(&mut self, operator: &str, member: &str) {
        self.operators.insert(party(operator));
        self.vouchers.entry(party(member)).or_default().push(party(operator));
    }

    pub(super) fn height(&self) -> u64 {
        u64::try_from(self.records.len()).unwrap()
    }

    pub(super) fn has_record(&self, id: &Hash) -> bool {
        self.records.iter().any(|(record, ..)| record.id() == *id)
    }

    /// Signs one record about an order, addressed to both sides' credit files.
    pub(super) fn submit(
        &mut self,
        who: &str,
        on: i64,
        kind: &str,
        about: &[&str],
        order: &Order,
        body: Value,
    ) -> Hash {
        let payload: Payload = serde_json::from_value(json!({"kind": format!("{kind}.1"), "body": body})).unwrap();
        let files = [&order.buyer, &order.seller].map(|name| format!("credit:{}:self", party(name)));
        let subjects = about.iter().map(|about| (*about).to_owned()).chain(files);
        let mut subjects: Vec<Subject> = subjects.map(|subject| subject.parse().unwrap()).collect();
        subjects.push(order.subject.clone());
        let draft = RecordDraft {
            network: Hash::of(b"town"),
            kind: payload.kind(),
            party: party(who),
            subjects,
            reads: Vec::new(),
            seen: BTreeMap::new(),
            refers: Vec::new(),
            claimed: day(on),
            until: day(on + 1),
            nonce: u128::from(self.height()).to_be_bytes(),
            body: payload.body(),
            commits: Vec::new(),
        };
        let record = draft.sign(&secret_key(who)).unwrap();
        let id = record.id();
        self.records.push((record, payload, day(on)));
        id
    }

    /// The buyer orders and the seller accepts; delivery is due in 20 days.
    pub(super) fn place_order(&mut self, buyer: &str, seller: &str, on: i64) -> Order {
        self.place_order_with_terms(buyer, seller, on, ("DAP", "DEDUI"))
    }

    /// Places an order with the given incoterm and place.
    pub(super) fn place_order_with_terms(
        &mut self,
        buyer: &str,
        seller: &str,
        on: i64,
        (incoterm, to): (&str, &str),
    ) -> Order {
        let number = format!("{}", self.records.len());
        let subject = Subject::owned("order", &party(buyer), &number).unwrap();
        let buyer = buyer.to_owned();
        let seller = seller.to_owned();
        let order = Order { subject, buyer, seller };
        let lines = json!([{"product": format!("product:{}:P", party(&order.seller)), "quantity": {"value": 1, "scale": 0, "unit": "H87"}}]);
        let delivery = json!({"incoterm": incoterm, "place": place(to), "by": day(on + 20)});
        let body = json!({"number": number, "seller": party(&order.seller), "lines": lines, "delivery": delivery});
        let offer = self.submit(&order.buyer, on, "marketplace.ordered", &[], &order, body);
        let body = json!({"order": order.subject, "offer": offer});
        self.submit(&order.seller, on, "marketplace.accepted", &[], &order, body);
        order
    }

    /// Both agree on a change, such as `{"close": {}}`.
    pub(super) fn agree(&mut self, order: &Order, on: i64, change: Value) {
        let body = json!({"order": order.subject, "offer": Hash::of(b"offer"), "agreed": change});
        self.submit(&order.seller, on, "marketplace.change-answered", &[], order, body);
    }

    pub(super) fn report_arrival(&mut self, order: &Order, who: &str, on: i64) -> Hash {
        self.report_movement(order, who, on, ("arrived", "DEDUI"))
    }

    /// Reports an arrival at, or a departure from, a place.
    pub(super) fn report_movement(&mut self, order: &Order, who: &str, on: i64, (event, at): (&str, &str)) -> Hash {
        let shipment = order.shipment();
        let time = json!({"time": day(on), "zone": "+00:00"});
        let body = json!({"shipment": shipment, "place": place(at), "at": time, "mode": "rail"});
        self.submit(who, on, &format!("logistics.{event}"), &[&shipment], order, body)
    }

    /// Corrects an arrival to another day, or retracts it.
    pub(super) fn correct_arrival(&mut self, order: &Order, who: &str, arrival: Hash, to: Option<i64>) {
        let shipment = order.shipment();
        let mut body = json!({"shipment": shipment, "record": arrival, "reason": "did-not-occur", "note": "?"});
        if let Some(to) = to {
            body["reason"] = json!("incorrect-entry");
            body["at"] = json!({"time": day(to), "zone": "+00:00"});
        }
        self.submit(who, 90, "logistics.corrected", &[&shipment], order, body);
    }

    /// The buyer counts the goods, and accepts or rejects them.
    pub(super) fn receive_goods(&mut self, order: &Order, on: i64, taken: bool) {
        let one = json!({"value": 1, "scale": 0, "unit": "H87"});
        let mut line = json!({"product": format!("product:{}:P", party(&order.seller)), "received": one});
        if !taken {
            line["rejected"] = one;
        }
        let at = json!({"time": day(on), "zone": "+00:00"});
        let body = json!({"order": order.subject, "shipment": order.shipment(), "lines": [line], "at": at});
        self.submit(&order.buyer, on, "marketplace.received", &[], order, body);
    }

    /// The buyer counts `many` pieces, optionally replacing an earlier count.
    pub(super) fn count_pieces(&mut self, order: &Order, on: i64, instead: Option<i64>, many: i64) {
        let lines = |many: i64| {
            let received = json!({"value": many, "scale": 0, "unit": "H87"});
            json!([{"product": format!("product:{}:P", party(&order.seller)), "received": received}])
        };
        let at = json!({"time": day(on), "zone": "+00:00"});
        let mut body = json!({"order": order.subject, "shipment": order.shipment(), "lines": lines(many), "at": at});
        if let Some(instead) = instead {
            body["instead"] = lines(instead);
        }
        self.submit(&order.buyer, on, "marketplace.received", &[], order, body);
    }

    pub(super) fn issue_invoice(&mut self, order: &Order, on: i64, due: i64) {
        let number = crate::shared::state_parts::subject_number(&order.subject);
        let body = json!({"number": number, "order": order.subject, "due": day(due)});
        self.submit(
            &order.seller,
            on,
            "marketplace.invoiced",
            &[&order.invoice()],
            order,
            body,
        );
    }

    /// An invoice that is dated `start` and payable in `days`.
    pub(super) fn issue_dated_invoice(&mut self, order: &Order, on: i64, start: i64, days: i64) {
        let number = crate::shared::state_parts::subject_number(&order.subject);
        let period = json!({"start": day(start), "days": days});
        let body =
            json!({"number": number, "order": order.subject, "due": day(start + days), "payment_period": period});
        self.submit(
            &order.seller,
            on,
            "marketplace.invoiced",
            &[&order.invoice()],
            order,
            body,
        );
    }

    /// Like [`Market::issue_invoice`], payable `days` after the order's shipment leaves by rail.
    pub(super) fn issue_invoice_after_departure(&mut self, order: &Order, on: i64, due: i64, days: u16) {
        let number = crate::shared::state_parts::subject_number(&order.subject);
        let period = json!({"shipment": order.shipment(), "mode": "rail", "days": days});
        let body = json!({"number": number, "order": order.subject, "due": day(due), "after_departure": period});
        self.submit(
            &order.seller,
            on,
            "marketplace.invoiced",
            &[&order.invoice()],
            order,
            body,
        );
    }

    pub(super) fn answer_invoice(&mut self, order: &Order, on: i64, owed: bool) {
        let body = json!({"invoice": order.invoice(), "owed": owed});
        self.submit(
            &order.buyer,
            on,
            "marketplace.invoice-answered",
            &[&order.invoice()],
            order,
            body,
        );
    }

    pub(super) fn report_payment(&mut self, order: &Order, on: i64) -> Hash {
        let body = json!({"invoice": order.invoice(), "at": {"time": day(on), "zone": "+00:00"}});
        self.submit(&order.buyer, on, "marketplace.paid", &[&order.invoice()], order, body)
    }

    pub(super) fn confirm_payment(&mut self, order: &Order, on: i64, payment: Option<Hash>) {
        let mut body = json!({"invoice": order.invoice(), "whole": true, "at": {"time": day(on), "zone": "+00:00"}});
        if let Some(payment) = payment {
            body["payment"] = json!(payment);
        }
        self.submit(
            &order.seller,
            on,
            "marketplace.payment-confirmed",
            &[&order.invoice()],
            order,
            body,
        );
    }

    /// Invoices ten days before `on`, and pays on that due day.
    pub(super) fn invoice_and_pay(&mut self, order: &Order, on: i64) {
        self.issue_invoice(order, on - 10, on);
        self.answer_invoice(order, on - 9, true);
        let payment = self.report_payment(order, on);
        self.confirm_payment(order, on + 1, Some(payment));
    }

    /// A complete trade, delivered and paid on time.
    pub(super) fn complete_trade(&mut self, buyer: &str, seller: &str, on: i64) -> Order {
        let order = self.place_order(buyer, seller, on);
        self.report_arrival(&order, "C", on + 15);
        self.receive_goods(&order, on + 16, true);
        self.invoice_and_pay(&order, on + 30);
        order
    }

    /// Gives a seller faultless trades with K and R.
    pub(super) fn build_reputation(&mut self, seller: &str) {
        ["K", "R"]
            .iter()
            .for_each(|buyer| drop(self.complete_trade(buyer, seller, -40)));
    }

    /// The buyer requests a return; the seller refunds, refuses or does not answer.
    pub(super) fn request_return(&mut self, order: &Order, on: i64, reason: &str, refunds: Option<bool>) -> Hash {
        let line = json!({"product": format!("product:{}:P", party(&order.seller)), "quantity": {"value": 1, "scale": 0, "unit": "H87"}});
        let body = json!({"order": order.subject, "lines": [line], "reason": reason});
        let request = self.submit(&order.buyer, on, "marketplace.return-asked", &[], order, body);
        let body = json!({"order": order.subject, "request": request});
        let with = |name: &str, value: Value| {
            let mut body = body.clone();
            body[name] = value;
            body
        };
        match refunds {
            Some(true) => drop(self.submit(
                &order.seller,
                on,
                "marketplace.return-closed",
                &[],
                order,
                with("refund", json!(10_000)),
            )),
            Some(false) => drop(self.submit(
                &order.seller,
                on,
                "marketplace.return-answered",
                &[],
                order,
                with("agreed", json!(false)),
            )),
            None => {}
        }
        request
    }

    /// The buyer confirms or denies receiving a refund.
    pub(super) fn answer_refund(&mut self, order: &Order, on: i64, request: Hash, came: bool) {
        let body = json!({"order": order.subject, "request": request, "came": came});
        self.submit(&order.buyer, on, "marketplace.refund-answered", &[], order, body);
    }

    /// One side makes a claim under a clause.
    pub(super) fn make_claim(&mut self, order: &Order, who: &str, on: i64, clause: u8) -> Hash {
        let contract = order.contract();
        let body = json!({"contract": contract, "clause": clause, "as_of": day(on), "share": 100});
        self.submit(who, on, "contracts.claimed", &[&contract], order, body)
    }

    pub(super) fn dispute_claim(&mut self, order: &Order, who: &str, on: i64, claim: Hash) {
        let contract = order.contract();
        let body = json!({"contract": contract, "claim": claim, "reason": "facts"});
        self.submit(who, on, "contracts.disputed", &[&contract], order, body);
    }

    /// Both agree on a share of the contract's value.
    pub(super) fn settle(&mut self, order: &Order, on: i64, claim: Hash, share: u32) {
        let contract = order.contract();
        let body = json!({"contract": contract, "claim": claim, "share": share});
        let offer = self.submit(
            &order.buyer,
            on,
            "contracts.settlement-offered",
            &[&contract],
            order,
            body,
        );
        let body = json!({"contract": contract, "offer": offer});
        self.submit(
            &order.seller,
            on,
            "contracts.settlement-accepted",
            &[&contract],
            order,
            body,
        );
    }

    pub(super) fn mark_met(&mut self, order: &Order, who: &str, on: i64, clause: u8) {
        let contract = order.contract();
        let body = json!({"contract": contract, "clause": clause});
        self.submit(who, on, "contracts.met", &[&contract], order, body);
    }

    /// Customs holds the goods that a party has declared.
    pub(super) fn customs_hold(&mut self, order: &Order, declarant: &str, on: i64, at_fault: bool) -> Hash {
        self.customs_decision(order, declarant, on, ("hold", at_fault))
    }

    /// Customs decides on what a party has declared: `B/F` is the declaration F of B.
    pub(super) fn customs_decision(
        &mut self,
        order: &Order,
        declarant: &str,
        on: i64,
        (decision, at_fault): (&str, bool),
    ) -> Hash {
        let (declarant, number) = declarant.split_once('/').unwrap_or((declarant, "F"));
        let filing = format!("filing:{}:{number}", party(declarant));
        let at = json!({"time": day(on), "zone": "+00:00"});
        let declaration = Hash::of(b"declaration");
        let body = json!({"filing": filing, "declaration": declaration, "decision": decision, "basis": "UCC 198", "reason": {"en": "?"}, "at_fault": at_fault, "at": at});
        self.submit("D", on, "customs.decided", &[&filing], order, body)
    }

    /// The declarant appeals a decision, and the authority upholds the appeal.
    pub(super) fn uphold_appeal(&mut self, order: &Order, declarant: &str, on: i64, decision: Hash) {
        let filing = format!("filing:{}:F", party(declarant));
        let body = json!({"filing": filing, "decision": decision, "grounds": {"en": "?"}});
        let appeal = self.submit(declarant, on, "customs.appealed", &[&filing], order, body);
        let body =
            json!({"filing": filing, "appeal": appeal, "decision": decision, "upheld": true, "reason": {"en": "?"}});
        self.submit("D", on, "customs.appeal-answered", &[&filing], order, body);
    }

    /// A lender confirms that its advance was repaid.
    pub(super) fn repay_advance(&mut self, order: &Order, lender: &str, on: i64) {
        let finance = format!("finance:{}:1", party(&order.seller));
        let body = json!({"finance": finance, "at": {"time": day(on), "zone": "+00:00"}});
        self.submit(lender, on, "credit.finance-repaid", &[&finance], order, body);
    }

    pub(super) fn cancel_order(&mut self, order: &Order, on: i64) {
        self.agree(order, on, json!({"cancel": {}}));
    }

    /// Both agree on another place of delivery, with the deadline `by`.
    pub(super) fn redirect_order(&mut self, order: &Order, on: i64, by: i64) {
        let delivery = json!({"delivery": {"incoterm": "DAP", "place": place("DEHAM"), "by": day(by)}});
        self.agree(order, on, delivery);
    }

    /// Adds the records from index `from` on to a profile.
    pub(super) fn update_profile(&self, profile: &mut Profile, from: usize) {
        let file: Subject = format!("credit:{}:self", profile.party()).parse().unwrap();
        let find = |id: &Hash| {
            let found = self.records.iter().find(|(record, ..)| record.id() == *id);
            found.map(|(_, payload, _)| payload.clone())
        };
        for (record, payload, time) in &self.records[from..] {
            let committed = CommittedRecord {
                record,
                payload,
                height: 1,
                time: *time,
            };
            if record.subjects().contains(&file) {
                profile.add(&committed, find).unwrap();
            }
        }
    }

    pub(super) fn profile(&self, name: &str) -> Profile {
        let mut profile = Profile::new(party(name));
        self.update_profile(&mut profile, 0);
        profile
    }

    pub(super) fn graph_fixture(&self) -> GraphFixture {
        let all: BTreeSet<Party> = self.records.iter().map(|(record, ..)| *record.party()).collect();
        let mut files: BTreeMap<Party, Profile> = all.into_iter().map(|party| (party, Profile::new(party))).collect();
        files.values_mut().for_each(|file| self.update_profile(file, 0));
        GraphFixture {
            partners: files
                .into_iter()
                .map(|(party, file)| (party, file.partners()))
                .collect(),
            operators: self.operators.clone(),
            vouchers: self.vouchers.clone(),
        }
    }

    pub(super) fn score(&self, name: &str, side: Side, on: i64) -> Score {
        self.score_under(Model::Three, name, side, on)
    }

    /// The English reasons after the first, without their counts.
    pub(super) fn reasons(&self, name: &str, side: Side, on: i64) -> Vec<String> {
        let parts = self.score(name, side, on).parts.into_iter().skip(1);
        let heading = |reason: String| reason.rsplit_once(": ").unwrap().0.to_owned();
        parts.map(|part| heading(part.reason.en.unwrap())).collect()
    }

    pub(super) fn score_under(&self, model: Model, name: &str, side: Side, on: i64) -> Score {
        let height = self.height();
        let time = day(on);
        self.graph_fixture()
            .with_graph(|graph| score(&self.profile(name), side, graph, AsOf { height, time }, model))
    }
}

impl GraphFixture {
    pub(super) fn with_graph<T>(&self, ask: impl Fn(&TradeGraph<'_>) -> T) -> T {
        ask(&TradeGraph {
            is_operator: &|party| self.operators.contains(party),
            partners: &|party| self.partners.get(party).cloned().unwrap_or_default(),
            vouchers: &|party| self.vouchers.get(party).cloned().unwrap_or_default(),
        })
    }
}
