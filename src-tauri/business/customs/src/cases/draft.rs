//! Prefills a customs declaration from the order, shipment and trace. Each cell cites its source record, and missing
//! values are listed.
//!
//! A *regime* is the kind of declaration, such as the EU's H1 or China's 0110. The *side* is the border at which it is
//! made: export from China or import into Europe. *Persons* are the exporter and consignee, kept in a private field.

use super::enclosed::EnclosedFields;
use super::goods::creating_record_id;
use super::trade_documents::{BorderSide, Cargo, party_details};
use super::types::{AssumedGoods, ExportModes, FilingDraft, PrefilledCell};
use super::{import_form, precedents, rule_files, source};
use crate::duty::modes::{Sale, choose_export_modes};
use crate::messages;
use crate::packs::{Buyer, Packs};
use crate::trade_documents::{Certificate, NamedParty, Persons};
use crate::valuation::Basis;
use ::goods::supply_chain::products::articles::Articles;
use base::convert::in_language;
use base::error::{ErrorCode, Result, UserError};
use formats::day::Day;
use formats::decimal::Decimal;
use formats::gazetteer::known_country;
use formats::tax_numbers::is_in_eu;
use ledger::{Hash, Party, Subject};
use node::RowQuery;
use serde_json::{Value, json};
use systems::customs::records::Regime;
use systems::customs::view::FilingView;
use systems::marketplace::records::Identifiers;
use systems::parties::records::Role;
use systems::shared::goods::{LocalText, PartyRef, Quantity};
use systems::shared::money::Prices;
use systems::{HasSubjectType, Payload, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::query::view_types::View;
use workspace::query::{names, numbering};
use workspace::reads::if_on_this_device;
use workspace::records::compose::PrivateValues;
use workspace::records::private::read_private_field;

/// Maximum characters of a local reference number (LRN).
const MAX_REFERENCE_CHARS: usize = 22;
const MAX_DESCRIPTION_CHARS: usize = 512;
/// The additional procedure code of an import whose VAT is paid through the Import One-Stop Shop.
const IOSS_PROCEDURE: &str = "F48";
/// Maximum certificates per line.
const MAX_CERTIFICATES: usize = 8;

/// Builds a prefilled declaration.
struct DraftBuilder<'a> {
    workspace: &'a Workspace,
    pending: PendingView<'a>,
    cargo: Cargo,
    regime: Regime,
    side: BorderSide,
    /// The newest record that packed goods.
    packing: Option<Hash>,
    cells: Vec<PrefilledCell>,
    missing: Vec<String>,
    /// The references of our pending and rejected filings.
    reserved: Vec<String>,
}

/// Prefills a declaration for a shipment; without a regime, picks the one that fits our country and the sale.
pub(crate) fn draft_declaration(
    workspace: &Workspace,
    shipment: &Subject,
    regime: Option<Regime>,
    goods: Option<&[AssumedGoods]>,
) -> Result<FilingDraft> {
    let side = match regime {
        Some(regime) => BorderSide::from_regime(regime),
        None => home_side(workspace, &workspace.party())?,
    };
    let (draft, cargo) = prefill(workspace, shipment, side, regime, goods)?;
    if side == BorderSide::Europe {
        refuse_export_from_eu(&cargo)?;
    }
    Ok(draft)
}

/// Goods that start in the EU and end outside it need an export declaration, and the EU's regimes here are all imports.
/// A route within the EU passes, since goods may be moved on before they are cleared.
fn refuse_export_from_eu(cargo: &Cargo) -> Result<()> {
    let legs = &cargo.shipment.legs;
    let from = legs.first().and_then(|leg| known_country(&leg.from));
    let to = legs.last().and_then(|leg| known_country(&leg.to));
    match from.zip(to) {
        Some((from, to)) if is_in_eu(&from) && !is_in_eu(&to) => {
            let error = ErrorCode::CustomsLeavesEu.at("shipment");
            Err(error.with("from", from).with("to", to))
        }
        _ => Ok(()),
    }
}

