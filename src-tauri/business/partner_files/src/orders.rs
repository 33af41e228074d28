//! Enters the sender's sale as our purchase or its purchase as our sale, and follows its changes. Both firms may edit
//! their copies, so an order is compared in parts (goods, pricing, delivery and so on). A part is applied only if the
//! sender has changed it since its last file; the [`Link`] remembers what that file said.

use super::advice::{Order, shared_terms};
use super::describe::pricing_of;
use super::intake::{Intake, entry};
use super::links::{Link, Links};
use super::types::{EntryKind, OfferedOrder, OrderVersion, PartnerFileEntry, PartnerFileOutcome as Outcome};
use super::{invoices, numbers, order_threads};
use base::error::{ErrorCode, Result};
use goods::supply_chain::foreign_keys::own_subject;
use ledger::Subject;
use serde_json::{Map, Value, json};
use std::collections::BTreeMap;
use systems::marketplace::records::Delivery;
use systems::marketplace::state::OrderStage;
use systems::{State, SubjectType};
use trade::orders::query::order_sheet;
use trade::orders::rest::Outstanding;
use trade::orders::steps::add_step;
use trade::orders::types::{OrderInput, OrderLineInput, OrderPurpose, OrderSheet, OrderStep, OrderTerms};
use trade::pricing::Pricing;
use trade::sales::change::add_changes;
use trade::sales::order::{default_number, order_changes};
use workspace::query::names;

/// The parts of an order that change independently. What a file does not disclose is left out.
fn values(
    pricing: &Pricing,
    delivery: Option<&Delivery>,
    terms: Option<&OrderTerms>,
    cancelled: bool,
) -> Map<String, Value> {
    let mut goods = BTreeMap::<&str, i64>::new();
    for line in &pricing.lines {
        let sum = goods.entry(line.product.as_str()).or_default();
        *sum = sum.saturating_add(line.quantity.millionths().unwrap_or_default());
    }
    // A file of an earlier version lacks the details, which does not take them back.
    let mut amounts = pricing.clone();
    let details = amounts.take_details();
    let parts = [
        ("goods", Some(json!(Vec::from_iter(goods)))),
        ("pricing", (!pricing.currency.is_empty()).then(|| json!(amounts))),
        ("line_details", details.map(|details| json!(details))),
        ("delivery", Some(json!(delivery))),
        ("terms", terms.map(|terms| json!(shared_terms(terms)))),
        ("cancelled", Some(json!(cancelled))),
    ];
    parts
        .into_iter()
        .filter_map(|(name, value)| Some((name.to_owned(), value?)))
        .collect()
}

pub(super) fn values_of(sheet: &OrderSheet) -> Result<Map<String, Value>> {
    let view = &sheet.view;
    Ok(values(
        &pricing_of(sheet)?,
        view.delivery.as_ref(),
        Some(&sheet.terms),
        view.stage != OrderStage::Agreed,
    ))
}

fn input(purpose: OrderPurpose, pricing: Pricing, terms: OrderTerms) -> OrderInput {
    OrderInput {
        purpose,
        order: None,
        number: None,
        party: None,
        lines: pricing.lines.into_iter().map(OrderLineInput::from).collect(),
        currency: Some(pricing.currency).filter(|currency| !currency.is_empty()),
        freight: None,
        discount: pricing.discount,
        fees: Some(pricing.fees),
        vat: pricing.vat,
        delivery: None,
        until: None,
        withdrawal: None,
        terms: Some(terms),
        note: None,
        internal_note: None,
    }
}

/// Our order with the sender that is linked to this one, or else whose number it gives as its reference.
fn find(intake: &Intake<'_>, order: &Order) -> Result<Option<Subject>> {
    let linked = intake.find(&order.ids)?;
    let reference = intake
        .file
        .advice
        .head
        .terms
        .as_ref()
        .and_then(|terms| terms.reference.as_ref());
    let workspace = intake.plan.after();
    let Some(ours) = linked
        .clone()
        .or_else(|| own_subject(workspace, SubjectType::Order, reference?).ok())
    else {
        return Ok(None);
    };
    let state = workspace.pending().state(&ours)?.filter(|state| !state.is_vacant());
    let Some(State::Order(state)) = state.as_deref() else {
        return Ok(None);
    };
    let senders_side = if order.sender_sells {
        &state.seller
    } else {
        &state.buyer
    };
    let other = names::survivor(workspace, senders_side)?;
    let is_free = Links::read(workspace, &ours)?
        .of(&intake.partner)
        .is_none_or(|link| link.theirs.is_none());
    let is_binding = matches!(state.stage, OrderStage::Agreed | OrderStage::Cancelled);
    // A reference is only typed text, so it finds only a binding order that is tied to no other of the sender's.
    Ok((other == intake.sender && (linked.is_some() || (is_free && is_binding))).then_some(ours))
}

