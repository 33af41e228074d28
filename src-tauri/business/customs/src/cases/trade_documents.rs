//! Collects a consignment's trade documents (orders, payments, waybill, certificates, declaration) from the ledger as
//! input for checks, forms and exports. Private fields not disclosed to us are omitted.
//!
//! An officer cannot read a trader's prices and payments, so they are enclosed with the filing.
//! `EnclosedFields` reads a private field from there too.

use super::earlier::earlier_declarations;
use super::enclosed::{EnclosedFields, parse_record_id};
use super::filings::shipment_orders;
use super::goods::{self, Goods, creating_record_id};
use super::import_form::newest_record;
use super::source;
use super::types::{AssumedGoods, DeclarationDetails, FilingInput};
use crate::trade_documents::{
    Certificate, DeclarationDocument, NamedParty, Order, OrderLine, PackedGoods, Payment, TradeDocuments, Waybill,
};
use ::goods::conformity::query::certificates_of;
use base::convert::{in_language, parse_subject};
use base::error::{ErrorCode, Result};
use base::i18n::Language;
use formats::day::Day;
use formats::decimal::Decimal;
use formats::gazetteer::known_country;
use ledger::Subject;
use std::collections::BTreeSet;
use systems::customs::records::Regime;
use systems::customs::view::FilingView;
use systems::logistics::records::{Package, count_packages};
use systems::logistics::view::ShipmentView;
use systems::marketplace::records::Incoterm;
use systems::marketplace::state::Validity;
use systems::parties::records::IdentifierScheme;
use systems::shared::goods::{PartyRef, Quantity};
use systems::shared::money::{Money, Prices, minor_digits};
use systems::view::OrderView;
use systems::{HasSubjectType, SubjectType};
use trade::billing;
use trade::orders::query::{TERMS_FIELD, calculation_of};
use trade::orders::types::OrderTerms;
use trade::papers::consignment::values::{self, GoodsValues};
use trade::papers::render::consignment::{Quantities, are_same_goods, sum_by_product};
use trade::pricing::{Calculation, FeeKind, ProductValue};
use trade::purchases::expected::advised_packing;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::query::pending::PendingView;
use workspace::query::view_types::View;
use workspace::reads::if_on_this_device;
use workspace::records::private::read_private_field;

/// The private field of an export filing that holds its [`DeclarationDetails`].
pub(crate) const DETAILS_FIELD: &str = "export_form";

/// The package kind of a pallet in UN/ECE Recommendation 21.
const PALLET: &str = "PX";

/// The border at which a declaration is filed. Documents identify firms by that side's registers.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum BorderSide {
    China,
    Europe,
}

impl BorderSide {
    pub(super) const fn from_regime(regime: Regime) -> Self {
        match regime {
            Regime::EuH7 | Regime::EuH1 => Self::Europe,
            Regime::Cn9610 | Regime::Cn9710 | Regime::Cn9810 | Regime::Cn0110 | Regime::Cn1210 => Self::China,
        }
    }

    pub(super) const fn language(self) -> Language {
        match self {
            Self::China => Language::Zh,
            Self::Europe => Language::En,
        }
    }
}

/// A shipment with its orders, goods and trade documents.
pub(crate) struct Cargo {
    pub(crate) shipment: ShipmentView,
    pub(crate) shipment_orders: Vec<OrderView>,
    /// Its goods, line by line.
    pub(crate) goods: Vec<Goods>,
    /// The ordered goods that `goods` is built from if no packing, supplier's file or receipt names them; else empty.
    pub(crate) assumed: Vec<AssumedGoods>,
    /// The values of the goods, if we can read the invoices or the prices of the orders.
    pub(crate) values: Option<GoodsValues>,
    /// Its trade documents, without a declaration.
    pub(crate) documents: TradeDocuments,
    /// What its export declaration states beyond the filing.
    pub(crate) details: Option<DeclarationDetails>,
}

fn parse_day(time: &str) -> Option<Day> {
    time.parse().ok().map(Day::local)
}

fn quantity_decimal(quantity: &Quantity) -> Decimal {
    Decimal::from_minor(quantity.value, quantity.scale.into())
}

fn money_decimal(amount: i64, currency: &str) -> Decimal {
    Decimal::from_minor(amount, minor_digits(currency).into())
}

