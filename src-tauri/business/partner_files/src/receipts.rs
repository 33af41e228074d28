//! Sums up our goods receipts for a partner, and enters a customer's receipt as the receipt of our order and as
//! exceptions on our shipment. A [`Link`] remembers what the customer's last file stated. Its count replaces one that
//! we have typed, which returns if the customer withdraws its own. A *finding* is a shortage, damage or surplus.

use super::advice::{Counted, Receipt, Shipment};
use super::intake::Intake;
use super::links::{ImportedReceipt, Link, Links};
use base::error::{ErrorCode, Result};
use base::i18n::translate;
use base::sort::IndirectSort;
use ledger::{Hash, Subject};
use serde_json::json;
use shipping::receiving::outcome::{self, CountedPackages, ReportedCounts};
use std::collections::{BTreeMap, BTreeSet};
use systems::logistics::records::{ExceptionCode, ExceptionRaised, ExceptionResolved};
use systems::marketplace::records::{Received, ReceivedLine};
use systems::shared::goods::{EventTime, PartyRef, Quantity, Unit};
use systems::view::{OrderView, Stage};
use systems::{Payload, State};
use trade::purchases::expected::is_received;
use workspace::hooks;
use workspace::local::settings;
use workspace::open_ledger::Workspace;
use workspace::query::names::number_of;
use workspace::query::shipments::shipment_view;
use workspace::query::view_types::View;
use workspace::records::compose::PrivateValues;
use workspace::records::details;
use workspace::signing::plan::{Plan, Step};

/// Products named in one exception, whose note is limited.
const MAX_NAMED: usize = 8;

/// A goods receipt with the id of its record.
struct SignedReceipt {
    record: Hash,
    receipt: Received,
}

/// What all receipts say of one product, in millionths of `unit`.
struct ProductSum {
    received: i64,
    rejected: i64,
    unit: Unit,
}

struct Finding<'a> {
    code: ExceptionCode,
    note: String,
    at: &'a EventTime,
}

/// The standing receipts of an order for one shipment, oldest first.
fn standing_receipts(workspace: &Workspace, order: &Subject, shipment: &Subject) -> Result<Vec<SignedReceipt>> {
    let mut found = Vec::new();
    for decoded in workspace.pending().history(order)? {
        if let Payload::GoodsReceived(receipt) = decoded.payload
            && receipt.order == *order
            && receipt.shipment == *shipment
        {
            found.push(SignedReceipt {
                record: decoded.stored.record.id(),
                receipt,
            });
        }
    }
    Ok(found)
}

/// What is counted of an order in these shipments after all recounts, and when it was first counted.
pub(super) fn counted(
    workspace: &Workspace,
    order: &Subject,
    shipments: &[Subject],
) -> Result<Option<(EventTime, Vec<ReceivedLine>)>> {
    let mut receipts = Vec::new();
    for shipment in shipments {
        receipts.extend(standing_receipts(workspace, order, shipment)?);
    }
    Ok(add_up(&receipts))
}

fn add_up(receipts: &[SignedReceipt]) -> Option<(EventTime, Vec<ReceivedLine>)> {
    let mut sums = BTreeMap::new();
    for SignedReceipt { receipt, .. } in receipts {
        for (line, (product, received, rejected)) in receipt.lines.iter().zip(receipt.quantity_deltas()) {
            let sum = sums.entry(product.clone()).or_insert(ProductSum {
                received: 0,
                rejected: 0,
                unit: line.received.unit,
            });
            sum.received = sum.received.saturating_add(received);
            sum.rejected = sum.rejected.saturating_add(rejected);
        }
    }
    let lines = sums.into_iter().map(|(product, sum)| ReceivedLine {
        product,
        received: Quantity::from_millionths(sum.received.max(0), sum.unit),
        rejected: (sum.rejected > 0).then(|| Quantity::from_millionths(sum.rejected, sum.unit)),
    });
    receipts
        .first()
        .map(|first| (first.receipt.at.clone(), lines.collect()))
}

