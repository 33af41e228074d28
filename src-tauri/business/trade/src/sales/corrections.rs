//! Takes back the records of orders, and says what a correction means for each order that it changes.
//!
//! Few of these records can be voided, that is, struck from the ledger's state. Most are taken back by the opposite
//! step: an order by cancelling it, a cancellation by reopening it.

use super::change::{require_no_money, require_no_shipment};
use super::order::other_side;
use super::return_voids;
use crate::billing::fee_name;
use crate::billing::query::book::OrderBook;
use crate::billing::query::order::{final_rest, order_balance};
use crate::orders::query::{load_order, order_calculation};
use crate::orders::steps::{add_step, answer, has_keyless_side};
use crate::orders::types::OrderStep;
use crate::shipments::shipped_of;
use base::error::{ErrorCode, Result};
use ledger::{Hash, Subject};
use print::values;
use systems::marketplace::records::{Change, ChangeAnswered, return_order};
use systems::marketplace::state::OrderStage;
use systems::shared::money::Money;
use systems::shared::void::Void;
use systems::view::OrderView;
use systems::{HasSubjectType, Payload, SubjectType};
use workspace::hooks::effects::{effect_message, entered_prices, order_total_by_subject, party_effect, prices_total};
use workspace::hooks::traits::{CorrectionHooks, ReviewHooks};
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::signing::plan::{Plan, Step};
use workspace::signing::types::SigningEffect;

const SHIPMENTS_STAY: &str = "consequence.order-shipments-stay";

/// Corrections of quotations, orders and returns.
pub struct OrderCorrections;

fn order_of(workspace: &Workspace, step: &Step) -> Result<OrderView> {
    let order = step
        .record
        .subjects()
        .iter()
        .find(|subject| subject.is_a(SubjectType::Order));
    load_order(workspace, order.ok_or(ErrorCode::BadRecord)?)
}

impl ReviewHooks for OrderCorrections {
    fn correction_hint(&self, payload: &Payload) -> Option<&'static str> {
        matches!(payload, Payload::OrderEntered(_)).then_some("consequence.order-correctable")
    }
}

impl CorrectionHooks for OrderCorrections {
    fn take_back(&self, correction: &mut Plan, original: &Step) -> Result<bool> {
        match &original.payload {
            Payload::Enquired(_)
            | Payload::Quoted(_)
            | Payload::QuotationIssued(_)
            | Payload::Ordered(_)
            | Payload::OrderAccepted(_)
            | Payload::OrderEntered(_) => take_back_order(correction, original)?,
            Payload::OrderDeclined(_) => {
                add_step(correction, &order_of(correction.after(), original)?, OrderStep::Reopen)?
            }
            Payload::ChangeOffered(offer) => take_back_change(correction, &offer.order, original.record.id())?,
            Payload::ChangeAnswered(answer) => take_back_change(correction, &answer.order, answer.offer)?,
            other => match return_order(other) {
                Some(order) => return_voids::take_back(correction, order, original)?,
                None => return Ok(false),
            },
        }
        Ok(true)
    }

    fn explain_correction(&self, correction: &Plan) -> Result<Vec<SigningEffect>> {
        let mut effects = Vec::new();
        let workspace = correction.after();
        for step in &correction.added {
            let code = match (&step.payload, step.payload.voided()) {
                (Payload::ChangeOffered(offer), _) => {
                    let view = order_of(workspace, step)?;
                    let numbered = |effect: SigningEffect| effect.with_value("number", &view.number);
                    effects.extend(
                        explain_change(workspace, &view, &offer.change, step)?
                            .into_iter()
                            .map(numbered),
                    );
                    continue;
                }
                (Payload::OrderDeclined(_), _) => "consequence.order-withdrawn",
                (_, Some(Payload::OrderEntered(_))) => "consequence.order-void",
                (_, Some(Payload::ReturnAsked(_))) => "consequence.return-void",
                (_, Some(Payload::ReturnClosed(_))) => "consequence.return-refund-void",
                _ => continue,
            };
            effects.push(effect_message(code, []).with_value("number", order_of(workspace, step)?.number));
        }
        Ok(effects)
    }
}

