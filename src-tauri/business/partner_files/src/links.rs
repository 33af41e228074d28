//! Sealed details that tie our orders, shipments, lots and products to those of partners on other ledgers. A [`Link`]
//! remembers what one partner's files have said, so that the next file can be told apart from our own changes. `theirs`
//! is always a subject on the partner's ledger.

use super::advice::{Lot, Side};
use super::types::PartnerCopy;
use base::error::Result;
use ledger::{Hash, Subject, Time};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};
use shipping::journey::types::StatusEvent;
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::annotation::Annotation;
use systems::shared::goods::{PartyRef, Quantity, Unit};
use systems::supply_chain::records::Hazard;
use systems::{HasSubjectType, Payload, SubjectType};
use trade::payables::bookings::Booking;
use trade::payables::types::StatedInvoice;
use trade::purchases::advised_packing::AdvisedPacking;
use workspace::open_ledger::Workspace;
use workspace::query::{booking, names, twins};
use workspace::reads::if_on_this_device;
use workspace::records::details::{self, Details, Merge};
use workspace::records::shape::{Shape, Sides};

/// What a supplier states of a product.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub(super) struct CustomsData {
    pub hs: Option<String>,
    pub net_grams: Option<i64>,
    pub unit: Unit,
}

/// What the last file of a shipment has added to our receipt.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct LateLots {
    /// The sender's lots of which we have made none.
    pub lots: Vec<Subject>,
    /// Each lot of ours with the supplier's lot numbers that it may contain, joined by commas.
    pub holds: Vec<(Subject, String)>,
    /// The subject of its `late_lots::Statement`.
    pub statement: Option<Subject>,
    /// What was received beyond all files, by product. It may be another of the sender's shipments.
    pub surplus: Vec<(Subject, Quantity)>,
    /// The sender's lots that no lot of ours holds.
    pub absent: Vec<Subject>,
}

impl LateLots {
    pub const fn is_empty(&self) -> bool {
        self.lots.is_empty()
    }
}

/// What we know of one partner's copy of a subject.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Link {
    pub theirs: Option<Subject>,
    /// The id that the partner gives that document.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub document: Option<String>,
    /// The time of the partner's latest file.
    pub as_of: Option<Time>,
    /// The restores that this file knew, each by its time. Releases up to 0.5.0 did not store them.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub restores: Option<Vec<Time>>,
    /// Our subject was created from the partner's file.
    pub is_source: bool,
    /// The partner has closed its order.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub is_closed: bool,
    /// The hash of each value as the partner last stated it, or else as we first sent it.
    pub stated: BTreeMap<String, Hash>,
    /// The hashes of the names of a shipment's consignor and consignee, where these are third firms.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub third_firms: Option<[Option<Hash>; 2]>,
    /// What the partner was to the shipment when a person sent it a file that names a third firm, or named it as the
    /// forwarder.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sent_as: Option<Standing>,
    pub events: Vec<StatusEvent>,
    /// The partner's lots in a shipment.
    pub lots: Vec<Subject>,
    /// A person has said that they are bought, although we have shipped lots of their numbers to the partner.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub is_purchase: bool,
    /// How much of each of the partner's lots is our own goods that come back.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub returned: BTreeMap<Subject, Quantity>,
    /// The packing of `lots`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub packing: Option<AdvisedPacking>,
    /// The lots that the partner named only after our goods receipt.
    #[serde(skip_serializing_if = "LateLots::is_empty")]
    pub late: LateLots,
    /// The partner's other shipments that we have received as this one.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub further: Vec<Self>,
    /// Our other shipments as which we have received a part of the partner's.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub parts: Vec<Subject>,
    /// The carton number of a lot, if that is not the number of `theirs`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub number: Option<String>,
    /// The expiry date of a lot.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub expires: Option<String>,
    /// The partner's customs data of a product, if they contradict ours.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub customs_data: Option<CustomsData>,
    /// The runs of serial numbers in a lot.
    pub serials: Vec<(String, u32)>,
    /// How many serial numbers did not fit into the file.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub omitted_serials: Option<u32>,
    /// The hash of the partner's goods receipt.
    pub receipt: Option<Hash>,
    /// The partner has lost that receipt in a restore, and stated none since.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub is_receipt_forgotten: bool,
    /// Our orders and shipments for which that receipt states quantities.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub counted: BTreeSet<(Subject, Subject)>,
    /// The notes of the exceptions that we raised for that receipt.
    pub findings: Vec<String>,
    /// The partner's thread of an order, or the order threads that it states for a shipment.
    pub order_threads: BTreeSet<Hash>,
    /// The partner's recall of cargo that we forward.
    pub recalled: Option<Hazard>,
    /// The partner's invoices for our purchase.
    pub invoices: Vec<StatedInvoice>,
    /// The numbers of the invoices that the buyer holds and the seller no longer knows.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub forgotten_invoices: BTreeSet<String>,
    /// The document id of every invoice that the partner has ever stated, by invoice number.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub invoice_ids: BTreeMap<String, String>,
    /// The partner's bookings on its invoices and the deposit, and the invoices that it has withdrawn.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub bookings: Vec<Booking>,
}

