//! Lays out the status report for one customer. It shows no free text of ours, which might concern other customers.

use super::Issuer;
use super::boxes::{FormHead, day_at, joined, moment, optional};
use super::model::Waybill;
use crate::containers::types::{CargoStatus, ContainerProgress};
use crate::working_status::AT_PLACE;
use base::i18n::translate;
use chrono::NaiveDate;
use formats::gazetteer::is_same_place;
use formats::status_words::StatusKind;
use print::page::{Cell, Paper, Sheet, Style};
use systems::logistics::records::ExceptionCode;
use systems::shared::goods::{EventTime, LocalText};
use systems::shared::places::localised_name;
use systems::shared::state_parts::StoredPlace;
use trade::papers::render::table::{NUMBER, TEXT, Table, WIDE, text};
use workspace::query::days::day_of_event;
use workspace::query::freight_types::{CargoLine, FreeTime};

/// The day of a time in a view, at the destination.
fn day_at_destination(waybill: &Waybill, time: Option<&String>) -> Option<NaiveDate> {
    Some(day_at(time?.parse().ok()?, waybill.destination()?))
}

/// A line of the report, as on the board: a whole shipment, or a group of its containers with the same progress.
pub(super) struct Entry<'a> {
    pub(super) waybill: &'a Waybill,
    pub(super) line: &'a CargoLine,
    cargo: &'a ContainerProgress,
}

pub(super) fn entries(waybills: &[Waybill]) -> Vec<Entry<'_>> {
    let mut entries = Vec::new();
    for waybill in waybills {
        for line in &waybill.freight.facts.lines {
            if let Some(cargo) = waybill.freight.cargo_of(line) {
                entries.push(Entry { waybill, line, cargo });
            }
        }
    }
    entries
}

/// The reported or else the planned day of arrival, until the goods are there.
pub(super) fn eta(entry: &Entry<'_>) -> Option<NaiveDate> {
    entry.line.eta.as_ref().map(day_of_event)
}

pub(super) fn due(waybill: &Waybill) -> Option<NaiveDate> {
    day_at_destination(waybill, waybill.view.due.as_ref())
}

/// The day of departure from the origin: the actual one, or else the planned.
pub(super) fn etd(&Entry { waybill, cargo, .. }: &Entry<'_>) -> Option<NaiveDate> {
    let own = cargo.departed.as_ref().or_else(|| cargo.legs.first()?.etd.as_ref());
    if own.is_some() || cargo.rolled.is_some() {
        return own.map(day_of_event);
    }
    let first = waybill.view.legs.first()?;
    let actual = waybill
        .departure()
        .filter(|moved| is_same_place(&moved.place, &first.from));
    Some(day_at(
        actual.map(|moved| moved.at.time).or(first.departs)?,
        &first.from,
    ))
}

/// The customer's own numbers.
pub(super) fn references(waybill: &Waybill) -> impl Iterator<Item = &String> {
    let orders = waybill
        .orders
        .iter()
        .filter(|order| !waybill.references.contains(order));
    waybill.references.iter().chain(orders)
}

/// The earliest last free day among the containers that are still to be picked up; `~` marks an estimate.
pub(super) fn last_free_day(entry: &Entry<'_>) -> String {
    let times = entry.waybill.freight.facts.free_time.iter();
    let own = times.filter(|time| {
        time.container
            .iter()
            .all(|number| entry.line.containers.contains(number))
    });
    let first = own
        .filter_map(FreeTime::running_demurrage)
        .min_by_key(|period| &period.last_day);
    first.map_or_else(String::new, |period| {
        format!("{}{}", if period.is_estimated { "~" } else { "" }, period.last_day)
    })
}

pub(super) fn iso(day: Option<NaiveDate>) -> String {
    day.map(|day| day.to_string()).unwrap_or_default()
}

impl Issuer {
    fn message(&self, key: &str) -> String {
        self.words.join(" / ", |f| translate(f.language, key, &[]))
    }

