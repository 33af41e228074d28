//! Exports files for third parties: evidence, the anchor, EPCIS, DCSA, eFTI, product passports and other credentials.

mod audience;
pub(crate) mod calls;
mod credential;
pub(crate) mod disclosure;
mod efti;
mod epcis_xml;
mod paper;
mod partner_file;
mod pdf;
pub(crate) mod report;
mod transport;
mod types;
mod untp;

use base::assets;
use base::convert::{encode_base64, parse_subject, saturating_u32};
use base::error::{ErrorCode, Result, UserError};
use base::replies::GeneratedFile;
use base::sort::IndirectSort;
use disclosure::DisclosureScan;
use goods::supply_chain::epcis;
use goods::trace;
use ledger::disclosure::{Audience, Disclosure};
use ledger::{Hash, Opening, Subject};
use node::BlobStore;
use std::collections::BTreeSet;
use systems::projection::AttestedFacts;
use types::ExportReply;
use workspace::open_ledger::Workspace;
use workspace::query::disclosures;
use workspace::query::evidence::{build_named, verify_subject};
use workspace::query::timeline::{self, DecodedRecord};
use workspace::records::private;
use workspace::records::subjects::display_subject;

/// Exports a subject or record, and reports what the file discloses. A format that reaches beyond the one thing that is
/// named is made for the suggested audience, unless `wanted` names another.
pub(crate) fn export(
    workspace: &Workspace,
    subject: Option<String>,
    record: Option<String>,
    kind: &str,
    wanted: Option<&str>,
) -> Result<ExportReply> {
    if matches!(kind, "dcsa" | "efti") && wanted.is_none_or(audience::is_full) {
        return transport::export(workspace, subject.as_deref(), kind);
    }
    if matches!(kind, "untp" | "untp-jose") && wanted.is_none_or(|wanted| wanted == "public") {
        return untp::export(workspace, subject.as_deref(), kind == "untp-jose");
    }
    let schema = epcis_xml::schema(kind);
    let kind = if schema.is_some() { "epcis" } else { kind };
    let has_audience = matches!(
        (kind, &subject, &record),
        ("evidence" | "first-evidence" | "epcis", ..) | ("credential" | "vc", Some(_), None)
    );
    let mut audience = None;
    let mut made_for = None;
    if has_audience {
        let named = subject.as_deref().map(parse_subject).transpose()?;
        let about = subject_of(workspace, named, record.as_deref())?;
        if workspace.node.only_forwards(&workspace.party(), &about)? {
            return Err(ErrorCode::ExportForwarded.at("as").with("value", kind));
        }
        audience = audience::decide(workspace, &about, wanted)?.map(|audience| (about, audience));
        made_for = Some(audience::describe(workspace, audience.as_ref().map(|(_, who)| who))?);
    } else if wanted.is_some_and(|wanted| !audience::is_full(wanted)) {
        return Err(ErrorCode::ExportAudienceFormat.at("for").with("value", kind));
    }
    let (name, content) = match audience {
        Some((about, audience)) => build_for_audience(workspace, &about, record.as_deref(), kind, &audience)?,
        None => build_file(workspace, subject, record, kind)?,
    };
    if let Some(schema) = schema {
        let reply = epcis_xml::export(workspace, &name, &content, schema)?;
        return Ok(ExportReply { made_for, ..reply });
    }
    let mut findings = DisclosureScan::default();
    // The anchor is the network's public genesis document.
    if !matches!(kind, "anchor" | "verifier") {
        findings.scan_json(&content);
    }
    let reply = export_reply(workspace, name, &content, findings)?;
    Ok(ExportReply { made_for, ..reply })
}

/// The subject that is named, or that of the record.
fn subject_of(workspace: &Workspace, subject: Option<Subject>, record: Option<&str>) -> Result<Subject> {
    match (subject, record) {
        (Some(subject), None) => Ok(subject),
        (None, Some(record)) => {
            let record = verified_record(workspace, record)?.stored.record;
            Ok(display_subject(&record).cloned().ok_or(ErrorCode::BadRecord)?)
        }
        _ => Err(ErrorCode::ExportOne.at("subject")),
    }
}

/// Wraps a file and its disclosure summary as a reply.
pub(crate) fn export_reply(
    workspace: &Workspace,
    name: String,
    content: &[u8],
    findings: DisclosureScan,
) -> Result<ExportReply> {
    Ok(ExportReply {
        file: GeneratedFile {
            name,
            content: encode_base64(content),
            path: None,
            size: saturating_u32(content.len() as u64),
        },
        disclosure: findings.finish(workspace)?,
        made_for: None,
        addressee: None,
        evidence_omitted: None,
        revision: None,
        unissued: None,
        warnings: Vec::new(),
    })
}

