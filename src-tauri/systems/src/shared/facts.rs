//! Read-only facts that subjects expose to other systems. Systems never read each other's states directly.

use super::goods::{LocalText, PartyRef, Unit};
use super::money::Bps;
use super::order_parts::OrderParts;
use super::order_terms::{Incoterm, Line};
use super::parts::Parts;
use super::state_parts::{Inspection, StoredPlace};
use ledger::{Hash, Party, Subject, Time};
use serde::{Deserialize, Serialize};

/// The facts of a product.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ProductFacts<'a> {
    /// GTIN-14.
    pub gtin: Option<&'a str>,
    /// HS code.
    pub hs: Option<&'a str>,
    pub name: &'a LocalText,
    /// Net mass of one unit in grams, when the unit is not a mass.
    pub net_grams: Option<i64>,
    /// It is under recall.
    pub recalled: bool,
    /// Unit it is counted in.
    pub unit: Unit,
}

/// The facts of a lot or item.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GoodsFacts<'a> {
    Lot {
        product: Option<&'a Subject>,
        /// Country of origin as declared by the maker. For processed goods, the country of processing if its place has
        /// a UN/LOCODE.
        origin: Option<&'a str>,
        /// The last inspections, oldest first.
        inspections: &'a [Inspection],
        /// Unit it is counted in.
        unit: Unit,
        /// Millionths of the unit that are not used, packed or serialised.
        remaining: i64,
        /// When it was made.
        made_at: Time,
        /// A correction voided it: it was never made.
        void: bool,
    },
    /// A serialised item.
    Serial {
        /// The shipment it was last packed in.
        shipment: Option<&'a Subject>,
        /// When it was made.
        made_at: Time,
        /// A correction voided it: it was never made.
        void: bool,
    },
}

/// The facts of a shipment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ShipmentFacts<'a> {
    /// Whether a firm that it no longer names can read it.
    pub former_readers: bool,
    /// It has been delivered.
    pub delivered: bool,
    /// The consignee may use its goods: it is delivered, or the consignee has signed their receipt.
    pub with_consignee: bool,
    /// It was used to close a return.
    pub refunded: bool,
    pub consignee: &'a PartyRef,
    /// The consignor (shipper).
    pub consignor: &'a PartyRef,
    /// The firm that tracks it without having custody.
    pub forwarder: Option<&'a PartyRef>,
    /// The current holder of custody.
    pub holder: &'a PartyRef,
    /// The last known place.
    pub place: Option<&'a StoredPlace>,
    /// Its subscribers: the orders whose goods it carries, and its customs filings.
    pub subscribers: &'a [Subject],
}

/// The facts of a certificate.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CertificateFacts<'a> {
    /// Standard or scheme.
    pub standard: &'a str,
    /// Products and lots it covers.
    pub scope: &'a [Subject],
    /// First moment of validity.
    pub valid_from: Time,
    /// Last moment of validity.
    pub valid_until: Time,
    /// The issuer has revoked it.
    pub revoked: bool,
}

impl CertificateFacts<'_> {
    /// Whether it covers goods at this time.
    #[must_use]
    pub fn covers(&self, goods: &Subject, time: Time) -> bool {
        !self.revoked && (self.valid_from..=self.valid_until).contains(&time) && self.scope.binary_search(goods).is_ok()
    }
}

/// The facts of an order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OrderFacts<'a> {
    pub buyer: &'a PartyRef,
    pub seller: &'a PartyRef,
    /// Both are bound, and it is not cancelled.
    pub binding: bool,
    /// The ordered lines. If they are in parts, only [`whole_state`](crate::parts::whole_state) has them.
    pub lines: &'a [Line],
    /// The parts that hold its lines, if it is large.
    pub parts: Option<&'a OrderParts>,
    pub incoterm: Incoterm,
    /// The delivery place.
    pub place: &'a StoredPlace,
    /// The delivery deadline.
    pub deadline: Time,
    pub contract: Option<&'a Subject>,
    /// A shipment of its goods has been planned.
    pub planned: bool,
    /// The buyer has signed a goods receipt.
    pub received: bool,
    /// Received quantity per line, in millionths of its unit.
    pub received_amounts: &'a [i64],
    /// Rejected quantity per line.
    pub rejected_amounts: &'a [i64],
    /// The facts stated for an offered contract, while they are current.
    pub stated: Option<StatedFacts>,
}

