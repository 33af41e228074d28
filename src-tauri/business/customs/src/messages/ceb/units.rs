//! Converts quantities to statutory units: China's tariff fixes a first and sometimes a second unit for each code,
//! regardless of the sales unit.
//!
//! The tariff is not bundled, so the user enters the units. Source of the codes: JGS-20 海关业务代码集, 计量单位代码.

use crate::messages::error::FormatError;
use crate::trade_documents::{DeclaredLine, Measure};
use formats::decimal::Decimal;
use serde::{Deserialize, Serialize};
use std::sync::LazyLock;
use systems::shared::goods::{LocalText, Unit};
use ts_rs::TS;

/// Decimals of a quantity in a message.
const QUANTITY_DECIMALS: u32 = 5;

/// The statutory units of a product.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct StatutoryUnits {
    /// The product, as the declaration names it.
    pub product: String,
    /// The tariff code that fixes them.
    pub tariff: String,
    /// The sales unit that factors refer to: UN/ECE Recommendation 20 code.
    pub sold_in: String,
    /// The first unit; its code is empty until the user names it.
    pub first: StatutoryUnit,
    /// The second, where the tariff has one.
    #[serde(default)]
    pub second: Option<StatutoryUnit>,
}

/// One statutory unit.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct StatutoryUnit {
    /// Three digits: `015` is 条.
    pub code: String,
    /// The number of these units per sales unit. Needed if the quantity follows from neither the net mass nor the
    /// quantity sold.
    #[serde(default)]
    pub factor: Option<Decimal>,
}

/// A unit of China's customs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
#[ts(rename = "CebUnit")]
pub struct KnownUnit {
    /// Three digits.
    pub code: String,
    /// Its display name.
    pub name: LocalText,
    /// The sales unit that equals it, if there is one.
    pub equals: Option<Unit>,
}

static KNOWN_UNITS: LazyLock<Vec<KnownUnit>> = LazyLock::new(|| {
    let unit = |row: &str| {
        let [code, equals, zh, en, de] = <[&str; 5]>::try_from(row.split('\t').collect::<Vec<_>>()).ok()?;
        Some(KnownUnit {
            code: code.to_owned(),
            equals: base::json::from_value(equals.into()).ok(),
            name: LocalText {
                en: Some(format!("{zh} ({en})")),
                zh: Some(zh.to_owned()),
                de: Some(format!("{zh} ({de})")),
            },
        })
    };
    include_str!("units.tsv").lines().filter_map(unit).collect()
});

/// The units to choose from. Any other code of three digits is accepted with a factor.
#[must_use]
pub fn known_units() -> &'static [KnownUnit] {
    &KNOWN_UNITS
}

impl StatutoryUnits {
    /// Empty statutory units for a line.
    #[must_use]
    pub fn blank(line: &DeclaredLine) -> Self {
        Self {
            product: line.item.clone().unwrap_or_default(),
            tariff: line.tariff.clone().unwrap_or_default(),
            sold_in: line.unit.clone().unwrap_or_default(),
            first: StatutoryUnit::default(),
            second: None,
        }
    }

    /// The key under which they are remembered; another tariff code or sales unit needs a new entry.
    #[must_use]
    pub fn key(&self) -> String {
        format!("{} {} {}", self.product, self.tariff, self.sold_in)
    }

    /// The quantities of a line in these units.
    ///
    /// # Errors
    /// For a unit or factor that is missing or impossible; the field is below `path`.
    pub fn measures(&self, line: &DeclaredLine, path: &str) -> Result<Vec<Measure>, FormatError> {
        let mut measures = vec![self.first.measure(line, &format!("{path}.first"))?];
        if let Some(second) = &self.second {
            if second.code == self.first.code {
                return Err(FormatError::new("format.unit-twice", format!("{path}.second.code")));
            }
            measures.push(second.measure(line, &format!("{path}.second"))?);
        }
        Ok(measures)
    }
}

