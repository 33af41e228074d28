//! Writes the tables that the UI shares with Rust as TypeScript constants.

use super::merging::rules;
use formats::incoterms::{self, is_by_sea, names_origin};
use serde_json::{Map, Value, json};
use systems::shared::money::minor_digits;
use systems::shared::order_terms::Incoterm;
use trade::pricing::unit_price::UnitPrice;
use workspace::records::shape::{AMENDMENT, Matching, Shape};

/// The currencies whose minor unit is not a hundredth.
fn unusual_minor_digits() -> Value {
    let mut table = Map::new();
    for first in 'A'..='Z' {
        for second in 'A'..='Z' {
            for third in 'A'..='Z' {
                let code = String::from_iter([first, second, third]);
                let digits = minor_digits(&code);
                if digits != 2 {
                    table.insert(code, digits.into());
                }
            }
        }
    }
    Value::Object(table)
}

fn incoterm_groups() -> Value {
    let groups =
        |code: Incoterm| json!({ "code": code, "names_origin": names_origin(code), "is_by_sea": is_by_sea(code) });
    incoterms::ALL.into_iter().map(groups).collect()
}

/// A shape as `ui/src/shared/form/merge.ts` reads it.
fn form_shape(shape: Shape) -> Value {
    match shape {
        Shape::Atomic => json!({}),
        Shape::Group(members) => {
            let members: Value = members
                .iter()
                .map(|(name, shape)| (*name, form_shape(*shape)))
                .collect();
            json!({ "members": members })
        }
        Shape::Map(entry) => json!({ "entries": form_shape(*entry) }),
        Shape::Rows(rows) if !matches!(rows.matching, Matching::If(_)) => {
            let same_keys = matches!(rows.matching, Matching::SameKeys);
            json!({ "key": rows.key, "row": form_shape(rows.row), "sameKeys": same_keys })
        }
        _ => panic!("forms cannot merge this shape"),
    }
}

pub(super) fn typescript() -> String {
    let tables = [
        ("AMENDMENT_SHAPE", form_shape(AMENDMENT)),
        (
            "INCOTERM_GROUPS: Array<{ code: Incoterm, names_origin: boolean, is_by_sea: boolean }>",
            incoterm_groups(),
        ),
        ("MINOR_DIGITS: Record<string, number>", unusual_minor_digits()),
        ("PASSPORT_SHAPE", form_shape(rules("passport").shape)),
        ("PRICE_SCALE: number", json!(UnitPrice::SCALE)),
    ];
    tables
        .map(|(name, table)| format!("\nexport const {name} = {table};\n"))
        .concat()
}
