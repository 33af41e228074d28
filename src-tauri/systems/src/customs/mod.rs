//! Customs: declarations by firms and decisions by authorities.
//!
//! A *filing* is one declaration about a shipment, made by its shipper, consignee, planner or current holder. It names
//! the deciding authority. Shipment and filing then subscribe to each other, so decisions also propagate to the orders,
//! their contracts and both sides' credit files.
//!
//! ```text
//! filed ──► waiting ◄──► requested          each request for a document has its own deadline
//!              │
//!              ├──► inspected ◄──► held ◄──► detained ──┐
//!              │                                        ├──► released
//!              └────────────────────────────────────────┴──► refused
//! amended: while waiting, requested or held · withdrawn: while waiting or requested
//! appealed: each decision that holds goods, once, within 60 days ──► rejected | upheld: the hold ends without fault
//! ```
//!
//! Threats and their defences:
//! - A late seller could have an accomplice pose as customs and hold the goods, since such time is excused. So only a
//!   member that more than two thirds of the alliance recognised is an authority ([`alliance`](crate::alliance)), and a
//!   declarant cannot change the authority once named.
//! - A declarant could amend its declaration just before the boxes are opened, so it is locked from the inspection
//!   order until the next decision.
//! - The public part of a declaration shows neither values nor persons. It commits to both, so they cannot be
//!   replaced later.
//! - One party to a shipment could use up its filing slots to block the others, so each party has its own.
//! - An officer could decide on an outdated version still on screen, so a decision names the version.
//! - An authority could refuse the goods before its own deadline for an answer; until then it may only hold them.
//!
//! Each decision states whether the declarant is at fault for a hold; an upheld appeal clears the fault. If the
//! authority has no key on this ledger, the declaration stays `declared` and no other party may record an outcome.
//!
//! Sources: Regulation (EU) No 952/2013 (Union Customs Code), Articles 22, 44, 134, 158, 170 to 174, 188 to 194;
//! Delegated Regulation (EU) 2015/2446, Annex B (data sets H1 and H7; LRN, data element 12 09); Customs Law of the
//! People's Republic of China (2021), Articles 24 to 29; Administrative Reconsideration Law (2023), Article 20;
//! UN/CEFACT Buy-Ship-Pay; `docs/papers.md`.

pub mod parts;
pub mod records;
pub mod rules;
pub mod state;
#[cfg(test)]
pub(crate) mod tests;
pub mod view;