/// A firm's name, number and address as the documents of `side` state them.
pub(crate) fn party_details(pending: &PendingView<'_>, who: &PartyRef, side: BorderSide) -> Result<NamedParty> {
    let party = match pending.view(&names::subject_of(who))? {
        Some(View::Party(view) | View::Partner(view)) => Some(view),
        _ => None,
    };
    // A firm whose profile we may not read stays blank.
    let Some(party) = party.filter(|party| party.undisclosed.is_none()) else {
        return Ok(NamedParty::default());
    };
    let registers: &[IdentifierScheme] = match side {
        BorderSide::China => &[IdentifierScheme::CnCustoms, IdentifierScheme::Uscc],
        BorderSide::Europe => &[IdentifierScheme::Eori],
    };
    let known = |scheme: &IdentifierScheme| party.profile.identifiers.iter().find(|known| known.scheme == *scheme);
    Ok(NamedParty {
        name: Some(in_language(&party.profile.name, side.language()).to_owned()),
        number: registers.iter().find_map(known).map(|known| known.value.clone()),
        address: party.profile.address.clone(),
        phone: None,
    })
}

impl Cargo {
    /// Reads a shipment's cargo. The goods come from its packages, else from the supplier's file or our receipt, else
    /// from what other shipments leave of its orders.
    pub(crate) fn find(
        workspace: &Workspace,
        subject: &Subject,
        side: BorderSide,
        enclosed: &EnclosedFields,
    ) -> Result<Self> {
        let pending = &workspace.pending();
        let Some(View::Shipment(shipment)) = pending.view_or_disclosure(subject)? else {
            return Err(ErrorCode::UnknownSubject.at("shipment").with("value", subject));
        };
        let orders = shipment_orders(pending, subject)?;
        let mut documents = TradeDocuments::default();
        for order in &orders {
            documents.orders.push(order_document(pending, order, side, enclosed)?);
            documents
                .payments
                .extend(payment_documents(pending, order, side, enclosed)?);
        }
        let mut waybill = waybill_document(pending, subject, &shipment, &orders, side)?;
        let mut goods = goods::lines_from_packages(pending, subject, &shipment.packages)?;
        // Masses may be sealed details of the packing. Whoever cannot read them is told that they were not compared.
        if !goods.is_empty()
            && let Some(list) = if_on_this_device(trade::shipments::packing_list(workspace, subject))?
        {
            let gross = list.with_pallets.gross_grams.map(|grams| Decimal::from_minor(grams, 3));
            waybill.gross = gross.or(waybill.gross);
            goods::add_packed_masses(&mut goods, &list.lines);
        }
        if shipment.packages.is_empty() {
            goods = goods::lines_from_delivery(pending, subject)?;
            let advised = if_on_this_device(advised_packing(workspace, subject))?.unwrap_or_default();
            goods::add_advised_masses(&mut goods, &advised.masses);
            waybill.package_kind = advised.kind;
        }
        documents.waybill = Some(waybill);
        documents.packed = goods.iter().map(packed_line).collect();
        // Assumed goods stay out of `packed`: a guess is nothing to check a declaration against.
        let mut assumed = Vec::new();
        if goods.is_empty() {
            assumed = goods::left_of_orders(pending, subject, &orders)?;
            goods = goods::lines_from_assumed(pending, &assumed)?;
        }
        let quantities = source::quantities(&goods);
        // Invoices that came with the filing take precedence over what we can read ourselves.
        let values = match values::by_billed(enclosed.invoices(workspace, &orders)?.iter(), subject, &quantities)? {
            None => if_on_this_device(values::of_goods(pending, subject, &orders, &quantities))?.flatten(),
            invoiced => invoiced,
        };
        set_packed_values(&mut documents.packed, values.as_ref(), &goods);
        documents.certificates = goods_certificates(pending, &goods)?;
        Ok(Self {
            shipment,
            shipment_orders: orders,
            goods,
            assumed,
            values,
            documents,
            details: None,
        })
    }

    /// Replaces the assumed goods with those that the user states. Fails if records name the goods.
    pub(super) fn state_goods(&mut self, workspace: &Workspace, stated: &[AssumedGoods]) -> Result<()> {
        if self.assumed.is_empty() {
            return Err(ErrorCode::CustomsGoodsKnown.at("goods"));
        }
        let pending = &workspace.pending();
        goods::restate(&mut self.assumed, stated)?;
        self.goods = goods::lines_from_assumed(pending, &self.assumed)?;
        self.revalue(pending)
    }

