//! What corrections and erasures mean for issued documents.
//!
//! An issued document may have been sent, so it is never voided. A correction of the data behind it only makes it
//! outdated or cancelled, and the review says so. Erasing a partner erases the personal data in stored documents.

use super::{documents_of, store};
use crate::billing::query::invoices_of_shipment;
use crate::papers::build::Builder;
use crate::shipments::orders_of;
use crate::wording::in_each_language;
use base::convert::in_language;
use base::error::{ErrorCode, Result};
use ledger::{Hash, Subject};
use std::collections::BTreeSet;
use systems::shared::goods::LocalText;
use systems::{HasSubjectType, Payload, SubjectType};
use workspace::hooks::effects::{effect_message, load_order};
use workspace::hooks::traits::{CorrectionHooks, StorageHooks};
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::records::subjects::topic;
use workspace::signing::plan::{Plan, Step};
use workspace::signing::types::SigningEffect;

pub struct IssuedPapers;

impl CorrectionHooks for IssuedPapers {
    fn before_void(&self, _correction: &mut Plan, original: &Step) -> Result<()> {
        if store::paper_of(&original.record).is_some() {
            return Err(ErrorCode::PaperIssued.into());
        }
        Ok(())
    }

    /// Names the issued documents that the correction cancels or outdates.
    fn explain_correction(&self, correction: &Plan) -> Result<Vec<SigningEffect>> {
        let subjects = affected_subjects(correction)?;
        let mut changed = stale_documents(correction.after(), &subjects)?;
        if !changed.is_empty() {
            // What was stale in the same way before is not this correction's doing.
            let before = stale_documents(correction.before(), &subjects)?;
            changed.retain(|stale| !before.contains(stale));
        }
        let (cancelled, outdated): (Vec<_>, Vec<_>) = changed.iter().partition(|stale| stale.differences.is_none());
        let mut effects = Vec::new();
        for (code, documents) in [
            ("consequence.papers-cancelled", cancelled),
            ("consequence.papers-outdated", outdated),
        ] {
            if !documents.is_empty() {
                let titles = |language| {
                    Vec::from_iter(documents.iter().map(|stale| in_language(&stale.title, language))).join("; ")
                };
                effects.push(effect_message(code, [("papers", in_each_language(titles))]));
            }
        }
        Ok(effects)
    }
}

impl StorageHooks for IssuedPapers {
    fn personal_namespaces(&self) -> Vec<&'static str> {
        vec![store::NAMESPACE]
    }

    fn personal_fields(&self, workspace: &Workspace, partner: &Subject) -> Result<Vec<(Hash, &'static str)>> {
        store::fields_naming(workspace, partner)
    }
}

/// The shipments whose packing names a lot.
pub fn shipments_of_lot(pending: &PendingView<'_>, lot: &Subject) -> Result<BTreeSet<Subject>> {
    let history = pending.history(lot)?;
    let records = history.iter().map(|decoded| &decoded.stored.record);
    let named = records.flat_map(|record| record.subjects().iter().chain(record.reads()));
    Ok(named
        .filter(|subject| subject.is_a(SubjectType::Shipment))
        .cloned()
        .collect())
}

/// The orders, invoices and shipments that a correction touches, and the other invoices and shipments of these orders.
pub fn affected_subjects(correction: &Plan) -> Result<BTreeSet<Subject>> {
    let mut subjects = BTreeSet::new();
    let workspace = correction.after();
    for step in &correction.added {
        // Documents print a lot's origin, so correcting that touches every shipment of the lot.
        if let Payload::GoodsCorrected(body) = &step.payload
            && body.origin.is_some()
        {
            for shipment in shipments_of_lot(&workspace.pending(), &body.about)? {
                subjects.extend(orders_of(workspace, &shipment)?.into_iter().chain([shipment]));
            }
        }
        subjects.extend(step.record.subjects().iter().cloned().chain([topic(&step.record)?]));
    }
    subjects.retain(|subject| {
        matches!(
            subject.subject_type(),
            SubjectType::Order | SubjectType::Invoice | SubjectType::Shipment
        )
    });
    for order in subjects
        .clone()
        .iter()
        .filter(|subject| subject.is_a(SubjectType::Order))
    {
        let Some(order) = load_order(workspace, order)? else {
            continue;
        };
        let shipments = order.shipments.iter().map(|shipment| &shipment.subject);
        let invoices = order.invoices.iter().map(|invoice| &invoice.subject);
        subjects.extend(shipments.chain(invoices).cloned());
    }
    // An invoice prints the cartons and weights of its shipments.
    let pending = workspace.pending();
    for subject in subjects.clone() {
        if subject.is_a(SubjectType::Shipment) && pending.state(&subject)?.is_some() {
            subjects.extend(invoices_of_shipment(workspace, &subject)?);
        }
    }
    Ok(subjects)
}

/// A document that is outdated or, without differences, cancelled.
#[derive(PartialEq, Eq)]
struct Stale {
    title: LocalText,
    differences: Option<LocalText>,
}

fn stale_documents(workspace: &Workspace, subjects: &BTreeSet<Subject>) -> Result<Vec<Stale>> {
    let builder = Builder::new(workspace);
    let mut found = Vec::new();
    for subject in subjects {
        for document in documents_of(&builder, subject)? {
            let title = document.title();
            let differences = document.differences(&builder)?;
            if differences.is_some() || document.is_cancelled() {
                found.push(Stale { title, differences });
            }
        }
    }
    Ok(found)
}
