//! Checks that the invoices, contracts and packing list of a shipment state the same, as they are printed.
//!
//! Customs and banks compare these documents, so a difference gives a warning before they are handed over.

use super::render::consignment::{Consignment, TradeLine, is_same_quantity, sum_by_product};
use super::render::{TradeDocument, TradeKind};
use super::types::{PaperWarning, PaperWarningCode};
use crate::wording::{Languages, in_each_language};
use base::convert::in_language;
use base::i18n::{Language, translate};
use formats::spelling::is_han;
use print::format::LocaleFormat;
use std::collections::BTreeSet;
use systems::shared::goods::{LocalText, Quantity};
use systems::view::Row;

/// A message for each product whose billed and packed quantities differ.
fn quantities(list: &Consignment, invoices: &[&TradeDocument], language: Language) -> Vec<String> {
    // An invoice over several shipments does not show what it bills of this one.
    let covers_several = |invoice: &&TradeDocument| !invoice.consignment.more_transports.is_empty();
    if invoices.is_empty() || invoices.iter().any(covers_several) {
        return Vec::new();
    }
    let billed = invoices.iter().flat_map(|invoice| &invoice.consignment.lines);
    let billed = sum_by_product(billed.map(|line| (&line.product, &line.quantity)));
    let packed = list.quantities();
    let mut found = Vec::new();
    let text = |quantity: Option<&Quantity>| {
        quantity.map_or("0".to_owned(), |quantity| {
            Languages::only(language).quantity_text(quantity)
        })
    };
    for product in billed.keys().chain(packed.keys()).collect::<BTreeSet<_>>() {
        let billed = billed.get(product);
        let packed = packed.get(product);
        let agree = matches!((billed, packed), (Some(billed), Some(packed)) if is_same_quantity(billed, packed));
        if !agree {
            let article = Row::from_subject(product).number;
            let billed = text(billed);
            let packed = text(packed);
            let values = [("article", article.as_str()), ("billed", &billed), ("packed", &packed)];
            found.push(translate(language, "papers.disagree.quantity", &values));
        }
    }
    found
}

/// The labels of the boxes that differ between packing list and invoices, as when only one of them was revised.
fn boxes(list: &Consignment, invoices: &[&TradeDocument]) -> BTreeSet<&'static str> {
    let mut found = BTreeSet::new();
    for document in invoices {
        let invoice = &document.consignment;
        let is_named = list.invoices.iter().any(|(number, _)| *number == document.number);
        if !is_named {
            found.insert("paper.invoice-number");
        }
        // An invoice over several shipments prints their totals, which no single packing list matches.
        if !invoice.more_transports.is_empty() {
            continue;
        }
        let billed = invoice.packing.with_pallets;
        let packed = list.packing.with_pallets;
        let carriage = |trade: &Consignment| trade.transport.clone().map(|by| (by.document, by.conveyance));
        let containers = |trade: &Consignment| {
            let containers = trade.packing.containers.iter();
            Vec::from_iter(containers.map(|container| (container.number.clone(), container.seal.clone())))
        };
        let checks = [
            (
                "paper.packages",
                invoice.packing.totals.packages != list.packing.totals.packages,
            ),
            ("paper.net-weight", billed.net_grams != packed.net_grams),
            ("paper.gross-weight", billed.gross_grams != packed.gross_grams),
            ("paper.marks", invoice.packing.marks != list.packing.marks),
            ("paper.containers", containers(invoice) != containers(list)),
            ("paper.document", carriage(invoice) != carriage(list)),
        ];
        for (label, differs) in checks {
            if differs {
                found.insert(label);
            }
        }
    }
    found
}

/// Warns if the packing list and the invoices among these documents disagree, or if the records behind them do.
pub(super) fn disagreement(documents: &[TradeDocument]) -> Option<PaperWarning> {
    let list = documents
        .iter()
        .find(|document| matches!(document.kind, TradeKind::PackingList));
    let invoices = Vec::from_iter(
        documents
            .iter()
            .filter(|document| matches!(document.kind, TradeKind::Invoice { .. })),
    );
    let details = list.map(|list| {
        in_each_language(|language| {
            let mut lines = quantities(&list.consignment, &invoices, language);
            lines.extend(
                boxes(&list.consignment, &invoices)
                    .iter()
                    .map(|label| translate(language, label, &[])),
            );
            lines.join("\n")
        })
    });
    let details = details.filter(|details| details.texts().any(|text| !text.is_empty()));
    let records_differ = documents
        .iter()
        .any(|document| document.consignment.differs_from_invoices);
    let code = PaperWarningCode::Disagree;
    (records_differ || details.is_some()).then(|| PaperWarning {
        code,
        text: in_each_language(|language| translate(language, &code.message_key(), &[])),
        details,
    })
}

