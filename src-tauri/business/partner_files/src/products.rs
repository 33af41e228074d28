//! Finds or defines our product for each of the sender's. The match is remembered for each partner ([`Articles`]), so a
//! person is asked about a doubtful one only once.

use super::advice::Product;
use super::intake::Intake;
use super::types::PartnerFileProduct;
use super::{customs_data, share_a_name};
use base::error::{ErrorCode, Result};
use goods::supply_chain::foreign_keys::{foreign_key, own_subject};
use goods::supply_chain::products::articles::{Articles, units_fit};
use goods::supply_chain::products::barcodes;
use goods::supply_chain::products::catalog::{Catalog, CatalogProduct};
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::amendment::Lifecycle;
use systems::supply_chain::records::ProductDefined;
use systems::{Payload, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::{amendment, names};
use workspace::records::compose::PrivateValues;

/// Proposes our article number for a product that is new from this sender, and says whether the match is doubtful. Our
/// code or the GTIN matches for certain; the sender's number is doubtful if the names differ. Otherwise a number is
/// made.
fn propose(catalog: &Catalog<'_>, product: &Product, number: &str) -> (String, bool) {
    let fits = |ours: &&CatalogProduct| units_fit(ours.unit, product.unit);
    let mut codes = product.yours.iter().chain(&product.gtin);
    if let Some(ours) = codes.find_map(|code| catalog.by_code(code).filter(fits)) {
        return (ours.number.clone(), false);
    }
    if let Some(ours) = catalog.by_code(number).filter(fits) {
        return (ours.number.clone(), !share_a_name(&ours.name, &product.name));
    }
    let mut free = number.to_owned();
    let mut attempt = 1;
    while catalog.by_code(&free).is_some() {
        attempt += 1;
        free = format!("{number:.55}-{attempt}");
    }
    (free, false)
}

/// The record that defines a product, or brings back an archived one.
fn definition(workspace: &Workspace, product: &Product, number: &str) -> Result<Payload> {
    let found = workspace
        .pending()
        .find(&own_subject(workspace, SubjectType::Product, number)?)?;
    let amendment = found.and_then(|found| amendment::initial_amendment(&found.entry.state, &found.records));
    if let Some(Payload::ProductAmended(mut next)) = amendment {
        next.lifecycle = Lifecycle::Active;
        return Ok(Payload::ProductAmended(next));
    }
    let mut defined = ProductDefined {
        number: number.to_owned(),
        // In an alliance, a second claim of a GTIN marks its labels as copied.
        gtin: product.gtin.clone().filter(|_| !workspace.is_alliance()),
        name: product.name.clone(),
        description: None,
        unit: product.unit,
        net_grams: product.net_grams,
        hs: product.hs.clone(),
        tariff: None,
        brought: None,
    };
    if barcodes::other_holder(workspace, &defined)?.is_some() {
        defined.gtin = None;
    }
    Ok(Payload::ProductDefined(defined))
}

/// Maps each product of the file to ours: by the user's choice (`chosen`), by an earlier file, or else by [`propose`].
pub(super) fn map_to_ours(
    intake: &mut Intake<'_>,
    mut ours: Vec<CatalogProduct>,
    chosen: &BTreeMap<String, String>,
) -> Result<()> {
    let file = intake.file;
    let prefix = format!("product:{}:", intake.plan.after().party());
    ours.retain(|product| product.subject.as_str().starts_with(&prefix));
    let catalog = Catalog::new(&ours);
    let mut defined = BTreeMap::new();
    let before = BTreeMap::from_iter(Articles::read(intake.plan.after(), &intake.partner)?.0);
    let mut articles = before.clone();
    // Only a supplier's customs data are worth comparing with ours.
    let is_supplier =
        !file.advice.lots.is_empty() || file.advice.order.as_ref().is_some_and(|order| order.sender_sells);
    // Each firm has its own article numbers, so any product that is not yet matched for this partner may be meant.
    let matched = BTreeSet::from_iter(before.values());
    let may_be_ours = |theirs: &Product| {
        let mut unmatched = ours.iter().filter(|product| !matched.contains(&product.number));
        unmatched.any(|product| units_fit(product.unit, theirs.unit))
    };
    for product in &file.advice.products {
        let theirs = names::number_of(&product.id);
        let decided = chosen
            .get(&theirs)
            .map(|number| number.trim())
            .filter(|number| !number.is_empty());
        let (number, is_doubtful) = match decided.or(before.get(&theirs).map(String::as_str)) {
            Some(number) => (number.to_owned(), false),
            None => propose(&catalog, product, &theirs),
        };
        if is_doubtful {
            intake
                .report
                .warnings
                .push(ErrorCode::PartnerFileProduct.with("number", &number));
        }
        let known = catalog.by_code(&number);
        let number = known.map_or(number, |known| known.number.clone());
        if known.is_none() {
            if decided.is_none() && file.advice.order.is_some() && may_be_ours(product) {
                let warning = ErrorCode::PartnerFileNewProduct.with("number", &theirs);
                intake.report.warnings.push(warning);
            }
            defined.insert(
                number.clone(),
                (definition(intake.plan.after(), product, &number)?, PrivateValues::new()),
            );
        } else if is_supplier {
            customs_data::compare(intake, product, &number)?;
        }
        intake.products.insert(
            product.id.clone(),
            own_subject(intake.plan.after(), SubjectType::Product, &number)?,
        );
        articles.insert(theirs.clone(), number.clone());
        let known_as = known.map(|known| known.name.clone());
        intake.report.products.push(PartnerFileProduct {
            theirs,
            name: product.name.clone(),
            ours: number,
            known_as,
        });
    }
    intake.plan.add(defined.into_values().collect())?;
    if articles != before {
        intake.store(
            &foreign_key(intake.plan.after(), intake.partner.as_str())?,
            &Articles(articles.into_iter().collect()),
        )?;
    }
    Ok(())
}
