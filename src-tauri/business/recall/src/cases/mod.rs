//! Starts a recall, passes on a supplier's, notes its progress and ends it (protocol section 36). A recall consists of
//! public `recalled` records about our own goods, and a sealed *case* with its scope (the goods to start from), its
//! terms (what holders are told) and its progress. Its *impact* is all that the scope reaches: the faulty lots (tier
//! 0), the lots made from them, and their holders. A lot is `whole` unless only single items of it are affected.

mod balance_table;
pub mod blocked;
pub mod buyer_recalls;
pub mod by_file;
pub mod calls;
mod customers;
pub mod erasure;
pub mod extension;
pub mod file_answers;
pub mod files;
mod holdings;
mod late_holders;
pub mod mail;
mod met;
pub mod page;
mod render;
pub mod responsible_buyers;
pub mod suspects;
mod templates;
pub mod types;
pub mod untraced;
mod warnings;
pub mod wording;

use crate::impact::types::RecallImpact;
use crate::impact::{impact, impact_to_sign};
use base::error::{ErrorCode, Result};
use goods::supply_chain::recalls::blocking::CarriesRecalled;
use goods::supply_chain::recalls::recall_cases::{self, Case, CaseDetails, ProgressDetails};
use goods::supply_chain::recalls::recall_types::{
    RecallClosing, RecallProgress, RecallScope, RecallStatus, RecallTerms,
};
use ledger::{Hash, Subject};
use std::collections::{BTreeMap, BTreeSet};
use systems::supply_chain::records::{RecallEnded, Recalled};
use systems::{HasSubjectType, Payload, RuleSet, State, SubjectType};
use types::RecallReview;
use workspace::open_ledger::Workspace;
use workspace::records::compose::PrivateValues;
use workspace::records::details::{self, Change, Declaration};
use workspace::signing::review::{review_changes, sign_changes};
use workspace::signing::types::{Review, SignResult};

/// The types of sealed details that are declared here.
pub const DETAILS: &[Declaration] = &[
    Declaration::of::<blocked::Released>(),
    Declaration::of::<buyer_recalls::Declined>(),
    Declaration::of::<buyer_recalls::Report>(),
    Declaration::of::<responsible_buyers::Followed>(),
    Declaration::of::<suspects::Exclusion>(),
];

/// Goods in one record.
const GOODS_PER_RECORD: usize = 32;
/// Goods that one recall names; their subjects must fit into its sealed details.
const MAX_GOODS: usize = 8_000;
/// Code points of the contact, and of a remark.
const MAX_CONTACT_CHARS: usize = 300;
const MAX_NOTE_CHARS: usize = 1_000;

/// A text on one line, as signed values need it.
fn one_line(text: &str, field: &str, most: usize) -> Result<String> {
    let line = text.split_whitespace().collect::<Vec<_>>().join(" ");
    let length = line.chars().count();
    if length > most {
        return Err(ErrorCode::RecallTextLong
            .at(field)
            .with("value", length)
            .with("most", most));
    }
    match ledger::canonical::to_bytes(&line) {
        Ok(_) => Ok(line),
        Err(error) => Err(ErrorCode::BadText.at(field).with("what", error)),
    }
}

/// The goods that the records name. Buyers read the reason only in a recall of their own lot, so the lots that
/// would merely inherit it are named too, unless they are used up.
fn goods_to_name(impact: &RecallImpact) -> Vec<Subject> {
    let mut named: BTreeSet<&Subject> = impact.about.iter().collect();
    for lot in impact.lots.iter().filter(|lot| lot.own && lot.whole) {
        let is_product_named = lot
            .goods
            .product
            .as_ref()
            .is_some_and(|product| named.contains(product));
        if lot.used != lot.quantity && !is_product_named {
            named.extend(&lot.goods.lot);
        }
    }
    named.into_iter().cloned().collect()
}

