//! Takes back records about goods.
//!
//! What describes a lot is corrected in place (`details`), since other firms hold its goods and labels. Its
//! product and inputs are what other records rest on: changing them replaces the lot, and enters those records again
//! (`replacement`).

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
        // Its labels would be answered as unknown.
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

fn archive(correction: &mut Plan, product: &Subject) -> Result<()> {
    let kinds = [KindId::ProductDefined, KindId::ProductAmended];
    let newest = history::standing(&correction.after().pending(), product, &kinds)?.pop();
    let details = newest.and_then(|decoded| decoded.payload.product().cloned());
    let version = correction
        .after()
        .pending()
        .state(product)?
        .and_then(|state| state.version());
    let mut amendment = Amendment::following(version, details.ok_or(ErrorCode::BadRecord)?);
    if amendment.lifecycle == Lifecycle::Archived {
        return Ok(());
    }
    (amendment.lifecycle, amendment.details.brought) = (Lifecycle::Archived, None);
    amendment.reason = correction.reason().map(|reason| reason.chars().take(500).collect());
    add(correction, Payload::ProductAmended(amendment))
}

/// Publishes the value that a topic had before.
fn restore_topic(correction: &mut Plan, original: &Step, wrong: &Published) -> Result<()> {
    let mut versions = history::standing(&correction.after().pending(), &wrong.about, &[KindId::Published])?;
    versions.retain(|decoded| matches!(&decoded.payload, Payload::Published(known) if known.topic == wrong.topic));
    if versions
        .pop()
        .is_none_or(|newest| newest.stored.record.id() != original.record.id())
    {
        return Err(ErrorCode::StockSuperseded.into());
    }
    let withdrawal = || {
        Payload::Published(Published {
            value: serde_json::Value::Null,
            ..wrong.clone()
        })
    };
    add(
        correction,
        versions.pop().map_or_else(withdrawal, |former| former.payload),
    )
}

/// The void of a large processing opens its reservations, and their releases give the inputs back.
fn void_processing(correction: &mut Plan, original: &Step) -> Result<()> {
    let void = Void::of(&original.record)?;
    let reservations = bound_by(&void.original).to_vec();
    correction.add_void(void)?;
    for reservation in reservations {
        let payload = creating_record(correction.after(), &reservation)?
            .as_ref()
            .and_then(parse_payload);
        let part = payload
            .as_ref()
            .and_then(Payload::reservation)
            .ok_or(ErrorCode::BadRecord)?;
        add(correction, Payload::InputsReleased(Release(part.clone())))?;
    }
    Ok(())
}

/// Voids a count with its surplus lot, and with what it took off earlier ones.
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
    let surplus = entry
        .surplus
        .as_ref()
        .map(|lot| lot_state(correction.after(), lot))
        .transpose()?;
    match surplus.filter(|lot| lot.found_with.is_some()) {
        Some(lot) => correction.take_back(&lot.founded),
        None => Ok(()),
    }
}