    /// Replaces the goods that were sent with those that our goods receipt found, if they differ. Nothing changes if
    /// `declared` has other quantities than the receipt. Returns whether the goods were replaced.
    pub(super) fn follow_receipt(&mut self, workspace: &Workspace, declared: Option<&Quantities>) -> Result<bool> {
        let pending = &workspace.pending();
        let arrived = goods::lines_from_receipt(pending, &self.shipment.subject)?;
        let received = source::quantities(&arrived);
        // An importer may declare what was sent or what has arrived, and is checked against the one that it chose.
        let is_as_sent = || are_same_goods(&received, &source::quantities(&self.goods));
        let declares_other_goods = || declared.is_some_and(|declared| !are_same_goods(&received, declared));
        if arrived.is_empty() || is_as_sent() || declares_other_goods() {
            return Ok(false);
        }
        self.documents.packed = arrived.iter().map(packed_line).collect();
        self.goods = arrived;
        self.revalue(pending)?;
        set_packed_values(&mut self.documents.packed, self.values.as_ref(), &self.goods);
        Ok(true)
    }

    /// Recalculates values and certificates after the goods have changed.
    fn revalue(&mut self, pending: &PendingView<'_>) -> Result<()> {
        let shipment = &self.shipment.subject;
        let quantities = source::quantities(&self.goods);
        self.values =
            if_on_this_device(values::of_goods(pending, shipment, &self.shipment_orders, &quantities))?.flatten();
        self.documents.certificates = goods_certificates(pending, &self.goods)?;
        Ok(())
    }

    /// Adds the details of an export declaration. Their pallets go on the waybill, as an enclosed packing list would
    /// show them: the packing records have only the cartons.
    pub(crate) fn with_details(mut self, details: Option<DeclarationDetails>) -> Self {
        let pallets = details.as_ref().and_then(|details| details.pallets);
        let cartons = self.documents.waybill.as_ref().and_then(|waybill| waybill.packages);
        // Pallets hold cartons, so the declarant's count is accepted only if it is the smaller one.
        let pallets = pallets.filter(|pallets| Some(*pallets) < cartons);
        if let (Some(pallets), Some(waybill)) = (pallets, &mut self.documents.waybill) {
            waybill.packages = Some(pallets);
            waybill.package_kind = Some(PALLET.to_owned());
        }
        Self { details, ..self }
    }

    /// The Incoterm of its orders, if they all have the same.
    pub(crate) fn incoterm(&self) -> Option<Incoterm> {
        let mut terms = self.documents.orders.iter().map(|order| order.incoterm);
        let first = terms.next()?;
        first.filter(|_| terms.all(|other| other == first))
    }

    /// All trade documents plus this declaration, with the values it shares with them filled in.
    pub(crate) fn documents_with_declaration(
        &self,
        workspace: &Workspace,
        mut declared: DeclarationDocument,
    ) -> Result<TradeDocuments> {
        let mut documents = self.documents.clone();
        let pending = &workspace.pending();
        if let [order] = documents.orders.as_slice() {
            declared.order.clone_from(&order.number);
        }
        declared.destination = self.shipment.legs.last().and_then(|leg| known_country(&leg.to));
        let net: Option<Decimal> = declared.lines.iter().map(|line| line.net).sum();
        declared.net = net.filter(|_| !declared.lines.is_empty());
        let waybill = documents.waybill.as_ref();
        declared.package_kind = waybill.and_then(|waybill| waybill.package_kind.clone());
        for name in declared.lines.iter().flat_map(|line| &line.certificates) {
            let known = |known: &Certificate| known.number.as_ref() == Some(name);
            if !documents.certificates.iter().any(known) {
                // A certificate for other goods contradicts the line that cites it.
                documents.certificates.extend(other_certificate(pending, name)?);
            }
        }
        if let Some(day) = declared.date {
            add_lapsed_certificates(pending, &self.goods, day, &mut documents.certificates)?;
        }
        declared.incoterm = declared.incoterm.or_else(|| self.incoterm());
        documents.declaration = Some(declared.with_customs_value());
        Ok(documents)
    }
}

