//! Corrects and takes back records about goods.
//!
//! A lot's description is corrected in place (`details`), since other firms hold its goods and labels. Other records
//! depend on its product and inputs, so changing those replaces the lot and enters the records again (`replacement`).

pub(super) mod details;
mod effects;
mod later_counts;
pub mod origin_conflicts;
mod replacement;

pub use details::{redate_lot, restate_lot};

use crate::history;
use crate::supply_chain::stocks::{Stock, lot_state};
use base::error::{ErrorCode, Result};
use ledger::Subject;
use systems::shared::amendment::{Amendment, Lifecycle};
use systems::shared::reservation::{Release, bound_by};
use systems::shared::void::Void;
use systems::supply_chain::records::{Published, StockAdjusted, made_goods};
use systems::{KindId, Payload};
use workspace::hooks::traits::CorrectionHooks;
use workspace::query::recalls::collect_recalls;
use workspace::records::compose::PrivateValues;
use workspace::records::subjects::{creating_record, main_subject, parse_payload};
use workspace::signing::plan::{Plan, Step};
use workspace::signing::types::SigningEffect;

/// The corrections of products, lots, items and stock.
pub struct GoodsCorrections;

impl CorrectionHooks for GoodsCorrections {
    fn before_void(&self, correction: &mut Plan, original: &Step) -> Result<()> {
        // The series of a recalled lot that was shipped must stay, or a scan of its labels would not show the recall.
        if let Payload::SeriesMade(series) = &original.payload
            && lot_state(correction.after(), &series.lot)?.packed > 0
            && !collect_recalls(correction.after(), std::slice::from_ref(&series.lot))?.is_empty()
        {
            return Err(ErrorCode::StockRecalled.into());
        }
        for goods in goods_of(original) {
            replacement::clear_the_way(correction, &goods)?;
        }
        Ok(())
    }

    fn take_back(&self, correction: &mut Plan, original: &Step) -> Result<bool> {
        match &original.payload {
            Payload::ProductDefined(_) => archive(correction, &main_subject(&original.record)?)?,
            Payload::Published(published) => restore_topic(correction, original, published)?,
            Payload::GoodsCorrected(wrong) => details::take_back(correction, original, wrong)?,
            Payload::Processed(_) => void_processing(correction, original)?,
            Payload::StockAdjusted(entry) => void_entry(correction, original, entry)?,
            Payload::InputsReserved(part) => add(correction, Payload::InputsReleased(Release(part.clone())))?,
            _ => return Ok(false),
        }
        Ok(true)
    }

    fn complete_correction(&self, correction: &mut Plan) -> Result<()> {
        let successors = replacement::complete(correction)?;
        later_counts::uphold(correction, &successors)
    }

    fn explain_correction(&self, correction: &Plan) -> Result<Vec<SigningEffect>> {
        effects::explain(correction)
    }
}

fn goods_of(step: &Step) -> Vec<Subject> {
    made_goods(&step.payload, step.record.party())
}

fn add(correction: &mut Plan, payload: Payload) -> Result<()> {
    correction.add(vec![(payload, PrivateValues::new())]).map(drop)
}

/// The longest reason that an amendment takes from its correction.
const MAX_REASON_CHARS: usize = 500;

/// A product is taken back by archiving it.
fn archive(correction: &mut Plan, product: &Subject) -> Result<()> {
    let kinds = [KindId::ProductDefined, KindId::ProductAmended];
    let newest = history::standing(&correction.after().pending(), product, &kinds)?.pop();
    let details = newest.and_then(|decoded| decoded.payload.product().cloned());
    let state = correction.after().pending().state(product)?;
    let version = state.and_then(|state| state.version());
    let mut amendment = Amendment::following(version, details.ok_or(ErrorCode::BadRecord)?);
    if amendment.lifecycle == Lifecycle::Archived {
        return Ok(());
    }
    amendment.lifecycle = Lifecycle::Archived;
    amendment.details.brought = None;
    amendment.reason = correction
        .reason()
        .map(|reason| reason.chars().take(MAX_REASON_CHARS).collect());
    add(correction, Payload::ProductAmended(amendment))
}

/// Publishes the value that a topic had before, or withdraws it if it had none. Only the newest can be taken back.
fn restore_topic(correction: &mut Plan, original: &Step, wrong: &Published) -> Result<()> {
    let mut versions = history::standing(&correction.after().pending(), &wrong.about, &[KindId::Published])?;
    versions.retain(|decoded| matches!(&decoded.payload, Payload::Published(known) if known.topic == wrong.topic));
    if versions
        .pop()
        .is_none_or(|newest| newest.stored.record.id() != original.record.id())
    {
        return Err(ErrorCode::StockSuperseded.into());
    }
    let restored = match versions.pop() {
        Some(former) => former.payload,
        None => Payload::Published(Published {
            value: serde_json::Value::Null,
            ..wrong.clone()
        }),
    };
    add(correction, restored)
}

/// Voids a processing. A large one took its inputs through reservations, which are released to give the inputs back.
fn void_processing(correction: &mut Plan, original: &Step) -> Result<()> {
    let void = Void::of(&original.record)?;
    let reservations = bound_by(&void.original).to_vec();
    correction.add_void(void)?;
    for reservation in reservations {
        let record = creating_record(correction.after(), &reservation)?;
        let payload = record.as_ref().and_then(parse_payload).ok_or(ErrorCode::BadRecord)?;
        let part = payload.reservation().ok_or(ErrorCode::BadRecord)?;
        add(correction, Payload::InputsReleased(Release(part.clone())))?;
    }
    Ok(())
}

/// Voids a stock adjustment. A count takes with it the surplus lot that it made and its deductions from earlier surplus
/// lots.
fn void_entry(correction: &mut Plan, original: &Step, entry: &StockAdjusted) -> Result<()> {
    if correction.target == Some(original.record.id()) {
        later_counts::set_aside(correction, &Stock::of(entry), Some(entry.at.time))?;
        if entry.counted.is_some() && !correction.is_replaced {
            later_counts::void_shares(correction, entry)?;
        }
    }
    for (lot, _) in Stock::of(entry).surplus_lots(correction.after())? {
        for (id, share) in Stock::new(&lot, None).entries(&correction.after().pending())? {
            if share.at == entry.at && later_counts::is_share(&share) {
                correction.take_back(&id)?;
            }
        }
    }
    correction.add_void(Void::of(&original.record)?)?;
    if let Some(surplus) = &entry.surplus {
        let lot = lot_state(correction.after(), surplus)?;
        if lot.found_with.is_some() {
            correction.take_back(&lot.founded)?;
        }
    }
    Ok(())
}
