//! The products that an order's lines can name, and their look-up by number, GTIN or name.

use base::error::Result;
use formats::spelling::spelling_key;
use ledger::{Party, Subject};
use node::RowQuery;
use serde::Serialize;
use std::collections::BTreeMap;
use systems::shared::goods::{LocalText, Unit};
use ts_rs::TS;
use workspace::open_ledger::Workspace;

/// A product that a line can name.
#[derive(Clone, Debug, Serialize, TS)]
pub struct CatalogProduct {
    /// Its subject.
    pub subject: String,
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
        type_filter: vec!["product".to_owned()],
        chip: "active".to_owned(),
        sort: "number".to_owned(),
        limit: u32::MAX,
        ..RowQuery::default()
    };
    let mut rows = workspace.node.with_outbox(|tables| tables.rows(&query))?.rows;
    let seller = seller.unwrap_or_else(|| workspace.party());
    rows.sort_by_cached_key(|row| row.subject.parse::<Subject>().ok().and_then(|one| one.owner()) != Some(seller));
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

/// An index of products. Of two with one number, the earlier is found.
#[derive(Default)]
pub struct Catalog<'a> {
    by_code: BTreeMap<String, &'a CatalogProduct>,
    /// `None` for a name that several products have.
    by_name: BTreeMap<String, Option<&'a CatalogProduct>>,
}

impl<'a> Catalog<'a> {
    pub fn new(products: &'a [CatalogProduct]) -> Self {
        let mut catalog = Self::default();
        for product in products {
            catalog.by_code.entry(product.number.clone()).or_insert(product);
            for name in product.name.texts() {
                let known = catalog.by_name.entry(spelling_key(name)).or_insert(Some(product));
                *known = known.filter(|known| known.subject == product.subject);
            }
        }
        // Other spellings never hide a product's exact number.
        for product in products {
            let gtin = product.gtin.as_deref().map(padded_gtin);
            for code in gtin.into_iter().chain([product.number.to_uppercase()]) {
                catalog.by_code.entry(code).or_insert(product);
            }
        }
        catalog
    }

    /// The product with this article number or GTIN.
    pub fn by_code(&self, code: &str) -> Option<&'a CatalogProduct> {
        let gtin = (code.len() >= 8).then(|| padded_gtin(code));
        let mut spellings = [code.to_owned(), code.to_uppercase()].into_iter().chain(gtin);
        spellings.find_map(|code| self.by_code.get(&code).copied())
    }

    /// The only product with this name in any language.
    pub fn by_name(&self, name: &str) -> Option<&'a CatalogProduct> {
        let key = Some(spelling_key(name)).filter(|key| !key.is_empty())?;
        *self.by_name.get(&key)?
    }
}

fn padded_gtin(code: &str) -> String {
    format!("{code:0>14}")
}
