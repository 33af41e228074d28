//! Fills a mill's solo ledger. Each affected lot is made from two affected lots and a sound one of the tier before, and
//! each shipment carries affected and sound goods.

use crate::network::bench_error;
use app::{App, UserError};
use node::{Clock, SystemClock};
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// Affected lots in each tier; there are as many sound ones.
const WIDTH: usize = 4;
const CUSTOMERS: usize = 50;
/// Affected units in a shipment. With a quarter as many sound ones, that is the most items that it takes.
const LOAD: usize = 400;
const PER_CARTON: usize = 25;
/// The most that one review takes.
const MAX_BATCH: usize = 1_000;
/// The size of the lots before the last tier, and what one processing takes from each.
const MATERIAL: usize = 1_000;
const INPUT: usize = 100;
const FIRM: &str = "Bench";
const DYE: &str = "DYE";

/// How units are recorded.
#[derive(Clone, Copy, PartialEq)]
pub enum Form {
    Items,
    Series,
}

/// What a recall reaches.
#[derive(Default, PartialEq)]
pub struct Outcome {
    /// The tier and quantity of each lot.
    pub lots: BTreeMap<String, (u32, i64)>,
    /// The quantity by holder and lot.
    pub held: BTreeMap<(String, String), i64>,
    /// Each serial number with the holder of its item or the lot of its series; sorted.
    pub units: Vec<(String, String)>,
}

struct Mill<'a> {
    app: &'a App,
    us: String,
    at: Value,
    form: Form,
    waiting: Vec<Value>,
    shipments: usize,
    planted: Outcome,
}

fn pieces(count: usize) -> Value {
    json!({ "value": count, "scale": 0, "unit": "H87" })
}

fn place(locode: &str) -> Value {
    json!({ "name": locode, "locode": locode })
}

fn profile(name: &str) -> Value {
    json!({ "name": { "en": name }, "country": "CN", "identifiers": [], "roles": ["exporter"] })
}

fn affected(tier: u32, index: usize) -> String {
    match tier {
        0 => DYE.to_owned(),
        _ => format!("A{tier}-{}", index % WIDTH),
    }
}

fn sound(tier: u32, index: usize) -> String {
    format!("S{tier}-{index}")
}

fn serial(lot: &str, index: usize) -> String {
    format!("{lot}-{index:07}")
}

