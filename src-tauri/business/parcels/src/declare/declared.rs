//! Notes with each order what was declared, and puts undeclared parcels into the read model. A parcel may need two
//! declarations: 9610 for export from China, and H7 for import into the EU. One without `stated` was left to a carrier
//! or broker. Orders in one box are declared under one of them, the lead: its `further` lists the others, and their
//! `under` names it.

use super::boxes::{self, ParcelBox};
use super::entries::stored_entries;
use super::route::Route;
use super::types::{ParcelBorder, ParcelDeclaration, ParcelDeclared, ParcelStated, ParcelWritten};
use crate::selection::Exclusive;
use base::error::{ErrorCode, Result};
use customs::cases::receipts::{QUOTED_AS, parcels as receipts};
use customs::data_sets::types::CustomsOutcome;
use customs::trade_documents::{DeclarationDocument, DeclaredLine};
use formats::decimal::Decimal;
use ledger::{Hash, Subject};
use serde_json::json;
use std::collections::BTreeMap;
use systems::shared::annotation::Annotation;
use systems::shared::places::country_name;
use systems::{Payload, SubjectType};
use trade::consumers;
use trade::consumers::types::{ConsumerOrder, ParcelStage};
use workspace::alias::as_before;
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::home_types::Home;
use workspace::hooks::traits::DerivationHooks;
use workspace::open_ledger::Workspace;
use workspace::query::parallel::read_each;
use workspace::query::pending::PendingView;
use workspace::read_model::{Derivation, Role};
use workspace::records::details::{self, Change, Details, DetailsReader, Merge};
use workspace::records::shape::Shape;

const TYPES: &[SubjectType] = &[SubjectType::Order];
/// Shipped orders by what is open with customs: a missing declaration (`9610`, `h7`), an answer of China's customs
/// (`rejected`, `held`), or a difference from what was declared (`changed`).
pub const PARCEL_UNDECLARED: Role = Role::new("parcel-undeclared", &[SubjectType::Lot, SubjectType::Order]);
/// The undeclared parcels that have not arrived, which are declared when the user selects none. A parcel that has
/// arrived may have been declared by its carrier.
pub(super) const UNDECLARED_UNDER_WAY: Role =
    Role::new("parcel-undeclared-under-way", &[SubjectType::Lot, SubjectType::Order]);

impl Details for ParcelDeclared {
    const NAME: &'static str = "parcel_declared";
    const KIND: fn(Annotation) -> Payload = Payload::MarketplaceAnnotated;
    /// Concurrent changes merge field by field, and a clash is not reported to the user.
    const MERGE: Merge = Merge::Fields(&Shape::WithoutConflictReport(&Shape::FLAT));
}

impl ParcelDeclared {
    pub(super) fn read(pending: &PendingView<'_>, order: &Subject) -> Result<Self> {
        Ok(DetailsReader::sharing(pending)?.read(order)?.unwrap_or_default())
    }

    /// The order's declarations, without those of a shared box that the order has since left.
    pub(super) fn standing(pending: &PendingView<'_>, order: &ConsumerOrder) -> Result<Self> {
        let mut declared = Self::read(pending, &order.order)?;
        for border in ParcelBorder::BOTH {
            let known = declared.at(border);
            let Some(lead) = known
                .as_ref()
                .and_then(|declaration| declaration.stated.as_ref()?.under.clone())
            else {
                continue;
            };
            let is_together = consumers::read(pending, &lead)?.is_some_and(|lead| is_still_with(order, &lead));
            if !is_together {
                *known = None;
            }
        }
        Ok(declared)
    }

    pub(super) fn at(&mut self, border: ParcelBorder) -> &mut Option<ParcelDeclaration> {
        match border {
            ParcelBorder::Export => &mut self.export,
            ParcelBorder::Import => &mut self.import,
        }
    }

    pub(super) fn has_files(&self) -> bool {
        self.export
            .iter()
            .chain(&self.import)
            .any(|declaration| declaration.stated.is_some())
    }
}

