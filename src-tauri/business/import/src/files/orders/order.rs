//! Reads the rows of one sale or purchase. A new order is built from the "stated" terms in the sheet, then the
//! customer's "usual" terms, then the user's answers. A stored order is only compared with its rows, or gets the status
//! that they state.

use super::lines::{Line, change_value};
use super::past::Past;
use super::pricing::{MONEY_FIELDS, OrderRows};
use super::sides::OtherSide;
use super::{stored, terms};
use crate::files::documents::context::Context;
use crate::files::documents::{Build, Document, customer_articles, oversized_order};
use crate::files::field_values;
use crate::files::firms::Firm;
use crate::files::report::questions::{self, CURRENCIES, INCOTERMS};
use crate::files::rows::group::RowGroup;
use crate::files::rows::order_status::Status;
use crate::files::rows::parser::RowParser;
use base::error::Result;
use chrono::NaiveDate;
use formats::cell_value::{self, ImportValue};
use formats::gazetteer::days::last_moment;
use formats::incoterms::parse_incoterm;
use formats::{dates, zones};
use ledger::{Subject, Time};
use std::collections::BTreeSet;
use std::sync::Arc;
use systems::SubjectType;
use systems::marketplace::records::{Change, Delivery};
use systems::shared::goods::{PartyRef, Place};
use systems::shared::order_terms::Incoterm;
use trade::orders::types::{
    CustomerTerms, OrderInput, OrderLineInput, OrderPurpose, OrderSheet, OrderTerms, PriceLists,
};
use trade::pricing::{FeeKind, Pricing};
use trade::sales::order::order_changes;
use trade::shipments::stated_route::unknown_place;
use workspace::open_ledger::Workspace;
use workspace::query::days;
use workspace::records::compose::PrivateValues;
use workspace::records::details;

fn stored_order(workspace: &Workspace, number: &str) -> Result<Option<OrderSheet>> {
    let Ok(subject) = SubjectType::Order.subject(&workspace.party(), number) else {
        return Ok(None);
    };
    let state = workspace.pending().state(&subject)?;
    if state.is_none_or(|state| state.is_vacant()) {
        return Ok(None);
    }
    Ok(Some(trade::orders::query::order_sheet(workspace, &subject)?))
}

/// Reads an order. A stored order binds both sides, so a file can cancel it but not change it.
pub(in crate::files) fn read(context: &mut Context<'_>, group: &mut RowGroup<'_>) -> Result<Option<Document>> {
    let stored = stored_order(context.workspace, &group.id)?;
    let (status, left_out) = Status::read(group);
    if status == Status::Order {
        for row in &left_out {
            context.file.answers.leave_out(*row, "cancelled");
            context.note("import.lines-left-out", row.to_string());
        }
        if stored.is_none()
            && let Some(refused) = refuse_oversized(group, &left_out)
        {
            return Ok(Some(refused));
        }
        return read_order(context, group, stored, left_out);
    }
    // The status says that the rows are no order in force. That matters only to a stored order that lacks it.
    let Some(stored) = stored.filter(|stored| !stored::has_status(stored, status)) else {
        status.leave_out(group);
        context.note("import.no-orders", group.id.clone());
        return Ok(None);
    };
    let side = OtherSide::read(context, group);
    let Some(firm) = side.firm(context, group, Some(&stored))? else {
        return Ok(None);
    };
    if let Some(difference) = context.other_firm(group.first().line, &stored, side, &firm)? {
        context.report_differences(group.first(), &stored.view.number, vec![difference]);
        return Ok(None);
    }
    stored::apply_status(context, group, &stored, status)
}

/// The refusal of an order with more lines than an order can hold; `None` if it fits.
fn refuse_oversized(group: &RowGroup<'_>, left_out: &BTreeSet<u32>) -> Option<Document> {
    let rows = || group.rows.iter().filter(|row| !left_out.contains(&row.line));
    let lines = rows()
        .filter(|row| {
            row.text("quantity")
                .is_some_and(|text| oversized_order::is_ordered(&text))
        })
        .map(|row| (row.text("product").or_else(|| row.text("name")), row.text("price")));
    let mut refused = oversized_order::refusal(lines)?;
    refused.rows = rows().map(|row| row.line).collect();
    Some(refused)
}