/// The sum of our counts of packages in these shipments.
pub(super) fn counted_packages(
    workspace: &Workspace,
    shipments: &[Subject],
    by_consignee: bool,
) -> Result<Option<CountedPackages>> {
    let mut total: Option<CountedPackages> = None;
    for shipment in shipments {
        let Some(one) = outcome::own_receipt(workspace, shipment)? else {
            continue;
        };
        let Some(sum) = &mut total else {
            total = Some(CountedPackages::of(&one, by_consignee));
            continue;
        };
        sum.expected = sum.expected.saturating_add(one.expected);
        sum.short = sum.short.saturating_add(one.short);
        sum.damaged = sum.damaged.saturating_add(one.damaged);
        sum.surplus = sum.surplus.saturating_add(one.surplus);
    }
    Ok(total)
}

/// Of several shipments that one file covers, those whose receipt was voided.
pub(super) fn awaited_parts(workspace: &Workspace, whole: &Subject, link: &Link) -> Result<Vec<Subject>> {
    let mut awaited = Vec::new();
    if link.parts.is_empty() {
        return Ok(awaited);
    }
    for part in std::iter::once(whole).chain(&link.parts) {
        let state = workspace.pending().state(part)?;
        if matches!(state.as_deref(), Some(State::Shipment(state)) if state.stage != Stage::Cancelled)
            && !is_received(workspace, part)?
        {
            awaited.push(part.clone());
        }
    }
    Ok(awaited)
}

/// Our order with its packed quantities, if we are its seller.
fn sale(workspace: &Workspace, order: &Subject) -> Result<Option<OrderView>> {
    let Some(mut view) = workspace.pending().view(order)? else {
        return Ok(None);
    };
    hooks::complete_view(workspace, &mut view)?;
    Ok(match view {
        View::Order(view) if view.seller == PartyRef::Party(workspace.party()) => Some(view),
        _ => None,
    })
}

/// Limits a time to the present, since the sender's clock may be ahead of ours.
fn not_ahead(workspace: &Workspace, at: &EventTime) -> EventTime {
    EventTime {
        time: at.time.min(workspace.clock.now()),
        zone: at.zone.clone(),
    }
}

/// A quantity without its unit.
fn digits(quantity: &Quantity) -> String {
    quantity.to_string().split(' ').take(1).collect()
}

/// What a shipment holds of a product of an order, in millionths of `unit`.
fn packed(view: &OrderView, shipment: &Subject, product: &Subject, unit: Unit) -> i64 {
    let sent = view.shipments.iter().filter(|one| one.subject == *shipment);
    let mut lines = view.lines.iter().zip(sent.flat_map(|one| &one.holds));
    lines
        .find(|(ordered, _)| ordered.product == *product)
        .map_or(0, |(_, held)| held.millionths_in(unit))
}

/// Divides a count among shipments, filling each in turn. The last one that has a product takes any excess.
fn divide(view: &OrderView, shipments: &[Subject], lines: Vec<ReceivedLine>) -> BTreeMap<Subject, Vec<ReceivedLine>> {
    let mut shares = BTreeMap::<Subject, Vec<ReceivedLine>>::new();
    if let [only] = shipments {
        shares.insert(only.clone(), lines);
        return shares;
    }
    for line in lines {
        let unit = line.received.unit;
        let mut received = line.received.millionths_in(unit);
        let mut rejected = line.rejected.as_ref().map_or(0, |one| one.millionths_in(unit));
        let mut holders = Vec::from_iter(
            shipments
                .iter()
                .filter(|one| packed(view, one, &line.product, unit) > 0),
        );
        if holders.is_empty() {
            holders.extend(shipments.first());
        }
        for shipment in &holders {
            let mut share = received;
            if holders.last() != Some(shipment) {
                share = share.min(packed(view, shipment, &line.product, unit));
            }
            let rejected_share = rejected.min(share);
            received = received.saturating_sub(share);
            rejected = rejected.saturating_sub(rejected_share);
            shares.entry((*shipment).clone()).or_default().push(ReceivedLine {
                product: line.product.clone(),
                received: Quantity::from_millionths(share, unit),
                rejected: (rejected_share > 0).then(|| Quantity::from_millionths(rejected_share, unit)),
            });
        }
    }
    shares
}

