//! Finds our filings that no longer agree with their shipment, invoices and products.
//!
//! A declarant may state other figures on purpose, so a difference counts only if packing, prices or invoices have
//! changed since the filing's newest version. A corrected origin reaches Home from its lot: if every filing depended on
//! its lots, each packing would have all earlier filings derived again.

use super::filings::{find_filing, load_filings, shipment_orders};
use super::import_form::newest_record;
use super::trade_documents::details_of;
use super::{goods, source};
use base::error::Result;
use base::i18n::{Language, translate};
use ledger::{DAY_MILLIS, Subject};
use print::format::LocaleFormat;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use systems::customs::view::{FilingStatus, FilingView};
use systems::shared::annotation::Annotation;
use systems::shared::goods::{LocalText, PartyRef, Quantity};
use systems::shared::money::{Money, Prices};
use systems::supply_chain::records::ProductDefined;
use systems::view::OrderView;
use systems::{HasSubjectType, KindId, Payload, SubjectType};
use trade::papers::consignment::values;
use trade::papers::issued::{affected_subjects, shipments_of_lot};
use trade::papers::render::consignment::{Quantities, are_same_goods, is_same_quantity, sum_by_product};
use trade::wording::{Languages, in_each_language};
use workspace::hooks::effects::{effect_message, prices_total};
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::system::HomeColumn;
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::query::timeline::DecodedRecord;
use workspace::query::{names, shipments, timeline};
use workspace::read_model::Derivation;
use workspace::reads::if_on_this_device;
use workspace::records::details::{self, Details, Merge};
use workspace::records::private::read_private_field;
use workspace::signing::plan::Plan;
use workspace::signing::review::sign_changes;
use workspace::signing::types::{SignResult, SigningEffect};

/// How long after a filing Home reports a corrected tariff code.
const RECENT_MILLIS: i64 = 60 * DAY_MILLIS;

/// Pairs of the declared value and the value that the records give now, in that order. Saved as sealed details of the
/// filing, they are the differences that the declarant has settled with customs.
#[derive(Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Differences {
    /// By article number.
    quantities: Vec<(String, Option<Quantity>, Option<Quantity>)>,
    /// With the invoiced freight.
    value: Option<[Money; 2]>,
    /// By lot.
    origins: Vec<(Subject, [String; 2])>,
    /// Tariff codes, by article number.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    codes: BTreeSet<(String, [String; 2])>,
}

impl Details for Differences {
    const NAME: &'static str = "settled_differences";
    const KIND: fn(Annotation) -> Payload = Payload::CustomsAnnotated;
    // If a merge keeps the wrong version, the filing is merely reported again.
    const MERGE: Merge = Merge::Latest;
}

impl Differences {
    /// The carton number of each lot in `origins`.
    fn lot_numbers(&self, pending: &PendingView<'_>) -> Result<Vec<String>> {
        self.origins
            .iter()
            .map(|(lot, _)| names::shown_number(pending, lot))
            .collect()
    }

    fn lines(&self, language: Language, lot_numbers: &[String]) -> Vec<String> {
        let line = |what: &str, [declared, now]: [String; 2]| {
            translate(
                language,
                "filings.outdated.line",
                &[("what", what), ("declared", &declared), ("now", &now)],
            )
        };
        let quantity = |quantity: &Option<Quantity>| {
            quantity.as_ref().map_or("0".to_owned(), |quantity| {
                Languages::only(language).quantity_text(quantity)
            })
        };
        let format = LocaleFormat::new(language);
        let money = |money: &Money| format.money(money.amount, &money.currency);
        let value = self
            .value
            .iter()
            .map(|both| line(&format.message("value"), both.each_ref().map(money)));
        let goods = self
            .quantities
            .iter()
            .map(|(article, declared, now)| line(article, [declared, now].map(quantity)));
        let origins = self.origins.iter().zip(lot_numbers).map(|((_, both), number)| {
            let what = format.translate("lot-number", &[("number", number.as_str())]);
            line(&what, both.each_ref().map(|code| format.country(code)))
        });
        let codes = self.codes.iter().map(|(article, both)| line(article, both.clone()));
        value.chain(goods).chain(origins).chain(codes).collect()
    }
}

fn is_packing(decoded: &DecodedRecord) -> bool {
    matches!(decoded.payload.voided().unwrap_or(&decoded.payload), Payload::Packed(_))
}

/// Whether it is an invoice, a credit note, a step in changing an order, or the void of one of these.
fn changes_value(decoded: &DecodedRecord) -> bool {
    matches!(
        decoded.payload.voided().unwrap_or(&decoded.payload),
        Payload::Invoiced(_) | Payload::Credited(_) | Payload::ChangeOffered(_) | Payload::ChangeAnswered(_)
    )
}

