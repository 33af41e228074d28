//! Types of the calls that count a shipment's packages, sign its receipt and repack it into pallets.

use ledger::Subject;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use systems::logistics::records::ExceptionCode;
use systems::shared::goods::{EventTime, LocalText, Place};
use systems::view::Row;
use ts_rs::TS;
use workspace::attachments::types::DocumentLine;

/// Names one of our counts in progress. A shipment has at most one for each purpose.
#[derive(Clone, Debug, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct CountOf {
    /// The shipment.
    pub shipment: Subject,
    /// True if the count ends in pallets alone, without a receipt.
    pub repack: Option<bool>,
}

/// What the clerk found a scanned package or item to be.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum PackageCondition {
    /// In order.
    #[default]
    Good,
    /// There, but damaged.
    Damaged,
    /// Not part of this shipment.
    Foreign,
}

/// A package or a serialised item in a count.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[ts(optional_fields)]
pub struct CountEntry {
    /// The package's mark, or the item's serial number.
    pub mark: String,
    /// The item, if it is one. Items do not count as packages.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub item: Option<Subject>,
    /// Its condition.
    pub condition: PackageCondition,
    /// The pallet that it was put on.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pallet: Option<u32>,
    /// The number of the scan that added it; the label of a pallet adds several.
    pub scan: u32,
}

/// A change of a count other than a scan.
#[derive(Clone, Debug, Deserialize, TS)]
#[serde(tag = "change", rename_all = "kebab-case", deny_unknown_fields)]
pub enum CountChange {
    /// Takes back the latest scan.
    Undo {},
    /// Sets the condition of an entry.
    Condition {
        /// Its mark.
        mark: String,
        /// Its item, if it is one.
        #[serde(default)]
        #[ts(optional)]
        item: Option<Subject>,
        /// The condition; none removes the entry.
        condition: Option<PackageCondition>,
    },
    /// Replaces the list of marks that are expected besides those that the shipment names.
    Expect {
        /// Marks between line breaks, tabs, commas or semicolons.
        text: String,
    },
    /// Puts the following scans on a new pallet.
    NextPallet {},
    /// Keeps what is typed into the receipt's form.
    Form {
        /// The values, as the front end needs them.
        #[ts(type = "unknown")]
        values: Value,
        /// Its `AttachedFile`s.
        #[ts(type = "unknown")]
        attached: Value,
    },
}

/// How far a count has come.
#[derive(Clone, Debug, Serialize, TS)]
pub struct CountProgress {
    /// Packages sent, or offered to us.
    pub expected: u32,
    /// Packages of the shipment that were scanned.
    pub counted: u32,
    /// Serialised items that were scanned.
    pub items: u32,
    /// How many of the known marks are not scanned.
    pub missing: u32,
    /// The first of them.
    pub missing_marks: Vec<String>,
    /// Whether the marks of all packages are known. Otherwise any new code counts.
    pub knows_marks: bool,
    /// The newest entries, then the earlier ones that are damaged or foreign.
    pub entries: Vec<CountEntry>,
    /// The pallet that scans go on.
    pub pallet: Option<u32>,
    /// Each pallet's number and how many packages this count has put on it.
    pub pallets: Vec<(u32, u32)>,
}

/// A count with what its page needs.
#[derive(Clone, Debug, Serialize, TS)]
pub struct CountSheet {
    /// The draft that holds it; `discard-draft` discards it.
    pub draft: String,
    /// The shipment's number.
    pub number: String,
    /// How far it has come.
    pub progress: CountProgress,
    /// The likely place of receipt.
    pub place: Place,
    /// Whether it is a return whose contents are still to be recorded, by their serial numbers.
    pub is_open_return: bool,
    /// The pasted marks.
    pub pasted: Vec<String>,
    /// The kept values of the form.
    #[ts(type = "unknown")]
    pub values: Value,
    /// Its kept `AttachedFile`s.
    #[ts(type = "unknown")]
    pub attached: Value,
}

/// What a scan did to the count.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum ScanResult {
    /// It was added.
    Counted,
    /// It was there already.
    Repeated,
    /// It was there already, and is now on the current pallet.
    Moved,
    /// It is not part of the shipment.
    Foreign,
}

/// The answer to one scan, given once the scan is on disk.
#[derive(Clone, Debug, Serialize, TS)]
pub struct ScanAnswer {
    /// What it did.
    pub result: ScanResult,
    /// The mark or serial number that was read.
    pub mark: String,
    /// For a foreign package or item: the shipment that it belongs to, if we know it.
    pub belongs_to: Option<Row>,
    /// Whether the scanned item is recalled.
    pub is_recalled: bool,
    /// The count after it.
    pub progress: CountProgress,
}

