//! May a parcel leave with the dangerous goods that it holds? Shipping, printing, booking and declaring all ask here.
//!
//! The post and most parcel carriers refuse dangerous goods, so they stop a parcel unless its shop has accepted their
//! UN number. Nothing is stored with the parcel: a statement that follows the packing counts at once.

use super::boxes::ParcelBox;
use crate::packed::ParcelContent;
use base::error::Result;
use base::i18n::{Language, translate};
use formats::dangerous_goods::un_numbers;
use ledger::Subject;
use std::collections::{BTreeMap, BTreeSet};
use systems::{HasSubjectType, SubjectType};
use trade::consumers;
use trade::consumers::types::ConsumerOrder;
use trade::packing::dangerous_goods::{self, Statement};
use workspace::query::names::number_of;
use workspace::query::pending::PendingView;

/// A dangerous product that its shop has accepted.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct AcceptedGoods {
    /// The product's number.
    pub(crate) product: String,
    /// As it is written: `UN 3480`.
    pub(crate) un_number: String,
    /// As on a transport document.
    pub(crate) entry: String,
}

/// What the papers of a parcel must state; or why it is stopped and what to do, in the user's language.
pub(crate) type Inspection = std::result::Result<BTreeSet<AcceptedGoods>, String>;

/// Inspects parcels, and reads each product, lot and shop once.
pub(crate) struct Inspector<'a> {
    pending: PendingView<'a>,
    language: Language,
    statements: BTreeMap<Subject, Statement>,
    /// By lot: why it is stopped.
    lots: BTreeMap<Subject, Option<String>>,
    /// By shop: its code, and the UN numbers that it accepts.
    shops: BTreeMap<Subject, (String, BTreeSet<String>)>,
}

impl<'a> Inspector<'a> {
    pub(crate) fn new(pending: &PendingView<'a>, language: Language) -> Self {
        Self {
            pending: pending.clone(),
            language,
            statements: BTreeMap::new(),
            lots: BTreeMap::new(),
            shops: BTreeMap::new(),
        }
    }

    /// Inspects all orders of a box.
    pub(crate) fn of_box(&mut self, packed: &ParcelBox) -> Result<Inspection> {
        let mut all = BTreeSet::new();
        for order in packed.orders() {
            let contents = packed.contents(&self.pending, order)?;
            match self.of_order(order, &contents)? {
                Ok(accepted) => all.extend(accepted),
                stopped => return Ok(stopped),
            }
        }
        Ok(Ok(all))
    }

    /// Inspects what was packed for an order or, without `contents`, what is to be packed.
    pub(crate) fn of_order(&mut self, order: &ConsumerOrder, contents: &[ParcelContent]) -> Result<Inspection> {
        let mut products = BTreeSet::from_iter(contents.iter().map(|content| content.product.clone()));
        for (sold, line) in order.sale.lines.iter().zip(order.parcel_lines()) {
            if line.quantity == 0 || sold.product.is_none() {
                continue;
            }
            products.extend(sold.product.clone().filter(|_| contents.is_empty()));
            // A set is shipped as its parts, but may be a product too.
            let us = self.pending.workspace.party();
            let set = sold.set.as_ref();
            products.extend(set.and_then(|set| SubjectType::Product.subject(&us, &set.sku).ok()));
        }
        let mut accepted = BTreeSet::new();
        for product in &products {
            match self.of_product(product, &order.shop)? {
                Ok(found) => accepted.extend(found),
                stopped => return Ok(stopped),
            }
        }
        let lots = contents.iter().map(|content| &content.lot);
        Ok(self.doubt_of_lots(lots)?.map_or(Ok(accepted), Err))
    }

