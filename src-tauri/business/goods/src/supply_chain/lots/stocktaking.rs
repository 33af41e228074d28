//! Signs lots whose day or place of making is unknown, such as goods that were found in stock or received.
//!
//! From rule set 6 on, the lot's record leaves out what nobody has stated. Rule set 5 requires both, so the record has
//! the day and place of the count, and a *mark* says so. The mark is a publication, so that passports and buyers see
//! it.

use super::lot_records::LotRecords;
use super::making;
use crate::publications::{self, Publication};
use base::error::Result;
use ledger::Subject;
use serde::{Deserialize, Serialize};
use systems::shared::goods::EventTime;
use systems::supply_chain::making::{Making, STOCKTAKING_TOPIC};
use systems::supply_chain::records::{Corrected, LotMade};
use systems::view::Row;
use systems::{HasSubjectType, KindId, Payload, RuleSet, SubjectType};
use ts_rs::TS;
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::records::compose::PrivateValues;
use workspace::records::details::{Change, Merge};
use workspace::signing::sign::may_sign;

/// What nobody has stated of the making of a lot.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct Stocktaking {
    /// Nobody has stated when it was made.
    pub day: bool,
    /// Nobody has stated where.
    pub place: bool,
}

impl Publication for Stocktaking {
    const TOPIC: &'static str = STOCKTAKING_TOPIC;
    const MERGE: Merge = Merge::Latest;
}

impl From<&Making> for Stocktaking {
    fn from(making: &Making) -> Self {
        Self {
            day: !making.is_dated,
            place: making.place.is_none(),
        }
    }
}

/// Until a lot is shipped, its row shows the place in its record. Removes that place unless somebody has stated it.
pub fn hide_unstated_place(pending: &PendingView<'_>, row: &mut Row) {
    if row.is_a(SubjectType::Lot) && row.shipment.is_none() && row.place.is_some() {
        let is_stated = Stocktaking::of(pending, &row.subject).is_ok_and(|unstated| !unstated.place);
        if !is_stated {
            row.place = None;
        }
    }
}

/// Whether the ledger's rules accept a lot without a day or place of making, so that no mark is needed.
fn can_leave_out(workspace: &Workspace) -> bool {
    workspace.node.rule_status().current >= RuleSet::Six
}

/// Sets the time in a lot's correction: as the time of making if `is_dated` or the rules require one, else as that of
/// the count.
pub(crate) fn dated(workspace: &Workspace, mut corrected: Corrected, booked: EventTime, is_dated: bool) -> Corrected {
    if is_dated || !can_leave_out(workspace) {
        corrected.at = Some(booked);
    } else {
        corrected.counted = Some(booked);
    }
    corrected
}

impl Stocktaking {
    /// Neither the day nor the place is known.
    pub const WHOLE: Self = Self { day: true, place: true };

    /// What is unstated of a lot, with unconfirmed records applied. Other subjects lack nothing.
    pub fn of(pending: &PendingView<'_>, lot: &Subject) -> Result<Self> {
        Ok(making::of(pending, lot)?.as_ref().map(Self::from).unwrap_or_default())
    }

    /// None if the making is known.
    #[must_use]
    pub fn if_any(self) -> Option<Self> {
        (self.day || self.place).then_some(self)
    }

    /// The record of a new lot, then its mark if it needs one. The caller fills an unknown time or place in `made` with
    /// that of the count; they are taken out again where the rules allow.
    pub fn lot_records(self, workspace: &Workspace, mut made: LotMade) -> Result<Vec<Change>> {
        let mut mark = self;
        if can_leave_out(workspace) {
            if self.day {
                made.counted = made.at.take().or(made.counted);
            }
            if self.place {
                made.place = None;
            }
            mark = Self::default();
        }
        // The rules refuse a number that makes no subject.
        let lot = SubjectType::Lot.subject(&workspace.party(), &made.number).ok();
        let mark = lot.map(|lot| mark.publish(workspace, &lot)).transpose()?.flatten();
        let record = (Payload::LotMade(made), PrivateValues::new());
        Ok([record].into_iter().chain(mark).collect())
    }

    /// The record that marks as unstated whatever `self` names and the lot's corrected record does not already leave
    /// out.
    pub fn change(self, workspace: &Workspace, lot: &Subject) -> Result<Option<Change>> {
        let records = LotRecords::read(&workspace.pending(), lot)?;
        let left_out = records.map(|records| Self::from(&records.recorded)).unwrap_or_default();
        let mark = Self {
            day: self.day && !left_out.day,
            place: self.place && !left_out.place,
        };
        mark.publish(workspace, lot)
    }

    /// The record that gives a lot this mark. `None` if the lot has it already, or if our mandate allows no
    /// publications.
    fn publish(self, workspace: &Workspace, lot: &Subject) -> Result<Option<Change>> {
        // The subject of a new lot may have been that of a void one with a mark.
        let present: Self = publications::of_lot(&workspace.pending(), lot)?.unwrap_or_default();
        let is_due = present != self && may_sign(workspace, KindId::Published)?;
        Ok(is_due.then(|| publications::change(lot, "", self.if_any().as_ref())))
    }
}
