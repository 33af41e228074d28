//! Makes all documents of a shipment as one ZIP file: a PDF of each, one workbook, and the shared attachments.

use super::build::{order_kinds, require_known, shipment_kinds};
use super::consignment::order::OrderHistory;
use super::issued::{self, Wanted};
use super::types::{PaperChoice, PaperSet, PaperWarning, PdfKind};
use super::{consignment, language, render};
use crate::wording::Languages;
use crate::{billing, shipments};
use base::error::{ErrorCode, Result};
use base::platform::{file_name, plain_name, portable_name};
use base::replies::GeneratedFile;
use ledger::Subject;
use std::collections::BTreeSet;
use std::io::{Cursor, Write as _};
use systems::{HasSubjectType, SubjectType};
use workspace::notes::shared_files;
use workspace::open_ledger::Workspace;
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipWriter};

/// The documents that a shipment has now, in this language or else in the remembered one. With `asks_first`, warnings
/// keep them from being issued, so that the user can be asked.
pub(crate) fn whole_set(
    workspace: &Workspace,
    shipment: &Subject,
    language: Option<&str>,
    wanted: Wanted<'_>,
    asks_first: bool,
) -> Result<PaperSet> {
    // Each document counts its own revisions, so one label cannot name an earlier state of the set.
    if let Wanted::Earlier(label) = wanted {
        return Err(ErrorCode::UnknownChoice
            .at("revision")
            .with("value", label)
            .with("expected", "next, draft, issued"));
    }
    let pending = workspace.pending();
    require_known(&pending, shipment)?;
    if !shipment.is_a(SubjectType::Shipment) {
        return Err(ErrorCode::PaperOfAnother.at("shipment"));
    }
    let trade = consignment::of_shipment(workspace, shipment)?;
    let language = language.map_or_else(|| language::proposed(workspace, &trade), |given| Ok(given.to_owned()))?;
    let languages = Languages::parse(&language)?;
    let choice = |paper| PaperChoice { paper, number: None };
    let invoices = billing::query::invoices_of_shipment(workspace, shipment)?.into_iter();
    let mut papers = Vec::from_iter(invoices.map(|invoice| (choice(PdfKind::Invoice), invoice)));
    papers.extend(
        shipment_kinds(workspace, &trade)
            .into_iter()
            .map(|kind| (choice(kind), shipment.clone())),
    );
    for order in shipments::orders_of(workspace, shipment)? {
        // A carrier does not read the order, and a cancelled one has no contract.
        let Some(found) = OrderHistory::find(&pending, &order)? else {
            continue;
        };
        let contract = &found.view.contract;
        let is_read = pending.state(contract.as_ref().unwrap_or(&order))?.is_some();
        if is_read && order_kinds(&found).contains(&PdfKind::SalesContract) {
            papers.push((choice(PdfKind::SalesContract), order));
        }
    }
    let number = trade
        .transport
        .as_ref()
        .map_or("", |transport| transport.number.as_str());
    let must_ask = |warnings: &[PaperWarning]| asks_first && !warnings.is_empty();
    let (archive, printing) = issued::print(workspace, &papers, wanted, must_ask, |documents| {
        write_archive(workspace, shipment, number, documents, languages)
    })?;
    language::remember(workspace, &trade, &language);
    Ok(PaperSet {
        file: GeneratedFile::inline(file_name("documents", number, "zip"), &archive),
        warnings: printing.warnings,
        unissued: printing.is_unissued.then_some(true),
    })
}

fn write_archive(
    workspace: &Workspace,
    shipment: &Subject,
    number: &str,
    documents: &[render::TradeDocument],
    languages: Languages,
) -> Result<Vec<u8>> {
    let mut files = Vec::new();
    for document in documents {
        let file = document.to_pdf(languages, workspace.clock.now(), None)?;
        files.push((file_name(document.kind.code(), &document.file_number(), "pdf"), file));
    }
    files.push((
        file_name("documents", number, "xlsx"),
        render::to_xlsx(documents, languages)?,
    ));
    for (name, content) in shared_files(workspace, shipment)? {
        let name = portable_name(&plain_name(name.trim_matches(['.', ' ']), "-._ ()"));
        files.push((format!("attachments/{name}"), content));
    }
    zip_files(files).map_err(|error| ErrorCode::ProgramFault.with("what", error))
}

/// Packs files without compression, since they are compressed already. Equal names get a number: `a (2).pdf`.
pub fn zip_files(files: Vec<(String, Vec<u8>)>) -> zip::result::ZipResult<Vec<u8>> {
    let mut archive = ZipWriter::new(Cursor::new(Vec::new()));
    let mut taken = BTreeSet::new();
    for (name, content) in files {
        let (stem, extension) = name.split_at(name.rfind('.').unwrap_or(name.len()));
        let mut unique = name.clone();
        let mut count = 1;
        while !taken.insert(unique.to_lowercase()) {
            count += 1;
            unique = format!("{stem} ({count}){extension}");
        }
        archive.start_file(
            unique,
            SimpleFileOptions::default().compression_method(CompressionMethod::Stored),
        )?;
        archive.write_all(&content)?;
    }
    Ok(archive.finish()?.into_inner())
}