/// What the recipient of a file is to a shipment.
#[derive(Clone, Copy, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(super) enum Standing {
    /// Its consignor or consignee.
    Side,
    /// The forwarder that its plan names.
    Forwarder,
    /// Any other firm.
    Outsider,
}

impl Standing {
    pub fn among(sides: &[Side; 2]) -> Self {
        if sides.contains(&Side::Recipient) {
            Self::Side
        } else {
            Self::Outsider
        }
    }
}

impl Link {
    pub fn with_further(&self) -> impl Iterator<Item = &Self> {
        std::iter::once(self).chain(&self.further)
    }

    /// This link or a further one, whichever is about the partner's subject.
    pub fn about(&self, theirs: &Subject) -> Option<&Self> {
        self.with_further().find(|one| one.theirs.as_ref() == Some(theirs))
    }

    /// Whether our receipt had booked the goods before a file named their lot.
    pub fn is_late(&self, lot: &Lot) -> bool {
        self.about(&lot.shipment).unwrap_or(self).late.lots.contains(&lot.id)
    }

    /// The number that the partner last stated for a lot.
    pub fn carton_number(&self) -> Option<String> {
        self.number
            .clone()
            .or_else(|| self.theirs.as_ref().map(names::number_of))
    }

    /// Stores the hashes of the values, and returns the values that have changed since they were last stated.
    pub fn restate(&mut self, mut values: Map<String, Value>) -> Map<String, Value> {
        values.retain(|name, value| {
            let hash = Hash::of(&ledger::canonical::to_bytes(&*value).unwrap_or_default());
            self.stated.insert(name.clone(), hash) != Some(hash)
        });
        values
    }
}

/// The links of one of our subjects.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub(super) struct Links {
    /// The id by which all ledgers know a shipment.
    pub thread: Option<Hash>,
    /// By our partner.
    pub by: BTreeMap<Subject, Link>,
    /// Our shipment whose link has this one among its `parts`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub part_of: Option<Subject>,
    /// By our order, the receipt that a file has entered for this shipment.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub receipts: BTreeMap<Subject, ImportedReceipt>,
}

/// Tells a receipt that came from a file from those that we have typed.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub(super) struct ImportedReceipt {
    /// The hash of the receipt's time and quantities, which stay the same when a correction signs it again.
    pub digest: Hash,
    /// The records of our own count that it has replaced, oldest first.
    pub replaced: Vec<Hash>,
}

impl Details for Links {
    const NAME: &'static str = "exchange_links";
    const KIND: fn(Annotation) -> Payload = Payload::PartiesAnnotated;
    /// Each partner's link is merged by itself, with [`newer_link`], and no conflict is shown to a person.
    const MERGE: Merge = Merge::Fields(&Shape::WithoutConflictReport(&Shape::Group(&[(
        "by",
        Shape::Map(&Shape::Computed(newer_link)),
    )])));
}

