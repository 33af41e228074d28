//! Lays out the consignment note for carriage by road (CMR, Geneva 1956, Articles 5 and 6), with the box numbers of the
//! IRU's model of 2007.

use super::Issuer;
use super::boxes::{FormHead, day_at, equipment, joined, moment};
use super::model::Waybill;
use formats::gazetteer::is_same_place;
use print::page::{Align, Cell, Paper, Sheet, Style};
use systems::logistics::records::Leg;
use systems::logistics::view::MovementKind;
use systems::shared::goods::{Mode, Place};
use trade::papers::render::table::text;

/// The three originals of Article 5.
const COPIES: [&str; 3] = ["cmr.copy-sender", "cmr.copy-consignee", "cmr.copy-carrier"];
const GOODS_HEADINGS: [&str; 5] = ["cmr.packages", "cmr.packing", "cmr.goods", "cmr.gross", "cmr.volume"];
const HALVES: [f32; 2] = [1.0, 1.0];

/// The first stretch by road that is still ahead, or else one that ends the route. China is no party to the
/// convention, so trucking within it is passed over.
fn road_stretch(waybill: &Waybill) -> Option<[&Leg; 2]> {
    let is_in_china = |place: &Place| place.country.as_deref() == Some("CN");
    let has_reached = |place: &Place| {
        let mut movements = waybill.view.movements.iter();
        movements.any(|moved| moved.event != MovementKind::Packed && is_same_place(&moved.place, place))
    };
    let stretches = waybill.stretches(Mode::Truck);
    let mut ends = stretches.filter_map(|legs| Some([legs.first()?, legs.last()?]));
    ends.find(|[first, last]| {
        let is_domestic = is_in_china(&first.from) && is_in_china(&last.to);
        let is_ahead = !is_domestic && !has_reached(&last.to);
        is_ahead || waybill.destination() == Some(&last.to)
    })
}

/// The texts of boxes 3, 4 and 6.
struct Carriage {
    /// Where and when the carrier takes the goods over.
    taken_over: String,
    delivery: String,
    carrier: String,
}

/// Without a stretch by road, the note is for the on-carriage from the end of the route.
fn carriage(issuer: &Issuer, waybill: &Waybill) -> Carriage {
    let address = waybill.delivery_address.clone();
    let Some([first, last]) = road_stretch(waybill) else {
        let country = issuer.words.country(&waybill.consignee.country);
        let registered = waybill
            .consignee
            .address
            .as_ref()
            .map(|own| joined([own, &country], "\n"));
        return Carriage {
            taken_over: issuer.place(waybill.destination()),
            delivery: address.or(registered).unwrap_or_default(),
            carrier: String::new(),
        };
    };
    let starts_at_origin = waybill.origin() == Some(&first.from);
    let ends_at_destination = waybill.destination() == Some(&last.to);
    let mut movements = waybill.view.movements.iter();
    let departed =
        movements.find(|moved| moved.event == MovementKind::Departed && is_same_place(&moved.place, &first.from));
    let planned = first.departs.map(|time| day_at(time, &first.from).to_string());
    let taken_over = [
        waybill.pickup_address.clone().filter(|_| starts_at_origin),
        Some(issuer.place(Some(&first.from))),
        departed.map(|moved| moment(&moved.at)).or(planned),
    ];
    let delivery = [
        address.filter(|_| ends_at_destination),
        Some(issuer.place(Some(&last.to))),
    ];
    // The plan names the carrier of the main carriage.
    let is_all_road = waybill.view.legs.iter().all(|leg| leg.mode == Mode::Truck);
    let carrier = waybill.carrier.clone().filter(|_| is_all_road);
    let vehicle = departed.filter(|moved| moved.mode == Some(Mode::Truck));
    let vehicle = vehicle.and_then(|moved| moved.conveyance.clone());
    let vehicle = vehicle.or_else(|| waybill.conveyance.clone().filter(|_| is_all_road));
    Carriage {
        taken_over: joined(taken_over.into_iter().flatten(), "\n"),
        delivery: joined(delivery.into_iter().flatten(), "\n"),
        carrier: joined([carrier, vehicle].into_iter().flatten(), "\n"),
    }
}

