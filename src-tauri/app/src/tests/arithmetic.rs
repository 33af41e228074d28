//! Runs the arithmetic cases that the UI runs too, in `ui/src/features/trade/sales/arithmetic.test.ts`.

use formats::incoterms::{is_by_sea, names_origin};
use formats::values::{DecimalMark, parse_decimal};
use serde::de::DeserializeOwned;
use serde_json::{Value, json};
use systems::shared::goods::Quantity;
use systems::shared::money::{Bps, minor_digits};
use trade::pricing::unit_price::UnitPrice;
use trade::sales::order::value_shares;

const CASES: &str = include_str!("../../../../tests/fixtures/arithmetic-cases.json");

fn parse<T: DeserializeOwned>(value: &Value) -> T {
    serde_json::from_value(value.clone()).unwrap()
}

fn quantity(case: &Value) -> Quantity {
    parse(&json!({ "value": case["quantity"]["value"], "scale": case["quantity"]["scale"], "unit": "KGM" }))
}

/// A number whose decimal mark is unknown.
fn read_number(text: &str) -> Value {
    match [DecimalMark::Dot, DecimalMark::Comma].map(|mark| parse_decimal(text, mark)) {
        [Some(one), Some(other)] if one != other => json!("ambiguous"),
        [Some(number), _] | [None, Some(number)] => json!({ "value": number.digits, "scale": number.scale }),
        [None, None] => Value::Null,
    }
}

fn calculate(case: &Value) -> Value {
    let currency = case["currency"].as_str().unwrap_or_default();
    match case["of"].as_str().unwrap() {
        "minor-digits" => json!(minor_digits(currency)),
        "line-total" => json!(UnitPrice(parse(&case["price"])).times(&quantity(case), currency)),
        "unit-price" => json!(UnitPrice::from_amount(
            parse(&case["amount"]),
            &quantity(case),
            currency
        )),
        "basis-points" => json!(Bps(parse(&case["points"])).of(parse(&case["amount"]))),
        "value-shares" => json!(value_shares(&parse::<Vec<i64>>(&case["amounts"]))),
        "number" => read_number(case["text"].as_str().unwrap()),
        "incoterm" => {
            let incoterm = parse(&case["text"]);
            json!({ "names_origin": names_origin(incoterm), "is_by_sea": is_by_sea(incoterm) })
        }
        other => panic!("{other} is no calculation"),
    }
}

#[test]
fn every_arithmetic_case_has_its_result() {
    for case in serde_json::from_str::<Vec<Value>>(CASES).unwrap() {
        assert_eq!(calculate(&case), case["is"], "{case}");
    }
}
