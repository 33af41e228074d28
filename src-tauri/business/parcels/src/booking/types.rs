//! The requests and replies of `booking`. Templates are stored: rename no member, and give a new one a default.

use crate::declare::types::ParcelCustomsEntry;
use base::replies::GeneratedFile;
use formats::table::template::TemplateFormat;
use ledger::Subject;
use serde::{Deserialize, Serialize};
use trade::consumers::types::ParcelProblem;
use ts_rs::TS;

/// What a column states of a parcel or, from `description` on, of its goods.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum BookingField {
    /// Our order number, which is unique among all shops.
    Reference,
    ShopNumber,
    Tracking,
    Name,
    FirstName,
    LastName,
    Company,
    /// With those of company, house number and further lines that have no column.
    Street,
    HouseNumber,
    StreetExtra,
    Postcode,
    Town,
    Region,
    Country,
    CountryAlpha3,
    CountryName,
    Phone,
    Email,
    /// With packaging.
    Weight,
    Currency,
    Freight,
    Ioss,
    /// In the shop's words.
    Method,
    /// The carrier's code for the method.
    Service,
    Note,
    /// The intrinsic value of the whole parcel.
    Value,
    Description,
    DescriptionZh,
    Sku,
    Quantity,
    UnitValue,
    ItemValue,
    UnitWeight,
    NetWeight,
    HsCode,
    Origin,
}

impl BookingField {
    pub(super) fn is_of_goods(self) -> bool {
        self >= Self::Description
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(default)]
pub struct BookingColumn {
    pub header: String,
    pub field: Option<BookingField>,
    /// Which of the parcel's items it is about, from 1. Without it, all that the row holds.
    pub item: Option<u32>,
    /// A weight is in grams instead of kilograms.
    pub in_grams: bool,
    /// Written if there is no field, or the field is empty.
    pub text: String,
}

/// The carrier's code for the shipping methods that contain a text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct BookingService {
    pub method: String,
    pub code: String,
}

/// A carrier's upload template, with the meaning of its columns.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct BookingTemplate {
    pub name: String,
    pub format: TemplateFormat,
    /// The rows above the first parcel.
    pub head: Vec<Vec<String>>,
    pub columns: Vec<BookingColumn>,
    /// A parcel has a row for each of its items.
    pub has_item_rows: bool,
    /// The longest text that fits counts.
    pub services: Vec<BookingService>,
}

#[derive(Clone, Debug, Default, Serialize, TS)]
pub struct ParcelBooking {
    /// Null if every order was left out.
    pub file: Option<GeneratedFile>,
    pub parcels: u32,
    pub problems: Vec<ParcelProblem>,
    /// The orders among the problems that `force` books.
    pub forceable: Vec<Subject>,
    /// What to check about parcels in the file.
    pub warnings: Vec<ParcelProblem>,
    /// The entries that its columns lack; `parcels-customs-save` takes them.
    pub gaps: Vec<ParcelCustomsEntry>,
}
