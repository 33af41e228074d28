//! Translates our article numbers into a member's products when we buy from it, and remembers the pairs.
//!
//! A member has stock only of its own products, so the order must name those. A *tie* is a remembered pair.

use super::order::lines_and_products;
use crate::orders::query::load_order;
use crate::orders::types::{LineProduct, OrderInput, OrderPurpose};
use base::error::{ErrorCode, Result};
use goods::supply_chain::products::articles::{our_number, their_product, tie, units_fit};
use goods::supply_chain::products::catalog::{self, Catalog, CatalogProduct};
use ledger::{Party, Subject};
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::goods::PartyRef;
use systems::{HasSubjectType, SubjectType};
use ts_rs::TS;
use workspace::hooks::effects::effect_message;
use workspace::open_ledger::Workspace;
use workspace::query::names::{self, number_of};
use workspace::records::details::Change;
use workspace::signing::review::sign_changes;
use workspace::signing::types::{SignResult, SigningEffect};

/// The supplier's products by our article numbers.
pub type ChosenArticles = BTreeMap<String, Subject>;

/// One of our articles at a member.
#[derive(Clone, Debug, Serialize, TS)]
pub struct SupplierArticle {
    /// Our article number.
    pub ours: String,
    /// The member's product; null if a person must name it.
    pub theirs: Option<Subject>,
    /// It was tied to ours before. Otherwise it only has the same GTIN or number.
    pub is_remembered: bool,
}

/// What naming the supplier's articles adds to an order.
#[derive(Default)]
pub(crate) struct Translation {
    /// The records that define our new articles and remember the supplier's.
    pub changes: Vec<Change>,
    pub effects: Vec<SigningEffect>,
}

fn products_of(all: &[CatalogProduct], owner: &Party) -> Vec<CatalogProduct> {
    let prefix = format!("product:{owner}:");
    let owned = all
        .iter()
        .filter(|product| product.subject.as_str().starts_with(&prefix));
    owned.cloned().collect()
}

/// Proposes the member's product for each of our article numbers: the remembered one, or else one with the same GTIN or
/// number that is not tied to an article of ours.
pub(crate) fn propose(workspace: &Workspace, member: &Party, numbers: Vec<String>) -> Result<Vec<SupplierArticle>> {
    let pending = workspace.pending();
    let all = catalog::products(workspace, None)?;
    let our_products = products_of(&all, &workspace.party());
    let their_products = products_of(&all, member);
    let our_catalog = Catalog::new(&our_products);
    let their_catalog = Catalog::new(&their_products);
    let mut articles = Vec::new();
    for number in numbers {
        let mut theirs = their_product(&pending, member, &number)?;
        let is_remembered = theirs.is_some();
        if !is_remembered && let Some(ours) = our_catalog.by_code(&number) {
            let same = |code: &String| their_catalog.by_code(code).filter(|one| may_be_same(ours, one));
            let found = ours.gtin.iter().chain([&number]).find_map(same);
            if let Some(found) = found.map(|one| one.subject.clone())
                && our_number(&pending, &found)?.is_none()
            {
                theirs = Some(found);
            }
        }
        articles.push(SupplierArticle {
            ours: number,
            theirs,
            is_remembered,
        });
    }
    Ok(articles)
}

/// Whether neither the units nor the GTINs of two products contradict each other. Leading zeros only pad a GTIN.
fn may_be_same(ours: &CatalogProduct, theirs: &CatalogProduct) -> bool {
    let gtins = ours.gtin.as_ref().zip(theirs.gtin.as_ref());
    units_fit(ours.unit, theirs.unit)
        && gtins.is_none_or(|(one, other)| one.trim_start_matches('0') == other.trim_start_matches('0'))
}

/// The member from which an input buys, and the products that its order has already.
fn supplier(workspace: &Workspace, input: &OrderInput) -> Result<Option<(Party, BTreeSet<Subject>)>> {
    let mut seller = input.party.clone();
    let mut ordered = BTreeSet::new();
    if let Some(order) = &input.order {
        let view = load_order(workspace, order)?;
        if view.buyer != PartyRef::Party(workspace.party()) {
            return Ok(None);
        }
        // The lines count as agreed only while the order stays with the same seller.
        if input.purpose == OrderPurpose::Change && seller.as_ref().is_none_or(|seller| *seller == view.seller) {
            ordered.extend(view.lines.into_iter().map(|line| line.product));
        }
        seller.get_or_insert(view.seller);
    } else if !matches!(input.purpose, OrderPurpose::Purchase | OrderPurpose::Enquiry) {
        return Ok(None);
    }
    Ok(match seller {
        Some(PartyRef::Party(member)) if member != workspace.party() => Some((member, ordered)),
        _ => None,
    })
}

fn own_number(workspace: &Workspace, product: &LineProduct) -> Option<String> {
    match product {
        LineProduct::Known(product) => (product.owner() == Some(workspace.party())).then(|| number_of(product)),
        LineProduct::New { number, .. } => Some(number.clone()),
    }
}