/// The trade documents of a declaration that is being typed, without earlier declarations.
pub(super) fn draft_documents(workspace: &Workspace, input: &FilingInput) -> Result<(Cargo, TradeDocuments)> {
    let member = |name: &str| input.private.get(name).cloned().unwrap_or_default();
    let values = base::json::from_value(member("values")).ok();
    let persons = base::json::from_value(member("persons")).ok();
    let mut declared = DeclarationDocument::from_json(&input.declaration)
        .with_private_fields(values.as_ref(), persons.as_ref())
        .with_terms(base::json::from_value(member("valuation")).ok());
    declared.number.clone_from(&input.number);
    declared.date = Some(Day::local(workspace.clock.now()));
    let side = declared.regime.map_or(BorderSide::Europe, BorderSide::from_regime);
    let mut cargo = Cargo::find(workspace, &input.shipment, side, &EnclosedFields::default())?;
    // Only an import can be declared after the goods have arrived.
    if side == BorderSide::Europe {
        cargo.follow_receipt(workspace, Some(&source::typed_quantities(&input.declaration)))?;
    }
    let cargo = cargo.with_details(base::json::from_value(member(DETAILS_FIELD)).ok());
    let documents = cargo.documents_with_declaration(workspace, declared)?;
    Ok((cargo, documents))
}

/// The trade documents of a filing, with the same firm's earlier declarations.
pub(crate) fn filed_documents(workspace: &Workspace, view: &FilingView) -> Result<(Cargo, TradeDocuments)> {
    let side = BorderSide::from_regime(view.declaration.regime);
    let enclosed = EnclosedFields::for_filing(workspace, view)?;
    let mut cargo = Cargo::find(workspace, &view.shipment, side, &enclosed)?;
    if side == BorderSide::Europe {
        let declared = view
            .declaration
            .lines
            .iter()
            .map(|line| (&line.product, &line.quantity));
        cargo.follow_receipt(workspace, Some(&sum_by_product(declared)))?;
    }
    let cargo = cargo.with_details(details_of(workspace, view)?);
    let declared = declaration_document(workspace, view)?;
    let filed_at = view.versions.last().and_then(|version| version.at.parse().ok());
    let earlier = earlier_declarations(workspace, &declared, &view.owner, filed_at)?;
    let documents = cargo.documents_with_declaration(workspace, declared)?;
    Ok((cargo, TradeDocuments { earlier, ..documents }))
}

/// What the readable invoices of an order take off its prices.
fn invoiced_discount(
    workspace: &Workspace,
    order: &OrderView,
    currency: &str,
    enclosed: &EnclosedFields,
) -> Result<i64> {
    let pending = workspace.pending();
    let mut discount = 0_i64;
    let mut invoices = enclosed.invoices(workspace, std::slice::from_ref(order))?;
    for invoice in &order.invoices {
        let sheet = if_on_this_device(billing::query::read_invoice(&pending, &invoice.subject))?;
        invoices.extend(sheet.filter(|sheet| !sheet.cancelled).and_then(|sheet| sheet.billed));
    }
    for billed in invoices {
        if billed.currency == currency {
            // A discount is a negative adjustment.
            discount = discount.saturating_sub(billed.part_of(&order.subject).map_or(0, |part| part.adjustment));
        }
    }
    Ok(discount.max(0))
}

/// The amounts of an order, if its prices are disclosed to us or came with the declaration.
fn order_calculation(
    workspace: &Workspace,
    order: &OrderView,
    enclosed: &EnclosedFields,
) -> Result<Option<Calculation>> {
    let Some(record) = order.prices.as_deref().and_then(parse_record_id) else {
        return Ok(None);
    };
    let prices: Option<Prices> = enclosed.read(workspace, &record, "prices")?;
    let terms: OrderTerms = enclosed.read(workspace, &record, TERMS_FIELD)?.unwrap_or_default();
    // No validator has checked them; malformed prices count as undisclosed.
    Ok(prices.and_then(|prices| calculation_of(order, &prices, &terms).ok()))
}

