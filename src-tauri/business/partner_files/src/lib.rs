//! Trade with firms on other ledgers: their files become our own orders, shipments, lots and recall notices. A file is
//! verified (`file`), planned as records (`intake`) and signed here. A sender is *pinned* once a person has confirmed
//! its code, after which its files may be imported unattended.

#[cfg(not(any(test, feature = "bindings")))]
extern crate no_bindings as ts_rs;

pub mod advice;
mod aliases;
mod answers;
mod attested;
mod bought_returns;
pub mod calls;
pub mod carbon_copies;
pub mod connections;
pub mod contents;
pub mod copies;
mod customs_data;
mod data_sheets;
pub mod describe;
mod documents;
mod echo;
pub mod file;
mod intake;
mod invoices;
mod late_lots;
mod late_orders;
mod late_shipments;
pub mod links;
mod lots;
pub mod members;
mod notices;
mod numbers;
mod order_threads;
mod orders;
mod packed;
mod plans;
mod products;
pub mod receipt_changes;
mod receipts;
pub mod renumbering;
mod returns;
mod senders;
pub mod sending;
pub mod serial_search;
mod serials;
mod shipments;
mod statements;
mod third_firms;
pub mod types;
mod witnesses;

use base::convert::{decode_base64, parse_anchor};
use base::error::{ErrorCode, Result, UserError};
use base::logging::warn_on_error;
use file::PartnerFile;
use formats::spelling::spelling_key;
use intake::Intake;
use parking_lot::Mutex;
use shipping::tracking;
use systems::shared::goods::LocalText;
use types::{EntryKind, PartnerFileChoices, PartnerFileOutcome, PartnerFileReport};
use workspace::local::import_history;
use workspace::open_ledger::Workspace;
use workspace::query::{names, twins};
use workspace::records::details::Declaration;
use workspace::signing::plan::Plan;
use workspace::signing::review;

/// The types of sealed details that are declared here.
pub const DETAILS: &[Declaration] = &[
    Declaration::of::<workspace::query::booking::Booking>(),
    Declaration::of::<late_lots::Statement>(),
    Declaration::of::<links::Links>(),
    Declaration::of::<links::Target>(),
    Declaration::of::<lots::OwnLotNumbers>(),
    Declaration::of::<plans::Adopted>(),
    Declaration::of::<senders::Pin>(),
    Declaration::of::<sending::SentAdvice>(),
];

/// Held from planning to signing, so that the window and the watched folder do not both find a file new.
#[derive(Default)]
struct Importing(Mutex<()>);

fn share_a_name(one: &LocalText, other: &LocalText) -> bool {
    one.texts()
        .any(|name| other.texts().any(|text| spelling_key(text) == spelling_key(name)))
}

/// Verifies a file. Refuses our own, and one from a member of our alliance with which we have not traded by file.
fn read(workspace: &Workspace, bytes: Vec<u8>, choices: &PartnerFileChoices) -> Result<PartnerFile> {
    let file = aliases::resolve(workspace, PartnerFile::read(bytes)?)?;
    // A partner that has joined under a new party is linked only after one more file.
    let is_member = file.network == workspace.node.network() && file.advice.head.former.is_none();
    if (is_member && twins::partner_of(workspace, &file.party)?.is_none()) || file.party == workspace.party() {
        return Err(ErrorCode::PartnerFileSameLedger.into());
    }
    match &choices.anchor {
        Some(anchor) if parse_anchor(&decode_base64(anchor, "anchor")?)?.network() != file.network => {
            Err(ErrorCode::PartnerFileOtherAnchor.at("anchor"))
        }
        _ => Ok(file),
    }
}

/// What [`import_bytes`] would do.
fn preview(workspace: &Workspace, bytes: Vec<u8>, choices: &PartnerFileChoices) -> Result<PartnerFileReport> {
    let file = read(workspace, bytes, choices)?;
    preview_file(workspace, &file, choices)
}

fn preview_file(workspace: &Workspace, file: &PartnerFile, choices: &PartnerFileChoices) -> Result<PartnerFileReport> {
    let mut plan = Plan::new(workspace);
    let mut report = Intake::plan(&mut plan, file, choices)?.report;
    report.warnings.extend(plan.refusal()?);
    Ok(report)
}

/// An answer on Home has no preview, so a mistyped article number would add a product unnoticed.
fn require_chosen_products(workspace: &Workspace, file: &PartnerFile, choices: &PartnerFileChoices) -> Result<()> {
    let Some(chosen) = &choices.products else { return Ok(()) };
    let mut products = preview_file(workspace, file, choices)?.products.into_iter();
    match products.find(|product| product.known_as.is_none() && chosen.contains_key(&product.theirs)) {
        Some(unknown) => Err(ErrorCode::ConnectionsNoProduct
            .at("products")
            .with("value", unknown.ours)),
        None => Ok(()),
    }
}

