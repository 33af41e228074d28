//! Declares a selection of parcels at two borders: the export from China (procedure 9610, sent as CEB messages) and the
//! import into the EU (data set H7 for low values, else H1). A *box* is one physical parcel; it may hold several orders
//! and is declared under its *lead* order. An *exception* says why an order is left out or needs attention. The `Form`
//! collects the details that the user enters once, and is *faulty* while the present box lacks one. A preview makes the
//! same checks as the run that writes files.

use super::boxes::{self, ParcelBox};
use super::dangerous_goods::Inspector;
use super::declared::{self, UNDECLARED_UNDER_WAY, checksum};
use super::draft::{ALL_MESSAGES, Content, Draft, Export, Import, Purpose};
use super::entries::{Form, Owner, Rule};
use super::import::{self, Header, Joined};
use super::parcel::{Parcel, ParcelReader};
use super::postal::PostalReader;
use super::route::{Route, home_country, usual_dispatch_country};
use super::types::{
    ParcelBorder as Border, ParcelCause as Cause, ParcelDeclarations, ParcelDeclareMode as Mode, ParcelDeclared,
    ParcelEntryGroup, ParcelException, ParcelStated, ParcelWritten,
};
use super::{export, full, sheet};
use crate::selection::CHUNK;
use base::error::{ErrorCode, Result, UserError};
use base::i18n::translate;
use customs::cases::receipts::parcels as receipts;
use customs::cases::types::DeclarationBox;
use customs::data_sets::types::{AnsweredMessage, CustomsOutcome};
use customs::export_declaration::retail::{our_firm, review_header};
use customs::filings::element_label;
use customs::messages::ceb::{self, Part};
use customs::packs::Packs;
use customs::trade_documents::NamedParty;
use formats::decimal::Decimal;
use formats::list_file::Cell;
use formats::tax_numbers::is_in_eu;
use ledger::Subject;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use systems::customs::records::Regime;
use trade::consumers;
use trade::consumers::types::{ConsumerOrder, ParcelStage};
use workspace::open_ledger::Workspace;
use workspace::query::names::number_of;
use workspace::query::parallel::read_each;

/// What a run leaves to be written.
#[derive(Default)]
pub(super) struct Output {
    pub(super) summary: ParcelDeclarations,
    pub(super) written: Vec<ParcelWritten>,
    /// The shipments of the parcels that are due.
    pub(super) shipments: Vec<Subject>,
    /// Orders, waybills and lists.
    pub(super) messages: [Vec<Part>; 3],
    pub(super) files: Vec<(String, Vec<u8>)>,
    pub(super) declared_rows: Vec<Vec<Cell>>,
    pub(super) full_rows: Vec<Vec<Cell>>,
    /// Of parcels that cannot have an H7.
    pub(super) broker_rows: Vec<Vec<Cell>>,
}

struct Run<'a> {
    form: Form<'a>,
    mode: Mode,
    purpose: Purpose,
    packs: &'a Packs,
    borders: &'a [Border],
    boxes: BTreeMap<DeclarationBox, String>,
    us: NamedParty,
    header: Option<Arc<Header>>,
    parcels: ParcelReader,
    inspector: Inspector<'a>,
    /// By order.
    routes: BTreeMap<Subject, Route>,
    order_numbers: export::OrderNumbers,
    exceptions: Exceptions,
    output: Output,
}

/// The orders that share a key are listed as one exception. The fields' order is that of the list.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct ExceptionKey {
    cause: Cause,
    border: Option<Border>,
    detail: String,
}

#[derive(Default)]
struct Exceptions {
    orders: BTreeMap<ExceptionKey, BTreeSet<Subject>>,
}

impl Exceptions {
    fn add(&mut self, order: &ConsumerOrder, cause: Cause, border: Option<Border>, detail: &str) {
        let key = ExceptionKey {
            cause,
            border,
            detail: detail.to_owned(),
        };
        self.orders.entry(key).or_default().insert(order.order.clone());
    }

    fn add_at_both_borders(&mut self, order: &ConsumerOrder, cause: Cause) {
        self.add(order, cause, None, "");
    }

    fn add_box(&mut self, packed: &ParcelBox, cause: Cause) {
        for order in packed.orders() {
            self.add_at_both_borders(order, cause);
        }
    }
}

