//! Looks up the products and origins of packed goods, each once. *Goods* are the lots or single items that a carton
//! holds. They are *bought in* if they came with another shipment.

use base::error::Result;
use goods::concerns::read_lot_details;
use goods::supply_chain::lot_identity::carton_number;
use goods::supply_chain::lots::origin::lot_origin;
use goods::supply_chain::products::articles::shipped_product;
use ledger::Subject;
use std::collections::{BTreeMap, BTreeSet};
use systems::logistics::records::Package;
use systems::shared::goods::{LocalText, Quantity, Unit};
use systems::{HasSubjectType, SubjectType};
use workspace::query::names::number_of;
use workspace::query::pending::PendingView;

/// What packing needs to know of a product.
#[derive(Clone, Debug)]
pub struct Article {
    pub name: LocalText,
    pub unit: Unit,
    /// Net mass of one unit.
    pub net_grams: Option<i64>,
    pub is_recalled: bool,
}

/// Products, and the product and origin of lots and items.
#[derive(Debug, Default)]
pub struct Catalogue {
    articles: BTreeMap<Subject, Article>,
    // The product and the country of origin of each lot or item.
    goods: BTreeMap<Subject, (Subject, Option<String>)>,
    /// The numbers on the cartons of those lots that are stored under another number.
    carton_numbers: BTreeMap<Subject, String>,
}

impl Catalogue {
    /// Adds a product, if we can read it.
    pub fn add_product(&mut self, pending: &PendingView<'_>, product: &Subject) -> Result<()> {
        if self.articles.contains_key(product) {
            return Ok(());
        }
        let state = pending.state(product)?;
        if let Some(facts) = state.as_ref().and_then(|state| state.product()) {
            let article = Article {
                name: facts.name.clone(),
                unit: facts.unit,
                net_grams: facts.net_grams,
                is_recalled: facts.recalled,
            };
            self.articles.insert(product.clone(), article);
        }
        Ok(())
    }

    pub(crate) fn add_carton_number(&mut self, pending: &PendingView<'_>, goods: &Subject) -> Result<()> {
        let number = carton_number(pending, goods)?;
        if number != number_of(goods) {
            self.carton_numbers.insert(goods.clone(), number);
        }
        Ok(())
    }

    /// Adds the contents of packages with their products.
    ///
    /// A derivation that uses a lot's origin or carton number must be queried together with the lots. One that uses
    /// only its product need not, since that changes only with the packing.
    pub(crate) fn add_packages(&mut self, pending: &PendingView<'_>, packages: &[Package]) -> Result<()> {
        for content in packages.iter().flat_map(|package| &package.contents) {
            let goods = &content.subject;
            if !self.goods.contains_key(goods) {
                read_lot_details(pending, goods, || self.add_packed(pending, goods))?;
            }
        }
        Ok(())
    }

    fn add_packed(&mut self, pending: &PendingView<'_>, goods: &Subject) -> Result<()> {
        self.add_carton_number(pending, goods)?;
        // A correction of the origin may be unconfirmed.
        let state = pending.state(goods)?;
        let mut links = state.iter().flat_map(|state| state.links());
        let product = links.find(|link| link.is_a(SubjectType::Product));
        let origin = state
            .as_ref()
            .map_or(Ok(None), |state| lot_origin(pending, goods, state))?;
        let product = product.unwrap_or_else(|| goods.clone());
        self.add_product(pending, &product)?;
        self.add_goods(goods.clone(), product, origin);
        Ok(())
    }

    /// Like [`Self::add_packages`], but bought-in goods count as the product under which this shipment sells them.
    pub(crate) fn add_shipment(
        &mut self,
        pending: &PendingView<'_>,
        shipment: &Subject,
        packages: &[Package],
    ) -> Result<()> {
        let mut seen = BTreeSet::new();
        let contents = packages.iter().flat_map(|package| &package.contents);
        let received = Vec::from_iter(contents.filter(|one| one.received_in.is_some() && seen.insert(&one.subject)));
        if received.is_empty() {
            return self.add_packages(pending, packages);
        }
        // Another shipment may have had them as another product.
        self.goods.retain(|goods, _| !seen.contains(goods));
        let mut needed = BTreeSet::from_iter(self.articles.keys().cloned());
        self.add_packages(pending, packages)?;
        for content in received {
            let product = shipped_product(pending, shipment, content, self.product_of(&content.subject))?;
            let origin = self.origin_of(&content.subject).cloned();
            self.add_product(pending, &product)?;
            self.add_goods(content.subject.clone(), product, origin);
        }
        // Drop the supplier's products that nothing refers to, or picking would assign the lots to those.
        needed.extend(self.goods.values().map(|(product, _)| product.clone()));
        self.articles.retain(|product, _| needed.contains(product));
        Ok(())
    }

    /// Adds a lot or item, which need not be on the ledger yet.
    pub(crate) fn add_goods(&mut self, goods: Subject, product: Subject, origin: Option<String>) {
        self.goods.insert(goods, (product, origin));
    }

    pub(crate) fn products(&self) -> impl Iterator<Item = &Subject> {
        self.articles.keys()
    }

    pub fn article(&self, product: &Subject) -> Option<&Article> {
        self.articles.get(product)
    }

    /// The product of a lot or item; the goods themselves if it is unknown.
    pub fn product_of<'a>(&'a self, goods: &'a Subject) -> &'a Subject {
        self.goods.get(goods).map_or(goods, |(product, _)| product)
    }

    /// The number on a packed lot's cartons, unless it is the stored one.
    pub(crate) fn carton_number(&self, lot: &Subject) -> Option<&str> {
        self.carton_numbers.get(lot).map(String::as_str)
    }

    pub(crate) fn origin_of(&self, goods: &Subject) -> Option<&String> {
        self.goods.get(goods)?.1.as_ref()
    }

    /// The net mass of a quantity, from its unit or the product's unit mass, to the nearest gram.
    pub fn net_grams(&self, product: &Subject, quantity: &Quantity) -> Option<i64> {
        let each = quantity.unit.grams().or_else(|| self.article(product)?.net_grams)?;
        let micrograms = i128::from(quantity.millionths()?) * i128::from(each);
        i64::try_from((micrograms + 500_000) / 1_000_000).ok()
    }
}

/// The sum of two quantities in the unit of the first.
pub fn plus(first: &Quantity, second: &Quantity) -> Quantity {
    let unit = first.unit;
    let sum = first.millionths_in(unit).saturating_add(second.millionths_in(unit));
    Quantity::from_millionths(sum, unit)
}