impl Mill<'_> {
    fn own(&self, subject_type: &str, number: &str) -> String {
        format!("{subject_type}:{}:{number}", self.us)
    }

    fn add(&mut self, kind: &str, body: Value) {
        self.waiting.push(json!({ "kind": format!("{kind}.1"), "body": body }));
    }

    fn add_event(&mut self, kind: &str, locode: &str, mut body: Value) {
        (body["at"], body["place"]) = (self.at.clone(), place(locode));
        self.add(kind, body);
    }

    fn sign(&mut self) -> Result<(), UserError> {
        for payloads in std::mem::take(&mut self.waiting).chunks(MAX_BATCH) {
            let review = self.app.call(json!({ "call": "review", "payloads": payloads }));
            let sign = json!({ "call": "sign", "review": review.map_err(bench_error)?["review"], "draft": null });
            self.app.call(sign).map_err(bench_error)?;
        }
        Ok(())
    }

    /// Defines a product for one lot, with its number. Signing an item checks all lots of its product.
    fn define(&mut self, lot: &str) -> String {
        let product = json!({ "number": lot, "name": { "en": lot }, "unit": "H87" });
        self.add("supply-chain.product-defined", product);
        self.own("product", lot)
    }

    /// Notes that a firm has more or less of a lot, if that is affected.
    fn hold(&mut self, holder: &str, lot: &str, count: i64) {
        if self.planted.lots.contains_key(lot) {
            *self
                .planted
                .held
                .entry((holder.to_owned(), lot.to_owned()))
                .or_default() += count;
        }
    }

    fn plant(&mut self, lot: &str, tier: u32, count: usize) {
        self.planted.lots.insert(lot.to_owned(), (tier, count as i64));
        self.hold(FIRM, lot, count as i64);
    }

    fn process(&mut self, mut inputs: Vec<String>, output: &str, count: usize) {
        inputs.dedup();
        inputs.iter().for_each(|lot| self.hold(FIRM, lot, -(INPUT as i64)));
        let product = self.define(output);
        let input = |lot: &String| json!({ "lot": self.own("lot", lot), "quantity": pieces(INPUT) });
        let outputs = json!([{ "number": output, "product": product, "quantity": pieces(count) }]);
        let body = json!({ "inputs": Vec::from_iter(inputs.iter().map(input)), "outputs": outputs });
        self.add_event("supply-chain.processed", "CNCGC", body);
    }

    /// Makes all lots; each affected one of the last tier has `size` units.
    fn make_lots(&mut self, tiers: u32, size: usize) {
        for number in (0..WIDTH).map(|index| sound(0, index)).chain([DYE.to_owned()]) {
            let product = self.define(&number);
            let body = json!({ "number": number, "product": product, "quantity": pieces(MATERIAL), "origin": "CN" });
            self.add_event("supply-chain.lot-made", "CNCGC", body);
        }
        self.plant(DYE, 0, MATERIAL);
        for (tier, index) in (1..=tiers).flat_map(|tier| (0..WIDTH).map(move |index| (tier, index))) {
            let before = tier - 1;
            let count = if tier == tiers { size } else { MATERIAL };
            let inputs = vec![
                affected(before, index),
                affected(before, index + 1),
                sound(before, index),
            ];
            self.process(inputs, &affected(tier, index), count);
            self.plant(&affected(tier, index), tier, count);
            self.process(vec![sound(before, index)], &sound(tier, index), count);
        }
    }

    fn serialise(&mut self, number: &str, count: usize) {
        let lot = self.own("lot", number);
        let product = self.own("product", number);
        if self.form == Form::Series {
            let range = json!({ "prefix": format!("{number}-"), "first": 0, "digits": 7 });
            let body = json!({ "lot": lot, "series": { "count": count, "range": range } });
            return self.add("supply-chain.series-made", body);
        }
        for index in 0..count {
            let body = json!({ "serial": serial(number, index), "product": product, "lot": lot });
            self.add_event("supply-chain.serial-made", "CNCGC", body);
        }
    }

    fn contents(&self, lot: &str, units: std::ops::Range<usize>) -> Vec<Value> {
        let content = |subject: String, count| json!({ "subject": subject, "quantity": pieces(count) });
        let item = |index| content(self.own("item", &format!("{lot}.{}", serial(lot, index))), 1);
        match self.form {
            Form::Items => units.map(item).collect(),
            Form::Series => Vec::from_iter((!units.is_empty()).then(|| content(self.own("lot", lot), units.len()))),
        }
    }

    /// Sends goods to the next customer and returns its name. One shipment in four stays under way.
    fn ship(&mut self, contents: &[Value]) -> String {
        self.shipments += 1;
        let number = format!("S-{}", self.shipments);
        let customer = format!("C-{}", self.shipments % CUSTOMERS);
        let shipment = self.own("shipment", &number);
        let legs = json!([{ "from": place("CNCGC"), "to": place("DEDUI"), "mode": "rail" }]);
        let plan = json!({ "number": number, "consignor": { "party": self.us }, "legs": legs,
            "consignee": { "partner": self.own("partner", &customer) } });
        self.add("logistics.shipment-planned", plan);
        let carton = |(mark, contents): (usize, &[Value])| json!({ "mark": mark.to_string(), "kind": "CT", "contents": contents });
        let packages = Vec::from_iter(contents.chunks(PER_CARTON).enumerate().map(carton));
        self.add_event(
            "logistics.packed",
            "CNCGC",
            json!({ "shipment": shipment, "packages": packages }),
        );
        self.add_event(
            "logistics.departed",
            "CNCGC",
            json!({ "shipment": shipment, "mode": "rail" }),
        );
        if !self.shipments.is_multiple_of(4) {
            self.add_event(
                "logistics.arrived",
                "DEDUI",
                json!({ "shipment": shipment, "mode": "rail" }),
            );
            self.add_event(
                "logistics.delivered",
                "DEDUI",
                json!({ "shipment": shipment, "packages": packages.len() }),
            );
        }
        customer
    }

    /// Gives a finished lot its serial numbers and sells nine tenths of it.
    fn sell(&mut self, lot: &str, sound_lot: &str, size: usize) -> Result<(), UserError> {
        self.serialise(lot, size);
        self.serialise(sound_lot, size.div_ceil(4));
        self.sign()?;
        let sold = size * 9 / 10;
        let mut holders = vec![FIRM.to_owned(); size];
        for first in (0..sold).step_by(LOAD) {
            let end = sold.min(first + LOAD);
            let contents = [
                self.contents(lot, first..end),
                self.contents(sound_lot, first / 4..end / 4),
            ]
            .concat();
            let customer = self.ship(&contents);
            self.sign()?;
            self.hold(FIRM, lot, -((end - first) as i64));
            self.hold(&customer, lot, (end - first) as i64);
            holders[first..end].fill(customer);
        }
        if self.form == Form::Series {
            holders.fill(lot.to_owned());
        }
        self.planted
            .units
            .extend((0..size).map(|index| serial(lot, index)).zip(holders));
        Ok(())
    }
}

/// Sets up the firm with at least `units` affected units, and returns the dye lot and what its recall must find.
pub fn fill(app: &App, form: Form, tiers: u32, units: usize) -> Result<(String, Outcome), UserError> {
    let set_up = json!({ "call": "set-up", "profile": profile(FIRM), "passphrase": "only to measure" });
    let session = app.call(set_up).map_err(bench_error)?;
    let mut mill = Mill {
        app,
        us: session["party"].as_str().unwrap_or_default().to_owned(),
        at: json!({ "time": SystemClock.now(), "zone": "+08:00" }),
        form,
        waiting: Vec::new(),
        shipments: 0,
        planted: Outcome::default(),
    };
    for number in (0..CUSTOMERS).map(|index| format!("C-{index}")) {
        mill.add(
            "parties.partner-named",
            json!({ "number": number, "profile": profile(&number) }),
        );
    }
    mill.sign()?;
    let size = units.div_ceil(WIDTH).max(1);
    mill.make_lots(tiers, size);
    for index in 0..WIDTH {
        mill.sell(&affected(tiers, index), &sound(tiers, index), size)?;
    }
    mill.planted.units.sort();
    Ok((mill.own("lot", DYE), mill.planted))
}