pub(super) fn run(workspace: &Workspace, orders: Option<&[Subject]>, mode: Mode, purpose: Purpose) -> Result<Output> {
    let mut form = Form::new(workspace)?;
    let packs = customs::cases::packs(workspace)?;
    let scopes = Rule::Choice(&["both", "export", "import"]);
    let scope = form.ask(&form.firm(ParcelEntryGroup::General), "scope", "both", scopes)?;
    // The broker's sheet covers imports only, whichever borders the firm has chosen to declare itself.
    let borders = Border::in_scope(if mode == Mode::Broker { "import" } else { &scope });
    let mut selected: BTreeSet<Subject> = orders.into_iter().flatten().cloned().collect();
    // Without a selection, the run takes every parcel under way that lacks a declaration.
    if orders.is_none() {
        for border in borders {
            selected.extend(UNDECLARED_UNDER_WAY.subjects(workspace, border.target())?);
        }
    }
    let mut exceptions = Exceptions::default();
    let consignments = read_boxes(&form, selected, &mut exceptions)?;
    let boxes_per_number = count_by_tracking_number(&consignments);
    let (boxes, us) = our_firm(&form.pending)?;
    let mut run = Run {
        inspector: Inspector::new(&form.pending, form.language),
        form,
        mode,
        purpose,
        packs: &packs,
        borders,
        boxes,
        us,
        header: None,
        parcels: ParcelReader::default(),
        routes: BTreeMap::new(),
        order_numbers: export::OrderNumbers::default(),
        exceptions,
        output: Output::default(),
    };
    let pending = run.form.pending.clone();
    let is_sent = |packed: &&ParcelBox| {
        !matches!(
            packed.lead.stage,
            ParcelStage::Cancelled | ParcelStage::ShippedElsewhere
        )
    };
    for chunk in Vec::from_iter(consignments.iter().filter(is_sent)).chunks(CHUNK) {
        let known = read_each(chunk, |packed| {
            let declared = ParcelDeclared::standing(&pending, &packed.lead)?;
            Ok((packed.route_with(&pending, &declared)?, declared))
        })?;
        let mut drafts = Vec::new();
        for (packed, (route, declared)) in chunk.iter().zip(known) {
            run.routes.insert(packed.lead.order.clone(), route);
            let shares_number = boxes_per_number.get(&packed.lead.numbers.tracking) > Some(&1);
            drafts.extend(run.draft_declarations(packed, declared, shares_number)?);
        }
        run.write(drafts)?;
    }
    run.add_postal_entries(&consignments)?;
    run.add_dispatch_entry()?;
    Ok(run.finish())
}

/// The boxes of these orders, each once. An order whose sealed details have not reached this computer becomes an
/// exception, so that it does not stop the others.
fn read_boxes(form: &Form<'_>, selected: BTreeSet<Subject>, exceptions: &mut Exceptions) -> Result<Vec<ParcelBox>> {
    let pending = &form.pending;
    let mut add_unread = |order: &Subject, error: UserError| {
        if error.code != ErrorCode::DetailsNotHere {
            return Err(error);
        }
        let key = ExceptionKey {
            cause: Cause::Format,
            border: None,
            detail: error.message(form.language),
        };
        exceptions.orders.entry(key).or_default().insert(order.clone());
        Ok(())
    };
    let selected = Vec::from_iter(selected);
    let mut singles = Vec::new();
    let orders = read_each(&selected, |order| Ok(consumers::require(pending, order)))?;
    for (subject, order) in selected.iter().zip(orders) {
        match order {
            Ok(order) => singles.push(ParcelBox::new(order, Vec::new())),
            Err(error) => add_unread(subject, error)?,
        }
    }
    let mut by_lead = BTreeMap::new();
    for (single, packed) in singles.iter().zip(boxes::complete(pending, &singles)?) {
        match packed {
            Ok(packed) => by_lead.extend([(packed.lead.order.clone(), packed)]),
            Err(error) => add_unread(&single.lead.order, error)?,
        }
    }
    Ok(by_lead.into_values().collect())
}

/// The number of shipped boxes with each tracking number. Two boxes with one number cannot be declared.
fn count_by_tracking_number(boxes: &[ParcelBox]) -> BTreeMap<&Option<String>, u32> {
    let mut counts = BTreeMap::new();
    for packed in boxes.iter().filter(|packed| packed.lead.shipment.is_some()) {
        *counts.entry(&packed.lead.numbers.tracking).or_default() += 1;
    }
    counts
}