/// The sender's count as receipts of our order. Adds the products of which it accepted less than we packed to `short`.
fn as_our_receipts(
    intake: &Intake<'_>,
    shipments: &[Subject],
    count: &Counted,
    short: &mut Vec<String>,
) -> Result<Vec<Received>> {
    let Some(order) = intake.find(&count.order)? else {
        return Ok(Vec::new());
    };
    let Some(view) = sale(intake.plan.before(), &order)? else {
        return Ok(Vec::new());
    };
    let mut lines = count.lines.clone();
    for line in &mut lines {
        line.product = intake.product(&line.product)?;
    }
    lines.order_by(|one, other| one.product.cmp(&other.product));
    for ordered in &view.lines {
        let product = &ordered.product;
        let unit = ordered.ordered.unit;
        let sent = shipments
            .iter()
            .map(|one| packed(&view, one, product, unit))
            .fold(0, i64::saturating_add);
        let accepted = lines.iter().find(|line| line.product == *product).map_or(0, |line| {
            let rejected = line.rejected.as_ref().map_or(0, |one| one.millionths_in(unit));
            line.received.millionths_in(unit).saturating_sub(rejected)
        });
        if accepted < sent {
            let accepted = digits(&Quantity::from_millionths(accepted, unit));
            let sent = digits(&Quantity::from_millionths(sent, unit));
            short.push(format!("{} {accepted}/{sent}", number_of(product)));
        }
    }
    let receipts = divide(&view, shipments, lines)
        .into_iter()
        .map(|(shipment, lines)| Received {
            order: order.clone(),
            shipment,
            lines,
            instead: None,
            at: not_ahead(intake.plan.after(), &count.at),
            parts: None,
        });
    Ok(receipts.collect())
}

/// Raises an exception for each new finding, and resolves those that the sender no longer states.
fn raise_findings(
    intake: &mut Intake<'_>,
    ours: &Subject,
    receipt: &Receipt,
    short: &[String],
    link: &mut Link,
) -> Result<()> {
    let language = settings::language(&intake.plan.after().local_store)?;
    let mut findings = Vec::new();
    if let Some(packages) = &receipt.packages {
        for (code, name, count) in [
            (ExceptionCode::Shortage, "short", packages.short),
            (ExceptionCode::Damage, "damaged", packages.damaged),
            (ExceptionCode::Other, "surplus", packages.surplus),
        ] {
            let n = count.to_string();
            let all = packages.expected.to_string();
            let note = translate(
                language,
                &format!("receiving.note.{name}"),
                &[("n", n.as_str()), ("all", all.as_str())],
            );
            if count > 0 {
                findings.push(Finding {
                    code,
                    note,
                    at: &packages.at,
                });
            }
        }
    }
    if let Some(first) = receipt.counts().next()
        && !short.is_empty()
    {
        let mut named = short[..short.len().min(MAX_NAMED)].join(", ");
        if short.len() > MAX_NAMED {
            named.push('…');
        }
        let note = translate(language, "partner-file.counted-less", &[("value", named.as_str())]);
        findings.push(Finding {
            code: ExceptionCode::Shortage,
            note,
            at: &first.at,
        });
    }
    let notes: Vec<String> = findings.iter().map(|finding| finding.note.clone()).collect();
    let view = shipment_view(&intake.plan.after().pending(), ours)?;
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
    for Finding { code, note, at } in findings {
        if !link.findings.contains(&note) && view.exceptions.iter().all(|open| open.note != note) {
            intake.add(Payload::ExceptionRaised(ExceptionRaised {
                shipment: ours.clone(),
                code,
                packages: Vec::new(),
                place: receipt.packages.as_ref().map_or(&end.to, |one| &one.place).clone(),
                at: not_ahead(intake.plan.after(), at),
                note,
                expected: None,
            }))?;
        }
    }
    link.findings = notes;
    Ok(())
}

