//! Decides whether an import can be undone on one subject, and builds the records that do it. A subject that the import
//! created is removed; one that it only changed gets its earlier values back. A version is a record that creates or
//! amends a product, partner or shipment, and an annotation holds sealed details.

use super::plan::{LaterWork, Unit, Uses};
use crate::history::marks;
use base::error::{ErrorCode, Result, UserError};
use ledger::{Hash, Record};
use serde_json::Value;
use systems::logistics::plan::plan_of;
use systems::shared::amendment::amended_subject;
use systems::{HasSubjectType, Payload, SubjectType};
use trade::consumers;
use workspace::local::import_history::UNDONE_MARK;
use workspace::open_ledger::Workspace;
use workspace::query::amendment::private_fields;
use workspace::query::parties::is_shop;
use workspace::query::pending::PendingSubject;
use workspace::records::compose::SaltedFields;
use workspace::records::details::Change;
use workspace::signing::plan::{Plan, Step};
use workspace::signing::versions::{self, is_version};

/// The most characters in a partner's number.
const MAX_NUMBER: usize = 60;

/// How a unit is undone.
pub(super) struct Undoing<'a> {
    unit: &'a Unit,
    steps: Vec<Step>,
    /// Whether the import created the subject, or brought it back.
    pub(super) is_new: bool,
    /// Whether it changed a consumer's order, which then follows its restored sale.
    is_shop_update: bool,
    /// Set if a later edit keeps a value from being restored.
    pub(super) edited: Option<UserError>,
}

fn blocked(workspace: &Workspace, code: ErrorCode, by: &Hash) -> Result<UserError> {
    Step::read(workspace, by)?.in_the_way(workspace, code.into())
}

impl<'a> Undoing<'a> {
    /// Fails with the later record that rests on the unit, if one does.
    pub(super) fn of(workspace: &Workspace, unit: &'a Unit, later: &LaterWork) -> Result<Self> {
        let steps = unit.records.iter().map(|id| Step::read(workspace, id));
        let steps: Vec<Step> = steps.collect::<Result<_>>()?;
        let is_new = steps
            .iter()
            .any(|step| step.payload.creates(step.record.party(), &unit.subject));
        let shop_order = if !is_new && unit.subject.is_a(SubjectType::Order) {
            consumers::read(&workspace.pending(), &unit.subject)?
        } else {
            None
        };
        let mut undoing = Self {
            unit,
            steps,
            is_new,
            is_shop_update: shop_order.is_some(),
            edited: None,
        };
        let unused = Uses::default();
        let uses = later.uses_of(&unit.subject).unwrap_or(&unused);
        let amendments = undoing.amendments();
        if !is_new && let Some(first) = amendments.first() {
            let found = versions::load(workspace, &unit.subject)?;
            let earlier = found
                .records
                .iter()
                .take_while(|decoded| decoded.stored.record.id() != *first);
            let previous = earlier.filter(|decoded| is_version(&decoded.payload)).last();
            // An amendment that revived a removed subject is undone like a creation.
            undoing.is_new = previous.is_some_and(|decoded| marks::removes(&decoded.payload));
            if uses.any.is_some() && versions::restore(workspace, &found, &amendments, None)?.keeps_edits {
                undoing.edited = Some(ErrorCode::ImportUndoEdited.into());
            }
        }
        // Any later use keeps a subject from being removed, and a shipped order from being restored: its parcel rests
        // on the address and the lines that the order had.
        let has_parcel = shop_order.is_some_and(|order| order.shipment.is_some());
        let mut blocker = uses.any.filter(|_| undoing.is_new || has_parcel);
        for step in undoing.steps.iter().filter(|step| !is_version(&step.payload)) {
            // Later sealed details are a full copy, so they still hold what the import put there.
            let mut names = step.record.commits().iter();
            blocker = blocker.or(match step.payload.annotation() {
                Some(_) => names.find_map(|commitment| uses.details.get(&commitment.name).copied()),
                None => uses.step,
            });
        }
        match blocker {
            Some(blocker) => Err(blocked(workspace, ErrorCode::ImportUndoUsed, &blocker)?),
            None => Ok(undoing),
        }
    }

    fn amendments(&self) -> Vec<Hash> {
        let records = self.steps.iter().map(|step| &step.record);
        records
            .filter(|record| amended_subject(record).is_some())
            .map(Record::id)
            .collect()
    }

    /// Signs the records that undo the unit, without storing them. Fails if that would also void work that is not the
    /// import's.
    pub(super) fn sign(
        &self,
        workspace: &Workspace,
        later: &LaterWork,
        reason: &str,
    ) -> Result<(Vec<Record>, Vec<SaltedFields>)> {
        let mut correction = Plan::with_reason(workspace, Some(reason))?;
        let has_orders =
            |step: &Step| plan_of(&step.payload).is_some_and(|plan| plan.orders.iter().flatten().count() > 0);
        // A product, partner or shipment that the import created is retired by an amendment instead of being voided,
        // except for a shipment with orders.
        let is_retired = self.is_new
            && self
                .steps
                .first()
                .is_some_and(|step| is_version(&step.payload) && !has_orders(step));
        for step in self.steps.iter().rev() {
            // A removed partner never comes back, so its terms can stay. A shop exists by its details.
            let keeps_details = self.unit.subject.is_a(SubjectType::Partner) && !is_shop(&self.unit.subject);
            let is_covered = is_retired && (is_version(&step.payload) || keeps_details);
            let is_alignment = self.is_shop_update && step.payload.annotation().is_none();
            // Not voided: what the retirement covers, what the alignment below redoes, and amendments, which a further
            // amendment reverses.
            if !is_covered && !is_alignment && amended_subject(&step.record).is_none() {
                correction.take_back(&step.record.id())?;
            }
        }
        if self.is_shop_update {
            consumers::add_alignment(&mut correction, &self.unit.subject)?;
        }
        let amendments = self.amendments();
        if is_retired || (!self.is_new && !amendments.is_empty()) {
            let found = versions::load(correction.after(), &self.unit.subject)?;
            let change = if is_retired {
                Some(removal(correction.after(), &found, reason)?)
            } else {
                versions::restore(correction.after(), &found, &amendments, Some(reason))?.change
            };
            correction.add(Vec::from_iter(change))?;
        }
        if let Some(other) = correction
            .voided
            .iter()
            .find(|step| !later.imported.contains(&step.record.id()))
        {
            return Err(other.in_the_way(correction.after(), ErrorCode::ImportUndoUsed.into())?);
        }
        correction.into_records()
    }
}

/// Retires a subject, and frees its codes and numbers so that a corrected file can use them.
fn removal(workspace: &Workspace, found: &PendingSubject, reason: &str) -> Result<Change> {
    let mut payload = versions::retire(found, Some(reason))?;
    match &mut payload {
        Payload::ProductAmended(next) => next.details.gtin = None,
        Payload::PartnerAmended(next) if next.details.id.is_some() => {
            let marked = std::iter::once(UNDONE_MARK).chain(next.details.number.chars());
            next.details.number = marked.take(MAX_NUMBER).collect();
        }
        Payload::ShipmentAmended(next) => {
            let plan = &mut next.details;
            plan.container = None;
            plan.more_containers = None;
            plan.tracking = None;
            plan.bill_of_lading = None;
            plan.reference = None;
        }
        _ => {}
    }
    let names = private_fields(workspace, &found.records)?.into_keys();
    Ok((payload, names.map(|name| (name, Value::from(""))).collect()))
}
