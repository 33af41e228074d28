//! Checks documents against the rules and signs them, in batches. A document is what one or more rows of a sheet
//! become, such as an order or a lot. A batch is tried as a whole, and only a refused one is taken apart to find the
//! documents at fault.

use super::Document;
use crate::files::firms::completion::{self, Completion};
use crate::files::types::{ImportReport, RowProblem};
use base::error::{ErrorCode, Result, UserError};
use base::i18n::Language;
use formats::fields::SheetKind;
use ledger::Subject;
use std::collections::{BTreeMap, BTreeSet};
use systems::Payload;
use trade::consumers;
use workspace::hooks;
use workspace::open_ledger::Workspace;
use workspace::records::compose::PrivateValues;
use workspace::records::details::Change;
use workspace::records::submit::sign_all;
use workspace::signing::plan::Plan;
use workspace::signing::review::sign_changes;
use workspace::signing::sign::{compose_all, find_problems};
use workspace::signing::types::SignResult;
use workspace::signing::{guards, late_entry};

/// Rows that are checked or signed at once, unless one document has more.
const BATCH_ROWS: usize = 100;

/// Splits documents into batches that are signed together. A packing list is signed alone, since it takes its goods
/// from the stock that the previous list has left. So is a document with an answer about stock counts.
pub(in crate::files) fn batches(sheet: SheetKind, documents: &[Document]) -> impl Iterator<Item = &[Document]> {
    let longest = documents.iter().map(|document| document.rows.len()).max().unwrap_or(1);
    let size = match sheet {
        SheetKind::Packing => 1,
        _ => (BATCH_ROWS / longest.max(1)).max(1),
    };
    let chunks = documents.chunks(size);
    chunks.flat_map(|chunk| chunk.chunk_by(|one, next| one.in_count.is_none() && next.in_count.is_none()))
}

/// Moves the documents that the rules refuse to the report.
pub(in crate::files) fn keep_valid(
    workspace: &Workspace,
    sheet: SheetKind,
    mut documents: Vec<Document>,
    language: Language,
    report: &mut ImportReport,
) -> Result<Vec<Document>> {
    let mut refused = BTreeSet::new();
    for batch in batches(sheet, &documents) {
        if batch.len() > 1 && first_problem(workspace, batch)?.is_none() {
            continue;
        }
        for document in batch {
            if let Some(problem) = first_problem(workspace, std::slice::from_ref(document))? {
                report.refused.extend(document.refusal(&problem, language));
                refused.insert(document.rows.first().copied());
            }
        }
    }
    documents.retain(|document| !refused.contains(&document.rows.first().copied()));
    Ok(documents)
}

/// The records of these documents. Each is preceded by the records that create or complete its partner, shop and
/// products, once for the whole batch.
pub(in crate::files) fn changes_of(workspace: &Workspace, documents: &[Document]) -> Result<Vec<Change>> {
    let mut changes = Vec::new();
    let mut partners = BTreeSet::new();
    let mut products = BTreeSet::new();
    let mut stated = BTreeMap::<_, Vec<&Completion>>::new();
    for completion in documents.iter().filter_map(|document| document.completion.as_ref()) {
        stated.entry(&completion.partner).or_default().push(completion);
    }
    for document in documents {
        if let Some(new) = &document.partner
            && partners.insert(&new.subject)
            && workspace.pending().entry(&new.subject)?.is_none()
        {
            let record = completion::completed(&new.record, &stated.remove(&new.subject).unwrap_or_default());
            changes.push((Payload::PartnerNamed(record), PrivateValues::new()));
        }
        if let Some(shop) = &document.shop
            && partners.insert(&shop.partner)
            && consumers::shop(workspace, &shop.partner)?.is_none()
        {
            changes.extend(shop.creation.iter().cloned());
        }
        for (product, defined) in &document.products {
            if products.insert(product) && workspace.pending().entry(product)?.is_none() {
                changes.push((Payload::ProductDefined(defined.clone()), PrivateValues::new()));
            }
        }
        if let Some(Completion { partner, .. }) = &document.completion
            && let Some(all) = stated.remove(partner)
        {
            let amendment = completion::amendment(workspace, partner, &all)?;
            changes.extend(amendment.map(|payload| (payload, PrivateValues::new())));
        }
        if let Some(build) = &document.build {
            changes.extend(build(workspace)?);
        }
    }
    Ok(changes)
}

