//! What each decider must be told of each fact. No match has a wildcard for a kind of concern or of decision.

use super::firms::Firm;
use goods::concerns::types::{ConcernKind, Decision};
use std::fmt;

/// What a fact is stated about, which decides who may read it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum About {
    /// Public, since the product is listed.
    Product,
    /// Disclosed to those who read a shipment of the lot.
    Lot,
    /// In the history of the shipment and of its order.
    Shipment,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Fact {
    pub kind: ConcernKind,
    pub about: About,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cell {
    Shown,
    Unknown(&'static str),
    DoesNotApply(&'static str),
}

impl fmt::Display for Cell {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Shown => write!(out, "must be shown"),
            Self::Unknown(reason) => write!(out, "must be unknown ({reason})"),
            Self::DoesNotApply(reason) => write!(out, "does not apply ({reason})"),
        }
    }
}

const NO_LOT: Cell = Cell::DoesNotApply("no lot has been chosen yet");
const NOT_DECLARED: Cell = Cell::DoesNotApply("customs have stopped another shipment, not these goods");
const NO_MARKET: Cell = Cell::DoesNotApply("what is required depends on the destination, and a listing has none");
const NOT_SHARED: Cell = Cell::Unknown("without a grant of the shipment its lots cannot be read");

/// The rows of a kind.
pub fn facts(kind: ConcernKind) -> impl Iterator<Item = Fact> {
    let subjects: &[About] = match kind {
        ConcernKind::Recall | ConcernKind::FailedInspection | ConcernKind::RevokedCertificate => {
            &[About::Product, About::Lot]
        }
        ConcernKind::ExpiredCertificate | ConcernKind::MissingCertificate => &[About::Product],
        ConcernKind::MaterialRecall | ConcernKind::Counterfeit | ConcernKind::Expiry => &[About::Lot],
        ConcernKind::Seizure | ConcernKind::Refusal | ConcernKind::Hold => &[About::Shipment],
    };
    subjects.iter().map(move |&about| Fact { kind, about })
}

/// The columns of a decision.
pub const fn deciders(decision: Decision) -> &'static [Firm] {
    match decision {
        Decision::Listing | Decision::Packing => &[Firm::Seller],
        Decision::Ordering | Decision::Declaring | Decision::Receiving | Decision::AcceptingInvoice => &[Firm::Buyer],
        Decision::Delivering => &[Firm::Carrier],
        Decision::Releasing => &[Firm::Authority],
        Decision::Financing => &[Firm::Seller, Firm::Lender, Firm::LenderWithoutGrant],
    }
}

pub fn in_review(fact: Fact, decision: Decision, firm: Firm) -> Cell {
    let is_missing = fact.kind == ConcernKind::MissingCertificate;
    match decision {
        Decision::Listing if is_missing => NO_MARKET,
        Decision::Listing | Decision::Ordering => match fact.about {
            About::Product => Cell::Shown,
            About::Lot => NO_LOT,
            About::Shipment => NOT_DECLARED,
        },
        Decision::Packing => match fact.about {
            About::Product | About::Lot => Cell::Shown,
            About::Shipment => NOT_DECLARED,
        },
        // A lot may have a certificate that its product lacks.
        Decision::Financing if firm == Firm::LenderWithoutGrant && (fact.about == About::Lot || is_missing) => {
            NOT_SHARED
        }
        Decision::Declaring
        | Decision::Releasing
        | Decision::Delivering
        | Decision::Receiving
        | Decision::AcceptingInvoice
        | Decision::Financing => Cell::Shown,
    }
}

/// Home, while the goods are neither released, delivered nor financed.
pub fn on_home(fact: Fact, firm: Firm) -> Cell {
    match firm {
        Firm::Authority if fact.kind == ConcernKind::MissingCertificate => {
            Cell::DoesNotApply("it is no news, but a finding in the case")
        }
        // The officer of the buyer's filing must know that the goods were stopped under the seller's.
        Firm::Seller | Firm::Buyer | Firm::Carrier | Firm::Authority => Cell::Shown,
        Firm::Lender | Firm::LenderWithoutGrant => in_review(fact, Decision::Financing, firm),
        Firm::Inspector | Firm::Competitor => Cell::DoesNotApply("it has nothing to decide"),
    }
}
