//! Asks whether the goods of a sale that no shipment holds have left, and books the answer. An invoice or payment alone
//! never books goods out of stock. If they have left, a *goods issue* books them: a shipment without a packing list.
//! For example, an invoice for ten lamps without an order asks whether the ten have been handed over.

pub mod calls;
mod shipment;
pub mod types;

pub use shipment::sale_of;

use super::issued::{self, Answered, Issues};
use super::unknown::possible_sales;
use super::unpacked::Sale;
use crate::billing::query::book::OrderBook;
use crate::billing::query::read_invoice;
use crate::shipments::goods_issue::IssueLine;
use base::error::{ErrorCode, Result};
use goods::supply_chain::products::articles::our_product;
use ledger::{Subject, Time};
use serde_json::json;
use systems::shared::goods::{PartyRef, Quantity};
use systems::{HasSubjectType, KindId, SubjectType};
use types::{GoodsIssue, UnshippedGoods};
use workspace::hooks::effects::effect_message;
use workspace::open_ledger::Workspace;
use workspace::query::days::day_of;
use workspace::query::names::{self, number_of};
use workspace::query::pending::PendingView;
use workspace::read_model;
use workspace::records::details;
use workspace::signing::plan::Plan;
use workspace::signing::sign::may_sign;
use workspace::signing::types::{Review, SigningEffect};

/// Our order, or our invoice without one. With `is_closing` an order counts as closed before the buyer has agreed.
fn read_sale(workspace: &Workspace, subject: &Subject, is_closing: bool) -> Result<Sale> {
    let pending = workspace.pending();
    let us = workspace.party();
    if subject.is_a(SubjectType::Invoice) && subject.owner() == Some(us) {
        return Sale::of_invoice(&pending, &read_invoice(&pending, subject)?);
    }
    let book = OrderBook::find(&pending, subject)?.filter(|book| book.view.seller == PartyRef::Party(us));
    let book = book.ok_or_else(|| ErrorCode::BillingNotSeller.with("value", number_of(subject)))?;
    let row = names::row(workspace, subject)?;
    Sale::of_order(&pending, &book, &row, is_closing || book.view.closed)
}

fn is_kept_in_stock(pending: &PendingView<'_>, product: &Subject) -> Result<bool> {
    let model = read_model::current(pending.workspace, workspace::read_model::STOCK_TYPES)?;
    Ok(!model.stock_balances(&our_product(pending, product)?, true)?.is_empty())
}

/// The goods of a sale that we keep in stock and that no shipment holds. A sale whose cargo is only described has none:
/// its shipment exists and merely lacks a packing.
fn unshipped(workspace: &Workspace, sale: &Sale) -> Result<UnshippedGoods> {
    let pending = workspace.pending();
    let mut lines = Vec::new();
    let mut left_at: Option<Time> = None;
    for line in sale.lines.iter().filter(|line| !sale.has_cargo && line.unpacked() > 0) {
        if is_kept_in_stock(&pending, &line.product)? {
            left_at = left_at.max(line.left().into_keys().next_back());
            lines.push(IssueLine {
                product: line.product.clone(),
                quantity: Quantity::from_millionths(line.unpacked(), line.unit),
                lot: None,
            });
        }
    }
    let now = workspace.clock.now();
    let shipments = match sale.subject.subject_type() {
        SubjectType::Invoice => issued::shipments_of(&pending, &read_invoice(&pending, &sale.subject)?)?,
        _ => Vec::new(),
    };
    Ok(UnshippedGoods {
        subject: sale.subject.clone(),
        lines,
        has_left: left_at.is_some(),
        day: day_of(left_at.map_or(now, |at| at.min(now))).to_string(),
        may_book: may_sign(workspace, KindId::Packed)?,
        shipments,
    })
}

/// Like [`unshipped`], but for an invoice without the goods that were packed for its customer since.
fn still_unshipped(workspace: &Workspace, sale: &Sale) -> Result<UnshippedGoods> {
    let pending = workspace.pending();
    let mut open = unshipped(workspace, sale)?;
    if sale.subject.is_a(SubjectType::Invoice) {
        for line in &mut open.lines {
            let sold = possible_sales(workspace, &our_product(&pending, &line.product)?)?;
            let rest = sold.into_iter().find(|sold| sold.subject == sale.subject);
            line.quantity = rest.map_or(Quantity::from_millionths(0, line.quantity.unit), |rest| rest.quantity);
        }
    }
    open.lines.retain(|line| line.quantity.value > 0);
    open.has_left &= !open.lines.is_empty();
    Ok(open)
}

