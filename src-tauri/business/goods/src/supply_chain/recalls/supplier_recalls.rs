//! Finds our lots of the goods that a supplier on another ledger recalls.
//!
//! The supplier's *notice* names lots and articles by its own numbers. An [`Identity`] is the supplier, product and
//! numbers of goods, and [`Matches`] tells our lots that certainly hold them from those that only may.

use super::supplier_notices::SupplierNotice;
use crate::supply_chain::lot_identity::{Identity, LotIndex, Matches};
use crate::supply_chain::products::articles::Articles;
use crate::supply_chain::suppliers::Deliveries;
use base::error::Result;
use ledger::Subject;
use std::collections::BTreeSet;
use systems::SubjectType;
use systems::shared::goods::PartyRef;
use workspace::open_ledger::Workspace;
use workspace::query::names::{self, number_of};

/// Our product for a supplier's article number: the one that is tied to it, or else ours of that number.
fn product_for(workspace: &Workspace, supplier: &Subject, article: &str) -> Result<Option<Subject>> {
    let Articles(articles) = Articles::read(workspace, supplier)?;
    let tied = articles.iter().find(|(their_article, _)| their_article == article);
    let number = tied.map_or(article, |(_, our_article)| our_article.as_str());
    let Ok(product) = SubjectType::Product.subject(&workspace.party(), number) else {
        return Ok(None);
    };
    Ok(workspace.pending().state(&product)?.map(|_| product))
}

fn products_of(index: &mut LotIndex<'_>, lots: &BTreeSet<Subject>) -> Result<BTreeSet<Subject>> {
    let mut products = BTreeSet::new();
    for lot in lots {
        products.extend(index.identity(lot)?.and_then(|identity| identity.product));
    }
    Ok(products)
}

/// What a notice says of one of its lots, without the product.
fn stated_identity(workspace: &Workspace, notice: &SupplierNotice, lot: &Subject) -> Result<Identity> {
    let stated = notice.recall.cartons.iter().find(|carton| carton.lot == *lot);
    Ok(Identity {
        supplier: names::resolve(workspace, &PartyRef::Partner(notice.supplier.clone()))?,
        product: None,
        number: stated.map_or_else(|| number_of(lot), |stated| stated.number.clone()),
        stored_by_supplier: Some(number_of(lot)),
        possible: stated.iter().flat_map(|stated| stated.former.clone()).collect(),
        is_unnumbered: false,
        lacks_supplier: false,
    })
}

/// Whether any of these notices may mean `our_lot`, which may be only planned.
pub fn may_name(workspace: &Workspace, notices: &[SupplierNotice], our_lot: &Subject) -> Result<bool> {
    let Some(our_identity) = Identity::read(&workspace.pending(), our_lot)? else {
        return Ok(false);
    };
    for notice in notices {
        for lot in &notice.recall.lots {
            let mut identity = stated_identity(workspace, notice, lot)?;
            // Our lot came without a number, so only the product can rule it out.
            if our_identity.is_unnumbered
                && let Some(stated) = notice.recall.cartons.iter().find(|carton| carton.lot == *lot)
            {
                identity.product = product_for(workspace, &notice.supplier, &stated.article)?;
            }
            if identity.may_be_in(&our_identity) {
                return Ok(true);
            }
        }
    }
    Ok(false)
}

/// Our lots that hold goods of one lot in a notice. Deliveries by file are linked to it; deliveries that were entered
/// by hand are found by supplier, product and carton number.
pub fn deliveries_of(workspace: &Workspace, notice: &SupplierNotice, lot: &Subject) -> Result<Matches> {
    let mut index = LotIndex::open(workspace)?;
    let (_, Deliveries(by_file)) = Deliveries::read(workspace, &notice.supplier, lot)?;
    let mut matches = index.matches(by_file.values())?;
    let stated = notice.recall.cartons.iter().find(|carton| carton.lot == *lot);
    let mut identity = stated_identity(workspace, notice, lot)?;
    // Two products can share a lot number, so the product is settled first: by the deliveries that came by file, or
    // else by the lots that bear the number together with the article that the notice names.
    let mut products = products_of(&mut index, &matches.same)?;
    if products.is_empty() {
        let mut by_number = Matches::default();
        index.extend(&mut by_number, vec![identity.clone()])?;
        products = products_of(&mut index, &by_number.same)?;
        let stated_product = match stated {
            Some(stated) => product_for(workspace, &notice.supplier, &stated.article)?,
            None => None,
        };
        match stated_product {
            // The notice's article and the number agree.
            Some(product) if products.contains(&product) => products = BTreeSet::from([product]),
            // The article is unknown to us, but only one product has a lot of this number.
            None if products.len() == 1 => {}
            // The number alone does not tell which product is meant, so no match is certain.
            product => {
                index.extend(&mut matches, vec![Identity { product, ..identity }])?;
                matches.same.clear();
                matches.possible.extend(by_number.same);
                return Ok(matches);
            }
        }
    }
    for product in products {
        identity.product = Some(product);
        index.extend(&mut matches, vec![identity.clone()])?;
    }
    Ok(matches)
}

/// Our lots that hold goods of the lots that a notice recalls as a whole. No derivation may call it.
pub fn lots_of(workspace: &Workspace, notice: &SupplierNotice) -> Result<Matches> {
    let mut all = Matches::default();
    for lot in notice.recall.lots.iter().filter(|lot| notice.recall.covers_whole(lot)) {
        let found = deliveries_of(workspace, notice, lot)?;
        all.same.extend(found.same);
        all.possible.extend(found.possible);
    }
    // A member that recalls its own lots names them to us directly, so a notice covers only lots that we entered.
    let is_ours = |lot: &Subject| lot.owner() == Some(workspace.party());
    all.same.retain(is_ours);
    all.possible.retain(|lot| is_ours(lot) && !all.same.contains(lot));
    Ok(all)
}
