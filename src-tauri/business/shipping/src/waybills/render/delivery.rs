//! Lays out the proof of delivery: what was recorded, and boxes for the consignee to fill in and sign.

use super::Issuer;
use super::boxes::{FormHead, GOODS_HEADINGS, equipment, joined, moment, optional};
use super::model::Waybill;
use crate::receiving::types::SignedReceipt;
use print::page::{Cell, Paper, Sheet, Style};
use std::collections::BTreeSet;
use systems::logistics::records::ExceptionCode;
use systems::shared::goods::Quantity;
use trade::papers::render::table::text;
use trade::purchases::found_goods::FoundLine;

/// Marks of missing, damaged or surplus packages that are listed.
const MAX_MARKS: usize = 60;

/// `unconfirmed` holds the ids of the records in the outbox.
pub(super) fn proof(
    issuer: &Issuer,
    waybill: &Waybill,
    receipt: Option<&SignedReceipt>,
    unconfirmed: &BTreeSet<String>,
) -> Sheet {
    let number = waybill.view.number.as_str();
    let mut sheet = issuer.start("pod.title", number, Paper::Portrait, FormHead::OurLetterhead);
    let facts = vec![
        issuer.field("", "shipment", Cell::new(Style::CompactStrong, number), 1),
        issuer.fact("customer-reference", waybill.references.join(", ")),
        issuer.field("", "document", optional(&waybill.document), 1),
        issuer.fact("route", issuer.route(waybill)),
    ];
    sheet.add_boxes(&[1.0; 4], facts);
    let parties = vec![
        issuer.field("", "consignor", issuer.party(&waybill.consignor), 3),
        issuer.field("", "consignee", issuer.party(&waybill.consignee), 3),
    ];
    sheet.add_boxes(&[1.0; 2], parties);
    let address = waybill.delivery_address.clone();
    let address = issuer.fact(
        "ship-to",
        address.unwrap_or_else(|| issuer.place(waybill.destination())),
    );
    sheet.add_boxes(&[1.0; 2], vec![issuer.fact("containers", equipment(waybill)), address]);
    sheet.add_table(issuer.goods_table(waybill, GOODS_HEADINGS));
    if !waybill.dangerous_goods.is_empty() {
        sheet.add_boxes(
            &[1.0],
            vec![issuer.fact("dangerous-goods", waybill.dangerous_goods.join("\n"))],
        );
    }
    let delivery = waybill.delivery();
    let recorded = delivery.map(|moved| (&moved.place, &moved.at, waybill.delivered_packages));
    let counted = waybill.count.as_ref();
    let counted = counted.map(|count| (&count.place, &count.at, waybill.delivered_packages));
    let outcome = recorded.or(counted).map(|(place, at, packages)| {
        let time = format!("{} (UTC{})", moment(at), at.zone);
        let packages = packages.map(|count| count.to_string()).unwrap_or_default();
        [issuer.place(Some(place)), time, packages]
    });
    let outcome = ["pod.place", "pod.time", "pod.received"]
        .into_iter()
        .zip(outcome.unwrap_or_default());
    let outcome = outcome.map(|(code, value)| issuer.field("", code, text(value), 2));
    sheet.add_boxes(&[1.0; 3], outcome.collect());
    // Details are shown only of the receipt behind the final count. A partner on another ledger sends only figures.
    let receipt = receipt.filter(|one| waybill.count.as_ref().is_some_and(|count| count.at == one.receipt.at));
    if let Some(receipt) = receipt {
        add_findings(&mut sheet, issuer, receipt);
    }
    let remarks = reservations(issuer, waybill, receipt);
    sheet.add_boxes(&[1.0], vec![issuer.field("", "pod.reservations", text(remarks), 3)]);
    let signs = |code| issuer.field("", code, Cell::default(), 6);
    sheet.add_boxes(&[1.0; 2], vec![signs("pod.driver-signs"), signs("pod.consignee-signs")]);
    add_sources(&mut sheet, issuer, waybill, receipt, unconfirmed);
    sheet
}

