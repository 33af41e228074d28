//! Extends a recall that has begun: to a lot that a person includes, and to a later delivery of a recalled lot. A
//! recall is a private *case* plus the public `recalled` records that *mark* its goods. Added goods get such records
//! too.

use super::types::RecallReview;
use super::{GOODS_PER_RECORD, goods_to_name, holdings, mail, open_recalls, page, recalled, suspects, warnings};
use crate::impact::impact;
use crate::impact::types::{GapCode, ImpactGap, RecallImpact};
use base::error::{ErrorCode, Result};
use goods::publications::Publication as _;
use goods::supply_chain::lot_identity::{LotIndex, LotNumber, carton_number};
use goods::supply_chain::recalls::recall_cases::{self, Case};
use goods::supply_chain::recalls::recall_types::RecallStatus;
use ledger::{Hash, Subject};
use std::collections::BTreeSet;
use systems::{Payload, State, SubjectType};
use workspace::hooks::effects::effect_message;
use workspace::hooks::system::SigningContext;
use workspace::hooks::traits::{CorrectionHooks, ReviewHooks};
use workspace::open_ledger::Workspace;
use workspace::records::compose::PrivateValues;
use workspace::records::private::find_record;
use workspace::records::subjects::parse_payload;
use workspace::signing::plan::Plan;
use workspace::signing::review::review_changes;
use workspace::signing::types::SigningEffect;

/// Whether a `recalled` record was signed for a case. Records name no case, so this compares reason and time: the
/// record was signed when the case began, or later with the same instruction at a time when no other case began.
pub(super) fn belongs_to(workspace: &Workspace, id: &Hash, case: &Case, all: &[Case]) -> Result<bool> {
    let Some(record) = find_record(workspace, id)? else {
        return Ok(false);
    };
    let Some(Payload::Recalled(recall)) = parse_payload(&record) else {
        return Ok(false);
    };
    let signed = record.claimed();
    let terms = &case.details.terms;
    let is_extension =
        signed > case.since && recall.instruction == terms.instruction && all.iter().all(|other| other.since != signed);
    Ok(recall.reason == terms.reason && (signed == case.since || is_extension))
}

