//! Finds the lots that a person means by a typed number.
//!
//! Several lots can bear one carton number: the deliveries of one lot, and lots of other products or suppliers. The
//! number alone means the first lot that bore it.
//!
//! Each delivery is a lot of its own on the ledger, under a unique *stored number*: a second delivery of `A7` is stored
//! as `A7/2`, while its *carton number* stays `A7`.

use super::index::{LotIndex, SEARCH_INDEX};
use super::numbers::{carton_number, has_number, new_delivery};
use crate::supply_chain::lots::lot_numbers::stored_number;
use crate::supply_chain::lots::lot_records::LotRecords;
use base::error::Result;
use ledger::Subject;
use node::RowQuery;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use systems::shared::goods::{LocalText, PartyRef, Quantity};
use systems::supply_chain::records::LotMade;
use systems::view::Row;
use systems::{State, SubjectType};
use ts_rs::TS;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::read_model;
use workspace::records::details::Change;

impl LotIndex<'_> {
    /// Our lots that bear this number today, of one product or of any. The lot that is stored under the number comes
    /// first.
    pub fn own_lots(&self, number: &str, product: Option<&Subject>) -> Result<Vec<Subject>> {
        let pending = &self.pending;
        let us = pending.workspace.party();
        let stored = SubjectType::Lot.subject(&us, number).ok();
        let mut found = Vec::new();
        for lot in stored.into_iter().chain(self.numbered(number)?) {
            let state = pending.state(&lot)?;
            let Some(State::Lot(state)) = state.as_deref() else {
                continue;
            };
            let is_of_product = product.is_none_or(|product| state.links.contains(product));
            if lot.owner() == Some(us) && !state.void && is_of_product && has_number(pending, &lot, number)? {
                found.push(lot);
            }
        }
        Ok(found)
    }
}

/// Our first lot that goes by this number, or else the subject that a lot stored under it would have.
pub(crate) fn own_lot(workspace: &Workspace, text: &str) -> Result<Option<Subject>> {
    let stored = SubjectType::Lot.subject(&workspace.party(), text).ok();
    // A whole subject names one lot exactly, so it is not looked up as a carton number.
    if text.parse::<Subject>().is_ok() {
        return Ok(stored);
    }
    let lots = LotIndex::open(workspace)?.own_lots(text, None)?;
    Ok(lots.into_iter().next().or(stored))
}

/// One of our lots with all its deliveries.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct NumberedLot {
    /// The article number of its product.
    pub article: String,
    /// Its supplier, or our own firm.
    pub supplier: LocalText,
    /// Their subjects, the first to bear the number first.
    pub deliveries: Vec<Subject>,
}

/// Our lots that bear a number, each with its deliveries.
pub fn lots_numbered(workspace: &Workspace, number: &str) -> Result<Vec<NumberedLot>> {
    let mut found = Vec::new();
    // A whole subject names one lot exactly, so there is nothing to choose from.
    if number.parse::<Subject>().is_ok() {
        return Ok(found);
    }
    let mut index = LotIndex::open(workspace)?;
    let mut rest = index.own_lots(number, None)?;
    while let Some(first) = rest.first().cloned() {
        let same = index.deliveries([&first])?.same;
        if let Some(identity) = index.identity(&first)? {
            let deliveries = rest.iter().filter(|lot| same.contains(*lot));
            found.push(NumberedLot {
                article: identity.product.as_ref().map(names::number_of).unwrap_or_default(),
                supplier: names::display_name(workspace, &identity.supplier)?,
                deliveries: deliveries.cloned().collect(),
            });
        }
        rest.retain(|lot| !same.contains(lot));
    }
    Ok(found)
}

