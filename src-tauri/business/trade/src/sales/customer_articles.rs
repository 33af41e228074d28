//! Remembers customers' article numbers. They are derived from the orders, so correcting one corrects them too.
//!
//! If a customer once ordered our product `P-7` as its `4711`, that number finds the product in its next order.

use crate::orders::query::{agreed_pricing, prices_and_terms, terms_record};
use crate::orders::types::CustomerArticle;
use base::error::Result;
use base::sort::IndirectSort;
use std::collections::BTreeSet;
use systems::SubjectType;
use systems::marketplace::state::OrderStage;
use systems::shared::goods::PartyRef;
use systems::view::OrderView;
use workspace::open_ledger::Workspace;
use workspace::query::names::subject_of;
use workspace::query::parties;
use workspace::query::timeline::DecodedRecord;
use workspace::read_model::{Derivation, Role};

/// Our sales under the target `{customer} {article number}`, the latest first. The data is our product.
const CUSTOMER_ARTICLE: Role = Role::new("customer-article", &[SubjectType::Order]);

pub(super) fn derive(derivation: &Derivation<'_>, view: &OrderView, records: &[DecodedRecord]) -> Result<()> {
    if view.void || view.stage == OrderStage::Cancelled {
        return Ok(());
    }
    let id = terms_record(view, records);
    let with_terms = records.iter().find(|record| Some(record.stored.record.id()) == id);
    let Some(record) = with_terms.or(records.first()) else {
        return Ok(());
    };
    let (prices, terms) = prices_and_terms(derivation.workspace, &record.stored.record.id(), view.lines.len())?;
    if terms.line_details.is_none() {
        return Ok(());
    }
    // Ranks ascend, so the negated time puts the latest order first.
    let rank = -record.stored.time.millis();
    for line in agreed_pricing(view, prices.as_ref(), &terms)?.lines {
        if let Some(number) = line.customer_article {
            let target = format!("{} {number}", subject_of(&view.buyer));
            derivation.relate_ranked(CUSTOMER_ARTICLE, &target, rank, Some(line.product.to_string()));
        }
    }
    Ok(())
}

/// Each number that a customer has used, with the product that it meant last.
pub fn of_customer(workspace: &Workspace, customer: &PartyRef) -> Result<Vec<CustomerArticle>> {
    let mut ranked = Vec::new();
    for alias in parties::aliases(workspace, customer)? {
        let prefix = format!("{alias} ");
        for (target, _) in CUSTOMER_ARTICLE.targets(workspace, &prefix)? {
            let mut uses = CUSTOMER_ARTICLE.page(workspace, &target, 0, 2)?.rows.into_iter();
            let Some(latest) = uses.next() else { continue };
            // A number that one order gives two products identifies neither.
            let is_shared = uses.any(|other| other.subject == latest.subject);
            if let Some(number) = target.strip_prefix(&prefix)
                && let Some(product) = latest.data.filter(|_| !is_shared)
            {
                let number = number.to_owned();
                ranked.push((latest.rank, CustomerArticle { number, product }));
            }
        }
    }
    ranked.order_by_key(|(rank, _)| *rank);
    let mut seen = BTreeSet::new();
    let articles = ranked.into_iter().map(|(_, article)| article);
    Ok(articles.filter(|article| seen.insert(article.number.clone())).collect())
}
