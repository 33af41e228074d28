//! Books the returns of goods that came back before their lot was named, so that a recall sees them come back. Such a
//! return has added its goods to a lot by a plain stock entry, as no shipment held them. Once the lot is named, a
//! return shipment is booked for them as for any other return.

use super::restock;
use super::returns::{as_sent, booked};
use super::types::ParcelReturn;
use crate::packed;
use base::error::Result;
use goods::supply_chain::lot_identity::carton_number;
use ledger::Subject;
use std::collections::BTreeSet;
use systems::Payload;
use systems::shared::void::Void;
use systems::supply_chain::records::AdjustmentReason;
use trade::consumers::{self, types::ConsumerOrder};
use workspace::records::details;
use workspace::signing::plan::{Plan, Step};

/// What becomes of the stock entry by which a return has added its goods to a lot.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Restocking {
    /// The return shipment replaces it.
    Replaced,
    /// A count or sale rests on it. What the return shipment brings is written off, or it would be in stock twice.
    Stands,
}

/// Voids what a return has added to the lots that were sent. Returns their products and numbers.
fn void_restocking(
    steps: &mut Plan,
    sent: &ConsumerOrder,
    entry: &ParcelReturn,
) -> Result<BTreeSet<(Subject, String)>> {
    let contents = packed::contents(&steps.after().pending(), sent)?;
    let mut voided = BTreeSet::new();
    for id in &entry.records {
        if let Payload::StockAdjusted(added) = Step::read(steps.after(), id)?.payload
            && added.reason == AdjustmentReason::Count
            && let Some(content) = contents.iter().find(|content| content.lot == added.lot)
        {
            let number = carton_number(&steps.after().pending(), &content.lot)?;
            voided.insert((content.product.clone(), number));
            steps.take_back(id)?;
        }
    }
    Ok(voided)
}

/// Brings the order's returned goods back from the shipment that the steps so far have packed.
pub(crate) fn add(steps: &mut Plan, order: &Subject, restocking: Restocking) -> Result<()> {
    let shipment = steps.added.iter().find_map(|step| match &step.payload {
        Payload::Packed(packed) => Some(packed.shipment.clone()),
        _ => None,
    });
    let returns = booked(&steps.after().pending(), order)?;
    for (id, mut entry) in returns {
        let pending = steps.after().pending();
        let known = consumers::require(&pending, order)?;
        let mut lines = Vec::new();
        for returned in &entry.lines {
            if as_sent(&pending, &known, returned.line)?.shipment == shipment {
                lines.push(returned.clone());
            }
        }
        let Some(first) = lines.first() else { continue };
        let sent = as_sent(&pending, &known, first.line)?;
        let voided = match restocking {
            Restocking::Replaced => void_restocking(steps, &sent, &entry)?,
            Restocking::Stands => BTreeSet::new(),
        };
        for returned in &mut lines {
            let sold = sent.sale.lines.get(returned.line as usize);
            let product = sold.and_then(|sold| sold.product.clone());
            // Only goods whose stock entry was voided are restocked by the return shipment, or they would count twice.
            let was_voided = product
                .zip(returned.lot.clone())
                .is_some_and(|lot| voided.contains(&lot));
            if !was_voided {
                returned.restock = Some(false);
            }
        }
        let part = ParcelReturn { lines, ..entry.clone() };
        entry.records.extend(restock::bring_back(steps, &sent, &part)?);
        // The note lists what a void of the return takes back.
        steps.add_void(Void::of(&Step::read(steps.after(), &id)?.record)?)?;
        steps.add(vec![details::change(steps.after(), order, &entry)?])?;
    }
    Ok(())
}
