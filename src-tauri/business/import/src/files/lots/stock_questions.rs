//! Asks what only a person knows about the stock that a row moves. Goods that are dated before a stock count may
//! already be in that count, and must not be booked twice. A packing list may take lots that are expired, suspected or
//! recalled, or more than is in stock.

use super::shortfall;
use crate::files::documents::Document;
use crate::files::documents::context::Context;
use crate::files::documents::signing::changes_of;
use crate::files::rows::group::RowGroup;
use crate::files::rows::parser::RowParser;
use base::error::Result;
use chrono::NaiveDate;
use formats::answers::Question;
use formats::fields::SheetKind;
use formats::table;
use goods::supply_chain::booking::booking_day;
use goods::supply_chain::inventory::without_lot;
use goods::supply_chain::late_entries;
use goods::supply_chain::lot_identity::carton_number;
use node::model::ReadModel;
use std::collections::{BTreeMap, BTreeSet};
use systems::Payload;
use trade::packing::types::{LotAnswer, PackingInput, ShortfallAnswer};
use trade::packing::{self, Doubt, StockCheck};
use workspace::open_ledger::Workspace;
use workspace::query::names::number_of;
use workspace::read_model;
use workspace::reads::if_on_this_device;
use workspace::signing::late_entry;

/// The answer to a question of yes or no. While it is open, the row waits.
fn ask(row: &mut RowParser<'_>, topic: &'static str, value: &str) -> Option<bool> {
    let question = Question {
        topic,
        value,
        choices: &["yes", "no"],
        ..Question::default()
    };
    row.ask_with("", question).map(|answer| answer == "yes")
}

/// The stock counts that the documents of a sheet may precede.
pub(in crate::files) struct Counts<'a> {
    model: ReadModel<'a>,
    sheet: SheetKind,
}

impl<'a> Counts<'a> {
    /// None if the sheet moves no stock, or none was ever counted.
    pub(in crate::files) fn load(workspace: &'a Workspace, sheet: SheetKind) -> Result<Option<Self>> {
        if !matches!(sheet, SheetKind::Lots | SheetKind::Packing) {
            return Ok(None);
        }
        let model = read_model::current(workspace, read_model::STOCK_TYPES)?;
        let has_counts = !model.counted_since(None, NaiveDate::MIN)?.is_empty();
        Ok(has_counts.then_some(Self { model, sheet }))
    }

    /// Whether a stock count may be dated after the document. This cheap test spares most lots a trial run of their
    /// records.
    fn may_follow(&self, context: &Context<'_>, document: &Document) -> Result<bool> {
        let Some(build) = &document.build else { return Ok(false) };
        if self.sheet == SheetKind::Packing {
            return Ok(true);
        }
        // The check of the document reports why it cannot be built.
        for (payload, _) in build(context.workspace).into_iter().flatten() {
            if let Payload::LotMade(lot) = payload
                && let Some(day) = lot.booked().map(booking_day)
            {
                return Ok(day < context.today && !self.model.counted_since(Some(&lot.product), day)?.is_empty());
            }
        }
        Ok(false)
    }

    /// Asks whether a later stock count already included the document's goods. None without such a count or an answer.
    pub(in crate::files) fn ask(
        &self,
        context: &Context<'_>,
        row: &mut RowParser<'_>,
        document: &Document,
    ) -> Result<Option<bool>> {
        if !self.may_follow(context, document)? {
            return Ok(None);
        }
        let documents = std::slice::from_ref(document);
        let day = late_entries::next_count_day(context.workspace, |workspace| changes_of(workspace, documents))?;
        Ok(day.and_then(|day| ask(row, "in-count", &day)))
    }
}

/// Warns of the doubtful and recalled lots of a packing, and of stock that has left already.
fn warn_of_stock(
    workspace: &Workspace,
    row: &mut RowParser<'_>,
    input: &PackingInput,
    packing: &StockCheck,
) -> Result<()> {
    let pending = workspace.pending();
    let mut warnings = BTreeMap::<&'static str, BTreeSet<String>>::new();
    for (lot, doubt) in &packing.doubtful {
        let code = match doubt {
            Doubt::Expired => "import.expired-packed",
            Doubt::Suspected => "import.suspected-packed",
        };
        warnings.entry(code).or_default().insert(carton_number(&pending, lot)?);
    }
    for lot in &packing.recalled {
        warnings
            .entry("import.recalled-packed")
            .or_default()
            .insert(carton_number(&pending, lot)?);
    }
    // The file's other packings take stock too, so the quantity of this one decides nothing.
    let gone = without_lot::totals(workspace, |product| {
        input.rows.iter().any(|packed| packed.product == *product)
    });
    for product in if_on_this_device(gone)?.unwrap_or_default().keys() {
        warnings
            .entry("import.unknown-packed")
            .or_default()
            .insert(number_of(product));
    }
    for (code, numbers) in warnings {
        row.warn("", &table::join_names(numbers.into_iter()), code);
    }
    Ok(())
}

/// Compares a packing with the stock. A later count that may have included it decides what was there, so that is asked
/// first. None while that question is open, or if the packing has a fault, which the check of the document reports.
fn check_stock(workspace: &Workspace, row: &mut RowParser<'_>, input: &PackingInput) -> Result<Option<StockCheck>> {
    let check = |in_count| {
        late_entry::answering(workspace, in_count, |workspace| {
            let found = packing::check_stock(workspace, input).ok();
            Ok((found, late_entry::unanswered(workspace)))
        })
    };
    let (found, counts) = check(None)?;
    let Some(day) = counts.into_iter().flatten().map(|count| count.day).min() else {
        return Ok(found);
    };
    match ask(row, "in-count", &day) {
        None => Ok(None),
        answer => Ok(check(answer)?.0),
    }
}

/// Warns of what a packing may take, and asks about what the stock lacks.
pub(in crate::files) fn check_packing(
    context: &mut Context<'_>,
    group: &mut RowGroup<'_>,
    input: &PackingInput,
) -> Result<Option<ShortfallAnswer>> {
    let Some(packing) = check_stock(context.workspace, group.first(), input)? else {
        return Ok(None);
    };
    if !packing.draws.is_empty() {
        warn_of_stock(context.workspace, group.first(), input, &packing)?;
    }
    let mut answer = shortfall::ask(context, group, input, &packing.draws)?;
    for (product, lot) in packing.blocked {
        let value = format!("{lot} ({}, {})", number_of(&product), group.id);
        if ask(group.first(), "recalled-left", &value) == Some(true) {
            answer.lots.get_or_insert_default().push(LotAnswer {
                product,
                lot,
                is_source: true,
            });
        }
    }
    Ok(Some(answer))
}