/// Builds the order document, with its lines at their customs values if these are readable.
fn order_document(
    pending: &PendingView<'_>,
    order: &OrderView,
    side: BorderSide,
    enclosed: &EnclosedFields,
) -> Result<Order> {
    let record = order.prices.as_deref().and_then(parse_record_id);
    let priced = order_calculation(pending.workspace, order, enclosed)?;
    let is_priced = priced.is_some();
    let priced = priced.unwrap_or_default();
    let money = |amount: i64| is_priced.then(|| money_decimal(amount, &priced.currency));
    let values: Vec<i64> = priced.by_product().iter().map(ProductValue::customs_value).collect();
    let goods = values.iter().sum::<i64>();
    // `net` is the total before tax.
    let tax = priced.total - priced.net;
    let freight = priced.fees_of(FeeKind::Freight) + priced.fees_of(FeeKind::Insurance);
    let total = if is_priced {
        priced.total - invoiced_discount(pending.workspace, order, &priced.currency, enclosed)?
    } else {
        0
    };
    // The discount includes the value of free goods, which is declared but not paid.
    let discount = goods + freight + tax - total;
    let mut lines = Vec::with_capacity(order.lines.len());
    for (at, line) in order.lines.iter().enumerate() {
        let total = values.get(at).copied().and_then(money);
        let name = names::row(pending.workspace, &line.product)?.name;
        lines.push(OrderLine {
            number: u32::try_from(at + 1).ok(),
            item: Some(line.product.to_string()),
            description: Some(in_language(&name, side.language()).to_owned()).filter(|name| !name.is_empty()),
            quantity: Some(quantity_decimal(&line.ordered)),
            unit: Some(format!("{:?}", line.ordered.unit)),
            total,
            ..OrderLine::default()
        });
    }
    Ok(Order {
        record: match record {
            Some(record) => Some(record),
            None => creating_record_id(pending, &order.subject)?,
        },
        number: Some(order.number.clone()),
        buyer: Some(party_details(pending, &order.buyer, side)?),
        seller: Some(party_details(pending, &order.seller, side)?),
        incoterm: order.delivery.as_ref().map(|delivery| delivery.incoterm),
        goods: money(goods),
        freight: money(freight),
        tax: money(tax).filter(|_| tax > 0),
        discount: money(discount).filter(|_| discount > 0),
        total: money(total),
        currency: is_priced.then(|| priced.currency.clone()),
        lines,
        ..Order::default()
    })
}

/// The payments that the buyer has reported.
fn payment_documents(
    pending: &PendingView<'_>,
    order: &OrderView,
    side: BorderSide,
    enclosed: &EnclosedFields,
) -> Result<Vec<Payment>> {
    let mut found = Vec::new();
    let reported = order.invoices.iter().flat_map(|invoice| &invoice.payments);
    for record in reported.filter_map(|payment| parse_record_id(payment.record.as_deref()?)) {
        let paid: Option<Money> = enclosed.read(pending.workspace, &record, "amount")?;
        found.push(Payment {
            record: Some(record),
            order: Some(order.number.clone()),
            payer: Some(party_details(pending, &order.buyer, side)?),
            payee: Some(party_details(pending, &order.seller, side)?),
            amount: paid.as_ref().map(|paid| money_decimal(paid.amount, &paid.currency)),
            currency: paid.map(|paid| paid.currency),
        });
    }
    Ok(found)
}

/// Builds the waybill from the shipment plan and the packages.
fn waybill_document(
    pending: &PendingView<'_>,
    subject: &Subject,
    shipment: &ShipmentView,
    orders: &[OrderView],
    side: BorderSide,
) -> Result<Waybill> {
    let packages = &shipment.packages;
    let plan = shipment.plan.as_deref();
    let cargo = trade::shipments::stated_packages::stated_cargo(pending.workspace, shipment)?;
    let masses = packages.iter().map(Package::total_gross_grams);
    // The plan's `cargo` is freight that is not recorded as packages. One unknown mass makes the sum unknown.
    let weighed =
        (masses.chain(cargo.map(|cargo| cargo.gross_grams))).try_fold(0_i64, |sum, grams| sum.checked_add(grams?));
    let count = count_packages(packages).saturating_add(cargo.map_or(0, |cargo| cargo.packages));
    let bill = plan.and_then(|plan| plan.bill_of_lading.clone());
    let kind = packages.first().map(|package| &package.kind);
    let same = packages.iter().all(|package| Some(&package.kind) == kind);
    Ok(Waybill {
        record: creating_record_id(pending, subject)?,
        number: shipment.tracking.clone().or(bill),
        order: match orders {
            [order] => Some(order.number.clone()),
            _ => None,
        },
        sender: Some(party_details(pending, &shipment.consignor, side)?),
        consignee: Some(party_details(pending, &shipment.consignee, side)?),
        from: shipment.legs.first().and_then(|leg| known_country(&leg.from)),
        gross: weighed.filter(|_| count > 0).map(|grams| Decimal::from_minor(grams, 3)),
        packages: (count > 0).then_some(count),
        package_kind: kind.filter(|_| same).cloned(),
        ..Waybill::default()
    })
}

