//! Receives a shipment: counts its packages by scanner, signs the receipt with the records that follow from it, and
//! repacks packages into pallets.

pub mod calls;
mod count;
mod expected;
pub mod outcome;
pub(crate) mod query;
mod receipt;
mod records;
pub(crate) mod recount;
mod scan;
pub(crate) mod shortage;
pub(crate) mod types;

use base::error::{ErrorCode, Result};
use count::Count;
use expected::Expected;
use ledger::Subject;
use parking_lot::Mutex;
use query::Repacking;
use std::collections::BTreeSet;
use std::sync::Arc;
use systems::Payload;
use systems::marketplace::records::Received;
use systems::view::Stage;
use types::{
    CountChange, CountOf, CountSheet, GoodsReceipt, ReceiptInput, ReceiptPreview, ReceivingPage, RepackedPallet,
    ScanAnswer, SealFinding, SignedReceipt,
};
use workspace::attachments;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::records::details::{self, Change, Declaration};
use workspace::records::private::find_record;
use workspace::signing::review;
use workspace::signing::types::SignResult;

/// The types of sealed details that are declared here.
pub const DETAILS: &[Declaration] = &[
    Declaration::of::<types::GoodsReceipt>(),
    Declaration::of::<query::Repacking>(),
    Declaration::of::<outcome::ReportedCounts>(),
];

/// What the latest count expects, so that a scan need not read the shipment. Its lock also puts the changes of counts
/// in order.
type Latest = Mutex<Option<Cached>>;

