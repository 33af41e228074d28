//! Finds the files of a consignment's certificates, and passes them on to a broker or to customs.

use super::actions::has_ended;
use super::case::cited_certificates;
use super::documents;
use super::enclosed::EnclosedFields;
use super::filings::find_filing;
use super::trade_documents::{BorderSide, Cargo};
use super::types::{CertificateFile, CertificateFiles};
use base::error::Result;
use base::i18n::translate;
use base::replies::Done;
use formats::day::Day;
use ledger::{Hash, Party, Record, Subject};
use serde_json::json;
use std::collections::BTreeSet;
use systems::customs::view::FilingView;
use systems::{HasSubjectType, SubjectType};
use workspace::attachments::attach::{MAX_ATTACHMENTS, forwarding_id};
use workspace::attachments::types::DocumentLine;
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::system::HomeColumn;
use workspace::local::settings;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::read_model::{Derivation, Role};
use workspace::records::details::other_parties;
use workspace::{attachments, notes};

/// Our notes that have files, by the note's text. The scan of a paper certificate is attached to only one of the goods
/// that it covers, so it is found by its title: the standard and the number.
const SCANS: Role = Role::new("titled-scan", &[SubjectType::Product, SubjectType::Lot]);
/// The private field that marks a note as passing on certificates.
const MARK_FIELD: &str = "certificates";

pub(super) fn derive_scans(derivation: &Derivation<'_>) -> Result<()> {
    if !derivation.is_ours() {
        return Ok(());
    }
    let workspace = derivation.workspace;
    for is_shared in [false, true] {
        for note in notes::notes_of(derivation.pending, &workspace.party(), derivation.subject, is_shared)? {
            if documents::committed_files(&note) > 0
                && let Some(title) = notes::read_text(workspace, &note.id())?
            {
                let rank = -note.claimed().millis();
                derivation.relate_ranked(SCANS, &title, rank, Some(note.id().to_string()));
            }
        }
    }
    Ok(())
}

/// Whether the issuer of a certificate in force has sent us a file of it.
fn has_issuers_file(derivation: &Derivation<'_>, certificate: &Subject) -> Result<bool> {
    let Some(issuer) = certificate.owner() else {
        return Ok(false);
    };
    let sent = notes::notes_of(derivation.pending, &issuer, certificate, true)?;
    if issuer == derivation.workspace.party() || sent.iter().all(|note| documents::committed_files(note) == 0) {
        return Ok(false);
    }
    let state = derivation.pending.state(certificate)?;
    let facts = state.as_deref().and_then(|state| state.certificate());
    Ok(facts.is_some_and(|facts| !facts.revoked && !derivation.is_past(facts.valid_until)))
}

/// Tells the holder of a certificate that another firm cites it in an open case and has none of our files.
pub(super) fn derive_reminder(derivation: &Derivation<'_>, view: &FilingView) -> Result<()> {
    let workspace = derivation.workspace;
    let us = workspace.party();
    let is_open = view.declaration.authority.is_some_and(|authority| authority != us) && !has_ended(view);
    let Some(declarant) = derivation.subject.owner().filter(|owner| is_open && *owner != us) else {
        return Ok(());
    };
    let mut has_file = false;
    for certificate in &cited_certificates(view) {
        has_file |= has_issuers_file(derivation, certificate)?;
    }
    // Remind only if we have a file, and a shared note on the shipment can reach the declarant.
    if !has_file || !other_parties(workspace, &view.shipment)?.contains(&declarant) {
        return Ok(());
    }
    for note in passed_on(workspace, &us, &view.shipment)? {
        if notes::unreached(workspace, &note, &[declarant])?.is_empty() {
            return Ok(());
        }
    }
    let mut entry = home_entry("certificate-files", None, None, &[("number", view.number.clone())]);
    entry.subject = Some(view.shipment.clone());
    derivation.add_task(HomeColumn::Now, entry);
    Ok(())
}

fn files_of(workspace: &Workspace, records: impl IntoIterator<Item = Hash>) -> Result<Vec<DocumentLine>> {
    let mut files = Vec::new();
    for record in records {
        files.extend(attachments::for_record(workspace, &record)?);
    }
    Ok(files)
}

struct Originals {
    files: Vec<DocumentLine>,
    /// The ids of those that are our own scans.
    scans: Vec<String>,
}

/// The files of a shipment's valid certificates: those in shared notes on a ledger certificate, and our own scans of
/// paper ones. Internal notes on a ledger certificate are left out.
fn originals(workspace: &Workspace, shipment: &Subject) -> Result<Originals> {
    let cargo = Cargo::find(workspace, shipment, BorderSide::Europe, &EnclosedFields::default())?;
    let today = Day::local(workspace.clock.now());
    let mut records = BTreeSet::<String>::new();
    let mut scan_notes = BTreeSet::<String>::new();
    for certificate in cargo.documents.certificates.iter().filter(|one| one.is_valid_on(today)) {
        let number = certificate.number.as_deref().unwrap_or_default();
        let signed = number.parse::<Subject>().ok();
        if let Some(subject) = signed.filter(|subject| subject.is_a(SubjectType::Certificate)) {
            let all = notes::page(workspace, &subject)?.notes;
            records.extend(all.into_iter().filter(|note| note.shared).map(|note| note.id));
        } else {
            let title = format!("{} {number}", certificate.standard.as_deref().unwrap_or_default());
            let scans = SCANS.page(workspace, &title, 0, u32::MAX)?.rows;
            scan_notes.extend(scans.into_iter().filter_map(|scan| scan.data));
        }
    }
    let mut files = files_of(workspace, records.iter().filter_map(|id| id.parse::<Hash>().ok()))?;
    let scanned = files_of(workspace, scan_notes.iter().filter_map(|id| id.parse::<Hash>().ok()))?;
    let scans = scanned.iter().map(forwarding_id).collect();
    files.extend(scanned);
    Ok(Originals { files, scans })
}

