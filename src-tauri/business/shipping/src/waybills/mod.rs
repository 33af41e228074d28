//! Makes transport documents, labels and status reports for one shipment or many.

pub mod calls;
pub(crate) mod customers;
pub mod live_page;
pub mod query;
pub mod render;
pub mod sscc;
mod status;
pub mod types;
mod units;

use crate::receiving;
use crate::receiving::types::SignedReceipt;
use base::error::{ErrorCode, Result};
use base::platform::file_name;
use base::replies::GeneratedFile;
use ledger::Subject;
use node::NumberKind;
use render::model::Waybill;
use render::{Issuer, TransportDocument};
use serde_json::json;
use std::collections::BTreeSet;
use systems::shared::goods::{Mode, PartyRef};
use systems::view::{RowFilter, Stage};
use trade::papers::letterhead;
use trade::papers::types::PaperFormat;
use trade::wording::Languages;
use types::{TransportFile, TransportOptions, TransportPaper, TransportPaperRequest};
use workspace::open_ledger::Workspace;
use workspace::query::days::today;
use workspace::query::shipments;
use workspace::records::details::Declaration;

/// The types of sealed details that are declared here.
pub const DETAILS: &[Declaration] = &[
    Declaration::of::<live_page::Linked>(),
    Declaration::of::<sscc::Counter>(),
];

/// Shipments in one file.
const MAX_SHIPMENTS: usize = 2_000;

fn issuer(workspace: &Workspace, language: &str) -> Result<Issuer> {
    Ok(Issuer {
        words: Languages::parse(language)?,
        firm: trade::orders::letterhead::letterhead(workspace, &PartyRef::Party(workspace.party()), None)?,
        stationery: letterhead::stationery(workspace)?,
        time: workspace.clock.now(),
    })
}

fn read_all(workspace: &Workspace, shipments: &[Subject]) -> Result<Vec<Waybill>> {
    if shipments.len() > MAX_SHIPMENTS {
        return Err(ErrorCode::WaybillTooMany.at("shipments").with("most", MAX_SHIPMENTS));
    }
    let pending = workspace.pending();
    shipments.iter().map(|one| query::read(&pending, one)).collect()
}

/// The shipment with this subject or number.
fn find(workspace: &Workspace, text: &str) -> Result<Subject> {
    if let Ok(subject) = text.parse() {
        return Ok(subject);
    }
    let mut found = shipments::numbered(workspace, &[text.to_owned()])?.concat();
    found.retain(|(kind, _)| matches!(kind, NumberKind::Number));
    match found.as_slice() {
        [(_, row)] => Ok(row.subject.clone()),
        _ => Err(ErrorCode::UnknownSubject.at("shipments").with("value", text)),
    }
}

/// The open shipments of one run of a train or voyage.
fn on_board(workspace: &Workspace, conveyance: &str, run: Option<String>) -> Result<Vec<Subject>> {
    let filter = RowFilter {
        conveyance: Some(conveyance.to_owned()),
        run,
        ..RowFilter::default()
    };
    let rows = shipments::matching(workspace, filter, "open", MAX_SHIPMENTS as u32 + 1)?.rows;
    let transports = rows.iter().filter_map(|row| row.transport.as_ref());
    let runs: BTreeSet<&str> = transports.map(|one| one.run.as_deref().unwrap_or("\"\"")).collect();
    if runs.len() > 1 {
        let days = Vec::from_iter(runs).join(", ");
        return Err(ErrorCode::WaybillRuns
            .at("run")
            .with("value", conveyance)
            .with("expected", days));
    }
    Ok(rows.into_iter().map(|row| row.subject).collect())
}

/// The waybills of the named shipments and of those on the named train or vessel. Fails if one lacks the document.
fn requested(workspace: &Workspace, request: &TransportPaperRequest) -> Result<Vec<Waybill>> {
    let carried = match &request.conveyance {
        Some(conveyance) => on_board(workspace, conveyance, request.run.clone())?,
        None => Vec::new(),
    };
    let named = request.shipments.iter().map(|text| find(workspace, text));
    let subjects = named.chain(carried.into_iter().map(Ok)).take(MAX_SHIPMENTS + 1);
    let mut subjects = subjects.collect::<Result<Vec<_>>>()?;
    let mut seen = BTreeSet::new();
    if subjects.len() <= MAX_SHIPMENTS {
        subjects.retain(|subject| seen.insert(subject.clone()));
    }
    let mut waybills = read_all(workspace, &subjects)?;
    if request.paper == TransportPaper::Manifest {
        waybills.sort_by_cached_key(|one| (one.view.number.len(), one.view.number.clone()));
    }
    if waybills.is_empty() {
        return Err(ErrorCode::WaybillNoShipments.at("shipments"));
    }
    for waybill in &waybills {
        if let Some(code) = obstacle(workspace, waybill, request.paper)? {
            return Err(code.at("shipments").with("value", &waybill.view.number));
        }
    }
    Ok(waybills)
}

