//! Our own products, which the rows of a file can name.

use super::similar::SIMILAR_PRODUCT;
use crate::history::marks;
use base::convert::in_language;
use base::error::Result;
use base::i18n::Language;
use goods::supply_chain::products::product_index::{Match, ProductIndex};
use ledger::Subject;
use node::RowQuery;
use systems::shared::goods::Unit;
use systems::{RowStatus, SubjectType};
use workspace::open_ledger::Workspace;

/// Numbers that a question offers; any other can be typed.
const MAX_PROPOSALS: usize = 5;

/// One of our products.
#[derive(Clone)]
pub(crate) struct Product {
    pub(crate) subject: Subject,
    pub(crate) number: String,
    pub(crate) unit: Unit,
    /// Its number and name.
    pub(crate) label: String,
}

#[derive(Default)]
pub(crate) struct Catalog(ProductIndex<Product>);

impl Catalog {
    pub(crate) fn load(workspace: &Workspace, language: Language) -> Result<Self> {
        let query = RowQuery {
            type_filter: vec![SubjectType::Product],
            by: workspace.party().to_string(),
            limit: u32::MAX,
            ..RowQuery::default()
        };
        let mut catalog = Self::default();
        for row in workspace.node.with_outbox(|tables| tables.rows(&query))?.rows {
            // A removed product cannot be named, while one that is merely archived can.
            if row.has_status(RowStatus::Archived) && marks::is_removed(workspace, &row.subject)? {
                continue;
            }
            let product = Product {
                subject: row.subject,
                number: row.number.clone(),
                unit: row.quantity.as_ref().map_or(Unit::H87, |quantity| quantity.unit),
                label: format!("{} {}", row.number, in_language(&row.name, language)),
            };
            catalog.0.add(product, &row.number, row.code.as_deref(), &row.name);
        }
        Ok(catalog)
    }

    pub(crate) fn find(&self, text: &str) -> Match<'_, Product> {
        self.0.find(text)
    }

    /// The unit of the stored product with this number.
    pub(super) fn unit_of(&self, number: &str) -> Option<Unit> {
        match self.find(number) {
            Match::Exact(product) if product.number == number => Some(product.unit),
            _ => None,
        }
    }

    /// The product that an answer names. A similar spelling is enough if it fits only one product, unless the question
    /// was itself about a similar spelling, or the answer has a `*`: `CUP*2` is a multipack, not `CUP-2`.
    pub(in crate::files) fn answered(&self, answer: &str, topic: &str) -> Option<&Product> {
        match self.find(answer) {
            Match::Exact(product) => Some(product),
            Match::Similar(all) if topic != SIMILAR_PRODUCT && all.len() == 1 && !answer.contains('*') => {
                all.first().copied()
            }
            _ => None,
        }
    }

    /// The article numbers to offer for a text that matches no product.
    pub(in crate::files) fn proposals(&self, text: &str) -> Vec<&str> {
        let found = self.0.completions(text, MAX_PROPOSALS);
        found.into_iter().map(|product| product.number.as_str()).collect()
    }

    /// The stored article numbers that resemble a new `number`.
    pub(super) fn numbers_like(&self, number: &str) -> Vec<&str> {
        let similar = self.0.with_number_like(number);
        similar.into_iter().map(|product| product.number.as_str()).collect()
    }
}
