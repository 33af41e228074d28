//! Builds the ledger explorer's pages: blocks, records by time, and a record with its explained proof.

use crate::sample;
use base::convert::{check_limit, saturating_u32};
use base::error::{ErrorCode, Result};
use ledger::{CommitCertificate, Hash, Header, Record, Subject, Time, Trust, Verdict};
use membership::direct_exchange::parse_violation;
use node::StoredRecord;
use std::collections::BTreeMap;
use systems::Payload;
use systems::shared::goods::PartyRef;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::query::timeline::{self, decode};
use workspace::records::subjects::display_subject;
use workspace::signing::types::{BlockRow, Blocks, ProofStep, RecordDetail, RecordStatus, Records};
use workspace::{attachments, calls};

/// A query for a page of records.
pub(crate) struct RecordQuery {
    /// Inclusive.
    pub(crate) from: Option<String>,
    /// Exclusive.
    pub(crate) to: Option<String>,
    /// In this block only.
    pub(crate) height: Option<u32>,
    /// How many to skip.
    pub(crate) offset: u32,
    /// Maximum number to return.
    pub(crate) limit: u32,
}

/// Parses an RFC 3339 time and normalises it to UTC with millisecond precision.
pub(crate) fn parse_time(text: &str, field: &str) -> Result<Time> {
    let bad = || ErrorCode::BadTime.at(field).with("value", text);
    if let Ok(time) = text.parse() {
        return Ok(time);
    }
    let parsed = chrono::DateTime::parse_from_rfc3339(text).map_err(|_| bad())?;
    Time::from_millis(parsed.timestamp_millis()).map_err(|_| bad())
}

/// Blocks, newest first.
pub(crate) fn blocks_page(workspace: &Workspace, below: Option<u32>, limit: u32) -> Result<Blocks> {
    let stored = workspace.node.blocks(below.map(u64::from), check_limit(limit, 200)?)?;
    let row = |block: node::StoredBlock| -> Result<BlockRow> {
        let of = workspace.node.validators_of(block.header.height)?.validators().len();
        let certificate = block.certificate.as_ref();
        let signers = certificate.map_or(0, |certificate| certificate.signatures.len());
        Ok(BlockRow {
            height: saturating_u32(block.header.height),
            id: block.header.id().to_string(),
            time: block.header.time.to_string(),
            records: saturating_u32(block.header.records_count),
            header: String::from_utf8_lossy(&block.header.to_bytes()).into_owned(),
            signers: (saturating_u32(signers as u64), saturating_u32(of as u64)),
        })
    };
    Ok(Blocks {
        blocks: stored.into_iter().map(row).collect::<Result<_, _>>()?,
        height: saturating_u32(workspace.node.head().map_or(0, |head| head.height)),
    })
}

/// Records by witnessed time, newest first.
pub(crate) fn records_page(workspace: &Workspace, query: RecordQuery) -> Result<Records> {
    let bound = |text: &Option<String>, field| text.as_deref().map(|text| parse_time(text, field)).transpose();
    let from = bound(&query.from, "from")?;
    let to = bound(&query.to, "to")?;
    let limit = check_limit(query.limit, 500)?;
    let height = query.height.map(u64::from);
    let between = |offset: u32, limit| workspace.node.records_between(from, to, height, offset.into(), limit);
    let (stored, total) = if sample::is_restricted(workspace) {
        let mut readable = Vec::new();
        for stored in between(0, u32::MAX)?.0 {
            if sample::may_read_record(workspace, &stored.record)? {
                readable.push(stored);
            }
        }
        let total = readable.len() as u64;
        let page = readable.into_iter().skip(query.offset as usize).take(limit as usize);
        (page.collect(), total)
    } else {
        between(query.offset, limit)?
    };
    let mut records = Vec::with_capacity(stored.len());
    for stored in stored {
        records.push(timeline::build_entry(workspace, &decode(workspace, stored)?)?);
    }
    Ok(Records {
        records,
        total: saturating_u32(total),
    })
}

