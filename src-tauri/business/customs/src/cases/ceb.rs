//! Exports a filing as the CEB (cross-border e-commerce) messages that China's customs client reads. The particulars
//! that are the same for all of a firm's consignments, such as platform and carrier, are saved in the local store.

use super::filings::find_filing;
use super::form_details::apply_details;
use super::goods::Goods;
use super::trade_documents::{BorderSide, Cargo, filed_documents, party_details};
use super::types::CebExport;
use super::{codes, fob, units};
use crate::checks::{Finding, FindingLevel};
use crate::messages::ceb::{Document, Message, Particulars, known_units, write};
use crate::trade_documents::{DeclaredLine, Measure, NamedParty, TradeDocuments};
use base::convert::{in_language, parse_subject};
use base::error::{Result, UserError};
use base::i18n::Language;
use base::replies::GeneratedFile;
use formats::day::Day;
use formats::decimal::Decimal;
use ledger::Subject;
use serde_json::json;
use systems::customs::records::Regime;
use systems::logistics::view::MovementKind;
use systems::shared::goods::{LocalText, PartyRef};
use trade::shipments::stated_route::stated_mode;
use workspace::open_ledger::Workspace;
use workspace::query::names::number_of;

pub(crate) const NAMESPACE: &str = "customs";
const PARTICULARS_KEY: &str = "ceb";
/// Maximum characters of the goods description on the waybill.
const MAX_WAYBILL_DESCRIPTION_CHARS: usize = 200;

/// Builds the messages. Given particulars are saved; without them the last ones are used.
pub(crate) fn export(workspace: &Workspace, filing: &Subject, entered: Option<Particulars>) -> Result<CebExport> {
    let (cargo, trade_documents) = filed_documents(workspace, &find_filing(workspace, filing)?)?;
    let particulars = match entered {
        Some(entered) => {
            let at = workspace.clock.now();
            let entered = Particulars { at, ..entered };
            save_particulars(workspace, &entered)?;
            Particulars {
                units: Some(units::load(workspace, &trade_documents)?),
                ..entered
            }
        }
        None => default_particulars(workspace, &cargo, &trade_documents)?,
    };
    let built = build_messages(&cargo, trade_documents, &particulars)?;
    Ok(CebExport {
        particulars,
        known_units: known_units().to_vec(),
        measures: built.measures,
        problems: [built.fob_errors, built.problems].concat(),
        files: built
            .documents
            .into_iter()
            .map(|document| GeneratedFile::inline(document.name, document.text.as_bytes()))
            .collect(),
    })
}

/// Finds the problems that would block the export of a declaration's messages, by building them. An incomplete FOB
/// value is left out, since the checks report it.
pub(super) fn export_obstacles(
    workspace: &Workspace,
    cargo: &Cargo,
    trade_documents: &TradeDocuments,
) -> Result<Vec<Finding>> {
    let regime = trade_documents
        .declaration
        .as_ref()
        .and_then(|declared| declared.regime);
    // General trade (0110) is declared on the form, and has no such messages.
    let is_ecommerce_export = regime.is_some_and(|regime| regime.is_chinese() && regime != Regime::Cn0110);
    if !is_ecommerce_export {
        return Ok(Vec::new());
    }
    let particulars = default_particulars(workspace, cargo, trade_documents)?;
    let built = build_messages(cargo, trade_documents.clone(), &particulars)?;
    let finding = |problem: UserError| Finding {
        check: "form",
        level: FindingLevel::Missing,
        reason: LocalText {
            en: Some(problem.message(Language::En)),
            zh: Some(problem.message(Language::Zh)),
            de: Some(problem.message(Language::De)),
        },
        field: problem.field.unwrap_or_default(),
        against: None,
        records: Vec::new(),
        rule: None,
    };
    Ok(built.problems.into_iter().map(finding).collect())
}

/// The messages that could be built, and the errors of the others.
struct BuiltMessages {
    documents: Vec<Document>,
    measures: Vec<Vec<Measure>>,
    /// Missing inputs of the FOB value; no message falls back to invoice prices.
    fob_errors: Vec<UserError>,
    problems: Vec<UserError>,
}

