//! Applies a stock list to products that are in stock. It adds to the stock, as another warehouse's does, or it is a new
//! count. A count states the whole stock of each product that it lists: the row without a lot number stands for all lots
//! that no other row names, and without such a row these lots are gone.

use crate::files::documents::Document;
use crate::files::documents::context::Context;
use crate::files::documents::running_totals::{ListedProduct, Shelves, StockList};
use crate::files::products::catalog::Product;
use crate::files::rows::group::RowGroup;
use crate::files::rows::parser::RowParser;
use crate::files::types::ImportChange;
use base::error::Result;
use chrono::NaiveDate;
use formats::answers::Question;
use formats::cell_value::quantity_value;
use formats::decimal::Decimal;
use goods::supply_chain::inventory::{stock_totals, without_lot};
use goods::supply_chain::lot_identity::LotIndex;
use goods::supply_chain::products::articles::units_fit;
use goods::supply_chain::stock_books::shelves;
use goods::supply_chain::stocks::{Stock, lot_state};
use ledger::Subject;
use node::number_key;
use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::goods::Quantity;
use workspace::local::import_history::SOURCES_NAMESPACE;
use workspace::open_ledger::Workspace;
use workspace::query::view_types::SourceFile;

const TOPIC: &str = "stock-list";
/// One answer holds for all lots of the file.
const VALUE: &str = "all";
/// Stock without a lot number gets the number `STOCK-` and at most this much of the product's, 60 characters in all.
const PRODUCT_CHARS: usize = 54;

/// The number under which a product's stock without a lot number is kept.
pub(super) fn stand_in_number(product: &Product) -> String {
    format!("STOCK-{:.PRODUCT_CHARS$}", product.number)
}

/// What a list's quantity means for goods that are in stock.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Meaning {
    /// It is the quantity with which the lot was entered.
    AsMade,
    /// This very file has made or counted the lot, or the user takes only new lots.
    Applied,
    /// The user takes only new lots, and the row may mean stock that we have under another number or none.
    NoNewLot,
    /// It comes on top of the stock.
    Adds,
    /// It is a new count of the stock.
    Replaces,
}

/// Notes which lots the file names, before any row is read.
pub(in crate::files) fn survey(context: &mut Context<'_>, groups: &mut [RowGroup<'_>]) -> Result<()> {
    let on_hand = BTreeMap::from_iter(stock_totals::all_on_hand(context.workspace)?);
    if on_hand.is_empty() {
        return Ok(());
    }
    let gone = without_lot::totals(context.workspace, |_| true)?;
    let mut list = StockList::default();
    for row in groups.iter_mut().map(RowGroup::first) {
        let number = row.text("number");
        let Some(product) = row.attempt(|row| context.product(row)) else {
            list.unplaced.extend(number);
            continue;
        };
        let Some(sums) = on_hand.get(&product.subject) else {
            continue;
        };
        let unit = product.unit;
        let fitting = sums.iter().filter(|sum| units_fit(sum.unit, unit));
        let listed = list.products.entry(product.subject.clone()).or_insert(ListedProduct {
            numbers: BTreeSet::new(),
            row_of_rest: row.line,
            on_shelf: fitting.map(|sum| sum.millionths_in(unit)).sum(),
            gone: gone.get(&product.subject).map_or(0, |gone| gone.millionths_in(unit)),
            change: None,
            product,
        });
        match number {
            Some(number) => listed.numbers.extend([number]),
            None => listed.row_of_rest = row.line,
        }
    }
    // Discard the products that the lookups proposed: each row proposes its product again when it is read.
    context.new_products.take();
    context.stock_list = list;
    Ok(())
}

/// Adds a note with the stock before and after the import, for each listed product that was in stock.
pub(in crate::files) fn note_totals(context: &mut Context<'_>) {
    for listed in std::mem::take(&mut context.stock_list).products.into_values() {
        let Some(change) = listed.change else { continue };
        let before = Decimal::from_minor(listed.on_shelf, 6);
        let after = Decimal::from_minor(listed.on_shelf + change, 6);
        let line = format!("{}: {before} → {after}", listed.product.number);
        context.note("import.stock-totals", line);
    }
}

fn read_shelves(workspace: &Workspace, product: &Product, past_day: Option<NaiveDate>) -> Result<Shelves> {
    let mut index = LotIndex::open(workspace)?;
    let stand_in = stand_in_number(product);
    let mut found = Shelves::default();
    for (number, stock) in shelves::to_count(workspace, &product.subject, past_day)? {
        found.has_unnumbered |= number == stand_in || index.is_unnumbered(&stock.lot)?;
        found.keys.insert(number_key(&number));
        found.by_number.entry(number.clone()).or_default().push(stock.clone());
        found.all.push((number, stock));
    }
    Ok(found)
}

