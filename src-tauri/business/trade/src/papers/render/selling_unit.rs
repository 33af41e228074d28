//! Words quantities in the unit in which they were sold.
//! Stock is counted in pieces, say, but may be sold in cartons of 12: then 24 pieces are printed as 2 cartons.

use super::consignment::TradeLine;
use crate::pricing::SellingUnit;
use crate::wording::Languages;
use base::i18n::{Language, translate};
use serde_json::json;
use systems::shared::goods::Quantity;

/// A quantity as a table shows it.
pub(super) struct PrintedQuantity {
    pub(super) millionths: i64,
    pub(super) unit: String,
}

impl SellingUnit {
    fn translated_name(&self, group: &str, language: Language) -> String {
        let key = format!("sales.{group}.{}", json!(self.kind).as_str().unwrap_or_default());
        translate(language, &key, &[])
    }

    /// The unit's name in the singular, such as "carton".
    pub(crate) fn name(&self, language: Language) -> String {
        self.translated_name("selling-unit", language)
    }
}

impl TradeLine {
    /// The quantity in millionths of the selling unit. `None` unless that is a whole number: a line with a broken
    /// carton is printed in the unit of the stock.
    pub(super) fn selling_count(&self) -> Option<i64> {
        self.terms.selling_unit.as_ref()?.whole_count(&self.quantity)
    }
}

impl Languages {
    /// A quantity in whole selling units, or else in its own.
    pub(super) fn in_unit(self, quantity: &Quantity, selling_unit: Option<&SellingUnit>) -> PrintedQuantity {
        let sold = selling_unit.and_then(|unit| {
            Some(PrintedQuantity {
                millionths: unit.whole_count(quantity)?,
                unit: self.join(" / ", |f| unit.translated_name("selling-units", f.language)),
            })
        });
        sold.unwrap_or_else(|| PrintedQuantity {
            millionths: quantity.millionths().unwrap_or_default(),
            unit: self.unit(quantity.unit),
        })
    }

    pub(super) fn sold_quantity(self, line: &TradeLine) -> PrintedQuantity {
        self.in_unit(&line.quantity, line.terms.selling_unit.as_ref())
    }

    /// What a line's selling unit holds, and its price where the columns show pieces. Empty if there is nothing to add.
    pub(super) fn selling_note(self, line: &TradeLine, currency: Option<&str>) -> String {
        let Some(unit) = line.terms.selling_unit.as_ref().filter(|unit| !unit.is_single_item()) else {
            return String::new();
        };
        let price = unit
            .price
            .filter(|_| line.selling_count().is_none() && !line.terms.is_free);
        let price = price.zip(currency).map(|(price, currency)| {
            let (digits, scale) = price.digits(currency);
            self.format().decimal(digits.into(), scale.into(), true)
        });
        let count = self
            .format()
            .decimal(unit.content.value.into(), unit.content.scale.into(), false);
        self.join(" / ", |f| {
            let name = unit.name(f.language);
            let content = format!("{count} {}", f.enum_name("unit", unit.content.unit));
            let described = translate(
                f.language,
                "sales.selling-content",
                &[("unit", &name), ("content", &content)],
            );
            match &price {
                Some(price) => f.translate("selling-price", &[("unit", &described), ("price", price)]),
                None => described,
            }
        })
    }
}
