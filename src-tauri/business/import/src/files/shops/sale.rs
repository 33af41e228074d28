//! Turns the rows of an order into a sale: finds its currency and products, and settles its status. `known` is the
//! order as stored by an earlier import. A layout with the trait `net-total` deducts refunds from the total instead of
//! listing them.

use super::head::{Head, Status};
use super::lines::Line;
use super::sets;
use super::sheet::{OrderRows, question};
use crate::files::documents::context::Context;
use crate::files::products::similar::{NEW_PRODUCT, topic_and_choices};
use crate::files::products::unstated_unit;
use crate::files::rows::format_currency;
use formats::answers::{Question, question_id};
use formats::currencies::{self, Currency, money_text};
use formats::fields::Header;
use formats::vocabulary;
use goods::supply_chain::products::product_index::Match;
use ledger::Subject;
use std::collections::BTreeSet;
use trade::consumers::types::{ConsumerOrder, SentAhead, Shop, ShopLine, ShopSale};

/// Offered for an export that names no currency. An order without amounts gets the first.
const CURRENCIES: [&str; 4] = ["EUR", "USD", "GBP", "CNY"];
/// Hungary's, the highest in the EU.
const MAX_VAT_PERCENT: i64 = 27;
/// The fields whose cells or headers may show a currency.
const AMOUNT_FIELDS: [&str; 3] = ["total", "amount", "price"];
const PRODUCT_TOPIC: &str = "shop-product";
const NOT_SHIPPED: &str = "not-shipped";

/// An order as the file has it.
pub(super) struct FileSale {
    pub(super) sale: ShopSale,
    /// Whether its lines and amounts are complete, and may replace stored ones.
    pub(super) has_goods: bool,
    pub(super) states_refunds: bool,
}

pub(super) struct SaleReader<'a> {
    pub(super) context: &'a Context<'a>,
    pub(super) rows: &'a OrderRows<'a>,
    pub(super) head: &'a Head,
    pub(super) known: Option<&'a ConsumerOrder>,
}

