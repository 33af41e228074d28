//! Converts a ledger declaration, or an incomplete draft of one, to a trade document.

use super::costs::Terms;
use super::{DeclarationDocument, DeclaredLine, Persons};
use formats::decimal::Decimal;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};
use systems::customs::records::Declaration;
use systems::marketplace::records::Identifiers;
use systems::shared::goods::Quantity;
use systems::shared::money::{Prices, minor_digits};

/// What a filing states until the carrier has issued the transport document. The rules allow no empty text, and general
/// trade is often drafted before then.
pub const NO_TRANSPORT_DOCUMENT: &str = "-";

impl From<&Declaration> for DeclarationDocument {
    fn from(body: &Declaration) -> Self {
        Self::from_json(&json!(body))
    }
}

impl DeclarationDocument {
    /// Reads the public fields of a declaration, as far as they are filled in.
    #[must_use]
    pub fn from_json(body: &Value) -> Self {
        let lines = body.get("lines").and_then(Value::as_array);
        Self {
            regime: read_member(body, "regime"),
            transport_document: read_member::<String>(body, "transport_document")
                .filter(|number| number != NO_TRANSPORT_DOCUMENT),
            gross: grams_as_kilograms(body, "gross_grams"),
            packages: read_member(body, "packages"),
            lines: lines.into_iter().flatten().enumerate().map(read_line).collect(),
            ..Self::default()
        }
    }

    /// Adds the private values and persons, if the reader has them.
    #[must_use]
    pub fn with_private_fields(mut self, values: Option<&Prices>, persons: Option<&Persons>) -> Self {
        if let Some(values) = values {
            let money = |amount| Decimal::from_minor(amount, minor_digits(&values.currency).into());
            for (line, value) in self.lines.iter_mut().zip(&values.lines) {
                line.total = Some(money(*value));
            }
            self.goods = Some(money(values.goods_total()));
            self.freight = Some(money(values.freight));
            self.currency = Some(values.currency.clone());
        }
        if let Some(persons) = persons {
            self.exporter.clone_from(&persons.exporter);
            self.consignee.clone_from(&persons.consignee);
            self.euro = persons.euro;
            self.consumer = persons.consumer;
            self.ioss.clone_from(&persons.ioss);
        }
        self
    }

    /// Adds the Incoterm and costs from the private field `valuation`.
    #[must_use]
    pub fn with_terms(mut self, terms: Option<Terms>) -> Self {
        if let Some(terms) = terms {
            self.incoterm = terms.incoterm;
            self.costs = Some(terms.costs);
        }
        self
    }
}

/// A member, if it is present and has the right type.
fn read_member<T: DeserializeOwned>(body: &Value, name: &str) -> Option<T> {
    base::json::from_value(body.get(name)?.clone()).ok()
}

fn grams_as_kilograms(body: &Value, name: &str) -> Option<Decimal> {
    Some(Decimal::from_minor(body.get(name)?.as_i64()?, 3))
}

fn read_line((at, body): (usize, &Value)) -> DeclaredLine {
    let quantity: Option<Quantity> = read_member(body, "quantity");
    let identifiers: Identifiers = read_member(body, "identifiers").unwrap_or_default();
    // Giving other identifiers but no standard number declares that none exists.
    let has_no_standard =
        identifiers.standard.is_none() && (identifiers.merchant.is_some() || identifiers.manufacturer.is_some());
    DeclaredLine {
        number: u32::try_from(at + 1).ok(),
        item: read_member(body, "product"),
        tariff: read_member(body, "tariff"),
        description: read_member(body, "description"),
        origin: read_member(body, "origin"),
        quantity: quantity.as_ref().map(decimal_amount),
        unit: quantity.map(|quantity| format!("{:?}", quantity.unit)),
        net: grams_as_kilograms(body, "net_grams"),
        gross: grams_as_kilograms(body, "gross_grams"),
        no_standard: Some(has_no_standard),
        merchant: identifiers.merchant,
        manufacturer: identifiers.manufacturer,
        standard: identifiers.standard,
        procedures: read_member(body, "procedures").unwrap_or_default(),
        certificates: read_member(body, "certificates").unwrap_or_default(),
        ..DeclaredLine::default()
    }
}

/// An amount of goods without its unit.
fn decimal_amount(quantity: &Quantity) -> Decimal {
    Decimal::from_minor(quantity.value, quantity.scale.into())
}