/// Replaces a scope's conditions by the lots that meet them at present, so that later lots of the same supplier or site
/// are not recalled.
fn fixed_scope(scope: &RecallScope, impact: &RecallImpact) -> RecallScope {
    let has_conditions = scope.supplier.is_some() || scope.site.is_some() || scope.from.is_some() || scope.to.is_some();
    if !has_conditions {
        // Every delivery is named, so that none leaves the recall by getting another number.
        let mut fixed = scope.clone();
        let mut named: BTreeSet<&str> = scope.subjects.iter().map(String::as_str).collect();
        for lot in impact.lots.iter().filter(|lot| lot.tier == 0 && lot.whole) {
            let product = lot.goods.product.as_ref();
            let is_product_named = product.is_some_and(|product| named.contains(product.as_str()));
            if let Some(subject) = &lot.goods.lot
                && !is_product_named
                && named.insert(subject.as_str())
            {
                fixed.subjects.push(subject.to_string());
            }
        }
        if fixed != *scope {
            fixed.subjects.sort();
        }
        return fixed;
    }
    let lots = impact.lots.iter().filter(|lot| lot.tier == 0 && lot.whole);
    let mut subjects: Vec<String> = lots.flat_map(|lot| &lot.goods.lot).map(Subject::to_string).collect();
    let count = subjects.len();
    subjects.extend(
        scope
            .subjects
            .iter()
            .filter(|subject| subject.is_a(SubjectType::Item))
            .cloned(),
    );
    // The conditions still choose among single items.
    let conditions = (subjects.len() > count).then(|| scope.clone());
    RecallScope {
        subjects,
        ..conditions.unwrap_or_default()
    }
}

/// Refuses a second recall of the same goods on the same terms, which would notify every customer again.
fn refuse_repeat(workspace: &Workspace, scope: &RecallScope, terms: &RecallTerms) -> Result<()> {
    let is_same = |case: &Case| {
        let known = &case.details;
        case.status() == RecallStatus::Open && known.scope == *scope && known.terms == *terms
    };
    match recall_cases::all(workspace)?.into_iter().find(is_same) {
        Some(case) => Err(ErrorCode::RecallRepeated.with("value", case.details.number)),
        None => Ok(()),
    }
}

fn refuse_too_many(count: usize) -> Result<()> {
    if count > MAX_GOODS {
        return Err(ErrorCode::RecallTooMany.with("value", count).with("most", MAX_GOODS));
    }
    Ok(())
}

fn recalled(about: &[Subject], terms: &RecallTerms) -> Payload {
    Payload::Recalled(Recalled {
        about: about.to_vec(),
        hazard: terms.hazard,
        reason: terms.reason.clone(),
        instruction: terms.instruction.clone(),
        remedies: (!terms.remedies.is_empty()).then(|| terms.remedies.clone()),
        contact: (!terms.contact.is_empty()).then(|| terms.contact.clone()),
    })
}

