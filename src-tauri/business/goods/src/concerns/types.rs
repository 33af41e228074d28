//! What can stand against goods, and the decisions before which it is shown.

use ledger::Subject;
use serde::{Deserialize, Serialize};
use systems::shared::goods::LocalText;
use systems::supply_chain::records::Hazard;
use ts_rs::TS;

/// What can stand against goods, the gravest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum ConcernKind {
    /// The goods or their product are recalled.
    Recall,
    /// They are made from recalled goods.
    MaterialRecall,
    /// Customs have seized them.
    Seizure,
    /// Customs have refused them.
    Refusal,
    /// Customs hold or inspect them, or a hold was reported.
    Hold,
    /// The owner of their lot has published a warning of copied or invented serial numbers.
    Counterfeit,
    /// An inspector's latest result is a failure.
    FailedInspection,
    /// A certificate was revoked and not replaced.
    RevokedCertificate,
    /// A required certificate has expired.
    ExpiredCertificate,
    /// Their destination requires a certificate that they lack.
    MissingCertificate,
    /// Their lot is past its expiry date.
    Expiry,
}

impl ConcernKind {
    pub const ALL: [Self; 11] = [
        Self::Recall,
        Self::MaterialRecall,
        Self::Seizure,
        Self::Refusal,
        Self::Hold,
        Self::Counterfeit,
        Self::FailedInspection,
        Self::RevokedCertificate,
        Self::ExpiredCertificate,
        Self::MissingCertificate,
        Self::Expiry,
    ];

    /// Its serialised name, which also ends its message keys.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Recall => "recall",
            Self::MaterialRecall => "material-recall",
            Self::Seizure => "seizure",
            Self::Refusal => "refusal",
            Self::Hold => "hold",
            Self::Counterfeit => "counterfeit",
            Self::FailedInspection => "failed-inspection",
            Self::RevokedCertificate => "revoked-certificate",
            Self::ExpiredCertificate => "expired-certificate",
            Self::MissingCertificate => "missing-certificate",
            Self::Expiry => "expiry",
        }
    }

    /// Whether it stops a shipment, whatever that carries.
    pub const fn stops_shipment(self) -> bool {
        matches!(self, Self::Seizure | Self::Refusal | Self::Hold)
    }
}

/// One fact that stands against goods.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct Concern {
    /// Its kind.
    pub kind: ConcernKind,
    /// The product, lot, item, filing or shipment whose page tells more.
    pub subject: Subject,
    /// The number that people know that subject by.
    pub number: String,
    /// The reason, the standards or the serial numbers; it may be empty.
    pub what: LocalText,
    /// The firm that has stated it, if the reader may know.
    pub by: Option<LocalText>,
    /// Since when, RFC 3339; of what has expired, the last valid day.
    pub since: Option<String>,
    /// The severity of a recall.
    pub hazard: Option<Hazard>,
}

/// What stands against the goods of a subject. A kind is in at most one list, and in none if it does not apply.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct Concerns {
    /// The gravest first.
    pub found: Vec<Concern>,
    /// What this reader cannot rule out.
    pub unknown: Vec<ConcernKind>,
    /// What this reader would see, and nobody has recorded.
    pub clear: Vec<ConcernKind>,
}

/// A decision about goods, whose review shows their concerns.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Decision {
    Listing,
    /// Also quoting, and accepting or changing an order.
    Ordering,
    /// Also processing.
    Packing,
    /// Also departing and handing over.
    Delivering,
    Receiving,
    Declaring,
    Releasing,
    /// Also paying it.
    AcceptingInvoice,
    Financing,
}

impl Decision {
    pub const ALL: [Self; 9] = [
        Self::Listing,
        Self::Ordering,
        Self::Packing,
        Self::Delivering,
        Self::Receiving,
        Self::Declaring,
        Self::Releasing,
        Self::AcceptingInvoice,
        Self::Financing,
    ];
}
