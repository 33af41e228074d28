//! Combines a shipment's records, what is remembered and the user's input into a declaration.
//!
//! This is China's export declaration. Boxes (`B`) are the fields of the form's header, and cells (`C`) those of a
//! product's row. The filing has a line for each product and origin, so one row may cover several lines. Regime 0110 is
//! general trade; the others are e-commerce, which is declared by electronic messages (`ceb`). If the shipment has an
//! open export filing of ours, the result amends it.

use super::boxes::{self, count, grams};
use super::goods::{self, Known, Row};
use super::remembered::{FirmDeclaration, wire_name};
use super::types::{BoxNeed, DeclarationInput, DeclarationRow};
use super::{Issues, Prepared, form};
use crate::cases::earlier::earlier_declarations;
use crate::cases::filings::find_filing;
use crate::cases::form_details::{Boxes, Cells, boxes_of, text_of, unit_cells};
use crate::cases::source::{self, Line};
use crate::cases::trade_documents::{BorderSide, Cargo, DETAILS_FIELD, declaration_document, details_of};
use crate::cases::types::{
    AssumedGoods, DeclarationBox as B, DeclarationCell as C, DeclarationDetails, DeclaredProduct, FilingDraft,
};
use crate::cases::{ceb, codes, draft, units};
use crate::trade_documents::NO_TRANSPORT_DOCUMENT;
use crate::trade_documents::costs::{Costs, Terms};
use crate::trade_documents::{DeclarationDocument, DeclaredLine, Persons, TradeDocuments};
use crate::valuation::Valuation;
use ::goods::supply_chain::products::articles::units_fit;
use base::error::{ErrorCode, Result, UserError};
use formats::day::Day;
use formats::decimal::Decimal;
use formats::gazetteer::known_country;
use ledger::Subject;
use serde_json::{Value, json};
use systems::customs::records::Regime;
use systems::customs::view::{FilingStatus, FilingView};
use systems::shared::goods::Quantity;
use systems::shared::money::Prices;
use systems::{HasSubjectType, SubjectType};
use trade::papers::consignment;
use trade::papers::render::consignment::Consignment;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::records::details::DetailsReader;

/// The boxes that describe this shipment rather than our firm. An amendment copies them from the amended version,
/// unless the records state them.
const OF_THE_SHIPMENT: [B; 13] = [
    B::Transport,
    B::Bill,
    B::Conveyance,
    B::Contract,
    B::Licence,
    B::Documents,
    B::Remarks,
    B::PackageKind,
    B::PortCode,
    B::Packages,
    B::Gross,
    B::BrandType,
    B::Preference,
];

/// The boxes of a declaration.
pub(super) struct Head {
    /// The boxes that the user fills in, each with how much it is needed.
    pub(super) asked: Vec<(B, BoxNeed)>,
    boxes: Boxes,
    /// The consignor and its boxes to remember, if the input changes them.
    pub(super) changed: Option<(Subject, FirmDeclaration)>,
}

/// Everything that a declaration is made from.
struct Sources<'a> {
    workspace: &'a Workspace,
    reader: DetailsReader<'a>,
    input: &'a DeclarationInput,
    regime: Regime,
    cargo: &'a Cargo,
    consignment: Consignment,
    /// The details of the version that is amended.
    earlier: DeclarationDetails,
    /// The user stated the quantities of an unpacked shipment, in place of the ordered ones.
    has_own_quantities: bool,
}

