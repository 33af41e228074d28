//! Finds the products, lots and units of the ledger that events name.
//!
//! EPCIS events name goods by GTIN with a lot or serial number, and not by subject. Several firms may have a product
//! with the same GTIN, and ours is preferred. A serial number is in a lot's series, or is that of a single item.

use super::event::{Goods, LotName, named_subject};
use crate::supply_chain::lot_identity::LotIndex;
use crate::supply_chain::lots::lot_numbers::qualified_number;
use crate::supply_chain::serial_numbers::list::SerialList;
use crate::supply_chain::{links, serial_numbers};
use base::error::Result;
use ledger::Subject;
use node::RowQuery;
use std::collections::BTreeMap;
use std::sync::Arc;
use systems::supply_chain::records::SerialSeries;
use systems::supply_chain::state::LotState;
use systems::view::Row;
use systems::{HasSubjectType, State, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::reads::Lookups;

/// A series with its lot, and its list if that is here.
type LotSeries = (Subject, SerialSeries, Option<Arc<SerialList>>);

/// Looks goods up, and caches each lot and each product's series.
pub struct Resolver<'a> {
    pub pending: PendingView<'a>,
    /// By GTIN, ours first.
    by_gtin: BTreeMap<String, Vec<(Subject, Row)>>,
    /// Ours, by article number.
    by_article: BTreeMap<String, (Subject, Row)>,
    lots: BTreeMap<String, Option<Subject>>,
    series: BTreeMap<Subject, Vec<LotSeries>>,
    /// Opened for the first number under which no lot is stored.
    index: Option<LotIndex<'a>>,
}

impl<'a> Resolver<'a> {
    pub fn new(workspace: &'a Workspace) -> Result<Self> {
        let query = RowQuery {
            type_filter: vec![SubjectType::Product],
            limit: u32::MAX,
            ..RowQuery::default()
        };
        let mut by_gtin = BTreeMap::<_, Vec<_>>::new();
        let mut by_article = BTreeMap::new();
        for row in workspace.node.with_outbox(|tables| tables.rows(&query))?.rows {
            let subject = row.subject.clone();
            let is_ours = subject.owner() == Some(workspace.party());
            if let Some(gtin) = &row.code {
                // Events always give a GTIN with 14 digits.
                let products = by_gtin.entry(format!("{gtin:0>14}")).or_default();
                products.insert(if is_ours { 0 } else { products.len() }, (subject.clone(), row.clone()));
            }
            if is_ours {
                by_article.insert(row.number.clone(), (subject, row));
            }
        }
        Ok(Self {
            pending: workspace.pending(),
            by_gtin,
            by_article,
            lots: BTreeMap::new(),
            series: BTreeMap::new(),
            index: None,
        })
    }

    /// The products with a GTIN, ours first.
    pub(crate) fn with_gtin(&self, gtin: &str) -> &[(Subject, Row)] {
        self.by_gtin.get(gtin).map_or(&[], Vec::as_slice)
    }

    /// Leaves out our product with this article number.
    pub fn forget_article(&mut self, article: &str) {
        self.by_article.remove(article);
    }

    /// Our product with an article number.
    pub fn with_article(&self, article: &str) -> Option<&(Subject, Row)> {
        self.by_article.get(article)
    }

    /// The products that a lot may be of, ours first.
    pub fn products(&self, lot: &LotName) -> &[(Subject, Row)] {
        match (&lot.gtin, &lot.article) {
            (Some(gtin), _) => self.with_gtin(gtin),
            (None, Some(article)) => self.with_article(article).map_or(&[], std::slice::from_ref),
            (None, None) => &[],
        }
    }

    pub fn lot_state(&self, lot: &Subject) -> Result<Option<LotState>> {
        let state = self.pending.state(lot)?;
        Ok(match state.as_deref().filter(|state| !state.is_vacant()) {
            Some(State::Lot(state)) => Some(state.clone()),
            _ => None,
        })
    }

    /// The lot with this name, even a withdrawn one; none if its number is free again.
    pub fn lot(&mut self, name: &LotName) -> Result<Option<Subject>> {
        if let Some(known) = self.lots.get(&name.id) {
            return Ok(known.clone());
        }
        let found = match Lookups::run(|lookups| self.find_lot(lookups, name))? {
            None => self.find_by_carton(name)?,
            stored => stored,
        };
        self.lots.insert(name.id.clone(), found.clone());
        Ok(found)
    }

