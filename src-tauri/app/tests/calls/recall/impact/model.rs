//! Compares the impact with a naive model that moves every single piece, over random histories.

use super::{Firm, US};
use crate::testing::read_model::assert_equals_rebuilt;
use goods::supply_chain::stock_books::stock::on_hand;
use recall::impact::types::ImpactStage;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use systems::State;
use workspace::query::names::number_of;

const FIRMS: [&str; 4] = [US, "A", "B", "C"];
const STEPS: usize = 90;

/// A lot, and the shipment that last carried some of it.
type Spot = (String, Option<String>);

struct Piece {
    spot: Spot,
    serial: Option<String>,
    is_used: bool,
}

struct Model {
    firm: Firm,
    random: u64,
    pieces: Vec<Piece>,
    /// The inputs of each lot, voided ones too.
    inputs: BTreeMap<String, BTreeSet<String>>,
    /// The consignee and the number of movements of each shipment.
    shipments: BTreeMap<String, (&'static str, usize)>,
    /// Which cases have occurred.
    seen: BTreeSet<&'static str>,
}

impl Model {
    fn below(&mut self, bound: usize) -> usize {
        // Knuth's generator for MMIX.
        self.random = (self.random.wrapping_mul(6_364_136_223_846_793_005)).wrapping_add(1_442_695_040_888_963_407);
        (self.random >> 33) as usize % bound
    }

    /// Who can take a piece; nobody while it travels.
    fn keeper(&self, piece: &Piece) -> Option<&'static str> {
        let (holder, movements) = piece.spot.1.as_ref().map_or((US, 3), |number| self.shipments[number]);
        (movements == 3 && !piece.is_used).then_some(holder)
    }

    /// A random item with a keeper, or some loose pieces that lie together.
    fn pick(&mut self, keeper: &str, admits: impl Fn(&Piece) -> bool) -> Vec<usize> {
        let is_free = |at: &usize| self.keeper(&self.pieces[*at]) == Some(keeper) && admits(&self.pieces[*at]);
        let mut free: Vec<usize> = (0..self.pieces.len()).filter(is_free).collect();
        if free.is_empty() {
            return free;
        }
        let first = free[self.below(free.len())];
        let most = 1 + self.below(5);
        let first = &self.pieces[first];
        free.retain(|at| (&self.pieces[*at].spot, &self.pieces[*at].serial) == (&first.spot, &first.serial));
        free.truncate(most);
        free
    }

    fn taken(&self, member: &str, picked: &[usize]) -> Value {
        let Piece { spot, serial, .. } = &self.pieces[picked[0]];
        let goods = match serial {
            Some(serial) => self.firm.own("item", &format!("P.{serial}")),
            None => self.firm.own("lot", &spot.0),
        };
        self.firm.take(member, &goods, picked.len() as i64, spot.1.as_deref())
    }

    /// Signs the record of the last of these lots, which it may then void or correct.
    fn add_lots(&mut self, mut lots: Vec<(String, i64)>, inputs: &BTreeSet<String>) {
        let record = self.firm.sign();
        let fate = self.below(8);
        if fate < 2 {
            let (number, count) = lots.last_mut().unwrap();
            *count = [0, *count - 2][fate];
            let lot = self.firm.own("lot", number);
            self.firm
                .correct(&lot, &record, Some(*count).filter(|count| *count > 0));
            self.firm.sign();
            self.seen.insert(["voided lot", "corrected lot"][fate]);
        }
        for (number, count) in lots {
            self.pieces.extend((0..count).map(|_| Piece {
                spot: (number.clone(), None),
                serial: None,
                is_used: false,
            }));
            self.inputs.insert(number, inputs.clone());
        }
    }

    fn process(&mut self, step: usize) {
        let mut inputs = Vec::new();
        let mut lots = BTreeSet::new();
        for _ in 0..3 {
            let picked = self.pick(US, |piece| piece.serial.is_none() && !lots.contains(&piece.spot.0));
            let Some(first) = picked.first() else { continue };
            let (lot, shipment) = self.pieces[*first].spot.clone();
            self.seen.extend(shipment.map(|_| "processed return"));
            lots.insert(lot);
            inputs.push(self.taken("lot", &picked));
            picked.iter().for_each(|at| self.pieces[*at].is_used = true);
        }
        if !inputs.is_empty() {
            let outputs = Vec::from_iter((0..=self.below(2)).map(|n| (format!("L{step}-{n}"), 6)));
            self.firm.process(&inputs, &outputs);
            self.add_lots(outputs, &lots);
        }
    }

