//! Takes a recall to consumers: the notice on a parcel's page, and the mailing list.

use super::types::ParcelRecall;
use crate::language_of;
use crate::related::first_of;
use base::convert::{in_language, parse_language};
use base::error::{ErrorCode, Result, UserError};
use base::i18n::translate;
use base::platform::file_name;
use base::replies::GeneratedFile;
use base::sort::IndirectSort;
use formats::decimal::Decimal;
use formats::list_file::{self, Cell, Sheet};
use goods::supply_chain::lot_identity::carton_number;
use goods::supply_chain::recalls::recall_cases;
use goods::supply_chain::recalls::recall_types::{RecallStatus, RecallTerms};
use ledger::Subject;
use recall::cases::types::RecallPage;
use recall::cases::wording::Wording;
use recall::impact::types::ImpactLine;
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::goods::LocalText;
use systems::supply_chain::records::Hazard;
use systems::{HasSubjectType, Payload, SubjectType};
use trade::consumers::roles::PARCEL_SENT_IN;
use trade::consumers::{self, types::ConsumerOrder};
use trade::papers::set::zip_files;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::query::parties::is_shop;
use workspace::query::recalls::collect_recalls;
use workspace::records::private::find_record;
use workspace::records::subjects::parse_payload;

/// The headings of the mailing list, under `after-sale.list`.
const COLUMNS: [&str; 12] = [
    "email", "name", "language", "street", "postcode", "town", "country", "phone", "shop", "order", "ordered", "goods",
];

/// The countries where English is spoken, and not merely the fallback for a language that we lack.
const ENGLISH: [&str; 8] = ["AU", "CA", "GB", "IE", "MT", "NZ", "SG", "US"];

/// A recall in a consumer's language.
#[derive(Clone, Debug, Serialize)]
pub struct ConsumerNotice {
    pub title: String,
    pub paragraphs: Vec<String>,
}

/// The terms of all recalls that reach these lots, safety hazards before quality defects.
fn terms_of(workspace: &Workspace, lots: &[Subject]) -> Result<Vec<RecallTerms>> {
    let mut all = Vec::new();
    let mut goods = lots.to_vec();
    for lot in lots {
        if let Some(state) = workspace.confirmed_state(lot)? {
            goods.extend(state.links());
        }
    }
    // Our own cases come first: they name our contact, and our recall of a supplier's goods is not on the ledger.
    for case in recall_cases::all(workspace)? {
        let is_named = |one: &Subject| case.details.scope.subjects.iter().any(|named| named == one.as_str());
        if case.status() != RecallStatus::Withdrawn && goods.iter().any(is_named) {
            all.push(case.details.terms);
        }
    }
    for view in collect_recalls(workspace, lots)? {
        // The same reason is taken to be the same recall, which is told once.
        if all.iter().any(|known| known.reason == view.reason) {
            continue;
        }
        let record = view.record.parse().map_or(Ok(None), |id| find_record(workspace, &id))?;
        let (remedies, contact) = match record.as_ref().and_then(parse_payload) {
            Some(Payload::Recalled(body)) => (body.remedies, body.contact),
            _ => (None, None),
        };
        all.push(RecallTerms {
            hazard: view.hazard,
            reason: view.reason,
            instruction: view.instruction,
            remedies: remedies.unwrap_or_default(),
            contact: contact.unwrap_or_default(),
        });
    }
    all.order_by_key(|terms| terms.hazard == Hazard::Quality);
    Ok(all)
}

/// The numbers of those of the goods that are recalled.
pub(super) fn recalled(workspace: &Workspace, goods: &[Subject]) -> Result<Vec<String>> {
    let mut numbers = Vec::new();
    if !terms_of(workspace, goods)?.is_empty() {
        for one in goods {
            if !terms_of(workspace, std::slice::from_ref(one))?.is_empty() {
                let is_lot = one.is_a(SubjectType::Lot);
                numbers.push(if is_lot {
                    carton_number(&workspace.pending(), one)?
                } else {
                    names::number_of(one)
                });
            }
        }
    }
    Ok(numbers)
}

/// What a consumer with goods of these lots is told; `None` if they are not recalled.
pub fn recall_notice(workspace: &Workspace, lots: &[Subject], language: &str) -> Result<Option<ConsumerNotice>> {
    let all = terms_of(workspace, lots)?;
    let wording = Wording(language);
    let sections = all.iter().flat_map(|terms| wording.sections(terms, &terms.contact));
    let sections = sections.map(|(heading, text)| format!("{heading}: {text}"));
    Ok(all.first().map(|gravest| ConsumerNotice {
        title: wording.title(gravest),
        paragraphs: wording.warning(gravest).into_iter().chain(sections).collect(),
    }))
}

