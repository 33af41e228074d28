//! Scans the data model of an exported PDF for disclosed information.

use super::DisclosureScan;
use crate::export::report::{PdfContent, PdfDocument};
use customs::report::CustomsCase;
use print::letterhead::Letterhead;
use systems::shared::goods::LocalText;
use trade::papers::render::{TradeDocument, TradeKind};

impl DisclosureScan {
    /// Scans a PDF document.
    pub(crate) fn scan_pdf(&mut self, document: &PdfDocument) {
        self.add_identifier(&document.source.subject);
        for record in &document.source.records {
            self.add_firm(&record.by, false);
        }
        match &document.content {
            PdfContent::Penalties(penalties) => {
                self.scan_letterheads([&penalties.seller, &penalties.buyer]);
                self.add_number("order", &penalties.order);
                self.prices |= penalties.value.is_some();
            }
            PdfContent::CreditReport(report) => {
                self.scan_letterheads([&report.about]);
                report.inquirer.iter().for_each(|(name, _)| self.add_firm(name, false));
                self.confidential = true;
            }
            PdfContent::CustomsCase(case) => self.scan_customs_case(case),
        }
    }

    fn scan_letterheads<'a>(&mut self, firms: impl IntoIterator<Item = &'a Letterhead>) {
        for workspace in firms {
            self.add_firm(&workspace.name, workspace.address.is_some());
        }
    }

    /// Scans a trade document.
    pub(crate) fn scan_trade_document(&mut self, document: &TradeDocument) {
        let trade = &document.consignment;
        self.scan_letterheads([&trade.seller, &trade.buyer]);
        self.scan_letterheads(trade.consignee.iter().chain(&trade.payee));
        for address in trade.ship_to.iter().chain(&trade.notify) {
            self.add_firm(&LocalText::in_all_languages(&address.name), true);
        }
        let orders = trade.orders.iter().map(|number| ("order", number));
        let invoices = trade.invoices.iter().map(|(number, _)| ("invoice", number));
        let contract = trade.contract.iter().map(|number| ("contract", number));
        for (r#type, number) in orders.chain(invoices).chain(contract) {
            self.add_number(r#type, number);
        }
        trade.delivery.iter().for_each(|terms| self.add_place(&terms.place));
        if let Some(transport) = &trade.transport {
            self.add_number("shipment", &transport.number);
            let places = [&transport.from, &transport.loading, &transport.discharge, &transport.to];
            places.into_iter().for_each(|place| self.add_place(place));
        }
        for line in &trade.lines {
            self.add_quantity(&line.number, &line.quantity);
            self.add_number("product", &line.number).name = Some(line.name.clone());
        }
        if matches!(document.kind, TradeKind::PackingList) {
            let contents = trade.packing.ranges.iter().flat_map(|range| &range.contents);
            contents
                .flat_map(|content| &content.goods)
                .for_each(|goods| self.add_subject(goods));
        }
        self.prices |= document.kind.shows_prices() && trade.charges.is_some();
        self.confidential |= trade.note.is_some();
    }

    fn scan_customs_case(&mut self, case: &CustomsCase) {
        self.scan_letterheads(case.authority.iter().chain([&case.declarant]));
        let persons = case.persons.iter().flat_map(|both| [&both.exporter, &both.consignee]);
        for person in persons.flatten() {
            let name = LocalText::in_all_languages(person.name.as_deref().unwrap_or_default());
            self.add_firm(&name, person.address.is_some());
        }
        self.add_number("shipment", &case.shipment);
        // The lines name their products by subject.
        self.scan_json(&serde_json::to_vec(&case.filing.declaration).unwrap_or_default());
        for origin in &case.origins {
            self.add_firm(&origin.maker, false);
            self.add_number("lot", &origin.lot);
            if let Some(place) = &origin.place {
                self.add_place(place);
            }
        }
        self.prices |= case.values.is_some();
    }
}
