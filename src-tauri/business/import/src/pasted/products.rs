//! Matches a pasted line with a product. As in files, a number that is only similar is proposed and not taken.

use super::Row;
use crate::files::documents::customer_articles::CustomerArticles;
use crate::files::products::similar::is_like_code;
use goods::supply_chain::products::catalog::{Catalog, CatalogProduct};
use goods::supply_chain::products::product_index::Match;
use std::collections::BTreeMap;
use trade::orders::types::{LineColumn, PastedLine};

pub(super) struct Products<'a> {
    pub(super) catalog: Catalog<'a>,
    by_subject: BTreeMap<&'a str, &'a CatalogProduct>,
    /// None unless the lines are for a known customer.
    articles: Option<CustomerArticles>,
}

impl<'a> Products<'a> {
    pub(super) fn new(products: &'a [CatalogProduct], articles: Option<CustomerArticles>) -> Self {
        Self {
            catalog: Catalog::new(products),
            by_subject: products
                .iter()
                .map(|product| (product.subject.as_str(), product))
                .collect(),
            articles,
        }
    }

    fn exact(&self, text: &str) -> Option<&'a CatalogProduct> {
        match self.catalog.find(text) {
            Match::Exact(product) => Some(*product),
            _ => None,
        }
    }

    /// The product to propose, unless several numbers are equally similar.
    fn similar(&self, text: &str) -> Option<&'a CatalogProduct> {
        let Match::Similar(all) = self.catalog.find(text) else {
            return None;
        };
        let first = **all.first()?;
        all.iter().all(|other| other.number == first.number).then_some(first)
    }

    fn by_customer_article(&self, text: &str) -> Option<&'a CatalogProduct> {
        self.by_subject
            .get(self.articles.as_ref()?.product(text)?.as_str())
            .copied()
    }

    /// A line with the row's product, or else a suggestion. Our number decides first. A customer's article or a
    /// name decides only if the row has no number; beside an unknown number it is just suggested.
    pub(super) fn identify(&self, row: &Row<'_>) -> PastedLine {
        let mut number = row.text(LineColumn::Number);
        let mut name = row.text(LineColumn::Name);
        let mut article = row.text(LineColumn::CustomerArticle);
        // Without a customer, a "customer's article number" may be ours, as on a supplier's quotation.
        let other_number = row
            .all(LineColumn::CustomerArticle)
            .next()
            .filter(|_| self.articles.is_none());
        if let Some(cell) = other_number.filter(|_| number.is_empty()) {
            number = cell.text.as_str();
        }
        let mut codes = row
            .all(LineColumn::Number)
            .chain(other_number)
            .chain(row.all(LineColumn::Name));
        let ours = codes
            .find_map(|cell| self.catalog.only_by_code(&cell.text))
            .or_else(|| self.exact(number));
        let similar = self.similar(number).or_else(|| self.similar(name));
        // A customer's own order calls its numbers just `Item no.`.
        if ours.is_none() && article.is_empty() && self.by_customer_article(number).is_some() {
            article = std::mem::take(&mut number);
        }
        // A column `Product` may hold names.
        if name.is_empty() && !is_like_code(number) {
            std::mem::swap(&mut number, &mut name);
        }
        let described = self.by_customer_article(article).or_else(|| self.exact(name));
        let product = ours.or(described.filter(|_| number.is_empty()));
        PastedLine {
            product: product.cloned(),
            suggestion: described.or(similar).filter(|_| product.is_none()).cloned(),
            number: number.to_owned(),
            name: name.to_owned(),
            customer_article: (!article.is_empty()).then(|| article.to_owned()),
            text: row.all(LineColumn::Text).next().map(|cell| cell.text.clone()),
            ..PastedLine::default()
        }
    }
}