/// The stored number for a lot that a person enters, and the records to sign after the one that makes it.
///
/// If we already have this lot, its own stored number is returned, so that the rules refuse the double entry. If the
/// number belongs to another supplier's lot, or to one that was renumbered, the new lot gets a free stored number.
pub(crate) fn entered_lot(workspace: &Workspace, lot: &LotMade) -> Result<(String, Vec<Change>)> {
    let index = LotIndex::open(workspace)?;
    let resolve = |maker: Option<PartyRef>| maker.map(|maker| names::resolve(workspace, &maker)).transpose();
    let maker = resolve(lot.maker.clone())?;
    for other in index.own_lots(&lot.number, Some(&lot.product))? {
        let known = resolve(LotRecords::read(&index.pending, &other)?.and_then(|records| records.maker))?;
        // Only two different named suppliers show that these are different goods.
        let may_be_same_maker = known == maker || known.is_none() || maker.is_none();
        if may_be_same_maker {
            return Ok((names::number_of(&other), Vec::new()));
        }
    }
    let stored = stored_number(workspace, &lot.product, &lot.number, false)?;
    if let Ok(holder) = SubjectType::Lot.subject(&workspace.party(), &stored)
        && workspace.pending().state(&holder)?.is_some()
    {
        let delivery = new_delivery(workspace, &lot.product, &lot.number, &mut BTreeSet::new())?;
        return Ok((delivery.number, delivery.changes));
    }
    Ok((stored, Vec::new()))
}

/// Makes a query by text or by number also match present and former carton numbers.
pub fn search_cartons(query: &mut RowQuery) {
    if !query.text.is_empty() || query.filter.numbers.is_some() {
        query.documents.sealed = Some(SEARCH_INDEX);
    }
}

/// The lots with the text in a present or former carton number. The ordinary search knows only stored numbers.
pub fn search(workspace: &Workspace, text: &str, limit: u32) -> Result<Vec<Row>> {
    let mut query = RowQuery {
        type_filter: vec![SubjectType::Lot],
        text: text.to_owned(),
        limit,
        reader: Some(workspace.party()),
        ..RowQuery::default()
    };
    search_cartons(&mut query);
    let pending = workspace.pending();
    let key = node::number_key(text);
    let mut found = Vec::new();
    for mut row in read_model::rows(workspace, &query)?.rows {
        let numbers = super::all_numbers(&pending, &row.subject)?;
        let mut all = numbers.former.iter().chain([&numbers.number]);
        // A match on the stored number is left to the ordinary search.
        if all.any(|number| *number != row.number && node::number_key(number).contains(&key)) {
            row.number.clone_from(&numbers.number);
            found.push(row);
        }
    }
    Ok(found)
}

/// Merges the rows of a lot's deliveries that bear the same carton number, and adds up their quantities.
pub fn join_deliveries(workspace: &Workspace, rows: Vec<Row>) -> Result<Vec<Row>> {
    let mut index = LotIndex::open(workspace)?;
    let mut joined: Vec<(Row, BTreeSet<Subject>)> = Vec::new();
    for mut row in rows {
        let lot = row.subject.clone();
        row.number = carton_number(&index.pending, &lot)?;
        let first = joined
            .iter_mut()
            .find(|(first, same)| first.number == row.number && same.contains(&lot));
        if let Some((first, _)) = first {
            if let (Some(sum), Some(more)) = (&mut first.quantity, &row.quantity) {
                let millionths = sum.millionths_in(sum.unit).saturating_add(more.millionths_in(sum.unit));
                *sum = Quantity::from_millionths(millionths, sum.unit);
            }
            continue;
        }
        // The row names the supplier as the other firm, unless we made the goods.
        let supplier = index.identity(&lot)?.map(|identity| identity.supplier);
        let supplier = supplier.filter(|firm| *firm != PartyRef::Party(workspace.party()));
        row.other = supplier.map(|firm| names::display_name(workspace, &firm)).transpose()?;
        joined.push((row, index.deliveries([&lot])?.same));
    }
    Ok(joined.into_iter().map(|(row, _)| row).collect())
}