impl Issuer {
    /// The boxes of a note that lack an address, the place of delivery or the carrier.
    pub(crate) fn incomplete_cmr_boxes(&self, waybill: &Waybill) -> Vec<u8> {
        let Carriage { delivery, carrier, .. } = carriage(self, waybill);
        let boxes = [
            waybill.consignor.address.is_none().then_some(1),
            waybill.consignee.address.is_none().then_some(2),
            delivery.is_empty().then_some(4),
            carrier.is_empty().then_some(6),
        ];
        boxes.into_iter().flatten().collect()
    }
}

/// The three originals, or one sheet to edit.
pub(super) fn copies(issuer: &Issuer, waybill: &Waybill, is_printed: bool) -> Vec<Sheet> {
    if is_printed {
        COPIES.map(|copy| note(issuer, waybill, Some(copy))).into()
    } else {
        vec![note(issuer, waybill, None)]
    }
}

fn note(issuer: &Issuer, waybill: &Waybill, copy: Option<&str>) -> Sheet {
    let words = issuer.words;
    let number = waybill.view.number.as_str();
    let mut sheet = issuer.start("cmr.title", number, Paper::Portrait, FormHead::Plain);
    let copy = Cell::new(
        Style::CompactStrong,
        copy.map(|copy| words.label(copy)).unwrap_or_default(),
    );
    let heading = Cell::new(Style::Heading, issuer.line("document-number", number));
    sheet.add_text(heading.with_lines_of(copy).aligned(Align::Centre));
    let filled = |number, code, value: String, lines| issuer.field(number, code, text(value), lines);
    let blank = |number, code, lines| issuer.field(number, code, Cell::default(), lines);
    let carriage = carriage(issuer, waybill);
    let invoices = issuer.line("invoice-number", &waybill.invoices.join(", "));
    let rows = [
        [
            issuer.field("1", "cmr.sender", issuer.party(&waybill.consignor), 4),
            filled("6", "cmr.carrier", carriage.carrier, 4),
        ],
        [
            issuer.field("2", "cmr.consignee", issuer.party(&waybill.consignee), 4),
            blank("7", "cmr.successive", 4),
        ],
        [
            filled("3", "cmr.taking-over", carriage.taken_over, 3),
            blank("8", "cmr.reservations", 3),
        ],
        [
            filled("4", "cmr.delivery", carriage.delivery, 3),
            filled("9", "cmr.documents", invoices, 3),
        ],
        [
            blank("5", "cmr.instructions", 2),
            filled("10", "cmr.marks", marks(waybill), 2),
        ],
    ];
    rows.into_iter().for_each(|row| sheet.add_boxes(&HALVES, row.into()));
    sheet.add_table(issuer.goods_table(waybill, GOODS_HEADINGS));
    sheet.add_boxes(
        &[1.0],
        vec![filled("", "cmr.dangerous", waybill.dangerous_goods.join("\n"), 1)],
    );
    let charges = vec![blank("16", "cmr.agreements", 3), blank("17", "cmr.charges", 3)];
    sheet.add_boxes(&HALVES, charges);
    let particulars = [
        issuer.line("customer-reference", &waybill.references.join(", ")),
        issuer.line("document", waybill.document.as_deref().unwrap_or_default()),
        issuer.line("terms", waybill.incoterm.as_deref().unwrap_or_default()),
    ];
    let particulars = filled("18", "cmr.particulars", joined(particulars, "\n"), 3);
    sheet.add_boxes(&HALVES, vec![particulars, blank("19", "cmr.cash", 3)]);
    let clause = Cell::new(Style::Compact, format!("20  {}", words.stacked("cmr.clause")));
    sheet.add_boxes(&[2.0, 1.0], vec![clause, blank("21", "cmr.established", 2)]);
    let signatures = [
        ("22", "cmr.sender-signs"),
        ("23", "cmr.carrier-signs"),
        ("24", "cmr.received"),
    ];
    sheet.add_boxes(
        &[1.0; 3],
        signatures.map(|(number, code)| blank(number, code, 6)).into(),
    );
    sheet
}

fn marks(waybill: &Waybill) -> String {
    joined(
        [equipment(waybill), waybill.packing.marks.clone().unwrap_or_default()],
        "\n",
    )
}
