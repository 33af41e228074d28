//! Applies a stock list to a lot that is stored: it adds to the stock, as another warehouse's does, or replaces it.

use crate::files::context::{Context, Product};
use crate::files::documents::Document;
use crate::files::rows::RowParser;
use crate::files::types::ImportChange;
use base::error::Result;
use chrono::NaiveDate;
use formats::answers::{Question, question_id};
use formats::cell_value::quantity_value;
use goods::supply_chain::inventory::counts::{Stock, lot_state};
use ledger::Subject;
use systems::shared::goods::Quantity;
use workspace::local::import_history::SOURCES_NAMESPACE;
use workspace::query::pending::PendingView;
use workspace::query::view_types::SourceFile;

const TOPIC: &str = "stock-list";
/// One answer holds for all lots of the file.
const VALUE: &str = "all";

/// What a list's quantity means for a stored lot.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Meaning {
    /// It is the quantity with which the lot was entered.
    AsMade,
    /// This very file has made or counted the lot.
    Applied,
    Adds,
    Replaces,
}

/// Whether a record of these lots came from this file, which must not be added twice.
fn is_applied(context: &Context<'_>, lots: &[Subject]) -> Result<bool> {
    let workspace = context.workspace;
    let file = context.file.hash.to_string();
    for lot in lots {
        let entries = Stock::new(lot, None).entries(&PendingView::new(workspace))?;
        let records = entries.into_iter().map(|(record, _)| record);
        for record in records.chain([lot_state(workspace, lot)?.founded]) {
            let source: Option<SourceFile> = workspace.local_store.get_as(SOURCES_NAMESPACE, &record.to_string())?;
            if source.is_some_and(|source| source.hash == file) {
                return Ok(true);
            }
        }
    }
    Ok(false)
}

/// None while the question is open. A numbered row with a day of making is no count.
pub(super) fn ask(context: &Context<'_>, row: &mut RowParser<'_>, lots: &[Subject]) -> Result<Option<Meaning>> {
    let is_answered = row.answers.has_answer(&question_id(TOPIC, VALUE));
    let is_count = row.cell("number").is_none() || row.cell("made").is_none();
    if !is_count && !is_answered {
        return Ok(Some(Meaning::AsMade));
    }
    if is_applied(context, lots)? {
        return Ok(Some(Meaning::Applied));
    }
    let question = Question {
        topic: TOPIC,
        value: VALUE,
        choices: &["add", "replace", "keep"],
        ..Question::default()
    };
    Ok(row.ask_with("quantity", question).map(|answer| match answer.as_str() {
        "add" => Meaning::Adds,
        "replace" => Meaning::Replaces,
        _ => Meaning::Applied,
    }))
}

/// The count after which the deliveries of a lot hold the listed millionths, or so many more. A list of an earlier
/// day does not replace stock that has moved since.
pub(super) fn count(
    context: &Context<'_>,
    row: &mut RowParser<'_>,
    lots: &[Subject],
    product: &Product,
    listed: i64,
    counted_on: Option<NaiveDate>,
    meaning: Meaning,
) -> Result<Option<Document>> {
    let stocks = Vec::from_iter(lots.iter().map(|lot| Stock::new(lot, None)));
    let past_day = counted_on.filter(|day| *day < context.today);
    let mut has_moved = false;
    let mut booked = 0_i64;
    for stock in &stocks {
        if let Some(day) = past_day {
            has_moved |= stock.has_moved_after(context.workspace, day)?;
        }
        booked = booked.saturating_add(stock.total(context.workspace)?);
    }
    if has_moved && meaning == Meaning::Replaces {
        let day = row.text("counted_on").unwrap_or_default();
        row.add_error("counted_on", &day, "import.stock-moved");
        return Ok(None);
    }
    let day = past_day.filter(|_| !has_moved);
    let counted = match meaning {
        Meaning::Adds => booked.saturating_add(listed),
        _ => listed,
    };
    if counted == booked {
        return Ok(Some(Document::unchanged()));
    }
    let value = |amount| Some(quantity_value(&Quantity::from_millionths(amount, product.unit)));
    Ok(Some(Document {
        differences: Some(vec![ImportChange {
            field: "quantity".to_owned(),
            old: value(booked),
            new: value(counted),
            conflict: false,
            applied: true,
        }]),
        build: Some(Box::new(move |workspace| {
            Stock::count_together(workspace, &stocks, counted, day)
        })),
        ..Document::default()
    }))
}