/// Builds the declaration of a shipment, with whatever is wrong about it.
pub(crate) fn prepare(workspace: &Workspace, shipment: &Subject, input: &DeclarationInput) -> Result<Prepared> {
    if input.regime.is_some_and(|regime| !regime.is_chinese()) {
        return Err(UserError::relayed("format.regime").at("regime"));
    }
    let amends = open_filing(workspace, shipment, input.regime)?;
    let regime = input.regime.or(amends.as_ref().map(|filing| filing.declaration.regime));
    let (mut draft, mut cargo) = draft::prefill(workspace, shipment, BorderSide::China, regime, None)?;
    let earlier = match &amends {
        Some(filing) => details_of(workspace, filing)?.unwrap_or_default(),
        None => DeclarationDetails::default(),
    };
    let mut issues = Issues::default();
    let stated = stated_goods(input, amends.as_ref(), &earlier, &cargo.assumed, &mut issues);
    // The first draft assumed the ordered quantities, which the stated ones replace.
    if stated.is_some() {
        (draft, cargo) = draft::prefill(workspace, shipment, BorderSide::China, regime, stated.as_deref())?;
    }
    let sources = Sources {
        workspace,
        reader: DetailsReader::new(workspace)?,
        input,
        regime: draft.regime,
        cargo: &cargo,
        consignment: consignment::of_shipment(workspace, shipment)?,
        earlier,
        has_own_quantities: stated.is_some(),
    };
    // The boxes come first, since the rows read them, and both go into the filing's body and private fields.
    let head = sources.head()?;
    boxes::check(&head.boxes, &head.asked, &mut issues);
    let mut lines = source::lines(&sources.consignment, &cargo.goods);
    let rows = sources.rows(&mut lines, &head.boxes)?;
    let details = sources.details(&head.boxes, &rows);
    sources.write_body(&mut draft, &details, lines.as_mut_slice());
    write_addressing(&mut draft.body, input, amends.as_ref());
    let terms = sources.terms(amends.as_ref(), &mut issues)?;
    let declared = sources.write_private(&mut draft, &details, &lines, terms);
    check_consignment(&sources.consignment, &head.boxes, &mut issues);
    // The form and the remaining checks read the finished declaration, as they would read a signed one.
    let cargo = cargo.with_details(Some(details.clone()));
    let us = workspace.party().to_string();
    let documents = TradeDocuments {
        earlier: earlier_declarations(workspace, &declared, &us, None)?,
        ..cargo.documents_with_declaration(workspace, declared)?
    };
    let declared = documents.declaration.clone().unwrap_or_default();
    let form = form::build(&declared, &details);
    check_goods(&declared, &rows, form.items.len(), &mut issues);
    check_value(&declared, &mut issues);
    let reason = input.reason.as_deref().unwrap_or_default().trim().to_owned();
    if amends.is_some() && reason.is_empty() {
        issues.problems.push(ErrorCode::DeclarationMissing.at("reason"));
    }
    Ok(Prepared {
        draft,
        cargo,
        documents,
        amends: amends.map(|filing| (filing.subject, reason)),
        head,
        rows,
        form,
        issues,
    })
}

/// The quantities that were entered for an unpacked shipment, in this input or for the version that is amended.
/// `assumed` holds the ordered quantities, and is empty if none had to be assumed. `None` leaves the draft as it is.
fn stated_goods(
    input: &DeclarationInput,
    amends: Option<&FilingView>,
    earlier: &DeclarationDetails,
    assumed: &[AssumedGoods],
    issues: &mut Issues,
) -> Option<Vec<AssumedGoods>> {
    if assumed.is_empty() {
        return None;
    }
    let mut stated = input.quantities.clone().or_else(|| {
        let filing = amends.filter(|_| earlier.has_own_quantities == Some(true))?;
        let declared = filing.declaration.lines.iter().map(|line| AssumedGoods {
            product: line.product.clone(),
            quantity: line.quantity.clone(),
        });
        Some(declared.collect())
    })?;
    // The order may have changed since. A line that does not fit it is dropped with a warning, because an error would
    // keep the page from opening.
    stated.retain(|line| {
        let is_ordered = assumed
            .iter()
            .any(|ordered| ordered.product == line.product && units_fit(ordered.quantity.unit, line.quantity.unit));
        if !is_ordered {
            issues
                .warnings
                .push(ErrorCode::CustomsNotOrdered.with("value", names::number_of(&line.product)));
        }
        is_ordered
    });
    Some(stated)
}

/// Our export filing on the shipment that can still be amended, if it has this regime.
fn open_filing(workspace: &Workspace, shipment: &Subject, regime: Option<Regime>) -> Result<Option<FilingView>> {
    let state = workspace.pending().state(shipment)?;
    let subscribers = state.iter().flat_map(|state| state.subscribers());
    let is_ours = |subject: &&Subject| subject.is_a(SubjectType::Filing) && subject.owner() == Some(workspace.party());
    for subject in subscribers.filter(is_ours) {
        let filing = find_filing(workspace, subject)?;
        let is_open = filing.status.is_undecided() || filing.status == FilingStatus::Held;
        let own = filing.declaration.regime;
        if is_open && own.is_chinese() && regime.is_none_or(|regime| regime == own) {
            return Ok(Some(filing));
        }
    }
    Ok(None)
}