fn packed_line(line: &Goods) -> PackedGoods {
    let page = line.product.listing_page.as_ref();
    PackedGoods {
        record: line.record,
        item: Some(line.product.view.subject.to_string()),
        quantity: Some(quantity_decimal(&line.quantity)),
        unit: Some(format!("{:?}", line.quantity.unit)),
        origin: line.origin.clone(),
        value: None,
        materials: page.map(|(_, page)| page.materials.clone()).unwrap_or_default(),
    }
}

/// Gives each packed line the value of the line of `goods` at the same index, if all values are known.
fn set_packed_values(packed: &mut [PackedGoods], values: Option<&GoodsValues>, goods: &[Goods]) {
    if let Some(prices) = values.and_then(|values| source::line_prices(values, goods)) {
        for (line, value) in packed.iter_mut().zip(&prices.lines) {
            line.value = Some(money_decimal(*value, &prices.currency));
        }
    }
}

/// Certificates of the goods. A lot's certificate covers its product only if every other lot has one for the same
/// standard.
fn goods_certificates(pending: &PendingView<'_>, goods: &[Goods]) -> Result<Vec<Certificate>> {
    let today = Day::local(pending.workspace.clock.now());
    let mut found = Vec::<Certificate>::new();
    let products: BTreeSet<&Subject> = goods.iter().map(|line| &line.product.view.subject).collect();
    for product in products {
        let lines = goods.iter().filter(|line| line.product.view.subject == *product);
        let lots = whole_lots(pending, lines.flat_map(|line| &line.lots))?;
        let lots = lots.iter().map(|lot| load_certificates(pending, lot));
        let lots = lots.collect::<Result<Vec<_>, _>>()?;
        for certificate in load_certificates(pending, product)?
            .iter()
            .chain(shared_by_all_lots(&lots, today))
        {
            add_coverage(&mut found, certificate, product);
        }
    }
    Ok(found)
}

/// One report often has the same number for several standards, and a renewal for several periods.
fn is_same_certificate(one: &Certificate, other: &Certificate) -> bool {
    one.number == other.number && one.standard == other.standard && one.until == other.until
}

fn add_coverage(found: &mut Vec<Certificate>, certificate: &Certificate, product: &Subject) {
    let product = product.to_string();
    match found.iter_mut().find(|known| is_same_certificate(known, certificate)) {
        Some(known) if known.covers.contains(&product) => {}
        Some(known) => known.covers.push(product),
        None => found.push(Certificate {
            covers: vec![product],
            ..certificate.clone()
        }),
    }
}

/// Adds the certificates of single lots that are revoked, or not valid on `day` and not renewed. One such lot matters
/// to customs, whereas a valid certificate counts only if all lots have it.
fn add_lapsed_certificates(
    pending: &PendingView<'_>,
    goods: &[Goods],
    day: Day,
    found: &mut Vec<Certificate>,
) -> Result<()> {
    for line in goods {
        for lot in &whole_lots(pending, &line.lots)? {
            let all = load_certificates(pending, lot)?;
            let renewed = |certificate: &Certificate| {
                all.iter()
                    .any(|other| other.standard == certificate.standard && other.is_valid_on(day))
            };
            for certificate in all
                .iter()
                .filter(|certificate| certificate.revoked == Some(true) || !renewed(certificate))
            {
                add_coverage(found, certificate, &line.product.view.subject);
            }
        }
    }
    Ok(())
}

/// The lot certificates for which every lot has the same certificate or an equivalent valid one.
fn shared_by_all_lots(lots: &[Vec<Certificate>], today: Day) -> impl Iterator<Item = &Certificate> {
    lots.iter().flatten().filter(move |certificate| {
        let as_good = |other: &Certificate| {
            is_same_certificate(other, certificate)
                || (other.standard == certificate.standard && other.is_valid_on(today))
        };
        lots.iter().all(|lot| lot.iter().any(as_good))
    })
}

