//! Warranty claims and service tickets on a unit. Each version is a record of its own, so that two computers never
//! overwrite each other's tickets.

use super::query::day_of;
use super::ticket_types::{ServiceTicket, ServiceTicketLine, TicketStatus};
use super::{one_line, optional};
use crate::serials;
use crate::serials::shipped_query::ShippedSerials;
use crate::supply_chain::goods::Goods;
use crate::supply_chain::links;
use crate::supply_chain::serial_numbers::{self, Made};
use base::convert::parse_subject;
use base::error::{ErrorCode, Result};
use base::sort::IndirectSort;
use chrono::{Months, NaiveDate};
use formats::day::Day;
use formats::serial_ranges::run_contains;
use ledger::Subject;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use systems::logistics::view::MovementKind;
use systems::logistics::view::Stage;
use systems::shared::annotation::Annotation;
use systems::shared::goods::PartyRef;
use systems::{HasSubjectType, Payload, SubjectType};
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::home_types::Home;
use workspace::open_ledger::Workspace;
use workspace::query::days::day_of_event;
use workspace::query::shipments::shipment_view;
use workspace::read_model::{Derivation, Role};
use workspace::records::details::{self, Details, DetailsReader, Merge};
use workspace::records::private::read_private_field;
use workspace::records::shape::{Rows, Shape, Sides};
use workspace::signing::review;
use workspace::signing::types::SignResult;

const MAX_TEXT_CHARS: usize = 4_000;
const MAX_MONTHS: u16 = 600;
/// Holds one entry while any ticket is open: our party, with the number of open tickets as its data.
const OPEN_TICKETS: Role = Role::new("open-tickets", &[SubjectType::Party]);

impl Details for ServiceTicket {
    const NAME: &'static str = "service_ticket";
    const KIND: fn(Annotation) -> Payload = Payload::SupplyChainAnnotated;
    // Each ticket is merged apart, by its id. Two computers' edits of it are joined field by field, and the higher
    // revision counts.
    const MERGE: Merge = Merge::Fields(&Shape::Register(&Rows {
        row: Shape::Group(&[("revision", Shape::Computed(higher_revision))]),
        label: Some(serial_or_goods),
        ..Rows::by(&["id"])
    }));
}

fn higher_revision([_base, ours, theirs]: Sides<'_>) -> Value {
    json!(ours.as_u64().max(theirs.as_u64()))
}

/// What a ticket is called when two versions of it are merged.
fn serial_or_goods(ticket: &Value) -> Value {
    let member = if ticket["serial"].is_null() { "goods" } else { "serial" };
    ticket[member].clone()
}

/// The subject that all our tickets are about, so that the ledger does not show which lots have faults.
fn register(workspace: &Workspace) -> Result<Subject> {
    parse_subject(&format!("service:{}:tickets", workspace.party()))
}

/// The newest version of each ticket.
fn all(workspace: &Workspace) -> Result<BTreeMap<String, ServiceTicket>> {
    let mut found: BTreeMap<String, ServiceTicket> = BTreeMap::new();
    for record in DetailsReader::new(workspace)?.versions::<ServiceTicket>(&register(workspace)?)? {
        if let Some(ticket) = read_private_field::<ServiceTicket>(workspace, &record, ServiceTicket::NAME)?
            && found
                .get(&ticket.id)
                .is_none_or(|known| known.revision <= ticket.revision)
        {
            found.insert(ticket.id.clone(), ticket);
        }
    }
    Ok(found)
}