/// What a receipt needs besides the scans.
#[derive(Clone, Debug, Default, Deserialize, TS)]
#[serde(default, deny_unknown_fields)]
#[ts(optional_fields)]
pub struct ReceiptInput {
    /// Where; none: the likely place.
    pub place: Option<Place>,
    /// When; none: now.
    pub at: Option<EventTime>,
    /// Packages that were counted without scanning, damaged ones included.
    pub unscanned: Option<u32>,
    /// How many of those are damaged.
    pub unscanned_damaged: Option<u32>,
    /// The numbers of the seals found, between commas.
    pub seals: Option<String>,
    /// Whether a seal was broken or missing.
    pub is_seal_broken: Option<bool>,
    /// The gross mass that was weighed.
    #[ts(optional, type = "number")]
    pub gross_grams: Option<i64>,
    /// Remarks, at most 2,000 characters.
    pub remarks: Option<String>,
    /// Whether the receipt is the delivery to the consignee; none: yes, where it can be.
    pub delivers: Option<bool>,
    /// Whether to sign the goods receipts of the preview's `orders` too; none: no.
    pub receives_orders: Option<bool>,
}

/// The seals at receipt, compared with those at departure.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum SealFinding {
    /// No number was entered, or none is known from departure.
    NotCompared,
    /// Each number is one from departure.
    Intact,
    /// A number is not one from departure.
    Differs,
    /// Broken or missing.
    Broken,
}

/// What a firm signs about the goods that it received. Each list of marks is cut at 1,000.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct GoodsReceipt {
    /// Where.
    pub place: Place,
    /// When.
    pub at: EventTime,
    /// Packages sent, or offered to the firm.
    pub expected: u32,
    /// Packages received of those, damaged ones included.
    pub counted: u32,
    /// Packages missing.
    pub short: u32,
    /// Damaged packages and items.
    pub damaged: u32,
    /// Packages and items that are foreign or too many.
    pub surplus: u32,
    /// If packages are missing: the known marks that were not scanned.
    pub missing_marks: Vec<String>,
    /// The marks of damaged packages and items.
    pub damaged_marks: Vec<String>,
    /// The marks of foreign packages and items.
    pub surplus_marks: Vec<String>,
    /// The serial numbers that were scanned.
    pub serials: Vec<String>,
    /// Seal numbers at departure.
    pub seals_sent: Vec<String>,
    /// Seal numbers found.
    pub seals_found: Vec<String>,
    /// How they compare.
    pub seal: SealFinding,
    /// Gross mass at departure.
    pub grams_sent: Option<i64>,
    /// Gross mass weighed.
    pub grams_found: Option<i64>,
    /// Whether they differ by more than 1 %.
    pub weight_differs: bool,
    /// The lines of the remarks.
    pub remarks: Vec<String>,
    /// The containers that were still under way. It then counts only a part, and misses nothing yet.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub awaited: Option<Vec<String>>,
    /// The void receipts that it corrects, oldest first. Their photos belong to it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "Array<string>")]
    pub replaces: Option<Vec<ledger::Hash>>,
}

/// A receipt as it would be signed.
#[derive(Clone, Debug, Serialize, TS)]
pub struct ReceiptPreview {
    /// The receipt.
    pub receipt: GoodsReceipt,
    /// The kinds of the movement and custody records that are signed with it, in order.
    pub records: Vec<String>,
    /// The exceptions that it raises.
    pub exceptions: Vec<ExceptionCode>,
    /// Whether it could be the delivery.
    pub may_deliver: bool,
    /// The numbers of our purchases that it could receive with the quantities shipped, if any.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub orders: Option<Vec<String>>,
    /// The other firms that will read it.
    pub readers: Vec<LocalText>,
}

/// A receipt with its record.
#[derive(Clone, Debug, Serialize, TS)]
pub struct SignedReceipt {
    /// RecordId.
    pub record: String,
    /// did:key of the firm that signed it.
    pub party: String,
    /// That firm's name.
    pub author: LocalText,
    /// The receipt.
    pub receipt: GoodsReceipt,
    /// Its photos and other files.
    pub documents: Vec<DocumentLine>,
}

/// A pallet that packages were repacked onto.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct RepackedPallet {
    /// Its number in the shipment, from 1. It is never used for another pallet.
    pub number: u32,
    /// The marks of its packages.
    pub marks: Vec<String>,
}

/// What was signed about receiving a shipment.
#[derive(Clone, Debug, Serialize, TS)]
pub struct ReceivingPage {
    /// Ours and those shared with us, oldest first.
    pub receipts: Vec<SignedReceipt>,
    /// The pallets that it was repacked into.
    pub pallets: Vec<RepackedPallet>,
    /// Whether we have a count for a receipt in progress.
    pub is_counting: bool,
}