/// Builds the name and content of a file that holds only what one audience may see.
fn build_for_audience(
    workspace: &Workspace,
    subject: &Subject,
    record: Option<&str>,
    kind: &str,
    audience: &Audience,
) -> Result<(String, Vec<u8>)> {
    // It was signed on another ledger, with all its records.
    if kind == "first-evidence" {
        return Err(ErrorCode::ExportAudienceFormat.at("for").with("value", kind));
    }
    // A solo ledger attests by itself, so nobody else would notice that it is damaged.
    if !workspace.is_alliance()
        && let Err(error) = verify_subject(workspace, subject)
        && error.code == ErrorCode::ExportDoesNotHold
    {
        return Err(error);
    }
    let decoded = record.map(|record| verified_record(workspace, record)).transpose()?;
    let openings = match &decoded {
        Some(decoded) if kind == "evidence" => held_openings(workspace, &decoded.stored.record.id())?,
        _ => Vec::new(),
    };
    let file = disclosures::build(workspace, subject, audience, openings)?;
    Ok(match kind {
        "evidence" => (file_name(subject, "evidence.json"), file),
        "epcis" => {
            let name = record.map_or_else(
                || file_name(subject, "epcis.json"),
                |record| short_file_name(record, "epcis.json"),
            );
            (name, disclosed_events(workspace, &file, decoded)?.into_bytes())
        }
        _ => (
            file_name(subject, "vc.json"),
            credential::for_disclosure(workspace, &file)?,
        ),
    })
}

/// The EPCIS events that evidence for an audience shows: those of one record, or else of all its goods and shipments.
fn disclosed_events(workspace: &Workspace, evidence: &[u8], record: Option<DecodedRecord>) -> Result<String> {
    let statement = Disclosure::parse(evidence).map_err(UserError::bad_reply)?.statement;
    let records = if let Some(record) = record {
        vec![record]
    } else {
        let facts = AttestedFacts::of(&statement).map_err(UserError::bad_reply)?;
        let goods = facts.goods.into_iter().map(|one| one.subject);
        let shipments = facts.shipments.into_iter().map(|one| one.subject);
        records_of(
            workspace,
            goods.chain(shipments).chain([statement.about.clone()]).collect(),
        )?
    };
    epcis::disclosed_document(workspace, records, &statement)
}

/// Builds the name and content of a file that withholds nothing.
fn build_file(
    workspace: &Workspace,
    subject: Option<String>,
    record: Option<String>,
    kind: &str,
) -> Result<(String, Vec<u8>)> {
    Ok(match (kind, subject, record) {
        ("anchor", None, None) => ("anchor.json".to_owned(), workspace.node.anchor().to_bytes()),
        ("anchor", ..) => return Err(UserError::new(ErrorCode::ExportAnchorAlone)),
        ("verifier", ..) => {
            let page = assets::page("verify.html").ok_or(ErrorCode::ExportNoVerifier)?;
            ("verify.html".to_owned(), page.into_owned())
        }
        ("evidence", Some(subject), None) => {
            let subject = parse_subject(&subject)?;
            (
                file_name(&subject, "evidence.json"),
                build_named(workspace, &subject, Vec::new())?,
            )
        }
        // Exporting a single record deliberately discloses its private fields too.
        ("evidence", None, Some(record)) => {
            let decoded = verified_record(workspace, &record)?;
            let subject = display_subject(&decoded.stored.record).cloned();
            let subject = subject.ok_or(ErrorCode::BadRecord)?;
            let openings = held_openings(workspace, &decoded.stored.record.id())?;
            (
                file_name(&subject, "evidence.json"),
                build_named(workspace, &subject, openings)?,
            )
        }
        ("first-evidence", None, Some(record)) => {
            let decoded = verified_record(workspace, &record)?;
            (
                short_file_name(&record, "evidence.json"),
                migration_evidence(workspace, &decoded)?,
            )
        }
        ("epcis", Some(subject), None) => {
            let subject = parse_subject(&subject)?;
            verify_subject(workspace, &subject)?;
            let text = epcis::capture_document(workspace, related_records(workspace, &subject)?)?;
            (file_name(&subject, "epcis.json"), text.into_bytes())
        }
        ("epcis", None, Some(record)) => {
            let text = epcis::capture_document(workspace, vec![verified_record(workspace, &record)?])?;
            (short_file_name(&record, "epcis.json"), text.into_bytes())
        }
        ("credential", None, Some(record)) => {
            let decoded = verified_record(workspace, &record)?;
            (
                short_file_name(&record, "vc.json"),
                credential::for_record(workspace, &decoded)?,
            )
        }
        // The record itself, which needs no passphrase.
        ("vc", None, Some(record)) => {
            let decoded = verified_record(workspace, &record)?;
            (short_file_name(&record, "json"), decoded.stored.record.bytes().to_vec())
        }
        ("credential" | "vc", Some(subject), None) => {
            let subject = parse_subject(&subject)?;
            verify_subject(workspace, &subject)?;
            (
                file_name(&subject, "vc.json"),
                credential::for_subject(workspace, &subject)?,
            )
        }
        ("customs-data", filing, None) => {
            customs::cases::eu_data_elements(workspace, &parse_subject(&filing.unwrap_or_default())?)?
        }
        ("evidence" | "first-evidence" | "epcis" | "credential" | "vc", ..) => {
            return Err(ErrorCode::ExportOne.at("subject"));
        }
        _ => return Err(unknown_format(kind)),
    })
}

