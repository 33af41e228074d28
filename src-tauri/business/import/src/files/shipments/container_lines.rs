//! Joins the rows of a job sheet that lists each container on its own row (a *line*) into one shipment per job.

use super::route;
use crate::files::report::remark::Remark;
use crate::files::rows::parsed::{ParsedSheet, ValidRow};
use crate::files::rows::parser::RowParser;
use formats::answers::Answers;
use formats::gazetteer::days::day_ending_at;
use formats::status_words::StatusKind;
use formats::values::{Decimal, stored_decimal};
use shipping::journey::types::StatusEvent;
use std::collections::{BTreeMap, BTreeSet};
use systems::Payload;
use systems::logistics::plan::plan_of;
use systems::logistics::records::ShipmentPlanned;
use trade::packing::dangerous_goods::SEPARATOR;
use workspace::query::plan_fields::NO_VALUE;
use workspace::records::compose::PrivateValues;

/// Private fields that are listed container by container.
pub(in crate::files) const LISTED_FIELDS: [&str; 2] = ["seal", "container_type"];
/// Private fields that are added up.
pub(in crate::files) const SUMMED_FIELDS: [&str; 3] = ["weight", "volume", "quantity"];
/// What a row that only adds a container takes from the job's first row.
pub(in crate::files) const INHERITED_FIELDS: &str = "number consignor consignee consignor_country consignee_country from loading via \
    discharge to mode load departs departed arrived conveyance goods job_status";

impl RowParser<'_> {
    /// Whether the row has a container, but no firm and no route.
    pub(in crate::files) fn only_adds_container(&self) -> bool {
        let mut own = ["consignor", "consignee", "from", "to"].into_iter();
        self.cell("container").is_some() && own.all(|field| self.cell(field).is_none())
    }
}

/// Merges each further line of a job into the job's first row, which gains its containers, cargo and dates.
pub(in crate::files) fn merge(parsed: &mut ParsedSheet, answers: &Answers) {
    let mut first: BTreeMap<String, usize> = BTreeMap::new();
    let refused = parsed.invalid.iter().map(|row| row.id.clone());
    // A job with a refused or hidden line is marked, since its other lines do not list all its containers.
    let incomplete: BTreeSet<String> = refused
        .chain(parsed.skipped.iter().map(|(_, id, _)| id.clone()))
        .collect();
    for mut row in std::mem::take(&mut parsed.valid) {
        row.progress.lacks_line = incomplete.contains(&row.id);
        let place = *first.entry(row.id.clone()).or_insert(parsed.valid.len());
        let Some(shipment) = parsed
            .valid
            .get_mut(place)
            .filter(|shipment| is_line_of(&row, shipment))
        else {
            parsed.valid.push(row);
            continue;
        };
        // A cancelled container does not cancel the others.
        if shipment.progress.is_cancelled != row.progress.is_cancelled {
            if shipment.progress.is_cancelled {
                std::mem::swap(shipment, &mut row);
            }
            answers.leave_out(row.row, "cancelled");
            continue;
        }
        let gaps = gaps_in_sums(shipment, &row);
        let dropped = add_line(shipment, &mut row);
        answers.leave_out(row.row, "part");
        let is_new = |warning: &Remark| shipment.warnings.iter().all(|known| known.value != warning.value);
        row.warnings.retain(is_new);
        if !dropped.is_empty() {
            row.warnings
                .push(Remark::new("", &dropped.join(", "), "import.shipment-line"));
        }
        let remarks = row.warnings.into_iter().chain(gaps);
        parsed
            .skipped
            .extend(remarks.map(|remark| (row.row, row.id.clone(), remark)));
    }
}

/// Whether a row adds a new container to a shipment with the same firms, ends and mode. A row that repeats a container
/// is more likely a duplicate, and is refused as one.
fn is_line_of(line: &ValidRow, shipment: &ValidRow) -> bool {
    let Some((line, shipment)) = plan_of(&line.payload).zip(plan_of(&shipment.payload)) else {
        return false;
    };
    let is_new = |number: &String| shipment.containers().all(|known| known != number);
    let direct = |plan: &ShipmentPlanned| route::direct_leg(&plan.legs).map(|leg| (leg.from, leg.to, leg.mode));
    (&shipment.consignor, &shipment.consignee, direct(shipment)) == (&line.consignor, &line.consignee, direct(line))
        && line.container.as_ref().is_some_and(is_new)
}

/// Warns of each figure that the earlier lines state and a line with cargo of its own leaves out. The figure stays,
/// since a sheet may give the job's total in its first row.
fn gaps_in_sums(shipment: &ValidRow, line: &ValidRow) -> Vec<Remark> {
    let states = |row: &ValidRow, field: &str| row.private.contains_key(field);
    let has_cargo = plan_of(&line.payload).is_some_and(|plan| plan.cargo.is_some())
        || SUMMED_FIELDS.into_iter().any(|field| states(line, field));
    SUMMED_FIELDS
        .into_iter()
        .filter(|field| has_cargo && states(shipment, field) && !states(line, field))
        .map(|field| Remark::new(field, "", "import.shipment-line-gap"))
        .collect()
}

fn text<'a>(fields: &'a PrivateValues, name: &str) -> Option<&'a str> {
    fields.get(name)?.as_str()
}

fn sum(a: &str, b: &str) -> Option<String> {
    let a = stored_decimal(a)?;
    let b = stored_decimal(b)?;
    let scale = a.scale.max(b.scale);
    let digits = |number: Decimal| {
        number
            .digits
            .checked_mul(10_i64.checked_pow((scale - number.scale).into())?)
    };
    let digits = digits(a)?.checked_add(digits(b)?)?;
    Some(stored_decimal(&Decimal { digits, scale }.to_text())?.to_text())
}

