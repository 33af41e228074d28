//! Credit: credit files and scores, credit inquiries, guarantees, invoice financing and loans.
//!
//! A *credit file* is never edited directly. It subscribes to its party's orders, shipments, filings, invoices and
//! contracts, including their corrections. Its state holds only two facts and the recent inquirers; the score is
//! computed from the file's whole history.
//!
//! ```text
//! credit     first order, acceptance or inquiry ──► subscribed permanently
//! inquiry    asked ──► consented ──► read                   expires if unanswered
//!              └─────► refused
//! guarantee  offered ──► standing ──called──► standing ──► released
//!              └───────► declined                           expires; amounts already called stay owed
//! finance    asked ──► pledged ──► sent ──► drawn ──► repaid
//!              └──────────┴──────────┴────► ended           in arrears once drawn, due and unpaid
//! loan       proposed ──► agreed ──► running ◄──► defaulted ──► repaid or settled
//!              └───────────┴──► cancelled
//! ```
//!
//! **Inquiry.** The report is sealed to the inquirer and made as of a height, so that the reader can check it.
//! Request, consent and receipt are written to the file of the party concerned, so the full file shows who inquired,
//! when and why. An inquirer cannot ask again while its request is open.
//!
//! **Guarantee.** Covers contract claims that the debtor neither disputes nor meets, up to a total share of the
//! contract's value. A payment that the beneficiary confirms meets the claim, and the debtor then owes it to the
//! guarantor. A guarantee can be accepted before the contract, for a party that signs only with a guarantor in place.
//!
//! **Finance.** Only an invoice that the buyer has acknowledged can be pledged. A pledge is a non-commuting write to
//! the invoice, so only one of two pledges is committed, even if both were signed offline. The invoice is then payable
//! to the lender, and only the lender can confirm payment.
//! - *The buyer pays the seller anyway*: the lender has received nothing, so the invoice stays open and the seller is
//!   in arrears until it passes the money on. Then the lender ends the pledge, and the seller confirms the payment.
//! - *Goods are returned or defective, or the order is changed*: buyer and seller settle that with refunds and
//!   contract claims. The buyer has acknowledged the invoice and owes it to the lender.
//! - *The buyer does not pay*: the seller owes what it has drawn (finance with recourse).
//! - *The lender does not pay the advance*: the seller withdraws the pledge. *The lender falsely reports payment*:
//!   nothing is owed, because the seller has not confirmed receipt, and the false statement is signed. The invoice
//!   cannot be settled until the seller confirms.
//!
//! Sources: Credit Reporting Regulation of China (State Council Decree 631, in force 15 March 2013), Articles 16 (five
//! years), 18 and 20 (purpose and consent), 25 (correction); Measures for Credit Reporting Business (People's Bank of
//! China, Order 4 of 2021, in force 1 January 2022); Regulation (EU) 2016/679 of 27 April 2016, Articles 5, 16 and 22,
//! and the Court of Justice on it, C-634/21 (SCHUFA), 7 December 2023; Civil Code of China (in force 1 January 2021),
//! Articles 681–702 (guarantee), 545–549 and 761–769 (assignment, factoring); UN Convention on the Assignment of
//! Receivables in International Trade (New York, 2001), Articles 17 to 20; `docs/papers.md`.

pub mod deposit_model;
pub mod rank;
pub mod records;
pub mod report;
pub mod rules;
pub mod score;
pub mod state;
#[cfg(test)]
pub(crate) mod tests;
pub mod view;

/// `amount × part ÷ whole`, rounded towards 0.
fn mul_div(amount: i64, part: i64, whole: i64) -> i64 {
    let share = i128::from(amount) * i128::from(part) / i128::from(whole.max(1));
    i64::try_from(share).unwrap_or(i64::MAX)
}
