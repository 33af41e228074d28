//! Lays out the status report for one customer. It shows no free text of ours, which might concern other customers.

use super::Issuer;
use super::boxes::{container_numbers, day_at, moment, optional};
use super::model::Waybill;
use base::i18n::translate;
use chrono::NaiveDate;
use formats::gazetteer::is_same_place;
use print::page::{Cell, Paper, Sheet, Style};
use systems::logistics::records::ExceptionCode;
use systems::shared::goods::{EventTime, LocalText};
use trade::papers::render::table::{NUMBER, TEXT, Table, WIDE, text};

/// The day of a time in a view, at the destination.
fn day_at_destination(waybill: &Waybill, time: Option<&String>) -> Option<NaiveDate> {
    Some(day_at(time?.parse().ok()?, waybill.destination()?))
}

/// The reported or else the planned day of arrival, until the goods are there.
pub(super) fn eta(waybill: &Waybill) -> Option<NaiveDate> {
    let last = waybill.view.legs.last()?;
    let planned = last.arrives.map(|time| day_at(time, &last.to));
    let expected = day_at_destination(waybill, waybill.view.expected.as_ref()).or(planned);
    expected.filter(|_| !waybill.is_at(&last.to) && waybill.delivery().is_none())
}

pub(super) fn due(waybill: &Waybill) -> Option<NaiveDate> {
    day_at_destination(waybill, waybill.view.due.as_ref())
}

/// The day of departure from the origin: the actual one, or else the planned.
pub(super) fn etd(waybill: &Waybill) -> Option<NaiveDate> {
    let first = waybill.view.legs.first()?;
    let actual = waybill
        .departure()
        .filter(|moved| is_same_place(&moved.place, &first.from));
    Some(day_at(
        actual.map(|moved| moved.at.time).or(first.departs)?,
        &first.from,
    ))
}

pub(super) fn iso(day: Option<NaiveDate>) -> String {
    day.map(|day| day.to_string()).unwrap_or_default()
}

impl Issuer {
    pub(super) fn stage(&self, waybill: &Waybill) -> String {
        match waybill.destination().is_some_and(|place| waybill.is_at(place)) {
            true => self.words.label("status.arrived"),
            false => self.words.join(" / ", |f| f.enum_name("status", waybill.view.stage)),
        }
    }

    /// What happened where, such as `Departed: Xi'an`, and when; oldest first.
    pub(super) fn events<'a>(&self, waybill: &'a Waybill) -> Vec<(String, &'a EventTime)> {
        let moved = waybill.view.movements.iter().map(|moved| {
            let event = self.words.label(&format!("status.event.{}", moved.event));
            (format!("{event}: {}", self.words.town(&moved.place)), &moved.at)
        });
        let mut events: Vec<_> = moved.collect();
        for status in &waybill.statuses {
            let Some(place) = &status.place else { continue };
            let key = format!(
                "tracking.kinds.{}",
                serde_json::json!(status.kind).as_str().unwrap_or_default()
            );
            let event = self.words.join(" / ", |f| translate(f.language, &key, &[]));
            let before = events.iter().rposition(|(_, at)| at.time <= status.at.time);
            let text = format!("{event}: {}", self.words.town(place));
            events.insert(before.map_or(0, |before| before + 1), (text, &status.at));
        }
        events
    }

    /// The kinds of the open exceptions. A delay or a hold ends with the delivery. Those in `stated` are left out.
    pub(super) fn problems(&self, waybill: &Waybill, stated: &[ExceptionCode]) -> Vec<String> {
        let is_open = waybill.delivery().is_none();
        let exceptions = waybill.view.exceptions.iter().map(|one| one.code);
        let exceptions = exceptions.filter(|code| !stated.contains(code) && (is_open || code.outlasts_delivery()));
        let keys =
            exceptions.map(|code| format!("values.code.{}", serde_json::json!(code).as_str().unwrap_or_default()));
        let is_held = is_open && waybill.view.filings.iter().any(|filing| filing.held.is_some());
        let mut keys: Vec<String> = keys.chain(is_held.then(|| "paper.status.held".to_owned())).collect();
        keys.sort();
        keys.dedup();
        let name = |key: &String| self.words.join(" / ", |f| translate(f.language, key, &[]));
        keys.iter().map(name).collect()
    }

    /// The open exceptions, missing packages, and by how much the ETA misses the agreed date.
    pub(super) fn remarks(&self, waybill: &Waybill) -> Vec<String> {
        let late = eta(waybill).zip(due(waybill)).map(|(eta, due)| (eta - due).num_days());
        let short = (waybill.delivered_packages).map(|count| i64::from(waybill.totals.packages) - i64::from(count));
        let counted = [("status.late", late), ("status.short", short)].into_iter();
        let counted = counted.filter_map(|(code, count)| {
            let count = count.filter(|count| *count > 0)?.to_string();
            Some(self.words.join(" / ", |f| f.translate(code, &[("count", &count)])))
        });
        self.problems(waybill, &[]).into_iter().chain(counted).collect()
    }
}

pub(super) fn report(issuer: &Issuer, customer: &LocalText, waybills: &[Waybill]) -> Sheet {
    let (words, first) = (issuer.words, issuer.format());
    let mut sheet = issuer.start("status.title", first.localize(customer), Paper::Landscape, true);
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
    let mut table = Table::new(words, waybills);
    table.add_plain(TEXT, "shipment", |one| text(one.view.number.as_str()));
    table.add_plain(TEXT, "status.reference", |one| text(one.references.join("\n")));
    table.add_plain(TEXT, "container-number", |one| text(container_numbers(one)));
    table.add_plain(TEXT, "document", |one| optional(&one.document));
    table.add_plain(WIDE, "description", |one| text(issuer.goods_summary(one)));
    table.add_plain(NUMBER, "package-count", |one| issuer.count(one.totals.packages));
    table.add_plain(WIDE, "route", |one| text(issuer.route(one)));
    table.add_plain(TEXT, "status.conveyance", |one| optional(&one.conveyance));
    table.add_plain(WIDE, "standing", |one| {
        Cell::new(Style::CompactStrong, issuer.stage(one)).with_line(Style::Compact, issuer.remarks(one).join("\n"))
    });
    table.add_plain(WIDE, "status.latest", |one| {
        let latest = issuer.events(one).pop();
        optional(&latest.map(|(event, at)| format!("{event}\n{}", moment(at))))
    });
    table.add_plain(TEXT, "status.etd", |one| text(iso(etd(one))));
    table.add_plain(TEXT, "status.eta", |one| text(iso(eta(one))));
    table.add_plain(TEXT, "status.due", |one| text(iso(due(one))));
    sheet.add_table(table.finish(String::new()));
    sheet.add_text(Cell::new(Style::Muted, words.stacked("status.note")));
    sheet
}