fn corrected_origin<'a>(decoded: &'a DecodedRecord, lot: &Subject) -> Option<&'a String> {
    match &decoded.payload {
        Payload::GoodsCorrected(body) if body.about == *lot => body.origin.as_ref(),
        _ => None,
    }
}

/// The newest correction of a lot's origin.
fn origin_correction(pending: &PendingView<'_>, lot: &Subject) -> Result<Option<DecodedRecord>> {
    let waiting = pending.unconfirmed(lot)?;
    let confirmed = timeline::history_of_kinds(pending.workspace, lot, &[KindId::GoodsCorrected])?;
    Ok(confirmed
        .into_iter()
        .chain(waiting)
        .rfind(|decoded| corrected_origin(decoded, lot).is_some()))
}

/// A product's present tariff or HS code, if it has replaced one that agreed with the declared code.
fn corrected_code(pending: &PendingView<'_>, product: &Subject, declared: &str) -> Result<Option<String>> {
    let kinds = [KindId::ProductDefined, KindId::ProductAmended];
    let mut records = timeline::history_of_kinds(pending.workspace, product, &kinds)?;
    records.extend(pending.unconfirmed(product)?);
    let versions = Vec::from_iter(records.iter().filter_map(|decoded| decoded.payload.product()));
    // Codes differ in length, so 850440 agrees with 8504409590. One that never agreed was declared on purpose.
    let agrees = |code: &str| code.starts_with(declared) || declared.starts_with(code);
    let corrected = |code_of: fn(&ProductDefined) -> Option<&str>| {
        let now = code_of(versions.last()?).filter(|now| !agrees(now))?;
        let has_agreed = versions.iter().any(|version| code_of(version).is_some_and(agrees));
        has_agreed.then(|| now.to_owned())
    };
    Ok(corrected(|version| version.tariff.as_deref()).or_else(|| corrected(|version| version.hs.as_deref())))
}

/// The orders or filings that are attached to a shipment.
fn subscribers(pending: &PendingView<'_>, shipment: &Subject, subject_type: SubjectType) -> Result<Vec<Subject>> {
    let state = pending.state(shipment)?;
    let all = state.iter().flat_map(|state| state.subscribers());
    Ok(all.filter(|subject| subject.is_a(subject_type)).cloned().collect())
}

/// One of our filings that is in force.
struct Filed<'a> {
    pending: &'a PendingView<'a>,
    view: &'a FilingView,
    shipment: Subject,
    /// Its newest version.
    version: DecodedRecord,
}

impl<'a> Filed<'a> {
    /// `None` if the filing is another firm's, was withdrawn or refused, or its newest version is not found.
    fn read(pending: &'a PendingView<'a>, view: &'a FilingView) -> Result<Option<Self>> {
        let has_lapsed = matches!(view.status, FilingStatus::Withdrawn | FilingStatus::Refused);
        if has_lapsed || view.owner != pending.workspace.party().to_string() {
            return Ok(None);
        }
        let newest = newest_record(view);
        let history = pending.history(&view.subject)?;
        let version = history
            .into_iter()
            .find(|decoded| Some(decoded.stored.record.id()) == newest);
        Ok(version.map(|version| Self {
            pending,
            view,
            shipment: view.shipment.clone(),
            version,
        }))
    }

    /// Whether `change` was signed or confirmed after the filing's newest version.
    fn precedes(&self, change: &DecodedRecord) -> bool {
        let filed = &self.version.stored;
        let change = &change.stored;
        change.height > filed.height || change.record.claimed() > filed.record.claimed()
    }

    /// The later records of the shipment and its orders, voids included.
    fn later_records(&self) -> Result<Vec<DecodedRecord>> {
        let mut records = Vec::new();
        for subject in subscribers(self.pending, &self.shipment, SubjectType::Order)?
            .iter()
            .chain([&self.shipment])
        {
            records.extend(self.pending.unconfirmed(subject)?);
            records.extend(timeline::signed_history(self.pending.workspace, subject)?);
        }
        records.retain(|decoded| self.precedes(decoded));
        Ok(records)
    }

    /// The goods of a shipment without packages: those that its delivery names, else what is left of its orders. `None`
    /// if that guess is no measure, because the declarant stated its own quantities or we are the buyer.
    fn unpacked_goods(&self, orders: &[OrderView]) -> Result<Option<Quantities>> {
        let mut lines = goods::lines_from_delivery(self.pending, &self.shipment)?;
        if lines.is_empty() {
            let us = PartyRef::Party(self.pending.workspace.party());
            let details = details_of(self.pending.workspace, self.view)?.unwrap_or_default();
            if details.has_own_quantities == Some(true) || orders.iter().any(|order| order.buyer == us) {
                return Ok(None);
            }
            let assumed = goods::left_of_orders(self.pending, &self.shipment, orders)?;
            lines = goods::lines_from_assumed(self.pending, &assumed)?;
        }
        Ok(Some(source::quantities(&lines)))
    }

