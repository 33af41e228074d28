//! Product passports: web pages that hold the public evidence of goods and verify it in the reader's browser
//! (protocol section 37).
//!
//! This file prepares goods for publishing (`settle`) and reports a passport's status. A *notice* is a signed recall
//! that a page carries beside its evidence until the validators confirm it.

pub mod calls;
pub mod certificate_files;
pub mod content;
pub mod copy;
pub mod did_web;
mod export;
pub mod folder_pages;
pub mod former_pages;
mod journey;
pub mod left_behind;
pub mod lost_recalls;
pub mod moved;
pub(crate) mod notices;
pub mod online;
pub(crate) mod page;
pub(crate) mod page_cache;
pub(crate) mod page_check;
mod page_file;
mod page_signature;
pub mod partners;
pub mod printed;
pub mod published;
mod released_pages;
pub mod responsible;
pub mod site;
pub mod storage;
pub mod translations;
pub mod types;
pub mod website;
pub mod witnesses;

pub(crate) use page_file::{render, render_unsigned};

use crate::conformity::certificate_file;
use crate::data_sheets::supplied_serials;
use crate::supply_chain::goods::our_goods;
use crate::supply_chain::receiving::receipts;
use crate::supply_chain::stocks::Stock;
use crate::supply_chain::{links, lot_identity, serial_numbers};
use crate::{data_sheets, labels};
use base::error::{ErrorCode, Result, UserError};
use base::logging::warn_on_error;
use base::platform::file_name;
use base::replies::GeneratedFile;
use ledger::Subject;
use page::PageData;
use std::collections::BTreeSet;
use systems::{HasSubjectType, SubjectType};
use types::{PassportShipment, PassportStatus, PassportWitness};
use workspace::open_ledger::Workspace;
use workspace::reads::if_on_this_device;
use workspace::records::details::Declaration;
use workspace::records::private::find_record;
use workspace::records::submit::POLL_INTERVAL;
use workspace::signing::review::sign_changes;

/// The types of sealed details and publications that are declared here.
pub const DETAILS: &[Declaration] = &[
    crate::publications::declaration::<content::PublishedContent>(),
    Declaration::of::<content::Picture>(),
    Declaration::of::<former_pages::Batch>(),
    crate::publications::declaration::<journey::Journey>(),
    Declaration::of::<journey::Chosen>(),
    crate::publications::declaration::<notices::NoticeKeys>(),
    Declaration::of::<responsible::ResponsibleFirm>(),
    crate::publications::declaration::<certificate_file::CertificateFile>(),
    Declaration::of::<partners::Permissions>(),
    crate::publications::declaration::<translations::Translations>(),
    Declaration::of::<witnesses::Shown>(),
    Declaration::of::<witnesses::Testimonies>(),
    crate::publications::declaration::<witnesses::Witnesses>(),
];

/// How often the outbox is polled for records that a passport must include: five seconds.
const CONFIRMATION_POLLS: u32 = 250;

/// The product of goods, if it belongs to the same firm as the goods. For a product, the product itself.
fn own_product(workspace: &Workspace, goods: &Subject) -> Result<Option<Subject>> {
    if goods.is_a(SubjectType::Product) {
        return Ok(Some(goods.clone()));
    }
    Ok(links::product_of(workspace, goods)?.filter(|product| product.owner() == goods.owner()))
}

/// The goods whose page a label of `goods` leads to: for an item its lot, for a replaced lot its successor.
fn page_goods(workspace: &Workspace, goods: Subject) -> Result<Subject> {
    if !goods.is_a(SubjectType::Item) {
        return lot_identity::successor(workspace, goods);
    }
    Ok(links::unit_of(workspace, &goods)?.map_or(goods, |(lot, _)| lot))
}

/// Whether a supplier has recalled the goods while we have not, so that their page would wrongly show no recall.
pub(crate) fn lacks_suppliers_recall(workspace: &Workspace, goods: &Subject) -> Result<bool> {
    let recalled =
        if_on_this_device((workspace.systems.questions.recalled_by_suppliers)(workspace))?.unwrap_or_default();
    let is_named = recalled.iter().any(|(named, _)| named == goods);
    Ok(is_named && published::open_recalls(workspace, goods, &[])?.is_empty())
}

/// Brings the journey up to date and waits for our records about the goods, since evidence holds only confirmed ones. A
/// passport that leaves this computer must not lack a recall that was just signed; if that stays unconfirmed, the page
/// goes out with a notice.
fn settle(workspace: &Workspace, goods: &Subject) -> Result<()> {
    moved::require_here(workspace, goods)?;
    if lacks_suppliers_recall(workspace, goods)? {
        let number = lot_identity::carton_number(&workspace.pending(), goods)?;
        return Err(ErrorCode::PassportSuppliersRecall.with("value", number));
    }
    journey::refresh(workspace, goods)?;
    // A lot from an earlier release has not published its carton numbers. A locked workspace cannot sign them.
    if goods.is_a(SubjectType::Lot) && !workspace.is_locked() {
        let numbers = lot_identity::all_numbers(&workspace.pending(), goods)?;
        if let Some(change) = lot_identity::publish(workspace, goods, &numbers)? {
            sign_changes(workspace, vec![change])?;
        }
    }
    warn_on_error("publish the data sheet", publish_data_sheet(workspace, goods));
    warn_on_error("publish the keys for notices", notices::publish_keys(workspace, goods));
    if has_overdue_recall(workspace, goods)? {
        return Ok(());
    }
    match await_records(workspace, &[Some(goods.clone()), own_product(workspace, goods)?]) {
        // Warning consumers matters more than complete evidence, so the page goes out with the notice.
        Err(_) if !notices::unconfirmed(workspace, goods)?.is_empty() => Ok(()),
        confirmed => confirmed,
    }
}