    fn serialise(&mut self, step: usize) {
        let picked = self.pick(US, |piece| piece.serial.is_none() && piece.spot.1.is_none());
        for (n, at) in picked.iter().enumerate().rev() {
            let serial = format!("{step}号{n}");
            let lot = self.firm.own("lot", &self.pieces[*at].spot.0);
            let body = json!({ "serial": serial, "product": self.firm.own("product", "P"), "lot": lot });
            self.firm.add_event("supply-chain.serial-made", body);
            self.pieces[*at].serial = Some(serial);
        }
        let Some(last) = picked.first() else { return };
        let record = self.firm.sign();
        if self.below(3) == 0 {
            self.pieces.remove(*last);
            let item = self.firm.own("item", &format!("P.{step}号0"));
            self.firm.correct(&item, &record, None);
            self.firm.sign();
            self.seen.insert("voided item");
        }
    }

    fn ship(&mut self, step: usize, from: &'static str) {
        let to = FIRMS[[0, 0, 1, 2, 3][self.below(5)]];
        let to = if from == US { FIRMS[1 + self.below(3)] } else { to };
        if to == from {
            return;
        }
        let number = format!("S{step}");
        let mut contents = Vec::new();
        self.shipments.insert(number.clone(), (to, 0));
        for wants_item in [true, false, false] {
            let picked = self.pick(from, |piece| piece.serial.is_some() == wants_item);
            if !picked.is_empty() {
                contents.push(self.taken("subject", &picked));
                self.seen
                    .extend((wants_item && from != US).then_some("item moved again"));
            }
            picked
                .iter()
                .for_each(|at| self.pieces[*at].spot.1 = Some(number.clone()));
        }
        if !contents.is_empty() {
            let movements = self.below(10).min(3);
            self.firm.ship(&number, [from, to], &contents, movements);
            self.firm.sign();
            self.shipments.insert(number, (to, movements));
            self.seen.extend((from != US && to != US).then_some("resale"));
        }
    }

    fn step(&mut self, step: usize) {
        match if step < 3 { 0 } else { self.below(14) } {
            0 => {
                self.firm.make(&format!("L{step}"), 20, None);
                self.add_lots(vec![(format!("L{step}"), 20)], &BTreeSet::new());
            }
            1..=3 => self.process(step),
            4 | 5 => self.serialise(step),
            6..=9 => self.ship(step, US),
            _ => {
                let from = FIRMS[1 + self.below(3)];
                self.ship(step, from);
            }
        }
    }

    fn tiers(&self, faulty: &str) -> BTreeMap<String, u32> {
        let mut tiers = BTreeMap::from([(faulty.to_owned(), 0)]);
        for tier in 1..STEPS as u32 {
            let known: BTreeSet<String> = tiers.keys().cloned().collect();
            for (lot, _) in self.inputs.iter().filter(|(_, inputs)| !inputs.is_disjoint(&known)) {
                tiers.entry(lot.clone()).or_insert(tier);
            }
        }
        tiers
    }

    /// The sums of the stock moves are our loose pieces, and what the states say is left.
    fn compare_stock(&self, seed: u64) {
        let machine = &self.firm.machine;
        let mut expected = BTreeMap::new();
        let mut found = BTreeMap::new();
        for piece in self
            .pieces
            .iter()
            .filter(|piece| !piece.is_used && piece.serial.is_none())
        {
            if piece
                .spot
                .1
                .as_ref()
                .is_none_or(|shipment| self.shipments[shipment] == (US, 3))
            {
                *expected.entry(piece.spot.clone()).or_insert(0_i64) += 1_000_000;
            }
        }
        let products = [self.firm.own("product", "P").parse().unwrap()];
        for stock in on_hand(&machine.app().workspace().unwrap(), &products).unwrap() {
            let left = match &*machine.state(stock.received_in.as_ref().unwrap_or(&stock.lot).as_str()) {
                State::Lot(lot) => Some(lot.left),
                State::Shipment(shipment) => shipment.content_amount(&stock.lot),
                _ => None,
            };
            assert_eq!(left, Some(stock.millionths), "{stock:?}, seed {seed}");
            found.insert(
                (number_of(&stock.lot), stock.received_in.as_ref().map(number_of)),
                stock.millionths,
            );
        }
        assert_eq!(found, expected, "seed {seed}");
    }

