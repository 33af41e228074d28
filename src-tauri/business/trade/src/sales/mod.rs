//! Sales up to the order: customers' terms, price lists, quotations and orders.

pub mod calls;
pub mod change;
pub mod corrections;
pub mod customer_articles;
mod customers;
pub mod deadline;
pub(crate) mod derive;
pub mod facts;
mod met;
pub mod opening;
pub mod order;
pub mod outstanding;
pub(crate) mod overland;
pub mod payment_terms;
pub mod query;
mod return_voids;
mod returned_goods;
pub mod terms;
pub mod types;
mod warnings;

use customers::{order_draft, price_lists, review_order, save_price_list, save_terms};
use workspace::records::details::Declaration;

/// The types of sealed details that are declared here.
pub const DETAILS: &[Declaration] = &[
    Declaration::of::<crate::returns::advised::Advised>(),
    Declaration::of::<opening::OpeningQuantities>(),
    Declaration::of::<types::CustomerTerms>(),
    Declaration::of::<types::PriceLists>(),
];
