//! Takes a material from stock: from all deliveries of the lot that it names, or else in picking order.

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
    /// The time of the lot, not before that of the materials that came in its minute. A form states no seconds.
    pub(super) fn after_materials(&self, materials: &[LotMaterial]) -> Result<EventTime> {
        let mut at = self.at.clone();
        if at.time.millis() % MINUTE_MILLIS != 0 {
            return Ok(at);
        }
        let end = at.time.plus_millis(MINUTE_MILLIS - 1);
        for (row, material) in materials.iter().enumerate() {
            let found = self.candidates(material, end);
            for one in found.map_err(|error| error.at(&format!("materials.{row}.quantity")))? {
                if one.priority.made <= end {
                    at.time = at.time.max(one.priority.made);
                }
            }
        }
        Ok(at)
    }

    /// The stocks that a row may mean. None if it describes a purchase, or a product that we do not have.
    pub(super) fn candidates(&self, material: &LotMaterial, time: Time) -> Result<Vec<Candidate>> {
        let number = typed(material.number.as_ref());
        let product = match (typed(material.material.as_ref()), number) {
            _ if material.received.is_some() || typed(material.supplier.as_ref()).is_some() => None,
            (Some(name), _) => self.find(SubjectType::Product, name, None)?,
            (None, Some(number)) => product_of(self.workspace, &self.own(SubjectType::Lot, number)?)?,
            (None, None) => None,
        };
        let Some(product) = product else { return Ok(Vec::new()) };
        let pending = self.workspace.pending();
        let at = &self.at;
        let mut found = Vec::new();
        for one in picking::candidates(self.workspace, &[product].into(), time, booking_day(at))? {
            let is_meant = match number {
                Some(number) => {
                    has_number(&pending, &one.stock.lot, number)?
                        || has_number(&pending, &labelled_lot(&pending, &one.stock.lot)?, number)?
                }
                None => true,
            };
            if is_meant && !one.is_recalled() {
                found.push(one);
            }
        }
        Ok(found)
    }

    /// The inputs for a row, unless it is left to [`Self::input_lot`].
    pub(super) fn pick(&mut self, material: &LotMaterial, quantity: &Quantity) -> Result<Option<Vec<Value>>> {
        let number = typed(material.number.as_ref());
        let wanted = quantity.millionths().unwrap_or_default();
        let mut candidates = self.candidates(material, self.at.time)?;
        candidates.retain(|one| units_fit(one.unit, quantity.unit));
        let named = number
            .map(|number| self.own(SubjectType::Lot, number))
            .transpose()?
            .map(|lot| Stock::new(&lot, None));
        if wanted == 0 || candidates.iter().all(|one| Some(&one.stock) == named.as_ref()) {
            return Ok(None);
        }
        let pending = self.workspace.pending();
        let mut gone = self.taken.clone();
        let mut needed = wanted;
        let mut picked = BTreeMap::<(Stock, Unit), i64>::new();
        for one in candidates {
            if let Some(count) = one.short_count {
                late_entry::ask(self.workspace, count);
            }
            let gone = gone.entry(one.stock.clone()).or_default();
            let left = (one.left - *gone).max(0);
            *gone = (*gone - one.left).max(0);
            let amount = Quantity::from_millionths(needed, quantity.unit)
                .millionths_in(one.unit)
                .min(left);
            match one.obstacle.filter(|_| number.is_none()) {
                Some(Obstacle::Expired(day)) if left > 0 => {
                    self.warnings.push(expiry::effect(
                        &pending,
                        "consequence.stock-expired-left",
                        &one.stock.lot,
                        day,
                    )?);
                }
                Some(Obstacle::Suspected) if left > 0 => {
                    let warning = effect_message("consequence.stock-suspected-left", []);
                    self.warnings
                        .push(warning.with_value("lot", carton_number(&pending, &one.stock.lot)?));
                }
                None if amount > 0 => {
                    needed -= Quantity::from_millionths(amount, one.unit).millionths_in(quantity.unit);
                    *self.taken.entry(one.stock.clone()).or_default() += amount;
                    *picked.entry((one.stock, one.unit)).or_default() += amount;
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
