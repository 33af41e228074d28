//! Tells Home what the website lacks: uploads that wait or fail, and the pages of printed labels and slips.

use super::types::PrintedCodes;
use base::error::Result;
use goods::labels::address::base_url;
use goods::passport::online::{self, types::WebsiteStatus};
use goods::passport::printed::{CodeStatus, Printed, is_served};
use ledger::Subject;
use trade::consumers::{self, types::ParcelStage};
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::home_types::Home;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::query::pending::PendingView;

/// Whether the QR code on an order's packing slip leads to a page. An erased or cancelled order needs none.
fn slip_status(pending: &PendingView<'_>, subject: &Subject) -> Result<CodeStatus> {
    let Some(order) = consumers::read(pending, subject)? else {
        return Ok(CodeStatus::Settled);
    };
    if order.consumer.is_none() || order.stage == ParcelStage::Cancelled {
        return Ok(CodeStatus::Settled);
    }
    if order.shipment.is_none() {
        return Ok(CodeStatus::NotDue);
    }
    Ok(super::online::state(pending, &order)?.into())
}

/// The printed codes whose pages are not known to be online, at most `most` of each kind.
pub(super) fn printed_codes(workspace: &Workspace, most: usize) -> Result<PrintedCodes> {
    if is_served(workspace)? {
        return Ok(PrintedCodes::default());
    }
    let pending = workspace.pending();
    let label_status = |goods: &Subject| online::passport_state(workspace, goods).map(CodeStatus::from);
    let labels = Printed::Labels.unconfirmed(workspace, most, label_status)?;
    let slips = Printed::Slips.unconfirmed(workspace, most, |order| slip_status(&pending, order))?;
    let rows = labels.iter().map(|goods| names::row(workspace, goods));
    Ok(PrintedCodes {
        labels: rows.collect::<Result<_>>()?,
        slips,
    })
}

/// A waiting recall comes first on Home. One more entry gives the gravest state of the uploads: failed, held up because
/// this computer uploads and is locked, or merely waiting.
fn add_uploads(workspace: &Workspace, website: &WebsiteStatus, home: &mut Home) {
    let entry = |code: &str, count: u32| home_entry(code, None, None, &[("count", count.to_string())]);
    if website.recalls_waiting > 0 {
        home.now.insert(0, entry("website-recall", website.recalls_waiting));
    }
    if website.error.is_some() {
        home.now.push(home_entry("website-failed", None, None, &[]));
    } else if website.waiting > 0 && website.is_uploader && workspace.is_locked() {
        home.now.push(home_entry("website-locked", None, None, &[]));
    } else if website.waiting > website.recalls_waiting {
        let code = if website.is_uploader {
            "website-uploading"
        } else {
            "website-waiting"
        };
        home.waiting.push(entry(code, website.waiting));
    }
}

/// Adds the state of the uploads, or without connected storage the printed codes that may lead nowhere.
pub fn add_home_entries(workspace: &Workspace, home: &mut Home) -> Result<()> {
    let website = online::status(workspace)?;
    if let Some(connected) = &website.base_url {
        add_uploads(workspace, &website, home);
        // Codes are printed with another address than the one to which pages are uploaded.
        if let Some(printed) = base_url(workspace)?.filter(|printed| printed != connected) {
            let values = [("printed", printed), ("connected", connected.clone())];
            home.now.push(home_entry("website-address", None, None, &values));
        }
        return Ok(());
    }
    let printed = printed_codes(workspace, 1)?;
    if !printed.labels.is_empty() {
        home.now.push(home_entry("website-labels", None, None, &[]));
    }
    if !printed.slips.is_empty() {
        home.now.push(home_entry("website-slips", None, None, &[]));
    }
    Ok(())
}
