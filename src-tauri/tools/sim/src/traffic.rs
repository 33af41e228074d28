//! Generates realistic signed records for the simulation, benchmarks and the tests that kill a node under load.
//!
//! Sixteen firms ship lots by rail. Each shipment yields twelve records of about a kilobyte on two subjects (lot made,
//! shipment planned, packed, two departures and arrivals, two exceptions and a resolution, delivery, inspection). The
//! output is deterministic for a seed and start time.
//!
//! [`Traffic::interleaved_trades`] generates whole trades across all systems.

mod trade;

pub use trade::RECORDS_PER_TRADE;

use ledger::{
    Commitment, DAY_MILLIS, DeviceCertificate, Hash, Party, PublicKey, Record, RecordDraft, SecretKey, Subject, Time,
};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use systems::{Access, Payload};
use trade::TradeStates;

use base::error::{ErrorCode, UserError};

/// How many firms take part by default.
pub const FIRM_COUNT: usize = 16;
/// How many records a shipment has.
pub const RECORDS_PER_SHIPMENT: usize = 12;

/// Filler text that brings a record to about a kilobyte, as real remarks do.
const FILLER_REMARK: &str = "Counted twice at the gate with the driver, wrapped and strapped, corner boards in place, seal intact and photographed, \
no moisture inside, floor dry, humidity card blue; papers complete: packing list, CIM/SMGS consignment note, commercial invoice.";

/// A firm with its key.
pub struct BenchFirm {
    key: SecretKey,
    party: Party,
    product: Subject,
}

/// Signs traffic for one network.
pub struct Traffic {
    network: Hash,
    start: Time,
    seed: u64,
    firms: Vec<BenchFirm>,
    turns: BTreeMap<Subject, u64>,
    /// Subject states of the trade being signed; `None` for a standalone shipment, which has no subscribers.
    trade_states: Option<TradeStates>,
}

impl Traffic {
    /// Creates a generator for a network, with `start` as the claimed time.
    ///
    /// # Errors
    /// Never in practice: the generated inputs are always valid.
    pub fn new(network: Hash, start: Time, seed: u64) -> Result<Self, UserError> {
        Self::with_firms(network, start, seed, FIRM_COUNT)
    }

    /// Like [`Traffic::new`], with at least [`FIRM_COUNT`] firms. The further ones serve [`Traffic::trade_steps`].
    ///
    /// # Errors
    /// See [`Traffic::new`].
    pub fn with_firms(network: Hash, start: Time, seed: u64, firm_count: usize) -> Result<Self, UserError> {
        let firms = (0..firm_count.max(FIRM_COUNT))
            .map(|number| {
                let key =
                    SecretKey::from_seed(Hash::of(format!("sealroad-bench {seed} {number}").as_bytes()).as_bytes());
                let party = Party::of(key.public());
                let product = Subject::owned("product", &party, "DUVET-220").map_err(bad_record_error)?;
                Ok(BenchFirm { key, party, product })
            })
            .collect::<Result<_, UserError>>()?;
        Ok(Self {
            network,
            start,
            seed,
            firms,
            turns: BTreeMap::new(),
            trade_states: None,
        })
    }

    /// A fresh generator that produces the same records from the beginning.
    ///
    /// # Errors
    /// See [`Traffic::new`].
    pub fn fresh_copy(&self) -> Result<Self, UserError> {
        Self::with_firms(self.network, self.start, self.seed, self.firms.len())
    }

    /// The setup records: firms, then their products. Two batches, since a mandate takes effect in the next block.
    ///
    /// # Errors
    /// See [`Traffic::new`].
    pub fn setup_records(&mut self) -> Result<[Vec<Record>; 2], UserError> {
        let mut firms = Vec::new();
        let mut products = Vec::new();
        for number in 0..self.firms.len() {
            let name = format!("Jilin Home Textiles {number}");
            firms.push(self.sign(number, &build_payload("parties.registered.1", json!({"profile":
                {"country": "CN", "identifiers": [], "name": {"en": name, "zh": format!("吉林家纺{number}厂")}, "roles": ["manufacturer", "exporter"]}}))?)?);
            products.push(self.sign(number, &build_payload("supply-chain.product-defined.1", json!(
                {"number": "DUVET-220", "name": {"en": "Duvet cover 220 × 240", "zh": "被套220×240", "de": "Bettbezug 220 × 240"}, "unit": "H87", "net_grams": 1450, "hs": "630221"}))?)?);
        }
        Ok([firms, products])
    }