/// Like [`draft_declaration`], at a given border. The draft has a line for each of the cargo's goods.
pub(crate) fn prefill(
    workspace: &Workspace,
    shipment: &Subject,
    side: BorderSide,
    regime: Option<Regime>,
    goods: Option<&[AssumedGoods]>,
) -> Result<(FilingDraft, Cargo)> {
    let us = workspace.party();
    let mut cargo = Cargo::find(workspace, shipment, side, &EnclosedFields::default())?;
    if let Some(goods) = goods {
        cargo.state_goods(workspace, goods)?;
    }
    let sent = source::quantities(&cargo.goods).into_iter();
    let mut sent: Vec<(String, Quantity)> = sent
        .map(|(product, quantity)| (names::number_of(&product), quantity))
        .collect();
    // An import declares what has arrived. The quantities that were sent are shown only if the receipt replaces them.
    let follows_receipt = side == BorderSide::Europe && cargo.follow_receipt(workspace, None)?;
    if !follows_receipt {
        sent.clear();
    }
    let packs = rule_files::packs(workspace)?;
    let regime = match regime {
        Some(regime) => regime,
        None => default_regime(&packs, &cargo, side, sold_to_consumers(workspace, &cargo)?),
    };
    let pending = workspace.pending();
    let mut builder = DraftBuilder {
        packing: newest_packing(&pending, shipment)?,
        workspace,
        pending,
        cargo,
        regime,
        side,
        cells: Vec::new(),
        missing: Vec::new(),
        reserved: numbering::unconfirmed_numbers(workspace, SubjectType::Filing)?,
    };
    let own_filings = precedents::of_shipment(&builder.pending, shipment, side)?;
    let previous = builder.previous_persons(&own_filings)?;
    let persons = builder.draft_persons(&previous)?;
    let values = builder.line_prices();
    let authorities = border_authorities(workspace, &us, side)?;
    let body = builder.draft_body(&us, persons.ioss.is_some(), &authorities, &packs)?;
    let mut private = PrivateValues::new();
    if side == BorderSide::Europe {
        let form = import_form::propose(workspace, &builder.cargo, regime, &persons, &own_filings)?;
        private.insert(import_form::FIELD.to_owned(), json!(form));
    }
    private.insert("persons".to_owned(), json!(persons));
    // Only a regime that declares a customs value needs the Incoterm, which says what costs the price includes.
    if let Some(incoterm) = Basis::for_regime(regime).and(builder.cargo.incoterm()) {
        private.insert("valuation".to_owned(), json!({ "incoterm": incoterm }));
    }
    if let Some(values) = values {
        private.insert("values".to_owned(), json!(values));
    }
    let draft = FilingDraft {
        regime,
        body,
        private,
        ways: export_modes(&builder.cargo, Day::local(workspace.clock.now()), &packs),
        sent,
        assumed: builder.cargo.assumed.clone(),
        cells: builder.cells,
        missing: builder.missing,
    };
    Ok((draft, builder.cargo))
}

fn newest_packing(pending: &PendingView<'_>, shipment: &Subject) -> Result<Option<Hash>> {
    let history = pending.history(shipment)?;
    let packing = history
        .iter()
        .rfind(|decoded| matches!(decoded.payload, Payload::Packed(_)));
    Ok(packing.map(|decoded| decoded.stored.record.id()))
}

/// The border at which a party declares or decides: China's for a party based there, otherwise Europe's.
fn home_side(workspace: &Workspace, party: &Party) -> Result<BorderSide> {
    let country = names::row(workspace, &Subject::party(party))?.country;
    Ok(match country.as_deref() {
        Some("CN") => BorderSide::China,
        _ => BorderSide::Europe,
    })
}

/// Whether all buyers are consumers. No record says so: a buyer is taken for a consumer only if it has no business
/// identifier and no other role, and its order grants a right of withdrawal. In doubt H1 is proposed, which fits any
/// import.
fn sold_to_consumers(workspace: &Workspace, cargo: &Cargo) -> Result<bool> {
    for order in &cargo.shipment_orders {
        let buyer = workspace.pending().view(&names::subject_of(&order.buyer))?;
        let is_private_person = matches!(buyer, Some(View::Party(buyer) | View::Partner(buyer))
            if buyer.profile.identifiers.is_empty() && buyer.profile.roles == [Role::Buyer]);
        if !is_private_person || order.periods.as_ref().is_none_or(|periods| periods.withdrawal == 0) {
            return Ok(false);
        }
    }
    Ok(!cargo.shipment_orders.is_empty())
}

/// Sales to consumers go under China's retail mode 9610 and, up to the low-value limit, under the EU's reduced data set
/// H7. All else is general trade (0110) or a full declaration (H1).
fn default_regime(packs: &Packs, cargo: &Cargo, side: BorderSide, consumers: bool) -> Regime {
    let orders = &cargo.documents.orders;
    let is_in_euros = orders.iter().all(|order| order.currency.as_deref() == Some("EUR"));
    let worth: Option<Decimal> = orders.iter().map(|order| order.goods).sum();
    let is_low_value = |worth: Decimal| {
        let limits = packs.eu.low_value.iter();
        limits
            .map(|limit| Decimal::from_minor(limit.cents, 2))
            .any(|max| worth <= max)
    };
    match side {
        BorderSide::China if consumers => Regime::Cn9610,
        BorderSide::China => Regime::Cn0110,
        BorderSide::Europe if consumers && is_in_euros && worth.is_some_and(is_low_value) => Regime::EuH7,
        BorderSide::Europe => Regime::EuH1,
    }
}