    /// The packages of an entry. If only those of the whole shipment are known, it says so.
    pub(super) fn entry_packages(&self, &Entry { waybill, line, .. }: &Entry<'_>) -> Cell {
        let total = waybill.totals.packages;
        let counts = &waybill.container_packages;
        if total == 0 || waybill.freight.facts.lines.len() == 1 {
            return self.count(total);
        }
        if counts.is_empty() {
            let total = total.to_string();
            return text(
                self.words
                    .join(" / ", |f| f.translate("status.part-of", &[("total", &total)])),
            );
        }
        let own = counts.iter().filter(|(number, _)| line.containers.contains(number));
        self.count(own.map(|(_, count)| count).sum())
    }

    pub(super) fn stage(&self, &Entry { line, cargo, .. }: &Entry<'_>) -> String {
        let Some(stop) = cargo.place.as_ref().filter(|_| line.working.code == AT_PLACE) else {
            return self.message(&line.working.label);
        };
        let name = localised_name(&StoredPlace::from_place(stop));
        self.words.join(" / ", |f| {
            translate(f.language, "states-at.at-place", &[("place", f.localize(&name))])
        })
    }

    /// What happened where, such as `Departed: Xi'an`, and when; oldest first.
    pub(super) fn events<'a>(&self, entry: &Entry<'a>) -> Vec<(String, &'a EventTime)> {
        let history = entry.cargo.history.iter();
        let actual = history.filter(|event| !event.kind.is_forecast() && event.kind != StatusKind::Other);
        let described = actual.map(|event| {
            let kind = serde_json::json!(event.kind);
            let what = self.message(&format!("tracking.kinds.{}", kind.as_str().unwrap_or_default()));
            let place = event
                .place
                .as_ref()
                .map(|place| format!(": {}", self.words.town(place)));
            (what + &place.unwrap_or_default(), &event.at)
        });
        described.collect()
    }

    /// The kinds of the exceptions that events have not overtaken. Those in `stated` are left out.
    pub(super) fn problems(&self, waybill: &Waybill, stated: &[ExceptionCode]) -> Vec<String> {
        let is_open = waybill.delivery().is_none();
        let overtaken = waybill.freight.exceptions().map_or(&[][..], |one| &one.overtaken[..]);
        let unresolved = waybill.view.exceptions.iter();
        let current = unresolved.filter(|one| !overtaken.contains(&one.record));
        // Without its sealed details a shipment has no working status, but its delivery is known.
        let codes = current.map(|one| one.code);
        let exceptions = codes.filter(|code| !stated.contains(code) && (is_open || code.outlasts_delivery()));
        let keys = exceptions.map(|code| match code {
            ExceptionCode::Other => "paper.status.other".to_owned(),
            _ => format!("values.code.{}", serde_json::json!(code).as_str().unwrap_or_default()),
        });
        let is_held = is_open && waybill.view.filings.iter().any(|filing| filing.held.is_some());
        let mut keys: Vec<String> = keys.chain(is_held.then(|| "paper.status.held".to_owned())).collect();
        keys.sort();
        keys.dedup();
        keys.iter().map(|key| self.message(key)).collect()
    }

    /// The open exceptions, missing packages, and by how much the ETA misses the agreed date and the first ETA.
    pub(super) fn remarks(&self, entry: &Entry<'_>) -> Vec<String> {
        let Entry { waybill, line, .. } = *entry;
        let is_late = line.working.lateness.as_ref().is_some_and(|lateness| lateness.is_past);
        let slipped = line.working.eta_slip.as_ref().map(|slip| {
            let days = slip.days.to_string();
            let values = [("count", days.as_str()), ("first", slip.first.as_str())];
            self.words.join(" / ", |f| f.translate("status.slipped", &values))
        });
        let today = waybill.view.legs.first().map(|leg| day_at(self.time, &leg.from));
        let is_etd_past = etd(entry).zip(today).is_some_and(|(etd, today)| etd < today);
        let has_left = entry.cargo.status >= CargoStatus::InTransit
            || waybill.departure().is_some_and(|_| !waybill.freight.progress.is_mixed);
        let is_etd_planned = is_etd_past && entry.cargo.departed.is_none() && waybill.departure().is_none();
        let marks = [
            (is_etd_planned && has_left, "paper.status.etd-planned"),
            (is_etd_past && !has_left, "paper.status.etd-missed"),
            (line.is_held, "values.code.held"),
            (line.is_held_by_carrier, "states.carrier-held"),
            (is_late, "states.late"),
        ];
        let marks = marks
            .into_iter()
            .filter(|(applies, _)| *applies)
            .map(|(_, key)| self.message(key));
        let late = eta(entry).zip(due(waybill)).map(|(eta, due)| (eta - due).num_days());
        let short = (waybill.delivered_packages).map(|count| i64::from(waybill.totals.packages) - i64::from(count));
        let shortage = if waybill.is_shortage_resolved {
            "status.short-resolved"
        } else {
            "status.short"
        };
        let counted = [("status.late", late), (shortage, short)].into_iter();
        let counted = counted.filter_map(|(code, count)| {
            let count = count.filter(|count| *count > 0)?.to_string();
            Some(self.words.join(" / ", |f| f.translate(code, &[("count", &count)])))
        });
        marks
            .chain(self.problems(waybill, &[ExceptionCode::Held]))
            .chain(counted)
            .chain(slipped)
            .collect()
    }
}