    fn compare(&self, faulty: &str, seed: u64) {
        let tiers = self.tiers(faulty);
        let mut lots = BTreeMap::new();
        let mut lines = BTreeMap::new();
        for piece in self.pieces.iter().filter(|piece| tiers.contains_key(&piece.spot.0)) {
            let (lot, shipment) = &piece.spot;
            let (holder, stage) = match shipment.as_ref().map(|number| self.shipments[number]) {
                None => (US, ImpactStage::Stock),
                Some((holder, 0)) => (holder, ImpactStage::Packed),
                Some((holder, 1 | 2)) => (holder, ImpactStage::InTransit),
                Some((US, _)) => (US, ImpactStage::Returned),
                Some((holder, _)) => (holder, ImpactStage::Delivered),
            };
            let (_, amounts) = lots.entry(lot.clone()).or_insert((tiers[lot], [0_i64; 7]));
            amounts[6] += 1;
            amounts[if piece.is_used { 5 } else { stage as usize }] += 1;
            if !piece.is_used {
                let holder = if holder == US { "Test firm" } else { holder };
                let key = (holder.to_owned(), stage, piece.spot.clone());
                let (count, serials) = lines.entry(key).or_insert((0_i64, BTreeSet::new()));
                *count += 1;
                serials.extend(piece.serial.clone());
            }
        }
        let impact = self.firm.impact(json!({ "subjects": [self.firm.own("lot", faulty)] }));
        let found_lots = impact.lots.iter().map(|lot| {
            let away = [&lot.packed, &lot.in_transit, &lot.delivered, &lot.returned];
            let all = [&lot.stock, away[0], away[1], away[2], away[3], &lot.used, &lot.quantity];
            (lot.goods.number.clone(), (lot.tier, all.map(|quantity| quantity.value)))
        });
        let mut found_lots = Vec::from_iter(found_lots);
        found_lots.sort();
        assert_eq!(found_lots, Vec::from_iter(lots), "lot {faulty}, seed {seed}");
        let mut found_lines = Vec::new();
        for holder in &impact.holders {
            for line in holder.lines.iter().filter(|line| line.quantity.value != 0) {
                let spot = (line.goods.number.clone(), line.shipment.clone().map(|one| one.number));
                let held = (line.quantity.value, BTreeSet::from_iter(line.serials.clone()));
                found_lines.push(((holder.name.en.clone().unwrap(), line.stage, spot), held));
            }
        }
        found_lines.sort();
        assert_eq!(found_lines, Vec::from_iter(lines), "lot {faulty}, seed {seed}");
    }
}

#[test]
fn impact_equals_a_model_that_moves_each_piece() {
    let given = std::env::var("SEALROAD_SEED")
        .ok()
        .map(|seed| vec![seed.parse().unwrap()]);
    let mut seen = BTreeSet::new();
    for seed in given.clone().unwrap_or_else(|| vec![1_u64, 2]) {
        let mut model = Model {
            firm: Firm::new(&FIRMS[1..]),
            random: seed,
            pieces: Vec::new(),
            inputs: BTreeMap::new(),
            shipments: BTreeMap::new(),
            seen: BTreeSet::new(),
        };
        for step in 0..STEPS {
            model.step(step);
            model.compare_stock(seed);
        }
        assert_equals_rebuilt(model.firm.machine.app());
        model.inputs.keys().for_each(|lot| model.compare(lot, seed));
        seen.extend(model.seen);
    }
    assert!(
        given.is_some() || seen.len() == 6,
        "some cases never occurred: {seen:?}"
    );
}
