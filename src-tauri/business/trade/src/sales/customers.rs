//! Proposes the terms of a new document, learns a customer's usual terms from its orders, and stores the price lists.
//!
//! *Usual terms* (currency, Incoterm, payment, addresses) are kept in an *annotation*, a note on the customer.

use super::derive::OWN_SALE;
use super::order::{order_changes, other_side, series_of, with_domestic_vat};
use super::supplier_articles::{self, ChosenArticles};
use super::{customer_articles, met, warnings};
use crate::checks::{check_currency, check_text, out_of_bounds};
use crate::orders::overland::is_overland;
use crate::orders::query::{MAX_LIST_PRICES, customer_terms, load_order, prices_and_terms};
use crate::orders::terms::{MAX_ADDRESSES, terms_change};
use crate::orders::types::{
    CustomerTerms, NamedAddress, OrderDraft, OrderInput, OrderPurpose, OrderSheet, PriceList, PriceLists,
};
use crate::pricing::types::MAX_AMOUNT;
use crate::series;
use base::error::{ErrorCode, Result};
use base::sort::IndirectSort;
use formats::incoterms::names_origin;
use ledger::Subject;
use node::RowQuery;
use std::collections::BTreeMap;
use systems::SubjectType;
use systems::shared::goods::PartyRef;
use systems::shared::order_terms::Incoterm;
use workspace::open_ledger::Workspace;
use workspace::query::{days, names};
use workspace::read_model::roles::SOLD_TO;
use workspace::reads::if_on_this_device;
use workspace::records::details::{self, Change};
use workspace::signing::review::{review_changes, sign_changes};
use workspace::signing::types::{Review, SignResult};

/// How many records are signed at once, which must stay below the limit of one review.
const RECORDS_PER_SIGNATURE: usize = 500;

/// The terms that are proposed for a sale: the customer's `known` ones, or else those of our last sale.
fn proposed_terms(
    workspace: &Workspace,
    customer: Option<&PartyRef>,
    known: Option<CustomerTerms>,
) -> Result<CustomerTerms> {
    let has_own_delivery = known
        .as_ref()
        .is_some_and(|terms| terms.incoterm.is_some() || terms.place.is_some());
    let mut terms = match known {
        Some(terms) => terms,
        None => last_terms(workspace)?,
    };
    // The terms of sea freight, which are proposed otherwise, do not fit a sale by road.
    let fits_road = matches!(terms.incoterm, Some(Incoterm::EXW | Incoterm::FCA));
    if !has_own_delivery
        && !fits_road
        && let Some(customer) = customer
    {
        let home = home_country(workspace)?;
        if is_overland(home.as_deref(), country_of(workspace, customer)?.as_deref()) {
            terms.incoterm = Some(Incoterm::DAP);
            terms.place = None;
        }
    }
    Ok(terms)
}

/// What a new document for this party starts from.
pub(crate) fn order_draft(
    workspace: &Workspace,
    purpose: OrderPurpose,
    party: Option<&PartyRef>,
) -> Result<OrderDraft> {
    // Terms that have not reached this device only leave the form empty.
    let known = if_on_this_device(party.map_or(Ok(None), |party| customer_terms(workspace, party)))?.flatten();
    let is_new_customer = known.is_none() && matches!(purpose, OrderPurpose::Quotation);
    let mut usual = CustomerTerms::default();
    let mut lists = Vec::new();
    if is_sale(purpose) {
        usual = proposed_terms(workspace, party, known)?;
        lists = if_on_this_device(price_lists(workspace))?.unwrap_or_default().lists;
    }
    let price_list = lists
        .iter()
        .find(|list| Some(&list.name) == usual.price_list.as_ref())
        .cloned();
    lists.retain(PriceList::is_standard);
    // If nothing else tells the currency, take that of the only standard list, so that its prices apply.
    if usual.currency.is_none()
        && price_list.is_none()
        && let [only] = lists.as_slice()
    {
        usual.currency = Some(only.currency.clone());
    }
    let survivor = party
        .map(|party| met::successor(workspace, party, is_sale(purpose)))
        .transpose()?;
    let supplier = party.filter(|_| !is_sale(purpose));
    let articles = match party.filter(|_| is_sale(purpose)) {
        Some(customer) => customer_articles::of_customer(workspace, customer)?,
        None => Vec::new(),
    };
    Ok(OrderDraft {
        customer_articles: Some(articles).filter(|articles| !articles.is_empty()),
        is_domestic_supplier: supplier.map(|firm| is_domestic(workspace, firm)).transpose()?,
        is_new_customer: is_new_customer.then_some(true),
        survivor: survivor.filter(|survivor| Some(survivor) != party),
        number: series::next_number(workspace, series_of(purpose), days::today(workspace))?,
        price_list,
        standard_lists: Some(lists).filter(|lists| !lists.is_empty()),
        usual,
    })
}