/// Prepares a recall of the goods of a scope. With `notice`, it acknowledges a supplier's notice and passes it on.
pub(crate) fn review(
    workspace: &Workspace,
    scope: &RecallScope,
    terms: &RecallTerms,
    notice: Option<&str>,
) -> Result<RecallReview> {
    let impact = if let Some(id) = notice {
        if let Some(case) = recall_cases::find(workspace, id)? {
            return Err(ErrorCode::RecallPassedOn.with("value", case.details.number));
        }
        let known = mail::notices(workspace)?.into_iter().find(|known| known.id == id);
        let known = known.ok_or_else(|| ErrorCode::RecallUnknown.at("notice").with("value", id))?;
        page::impact_with_notice(workspace, scope, Some(&known), || impact_to_sign(workspace, scope))?
    } else {
        impact_to_sign(workspace, scope)?
    };
    let goods = goods_to_name(&impact);
    let scope = fixed_scope(scope, &impact);
    // If the trace has gaps, a notice can be acknowledged although none of its goods were found.
    let is_doubtful = notice.is_some() && !impact.gaps.is_empty();
    if impact.lots.is_empty() && goods.is_empty() && !is_doubtful {
        return Err(ErrorCode::RecallNothing.at("subjects"));
    }
    refuse_too_many(goods.len().max(scope.subjects.len()))?;
    let mut terms = RecallTerms {
        contact: one_line(&terms.contact, "contact", MAX_CONTACT_CHARS)?,
        remedies: Vec::from_iter(terms.remedies.iter().copied().collect::<BTreeSet<_>>()),
        ..terms.clone()
    };
    let suppliers = buyer_recalls::suppliers_of(workspace, &impact, notice)?;
    let mut holdings = holdings::without_serials(holdings::of_impact(workspace, impact)?);
    match notice {
        Some(id) => {
            suspects::apply_answers(workspace, id, &mut holdings)?;
            by_file::hide_supplier(workspace, id, &holdings, &mut terms)?;
        }
        None => refuse_repeat(workspace, &scope, &terms)?,
    }
    // Rule set 1 has no remedies, no contact and no sealed details in which to store a case.
    let has_case = workspace.node.rule_status().current > RuleSet::One;
    if !has_case {
        terms.remedies.clear();
        terms.contact.clear();
    }
    // A dealer may sign no `recalled` record, so the texts are checked on a record about a made-up lot.
    let us = workspace.party();
    let example = SubjectType::Lot
        .subject(&us, "1")
        .map_err(|error| ErrorCode::ProgramFault.with("what", error))?;
    recalled(&[example], &terms).access_set(&us)?;
    let records = goods.chunks(GOODS_PER_RECORD).map(|about| recalled(about, &terms));
    let mut changes: Vec<Change> = records.map(|payload| (payload, PrivateValues::new())).collect();
    if !has_case {
        return Ok(RecallReview {
            id: None,
            review: review_changes(workspace, changes)?,
            holdings,
        });
    }
    let details = CaseDetails {
        id: hex::encode(node::random::<16>()?),
        number: recall_cases::next_number(workspace)?,
        scope,
        terms,
        customers: customers::ids(&holdings),
        notice: notice.map(str::to_owned),
        closing: None,
        deliveries: Vec::new(),
        suppliers,
    };
    changes.push(recall_cases::change(workspace, &details)?);
    Ok(RecallReview {
        id: Some(details.id),
        review: review_changes(workspace, changes)?,
        holdings,
    })
}

/// Replaces what we have entered about a holder, which may be our own firm.
pub(crate) fn save_progress(
    workspace: &Workspace,
    id: &str,
    holder: &str,
    progress: &RecallProgress,
) -> Result<SignResult> {
    let case = recall_cases::require(workspace, id)?;
    let holdings = page::read(workspace, id)?.holdings;
    let known = holdings
        .addressees()
        .chain([&holdings.own])
        .find(|known| known.id == holder);
    let known = known.ok_or_else(|| ErrorCode::RecallHolder.at("holder").with("value", holder))?;
    // No more can be recovered from a holder than it may have got.
    for (at, (product, quantity)) in progress.recovered.iter().enumerate() {
        let mut amounts = known.amounts.iter();
        let amount =
            amounts.find(|amount| amount.product.as_str() == product.as_str() && amount.affected.unit == quantity.unit);
        let most = amount.and_then(|amount| holdings::most(amount).millionths());
        if quantity.millionths().is_none_or(|entered| Some(entered) > most) {
            let most = amount.map_or_else(|| "0".to_owned(), |amount| holdings::most(amount).to_string());
            let most = most.split(' ').next().unwrap_or_default();
            return Err(ErrorCode::RecallRecovered
                .at(&format!("recovered.{at}"))
                .with("most", most));
        }
    }
    let details = ProgressDetails {
        recall: case.details.id,
        holder: holder.to_owned(),
        deliveries: customers::deliveries(&holdings).get(holder).copied(),
        progress: RecallProgress {
            note: one_line(&progress.note, "note", MAX_NOTE_CHARS)?,
            ..progress.clone()
        },
    };
    let signed = sign_changes(workspace, vec![recall_cases::change(workspace, &details)?])?;
    mail::on_signed(workspace, &signed);
    Ok(signed)
}