    /// The parties of the first firms, which operate the validators of an alliance.
    #[must_use]
    pub fn operators(&self, count: usize) -> Vec<Party> {
        self.firms
            .iter()
            .take(count)
            .map(|bench_firm| bench_firm.party)
            .collect()
    }

    /// The certificate of a firm's device with this node key. Nobody has the secret of its reading key.
    #[must_use]
    pub fn certificate(&self, firm_index: usize, node: PublicKey) -> DeviceCertificate {
        let BenchFirm { key, party, .. } = &self.firms[firm_index];
        DeviceCertificate::issue(self.network, *party, node, Hash::of(node.to_string().as_bytes()).0, key)
    }

    /// Like [`Traffic::setup_records`], for an alliance whose validators the first `operators` firms run. They register
    /// and admit the others, then all define their products. Each batch takes effect in the next block.
    ///
    /// # Errors
    /// See [`Traffic::new`].
    pub fn alliance_setup_records(&mut self, operators: usize) -> Result<Vec<Vec<Record>>, UserError> {
        let [firms, products] = self.setup_records()?;
        let (first, others) = firms.split_at(operators.min(firms.len()));
        let mut votes = Vec::new();
        for firm_index in operators..self.firms.len() {
            votes.extend(self.admission_votes(operators, &self.firms[firm_index].party.clone())?);
        }
        Ok(vec![first.to_vec(), votes, others.to_vec(), products])
    }

    /// The minimum number of operator votes that admit a party.
    ///
    /// # Errors
    /// See [`Traffic::new`].
    pub fn admission_votes(&mut self, operators: usize, party: &Party) -> Result<Vec<Record>, UserError> {
        let body = json!({"party": party, "standing": "admitted", "reason": "founding member"});
        let vote = build_payload("alliance.member-voted.1", body)?;
        // More than a third of the weight admits.
        (0..=operators / 3).map(|operator| self.sign(operator, &vote)).collect()
    }

    /// A proposal of a new weight for a vote key, and the approvals of all other operators but one, as batches for two
    /// blocks. `change` makes each proposal unique.
    ///
    /// # Errors
    /// See [`Traffic::new`].
    pub fn change_weight(
        &mut self,
        operators: usize,
        key: &PublicKey,
        weight: u64,
        change: u64,
    ) -> Result<[Vec<Record>; 2], UserError> {
        let changes = json!([{"key": key, "party": self.firms[0].party, "weight": weight}]);
        let body = json!({"changes": changes, "reason": format!("change {change}")});
        let proposal = self.sign(0, &build_payload("alliance.validators-proposed.1", body)?)?;
        let mut votes = Vec::new();
        // A further vote would be rejected, because the proposal is already decided.
        for operator in 1..operators - 1 {
            let body = json!({"proposal": proposal.id(), "approve": true});
            votes.push(self.sign(operator, &build_payload("alliance.validators-voted.1", body)?)?);
        }
        Ok([vec![proposal], votes])
    }

    /// Votes by more than two thirds of the operators that make each firm a customs authority.
    ///
    /// # Errors
    /// See [`Traffic::new`].
    pub fn appoint_authorities(&mut self, operators: usize) -> Result<Vec<Record>, UserError> {
        let mut votes = Vec::new();
        for party in self.operators(self.firms.len()) {
            let body = json!({"party": party, "standing": "authority", "reason": "customs office"});
            let vote = build_payload("alliance.member-voted.1", body)?;
            for operator in 0..=operators * 2 / 3 {
                votes.push(self.sign(operator, &vote)?);
            }
        }
        Ok(votes)
    }

    /// The records of one shipment in their order.
    ///
    /// # Errors
    /// See [`Traffic::new`].
    pub fn shipment_records(&mut self, number: usize) -> Result<Vec<Record>, UserError> {
        let firm_index = number % FIRM_COUNT;
        let product = self.firms[firm_index].product.clone();
        let mut records = self.packing_records(
            number,
            [firm_index, (firm_index + 1) % FIRM_COUNT],
            product.as_str(),
            None,
        )?;
        records.extend(self.transport_records(number, firm_index)?);
        Ok(records)
    }