/// Merges two of our computers' versions of a link. A file states all that its sender knows, so the newer one counts
/// whole, and the common ancestor (the first value) is not needed.
fn newer_link([_, ours, theirs]: Sides<'_>) -> Value {
    let is_outdated = !ours.is_null() && ours["as_of"].as_str() < theirs["as_of"].as_str();
    if is_outdated { theirs.clone() } else { ours.clone() }
}

impl Links {
    pub fn read(workspace: &Workspace, ours: &Subject) -> Result<Self> {
        Ok(details::read(workspace, ours)?.unwrap_or_default())
    }

    /// Our shipment under which a partner knows this one, which may be a part of it.
    pub fn whole_shipment(workspace: &Workspace, ours: &Subject, partner: &Subject) -> Result<Subject> {
        if let Some(whole) = Self::read(workspace, ours)?.part_of
            && Self::read(workspace, &whole)?
                .of(partner)
                .is_some_and(|link| link.parts.contains(ours))
        {
            return Ok(whole);
        }
        Ok(ours.clone())
    }

    pub fn of(&self, partner: &Subject) -> Option<&Link> {
        self.by.get(partner)
    }
}

/// Our subject for a foreign id. It counts only while that subject's [`Links`] agree.
#[derive(Serialize, Deserialize)]
pub(super) struct Target(pub Subject);

impl Details for Target {
    const NAME: &'static str = "exchange_target";
    const KIND: fn(Annotation) -> Payload = Payload::PartiesAnnotated;
    /// The version that is recorded last counts.
    const MERGE: Merge = Merge::Latest;
}

/// The partners that have a copy of a subject, and how old our knowledge of each is.
pub fn copies(workspace: &Workspace, subject: &Subject) -> Result<Vec<PartnerCopy>> {
    if !matches!(
        subject.subject_type(),
        SubjectType::Order | SubjectType::Shipment | SubjectType::Lot
    ) {
        return Ok(Vec::new());
    }
    let copy = |(partner, link): (Subject, Link)| {
        let who = PartyRef::Partner(partner.clone());
        let member = match names::resolve(workspace, &who)? {
            PartyRef::Party(member) => twins::partner_of(workspace, &member)?.map(|_| member),
            PartyRef::Partner(_) => None,
        };
        // The member may have moved under a new party since its file.
        let twin = member
            .zip(link.theirs.as_ref())
            .and_then(|(member, theirs)| Subject::owned(theirs.type_name(), &member, &names::number_of(theirs)).ok());
        Ok(PartnerCopy {
            is_member: member.is_some(),
            twin,
            name: names::display_name(workspace, &who)?,
            partner,
            number: link.theirs.as_ref().map(names::number_of),
            as_of: link.as_of.map(|time| time.to_string()),
            invoices: link.invoices,
            recalled: link.recalled,
        })
    };
    if_on_this_device(Links::read(workspace, subject))?
        .unwrap_or_default()
        .by
        .into_iter()
        .map(copy)
        .collect()
}

/// The gravest recall that a customer states of a shipment's cargo as a whole: a member in its booking, another firm
/// in its files.
pub fn stated_recall(workspace: &Workspace, shipment: &Subject) -> Result<Option<Hazard>> {
    if shipment.owner() != Some(workspace.party()) {
        return booking::Booking::recall_stated_to_us(&workspace.pending(), shipment);
    }
    let links = Links::read(workspace, shipment)?;
    let mut hazards = [Hazard::Serious, Hazard::Other, Hazard::Quality].into_iter();
    Ok(hazards.find(|hazard| links.by.values().any(|link| link.recalled == Some(*hazard))))
}

/// Whether a list has a status of this kind and time.
pub(crate) fn is_among(events: &[StatusEvent], event: &StatusEvent) -> bool {
    events
        .iter()
        .any(|one| one.kind == event.kind && one.time == event.time)
}