fn create(intake: &mut Intake<'_>, order: &Order, pricing: Pricing) -> Result<Subject> {
    let head = &intake.file.advice.head;
    let (purpose, prefix) = if order.sender_sells {
        (OrderPurpose::Purchase, "PO")
    } else {
        (OrderPurpose::Sale, "SO")
    };
    let stated = head.terms.clone().unwrap_or_default();
    let workspace = intake.plan.after();
    let number = if numbers::is_only_computer(workspace)? {
        default_number(workspace, purpose, stated.ordered)?
    } else {
        numbers::document(workspace, SubjectType::Order, prefix, order.ids.id.as_str())?
    };
    let terms = OrderTerms {
        reference: Some(names::number_of(&order.ids.id)),
        ordered: stated.ordered,
        ..shared_terms(&stated)
    };
    if pricing.currency.is_empty() && intake.file.is_plain {
        intake.report.warnings.push(ErrorCode::PartnerFileNoPrices.into());
    }
    let entered = OrderInput {
        number: Some(number.clone()),
        party: Some(intake.sender.clone()),
        delivery: Some(order.delivery.clone()),
        note: head.note.clone(),
        ..input(purpose, pricing, terms)
    };
    intake.plan.add(order_changes(intake.plan.after(), entered)?)?;
    intake.report.new_order = Some(OfferedOrder {
        number: names::number_of(&order.ids.id),
        delivery: order.delivery.clone(),
    });
    own_subject(intake.plan.after(), SubjectType::Order, &number)
}

/// Applies the `changed` parts.
fn update(
    intake: &mut Intake<'_>,
    ours: &Subject,
    (order, pricing): (&Order, Pricing),
    changed: &Map<String, Value>,
) -> Result<()> {
    if changed.contains_key("cancelled") {
        let step = if order.cancelled {
            OrderStep::Cancel
        } else {
            OrderStep::Reopen
        };
        add_step(intake.plan, &order_sheet(intake.plan.after(), ours)?.view, step)?;
    }
    if order.cancelled {
        return Ok(());
    }
    let sheet = order_sheet(intake.plan.after(), ours)?;
    let has_lines = ["goods", "pricing", "line_details"]
        .into_iter()
        .any(|part| changed.contains_key(part));
    if has_lines && pricing.currency.is_empty() && sheet.currency.is_some() {
        return Err(ErrorCode::PartnerFileNoPrices.into());
    }
    let own = sheet.terms.clone();
    // The reference, bank account and language are our own, so the sender cannot change them.
    let terms = match &intake.file.advice.head.terms {
        Some(stated) if changed.contains_key("terms") => OrderTerms {
            reference: own.reference,
            bank_account: own.bank_account,
            language: own.language,
            ..shared_terms(stated)
        },
        _ => own,
    };
    let next = OrderInput {
        order: Some(ours.clone()),
        delivery: changed.contains_key("delivery").then(|| order.delivery.clone()),
        withdrawal: sheet
            .view
            .periods
            .map(|periods| periods.withdrawal)
            .filter(|days| *days > 0),
        note: sheet.note.clone(),
        ..input(
            OrderPurpose::Change,
            if has_lines {
                pricing.keeping_details_of(&sheet.agreed)
            } else {
                pricing_of(&sheet)?
            },
            terms,
        )
    };
    add_changes(intake.plan, &sheet, next)
}

