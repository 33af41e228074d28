//! Migrates products and lots from a solo ledger to an alliance by signing them again, each record with its provenance.
//! Existing subjects are skipped, so an interrupted migration can be rerun.

pub(crate) mod calls;
mod corrections;
mod labels;
mod rewrite;
pub(crate) mod source;
mod types;

use base::convert::saturating_u32;
use base::error::{ErrorCode, Result, UserError};
use goods::passport::moved;
use ledger::{Record, Subject};
use node::{BlobStore, Outcome};
use source::{CreationRecord, SourceLedger};
use systems::shared::goods::Quantity;
use systems::shared::provenance::Provenance;
use types::{MigrationLine, MigrationPreview, MigrationRefusal, MigrationResult};
use workspace::open_ledger::Workspace;
use workspace::query::evidence;
use workspace::records::compose::{Composer, PrivateValues};
use workspace::records::{private, submit};

/// Records signed and submitted per batch.
const BATCH_SIZE: usize = 50;
/// Violations that would reject every record, so the migration aborts on the first.
const FATAL_RULES: [&str; 3] = ["alliance.not-a-member", "shared.not-registered", "shared.mandate"];

/// Only an alliance ledger can be the target.
fn require_alliance(workspace: &Workspace) -> Result<()> {
    if workspace.is_alliance() {
        Ok(())
    } else {
        Err(UserError::new(ErrorCode::NotInAnAlliance))
    }
}

/// Lists what can be migrated from the ledger in `folder`.
pub(crate) fn preview(workspace: &Workspace, folder: &str, passphrase: Option<String>) -> Result<MigrationPreview> {
    require_alliance(workspace)?;
    build_preview(workspace, &SourceLedger::open(folder, passphrase)?)
}

fn build_preview(workspace: &Workspace, source: &SourceLedger) -> Result<MigrationPreview> {
    let mut lines = Vec::with_capacity(source.rows.len());
    for row in &source.rows {
        let old = &row.subject;
        let migrated = is_migrated(workspace, source, old)?;
        let skip_reason = if migrated {
            Some("here")
        } else {
            source.skip_reason(old)
        };
        let dependencies = match skip_reason {
            None => source.records_to_migrate(std::slice::from_ref(old)),
            Some(_) => Vec::new(),
        };
        let others = dependencies
            .iter()
            .flat_map(|creation| &creation.created)
            .filter(|one| *one != old);
        let others = others.filter(|one| source.skip_reason(one).is_none() || !source.lots.contains_key(*one));
        let amount = source.lots.get(old).zip(source.amounts.get(old));
        lines.push(MigrationLine {
            row: row.clone(),
            state: skip_reason.unwrap_or("ready").to_owned(),
            labels: labels::state(workspace, source, old, skip_reason)?.map(str::to_owned),
            amount: amount.map(|(lot, amount)| Quantity::from_millionths(*amount, lot.unit)),
            along: others
                .map(|other| match source.partners.get(other) {
                    Some(partner) => partner.number.clone(),
                    None => systems::view::Row::from_subject(other).number,
                })
                .collect(),
        });
    }
    Ok(MigrationPreview {
        network: source.ledger.node.genesis().name().to_owned(),
        lines,
    })
}

/// Whether a subject of the source ledger exists here, confirmed or pending.
fn is_migrated(workspace: &Workspace, source: &SourceLedger, old: &Subject) -> Result<bool> {
    Ok(workspace
        .node
        .pending_entry(&rewrite::map_subject(workspace, source, old)?)?
        .is_some())
}

/// Migrates the chosen products and lots with their dependencies, or all eligible ones if none are chosen.
pub(crate) fn migrate(
    workspace: &Workspace,
    folder: &str,
    mut chosen: Vec<Subject>,
    passphrase: Option<String>,
) -> Result<MigrationResult> {
    require_alliance(workspace)?;
    if workspace.is_locked() {
        return Err(UserError::new(ErrorCode::Locked));
    }
    let source = SourceLedger::open(folder, passphrase)?;
    if chosen.is_empty() {
        chosen.extend(source.rows.iter().map(|row| row.subject.clone()));
    }
    // An earlier migration may have left no mark.
    mark_moved(workspace, &source, source.creations.iter())?;
    let mut done = Vec::new();
    let mut refused = Vec::new();
    for creations in source.records_to_migrate(&chosen).chunks(BATCH_SIZE) {
        let blob_store = BlobStore::in_folder(workspace.data_path());
        let records = sign_batch(workspace, &source, &blob_store, creations, &mut refused)?;
        let accepted = submit_batch(workspace, records, &mut refused);
        mark_moved(workspace, &source, creations.iter().copied())?;
        done.extend(accepted?);
    }
    let corrected = corrections::carry_over(workspace, &source, &mut refused)?;
    let for_labels = labels::carry_over(workspace, &source, &mut refused)?;
    workspace.node.wait_for_views();
    Ok(MigrationResult {
        records: saturating_u32((done.len() + corrected + for_labels) as u64),
        refused,
        page: build_preview(workspace, &source)?,
    })
}