/// Publishes the data sheets of goods and their product where the public values are out of date, as after a merge or a
/// migration. Also lists the serial numbers again if a supplier has corrected them.
fn publish_data_sheet(workspace: &Workspace, goods: &Subject) -> Result<()> {
    if supplied_serials::are_corrected(workspace, goods)? {
        supplied_serials::list(workspace, goods)?;
    }
    let mut changes = Vec::new();
    for subject in BTreeSet::from_iter(own_product(workspace, goods)?.iter().chain([goods])) {
        changes.extend(data_sheets::publication::changes(workspace, subject)?);
    }
    if !changes.is_empty() {
        sign_changes(workspace, changes)?;
    }
    Ok(())
}

/// The firms that have signed statements about a lot, or about the shipments that have brought or taken it.
fn witnesses_of(workspace: &Workspace, lot: &Subject, shipments: &[PassportShipment]) -> Result<Vec<PassportWitness>> {
    let permissions = partners::Permissions::read(workspace)?;
    let mut sources = vec![lot.clone()];
    sources.extend(receipts::delivery_of(&workspace.pending(), &Stock::new(lot, None))?);
    sources.extend(shipments.iter().map(|shipment| shipment.subject.clone()));
    let mut found: Vec<PassportWitness> = Vec::new();
    for source in &sources {
        for firm in if_on_this_device(witnesses::firms_of(workspace, source))?.unwrap_or_default() {
            if found.iter().all(|known| known.firm != firm) {
                found.push(PassportWitness {
                    name: workspace::query::names::display_name(workspace, &firm)?,
                    is_shown: permissions.of(workspace, &firm)?.witnesses == Some(true),
                    firm,
                });
            }
        }
    }
    Ok(found)
}

/// Whether a recall of the goods has been unconfirmed for longer than [`await_records`] waits. Without this check, each
/// lot of a recalled product would wait in vain.
fn has_overdue_recall(workspace: &Workspace, goods: &Subject) -> Result<bool> {
    let patience = i64::try_from((POLL_INTERVAL * CONFIRMATION_POLLS).as_millis()).unwrap_or(i64::MAX);
    for id in notices::unconfirmed(workspace, goods)? {
        let signed = find_record(workspace, &id)?.map(|record| record.claimed());
        if signed.is_some_and(|signed| signed.plus_millis(patience) < workspace.clock.now()) {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Waits until our recalls, and our records about `shown`, are confirmed.
fn await_records(workspace: &Workspace, shown: &[Option<Subject>]) -> Result<()> {
    let is_needed = |record: &ledger::Record| {
        record.kind().without_form() == systems::KindId::Recalled.name()
            || shown.iter().flatten().any(|one| record.subjects().contains(one))
    };
    for _ in 0..CONFIRMATION_POLLS {
        if !workspace.node.outbox()?.iter().any(is_needed) {
            return Ok(());
        }
        std::thread::sleep(POLL_INTERVAL);
    }
    Err(UserError {
        retry: true,
        ..ErrorCode::PassportUnconfirmed.into()
    })
}

/// What the page of a product or lot shows of its passport.
pub(crate) fn status(workspace: &Workspace, subject: &str) -> Result<PassportStatus> {
    let goods = page_goods(workspace, our_goods(workspace, subject)?)?;
    let product = own_product(workspace, &goods)?;
    let saved = product.as_ref().map(|product| content::read(workspace, product));
    let saved = saved.transpose()?.flatten();
    let entry = published::entry(workspace, &goods)?;
    let shipments = journey::choices(workspace, &goods)?;
    Ok(PassportStatus {
        is_saved: saved.is_some(),
        content: saved.map_or_else(|| content::proposal(workspace), |saved| Ok(saved.content))?,
        picture: content::picture(workspace, product.as_ref())?,
        responsible_firm: responsible::firm_of(workspace, &goods)?,
        product,
        base_url: match &entry {
            Some(entry) => Some(entry.base_url.clone()),
            None => labels::address::base_url(workspace)?,
        },
        folder: published::last_folder(workspace)?,
        published: entry.map(|entry| entry.view(workspace, &goods)).transpose()?,
        witnesses: witnesses_of(workspace, &goods, &shipments)?,
        public_files: certificate_files::of_goods(workspace, &goods)?.into_keys().collect(),
        shipments,
    })
}

/// The passport of goods, or of one unit of a lot, as one file.
pub(crate) fn file(workspace: &Workspace, subject: &str, serial: Option<&str>) -> Result<GeneratedFile> {
    let goods = our_goods(workspace, subject)?;
    let (goods, serial) = match goods.subject_type() {
        SubjectType::Item => {
            links::unit_of(workspace, &goods)?.map_or((goods, None), |(lot, serial)| (lot, Some(serial)))
        }
        _ => (goods, serial.map(|serial| serial.trim().to_owned())),
    };
    settle(workspace, &goods)?;
    let mut data = PageData::of(workspace, &goods)?;
    let mut number = lot_identity::carton_number(&workspace.pending(), &goods)?;
    if let Some(serial) = serial {
        if !serial_numbers::made(workspace, &goods, &serial)?.is_made() {
            return Err(ErrorCode::PassportNoSerial.at("serial").with("value", serial));
        }
        data = data.for_serial(workspace, &goods, &serial)?;
        number = format!("{number}-{serial}");
    }
    let name = file_name("passport", &number, "html");
    Ok(GeneratedFile::inline(name, render(workspace, &data)?.as_bytes()))
}