/// Sets the reference and the authority, which an amendment keeps. An empty authority in the input means none.
fn write_addressing(body: &mut Value, input: &DeclarationInput, amends: Option<&FilingView>) {
    if let Some(filing) = amends {
        body["number"] = json!(filing.number);
        body["declaration"]["authority"] = json!(filing.declaration.authority);
    } else if let Some(authority) = &input.authority {
        body["declaration"]["authority"] = json!((!authority.is_empty()).then_some(authority));
    }
}

impl Sources<'_> {
    /// Fills the header boxes from all sources, and works out which of the entered ones to remember.
    fn head(&self) -> Result<Head> {
        let mut recorded = source::recorded_boxes(&self.consignment);
        let mut proposed = source::proposed_boxes(&self.consignment);
        if self.regime != Regime::Cn0110 {
            // A shipment cannot record "by post", so in e-commerce the user may change the mode of transport.
            proposed.extend(recorded.remove_entry(&B::Transport));
        }
        let asked = boxes::asked(self.regime, &recorded);
        let entered = boxes::entered(&self.input.boxes, &asked);
        let consignor = names::subject_of(&self.cargo.shipment.consignor);
        let firm: FirmDeclaration = self.reader.read(&consignor)?.unwrap_or_default();
        let exit = text_of(&proposed, B::ExitPort);
        // What was entered for earlier e-commerce messages does not apply to general trade.
        let saved = ceb::saved_particulars(self.workspace)?.filter(|_| self.regime != Regime::Cn0110);
        let of_messages = saved.as_ref().map(boxes_of).unwrap_or_default();
        let mut earlier = self.earlier.boxes.clone();
        earlier.retain(|name, _| OF_THE_SHIPMENT.contains(name));
        let of_exit = firm.boxes_at(exit);
        // In rising precedence: what is remembered or proposed yields to what was entered for this shipment, and all
        // yield to the records, so that the declaration agrees with invoice and packing list.
        let layers = [
            &of_messages,
            &firm.boxes,
            &proposed,
            &of_exit,
            &earlier,
            &entered,
            &recorded,
        ];
        let mut boxes = boxes::resolve(self.regime, &layers);
        boxes.retain(|name, _| recorded.contains_key(name) || asked.iter().any(|(asked, _)| asked == name));
        let changed = firm.clone().with_entered(exit, &entered, &boxes);
        Ok(Head {
            changed: (changed != firm).then_some((consignor, changed)),
            asked,
            boxes,
        })
    }

    /// One row for each product. Net masses and origins that were entered go into `lines`.
    fn rows(&self, lines: &mut [Line], boxes: &Boxes) -> Result<Vec<Row>> {
        let goods = &self.cargo.goods;
        let mut products: Vec<Vec<usize>> = source::lines_by_product(goods).into_values().collect();
        products.sort_unstable();
        let earlier = self.earlier.cells_by_product();
        let mut rows = Vec::new();
        for line_indices in &products {
            let Some(first) = line_indices.first() else { continue };
            let product = &goods[*first].product.view;
            let unit = lines[*first].quantity.unit;
            let product_lines = || line_indices.iter().map(|at| &lines[*at]);
            // The user is asked for a net mass or an origin only where the records lack it.
            let mut lacking = Vec::new();
            if product_lines().any(|line| line.net.is_none()) {
                lacking.push(C::Net);
            }
            if product_lines().any(|line| line.origin.is_none()) {
                lacking.push(C::Origin);
            }
            let millionths =
                product_lines().fold(0_i64, |sum, line| sum.saturating_add(line.quantity.millionths_in(unit)));
            let shown = DeclarationRow {
                product: product.subject.clone(),
                number: product.number.clone(),
                quantity: Quantity::from_millionths(millionths, unit),
                cells: Cells::new(),
            };
            let known = Known {
                product,
                code: goods[*first].product.china_tariff(self.workspace)?,
                lacking,
                earlier: earlier.get(product.subject.as_str()).map(|cells| (*cells).clone()),
                stored: self.reader.read(&product.subject)?,
            };
            let mut row = Row::new(known, shown, self.input.goods.get(product.subject.as_str()), boxes);
            self.add_saved_units(&mut row)?;
            if row.lacking.contains(&C::Net) {
                source::spread(lines, line_indices, grams(row.cell(C::Net)), |line, part| {
                    line.net = part;
                });
            }
            for at in line_indices {
                lines[*at].origin.get_or_insert_with(|| row.cell(C::Origin).to_owned());
            }
            rows.push(row);
        }
        goods::share_units(&mut rows);
        Ok(rows)
    }

    /// Gives a row without statutory units (those in which China's tariff counts the goods) the units that were entered
    /// for earlier e-commerce messages.
    fn add_saved_units(&self, row: &mut Row) -> Result<()> {
        if row.cell(C::FirstUnit).is_empty() {
            let line = DeclaredLine {
                item: Some(row.shown.product.to_string()),
                tariff: Some(row.cell(C::Code).to_owned()),
                unit: Some(format!("{:?}", row.shown.quantity.unit)),
                ..DeclaredLine::default()
            };
            let saved = units::saved(self.workspace, &line)?;
            row.shown.cells.extend(saved.iter().flat_map(unit_cells));
        }
        Ok(())
    }

    fn details(&self, boxes: &Boxes, rows: &[Row]) -> DeclarationDetails {
        let product = |row: &Row| DeclaredProduct {
            product: row.shown.product.to_string(),
            cells: row.shown.cells.clone(),
        };
        DeclarationDetails {
            boxes: boxes.clone(),
            goods: rows.iter().map(product).collect(),
            has_own_quantities: self.has_own_quantities.then_some(true),
            pallets: source::pallets(&self.consignment.packing, count(text_of(boxes, B::Packages))),
        }
    }

    /// Writes the public part over the general draft, which keeps identifiers and certificates.
    fn write_body(&self, draft: &mut FilingDraft, details: &DeclarationDetails, lines: &mut [Line]) {
        let gross = grams(text_of(&details.boxes, B::Gross));
        // A filing needs a gross mass for each line. If one is missing or below the net mass, the total is divided in
        // proportion to the net masses.
        let nets: Option<Vec<i64>> = lines.iter().map(|line| line.net).collect();
        let is_unweighed = lines.iter().any(|line| line.gross < line.net);
        if is_unweighed
            && let Some(gross) = gross
            && let Some(nets) = nets
        {
            for (line, part) in lines.iter_mut().zip(source::split(gross, nets.into_iter())) {
                line.gross = Some(part).max(line.net);
            }
        }
        let declaration = &mut draft.body["declaration"];
        let waybill = self.cargo.documents.waybill.as_ref();
        let document = waybill.and_then(|waybill| waybill.number.as_ref());
        let document = document.or(details.boxes.get(&B::Bill));
        // General trade is often declared before the carrier has issued the document.
        let not_issued = (self.regime == Regime::Cn0110).then_some(NO_TRANSPORT_DOCUMENT);
        declaration["transport_document"] = json!(document.map(String::as_str).or(not_issued));
        declaration["packages"] = json!(count(text_of(&details.boxes, B::Packages)));
        declaration["gross_grams"] = json!(gross);
        let cells = details.cells_by_product();
        let written = declaration["lines"].as_array_mut().into_iter().flatten();
        for ((written, line), goods) in written.zip(&*lines).zip(&self.cargo.goods) {
            let cell = |cell: C| cells.get(goods.product.view.subject.as_str())?.get(&cell);
            written["tariff"] = json!(cell(C::Code));
            written["description"] = json!(cell(C::Name));
            written["origin"] = json!(line.origin);
            written["net_grams"] = json!(line.net);
            written["gross_grams"] = json!(line.gross);
        }
    }

    /// The Incoterm, and the costs as entered now or for the version before.
    fn terms(&self, amends: Option<&FilingView>, issues: &mut Issues) -> Result<Terms> {
        let mut costs = match amends {
            Some(filing) => declaration_document(self.workspace, filing)?.costs.unwrap_or_default(),
            None => Costs::new(),
        };
        for (cost, text) in &self.input.costs {
            costs.remove(cost);
            match Decimal::parse(text) {
                Ok(amount) => costs.extend([(*cost, amount)]),
                Err(_) if text.trim().is_empty() => {}
                Err(_) => {
                    let error = ErrorCode::DeclarationNumber.with("value", text);
                    issues.problems.push(error.at(&format!("costs.{}", wire_name(cost))));
                }
            }
        }
        Ok(Terms {
            incoterm: self.consignment.delivery.as_ref().map(|delivery| delivery.incoterm),
            costs,
        })
    }

    /// Writes the private fields, and returns the whole declaration as the checks read it.
    fn write_private(
        &self,
        draft: &mut FilingDraft,
        details: &DeclarationDetails,
        lines: &[Line],
        terms: Terms,
    ) -> DeclarationDocument {
        let mut take = |name: &str| draft.private.remove(name).unwrap_or_default();
        let ordered: Option<Prices> = base::json::from_value(take("values")).ok();
        let mut persons: Persons = base::json::from_value(take("persons")).unwrap_or_default();
        // The prices of the trade documents take precedence over those that the general draft took from the orders.
        let values = if self.consignment.lines.is_empty() {
            ordered
        } else {
            source::prices(&self.consignment, lines)
        };
        // The exporter is identified by its customs registration code, or else by its unified social credit code.
        let code = (details.boxes.get(&B::CustomsCode)).or(details.boxes.get(&B::CreditCode));
        if let (Some(exporter), Some(code)) = (&mut persons.exporter, code) {
            exporter.number = Some(code.clone());
        }
        let fields = [
            ("persons", json!(persons)),
            ("valuation", json!(terms)),
            ("values", json!(values)),
            (DETAILS_FIELD, json!(details)),
        ];
        let fields = fields.into_iter().filter(|(_, value)| !value.is_null());
        (draft.private).extend(fields.map(|(name, value)| (name.to_owned(), value)));
        let declared = DeclarationDocument::from_json(&draft.body["declaration"]);
        DeclarationDocument {
            number: draft.body["number"].as_str().map(str::to_owned),
            date: Some(Day::local(self.workspace.clock.now())),
            ..(declared.with_private_fields(values.as_ref(), Some(&persons))).with_terms(Some(terms))
        }
    }
}