/// Why a shipment has no document of this type.
fn obstacle(workspace: &Workspace, waybill: &Waybill, paper: TransportPaper) -> Result<Option<ErrorCode>> {
    let has_pallets = || -> Result<bool> {
        let shipment = &waybill.view.subject;
        Ok(!waybill.packing.pallets.is_empty() || !receiving::query::pallets(workspace, shipment)?.is_empty())
    };
    Ok(match paper {
        _ if waybill.view.stage == Stage::Cancelled => Some(ErrorCode::WaybillCancelled),
        TransportPaper::CimSmgs if waybill.stretches(Mode::Rail).next().is_none() => Some(ErrorCode::WaybillNoRail),
        TransportPaper::Labels if waybill.totals.packages == 0 => Some(ErrorCode::WaybillNoPackages),
        TransportPaper::PalletList | TransportPaper::PalletLabels if !has_pallets()? => {
            Some(ErrorCode::WaybillNoPallets)
        }
        _ => None,
    })
}

/// The documents that can be printed for a shipment. The manifest is left out, since it covers several shipments.
pub(crate) fn options(workspace: &Workspace, shipment: &Subject) -> Result<TransportOptions> {
    use types::TransportPaper::{CimSmgs, Cmr, Labels, PalletLabels, PalletList, ProofOfDelivery};
    let waybill = query::read(&workspace.pending(), shipment)?;
    let mut papers = Vec::new();
    for paper in [Cmr, CimSmgs, Labels, PalletLabels, PalletList, ProofOfDelivery] {
        if obstacle(workspace, &waybill, paper)?.is_none() {
            papers.push(paper);
        }
    }
    let customers = status::customers_of(workspace, &waybill)?;
    Ok(TransportOptions { papers, customers })
}

/// The goods receipt that counts for a shipment, with its attached files.
fn final_receipt(workspace: &Workspace, waybill: &Waybill) -> Result<Option<Box<SignedReceipt>>> {
    let receipts = receiving::receipts(workspace, &waybill.view.subject)?;
    Ok(receiving::outcome::final_receipt(&waybill.view, receipts).map(Box::new))
}

/// One file with the requested document for each shipment.
pub(crate) fn print(workspace: &Workspace, request: &TransportPaperRequest) -> Result<TransportFile> {
    let issuer = issuer(workspace, &request.language)?;
    let waybills = requested(workspace, request)?;
    let notes = waybills.iter().filter(|_| request.paper == TransportPaper::Cmr);
    let boxes: BTreeSet<u8> = notes.flat_map(|one| issuer.incomplete_cmr_boxes(one)).collect();
    Ok(TransportFile {
        file: write_file(workspace, request, &issuer, &waybills)?,
        incomplete_boxes: boxes.into_iter().collect(),
    })
}

fn write_file(
    workspace: &Workspace,
    request: &TransportPaperRequest,
    issuer: &Issuer,
    waybills: &[Waybill],
) -> Result<GeneratedFile> {
    let format = request.format.unwrap_or_default();
    let number = match (waybills, &request.conveyance) {
        ([one], _) => one.view.number.clone(),
        (_, Some(conveyance)) => conveyance.clone(),
        _ => today(workspace).to_string(),
    };
    let name = |ending| file_name(json!(request.paper).as_str().unwrap_or_default(), &number, ending);
    let pending = workspace.pending();
    let unconfirmed: BTreeSet<String> = pending.outbox()?.iter().map(|record| record.id().to_string()).collect();
    let each = waybills.iter();
    let documents: Result<Vec<TransportDocument<'_>>> = match request.paper {
        TransportPaper::Cmr => Ok(each.map(TransportDocument::Cmr).collect()),
        TransportPaper::CimSmgs => Ok(each.map(TransportDocument::RailDataSheet).collect()),
        TransportPaper::Manifest => Ok(vec![TransportDocument::Manifest(waybills)]),
        TransportPaper::PalletList => each
            .map(|one| Ok(TransportDocument::PalletList(one, units::pallets(workspace, one)?)))
            .collect(),
        TransportPaper::ProofOfDelivery => each
            .map(|one| {
                Ok(TransportDocument::ProofOfDelivery(
                    one,
                    final_receipt(workspace, one)?,
                    &unconfirmed,
                ))
            })
            .collect(),
        TransportPaper::Labels | TransportPaper::PalletLabels if format == PaperFormat::Xlsx => {
            let error = ErrorCode::UnknownChoice.at("format");
            Err(error.with("value", "xlsx").with("expected", "pdf"))
        }
        TransportPaper::Labels | TransportPaper::PalletLabels => {
            let labels = units::labels(workspace, waybills, request)?;
            let file = issuer.write_labels(&labels, request.stock.unwrap_or_default())?;
            return Ok(GeneratedFile::inline(name("pdf"), &file));
        }
    };
    Ok(match format {
        PaperFormat::Pdf => GeneratedFile::inline(name("pdf"), &issuer.write_pdf(&documents?)?),
        PaperFormat::Xlsx => GeneratedFile::inline(name("xlsx"), &issuer.write_xlsx(&documents?)?),
    })
}