/// The export modes that fit each kind of sale. The declarant chooses, since no record states the kind.
fn export_modes(cargo: &Cargo, day: Day, packs: &Packs) -> Vec<ExportModes> {
    let orders = &cargo.documents.orders;
    let is_in_yuan = orders.iter().all(|order| order.currency.as_deref() == Some("CNY"));
    let worth: Option<Decimal> = orders.iter().map(|order| order.goods).sum();
    // The modes' value limits are in fen (0.01 yuan), so a value in another currency counts as unknown.
    let fen = worth
        .filter(|_| is_in_yuan && !orders.is_empty())
        .and_then(|worth| worth.to_minor(2));
    let sales = [Buyer::Business, Buyer::Consumer, Buyer::Warehouse]
        .into_iter()
        .flat_map(|buyer| [true, false].map(|online| Sale { buyer, online, fen }));
    let ways = |sale: Sale| ExportModes {
        sale,
        ways: choose_export_modes(&sale, day, packs),
    };
    sales.map(ways).collect()
}

/// Members of the alliance that decide as authorities at that border.
pub(crate) fn border_authorities(workspace: &Workspace, us: &Party, side: BorderSide) -> Result<Vec<Party>> {
    let query = RowQuery {
        type_filter: vec![SubjectType::Alliance],
        chip: "authority".to_owned(),
        limit: u32::MAX,
        now: workspace.clock.now().to_string(),
        ..RowQuery::default()
    };
    let members = workspace.node.rows(&query)?.rows;
    let mut found = Vec::new();
    for party in members.iter().filter_map(|member| member.number.parse::<Party>().ok()) {
        if party != *us && home_side(workspace, &party)? == side {
            found.push(party);
        }
    }
    Ok(found)
}

