//! Makes all documents of a shipment as one ZIP file: a PDF of each, one workbook, and the shared attachments.

use super::build::{self, require_known, shipment_kinds, type_of};
use super::render::wording::Languages;
use super::types::PdfKind;
use super::{consignment, language, render};
use crate::{billing, packing};
use base::convert::parse_subject;
use base::error::{ErrorCode, Result};
use base::platform::{file_name, plain_name, portable_name};
use base::replies::GeneratedFile;
use std::collections::BTreeSet;
use std::io::{Cursor, Write as _};
use workspace::notes::shared_files;
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipWriter};

/// The documents that a shipment has now, in this language or else in the remembered one.
pub(crate) fn whole_set(workspace: &Workspace, shipment: &str, language: Option<&str>) -> Result<GeneratedFile> {
    let (pending, shipment) = (PendingView::new(workspace), parse_subject(shipment)?);
    require_known(&pending, &shipment)?;
    if type_of(&shipment) != "shipment" {
        return Err(ErrorCode::PaperOfAnother.at("shipment"));
    }
    let trade = consignment::of_shipment(workspace, &shipment)?;
    let language = language.map_or_else(|| language::proposed(workspace, &trade), |given| Ok(given.to_owned()))?;
    let languages = Languages::parse(&language)?;
    let mut contents = Vec::new();
    for invoice in billing::query::invoices_of_shipment(workspace, &shipment)? {
        contents.push(build::of_invoice(&pending, &invoice)?);
    }
    let kinds = shipment_kinds(workspace, &trade).into_iter();
    contents.extend(kinds.map(|kind| build::of_shipment(workspace, kind, trade.clone())));
    for order in packing::query::orders_of(workspace, &shipment)? {
        match build::of_order(&pending, PdfKind::SalesContract, &order) {
            // A carrier does not read the order, and a cancelled one has no contract.
            Err(error) if error.code == ErrorCode::PaperTooEarly => {}
            contract => contents.push(contract?),
        }
    }
    let printer = build::printer(workspace, &trade)?;
    let documents: Vec<_> = contents
        .into_iter()
        .map(|one| one.printed_by(printer.clone()))
        .collect();
    let mut files = Vec::new();
    for document in &documents {
        let file = document.to_pdf(languages, workspace.clock.now(), None)?;
        files.push((file_name(document.kind.code(), &document.number, "pdf"), file));
    }
    let number = trade.transport.as_ref().map_or("", |one| one.number.as_str());
    files.push((
        file_name("documents", number, "xlsx"),
        render::to_xlsx(&documents, languages)?,
    ));
    for (name, content) in shared_files(workspace, &shipment)? {
        let name = portable_name(&plain_name(name.trim_matches(['.', ' ']), "-._ ()"));
        files.push((format!("attachments/{name}"), content));
    }
    let archive = zip_files(files).map_err(|error| ErrorCode::ProgramFault.with("what", error))?;
    language::remember(workspace, &trade, &language);
    Ok(GeneratedFile::inline(file_name("documents", number, "zip"), &archive))
}

/// The files are compressed already. Equal names are numbered.
pub fn zip_files(files: Vec<(String, Vec<u8>)>) -> zip::result::ZipResult<Vec<u8>> {
    let (mut archive, mut taken) = (ZipWriter::new(Cursor::new(Vec::new())), BTreeSet::new());
    for (name, content) in files {
        let (stem, extension) = name.split_at(name.rfind('.').unwrap_or(name.len()));
        let (mut unique, mut count) = (name.clone(), 1);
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