/// A record with its proof.
pub(crate) fn record_detail(workspace: &Workspace, id: &str) -> Result<RecordDetail> {
    let unknown = || ErrorCode::UnknownRecord.at("id").with("value", id);
    let hash: Hash = id.parse().map_err(|_| unknown())?;
    // A record may be confirmed or rejected between the two look-ups, so a miss is retried once.
    let found = match find_record(workspace, &hash)? {
        None => find_record(workspace, &hash)?,
        found => found,
    };
    let (record, entry, proof) = match found.ok_or_else(unknown)? {
        LocatedRecord::Confirmed(stored) => {
            let proof = match proof_steps(workspace, &stored) {
                // Without a reachable validator, a light node can still show the record and verify its signature.
                Err(error) if error.code == ErrorCode::NodeUnreachable => vec![signature_step(&stored.record)],
                proof => proof?,
            };
            let decoded = decode(workspace, *stored)?;
            let record = decoded.stored.record.clone();
            // Built from its main subject's history, which shows who confirmed or corrected it.
            let related = match display_subject(&record) {
                Some(subject) => timeline::build_entries(workspace, &timeline::signed_history(workspace, subject)?)?,
                None => Vec::new(),
            };
            let entry = related.into_iter().find(|entry| entry.id == id);
            (
                record,
                entry.map_or_else(|| timeline::build_entry(workspace, &decoded), Ok)?,
                proof,
            )
        }
        LocatedRecord::Unconfirmed(record) => {
            let payload = Payload::parse(record.kind(), record.body_json())?;
            let entry = timeline::unconfirmed_entry(workspace, &record, payload)?;
            let signature = vec![signature_step(&record)];
            (record, entry, signature)
        }
    };
    let mut subjects = Vec::new();
    for subject in record.subjects() {
        subjects.push(names::row(workspace, subject)?);
    }
    let mut rejected = None;
    if entry.status != RecordStatus::Confirmed {
        let records = workspace.node.rejected_records()?;
        let found = records.iter().find(|one| one.record.id() == hash);
        rejected = found.map(|one| parse_violation(&one.violation));
    }
    Ok(RecordDetail {
        entry,
        text: record.text().to_owned(),
        subjects,
        proof,
        documents: attachments::for_record(workspace, &hash)?,
        rejected,
    })
}

enum LocatedRecord {
    Confirmed(Box<StoredRecord>),
    Unconfirmed(Record),
}

fn find_record(workspace: &Workspace, id: &Hash) -> Result<Option<LocatedRecord>> {
    Ok(match workspace.node.record(id)? {
        Some(stored) => Some(LocatedRecord::Confirmed(Box::new(stored))),
        None => find_unconfirmed(workspace, id)?.map(LocatedRecord::Unconfirmed),
    })
}

/// Finds a pending, conflicting or rejected record.
fn find_unconfirmed(workspace: &Workspace, id: &Hash) -> Result<Option<Record>> {
    let conflicting = workspace
        .node
        .conflicting_records()?
        .into_iter()
        .map(|conflict| conflict.record);
    let rejected = workspace
        .node
        .rejected_records()?
        .into_iter()
        .map(|rejected| rejected.record);
    let mut all = workspace.node.outbox()?.into_iter().chain(conflicting).chain(rejected);
    Ok(all.find(|record| record.id() == *id))
}

fn proof_step(code: &str, passed: bool, values: &[(&str, String)], detail: String) -> ProofStep {
    let values: BTreeMap<_, _> = values
        .iter()
        .map(|(name, value)| ((*name).to_owned(), value.clone()))
        .collect();
    ProofStep {
        code: code.to_owned(),
        passed,
        values,
        names: BTreeMap::new(),
        detail,
    }
}

fn signature_step(record: &Record) -> ProofStep {
    let detail = format!(
        "key {}\nsigned {}\nsignature {}",
        record.key(),
        hex::encode(record.signed_bytes()),
        hex::encode(record.signature())
    );
    proof_step(
        "signature",
        record.verify_signature().is_ok(),
        &[("key", record.key().to_string())],
        detail,
    )
}

