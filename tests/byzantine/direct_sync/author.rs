//! Builds and signs test records for firms that are offline.

use crate::testnet::{Testnet, company_key};
use ledger::{Hash, Record, RecordDraft, SecretKey, Subject};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::sync::Arc;

/// Signs records for the firms, each on top of the previous ones. A clone forks the history at that point.
#[derive(Clone)]
pub struct RecordSigner {
    world: Arc<Testnet>,
    turns: BTreeMap<Subject, u64>,
}

impl RecordSigner {
    pub fn new(world: &Arc<Testnet>) -> Self {
        Self {
            world: Arc::clone(world),
            turns: BTreeMap::new(),
        }
    }

    /// Drafts a firm's next record.
    pub fn draft(&self, firm: usize, kind: &str, body: &Value) -> RecordDraft {
        let turn = |subject: &Subject| self.turns.get(subject).copied().unwrap_or(0);
        self.world.draft(firm, kind, body, turn)
    }

    /// Drafts a firm's next record and signs it with the firm's root key.
    pub fn sign_body(&mut self, firm: usize, kind: &str, body: &Value) -> Record {
        let draft = self.draft(firm, kind, body);
        self.sign(draft, &company_key(firm))
    }

    pub fn sign(&mut self, draft: RecordDraft, key: &SecretKey) -> Record {
        let record = draft.sign(key).unwrap();
        for (subject, turn) in record.seen() {
            self.turns.insert(subject.clone(), turn + 1);
        }
        record
    }

    fn place() -> Value {
        json!({"name": "Xi'an International Port", "country": "CN", "locode": "CNXIA"})
    }

    fn event_time(&self) -> Value {
        json!({"time": self.world.genesis.created(), "zone": "+08:00"})
    }

    /// The subject of a firm's shipment with this number.
    pub fn shipment(&self, firm: usize, number: &str) -> Subject {
        format!("shipment:{}:S-{number}", self.world.parties[firm])
            .parse()
            .unwrap()
    }

    /// Three records that create a lot, plan a shipment to another firm and pack it.
    pub fn pack_shipment(&mut self, firm: usize, to: usize, number: &str) -> Vec<Record> {
        self.pack_for_orders(&[], firm, to, number)
    }

    /// Like `pack_shipment`, with the shipment linked to orders.
    pub fn pack_for_orders(&mut self, orders: &[Subject], firm: usize, to: usize, number: &str) -> Vec<Record> {
        let party = self.world.parties[firm];
        let lot = format!("lot:{party}:L-{number}");
        let shipment = self.shipment(firm, number);
        let amount = json!({"value": 480, "scale": 0, "unit": "H87"});
        let duisburg = json!({"name": "Duisburg Intermodal Terminal", "country": "DE", "locode": "DEDUI"});
        let lot_body = json!({"number": format!("L-{number}"), "product": format!("product:{party}:DUVET-220"), "quantity": amount,
            "place": Self::place(), "at": self.event_time(), "origin": "CN"});
        let mut planned = json!({"number": format!("S-{number}"), "consignor": {"party": party},
            "consignee": {"party": self.world.parties[to]}, "legs": [{"from": Self::place(), "to": duisburg, "mode": "rail"}]});
        if !orders.is_empty() {
            planned["orders"] = json!(orders);
        }
        let packed = json!({"shipment": shipment, "packages": [{"mark": "C-1", "kind": "CT",
            "contents": [{"subject": lot, "quantity": amount}]}], "place": Self::place(), "at": self.event_time()});
        vec![
            self.sign_body(firm, "supply-chain.lot-made.1", &lot_body),
            self.sign_body(firm, "logistics.shipment-planned.1", &planned),
            self.sign_body(firm, "logistics.packed.1", &packed),
        ]
    }

    /// The body of a handover offer.
    pub fn offer_body(&self, shipment: &Subject, to: usize) -> Value {
        json!({"shipment": shipment, "to": {"party": self.world.parties[to]}, "place": Self::place(), "at": self.event_time(), "packages": 1})
    }

    /// The body of a handover acceptance.
    pub fn acceptance_body(&self, shipment: &Subject, offer: Hash) -> Value {
        json!({"shipment": shipment, "offer": offer, "at": self.event_time(), "packages": 1})
    }

    /// Four records that create a lot, plan and pack a shipment, and offer it to the consignee.
    pub fn pack_and_offer(&mut self, firm: usize, to: usize, number: &str) -> Vec<Record> {
        let mut records = self.pack_shipment(firm, to, number);
        let offer = self.offer_body(&self.shipment(firm, number), to);
        records.push(self.sign_body(firm, "logistics.handover-offered.1", &offer));
        records
    }

    /// Confirms an order and its acceptance on the ledger, and returns the order's subject.
    pub fn confirm_order(&mut self, buyer: usize, seller: usize) -> Subject {
        let [buys, sells] = [buyer, seller].map(|firm| self.world.parties[firm]);
        let order: Subject = format!("order:{buys}:A-1").parse().unwrap();
        let quantity = json!({"value": 480, "scale": 0, "unit": "H87"});
        let ordered = json!({"number": "A-1", "seller": sells, "lines": [{"product": format!("product:{sells}:DUVET-220"), "quantity": quantity}],
            "delivery": {"incoterm": "DAP", "place": Self::place(), "by": self.world.genesis.created()}});
        let ordered = self.sign_body(buyer, "marketplace.ordered.1", &ordered);
        self.world.submit_and_confirm(1, vec![ordered.clone()]);
        self.world.wait_for_equal_heights(1);
        let accepted = json!({"order": order, "offer": ordered.id()});
        let accepted = self.sign_body(seller, "marketplace.accepted.1", &accepted);
        self.world.submit_and_confirm(1, vec![accepted]);
        // The next record is drafted against another validator's state, so wait for it to catch up.
        self.world.wait_for_equal_heights(1);
        order
    }

    /// Signs the acceptance of an offer.
    pub fn accept_offer(&mut self, by: usize, offer: &Record) -> Record {
        let body = self.acceptance_body(&offer.subjects()[0], offer.id());
        self.sign_body(by, "logistics.handover-accepted.1", &body)
    }

    /// Signs the withdrawal or refusal of an offer.
    pub fn end_offer(&mut self, by: usize, offer: &Record) -> Record {
        let body = json!({"shipment": offer.subjects()[0], "offer": offer.id(), "reason": "The train is late."});
        self.sign_body(by, "logistics.handover-ended.1", &body)
    }
}