/// The notes in which a firm has passed certificates on to a shipment's other parties.
fn passed_on(workspace: &Workspace, author: &Party, shipment: &Subject) -> Result<Vec<Record>> {
    let mut found = notes::notes_of(&workspace.pending(), author, shipment, true)?;
    found.retain(|note| note.commits().iter().any(|commitment| commitment.name == MARK_FIELD));
    Ok(found)
}

/// The files that other firms have passed on to us.
fn received(workspace: &Workspace, shipment: &Subject) -> Result<Vec<DocumentLine>> {
    let mut found = Vec::new();
    for author in other_parties(workspace, shipment)? {
        found.extend(passed_on(workspace, &author, shipment)?);
    }
    files_of(workspace, found.iter().map(Record::id))
}

/// Marks the offered files that were sent already. Each copy is encrypted anew, so it is recognised by name and size;
/// if several files agree in both, they count as sent once as many copies were sent.
fn compare(offered: &[DocumentLine], sent: &[DocumentLine], scans: &[String]) -> Vec<CertificateFile> {
    let describe = |document: &DocumentLine| {
        let is_same = |other: &&DocumentLine| other.name == document.name && other.size == document.size;
        CertificateFile {
            id: forwarding_id(document),
            document: document.clone(),
            sent: sent.iter().filter(is_same).count() >= offered.iter().filter(is_same).count(),
            internal: scans.contains(&forwarding_id(document)),
        }
    };
    offered.iter().map(describe).collect()
}

fn of_shipment(workspace: &Workspace, shipment: &Subject, readers: &[Party]) -> Result<Vec<CertificateFile>> {
    let mut for_all = Vec::new();
    for note in passed_on(workspace, &workspace.party(), shipment)? {
        if notes::unreached(workspace, &note, readers)?.is_empty() {
            for_all.push(note.id());
        }
    }
    let ours = originals(workspace, shipment)?;
    let mut files = compare(&ours.files, &files_of(workspace, for_all)?, &ours.scans);
    let theirs = received(workspace, shipment)?;
    files.extend(compare(&theirs, &theirs, &[]));
    Ok(files)
}

fn of_filing(workspace: &Workspace, filing: &Subject) -> Result<Vec<CertificateFile>> {
    let view = find_filing(workspace, filing)?;
    if filing.owner() != Some(workspace.party()) {
        return Ok(Vec::new());
    }
    let ours = originals(workspace, &view.shipment)?;
    let mut offered = ours.files;
    offered.extend(received(workspace, &view.shipment)?);
    let mut sent = documents::of_filing(workspace, &view)?.documents;
    sent.retain(|document| !document.readers.is_empty());
    Ok(compare(&offered, &sent, &ours.scans))
}

/// The certificates' files of a shipment or of our filing.
pub(super) fn list(workspace: &Workspace, subject: &Subject) -> Result<CertificateFiles> {
    let readers = other_parties(workspace, subject)?;
    let files = match subject.subject_type() {
        SubjectType::Filing => of_filing(workspace, subject)?,
        _ => of_shipment(workspace, subject, &readers)?,
    };
    let readers = readers.iter().map(|party| names::party_name(workspace, party));
    Ok(CertificateFiles {
        files,
        readers: readers.collect::<Result<_>>()?,
    })
}

/// Sends the files that the subject's other parties lack, as shared notes. Of our scans, only the chosen ones go.
pub(super) fn send(workspace: &Workspace, subject: &Subject, scans: &[String]) -> Result<Done> {
    let mut allowed = list(workspace, subject)?.files;
    // Our scans are in internal notes, so each needs the user's consent once.
    allowed.retain(|file| !file.internal || file.sent || scans.contains(&file.id));
    let unsent = allowed.iter().filter(|file| !file.sent);
    let mut ids: Vec<String> = unsent.map(|file| file.id.clone()).collect();
    let mut changes = Vec::new();
    // The new notes replace the earlier ones, or a broker would get each file twice.
    if subject.is_a(SubjectType::Shipment) && !ids.is_empty() {
        ids = originals(workspace, subject)?.files.iter().map(forwarding_id).collect();
        ids.retain(|id| allowed.iter().any(|file| file.id == *id));
        for note in passed_on(workspace, &workspace.party(), subject)? {
            changes.push(notes::removal(workspace, subject, &note.id(), true)?);
        }
    }
    let title = translate(
        settings::language(&workspace.local_store)?,
        "customs.certificate-files",
        &[],
    );
    for attached in ids.chunks(MAX_ATTACHMENTS) {
        let (note, mut fields) = notes::note_change(workspace, subject, &title, true)?;
        fields.insert(MARK_FIELD.to_owned(), json!(true));
        changes.push((note, fields));
        notes::sign_with_files(workspace, std::mem::take(&mut changes), attached.to_vec())?;
    }
    Ok(Done {})
}