/// Whether the goods already carry an open recall record of this case.
fn is_marked(workspace: &Workspace, goods: &Subject, case: &Case, all: &[Case]) -> Result<bool> {
    for record in open_recalls(workspace, goods)? {
        if belongs_to(workspace, &record, case, all)? {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Our faulty lots whose labels show no recall, such as one that another computer received while the recall began.
pub(super) fn unmarked(workspace: &Workspace, impact: &RecallImpact) -> Result<Vec<ImpactGap>> {
    // Tier 0 are the faulty lots themselves; the lots made from them inherit the mark.
    let mut faulty = Vec::new();
    for lot in impact.lots.iter().filter(|lot| lot.own && lot.whole && lot.tier == 0) {
        if let Some(subject) = &lot.goods.lot {
            faulty.push((subject, &lot.goods.number));
        }
    }
    Ok(workspace.node.with_outbox(|tables| {
        let mut gaps = Vec::new();
        for (lot, number) in &faulty {
            if tables.row(lot)?.is_some_and(|row| !row.recalled) {
                gaps.push(ImpactGap {
                    code: GapCode::NotMarked,
                    subject: lot.to_string(),
                    number: (*number).clone(),
                });
            }
        }
        Ok(gaps)
    })?)
}

/// Prepares the inclusion of more goods, and marks all affected goods that do not carry the recall yet.
pub(super) fn review(workspace: &Workspace, id: &str, subjects: &[Subject]) -> Result<RecallReview> {
    let all = recall_cases::all(workspace)?;
    let mut case = recall_cases::require(workspace, id)?;
    if case.status() == RecallStatus::Withdrawn {
        return Err(ErrorCode::RecallWithdrawn.with("value", case.details.number));
    }
    let added = subjects.iter().map(Subject::to_string);
    let named: BTreeSet<String> = case.details.scope.subjects.drain(..).chain(added).collect();
    case.details.scope.subjects = named.into_iter().collect();
    let impact = impact(workspace, &page::scope_of(&case, &mail::notices(workspace)?))?;
    let mut goods = Vec::new();
    for subject in goods_to_name(&impact) {
        if !is_marked(workspace, &subject, &case, &all)? {
            goods.push(subject);
        }
    }
    let records = goods
        .chunks(GOODS_PER_RECORD)
        .map(|about| recalled(about, &case.details.terms));
    let mut changes = Vec::from_iter(records.map(|payload| (payload, PrivateValues::new())));
    // A closed recall opens again, because the holders of the added goods have yet to be told.
    case.details.closing = None;
    changes.push(recall_cases::change(workspace, &case.details)?);
    let mut holdings = holdings::without_serials(holdings::of_impact(workspace, impact)?);
    suspects::apply_answers(workspace, suspects::answer_id(&case), &mut holdings)?;
    Ok(RecallReview {
        id: Some(case.details.id),
        review: review_changes(workspace, changes)?,
        holdings,
    })
}

/// The lots that get a number or a supplier in these steps. Either can show that a lot holds recalled goods.
pub(super) fn identified_lots(correction: &Plan) -> BTreeSet<Subject> {
    let lots = correction.added.iter().filter_map(|step| match &step.payload {
        Payload::LotMade(made) if made.maker.is_some() => {
            SubjectType::Lot.subject(&correction.after().party(), &made.number).ok()
        }
        Payload::Published(published) if published.topic == LotNumber::TOPIC => Some(published.about.clone()),
        Payload::GoodsCorrected(corrected) if corrected.maker.is_some() => Some(corrected.about.clone()),
        _ => None,
    });
    lots.collect()
}

/// Each of these lots that is not void, with the lots that hold the same goods.
fn with_same_lots<'a>(
    workspace: &Workspace,
    lots: &'a BTreeSet<Subject>,
) -> Result<Vec<(&'a Subject, BTreeSet<Subject>)>> {
    let mut index = LotIndex::open(workspace)?;
    let mut found = Vec::new();
    for lot in lots {
        let state = workspace.pending().entry(lot)?.map(|entry| entry.state);
        if matches!(state.as_deref(), Some(State::Lot(state)) if !state.void) {
            found.push((lot, index.matches([lot])?.same));
        }
    }
    Ok(found)
}

/// Recalls a further delivery of a recalled lot in the steps that enter it, and names the lots that may be one.
pub struct LaterDeliveries;

impl ReviewHooks for LaterDeliveries {
    fn sign_warnings(&self, signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
        let mut effects = warnings::of_use(signing)?;
        effects.extend(warnings::of_suppliers(signing)?);
        Ok(effects)
    }
}

impl CorrectionHooks for LaterDeliveries {
    fn explain_correction(&self, correction: &Plan) -> Result<Vec<SigningEffect>> {
        warnings::of_arrival(correction)
    }

    fn complete_correction(&self, correction: &mut Plan) -> Result<()> {
        let lots = identified_lots(correction);
        if lots.is_empty() {
            return Ok(());
        }
        let all = recall_cases::all(correction.after())?;
        // A closed recall counts too, because its goods are still dangerous.
        let standing = Vec::from_iter(all.iter().filter(|case| case.status() != RecallStatus::Withdrawn));
        if standing.is_empty() {
            return Ok(());
        }
        let notices = mail::notices(correction.after())?;
        for (lot, same) in with_same_lots(correction.after(), &lots)? {
            for case in &standing {
                let named = page::named_goods(case, &notices);
                if same.is_disjoint(&named) || is_marked(correction.after(), lot, case, &all)? {
                    continue;
                }
                let recall = recalled(std::slice::from_ref(lot), &case.details.terms);
                correction.add(vec![(recall, PrivateValues::new())])?;
                let effect = effect_message("consequence.lot-recalled-already", [])
                    .with_value("lot", carton_number(&correction.after().pending(), lot)?)
                    .with_value("number", &case.details.number);
                correction.explain(effect);
            }
        }
        Ok(())
    }
}
