//! Takes a material from stock: from the deliveries of the lot that its row names, or else from any lot in picking
//! order.
//!
//! A *row* is one material in the form of a new lot. For example, a row of 30 kg of resin without a lot number may take
//! 20 kg from one delivery and 10 kg from the next. Amounts are millionths of a unit.

use super::{Batch, LotMaterial, typed};
use crate::supply_chain::booking::booking_day;
use crate::supply_chain::expiry;
use crate::supply_chain::inventory::picking::{self, Candidate, Obstacle};
use crate::supply_chain::late_entries::making_day;
use crate::supply_chain::links::product_of;
use crate::supply_chain::lot_identity::{carton_number, has_number};
use crate::supply_chain::products::articles::units_fit;
use crate::supply_chain::stock_books::shelves::labelled_lot;
use crate::supply_chain::stocks::Stock;
use base::error::{ErrorCode, Result};
use ledger::Time;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use systems::SubjectType;
use systems::shared::goods::{EventTime, Quantity, Unit};
use workspace::hooks::effects::effect_message;
use workspace::signing::late_entry;

const MINUTE_MILLIS: i64 = 60_000;

impl Batch<'_> {
    /// The time of the new lot, moved so that it does not precede materials made in the same minute. A form states no
    /// seconds, and the rules let no lot precede its inputs.
    pub(super) fn after_materials(&self, materials: &[LotMaterial]) -> Result<EventTime> {
        let mut at = self.at.clone();
        // A time with seconds is exact, and stays.
        if at.time.millis() % MINUTE_MILLIS != 0 {
            return Ok(at);
        }
        let end = at.time.plus_millis(MINUTE_MILLIS - 1);
        for (row, material) in materials.iter().enumerate() {
            let found = self.candidates(material, end);
            for candidate in found.map_err(|error| error.at(&format!("materials.{row}.quantity")))? {
                if candidate.priority.made <= end {
                    at.time = at.time.max(candidate.priority.made);
                }
            }
        }
        Ok(at)
    }

    /// The stocks that a row may mean, without recalled ones. Empty if the row describes a purchase or an unknown
    /// product.
    pub(super) fn candidates(&self, material: &LotMaterial, time: Time) -> Result<Vec<Candidate>> {
        let number = typed(material.number.as_ref());
        let product = match (typed(material.material.as_ref()), number) {
            // A supplier or a received quantity describes a new delivery, which is not in stock yet.
            _ if material.received.is_some() || typed(material.supplier.as_ref()).is_some() => None,
            (Some(name), _) => self.find(SubjectType::Product, name, None)?,
            (None, Some(number)) => product_of(self.workspace, &self.own(SubjectType::Lot, number)?)?,
            (None, None) => None,
        };
        let Some(product) = product else { return Ok(Vec::new()) };
        let pending = self.workspace.pending();
        let at = &self.at;
        let mut found = Vec::new();
        for candidate in picking::candidates(self.workspace, &[product].into(), time, booking_day(at))? {
            let is_meant = match number {
                Some(number) => {
                    // A surplus found in a count is a lot of its own, but bears the labels of the lot that it lay with.
                    has_number(&pending, &candidate.stock.lot, number)?
                        || has_number(&pending, &labelled_lot(&pending, &candidate.stock.lot)?, number)?
                }
                None => true,
            };
            if is_meant && !candidate.is_recalled() {
                found.push(candidate);
            }
        }
        Ok(found)
    }

    /// The inputs that a row takes from stock. `None` if there is no choice of stocks, which leaves the row to
    /// [`Self::input_lot`].
    pub(super) fn pick(&mut self, material: &LotMaterial, quantity: &Quantity) -> Result<Option<Vec<Value>>> {
        let number = typed(material.number.as_ref());
        let wanted = quantity.millionths().unwrap_or_default();
        let mut candidates = self.candidates(material, self.at.time)?;
        candidates.retain(|candidate| units_fit(candidate.unit, quantity.unit));
        let named = number
            .map(|number| self.own(SubjectType::Lot, number))
            .transpose()?
            .map(|lot| Stock::new(&lot, None));
        let is_named_lot = |candidate: &Candidate| Some(&candidate.stock) == named.as_ref();
        // There is no choice if no stock fits, or only the very lot that is stored under the typed number.
        if wanted == 0 || candidates.iter().all(is_named_lot) {
            return Ok(None);
        }
        let pending = self.workspace.pending();
        // A stock may be listed in several parts. What earlier rows took comes off its first parts.
        let mut taken_earlier = self.taken.clone();
        let mut needed = wanted;
        let mut picked = BTreeMap::<(Stock, Unit), i64>::new();
        for candidate in candidates {
            // A later count found a shortage that this use may explain, so the user is asked whether it holds.
            if let Some(count) = candidate.short_count {
                late_entry::ask(self.workspace, count);
            }
            let gone = taken_earlier.entry(candidate.stock.clone()).or_default();
            let left = (candidate.left - *gone).max(0);
            *gone = (*gone - candidate.left).max(0);
            let amount = Quantity::from_millionths(needed, quantity.unit)
                .millionths_in(candidate.unit)
                .min(left);
            // A lot that the row names is taken despite an obstacle.
            let obstacle = if number.is_some() { None } else { candidate.obstacle };
            // Expired and suspected goods are skipped, with a warning that they were left in stock.
            match obstacle {
                Some(Obstacle::Expired(day)) if left > 0 => {
                    let warning =
                        expiry::effect(&pending, "consequence.stock-expired-left", &candidate.stock.lot, day)?;
                    self.warnings.push(warning);
                }
                Some(Obstacle::Suspected) if left > 0 => {
                    let warning = effect_message("consequence.stock-suspected-left", []);
                    self.warnings
                        .push(warning.with_value("lot", carton_number(&pending, &candidate.stock.lot)?));
                }
                None if amount > 0 => {
                    needed -= Quantity::from_millionths(amount, candidate.unit).millionths_in(quantity.unit);
                    *self.taken.entry(candidate.stock.clone()).or_default() += amount;
                    *picked.entry((candidate.stock, candidate.unit)).or_default() += amount;
                }
                _ => {}
            }
        }
        if needed > 0 {
            let refusal = match number {
                Some(number) => ErrorCode::MaterialShort.with("value", number),
                None => ErrorCode::MaterialNoStock.with("value", material.material.as_deref().unwrap_or_default()),
            };
            return Err(refusal.with("left", Quantity::from_millionths(wanted - needed, quantity.unit)));
        }
        // The rules let no lot precede its inputs, so an input's booked day may have to be moved back.
        for (stock, _) in picked.keys() {
            self.changes
                .extend(making_day::correction(self.workspace, stock, &self.at)?);
        }
        let inputs = picked.into_iter().map(|((stock, unit), amount)| {
            let quantity = Quantity::from_millionths(amount, unit);
            json!({ "lot": stock.lot, "received_in": stock.received_in, "quantity": quantity })
        });
        Ok(Some(inputs.collect()))
    }
}
