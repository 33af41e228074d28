//! States our goods receipt to a partner, and enters a partner's as exceptions and as the receipt of our order.

use super::advice::{Counted, Receipt, Shipment};
use super::intake::Intake;
use super::links::Link;
use base::error::{ErrorCode, Result};
use base::i18n::translate;
use ledger::{Hash, Subject};
use serde_json::json;
use std::collections::BTreeMap;
use systems::Payload;
use systems::logistics::records::{ExceptionCode, ExceptionRaised, ExceptionResolved};
use systems::marketplace::records::{Received, ReceivedLine};
use systems::shared::goods::{EventTime, PartyRef, Quantity};
use systems::view::OrderView;
use workspace::hooks;
use workspace::local::settings;
use workspace::open_ledger::Workspace;
use workspace::query::names::number_of;
use workspace::query::pending::PendingView;
use workspace::query::shipments::shipment_view;
use workspace::query::view_types::View;
use workspace::records::compose::PrivateValues;
use workspace::signing::correction::Correction;
use workspace::signing::review;

/// Products named in one exception, whose note is limited.
const MAX_NAMED: usize = 8;

/// The standing receipts of an order for one shipment, oldest first.
fn signed(workspace: &Workspace, order: &Subject, shipment: &Subject) -> Result<Vec<(Hash, Received)>> {
    let mut found = Vec::new();
    for decoded in PendingView::new(workspace).history(order)? {
        if let Payload::GoodsReceived(receipt) = decoded.payload
            && receipt.order == *order
            && receipt.shipment == *shipment
        {
            found.push((decoded.stored.record.id(), receipt));
        }
    }
    Ok(found)
}

/// What is counted of an order in one shipment after all recounts, and when it was first counted.
pub(super) fn counted(
    workspace: &Workspace,
    order: &Subject,
    shipment: &Subject,
) -> Result<Option<(EventTime, Vec<ReceivedLine>)>> {
    let (receipts, mut sums) = (signed(workspace, order, shipment)?, BTreeMap::new());
    for (_, receipt) in &receipts {
        for (line, (product, received, rejected)) in receipt.lines.iter().zip(receipt.quantity_deltas()) {
            let sum = sums
                .entry(product.clone())
                .or_insert((0_i64, 0_i64, line.received.unit));
            sum.0 = sum.0.saturating_add(received);
            sum.1 = sum.1.saturating_add(rejected);
        }
    }
    let lines = sums
        .into_iter()
        .map(|(product, (received, rejected, unit))| ReceivedLine {
            product,
            received: Quantity::from_millionths(received.max(0), unit),
            rejected: (rejected > 0).then(|| Quantity::from_millionths(rejected, unit)),
        });
    Ok(receipts.first().map(|(_, first)| (first.at.clone(), lines.collect())))
}

/// Our order with its packed quantities, if we are its seller.
fn sale(workspace: &Workspace, order: &Subject) -> Result<Option<OrderView>> {
    let Some(mut view) = PendingView::new(workspace).view_with_outbox(order)? else {
        return Ok(None);
    };
    hooks::complete_view(workspace, &mut view)?;
    Ok(match view {
        View::Order(view) if view.seller == PartyRef::Party(workspace.party()) => Some(view),
        _ => None,
    })
}

/// The sender's clock may be ahead of ours.
fn not_ahead(workspace: &Workspace, at: &EventTime) -> EventTime {
    EventTime {
        time: at.time.min(workspace.clock.now()),
        zone: at.zone.clone(),
    }
}

fn digits(quantity: &Quantity) -> String {
    quantity.to_string().split(' ').take(1).collect()
}

/// The sender's count as a receipt of our order. Adds the products of which it accepted less than we packed to `short`.
fn as_ours(intake: &Intake<'_>, ours: &Subject, count: &Counted, short: &mut Vec<String>) -> Result<Option<Received>> {
    let Some(order) = intake.find(&count.order)? else {
        return Ok(None);
    };
    let Some(view) = Correction::before(|| sale(intake.workspace, &order))? else {
        return Ok(None);
    };
    let mut lines = count.lines.clone();
    for line in &mut lines {
        line.product = intake.product(&line.product)?;
    }
    lines.sort_by(|one, other| one.product.cmp(&other.product));
    let sent = view.shipments.iter().filter(|one| one.subject == ours.as_str());
    for (ordered, packed) in view.lines.iter().zip(sent.flat_map(|one| &one.holds)) {
        let (product, unit) = (base::convert::parse_subject(&ordered.product)?, packed.unit);
        let accepted = lines.iter().find(|line| line.product == product).map_or(0, |line| {
            let rejected = line.rejected.as_ref().map_or(0, |one| one.millionths_in(unit));
            line.received.millionths_in(unit).saturating_sub(rejected)
        });
        if accepted < packed.millionths_in(unit) {
            let accepted = digits(&Quantity::from_millionths(accepted, unit));
            short.push(format!("{} {accepted}/{}", number_of(&product), digits(packed)));
        }
    }
    Ok(Some(Received {
        order,
        shipment: ours.clone(),
        lines,
        instead: None,
        at: not_ahead(intake.workspace, &count.at),
        parts: None,
    }))
}