fn digest(receipt: &Received) -> Hash {
    let quantities = BTreeSet::from_iter(receipt.quantity_deltas());
    Hash::of(json!([receipt.at.time, quantities]).to_string().as_bytes())
}

/// The note that a file has entered the current receipt. `None` if we have typed or corrected that receipt.
fn import_note<'a>(links: &'a Links, standing: &[SignedReceipt]) -> Option<&'a ImportedReceipt> {
    let [SignedReceipt { receipt: only, .. }] = standing else {
        return None;
    };
    links
        .receipts
        .get(&only.order)
        .filter(|noted| noted.digest == digest(only))
}

/// Voids a receipt that a file has entered, and enters again what we had typed before it. Returns whether a receipt
/// of our own is left.
fn withdraw(intake: &mut Intake<'_>, order: &Subject, shipment: &Subject, standing: &[SignedReceipt]) -> Result<bool> {
    let mut links = Links::read(intake.plan.after(), shipment)?;
    let Some(noted) = import_note(&links, standing) else {
        return Ok(true);
    };
    let mut typed = Vec::new();
    for record in &noted.replaced {
        if let Payload::GoodsReceived(receipt) = Step::read(intake.plan.after(), record)?.payload {
            typed.push(SignedReceipt {
                record: *record,
                receipt,
            });
        }
    }
    for SignedReceipt { record, .. } in standing {
        intake.plan.take_back(record)?;
    }
    if let Some((at, lines)) = add_up(&typed) {
        intake.add(Payload::GoodsReceived(Received {
            order: order.clone(),
            shipment: shipment.clone(),
            lines,
            instead: None,
            at,
            parts: None,
        }))?;
    }
    links.receipts.remove(order);
    intake.store(shipment, &links)?;
    Ok(!typed.is_empty())
}

/// Voids the sender's receipts of these orders and shipments, which it no longer states. One that cannot be voided is
/// tried again with the next file.
fn void_withdrawn(
    intake: &mut Intake<'_>,
    ours: &Subject,
    withdrawn: BTreeSet<(Subject, Subject)>,
    link: &mut Link,
) -> Result<()> {
    for pair in withdrawn {
        let (order, shipment) = &pair;
        let has_own_file = shipment != ours && intake.stored_link(shipment)?.counted.contains(&pair);
        let receipts = standing_receipts(intake.plan.after(), order, shipment)?;
        // A count that the other shipment's own file states is not this file's to withdraw.
        if has_own_file || receipts.is_empty() {
            continue;
        }
        let keeps_ours = withdraw(intake, order, shipment, &receipts);
        let code = match keeps_ours {
            Ok(true) => ErrorCode::PartnerFileOwnReceipt,
            _ => ErrorCode::PartnerFileReceiptWithdrawn,
        };
        if intake.or_warn(order, keeps_ours.map(drop))? {
            intake.report.warnings.push(code.with("number", number_of(order)));
        } else {
            link.counted.insert(pair);
        }
    }
    Ok(())
}