impl StatutoryUnit {
    fn measure(&self, line: &DeclaredLine, path: &str) -> Result<Measure, FormatError> {
        let error = |rule, member: &str| FormatError::new(rule, format!("{path}.{member}"));
        if self.code.is_empty() {
            return Err(error("format.missing", "code"));
        }
        if self.code.len() != 3 || !self.code.bytes().all(|byte| byte.is_ascii_digit()) {
            return Err(error("format.code", "code").with("found", &self.code));
        }
        let equals = KNOWN_UNITS
            .iter()
            .find(|unit| unit.code == self.code)
            .and_then(|unit| unit.equals);
        let is_sales_unit = equals.is_some_and(|unit| line.unit == Some(format!("{unit:?}")));
        // A unit of mass follows from the net mass. Any other unit follows from the quantity sold.
        let quantity = match (equals.and_then(Unit::grams), self.factor) {
            (Some(grams), _) => line
                .net
                .map(|net| net.pro_rata(1000.into(), Decimal::from_minor(grams, 0))),
            (None, Some(factor)) if factor > Decimal::ZERO => line.quantity.map(|quantity| quantity.times(factor)),
            (None, None) if is_sales_unit => line.quantity,
            (None, _) => return Err(error("format.unit-factor", "factor")),
        };
        Ok(Measure {
            quantity: quantity.map(|quantity| quantity.rounded(QUANTITY_DECIMALS)),
            unit: Some(self.code.clone()),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::{Value, json};

    fn measures(sold_in: &str, first: &Value, second: &Value) -> Result<Vec<String>, (&'static str, String)> {
        let line: DeclaredLine =
            serde_json::from_value(json!({ "quantity": "220", "unit": sold_in, "net": "253.5" })).unwrap();
        let units = json!({ "product": "", "tariff": "", "sold_in": sold_in, "first": first, "second": second });
        let units: StatutoryUnits = serde_json::from_value(units).unwrap();
        let measures = units.measures(&line, "u").map_err(|error| (error.rule, error.field))?;
        let text = |measure: Measure| format!("{} {}", measure.quantity.unwrap(), measure.unit.unwrap());
        Ok(measures.into_iter().map(text).collect())
    }

    #[test]
    fn quantities_follow_from_line_or_factor() {
        let code = |code: &str| json!({ "code": code });
        let three = json!({ "code": "015", "factor": "3" });
        for (sold_in, first, second, wanted) in [
            ("H87", code("015"), code("035"), vec!["220 015", "253.5 035"]),
            ("H87", code("035"), code("025"), vec![]),
            ("PR", code("035"), code("025"), vec!["253.5 035", "220 025"]),
            ("SET", three, code("036"), vec!["660 015", "253500 036"]),
            ("SET", code("015"), Value::Null, vec![]),
            ("SET", json!({ "code": "015", "factor": "0" }), Value::Null, vec![]),
            ("H87", code("070"), Value::Null, vec!["0.2535 070"]),
        ] {
            match measures(sold_in, &first, &second) {
                Ok(found) => assert_eq!(found, wanted),
                Err((rule, _)) => assert_eq!((rule, wanted.len()), ("format.unit-factor", 0)),
            }
        }
        for (first, second, rule, field) in [
            ("", "035", "format.missing", "u.first.code"),
            ("kg", "035", "format.code", "u.first.code"),
            ("035", "035", "format.unit-twice", "u.second.code"),
        ] {
            assert_eq!(
                measures("H87", &code(first), &code(second)),
                Err((rule, field.to_owned()))
            );
        }
    }

    #[test]
    fn every_table_row_parses() {
        let rows: Vec<&str> = include_str!("units.tsv").lines().collect();
        assert_eq!(rows.len(), known_units().len());
        for (row, unit) in rows.iter().zip(known_units()) {
            assert_eq!(row.contains("\t-\t"), unit.equals.is_none(), "{row}");
        }
    }
}
