//! A parcel's H7 declaration, and the reasons why it cannot have one. H7 is the EU's reduced import declaration for low
//! values; H1 is the full one. Under IOSS the seller collects the import VAT at the sale. A tariff code has six digits
//! (HS) or ten (the EU's TARIC). Missing details are asked on the `Form`.

use super::entries::{Form, Rule, not_latin};
use super::exporter_address;
use super::items::{Item, Likeness, group};
use super::parcel::{Parcel, product_owner};
use super::route::Route;
use super::types::{ParcelCause, ParcelEntryGroup};
use base::error::{ErrorCode, Result};
use customs::cases::types::DeclarationCell;
use customs::export_declaration::retail::{elements, review_header, tidy};
use customs::filings::types::FilingFormat;
use customs::messages::eu::{self, Declaration, Element};
use customs::packs::{HS_DIGITS, Packs, TARIC_DIGITS};
use customs::trade_documents::{DeclarationDocument, NamedParty, TradeDocuments};
use formats::decimal::Decimal;
use formats::tax_numbers::{is_in_eu, vat_state};
use systems::customs::records::Regime;
use trade::consumers::is_ioss_number;
use trade::consumers::types::{Consumer, ConsumerOrder};

// The additional procedure codes that say how import VAT is paid.
const IOSS: &str = "F48";
const SPECIAL_ARRANGEMENTS: &str = "F49";
const STANDARD_VAT: &str = "F53";
// The codes that are proposed for the header.
const INDIRECT_REPRESENTATION: &str = "3";
const PRE_LODGED: &str = "D";
const DESIGNATED_LOCATION: &str = "A";
/// Alcohol and tobacco, by heading or chapter.
const EXCISE_GOODS: [&str; 7] = ["2203", "2204", "2205", "2206", "2207", "2208", "24"];
/// The qualifier of a location that is a customs office.
const AT_OFFICE: &str = "V";
const REFERENCE_CHARS: usize = 35;

/// The elements that all parcels share.
pub(super) struct Header {
    elements: Vec<Element>,
    office: String,
    pub(super) dispatch_country: String,
    pub(super) format: FilingFormat,
    pub(super) is_faulty: bool,
}

/// The entered country, unless a firm in the EU now sends from there and these parcels came from abroad.
fn dispatch_country(form: &mut Form<'_>, sent_from: &str) -> Result<String> {
    let firm = form.firm(ParcelEntryGroup::Import);
    let entered = form.value(&firm.about, "exporter_country", sent_from)?;
    let sends_inland = is_in_eu(&entered) && is_in_eu(&super::route::home_country(&form.pending)?);
    Ok(if sends_inland { sent_from.to_owned() } else { entered })
}

fn with_exporter_country<'a>(mut values: Vec<(&'a str, String)>, country: &str) -> Vec<(&'a str, String)> {
    for (_, value) in values.iter_mut().filter(|(name, _)| *name == "exporter_country") {
        country.clone_into(value);
    }
    values
}

