//! Defines the product that a line of an order or a lot names, if the user answers that it is new.

use super::context::Context;
use crate::files::products::catalog::Product;
use crate::files::rows::parser::RowParser;
use formats::fields::SheetKind;
use formats::spelling::{article_key, is_han, spelling_key};
use goods::supply_chain::products::product_index::Match;
use ledger::Hash;
use systems::SubjectType;
use systems::shared::goods::{LocalText, Unit};
use systems::supply_chain::records::ProductDefined;

/// Characters of a title that become the name.
const MAX_NAME: usize = 100;

/// A product number made from the title alone, so that later files and other computers arrive at the same product.
fn number_for(title: &str) -> String {
    let stem: String = spelling_key(title).chars().filter(char::is_ascii).take(8).collect();
    let digest: String = Hash::of(article_key(title).as_bytes())
        .to_string()
        .chars()
        .take(10)
        .collect();
    format!("{stem}-{digest}").trim_start_matches('-').to_uppercase()
}

impl Context<'_> {
    /// The number of a row's new product. If the row has only the customer's article number, its product cell reads
    /// `NUMBER (customer)`. We then adopt that number, unless another product has it.
    fn new_number(&self, row: &RowParser<'_>) -> String {
        let written = row.text("product").unwrap_or_default();
        let theirs = row.text("customer_article");
        let Some(theirs) = theirs.filter(|number| written.starts_with(&format!("{number} ("))) else {
            return written;
        };
        let mut numbers = self.new_numbers.borrow_mut();
        let is_free =
            matches!(self.catalog.find(&theirs), Match::Unknown) && !numbers.contains_key(&article_key(&theirs));
        let number = if is_free { theirs } else { number_for(&written) };
        numbers.entry(article_key(&written)).or_insert(number).clone()
    }

    /// The new product that a row names in `field` as `text`.
    pub(super) fn new_product(&self, row: &mut RowParser<'_>, field: &str, text: &str) -> Option<Product> {
        // No order has a new product, and a packing list has no price with which to add it.
        if row.sheet == SheetKind::Packing {
            row.add_error(field, text, "import.product-not-ordered");
            return None;
        }
        let unit = row.unit_of_new_product()?;
        let title = row.text("name").unwrap_or_default();
        let product = self.create_product(&self.new_number(row), &title, unit);
        if product.is_none() {
            row.add_error(field, text, "import.product-unknown");
        }
        product
    }

    /// Adds a product to those of the document that is being read. Number or title may be empty.
    pub(in crate::files) fn create_product(&self, number: &str, title: &str, unit: Unit) -> Option<Product> {
        let written = if number.is_empty() {
            number_for(title)
        } else {
            number.to_owned()
        };
        let mut numbers = self.new_numbers.borrow_mut();
        let number = numbers.entry(article_key(&written)).or_insert(written).clone();
        let subject = SubjectType::Product.subject(&self.workspace.party(), &number).ok()?;
        let title = if title.is_empty() { number.as_str() } else { title };
        let text: String = title.chars().take(MAX_NAME).collect();
        let mut name = LocalText::default();
        // A row does not state its language: Chinese characters count as Chinese, and all else as English.
        let slot = if text.contains(is_han) {
            &mut name.zh
        } else {
            &mut name.en
        };
        *slot = Some(text.trim().to_owned());
        let defined = ProductDefined {
            number: number.clone(),
            gtin: None,
            name,
            description: None,
            unit,
            net_grams: None,
            hs: None,
            tariff: None,
            brought: None,
        };
        self.new_products.borrow_mut().push((subject.clone(), defined));
        Some(Product {
            subject,
            label: format!("{number} {text}"),
            number,
            unit,
        })
    }
}