fn read_order(
    context: &mut Context<'_>,
    group: &mut RowGroup<'_>,
    stored: Option<OrderSheet>,
    mut left_out: BTreeSet<u32>,
) -> Result<Option<Document>> {
    let first = group.first();
    let number = first.require("number").and_then(|_| first.parse_code("number"));
    let side = OtherSide::read(context, group);
    let firm = side.firm(context, group, stored.as_ref())?;
    let mut stated = terms::read_delivery_and_payment(group);
    // Usual terms are those on which we sell to a known customer, so a purchase has none.
    let usual = match &firm {
        Some(firm) if firm.new.is_none() && side == OtherSide::Customer => {
            trade::orders::query::customer_terms(context.workspace, &firm.who)?.unwrap_or_default()
        }
        _ => CustomerTerms::default(),
    };
    let has_prices = group
        .rows
        .iter()
        .any(|row| MONEY_FIELDS.iter().any(|field| row.given_text(field).is_some()));
    let stored_currency = stored.as_ref().and_then(|sheet| sheet.currency.as_deref());
    let currency = match &firm {
        Some(firm) if has_prices => choose_currency(context, group, &MONEY_FIELDS, firm, stored_currency, &usual),
        _ => String::new(),
    };
    let articles = match firm.as_ref().filter(|_| side == OtherSide::Customer) {
        Some(customer) => customer_articles::apply(context, &mut group.rows, customer)?,
        None => Arc::default(),
    };
    let read = OrderRows::read(context, group, &currency, &articles, &mut left_out);
    // An order that waits for its currency is read no further, so ask for the Incoterm too: the user answers both at
    // once.
    if context.is_asking("currency") && stored.is_none() && stated.incoterm.or(usual.incoterm).is_none() {
        context.ask(group.first(), "incoterm", &INCOTERMS);
    }
    let (Some(number), Some(firm), Some(mut read)) = (number, firm, read) else {
        return Ok(None);
    };
    if let Some(stored) = stored {
        let sums = read.settle(group, &currency);
        let currency = has_prices.then_some(currency.as_str());
        let mut differences = Vec::from_iter(context.other_firm(group.first().line, &stored, side, &firm)?);
        differences.extend(context.other_lines(&stored, &read.by_product(sums.as_ref()), currency));
        if !differences.is_empty() {
            context.report_differences(group.first(), &number, differences);
            return Ok(None);
        }
        let has_freight = group.rows.iter().any(|row| row.given_text("freight").is_some());
        // Freight is compared only if the sheet gives some; a sheet that is silent does not mean zero.
        let freight = sums
            .map(|sums| sums.to_prices().freight)
            .filter(|freight| has_freight || *freight > 0);
        let kept = stored::other_terms(group, &stored, &stated, freight, context.language);
        let mut differs = stored::warn_of_line_details(group, &stored, &read.lines);
        differs |= stored::warn_of_remarks(context.workspace, group, &stored)?;
        return Ok(Document::keeping(group, kept).filter(|_| !differs));
    }
    stated.currency = has_prices.then_some(currency);
    let rows = leading_rows_first(group, &read, left_out);
    if refuses_early_days(group) {
        return Ok(None);
    }
    // A partner, unlike a member of the network, keeps no copy of the order.
    let has_only_our_copy = matches!(firm.who, PartyRef::Partner(_));
    let past = Past::read(context, group, &read.rows, has_only_our_copy);
    let order = NewOrder {
        past,
        number,
        side,
        firm,
        rows,
        read,
        stated,
        usual,
    };
    order.complete(context, group)
}

/// The rows that an order takes, beginning with the first row of each line, because an error names a line by its
/// position.
fn leading_rows_first(group: &RowGroup<'_>, read: &OrderRows, mut left_out: BTreeSet<u32>) -> Vec<u32> {
    let leading = read.lines.iter().map(|line| line.row);
    let all = leading.chain(group.rows.iter().map(|row| row.line));
    all.filter(|row| left_out.insert(*row)).collect()
}