    /// Makes a lot, plans its shipment (for `order`, if given) and packs it.
    fn packing_records(
        &mut self,
        number: usize,
        [from, to]: [usize; 2],
        product: &str,
        order: Option<&str>,
    ) -> Result<Vec<Record>, UserError> {
        let party = self.firms[from].party;
        let buyer = self.firms[to].party;
        let lot = format!("lot:{party}:L-{number}");
        let shipment = format!("shipment:{party}:S-{number}");
        let [xian, border, duisburg] = route_places();
        let at = self.event_time();
        let amount = shipment_quantity();
        let lot_made = json!({"number": format!("L-{number}"), "product": product, "quantity": amount, "place": xian, "at": at, "origin": "CN"});
        let mut planned = json!({"number": format!("S-{number}"), "consignor": {"party": party}, "consignee": {"party": buyer}, "legs": [
            {"from": xian, "to": border, "mode": "rail"}, {"from": border, "to": duisburg, "mode": "rail"}]});
        if let Some(order) = order {
            planned["orders"] = json!([order]);
        }
        let packed = json!({"shipment": shipment, "packages": [{"mark": "C-1", "kind": "CT", "gross_grams": 712_000, "contents": [{"subject": lot, "quantity": amount}]}], "place": xian, "at": at});
        let drafts = [
            ("supply-chain.lot-made.1", lot_made),
            ("logistics.shipment-planned.1", planned),
            ("logistics.packed.1", packed),
        ];
        let drafts = drafts.into_iter();
        drafts
            .map(|(kind, body)| self.sign(from, &build_payload(kind, body)?))
            .collect()
    }

    /// Transport to Duisburg with a delay and a damage, then delivery and inspection.
    fn transport_records(&mut self, number: usize, firm_index: usize) -> Result<Vec<Record>, UserError> {
        let party = self.firms[firm_index].party;
        let lot = format!("lot:{party}:L-{number}");
        let shipment = format!("shipment:{party}:S-{number}");
        let [xian, border, duisburg] = route_places();
        let at = self.event_time();
        let exception = |code: &str| json!({"shipment": shipment, "code": code, "packages": ["C-1"], "place": border, "at": at, "note": FILLER_REMARK});
        let mut records = Vec::with_capacity(RECORDS_PER_SHIPMENT);
        let mut add = |traffic: &mut Self, kind: &str, body: Value| -> Result<Hash, UserError> {
            let record = traffic.sign(firm_index, &build_payload(kind, body)?)?;
            records.push(record.clone());
            Ok(record.id())
        };
        for (event, place) in [
            ("departed", &xian),
            ("arrived", &border),
            ("departed", &border),
            ("arrived", &duisburg),
        ] {
            let mut body = json!({"shipment": shipment, "place": place, "at": at, "mode": "rail"});
            if event == "departed" {
                body["conveyance"] = json!(format!("X8043 / 8447 1203 {number} wagon 33"));
            }
            add(self, &format!("logistics.{event}.1"), body)?;
        }
        let late = add(self, "logistics.exception-raised.1", exception("delay"))?;
        add(self, "logistics.exception-raised.1", exception("damage"))?;
        add(
            self,
            "logistics.exception-resolved.1",
            json!({"shipment": shipment, "exception": late, "note": FILLER_REMARK}),
        )?;
        add(
            self,
            "logistics.delivered.1",
            json!({"shipment": shipment, "place": duisburg, "at": at, "packages": 1}),
        )?;
        add(
            self,
            "supply-chain.inspected.1",
            json!({"about": lot, "outcome": "passed", "at": at, "note": FILLER_REMARK}),
        )?;
        Ok(records)
    }

    /// The event time used in all records.
    fn event_time(&self) -> Value {
        json!({"time": self.start, "zone": "+08:00"})
    }

    /// A product of the first firm, and its page in the marketplace.
    ///
    /// # Errors
    /// See [`Traffic::new`].
    pub fn first_firm_listing(&mut self, number: usize) -> Result<[Record; 2], UserError> {
        self.listing_records(0, number)
    }

