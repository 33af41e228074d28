//! Types of transport documents: what is asked for, what a shipment has, and how this computer numbers labels.

use base::replies::GeneratedFile;
use serde::{Deserialize, Serialize};
use trade::papers::types::PaperFormat;
use ts_rs::TS;

/// A type of transport document.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum TransportPaper {
    /// The consignment note for carriage by road.
    Cmr,
    /// The consignor's data for a CIM/SMGS consignment note.
    CimSmgs,
    /// One list of all the shipments.
    Manifest,
    /// What is on each pallet.
    PalletList,
    /// A label for each package; only as PDF.
    Labels,
    /// A label for each pallet; only as PDF.
    PalletLabels,
    /// The recorded delivery, or a blank to be signed at it.
    ProofOfDelivery,
}

/// What labels are printed on.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum LabelStock {
    /// Four on a sheet of A4.
    #[default]
    A4,
    /// A roll of 100 × 150 mm.
    Thermal,
}

/// Asks for one file with a document of one type for each shipment.
#[derive(Clone, Debug, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct TransportPaperRequest {
    /// The type.
    pub paper: TransportPaper,
    /// The shipments, by subject or number.
    pub shipments: Vec<String>,
    /// Instead of `shipments`: the open shipments of this train or voyage.
    pub conveyance: Option<String>,
    /// With `conveyance`: the day of its run, if it has several.
    pub run: Option<String>,
    /// `en`, `zh`, `de`, or two of them as in `en+zh`.
    pub language: String,
    /// None: PDF.
    pub format: Option<PaperFormat>,
    /// For labels; none: A4.
    pub stock: Option<LabelStock>,
    /// For labels: issue no SSCC. Packages that have none get their mark as a barcode.
    pub without_sscc: Option<bool>,
}

/// A file of transport documents.
#[derive(Clone, Debug, Serialize, TS)]
pub struct TransportFile {
    /// The file.
    #[serde(flatten)]
    pub file: GeneratedFile,
    /// The boxes that at least one of its CMR notes leaves to be completed by hand.
    pub incomplete_boxes: Vec<u8>,
}

/// The transport documents of one shipment.
#[derive(Clone, Debug, Serialize, TS)]
pub struct TransportOptions {
    /// What can be made now.
    pub papers: Vec<TransportPaper>,
    /// The firms for which a status report would list it.
    pub customers: Vec<String>,
}

/// The file format of a status report.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum StatusReportFormat {
    /// PDF/A-3.
    Pdf,
    /// A workbook.
    Xlsx,
    /// A self-contained web page.
    Html,
}

/// Asks for the status of one customer's open and recently delivered shipments.
#[derive(Clone, Debug, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct StatusReportRequest {
    /// The customer's name, in any language.
    pub customer: String,
    /// `en`, `zh`, `de`, or two of them as in `en+zh`.
    pub language: String,
    /// The file format.
    pub format: StatusReportFormat,
}

/// How this computer numbers SSCCs.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(default, deny_unknown_fields)]
pub struct SsccSettings {
    /// The firm's GS1 Company Prefix, 4–12 digits; empty if it has none.
    pub prefix: String,
    /// The first digit of its SSCCs. Each computer of a firm has its own.
    pub extension: u8,
    /// The next serial reference. It can be raised but not lowered.
    pub next: u64,
}