/// Keeps the sender's count of packages for our papers, and for the shipment's other firms.
fn note_count(intake: &mut Intake<'_>, ours: &Subject, receipt: &Receipt) -> Result<()> {
    let mut counts = ReportedCounts::read(intake.plan.after(), ours)?;
    let partner = intake.partner.to_string();
    let before = counts.0.remove(&partner);
    // A count of several shipments together says nothing about this one's packages.
    let mut stated = receipt.packages.clone().filter(|_| receipt.further.is_empty());
    let state = intake.plan.after().pending().state(ours)?;
    if let (Some(count), Some(facts)) = (&mut stated, state.as_deref().and_then(State::shipment)) {
        // Only the consignee, or the consignor that passes its count on, may mark a count as the consignee's.
        count.by_consignee &= [facts.consignee, facts.consignor].contains(&&intake.sender);
    }
    if before == stated {
        return Ok(());
    }
    counts.0.extend(stated.map(|count| (partner, count)));
    intake.store(ours, &counts)
}

/// Plans what follows from the sender's receipt, and returns whether that is new.
pub(super) fn import_receipt(
    intake: &mut Intake<'_>,
    ours: &Subject,
    shipment: &Shipment,
    link: &mut Link,
) -> Result<bool> {
    // Plain evidence says nothing of a receipt.
    if shipment.cancelled || intake.file.is_plain {
        return Ok(false);
    }
    // What the sender has lost in a restore, it has not withdrawn.
    link.is_receipt_forgotten |= link.receipt.is_some() && super::documents::has_forgotten(intake.file, link);
    link.is_receipt_forgotten &= shipment.receipt.is_none();
    if link.is_receipt_forgotten {
        return Ok(false);
    }
    let stated = shipment
        .receipt
        .as_ref()
        .map(|one| Hash::of(json!(one).to_string().as_bytes()));
    let is_new = stated != link.receipt;
    let none = Receipt::default();
    let mut short = Vec::new();
    let receipt = shipment.receipt.as_ref().unwrap_or(&none);
    let mut shipments = vec![ours.clone()];
    for further in &receipt.further {
        // A file can name only what we have sent to its sender.
        if !shipments.contains(further) && Links::read(intake.plan.after(), further)?.of(&intake.partner).is_some() {
            shipments.push(further.clone());
        }
    }
    let counted_before = std::mem::take(&mut link.counted);
    for count in receipt.counts() {
        for received in as_our_receipts(intake, &shipments, count, &mut short)? {
            link.counted.insert((received.order.clone(), received.shipment.clone()));
            let known = counted(
                intake.plan.after(),
                &received.order,
                std::slice::from_ref(&received.shipment),
            )?;
            // An existing receipt is replaced only by a changed statement, so a repeated file undoes no correction.
            if known.is_none_or(|(_, lines)| is_new && lines != received.lines) {
                intake.receipts.push(received);
            }
        }
    }
    void_withdrawn(intake, ours, &counted_before - &link.counted, link)?;
    if is_new {
        note_count(intake, ours, receipt)?;
        let raised = raise_findings(intake, ours, receipt, &short, link);
        if intake.or_warn(ours, raised)? {
            link.receipt = stated;
        }
    }
    Ok(is_new || !intake.receipts.is_empty())
}

/// Signs a receipt in place of the earlier ones. Call it after the statuses: the rules require the delivery first.
pub(super) fn sign(workspace: &Workspace, receipt: Received) -> Result<()> {
    let mut plan = Plan::new(workspace);
    let standing = standing_receipts(workspace, &receipt.order, &receipt.shipment)?;
    let mut links = Links::read(workspace, &receipt.shipment)?;
    let replaced = match import_note(&links, &standing) {
        Some(noted) => noted.replaced.clone(),
        None => standing.iter().map(|signed| signed.record).collect(),
    };
    for SignedReceipt { record, .. } in standing.iter().rev() {
        plan.take_back(record)?;
    }
    let noted = ImportedReceipt {
        digest: digest(&receipt),
        replaced,
    };
    links.receipts.insert(receipt.order.clone(), noted);
    plan.add(vec![details::change(plan.after(), &receipt.shipment, &links)?])?;
    plan.add(vec![(Payload::GoodsReceived(receipt), PrivateValues::new())])?;
    plan.sign()?;
    Ok(())
}