/// Tells the source ledger which goods of these records are here.
fn mark_moved<'a>(
    workspace: &Workspace,
    source: &SourceLedger,
    creations: impl Iterator<Item = &'a CreationRecord>,
) -> Result<()> {
    let mut goods = Vec::new();
    for old in creations.flat_map(|creation| &creation.created) {
        if !source.partners.contains_key(old) && is_migrated(workspace, source, old)? {
            goods.push(old.clone());
        }
    }
    moved::mark(&source.ledger, workspace, &goods)
}

/// Signs the records that are not migrated yet, storing the evidence of each first.
fn sign_batch(
    workspace: &Workspace,
    source: &SourceLedger,
    blob_store: &BlobStore,
    creations: &[&CreationRecord],
    refused: &mut Vec<MigrationRefusal>,
) -> Result<Vec<Record>> {
    let identity = workspace.identity();
    let mut composer = Composer::new(workspace);
    let mut drafts = Vec::new();
    for creation in creations {
        let migrating = creation
            .created
            .iter()
            .filter(|one| source.amounts.get(*one) != Some(&0));
        let migrating: Vec<&Subject> = migrating.collect();
        let Some(about) = migrating.first() else { continue };
        let mut missing = false;
        for old in &migrating {
            missing |= !is_migrated(workspace, source, old)?;
        }
        if !missing {
            continue;
        }
        let evidence = match evidence::build(&source.ledger.node, about, Vec::new()) {
            Ok(evidence) => evidence,
            Err(why) => {
                refused.push(migration_refusal(about, why));
                continue;
            }
        };
        let provenance = Provenance {
            evidence: blob_store.put(&evidence)?,
            network: source.ledger.node.network(),
            record: creation.stored.record.id(),
            // The rules refuse a time in the future, which a wrong clock may have left.
            time: creation.stored.time.min(workspace.clock.now()),
        };
        let payload = rewrite::migrated_payload(workspace, source, creation, provenance)?;
        let none = PrivateValues::new();
        let now = workspace.clock.now();
        drafts.extend(composer.draft_document(&identity.party, &payload, &none, now)?);
    }
    let (drafts, salted): (Vec<_>, Vec<_>) = drafts.into_iter().unzip();
    let records = submit::sign_all(workspace, &identity, &drafts)?;
    private::store_openings(workspace, &records, salted)?;
    Ok(records)
}

fn migration_refusal(about: &Subject, why: UserError) -> MigrationRefusal {
    MigrationRefusal {
        number: systems::view::Row::from_subject(about).number,
        why,
    }
}

/// Submits the valid records and returns those that were accepted.
fn submit_batch(
    workspace: &Workspace,
    records: Vec<Record>,
    refused: &mut Vec<MigrationRefusal>,
) -> Result<Vec<Record>> {
    let mut valid = Vec::with_capacity(records.len());
    for (record, outcome) in records.iter().zip(workspace.node.check(&records)?) {
        match outcome {
            Ok(()) => valid.push(record.clone()),
            Err(why) if FATAL_RULES.contains(&why.rule) => return Err(why.into()),
            Err(why) => refused.extend(
                record
                    .subjects()
                    .first()
                    .map(|about| migration_refusal(about, why.into())),
            ),
        }
    }
    if valid.is_empty() {
        return Ok(valid);
    }
    let receipts = submit::submit_with_timeout(workspace, valid.clone())?;
    let mut accepted = Vec::with_capacity(valid.len());
    for (record, receipt) in valid.into_iter().zip(receipts) {
        match receipt.outcome {
            Outcome::Refused(why) => refused.extend(
                record
                    .subjects()
                    .first()
                    .map(|about| migration_refusal(about, why.into())),
            ),
            _ => accepted.push(record),
        }
    }
    Ok(accepted)
}