/// An order whose consumer has recalled goods, or is about to get them.
struct Recipient {
    shop: LocalText,
    order: ConsumerOrder,
    goods: Vec<RecalledGoods>,
}

struct RecalledGoods {
    count: Decimal,
    name: String,
    /// `None` if the lot is unknown.
    lot: Option<String>,
}

/// Groups the recalled goods that went to a shop's consumers by order.
fn by_order<'a>(workspace: &Workspace, lines: &'a [ImpactLine]) -> Result<BTreeMap<Subject, Vec<&'a ImpactLine>>> {
    let mut orders = BTreeMap::<_, Vec<_>>::new();
    for line in lines.iter().filter(|line| line.quantity.value > 0) {
        let Some(shipment) = &line.shipment else { continue };
        for number in &shipment.orders {
            let order = SubjectType::Order
                .subject(&workspace.party(), number)
                .map_err(UserError::bad_reply)?;
            orders.entry(order).or_default().push(line);
        }
        // Goods that were shipped outside Sealroad are deducted by a shipment that names no order.
        if shipment.orders.is_empty()
            && let Some(order) = PARCEL_SENT_IN.first(workspace, shipment.subject.as_str())?
        {
            orders.entry(order).or_default().push(line);
        }
    }
    Ok(orders)
}

fn recipients(workspace: &Workspace, page: &RecallPage) -> Result<Vec<Recipient>> {
    let pending = workspace.pending();
    // Possible holders got goods of an unknown lot, which may be the recalled one.
    let known = page.holdings.customers.iter().map(|holder| (&holder.id, &holder.lines));
    let possible = page.holdings.possible_holders.iter().flatten();
    let mut found = Vec::new();
    for (id, lines) in known.chain(possible.map(|holder| (&holder.id, &holder.lines))) {
        let Some(partner) = id.parse().ok().filter(is_shop) else {
            continue;
        };
        let shop = names::row(workspace, &partner)?.name;
        for (subject, lines) in by_order(workspace, lines)? {
            let Some(order) = consumers::read(&pending, &subject)? else {
                continue;
            };
            let language = Wording(language_of(&order.sale.country)).language();
            let goods = lines.iter().map(|line| RecalledGoods {
                count: Decimal::from_minor(line.quantity.value, line.quantity.scale.into()),
                name: in_language(&line.goods.name, language).to_owned(),
                lot: line.goods.lot.is_some().then(|| line.goods.numbers()),
            });
            found.push(Recipient {
                shop: shop.clone(),
                goods: goods.collect(),
                order,
            });
        }
    }
    Ok(found)
}

/// Joins the parcels of one sale that went to one person, under the address of the newest.
fn by_sale(parcels: Vec<Recipient>) -> Vec<Recipient> {
    let mut sales = BTreeMap::<_, Recipient>::new();
    for parcel in parcels {
        let consumer = parcel.order.consumer.as_ref();
        let person = consumer.map(|who| (who.name.to_lowercase(), who.email.to_lowercase()));
        let key = (first_of(&parcel.order).clone(), person);
        let Some(known) = sales.get_mut(&key) else {
            sales.insert(key, parcel);
            continue;
        };
        for added in parcel.goods {
            let is_same = |goods: &RecalledGoods| goods.name == added.name && goods.lot == added.lot;
            match known.goods.iter_mut().find(|goods| is_same(goods)) {
                Some(goods) => goods.count = goods.count + added.count,
                None => known.goods.push(added),
            }
        }
        if parcel.order.shipped_at > known.order.shipped_at {
            known.order = parcel.order;
        }
    }
    sales.into_values().collect()
}

/// The orders on the mailing lists of recalls that are under way.
pub(super) fn orders_to_reach(workspace: &Workspace) -> Result<BTreeSet<Subject>> {
    let mut orders = BTreeSet::new();
    for case in recall_cases::all(workspace)?
        .iter()
        .filter(|case| case.status() == RecallStatus::Open)
    {
        let page = recall::cases::page::read(workspace, &case.details.id)?;
        orders.extend(
            recipients(workspace, &page)?
                .into_iter()
                .map(|recipient| recipient.order.order),
        );
    }
    Ok(orders)
}

