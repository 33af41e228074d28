//! Ships an order: plans the shipment, allocates lots and packs them with one signature. The same input corrects a
//! shipment afterwards.
//!
//! The input is a sheet of carton ranges. `draft` prefills it, `preview` checks it on each edit, and `review` turns it
//! into records. Where stock is short, `shortfall` asks where the goods come from.

pub mod calls;
mod changes;
mod checks;
pub mod dangerous_goods;
pub mod draft;
pub(crate) mod former_customer;
pub(crate) mod loose;
mod matching;
mod numbering;
mod open_rows;
mod repack;
pub(crate) mod roles;
mod rows;
mod shortfall;
pub mod stated;
mod stock;
mod target;
pub mod types;
pub mod usual;

pub use changes::lot_records;
pub use draft::next_number;
pub use stock::{Doubt, Stock, is_made_for};

use crate::shipments;
use crate::shipments::dispatch::require_settled;
use crate::shipments::types::UsualPacking;
use base::error::{ErrorCode, Result};
use checks::Packing;
use goods::supply_chain::recalls::blocking::recalled_at;
use ledger::Subject;
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::stock::uses;
use target::Target;
use types::{PackingDraft, PackingInput, PackingPreview, PackingReview, StockDraw};
use workspace::open_ledger::Workspace;
use workspace::reads::if_on_this_device;
use workspace::records::details::{Change, Declaration};
use workspace::signing::review::review_changes;
use workspace::signing::types::Correcting;

/// The types of sealed details that are declared here.
pub const DETAILS: &[Declaration] = &[
    Declaration::of::<shipments::details::PackingDetails>(),
    Declaration::of::<shipments::details::InheritedMarks>(),
    Declaration::of::<UsualPacking>(),
    Declaration::of::<shortfall::KeepsNoStock>(),
];

/// The prefilled input for shipping an order, or for packing or correcting a shipment.
pub fn draft(workspace: &Workspace, subject: &Subject) -> Result<PackingDraft> {
    draft::prefill(workspace, subject, None)
}

fn read(workspace: &Workspace, input: &PackingInput) -> Result<(Target, Packing)> {
    let mut target = Target::load(workspace, &input.subject, input.orders.as_deref())?;
    let pending = workspace.pending();
    // Without an order any product may be packed, so the rows say which ones the catalogue must know.
    if target.orders.is_empty() {
        for row in input.rows.iter().take(checks::MAX_ROWS) {
            target.catalogue.add_product(&pending, &row.product)?;
        }
    }
    let packing = checks::read_packing(&pending, &target, input)?;
    Ok((target, packing))
}

/// Like [`read`], but fails on any problem. An order gets no new shipment while goods have left under a packing that
/// the ledger rejected, and no new packing names their lots.
fn read_valid(workspace: &Workspace, input: &PackingInput) -> Result<(Target, Packing)> {
    let (target, packing) = read(workspace, input)?;
    if target.existing.is_none() {
        for order in &target.orders {
            require_settled(&workspace.pending(), order)?;
        }
    }
    match packing.problems.first() {
        Some(problem) => Err(problem.clone()),
        None => Ok((target, packing)),
    }
}

/// The packing list that an input would give, and all its problems. It reads no stock, so it can run on every edit.
pub fn preview(workspace: &Workspace, input: &PackingInput) -> Result<PackingPreview> {
    let (_, Packing { list, problems, .. }) = read(workspace, input)?;
    Ok(PackingPreview { list, problems })
}

/// What a packing would take from the stock.
pub struct StockCheck {
    /// Empty if it packs nothing.
    pub draws: Vec<StockDraw>,
    /// The doubtful lots that its rows name.
    pub doubtful: BTreeMap<Subject, Doubt>,
    /// The recalled lots that its rows name.
    pub recalled: BTreeSet<Subject>,
    /// By product and number, those of them that need the answer that the goods have left.
    pub blocked: BTreeSet<(Subject, String)>,
}

/// Compares an input with the stock, whether or not that covers it.
pub fn check_stock(workspace: &Workspace, input: &PackingInput) -> Result<StockCheck> {
    let (mut target, packing) = read_valid(workspace, input)?;
    target.is_proposal = true;
    let planned = changes::plan(workspace, &mut target, input, &packing)?;
    let mut taken = BTreeSet::<Subject>::new();
    for (payload, _) in &planned.changes {
        taken.extend(uses(payload).iter().map(|used| used.goods.clone()));
    }
    let mut doubtful = planned.doubtful;
    doubtful.retain(|lot, _| taken.contains(lot));
    Ok(StockCheck {
        draws: planned.draws,
        blocked: planned.admitted,
        doubtful,
        recalled: recalled_at(workspace, taken.iter(), workspace.clock.now())?,
    })
}

/// The records for an input that is signed without a review; none if it changes nothing. [`draft`] gives an input to
/// start from. An error about a row has the field `rows.INDEX.MEMBER`.
pub fn unreviewed(workspace: &Workspace, input: &PackingInput) -> Result<Vec<Change>> {
    let (mut target, packing) = read_valid(workspace, input)?;
    Ok(changes::plan(workspace, &mut target, input, &packing)?.changes)
}

/// The review of the records for an input.
pub(crate) fn review(
    workspace: &Workspace,
    input: &PackingInput,
    corrects: Option<&Correcting>,
) -> Result<PackingReview> {
    let (mut target, packing) = read_valid(workspace, input)?;
    // The list before the correction shows whether a product's usual packing is being corrected too.
    if corrects.is_some() && target.existing.is_some() {
        target.corrected = if_on_this_device(shipments::packing_list(workspace, &target.subject))?;
    }
    // Signed packings are voided only if the sheet contradicts them. Otherwise records are added. A correction that
    // would add none can only mean to readdress the shipment to its orders' customer.
    let (planned, mut review) = match corrects {
        Some(corrects) if repack::is_needed(workspace, &target, input, &packing)? => {
            repack::review(workspace, target, (input, &packing), corrects)?
        }
        _ => {
            let mut planned = changes::plan(workspace, &mut target, input, &packing)?;
            if !planned.changes.is_empty() {
                let review = review_changes(workspace, std::mem::take(&mut planned.changes))?;
                (planned, review)
            } else if let Some(corrects) = corrects
                && target.follow_customer(workspace)?
            {
                // Goods may go to a third firm on purpose, so no other correction changes the consignee.
                repack::review(workspace, target, (input, &packing), corrects)?
            } else {
                return Err(ErrorCode::PackingUnchanged.into());
            }
        }
    };
    review.warn(planned.left_out);
    Ok(PackingReview {
        review,
        shipment: planned.shipment,
        list: planned.list,
        made: planned.made,
    })
}