impl DraftBuilder<'_> {
    /// Records a cell's source, or that its value is missing.
    fn track_cell(&mut self, cell: &str, record: Option<Hash>, known: bool) {
        let path = format!("declaration.{cell}");
        if !known {
            self.missing.push(path);
            return;
        }
        self.cells.push(PrefilledCell {
            code: messages::element_name(self.regime, cell).map(str::to_owned),
            cell: path,
            record: record.map(|record| record.to_string()),
        });
    }

    /// The persons entered in our earlier filings, newest first.
    fn previous_persons(&self, own_filings: &[FilingView]) -> Result<Vec<Persons>> {
        let at_same_border = own_filings
            .iter()
            .filter(|filing| BorderSide::from_regime(filing.declaration.regime) == self.side);
        let mut found = Vec::new();
        for filing in at_same_border {
            let Some(record) = import_form::newest_record(filing) else {
                continue;
            };
            if let Some(persons) = read_private_field::<Persons>(self.workspace, &record, "persons")? {
                found.push(import_form::without_other_firms(
                    self.workspace,
                    filing,
                    persons,
                    &self.cargo,
                )?);
            }
        }
        Ok(found)
    }

    /// Exporter and consignee from their profiles, with gaps filled from our earlier filings for a firm of the same
    /// name.
    fn draft_persons(&mut self, previous: &[Persons]) -> Result<Persons> {
        let consignor = self.cargo.shipment.consignor.clone();
        let consignee = self.cargo.shipment.consignee.clone();
        let mut person = |who: &PartyRef, cell: &str, in_role: fn(&Persons) -> Option<&NamedParty>| {
            let mut person = party_details(&self.pending, who, self.side)?;
            let source = creating_record_id(&self.pending, &names::subject_of(who))?;
            let profile_has_address = person.address.is_some();
            let filed_before = previous
                .iter()
                .filter_map(in_role)
                .find(|filed_before| filed_before.name == person.name);
            if let Some(filed_before) = filed_before.cloned() {
                person.number = person.number.or(filed_before.number);
                person.phone = person.phone.or(filed_before.phone);
                person.address = person.address.or(filed_before.address);
            }
            self.track_cell(&format!("{cell}.name"), source, person.name.is_some());
            self.track_cell(
                &format!("{cell}.address"),
                // An address from an earlier filing must not cite the profile as its source.
                source.filter(|_| profile_has_address),
                person.address.is_some(),
            );
            Ok::<_, UserError>(person)
        };
        let exporter = person(&consignor, "exporter", |persons| persons.exporter.as_ref())?;
        let consignee = person(&consignee, "consignee", |persons| persons.consignee.as_ref())?;
        // H7 is also for a firm's low-value imports, such as our own purchase or that of a firm with an EORI number.
        let is_for_us = self.cargo.shipment.consignee == PartyRef::Party(self.workspace.party());
        let is_firm = (is_for_us || consignee.number.is_some()) && !sold_to_consumers(self.workspace, &self.cargo)?;
        let is_consumer = match self.regime {
            Regime::EuH7 => !is_firm,
            regime => matches!(regime, Regime::Cn9610 | Regime::Cn1210),
        };
        Ok(Persons {
            exporter: Some(exporter),
            consignee: Some(consignee),
            consumer: Some(is_consumer),
            euro: None,
            // The number for the Import One-Stop Shop applies only to low-value imports.
            ioss: previous
                .iter()
                .find_map(|persons| persons.ioss.clone())
                .filter(|_| self.regime == Regime::EuH7),
        })
    }

    /// The line values from the invoices, or else from the orders; `None` if prices are not disclosed to us.
    fn line_prices(&mut self) -> Option<Prices> {
        let values = self.cargo.values.as_ref();
        let prices = values.and_then(|values| source::line_prices(values, &self.cargo.goods));
        let record = values
            .and_then(|values| values.invoice)
            .or_else(|| self.cargo.documents.orders.first()?.record);
        for at in 0..self.cargo.goods.len() {
            self.track_cell(&format!("lines.{at}.total"), record, prices.is_some());
        }
        prices
    }

    fn draft_body(&mut self, us: &Party, has_ioss_number: bool, authorities: &[Party], packs: &Packs) -> Result<Value> {
        let waybill = self.cargo.documents.waybill.clone().unwrap_or_default();
        let lines: Vec<Value> = (0..self.cargo.goods.len())
            .map(|at| self.draft_line(at, has_ioss_number))
            .collect::<Result<_>>()?;
        let packed_gross: Option<i64> = self.cargo.goods.iter().map(|line| line.gross).sum();
        let gross = waybill.gross.and_then(|gross| gross.to_minor(3)).or(packed_gross);
        self.track_cell("transport_document", waybill.record, waybill.number.is_some());
        self.track_cell("packages", self.packing, waybill.packages.is_some());
        self.track_cell("gross", self.packing, gross.is_some());
        // Where there is one authority there is no choice.
        let authority = match authorities {
            [only] => Some(only.to_string()),
            _ => None,
        };
        Ok(json!({
            "number": self.unused_reference(us),
            "shipment": self.cargo.shipment.subject,
            "declaration": {
                "regime": self.regime,
                "authority": authority,
                "transport_document": waybill.number,
                "packages": waybill.packages,
                "gross_grams": gross,
                "lines": lines,
                "rules": packs.edition(self.regime, Day::local(self.workspace.clock.now())),
            },
        }))
    }

    /// One line of goods. Its cells cite the records that defined the product, listed it, made the lot or packed it.
    fn draft_line(&mut self, at: usize, has_ioss_number: bool) -> Result<Value> {
        let line = &self.cargo.goods[at];
        let product = &line.product.view;
        let page = line.product.listing_page.as_ref();
        let listed_identifiers = page.map(|(_, page)| page.identifiers.clone()).unwrap_or_default();
        let supplier_article = self.supplier_article(&product.number)?;
        let uses_our_article = supplier_article.is_none();
        let identifiers = Identifiers {
            merchant: supplier_article
                .or(listed_identifiers.merchant)
                .or_else(|| Some(product.number.clone())),
            manufacturer: listed_identifiers.manufacturer,
            standard: listed_identifiers.standard.or_else(|| product.gtin.clone()),
        };
        let description = goods_description(&product.name, product.description.as_ref(), self.side);
        let valid = self.cargo.documents.certificates.iter().filter(|certificate| {
            certificate.is_valid_on(Day::local(self.workspace.clock.now()))
                && covers_product(certificate, &product.subject)
        });
        let mut certificates: Vec<String> = valid.filter_map(|certificate| certificate.number.clone()).collect();
        certificates.sort_unstable();
        certificates.truncate(MAX_CERTIFICATES);
        let product_record = line.product.record;
        let listing_record = page.map(|(record, _)| *record);
        let lot_record = line.record;
        // H1 needs the EU's longer tariff code; the others start from the product's HS code.
        let tariff = match self.regime {
            Regime::EuH1 => line.product.eu_tariff(&self.pending)?,
            _ => product.hs.clone(),
        };
        let gross = line.gross.or_else(|| self.gross_of_only_line());
        let cells = [
            ("tariff", product_record, tariff.is_some()),
            ("description", product_record, !description.is_empty()),
            ("origin", lot_record.or(listing_record), line.origin.is_some()),
            ("quantity", self.packing.or(lot_record), true),
            ("net", product_record, line.net.is_some()),
            ("gross", self.packing, gross.is_some()),
            (
                "merchant",
                listing_record.or(product_record).filter(|_| uses_our_article),
                true,
            ),
            ("manufacturer", listing_record, identifiers.manufacturer.is_some()),
        ];
        let body = json!({
            "product": product.subject,
            "tariff": tariff,
            "description": description,
            "origin": line.origin,
            "quantity": line.quantity,
            "net_grams": line.net,
            "gross_grams": gross,
            "procedures": if has_ioss_number { vec![IOSS_PROCEDURE] } else { Vec::new() },
            "identifiers": identifiers,
            "certificates": certificates,
        });
        for (name, record, known) in cells {
            self.track_cell(&format!("lines.{at}.{name}"), record, known);
        }
        Ok(body)
    }

    /// The supplier's article number for our product, if we buy from a partner and it has exactly one. The merchant's
    /// product identifier (C127) is that of the seller.
    fn supplier_article(&self, product_number: &str) -> Result<Option<String>> {
        let shipment = &self.cargo.shipment;
        let PartyRef::Partner(partner) = &shipment.consignor else {
            return Ok(None);
        };
        let is_purchase = self
            .cargo
            .shipment_orders
            .iter()
            .any(|order| order.seller == shipment.consignor);
        if !is_purchase || shipment.consignee != PartyRef::Party(self.workspace.party()) {
            return Ok(None);
        }
        let mut articles = if_on_this_device(Articles::read(self.workspace, partner))?
            .unwrap_or_default()
            .0;
        articles.retain(|(_, our_number)| our_number == product_number);
        Ok(match articles.as_slice() {
            [(their_number, _)] => Some(their_number.clone()),
            _ => None,
        })
    }

    /// The only line of an import weighs what the shipment weighs.
    fn gross_of_only_line(&self) -> Option<i64> {
        if self.side != BorderSide::Europe || self.cargo.goods.len() != 1 {
            return None;
        }
        self.cargo.documents.waybill.as_ref()?.gross?.to_minor(3)
    }

    /// An unused reference from the shipment's number and the regime. Empty, for the user to fill, if 99 are taken.
    fn unused_reference(&self, us: &Party) -> String {
        let plain = |c: char| if c.is_ascii_alphanumeric() { c } else { '-' };
        let number: String = self.cargo.shipment.number.chars().map(plain).collect();
        for attempt in 1..100 {
            let end = match attempt {
                1 => format!("-{}", self.regime.code()),
                _ => format!("-{}-{attempt}", self.regime.code()),
            };
            let reference = format!(
                "{}{end}",
                number.get(..MAX_REFERENCE_CHARS - end.len()).unwrap_or(&number)
            );
            let taken = SubjectType::Filing
                .subject(us, &reference)
                .map(|subject| self.workspace.node.entry(&subject));
            if matches!(taken, Ok(Ok(None))) && !self.reserved.contains(&reference) {
                return reference;
            }
        }
        String::new()
    }
}

/// The name and description of the goods, in the language of that side.
pub(crate) fn goods_description(name: &LocalText, more: Option<&LocalText>, side: BorderSide) -> String {
    let language = side.language();
    let more = more.map(|more| in_language(more, language)).unwrap_or_default();
    let separator = match side {
        BorderSide::China => "，",
        BorderSide::Europe => ", ",
    };
    let parts = [in_language(name, language), more];
    let parts: Vec<&str> = parts.into_iter().filter(|part| !part.is_empty()).collect();
    parts.join(separator).chars().take(MAX_DESCRIPTION_CHARS).collect()
}

/// Whether a certificate is on this ledger and covers the product.
fn covers_product(certificate: &Certificate, product: &Subject) -> bool {
    let number = certificate.number.as_deref().unwrap_or_default();
    let is_on_ledger = number.is_a(SubjectType::Certificate);
    is_on_ledger && certificate.covers.iter().any(|covered| covered == product.as_str())
}