    /// Whether our receipt has found just these goods.
    fn has_arrived(&self, declared: &Quantities) -> Result<bool> {
        let arrived = goods::lines_from_receipt(self.pending, &self.shipment)?;
        Ok(are_same_goods(&source::quantities(&arrived), declared))
    }

    /// The declared tariff codes that their products no longer have.
    fn corrected_codes(&self) -> Result<BTreeSet<(String, [String; 2])>> {
        let mut codes = BTreeSet::new();
        for line in &self.view.declaration.lines {
            let now = if_on_this_device(corrected_code(self.pending, &line.product, &line.tariff))?.flatten();
            codes.extend(now.map(|now| (names::number_of(&line.product), [line.tariff.clone(), now])));
        }
        Ok(codes)
    }

    /// The differences in quantities and value.
    fn figures(&self) -> Result<Differences> {
        let pending = self.pending;
        let later = self.later_records()?;
        let mut found = Differences::default();
        let is_repacked = later
            .iter()
            .any(|decoded| is_packing(decoded) && decoded.stored.record.subjects().contains(&self.shipment));
        if !is_repacked && !later.iter().any(changes_value) {
            return Ok(found);
        }
        let packages = shipments::shipment_view(pending, &self.shipment)?.packages;
        let orders = shipment_orders(pending, &self.shipment)?;
        let declared = sum_by_product(
            self.view
                .declaration
                .lines
                .iter()
                .map(|line| (&line.product, &line.quantity)),
        );
        // What the shipment holds. Unless it was repacked, the declared goods stand if it has packages or our receipt
        // has found just these goods; then only their value can differ.
        let held = if is_repacked {
            source::quantities(&goods::lines_from_packages(pending, &self.shipment, &packages)?)
        } else if !packages.is_empty() || self.has_arrived(&declared)? {
            declared.clone()
        } else {
            // Goods may be declared before they are packed.
            self.unpacked_goods(&orders)?.unwrap_or_else(|| declared.clone())
        };
        for product in declared.keys().chain(held.keys()).collect::<BTreeSet<_>>() {
            let declared = declared.get(product);
            let held = held.get(product);
            if !declared
                .zip(held)
                .is_some_and(|(declared, held)| is_same_quantity(declared, held))
            {
                found
                    .quantities
                    .push((names::number_of(product), declared.cloned(), held.cloned()));
            }
        }
        let declared = read_private_field::<Prices>(pending.workspace, &self.version.stored.record.id(), "values")?;
        let now = if_on_this_device(values::of_goods(pending, &self.shipment, &orders, &held))?
            .flatten()
            .and_then(|values| {
                let goods: Option<i64> = held.keys().map(|product| values.products.get(product).copied()).sum();
                Some(Money {
                    amount: goods? + values.freight,
                    currency: values.currency,
                })
            });
        let totals = declared.map(prices_total).zip(now);
        found.value = totals.filter(|(declared, now)| declared != now).map(<[Money; 2]>::from);
        Ok(found)
    }

    /// The figures, and the codes and origins that were corrected since.
    fn differences(&self) -> Result<Differences> {
        let mut found = self.figures()?;
        found.codes = self.corrected_codes()?;
        let packages = shipments::shipment_view(self.pending, &self.shipment)?.packages;
        let contents = packages
            .iter()
            .flat_map(|package| &package.contents)
            .map(|content| &content.subject);
        for lot in contents
            .filter(|goods| goods.is_a(SubjectType::Lot))
            .collect::<BTreeSet<_>>()
        {
            let correction = origin_correction(self.pending, lot)?.filter(|decoded| self.precedes(decoded));
            let now = correction.as_ref().and_then(|decoded| corrected_origin(decoded, lot));
            let Some((now, state)) = now.zip(self.pending.state(lot)?) else {
                continue;
            };
            let mut lines = self.view.declaration.lines.iter();
            // A lot links to its product, so this is a line of that product with another origin.
            let other = lines.find(|line| line.origin != *now && state.links().contains(&line.product));
            found
                .origins
                .extend(other.map(|line| (lot.clone(), [line.origin.clone(), now.clone()])));
        }
        Ok(found)
    }