/// Signs what a file of a confirmed sender calls for. The same file again changes nothing.
fn import_bytes(
    workspace: &Workspace,
    name: &str,
    bytes: Vec<u8>,
    choices: &PartnerFileChoices,
) -> Result<PartnerFileReport> {
    let file = read(workspace, bytes, choices)?;
    let can_ask = true;
    import_file(workspace, name, &file, choices, can_ask)
}

/// Imports a verified file. With `can_ask`, goods that may be a return stop the import until the user has answered.
fn import_file(
    workspace: &Workspace,
    name: &str,
    file: &PartnerFile,
    choices: &PartnerFileChoices,
    can_ask: bool,
) -> Result<PartnerFileReport> {
    let importing = workspace.extension::<Importing>();
    let _alone = importing.0.lock();
    let mut plan = Plan::new(workspace);
    let Intake {
        mut report,
        statuses,
        receipts,
        late_orders,
        ..
    } = Intake::plan(&mut plan, file, choices)?;
    if let Some(conflict) = report.conflict.take()
        && !choices.overrides_conflict()
    {
        return Err(conflict);
    }
    // Anybody can sign a file under any name, so a new sender needs its compared code or its network's anchor.
    if !report.pinned && choices.anchor.is_none() && choices.code.as_ref() != Some(&report.code) {
        return Err(ErrorCode::PartnerFileUnconfirmed.with("code", &report.code));
    }
    let mut warnings = report.warnings.iter();
    if let Some(question) = warnings.find(|one| can_ask && one.code == ErrorCode::PartnerFileMayBeReturned) {
        return Err(question.clone());
    }
    let prepared = if plan.added.is_empty() {
        None
    } else {
        Some(plan.review()?)
    };
    import_history::record(workspace, name, "evidence", None, |workspace| {
        if let Some(prepared) = prepared {
            review::sign(workspace, &prepared.review, None)?;
        }
        // The sender's corrections overwrite what we have; its other statuses do not.
        for (events, overwrite) in [(&statuses.corrections, true), (&statuses.stated, false)] {
            if events.is_empty() {
                continue;
            }
            let outcome = tracking::apply(workspace, name, events, overwrite)?;
            let open = outcome.conflicts + outcome.unmatched;
            if open > 0 {
                report.warnings.push(ErrorCode::PartnerFileStatuses.with("value", open));
            }
        }
        let received = receipts
            .into_iter()
            .map(|receipt| (names::number_of(&receipt.order), receipts::sign(workspace, receipt)));
        let linked = late_orders
            .into_iter()
            .map(|late| (names::number_of(&late.shipment), late_orders::sign(workspace, late)));
        for (number, signed) in received.chain(linked) {
            let kept = ErrorCode::PartnerFileKept.with("number", number);
            match signed {
                Err(error) if error.is_storage_failure() => return Err(error),
                Err(error) => report.warnings.extend([kept, error]),
                Ok(()) => {}
            }
        }
        Ok(report)
    })
}

/// Takes a file of the watched folder. Returns none, and signs nothing, if a person must look at it first.
pub fn take_unattended(
    workspace: &Workspace,
    name: &str,
    bytes: Vec<u8>,
    confirmed_only: bool,
) -> Result<Option<PartnerFileReport>> {
    let choices = PartnerFileChoices::default();
    let planned = preview(workspace, bytes.clone(), &choices)?;
    let is_clear = !needs_person(&planned) && (!confirmed_only || planned.warnings.is_empty());
    is_clear
        .then(|| import_bytes(workspace, name, bytes, &choices))
        .transpose()
}

/// Does what follows from the files that were taken, and from our own changes to their subjects.
fn follow_up(workspace: &Workspace) {
    answers::follow_reports(workspace);
    warn_on_error(
        "publish witness statements",
        goods::passport::witnesses::publish_outdated(workspace),
    );
}

/// Whether a file that nobody has chosen must wait for a person. A customer's new order always does, since entering it
/// binds us to its prices and dates.
fn needs_person(planned: &PartnerFileReport) -> bool {
    let mut entries = planned.entries.iter();
    let is_new_sale = entries.any(|entry| entry.kind == EntryKind::Sale && entry.outcome == PartnerFileOutcome::New);
    is_new_sale || !planned.pinned || planned.conflict.is_some() || !planned.warnings.iter().all(is_repeated_later)
}

/// Whether an error is temporary and no fault of the file, so that the import is simply tried again.
fn is_passing(error: &UserError) -> bool {
    let codes = ["node.clock-jump", "node.halted", "node.stopped", "shared.hearers"];
    error.is_storage_failure() || error.retry || codes.contains(&error.code.as_str())
}

/// Whether a file has been overtaken, so that nobody needs to look at it.
fn is_outdated(error: &UserError) -> bool {
    error.code == ErrorCode::PartnerFileOlder || error.code == ErrorCode::PartnerFileFormerForwarder
}

/// Whether Home or a page repeats a warning, so that it need not hold up a file.
fn is_repeated_later(warning: &UserError) -> bool {
    customs_data::is_difference(warning) || warning.code == ErrorCode::PartnerFileSerialsOmitted
}
