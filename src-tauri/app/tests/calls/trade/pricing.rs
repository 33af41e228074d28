//! Tests the calculation of commercial lines by hand-worked examples and on seeded documents.

use ledger::Hash;
use serde_json::{Value, json};
use trade::pricing::{Calculation, Part, Pricing, ProductValue, apportion};

const MILLION: i64 = 1_000_000;

fn line(product: i64, pieces: i64, price: i64) -> Value {
    let product = format!("product:did:key:z6MkhaXgBZDvotDkL5257faiztiGiC2QtKLGpbnnEGta2doK:{product}");
    json!({ "product": product, "quantity": { "value": pieces, "scale": 0, "unit": "H87" }, "price": price })
}

fn parse(pricing: &Value) -> Pricing {
    serde_json::from_value(pricing.clone()).unwrap()
}

/// 1,000 × 12.50, 333 × 0.385 less 5%, 20 free spares, 3% off, a mould and freight.
fn lamps() -> Value {
    let mut lines = [line(1, 1_000, 125_000), line(2, 333, 3_850), line(1, 20, 0)];
    lines[1]["discount"] = json!({ "rate": 500 });
    (lines[2]["free"], lines[2]["price"]) = (json!(true), Value::Null);
    json!({ "currency": "USD", "lines": lines, "discount": { "rate": 300 },
        "fees": [{ "kind": "mould", "amount": 80_000 }, { "kind": "freight", "amount": 10_000 }] })
}

#[test]
fn amounts_are_those_worked_out_by_hand() {
    let mut pricing = lamps();
    let untaxed = parse(&pricing).calculate().unwrap();
    // 128.205 is 128.21, less 6.41; 3% of 12,621.80 is 378.654.
    assert_eq!(
        [untaxed.subtotal, untaxed.discount, untaxed.total],
        [1_262_180, 37_865, 1_314_315]
    );
    let products = untaxed.by_product();
    assert_eq!(
        [products[0].quantity.value, products[0].net, products[0].free_value],
        [1_020, 1_212_500, 25_000]
    );
    assert_eq!(products.iter().map(ProductValue::customs_value).sum::<i64>(), 1_304_315);
    pricing["lines"][1]["vat_rate"] = json!(700);
    // 7% on 118.15 and 19% on 13,025.00.
    for (included, taxes, total) in [(false, [827, 247_475], 1_562_617), (true, [773, 207_962], 1_314_315)] {
        pricing["vat"] = json!({ "rate": 1_900, "included": included });
        let taxed = parse(&pricing).calculate().unwrap();
        assert_eq!(([taxed.taxes[0].tax, taxed.taxes[1].tax], taxed.total), (taxes, total));
    }
    assert_eq!(apportion(100, &[1, 0, 1, 1]), [34, 0, 33, 33]);
}

#[test]
fn impossible_terms_name_their_field() {
    for (pointer, value, field) in [
        ("/discount", json!({ "amount": 1_262_181 }), "discount"),
        ("/lines/1/discount", json!({ "rate": 10_001 }), "lines.1.discount"),
        ("/lines/2/price", json!(0), "lines.2.price"),
        ("/lines/0/price", json!(i64::MAX), "lines.0.price"),
        ("/fees/0/amount", json!(-1), "fees.0.amount"),
    ] {
        let mut pricing = lamps();
        *pricing.pointer_mut(pointer).unwrap() = value;
        assert_eq!(parse(&pricing).calculate().unwrap_err().field.as_deref(), Some(field));
    }
}

struct Dice(Hash);

impl Dice {
    fn below(&mut self, limit: i64) -> i64 {
        self.0 = Hash::of(self.0.as_bytes());
        i64::from(u32::from_le_bytes(self.0.as_bytes()[..4].try_into().unwrap())) % limit
    }

    fn discount(&mut self) -> Value {
        match self.below(3) {
            0 => json!({ "rate": self.below(3_000) }),
            1 => json!({ "amount": self.below(100) }),
            _ => Value::Null,
        }
    }

    fn document(&mut self) -> Pricing {
        let vat = self.below(3);
        let mut lines = Vec::new();
        for index in 0..=self.below(6) {
            let mut line = line(self.below(3), 20 + self.below(500), 200_000 + self.below(900_000));
            match self.below(5) {
                0 if index > 0 => line["free"] = json!(true),
                1 if vat > 0 => line["vat_rate"] = json!(700),
                _ => line["discount"] = self.discount(),
            }
            lines.push(line);
        }
        let currency = ["USD", "JPY", "KWD"][self.below(3) as usize];
        let fees = ["mould", "freight"].map(|kind| json!({ "kind": kind, "amount": 1 + self.below(9_999) }));
        parse(
            &json!({ "currency": currency, "lines": lines, "discount": self.discount(), "fees": fees,
            "vat": (vat > 0).then(|| json!({ "rate": 1_900, "included": vat == 2 })) }),
        )
    }
}

fn quantities(document: &Calculation) -> Vec<i64> {
    document
        .lines
        .iter()
        .map(|line| line.quantity.millionths().unwrap())
        .collect()
}

#[test]
fn products_and_parts_add_up_to_the_whole() {
    for seed in 0..1_000_u32 {
        let mut dice = Dice(Hash::of(&seed.to_le_bytes()));
        let whole = dice.document().calculate().unwrap();
        assert!(whole.is_consistent(), "seed {seed}");
        assert_eq!(whole.to_pricing().calculate().unwrap(), whole, "seed {seed}");
        assert_eq!(
            whole.to_prices().freight,
            whole.fees[1].net + whole.fees[1].tax,
            "seed {seed}"
        );
        let mut parts: Vec<Calculation> = Vec::new();
        for left in (0..=dice.below(4)).rev() {
            let earlier: Vec<_> = parts.iter().map(|part| (1, part)).collect();
            let open = quantities(&whole)
                .into_iter()
                .zip(whole.covered(&earlier))
                .map(|(all, gone)| all - gone);
            let shipped = open.map(|open| {
                if left == 0 {
                    open
                } else {
                    dice.below(open / MILLION / 2 + 1) * MILLION
                }
            });
            let shipped: Vec<i64> = shipped.collect();
            let part = whole
                .part(Part {
                    quantities: &shipped,
                    earlier: &earlier,
                    ..Part::default()
                })
                .unwrap();
            assert!(part.is_consistent(), "seed {seed}");
            let credited = part.part(Part {
                quantities: &quantities(&part),
                ..Part::default()
            });
            assert_eq!(credited.unwrap(), part, "seed {seed}");
            parts.push(part);
        }
        let sums = |document: &Calculation| [document.subtotal, document.discount, document.net, document.total];
        assert_eq!(sums(&Calculation::joined(&parts).unwrap()), sums(&whole), "seed {seed}");
    }
}

#[test]
fn short_shipment_fills_charged_lines_first() {
    let whole = parse(&lamps()).calculate().unwrap();
    for (pieces, expected) in [(950, [950, 0, 0]), (1_005, [1_000, 0, 5]), (1_030, [1_010, 0, 20])] {
        let spread = whole.spread(
            |product| i64::from(*product == whole.lines[0].product) * pieces * MILLION,
            &[],
        );
        assert_eq!(spread, expected.map(|pieces| pieces * MILLION));
    }
}