    /// Our lot of the named product whose carton bears the number, whatever the number in its subject is.
    fn find_by_carton(&mut self, name: &LotName) -> Result<Option<Subject>> {
        let index = match &mut self.index {
            Some(index) => index,
            closed => closed.insert(LotIndex::open(self.pending.workspace)?),
        };
        for lot in index.own_lots(&name.number, None)? {
            let links = self.pending.state(&lot)?.map(|state| state.links()).unwrap_or_default();
            if self.products(name).iter().any(|(product, _)| links.contains(product)) {
                return Ok(Some(lot));
            }
        }
        Ok(None)
    }

    /// The lot whose subject follows from the name. A lot whose number was taken is stored with the GTIN or article
    /// number added, so those numbers are tried too: first as ours, then as lots of the product's owner.
    fn find_lot(&self, lookups: &Lookups, name: &LotName) -> Option<Subject> {
        let links_of = |lot: &Subject| match lookups
            .value(self.pending.state(lot))
            .as_deref()
            .filter(|state| !state.is_vacant())
        {
            Some(State::Lot(state)) => Some(state.links.clone()),
            _ => None,
        };
        let key = name.product_key().map_or("", String::as_str);
        let of_product = |(product, row): &(Subject, Row)| {
            let by_key = qualified_number(&name.number, key);
            let by_article = qualified_number(&name.number, &row.number);
            let numbers = [name.number.clone(), by_key, by_article];
            let owners = [self.pending.workspace.party()].into_iter().chain(product.owner());
            let mut lots =
                owners.flat_map(|owner| numbers.iter().map(move |one| SubjectType::Lot.subject(&owner, one)));
            lots.find_map(|lot| (lot.ok()).filter(|lot| links_of(lot).is_some_and(|links| links.contains(product))))
        };
        let named = named_subject(&name.id).filter(|lot| links_of(lot).is_some());
        named.or_else(|| self.products(name).iter().find_map(of_product))
    }

    /// The lot of goods: as events state it, or for a unit as the ledger does.
    pub fn lot_of(&mut self, goods: &Goods) -> Result<Option<Subject>> {
        if let Some(name) = &goods.lot {
            return self.lot(name);
        }
        let (Some(gtin), Some(serial)) = (&goods.gtin, &goods.serial) else {
            return self.lot_of_item(named_subject(&goods.id));
        };
        let products = self.with_gtin(gtin).iter().map(|(product, _)| product.clone());
        self.find_unit(products.collect(), serial)
    }

    /// The lot in which the product of `name` has this serial number.
    pub fn lot_of_unit(&mut self, name: &LotName, serial: &str) -> Result<Option<Subject>> {
        let products = self.products(name).iter().map(|(product, _)| product.clone());
        self.find_unit(products.collect(), serial)
    }

    fn find_unit(&mut self, products: Vec<Subject>, serial: &str) -> Result<Option<Subject>> {
        for product in products {
            let has_it = |(_, series, list): &&LotSeries| match &series.range {
                Some(range) => range.position(serial, series.count).is_some(),
                None => list.as_ref().is_some_and(|list| list.contains(serial)),
            };
            if let Some((lot, ..)) = self.series_of(&product)?.iter().find(has_it) {
                return Ok(Some(lot.clone()));
            }
            if let Some(lot) = self.lot_of_item(links::item_subject(&product, &product, serial))? {
                return Ok(Some(lot));
            }
        }
        Ok(None)
    }

    fn lot_of_item(&self, item: Option<Subject>) -> Result<Option<Subject>> {
        let Some(item) = item else { return Ok(None) };
        Ok(match self.pending.state(&item)?.as_deref() {
            Some(State::Serial(state)) if !state.void => {
                let mut links = state.links.iter();
                links.find(|link| link.is_a(SubjectType::Lot)).cloned()
            }
            _ => None,
        })
    }

    fn series_of(&mut self, product: &Subject) -> Result<&[LotSeries]> {
        if !self.series.contains_key(product) {
            let workspace = self.pending.workspace;
            let mut all = Vec::new();
            for lot in links::lots_of(workspace, product)? {
                for one in serial_numbers::series(workspace, &lot)? {
                    let list = one.series.root.map(|root| serial_numbers::list(workspace, &lot, &root));
                    all.push((lot.clone(), one.series, list.transpose()?.flatten()));
                }
            }
            self.series.insert(product.clone(), all);
        }
        Ok(self.series.get(product).map_or(&[], Vec::as_slice))
    }
}