/// Our tickets on a product, lot or item, or all of them: open ones first, then the newest.
pub(crate) fn list(workspace: &Workspace, subject: Option<&str>) -> Result<Vec<ServiceTicketLine>> {
    let wanted = subject
        .map(|subject| crate::supply_chain::goods::resolve(workspace, subject))
        .transpose()?;
    let mut lines = Vec::new();
    let mut known = BTreeMap::<Subject, Vec<Delivery>>::new();
    for ticket in all(workspace)?.into_values() {
        let unit = parse_subject(&ticket.goods)?;
        let goods = Goods::read(workspace, &unit)?;
        if wanted
            .as_ref()
            .is_some_and(|one| ![&unit, &goods.subject, &goods.product].contains(&one))
        {
            continue;
        }
        if !known.contains_key(&unit) {
            known.insert(unit.clone(), deliveries(workspace, &unit)?);
        }
        // A day that the user has entered overrides what the shipments say.
        let delivered = match ticket.delivered {
            Some(day) => vec![Some(day)],
            None => possible_days(&known[&unit], ticket.serial.as_deref()),
        };
        let (covered, term_ends) = warranty_term(&ticket, &delivered);
        lines.push(ServiceTicketLine {
            number: goods.number.clone(),
            name: goods.name,
            ticket,
            covered,
            term_ends,
        });
    }
    lines.order_by_key(|line| {
        (
            line.ticket.status != TicketStatus::Open,
            std::cmp::Reverse(line.ticket.reported),
        )
    });
    Ok(lines)
}

/// A shipment of a lot or item to a customer.
struct Delivery {
    /// `None` if no delivery is recorded.
    day: Option<Day>,
    /// The serial numbers that we have entered for it, each run as its first number and its length.
    runs: Vec<(String, u32)>,
    /// Whether `runs` covers every unit of the lot in the shipment.
    is_complete: bool,
}

/// The days on which a unit may have been delivered. If its serial number was entered for some shipments, only those
/// count. Otherwise all do, except those whose serial numbers are completely known.
fn possible_days(all: &[Delivery], serial: Option<&str>) -> Vec<Option<Day>> {
    let holds = |one: &Delivery| serial.is_some_and(|serial| one.runs.iter().any(|run| run_contains(run, serial)));
    let is_entered = all.iter().any(holds);
    let possible = all.iter().filter(|one| {
        if is_entered {
            holds(one)
        } else {
            serial.is_none() || !one.is_complete
        }
    });
    possible.map(|one| one.day).collect()
}

fn deliveries(workspace: &Workspace, unit: &Subject) -> Result<Vec<Delivery>> {
    let pending = workspace.pending();
    let us = PartyRef::Party(workspace.party());
    let mut found = Vec::new();
    for shipment in crate::supply_chain::goods::shipments_of(workspace, unit)? {
        let view = shipment_view(&pending, &shipment)?;
        if view.consignee != us && !matches!(view.stage, Stage::Cancelled) {
            let delivery = view
                .movements
                .iter()
                .find(|movement| movement.event == MovementKind::Delivered);
            let day = delivery.and_then(|one| Day::parse(&day_of_event(&one.at).to_string()).ok());
            let entered: ShippedSerials = match details::read(workspace, &shipment) {
                Err(error) if error.code == ErrorCode::DetailsNotHere => ShippedSerials::default(),
                entered => entered?.unwrap_or_default(),
            };
            let of_lot = entered.lots.into_iter().filter(|(lot, _)| lot == unit);
            let runs: Vec<(String, u32)> = of_lot.flat_map(|(_, runs)| runs).collect();
            let is_complete = !runs.is_empty()
                && serials::shipped::lines(workspace, &shipment)?
                    .iter()
                    .any(|line| line.lot == *unit && line.packed == Some(line.count));
            found.push(Delivery { day, runs, is_complete });
        }
    }
    Ok(found)
}

/// Whether a ticket was reported within the warranty, and the day on which that ends. A unit of a lot may come from any
/// of its deliveries, so each answer is given only if all deliveries agree on it.
fn warranty_term(ticket: &ServiceTicket, delivered: &[Option<Day>]) -> (Option<bool>, Option<Day>) {
    let end = |day: &Option<Day>| {
        let date: NaiveDate = (*day)?.to_string().parse().ok()?;
        let end = date.checked_add_months(Months::new(ticket.warranty_months?.into()))?;
        Day::parse(&end.to_string()).ok()
    };
    let ends: Option<Vec<Day>> = delivered.iter().map(end).collect();
    let ends = ends.unwrap_or_default();
    let Some((earliest, latest)) = ends.iter().min().zip(ends.iter().max()) else {
        return (None, None);
    };
    let covered = if ticket.reported <= *earliest {
        Some(true)
    } else if *latest < ticket.reported {
        Some(false)
    } else {
        None
    };
    (covered, (earliest == latest).then_some(*earliest))
}

