//! What goes to a connected partner without a person sending it?
//!
//! - An order, shipment or recall that concerns the partner goes whenever it changes. Each is a *topic* of letters.
//! - Business that ended before the firms connected stays unsent, since the partner has entered it long ago.
//! - A shipment names a third firm only as [`address_shipment`] allows.
//! - A member of our alliance gets none of these, since the alliance's mailbox carries them.

use super::channel::Channel;
use super::mailbag::RECALL_PREFIX;
use super::status;
use crate::advice::{Advice, Side};
use crate::describe::Outgoing;
use crate::links::{Link, Links, Standing};
use crate::{echo, sending};
use base::convert::parse_subject;
use base::error::{ErrorCode, Result};
use ledger::{Hash, Subject, Time};
use recall::cases::by_file::AddressedRecall;
use serde_json::json;
use shipping::receiving::outcome::ReportedCounts;
use systems::shared::goods::{PartyRef, Quantity};
use systems::view::Row;
use systems::{HasSubjectType, RowStatus, State, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::view_types::View;
use workspace::query::{days, names, twins};
use workspace::read_model::{Derivation, Role};
use workspace::reads::if_on_this_device;

pub(super) const TYPES: &[SubjectType] = &[SubjectType::Order, SubjectType::Shipment];
/// Our documents by each connected partner that they concern, the last derived first. A shipment depends on the
/// revisions of its lots, so the lots are derived with it.
pub(super) const CONCERNS: Role = Role::new(
    "concerns-connected",
    &[SubjectType::Lot, SubjectType::Order, SubjectType::Shipment],
);
/// Our open orders with connected partners that no file has been matched to, by [`likeness`].
const OPEN_ORDERS: Role = Role::new("open-with-connected", &[SubjectType::Order]);
/// Marks an entry of [`CONCERNS`] whose document [`is_finished`].
const FINISHED: &str = "finished";
const PAGE_SIZE: u32 = 256;

/// Whether the goods of an order or shipment have arrived, or never will.
pub(super) fn is_finished(row: &Row) -> bool {
    row.has_any_status(&[RowStatus::Delivered, RowStatus::Received, RowStatus::Cancelled])
}

/// A key that two firms' entries of the same order share even if their numbers differ: who sells, and the quantities.
fn likeness<'a>(partner: &Subject, we_sell: bool, quantities: impl Iterator<Item = &'a Quantity>) -> String {
    let mut amounts = Vec::from_iter(quantities.map(Quantity::millionths));
    amounts.sort_unstable();
    format!(
        "{partner} {}",
        Hash::of(json!([we_sell, amounts]).to_string().as_bytes())
    )
}

fn is_unmatched(workspace: &Workspace, ours: &Subject) -> Result<bool> {
    let links = Links::read(workspace, ours)?;
    Ok(links.by.values().all(|link| link.theirs.is_none()))
}

/// Lists an order or shipment under each of `firms` that is connected. The rank is the negated present time, so a
/// change to anything that was read for the document brings it to the top of the list.
pub(crate) fn derive(derivation: &Derivation<'_>, firms: &[PartyRef]) -> Result<()> {
    let workspace = derivation.workspace;
    for firm in firms.iter().filter(|firm| matches!(firm, PartyRef::Partner(_))) {
        // Most documents of a batch are with the same few firms.
        let key = format!("{} connected as", names::id_of(firm));
        let connected = derivation.batch.get(&key, || status::connected_as(workspace, firm))?;
        let Some(partner) = &*connected else {
            continue;
        };
        let rank = -workspace.clock.now().millis();
        derivation.relate_ranked(
            CONCERNS,
            partner.as_str(),
            rank,
            is_finished(derivation.row).then(|| FINISHED.to_owned()),
        );
        if let Some(View::Order(order)) = derivation.view()?
            && !is_finished(derivation.row)
            && if_on_this_device(is_unmatched(workspace, derivation.subject))? != Some(false)
        {
            let we_sell = order.seller == PartyRef::Party(workspace.party());
            let quantities = order.lines.iter().map(|line| &line.ordered);
            derivation.relate(OPEN_ORDERS, &likeness(partner, we_sell, quantities));
        }
        // The results of the reads below are unused: reading makes the document derive again when they change.
        super::notes::shared_on(workspace, derivation.subject)?;
        // A shipment's letter passes on what another partner has counted, data sheets and our statements.
        if derivation.subject.is_a(SubjectType::Shipment) {
            if_on_this_device(ReportedCounts::read(workspace, derivation.subject))?;
            if_on_this_device(crate::data_sheets::watch(derivation))?;
            if_on_this_device(crate::statements::watch(derivation, partner))?;
        }
        // A shipment's letter has the goods receipts, which are records of its orders.
        if let Some(State::Shipment(shipment)) = workspace.pending().state(derivation.subject)?.as_deref() {
            for order in shipment.tells.iter().filter(|link| link.is_a(SubjectType::Order)) {
                workspace.pending().state(order)?;
            }
        }
    }
    Ok(())
}