fn build_messages(
    cargo: &Cargo,
    mut trade_documents: TradeDocuments,
    particulars: &Particulars,
) -> Result<BuiltMessages> {
    let fob_errors = fob::convert_to_fob(&mut trade_documents);
    let mut found = Vec::new();
    let mut measures = Vec::new();
    if let Some(declared) = &mut trade_documents.declaration {
        found = units::fill_statutory_quantities(declared, particulars.units.as_deref().unwrap_or_default());
        measures = declared.lines.iter().map(|line| line.measures.clone()).collect();
    }
    if cargo.details.is_some() {
        use_units_of_form(&mut trade_documents);
    }
    let lacks_units = !found.is_empty();
    let trade_documents = adapt_for_ceb(cargo, trade_documents)?;
    let mut documents = Vec::new();
    for message in [Message::Order, Message::Waybill, Message::Declaration] {
        match write(message, &trade_documents, particulars) {
            Ok(document) => {
                if fob_errors.is_empty() {
                    documents.push(document);
                }
            }
            Err(errors) => {
                // Missing statutory units are reported where they are entered.
                let errors = errors
                    .into_iter()
                    .filter(|error| !(lacks_units && error.field.contains(".measures.")));
                found.extend(errors.map(UserError::from));
            }
        }
    }
    let mut problems = Vec::new();
    for problem in found {
        if !problems.contains(&problem) {
            problems.push(problem);
        }
    }
    Ok(BuiltMessages {
        documents,
        measures,
        fob_errors,
        problems,
    })
}

/// Counts declared and ordered goods in the units that the declaration's form shows.
fn use_units_of_form(documents: &mut TradeDocuments) {
    for line in documents
        .declaration
        .iter_mut()
        .flat_map(|declared| &mut declared.lines)
    {
        let Some(code) = codes::sales_unit(line, &line.measures) else {
            continue;
        };
        let ordered = documents.orders.iter_mut().flat_map(|order| &mut order.lines);
        for ordered in ordered.filter(|one| one.item == line.item && one.unit == line.unit) {
            ordered.unit = Some(code.clone());
        }
        line.unit = Some(code);
    }
}

/// Saves the particulars as defaults for the next export.
pub fn save_particulars(workspace: &Workspace, particulars: &Particulars) -> Result<()> {
    let mut common = particulars.clone();
    units::save(workspace, &common.units.take().unwrap_or_default())?;
    Ok(workspace.local_store.put(NAMESPACE, PARTICULARS_KEY, &json!(common))?)
}

/// The particulars that were saved last.
pub(crate) fn saved_particulars(workspace: &Workspace) -> Result<Option<Particulars>> {
    Ok(workspace.local_store.get_as(NAMESPACE, PARTICULARS_KEY)?)
}

/// The default particulars: the last ones used, updated from this consignment and the details of its declaration.
pub(crate) fn default_particulars(
    workspace: &Workspace,
    cargo: &Cargo,
    trade_documents: &TradeDocuments,
) -> Result<Particulars> {
    let us = party_details(
        &workspace.pending(),
        &PartyRef::Party(workspace.party()),
        BorderSide::China,
    )?;
    let saved = saved_particulars(workspace)?.unwrap_or_else(|| Particulars {
        at: workspace.clock.now(),
        sender: us.clone(),
        exchange: String::new(),
        platform: NamedParty::default(),
        carrier: NamedParty::default(),
        agent: us.clone(),
        producer: us,
        office: String::new(),
        border: String::new(),
        leaves: None,
        transport: None,
        by_post: None,
        port: String::new(),
        simplified: true,
        models: Vec::new(),
        units: None,
        zone: None,
    });
    let leg = cargo.shipment.legs.first();
    let movements = &cargo.shipment.movements;
    let departure = movements
        .iter()
        .find(|movement| movement.event == MovementKind::Departed);
    let leaves = departure
        .map(|departure| departure.at.time)
        .or(leg.and_then(|leg| leg.departs));
    let declared = trade_documents.declaration.iter().flat_map(|declared| &declared.lines);
    let goods = |line: &DeclaredLine| {
        let same = |goods: &&Goods| line.item.as_deref() == Some(goods.product.view.subject.as_str());
        cargo
            .goods
            .iter()
            .find(same)
            .map(brand_and_materials)
            .unwrap_or_default()
    };
    let mut particulars = Particulars {
        at: workspace.clock.now(),
        leaves: leaves.map(day_in_china),
        transport: stated_mode(&workspace.pending(), &cargo.shipment)?,
        by_post: None,
        models: declared.map(goods).collect(),
        units: Some(units::load(workspace, trade_documents)?),
        // The numbers in an account book are those of one declaration's lines.
        zone: None,
        ..saved
    };
    if let (Some(details), Some(declared)) = (&cargo.details, &trade_documents.declaration) {
        apply_details(&mut particulars, details, &declared.lines);
    }
    Ok(particulars)
}