/// Refuses a product of our own, and one that is tied to another article of ours: its stock would move unnoticed.
fn require_free(workspace: &Workspace, theirs: &Subject, ours: &str, named: &ChosenArticles) -> Result<()> {
    if !theirs.is_a(SubjectType::Product) || theirs.owner() == Some(workspace.party()) {
        return Err(ErrorCode::SalesArticleOwn
            .at("articles")
            .with("value", number_of(theirs)));
    }
    let in_order = named.iter().find(|(_, other)| *other == theirs);
    let tied = our_number(&workspace.pending(), theirs)?.or(in_order.map(|(number, _)| number.clone()));
    match tied.filter(|tied| tied != ours) {
        Some(tied) => Err(ErrorCode::SalesArticleTaken
            .at("articles")
            .with("value", number_of(theirs))
            .with("expected", tied)),
        None => Ok(()),
    }
}

/// Replaces our products in a purchase from a member by the member's.
pub(crate) fn translate(workspace: &Workspace, input: &mut OrderInput, chosen: &ChosenArticles) -> Result<Translation> {
    let mut translation = Translation::default();
    let Some((member, ordered)) = supplier(workspace, input)? else {
        return Ok(translation);
    };
    let mut numbers = BTreeSet::new();
    for line in &input.lines {
        // An agreed line changes its product only on request.
        let is_agreed = matches!(&line.product, LineProduct::Known(product) if ordered.contains(product));
        numbers.extend(own_number(workspace, &line.product).filter(|number| !is_agreed || chosen.contains_key(number)));
    }
    if numbers.is_empty() {
        return Ok(translation);
    }
    let (commercial, definitions) = lines_and_products(workspace, input)?;
    translation.changes = definitions;
    let mut named = ChosenArticles::new();
    let mut unmatched = Vec::new();
    for article in propose(workspace, &member, numbers.into_iter().collect())? {
        let Some(theirs) = chosen.get(&article.ours).or(article.theirs.as_ref()) else {
            unmatched.push(article.ours);
            continue;
        };
        let is_new = !article.is_remembered || article.theirs.as_ref() != Some(theirs);
        if is_new {
            require_free(workspace, theirs, &article.ours, &named)?;
            translation
                .changes
                .extend(tie(workspace, &member, theirs, Some(&article.ours))?);
            let effect = effect_message(
                "consequence.order-article",
                [("name", names::row(workspace, theirs)?.name)],
            );
            let effect = effect.with_value("ours", &article.ours);
            translation.effects.push(effect.with_value("theirs", number_of(theirs)));
        }
        named.insert(article.ours.clone(), theirs.clone());
    }
    for (index, (line, entered)) in input.lines.iter_mut().zip(commercial).enumerate() {
        let theirs = own_number(workspace, &line.product).and_then(|number| named.get(&number));
        let state = workspace.pending().state(&entered.product)?;
        let unit = state.and_then(|state| Some(state.product()?.unit));
        // The rules check the line's unit only against the supplier's product, so ours is checked here.
        if theirs.is_some() && unit.is_some_and(|unit| !units_fit(unit, line.quantity.unit)) {
            let error = ErrorCode::SalesArticleUnit.at(&format!("lines.{index}.quantity"));
            return Err(error.with("value", number_of(&entered.product)));
        }
        line.product = LineProduct::Known(theirs.cloned().unwrap_or(entered.product));
    }
    if !unmatched.is_empty() {
        let warning = effect_message("consequence.order-own-products", []);
        translation
            .effects
            .push(warning.with_value("numbers", unmatched.join(", ")));
    }
    Ok(translation)
}

/// Ties a member's product to one of our article numbers, or unties it.
pub(crate) fn save(workspace: &Workspace, theirs: &Subject, ours: Option<&str>) -> Result<SignResult> {
    let state = workspace.confirmed_state(theirs)?;
    let unit = state.and_then(|state| Some(state.product()?.unit));
    let unit = unit.ok_or_else(|| ErrorCode::UnknownSubject.at("product").with("value", theirs))?;
    let member = theirs.owner().filter(|owner| *owner != workspace.party());
    let member = member.ok_or_else(|| {
        ErrorCode::SalesArticleOwn
            .at("product")
            .with("value", number_of(theirs))
    })?;
    let Some(code) = ours.map(str::trim).filter(|code| !code.is_empty()) else {
        return sign_changes(workspace, tie(workspace, &member, theirs, None)?);
    };
    let our_products = products_of(&catalog::products(workspace, None)?, &workspace.party());
    let ours = Catalog::new(&our_products).by_code(code);
    let ours = ours.ok_or_else(|| ErrorCode::SalesArticleUnknown.at("ours").with("value", code))?;
    if !units_fit(ours.unit, unit) {
        return Err(ErrorCode::SalesArticleUnit.at("ours").with("value", &ours.number));
    }
    sign_changes(workspace, tie(workspace, &member, theirs, Some(&ours.number))?)
}
