//! What the makers of invoices and credit notes return, and how they report a problem with a line.

use crate::billing::types::BillingDraft;
use base::error::{ErrorCode, Result, UserError};
use systems::shared::goods::{Quantity, Unit};
use workspace::records::details::Change;

/// Lets a draft be calculated while its currency is asked for. Such a draft cannot be signed.
pub const DRAFT_CURRENCY: &str = "USD";

/// A document with the records that issue it.
pub(super) type Prepared = (BillingDraft, Vec<Change>);

/// The records of a document. Its first problem is the error.
pub(super) fn records_of((draft, changes): Prepared) -> Result<Vec<Change>> {
    draft.problems.into_iter().next().map_or(Ok(changes), Err)
}

fn quantity_text(millionths: i64, unit: Unit) -> String {
    let quantity = Quantity::from_millionths(millionths, unit);
    decimal_text(quantity.value, quantity.scale)
}

fn decimal_text(value: i64, scale: u8) -> String {
    let digits = format!("{:0>width$}", value.max(0), width = usize::from(scale) + 1);
    match digits.split_at(digits.len() - usize::from(scale)) {
        (whole, "") => whole.to_owned(),
        (whole, part) => format!("{whole}.{part}"),
    }
}

/// An error about the line at this position of a draft.
pub(super) fn line_error(code: ErrorCode, at: usize, most: i64, unit: Unit) -> UserError {
    code.at(&format!("lines.{at}"))
        .with("expected", quantity_text(most, unit))
}
