//! Lays out the consignor's data for a CIM/SMGS consignment note under the numbers of its boxes. The railway issues the
//! note itself.

use super::Issuer;
use super::boxes::{FormHead, GOODS_HEADINGS, day_at, equipment, joined, optional};
use super::model::Waybill;
use print::page::{Align, Cell, Paper, Sheet, Style};
use systems::logistics::records::Leg;
use systems::shared::goods::Mode;
use trade::papers::render::table::text;

const HALVES: [f32; 2] = [1.0, 1.0];

pub(super) fn data_sheet(issuer: &Issuer, waybill: &Waybill) -> Sheet {
    let words = issuer.words;
    let number = waybill.view.number.as_str();
    let mut sheet = issuer.start("rail.title", number, Paper::Portrait, FormHead::OurLetterhead);
    sheet.add_text(text(words.stacked("rail.notice")).aligned(Align::Centre));
    let facts = [
        issuer.field("", "shipment", Cell::new(Style::CompactStrong, number), 1),
        issuer.field("", "waybill", optional(&waybill.document), 1),
        issuer.field("", "rail.train", optional(&waybill.conveyance), 1),
        issuer.field("", "carrier", optional(&waybill.carrier), 1),
    ];
    sheet.add_boxes(&[1.0; 4], facts.into());
    let filled = |number, code, value: String| issuer.field(number, code, text(value), 2);
    let legs: Vec<&Leg> = waybill.stretches(Mode::Rail).flatten().collect();
    let departs = legs.first().and_then(|leg| Some(day_at(leg.departs?, &leg.from)));
    let accepted = [
        issuer.place(legs.first().map(|leg| &leg.from)),
        departs.map(|day| words.day(day)).unwrap_or_default(),
    ];
    let via = legs.iter().skip(1).map(|leg| words.port(&leg.from));
    let notify = issuer.line("notify", waybill.notify.as_deref().unwrap_or_default());
    let invoices = issuer.line("invoice-number", &waybill.invoices.join(", "));
    let rows = [
        [
            issuer.field("1", "rail.consignor", issuer.party(&waybill.consignor), 4),
            filled("7", "rail.declarations", issuer.line("rail.via", &joined(via, "; "))),
        ],
        [
            issuer.field("4", "cmr.consignee", issuer.party(&waybill.consignee), 4),
            filled("8", "rail.reference", waybill.references.join(", ")),
        ],
        [
            filled("10", "rail.delivery", issuer.place(legs.last().map(|leg| &leg.to))),
            filled("9", "rail.documents", invoices),
        ],
        [
            filled("16", "rail.acceptance", joined(accepted, "\n")),
            filled("15", "rail.remarks", notify),
        ],
        [
            filled("19", "rail.wagon", String::new()),
            filled("20", "containers", equipment(waybill)),
        ],
    ];
    rows.into_iter().for_each(|row| sheet.add_boxes(&HALVES, row.into()));
    let mut headings = GOODS_HEADINGS;
    headings[2] = "rail.goods";
    sheet.add_table(issuer.goods_table(waybill, headings));
    let codes = [
        filled("20", "marks", waybill.packing.marks.clone().unwrap_or_default()),
        filled("22", "rail.dangerous", waybill.dangerous_goods.join("\n")),
        filled("23", "rail.code", String::new()),
        filled("24", "rail.mass", issuer.mass(waybill.totals.gross_grams)),
    ];
    sheet.add_boxes(&[1.0; 4], codes.into());
    let terms = issuer.line("terms", waybill.incoterm.as_deref().unwrap_or_default());
    let signature = issuer.field("", "signature", Cell::default(), 5);
    sheet.add_boxes(&HALVES, vec![filled("25", "rail.charges", terms), signature]);
    sheet
}
