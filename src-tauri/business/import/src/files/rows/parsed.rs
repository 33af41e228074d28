//! The results of parsing the rows of a sheet of products or shipments.

use crate::files::field_values::FieldValues;
use crate::files::report::remark::Remark;
use shipping::journey::types::StatusEvent;
use systems::Payload;
use systems::parties::records::PartnerNamed;
use trade::pricing::SellingUnit;
use trade::pricing::unit_price::UnitPrice;
use workspace::records::compose::PrivateValues;

/// A row that parsed without errors.
pub(crate) struct ValidRow {
    /// Row of the sheet.
    pub(crate) row: u32,
    /// Its own id.
    pub(crate) id: String,
    /// The payload to sign.
    pub(crate) payload: Payload,
    /// Fields for commitments.
    pub(crate) private: PrivateValues,
    /// Partners that must be created first.
    pub(crate) partners: Vec<PartnerNamed>,
    /// What the sheet says of consignor and consignee; empty for other rows.
    pub(in crate::files) clues: Vec<FirmClues>,
    /// The actual dates and status of a shipment.
    pub(in crate::files) progress: JobProgress,
    pub(crate) warnings: Vec<Remark>,
}

/// A row with errors.
pub(crate) struct InvalidRow {
    /// Row of the sheet.
    pub(crate) row: u32,
    /// Its own id as far as it could be read.
    pub(crate) id: String,
    pub(crate) errors: Vec<Remark>,
    /// Its warnings, which remain after the errors are corrected.
    pub(crate) warnings: Vec<Remark>,
}

/// The result of parsing a sheet.
#[derive(Default)]
pub(crate) struct ParsedSheet {
    /// Valid rows, in sheet order.
    pub(crate) valid: Vec<ValidRow>,
    /// Invalid rows, in sheet order.
    pub(crate) invalid: Vec<InvalidRow>,
    /// Rows skipped without an error: row number, id and reason.
    pub(crate) skipped: Vec<(u32, String, Remark)>,
    /// Remarks on cells that the report gives once for the file.
    pub(crate) notes: Vec<Remark>,
    /// The selling prices of products.
    pub(in crate::files) prices: Vec<RowPrice>,
}

/// How sure the country of a row's firm is.
pub(in crate::files) struct FirmClues {
    pub(in crate::files) is_stated_in_row: bool,
    /// If the file does not state the country, it is taken from a place.
    pub(in crate::files) is_stated_in_file: bool,
    /// An earlier row has a firm of this name in another country.
    pub(in crate::files) is_namesake: bool,
    /// The row may mean another firm than the other rows with its name and country.
    pub(in crate::files) is_doubtful: bool,
}

/// What a row says beyond its plan.
#[derive(Default)]
pub(in crate::files) struct JobProgress {
    pub(in crate::files) events: Vec<StatusEvent>,
    pub(in crate::files) is_cancelled: bool,
    /// It gives a mode for each leg, and not only for the main carriage.
    pub(in crate::files) states_each_mode: bool,
    /// The customer's shipment that this job is.
    pub(in crate::files) shared: Option<ledger::Subject>,
    /// Its containers' rows name different vessels or planned dates.
    pub(in crate::files) lines_differ: bool,
    /// The row of one of its containers was refused or hidden.
    pub(in crate::files) lacks_line: bool,
    /// The fields that the file fills, but not for the shipment as it is stored.
    pub(in crate::files) set_aside: Vec<String>,
    /// The cells from which a part that was split off has been taken out, as the file has them.
    pub(in crate::files) before_split: FieldValues,
}

/// The net price of one unit.
#[derive(Clone)]
pub(crate) struct RowPrice {
    pub(in crate::files) row: u32,
    pub(in crate::files) number: String,
    pub(in crate::files) currency: String,
    pub(in crate::files) price: UnitPrice,
    /// The carton, if the sheet prices that.
    pub(in crate::files) selling_unit: Option<SellingUnit>,
}
