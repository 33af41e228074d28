//! The marketplace system: listings, and bilateral trade from enquiry to settled invoice.
//!
//! ```text
//! listing      offered ──► changed ──► ended        certificate  issued ──► revoked        review  written ──► answered
//! order        enquired ──► quoted ──► ordered ──► agreed ──► cancelled        while agreed: deliveries, receipts, returns
//!                  └──────────┴──────────┴──► declined
//! return       asked ──► agreed ──► refunded (by the seller) ──► paid (confirmed by the buyer)
//!                └─────────┴──► declined, or withdrawn
//! invoice      open ──► owed | disputed ──► paid (reported by the buyer) ──► settled (confirmed by the payee)
//! ```
//!
//! **Two sides.** A seller may quote without an enquiry; the order then has its number and subject.
//! A quotation invites an order, the order is an offer, and its acceptance binds; no third party needs
//! to be online. Both sides sign the same prices without publishing them: the acceptance repeats the offer's
//! commitment. Changes need both sides, and no change may make a seller late for a date that has passed, which would
//! harm its credit file and cost its guarantor. One side alone may cancel only an order that is long overdue with
//! nothing received. The other side acts for a partner without a key; such an order is single-sourced and affects no
//! credit score. Once the partner has a key and confirms the order, it acts for itself.
//!
//! **Goods.** An order learns from its shipments when goods reach the delivery place; lateness and completeness are
//! derived, never declared. The buyer records one goods receipt per shipment, even if the carrier reports no delivery.
//! If the seller announces no shipment, the buyer plans one itself, which does not qualify for a review.
//!
//! **Money.** An invoice is owed once the buyer acknowledges it. That is irrevocable, because lenders rely on it.
//! Whether it is overdue is derived from the clock. While it is pledged the lender is the payee, and returns or
//! cancellation do not alter it. The payee may waive the remainder, which is how a wrong invoice is undone.
//!
//! **Returns.** Returns cannot exceed the received quantity. Within the order's withdrawal period a withdrawal needs no
//! approval: the record is its acknowledgement, the seller cannot decline it, and a partial refund requires the goods
//! to be back. The buyer confirms the refund. Returned goods travel in an ordinary shipment that names the order, so
//! each item keeps one history. The period runs from the goods receipt; without one there is nothing to return.
//!
//! **Buyers together.** A buyer with a goods receipt flags or endorses a seller or a listing; which voices count is
//! decided with the credit scores. A tender is a public request for quotation or group order. It is answered by ordinary
//! quotations, and a pledge is an ordinary enquiry, so neither is public.
//!
//! Sources: UN/CEFACT Buy-Ship-Pay reference data model; UN Convention on Contracts for the International Sale of Goods
//! (Vienna, 1980), Articles 14 to 19, 29, 38, 49, 64; Incoterms 2020; Directive 2011/83/EU, Articles 9 to 14, with
//! Article 11a inserted by Directive (EU) 2023/2673 (applied since 19 June 2026); Directive 2011/7/EU; Regulation (EU)
//! 2023/988, Article 19; `docs/papers.md`.

pub(crate) mod parts;
pub mod records;
pub mod rules;
pub mod state;
#[cfg(test)]
pub(crate) mod tests;
pub mod view;
