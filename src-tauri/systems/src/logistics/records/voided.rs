//! What the void of a record about a shipment states besides its original.

use crate::shared::check;
use crate::shared::context::{AccessSet, Result};
use crate::shared::goods::{PartyRef, Place};
use crate::shared::void::Void;
use ledger::{Party, Time};
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// What a state held before the original and has not kept. The rules check each member that its author could not also
/// have set with an ordinary record.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(default, deny_unknown_fields)]
#[ts(optional_fields)]
pub struct Restored {
    /// The holder before a delivery or an acceptance; the author of an exception that was resolved.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub party: Option<PartyRef>,
    /// The consignee of a delivery, so that the rules read the firm behind a partner.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub consignee: Option<PartyRef>,
    /// The place of the departure or arrival before a movement.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub place: Option<Place>,
    /// The ETA before an exception; the time of an offer that was accepted, or of the latest other reported payment.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "string")]
    pub time: Option<Time>,
    /// The packages of an offer that was accepted.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub packages: Option<u32>,
    /// Whether a large order was complete before a goods receipt, and whether anything was received.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub fulfilment: Option<(bool, bool)>,
}

impl Restored {
    /// What a void states; empty if it has no such member.
    pub(crate) fn of(void: &Void) -> Self {
        void.restores.as_deref().cloned().unwrap_or_default()
    }

    fn firms(&self) -> impl Iterator<Item = &PartyRef> {
        self.party.iter().chain(&self.consignee)
    }

    pub(crate) fn validate(&self) -> Result<()> {
        self.firms().try_for_each(|who| check::party_ref(who, "restores"))?;
        self.place
            .iter()
            .try_for_each(|place| check::place(place, "restores.place"))
    }

    pub(super) fn declare_reads(&self, author: &Party, access: &mut AccessSet) {
        self.firms().for_each(|who| access.reads_party(who, author));
    }
}
