//! Reads the concerns that do not depend on where goods go: recalls, failed inspections, counterfeits and expiry.
//!
//! Goods whose records we may not read are judged by their *disclosure*: the facts that validators attest of them.

use super::findings::{Findings, concern};
use super::recalls::{Origins, status_of};
use super::revision;
use super::scope::current_state;
use super::types::Concern;
use super::types::ConcernKind::{self, Counterfeit, Expiry, FailedInspection, MaterialRecall, Recall};
use crate::badges::recorded::is_same_test;
use crate::supply_chain::expiry;
use crate::{history, serials};
use base::error::Result;
use base::sort::IndirectSort;
use chrono::NaiveDate;
use ledger::{Party, Subject, Time};
use systems::parties::records::Role;
use systems::projection::AttestedInspection;
use systems::shared::corrections::Corrections;
use systems::shared::goods::{LocalText, Outcome};
use systems::{HasSubjectType, KindId, Payload, State, SubjectType};
use workspace::query::pending::PendingView;

/// Serial numbers that a counterfeit warning names; the lot's page has all.
const MAX_NAMED_SERIALS: usize = 5;

/// What is recorded of one product, lot or item.
pub(super) struct GoodsFacts {
    pub(super) findings: Findings,
    pub(super) origins: Origins,
    /// The lot of an item, or else the product.
    pub(super) parent: Option<Subject>,
    /// Counts the records that can change the concerns of our lot; see `revision::of`.
    pub(super) revision: Option<usize>,
    expires: Option<NaiveDate>,
}

struct Inspection {
    author: Option<Party>,
    at: Time,
    outcome: Outcome,
    standard: Option<String>,
    note: Option<String>,
}

impl Inspection {
    /// A firm's result replaces its own earlier result, unless the two name different standards.
    fn replaces(&self, earlier: &Self) -> bool {
        self.author == earlier.author && is_same_test(self.standard.as_deref(), earlier.standard.as_deref())
    }
}

impl GoodsFacts {
    pub(super) fn read(pending: &PendingView<'_>, goods: &Subject) -> Result<Self> {
        // The revision is read first, so that the facts are at least as new as it.
        let revision = revision::of(pending, goods)?;
        // Materials, serial numbers and expiry dates belong to lots, so they do not apply to a product.
        let kinds: &[ConcernKind] = if goods.is_a(SubjectType::Product) {
            &[Recall, FailedInspection]
        } else {
            &[Recall, MaterialRecall, Counterfeit, FailedInspection, Expiry]
        };
        let mut findings = Findings::default();
        findings.checked.extend(kinds);
        let origins = Origins::check(pending, goods, &mut findings)?;
        let mut parent = None;
        let mut inspections = Vec::new();
        let mut is_current = false;
        if let Some(disclosure) = pending.workspace.node.disclosed_goods(goods)? {
            if let Some(facts) = disclosure.facts {
                is_current = disclosure.current;
                // A disclosure lists the newest first.
                inspections.extend(facts.inspections.iter().rev().map(attested_inspection));
                parent = parent_among(goods, facts.lot.into_iter().chain(facts.product).collect());
            }
        } else if let Some(state) = current_state(pending, goods)? {
            is_current = true;
            // The history is read only if the state counts a failure.
            if status_of(&state).is_some_and(|status| status.inspections.failed > 0) {
                inspections = recorded_inspections(pending, goods)?;
            }
            parent = parent_among(goods, state.links());
        }
        // A missing or stale copy rules nothing out, though what it shows is still reported.
        if !is_current {
            findings.unknown.extend(kinds);
        }
        check_inspections(pending, goods, inspections, &mut findings)?;
        if goods.is_a(SubjectType::Lot) {
            check_serials(pending, goods, &mut findings)?;
        }
        let expires = expiry::of(pending, goods)?;
        findings.last_days.extend(expires);
        Ok(Self {
            findings,
            origins,
            parent,
            revision,
            expires,
        })
    }

    /// Reports goods whose last good day is before `day`, on which they are needed.
    pub(super) fn check_expiry(
        &self,
        pending: &PendingView<'_>,
        goods: &Subject,
        day: NaiveDate,
        findings: &mut Findings,
    ) -> Result<()> {
        if let Some(last_day) = self.expires
            && last_day < day
            && !findings.has(Expiry, goods)
        {
            findings.add(Concern {
                since: Some(last_day.to_string()),
                ..concern(pending, Expiry, goods, None)?
            });
        }
        Ok(())
    }
}

