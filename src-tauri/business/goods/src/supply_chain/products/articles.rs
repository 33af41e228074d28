//! Links suppliers' articles to ours, and says under which product goods are held and shipped.
//!
//! A member's lot names the member's product forever, so any code that groups goods by product must ask here.
//!
//! A *member* is a firm on our ledger; a *partner* is our own entry for a firm, with which we may trade by file. For
//! example, once a member's `M-1` is *tied* to our `CUP-7`, its lots count as stock of `CUP-7`.

use crate::supply_chain::foreign_keys::{as_first_known, foreign_key, own_subject};
use base::error::Result;
use ledger::{Party, Subject};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use systems::logistics::records::Content;
use systems::shared::annotation::Annotation;
use systems::shared::goods::{PartyRef, Unit};
use systems::{HasSubjectType, Payload, State, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::names::number_of;
use workspace::query::pending::PendingView;
use workspace::query::{parties, twins};
use workspace::reads::if_on_this_device;
use workspace::records::details::{self, Change, Details, DetailsReader, Merge};
use workspace::records::shape::Shape;

/// Our article number for one product of a member, or none if the link was removed. It overrides any link made from the
/// member's files. Each product has details of its own, so that two computers do not overwrite each other's links.
#[derive(Serialize, Deserialize)]
pub(crate) struct OurArticle {
    /// Names the member's product in the notice of a conflict.
    product: Option<Subject>,
    number: Option<String>,
}

impl Details for OurArticle {
    const NAME: &'static str = "our_article";
    const KIND: fn(Annotation) -> Payload = Payload::SupplyChainAnnotated;
    /// Two different concurrent links are a conflict, which is reported.
    const MERGE: Merge = Merge::Fields(&Shape::Atomic);
}

/// The product that we last ordered from one member for one of ours.
#[derive(Serialize, Deserialize)]
pub(crate) struct OrderedAs(Subject);

impl Details for OrderedAs {
    const NAME: &'static str = "ordered_as";
    const KIND: fn(Annotation) -> Payload = Payload::SupplyChainAnnotated;
    const MERGE: Merge = Merge::Latest;
}

/// Details about a shipment: other firms' goods, each with the product as which the consignor sells it.
#[derive(Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PackedAs(pub Vec<(Subject, Subject)>);

impl Details for PackedAs {
    const NAME: &'static str = "packed_as";
    const KIND: fn(Annotation) -> Payload = Payload::LogisticsAnnotated;
    /// Concurrent edits merge pair by pair. A conflict is not reported, since nobody could act on it.
    const MERGE: Merge = Merge::Fields(&Shape::WithoutConflictReport(&Shape::Pairs(&Shape::Atomic)));
    const IS_SHARED: bool = true;
}

/// Whether a quantity in one unit can be stated in the other.
#[must_use]
pub fn units_fit(one: Unit, other: Unit) -> bool {
    one == other || (one.grams().is_some() && other.grams().is_some())
}

fn article_key(workspace: &Workspace, theirs: &Subject) -> Result<Subject> {
    foreign_key(workspace, &format!("article {}", as_first_known(workspace, theirs)?))
}

fn order_key(workspace: &Workspace, member: &Party, ours: &str) -> Result<Subject> {
    foreign_key(workspace, &format!("article {member} {ours}"))
}

/// Our article numbers by the member's, as they were linked while we traded with that firm by file.
fn from_files(workspace: &Workspace, member: &Party) -> Result<BTreeMap<String, String>> {
    let mut partners = BTreeSet::from_iter(parties::our_partners_linked_to(workspace, member)?);
    partners.extend(twins::partner_of(workspace, member)?);
    let mut numbers = BTreeMap::new();
    for partner in &partners {
        numbers.extend(Articles::read(workspace, partner)?.0);
    }
    Ok(numbers)
}

/// Our article number for another firm's product, if they are tied.
pub fn our_number(pending: &PendingView<'_>, theirs: &Subject) -> Result<Option<String>> {
    let workspace = pending.workspace;
    let Some(member) = theirs.owner().filter(|owner| *owner != workspace.party()) else {
        return Ok(None);
    };
    if !theirs.is_a(SubjectType::Product) {
        return Ok(None);
    }
    match DetailsReader::sharing(pending)?.read::<OurArticle>(&article_key(workspace, theirs)?)? {
        Some(article) => Ok(article.number),
        None => Ok(from_files(workspace, &member)?.remove(&number_of(theirs))),
    }
}

/// Our product for a member's, or else the product itself.
pub fn our_product(pending: &PendingView<'_>, product: &Subject) -> Result<Subject> {
    match if_on_this_device(our_number(pending, product))?.flatten() {
        Some(number) => own_subject(pending.workspace, SubjectType::Product, &number),
        None => Ok(product.clone()),
    }
}

/// The member's product to order for our article: the one that we last ordered, or else the only one linked by files.
pub fn their_product(pending: &PendingView<'_>, member: &Party, ours: &str) -> Result<Option<Subject>> {
    let workspace = pending.workspace;
    let last = DetailsReader::sharing(pending)?.read::<OrderedAs>(&order_key(workspace, member, ours)?)?;
    // A product counts only while it is still tied to this article, here and below.
    if let Some(OrderedAs(theirs)) = last
        && our_number(pending, &theirs)?.as_deref() == Some(ours)
    {
        return Ok(Some(theirs));
    }
    let mut found = Vec::new();
    for (number, tied) in from_files(workspace, member)? {
        if tied == ours
            && let Ok(theirs) = SubjectType::Product.subject(member, &number)
            && our_number(pending, &theirs)?.as_deref() == Some(ours)
        {
            found.push(theirs);
        }
    }
    Ok(if found.len() == 1 { found.pop() } else { None })
}

/// The records that tie a product which a member supplies to our article number, or untie it.
pub fn tie(workspace: &Workspace, member: &Party, theirs: &Subject, ours: Option<&str>) -> Result<Vec<Change>> {
    let article = OurArticle {
        product: Some(theirs.clone()),
        number: ours.map(str::to_owned),
    };
    let mut changes = vec![details::change(workspace, &article_key(workspace, theirs)?, &article)?];
    if let Some(ours) = ours {
        let key = order_key(workspace, member, ours)?;
        changes.push(details::change(workspace, &key, &OrderedAs(theirs.clone()))?);
    }
    Ok(changes)
}

/// The product as which a shipment's consignor has sold another firm's goods, if it says so.
fn packed_as(pending: &PendingView<'_>, shipment: &Subject, goods: &Subject) -> Result<Option<Subject>> {
    let state = pending.state(shipment)?;
    let Some(State::Shipment(state)) = state.as_deref() else {
        return Ok(None);
    };
    let PartyRef::Party(consignor) = &state.consignor else {
        return Ok(None);
    };
    if goods.owner() == Some(*consignor) {
        return Ok(None);
    }
    let stated = if_on_this_device(DetailsReader::sharing(pending)?.read_of::<PackedAs>(consignor, shipment))?;
    let mut stated = stated.flatten().unwrap_or_default().0.into_iter();
    let found = stated.find(|(of, product)| of == goods && product.is_a(SubjectType::Product));
    Ok(found.map(|(_, product)| product))
}

/// The product under which we keep goods that the shipment `received_in` brought. `product` is the one that the goods
/// name. Our own article is preferred, then the product as which the consignor sold them.
pub fn stock_product(
    pending: &PendingView<'_>,
    received_in: &Subject,
    goods: &Subject,
    product: &Subject,
) -> Result<Subject> {
    let us = Some(pending.workspace.party());
    if goods.owner() == us {
        return Ok(product.clone());
    }
    let sold_as = packed_as(pending, received_in, goods)?;
    for named in sold_as.iter().chain([product]) {
        let ours = our_product(pending, named)?;
        if ours.owner() == us {
            return Ok(ours);
        }
    }
    // Goods that a customer returns go back to the product as which we had bought them.
    if sold_as.is_none()
        && received_in.owner() != goods.owner()
        && let Some(sale) = taken_from(pending, received_in, goods)?.filter(|sale| sale.owner() == us)
        && let Some(purchase) = taken_from(pending, &sale, goods)?
        && let Some(bought_as) = packed_as(pending, &purchase, goods)?.or(packed_as(pending, &sale, goods)?)
    {
        return our_product(pending, &bought_as);
    }
    Ok(sold_as.unwrap_or_else(|| product.clone()))
}

/// The earlier shipment that had brought the goods which are packed in `shipment`.
fn taken_from(pending: &PendingView<'_>, shipment: &Subject, goods: &Subject) -> Result<Option<Subject>> {
    let records = pending.find(shipment)?.map(|found| found.records);
    Ok(records.into_iter().flatten().find_map(|decoded| match decoded.payload {
        Payload::Packed(packed) if packed.shipment == *shipment => {
            let mut contents = packed.packages.into_iter().flat_map(|package| package.contents);
            contents.find(|content| content.subject == *goods)?.received_in
        }
        _ => None,
    }))
}

/// Whether an order of the shipment has a line for the product.
fn is_ordered(pending: &PendingView<'_>, shipment: &Subject, product: &Subject) -> Result<bool> {
    let state = pending.state(shipment)?;
    let subscribers = state.iter().flat_map(|state| state.subscribers());
    for order in subscribers.filter(|subject| subject.is_a(SubjectType::Order)) {
        if let Some(State::Order(order)) = pending.state(order)?.as_deref()
            && order.lines.iter().any(|line| line.product == *product)
        {
            return Ok(true);
        }
    }
    Ok(false)
}

/// The product under which goods appear in a shipment's orders and papers. `product` is the one that the goods name.
pub fn shipped_product(
    pending: &PendingView<'_>,
    shipment: &Subject,
    content: &Content,
    product: &Subject,
) -> Result<Subject> {
    let Some(received_in) = &content.received_in else {
        return Ok(product.clone());
    };
    if let Some(stated) = packed_as(pending, shipment, &content.subject)? {
        return Ok(stated);
    }
    if shipment.owner() != Some(pending.workspace.party()) {
        return Ok(product.clone());
    }
    // Parcels, and packings entered as plain records, have no `PackedAs`, so the orders decide.
    let held = stock_product(pending, received_in, &content.subject, product)?;
    // Our article replaces the product that the goods name only if the orders ask for ours alone.
    if held != *product && is_ordered(pending, shipment, &held)? && !is_ordered(pending, shipment, product)? {
        return Ok(held);
    }
    Ok(product.clone())
}

/// A partner's article numbers, each with ours.
#[derive(Default, Serialize, Deserialize)]
pub struct Articles(pub Vec<(String, String)>);

impl Details for Articles {
    const NAME: &'static str = "exchange_products";
    const KIND: fn(Annotation) -> Payload = Payload::PartiesAnnotated;
    const MERGE: Merge = Merge::Fields(&Shape::Pairs(&Shape::Atomic));
}

impl Articles {
    pub fn read(workspace: &Workspace, partner: &Subject) -> Result<Self> {
        Ok(details::read(workspace, &foreign_key(workspace, partner.as_str())?)?.unwrap_or_default())
    }
}