pub(super) fn country_of(workspace: &Workspace, firm: &PartyRef) -> Result<Option<String>> {
    Ok(names::row(workspace, &names::subject_of(firm))?.country)
}

pub(super) fn home_country(workspace: &Workspace) -> Result<Option<String>> {
    country_of(workspace, &PartyRef::Party(workspace.party()))
}

fn is_domestic(workspace: &Workspace, firm: &PartyRef) -> Result<bool> {
    let home = home_country(workspace)?;
    Ok(home.is_some() && home == country_of(workspace, firm)?)
}

const fn is_sale(purpose: OrderPurpose) -> bool {
    !matches!(purpose, OrderPurpose::Enquiry | OrderPurpose::Purchase)
}

/// The currency of our last sale, and its Incoterm if that names a place at our end.
fn last_terms(workspace: &Workspace) -> Result<CustomerTerms> {
    let mut terms = CustomerTerms::default();
    let Some(last) = OWN_SALE.first(workspace, "")? else {
        return Ok(terms);
    };
    let order = load_order(workspace, &last)?;
    if let Some(record) = order.prices.and_then(|record| record.parse().ok()) {
        let (prices, _) = prices_and_terms(workspace, &record, order.lines.len())?;
        terms.currency = prices.map(|prices| prices.currency);
    }
    if let Some(delivery) = order.delivery.filter(|one| names_origin(one.incoterm)) {
        terms.incoterm = Some(delivery.incoterm);
        terms.place = Some(delivery.place);
    }
    Ok(terms)
}

/// Reviews a document with its new products and with the terms that the customer did not have yet.
pub(crate) fn review_order(workspace: &Workspace, mut input: OrderInput, chosen: &ChosenArticles) -> Result<Review> {
    met::address_purchase(workspace, &mut input)?;
    let translation = supplier_articles::translate(workspace, &mut input, chosen)?;
    // An order that cannot be read is refused below, with its field.
    let customer = customer_of(workspace, &input).ok().flatten();
    let mut changes = translation.changes;
    changes.extend(order_changes(workspace, with_domestic_vat(workspace, input.clone())?)?);
    let mut effects = translation.effects;
    let mut remembered = None;
    if let Some(customer) = &customer {
        effects.extend(if_on_this_device(warnings::of_sale(workspace, customer, &input))?.unwrap_or_default());
        remembered = remembered_terms(workspace, customer, &input).ok().flatten();
    }
    let mut review = review_with_terms(workspace, changes, remembered)?;
    // The warnings belong to the document itself, which is the last record that is no annotation.
    let mut records = review.records.iter_mut();
    if let Some(record) = records.rfind(|record| record.payload.annotation().is_none()) {
        record.consequences.extend(effects);
    }
    Ok(review)
}

fn review_with_terms(workspace: &Workspace, changes: Vec<Change>, terms: Option<Change>) -> Result<Review> {
    if let Some(terms) = terms {
        let review = review_changes(workspace, changes.iter().cloned().chain([terms]).collect())?;
        // A key that may sign orders but no annotations still signs the order.
        if review.problems.is_empty() {
            return Ok(review);
        }
    }
    review_changes(workspace, changes)
}