struct Cached {
    count_id: String,
    height: u64,
    expected: Arc<Expected>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Read {
    Fresh,
    /// May miss the unconfirmed records since the last call.
    Cached,
}

/// Runs `work` on a count.
fn with_count<T>(
    workspace: &Workspace,
    of: &CountOf,
    read: Read,
    work: impl FnOnce(&mut Count, &Expected) -> Result<T>,
) -> Result<T> {
    let latest = workspace.extension::<Latest>();
    let mut latest = latest.lock();
    let mut count = Count::load(workspace, of)?;
    let height = workspace.height();
    let expected = match latest.take() {
        Some(cached)
            if read == Read::Cached
                && cached.count_id == count.id
                && cached.height == height
                && cached.expected.pasted == count.pasted =>
        {
            cached.expected
        }
        _ => Arc::new(Expected::load(workspace, &of.shipment, &count.pasted)?),
    };
    *latest = Some(Cached {
        count_id: count.id.clone(),
        height,
        expected: Arc::clone(&expected),
    });
    // Repacking puts every scan on a pallet, so it starts with the next free number.
    if count.is_repacking && count.pallet.is_none() {
        count.pallet = Some(expected.last_pallet.saturating_add(1));
    }
    work(&mut count, &expected)
}

fn sheet_of(workspace: &Workspace, count: &Count, expected: &Expected) -> Result<CountSheet> {
    Ok(CountSheet {
        draft: count.id.clone(),
        number: expected.view.number.clone(),
        progress: count.progress(expected),
        place: records::likely_place(workspace, expected)?,
        is_open_return: expected.is_open_return,
        pasted: count.pasted.clone(),
        values: count.form.clone(),
        attached: count.attached.clone(),
    })
}

/// A count as it was left; a new one is not stored before its first change.
pub(crate) fn sheet(workspace: &Workspace, of: &CountOf) -> Result<CountSheet> {
    with_count(workspace, of, Read::Fresh, |count, expected| {
        sheet_of(workspace, count, expected)
    })
}

/// Adds a scan to a count and stores it.
pub(crate) fn scan(workspace: &Workspace, of: &CountOf, code: &str) -> Result<ScanAnswer> {
    with_count(workspace, of, Read::Cached, |count, expected| {
        let mut reloaded = None;
        // One of our own plain labels shows how all packages are marked, so those marks become the expected list.
        if let Some(marks) = expected.plain_codes(&scan::read_mark(code)?) {
            count.pasted = marks;
            count.match_marks(reloaded.insert(Expected::load(workspace, &of.shipment, &count.pasted)?));
        }
        let answer = scan::add(workspace, count, reloaded.as_ref().unwrap_or(expected), code)?;
        count.save(workspace, &expected.view).map(|()| answer)
    })
}

/// Changes a count and stores it.
pub(crate) fn change(workspace: &Workspace, of: &CountOf, change: CountChange) -> Result<CountSheet> {
    with_count(workspace, of, Read::Cached, |count, expected| {
        let mut reloaded = None;
        match change {
            CountChange::Undo {} => count.undo(),
            CountChange::Condition { mark, item, condition } => count.set_condition(&mark, item.as_ref(), condition),
            CountChange::NextPallet {} => count.start_pallet(expected),
            CountChange::Form { values, attached } => {
                count.form = values;
                count.attached = attached;
            }
            CountChange::Expect { text } => {
                count.pasted = scan::read_list(&text)?;
                count.match_marks(reloaded.insert(Expected::load(workspace, &of.shipment, &count.pasted)?));
            }
        }
        count.save(workspace, &expected.view)?;
        sheet_of(workspace, count, reloaded.as_ref().unwrap_or(expected))
    })
}

/// The goods receipts for the shipment's purchase orders. Only a complete count without findings gives any. `steps` are
/// the records that are signed before them.
fn purchase_counts(
    workspace: &Workspace,
    expected: &Expected,
    receipt: &GoodsReceipt,
    steps: &[Payload],
) -> Result<Vec<Received>> {
    let has_findings = receipt.short + receipt.damaged + receipt.surplus > 0
        || receipt.weight_differs
        || matches!(receipt.seal, SealFinding::Differs | SealFinding::Broken);
    let delivers = steps.iter().any(|step| matches!(step, Payload::Delivered(_)));
    // Goods that we take over without delivering them are still on their way.
    let view = &expected.view;
    let is_passing = !delivers
        && view.stage != Stage::Delivered
        && (!steps.is_empty() || expected.shipment.owner() == Some(workspace.party()));
    if has_findings || is_passing || receipt.awaited.is_some() || receipt.counted == 0 {
        return Ok(Vec::new());
    }
    trade::purchases::complete_counts(workspace, &expected.shipment, &receipt.at, delivers)
}

/// Whether there are scans, or a typed number of packages. Until then nobody has said that anything is missing.
fn is_counted(count: &Count, input: &ReceiptInput) -> bool {
    !count.entries.is_empty() || input.unscanned.is_some()
}

/// The receipt that a count and an input would give, and what is signed with it.
pub(crate) fn preview(workspace: &Workspace, of: &CountOf, input: &ReceiptInput) -> Result<ReceiptPreview> {
    with_count(workspace, of, Read::Cached, |count, expected| {
        if !is_counted(count, input) {
            return Err(ErrorCode::ReceiptNothingCounted.into());
        }
        let receipt = receipt::build(workspace, count, expected, input)?;
        let records::ReceiptSteps { steps, may_deliver } =
            records::steps(workspace, count, expected, &receipt, input.delivers)?;
        let purchases = purchase_counts(workspace, expected, &receipt, &steps)?;
        let orders = Vec::from_iter(purchases.iter().map(|received| names::number_of(&received.order)));
        let mut records = Vec::new();
        let mut exceptions = Vec::new();
        for step in steps {
            match step {
                Payload::ExceptionRaised(raised) => exceptions.push(raised.code),
                other => records.push(other.kind().as_str().to_owned()),
            }
        }
        let readers = details::other_parties(workspace, &of.shipment)?;
        let readers = readers.iter().map(|party| names::party_name(workspace, party));
        Ok(ReceiptPreview {
            receipt,
            records,
            exceptions,
            may_deliver,
            orders: Some(orders).filter(|orders| !orders.is_empty()),
            readers: readers.collect::<Result<_>>()?,
        })
    })
}

/// The record of our pallets after a count; none if it put nothing on a pallet.
fn repacking(workspace: &Workspace, shipment: &Subject, count: &Count) -> Result<Option<Change>> {
    let built = count.pallets();
    if built.is_empty() {
        return Ok(None);
    }
    let moved: BTreeSet<&String> = built.values().flatten().collect();
    let mut pallets = query::pallets(workspace, shipment)?;
    for pallet in &mut pallets {
        pallet.marks.retain(|mark| !moved.contains(mark));
    }
    for (number, marks) in built {
        match pallets.iter_mut().find(|pallet| pallet.number == number) {
            Some(pallet) => pallet.marks.extend(marks),
            None => pallets.push(RepackedPallet { number, marks }),
        }
    }
    details::change(workspace, shipment, &Repacking { pallets }).map(Some)
}

/// Signs what a count ends in, and discards the count.
pub(crate) fn sign(
    workspace: &Workspace,
    of: &CountOf,
    input: &ReceiptInput,
    attached: Vec<String>,
) -> Result<SignResult> {
    with_count(workspace, of, Read::Fresh, |count, expected| {
        let mut changes: Vec<Change> = repacking(workspace, &of.shipment, count)?.into_iter().collect();
        if !count.is_repacking && is_counted(count, input) {
            let receipt = receipt::build(workspace, count, expected, input)?;
            let mut steps = records::steps(workspace, count, expected, &receipt, input.delivers)?.steps;
            if input.receives_orders.unwrap_or(false) {
                let received = purchase_counts(workspace, expected, &receipt, &steps)?;
                steps.extend(received.into_iter().map(Payload::GoodsReceived));
            }
            changes.splice(0..0, steps.into_iter().map(|step| (step, Default::default())));
            // Last, since files are attached to the last record.
            changes.push(details::change(workspace, &of.shipment, &receipt)?);
        }
        if changes.is_empty() {
            return Err(ErrorCode::ReceiptNothingCounted.into());
        }
        let (payloads, private): (Vec<_>, Vec<_>) = changes.into_iter().unzip();
        let reviewed = review::review(workspace, &payloads, attached, &private)?;
        review::sign(workspace, &reviewed.review, Some(&count.id))
    })
}

/// The receipts of a shipment with their files, oldest first.
pub(crate) fn receipts(workspace: &Workspace, shipment: &Subject) -> Result<Vec<SignedReceipt>> {
    let mut receipts = query::receipts(workspace, shipment)?;
    for receipt in &mut receipts {
        let record = receipt.record.parse().map_err(|_| ErrorCode::BadRecord)?;
        // A corrected receipt keeps the files of those that it replaces, but only if the same firm signed them.
        for version in receipt.receipt.replaces.iter().flatten().chain([&record]) {
            if find_record(workspace, version)?.is_some_and(|found| found.party().to_string() == receipt.party) {
                receipt.documents.extend(attachments::for_record(workspace, version)?);
            }
        }
    }
    Ok(receipts)
}

/// The receipts and pallets of a shipment.
pub(crate) fn page(workspace: &Workspace, shipment: Subject) -> Result<ReceivingPage> {
    Ok(ReceivingPage {
        receipts: receipts(workspace, &shipment)?,
        pallets: query::pallets(workspace, &shipment)?,
        is_counting: Count::load(workspace, &CountOf { shipment, repack: None })?.is_stored,
    })
}
