//! Enters, changes and corrects quotations and orders, with customers' terms and price lists.

pub mod calls;
pub mod change;
pub mod corrections;
pub mod customer_articles;
mod customers;
pub mod deadline;
pub(crate) mod derive;
pub mod facts;
mod met;
pub mod order;
pub mod outstanding;
mod return_voids;
mod returned_goods;
pub mod supplier_articles;
mod warnings;

use crate::orders::{opening, types};
use workspace::records::details::Declaration;

/// The types of sealed details that are declared here.
pub const DETAILS: &[Declaration] = &[
    Declaration::of::<crate::returns::advised::Advised>(),
    Declaration::of::<opening::OpeningQuantities>(),
    Declaration::of::<types::CustomerTerms>(),
    Declaration::of::<types::PriceLists>(),
];