/// Says who has signed the delivery and the receipt.
fn add_sources(
    sheet: &mut Sheet,
    issuer: &Issuer,
    waybill: &Waybill,
    receipt: Option<&SignedReceipt>,
    unconfirmed: &BTreeSet<String>,
) {
    let delivered = waybill.delivery().zip(waybill.delivered_by.as_ref());
    let sources = [
        delivered.map(|(moved, by)| ("pod.recorded", by, &moved.record)),
        receipt.map(|one| ("pod.counted", &one.author, &one.record)),
    ];
    for (code, by, record) in sources.into_iter().flatten() {
        let said = issuer
            .words
            .join("\n", |f| f.translate(code, &[("by", f.localize(by))]));
        let waiting = unconfirmed
            .contains(record)
            .then(|| issuer.words.stacked("pod.unconfirmed"));
        let statement = joined([said].into_iter().chain(waiting), "\n");
        sheet.add_text(text(statement));
    }
}

/// What the receipt found, with its figures, then the other open exceptions and the receiver's own words.
fn reservations(issuer: &Issuer, waybill: &Waybill, signed: Option<&SignedReceipt>) -> String {
    let receipt = signed.map(|one| &one.receipt);
    let findings = waybill.count.iter().flat_map(|one| {
        [
            (ExceptionCode::Shortage, "pod.found-short", one.short),
            (ExceptionCode::Damage, "pod.found-damaged", one.damaged),
            (ExceptionCode::Other, "pod.found-surplus", one.surplus),
        ]
    });
    let mut lines = Vec::new();
    let mut stated = Vec::new();
    for (exception, code, count) in findings.filter(|(_, _, count)| *count > 0) {
        let count = count.to_string();
        lines.push(issuer.words.join(" / ", |f| f.translate(code, &[("count", &count)])));
        stated.push(exception);
    }
    lines.extend(
        waybill
            .goods_found
            .lines
            .iter()
            .flat_map(|line| differences(issuer, line)),
    );
    lines.extend(issuer.problems(waybill, &stated));
    lines.extend(waybill.goods_found.notes.iter().cloned());
    lines.extend(receipt.into_iter().flat_map(|one| one.remarks.clone()));
    joined(lines, "\n")
}

/// What a goods receipt has missed or rejected of a product.
fn differences(issuer: &Issuer, line: &FoundLine) -> Vec<String> {
    let unit = line.received.unit;
    let figure = |quantity: &Quantity| quantity.to_string().split(' ').take(1).collect::<String>();
    let is_short = line.received.millionths_in(unit) < line.expected.millionths_in(unit);
    let shortage = if line.is_packed {
        "pod.goods-short"
    } else {
        "pod.goods-open"
    };
    let findings = [(shortage, is_short), ("pod.goods-rejected", line.rejected.value > 0)];
    let [received, expected, rejected] = [&line.received, &line.expected, &line.rejected].map(figure);
    let described = findings.into_iter().filter(|(_, applies)| *applies).map(|(code, _)| {
        issuer.words.join(" / ", |f| {
            let name = f.localize(&line.name);
            let values = [
                ("name", name),
                ("received", &*received),
                ("expected", &*expected),
                ("rejected", &*rejected),
            ];
            f.translate(code, &values)
        })
    });
    described.collect()
}

fn add_findings(sheet: &mut Sheet, issuer: &Issuer, signed: &SignedReceipt) {
    let receipt = &signed.receipt;
    let finding = |code, count: u32, marks: &[String]| {
        let listed = marks.iter().take(MAX_MARKS).map(String::as_str);
        let listed = joined(listed.chain((marks.len() > MAX_MARKS).then_some("…")), ", ");
        let count = Cell::new(Style::CompactStrong, count.to_string());
        issuer.field("", code, count.with_line(Style::Compact, listed), 1)
    };
    let findings = vec![
        finding("pod.short", receipt.short, &receipt.missing_marks),
        finding("pod.damaged", receipt.damaged, &receipt.damaged_marks),
        finding("pod.surplus", receipt.surplus, &receipt.surplus_marks),
    ];
    sheet.add_boxes(&[1.0; 3], findings);
    let seal = issuer.words.join(" / ", |f| f.enum_name("pod.seal", receipt.seal));
    let files = signed.documents.iter().map(|file| file.name.as_str());
    let checks = vec![
        issuer.fact("pod.seals", joined([receipt.seals_found.join(", "), seal], "\n")),
        issuer.fact("pod.weighed", issuer.mass(receipt.grams_found)),
        issuer.fact("pod.photos", joined(files, ", ")),
    ];
    sheet.add_boxes(&[1.0; 3], checks);
}
