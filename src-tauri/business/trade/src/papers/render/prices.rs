//! The table of goods and prices with its totals, the amount in words, and the account to pay into.

use super::TradeKind;
use super::boxes::Form;
use super::consignment::{Charges, TradeLine};
use super::in_words::amount_in_words;
use super::table::{NUMBER, TEXT, Table, WIDE, strong, text};
use crate::billing::types::{BankNotice, BankStanding};
use crate::pricing::{PricedFee, TaxGroup};
use base::i18n::translate;
use print::page::{Cell, Section, Style};
use serde_json::json;
use systems::shared::goods::LocalText;
use systems::shared::money::Bps;
use systems::shared::order_terms::Incoterm;

/// Unit prices are padded with zeros to a common number of decimals, up to this one.
const MAX_PADDED_SCALE: usize = 4;

/// A row below the goods.
struct TotalRow {
    label: String,
    amount: i64,
    is_strong: bool,
}

impl TotalRow {
    const fn plain(label: String, amount: i64) -> Self {
        Self {
            label,
            amount,
            is_strong: false,
        }
    }

    const fn strong(label: String, amount: i64) -> Self {
        Self {
            label,
            amount,
            is_strong: true,
        }
    }
}

impl<'a> Form<'a> {
    /// A table of the lines with position, article number, name and tariff number.
    pub(super) fn goods_table(&self) -> Table<'a, TradeLine> {
        let words = self.words;
        let mut table = Table::new(words, &self.trade.lines);
        table.add_positions();
        table.add_plain(TEXT, "article", |line| text(line.number.as_str()));
        table.add_plain(TEXT, "customer-article", |line| {
            text(line.terms.customer_article.as_deref().unwrap_or_default())
        });
        table.add_plain(WIDE, "description", |line| self.description(line));
        table.add_plain(TEXT, "hs", |line| text(line.tariff.as_deref().unwrap_or_default()));
        // A single origin has a box of its own.
        if self.trade.origins().len() != 1 {
            table.add_plain(TEXT, "origin", |line| text(line.origins.join(", ")));
        }
        table
    }

    /// The name, and below it what sets the line apart.
    fn description(&self, line: &TradeLine) -> Cell {
        let words = self.words;
        let terms = &line.terms;
        let charges = self.trade.charges.as_ref().filter(|_| terms.customs_value != 0);
        let free = match charges.map(|charges| words.format().money(terms.customs_value, &charges.currency)) {
            Some(value) => words.join("\n", |f| f.translate("free-valued", &[("value", &value)])),
            None if terms.is_free => words.label("free"),
            None => String::new(),
        };
        let order = terms
            .order
            .as_ref()
            .map(|number| format!("{} {number}", words.label("order")));
        let reduction = terms
            .new_price
            .zip(self.trade.charges.as_ref())
            .map(|(price, charges)| {
                let (digits, scale) = price.digits(&charges.currency);
                let price = words.format().decimal(digits.into(), scale.into(), true);
                words.join("\n", |f| {
                    let price = match &terms.selling_unit {
                        Some(unit) => format!("{price} / {}", unit.name(f.language)),
                        None => price.clone(),
                    };
                    f.translate("price-reduced", &[("price", &price)])
                })
            });
        let currency = self.trade.charges.as_ref().map(|charges| charges.currency.as_str());
        text(words.local(&line.name))
            .with_line(Style::Compact, words.selling_note(line, currency))
            .with_line(Style::CompactStrong, reduction.unwrap_or_default())
            .with_line(Style::Compact, terms.text.as_deref().unwrap_or_default())
            .with_line(Style::CompactStrong, free)
            .with_line(Style::Muted, order.unwrap_or_default())
    }

    /// Adds the unit price, the lines' own discounts, and their VAT rates if there are several.
    fn add_price_columns(&self, table: &mut Table<'a, TradeLine>, charges: &Charges) {
        let words = self.words;
        let trade = self.trade;
        let currency = charges.currency.as_str();
        let scales = trade.lines.iter().filter_map(|line| line.unit_price(currency));
        let padded = scales.map(|(_, scale)| scale).max().unwrap_or_default();
        let price = |line: &TradeLine| {
            let (digits, scale) = line.unit_price(currency)?;
            let zeros = padded.min(MAX_PADDED_SCALE).saturating_sub(scale);
            Some(words.price(digits * 10_i128.pow(zeros as u32), scale + zeros))
        };
        table.add(
            NUMBER,
            ["price", currency],
            |line| price(line).unwrap_or_default(),
            Cell::default(),
        );
        let percent = |rate: Bps| text(words.format().percent(rate));
        table.add_plain(NUMBER, "discount", |line| {
            match (line.terms.discount, line.terms.discount_rate) {
                (0, _) => Cell::default(),
                (_, Some(rate)) => percent(rate),
                (amount, None) => words.amount(amount, currency),
            }
        });
        if charges.added_taxes.len().max(charges.included_taxes.len()) > 1 {
            table.add_plain(NUMBER, "vat", |line| {
                line.terms.vat_rate.map(percent).unwrap_or_default()
            });
        }
    }

    /// Adds the goods with their prices, totals and the total in words. `due` labels what is left after deductions.
    pub(super) fn add_prices(&mut self, with_mass: bool, due: &str) {
        let words = self.words;
        let trade = self.trade;
        let mut table = self.goods_table();
        if with_mass {
            let mut masses = trade.lines.iter().map(|line| line.measures.net_grams);
            let total = masses.try_fold(0_i64, |sum, grams| sum.checked_add(grams?));
            table.add_mass("net-weight", |line| line.measures.net_grams, total);
        }
        table.add_quantities(|line| words.sold_quantity(line));
        let Some(charges) = &trade.charges else {
            self.sheet.add_table(table.finish(words.label("total")));
            self.add_notice(words.stacked("no-prices"));
            return;
        };
        let currency = charges.currency.as_str();
        self.add_price_columns(&mut table, charges);
        let amount = |amount: Option<i64>| amount.map(|amount| words.amount(amount, currency)).unwrap_or_default();
        let mut rows = self.extra_rows(charges);
        // With rows such as discount, fees or VAT, the table first sums the goods, and the total follows those rows.
        let has_extras = !rows.is_empty() || trade.lines.is_empty();
        let first_total = if has_extras {
            trade.goods_total()
        } else {
            Some(charges.total)
        };
        table.add(
            NUMBER,
            ["amount", currency],
            |line| amount(line.amount),
            amount(first_total),
        );
        let is_credit = matches!(self.document.kind, TradeKind::CreditNote);
        // A total names its Incoterm, which says what the price includes. A credit note is no price of a delivery.
        let terms = if is_credit { String::new() } else { self.incoterm() };
        let total = format!("{} {terms}", words.label("total"));
        let total = total.trim_end().to_owned();
        let label = if !has_extras {
            total.clone()
        } else if charges.discount != 0 || !charges.fees.is_empty() || !charges.included_taxes.is_empty() {
            // Customs would take a sum before discount and fees for the value of the goods.
            words.label("subtotal")
        } else {
            words.label("goods-value")
        };
        let mut section = table.finish(label);
        // Without goods, as in a credit note of a plain amount, two columns are enough.
        if trade.lines.is_empty() {
            let head = vec![strong(text(words.stacked("description"))), strong(text(currency))];
            section = Section::ruled(vec![WIDE, NUMBER], head, Vec::new());
        }
        if has_extras {
            rows.push(TotalRow::strong(total, charges.total));
        }
        for group in &charges.included_taxes {
            rows.push(self.tax_row("vat-included", group, currency));
        }
        for row in rows.into_iter().chain(self.payment_rows(charges, due)) {
            let styled = |cell| if row.is_strong { strong(cell) } else { cell };
            let amount = styled(words.amount(row.amount, currency));
            section.add_total_row(styled(text(row.label)), vec![amount]);
        }
        self.sheet.add_table(section);
        let spelt = words.join("\n", |f| amount_in_words(charges.total, currency, f.language));
        let is_reduced = charges.payable < charges.total;
        let label = if is_reduced { "in-words-before" } else { "in-words" };
        self.add_boxes(2, [self.fact(label, spelt), self.customs_fact(charges)]);
    }

    /// On an invoice with free goods that no price covers, the value that the declaration starts from.
    fn customs_fact(&self, charges: &Charges) -> Cell {
        let free: i64 = self.trade.lines.iter().map(|line| line.terms.customs_value).sum();
        let is_invoice = matches!(
            self.document.kind,
            TradeKind::Invoice { .. } | TradeKind::ProForma { .. }
        );
        if free == 0 || !is_invoice {
            return Cell::default();
        }
        // The customs value is without VAT and its rounding, and with the free goods.
        let tax: i64 = charges
            .added_taxes
            .iter()
            .chain(&charges.included_taxes)
            .map(|group| group.tax)
            .sum();
        let value = charges.total - tax - charges.rounding.unwrap_or_default() + free;
        self.fact("customs-total", self.words.format().money(value, &charges.currency))
    }

    fn tax_row(&self, code: &str, group: &TaxGroup, currency: &str) -> TotalRow {
        let first = self.words.format();
        let rate = first.percent(group.rate);
        let net = first.amount(group.net, currency);
        let label = self
            .words
            .join(" / ", |f| f.translate(code, &[("rate", &rate), ("net", &net)]));
        TotalRow::plain(label, group.tax)
    }

    /// The rows that lead from the sum of the lines to the total.
    fn extra_rows(&self, charges: &Charges) -> Vec<TotalRow> {
        let words = self.words;
        let rate = charges
            .discount_rate
            .map(|rate| format!(" {}", words.format().percent(rate)));
        let discount = words.label("discount") + &rate.unwrap_or_default();
        let mut rows = vec![TotalRow::plain(discount, -charges.discount)];
        let name = |fee: &PricedFee| {
            let key = format!("sales.fee.{}", json!(fee.kind).as_str().unwrap_or_default());
            fee.text
                .clone()
                .unwrap_or_else(|| words.join(" / ", |f| translate(f.language, &key, &[])))
        };
        rows.extend(charges.fees.iter().map(|fee| TotalRow::plain(name(fee), fee.amount)));
        // Only under these terms does the seller owe an insurance.
        let incoterm = self.trade.delivery.as_ref().map(|delivery| delivery.incoterm);
        let freight = match incoterm {
            Some(Incoterm::CIF | Incoterm::CIP) => words.label("freight"),
            _ => words.join(" / ", |f| translate(f.language, "sales.fee.freight", &[])),
        };
        rows.push(TotalRow::plain(freight, charges.freight));
        rows.retain(|row| row.amount != 0);
        for group in &charges.added_taxes {
            rows.push(self.tax_row("vat-added", group, &charges.currency));
        }
        if let Some(rounding) = charges.rounding {
            rows.push(TotalRow::plain(words.label("rounding"), rounding));
        }
        let adjustment = match charges.reason.as_str() {
            "" => words.label("adjustment"),
            reason => reason.to_owned(),
        };
        // The adjustment is shown in full, and the earlier reductions that lower it in a row of their own.
        let granted = charges.adjustment + charges.deducted;
        if granted != 0 {
            rows.push(TotalRow::plain(adjustment, granted));
        }
        if charges.deducted != 0 {
            rows.push(TotalRow::plain(words.label("less-reductions"), -charges.deducted));
        }
        rows
    }

    /// The instalments of an order, or the rows that lead from an invoice's total to what is left to pay.
    fn payment_rows(&self, charges: &Charges, due: &str) -> Vec<TotalRow> {
        let words = self.words;
        let schedule = &self.trade.schedule;
        let one_line = |name: &LocalText| words.local(name).replace('\n', " / ");
        if schedule.len() > 1 {
            let instalments = schedule.iter();
            return instalments
                .filter_map(|part| Some(TotalRow::plain(one_line(&part.wording), part.amount?)))
                .collect();
        }
        let deductions = charges.deductions.iter();
        let mut rows: Vec<_> = deductions
            .map(|(name, amount)| TotalRow::plain(one_line(name), -amount))
            .collect();
        // Any difference that the named deductions leave gets a row, so that the column adds up.
        let rest = charges.payable - charges.total - rows.iter().map(|row| row.amount).sum::<i64>();
        if rest != 0 {
            rows.push(TotalRow::plain(
                words.label(if rest < 0 { "not-charged" } else { "added" }),
                rest,
            ));
        }
        if !rows.is_empty() {
            rows.push(TotalRow::strong(words.label(due), charges.payable));
        }
        rows
    }

    /// Whom to pay, and into which account.
    pub(super) fn bank_fact(&self) -> Cell {
        match (&self.trade.payee, &self.trade.bank) {
            (Some(payee), _) => {
                let notice = self.words.stacked("account-of-payee");
                self.party("payee", payee).with_line(Style::Compact, notice)
            }
            (None, Some(notice)) => self.boxed("bank", self.account(notice)),
            (None, None) => self.fact("bank", self.words.stacked("account")),
        }
    }

    fn account(&self, notice: &BankNotice) -> Cell {
        let words = self.words;
        let account = &notice.account;
        let number = if account.is_iban() {
            ("IBAN".to_owned(), &account.number)
        } else {
            (words.label("account-number"), &account.number)
        };
        let lines = [
            (words.label("beneficiary"), &account.holder),
            (words.label("bank-name"), &account.bank),
            (words.label("bank-address"), &account.address),
            number,
            ("SWIFT/BIC".to_owned(), &account.bic),
        ];
        let lines = lines.into_iter().filter(|(_, value)| !value.is_empty());
        let lines: Vec<String> = lines.map(|(label, value)| format!("{label}: {value}")).collect();
        let warning = match (notice.standing, &notice.changed_from) {
            (BankStanding::Withdrawn, _) => words.stacked("account-closed"),
            (BankStanding::Unsigned, _) => words.stacked("account-unconfirmed"),
            (BankStanding::Signed, Some(_)) => words.stacked("account-changed"),
            (BankStanding::Signed, None) => String::new(),
        };
        text(lines.join("\n")).with_line(Style::CompactStrong, warning)
    }
}
