//! The types of subjects. The ledger takes any name for a type; these are the ones that Sealroad uses. A
//! *register* has no records of its own, and only gives sealed details something to be about.

use crate::view::Row;
use ledger::{IdError, Party, Subject};
use serde::{Deserialize, Deserializer, Serialize, Serializer};

macro_rules! subject_types {
    ($($(#[$comment:meta])* $variant:ident = $name:literal,)*) => {
        /// What a subject is: the first part of its id, such as `lot` in `lot:did:key:…:L-1`.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum SubjectType {
            $($(#[$comment])* $variant,)*
            /// Any other name. It has none of its own, so no subject can be built from it.
            Unknown,
        }

        impl SubjectType {
            /// The type with this name.
            #[must_use]
            pub fn named(name: &str) -> Self {
                match name {
                    $($name => Self::$variant,)*
                    _ => Self::Unknown,
                }
            }

            /// Its name in ids, tables and calls.
            #[must_use]
            pub const fn name(self) -> &'static str {
                match self {
                    $(Self::$variant => $name,)*
                    Self::Unknown => "",
                }
            }
        }
    };
}

subject_types! {
    /// The validators, a member's standing or a validator's offences.
    Alliance = "alliance",
    /// A certificate of a firm or of goods.
    Certificate = "certificate",
    /// The register of a firm's clerks.
    Clerks = "clerks",
    /// Only of rows: any public code, be it `gs1`, `container` or `tracking`.
    Code = "code",
    /// The register of a firm's conflicting edits.
    Conflicts = "conflicts",
    /// A request to consent to a void.
    Consent = "consent",
    /// A container number.
    Container = "container",
    /// A contract on an order.
    Contract = "contract",
    /// A firm's credit file.
    Credit = "credit",
    /// A dispute about a contract.
    Dispute = "dispute",
    /// Only of rows: a container that only EPCIS events describe.
    Epc = "epc",
    /// A captured EPCIS event.
    Event = "event",
    /// A customs filing.
    Filing = "filing",
    /// The financing of an invoice.
    Finance = "finance",
    /// The register of what a firm knows about one id of another ledger.
    Foreign = "foreign",
    /// What a firm lets one reader see.
    Grant = "grant",
    /// A GS1 key.
    Gs1 = "gs1",
    /// A guarantee of a contract.
    Guarantee = "guarantee",
    /// A credit inquiry.
    Inquiry = "inquiry",
    /// An invoice.
    Invoice = "invoice",
    /// One piece with a serial number.
    Item = "item",
    /// An offer on the marketplace.
    Listing = "listing",
    /// A loan.
    Loan = "loan",
    /// A lot of a product.
    Lot = "lot",
    /// A firm's annotations of another subject.
    Notes = "notes",
    /// The register of the recall notices of suppliers on other ledgers.
    Notices = "notices",
    /// A firm's opinion of a seller or listing.
    Opinion = "opinion",
    /// An order, from its quotation on.
    Order = "order",
    /// A part of a large document.
    Part = "part",
    /// A firm without a key, as another firm records it.
    Partner = "partner",
    /// A firm with a key.
    Party = "party",
    /// The register of the suppliers' invoices with one number.
    Payable = "payable",
    /// A buyer's pledges to tenders.
    Pledges = "pledges",
    /// A product.
    Product = "product",
    /// The register of a firm's recalls.
    Recalls = "recalls",
    /// Goods set aside for a large packing or production.
    Reservation = "reservation",
    /// A review of an order.
    Review = "review",
    /// A shipment.
    Shipment = "shipment",
    /// The register of the SSCCs that a firm has issued under one prefix.
    Sscc = "sscc",
    /// What a firm holds of goods that it has received.
    Stock = "stock",
    /// A tender.
    Tender = "tender",
    /// A carrier's tracking number.
    Tracking = "tracking",
    /// The mark that a record is void.
    Void = "void",
}

impl SubjectType {
    /// The subject of this type that a party owns under a number.
    ///
    /// # Errors
    /// If the number is empty or too long.
    pub fn subject(self, owner: &Party, number: &str) -> Result<Subject, IdError> {
        Subject::owned(self.name(), owner, number)
    }
}

impl Serialize for SubjectType {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.name())
    }
}

impl<'de> Deserialize<'de> for SubjectType {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Ok(Self::named(&String::deserialize(deserializer)?))
    }
}

/// In JSON a type is its name.
#[cfg(feature = "bindings")]
impl ts_rs::TS for SubjectType {
    type WithoutGenerics = Self;
    type OptionInnerType = Self;

    fn name(config: &ts_rs::Config) -> String {
        <String as ts_rs::TS>::name(config)
    }

    fn inline(config: &ts_rs::Config) -> String {
        <String as ts_rs::TS>::inline(config)
    }
}

/// A subject, or something that stands for one.
pub trait HasSubjectType {
    /// The type of the subject.
    fn subject_type(&self) -> SubjectType;

    /// Whether the subject is of this type.
    fn is_a(&self, wanted: SubjectType) -> bool {
        self.subject_type() == wanted
    }
}

impl HasSubjectType for Subject {
    fn subject_type(&self) -> SubjectType {
        SubjectType::named(self.type_name())
    }
}

/// An id as views and calls spell it.
impl HasSubjectType for str {
    fn subject_type(&self) -> SubjectType {
        let name = self.split_once(':').map(|(name, _)| name);
        name.map_or(SubjectType::Unknown, SubjectType::named)
    }
}

impl HasSubjectType for Row {
    fn subject_type(&self) -> SubjectType {
        self.r#type
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_an_id_has_a_type() {
        let owner = Party::of(ledger::SecretKey::from_seed(&[1; 32]).public());
        let lot = SubjectType::Lot.subject(&owner, "L-1").unwrap();
        assert!(lot.is_a(SubjectType::Lot) && lot.as_str().is_a(SubjectType::Lot));
        assert_eq!("lot".subject_type(), SubjectType::Unknown);
        assert_eq!("lottery:1".subject_type(), SubjectType::Unknown);
        assert!(SubjectType::Unknown.subject(&owner, "1").is_err());
    }
}