/// The stocks that one row of the list is about.
pub(super) struct RowStocks<'a> {
    product: &'a Product,
    /// The stocks with the row's lot number, or the lot that an earlier list without numbers has made.
    named: Vec<Stock>,
    /// The product's stocks that no row names. Only one row of each product, its `row_of_rest`, has them.
    rest: Vec<Stock>,
    /// The row's lot may be stock that we have without a number, or under another spelling of it.
    may_be_in_stock: bool,
    /// The day of the count, if that is past.
    past_day: Option<NaiveDate>,
}

impl<'a> RowStocks<'a> {
    /// `own` are our lots with the number `written`.
    pub(in crate::files) fn find(
        context: &mut Context<'_>,
        row: &RowParser<'_>,
        product: &'a Product,
        written: &str,
        own: &[Subject],
        counted_on: Option<NaiveDate>,
    ) -> Result<Self> {
        let mut found = Self {
            product,
            named: own.iter().map(|lot| Stock::new(lot, None)).collect(),
            rest: Vec::new(),
            may_be_in_stock: false,
            past_day: counted_on.filter(|day| *day < context.today),
        };
        let workspace = context.workspace;
        let list = &mut context.stock_list;
        let Some(listed) = list.products.get(&product.subject) else {
            return Ok(found);
        };
        let shelves = match list.shelves.entry((product.subject.clone(), found.past_day)) {
            Entry::Occupied(known) => known.into_mut(),
            Entry::Vacant(unread) => unread.insert(read_shelves(workspace, product, found.past_day)?),
        };
        for stock in shelves.by_number.get(written).into_iter().flatten() {
            if !found.named.contains(stock) {
                found.named.push(stock.clone());
            }
        }
        if listed.row_of_rest == row.line {
            for (number, stock) in &shelves.all {
                let is_named = listed.numbers.contains(number) || list.unplaced.contains(number);
                if !is_named && !found.named.contains(stock) {
                    found.rest.push(stock.clone());
                }
            }
        }
        found.may_be_in_stock = shelves.has_unnumbered || shelves.keys.contains(&number_key(written));
        Ok(found)
    }

    pub(super) fn has_named(&self) -> bool {
        !self.named.is_empty()
    }

    /// Whether a record of these stocks came from this file, which must not be added twice.
    fn is_applied(&self, context: &Context<'_>) -> Result<bool> {
        let workspace = context.workspace;
        let file = context.file.hash.to_string();
        for stock in &self.named {
            let entries = stock.entries(&workspace.pending())?;
            let records = entries.into_iter().map(|(record, _)| record);
            for record in records.chain([lot_state(workspace, &stock.lot)?.founded]) {
                let source: Option<SourceFile> =
                    workspace.local_store.get_as(SOURCES_NAMESPACE, &record.to_string())?;
                if source.is_some_and(|source| source.hash == file) {
                    return Ok(true);
                }
            }
        }
        Ok(false)
    }

    /// What the row's quantity means, asking the user if the goods are in stock. None while the question is open.
    pub(super) fn ask(&self, context: &Context<'_>, row: &mut RowParser<'_>) -> Result<Option<Meaning>> {
        let is_in_stock = context.stock_list.products.contains_key(&self.product.subject);
        if !(self.has_named() || is_in_stock) {
            return Ok(Some(Meaning::AsMade));
        }
        if self.is_applied(context)? {
            return Ok(Some(Meaning::Applied));
        }
        let question = Question {
            topic: TOPIC,
            value: VALUE,
            choices: &["add", "replace", "keep"],
            ..Question::default()
        };
        match row.ask_with("quantity", question).as_deref() {
            Some("add") => Ok(Some(Meaning::Adds)),
            Some("replace") => Ok(Some(Meaning::Replaces)),
            Some(_) => Ok(self.ask_whether_new(row)),
            None => Ok(None),
        }
    }

    /// What the row means if only new lots are taken. Only its number shows a lot to be new.
    fn ask_whether_new(&self, row: &mut RowParser<'_>) -> Option<Meaning> {
        let is_numbered = row.cell("number").is_some();
        if self.has_named() || (is_numbered && !self.may_be_in_stock) {
            return Some(Meaning::Applied);
        }
        let question = Question {
            topic: "further-lots",
            value: &self.product.number,
            choices: &["yes", "no"],
            ..Question::default()
        };
        let is_further = is_numbered && row.ask_with("number", question)? == "yes";
        Some(if is_further {
            Meaning::Applied
        } else {
            Meaning::NoNewLot
        })
    }