/// The customer of a new sale or quotation.
fn customer_of(workspace: &Workspace, input: &OrderInput) -> Result<Option<PartyRef>> {
    let party = match &input.order {
        Some(order) => Some(other_side(workspace, &load_order(workspace, order)?)),
        None => input.party.clone(),
    };
    Ok(party.filter(|_| matches!(input.purpose, OrderPurpose::Sale | OrderPurpose::Quotation)))
}

/// The record that fills the gaps in a customer's usual terms from this document. Known terms are never overwritten.
fn remembered_terms(workspace: &Workspace, party: &PartyRef, input: &OrderInput) -> Result<Option<Change>> {
    let known = customer_terms(workspace, party)?.unwrap_or_default();
    let old = known.clone();
    let new = input.terms.clone().unwrap_or_default();
    let delivery = input.delivery.clone().filter(|_| old.incoterm.is_none());
    let is_priced = input.lines.iter().any(|line| {
        let selling_price = line.selling_unit.as_ref().and_then(|unit| unit.price);
        line.price.or(selling_price).is_some() || line.amount.is_some()
    });
    // These are two forms of the same payment terms, so they are learnt or kept together.
    let (schedule, payment_text) = match (old.schedule, old.payment_text) {
        (None, None) => (new.schedule, new.payment_text),
        usual => usual,
    };
    let terms = CustomerTerms {
        currency: old.currency.or(input.currency.clone().filter(|_| is_priced)),
        incoterm: old.incoterm.or(delivery.as_ref().map(|delivery| delivery.incoterm)),
        place: old.place.or(delivery.map(|delivery| delivery.place)),
        schedule,
        payment_text,
        language: old.language.or(new.language),
        price_list: old.price_list,
        tax_number: old.tax_number,
        bank_account: old.bank_account.or(new.bank_account),
        ship_to: with_address(old.ship_to, new.ship_to),
        notify: with_address(old.notify, new.notify),
    };
    let change = (terms != known).then(|| terms_change(workspace, &names::subject_of(party), &terms));
    change.transpose()
}

/// If a partner's usual terms were learnt from its only order, correcting that order corrects them too.
pub(super) fn corrected_terms(workspace: &Workspace, was: &OrderSheet, input: &OrderInput) -> Result<Option<Change>> {
    let PartyRef::Partner(customer) = &was.view.buyer else {
        return Ok(None);
    };
    let Some(known) = if_on_this_device(customer_terms(workspace, &was.view.buyer))?.flatten() else {
        return Ok(None);
    };
    // A term counts as learnt from this order if it still equals what the order said.
    let mut terms = known.clone();
    if terms.currency == was.currency && input.currency.is_some() {
        terms.currency.clone_from(&input.currency);
    }
    if let Some((old, new)) = was.view.delivery.as_ref().zip(input.delivery.as_ref())
        && terms.incoterm == Some(old.incoterm)
        && terms.place.as_ref() == Some(&old.place)
    {
        terms.incoterm = Some(new.incoterm);
        terms.place = Some(new.place.clone());
    }
    if let Some(new) = &input.terms
        && terms.schedule == was.terms.schedule
        && terms.payment_text == was.terms.payment_text
    {
        terms.schedule.clone_from(&new.schedule);
        terms.payment_text.clone_from(&new.payment_text);
    }
    if terms == known || SOLD_TO.page(workspace, customer.as_str(), 0, 1)?.total != 1 {
        return Ok(None);
    }
    let change = terms_change(workspace, customer, &terms)?;
    // A key that may sign orders but no annotations still corrects the order.
    let may_sign = review_changes(workspace, vec![change.clone()]).is_ok_and(|review| review.problems.is_empty());
    Ok(may_sign.then_some(change))
}

fn with_address(known: Option<Vec<NamedAddress>>, used: Option<NamedAddress>) -> Option<Vec<NamedAddress>> {
    let mut addresses = known.unwrap_or_default();
    let new = used.filter(|used| !addresses.contains(used) && addresses.len() < MAX_ADDRESSES);
    addresses.extend(new);
    Some(addresses).filter(|addresses| !addresses.is_empty())
}