impl SaleReader<'_> {
    pub(in crate::files) fn read(&self, shop: &Shop) -> FileSale {
        let rows = self.rows;
        let head = self.head;
        let currency = self.currency(shop);
        let mut lines = rows.lines(head.status, &currency);
        let total = rows.once("total", &currency);
        let is_emptied = rows.export.layout.has_trait("net-total") && total == Some(0);
        let is_repaid = total > Some(0) && rows.refunded(&currency) >= total;
        let has_none_left = !lines.is_empty() && lines.iter().all(|line| line.sold.quantity == 0);
        // Shops show a full refund in any of these four ways.
        let mut status = self.status(head.is_refunded || is_repaid || is_emptied || has_none_left);
        if has_none_left {
            // An emptied order is still entered, or an older export would offer it for shipping.
            lines.iter_mut().for_each(|line| line.sold.quantity = 1);
        }
        lines.retain(|line| line.sold.quantity > 0);
        if status == Status::Paid && self.has_sent_all(&lines) {
            status = Status::Shipped;
            lines.iter_mut().for_each(|line| line.is_sent = false);
        }
        let amounts = rows.reconcile(&mut lines, &currency);
        // An order to be shipped needs a value for customs, unless an earlier import has stored one.
        let needs_prices = self.known.is_none_or(|known| known.sale.amounts.total == 0);
        if needs_prices && status == Status::Paid && amounts.is_none() {
            if !rows.export.has_prices() {
                rows.export
                    .ask_for_column("price", Some(rows.first_row), self.context.language);
            }
            rows.refuse(rows.first_row, "price", "", "import.shop.no-prices");
        }
        let (lines, sent_ahead) = self.with_products(lines, status);
        let mut sale = ShopSale {
            number: rows.number.clone(),
            platform_id: head.platform_id.clone().filter(|id| *id != rows.number),
            ordered_on: head.day.clone().unwrap_or_else(|| self.context.today.to_string()),
            country: head.country.clone().unwrap_or_default(),
            currency,
            lines,
            sent_ahead: Some(sent_ahead).filter(|ahead| !ahead.is_empty()),
            amounts: amounts.clone().unwrap_or_default(),
            ioss: head.ioss.clone(),
            ..ShopSale::default()
        };
        status.apply(&mut sale);
        if status == Status::Shipped {
            // The shop's time zone may be ahead of ours.
            sale.shipped_on = rows.shipping_day().map(|day| day.min(self.context.today).to_string());
        }
        let refunded = self.refunded(&sale);
        sale.refunded_in_shop = refunded.unwrap_or_default();
        let refunded_before = self.known.map_or(0, |known| known.sale.refunded_in_shop);
        sale.refunds = rows.dated_refunds(sale.refunded_in_shop - refunded_before, &sale.currency);
        sale.refund_assigned = refunded.filter(|_| self.lacks_refunded_pieces(&sale));
        self.warn_of_partial_refund(&sale, status);
        // Refunds of a `net-total` layout are measured against the stored total, so that must not be replaced.
        let keeps_total = self.known.is_some() && rows.export.layout.has_trait("net-total") && refunded.is_some();
        let has_goods = amounts.is_some() && !has_none_left && !keeps_total && status != Status::Cancelled;
        FileSale {
            sale,
            has_goods,
            states_refunds: refunded.is_some(),
        }
    }

    /// A new partial refund may be for pieces that are still listed, and somebody must check before they are shipped.
    fn warn_of_partial_refund(&self, sale: &ShopSale, status: Status) {
        let is_news = self
            .known
            .is_none_or(|known| known.shipment.is_none() && known.sale.refunded_in_shop < sale.refunded_in_shop);
        let is_unexplained = sale.refund_assigned.is_none() && (1..sale.amounts.total).contains(&sale.refunded_in_shop);
        if status == Status::Paid && is_news && is_unexplained {
            self.rows.warn(
                "",
                &money_text(sale.refunded_in_shop, &sale.currency),
                "import.shop.partly-refunded",
            );
        }
    }

    /// Whether the file lists only the pieces that were not refunded. Its total then exceeds its lines by the refund,
    /// with or without VAT.
    fn lacks_refunded_pieces(&self, sale: &ShopSale) -> bool {
        if sale.refunded_in_shop == 0 {
            return false;
        }
        let gap = sale.amounts.other - self.rows.once("charges", &sale.currency).unwrap_or_default();
        let vat = sale.amounts.vat.min(gap * MAX_VAT_PERCENT / 100 + 1);
        gap > 0 && (gap..=gap + vat).contains(&sale.refunded_in_shop)
    }

    /// Whether the shop has sent all goods itself, and keeps the order open for something else, such as a gift card.
    fn has_sent_all(&self, lines: &[Line]) -> bool {
        let mut goods = lines.iter().filter(|line| line.is_physical).peekable();
        self.known
            .is_none_or(|known| known.shipment.is_none() && known.further.is_empty())
            && goods.peek().is_some()
            && goods.all(|line| line.is_sent)
    }

    /// Finds the products of the lines. Returns all lines, and the goods that the shop has sent ahead itself.
    fn with_products(&self, lines: Vec<Line>, status: Status) -> (Vec<ShopLine>, Vec<SentAhead>) {
        // No open question about a product holds back a cancellation.
        let needs_products = self
            .known
            .is_none_or(|known| known.shipment.is_none() && status < Status::Shipped);
        let mut all = Vec::new();
        let mut sent_ahead = Vec::new();
        for line in lines {
            let goods = if line.is_physical && (needs_products || line.is_sent) {
                self.goods(&line)
            } else {
                None
            };
            let mut goods = goods.unwrap_or_else(|| vec![line.sold]);
            if line.is_sent {
                sent_ahead.extend(goods.iter_mut().filter_map(SentAhead::take));
            }
            all.extend(goods);
        }
        (all, sent_ahead)
    }

    /// Warns if the export splits an open order into more parcels than we have, since customs need each one's contents.
    pub(super) fn warn_of_split(&self, sale: &ShopSale) {
        let rows = self.rows;
        let parcels = BTreeSet::from_iter(
            rows.rows
                .iter()
                .filter_map(|row| Some(rows.export.cell(row, "parcel")?.text)),
        );
        if Status::of(sale) < Status::Shipped && parcels.len() > 1 + self.known.map_or(0, |known| known.further.len()) {
            rows.warn("", &Vec::from_iter(parcels).join(", "), "import.shop.split");
        }
    }

    /// The status to store. A full refund cancels an order that has not left. An order with our own shipment stays
    /// paid, because `Shipped` is stored only for orders that the shop has shipped itself.
    fn status(&self, is_refunded: bool) -> Status {
        match (self.head.status, self.known) {
            (Status::Cancelled, _) => Status::Cancelled,
            (_, Some(known)) if known.shipment.is_some() && (is_refunded || self.head.status > Status::Unpaid) => {
                Status::Paid
            }
            (_, Some(known)) if known.sale.is_shipped_elsewhere && is_refunded => Status::Shipped,
            (Status::Unpaid | Status::Held | Status::Paid, _) if is_refunded => Status::Cancelled,
            (status, _) => status,
        }
    }

    /// The amount refunded so far, if the export tells. Some exports show a refund only by lowering the total.
    fn refunded(&self, sale: &ShopSale) -> Option<i64> {
        let rows = self.rows;
        let stored = self.known.map(|known| &known.sale);
        if rows.export.layout.has_trait("net-total") {
            let lowered = stored.filter(|stored| stored.is_paid)?.amounts.total - rows.once("total", &sale.currency)?;
            return Some(lowered.max(0));
        }
        match rows.refunded(&sale.currency) {
            None | Some(0) if self.head.is_refunded => Some(stored.unwrap_or(sale).amounts.total),
            stated => stated,
        }
    }

    /// The order's currency: from its own column, else from a sign at an amount, else the one set for the file or the
    /// shop. Failing these, the user is asked or the stored one is kept.
    fn currency(&self, shop: &Shop) -> String {
        let rows = self.rows;
        let export = self.rows.export;
        let parse = |text: &str| {
            let code = currencies::parse(text);
            code.or_else(|| rows.ask("currency", question("currency", text, &[]), currencies::parse))
                .unwrap_or_default()
        };
        let shown = AMOUNT_FIELDS
            .into_iter()
            .find_map(|field| rows.cell(field)?.symbol?.currency());
        let settle = |named: Currency| {
            let ask = |asked: Question<'_>| rows.ask("currency", asked, |code| Some(code.to_owned()));
            format_currency::settle(named, shown.unwrap_or(named), ask).unwrap_or(named)
        };
        if let Some(text) = rows.text("currency") {
            let code = parse(&text);
            return Currency::parse(&code).map_or(code, |named| settle(named).likeliest().to_owned());
        }
        let chosen = super::default_of(self.context.file, "currency")
            .map(parse)
            .or(shop.currency.clone());
        let mut amounts = AMOUNT_FIELDS.into_iter().filter_map(|field| rows.cell(field));
        let in_header = |field: &str| {
            let header = Header::parse(&export.table.headers[*export.columns(field).first()?]);
            Currency::parse(header.currency.as_deref()?)
        };
        let mut sign = amounts.find_map(|cell| Currency::split(&cell.text).0);
        if sign.is_none() && export.layout.is_custom() {
            sign = AMOUNT_FIELDS.into_iter().find_map(in_header);
        }
        // A sign such as `$` fits several currencies.
        if let Some(sign) = sign.map(settle).or(shown) {
            return chosen
                .filter(|code| sign.fits(code))
                .unwrap_or_else(|| sign.likeliest().to_owned());
        }
        if let Some(chosen) = chosen {
            return chosen;
        }
        let stored = self.known.map(|known| known.sale.currency.clone());
        // Amazon's pending and cancelled orders have neither prices nor a currency.
        let has_amounts = AMOUNT_FIELDS.iter().any(|field| rows.cell(field).is_some());
        let asked = question("shop-currency", &shop.name, &CURRENCIES);
        // A stored order has a currency, and its cancellation must not wait.
        let asks =
            has_amounts && (stored.is_none() || export.answers.has_answer(&question_id(asked.topic, asked.value)));
        if asks && let Some(answer) = rows.ask("currency", asked, currencies::parse) {
            return answer;
        }
        stored.unwrap_or_else(|| CURRENCIES[0].to_owned())
    }

    /// What is shipped for a line: found by its SKU, or by its title if it has none. A set gives several lines. None if
    /// the line is struck, refused, waits for an answer, or is unknown and already sent.
    fn goods(&self, line: &Line) -> Option<Vec<ShopLine>> {
        let rows = self.rows;
        let sold = &line.sold;
        if rows.struck_through_rows.contains(&line.row) {
            rows.warn("", &sold.title, "import.shop.line-struck");
            return None;
        }
        if line.is_sent {
            rows.warn("", &sold.title, "import.shop.line-sent");
        }
        let text = if sold.sku.is_empty() { &sold.title } else { &sold.sku };
        let whole = |product| {
            vec![ShopLine {
                product,
                ..sold.clone()
            }]
        };
        if text.is_empty() && !line.is_sent {
            rows.refuse(line.row, "product", "", "import.missing");
            return None;
        }
        let found = self.context.catalog.find(text);
        if let Match::Exact(product) = found {
            return Some(whole(Some(product.subject.clone())));
        }
        let (topic, mut choices) = topic_and_choices(&found, PRODUCT_TOPIC, text, rows.export.answers);
        let is_answered = rows.export.answers.has_answer(&question_id(topic, text));
        // A colleague may have answered on another computer, so the stored order's products count as the answer.
        if let Some(known) = self.known
            && !is_answered
        {
            let parts = sets::stored(&known.sale, sold);
            let mut stored = known.sale.lines.iter();
            if !parts.is_empty() {
                return Some(sets::divide(sold, parts));
            }
            if let Some(stored) = stored.find(|stored| stored.sku == sold.sku && stored.title == sold.title) {
                return Some(whole(stored.product.clone()));
            }
        }
        // The rest of the order does not wait for a line that needs no shipping.
        if line.is_sent && !is_answered && choices.is_empty() {
            rows.warn("", text, "import.shop.line-sent-unknown");
            return None;
        }
        if choices.is_empty() {
            choices = self.context.catalog.proposals(text);
        }
        choices.extend([NEW_PRODUCT, NOT_SHIPPED]);
        let find = |answer: &str| self.context.catalog.answered(answer, topic);
        let asked = Question {
            row: Some(line.row),
            ..question(topic, text, &choices)
        };
        let goods = rows.ask("product", asked, |answer| match find(answer) {
            _ if answer == NOT_SHIPPED => Some(Some(whole(None))),
            _ if answer == NEW_PRODUCT => Some(None),
            Some(product) => Some(Some(whole(Some(product.subject.clone())))),
            None => Some(Some(sets::divide(sold, sets::parse(answer, sold, find)?))),
        })?;
        goods.or_else(|| Some(whole(Some(self.new_product(sold, line.row)?))))
    }

    /// The product that a line brings. A shop's export states no unit, so that is asked.
    fn new_product(&self, sold: &ShopLine, row: u32) -> Option<Subject> {
        let question = Question {
            row: Some(row),
            ..unstated_unit::question()
        };
        let unit = self.rows.ask("", question, vocabulary::parse_unit)?;
        let product = self.context.create_product(&sold.sku, &sold.title, unit);
        if product.is_none() {
            self.rows.refuse(row, "product", &sold.sku, "import.product-unknown");
        }
        Some(product?.subject)
    }
}