    /// The counts that a row calls for, and the millionths that are left for a new lot. `listed` is its quantity.
    pub(super) fn counts(
        self,
        context: &Context<'_>,
        row: &RowParser<'_>,
        listed: i64,
        meaning: Meaning,
    ) -> Result<(Vec<Recount>, i64)> {
        let mut named = Recount::of(context, self.named, self.past_day)?;
        let rest = if meaning == Meaning::Replaces {
            self.rest
        } else {
            Vec::new()
        };
        let mut rest = Recount::of(context, rest, self.past_day)?;
        // Lots that the list cannot tell apart keep their numbers, since a recall needs them.
        rest.counted = if row.cell("number").is_none() {
            rest.booked.min(listed)
        } else {
            0
        };
        let own = listed - rest.counted;
        if named.stocks.is_empty() {
            return Ok((vec![rest], own));
        }
        named.counted = match meaning {
            Meaning::Adds => named.booked.saturating_add(own),
            _ => own,
        };
        Ok((vec![named, rest], 0))
    }
}

/// A count of some stocks together, in millionths.
pub(super) struct Recount {
    stocks: Vec<Stock>,
    booked: i64,
    counted: i64,
    /// The past day on which the count is booked, if the stocks have not moved since.
    day: Option<NaiveDate>,
    has_moved: bool,
}

impl Recount {
    fn of(context: &Context<'_>, stocks: Vec<Stock>, past_day: Option<NaiveDate>) -> Result<Self> {
        let mut has_moved = false;
        let mut booked = 0_i64;
        for stock in &stocks {
            if let Some(day) = past_day {
                has_moved |= stock.has_moved_after(context.workspace, day)?;
            }
            booked = booked.saturating_add(stock.total(context.workspace)?);
        }
        Ok(Self {
            stocks,
            booked,
            counted: booked,
            day: past_day.filter(|_| !has_moved),
            has_moved,
        })
    }
}

/// The document of a row: `new_lot`, which makes `made` millionths, followed by the row's counts. Either may be absent.
/// A list of an earlier day does not replace stock that has moved since.
pub(super) fn with_counts(
    context: &mut Context<'_>,
    row: &mut RowParser<'_>,
    product: &Product,
    meaning: Meaning,
    mut counts: Vec<Recount>,
    (new_lot, made): (Option<Document>, i64),
) -> Option<Document> {
    if meaning == Meaning::Replaces && counts.iter().any(|count| count.has_moved) {
        let day = row.text("counted_on").unwrap_or_default();
        row.add_error("counted_on", &day, "import.stock-moved");
        return None;
    }
    counts.retain(|count| !count.stocks.is_empty());
    let booked: i64 = counts.iter().map(|count| count.booked).sum();
    let counted: i64 = counts.iter().map(|count| count.counted).sum();
    // If goods have left without a lot, even a count that equals the books is signed, since it settles them.
    let mut confirms_all = false;
    if let Some(listed) = context.stock_list.products.get_mut(&product.subject) {
        confirms_all = meaning == Meaning::Replaces && listed.gone > 0;
        // A count also settles the goods that left without a lot, once for each product.
        let settled = if confirms_all { listed.gone } else { 0 };
        *listed.change.get_or_insert(settled) += counted + made - booked;
    }
    if counts.is_empty() {
        return new_lot;
    }
    if !confirms_all && counts.iter().all(|count| count.counted == count.booked) {
        return new_lot.or_else(|| Some(Document::unchanged()));
    }
    let value = |amount| Some(quantity_value(&Quantity::from_millionths(amount, product.unit)));
    let mut document = new_lot.unwrap_or_else(|| Document {
        differences: Some(vec![ImportChange {
            field: "quantity".to_owned(),
            old: value(booked),
            new: value(counted),
            conflict: false,
            applied: true,
        }]),
        ..Document::default()
    });
    let making = document.build.take();
    document.build = Some(Box::new(move |workspace| {
        let mut changes = making.as_ref().map_or(Ok(Vec::new()), |build| build(workspace))?;
        for Recount {
            stocks, counted, day, ..
        } in &counts
        {
            changes.extend(Stock::count_together(workspace, stocks, *counted, *day, confirms_all)?);
        }
        Ok(changes)
    }));
    Some(document)
}