/// Whether two orders that were declared together are still in one box. After an erasure that cannot be checked, and is
/// assumed.
fn is_still_with(order: &ConsumerOrder, other: &ConsumerOrder) -> bool {
    let tracking = |order: &ConsumerOrder| order.numbers.tracking.as_deref().map(consumers::tracking_key);
    let is_erased = order.consumer.is_none() || other.consumer.is_none();
    is_erased || (other.shipment.is_some() && tracking(order) == tracking(other) && other.has_recipient_of(order))
}

/// Whether goods, address or tracking number differ from a declaration that bears this order's number.
fn has_changed(pending: &PendingView<'_>, order: &ConsumerOrder, declared: &ParcelDeclared) -> Result<bool> {
    for (border, known) in ParcelBorder::BOTH.into_iter().zip([&declared.export, &declared.import]) {
        let stated = known.as_ref().and_then(|known| known.stated.as_ref());
        let Some(stated) = stated.filter(|stated| stated.under.is_none()) else {
            continue;
        };
        let mut others = Vec::new();
        for subject in &stated.further {
            others.extend(consumers::read(pending, subject)?.filter(|other| is_still_with(order, other)));
        }
        if stated.checksum != checksum(pending.workspace, &ParcelBox::new(order.clone(), others), border)? {
            return Ok(true);
        }
    }
    Ok(false)
}

impl ParcelBorder {
    pub(super) const BOTH: [Self; 2] = [Self::Export, Self::Import];

    pub(super) const fn target(self) -> &'static str {
        match self {
            Self::Export => "9610",
            Self::Import => "h7",
        }
    }

    /// The borders at which the firm declares for itself, according to its entry `scope`.
    pub(super) fn in_scope(scope: &str) -> &'static [Self] {
        match scope {
            "export" => &[Self::Export],
            "import" => &[Self::Import],
            _ => &Self::BOTH,
        }
    }
}

/// Whether customs files were written for an order.
pub fn is_declared(pending: &PendingView<'_>, order: &Subject) -> Result<bool> {
    Ok(ParcelDeclared::read(pending, order)?.has_files())
}

pub(super) const fn has_arrived(order: &ConsumerOrder) -> bool {
    matches!(order.stage, ParcelStage::Delivered | ParcelStage::Returned)
}

pub(super) fn digest(text: &str, digits: usize) -> String {
    let hex = Hash::of(text.as_bytes()).to_string().to_uppercase();
    hex.chars().take(digits).collect()
}

/// A declaration's reference. It is the same on every computer, so that customs notice a parcel that is declared twice.
pub(super) fn reference(workspace: &Workspace, order: &Subject) -> Result<String> {
    Ok(format!("P{}", digest(&as_before(workspace, order.as_str())?, 17)))
}

/// A digest of what is declared, by which a later change is noticed. It outlasts an erasure, so it is too short to
/// identify a person or a tracking number.
pub(super) fn checksum(workspace: &Workspace, packed: &ParcelBox, border: ParcelBorder) -> Result<String> {
    let order = &packed.lead;
    let sale = &order.sale;
    let person = order.consumer.as_ref().filter(|_| border == ParcelBorder::Import);
    let address = person.map(|person| (&person.name, &person.street, &person.postcode, &person.town));
    let lines: Vec<_> = packed
        .orders()
        .flat_map(|order| &order.sale.lines)
        .map(|line| (&line.product, line.quantity, line.net))
        .collect();
    let all = json!([
        sale.country,
        sale.currency,
        packed.freight(),
        lines,
        order.numbers.tracking,
        address
    ]);
    Ok(digest(&as_before(workspace, &all.to_string())?, 4))
}

pub(super) fn stated(document: DeclarationDocument, checksum: String, is_change: bool) -> ParcelStated {
    let text = |number: Option<Decimal>| number.unwrap_or_default().to_string();
    let line = |line: DeclaredLine| [line.tariff.unwrap_or_default(), text(line.quantity), text(line.total)];
    ParcelStated {
        reference: document.number.unwrap_or_default(),
        currency: document.currency.unwrap_or_default(),
        lines: document.lines.into_iter().map(line).collect(),
        order: document.order,
        is_change,
        ioss: document.ioss,
        checksum,
        under: None,
        further: Vec::new(),
    }
}