impl Header {
    pub(super) fn ask(form: &mut Form<'_>, us: &NamedParty, sent_from: &str, packs: &Packs) -> Result<Self> {
        let firm = form.firm(ParcelEntryGroup::Import);
        // The header is asked for once and shared, so its faults are kept apart from those of the current parcel.
        let was_faulty = std::mem::take(&mut form.is_faulty);
        let office = form.value(&firm.about, "import_office", "")?;
        // Denmark's system, DMS, has its own layout, which also names a submitter.
        let layout = if office.starts_with("DK") { "dms" } else { "wco" };
        let is_danish = form.ask(&firm, "layout", layout, Rule::Choice(&["wco", "dms"]))? == "dms";
        let profile = us.address.as_deref().unwrap_or_default();
        let street = exporter_address::street(profile, sent_from);
        let entered = form.value(&firm.about, "exporter_address", profile)?;
        let [postcode, city] = exporter_address::locality(&entered, profile, sent_from);
        let is_at_office = form.value(&firm.about, "location_qualifier", AT_OFFICE)? == AT_OFFICE;
        let proposals = [
            ("exporter.name", us.name.as_deref()),
            ("exporter.address", Some(street.as_str())),
            ("exporter_postcode", Some(postcode.as_str())),
            ("exporter_city", Some(city.as_str())),
            ("exporter_country", Some(sent_from)),
            ("declarant_number", us.number.as_deref()),
            ("representative_status", Some(INDIRECT_REPRESENTATION)),
            ("representative_number", None),
            ("additional_type", Some(PRE_LODGED)),
            ("office", None),
            ("location_type", is_at_office.then_some(DESIGNATED_LOCATION)),
            ("location_qualifier", Some(AT_OFFICE)),
            ("location", is_at_office.then_some(office.as_str())),
            ("transport_document_type", None),
        ];
        let entry_name = |element: &str| element.replace('.', "_").replace("office", "import_office");
        let mut values = Vec::new();
        for (name, proposed) in proposals.into_iter().chain(is_danish.then_some(("submitter", None))) {
            let value = form.value(&firm.about, &entry_name(name), proposed.unwrap_or_default())?;
            values.push((name, value));
        }
        let dispatch_country = dispatch_country(form, sent_from)?;
        let elements = elements(with_exporter_country(values.clone(), &dispatch_country));
        let reviewed = review_header(elements.clone(), packs);
        for (name, value) in &values {
            let found = reviewed.iter().find(|element| element.name == *name);
            let codes: Vec<&str> = found
                .iter()
                .flat_map(|element| &element.codes)
                .map(String::as_str)
                .collect();
            form.show(&firm, &entry_name(name), value, &codes, || match *name {
                "exporter_country" if is_in_eu(&dispatch_country) => {
                    Some(ErrorCode::DeclarationInsideEu.with("value", value))
                }
                // The location defaults to the office, so a missing office is reported only once.
                "location" if is_at_office && *value == office => None,
                _ => not_latin(value).or_else(|| found?.problem.clone()),
            });
        }
        let is_faulty = form.is_faulty;
        form.is_faulty = was_faulty;
        let format = if is_danish {
            FilingFormat::Dms
        } else {
            FilingFormat::Wco
        };
        Ok(Self {
            elements,
            office,
            dispatch_country,
            format,
            is_faulty,
        })
    }

    pub(super) fn complete(
        &self,
        document: &DeclarationDocument,
        joined: &Joined,
        own: Vec<Element>,
    ) -> Result<Declaration> {
        let mut declaration = eu::write(&TradeDocuments {
            declaration: Some(document.clone()),
            ..TradeDocuments::default()
        })?;
        declaration.elements.extend(self.elements.iter().cloned().chain(own));
        for (item, line) in declaration.items.iter_mut().zip(&document.lines) {
            let euros = line.customs_value.and_then(|value| document.in_euros(value));
            item.extend(elements(
                euros.map(|euros| ("statistical_value", euros.rounded(2).to_string())),
            ));
        }
        for (listed, item) in declaration.items.iter_mut().zip(&joined.items) {
            item.list_identifiers(listed);
        }
        Ok(declaration)
    }
}

pub(super) fn importer(person: &Consumer, country: &str) -> Vec<Element> {
    let name = if person.name.is_empty() {
        &person.company
    } else {
        &person.name
    };
    elements([
        ("consignee.name", tidy(name)),
        ("consignee.address", tidy(&person.street.join(" "))),
        ("consignee_postcode", tidy(&person.postcode)),
        ("consignee_city", tidy(&person.town)),
        ("consignee_country", country.to_owned()),
    ])
}

