//! The roles in which a party reads a subject, and how they pass along links.

use crate::access::Reading;
use crate::shared::context::type_of;
use ledger::{Hash, Party, Subject};
use serde::{Deserialize, Serialize};

/// Why a party has to do with a subject.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Role {
    /// It owns the subject, or is or was one of its sides or holders.
    Party,
    /// It decides on a filing about the goods.
    Authority,
    /// It tracks a shipment, and needs neither its lots nor its orders.
    Forwarder,
    /// It finances an invoice.
    Lender,
    /// It mediates or arbitrates under a contract.
    Arbiter,
    /// It needs the subject to understand another.
    Viewer,
    /// It receives, carries or vouches for another firm's goods.
    Recipient,
    /// Its records must notify the subject.
    Router,
}

/// What a stake depends on.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Basis {
    /// The party's trade; it never ends.
    Trade,
    /// A listing; it holds for anybody and never ends.
    Published,
    /// A request for finance, while the lender is asked or chosen.
    Lending {
        /// The request.
        finance: Subject,
    },
    /// A dispute, while it is before its third party.
    Referral { dispute: Subject },
    /// A grant, while it is in force and its owner is a party.
    Grant {
        /// The party that gave it.
        owner: Party,
        /// The granted subject.
        subject: Subject,
    },
    /// An offer of custody, while it is open.
    Handover {
        shipment: Subject,
        /// The record that made the offer.
        offer: Hash,
    },
    /// A shipment's plan, which names the party as consignor, consignee or forwarder.
    Plan,
    /// An earlier plan of the shipment; it has ended.
    EarlierPlan,
}

/// A party's role in a subject.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Stake {
    /// What it depends on.
    pub basis: Basis,
    pub role: Role,
}

impl Stake {
    /// The stake in `to` of one who has this stake in `from`, if the two are linked.
    #[must_use]
    pub fn passed_on(&self, from: &Subject, to: &Subject) -> Option<Self> {
        let role = self.role.passed_on(from, to)?;
        let basis = match &self.basis {
            // The sides change only while there is no order or filing. What a former side keeps is the disclosure of
            // the goods that were packed for it.
            Basis::Plan => Basis::Trade,
            Basis::EarlierPlan => return None,
            basis => basis.clone(),
        };
        Some(Self { basis, role })
    }

    /// Whether the holder is told when this stake in the subject ends, so that it no longer awaits the shipment.
    #[must_use]
    pub fn is_end_announced(&self, subject: &Subject) -> bool {
        match &self.basis {
            Basis::Handover { shipment, .. } => shipment == subject,
            basis => *basis == Basis::EarlierPlan,
        }
    }
}

impl Role {
    /// What the role reads.
    #[must_use]
    pub const fn reading(self) -> Reading {
        match self {
            Self::Party | Self::Authority | Self::Forwarder | Self::Lender | Self::Arbiter | Self::Viewer => {
                Reading::Whole
            }
            Self::Recipient => Reading::Disclosure,
            Self::Router => Reading::Routing,
        }
    }

    /// The role in `to` of one who has this role in `from`, if the two are linked.
    #[must_use]
    pub fn passed_on(self, from: &Subject, to: &Subject) -> Option<Self> {
        Some(match (self, type_of(from), type_of(to)) {
            (Self::Party, "order", "shipment" | "invoice") => Self::Party,
            (Self::Party, "shipment", "filing") | (Self::Authority, "shipment", "order") => Self::Viewer,
            (Self::Authority, "filing", "shipment") => Self::Authority,
            (Self::Lender, "finance", "invoice") | (Self::Lender, "invoice", "order") => Self::Lender,
            (Self::Arbiter, "contract", "order") => Self::Arbiter,
            (Self::Arbiter, "order", "shipment" | "invoice") => Self::Viewer,
            // The subscribers of protocol section 19.
            (_, "shipment", "order" | "filing")
            | (_, "order", "contract")
            | (_, "contract" | "invoice", "order")
            | (_, "invoice", "finance")
            | (_, "finance", "invoice")
            | (_, "filing", "shipment") => Self::Router,
            (Self::Forwarder, _, "partner") => Self::Viewer,
            (Self::Router | Self::Forwarder, ..)
            | (Self::Recipient, _, "gs1" | "partner")
            | (_, "product", "partner") => return None,
            (_, _, "part") => self,
            (Self::Recipient, _, "reservation") => return None,
            (_, "shipment" | "lot", "reservation") => Self::Viewer,
            (_, "shipment" | "reservation" | "item" | "listing", "lot" | "item") => Self::Recipient,
            (_, _, "product" | "certificate" | "partner" | "gs1") => Self::Viewer,
            _ => return None,
        })
    }
}