/// Signs the declarations of those orders in which `edit` changes something.
fn change_all<T>(
    workspace: &Workspace,
    orders: BTreeMap<Subject, T>,
    edit: impl Fn(&mut ParcelDeclared, T),
) -> Result<()> {
    let exclusive = workspace.extension::<Exclusive>();
    let _turn = exclusive.0.lock();
    let pending = workspace.pending();
    let mut changes = Vec::new();
    let standing = read_each(&Vec::from_iter(orders.keys()), |order| {
        ParcelDeclared::standing(&pending, &consumers::require(&pending, order)?)
    })?;
    for ((order, input), before) in orders.into_iter().zip(standing) {
        let mut declared = before.clone();
        edit(&mut declared, input);
        if declared != before {
            changes.push(details::change(workspace, &order, &declared)?);
        }
    }
    super::sign(workspace, changes)
}

/// Records with each order the declarations whose files the user has saved.
pub(super) fn note_saved(workspace: &Workspace, written: &[ParcelWritten]) -> Result<()> {
    let at = workspace.clock.now();
    let mut orders = BTreeMap::<Subject, Vec<&ParcelWritten>>::new();
    for one in written {
        orders.entry(one.order.clone()).or_default().push(one);
    }
    change_all(workspace, orders, |declared, own| {
        for one in own {
            let known = declared.at(one.border);
            let stated = Some(one.stated.clone());
            // Repeating the call keeps the time of the first.
            if known.as_ref().is_none_or(|known| known.stated != stated) {
                *known = Some(ParcelDeclaration { at, stated });
            }
        }
    })?;
    let exports = written.iter().filter(|one| one.border == ParcelBorder::Export);
    receipts::settle(workspace, exports.map(|one| &one.order))
}

/// These orders and the others in their boxes.
fn with_their_boxes(workspace: &Workspace, orders: &[Subject]) -> Result<Vec<Subject>> {
    let pending = workspace.pending();
    let orders = read_each(orders, |order| consumers::require(&pending, order))?;
    let mut all = Vec::new();
    for packed in boxes::of_orders(&pending, orders)? {
        all.extend(packed?.orders().map(|own| own.order.clone()));
    }
    Ok(all)
}

/// Marks orders as declared by somebody else if `is_elsewhere`, and otherwise as undeclared.
pub(super) fn mark(
    workspace: &Workspace,
    orders: &[Subject],
    only: Option<ParcelBorder>,
    is_elsewhere: bool,
) -> Result<()> {
    let at = workspace.clock.now();
    let mut chosen = BTreeMap::new();
    for order in with_their_boxes(workspace, orders)? {
        let is_rejected = only != Some(ParcelBorder::Import) && !receipts::rejected(workspace, &order)?.is_empty();
        chosen.insert(order, is_rejected);
    }
    change_all(workspace, chosen.clone(), |declared, is_rejected| {
        // An export that customs rejected does not count as declared; any other declaration is kept when marking.
        if is_rejected {
            declared.export = None;
        }
        for border in only.map_or(ParcelBorder::BOTH.to_vec(), |border| vec![border]) {
            let known = declared.at(border).take();
            *declared.at(border) = is_elsewhere.then(|| known.unwrap_or(ParcelDeclaration { at, stated: None }));
        }
    })?;
    receipts::settle(workspace, chosen.keys().filter(|order| chosen[*order]))
}

pub(super) fn set_sent_from(workspace: &Workspace, orders: &[Subject], country: Option<String>) -> Result<()> {
    let country = country.map(|code| code.trim().to_uppercase());
    if let Some(unknown) = country.as_deref().filter(|code| country_name(code).is_none()) {
        return Err(ErrorCode::DeclarationOrigin.with("value", unknown).at("country"));
    }
    let mut chosen = BTreeMap::new();
    for order in with_their_boxes(workspace, orders)? {
        chosen.insert(order, country.clone());
    }
    change_all(workspace, chosen, |declared, country| declared.sent_from = country)
}

