//! Data sheets: typed values of a product, a lot or a unit, each either public or restricted.

mod battery_pass;
pub mod calls;
mod editing;
mod file_layout;
mod form;
mod numbers;
pub(crate) mod publication;
mod sheet;
pub mod spreadsheet;
pub(crate) mod supplied_serials;
mod template;
pub mod travel;
pub mod types;
mod units;
mod values;

pub use editing::save;
pub(crate) use sheet::missing_attributes;

use workspace::records::details::Declaration;

/// The types of sealed details and publications that are declared here.
pub const DETAILS: &[Declaration] = &[
    Declaration::of::<sheet::StoredSheet>(),
    Declaration::of::<supplied_serials::ListedSerials>(),
    Declaration::of::<travel::SheetsUsed>(),
    Declaration::of::<units::UnitGroup>(),
    crate::publications::declaration::<publication::PublicRows>(),
    crate::publications::declaration::<publication::UnitFiles>(),
];
