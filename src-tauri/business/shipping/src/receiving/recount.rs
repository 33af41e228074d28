//! Replaces a signed receipt by one with the right figures, without scanning again.

use super::count::Count;
use super::expected::Expected;
use super::types::{GoodsReceipt, ReceiptInput, SealFinding};
use super::{receipt, records};
use base::error::{ErrorCode, Result};
use ledger::Subject;
use workspace::hooks::effects::effect_message;
use workspace::open_ledger::Workspace;
use workspace::records::compose::PrivateValues;
use workspace::records::details::{self, Change, Details};
use workspace::signing::plan::{Plan, Step};
use workspace::signing::types::{Correcting, Review};

/// The shipment and the receipt that a record holds, if it is one.
pub(crate) fn receipt_in(step: &Step) -> Option<(&Subject, GoodsReceipt)> {
    let receipt = base::json::from_value(step.private.get(GoodsReceipt::NAME)?.clone()).ok()?;
    Some((&step.payload.annotation()?.about, receipt))
}

/// Voids the receipt, and builds the new one from the typed number of packages (`unscanned`), which is therefore
/// required. Place and time stay, since the goods were received only once.
pub(super) fn review(workspace: &Workspace, corrects: &Correcting, mut input: ReceiptInput) -> Result<Review> {
    let mut correction = Plan::replacing(workspace, Some(corrects))?;
    let found = correction.voided.last().and_then(receipt_in);
    let (shipment, wrong) =
        found.ok_or_else(|| ErrorCode::UnknownRecord.at("record").with("value", &corrects.record))?;
    input
        .unscanned
        .ok_or_else(|| ErrorCode::ReceiptNothingCounted.at("unscanned"))?;
    input.place = Some(wrong.place);
    input.at = Some(wrong.at);
    input.is_seal_broken = input.is_seal_broken.or(Some(wrong.seal == SealFinding::Broken));
    let expected = Expected::load(correction.after(), shipment, &[])?;
    let mut right = receipt::build(correction.after(), &Count::default(), &expected, &input)?;
    // Scanned marks stay with the figures that they explain.
    if right.short == wrong.short {
        right.missing_marks = wrong.missing_marks;
    }
    if right.damaged >= wrong.damaged {
        right.damaged_marks = wrong.damaged_marks;
    }
    // The new count has no scans, so the foreign packages that were scanned are added again.
    right.surplus += super::count::tally(wrong.surplus_marks.iter());
    right.surplus_marks = wrong.surplus_marks;
    right.serials = wrong.serials;
    right.replaces = Some(wrong.replaces.into_iter().flatten().chain(correction.target).collect());
    let raised =
        records::exceptions(&expected, &right, records::notes(correction.after(), right.expected)?).into_iter();
    let mut changes: Vec<Change> = raised.map(|payload| (payload, PrivateValues::new())).collect();
    changes.push(details::change(correction.after(), shipment, &right)?);
    correction.add(changes)?;
    let effect = effect_message("consequence.recounted", []).with_value("all", right.expected);
    correction.explain(
        effect
            .with_value("counted", right.counted)
            .with_value("damaged", right.damaged),
    );
    correction.review()
}