fn unknown_format(kind: &str) -> UserError {
    let expected = "evidence, first-evidence, epcis, epcis-xml, epcis-xml-1.2, credential, vc, customs-data, \
        dcsa, efti, untp, untp-jose, anchor, verifier";
    let error = ErrorCode::UnknownChoice.at("as");
    error.with("value", kind).with("expected", expected)
}

/// The evidence that was stored when a record was migrated from another ledger.
fn migration_evidence(workspace: &Workspace, decoded: &DecodedRecord) -> Result<Vec<u8>> {
    let provenance = decoded.payload.provenance().ok_or(ErrorCode::NotBrought)?;
    let stored = BlobStore::in_folder(workspace.data_path()).get(&provenance.evidence)?;
    stored.ok_or_else(|| ErrorCode::FirstEvidenceElsewhere.with("hash", provenance.evidence))
}

/// A file name from the first digits of a RecordId, enough to be distinct.
fn short_file_name(record: &str, extension: &str) -> String {
    format!("{}.{extension}", record.get(..12).unwrap_or("record"))
}

/// A file name from a subject's own number.
pub(crate) fn file_name(subject: &Subject, extension: &str) -> String {
    let last = subject.as_str().rsplit(':').next().unwrap_or_default();
    let plain: String = last
        .chars()
        .map(|c| {
            if c.is_ascii_alphanumeric() || "-._".contains(c) {
                c
            } else {
                '-'
            }
        })
        .collect();
    format!("{plain}.{extension}")
}

fn verified_record(workspace: &Workspace, id: &str) -> Result<DecodedRecord> {
    let unknown = || ErrorCode::UnknownRecord.at("record").with("value", id);
    let hash: Hash = id.parse().map_err(|_| unknown())?;
    let stored = workspace.node.record(&hash)?.ok_or_else(unknown)?;
    if let Err(error) = stored.record.verify_signature() {
        let what = format!("record {id} in block {}: {error}", stored.height);
        return Err(ErrorCode::ExportDoesNotHold.with("subject", id).with("what", what));
    }
    timeline::decode_whole(workspace, stored)
}

/// The openings we hold for a record's private fields.
fn held_openings(workspace: &Workspace, record: &Hash) -> Result<Vec<Opening>> {
    let mut openings = private::readable_openings(workspace, record)?;
    let documents = workspace.attached_to(record)?.into_iter();
    openings.extend(documents.map(|one| one.opening));
    openings.order_by(|one, other| (one.record, &one.name).cmp(&(other.record, &other.name)));
    Ok(openings)
}

/// The records of a subject, its source goods and its shipments.
fn related_records(workspace: &Workspace, subject: &Subject) -> Result<Vec<DecodedRecord>> {
    let mut subjects = trace::origins(workspace, subject)?;
    subjects.push(subject.clone());
    subjects.extend(trace::shipments_containing(workspace, subject)?);
    records_of(workspace, subjects)
}

/// The records of these subjects, oldest first and deduplicated.
fn records_of(workspace: &Workspace, subjects: Vec<Subject>) -> Result<Vec<DecodedRecord>> {
    let mut seen = BTreeSet::new();
    let mut records = Vec::new();
    for subject in subjects {
        for decoded in timeline::history(workspace, &subject)? {
            if seen.insert(decoded.stored.record.id()) {
                // The history of a lot has only its own part of a large packing or processing.
                records.push(timeline::decode_whole(workspace, decoded.stored)?);
            }
        }
    }
    records.order_by_key(|decoded| (decoded.stored.height, decoded.stored.index));
    Ok(records)
}