/// Voids an order that we have entered, without a quotation, for a partner without a key, if it never had an invoice or
/// deposit. Cancels any other. A shipment, invoice or deposit in the way is named in the error, not taken back.
fn take_back_order(correction: &mut Plan, original: &Step) -> Result<()> {
    let workspace = correction.after();
    let view = order_of(workspace, original)?;
    let had_money = require_no_money(workspace, &view)?;
    require_no_shipment(workspace, &view)?;
    let is_creation = matches!(&original.payload, Payload::OrderEntered(entered) if entered.quotation.is_none());
    if is_creation && !had_money && has_keyless_side(&view) {
        return correction.add_void(Void::of(&original.record)?);
    }
    match view.stage {
        OrderStage::Cancelled | OrderStage::Declined => Ok(()),
        _ => add_step(correction, &view, OrderStep::Cancel),
    }
}

/// Withdraws an open proposal, or reverses a cancellation or closing. Any other change is corrected by the next.
fn take_back_change(correction: &mut Plan, order: &Subject, offer: Hash) -> Result<()> {
    let view = load_order(correction.after(), order)?;
    if view
        .change
        .as_ref()
        .is_some_and(|open| open.record == offer.to_string())
    {
        return answer(correction, order.clone(), offer, None);
    }
    let history = correction.after().pending().history(order)?;
    let agreed = history.into_iter().find_map(|record| match record.payload {
        Payload::ChangeAnswered(ChangeAnswered {
            offer: answered,
            agreed,
            ..
        }) if answered == offer => agreed,
        _ => None,
    });
    // Whether the cancellation or closing is still in force. If not, the order has been reopened already.
    let holds = match agreed {
        Some(Change::Cancel {}) => view.stage == OrderStage::Cancelled,
        Some(Change::Close {}) => view.closed,
        _ => return Err(ErrorCode::SharedVoidKind.into()),
    };
    if holds {
        add_step(correction, &view, OrderStep::Reopen)
    } else {
        Ok(())
    }
}

fn explain_change(workspace: &Workspace, view: &OrderView, change: &Change, step: &Step) -> Result<Vec<SigningEffect>> {
    let other = other_side(workspace, view);
    let mut effects = Vec::new();
    if !has_keyless_side(view) {
        effects.push(party_effect(workspace, "consequence.order-proposed", &other)?);
    }
    match change {
        Change::Lines(_) => effects.extend(explain_lines(workspace, view, step)?),
        Change::Delivery(delivery) => {
            let effect = effect_message(
                "consequence.order-new-delivery",
                [("place", values::place(&delivery.place))],
            );
            effects.push(
                effect
                    .with_value("by", delivery.by)
                    .with_value("incoterm", format!("{:?}", delivery.incoterm)),
            );
        }
        Change::Periods(periods) => {
            let effect = effect_message("consequence.order-new-periods", []).with_value("payment", periods.payment);
            effects.push(effect.with_value("withdrawal", periods.withdrawal));
        }
        Change::Partner(_) => {
            effects.push(party_effect(workspace, "consequence.order-new-partner", &other)?);
            let is_sale = other == view.buyer;
            let code = if is_sale {
                "consequence.order-shipments-readdress"
            } else {
                SHIPMENTS_STAY
            };
            effects.extend(list_shipments(code, view));
        }
        Change::Cancel {} => {
            effects.push(effect_message("consequence.order-cancelled", []));
            effects.extend(list_shipments(SHIPMENTS_STAY, view));
            effects.extend(invoices_stay(view));
            effects.extend(deposit_stays(workspace, view)?);
        }
        Change::Close {} => {
            effects.push(effect_message("consequence.order-closed", []));
            effects.extend(fees_left(workspace, view)?);
            if view.contract.is_some() {
                effects.push(effect_message("consequence.order-contract-stays", []));
            }
            effects.extend(deposit_stays(workspace, view)?);
        }
        Change::Reopen {} => effects.push(effect_message("consequence.order-reopened", [])),
    }
    Ok(effects)
}