/// Warns of a destination without a known country, and where the declaration departs from the plan or the invoices.
fn check_consignment(consignment: &Consignment, boxes: &Boxes, issues: &mut Issues) {
    if let Some(transport) = &consignment.transport {
        if known_country(&transport.to).is_none() {
            let warning = ErrorCode::DeclarationNoCountry.with("value", &transport.to.name);
            issues.warnings.push(warning);
        }
        // Mail may go by any mode.
        let declared = text_of(boxes, B::Transport);
        if let Some(planned) = transport.mode.map(codes::transport)
            && declared != planned
            && codes::mode_of(declared).is_some()
        {
            let warning = ErrorCode::DeclarationOtherTransport.with("value", planned);
            issues.warnings.push(warning.at("boxes.transport"));
        }
    }
    if consignment.differs_from_invoices {
        issues.warnings.push(ErrorCode::DeclarationOtherInvoice.into());
    }
}

fn check_goods(declared: &DeclarationDocument, rows: &[Row], items: usize, issues: &mut Issues) {
    let regime = declared.regime.unwrap_or(Regime::Cn0110);
    for (at, row) in rows.iter().enumerate() {
        let is_own = |line: &&DeclaredLine| line.item.as_deref() == Some(row.shown.product.as_str());
        if let Some(line) = declared.lines.iter().find(is_own) {
            row.check(at, line, regime, issues);
        }
    }
    if let Some((net, gross)) = declared.net.zip(declared.gross).filter(|(net, gross)| net > gross) {
        let error = ErrorCode::DeclarationGross.with("net", net).with("gross", gross);
        issues.problems.push(error);
    }
    if rows.is_empty() {
        issues.problems.insert(0, ErrorCode::DeclarationNoGoods.into());
    }
    // Only general trade is declared on the form itself, which holds a limited number of items.
    if regime == Regime::Cn0110 && items > form::MAX_ITEMS {
        let error = ErrorCode::DeclarationTooManyItems.with("found", items);
        issues.problems.insert(0, error.with("most", form::MAX_ITEMS));
    }
}

fn check_value(declared: &DeclarationDocument, issues: &mut Issues) {
    let Some(valuation) = Valuation::from_declared(declared) else {
        if !declared.lines.is_empty() {
            issues.problems.push(ErrorCode::DeclarationNoPrices.into());
        }
        return;
    };
    for cost in valuation.missing_costs() {
        let field = format!("costs.{}", wire_name(cost));
        // A cost that could not be parsed is missing too, but already has its problem.
        let is_reported = issues.problems.iter().any(|known| known.field.as_ref() == Some(&field));
        if !is_reported {
            issues.problems.push(ErrorCode::DeclarationCost.at(&field));
        }
    }
    // With all costs present, the value is missing only if the deductions leave nothing.
    if valuation.value.is_none() && valuation.missing_costs().next().is_none() {
        issues.problems.push(ErrorCode::DeclarationCostsExceed.into());
    }
}
