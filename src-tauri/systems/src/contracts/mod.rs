//! Contracts: penalty clauses on an order, their evaluation, and the claims, disputes and settlements that follow.
//!
//! A *contract* is based on a binding order. Its clauses follow a closed grammar: a condition and an amount owed. Once
//! it is accepted, the order propagates events about goods and payments to it. The amount of a clause is a pure
//! function of the state and a time ([`evaluate::outcome`]): passing time changes no state, and the UI, validators,
//! replays and penalty statements all use the same function.
//!
//! ```text
//! offered ──accepted──► binding ──(the order is cancelled)──► accrual stops
//!    └─────declined───► declined
//!
//! clause: accrues ──claimed──► can be disputed ──period ends───► due ──met──► met
//!                      ▲              │ disputed ──► settlement offered ──accepted──► due
//!                      └─ a new claim replaces it
//! ```
//!
//! Decisions:
//! - The creditor makes the claim, so every subscriber knows that the other side is the debtor.
//! - A claim is not a stored amount that needs updating. It names a time, and its value is recomputed from the known
//!   facts ([`claims`]). If a carrier corrects the arrival date, the value follows; the original amount is stored with
//!   it.
//! - While a claim can be disputed it follows new records, up to the amount claimed; if its uncontested value rises,
//!   the dispute period restarts. Then it is due and stops growing. More needs a new claim, with a new dispute period.
//!   Amounts already due stay due.
//! - **A debtor cannot reduce its debt by its own statement.** Statements by the debtor alone (it carries the goods
//!   itself; it reports a payment) count towards the accruing amount that is displayed. They do not lower a claim but
//!   dispute it, if the dispute period is still open. So a seller that backdates its arrival after a claim gains no
//!   more than by disputing, an honest seller can still correct itself, and a buyer can claim against an arrival date
//!   that only the seller reported.
//! - A carrier may collude with the seller. If the buyer had the goods only much later, the carrier's report counts
//!   as the seller's own. An earlier arrival date does not reduce an amount due unless the buyer reports it, nor does a
//!   retracted inspection result. Customs decisions do, because customs is neutral.
//! - Time in customs counts against the seller only if it was at fault: not if the authority finds no fault, the
//!   buyer was the declarant, or an appeal was upheld. Holds before the deadline count too, and extend it.
//! - A settlement is final for its clause. A dispute lasts until it is settled, even if new claims are made.
//! - A party that cancels an order owes what had accrued until then. Mutual cancellation releases deposits; a party
//!   that cancels alone still owes its own.
//! - The delivered quantity is what the buyer has counted. The goods are late until all have arrived; after that,
//!   missing shipments are not awaited. Goods that the buyer collects, or receives unannounced, count if the seller's
//!   shipments fall short. From rule set 5 on, closing the order ends the delay; what had accrued is still owed.
//! - The trust level changes when something arrived, never what is awaited, so ignoring some reports never lowers the
//!   amount.
//! - Marking a clause as met covers the amount due; if nothing is due yet, it covers and ends the whole claim.
//! - An arbitrator's award is a settlement that one party signs; a mediator's proposal takes effect only as an ordinary
//!   settlement. While a claim is before either, it cannot be replaced.
//! - An amendment ends clauses and adds others. What has accrued stays, and an added clause counts from then on.
//! - All records after acceptance commute, so neither side can block a timely dispute by submitting faster.
//!
//! Sources: UN Convention on Contracts for the International Sale of Goods (Vienna, 1980), Articles 14, 19, 29, 81;
//! UNCITRAL Uniform Rules on Contract Clauses for an Agreed Sum Due upon Failure of Performance (1983); Civil Code of
//! China, Article 585; German Civil Code, sections 339 to 345; Directive 2011/7/EU; `docs/papers.md`.

mod amendments;
mod cited;
pub mod claims;
pub mod earlier;
pub mod evaluate;
mod guarantors;
pub mod holds;
pub mod invoices;
pub mod observations;
mod packed;
pub mod records;
pub mod rules;
pub mod state;
pub mod templates;
#[cfg(test)]
pub(crate) mod tests;
pub mod view;
mod voids;
pub mod wording;
