//! The supply-chain system: products, lots and items, their origin and their transformation.
//!
//! A *product* is a kind of goods, a *lot* an amount of it made together, an *item* one piece with a serial number.
//! Processing turns lots into lots. What is left, used, packed, singled, missing or scrapped was made. Where both
//! masses are known, output may exceed input only with an explanation. A lot links only upstream (product, inputs,
//! declared maker). Taking from a lot writes to it, so its history lists its consumers and a recall finds every unit.
//!
//! ```text
//! product:P:N   product-defined ──► inspected, recalled, recall-ended
//! lot:P:N       lot-made ─┐
//!               processed ┴► processed, packed, serial-made (each takes) · inspected · recalled ─► recall-ended
//!                            corrected (or voided, by its author) · confirmed (by the party it was entered for)
//! event:P:H     event-captured (another system's statement; only its capture can be voided)
//! item:P:N.S    serial-made ──► packed ─► (delivered) ─► packed again · inspected · recalled · corrected · confirmed
//! ```
//!
//! Design decisions: amounts, inspections and recalls commute, since the state decides whether enough is left; only
//! corrections are exclusive. A firm takes from its own lots, or from other lots up to the amount delivered to it
//! (`received_in`), which the shipment tracks. The only time order within a lot is *not before it was made*, because
//! paperwork is entered late and rejecting it would hide it. A void gives back what its record took. A
//! record entered for another party (maker, inspector) is *single-sourced* until that party confirms it.
//!
//! Sources: EPCIS 2.0 and CBV 2.0 (GS1, June 2022; ISO/IEC 19987:2024 and 19988:2024); GS1 General Specifications 24;
//! ISO 22095:2020 (chain of custody, mass balance); Regulation (EU) 2023/988 (product safety, recalls); WCO HS 2022;
//! `docs/papers.md`.

pub mod captured;
pub mod epcis;
pub mod making;
pub mod records;
pub mod rules;
pub mod state;
#[cfg(test)]
pub(crate) mod tests;
pub mod view;
