//! Gives goods that have left a shipment on the ledger, if theirs was rejected or can take no packing.

use super::numbers::note_moved;
use super::original::Original;
use super::{Options, sign_round};
use base::error::{Result, UserError};
use ledger::Subject;
use systems::logistics::records::ShipmentPlanned;
use systems::shared::goods::PartyRef;
use systems::{Payload, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::parties::is_shop;
use workspace::records::private;
use workspace::signing::plan::Plan;

/// Characters of a shipment's number that begin that of a second one.
const STEM_CHARS: usize = 50;

/// Begins with the number on the papers. The rest follows from the record, so the shipment is planned once.
pub(super) fn second_number(number: &str, original: &Original) -> String {
    let stem = String::from_iter(number.chars().take(STEM_CHARS));
    let mark = String::from_iter(original.id().to_string().chars().take(4));
    format!("{stem}-{}", mark.to_uppercase())
}

/// A shipment to plan in place of another.
pub(super) struct Replan<'a> {
    pub(super) former: &'a Subject,
    /// The rejected plan, or else the packing.
    pub(super) first: &'a Original,
    pub(super) plan: ShipmentPlanned,
}

impl Replan<'_> {
    /// Returns false if the rules refuse it.
    fn sign_plan(&self, workspace: &Workspace) -> Result<bool> {
        let mut steps = Plan::new(workspace);
        let mut plans = vec![self.plan.clone()];
        // The customer has the goods even if the order is void or full. A parcel is nothing without its order.
        if !matches!(&self.plan.consignee, PartyRef::Partner(partner) if is_shop(partner)) {
            plans.push(ShipmentPlanned {
                orders: None,
                ..self.plan.clone()
            });
        }
        let fields = private::readable_fields(workspace, &self.first.id())?;
        for plan in plans {
            if steps
                .add(vec![(Payload::ShipmentPlanned(plan), fields.clone())])
                .is_ok()
            {
                steps.sign()?;
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Plans the shipment with its sealed details, and returns whether it did. Its packing is left for a later pass.
    pub(super) fn sign(&self, workspace: &Workspace, originals: &[Original]) -> Result<bool> {
        let shipment = SubjectType::Shipment
            .subject(&workspace.party(), &self.plan.number)
            .map_err(UserError::bad_reply)?;
        if workspace.pending().state(&shipment)?.is_none() && !self.sign_plan(workspace)? {
            return Ok(false);
        }
        if shipment != *self.former {
            note_moved(workspace, self.first, self.former, &shipment)?;
        }
        if self.first.creates.contains(self.former) {
            self.first.discard(workspace)?;
        }
        let details = originals
            .iter()
            .filter(|one| one.payload.annotation().is_some_and(|note| note.about == *self.former));
        let ids = Vec::from_iter(details.map(|one| one.id().to_string()));
        if !ids.is_empty() {
            sign_round(workspace, Some(ids), Options::default())?;
        }
        Ok(true)
    }
}
