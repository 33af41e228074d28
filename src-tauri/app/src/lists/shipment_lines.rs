//! Completes the exported line of a shipment from its progress, with a line for each container where they differ.

use base::i18n::{self, Language};
use formats::cell_value::ImportValue;
use import::files::field_values::{self, FieldValues};
use shipping::freight::facts::Freight;
use shipping::journey::route::main_carriage;
use systems::logistics::records::ShipmentPlanned;
use systems::shared::goods::Mode;
use trade::shipments::stated_route::is_located;
use workspace::query::days::day_of_event;
use workspace::query::freight_types::FreePeriod;
use workspace::query::plan_fields::PlanFields;

/// Each container with its own values, in the order of the plan.
fn container_values(freight: &Freight, plan: &ShipmentPlanned, language: Language) -> Vec<FieldValues> {
    let label = |key: &str| i18n::translate(language, key, &[]);
    let last_day = |period: &FreePeriod| {
        if period.is_estimated {
            ImportValue::Text(format!("~{}", period.last_day))
        } else {
            ImportValue::Day(period.last_day.clone())
        }
    };
    let over = |period: &FreePeriod| period.days_over.map(|days| ImportValue::Number(days.to_string()));
    let values = freight.progress.containers.iter().filter_map(|cargo| {
        let mut lines = freight.facts.lines.iter();
        let line = lines.find(|line| cargo.container.iter().all(|number| line.containers.contains(number)))?;
        let time = freight
            .facts
            .free_time
            .iter()
            .find(|time| time.container == cargo.container);
        let (inside, outside) = time.map_or((None, None), |time| (time.demurrage.as_ref(), time.detention.as_ref()));
        let status = match &line.working {
            status if status.is_held => "states.shipment.held",
            status if status.is_held_by_carrier => "states.carrier-held",
            status => status.label.as_str(),
        };
        let mut entries = vec![
            ("status", Some(ImportValue::Text(label(status)))),
            ("conveyance", cargo.conveyance.clone().map(ImportValue::Text)),
            ("free_until", inside.map(last_day)),
            ("demurrage_days", inside.and_then(over)),
            ("return_by", outside.map(last_day)),
            ("overdue_days", outside.and_then(over)),
        ];
        let times = [
            ("eta", line.eta.as_ref()),
            ("departed", cargo.departed.as_ref()),
            ("arrived", cargo.arrived.as_ref()),
            ("discharged", cargo.discharged.as_ref()),
            (
                "picked_up",
                cargo.picked_up.as_ref().filter(|_| cargo.picked_up != cargo.delivered),
            ),
            ("delivered", cargo.delivered.as_ref()),
            ("empty_returned", cargo.empty_returned.as_ref()),
        ];
        entries.extend(times.map(|(field, at)| (field, at.map(|at| ImportValue::Day(day_of_event(at).to_string())))));
        let main = main_carriage(&plan.legs);
        let first = main.first()?;
        let last = main.last()?;
        if matches!(first.mode, Mode::Vessel | Mode::Air) {
            let ports = [("loading", &first.from), ("discharge", &last.to)];
            // A country, as at the far end of a goods receipt's leg, is no port.
            entries
                .extend(ports.map(|(field, port)| (field, is_located(port).then(|| ImportValue::Place(port.clone())))));
        }
        Some(field_values::collect(entries))
    });
    values.collect()
}

/// The cargo stays on the first line, so that sums are right and the file can be imported again.
pub(super) fn expand(
    shipment: FieldValues,
    freight: &Freight,
    (plan, fields): (&ShipmentPlanned, &PlanFields),
    language: Language,
) -> Vec<FieldValues> {
    let mut own = container_values(freight, plan, language);
    let is_split = own.windows(2).any(|pair| pair[0] != pair[1]);
    own.truncate(if is_split { usize::MAX } else { 1 });
    if own.is_empty() {
        return vec![shipment];
    }
    let containers = &freight.progress.containers;
    let line = |(index, (values, cargo)): (usize, (FieldValues, &shipping::containers::types::ContainerProgress))| {
        let mut line = shipment.clone();
        if cargo.rolled.is_some() {
            line.retain(|field, _| !["conveyance", "voyage", "eta", "departed"].contains(&field.as_str()));
        }
        if index > 0 {
            line.retain(|field, _| !["packages", "weight", "volume"].contains(&field.as_str()));
        }
        if is_split {
            let listed = ["seal", "container_type"].map(|field| {
                let all = fields.list(field);
                (field, all.get(index).filter(|_| all.len() == containers.len()).cloned())
            });
            let texts = listed.into_iter().chain([("container", cargo.container.clone())]);
            line.extend(texts.filter_map(|(field, text)| Some((field.to_owned(), ImportValue::Text(text?)))));
        }
        line.extend(values);
        line
    };
    own.into_iter().zip(containers).enumerate().map(line).collect()
}