/// Replaces each event that names no container by one event for each container of the plan.
fn name_containers(events: &mut Vec<StatusEvent>, plan: &ShipmentPlanned) {
    let unnamed = Vec::from_iter(events.extract_if(.., |event| event.container.is_none() && plan.container.is_some()));
    for event in unnamed {
        events.extend(plan.containers().map(|number| StatusEvent {
            container: Some(number.clone()),
            conveyance: plan.conveyance.clone().filter(|_| event.kind == StatusKind::Departed),
            ..event.clone()
        }));
    }
}

/// How many of the leading values of [`comparable`] describe the voyage.
const VOYAGE_VALUES: usize = 3;

/// The values that a shipment has only once: vessel, ETD, ETA, bill of lading and reference.
fn comparable(plan: &ShipmentPlanned) -> [Option<String>; 5] {
    let day = |time| workspace::query::days::day_of(time).to_string();
    [
        plan.conveyance.clone(),
        plan.legs.first().and_then(|leg| leg.departs).map(day),
        plan.eta.map(day),
        plan.bill_of_lading.clone(),
        plan.reference.clone(),
    ]
}

/// Adds a line to the job's first row. Returns the line's values that are lost, because the shipment has room for
/// only the first row's.
fn add_line(first: &mut ValidRow, row: &mut ValidRow) -> Vec<String> {
    let (Payload::ShipmentPlanned(shipment), Some(line)) = (&mut first.payload, plan_of(&row.payload)) else {
        return Vec::new();
    };
    let all = &mut first.private;
    let mut dropped = Vec::new();
    for field in LISTED_FIELDS {
        // A side without values gets a placeholder for each container, so that positions keep matching.
        let texts = [(&*all, &*shipment), (&row.private, line)].map(|(fields, plan)| {
            text(fields, field).map_or_else(|| vec![NO_VALUE; plan.containers().count()], |listed| vec![listed])
        });
        if all.contains_key(field) || row.private.contains_key(field) {
            let joined = texts.concat().join(", ");
            all.insert(field.to_owned(), joined.into());
        }
    }
    for (field, value) in row
        .private
        .iter()
        .filter(|(field, _)| !LISTED_FIELDS.contains(&field.as_str()))
    {
        let known = text(all, field).map(str::to_owned);
        let value = value.as_str().unwrap_or_default();
        match (field.as_str(), known) {
            (name, Some(known)) if SUMMED_FIELDS.contains(&name) => {
                all.extend(sum(&known, value).map(|sum| (field.clone(), sum.into())));
            }
            (_, Some(known)) if known == value => {}
            ("dangerous_goods", known) => {
                let entries = known.iter().flat_map(|known| known.split(SEPARATOR));
                let entries = Vec::from_iter(BTreeSet::from_iter(entries.chain([value])));
                all.insert(field.clone(), entries.join(SEPARATOR).into());
            }
            // `add_cargo` joins the descriptions.
            ("goods", _) if line.cargo.is_some() => {}
            // Lines with different types of package leave the shipment without one.
            ("package_type", _) => drop(all.remove(field)),
            // A last free day of its own becomes an event of this line's container.
            ("last_free_day", _) => row.progress.events.push(StatusEvent {
                row: row.row,
                number: Some(line.number.clone()),
                kind: StatusKind::LastFreeDay,
                time: (value.parse().ok().and_then(day_ending_at))
                    .map_or_else(|| value.to_owned(), |day| day.to_string()),
                ..StatusEvent::default()
            }),
            _ => dropped.push(value.to_owned()),
        }
    }
    let own = comparable(line);
    let known = comparable(shipment);
    first.progress.lines_differ |= own
        .iter()
        .zip(&known)
        .take(VOYAGE_VALUES)
        .any(|(own, known)| own.is_some() && own != known);
    dropped.extend(
        own.into_iter()
            .zip(known)
            .filter(|(own, known)| own != known)
            .filter_map(|(own, _)| own),
    );
    name_containers(&mut first.progress.events, shipment);
    name_containers(&mut row.progress.events, line);
    first.progress.events.append(&mut row.progress.events);
    list_packages(all, shipment, line);
    add_cargo(shipment, line);
    dropped
}

/// Keeps what each container holds, as `TGHU4810373 10, TGHU4810748 20`, since the plan has only the sum.
fn list_packages(all: &mut PrivateValues, shipment: &ShipmentPlanned, line: &ShipmentPlanned) {
    let entry = |plan: &ShipmentPlanned| {
        let number = plan.container.as_ref()?;
        let packages = plan.cargo.as_ref()?.packages;
        (packages > 0 && plan.containers().count() == 1).then(|| format!("{number} {packages}"))
    };
    let known = text(all, "container_packages")
        .map(str::to_owned)
        .or_else(|| entry(shipment));
    if let Some((known, next)) = known.zip(entry(line)) {
        all.insert("container_packages".to_owned(), format!("{known}, {next}").into());
    }
}

fn add_cargo(shipment: &mut ShipmentPlanned, line: &ShipmentPlanned) {
    for number in line.containers().cloned() {
        match shipment.container {
            None => shipment.container = Some(number),
            Some(_) => shipment.more_containers.get_or_insert_default().push(number),
        }
    }
    match (&mut shipment.cargo, &line.cargo) {
        (Some(all), Some(more)) => {
            all.packages = all.packages.saturating_add(more.packages);
            all.gross_grams = all.gross_grams.zip(more.gross_grams).map(|(a, b)| a.saturating_add(b));
            if all.description.split("; ").all(|goods| goods != more.description) {
                all.description = format!("{}; {}", all.description, more.description);
            }
        }
        (all @ None, more) => all.clone_from(more),
        (Some(_), None) => {}
    }
}
