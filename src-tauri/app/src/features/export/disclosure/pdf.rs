//! Scans the data model of an exported PDF for disclosed information.

use super::DisclosureScan;
use crate::core::convert::any_language;
use crate::pdf::{CustomsCase, Deal, Invoice, Letterhead, PackingList, PdfContent, PdfDocument};
use systems::shared::goods::LocalText;

impl DisclosureScan {
    /// Scans a PDF document.
    pub(crate) fn scan_pdf(&mut self, document: &PdfDocument) {
        self.add_identifier(&document.source.subject);
        for record in &document.source.records {
            self.add_firm(&record.by, false);
        }
        match &document.content {
            PdfContent::Quotation(quotation) => self.scan_deal(&quotation.deal),
            PdfContent::OrderConfirmation(confirmation) => self.scan_deal(&confirmation.deal),
            PdfContent::Contract(contract) => self.scan_deal(&contract.deal),
            PdfContent::Invoice(invoice) => self.scan_invoice(invoice),
            PdfContent::PackingList(list) => self.scan_packing_list(list),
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

    fn scan_deal(&mut self, deal: &Deal) {
        self.scan_letterheads([&deal.seller, &deal.buyer]);
        self.add_number("order", &deal.number);
        self.add_place(&deal.delivery.place);
        for goods in &deal.goods {
            self.add_quantity(&goods.number, &goods.quantity);
            self.add_number("product", &goods.number).name = Some(goods.name.clone());
        }
        self.prices |= deal.prices.is_some();
        self.confidential |= deal.note.is_some();
    }

    fn scan_invoice(&mut self, invoice: &Invoice) {
        self.scan_deal(&invoice.deal);
        self.scan_letterheads(invoice.payee.iter().chain(&invoice.consignee));
        if let Some(transport) = &invoice.transport {
            self.add_number("shipment", &transport.number);
            self.add_place(&transport.from);
            self.add_place(&transport.to);
        }
        if let Some(contract) = &invoice.contract {
            self.add_number("contract", contract);
        }
        self.prices |= invoice.amount.is_some();
    }

    fn scan_packing_list(&mut self, list: &PackingList) {
        self.scan_letterheads([&list.consignor, &list.consignee]);
        self.add_place(&list.transport.from);
        self.add_place(&list.transport.to);
        for (r#type, numbers) in [("order", &list.orders), ("invoice", &list.invoices)] {
            for number in numbers {
                self.add_number(r#type, number);
            }
        }
        for goods in list.packages.iter().flat_map(|package| &package.contents) {
            let number = goods.number.as_deref().unwrap_or_else(|| any_language(&goods.name));
            self.add_number("product", number).name = Some(goods.name.clone());
            self.add_quantity(number, &goods.quantity);
            for mark in &goods.numbers {
                self.add_number(if goods.is_lot { "lot" } else { "item" }, mark);
            }
        }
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
            self.add_place(&origin.place);
        }
        self.prices |= case.values.is_some();
    }
}
