//! Finds the goods that a request names, and reads their number, name and tariff code.
//!
//! Of another firm's goods we may have only a disclosure: the validators' statement of some facts, without the records.

use super::lot_identity::{carton_number, own_lot};
use base::convert::parse_subject;
use base::error::{ErrorCode, Result};
use ledger::Subject;
use systems::projection::AttestedGoods;
use systems::shared::goods::LocalText;
use systems::{HasSubjectType, SubjectType};
use workspace::open_ledger::Workspace;

/// A product or lot.
pub(crate) struct Goods {
    pub(crate) subject: Subject,
    pub(crate) number: String,
    /// The subject itself if it is a product, or if its product is withheld.
    pub(crate) product: Subject,
    pub(crate) name: LocalText,
    pub(crate) hs: Option<String>,
    /// What its disclosure shows, if its records are withheld.
    pub(crate) disclosed: Option<AttestedGoods>,
    /// False if a certificate may have been revoked without our knowledge.
    pub(crate) is_current: bool,
}

/// The first known subject that the text names: as an id, as the stored number of one of ours, or as a carton number.
pub(crate) fn resolve(workspace: &Workspace, text: &str) -> Result<Subject> {
    let types = [
        SubjectType::Product,
        SubjectType::Lot,
        SubjectType::Item,
        SubjectType::Shipment,
    ];
    let own = types.map(|of| of.subject(&workspace.party(), text).ok());
    let typed = text.parse::<Subject>().ok();
    let by_carton = own_lot(workspace, text)?;
    for subject in typed.into_iter().chain(own.into_iter().flatten()).chain(by_carton) {
        if workspace.node.disclosed_goods(&subject)?.is_some() || workspace.pending().state(&subject)?.is_some() {
            return Ok(subject);
        }
    }
    Err(ErrorCode::UnknownSubject.with("value", text))
}

/// The first link of a subject to one of this type.
pub(crate) fn link(workspace: &Workspace, subject: &Subject, to: SubjectType) -> Result<Option<Subject>> {
    let state = workspace.pending().state(subject)?;
    let links = state.map(|state| state.links()).unwrap_or_default();
    Ok(links.into_iter().find(|link| link.is_a(to)))
}

impl Goods {
    /// Reads a product or lot, or the lot of an item.
    pub(crate) fn read(workspace: &Workspace, subject: &Subject) -> Result<Self> {
        let subject = match subject.subject_type() {
            SubjectType::Product | SubjectType::Lot => subject.clone(),
            SubjectType::Item => link(workspace, subject, SubjectType::Lot)?.unwrap_or_else(|| subject.clone()),
            _ => return Err(ErrorCode::ConformityNotGoods.with("value", subject)),
        };
        let number = carton_number(&workspace.pending(), &subject)?;
        if let Some(goods) = workspace.node.disclosed_goods(&subject)? {
            let facts = goods.facts.as_ref();
            return Ok(Self {
                product: facts.and_then(|facts| facts.product.clone()).unwrap_or(goods.subject),
                name: facts.map(|facts| facts.name.clone()).unwrap_or_default(),
                hs: facts.and_then(|facts| facts.hs.clone()),
                is_current: goods.current,
                disclosed: goods.facts,
                number,
                subject,
            });
        }
        let product = link(workspace, &subject, SubjectType::Product)?.unwrap_or_else(|| subject.clone());
        let state = workspace.pending().state(&product)?;
        let facts = state.as_deref().and_then(systems::State::product);
        Ok(Self {
            name: facts.map(|facts| facts.name.clone()).unwrap_or_default(),
            hs: facts.and_then(|facts| facts.hs).map(str::to_owned),
            disclosed: None,
            number,
            is_current: true,
            subject,
            product,
        })
    }

    /// The subject, and its product if that is another.
    pub(crate) fn with_product(&self) -> impl Iterator<Item = &Subject> {
        std::iter::once(&self.subject).chain(Some(&self.product).filter(|product| **product != self.subject))
    }
}

/// The shipments that carry a lot or item, or items of the lot.
pub(crate) fn shipments_of(workspace: &Workspace, goods: &Subject) -> Result<Vec<Subject>> {
    let mut found = workspace.node.derived_from(goods)?;
    found.extend(workspace.node.shipments_of_items(goods)?);
    found.retain(|one| one.is_a(SubjectType::Shipment));
    found.sort();
    found.dedup();
    Ok(found)
}

/// One of our products, lots or items, by its subject or by the number of a lot or product.
pub fn our_goods(workspace: &Workspace, text: &str) -> Result<Subject> {
    let us = workspace.party();
    let numbered = [own_lot(workspace, text)?, SubjectType::Product.subject(&us, text).ok()];
    for goods in parse_subject(text).into_iter().chain(numbered.into_iter().flatten()) {
        let is_goods = matches!(
            goods.subject_type(),
            SubjectType::Product | SubjectType::Lot | SubjectType::Item
        );
        if goods.owner() != Some(us) || !is_goods {
            return Err(ErrorCode::PassportNotOurs.at("subject"));
        }
        if workspace.pending().state(&goods)?.is_some() {
            return Ok(goods);
        }
    }
    Err(ErrorCode::UnknownSubject.at("subject").with("value", text))
}
