//! Generates whole trades across all systems, from listing to paid invoice, with contract, guarantee and customs
//! clearance. Each record names all its subscribers.

use super::{
    FIRM_COUNT, RECORDS_PER_SHIPMENT, Traffic, bad_record_error, build_payload, route_places, shipment_quantity,
};
use base::error::UserError;
use ledger::{Commitment, DAY_MILLIS, Hash, Party, Profile, Record, Subject, Validator, ValidatorSet};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use systems::{AccessSet, Alliance, BlockContext, Payload, State, Violation};

/// Records per trade: those of its shipment plus those of the other systems.
pub const RECORDS_PER_TRADE: usize = RECORDS_PER_SHIPMENT + 18;

/// The states of a trade's subjects during signing, which determine the subscribers of the next record.
pub(super) struct TradeStates {
    alliance: Alliance,
    states: BTreeMap<Subject, State>,
}

impl TradeStates {
    /// Assumes a ledger governed by one firm; no system in a trade depends on which.
    fn new(governor: Validator) -> Result<Self, UserError> {
        Ok(Self {
            alliance: Alliance {
                profile: Profile::Solo,
                rules: systems::RuleSet::NEWEST,
                validators: ValidatorSet::new(vec![governor]).map_err(bad_record_error)?,
            },
            states: BTreeMap::new(),
        })
    }

    /// A record's access set, including its subscribers.
    pub(super) fn access_set(&self, party: &Party, payload: &Payload) -> Result<AccessSet, Violation> {
        payload.access_set_with_subscribers(party, |subject| Some(self.states.get(subject)?.subscribers().to_vec()))
    }

    /// Applies a record as a node would. Credit files have no subscribers and are skipped.
    pub(super) fn apply(&mut self, record: &Record, payload: &Payload) {
        let at = BlockContext {
            height: 1,
            time: record.claimed(),
            alliance: &self.alliance,
        };
        for subject in record.subjects().iter().filter(|one| !systems::is_sink(one)) {
            let state = systems::apply(self.states.get(subject), subject, record, payload, &at);
            self.states.insert(subject.clone(), state);
        }
    }
}

impl Traffic {
    /// One trade per firm, so that each sells, buys, clears customs and guarantees once. The trades are interleaved
    /// step by step: an overfull block takes each firm's first records, and this order keeps their dependencies intact.
    ///
    /// # Errors
    /// See [`Traffic::new`].
    pub fn interleaved_trades(&mut self, number: usize) -> Result<Vec<Record>, UserError> {
        // Vary the pairing of seller and buyer.
        let offset = 1 + number % (FIRM_COUNT - 3);
        let trades =
            (0..FIRM_COUNT).map(|firm_index| self.trade_records(number * FIRM_COUNT + firm_index, firm_index, offset));
        let trades = trades.collect::<Result<Vec<_>, _>>()?;
        let step = |step: usize| trades.iter().filter_map(move |trade| trade.get(step)).cloned();
        Ok((0..RECORDS_PER_TRADE).flat_map(step).collect())
    }

    /// The records of one trade in order. The buyer's index is the seller's plus `offset` (1 to 13); the next firm acts
    /// as customs and the one after it as guarantor. The goods arrive a day late.
    ///
    /// # Errors
    /// See [`Traffic::new`].
    pub fn trade_records(&mut self, number: usize, seller: usize, offset: usize) -> Result<Vec<Record>, UserError> {
        self.sign_trade(number, seller, offset, RECORDS_PER_TRADE)
    }

    /// The first `steps` records of a trade. Its number selects the participants among all firms.
    ///
    /// # Errors
    /// See [`Traffic::new`].
    pub fn trade_steps(&mut self, number: usize, steps: usize) -> Result<Vec<Record>, UserError> {
        let firms = self.firms.len();
        let lap = number / firms;
        self.sign_trade(number, (number + lap) % firms, 1 + lap % (firms - 3), steps)
    }

    fn sign_trade(
        &mut self,
        number: usize,
        seller: usize,
        offset: usize,
        steps: usize,
    ) -> Result<Vec<Record>, UserError> {
        let first = &self.firms[0];
        self.trade_states = Some(TradeStates::new(Validator {
            key: first.key.public(),
            party: first.party,
            weight: 1,
        })?);
        let [buyer, customs, guarantor] = [0, 1, 2].map(|further| (seller + offset + further) % self.firms.len());
        let trade = TradeBuilder {
            traffic: self,
            number,
            seller,
            buyer,
            customs,
            guarantor,
            records: Vec::with_capacity(RECORDS_PER_TRADE),
        };
        let records = trade.sign_steps(steps);
        self.trade_states = None;
        records
    }
}

