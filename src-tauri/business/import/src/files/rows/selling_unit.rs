//! Reads the carton or other package in which a row of an order is counted or priced.

use super::money::{ONE, comes_to, fraction};
use super::parser::RowParser;
use formats::fields::SheetKind;
use formats::units::{Measure, Per};
use formats::values::Decimal;
use systems::shared::goods::{Quantity, Unit};
use trade::pricing::{SellingUnit, SellingUnitKind};

/// How a row was found to be priced.
#[derive(Clone, Copy)]
pub(in crate::files) struct PriceBasis {
    /// How many of the product's units one price covers, as numerator and denominator.
    pub(in crate::files) units: (i128, i128),
    /// The package that the price is for, if it is for one.
    package: Option<SellingUnitKind>,
}

pub(in crate::files) fn millionths(number: Decimal) -> Option<i64> {
    fraction(number.digits, ONE, 10_i64.pow(number.scale.into()))
}

impl RowParser<'_> {
    /// The field that says how much is ordered.
    pub(in crate::files) fn quantity_field(&self) -> &'static str {
        let has_only_cartons = self.given_text("quantity").is_none() && self.cell("cartons").is_some();
        if self.sheet == SheetKind::Orders && has_only_cartons {
            "cartons"
        } else {
            "quantity"
        }
    }

    /// The quantity and unit that a price is stated for, such as "per 100 pcs". The price's header comes first, then
    /// its cell, then the column of price units.
    pub(in crate::files) fn stated_per(&self, field: &str) -> Option<Per> {
        let in_header = self.conventions.header(field).and_then(|header| header.per);
        let texts = self
            .priced_per
            .get(field)
            .cloned()
            .into_iter()
            .chain(self.given_text("price_unit"));
        let mut stated = in_header.into_iter().chain(texts.filter_map(|text| Per::parse(&text)));
        stated.find(|per| per.quantity != 1 || per.unit.is_some())
    }

    /// What the row says a carton holds: in a column of its own, or as its quantity divided by its cartons.
    pub(super) fn stated_carton(&mut self, unit: Unit) -> Option<Measure> {
        let counts_packages = self.counted_unit().is_some_and(Measure::is_package);
        let content = self.attempt(|row| {
            if row.given_text("per_carton").is_some() {
                return row.parse_quantity("per_carton", unit)?.millionths();
            }
            let cartons = millionths(row.parse_number("cartons").filter(|_| !counts_packages)?)?;
            fraction(row.parse_quantity("quantity", unit)?.millionths()?, ONE, cartons)
        })?;
        Quantity::from_millionths(content, unit)
            .check_positive("per_carton")
            .ok()?;
        let stated = Measure::of(unit).times(Decimal {
            digits: content,
            scale: 6,
        })?;
        // The quotient may differ from the usual carton only because the last carton is part-filled. If the two
        // disagree, neither size is trusted, and the user is asked.
        let is_contradicted = self.usual_carton.take_if(|usual| *usual != stated).is_some();
        (!is_contradicted).then_some(stated)
    }

    /// Whether a price that names no unit is per carton. The row's amount decides if it fits one reading. Otherwise
    /// a row that counts units is priced per unit, and for a row that counts only cartons the user is asked.
    fn is_carton_price(&mut self, field: &'static str, price: i64, quantity: &Quantity, firm: &str) -> Option<bool> {
        let amount = self.attempt(|row| millionths(row.parse_number("amount")?));
        let cartons = self.attempt(|row| millionths(row.parse_number("cartons")?));
        let gives_amount = |count: Option<i64>| comes_to(count, Some(price), amount);
        if price == 0 || gives_amount(quantity.millionths()) {
            Some(false)
        } else if gives_amount(cartons) {
            Some(true)
        } else if self.quantity_field() == "quantity" {
            Some(false)
        } else {
            // Another firm may mean the same header differently.
            let value = format!("{} – {firm}", self.column(field));
            Some(self.ask(field, "price-basis", &value, &["per-carton", "per-unit"])? == "per-carton")
        }
    }

    /// What a price, in millionths, is for.
    pub(in crate::files) fn order_price_basis(
        &mut self,
        field: &'static str,
        price: i64,
        quantity: &Quantity,
        firm: &str,
    ) -> Option<PriceBasis> {
        let per = self.stated_per(field);
        let named = per.filter(|per| per.quantity == 1).and_then(|per| per.unit);
        let mut basis = PriceBasis {
            units: self.price_basis(field, quantity.unit)?,
            package: named.and_then(SellingUnitKind::of),
        };
        // Only a row with a count of cartons and no stated price unit leaves doubt whether its price is per carton.
        if per.is_some() || self.cell("cartons").is_none() || self.given_text("price_unit").is_some() {
            return Some(basis);
        }
        if self.is_carton_price(field, price, quantity, firm)? {
            let carton = self.priced_package(field, Measure::CARTON, quantity.unit)?;
            basis.units = carton.ratio(Measure::of(quantity.unit))?;
            basis.package = Some(SellingUnitKind::Carton);
        } else if self.quantity_field() == "cartons" {
            basis.units = (1, 1);
        }
        Some(basis)
    }

    /// The package in which a row is sold: the priced one, else the counted one. Its price is left empty.
    pub(in crate::files) fn selling_unit(&mut self, basis: Option<PriceBasis>, unit: Unit) -> Option<SellingUnit> {
        let priced = basis.and_then(|basis| Some((basis.package?, basis.units)));
        let (kind, (units, packages)) = priced.or_else(|| {
            let kind = SellingUnitKind::of(self.counted_unit()?)?;
            let content = self.quantity_measure(self.quantity_field(), unit)?;
            Some((kind, content.ratio(Measure::of(unit))?))
        })?;
        // A content that millionths cannot hold, as of pounds in kilograms, would not give the quantity again.
        let is_exact = units.checked_mul(ONE.into())?.checked_rem(packages)? == 0;
        is_exact.then_some(SellingUnit {
            kind,
            content: Quantity::from_millionths(fraction(units, ONE, packages)?, unit),
            price: None,
        })
    }
}