/// The lots of packed goods, each once. An item stands for its lot.
pub(super) fn whole_lots<'a>(
    pending: &PendingView<'_>,
    packed: impl IntoIterator<Item = &'a Subject>,
) -> Result<BTreeSet<Subject>> {
    let mut lots = BTreeSet::new();
    for one in packed {
        let mut lot = None;
        if one.is_a(SubjectType::Item) {
            let links = pending.state(one)?.map(|state| state.links()).unwrap_or_default();
            lot = links.into_iter().find(|link| link.is_a(SubjectType::Lot));
        }
        lots.insert(lot.unwrap_or_else(|| one.clone()));
    }
    Ok(lots)
}

/// The certificates of a product, or of a lot and its product, as conformity counts them.
fn load_certificates(pending: &PendingView<'_>, goods: &Subject) -> Result<Vec<Certificate>> {
    let mut found = Vec::new();
    for certificate in certificates_of(pending.workspace, goods)? {
        let badge = certificate.badge.as_ref();
        let subject = badge.and_then(|badge| badge.certificate.as_ref().map(Subject::as_str));
        let subject = subject.map(parse_subject).transpose()?;
        let record = match &subject {
            Some(subject) => creating_record_id(pending, subject)?,
            None => badge.and_then(|badge| parse_record_id(badge.record.as_deref()?)),
        };
        found.push(Certificate {
            record,
            number: Some(subject.map_or(certificate.terms.number, |subject| subject.to_string())),
            standard: Some(certificate.terms.standard),
            from: certificate.terms.valid_from,
            until: certificate.terms.valid_until,
            revoked: (certificate.validity == Validity::Revoked).then_some(true),
            covers: Vec::new(),
        });
    }
    Ok(found)
}

/// Loads a certificate that does not belong to the packed goods.
fn other_certificate(pending: &PendingView<'_>, subject: &str) -> Result<Option<Certificate>> {
    let subject = parse_subject(subject)?;
    let Some(View::Certificate(view)) = pending.view_or_disclosure(&subject)? else {
        return Ok(None);
    };
    Ok(Some(Certificate {
        record: creating_record_id(pending, &subject)?,
        number: Some(view.subject.to_string()),
        standard: Some(view.standard),
        from: parse_day(&view.valid_from),
        until: parse_day(&view.valid_until),
        revoked: Some(view.revoked.is_some()),
        covers: view.scope.iter().map(Subject::to_string).collect(),
    }))
}

/// The details of a filing's newest version, if it has any that we can read.
pub(crate) fn details_of(workspace: &Workspace, filing: &FilingView) -> Result<Option<DeclarationDetails>> {
    match newest_record(filing) {
        Some(record) => read_private_field(workspace, &record, DETAILS_FIELD),
        None => Ok(None),
    }
}

/// Builds a filing's declaration, including the private fields disclosed to us.
pub(crate) fn declaration_document(workspace: &Workspace, filing: &FilingView) -> Result<DeclarationDocument> {
    let newest = filing.versions.last();
    let record = newest_record(filing);
    let declaration = DeclarationDocument::from(&filing.declaration);
    let declaration = match &record {
        Some(record) => {
            let values = read_private_field(workspace, record, "values")?;
            let persons = read_private_field(workspace, record, "persons")?;
            declaration
                .with_private_fields(values.as_ref(), persons.as_ref())
                .with_terms(read_private_field(workspace, record, "valuation")?)
        }
        None => declaration,
    };
    Ok(DeclarationDocument {
        record,
        number: Some(filing.number.clone()),
        date: newest.and_then(|version| parse_day(&version.at)),
        ..declaration
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn certificate_of_one_lot_does_not_cover_other_lots() {
        let certificate = |number, standard, until| json!({"number": number, "standard": standard, "until": until});
        let good = certificate("A", "EN 71-3", "2027-01-01");
        for (other, covers) in [
            (json!([good]), true),
            (json!([certificate("B", "EN 71-3", "2027-01-01")]), true),
            (json!([]), false),
            (json!([certificate("B", "ISO 9001", "2027-01-01")]), false),
            (json!([certificate("B", "EN 71-3", "2026-01-01")]), false),
        ] {
            let lots: Vec<Vec<Certificate>> = serde_json::from_value(json!([[good], other])).unwrap();
            let mut found = shared_by_all_lots(&lots, Day::parse("2026-12-01").unwrap());
            assert_eq!(found.any(|certificate| *certificate == lots[0][0]), covers, "{other}");
        }
    }
}