/// Refuses each date before the year 2000, where the ledger's times begin. Returns whether it refused any.
fn refuses_early_days(group: &mut RowGroup<'_>) -> bool {
    let mut is_refused = false;
    for row in &mut group.rows {
        for field in ["ordered", "due"] {
            // The day is read again later, with its remarks.
            let written = row.cell(field).and_then(dates::parse_cell).filter(|date| date.has_year);
            if let Some(day) = written.and_then(|date| row.conventions.resolve_day(field, &date))
                && days::end_of(day).is_err()
            {
                row.add_error(field, &day.to_string(), "import.day-too-early");
                is_refused = true;
            }
        }
    }
    is_refused
}

/// The currency of an order or invoice: as stated, as `known` from the stored one, or as usual. Empty while it is asked.
pub(in crate::files) fn choose_currency(
    context: &mut Context<'_>,
    group: &mut RowGroup<'_>,
    fields: &[&'static str],
    firm: &Firm,
    known: Option<&str>,
    usual: &CustomerTerms,
) -> String {
    let countries = [firm.country.as_str(), context.profile.country.as_str()];
    let expected = known.or(usual.currency.as_deref());
    let has_column = group.stating("currency").given_text("currency").is_some();
    let mut stated: Option<String> = None;
    for row in group
        .rows
        .iter_mut()
        .filter(|row| !has_column || row.cell("currency").is_some())
    {
        let own = row.stated_currency(fields, &countries, stated.as_deref().or(expected));
        match (&stated, own) {
            (None, own) => stated = own,
            (Some(first), Some(own)) if *first != own && row.currencies.is_empty() => {
                row.add_error("currency", &own, "import.currency-differs")
            }
            _ => {}
        }
    }
    match (stated.as_deref().or(known), &usual.currency) {
        (Some(currency), _) => currency.to_owned(),
        _ if group.has_errors() => String::new(),
        (None, Some(currency)) => {
            context.state_default("currency", currency);
            currency.clone()
        }
        (None, None) => context
            .ask(group.first(), "currency", &CURRENCIES)
            .unwrap_or_default()
            .to_owned(),
    }
}

/// An order whose lines are read.
struct NewOrder {
    number: String,
    side: OtherSide,
    firm: Firm,
    /// The rows of the sheet that it takes.
    rows: Vec<u32>,
    read: OrderRows,
    past: Past,
    /// The terms in the sheet; without a currency if it has no prices.
    stated: CustomerTerms,
    /// The customer's terms.
    usual: CustomerTerms,
}

impl NewOrder {
    /// Adds what the sheet leaves out. None while that is asked.
    fn complete(mut self, context: &mut Context<'_>, group: &mut RowGroup<'_>) -> Result<Option<Document>> {
        if self.stated.currency.is_none() {
            self.apply_price_list(context)?;
        }
        let currency = self.stated.currency.clone().unwrap_or_default();
        let sums = self.read.settle(group, &currency);
        let pricing = self.read.pricing(&currency);
        let money = |amount: i64| (amount > 0).then(|| cell_value::money_value(amount, &currency));
        let ordered = group.stating("ordered").parse_day("ordered");
        if self.stated.currency.is_some() {
            // Only goods with prices can have been invoiced.
            self.past.ask_about_invoices(group.first());
        }
        let incoterm = self.incoterm(context, group);
        let states_due = group.rows.iter().any(|row| row.given_text("due").is_some());
        let Some((incoterm, due)) = incoterm.zip(self.due_day(context, group, ordered)) else {
            return Ok(None);
        };
        let delivery = self.delivery(context, incoterm, due)?;
        self.apply_usual_payment_terms(context);
        let reference = group.stating("reference").given_code("reference");
        let completion = self.firm.completion.as_ref();
        let address = completion.and_then(|stated| stated.address.clone());
        let mut head = field_values::collect(vec![
            ("number", Some(ImportValue::Text(self.number.clone()))),
            (self.side.field(), Some(self.firm.value())),
            ("address", address.map(ImportValue::Text)),
            ("ordered", ordered.map(|day| ImportValue::Day(day.to_string()))),
            ("reference", reference.clone().map(ImportValue::Text)),
            ("due", states_due.then(|| ImportValue::Day(due.to_string()))),
            (
                "freight",
                sums.as_ref().and_then(|sums| money(sums.fees_of(FeeKind::Freight))),
            ),
            (
                "order_discount",
                pricing.discount.map(|discount| change_value(discount, &currency)),
            ),
            ("total", sums.and_then(|sums| money(sums.total))),
        ]);
        head.extend(field_values::collect(terms::entries(&self.stated, context.language)));
        let mut values: Vec<_> = self.rows.iter().map(|row| self.read.values(*row, &currency)).collect();
        for (row, values) in self.rows.iter().zip(&mut values) {
            values.extend(field_values::collect(self.past.values(*row)));
        }
        values.iter_mut().take(1).for_each(|first| first.append(&mut head));
        let terms = OrderTerms {
            reference,
            ordered: ordered.map(days::end_of).transpose()?,
            is_undated: ordered.is_none().then_some(true),
            is_due_unknown: (!states_due).then_some(true),
            ..OrderTerms::default()
        };
        let input = self.input(context, group, pricing, delivery, terms);
        let (build, consent) = self.records(context, input);
        Ok(Some(Document {
            values,
            rows: self.rows,
            partner: self.firm.new,
            completion: self.firm.completion,
            build: Some(build),
            follow_up: consent,
            ..Document::default()
        }))
    }

    /// Builds the order with its past and, if it is finished, the partner's consent to closing it.
    fn records(&self, context: &Context<'_>, input: OrderInput) -> (Build, Option<Build>) {
        // The rules refuse a number that makes no subject.
        let subject = SubjectType::Order
            .subject(&context.workspace.party(), &self.number)
            .ok();
        let closing = subject.clone().filter(|_| self.past.is_finished());
        let (closing, consent) = closing
            .map(|order| stored::agreed_change(order, Change::Close {}))
            .unzip();
        let opening = subject.zip(self.past.quantities());
        let build = move |workspace: &Workspace| {
            let mut changes = order_changes(workspace, input.clone())?;
            if let Some((order, opening)) = &opening {
                changes.push(details::change(workspace, order, opening)?);
            }
            changes.extend(closing.clone().map(|proposal| (proposal, PrivateValues::new())));
            Ok(changes)
        };
        (Box::new(build), consent)
    }

    fn input(
        &self,
        context: &Context<'_>,
        group: &RowGroup<'_>,
        pricing: Pricing,
        delivery: Delivery,
        terms: OrderTerms,
    ) -> OrderInput {
        let stated = self.stated.clone();
        let usual = self.usual.clone();
        let mut remarks: Vec<String> = group.rows.iter().filter_map(|row| row.text("remarks")).collect();
        remarks.dedup();
        let buyer = match self.side {
            OtherSide::Customer => &self.firm.name,
            OtherSide::Supplier => &context.profile.name,
        };
        let ship_to = group.rows.iter().find_map(|row| row.delivery_address(buyer));
        OrderInput {
            purpose: match self.side {
                OtherSide::Customer => OrderPurpose::Sale,
                OtherSide::Supplier => OrderPurpose::Purchase,
            },
            order: None,
            number: Some(self.number.clone()),
            party: Some(self.firm.who.clone()),
            lines: pricing.lines.into_iter().map(OrderLineInput::from).collect(),
            currency: stated.currency,
            freight: None,
            discount: pricing.discount,
            fees: Some(pricing.fees),
            vat: pricing.vat,
            delivery: Some(delivery),
            until: None,
            withdrawal: None,
            note: None,
            terms: Some(OrderTerms {
                schedule: stated.schedule,
                payment_text: stated.payment_text,
                bank_account: usual.bank_account,
                ship_to: ship_to.or(usual.ship_to.and_then(|all| all.into_iter().next())),
                notify: usual.notify.and_then(|all| all.into_iter().next()),
                language: usual.language,
                ..terms
            }),
            internal_note: (!remarks.is_empty()).then(|| remarks.join("; ")),
        }
    }

    /// Prices the lines from the customer's price list, if it has all their products.
    fn apply_price_list(&mut self, context: &mut Context<'_>) -> Result<()> {
        let lists = match self.usual.price_list {
            Some(_) => details::read::<PriceLists>(context.workspace, &Subject::party(&context.workspace.party()))?,
            None => None,
        };
        let mut lists = lists.into_iter().flat_map(|all| all.lists);
        let list = lists.find(|list| Some(&list.name) == self.usual.price_list.as_ref());
        // Prices are graded by quantity: the highest threshold that the line reaches applies.
        let price_of = |line: &Line| {
            let units = line.agreed.quantity.millionths()? / 1_000_000;
            let entries = list.as_ref()?.prices.iter();
            let entries = entries.filter(|entry| entry.number == line.product.number && i64::from(entry.from) <= units);
            entries.max_by_key(|entry| entry.from).cloned()
        };
        let prices: Option<Vec<_>> = self.read.lines.iter().map(price_of).collect();
        let (Some(prices), Some(list)) = (prices, list) else {
            context.note("import.no-prices", self.number.clone());
            return Ok(());
        };
        for (line, price) in self.read.lines.iter_mut().zip(prices) {
            let rows = self
                .read
                .rows
                .iter_mut()
                .filter(|row| row.agreed.product == line.agreed.product);
            rows.for_each(|row| row.agreed.apply_list_price(&price));
            line.agreed.apply_list_price(&price);
        }
        context.state_default("price", &list.name);
        self.stated.currency = Some(list.currency);
        Ok(())
    }

    fn apply_usual_payment_terms(&mut self, context: &mut Context<'_>) {
        if self.stated.payment_text.is_none() && (self.usual.schedule.is_some() || self.usual.payment_text.is_some()) {
            self.stated.payment_text.clone_from(&self.usual.payment_text);
            self.stated.schedule.clone_from(&self.usual.schedule);
            context.note("import.usual-schedule", self.number.clone());
        }
    }

    /// As stated, as usual for the customer, or as answered.
    fn incoterm(&self, context: &mut Context<'_>, group: &mut RowGroup<'_>) -> Option<Incoterm> {
        match (self.stated.incoterm, self.usual.incoterm) {
            (Some(incoterm), _) => Some(incoterm),
            (None, Some(incoterm)) => {
                context.state_default("incoterm", &format!("{incoterm:?}"));
                Some(incoterm)
            }
            (None, None) => parse_incoterm(context.ask(group.first(), "incoterm", &INCOTERMS)?),
        }
    }

    /// The latest due date in the rows. An open order must state one, since lateness is counted from it.
    fn due_day(
        &self,
        context: &mut Context<'_>,
        group: &mut RowGroup<'_>,
        ordered: Option<NaiveDate>,
    ) -> Option<NaiveDate> {
        let mut days: Vec<NaiveDate> = group
            .rows
            .iter_mut()
            .filter(|row| self.rows.contains(&row.line))
            .filter_map(|row| row.parse_day("due"))
            .collect();
        if days.is_empty() {
            days.extend(group.first().parse_day("due"));
        }
        days.sort_unstable();
        if days.first() != days.last() {
            context.note("import.latest-date", self.number.clone());
        }
        if days.is_empty() && self.past.is_finished() {
            // The record demands a day, which for a finished order is no deadline.
            return Some(self.past.last_day().or(ordered).unwrap_or(context.today));
        }
        let is_unreadable = |row: &RowParser<'_>| row.has_errors() && row.given_text("due").is_some();
        if days.is_empty() && !group.rows.iter().any(is_unreadable) {
            group.first().push_error(questions::unstated("due"));
        }
        days.pop()
    }

    fn delivery(&mut self, context: &mut Context<'_>, incoterm: Incoterm, day: NaiveDate) -> Result<Delivery> {
        self.stated.place = self.named_place(context, incoterm);
        let place = self.stated.place.clone().unwrap_or_else(unknown_place);
        let (end, _) = zones::to_utc(day.and_time(last_moment()), Some(&place));
        let by = Time::from_millis(end.and_utc().timestamp_millis()).or_else(|_| days::end_of(day))?;
        self.stated.incoterm = Some(incoterm);
        Ok(Delivery { incoterm, place, by })
    }

    /// The stated place, or the one that goes with the customer's usual Incoterm. A firm's seat is neither.
    fn named_place(&self, context: &mut Context<'_>, incoterm: Incoterm) -> Option<Place> {
        if self.stated.place.is_some() {
            return self.stated.place.clone();
        }
        let usual = self
            .usual
            .place
            .clone()
            .filter(|_| self.usual.incoterm == Some(incoterm));
        match &usual {
            Some(place) => context.state_default("place", &place.name),
            None => context.note("import.no-place", self.number.clone()),
        }
        usual
    }
}