pub(super) fn report(issuer: &Issuer, customer: &LocalText, waybills: &[Waybill]) -> Sheet {
    let words = issuer.words;
    let first = issuer.format();
    let mut sheet = issuer.start(
        "status.title",
        first.localize(customer),
        Paper::Landscape,
        FormHead::OurLetterhead,
    );
    let facts = vec![
        issuer.field(
            "",
            "status.customer",
            Cell::new(Style::CompactStrong, words.local(customer)),
            1,
        ),
        issuer.fact("as-of", first.date_time(issuer.time)),
        issuer.fact("shipment-count", waybills.len().to_string()),
    ];
    sheet.add_boxes(&[2.0, 1.0, 1.0], facts);
    let entries = entries(waybills);
    let mut table = Table::new(words, &entries);
    table.add_plain(TEXT, "shipment", |entry| text(entry.waybill.view.number.as_str()));
    table.add_plain(TEXT, "status.reference", |entry| {
        text(joined(references(entry.waybill), "\n"))
    });
    table.add_plain(TEXT, "container-number", |entry| text(entry.line.containers.join("\n")));
    table.add_plain(TEXT, "document", |entry| optional(&entry.waybill.document));
    table.add_plain(WIDE, "description", |entry| text(issuer.goods_summary(entry.waybill)));
    table.add_plain(NUMBER, "package-count", |entry| issuer.entry_packages(entry));
    table.add_plain(WIDE, "route", |entry| text(issuer.route(entry.waybill)));
    table.add_plain(TEXT, "status.conveyance", |entry| optional(&entry.line.conveyance));
    table.add_plain(WIDE, "standing", |entry| {
        Cell::new(Style::CompactStrong, issuer.stage(entry)).with_line(Style::Compact, issuer.remarks(entry).join("\n"))
    });
    table.add_plain(WIDE, "status.latest", |entry| {
        let latest = issuer.events(entry).pop();
        optional(&latest.map(|(event, at)| format!("{event}\n{}", moment(at))))
    });
    table.add_plain(TEXT, "status.etd", |entry| text(iso(etd(entry))));
    table.add_plain(TEXT, "status.eta", |entry| text(iso(eta(entry))));
    table.add_plain(TEXT, "status.last-free-day", |entry| text(last_free_day(entry)));
    table.add_plain(TEXT, "status.due", |entry| text(iso(due(entry.waybill))));
    sheet.add_table(table.finish(String::new()));
    sheet.add_text(Cell::new(Style::Muted, words.stacked("status.note")));
    sheet
}
