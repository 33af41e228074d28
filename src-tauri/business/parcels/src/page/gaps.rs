//! Finds what pages should show and cannot, and enters a missing responsible person.
//! A page should name the shop's contact and return address and, in the EU, who answers there for a product's safety.

use super::types::ParcelPageGaps;
use base::error::{ErrorCode, Result};
use goods::passport::content;
use goods::passport::types::{PassportContact, PassportContent};
use ledger::Subject;
use std::collections::BTreeSet;
use systems::marketplace::view::EU_COUNTRIES;
use trade::consumers;
use trade::consumers::types::ConsumerOrder;
use workspace::open_ledger::Workspace;
use workspace::query::names::number_of;

/// The shops of some orders, and their products that go to the EU.
#[derive(Default)]
pub(super) struct GapFinder {
    shops: BTreeSet<Subject>,
    products: BTreeSet<Subject>,
}

/// The first empty field of a responsible person. Regulation (EU) 2023/988, Article 16(3), requires a name, a postal
/// and an electronic address.
fn missing_member(contact: &PassportContact) -> Option<&'static str> {
    let members = [
        ("name", &contact.name),
        ("address", &contact.address),
        ("online", &contact.online),
    ];
    members
        .into_iter()
        .find(|(_, text)| text.trim().is_empty())
        .map(|(name, _)| name)
}

impl GapFinder {
    pub(super) fn add(&mut self, order: &ConsumerOrder) {
        self.shops.insert(order.shop.clone());
        if EU_COUNTRIES.contains(&order.sale.country.as_str()) {
            self.products
                .extend(order.sale.lines.iter().filter_map(|line| line.product.clone()));
        }
    }

    pub(super) fn finish(self, workspace: &Workspace) -> Result<ParcelPageGaps> {
        let mut gaps = ParcelPageGaps {
            proposal: content::proposal(workspace)?.responsible,
            ..ParcelPageGaps::default()
        };
        for product in &self.products {
            match content::read(workspace, product)? {
                Some(saved) if missing_member(&saved.content.responsible).is_none() => {}
                // Only its owner can complete a product's passport.
                _ if product.owner() != Some(workspace.party()) => gaps.foreign_products.push(number_of(product)),
                _ => gaps.products.push((product.clone(), number_of(product))),
            }
        }
        let is_blank = |text: &Option<String>| text.as_deref().is_none_or(|text| text.trim().is_empty());
        for partner in &self.shops {
            let shop = consumers::shop(workspace, partner)?;
            let incomplete = shop.filter(|shop| is_blank(&shop.contact) || is_blank(&shop.return_address));
            gaps.shops.extend(incomplete.map(|shop| shop.name));
        }
        Ok(gaps)
    }
}

/// Names the responsible person in the passports of products; the rest of each stays.
pub(super) fn set_responsible(workspace: &Workspace, products: &[Subject], contact: &PassportContact) -> Result<()> {
    if let Some(member) = missing_member(contact) {
        return Err(ErrorCode::PassportContactIncomplete.at(&format!("responsible.{member}")));
    }
    for product in products {
        let saved = content::read(workspace, product)?;
        let completed = PassportContent {
            responsible: contact.clone(),
            ..saved.map(|saved| saved.content).unwrap_or_default()
        };
        content::save(workspace, product.as_str(), &completed, None)?;
    }
    Ok(())
}