/// Replaces our terms for a party or partner.
pub(crate) fn save_terms(workspace: &Workspace, customer: &PartyRef, terms: &CustomerTerms) -> Result<SignResult> {
    let customer = names::subject_of(customer);
    if workspace.pending().state(&customer)?.is_none() {
        return Err(ErrorCode::UnknownSubject.at("customer").with("value", customer));
    }
    sign_changes(workspace, vec![terms_change(workspace, &customer, terms)?])
}

/// Our price lists.
pub(crate) fn price_lists(workspace: &Workspace) -> Result<PriceLists> {
    Ok(details::read(workspace, &Subject::party(&workspace.party()))?.unwrap_or_default())
}

/// Removes the list named `replaces` and adds `list`, which takes over its customers.
pub(crate) fn save_price_list(
    workspace: &Workspace,
    replaces: Option<&str>,
    list: Option<PriceList>,
) -> Result<SignResult> {
    let mut all = price_lists(workspace)?;
    let new_name = list.as_ref().map(|list| list.name.clone());
    all.lists.retain(|known| Some(known.name.as_str()) != replaces);
    if let Some(mut list) = list {
        for entry in &mut list.prices {
            entry.selling_unit = entry.valid_selling_unit().cloned();
        }
        check_price_list(&list)?;
        if all.lists.iter().any(|known| known.name == list.name) {
            return Err(ErrorCode::SalesListTaken.at("name").with("value", list.name));
        }
        all.lists.push(list);
        all.lists.order_by(|a, b| a.name.cmp(&b.name));
    }
    let us = Subject::party(&workspace.party());
    let mut changes = vec![details::change(workspace, &us, &all)?];
    if let Some((old, new)) = replaces.zip(new_name.as_deref()).filter(|(old, new)| old != new) {
        changes.extend(renamed_in_terms(workspace, old, new)?);
    }
    // The list is signed last, so that an interrupted renaming can be repeated.
    while changes.len() > RECORDS_PER_SIGNATURE {
        let customers = changes.split_off(changes.len() - RECORDS_PER_SIGNATURE);
        sign_changes(workspace, customers)?;
    }
    sign_changes(workspace, changes)
}

/// The terms of the customers that have a price list, with its new name.
fn renamed_in_terms(workspace: &Workspace, old: &str, new: &str) -> Result<Vec<Change>> {
    let firms = RowQuery {
        type_filter: vec![SubjectType::Party, SubjectType::Partner],
        chip: "all".to_owned(),
        sort: "name".to_owned(),
        limit: u32::MAX,
        ..RowQuery::default()
    };
    let mut changes = Vec::new();
    for row in workspace.node.page(&firms)?.rows {
        let customer = &row.subject;
        let known: Option<CustomerTerms> = details::read(workspace, customer)?;
        if let Some(mut terms) = known.filter(|terms| terms.price_list.as_deref() == Some(old)) {
            terms.price_list = Some(new.to_owned());
            changes.push(details::change(workspace, customer, &terms)?);
        }
    }
    Ok(changes)
}

fn check_price_list(list: &PriceList) -> Result<()> {
    check_text(Some(&list.name), 60, "name")?;
    check_currency(&list.currency)?;
    if list.prices.len() > MAX_LIST_PRICES {
        return Err(out_of_bounds("shared.list-length", "prices", 0, MAX_LIST_PRICES));
    }
    let mut seen = BTreeMap::new();
    for (index, entry) in list.prices.iter().enumerate() {
        check_text(Some(&entry.number), 60, &format!("prices.{index}.number"))?;
        if !(0..=MAX_AMOUNT).contains(&entry.price.0) {
            return Err(ErrorCode::SalesAmount.at(&format!("prices.{index}.price")));
        }
        if let Some(first) = seen.insert((&entry.number, entry.from), index + 1) {
            let error = ErrorCode::SalesPriceTwice.at(&format!("prices.{index}.number"));
            return Err(error.with("line", first));
        }
    }
    Ok(())
}