/// The user's answer whether later stock counts included the goods of a batch. A document with such an answer is a
/// batch of its own, so the first speaks for all.
fn in_count(batch: &[Document]) -> Option<bool> {
    batch.first()?.in_count
}

/// Why the rules or a guard would refuse these documents, found by a trial signing that submits nothing.
pub(in crate::files) fn first_problem(workspace: &Workspace, documents: &[Document]) -> Result<Option<UserError>> {
    let identity = workspace.identity();
    let sign = || {
        if let Some(answer) = in_count(documents) {
            return late_entry::answering(workspace, Some(answer), |workspace| {
                let changes = changes_of(workspace, documents)?;
                let mut steps = Plan::new(workspace);
                steps.add(changes)?;
                // Each step is checked as it is added.
                let (records, salted) = steps.into_records()?;
                guards::require(workspace, &records, &salted)?;
                Ok(Vec::new())
            });
        }
        let (payloads, private): (Vec<_>, Vec<_>) = changes_of(workspace, documents)?.into_iter().unzip();
        for payload in &payloads {
            hooks::check_before_review(workspace, payload)?;
        }
        let (drafts, salted) = compose_all(workspace, &identity, &payloads, &private)?;
        let records = sign_all(workspace, &identity, &drafts)?;
        guards::require(workspace, &records, &salted)?;
        Ok(records)
    };
    match sign() {
        Ok(records) => Ok(find_problems(workspace, &records)?.into_iter().next()),
        // A missing key, a full disk or a damaged sanctions list is an error of the import, not of its rows.
        Err(error) if error.is_storage_failure() || error.code == ErrorCode::SanctionsDamaged => Err(error),
        Err(error) if error.code == ErrorCode::Locked || error.code == ErrorCode::NoKey => Err(error),
        Err(error) => Ok(Some(error)),
    }
}

/// Signs a batch. If the rules refuse it, its documents are signed one by one; returns the errors of the refused ones.
pub(in crate::files) fn sign(
    workspace: &Workspace,
    batch: &[Document],
    language: Language,
    on_signed: &dyn Fn(SignResult) -> Result<()>,
) -> Result<Vec<RowProblem>> {
    let sign = |documents: &[Document]| {
        let sign = |workspace: &Workspace| sign_changes(workspace, changes_of(workspace, documents)?);
        match in_count(documents) {
            None => sign(workspace),
            answer => late_entry::answering(workspace, answer, sign),
        }
    };
    match sign(batch) {
        Ok(signed) => {
            on_signed(signed)?;
            return sign_follow_ups(workspace, batch).map(|()| Vec::new());
        }
        Err(error) if error.is_storage_failure() => return Err(error),
        Err(_) => {}
    }
    let mut refused = Vec::new();
    for document in batch {
        let alone = std::slice::from_ref(document);
        match first_problem(workspace, alone)? {
            Some(problem) => refused.extend(document.refusal(&problem, language)),
            None => {
                on_signed(sign(alone)?)?;
                sign_follow_ups(workspace, alone)?;
            }
        }
    }
    Ok(refused)
}

/// Signs what has to wait for the documents' own records: records that refer to them by id, and the cancelling or
/// changing of consumers' orders to match their sales.
fn sign_follow_ups(workspace: &Workspace, signed: &[Document]) -> Result<()> {
    let mut changes = Vec::new();
    for build in signed.iter().filter_map(|document| document.follow_up.as_ref()) {
        changes.extend(build(workspace)?);
    }
    if !changes.is_empty() {
        sign_changes(workspace, changes)?;
    }
    let orders: Vec<Subject> = signed
        .iter()
        .filter_map(|document| document.order_to_match_sale.clone())
        .collect();
    consumers::align(workspace, &orders)
}