/// Verifies each step from the record to the validators' signatures.
fn proof_steps(workspace: &Workspace, stored: &StoredRecord) -> Result<Vec<ProofStep>> {
    let record = &stored.record;
    let mut steps = vec![signature_step(record)];
    let party = Subject::party(record.party());
    let state = workspace
        .node
        .entry(&party)?
        .map(|entry| serde_json::to_value(&*entry.state).unwrap_or_default());
    let mandated = state.is_some_and(|state| {
        ledger::mandate::holds(
            &state,
            record.key(),
            record.party(),
            record.kind(),
            stored.height,
            stored.witnessed,
        )
    });
    let mut mandate = proof_step(
        "mandate",
        mandated,
        &[("kind", record.kind().without_form().to_owned())],
        format!("party {}\nkey {}", record.party(), record.key()),
    );
    let name = names::display_name(workspace, &PartyRef::Party(*record.party()))?;
    mandate.names.insert("party".to_owned(), name);
    steps.push(mandate);
    let Some((inclusion, header, certificate)) = workspace.node.inclusion_proof(&record.id())? else {
        return Ok(steps);
    };
    let path: Vec<String> = inclusion.path.iter().map(ToString::to_string).collect();
    let values = [
        ("height", header.height.to_string()),
        ("index", inclusion.index.to_string()),
        ("count", inclusion.count.to_string()),
    ];
    let detail = format!(
        "leaf {}\npath {}\nroot {}",
        record.leaf(),
        path.join("\n     "),
        header.records_root
    );
    steps.push(proof_step(
        "inclusion",
        inclusion.verify(&record.leaf(), &header.records_root),
        &values,
        detail,
    ));
    steps.push(quorum_step(workspace, &header, &certificate)?);
    if let Some(subject) = display_subject(record) {
        match completeness_step(workspace, subject) {
            // Validators give no evidence that leads to subjects we may not read.
            Err(error) if error.code == ErrorCode::NodeWithheld => {}
            step => steps.push(step?),
        }
    }
    Ok(steps)
}

/// Verifies that a quorum of the block's validators signed it.
fn quorum_step(workspace: &Workspace, header: &Header, certificate: &CommitCertificate) -> Result<ProofStep> {
    let set = workspace.node.validators_of(header.height)?;
    let values = [
        ("signers", certificate.signatures.len().to_string()),
        ("of", set.validators().len().to_string()),
    ];
    let text = String::from_utf8_lossy(&certificate.to_bytes()).into_owned();
    let detail = format!("block {}\n{text}", header.id());
    let passed = certificate.verify(header, &set).is_ok();
    Ok(proof_step("quorum", passed, &values, detail))
}

/// Verifies that the subject's history is complete, by building and checking its evidence.
fn completeness_step(workspace: &Workspace, subject: &Subject) -> Result<ProofStep> {
    let evidence = workspace.node.evidence(subject, Vec::new())?;
    let report = ledger::verify(&evidence, &Trust::Expect(workspace.node.anchor()), None);
    let entry = workspace.node.entry(subject)?;
    let (count, changed) = entry.map_or((0, 0), |entry| (entry.count, entry.changed));
    let values = [
        ("subject", subject.to_string()),
        ("count", count.to_string()),
        ("height", changed.to_string()),
    ];
    let detail = format!("{subject}\nindex key {}", subject.index_key());
    Ok(proof_step(
        "completeness",
        report.verdict() == Verdict::Accepted,
        &values,
        detail,
    ))
}

calls!(
    /// A record with an explanation of its proof.
    fn record(
        workspace: &Workspace,
        /// RecordId.
        id: String,
    ) -> Result<RecordDetail> {
        record_detail(workspace, &id)
    }

    /// Blocks, newest first.
    fn blocks(
        workspace: &Workspace,
        /// Below this height; none: from the top.
        below: Option<u32>,
        /// 1–200.
        limit: u32,
    ) -> Result<Blocks> {
        blocks_page(workspace, below, limit)
    }

    /// Records by witnessed time, newest first.
    fn records(
        workspace: &Workspace,
        /// RFC 3339, inclusive.
        from: Option<String>,
        /// RFC 3339, exclusive.
        to: Option<String>,
        /// In this block only.
        height: Option<u32>,
        /// How many to skip.
        offset: u32,
        /// 1–500.
        limit: u32,
    ) -> Result<Records> {
        records_page(
            workspace,
            RecordQuery {
                from,
                to,
                height,
                offset,
                limit,
            },
        )
    }
);