/// Raises an exception for each new finding, and resolves those that the sender no longer states.
fn raise(intake: &mut Intake<'_>, ours: &Subject, receipt: &Receipt, short: &[String], link: &mut Link) -> Result<()> {
    let (workspace, mut findings) = (intake.workspace, Vec::new());
    let language = settings::language(&workspace.local_store)?;
    if let Some(packages) = &receipt.packages {
        for (code, name, count) in [
            (ExceptionCode::Shortage, "short", packages.short),
            (ExceptionCode::Damage, "damaged", packages.damaged),
            (ExceptionCode::Other, "surplus", packages.surplus),
        ] {
            let (n, all) = (count.to_string(), packages.expected.to_string());
            let note = translate(
                language,
                &format!("receiving.note.{name}"),
                &[("n", n.as_str()), ("all", all.as_str())],
            );
            findings.extend((count > 0).then_some((code, note, &packages.at)));
        }
    }
    if let Some(first) = receipt.orders.first().filter(|_| !short.is_empty()) {
        let mut named = short[..short.len().min(MAX_NAMED)].join(", ");
        named.extend((short.len() > MAX_NAMED).then_some('…'));
        let note = translate(language, "partner-file.counted-less", &[("value", named.as_str())]);
        findings.push((ExceptionCode::Shortage, note, &first.at));
    }
    let notes: Vec<String> = findings.iter().map(|(_, note, _)| note.clone()).collect();
    let view = shipment_view(&PendingView::new(workspace), ours)?;
    for open in &view.exceptions {
        if link.findings.contains(&open.note) && !notes.contains(&open.note) {
            intake.add(Payload::ExceptionResolved(ExceptionResolved {
                shipment: ours.clone(),
                exception: open.record.parse().map_err(|_| ErrorCode::BadRecord)?,
                note: translate(language, "partner-file.counted-anew", &[]),
            }))?;
        }
    }
    let end = view.legs.last().ok_or(ErrorCode::BadRecord)?;
    for (code, note, at) in findings {
        if !link.findings.contains(&note) && view.exceptions.iter().all(|open| open.note != note) {
            intake.add(Payload::ExceptionRaised(ExceptionRaised {
                shipment: ours.clone(),
                code,
                packages: Vec::new(),
                place: receipt.packages.as_ref().map_or(&end.to, |one| &one.place).clone(),
                at: not_ahead(workspace, at),
                note,
                expected: None,
            }))?;
        }
    }
    link.findings = notes;
    Ok(())
}

/// Plans what follows from the sender's receipt, and returns whether that is new.
pub(super) fn take(intake: &mut Intake<'_>, ours: &Subject, shipment: &Shipment, link: &mut Link) -> Result<bool> {
    // Plain evidence says nothing of a receipt.
    if shipment.cancelled || intake.file.is_plain {
        return Ok(false);
    }
    let stated = shipment
        .receipt
        .as_ref()
        .map(|one| Hash::of(json!(one).to_string().as_bytes()));
    let (is_new, none, mut short) = (stated != link.receipt, Receipt::default(), Vec::new());
    let receipt = shipment.receipt.as_ref().unwrap_or(&none);
    for count in &receipt.orders {
        if let Some(received) = as_ours(intake, ours, count, &mut short)? {
            let known = counted(intake.workspace, &received.order, ours)?;
            if known.is_none_or(|(_, lines)| is_new && lines != received.lines) {
                intake.receipts.push(received);
            }
        }
    }
    if is_new {
        let raised = raise(intake, ours, receipt, &short, link);
        if intake.or_warn(ours, raised)? {
            link.receipt = stated;
        }
    }
    Ok(is_new || !intake.receipts.is_empty())
}

/// Signs a receipt in place of the earlier ones. The rules want the delivery first, so this follows the statuses.
pub(super) fn sign(workspace: &Workspace, receipt: Received) -> Result<()> {
    let mut plan = Correction::begin(None)?;
    for (record, _) in signed(workspace, &receipt.order, &receipt.shipment)?.iter().rev() {
        plan.take_back(workspace, record)?;
    }
    plan.add(workspace, vec![(Payload::GoodsReceived(receipt), PrivateValues::new())])?;
    review::sign(workspace, &plan.review(workspace)?.review, None)?;
    Ok(())
}