    fn listing_records(&mut self, firm_index: usize, number: usize) -> Result<[Record; 2], UserError> {
        let number = format!("P-{number}");
        let product = format!("product:{}:{number}", self.firms[firm_index].party);
        let defined = json!({"number": number, "name": {"en": "Duvet cover 220 × 240"}, "unit": "H87"});
        let page = json!({"origin": "CN", "materials": [], "pictures": [], "identifiers": {}, "claims": []});
        Ok([
            self.sign(firm_index, &build_payload("supply-chain.product-defined.1", defined)?)?,
            self.sign(
                firm_index,
                &build_payload("marketplace.listed.1", json!({"product": product, "page": page}))?,
            )?,
        ])
    }

    /// A lot and its history of `records` records: its creation, followed by inspections.
    ///
    /// # Errors
    /// See [`Traffic::new`].
    pub fn long_history(&mut self, records: usize) -> Result<(Subject, Vec<Record>), UserError> {
        let mut history: Vec<Record> = self.shipment_records(0)?.into_iter().take(1).collect();
        let lot = history[0].subjects()[0].clone();
        for number in history.len()..records {
            let at = self.event_time();
            let body =
                json!({"about": lot, "outcome": "passed", "at": at, "note": format!("{number}: {FILLER_REMARK}")});
            history.push(self.sign(0, &build_payload("supply-chain.inspected.1", body)?)?);
        }
        Ok((lot, history))
    }

    /// Signs a payload as one of the firms, at the next turn of its subjects.
    pub fn sign(&mut self, firm_index: usize, payload: &Payload) -> Result<Record, UserError> {
        self.sign_with_commitments(firm_index, payload, Vec::new())
    }

    /// Like [`Traffic::sign`], with commitments to private fields.
    fn sign_with_commitments(
        &mut self,
        firm_index: usize,
        payload: &Payload,
        commits: Vec<Commitment>,
    ) -> Result<Record, UserError> {
        let party = self.firms[firm_index].party;
        let access_set = match &self.trade_states {
            Some(states) => states.access_set(&party, payload)?,
            None => payload.access_set(&party)?,
        };
        let mut seen = BTreeMap::new();
        for write in &access_set.writes {
            let turn = self.turns.entry(write.subject.clone()).or_insert(0);
            if write.access == Access::Exclusive {
                seen.insert(write.subject.clone(), *turn);
                *turn += 1;
            }
        }
        let nonce = Hash::of(format!("{} {} {}", self.seed, payload.kind(), payload.body()).as_bytes());
        let mut salt = [0; 16];
        salt.copy_from_slice(&nonce.as_bytes()[..16]);
        // A shipment's second departure differs from the first only in its turn, which is in `seen`.
        let draft = RecordDraft {
            network: self.network,
            kind: payload.kind(),
            party,
            subjects: access_set.subjects(),
            reads: access_set.reads,
            seen,
            refers: access_set.refers,
            claimed: self.start,
            until: self.start.plus_millis(7 * DAY_MILLIS),
            nonce: salt,
            body: payload.body(),
            commits,
        };
        let record = draft.sign(&self.firms[firm_index].key).map_err(bad_record_error)?;
        if let Some(states) = &mut self.trade_states {
            states.apply(&record, payload);
        }
        Ok(record)
    }
}

/// The origin, the border crossing and the destination.
fn route_places() -> [Value; 3] {
    [
        json!({"name": "Xi'an International Port", "country": "CN", "locode": "CNXIA", "point": {"lat_e6": 34_350_000, "lon_e6": 109_000_000}}),
        json!({"name": "Małaszewicze", "country": "PL", "locode": "PLMAA", "point": {"lat_e6": 52_030_000, "lon_e6": 23_520_000}}),
        json!({"name": "Duisburg Intermodal Terminal", "country": "DE", "locode": "DEDUI", "point": {"lat_e6": 51_400_000, "lon_e6": 6_700_000}}),
    ]
}

/// The quantity in one shipment.
fn shipment_quantity() -> Value {
    json!({"value": 480, "scale": 0, "unit": "H87"})
}

fn bad_record_error(error: impl ToString) -> UserError {
    UserError::new(ErrorCode::BadRecord).with("what", error)
}

/// Builds a payload from a kind and a JSON body.
pub fn build_payload(kind: &str, body: Value) -> Result<Payload, UserError> {
    serde_json::from_value(json!({"kind": kind, "body": body})).map_err(bad_record_error)
}
