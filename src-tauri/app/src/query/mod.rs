//! Reads the ledger: names, views, histories, traces and evidence.

pub(crate) mod amendment;
pub(crate) mod billing;
pub(crate) mod catalog;
pub(crate) mod codes;
pub(crate) mod consignment;
pub(crate) mod disclosed;
pub(crate) mod disclosures;
pub(crate) mod eta;
pub(crate) mod evidence;
pub(crate) mod labels;
pub mod names;
pub(crate) mod numbering;
pub(crate) mod packing;
pub(crate) mod pending;
pub(crate) mod recalls;
pub(crate) mod receiving;
pub(crate) mod rows;
pub(crate) mod sales;
pub(crate) mod serial_warnings;
pub(crate) mod shipment_map;
pub mod shipments;
pub(crate) mod timeline;
pub(crate) mod trace;
pub(crate) mod tracking;
pub(crate) mod views;
pub(crate) mod waybill;
