//! Stops new business with a firm that resembles an entry of a sanctions list, and warns of such a firm in a review.
//!
//! Such a resemblance is a hit, and is open until a user clears it as false. A correction, and an amendment that
//! follows a journey, are stopped only by the firms that they add.

use super::concerned::{add_concerned, is_report, known_on_same_journey};
use super::named_firms::NamedFirms;
use super::query::{BatchScreener, screen_firms};
use super::types::SanctionsHit;
use base::error::{Result, UserError};
use ledger::{Record, Subject};
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::void::voided_by;
use systems::{KindId, Payload};
use workspace::hooks::effects::effect_message;
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::records::subjects::main_subject;
use workspace::roles::duties::Duty;
use workspace::signing::guards::{GuardedRecords, Refusal};
use workspace::signing::plan::Step;
use workspace::signing::sanctions;
use workspace::signing::types::SigningEffect;

/// Tells without decoding a record whether it can be one that is screened.
fn may_be_screened(record: &Record) -> bool {
    let kind = record.kind().as_str();
    if kind.contains(".annotated.") {
        let mut fields = record.commits().iter();
        return fields.any(|field| Duty::of_field(&field.name) == Some(Duty::Money));
    }
    !kind.starts_with("supply-chain.") && !kind.starts_with("parties.")
}

/// The positions of the records to screen, and a screener that knows the partners which are named with them. None if
/// there is no such record or no list.
fn prepare<'a>(guarded: &GuardedRecords<'a>) -> Result<Option<(Vec<usize>, BatchScreener<'a>)>> {
    let positions = 0..guarded.records.len();
    let positions = Vec::from_iter(positions.filter(|at| may_be_screened(&guarded.records[*at])));
    if positions.is_empty() {
        return Ok(None);
    }
    let Some(mut screener) = BatchScreener::new(guarded.workspace)? else {
        return Ok(None);
    };
    for at in guarded.of_kinds(&[KindId::PartnerNamed, KindId::PartnerAmended]) {
        let (payload, _) = guarded.change(at)?;
        if let Some(partner) = payload.partner() {
            screener.name_partner(main_subject(&guarded.records[at])?, &partner.profile.name);
        }
    }
    Ok(Some((positions, screener)))
}

/// The firms of the records that are voided, by the kind of the record.
fn voided_firms(pending: &PendingView<'_>, records: &[Record]) -> Result<BTreeMap<&'static str, NamedFirms>> {
    let mut by_kind = BTreeMap::new();
    for id in records.iter().filter_map(voided_by) {
        // A plan may take back one of its own steps, which is not stored.
        if pending.workspace.node.known_record(&id)?.is_some() {
            let original = Step::read(pending.workspace, &id)?;
            let firms = by_kind.entry(original.payload.kind_text()).or_default();
            add_concerned(firms, pending, &original.payload, Some(&original.private))?;
        }
    }
    Ok(by_kind)
}

/// A refusal for each open hit of each record that decides on business.
pub(crate) fn refusals(guarded: &GuardedRecords<'_>) -> Result<Vec<Refusal>> {
    let Some((positions, mut screener)) = prepare(guarded)? else {
        return Ok(Vec::new());
    };
    let pending = guarded.workspace.pending();
    let voided = voided_firms(&pending, guarded.records)?;
    let mut refusals = Vec::new();
    for at in positions {
        let (payload, private) = guarded.change(at)?;
        if is_report(&pending, &payload, &private)? {
            continue;
        }
        let mut firms = NamedFirms::default();
        add_concerned(&mut firms, &pending, &payload, Some(&private))?;
        if let Some(corrected) = voided.get(payload.kind_text()) {
            firms.remove(corrected);
        }
        if let Payload::ShipmentAmended(amendment) = &payload {
            let shipment = main_subject(&guarded.records[at])?;
            firms.remove(&known_on_same_journey(&pending, &shipment, &amendment.details)?);
        }
        let warnings = warn_once_for_each_name(screener.open_hits(&firms)?);
        if !warnings.is_empty() && !guarded.is_late_packing(&payload)? {
            refusals.extend(warnings.iter().map(|warning| (at, sanctions::refusal(warning))));
        }
    }
    Ok(refusals)
}

/// A warning for each name with an open hit, also in the records that it does not stop.
pub fn warnings(guarded: &GuardedRecords<'_>) -> Result<Vec<SigningEffect>> {
    let Some((positions, mut screener)) = prepare(guarded)? else {
        return Ok(Vec::new());
    };
    let pending = guarded.workspace.pending();
    let mut hits = Vec::new();
    for at in positions {
        let (payload, private) = guarded.change(at)?;
        let mut firms = NamedFirms::default();
        add_concerned(&mut firms, &pending, &payload, Some(&private))?;
        hits.extend(screener.open_hits(&firms)?);
    }
    Ok(warn_once_for_each_name(hits))
}

/// Why new business with one firm would be stopped, for work that has no records yet.
pub fn refusal_of(workspace: &Workspace, firm: &Subject) -> Result<Option<UserError>> {
    let screening = screen_firms(workspace, |firms, pending| firms.add(pending, firm))?;
    let warnings = warn_once_for_each_name(screening.open_hits());
    Ok(warnings.first().map(sanctions::refusal))
}

/// The hits of one name come with the closest first, which stands for all.
fn warn_once_for_each_name(mut hits: Vec<SanctionsHit>) -> Vec<SigningEffect> {
    let warning = |hit: SanctionsHit| {
        effect_message(sanctions::HIT, [])
            .with_value("screened", hit.name)
            .with_value("listed", hit.listed)
            .with_value("list", hit.list)
    };
    let mut seen = BTreeSet::new();
    hits.retain(|hit| seen.insert(hit.name.clone()));
    hits.into_iter().map(warning).collect()
}
