//! Answers "What does an order or invoice come to?", also for quotations, credit notes and customs values.
//!
//! A [`Pricing`] is what was agreed, and its [`Calculation`] holds every amount in minor units (cents). Amounts are
//! rounded half up in this order: each line, the line's discount, the discount on the total, and the tax of each rate.
//! The discount on the total and the taxes are then apportioned over the lines, so every breakdown adds up to the
//! total.

pub mod arithmetic;
mod calculate;
mod details;
mod part;
mod products;
mod reprice;
mod selling_unit;
pub mod types;
pub mod unit_price;

pub use arithmetic::apportion;
pub use part::{Earlier, Part};
pub use products::ProductValue;
pub use types::{
    Calculation, CommercialLine, Discount, Fee, FeeKind, LineDetails, PricedFee, PricedLine, Pricing, SellingUnit,
    SellingUnitKind, TaxGroup, Vat,
};
