//! Reads the packing data that a spreadsheet import stored in a product's private fields: its carton and the gross
//! mass of one unit.

use super::rows::Cartons;
use crate::shipments::types::{Dimensions, UsualPacking};
use base::error::Result;
use formats::decimal::Decimal;
use ledger::Subject;
use serde::de::DeserializeOwned;
use systems::shared::goods::Quantity;
use workspace::query::amendment::private_fields;
use workspace::query::pending::PendingView;
use workspace::reads::Lookups;

const NANOGRAMS_PER_GRAM: i128 = 1_000_000_000;

/// A private field of the product. A value of the wrong type counts as missing.
fn stated<T: DeserializeOwned>(pending: &PendingView<'_>, product: &Subject, field: &str) -> Result<Option<T>> {
    let Some(found) = pending.find(product)? else {
        return Ok(None);
    };
    let value = private_fields(pending.workspace, &found.records)?.remove(field);
    Ok(value.and_then(|value| base::json::from_value(value).ok()))
}

/// The gross mass of one unit.
pub fn gross_kg(pending: &PendingView<'_>, product: &Subject) -> Result<Option<Decimal>> {
    stated(pending, product, "gross_kg")
}

/// The gross mass of one carton, if that of each product in it is known.
pub(super) fn gross_grams(pending: &PendingView<'_>, cartons: &Cartons) -> Result<Option<i64>> {
    Lookups::run(|lookups| {
        cartons.contents.iter().try_fold(0_i64, |sum, (product, quantity)| {
            // Millionths of a unit times milligrams for each unit give nanograms.
            let milligrams = lookups.value(gross_kg(pending, product))?.to_minor(6)?;
            let nanograms = i128::from(quantity.millionths()?) * i128::from(milligrams);
            let grams = i64::try_from((nanograms + NANOGRAMS_PER_GRAM / 2) / NANOGRAMS_PER_GRAM).ok();
            sum.checked_add(grams.filter(|grams| *grams > 0)?)
        })
    })
}

/// The product's carton, if the quantity in it is stated.
pub(super) fn carton(pending: &PendingView<'_>, product: &Subject) -> Result<Option<UsualPacking>> {
    Lookups::run(|lookups| {
        // A positive field times 10 to the power of `digits`: 3 turns kilograms into grams, and 6 gives millionths.
        let scaled = |field, digits| {
            lookups
                .value(stated::<Decimal>(pending, product, field))?
                .to_minor(digits)
                .filter(|n| *n > 0)
        };
        Some(UsualPacking {
            per_carton: Quantity::from_millionths(
                scaled("per_carton", 6)?,
                lookups.value(pending.state(product))?.product()?.unit,
            ),
            net_grams: scaled("net_each", 3),
            gross_grams: scaled("gross_each", 3),
            size: lookups
                .value(stated::<String>(pending, product, "size"))
                .and_then(|text| dimensions(&text)),
        })
    })
}

/// Reads `600 × 400 × 300 mm`.
fn dimensions(text: &str) -> Option<Dimensions> {
    let mut sides = text.strip_suffix(" mm")?.split(" × ").map(|side| side.parse().ok());
    Some(Dimensions {
        length_mm: sides.next()??,
        width_mm: sides.next()??,
        height_mm: sides.next()??,
    })
}