/// The declaration without its parties, and what rules out H7. Even then it has what a broker needs.
pub(super) fn document(
    form: &mut Form<'_>,
    parcel: &Parcel<'_>,
    route: &Route,
    header: &Header,
    packs: &Packs,
) -> Result<(DeclarationDocument, Option<ParcelCause>)> {
    let sale = &parcel.order.sale;
    let mut document = parcel.document.clone();
    document.regime = Some(Regime::EuH7);
    document.order = document
        .order
        .filter(|number| number.chars().count() <= REFERENCE_CHARS);
    describe_goods(form, parcel, &mut document, packs)?;
    match h7_obstacle(form, &mut document, route, packs)? {
        None => {}
        Some(ParcelCause::AboveLimit) if declares_h1(form)? => {
            return Ok((super::full::document(form, parcel, document)?, None));
        }
        obstacle => return Ok((document, obstacle)),
    }
    let (procedure, ioss) = vat_scheme(form, parcel)?;
    document.ioss = ioss;
    // Without IOSS, a parcel must be declared in its member state of destination (Implementing Regulation (EU)
    // 2015/2447, Article 221(4)).
    if document.ioss.is_none() && !header.is_faulty && !header.office.starts_with(vat_state(&sale.country)) {
        return Ok((document, Some(ParcelCause::OtherState)));
    }
    set_procedure_and_taric(form, parcel, &mut document, &procedure, packs)?;
    Ok((document, None))
}

fn set_procedure_and_taric(
    form: &mut Form<'_>,
    parcel: &Parcel<'_>,
    document: &mut DeclarationDocument,
    procedure: &str,
    packs: &Packs,
) -> Result<()> {
    let needs_taric = packs.item_digits(document.regime, procedure, form.today) > HS_DIGITS;
    for (line, product) in document.lines.iter_mut().zip(&parcel.products) {
        line.procedures = vec![procedure.to_owned()];
        // Some carriers want ten digits without IOSS. China's last four are not the EU's, so nothing is proposed.
        if needs_taric || procedure != IOSS {
            let is_stated = needs_taric || !form.value(&product.subject, "taric", "")?.is_empty();
            let rule = if is_stated {
                Rule::Digits("6109100010")
            } else {
                Rule::Optional(TARIC_DIGITS)
            };
            let taric = form.ask(&product_owner(product), "taric", "", rule)?;
            if is_stated {
                line.tariff = Some(taric);
            }
        }
    }
    Ok(())
}

/// The items of a declaration.
#[derive(Default)]
pub(super) struct Joined {
    items: Vec<Item>,
    /// Whether some items are separate only because their names differ.
    could_be_fewer: bool,
}

/// Replaces the line of each product by one for each item.
pub(super) fn join_items(form: &mut Form<'_>, document: &mut DeclarationDocument, packs: &Packs) -> Result<Joined> {
    let procedure = document.lines.first().and_then(|line| line.procedures.first());
    let by_code = Likeness {
        digits: packs.item_digits(document.regime, procedure.map_or("", String::as_str), form.today),
        needs_same_name: false,
    };
    let firm = form.firm(ParcelEntryGroup::General);
    let likeness = Likeness {
        needs_same_name: form.ask(&firm, "alike", "name", Rule::Choice(&["name", "code"]))? != "code",
        ..by_code
    };
    let items = group(&document.lines, likeness);
    let could_be_fewer = group(&document.lines, by_code).len() < items.len();
    document.lines = (1..)
        .zip(&items)
        .map(|(number, item)| item.line(number, likeness))
        .collect();
    Ok(Joined { items, could_be_fewer })
}

/// What rules out H7 and IOSS for goods that are described. The document gets the rate that decides this.
pub(super) fn h7_obstacle(
    form: &mut Form<'_>,
    document: &mut DeclarationDocument,
    route: &Route,
    packs: &Packs,
) -> Result<Option<ParcelCause>> {
    document.euro = Some(form.rate(document.currency.as_deref().unwrap_or_default())?);
    let mut codes = document.lines.iter().filter_map(|line| line.tariff.as_ref());
    if codes.any(|code| EXCISE_GOODS.iter().any(|start| code.starts_with(start))) {
        return Ok(Some(ParcelCause::Excise));
    }
    if route.is_special_territory {
        return Ok(Some(ParcelCause::Territory));
    }
    let euros = document
        .goods
        .and_then(|goods| document.in_euros(goods))
        .unwrap_or_default();
    let limit = packs
        .eu
        .low_value
        .iter()
        .find(|limit| limit.rule.is_in_force(form.today));
    // Without a limit in force, no parcel qualifies.
    let is_above = limit.is_none_or(|limit| euros.rounded(2) > Decimal::from_minor(limit.cents, 2));
    Ok(is_above.then_some(ParcelCause::AboveLimit))
}