/// The statement of what had happened to an order when a contract on it was offered.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct StatedFacts {
    /// The short mark of the contract.
    pub contract: Hash,
    /// RecordId.
    pub record: Hash,
}

impl OrderFacts<'_> {
    /// Whether `buyer` has received goods that `seller` shipped, or that product. A shipment that the buyer planned
    /// itself proves nothing.
    #[must_use]
    pub fn proves_purchase(&self, buyer: &Party, seller: &Party, product: Option<&Subject>) -> bool {
        let mut lines = self.lines.iter().zip(self.received_amounts);
        self.received
            && (self.buyer, self.seller) == (&PartyRef::Party(*buyer), &PartyRef::Party(*seller))
            && lines.any(|(line, received)| *received > 0 && product.is_none_or(|product| *product == line.product))
    }

    /// The other side of `party`, if that is one of the two.
    #[must_use]
    pub fn counterparty(&self, party: &Party) -> Option<&PartyRef> {
        let own_ref = PartyRef::Party(*party);
        match (*self.buyer == own_ref, *self.seller == own_ref) {
            (true, _) => Some(self.seller),
            (_, true) => Some(self.buyer),
            _ => None,
        }
    }
}

/// The facts of an invoice.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct InvoiceFacts<'a> {
    /// The first of its orders, if it has any.
    pub order: Option<&'a Subject>,
    /// The debtor.
    pub payer: &'a PartyRef,
    /// The payer has acknowledged it.
    pub owed: bool,
    /// Payment deadline.
    pub due: Time,
    /// Less than its amount may be owed: it is paid in part, credited or void.
    pub paid: bool,
    /// Nothing is left to pay.
    pub settled: bool,
    /// The request for finance to which it is pledged.
    pub pledged: Option<&'a Subject>,
}

impl InvoiceFacts<'_> {
    /// The credit rule, if any, that prevents financing the invoice at `now`.
    #[must_use]
    pub fn financing_obstacle(&self, now: Time) -> Option<&'static str> {
        let over = self.paid || self.settled || now > self.due;
        let obstacles = [
            (self.order.is_none(), "marketplace.invoice-no-order"),
            (!self.owed, "credit.invoice-not-owed"),
            (self.pledged.is_some(), "credit.invoice-pledged"),
            (over, "credit.invoice-over"),
        ];
        obstacles
            .into_iter()
            .find(|(applies, _)| *applies)
            .map(|(_, rule)| rule)
    }
}

/// The facts of a contract.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ContractFacts<'a> {
    pub order: &'a Subject,
    pub buyer: Party,
    pub seller: Party,
    /// Both are bound.
    pub binding: bool,
    /// The parts that hold its lines, if its order is large.
    pub lines: Option<&'a Parts>,
    /// For each clause, the undisputed and unmet amounts: that due before its newest claim, and the total claimed.
    pub due: Vec<[Option<Due>; 2]>,
}

impl ContractFacts<'_> {
    /// The amount due on a clause at this time.
    #[must_use]
    pub fn due(&self, clause: u8, time: Time) -> Option<Due> {
        let due = self.due.get(usize::from(clause))?.iter().flatten();
        due.filter(|due| due.from <= time).max_by_key(|due| due.share).copied()
    }
}

/// An amount that one side of a contract owes the other.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Due {
    pub debtor: Party,
    /// The share of the contract's value.
    pub share: Bps,
    /// The share already met under the same clause.
    pub met: Bps,
    /// The part of that which guarantors have paid.
    pub guaranteed: Bps,
    /// Witnessed time from which it can no longer be disputed.
    pub from: Time,
}

/// The facts of a customs filing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FilingFacts<'a> {
    pub shipment: &'a Subject,
    /// The authority that decides.
    pub authority: Option<Party>,
    /// The goods are released.
    pub released: bool,
    /// The decision that holds, inspects or detains the goods, if any.
    pub held: Option<Hash>,
}
