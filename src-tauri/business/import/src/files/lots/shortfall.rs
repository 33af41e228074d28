//! Asks where the goods of a packing list come from that the stock lacks, as [`trade::packing`] requires.

use super::origin;
use crate::files::documents::context::Context;
use crate::files::rows::group::RowGroup;
use crate::files::rows::parser::RowParser;
use base::error::Result;
use formats::answers::{Question, question_id};
use formats::countries;
use formats::decimal::Decimal;
use formats::table::join_names;
use goods::supply_chain::lots::origin::of_product;
use ledger::Subject;
use std::collections::BTreeSet;
use trade::packing::types::{HeldBecause, LotAnswer, PackingInput, ShortfallAnswer, StockDraw, Unrecorded};
use workspace::query::names::number_of;

const THIS_LOT: &str = "this-lot";

const fn topic(reason: HeldBecause) -> &'static str {
    match reason {
        HeldBecause::Recalled => "lot-recalled",
        HeldBecause::Suspected => "lot-suspected",
        HeldBecause::Expired => "lot-expired",
        HeldBecause::Failed => "lot-failed",
        HeldBecause::Younger => "lot-younger",
        HeldBecause::Items => "lot-items",
    }
}

/// What the answers about a product's held-back lots leave of its shortfall.
struct Rest {
    millionths: i64,
    /// A question about a lot is open.
    is_open: bool,
    /// An answer has said that they are other goods.
    is_unrecorded: bool,
}

/// Asks about each lot that is held back, until the answers explain all that is `short`.
fn ask_about_lots(group: &mut RowGroup<'_>, draw: &StockDraw, short: i64, answer: &mut ShortfallAnswer) -> Rest {
    let mut rest = Rest {
        millionths: short,
        is_open: false,
        is_unrecorded: false,
    };
    for held in &draw.held_back {
        let value = format!("{} ({}, {})", held.lot, number_of(&draw.product), group.id);
        let question = Question {
            topic: topic(held.reason),
            value: &value,
            choices: &[THIS_LOT, "other-goods"],
            ..Question::default()
        };
        let row = group.first();
        if rest.millionths <= 0 && row.answers.given(&question_id(question.topic, &value)).is_none() {
            continue;
        }
        let Some(choice) = row.ask_with("", question) else {
            rest.is_open = true;
            continue;
        };
        let is_source = choice == THIS_LOT;
        if is_source {
            let in_books = held.quantity.as_ref().map(|all| all.millionths_in(all.unit));
            rest.millionths -= in_books.unwrap_or(rest.millionths);
        } else {
            rest.is_unrecorded = true;
        }
        answer.lots.get_or_insert_default().push(LotAnswer {
            product: draw.product.clone(),
            lot: held.lot.clone(),
            is_source,
        });
    }
    rest
}

/// One answer holds for the whole file. The question names what the first list is `lacking`.
fn ask_about_unrecorded(row: &mut RowParser<'_>, lacking: &str) -> Option<Unrecorded> {
    let question = Question {
        topic: "stock-short",
        value: "all",
        column: lacking,
        choices: &["new-lot", "no-stock"],
        ..Question::default()
    };
    Some(match row.ask_with("", question)?.as_str() {
        "no-stock" => Unrecorded::NoStock,
        _ => Unrecorded::NewLot,
    })
}

/// The origin on which the rows of a product agree. Without any it is the product's, and otherwise it is asked.
fn read_origin(
    context: &Context<'_>,
    group: &mut RowGroup<'_>,
    input: &PackingInput,
    product: &Subject,
) -> Result<Option<String>> {
    let rows = input.rows.iter().zip(&group.rows);
    let cells = rows.filter_map(|(packed, row)| row.given_text("origin").filter(|_| packed.product == *product));
    let mut stated = BTreeSet::from_iter(cells.filter_map(|cell| countries::parse_cell(&cell)));
    let known = match stated.len() {
        0 => of_product(&context.workspace.pending(), product)?,
        1 => stated.pop_first(),
        _ => None,
    };
    Ok(known.or_else(|| origin::ask_unknown(group.first(), &number_of(product), None)))
}

/// Asks about each product whose stock does not cover this packing list after the file's earlier lists have drawn on it.
pub(super) fn ask(
    context: &mut Context<'_>,
    group: &mut RowGroup<'_>,
    input: &PackingInput,
    draws: &[StockDraw],
) -> Result<ShortfallAnswer> {
    let mut answer = ShortfallAnswer::default();
    let mut unexplained = Vec::new();
    for draw in draws {
        let needed = context.stock_needed.entry(draw.product.clone()).or_default();
        *needed = needed.saturating_add(draw.needed);
        let short = (*needed - draw.held).min(draw.needed);
        if short <= 0 {
            continue;
        }
        let rest = ask_about_lots(group, draw, short, &mut answer);
        if rest.millionths <= 0 {
            continue;
        }
        let quantity = Decimal::from_minor(rest.millionths, 6);
        let product = number_of(&draw.product);
        let line = format!("{quantity} × {product} ({})", number_of(&input.subject));
        context.note("import.stock-short", line.clone());
        // Another firm's product gets no lot of ours, which the check of the document reports.
        if rest.is_open || draw.product.owner() != Some(context.workspace.party()) {
            continue;
        }
        if rest.is_unrecorded {
            answer.rest = Some(Unrecorded::NewLot);
        } else if !draw.is_unstocked {
            unexplained.push(line);
        }
        if let Some(country) = read_origin(context, group, input, &draw.product)? {
            let origins = answer.origins.get_or_insert_default();
            origins.insert(draw.product.clone(), country);
        }
    }
    if !unexplained.is_empty() {
        answer.rest = ask_about_unrecorded(group.first(), &join_names(unexplained.into_iter()));
    }
    Ok(answer)
}
