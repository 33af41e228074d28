//! Reads job sheets: a shipment with its firms, route, containers and freight terms.

pub(super) mod actual_dates;
mod carriage;
pub(super) mod container;
pub(super) mod container_lines;
pub(super) mod firms;
mod freight_terms;
pub(super) mod haulage;
pub(super) mod repeats;
mod route;
pub(super) mod shared;
pub(super) mod shipment;
