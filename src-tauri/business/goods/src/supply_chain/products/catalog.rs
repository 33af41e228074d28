//! Lists the products that an order's lines can name, and finds them by code.

use super::product_index::ProductIndex;
use base::error::Result;
use ledger::{Party, Subject};
use node::RowQuery;
use serde::Serialize;
use systems::SubjectType;
use systems::shared::goods::{LocalText, Unit};
use ts_rs::TS;
use workspace::open_ledger::Workspace;

/// A product that a line can name.
#[derive(Clone, Debug, Serialize, TS)]
pub struct CatalogProduct {
    /// Its subject.
    pub subject: Subject,
    /// Its article number.
    pub number: String,
    /// Its GTIN.
    pub gtin: Option<String>,
    /// Its name.
    pub name: LocalText,
    /// The unit that it is counted in.
    pub unit: Unit,
}

/// The active products that we know, the seller's first: a trader also sells those of other firms.
pub fn products(workspace: &Workspace, seller: Option<Party>) -> Result<Vec<CatalogProduct>> {
    let query = RowQuery {
        type_filter: vec![SubjectType::Product],
        chip: "active".to_owned(),
        sort: "number".to_owned(),
        limit: u32::MAX,
        ..RowQuery::default()
    };
    let mut rows = workspace.node.with_outbox(|tables| tables.rows(&query))?.rows;
    let seller = seller.unwrap_or_else(|| workspace.party());
    rows.sort_by_cached_key(|row| row.subject.owner() != Some(seller));
    let products = rows.into_iter().filter_map(|row| {
        Some(CatalogProduct {
            unit: row.quantity?.unit,
            subject: row.subject,
            number: row.number,
            gtin: row.code,
            name: row.name,
        })
    });
    Ok(products.collect())
}

/// The index of [`products`].
pub type Catalog<'a> = ProductIndex<&'a CatalogProduct>;

impl<'a> Catalog<'a> {
    pub fn new(products: &'a [CatalogProduct]) -> Self {
        let mut catalog = Self::default();
        for product in products {
            catalog.add(product, &product.number, product.gtin.as_deref(), &product.name);
        }
        catalog
    }

    /// The first product with this article number or GTIN.
    pub fn by_code(&self, code: &str) -> Option<&'a CatalogProduct> {
        self.with_code(code).into_iter().next().copied()
    }

    /// Like [`Self::by_code`], unless the code fits a second product of the same firm. Another firm's product makes no
    /// ambiguity, since the seller's come first.
    pub fn only_by_code(&self, code: &str) -> Option<&'a CatalogProduct> {
        let mut found = self.with_code(code).into_iter().copied();
        let first = found.next()?;
        found
            .all(|other| other.subject.owner() != first.subject.owner())
            .then_some(first)
    }
}
