//! Reads the selling price of a product. A price that is in doubt is left out with a remark; its product is imported
//! all the same.

use crate::files::rows::money::{ONE, fraction, millionths};
use crate::files::rows::parsed::RowPrice;
use crate::files::rows::parser::RowParser;
use formats::answers::Question;
use formats::currencies::Currency;
use formats::fields::TaxBasis;
use systems::shared::goods::Unit;
use trade::pricing::types::MAX_AMOUNT;
use trade::pricing::unit_price::UnitPrice;
use trade::pricing::{SellingUnit, SellingUnitKind};

pub(in crate::files) const FIELD: &str = "price";

impl RowParser<'_> {
    /// Asks about the prices of this file, without holding back the row.
    fn ask_of_prices<T>(
        &self,
        topic: &'static str,
        value: &str,
        choices: &[&str],
        parse: impl Fn(&str) -> Option<T>,
    ) -> Option<T> {
        let parsed = parse(&self.answers.ask(Question {
            topic,
            value,
            column: self.column(FIELD),
            row: Some(self.line),
            choices,
            accepts_text: true,
            is_remembered: false,
        })?);
        if parsed.is_none() {
            self.answers.reject(topic, value);
        }
        parsed
    }

    /// The currency that the currency column, the price or its format states. Asks if that is missing or ambiguous.
    fn price_currency(&mut self) -> Option<&'static str> {
        let column = self.text("currency");
        let written = column
            .as_deref()
            .and_then(Currency::parse)
            .into_iter()
            .chain(self.written_currencies(FIELD));
        let written = written.reduce(|first, next| first.narrowed(next).unwrap_or(first));
        let currency = self.with_format_currency(&[FIELD], written)?;
        let is_column_unreadable = column.as_deref().is_some_and(|text| Currency::parse(text).is_none());
        let choices = match currency {
            Some(currency) if !is_column_unreadable => currency.meanings(&[]),
            _ => vec!["USD", "EUR", "CNY"],
        };
        let value = column.as_deref().unwrap_or(self.column(FIELD));
        match choices[..] {
            [only] => Some(only),
            _ => self.ask_of_prices("price-currency", value, &choices, |text| {
                Some(Currency::parse(text)?.likeliest())
            }),
        }
    }

    /// The price of a product that is counted in `unit`.
    pub(in crate::files) fn parse_price(&mut self, unit: Unit) -> Option<RowPrice> {
        // Shops and ERP systems export 0 for a missing price.
        let text = self
            .given_text(FIELD)
            .filter(|text| text.contains(|c: char| !"0.,".contains(c)))?;
        let currency = self.price_currency();
        let header = self.column(FIELD);
        // In millionths of a percent. A rate between 0 and 1 is refused, since `0.19` may mean 19 %.
        let rate = |text: &str| {
            millionths(text.trim_end_matches(['%', ' '])).filter(|rate| *rate == 0 || (ONE..100 * ONE).contains(rate))
        };
        let tax = match self.tax_basis(FIELD) {
            Some(TaxBasis::Gross) => self.ask_of_prices("price-tax", header, &[], rate)?,
            _ => 0,
        };
        // The tax rate is asked for even while the currency is open, so that both can be answered at once.
        let currency = currency?;
        let Some((price, selling_unit)) = self.attempt(|row| row.unit_price(currency, unit, tax)) else {
            self.warn(FIELD, &text, "import.price-left-out");
            return None;
        };
        Some(RowPrice {
            row: self.line,
            number: self.text("number")?,
            currency: currency.to_owned(),
            price,
            selling_unit,
        })
    }

    /// The net price of one `unit`, and the carton if the price is per carton. `tax` is the rate that the cell
    /// includes, in millionths of a percent.
    fn unit_price(&mut self, currency: &str, unit: Unit, tax: i64) -> Option<(UnitPrice, Option<SellingUnit>)> {
        let (amount, _) = self.parse_money(FIELD, currency, 6)?;
        let is_in_range = |price: &i64| (1..=MAX_AMOUNT).contains(price);
        if self.stated_per(FIELD).is_some_and(|per| per.is_carton()) {
            let carton = SellingUnit {
                kind: SellingUnitKind::Carton,
                content: self.parse_quantity("per_carton", unit)?,
                price: fraction(amount, ONE, 100 * ONE + tax)
                    .filter(is_in_range)
                    .map(UnitPrice),
            };
            return Some((
                carton.stock_price().filter(|price| is_in_range(&price.0))?,
                Some(carton),
            ));
        }
        // The cell has six decimals and a price has four. Taking out tax nearly always rounds, so that gets no warning.
        let (count, divisor) = self.price_basis(FIELD, unit)?;
        let exact = fraction(fraction(amount, divisor, count)?, 100 * ONE, 100 * ONE + tax)?;
        let price = UnitPrice(fraction(exact, 1, 100).filter(is_in_range)?);
        if exact % 100 != 0 && tax == 0 {
            self.warn(FIELD, &price.to_text(currency), "import.list-price-rounded");
        }
        Some((price, None))
    }
}