    fn of_product(&mut self, product: &Subject, shop: &Subject) -> Result<Inspection> {
        let number = number_of(product);
        let (un_number, entry) = match self.statement(product)? {
            Statement::Unknown | Statement::NotDangerous => return Ok(Ok(BTreeSet::new())),
            Statement::Unread => return Ok(Err(self.text("unread", &[("product", &number)]))),
            Statement::Dangerous {
                un_number: Some(un_number),
                has_name_and_class: true,
                entry,
            } => (un_number, entry),
            Statement::Dangerous { entry, .. } => {
                let values = [("product", number.as_str()), ("entry", entry.as_str())];
                return Ok(Err(self.text("incomplete", &values)));
            }
        };
        if !self.shops.contains_key(shop) {
            let settings = consumers::shop(self.pending.workspace, shop)?.unwrap_or_default();
            let accepted = settings.dangerous_goods.as_deref().and_then(un_numbers);
            self.shops
                .insert(shop.clone(), (settings.code, accepted.unwrap_or_default()));
        }
        let (code, accepted) = &self.shops[shop];
        if !accepted.contains(&un_number) {
            // The setting is replaced as a whole, so the hint repeats the numbers that it has.
            let all = Vec::from_iter(accepted.iter().chain([&un_number]).map(String::as_str)).join(",");
            let values = [
                ("product", number.as_str()),
                ("entry", &entry),
                ("shop", code),
                ("numbers", &all),
            ];
            return Ok(Err(self.text("not-accepted", &values)));
        }
        Ok(Ok(BTreeSet::from([AcceptedGoods {
            product: number,
            un_number: format!("UN {un_number}"),
            entry,
        }])))
    }

    /// Why one of these lots is stopped: it is made from dangerous goods, and nobody has said whether it still is.
    pub(crate) fn doubt_of_lots<'l>(&mut self, lots: impl IntoIterator<Item = &'l Subject>) -> Result<Option<String>> {
        for lot in lots {
            if !self.lots.contains_key(lot) {
                let doubt = self.doubt_of_lot(lot)?;
                self.lots.insert(lot.clone(), doubt);
            }
            if let Some(doubt) = &self.lots[lot] {
                return Ok(Some(doubt.clone()));
            }
        }
        Ok(None)
    }

    fn doubt_of_lot(&mut self, lot: &Subject) -> Result<Option<String>> {
        let mut open = self.links(lot)?;
        let us = self.pending.workspace.party();
        let is_our_product = |link: &&Subject| link.is_a(SubjectType::Product) && link.owner() == Some(us);
        let Some(product) = open.iter().find(is_our_product).cloned() else {
            return Ok(None);
        };
        if !matches!(self.statement(&product)?, Statement::Unknown) {
            return Ok(None);
        }
        let mut seen = BTreeSet::new();
        while let Some(source) = open.pop() {
            let is_goods = matches!(
                source.subject_type(),
                SubjectType::Lot | SubjectType::Item | SubjectType::Reservation
            );
            if !is_goods || !seen.insert(source.clone()) {
                continue;
            }
            let links = self.links(&source)?;
            let material = links.iter().find(|link| link.is_a(SubjectType::Product));
            match material.map(|material| self.statement(material)).transpose()? {
                Some(Statement::Dangerous { entry, .. }) => {
                    let values = [("product", &*number_of(&product)), ("entry", &entry)];
                    return Ok(Some(self.text("made-from", &values)));
                }
                // Its statement answers for all that it is made from.
                Some(Statement::NotDangerous) => {}
                _ => open.extend(links),
            }
        }
        Ok(None)
    }

    /// A warning if a product has no statement, although its HS code usually means dangerous goods.
    pub(crate) fn suspicion(&mut self, product: &Subject) -> Result<Option<String>> {
        let is_suspect = matches!(self.statement(product)?, Statement::Unknown)
            && dangerous_goods::is_suspect(&self.pending, product)?;
        let values = [("number", &*number_of(product))];
        Ok(is_suspect.then(|| translate(self.language, "consequences.maybe-dangerous", &values)))
    }

    fn links(&self, goods: &Subject) -> Result<Vec<Subject>> {
        let state = self.pending.state(goods)?;
        Ok(state.map(|state| state.links()).unwrap_or_default())
    }

    fn statement(&mut self, product: &Subject) -> Result<Statement> {
        if !self.statements.contains_key(product) {
            let read = dangerous_goods::statement(&self.pending, product)?;
            self.statements.insert(product.clone(), read);
        }
        Ok(self.statements[product].clone())
    }

    fn text(&self, key: &str, values: &[(&str, &str)]) -> String {
        translate(self.language, &format!("parcel-batch.dangerous.{key}"), values)
    }
}

/// The distinct entries of these goods, one on each line.
pub(crate) fn entries(goods: &BTreeSet<AcceptedGoods>) -> String {
    let distinct = BTreeSet::from_iter(goods.iter().map(|goods| goods.entry.as_str()));
    Vec::from_iter(distinct).join("\n")
}