/// The numbers of our unlinked orders that may duplicate the advised order. Both firms may have entered the same order.
pub(super) fn orders_like(workspace: &Workspace, partner: &Subject, advice: &Advice) -> Result<Vec<String>> {
    let Some(order) = &advice.order else {
        return Ok(Vec::new());
    };
    let quantities = order.pricing.lines.iter().map(|line| &line.quantity);
    let mut numbers = Vec::new();
    for ours in OPEN_ORDERS.subjects(workspace, &likeness(partner, !order.sender_sells, quantities))? {
        if is_unmatched(workspace, &ours)? {
            numbers.push(names::number_of(&ours));
        }
    }
    Ok(numbers)
}

/// Adds the recalls and documents that may have changed to the channel's `due`. A thorough round also adds every
/// unfinished document and every topic that has failed.
pub(super) fn find_due(
    workspace: &Workspace,
    channel: &mut Channel,
    recalls: &[AddressedRecall],
    is_thorough: bool,
) -> Result<()> {
    let partner = PartyRef::Partner(channel.partner.clone());
    let resolved = names::resolve(workspace, &partner)?;
    // Between members of one alliance, its mailbox carries all this.
    if let PartyRef::Party(member) = &resolved
        && twins::partner_of(workspace, member)?.is_some()
    {
        channel.outgoing.due.clear();
        return Ok(());
    }
    let ids = [names::survivor(workspace, &partner)?, resolved].map(|who| names::id_of(&who));
    let outgoing = &mut channel.outgoing;
    for recall in recalls.iter().filter(|recall| ids.contains(&recall.firm)) {
        let is_history = recall.ended.is_some_and(|ended| ended < channel.since);
        if is_history {
            continue;
        }
        let last_marker = outgoing.checked_recalls.insert(recall.id.clone(), recall.marker);
        if last_marker != Some(recall.marker) {
            outgoing.due.insert(format!("{RECALL_PREFIX}{}", recall.id));
        }
    }
    if is_thorough {
        outgoing.due.extend(outgoing.failed.keys().cloned());
    }
    // After the clock was set back, newer derivations have earlier times.
    let clock_was_set_back = outgoing.checked_until > workspace.clock.now().millis();
    let checked_until = outgoing.checked_until;
    // A thorough or first round reads the whole list. Others read one page, and the rest only if all of it is new.
    let page_size = if is_thorough || (!clock_was_set_back && checked_until == 0) {
        u32::MAX
    } else {
        PAGE_SIZE
    };
    let mut page = CONCERNS.page(workspace, channel.partner.as_str(), 0, page_size)?;
    let is_new = |rank: i64| clock_was_set_back || -rank > checked_until;
    if page.total > page_size && page.rows.last().is_some_and(|last| is_new(last.rank)) {
        page = CONCERNS.page(workspace, channel.partner.as_str(), 0, u32::MAX)?;
    }
    if let Some(newest) = page.rows.first() {
        outgoing.checked_until = -newest.rank;
    }
    for related in page.rows {
        let is_open = related.data.as_deref() != Some(FINISHED);
        if is_new(related.rank) || (is_thorough && is_open) {
            outgoing.due.insert(related.subject.to_string());
        }
    }
    Ok(())
}

/// Whether a topic has changed lately, and no round has looked at it since.
pub(super) fn may_have_changed(workspace: &Workspace, channel: &Channel, topic: &str) -> Result<bool> {
    let latest = CONCERNS.page(workspace, channel.partner.as_str(), 0, PAGE_SIZE)?.rows;
    let mut unseen = latest.iter().filter(|row| -row.rank > channel.outgoing.checked_until);
    Ok(channel.outgoing.due.contains(topic) || unseen.any(|row| row.subject.as_str() == topic))
}

/// What a partner should know of a topic now.
pub(super) enum News<'a> {
    Nothing,
    /// The document is not, or no longer, for this partner.
    NotAddressed,
    Advice(Box<Outgoing<'a>>),
}

