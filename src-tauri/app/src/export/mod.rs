//! Exports files for third parties: evidence, the anchor, EPCIS, DCSA, eFTI, product passports and other credentials.

mod audience;
pub(crate) mod calls;
mod credential;
pub(crate) mod disclosure;
mod efti;
mod epcis_xml;
mod paper;
pub(crate) mod partner_file;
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
use ledger::{Hash, Opening, Subject};
use node::BlobStore;
use std::collections::BTreeSet;
use types::ExportReply;
use workspace::open_ledger::Workspace;
use workspace::query::disclosures;
use workspace::query::evidence::{build_named, verify_subject};
use workspace::query::timeline::{self, DecodedRecord};
use workspace::records::details::Declaration;
use workspace::records::private;
use workspace::records::subjects::display_subject;

/// The types of sealed details that are declared here.
pub(crate) const DETAILS: &[Declaration] = &[Declaration::of::<partner_file::SentAdvice>()];

/// Exports a subject or record, for an audience or else in full, and reports what the file discloses.
pub(crate) fn export(
    workspace: &Workspace,
    subject: Option<String>,
    record: Option<String>,
    kind: &str,
    audience: Option<&str>,
) -> Result<ExportReply> {
    if matches!(kind, "dcsa" | "efti") && audience.is_none_or(audience::is_full) {
        return transport::export(workspace, subject.as_deref(), kind);
    }
    if matches!(kind, "untp" | "untp-jose") && audience.is_none_or(|wanted| wanted == "public") {
        return untp::export(workspace, subject.as_deref(), kind == "untp-jose");
    }
    if let Some(schema) = epcis_xml::schema(kind).filter(|_| audience.is_none_or(audience::is_full)) {
        let (name, json) = build_file(workspace, subject, record, "epcis")?;
        return epcis_xml::export(workspace, &name, &json, schema);
    }
    let (name, content) = match audience.filter(|wanted| !audience::is_full(wanted)) {
        Some(wanted) => build_for_audience(workspace, (subject, record), kind, wanted)?,
        None => match build_file(workspace, subject.clone(), record.clone(), kind) {
            // Unless the full evidence was asked for by name, the most that our firm may see serves.
            Err(error) if error.code == ErrorCode::NodeWithheld && audience.is_none() && kind == "evidence" => {
                build_for_audience(workspace, (subject, record), kind, &workspace.party().to_string())?
            }
            built => built?,
        },
    };
    let mut findings = DisclosureScan::default();
    // The anchor is the network's public genesis document.
    if !matches!(kind, "anchor" | "verifier") {
        findings.scan_json(&content);
    }
    export_reply(workspace, name, &content, findings)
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
    about: (Option<String>, Option<String>),
    kind: &str,
    wanted: &str,
) -> Result<(String, Vec<u8>)> {
    let (subject, openings) = match (kind, about) {
        ("evidence" | "credential" | "vc", (Some(subject), None)) => (parse_subject(&subject)?, Vec::new()),
        ("evidence", (None, Some(record))) => {
            let record = verified_record(workspace, &record)?.stored.record;
            let subject = display_subject(&record).cloned().ok_or(ErrorCode::BadRecord)?;
            (subject, held_openings(workspace, &record.id())?)
        }
        ("evidence", _) => return Err(ErrorCode::ExportOne.at("subject")),
        _ => return Err(ErrorCode::ExportAudienceFormat.at("for").with("value", kind)),
    };
    let audience = audience::resolve(workspace, &subject, wanted)?;
    let file = disclosures::build(workspace, &subject, &audience, openings)?;
    Ok(match kind {
        "evidence" => (file_name(&subject, "evidence.json"), file),
        _ => (
            file_name(&subject, "vc.json"),
            credential::for_disclosure(workspace, &file)?,
        ),
    })
}

/// Builds the file's name and content.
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
        // Scripts read this as a plain record and without a passphrase, so the format must not change.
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
        ("customs-data", filing, None) => customs::cases::eu_data_elements(workspace, &filing.unwrap_or_default())?,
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

/// The records of a subject, its source goods and its shipments, oldest first and deduplicated.
fn related_records(workspace: &Workspace, subject: &Subject) -> Result<Vec<DecodedRecord>> {
    let mut subjects = trace::origins(workspace, subject)?;
    subjects.push(subject.clone());
    subjects.extend(trace::shipments_containing(workspace, subject)?);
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
