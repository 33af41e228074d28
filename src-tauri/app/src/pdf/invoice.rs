//! Lays out the PDF of a commercial invoice with everything that customs on both sides require: parties and their
//! identifiers, goods with tariff code and origin, values, terms, weights and packages.

use super::DocumentSource;
use super::deal::{Deal, Letterhead, Transport};
use super::format::LocaleFormat;
use super::page::{Cell, Sheet, Style};
use ledger::Time;
use systems::shared::goods::LocalText;
use systems::shared::money::Money;

/// A commercial invoice.
#[derive(Clone, Debug)]
pub struct Invoice {
    /// Its number.
    pub number: String,
    /// The order it is for.
    pub deal: Deal,
    /// When it was made, in witnessed time.
    pub at: Time,
    /// Last moment to pay.
    pub due: Time,
    /// The invoiced amount; `None` if it is not disclosed to us.
    pub amount: Option<Money>,
    /// Named deductions from the order's value; empty if none were specified.
    pub deductions: Vec<(LocalText, i64)>,
    /// Number of the contract on the order.
    pub contract: Option<String>,
    /// The payee, if it is not the seller.
    pub payee: Option<Letterhead>,
    /// The consignee, if it is not the buyer.
    pub consignee: Option<Letterhead>,
    /// The transport details.
    pub transport: Option<Transport>,
    /// Packages.
    pub packages: Option<u32>,
    /// Gross mass of all of them.
    pub gross_grams: Option<i64>,
    /// The exporter's statement on origin, verbatim.
    pub statement_of_origin: Option<String>,
}

impl Invoice {
    pub(super) fn build_sheet(&self, f: &LocaleFormat, source: &DocumentSource) -> Sheet {
        let mut sheet = source.new_sheet(f, "invoice", &self.number, &[&self.deal.seller.name]);
        let amount = self.amount.as_ref().map(|money| f.money(money.amount, &money.currency));
        let amount = Cell::new(Style::Strong, amount.unwrap_or_default());
        sheet.add_parties(self.deal.party_cells(f));
        let letterhead = |letterhead: &Option<Letterhead>| {
            letterhead
                .as_ref()
                .map(|letterhead| letterhead.to_cell(f))
                .unwrap_or_default()
        };
        sheet.add_parties([
            f.labelled_cell("payee", letterhead(&self.payee)),
            f.labelled_cell("consignee", letterhead(&self.consignee)),
        ]);
        let mut facts = vec![
            f.labelled_cell("invoiced", f.local_date(self.at)),
            f.labelled_cell("due", f.date_time(self.due)),
            f.labelled_cell("to-pay", amount),
            f.labelled_cell("order", &self.deal.number),
            f.labelled_cell("contract", self.contract.as_deref().unwrap_or_default()),
        ];
        facts.extend(self.transport.iter().flat_map(|transport| transport.fact_cells(f)));
        let gross = self.gross_grams;
        let gross = gross.map(|grams| format!("{}: {} kg", f.label("gross"), f.kilograms(grams)));
        let packages = self.packages.map(|count| f.count(count)).unwrap_or_default();
        let packages = Cell::from(packages).with_line(Style::Muted, gross.unwrap_or_default());
        facts.push(f.labelled_cell("packages", packages));
        sheet.add_facts(facts);
        let route = self.transport.as_ref().map(|transport| transport.route_cell(f));
        let terms = f.labelled_cell("terms", f.delivery_terms(&self.deal.delivery));
        sheet.add_parties([terms, route.unwrap_or_default()]);
        self.deal.append_goods(&mut sheet, f, self.adjustment_rows(f));
        sheet.add_text(f.labelled_cell(
            "statement-of-origin",
            self.statement_of_origin.as_deref().unwrap_or_default(),
        ));
        sheet.add_text(f.message(match self.payee {
            Some(_) => "account-of-payee",
            None => "account",
        }));
        if source.is_generated_by(&[&self.deal.seller.name]) {
            sheet.add_signature_fields(["place-and-day", "signature"].map(|name| f.label(name)));
        }
        sheet
    }

    /// The rows that reconcile the order's value with the invoiced amount.
    fn adjustment_rows(&self, f: &LocaleFormat) -> Vec<(Cell, i64)> {
        let (Some(invoiced), Some(prices)) = (&self.amount, &self.deal.prices) else {
            return Vec::new();
        };
        let rest = invoiced.amount.saturating_sub(prices.total());
        if invoiced.currency != prices.currency || rest == 0 {
            return Vec::new();
        }
        let deductions = self.deductions.iter();
        let mut rows: Vec<(Cell, i64)> = deductions
            .map(|(name, amount)| (f.name_cell(Style::Plain, name), -amount))
            .collect();
        if rows.is_empty() {
            let name = if rest < 0 { "not-charged" } else { "added" };
            rows.push((f.label(name).into(), rest));
        }
        rows.push((Cell::new(Style::Strong, f.label("this-invoice")), invoiced.amount));
        rows
    }
}