/// The languages in which the notice is needed. Belgium, Switzerland and Luxembourg have more than one.
fn languages(recipients: &[Recipient]) -> Vec<String> {
    let countries: BTreeSet<&str> = recipients
        .iter()
        .map(|recipient| recipient.order.sale.country.as_str())
        .collect();
    let mut all: BTreeSet<&str> = countries.iter().map(|country| language_of(country)).collect();
    for (country, further) in [("BE", "fr"), ("CH", "fr"), ("CH", "it"), ("LU", "de")] {
        if countries.contains(country) {
            all.insert(further);
        }
    }
    all.into_iter().map(str::to_owned).collect()
}

pub(super) fn summary(workspace: &Workspace, id: &str) -> Result<ParcelRecall> {
    let page = recall::cases::page::read(workspace, id)?;
    let recipients = by_sale(recipients(workspace, &page)?);
    let languages = languages(&recipients);
    let untranslated = languages
        .iter()
        .filter(|language| !Wording(language).is_translated(&page.summary.terms));
    let mut countries = BTreeSet::from_iter(recipients.iter().map(|recipient| recipient.order.sale.country.clone()));
    countries.retain(|country| language_of(country) == "en" && !ENGLISH.contains(&country.as_str()));
    let mut summary = ParcelRecall {
        in_english: Vec::from_iter(countries),
        untranslated: untranslated.cloned().collect(),
        languages,
        ..ParcelRecall::default()
    };
    let mut sales = BTreeSet::new();
    for Recipient { order, goods, .. } in &recipients {
        let consumer = order.consumer.as_ref();
        summary.untraced += u32::from(goods.iter().any(|goods| goods.lot.is_none()));
        summary.orders += u32::from(sales.insert(first_of(order)));
        summary.erased += u32::from(consumer.is_none());
        // Platforms mask addresses with `*`.
        summary.without_email +=
            u32::from(consumer.is_some_and(|who| !who.email.contains('@') || who.email.contains('*')));
    }
    Ok(summary)
}

/// A ZIP file with the notices and the mailing list. An erased consumer keeps a row, since the shop may still reach
/// them by the order's number.
pub(super) fn mailing(workspace: &Workspace, id: &str, language: &str) -> Result<GeneratedFile> {
    let language = parse_language(language)?;
    let page = recall::cases::page::read(workspace, id)?;
    if page.summary.status == RecallStatus::Withdrawn {
        return Err(ErrorCode::RecallWithdrawn.with("value", page.summary.number));
    }
    let mut recipients = by_sale(recipients(workspace, &page)?);
    if recipients.is_empty() {
        return Err(ErrorCode::RecallNoCustomer.into());
    }
    recipients.order_by_key(|recipient| language_of(&recipient.order.sale.country));
    let mut files = recall::cases::files::consumer_notices(workspace, &page, &languages(&recipients))?;
    let unknown = translate(language, "after-sale.list.lot-unknown", &[]);
    let row = |Recipient { shop, order, goods }| {
        let number = order.paid_sale().number.clone();
        let who = order.consumer.unwrap_or_default();
        let sale = order.sale;
        let wording = Wording(language_of(&sale.country));
        let goods = goods.iter().map(|RecalledGoods { count, name, lot }| {
            format!("{count} × {name} ({})", lot.as_ref().unwrap_or(&unknown))
        });
        let street = [who.company]
            .into_iter()
            .chain(who.street)
            .filter(|line| !line.is_empty());
        let cells = [
            who.email,
            who.name,
            wording.0.to_owned(),
            street.collect::<Vec<_>>().join(", "),
            who.postcode,
            who.town,
            sale.country,
            who.phone,
            in_language(&shop, language).to_owned(),
            number,
            sale.ordered_on,
            goods.collect::<Vec<_>>().join("; "),
        ];
        Vec::from(cells.map(Cell::Text))
    };
    let sheet = Sheet {
        title: translate(language, "recall.title", &[]),
        headers: COLUMNS
            .map(|name| translate(language, &format!("after-sale.list.{name}"), &[]))
            .into(),
        rows: recipients.into_iter().map(row).collect(),
    };
    let workbook = list_file::xlsx(&sheet).map_err(UserError::bad_reply)?;
    files.push(("consumers.xlsx".to_owned(), workbook));
    files.push(("consumers.csv".to_owned(), list_file::csv(&sheet, language)?));
    let name = file_name("recall-consumers", &page.summary.number, "zip");
    let archive = zip_files(files).map_err(UserError::bad_reply)?;
    Ok(GeneratedFile::inline(name, &archive))
}