/// What keeps an order from being declared at either border.
fn obstacle(order: &ConsumerOrder, shares_number: bool) -> Option<Cause> {
    let is_cancelled = order.sale.is_cancelled || order.paid_sale().is_cancelled;
    let obstacles = [
        (order.shipment.is_none(), Cause::NotShipped),
        (order.is_lot_unknown(), Cause::LotUnknown),
        (order.consumer.is_none(), Cause::Erased),
        (is_cancelled, Cause::Cancelled),
        (order.numbers.tracking.is_none(), Cause::NoTracking),
        (shares_number, Cause::SharedTracking),
    ];
    obstacles
        .into_iter()
        .find_map(|(applies, cause)| applies.then_some(cause))
}

/// Whether a declaration stays open because of this cause. The other causes only inform the user.
const fn is_blocking(cause: Cause) -> bool {
    !matches!(
        cause,
        Cause::Held
            | Cause::FullDeclaration
            | Cause::Changed
            | Cause::DeclaredApart
            | Cause::JoinedOrders
            | Cause::AlikeItems
            | Cause::NoVat
            | Cause::OutsideEu
            | Cause::Erased
            | Cause::InsideEu
            | Cause::PartlyInsideEu
            | Cause::Arrived
    )
}

impl Run<'_> {
    /// Asks for the details of a box's declarations that are due, and returns those that lack none.
    fn draft_declarations<'b>(
        &mut self,
        packed: &'b ParcelBox,
        mut declared: ParcelDeclared,
        shares_number: bool,
    ) -> Result<Vec<Draft<'b>>> {
        let order = &packed.lead;
        let mut drafts = Vec::new();
        self.output.summary.declared_before += u32::from(declared.export.is_some() || declared.import.is_some());
        let mut rejected = Vec::new();
        for own in packed.orders() {
            rejected.extend(self.add_receipts(own, &declared)?);
        }
        let due = self.due_borders(packed, &mut declared, !rejected.is_empty())?;
        if due.is_empty() {
            return Ok(drafts);
        }
        // This and `PartlyInsideEu` only warn: the parcel is still declared.
        if self.mode == Mode::New && declared::has_arrived(order) {
            self.exceptions.add_at_both_borders(order, Cause::Arrived);
        }
        if self.add_obstacle(packed, shares_number) {
            return Ok(drafts);
        }
        if let Err(reason) = self.inspector.of_box(packed)? {
            self.exceptions.add(order, Cause::DangerousGoods, None, &reason);
            return Ok(drafts);
        }
        self.output
            .shipments
            .extend(packed.orders().filter_map(|own| own.shipment.clone()));
        self.form.is_faulty = false;
        let parcel = self.parcels.read(&mut self.form, packed)?;
        if parcel.has_eu_stock && declared.sent_from.is_none() {
            self.exceptions.add_at_both_borders(order, Cause::PartlyInsideEu);
        }
        // A detail that both declarations need stops both. One that only the export needs must not stop the import.
        let lacks_common_details = self.form.is_faulty;
        for border in due {
            self.form.is_faulty = lacks_common_details;
            let known = declared.at(border);
            let last_stated = known.as_ref().and_then(|known| known.stated.as_ref());
            let checksum = checksum(self.form.pending.workspace, packed, border)?;
            let repeated = last_stated.filter(|_| self.mode == Mode::Rejected);
            // Only a declaration that we made can be amended, and a rejected amendment is repeated as an amendment.
            let is_change =
                (self.mode == Mode::Amend && last_stated.is_some()) || repeated.is_some_and(|stated| stated.is_change);
            // Customs reject a message that they have already, so accepted messages are sent again only if the order
            // has changed.
            let messages: &[AnsweredMessage] = match repeated {
                Some(stated) if stated.checksum == checksum => &rejected,
                _ => &ALL_MESSAGES,
            };
            let content = match border {
                Border::Export => self.export(&parcel, last_stated, messages)?,
                Border::Import => {
                    // Somebody else declares it: this run is for a broker, or the import was left to one earlier.
                    let is_left_to_broker =
                        self.mode == Mode::Broker || known.as_ref().is_some_and(|known| known.stated.is_none());
                    self.import(&parcel, is_left_to_broker)?
                }
            };
            if self.form.is_faulty {
                self.exceptions.add(order, Cause::Details, Some(border), "");
            }
            drafts.extend(content.map(|content| Draft {
                packed,
                border,
                checksum,
                is_change,
                content,
            }));
        }
        Ok(drafts)
    }

    /// Renders the drafts and adds them to the output. A draft that breaks its format becomes an exception instead.
    fn write(&mut self, drafts: Vec<Draft<'_>>) -> Result<()> {
        let purpose = self.purpose;
        let packs = self.packs;
        let language = self.form.language;
        let outcomes = read_each(&drafts, |draft| draft.write(packs, language, purpose))?;
        for (draft, written) in drafts.into_iter().zip(outcomes) {
            let mut add_exception = |cause, detail: &str| {
                self.exceptions
                    .add(&draft.packed.lead, cause, Some(draft.border), detail)
            };
            for fault in &written.faults {
                add_exception(Cause::Format, fault);
            }
            let document = match draft.content {
                _ if !written.faults.is_empty() => None,
                Content::Export(export) => {
                    for (all, part) in self.output.messages.iter_mut().zip(written.parts) {
                        all.extend(part);
                    }
                    self.output.summary.exports += 1;
                    export.documents.declaration
                }
                Content::Import(import) => {
                    for cause in import::notices(&draft.packed.lead, &import.document, &import.joined) {
                        add_exception(cause, "");
                    }
                    if import.document.regime == Some(Regime::EuH1) {
                        self.output.full_rows.extend(written.rows);
                    } else {
                        self.output.declared_rows.extend(written.rows);
                    }
                    self.output.files.extend(written.file);
                    self.output.summary.imports += 1;
                    Some(import.document)
                }
            };
            if let Some(document) = document {
                let stated = declared::stated(document, draft.checksum, draft.is_change);
                self.add_written(draft.packed, draft.border, &stated)?;
            }
        }
        Ok(())
    }

    /// Lists what keeps a box from both declarations, and returns whether anything does.
    fn add_obstacle(&mut self, packed: &ParcelBox, shares_number: bool) -> bool {
        let mut is_stopped = false;
        for order in packed.orders() {
            if let Some(cause) = obstacle(order, shares_number) {
                self.exceptions.add_at_both_borders(order, cause);
                is_stopped = true;
            }
        }
        // One declaration states one total, one platform and one IOSS number.
        let is_mixed = !packed.has_total() || !packed.has_one_seller();
        if is_mixed {
            self.exceptions.add_box(packed, Cause::MixedBox);
        }
        is_stopped || is_mixed
    }

    /// Notes the declaration on every order of the box, and warns of an order that has one of its own already.
    fn add_written(&mut self, packed: &ParcelBox, border: Border, stated: &ParcelStated) -> Result<()> {
        for other in &packed.others {
            let known = ParcelDeclared::read(&self.form.pending, &other.order)?
                .at(border)
                .take();
            if let Some(own) = known.and_then(|known| known.stated).filter(|own| own.under.is_none()) {
                self.exceptions
                    .add(other, Cause::DeclaredApart, Some(border), &own.reference);
            }
        }
        // A CEB list names one order, with whose lines its own must agree, and a waybill number is used once.
        if border == Border::Export && !packed.others.is_empty() {
            self.exceptions.add(&packed.lead, Cause::JoinedOrders, Some(border), "");
        }
        let lead = &packed.lead.order;
        self.output.written.extend(packed.orders().map(|own| ParcelWritten {
            order: own.order.clone(),
            border,
            stated: ParcelStated {
                under: (own.order != *lead).then(|| lead.clone()),
                further: packed.others.iter().map(|other| other.order.clone()).collect(),
                ..stated.clone()
            },
        }));
        Ok(())
    }

    /// Whether an order has joined the box since its declaration at this border, and is not left to a broker.
    fn has_latecomer(&self, packed: &ParcelBox, border: Border, lead: Option<&ParcelStated>) -> Result<bool> {
        let reference = |stated: Option<&ParcelStated>| stated.map(|stated| stated.reference.clone());
        for other in &packed.others {
            let known = ParcelDeclared::standing(&self.form.pending, other)?.at(border).take();
            if known.is_none_or(|known| known.stated.is_some() && reference(known.stated.as_ref()) != reference(lead)) {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Lists what China's customs hold or have rejected, and returns the messages that this run writes again.
    fn add_receipts(&mut self, order: &ConsumerOrder, declared: &ParcelDeclared) -> Result<Vec<AnsweredMessage>> {
        let mut rejected = Vec::new();
        for receipt in receipts::open(self.form.pending.workspace, &order.order)? {
            let detail = format!("{} ({})", receipt.info, receipt.status);
            match receipt.outcome {
                CustomsOutcome::Held => self.exceptions.add(order, Cause::Held, Some(Border::Export), &detail),
                // A run for new parcels passes over a declared export, so it only lists that export's rejection.
                _ if self.mode != Mode::New || declared.export.is_none() => rejected.push(receipt.answers),
                _ => self
                    .exceptions
                    .add(order, Cause::Rejected, Some(Border::Export), &detail),
            }
        }
        Ok(rejected)
    }

    /// CN22 and the booking sheet take their details from this form, also for parcels that get no H7 or have no
    /// number yet. Only those of CN22 are required.
    fn add_postal_entries(&mut self, consignments: &[ParcelBox]) -> Result<()> {
        let mut abroad = PostalReader::new(self.form.pending.workspace, self.packs)?;
        let mut inland = PostalReader::new(self.form.pending.workspace, self.packs)?;
        let mut senders_asked = BTreeSet::new();
        let [name, address] = [&self.us.name, &self.us.address].map(|text| text.as_deref().unwrap_or_default());
        for packed in consignments
            .iter()
            .filter(|packed| packed.lead.stage == ParcelStage::Shipped)
        {
            let order = &packed.lead;
            let route = &self.routes[&order.order];
            let has_h7 = self.borders.contains(&Border::Import) && route.crosses(Border::Import);
            // The other boxes are asked for these details with their H7.
            if !has_h7 || order.numbers.tracking.is_none() || !packed.has_one_seller() {
                let postal = if route.needs_postal_form() {
                    &mut abroad
                } else {
                    &mut inland
                };
                postal.read(packed)?;
                if senders_asked.insert(route.needs_postal_form()) {
                    postal.sender(name, address)?;
                }
                postal.ioss(packed)?;
            }
        }
        for (postal, is_required) in [(abroad, true), (inland, false)] {
            for entry in postal.entries() {
                let owner = Owner {
                    group: entry.group,
                    about: entry.about,
                    name: entry.owner,
                };
                let problem = entry.problem.filter(|_| is_required);
                self.form.show(&owner, &entry.name, &entry.value, &[], || problem);
            }
        }
        Ok(())
    }

    /// Lets a firm in the EU say that its goods are sent from abroad.
    fn add_dispatch_entry(&mut self) -> Result<()> {
        if is_in_eu(&home_country(&self.form.pending)?) {
            let firm = self.form.firm(ParcelEntryGroup::General);
            let usual = usual_dispatch_country(&self.form.pending)?;
            self.form.ask(&firm, "exporter_country", &usual, Rule::Country)?;
        }
        Ok(())
    }

    /// The borders at which this run declares a box. Where it does not, any reason worth telling is listed.
    fn due_borders(
        &mut self,
        packed: &ParcelBox,
        declared: &mut ParcelDeclared,
        is_rejected: bool,
    ) -> Result<Vec<Border>> {
        let order = &packed.lead;
        let route = &self.routes[&order.order];
        if route.starts_in_eu() {
            self.exceptions.add(order, Cause::InsideEu, None, &route.from);
            return Ok(Vec::new());
        }
        let mut due = Vec::new();
        for &border in self.borders {
            let declaration = declared.at(border).as_ref();
            // What our own files stated. A declaration by somebody else has none.
            let stated = declaration.and_then(|declaration| declaration.stated.as_ref());
            let is_due = declaration.is_none()
                || match self.mode {
                    Mode::New => false,
                    Mode::Rejected => is_rejected && border == Border::Export,
                    Mode::Broker => stated.is_none(),
                    // An import that is left to a broker has its rows in the sheet.
                    Mode::Again | Mode::Amend => stated.is_some() || border == Border::Import,
                };
            let has_changed = match stated {
                Some(stated) => stated.checksum != checksum(self.form.pending.workspace, packed, border)?,
                None => false,
            };
            if is_due && route.crosses(border) {
                due.push(border);
            } else if is_due && border == Border::Import {
                self.exceptions.add(order, Cause::OutsideEu, Some(border), "");
            } else if route.crosses(border) && self.has_latecomer(packed, border, stated)? {
                self.exceptions.add_box(packed, Cause::PartOfBox);
            } else if has_changed && order.consumer.is_some() {
                // Only a parcel whose consumer is not erased could be declared again.
                self.exceptions.add_at_both_borders(order, Cause::Changed);
            }
        }
        Ok(due)
    }

    /// The box's 9610 messages; `None` if details are missing.
    fn export(
        &mut self,
        parcel: &Parcel<'_>,
        last_stated: Option<&ParcelStated>,
        messages: &[AnsweredMessage],
    ) -> Result<Option<Content>> {
        let leaves = match self.purpose {
            // The checks need some day, and a preview keeps no message.
            Purpose::Preview => Some(self.form.today),
            Purpose::Files(export_day) => export_day,
        };
        let particulars = export::particulars(&mut self.form, &self.boxes, parcel, leaves)?;
        // Customs know a declared order by the number that it had then.
        let number = match last_stated.and_then(|stated| stated.order.clone()) {
            Some(number) => number,
            None => self.order_numbers.choose(&mut self.form, parcel, &particulars)?,
        };
        let documents = export::documents(&mut self.form, parcel, &particulars, number, self.packs)?;
        if self.form.is_faulty {
            return Ok(None);
        }
        if leaves.is_none() {
            return Err(ErrorCode::DeclarationExportDay.at("export_day"));
        }
        Ok(Some(Content::Export(Box::new(Export {
            documents,
            particulars,
            messages: messages.to_vec(),
        }))))
    }

    /// The box's H7 or H1; `None` if details are missing or a broker must declare it, who then gets its rows.
    fn import(&mut self, parcel: &Parcel<'_>, is_left_to_broker: bool) -> Result<Option<Content>> {
        let order = parcel.order;
        let language = self.form.language;
        let route = &self.routes[&order.order];
        let header = match &mut self.header {
            Some(header) => header,
            none => none.insert(Arc::new(Header::ask(
                &mut self.form,
                &self.us,
                &route.from,
                self.packs,
            )?)),
        };
        let mut add_exception = |cause, detail: &str| self.exceptions.add(order, cause, Some(Border::Import), detail);
        let (mut document, obstacle) = import::document(&mut self.form, parcel, route, header, self.packs)?;
        let joined = match obstacle {
            None | Some(Cause::OtherState) => import::join_items(&mut self.form, &mut document, self.packs)?,
            // The broker has yet to classify these goods beyond six digits.
            Some(_) => Joined::default(),
        };
        if is_left_to_broker || obstacle.is_some() {
            if let Some(cause) = obstacle.filter(|_| !is_left_to_broker) {
                add_exception(cause, "");
            }
            if !self.form.is_faulty {
                self.output.broker_rows.extend(sheet::rows(order, &document));
            }
            return Ok(None);
        }
        self.form.is_faulty |= header.is_faulty;
        let mut own = import::importer(&order.consumer.clone().unwrap_or_default(), &order.sale.country);
        let mut reviewed = review_header(own.clone(), self.packs).into_iter();
        // Some platforms export names and streets masked with stars.
        if let Some(wrong) = reviewed.find(|element| {
            element.name.starts_with("consignee") && (element.problem.is_some() || element.value.contains("**"))
        }) {
            add_exception(Cause::Address, &element_label(&wrong, language));
            return Ok(None);
        }
        let name = if document.regime == Some(Regime::EuH1) {
            own.extend(full::header(&mut self.form, parcel, &header.dispatch_country)?);
            "H1"
        } else {
            "H7"
        };
        if self.form.is_faulty {
            return Ok(None);
        }
        let reference = declared::reference(self.form.pending.workspace, &order.order)?;
        Ok(Some(Content::Import(Box::new(Import {
            header: Arc::clone(header),
            document,
            joined,
            own,
            file_name: format!("{name}-{reference}.xml"),
        }))))
    }

    fn finish(mut self) -> Output {
        let limits = &self.packs.eu.low_value;
        let limit = limits.iter().find(|limit| limit.rule.is_in_force(self.form.today));
        let limit = Decimal::from_minor(limit.map_or(0, |limit| limit.cents), 2).to_string();
        for (ExceptionKey { cause, border, detail }, orders) in self.exceptions.orders {
            let key = format!(
                "parcel-customs.causes.{}",
                serde_json::json!(cause).as_str().unwrap_or_default()
            );
            self.output.summary.exceptions.push(ParcelException {
                cause,
                border,
                is_blocking: is_blocking(cause),
                reason: translate(self.form.language, &key, &[("detail", &detail), ("limit", &limit)]),
                orders: orders.iter().map(|order| (order.clone(), number_of(order))).collect(),
            });
        }
        self.form
            .entries
            .sort_by_cached_key(|entry| (entry.group as u8, entry.owner.clone()));
        self.output.summary.entries = self.form.entries;
        self.output.summary.units = ceb::known_units().to_vec();
        self.output
    }
}
