//! The relations and accounts of lending in the read model. A *position* is a financing, loan or guarantee that we
//! give. A relation files a subject under a *target*, by which it is looked up; the empty target makes one list.

use systems::SubjectType;
use workspace::read_model::Role;

pub(super) const TYPES: &[SubjectType] = &[SubjectType::Finance, SubjectType::Loan, SubjectType::Guarantee];
/// Our open positions and offers, under the empty target.
pub(super) const IN_BOOK: Role = Role::new("in-lending-book", TYPES);
/// Open business of which not even the firms can be read, under the empty target.
pub(super) const UNREADABLE_POSITION: Role = Role::new("unreadable-position", TYPES);
/// Each instalment and advance that was repaid to us, by each firm that owed it, ranked by its days late.
pub(super) const REPAID_BY: Role = Role::new("repaid-by", TYPES);
/// Each overdue instalment and advance, by each firm that owes it, ranked by its due day (days of the common era).
pub(super) const ARREARS_OF: Role = Role::new("arrears-of", TYPES);

/// The account of what we have at risk with a borrower, or with a firm that we guarantee for.
pub(super) const LENT: &str = "lent";
/// The account of the same advances with the buyers of the invoices.
pub(super) const FINANCED: &str = "financed";

/// Our inquiries that were answered with a report or proof, by the did:key of the firm. `credit` derives it.
pub(crate) const ANSWERED_INQUIRY: Role = Role::new("answered-inquiry", &[SubjectType::Inquiry]);