/// The unit price as it is printed, with its currency; none for free goods.
fn price_text(trade: &Consignment, line: &TradeLine, language: Language) -> Option<String> {
    let currency = &trade.charges.as_ref()?.currency;
    let (digits, scale) = line.unit_price(currency)?;
    let price = LocaleFormat::new(language).decimal(digits, scale, true);
    Some(match &line.terms.selling_unit {
        Some(unit) if unit.whole_count(&line.quantity).is_some() => {
            format!("{currency} {price} / {}", unit.name(language))
        }
        _ => format!("{currency} {price}"),
    })
}

/// The rounded price of a piece can hide a difference between the prices of two cartons.
fn has_same_price(agreed: &TradeLine, billed: &TradeLine) -> bool {
    match (&agreed.terms.selling_unit, &billed.terms.selling_unit) {
        (Some(one), Some(other)) if one.size() == other.size() => one.price == other.price,
        _ => agreed.price == billed.price,
    }
}

/// A message for each invoice line whose price differs from that in the sales contract of its order.
fn prices(invoice: &Consignment, contract: &TradeDocument, language: Language) -> Vec<String> {
    let sold = &contract.consignment;
    let difference = |line: &TradeLine| {
        let order = line.terms.order.as_ref().or(invoice.orders.first())?;
        let same_goods = || {
            sold.lines
                .iter()
                .filter(|agreed| agreed.product == line.product && !agreed.terms.is_free)
        };
        // The line is of another order, or has one of the prices at which the contract sells the product.
        if !sold.orders.contains(order) || same_goods().any(|agreed| has_same_price(agreed, line)) {
            return None;
        }
        let billed = price_text(invoice, line, language)?;
        let agreed = price_text(sold, same_goods().next()?, language)?;
        let values = [
            ("article", line.number.as_str()),
            ("billed", &billed),
            ("agreed", &agreed),
            ("contract", &contract.number),
        ];
        (billed != agreed).then(|| translate(language, "papers.disagree.price", &values))
    };
    invoice.lines.iter().filter_map(difference).collect()
}

/// The warning for a set whose invoices and contracts state different unit prices.
pub(super) fn price_disagreement(documents: &[TradeDocument]) -> Option<PaperWarning> {
    let details = in_each_language(|language| {
        let mut lines: Vec<String> = Vec::new();
        for invoice in documents
            .iter()
            .filter(|document| matches!(document.kind, TradeKind::Invoice { .. }))
        {
            let contracts = documents
                .iter()
                .filter(|document| matches!(document.kind, TradeKind::SalesContract(_)));
            lines.extend(contracts.flat_map(|contract| prices(&invoice.consignment, contract, language)));
        }
        lines.join("\n")
    });
    let differs = details.texts().any(|text| !text.is_empty());
    differs.then(|| PaperWarning {
        code: PaperWarningCode::Disagree,
        text: in_each_language(|language| translate(language, "papers.disagree.prices", &[])),
        details: Some(details),
    })
}

/// Whether an English or German document would print a name in Chinese.
pub(super) fn is_only_chinese(name: &LocalText) -> bool {
    let printed = in_language(name, Language::En);
    // A translation may keep some Chinese characters, as long as it has Latin letters too.
    let is_translated = name.en.is_some() || name.de.is_some();
    printed.contains(is_han) && !(is_translated && printed.contains(|letter: char| letter.is_ascii_alphabetic()))
}

/// How many of the firms and products that a document prints have only a Chinese name.
pub(super) fn count_chinese_names(trade: &Consignment) -> usize {
    let products = trade.lines.iter().map(|line| &line.name);
    let names = products.chain([&trade.seller.name, &trade.buyer.name]);
    names.filter(|name| is_only_chinese(name)).count()
}