/// Brand and materials, as the tariff of China asks for them.
fn brand_and_materials(goods: &Goods) -> String {
    let page = goods.product.listing_page.as_ref().map(|(_, page)| page);
    // 无品牌 means "no brand".
    let brand = page
        .and_then(|page| page.brand.clone())
        .unwrap_or_else(|| "无品牌".to_owned());
    let materials = page.into_iter().flat_map(|page| &page.materials);
    let material = materials.map(|material| {
        let name = in_language(&material.name, BorderSide::China.language());
        format!("{}%{name}", material.percent)
    });
    std::iter::once(brand).chain(material).collect::<Vec<_>>().join("|")
}

/// Adapts the trade documents for these messages: article numbers instead of subjects, unit prices, and the waybill's
/// goods description.
fn adapt_for_ceb(cargo: &Cargo, mut trade_documents: TradeDocuments) -> Result<TradeDocuments> {
    let use_article_number = |item: &mut Option<String>| -> Result<()> {
        let product = item.as_deref().map(parse_subject).transpose()?;
        *item = product.as_ref().map(number_of);
        Ok(())
    };
    for line in trade_documents.orders.iter_mut().flat_map(|order| &mut order.lines) {
        use_article_number(&mut line.item)?;
        line.price = unit_price(line.total, line.quantity);
    }
    let Some(declared) = &mut trade_documents.declaration else {
        return Ok(trade_documents);
    };
    // A profile may lack the number that was entered for the declaration.
    let exporter = declared.exporter.clone().unwrap_or_default();
    let sellers = trade_documents
        .orders
        .iter_mut()
        .filter_map(|order| order.seller.as_mut());
    for seller in sellers.filter(|seller| seller.number.is_none() && seller.name == exporter.name) {
        seller.number.clone_from(&exporter.number);
    }
    // The stated freight includes insurance.
    declared.insurance = declared.insurance.or(declared.freight.map(|_| Decimal::ZERO));
    for line in &mut declared.lines {
        use_article_number(&mut line.item)?;
        line.price = unit_price(line.total, line.quantity);
    }
    if let Some(waybill) = &mut trade_documents.waybill {
        let names = cargo.goods.iter().map(|goods| {
            let name = &goods.product.view.name;
            in_language(name, BorderSide::China.language())
        });
        let description: String = names
            .collect::<Vec<_>>()
            .join("、")
            .chars()
            .take(MAX_WAYBILL_DESCRIPTION_CHARS)
            .collect();
        waybill.description = Some(description).filter(|description| !description.is_empty());
        waybill.number = waybill.number.take().or_else(|| declared.transport_document.clone());
        waybill.gross = waybill.gross.or(declared.gross);
        waybill.packages = waybill.packages.or(declared.packages);
        waybill.freight = declared.freight;
        waybill.insurance = declared.insurance;
        waybill.currency.clone_from(&declared.currency);
    }
    Ok(trade_documents)
}

/// The unit price, to the five decimals that customs accept.
fn unit_price(total: Option<Decimal>, quantity: Option<Decimal>) -> Option<Decimal> {
    Some(total?.pro_rata(1.into(), quantity?).rounded(5))
}

/// Customs counts days in Beijing time, UTC+8.
fn day_in_china(time: ledger::Time) -> Day {
    Day::from_time(time.plus_millis(8 * 3_600_000))
}

#[cfg(test)]
mod tests {
    #[test]
    fn an_early_departure_has_the_day_of_beijing() {
        let days = ["2026-12-27T15:59:59.999Z", "2026-12-27T22:25:00.000Z"]
            .map(|time| super::day_in_china(time.parse().unwrap()).to_string());
        assert_eq!(days, ["2026-12-27", "2026-12-28"]);
    }
}