/// The change that drops a corrected country of dispatch, which holds only for the packing that it corrected.
pub(crate) fn forget_sent_from(pending: &PendingView<'_>, order: &Subject) -> Result<Option<Change>> {
    let mut declared = ParcelDeclared::read(pending, order)?;
    if declared.sent_from.take().is_none() {
        return Ok(None);
    }
    details::change(pending.workspace, order, &declared).map(Some)
}

/// Adds the numbers of parcels that we have yet to declare, or that China's customs have rejected or hold.
pub fn add_home_entries(workspace: &Workspace, home: &mut Home) -> Result<()> {
    if PARCEL_UNDECLARED.targets(workspace, "")?.is_empty() {
        return Ok(());
    }
    let entries = stored_entries(&workspace.pending(), &Subject::party(&workspace.party()))?;
    let mut kinds = vec![
        ("rejected", "parcels-rejected"),
        ("held", "parcels-held"),
        ("changed", "parcels-changed"),
    ];
    for border in ParcelBorder::in_scope(entries.get("scope").map_or("", String::as_str)) {
        let code = match border {
            ParcelBorder::Export => "parcels-without-9610",
            ParcelBorder::Import => "parcels-without-h7",
        };
        kinds.push((border.target(), code));
    }
    for (prefix, code) in kinds {
        for (_, count) in PARCEL_UNDECLARED.targets(workspace, prefix)? {
            home.now.push(home_entry(code, None, None, &[("n", count.to_string())]));
        }
    }
    Ok(())
}

/// Derives [`PARCEL_UNDECLARED`].
pub struct ParcelCustoms;

impl DerivationHooks for ParcelCustoms {
    fn derived_types(&self) -> &'static [SubjectType] {
        TYPES
    }

    fn derive(&self, derivation: &Derivation<'_>) -> Result<()> {
        let order = consumers::derive::derived_order(derivation)?;
        let Some(order) = order.filter(|order| order.shipment.is_some()) else {
            return Ok(());
        };
        let mut declared = ParcelDeclared::standing(derivation.pending, &order)?;
        // Customs' answers quote the order's number or our reference, by which this finds the order.
        if let Some(stated) = declared
            .export
            .as_ref()
            .and_then(|declaration| declaration.stated.as_ref())
            && stated.under.is_none()
        {
            for number in stated.order.iter().chain([&stated.reference]) {
                derivation.relate(QUOTED_AS, number);
            }
        }
        // A parcel whose consumer is erased can no longer be declared.
        if !(order.stage == ParcelStage::Shipped || has_arrived(&order)) || order.consumer.is_none() {
            return Ok(());
        }
        if has_changed(derivation.pending, &order, &declared)? {
            derivation.relate(PARCEL_UNDECLARED, "changed");
        }
        let open = receipts::open(derivation.workspace, &order.order)?;
        // A parcel that has arrived is evidently not held any more.
        if !has_arrived(&order) && open.iter().any(|receipt| receipt.outcome == CustomsOutcome::Held) {
            derivation.relate(PARCEL_UNDECLARED, "held");
        }
        if open.iter().any(|receipt| receipt.outcome == CustomsOutcome::Rejected) {
            derivation.relate(PARCEL_UNDECLARED, "rejected");
            declared.export = None;
        }
        if declared.export.is_some() && declared.import.is_some() {
            return Ok(());
        }
        let route = Route::derived(derivation, &order, &declared)?;
        for border in ParcelBorder::BOTH {
            if declared.at(border).is_none() && route.crosses(border) {
                derivation.relate(PARCEL_UNDECLARED, border.target());
                if !has_arrived(&order) {
                    derivation.relate(UNDECLARED_UNDER_WAY, border.target());
                }
            }
        }
        Ok(())
    }
}