fn declares_h1(form: &mut Form<'_>) -> Result<bool> {
    let firm = form.firm(ParcelEntryGroup::General);
    Ok(form.ask(&firm, "above-limit", "broker", Rule::Choice(&["broker", "h1"]))? == "h1")
}

/// What the user should know of a declaration that is written.
pub(super) fn notices(order: &ConsumerOrder, document: &DeclarationDocument, joined: &Joined) -> Vec<ParcelCause> {
    let all = [
        (document.regime == Some(Regime::EuH1), ParcelCause::FullDeclaration),
        (
            // IOSS tells customs that VAT was collected, but this order shows none.
            document.ioss.is_some() && order.paid_sale().amounts.vat == 0,
            ParcelCause::NoVat,
        ),
        (joined.could_be_fewer, ParcelCause::AlikeItems),
    ];
    all.into_iter()
        .filter_map(|(applies, cause)| applies.then_some(cause))
        .collect()
}

/// The procedure code and IOSS number. A marketplace that has collected the VAT names its own number in the order.
pub(super) fn vat_scheme(form: &mut Form<'_>, parcel: &Parcel<'_>) -> Result<(String, Option<String>)> {
    let stated = parcel.order.sale.ioss.as_deref().unwrap_or_default();
    let mut words = stated.split(|c: char| !c.is_ascii_alphanumeric());
    if let Some(number) = words.find(|word| is_ioss_number(word)) {
        return Ok((IOSS.to_owned(), Some(number.to_owned())));
    }
    let shop = parcel.shop_owner();
    let own = parcel.shop.ioss.as_deref().unwrap_or_default();
    let procedure = form.ask(
        &shop,
        "vat",
        IOSS,
        Rule::Choice(&[IOSS, SPECIAL_ARRANGEMENTS, STANDARD_VAT]),
    )?;
    let number = (procedure == IOSS).then(|| form.ask(&shop, "ioss", own, Rule::Ioss));
    Ok((procedure, number.transpose()?))
}

pub(super) fn describe_goods(
    form: &mut Form<'_>,
    parcel: &Parcel<'_>,
    document: &mut DeclarationDocument,
    packs: &Packs,
) -> Result<()> {
    for ((line, product), un_number) in document.lines.iter_mut().zip(&parcel.products).zip(&parcel.un_numbers) {
        let owner = product_owner(product);
        let listed = &product.identifiers;
        let hs = product
            .view
            .hs
            .as_deref()
            .or(product.cell(DeclarationCell::Code).get(..HS_DIGITS));
        line.tariff = Some(match hs {
            Some(hs) => hs.to_owned(),
            None => form.ask(&owner, "eu-code", "", Rule::Digits("610910"))?,
        });
        let description = form.ask(&owner, "description", &product.description, Rule::Description(packs))?;
        line.description = Some(match un_number {
            Some(number) => format!("{description} (UN {number})"),
            None => description,
        });
        if line.origin.is_none() {
            line.origin = Some(form.ask(&owner, "made-in", "", Rule::Country)?);
        }
        let proposed = listed.manufacturer.as_deref().unwrap_or_default();
        line.manufacturer = Some(form.ask(&owner, "manufacturer", proposed, Rule::Text(64))?);
        line.merchant = listed.merchant.clone().or_else(|| line.item.clone());
        line.no_standard = Some(line.standard.is_none());
    }
    Ok(())
}
