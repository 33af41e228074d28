//! Separates the details of lines (selling unit and customer's article number) from a [`Pricing`], and joins them
//! again. A signed order stores these details in a list beside its prices.

use super::types::{CommercialLine, LineDetails, Pricing, SellingUnit};
use crate::checks::check_text;
use base::error::{ErrorCode, Result};

/// The maximum length of a customer's article number, in characters.
const MAX_ARTICLE: usize = 60;

impl CommercialLine {
    /// Checks the selling unit and the customer's article number. `index` is the line's position, for the error.
    pub(crate) fn check_details(&self, index: usize) -> Result<()> {
        if let Some(unit) = &self.selling_unit
            && !unit.fits(&self.quantity)
        {
            let error = ErrorCode::SalesSellingUnit.at(&format!("lines.{index}.selling_unit"));
            return Err(error.with("value", &unit.content));
        }
        let field = format!("lines.{index}.customer_article");
        check_text(self.customer_article.as_deref(), MAX_ARTICLE, &field)
    }
}

impl Pricing {
    fn has_details(&self) -> bool {
        self.lines
            .iter()
            .any(|line| line.selling_unit.is_some() || line.customer_article.is_some())
    }

    /// Removes the details from the lines and returns them; `None` if no line has any.
    pub fn take_details(&mut self) -> Option<Vec<LineDetails>> {
        if !self.has_details() {
            return None;
        }
        let take = |line: &mut CommercialLine| LineDetails {
            selling_unit: line.selling_unit.take(),
            customer_article: line.customer_article.take(),
        };
        Some(self.lines.iter_mut().map(take).collect())
    }

    /// Carries the details over from the pricing before a change, unless the changed pricing states its own.
    #[must_use]
    pub fn keeping_details_of(self, former: &Self) -> Self {
        if self.has_details() {
            return self;
        }
        let details = Vec::from_iter(self.lines.iter().map(|line| former.details_for(line)));
        self.with_details(Some(details.as_slice()))
    }

    /// The details that a changed line inherits from the line here with the same product, text and `free`. If several
    /// lines match, it could stem from any of them and inherits nothing.
    fn details_for(&self, changed: &CommercialLine) -> LineDetails {
        let is_same = |line: &&CommercialLine| {
            line.product == changed.product && line.free == changed.free && line.text == changed.text
        };
        let [former] = Vec::from_iter(self.lines.iter().filter(is_same))[..] else {
            return LineDetails::default();
        };
        // Cartons stay only while the quantity is a whole number of them. Their price follows from the new amount.
        let divides_quantity = |unit: &SellingUnit| unit.whole_count(&changed.quantity).is_some();
        let unit = former.selling_unit.clone().filter(divides_quantity);
        LineDetails {
            selling_unit: unit.map(|unit| SellingUnit { price: None, ..unit }),
            customer_article: former.customer_article.clone(),
        }
    }

    /// Puts stored details back. No validator has checked them, so they count only if they fit the lines and amounts.
    #[must_use]
    pub fn with_details(self, details: Option<&[LineDetails]>) -> Self {
        let Some(details) = details.filter(|details| details.len() == self.lines.len()) else {
            return self;
        };
        let mut detailed = self.clone();
        for (index, (line, details)) in detailed.lines.iter_mut().zip(details).enumerate() {
            line.selling_unit.clone_from(&details.selling_unit);
            line.customer_article.clone_from(&details.customer_article);
            if line.check_details(index).is_err() {
                return self;
            }
        }
        // An order without prices has no currency, and no amounts that the details could contradict.
        let is_unpriced = self.currency.is_empty();
        if is_unpriced || detailed.calculate().is_ok() {
            detailed
        } else {
            self
        }
    }
}
