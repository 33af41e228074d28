//! Finds products by the article numbers that a customer has used on earlier orders.
//!
//! A row may have the customer's number in a column of its own, or in the product column in place of ours.
//! `row.numbered_by` marks a product cell whose meaning holds for this customer only.

use super::context::Context;
use crate::files::firms::Firm;
use crate::files::products::similar::is_like_code;
use crate::files::rows::parser::RowParser;
use base::convert::{any_language, parse_subject};
use base::error::Result;
use formats::answers::question_id;
use formats::fields::SheetKind;
use formats::spelling::article_key;
use goods::supply_chain::products::product_index::Match;
use ledger::Subject;
use std::collections::BTreeMap;
use std::sync::Arc;
use systems::shared::goods::PartyRef;
use trade::sales::customer_articles::of_customer;
use workspace::open_ledger::Workspace;
use workspace::query::names;

const FIELD: &str = "customer_article";

/// The numbers of one customer.
#[derive(Default)]
pub(crate) struct CustomerArticles {
    /// By [`article_key`].
    products: BTreeMap<String, Subject>,
    /// The customer's number for each product; `None` if there are several, such as one for each colour.
    numbers: BTreeMap<Subject, Option<String>>,
}

impl CustomerArticles {
    pub(crate) fn load(workspace: &Workspace, customer: &PartyRef) -> Result<Self> {
        let mut articles = Self::default();
        for article in of_customer(workspace, customer)? {
            let product = parse_subject(&article.product)?;
            articles
                .products
                .entry(article_key(&article.number))
                .or_insert(product.clone());
            let known = articles.numbers.entry(product);
            known
                .and_modify(|number| *number = None)
                .or_insert(Some(article.number));
        }
        Ok(articles)
    }

    pub(crate) fn product(&self, number: &str) -> Option<&Subject> {
        self.products.get(&article_key(number))
    }

    /// The number that a row states for its product, or else the only one that is known.
    pub(in crate::files) fn number(&self, row: &mut RowParser<'_>, product: &Subject) -> Option<String> {
        let stated = row.given_code(FIELD);
        // A new product has taken that number as ours.
        let stated = stated.filter(|number| row.numbered_by.is_none() || *number != names::number_of(product));
        stated.or_else(|| self.numbers.get(product)?.clone())
    }

    /// Gives our number to a row that has only the customer's.
    fn identify(&self, context: &Context<'_>, row: &mut RowParser<'_>, customer: &Firm) {
        let ours = |number: &str| self.product(number).map(names::number_of);
        let written = row.text("product");
        if let Some(theirs) = row.given_text(FIELD) {
            let holds_names = SheetKind::Orders.fields_of(row.column("product")).contains(&"name");
            // Our own number in the product cell wins over the customer's; a mere name does not.
            if let Some(number) = ours(&theirs).filter(|_| written.is_none() || holds_names) {
                row.replace_cell("product", Some(&number));
            } else if written.is_none() && row.cell("name").is_none() {
                // The customer's name is appended, so that the text matches no number of ours and the answer to the
                // question about it holds for this customer only.
                row.replace_cell("product", Some(&format!("{theirs} ({})", any_language(&customer.name))));
            } else if written.is_none() || holds_names {
                // Goods of one name may have several numbers.
                let name = written.or_else(|| row.text("name")).unwrap_or_default();
                if !context.file.answers.has_answer(&question_id("product", &name)) {
                    row.numbered_by = Some(format!("{theirs}, {}", any_language(&customer.name)));
                }
            }
        } else if let Some(theirs) = written
            && let Some(number) = ours(&theirs)
            && !matches!(context.catalog.find(&theirs), Match::Exact(_))
        {
            row.replace_cell("product", Some(&number));
            row.replace_cell(FIELD, Some(&theirs));
        } else if let Some(theirs) = row.text("product").filter(|text| is_foreign(context, text)) {
            // An unknown code is taken to be a number that the customer uses for the first time.
            row.replace_cell(FIELD, Some(&theirs));
            row.numbered_by = Some(any_language(&customer.name).to_owned());
        }
    }
}

/// Whether a number is nothing like ours, and has no answer that holds for all customers.
fn is_foreign(context: &Context<'_>, text: &str) -> bool {
    is_like_code(text)
        && matches!(context.catalog.find(text), Match::Unknown)
        && context.catalog.proposals(text).is_empty()
        && !context.file.answers.has_answer(&question_id("product", text))
}

/// Identifies the products of an order's rows by the customer's article numbers, and returns these numbers.
pub(in crate::files) fn apply(
    context: &mut Context<'_>,
    rows: &mut [RowParser<'_>],
    customer: &Firm,
) -> Result<Arc<CustomerArticles>> {
    let subject = names::subject_of(&customer.who);
    let articles = match context.customer_articles.get(&subject) {
        Some(known) => Arc::clone(known),
        None => {
            let articles = match customer.new {
                Some(_) => CustomerArticles::default(),
                None => CustomerArticles::load(context.workspace, &customer.who)?,
            };
            Arc::new(articles)
        }
    };
    context.customer_articles.insert(subject, Arc::clone(&articles));
    for row in rows {
        articles.identify(context, row, customer);
    }
    Ok(articles)
}