/// Closes or reopens our order if the sender has newly done so with its own. Returns whether ours has changed. An order
/// of which no goods are outstanding needs no closing.
fn follow_closing(intake: &mut Intake<'_>, ours: &Subject, order: &Order, link: &mut Link) -> Result<bool> {
    // Plain evidence does not say whether an order is closed.
    if intake.file.is_plain || order.cancelled || link.is_closed == order.closed {
        return Ok(false);
    }
    link.is_closed = order.closed;
    let view = order_sheet(intake.plan.after(), ours)?.view;
    let outstanding = Outstanding::read(&intake.plan.after().pending(), ours)?.lines;
    let (step, warning) = if order.closed && !view.closed && outstanding.iter().any(|rest| rest.value > 0) {
        (OrderStep::Close, ErrorCode::PartnerFileClosed)
    } else if !order.closed && view.closed {
        (OrderStep::Reopen, ErrorCode::PartnerFileChangesOurs)
    } else {
        return Ok(false);
    };
    add_step(intake.plan, &view, step)?;
    intake.report.warnings.push(warning.with("number", &view.number));
    Ok(true)
}

fn stated_pricing(intake: &Intake<'_>, order: &Order) -> Pricing {
    let terms = intake.file.advice.head.terms.as_ref();
    let details = terms.and_then(|terms| terms.line_details.as_deref());
    order.pricing.clone().with_details(details)
}

fn version_of(sheet: OrderSheet) -> OrderVersion {
    OrderVersion {
        goods: Vec::from_iter(sheet.lines.into_iter().map(|line| (line.number, line.quantity))),
        total: sheet.total,
        delivery: sheet.view.delivery,
    }
}

pub(super) fn import_order(intake: &mut Intake<'_>, order: &Order) -> Result<()> {
    let mut pricing = stated_pricing(intake, order);
    for line in &mut pricing.lines {
        line.product = intake.product(&line.product)?;
    }
    let stated = values(
        &pricing,
        Some(&order.delivery),
        intake.file.advice.head.terms.as_ref(),
        order.cancelled,
    );
    // A cancelled order is entered too. Otherwise an older file, imported later, would enter it as open.
    let (mut link, ours, mut outcome) = match find(intake, order)? {
        Some(ours) => (intake.link(&ours)?, ours, Outcome::Same),
        None => (
            Link {
                is_source: true,
                ..Link::default()
            },
            create(intake, order, pricing.clone())?,
            Outcome::New,
        ),
    };
    let before = order_sheet(intake.plan.after(), &ours)?;
    let own = values_of(&before)?;
    let number = names::number_of(&ours);
    // A new order was just made from the file, but as an open one, so only its cancellation can be outstanding.
    let differs =
        |name: &String, value: &Value| own.get(name) != Some(value) && (outcome != Outcome::New || name == "cancelled");
    let different = stated.iter().filter(|(name, value)| differs(name, value)).count();
    let mut changed = super::aliases::restate(intake.plan.after(), &mut link, stated)?;
    changed.retain(|name, value| differs(name, value));
    // A part that differs although the sender has not changed it is kept as we have it, with a warning.
    if different > changed.len() && !order.cancelled && link.as_of != Some(intake.file.as_of) {
        intake
            .report
            .warnings
            .push(ErrorCode::PartnerFileDiffers.with("number", &number));
    }
    if !changed.is_empty() {
        update(intake, &ours, (order, pricing), &changed)?;
        outcome = if order.cancelled {
            Outcome::Cancelled
        } else {
            Outcome::Changed
        };
        // Only a seller's change to an order that came from its own file needs no review by a person.
        if !(link.is_source && order.sender_sells) {
            intake
                .report
                .warnings
                .push(ErrorCode::PartnerFileChangesOurs.with("number", &number));
        }
    } else if different == 0 && !link.is_source && link.theirs.is_none() {
        // The partner's first file about an order of ours agrees in every part.
        outcome = Outcome::Accepted;
    }
    if follow_closing(intake, &ours, order, &mut link)? && outcome != Outcome::New {
        outcome = Outcome::Changed;
    }
    let after = version_of(order_sheet(intake.plan.after(), &ours)?);
    let kind = if order.sender_sells {
        EntryKind::Purchase
    } else {
        EntryKind::Sale
    };
    intake.report.entries.push(PartnerFileEntry {
        goods: after.goods.clone(),
        total: after.total.clone(),
        versions: (outcome == Outcome::Changed && !changed.is_empty()).then(|| [version_of(before), after]),
        ..entry(kind, &ours, outcome)
    });
    invoices::import_invoices(intake, &ours, order, &mut link)?;
    order_threads::note_thread(intake, &ours, order.thread, &mut link)?;
    intake.save_link(&ours, &order.ids.id, link, None)
}
