//! Customs declarations for a selection: 9610 from China and H7 or H1 into the EU.
//!
//! They use the writers, checks and product details of filings, but a parcel has no filing record: that would show its
//! tracking number to validators. What was declared is sealed with the order, and the files are not kept. It is
//! signed only once the caller has saved the files, so no failure leaves a parcel declared without them.

pub(crate) mod boxes;
pub mod calls;
pub(crate) mod dangerous_goods;
mod declared;
mod draft;
mod entries;
mod export;
mod exporter_address;
mod full;
mod import;
mod items;
mod parcel;
pub(crate) mod postal;
pub(crate) mod route;
mod run;
mod sheet;
pub mod status;
pub mod types;

pub(crate) use declared::forget_sent_from;
pub use declared::{PARCEL_UNDECLARED, ParcelCustoms, add_home_entries, is_declared};
pub use route::Route;

use crate::selection::CHUNK;
use base::error::{Result, UserError};
use base::replies::GeneratedFile;
use customs::messages::ceb;
use draft::Purpose;
use formats::day::Day;
use ledger::Subject;
use trade::papers::set::zip_files;
use types::{ParcelDeclarations, ParcelDeclareMode};
use workspace::local::settings;
use workspace::open_ledger::Workspace;
use workspace::records::compose::Composer;
use workspace::records::details::{Change, Declaration};
use workspace::records::private;
use workspace::records::submit::{signed_from_receipts, submit_with_timeout};

/// The types of sealed details that are declared here.
pub const DETAILS: &[Declaration] = &[
    Declaration::of::<types::ParcelDeclared>(),
    Declaration::of::<entries::Stored>(),
];

/// The numbers of China's CEB messages: order, waybill and declaration list.
const MESSAGE_CODES: [&str; 3] = ["303", "505", "603"];

fn preview(workspace: &Workspace, orders: Option<&[Subject]>, mode: ParcelDeclareMode) -> Result<ParcelDeclarations> {
    let output = run::run(workspace, orders, mode, Purpose::Preview)?;
    Ok(ParcelDeclarations {
        concerns: goods::concerns::review::of_shipments(workspace, &output.shipments),
        ..output.summary
    })
}

fn declare(
    workspace: &Workspace,
    orders: Option<&[Subject]>,
    mode: ParcelDeclareMode,
    is_archive: bool,
    export_day: Option<Day>,
) -> Result<ParcelDeclarations> {
    let output = run::run(workspace, orders, mode, Purpose::Files(export_day))?;
    let language = settings::language(&workspace.local_store)?;
    let time = file_time(workspace);
    let mut files = output.files;
    for (code, parts) in MESSAGE_CODES.into_iter().zip(output.messages) {
        // With the time in its name, a later message never replaces one that is yet to be sent.
        for (at, message) in (1_u32..).zip(ceb::bundle(&parts)) {
            files.push((format!("CEB{code}-{time}-{at}-unsigned.xml"), message.text.into_bytes()));
        }
    }
    for (name, rows) in [
        ("H7-list", output.declared_rows),
        ("H1-list", output.full_rows),
        ("for-broker", output.broker_rows),
    ] {
        if !rows.is_empty() {
            files.push((format!("{name}-{time}.xlsx"), sheet::write(rows, language)?));
        }
    }
    if is_archive && !files.is_empty() {
        files = vec![(
            format!("customs-{time}.zip"),
            zip_files(files).map_err(UserError::bad_reply)?,
        )];
    }
    Ok(ParcelDeclarations {
        files: files
            .into_iter()
            .map(|(name, content)| GeneratedFile::inline(name, &content))
            .collect(),
        written: output.written,
        ..output.summary
    })
}

fn file_time(workspace: &Workspace) -> String {
    workspace.clock.now().to_string().replace(['-', ':', '.'], "")
}

fn sign(workspace: &Workspace, changes: Vec<Change>) -> Result<()> {
    for changes in changes.chunks(CHUNK) {
        let (records, salted) = crate::selection::sign(workspace, &mut Composer::new(workspace), changes)?;
        private::store_openings(workspace, &records, salted)?;
        let receipts = submit_with_timeout(workspace, records)?;
        private::discard_refused(workspace, &receipts)?;
        signed_from_receipts(receipts)?;
    }
    workspace.node.wait_for_views();
    Ok(())
}