/// Returns whether a shipment goes to the partner, and removes consignor and consignee if it must not name them.
///
/// A third firm's name could tell a customer who supplies its supplier. It is therefore disclosed only in a booking
/// with a forwarder, or if a person has sent the shipment to this partner in the role that the partner still has.
fn address_shipment(advice: &mut Advice, link: Option<&Link>) -> bool {
    let Some(sides) = &advice.head.sides else { return false };
    if advice.shipment.as_ref().is_some_and(|shipment| shipment.is_booking) {
        return true;
    }
    let standing = Standing::among(sides);
    if link.is_some_and(|link| link.sent_as == Some(standing)) {
        return true;
    }
    // With no third firm to hide, it goes to a partner that is its consignor or consignee.
    if !sides.iter().any(|side| matches!(side, Side::Other(_))) {
        return standing == Standing::Side;
    }
    // Without its sides, an advice can only update the partner's own shipment or a copy that it has as one of the
    // sides.
    advice.head.sides = None;
    link.is_some_and(|link| link.is_source || standing == Standing::Side)
}

/// The latest day among the order date, the invoice dates and the actual transport events of an advice.
fn last_business_day(advice: &Advice) -> Option<chrono::NaiveDate> {
    let ordered = advice.head.terms.as_ref().and_then(|terms| terms.ordered);
    let invoices = advice.order.iter().flat_map(|order| order.invoices.iter().flatten());
    let events = advice.shipment.iter().flat_map(|shipment| &shipment.events);
    let times = events
        .filter(|event| !event.kind.is_forecast())
        .map(|event| &event.time);
    let stated = invoices.map(|invoice| &invoice.day).chain(times);
    let stated = stated.filter_map(|text| text.get(..10)?.parse().ok());
    stated.chain(ordered.map(day_of)).max()
}

fn day_of(time: Time) -> chrono::NaiveDate {
    days::day_of_text(&time.to_string())
}

fn news_of_document<'a>(
    workspace: &'a Workspace,
    channel: &Channel,
    subject: &Subject,
    was_sent: bool,
) -> Result<News<'a>> {
    let row = names::row(workspace, subject)?;
    let is_unsent_history = is_finished(&row) && !was_sent;
    if is_unsent_history && row.at.parse().is_ok_and(|changed: Time| changed < channel.since) {
        return Ok(News::Nothing);
    }
    let mut outgoing = Outgoing::to(workspace, &channel.partner)?;
    let link = outgoing.link_of(subject)?;
    match sending::describe_without_sheets(workspace, &mut outgoing, subject) {
        Err(error) if error.code == ErrorCode::PartnerFileNoOrder || row.vacant == Some(true) => {
            return Ok(News::NotAddressed);
        }
        described => described?,
    }
    let advice = &mut outgoing.advice;
    // Old business that is imported later has changed since we connected, but the partner has entered it long ago.
    let is_old = last_business_day(advice).is_none_or(|day| day < day_of(channel.since));
    if is_unsent_history && link.is_none() && (is_old || row.has_status(RowStatus::Cancelled)) {
        return Ok(News::Nothing);
    }
    if let Some(link) = &link {
        echo::remove(advice, link);
        echo::mark_statuses(advice, link);
    }
    if advice.shipment.is_some() && !address_shipment(advice, link.as_ref()) {
        return Ok(News::NotAddressed);
    }
    Ok(News::Advice(Box::new(outgoing)))
}

/// What to tell the partner about a topic. `was_sent` says whether an earlier letter had this topic.
pub(super) fn news_of<'a>(
    workspace: &'a Workspace,
    channel: &Channel,
    topic: &str,
    was_sent: bool,
) -> Result<News<'a>> {
    let Some(recall) = topic.strip_prefix(RECALL_PREFIX) else {
        return news_of_document(workspace, channel, &parse_subject(topic)?, was_sent);
    };
    let mut outgoing = Outgoing::to(workspace, &channel.partner)?;
    match sending::describe_recall(workspace, &mut outgoing, recall) {
        Ok(_) => Ok(News::Advice(Box::new(outgoing))),
        // The recall cannot be addressed to this partner, or a restore has lost it.
        Err(error) if error.code == ErrorCode::RecallHolder || error.code == ErrorCode::RecallUnknown => {
            Ok(News::Nothing)
        }
        Err(error) => Err(error),
    }
}

/// The topic under which a subject travels: an invoice with its order, a part of a shipment with the whole.
pub(super) fn topic_of(workspace: &Workspace, partner: &Subject, subject: &Subject) -> Result<Subject> {
    match subject.subject_type() {
        SubjectType::Invoice => sending::order_of(workspace, subject),
        SubjectType::Shipment => Links::whole_shipment(workspace, subject, partner),
        _ => Ok(subject.clone()),
    }
}

/// A hash of what an advice says about its document. It omits the firms' details, so a new address resends nothing.
pub(super) fn version(advice: &Advice) -> Hash {
    let mut content = json!(advice);
    for member in ["sender", "recipient", "yours", "lost"] {
        content[crate::advice::HEAD_FIELD][member] = json!(null);
    }
    if let Some(shipment) = content.get_mut("advice_shipment") {
        shipment["repeated_events"] = json!(null);
    }
    Hash::of(content.to_string().as_bytes())
}