fn lines(typed: &[String], field: &str) -> Result<Vec<String>> {
    let all = typed.iter().flat_map(|text| text.lines()).map(one_line);
    let all: Vec<String> = all.filter(|line| !line.is_empty()).collect();
    if all.iter().map(|line| line.chars().count()).sum::<usize>() <= MAX_TEXT_CHARS {
        Ok(all)
    } else {
        Err(ErrorCode::ConformityText.at(field).with("most", MAX_TEXT_CHARS))
    }
}

/// The lot or item of a ticket, and its serial number. A serial number that the lot never had is refused.
fn unit(workspace: &Workspace, ticket: &ServiceTicket) -> Result<(Subject, Option<String>)> {
    let subject = crate::supply_chain::goods::resolve(workspace, &ticket.goods).map_err(|error| error.at("goods"))?;
    let serial = optional(ticket.serial.as_deref(), 60, "serial")?;
    match (subject.subject_type(), serial) {
        (SubjectType::Item, _) => {
            let serial = links::unit_of(workspace, &subject)?.map(|(_, serial)| serial);
            Ok((subject, serial))
        }
        (SubjectType::Lot, None) => Ok((subject, None)),
        (SubjectType::Lot, Some(serial)) => match serial_numbers::made(workspace, &subject, &serial)? {
            Made::Never => Err(ErrorCode::TicketSerial.at("serial").with("value", serial)),
            Made::AsItem(item) => Ok((item, Some(serial))),
            _ => Ok((subject, Some(serial))),
        },
        _ => Err(ErrorCode::TicketUnit.at("goods")),
    }
}

/// Signs a new ticket, or the next version of one.
pub(crate) fn save(workspace: &Workspace, typed: &ServiceTicket) -> Result<SignResult> {
    let (goods, serial) = unit(workspace, typed)?;
    let mut ticket = ServiceTicket {
        id: typed.id.clone(),
        revision: typed.revision.saturating_add(1),
        goods: goods.to_string(),
        serial,
        customer: optional(typed.customer.as_deref(), 200, "customer")?,
        problem: lines(&typed.problem, "problem")?,
        resolution: lines(&typed.resolution, "resolution")?,
        ..*typed
    };
    if ticket.problem.is_empty() {
        return Err(ErrorCode::ConformityText.at("problem").with("most", MAX_TEXT_CHARS));
    }
    if let Some(months) = ticket
        .warranty_months
        .filter(|months| !(1..=MAX_MONTHS).contains(months))
    {
        let error = ErrorCode::TicketMonths.at("warranty_months");
        return Err(error.with("value", months).with("most", MAX_MONTHS));
    }
    // A fault is reported neither in the future nor before the delivery.
    if ticket.reported > day_of(workspace.clock.now()) || ticket.delivered > Some(ticket.reported) {
        return Err(ErrorCode::TicketDays.at("reported"));
    }
    // An edit must start from the newest revision, or it would undo a colleague's.
    if ticket.id.is_empty() {
        ticket.id = hex::encode(node::random::<8>()?);
    } else if all(workspace)?.get(&ticket.id).map(|known| known.revision) != Some(typed.revision) {
        return Err(ErrorCode::TicketChanged.into());
    }
    let change = details::change(workspace, &register(workspace)?, &ticket)?;
    review::sign_changes(workspace, vec![change])
}

/// Counts the open tickets when our own party is derived, as their register is no subject with a row.
pub(crate) fn derive(derivation: &Derivation<'_>) -> Result<()> {
    if *derivation.subject != Subject::party(&derivation.workspace.party()) {
        return Ok(());
    }
    let tickets = all(derivation.workspace)?.into_values();
    let count = tickets.filter(|ticket| ticket.status == TicketStatus::Open).count();
    if count > 0 {
        derivation.relate_ranked(OPEN_TICKETS, "", 0, Some(count.to_string()));
    }
    Ok(())
}

pub(super) fn add_home_entries(workspace: &Workspace, home: &mut Home) -> Result<()> {
    let entry = OPEN_TICKETS.page(workspace, "", 0, 1)?.rows.pop();
    if let Some(count) = entry.and_then(|related| related.data) {
        home.now
            .push(home_entry("tickets-open", None, None, &[("count", count)]));
    }
    Ok(())
}