/// A trade being signed: the indices of its participants and the records so far.
struct TradeBuilder<'a> {
    traffic: &'a mut Traffic,
    number: usize,
    seller: usize,
    buyer: usize,
    customs: usize,
    guarantor: usize,
    records: Vec<Record>,
}

impl TradeBuilder<'_> {
    fn sign_steps(mut self, steps: usize) -> Result<Vec<Record>, UserError> {
        let stages = [
            Self::list_product,
            Self::agree_order,
            Self::conclude_contract,
            Self::pack,
            Self::clear_customs,
            Self::transport,
            Self::settle,
        ];
        for stage in stages {
            if self.records.len() < steps {
                stage(&mut self)?;
            }
        }
        self.records.truncate(steps);
        Ok(self.records)
    }

    fn list_product(&mut self) -> Result<(), UserError> {
        self.records
            .extend(self.traffic.listing_records(self.seller, self.number)?);
        Ok(())
    }

    fn pack(&mut self) -> Result<(), UserError> {
        let product = self.owned_subject("product", self.seller, "P");
        let order = self.order_subject();
        let sides = [self.seller, self.buyer];
        self.records.extend(
            self.traffic
                .packing_records(self.number, sides, &product, Some(&order))?,
        );
        Ok(())
    }

    fn transport(&mut self) -> Result<(), UserError> {
        self.records
            .extend(self.traffic.transport_records(self.number, self.seller)?);
        Ok(())
    }

    fn party(&self, firm_index: usize) -> Party {
        self.traffic.firms[firm_index].party
    }

    /// A subject of this trade that belongs to a firm.
    fn owned_subject(&self, subject_type: &str, firm_index: usize, letter: &str) -> String {
        format!("{subject_type}:{}:{letter}-{}", self.party(firm_index), self.number)
    }

    fn order_subject(&self) -> String {
        self.owned_subject("order", self.buyer, "O")
    }

    /// Signs a record with at most one private field and returns its id.
    fn sign(
        &mut self,
        firm_index: usize,
        kind: &str,
        body: Value,
        private: Option<(&str, Value)>,
    ) -> Result<Hash, UserError> {
        let salt = Hash::of(format!("{kind} {}", self.number).as_bytes());
        let commits = private.iter().map(|(name, value)| Commitment::to(name, value, &salt));
        let commits = commits.collect::<Result<_, _>>().map_err(bad_record_error)?;
        let record = self
            .traffic
            .sign_with_commitments(firm_index, &build_payload(kind, body)?, commits)?;
        let id = record.id();
        self.records.push(record);
        Ok(id)
    }

    /// The commitment to the last record's private field.
    fn last_commitment(&self) -> Option<Hash> {
        let commits = self.records.last().map(Record::commits)?;
        commits.first().map(|commitment| commitment.hash)
    }

    fn order_lines(&self) -> Value {
        json!([{"product": self.owned_subject("product", self.seller, "P"), "quantity": shipment_quantity()}])
    }

    /// Enquiry, quotation, order and acceptance.
    fn agree_order(&mut self) -> Result<(), UserError> {
        let seller = self.seller;
        let buyer = self.buyer;
        let start = self.traffic.start;
        let order = self.order_subject();
        let number = format!("O-{}", self.number);
        let lines = self.order_lines();
        let [_, _, duisburg] = route_places();
        let delivery = json!({"incoterm": "DAP", "place": duisburg, "by": start.plus_millis(-DAY_MILLIS)});
        let periods = json!({"payment": 30, "withdrawal": 0});
        let enquired = json!({"number": number, "seller": self.party(seller), "lines": lines, "delivery": delivery});
        let note = json!("For our spring catalogue. Could the zips be white?");
        self.sign(buyer, "marketplace.enquired.1", enquired, Some(("note", note)))?;
        let quoted = json!({"order": order, "lines": lines, "delivery": delivery, "periods": periods, "until": start.plus_millis(7 * DAY_MILLIS)});
        let prices = json!({"currency": "EUR", "freight": 38_640, "lines": [864_000]});
        let quotation = self.sign(seller, "marketplace.quoted.1", quoted, Some(("prices", prices)))?;
        let prices = self.last_commitment();
        let ordered = json!({"number": number, "seller": self.party(seller), "lines": lines, "delivery": delivery, "periods": periods, "quotation": quotation});
        let offer = self.sign(buyer, "marketplace.ordered.1", ordered, None)?;
        let accepted = json!({"order": order, "offer": offer, "prices": prices});
        self.sign(seller, "marketplace.accepted.1", accepted, None).map(|_| ())
    }

    /// The contract, and a third firm's guarantee for the seller.
    fn conclude_contract(&mut self) -> Result<(), UserError> {
        let seller = self.seller;
        let buyer = self.buyer;
        let start = self.traffic.start;
        let order = self.order_subject();
        let contract = self.owned_subject("contract", seller, "K");
        let [debtor, creditor] = [seller, buyer].map(|firm_index| self.party(firm_index));
        let [_, _, duisburg] = route_places();
        let clauses = json!([
            {"when": {"late": {"grace": 0, "held_apart": true}}, "owes": {"per-day": {"share": 50, "cap": 500}}},
            {"when": {"short": {}}, "owes": {"in-proportion": {"times": 10_000, "cap": 2_000}}},
        ]);
        let offered = json!({"number": format!("K-{}", self.number), "order": order, "buyer": creditor, "seller": debtor, "lines": self.order_lines(),
            "place": duisburg, "incoterm": "DAP", "by": start.plus_millis(-DAY_MILLIS), "clauses": clauses, "dispute_days": 14, "law": "DE", "forum": "Arbitration in Hamburg"});
        self.sign(seller, "contracts.offered.1", offered, None)?;
        let accepted = json!({"contract": contract, "order": order});
        self.sign(buyer, "contracts.accepted.1", accepted, None)?;
        let offered = json!({"number": format!("G-{}", self.number), "contract": contract, "debtor": debtor, "creditor": creditor, "cap": 500,
            "until": start.plus_millis(60 * DAY_MILLIS)});
        self.sign(self.guarantor, "credit.guarantee-offered.1", offered, None)?;
        let accepted = json!({"guarantee": self.owned_subject("guarantee", self.guarantor, "G"), "contract": contract});
        self.sign(buyer, "credit.guarantee-accepted.1", accepted, None)
            .map(|_| ())
    }

    /// The buyer declares the goods, and customs releases them.
    fn clear_customs(&mut self) -> Result<(), UserError> {
        let line = json!({"product": self.owned_subject("product", self.seller, "P"), "tariff": "6302310090", "description": "Duvet covers of cotton sateen, 220 × 240 cm",
            "origin": "CN", "quantity": shipment_quantity(), "net_grams": 696_000, "gross_grams": 712_000, "procedures": [], "identifiers": {}, "certificates": []});
        let declaration = json!({"regime": "eu-h1", "authority": self.party(self.customs), "transport_document": format!("CIM {}", self.number),
            "packages": 1, "gross_grams": 712_000, "lines": [line], "rules": "eu-2026-11-01"});
        let filed = json!({"number": format!("F-{}", self.number), "shipment": self.owned_subject("shipment", self.seller, "S"), "declaration": declaration});
        let values = json!({"currency": "EUR", "freight": 38_640, "lines": [864_000]});
        let filed = self.sign(self.buyer, "customs.filed.1", filed, Some(("values", values)))?;
        let decided = json!({"filing": self.owned_subject("filing", self.buyer, "F"), "declaration": filed, "decision": "release",
            "basis": "Regulation (EU) No 952/2013, Article 194", "reason": {"en": "Papers complete."}, "at_fault": false, "at": self.traffic.event_time()});
        self.sign(self.customs, "customs.decided.1", decided, None).map(|_| ())
    }

    /// Receipt, invoice, payment and release of the guarantee.
    fn settle(&mut self) -> Result<(), UserError> {
        let seller = self.seller;
        let buyer = self.buyer;
        let at = self.traffic.event_time();
        let order = self.order_subject();
        let invoice = self.owned_subject("invoice", seller, "I");
        let money = || Some(("amount", json!({"amount": 902_640, "currency": "EUR"})));
        let counted = json!([{"product": self.owned_subject("product", seller, "P"), "received": shipment_quantity()}]);
        let received = json!({"order": order, "shipment": self.owned_subject("shipment", seller, "S"), "lines": counted, "at": at});
        self.sign(buyer, "marketplace.received.1", received, None)?;
        let due = self.traffic.start.plus_millis(60 * DAY_MILLIS);
        let invoiced = json!({"number": format!("I-{}", self.number), "order": order, "due": due});
        self.sign(seller, "marketplace.invoiced.1", invoiced, money())?;
        let answered = json!({"invoice": invoice, "owed": true, "amount": self.last_commitment()});
        self.sign(buyer, "marketplace.invoice-answered.1", answered, None)?;
        let paid = json!({"invoice": invoice, "at": at});
        let payment = self.sign(buyer, "marketplace.paid.1", paid, money())?;
        let confirmed = json!({"invoice": invoice, "payment": payment, "whole": true, "at": at});
        self.sign(seller, "marketplace.payment-confirmed.1", confirmed, None)?;
        let released = json!({"guarantee": self.owned_subject("guarantee", self.guarantor, "G")});
        self.sign(buyer, "credit.guarantee-released.1", released, None)
            .map(|_| ())
    }
}
