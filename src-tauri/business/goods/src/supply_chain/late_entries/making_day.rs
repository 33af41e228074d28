//! Backdates the making of a delivery, so that an entry dated before the delivery can take its goods.
//!
//! The rules let nothing precede the making of a lot, and a receipt that states no day of making uses its own day. An
//! earlier delivery of the same lot shows that the goods are older than that.

use crate::supply_chain::lots::correction::blank;
use crate::supply_chain::lots::stocktaking::dated;
use crate::supply_chain::receiving::receipts;
use crate::supply_chain::stock_books::shelves;
use crate::supply_chain::stocks::{Stock, lot_state};
use base::error::Result;
use systems::Payload;
use systems::shared::goods::EventTime;
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::reads::if_on_this_device;
use workspace::records::compose::PrivateValues;
use workspace::records::details::Change;

/// Whether a stock is a bought-in lot of ours. Such a lot enters the books on arrival, so backdating it moves no stock.
pub(crate) fn can_correct(pending: &PendingView<'_>, stock: &Stock) -> Result<bool> {
    Ok(stock.received_in.is_none()
        && if_on_this_device(receipts::delivery_of(pending, stock))?
            .flatten()
            .is_some())
}

/// The record that backdates a delivery's making to `at`, or to the earliest making among the lot's deliveries if that
/// is earlier. `None` if the delivery is old enough already or cannot be backdated.
pub fn correction(workspace: &Workspace, stock: &Stock, at: &EventTime) -> Result<Option<Change>> {
    let state = lot_state(workspace, &stock.lot)?;
    if state.at <= at.time || !can_correct(&workspace.pending(), stock)? {
        return Ok(None);
    }
    let mut made = at.clone();
    for other in shelves::deliveries(workspace, stock)? {
        made.time = made.time.min(lot_state(workspace, &other.lot)?.at);
    }
    // A lot that entered the books by a count (`counted`) states no known day of making, and that stays so.
    let corrected = dated(workspace, blank(&stock.lot, state.founded, None), made, !state.counted);
    Ok(Some((Payload::GoodsCorrected(corrected), PrivateValues::new())))
}
