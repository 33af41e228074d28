//! Writes the status report as one web page that loads nothing, runs no script and fits a phone.

use super::Issuer;
use super::boxes::{joined, moment};
use super::model::Waybill;
use super::status::{Entry, due, entries, eta, etd, iso, last_free_day, references};
use quick_xml::escape::escape;
use systems::shared::goods::LocalText;

/// The id of an element by which the uploader knows the page as ours.
pub const MARK: &str = "shipment-status";
const STYLE: &str = ":root{color-scheme:light dark;--soft:#5c6470;--line:#d5d9df;--mark:#1c5fa8;--warn:#a8400b}\
@media(prefers-color-scheme:dark){:root{--soft:#a4acb8;--line:#3c424b;--mark:#7db5f2;--warn:#f5a36c}}\
body{font:15px/1.45 system-ui,sans-serif;max-width:60rem;margin:0 auto;padding:1rem;overflow-wrap:anywhere}\
h1{font-size:1.5rem;margin:.6rem 0 0}h2{font-size:1.05rem;margin:0}p{margin:.2rem 0}\
small,dt,time{color:var(--soft);font-size:.85rem}\
article{border:1px solid var(--line);border-radius:8px;padding:.8rem 1rem;margin:.8rem 0;break-inside:avoid}\
article header{display:flex;flex-wrap:wrap;gap:0 1rem;justify-content:space-between}\
b{color:var(--mark)}strong{color:var(--warn)}dd{margin:0;white-space:pre-line}\
dl{display:grid;grid-template-columns:repeat(auto-fill,minmax(8.5rem,1fr));gap:.4rem 1rem;margin:.6rem 0 0}\
ol{margin:.6rem 0 0;padding:0 0 0 .8rem;border-left:3px solid var(--mark);list-style:none}ol:empty{display:none}";

impl Issuer {
    /// The status report for the customer of this name, as HTML.
    pub(crate) fn write_status_page(&self, customer: &LocalText, waybills: &[Waybill]) -> String {
        let words = self.words;
        let first = self.format();
        let [title, name, firm, contact, as_of, note] = [
            words.label("status.title"),
            first.localize(customer).to_owned(),
            first.localize(&self.firm.name).to_owned(),
            self.contact(),
            self.line("as-of", &first.date_time(self.time)),
            words.stacked("status.note"),
        ]
        .map(|text| escape(text).into_owned());
        let cards = self.cards(waybills);
        let language = words.first.tag();
        format!(
            "<!doctype html>\n<html lang=\"{language}\"><head><meta charset=\"utf-8\">\
             <meta name=\"viewport\" content=\"width=device-width,initial-scale=1\">\
             <meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none';style-src 'unsafe-inline'\">\
             <meta name=\"robots\" content=\"noindex\"><title>{title} · {name}</title><style>{STYLE}</style></head><body>\
             <p>{firm}<br><small>{contact}</small></p><h1>{title}</h1><p>{name}<br><small>{as_of}</small></p>\
             <main id=\"{MARK}\">{cards}</main><p><small>{note}</small></p></body></html>\n"
        )
    }

    /// What the page says of the shipments.
    pub(crate) fn cards(&self, waybills: &[Waybill]) -> String {
        entries(waybills).iter().map(|entry| self.card(entry)).collect()
    }

    fn card(&self, entry: &Entry<'_>) -> String {
        let waybill = entry.waybill;
        let facts = [
            ("status.eta", iso(eta(entry))),
            ("status.etd", iso(etd(entry))),
            ("status.last-free-day", last_free_day(entry)),
            ("status.due", iso(due(waybill))),
            ("container-number", entry.line.containers.join("\n")),
            ("document", waybill.document.clone().unwrap_or_default()),
            ("status.conveyance", entry.line.conveyance.clone().unwrap_or_default()),
            ("description", self.goods_summary(waybill)),
            (
                "package-count",
                joined(self.entry_packages(entry).lines.iter().map(|line| &line.1), ""),
            ),
        ];
        let facts = facts.into_iter().filter(|(_, value)| !value.is_empty());
        let facts = facts.map(|(code, value)| (escape(self.words.label(code)), escape(value)));
        let facts = facts.map(|(label, value)| format!("<div><dt>{label}</dt><dd>{value}</dd></div>"));
        let events = self.events(entry).into_iter().rev();
        let events = events.map(|(event, at)| format!("<li>{} <time>{}</time></li>", escape(event), moment(at)));
        let remarks = self.remarks(entry).into_iter();
        let remarks = remarks.map(|remark| format!("<p><strong>{}</strong></p>", escape(remark)));
        format!(
            "<article><header><h2>{}</h2><b>{}</b></header><p>{}</p>{}<dl>{}</dl><ol>{}</ol></article>\n",
            escape(joined(references(waybill).chain([&waybill.view.number]), " · ")),
            escape(self.stage(entry)),
            escape(self.route(waybill)),
            joined(remarks, ""),
            joined(facts, ""),
            joined(events, ""),
        )
    }
}
