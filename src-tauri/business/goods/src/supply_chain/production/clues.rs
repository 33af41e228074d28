//! Checks a row of materials against the lots that we have, so that no wrong lot is taken or created unnoticed.
//!
//! A *row* is one material in the form of a new lot, as typed: its product, lot number, supplier and origin may each be
//! blank. A blank contradicts nothing.

use super::{Batch, LotMaterial, typed};
use crate::supply_chain::links::product_of;
use crate::supply_chain::lot_identity::carton_number;
use crate::supply_chain::lots::lot_records::LotRecords;
use crate::supply_chain::lots::origin::lot_origin;
use base::error::{ErrorCode, Result};
use ledger::Subject;
use node::{RowQuery, number_key};
use std::collections::BTreeSet;
use systems::SubjectType;
use systems::shared::goods::PartyRef;

/// Lots that one error names.
const MAX_LISTED_LOTS: usize = 10;

impl Batch<'_> {
    /// Refuses a row whose supplier or origin is not that of our lot with its number.
    pub(super) fn check_source(&self, material: &LotMaterial) -> Result<()> {
        let Some(number) = typed(material.number.as_ref()) else {
            return Ok(());
        };
        let lot = self.own(SubjectType::Lot, number)?;
        let pending = self.workspace.pending();
        let Some(state) = pending.state(&lot)?.filter(|state| !state.is_vacant()) else {
            return Ok(());
        };
        // Another product's lot merely shares the number.
        if !self.is_of_material(&lot, material)? {
            return Ok(());
        }
        let origins = typed(material.origin.as_ref()).zip(lot_origin(&pending, &lot, &state)?);
        let mut disagrees = origins.is_some_and(|(stated, stored)| stated != stored);
        if let Some(supplier) = typed(material.supplier.as_ref())
            && let Some(maker) = LotRecords::read(&pending, &lot)?.and_then(|records| records.maker)
        {
            disagrees |= self.find(SubjectType::Partner, supplier, None)?.map(PartyRef::Partner) != Some(maker);
        }
        if disagrees {
            return Err(ErrorCode::MaterialSource.with("value", number));
        }
        Ok(())
    }

    /// Refuses an unknown lot number for a material that is in stock, unless the row describes a new delivery. A
    /// mistyped number would become a lot of its own, which a recall of the real lot would miss.
    pub(super) fn check_is_delivery(&self, material: &LotMaterial, number: &str) -> Result<()> {
        let any_lot = LotMaterial {
            number: None,
            ..material.clone()
        };
        let pending = self.workspace.pending();
        // A row that names a supplier or a received quantity is a delivery, and has no candidates.
        let stocks = self.candidates(&any_lot, self.at.time)?;
        let in_stock = stocks.iter().filter(|stock| stock.left > 0).take(MAX_LISTED_LOTS);
        let numbers = in_stock.map(|candidate| carton_number(&pending, &candidate.stock.lot));
        let numbers = Vec::from_iter(numbers.collect::<Result<BTreeSet<_>>>()?);
        if numbers.is_empty() {
            return Ok(());
        }
        let error = ErrorCode::MaterialUnknownLot.with("value", number);
        Err(error.with("expected", numbers.join(", ")))
    }

    /// Whether a lot is of the product that a row names, if it names one.
    pub(super) fn is_of_material(&self, lot: &Subject, material: &LotMaterial) -> Result<bool> {
        let Some(name) = typed(material.material.as_ref()) else {
            return Ok(true);
        };
        let product = self.find(SubjectType::Product, name, None)?;
        Ok(product.is_some() && product == product_of(self.workspace, lot)?)
    }

    /// The number of our lot of this material that differs from `number` only in case or punctuation.
    pub(super) fn similar_number(&self, material: &LotMaterial, number: &str) -> Result<Option<String>> {
        let key = number_key(number);
        let query = RowQuery {
            type_filter: vec![SubjectType::Lot],
            by: self.workspace.party().to_string(),
            text: key.clone(),
            limit: u32::MAX,
            ..RowQuery::default()
        };
        for row in self.workspace.node.with_outbox(|tables| tables.rows(&query))?.rows {
            let is_similar = row.number != number && number_key(&row.number) == key;
            if is_similar && self.is_of_material(&row.subject, material)? {
                return Ok(Some(row.number));
            }
        }
        Ok(None)
    }
}