    /// The differences that were not yet settled with customs, if any.
    fn unsettled(&self, mut found: Differences) -> Result<Option<Differences>> {
        if found == Differences::default() {
            return Ok(None);
        }
        let settled = if_on_this_device(details::read(self.pending.workspace, &self.view.subject))?;
        let settled: Differences = settled.flatten().unwrap_or_default();
        found
            .quantities
            .retain(|quantity| !settled.quantities.contains(quantity));
        found.origins.retain(|origin| !settled.origins.contains(origin));
        found.codes.retain(|code| !settled.codes.contains(code));
        found.value = found.value.filter(|value| Some(value) != settled.value.as_ref());
        Ok(Some(found).filter(|found| *found != Differences::default()))
    }
}

fn find(pending: &PendingView<'_>, view: &FilingView) -> Result<Option<Differences>> {
    Filed::read(pending, view)?.map_or(Ok(None), |filed| filed.unsettled(filed.differences()?))
}

/// Describes the unsettled differences, one in each line. `agreed` lists the aspects that the checks found in order.
/// Those that differ here are removed from it, since the checks compare only with the order.
pub(super) fn describe(
    pending: &PendingView<'_>,
    view: &FilingView,
    agreed: &mut Vec<&'static str>,
) -> Result<Option<LocalText>> {
    let Some(found) = find(pending, view)? else {
        return Ok(None);
    };
    agreed.retain(|aspect| match *aspect {
        "value" => found.value.is_none(),
        "quantity" => found.quantities.is_empty(),
        "origin" => found.origins.is_empty(),
        _ => true,
    });
    let lots = found.lot_numbers(pending)?;
    Ok(Some(in_each_language(|language| {
        found.lines(language, &lots).join("\n")
    })))
}

/// Puts an outdated filing on Home. Origins are left to `derive_lot`.
pub(super) fn derive(derivation: &Derivation<'_>, view: &FilingView) -> Result<()> {
    let Some(filed) = Filed::read(derivation.pending, view)? else {
        return Ok(());
    };
    let mut found = filed.figures()?;
    found.codes = filed.corrected_codes()?;
    // A new edition of the tariff changes codes too, and must not bring every earlier filing to Home.
    let recent_until = filed.version.stored.record.claimed().plus_millis(RECENT_MILLIS);
    if !found.codes.is_empty() && derivation.is_past(recent_until) {
        found.codes.clear();
    }
    if filed.unsettled(found)?.is_some() {
        derivation.add_task(HomeColumn::Now, home_entry("filing-outdated", None, None, &[]));
    }
    Ok(())
}

/// Lists the filings that state the former origin of our lot.
pub(super) fn derive_lot(derivation: &Derivation<'_>) -> Result<()> {
    let pending = derivation.pending;
    let lot = derivation.subject;
    if !derivation.is_ours() || origin_correction(pending, lot)?.is_none() {
        return Ok(());
    }
    for shipment in shipments_of_lot(pending, lot)? {
        let filings = subscribers(pending, &shipment, SubjectType::Filing)?;
        for view in load_filings(derivation.workspace, filings)? {
            if find(pending, &view)?.is_some_and(|found| found.origins.iter().any(|(known, _)| known == lot)) {
                let mut entry = home_entry(
                    "filing-origin",
                    None,
                    None,
                    &[("lot", names::shown_number(pending, lot)?)],
                );
                entry.subject = Some(view.subject);
                derivation.add_task(HomeColumn::Now, entry);
            }
        }
    }
    Ok(())
}

/// Notes the present differences as settled with customs, since a released filing cannot be amended in Sealroad. A
/// further change reports the filing again.
pub(super) fn settle(workspace: &Workspace, filing: &Subject) -> Result<SignResult> {
    let pending = workspace.pending();
    let view = find_filing(workspace, filing)?;
    let Some(filed) = Filed::read(&pending, &view)? else {
        return Ok(SignResult { records: Vec::new() });
    };
    let found = filed.differences()?;
    sign_changes(workspace, vec![details::change(workspace, filing, &found)?])
}

/// Names the filings that a correction outdates.
pub(super) fn explain(correction: &Plan) -> Result<Vec<SigningEffect>> {
    let pending = correction.after().pending();
    let mut effects = Vec::new();
    for shipment in affected_subjects(correction)?
        .iter()
        .filter(|subject| subject.is_a(SubjectType::Shipment))
    {
        let filings = subscribers(&pending, shipment, SubjectType::Filing)?;
        for view in load_filings(correction.after(), filings)? {
            let Some(found) = find(&pending, &view)? else { continue };
            // A filing that already differed in the same way is not this correction's doing.
            if find(&correction.before().pending(), &view)?.as_ref() != Some(&found) {
                let lots = found.lot_numbers(&pending)?;
                let first =
                    in_each_language(|language| found.lines(language, &lots).into_iter().next().unwrap_or_default());
                effects.push(
                    effect_message("consequence.filing-outdated", [("what", first)]).with_value("number", &view.number),
                );
            }
        }
    }
    Ok(effects)
}
