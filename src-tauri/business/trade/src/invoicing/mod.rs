//! Makes and corrects invoices and credit notes (protocol section 32), and derives their part of the read model.

pub mod calls;
pub mod corrections;
mod credit_note;
pub mod derive;
mod invoice;
mod lines;
mod net_sales;
mod numbers;
pub mod prepared;
mod reductions;
mod repacked;
mod repeated;
mod replaced;
mod review;