/// Says what new lines change of the total, which invoices stay, and of which products more has been packed already.
fn explain_lines(workspace: &Workspace, view: &OrderView, step: &Step) -> Result<Vec<SigningEffect>> {
    let order = &view.subject;
    let unchanged = workspace.without_plan();
    let before = order_total_by_subject(&unchanged, order)?;
    let after = entered_prices(Some(&step.private)).map(prices_total);
    let summary = match (before, after) {
        (Some(before), Some(after)) if before != after => {
            let totals = [("before", values::money(&before)), ("after", values::money(&after))];
            effect_message("consequence.order-new-total", totals)
        }
        _ => effect_message("consequence.order-new-lines", []),
    };
    let mut effects = vec![summary];
    effects.extend(invoices_stay(view));
    let Some(Change::Lines(lines)) = Change::of(&step.payload) else {
        return Ok(effects);
    };
    let mut exceeded = Vec::new();
    for packed in shipped_of(&unchanged, &load_order(&unchanged, order)?)?.lines {
        let unit = packed.shipped.unit;
        let line = lines.iter().find(|line| line.product == packed.product);
        if packed.shipped.millionths_in(unit) > line.map_or(0, |line| line.quantity.millionths_in(unit)) {
            exceeded.push(names::row(workspace, &packed.product)?.number);
        }
    }
    effects.extend(listing("consequence.order-over-shipped", &exceeded));
    Ok(effects)
}

fn listing(code: &str, numbers: &[String]) -> Option<SigningEffect> {
    (!numbers.is_empty()).then(|| effect_message(code, []).with_value("numbers", numbers.join(", ")))
}

fn list_shipments(code: &str, view: &OrderView) -> Option<SigningEffect> {
    let numbers = view.shipments.iter().map(|sent| names::number_of(&sent.subject));
    listing(code, &Vec::from_iter(numbers))
}

fn invoices_stay(view: &OrderView) -> Option<SigningEffect> {
    let numbers: Vec<String> = view.invoices.iter().map(|invoice| invoice.number.clone()).collect();
    listing("consequence.order-invoices-stay", &numbers)
}

/// Names the fees that stay uninvoiced when an order is closed short, as invoices charge fees in proportion to goods.
fn fees_left(workspace: &Workspace, view: &OrderView) -> Result<Vec<SigningEffect>> {
    let book = OrderBook::read(&workspace.pending(), &view.subject)?;
    // An invoice that states only an amount does not say which fees it has charged.
    let states_lines = book.invoices.iter().all(|sheet| sheet.billed.is_some());
    let Some(whole) = order_calculation(workspace, view)?.filter(|_| states_lines) else {
        return Ok(Vec::new());
    };
    let effects = final_rest(workspace, &book, &whole)?.fees.into_iter().map(|fee| {
        let amount = values::money(&Money {
            amount: fee.amount,
            currency: whole.currency.clone(),
        });
        effect_message(
            "consequence.order-fee-left",
            [("fee", fee_name(&fee)), ("amount", amount)],
        )
    });
    Ok(effects.collect())
}

fn deposit_stays(workspace: &Workspace, view: &OrderView) -> Result<Option<SigningEffect>> {
    let pending = workspace.pending();
    let balance = order_balance(&pending, &OrderBook::read(&pending, &view.subject)?)?;
    let held = balance.map(|balance| Money {
        amount: balance.deposit_received - balance.deposit_used,
        currency: balance.currency,
    });
    let held = held.filter(|held| held.amount > 0);
    Ok(held.map(|held| effect_message("consequence.order-deposit-stays", [("amount", values::money(&held))])))
}