/// Refuses lines that hold more than is unshipped.
fn check_lines(lines: &[IssueLine], unshipped: &[IssueLine]) -> Result<()> {
    for (at, line) in lines.iter().enumerate() {
        let field = format!("rows.{at}.quantity");
        line.quantity.check_positive(&field)?;
        let sum = |all: &[IssueLine]| {
            let same = all.iter().filter(|other| other.product == line.product);
            same.map(|other| other.quantity.millionths_in(line.quantity.unit))
                .fold(0, i64::saturating_add)
        };
        if sum(&lines[..=at]) > sum(unshipped) {
            let most = Quantity::from_millionths(sum(unshipped), line.quantity.unit);
            let error = ErrorCode::GoodsIssueTooMuch.at(&field).with("expected", most);
            return Err(error.with("value", number_of(&line.product)));
        }
    }
    Ok(())
}

/// Adds the records of an answer, and returns the warnings about the lots that it takes.
fn add_answer(steps: &mut Plan, sale: &Sale, open: &UnshippedGoods, answer: &GoodsIssue) -> Result<Vec<SigningEffect>> {
    let sold = sale.lines.iter().map(|line| (line.product.clone(), line.sold));
    let mut answered = Answered(sold.collect());
    let mut warnings = Vec::new();
    if !answer.has_left {
        steps.explain(effect_message("consequence.goods-not-left", []).with_value("number", number_of(&sale.subject)));
    } else if open.may_book {
        let lines = answer.lines.as_deref().unwrap_or(&open.lines);
        check_lines(lines, &open.lines)?;
        let day = answer.day.as_deref().unwrap_or(&open.day);
        warnings = shipment::book(steps, sale, lines, day, answer)?;
    } else {
        // This computer may not sign a packing, so the goods count as gone without a lot until a colleague books them.
        answered.0.clear();
        steps.explain(effect_message("consequence.goods-issue-left-open", []));
    }
    // Last, so that the goods still count as gone if the ledger rejects their packing.
    steps.add(vec![details::change(steps.after(), &sale.subject, &answered)?])?;
    Ok(warnings)
}

/// Adds the answer for an invoice that the steps issue, or an order that they close. The caller must give one
/// wherever the goods would otherwise count as gone.
pub(crate) fn ask(steps: &mut Plan, subject: &Subject, answer: Option<&GoodsIssue>) -> Result<Vec<SigningEffect>> {
    let sale = read_sale(steps.after(), subject, true)?;
    let open = unshipped(steps.after(), &sale)?;
    match answer {
        Some(answer) if !open.lines.is_empty() => add_answer(steps, &sale, &open, answer),
        // The error carries the question, which the form asks before it repeats the call.
        None if open.has_left => Err(ErrorCode::GoodsIssueUnanswered
            .at("goods")
            .with_data("question", &json!(open))),
        _ => Ok(Vec::new()),
    }
}

/// Passes the answer and the goods issues of a void invoice on to its replacement, if the customer is the same.
pub(crate) fn carry_over(steps: &mut Plan, [void, new]: [&Subject; 2]) -> Result<()> {
    let pending = steps.after().pending();
    let customer = |invoice| names::survivor(steps.after(), &read_invoice(&pending, invoice)?.buyer);
    if let Some(answered) = details::read::<Answered>(steps.after(), void)?
        && customer(void)? == customer(new)?
    {
        let mut changes = issued::link(steps.after(), new, Issues::of(&pending, void)?)?;
        changes.push(details::change(steps.after(), new, &answered)?);
        steps.add(changes)?;
    }
    Ok(())
}

/// Tells the signer that voiding an invoice leaves each of its goods issues booked.
pub(crate) fn staying(workspace: &Workspace, invoice: &Subject) -> Result<Vec<SigningEffect>> {
    let shipments = Issues::of(&workspace.pending(), invoice)?.0.into_keys();
    let effect =
        |shipment| effect_message("consequence.goods-issue-stays", []).with_value("number", number_of(&shipment));
    Ok(shipments.map(effect).collect())
}

fn review(workspace: &Workspace, subject: &Subject, answer: &GoodsIssue) -> Result<Review> {
    let sale = read_sale(workspace, subject, false)?;
    let open = still_unshipped(workspace, &sale)?;
    if open.lines.is_empty() {
        return Err(ErrorCode::GoodsIssueNothing.into());
    }
    let mut steps = Plan::new(workspace);
    let warnings = add_answer(&mut steps, &sale, &open, answer)?;
    let mut review = steps.review()?;
    review.warn(warnings);
    Ok(review)
}
