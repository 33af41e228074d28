//! Stores the selling units and customers' article numbers of lines apart from them, as signed orders have them.

use super::types::{CommercialLine, LineDetails, Pricing, SellingUnit};
use crate::checks::check_text;
use base::error::{ErrorCode, Result};

/// Characters of a customer's article number.
const MAX_ARTICLE: usize = 60;

impl CommercialLine {
    /// Checks its details; `index` is its position.
    pub(crate) fn check_details(&self, index: usize) -> Result<()> {
        if let Some(unit) = self.selling_unit.as_ref().filter(|unit| !unit.fits(&self.quantity)) {
            let error = ErrorCode::SalesSellingUnit.at(&format!("lines.{index}.selling_unit"));
            return Err(error.with("value", &unit.content));
        }
        let field = format!("lines.{index}.customer_article");
        check_text(self.customer_article.as_deref(), MAX_ARTICLE, &field)
    }
}

impl Pricing {
    /// Removes the details of its lines; `None` if there are none.
    pub fn take_details(&mut self) -> Option<Vec<LineDetails>> {
        let take = |line: &mut CommercialLine| LineDetails {
            selling_unit: line.selling_unit.take(),
            customer_article: line.customer_article.take(),
        };
        let details: Vec<LineDetails> = self.lines.iter_mut().map(take).collect();
        details
            .iter()
            .any(|one| *one != LineDetails::default())
            .then_some(details)
    }

    /// If it states no details, takes those of the same lines before a change. Cartons stay while they are whole, at
    /// the price that the new amount gives.
    #[must_use]
    pub fn keeping_details_of(self, former: &Self) -> Self {
        if self
            .lines
            .iter()
            .any(|line| line.selling_unit.is_some() || line.customer_article.is_some())
        {
            return self;
        }
        let kept = |line: &CommercialLine| {
            let mut same = former
                .lines
                .iter()
                .filter(|old| old.product == line.product && old.free == line.free && old.text == line.text);
            let old = same.next().filter(|_| same.next().is_none())?;
            let unit = old
                .selling_unit
                .clone()
                .filter(|unit| unit.whole_count(&line.quantity).is_some());
            Some(LineDetails {
                selling_unit: unit.map(|unit| SellingUnit { price: None, ..unit }),
                customer_article: old.customer_article.clone(),
            })
        };
        let details: Vec<LineDetails> = self.lines.iter().map(|line| kept(line).unwrap_or_default()).collect();
        self.with_details(Some(details.as_slice()))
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
        let is_unpriced = self.currency.is_empty();
        if is_unpriced || detailed.calculate().is_ok() {
            detailed
        } else {
            self
        }
    }
}