fn parent_among(goods: &Subject, links: Vec<Subject>) -> Option<Subject> {
    let first = |subject_type: SubjectType| links.iter().find(|link| link.is_a(subject_type)).cloned();
    match goods.subject_type() {
        SubjectType::Item => first(SubjectType::Lot).or_else(|| first(SubjectType::Product)),
        SubjectType::Lot => first(SubjectType::Product),
        _ => None,
    }
}

fn attested_inspection(inspection: &AttestedInspection) -> Inspection {
    Inspection {
        author: inspection.author,
        at: inspection.at.time,
        outcome: inspection.outcome,
        standard: inspection.certificate.as_ref().map(|cited| cited.standard.clone()),
        note: None,
    }
}

/// The inspections of goods after voids and corrections, in the order in which they were entered.
fn recorded_inspections(pending: &PendingView<'_>, goods: &Subject) -> Result<Vec<Inspection>> {
    let records = history::standing(pending, goods, &[KindId::GoodsCorrected, KindId::Inspected])?;
    let corrections = Corrections::among(records.iter().map(|decoded| &decoded.payload));
    let mut inspections = Vec::new();
    for decoded in &records {
        let record = &decoded.stored.record;
        if let Some(Payload::Inspected(body)) = corrections.apply(&record.id(), &decoded.payload).as_deref()
            && body.about == *goods
        {
            inspections.push(Inspection {
                author: Some(*record.party()),
                at: body.at.time,
                outcome: body.outcome,
                standard: body.certificate.as_ref().map(|cited| cited.standard.clone()),
                note: body.note.clone(),
            });
        }
    }
    Ok(inspections)
}

/// Each firm's latest result for a standard counts, so that a seller cannot overrule a laboratory.
fn check_inspections(
    pending: &PendingView<'_>,
    goods: &Subject,
    mut inspections: Vec<Inspection>,
    findings: &mut Findings,
) -> Result<()> {
    inspections.order_by_key(|inspection| inspection.at);
    let mut latest: Vec<Inspection> = Vec::new();
    for inspection in inspections {
        latest.retain(|earlier| !inspection.replaces(earlier));
        latest.push(inspection);
    }
    for failed in latest.iter().filter(|one| one.outcome == Outcome::Failed) {
        if is_by_outsider(pending, goods, failed)? {
            continue;
        }
        let note = failed.note.as_deref().map(LocalText::in_all_languages);
        findings.add(Concern {
            what: note.unwrap_or_default(),
            since: Some(failed.at.to_string()),
            ..concern(pending, FailedInspection, goods, failed.author)?
        });
    }
    Ok(())
}

/// Whether a product was inspected by a firm that is not its owner, us, an inspector or an authority. Such a result is
/// ignored: any member can inspect a listed product, and a competitor's word must not warn all its buyers.
fn is_by_outsider(pending: &PendingView<'_>, goods: &Subject, inspection: &Inspection) -> Result<bool> {
    let Some(author) = inspection.author else {
        return Ok(false);
    };
    if !goods.is_a(SubjectType::Product) || goods.owner() == Some(author) || author == pending.workspace.party() {
        return Ok(false);
    }
    let inspects = |role: &Role| matches!(role, Role::Inspector | Role::Authority);
    let state = pending.state(&Subject::party(&author))?;
    Ok(matches!(state.as_deref(), Some(State::Party(firm)) if !firm.roles.iter().any(inspects)))
}

/// Reports the serial numbers that the lot's owner has published as copied or as never made.
fn check_serials(pending: &PendingView<'_>, lot: &Subject, findings: &mut Findings) -> Result<()> {
    let warnings = serials::warnings::read(pending.workspace, lot)?;
    let mut numbers: Vec<&str> = warnings
        .copied
        .union(&warnings.never_made)
        .map(String::as_str)
        .collect();
    if numbers.is_empty() {
        return Ok(());
    }
    if numbers.len() > MAX_NAMED_SERIALS {
        numbers.truncate(MAX_NAMED_SERIALS);
        numbers.push("…");
    }
    findings.add(Concern {
        what: LocalText::in_all_languages(&numbers.join(", ")),
        ..concern(pending, Counterfeit, lot, lot.owner())?
    });
    Ok(())
}