/// The open recall records that name these goods directly, without those that the goods inherit.
fn open_recalls(workspace: &Workspace, goods: &Subject) -> Result<Vec<Hash>> {
    let state = workspace.pending().entry(goods)?.map(|entry| entry.state);
    let open = match state.as_deref() {
        Some(State::Product(state)) => state.standing.recalls.as_slice(),
        Some(State::Lot(state)) => state.standing.recalls.as_slice(),
        Some(State::Serial(state)) => state.standing.recalls.as_slice(),
        _ => &[],
    };
    Ok(open.iter().map(|recall| recall.record).collect())
}

/// The records that release the goods of a recall from it, and from no other.
fn releases(workspace: &Workspace, case: &Case, reason: &str) -> Result<Vec<Change>> {
    let all = recall_cases::all(workspace)?;
    let scope = page::read(workspace, &case.details.id)?.scope;
    let impact = page::impact_with_notice(workspace, &scope, None, || impact(workspace, &scope))?;
    let lots = impact.lots.iter().filter(|lot| lot.own).flat_map(|lot| &lot.goods.lot);
    let mut records: BTreeMap<Hash, Vec<Subject>> = BTreeMap::new();
    for goods in impact.about.iter().chain(lots).collect::<BTreeSet<_>>() {
        for record in open_recalls(workspace, goods)? {
            records.entry(record).or_default().push(goods.clone());
        }
    }
    let mut changes = Vec::new();
    for (recall, about) in records {
        if extension::belongs_to(workspace, &recall, case, &all)? {
            let reason = reason.to_owned();
            changes.push((
                Payload::RecallEnded(RecallEnded { recall, about, reason }),
                PrivateValues::new(),
            ));
        }
    }
    Ok(changes)
}

/// Prepares the closing of a recall, after which the goods stay recalled, or its withdrawal, which releases them.
pub(crate) fn review_end(workspace: &Workspace, id: &str, note: &str, withdrawn: bool) -> Result<Review> {
    let mut case = recall_cases::require(workspace, id)?;
    if case.status() == RecallStatus::Withdrawn {
        return Err(ErrorCode::RecallWithdrawn.with("value", case.details.number));
    }
    let note = one_line(note, "note", MAX_NOTE_CHARS)?;
    if note.is_empty() {
        return Err(ErrorCode::RecallNoteMissing.at("note"));
    }
    let mut changes = if withdrawn {
        releases(workspace, &case, &note)?
    } else {
        Vec::new()
    };
    let at = workspace.clock.now().to_string();
    // The customers and their deliveries are fixed with the first end, so that later entries show as late holders.
    if case.status() == RecallStatus::Open {
        let present = page::present_customers(workspace, &case, &mail::notices(workspace)?)?;
        case.details.customers = present.keys().cloned().collect();
        case.details.deliveries = present.into_values().collect();
    }
    case.details.closing = Some(RecallClosing { at, note, withdrawn });
    changes.push(recall_cases::change(workspace, &case.details)?);
    review_changes(workspace, changes)
}

/// Allows a shipment to carry recalled goods, or no longer.
pub(crate) fn allow_shipment(workspace: &Workspace, shipment: &Subject, allowed: bool) -> Result<SignResult> {
    if !matches!(
        workspace.pending().state(shipment)?.as_deref(),
        Some(State::Shipment(_))
    ) {
        return Err(ErrorCode::UnknownSubject.at("shipment").with("value", shipment));
    }
    sign_changes(
        workspace,
        vec![details::change(workspace, shipment, &CarriesRecalled(allowed))?],
    )
}
