//! Marks the day and place of a lot that are not those of its making.
//!
//! A lot's record demands both. Of goods that were only found in stock or received, they are those of that count. The
//! mark is a publication, so that passports and buyers read it too.

use crate::publications::{self, Publication};
use base::convert::parse_subject;
use base::error::Result;
use ledger::Subject;
use serde::{Deserialize, Serialize};
use systems::projection::AttestedGoods;
use systems::view::Row;
use systems::{KindId, RuleSet};
use ts_rs::TS;
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::records::details::{Change, Merge};
use workspace::signing::sign::may_sign;

/// Which members of a lot's record tell of a count, and not of its making.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct Stocktaking {
    /// Nobody has stated when it was made.
    pub day: bool,
    /// Nobody has stated where.
    pub place: bool,
}

impl Publication for Stocktaking {
    const TOPIC: &'static str = "stocktaking";
    const MERGE: Merge = Merge::Latest;
}

/// Until a lot is shipped, its row has the place of its record. Removes that unless it is known to have been stated.
pub fn hide_unstated_place(pending: &PendingView<'_>, row: &mut Row) {
    if row.r#type == "lot" && row.shipment.is_none() {
        let mark = parse_subject(&row.subject).and_then(|lot| Stocktaking::of(pending, &lot));
        row.place = row.place.take().filter(|_| mark.is_ok_and(|mark| !mark.place));
    }
}

impl Stocktaking {
    /// That of goods of whose making nothing is known.
    pub const WHOLE: Self = Self { day: true, place: true };

    /// The mark of a lot, with unconfirmed records applied. Other subjects have none.
    pub fn of(pending: &PendingView<'_>, lot: &Subject) -> Result<Self> {
        if lot.type_name() != "lot" {
            return Ok(Self::default());
        }
        Ok(publications::of_lot(pending, lot)?.unwrap_or_default())
    }

    /// The mark of a lot in a statement.
    #[must_use]
    pub fn attested(lot: &AttestedGoods) -> Self {
        let mut own = lot.publications.iter().filter(|one| one.material.is_none());
        let mark = own.find_map(publications::attested::<Self>);
        mark.map(|(_, mark)| mark).unwrap_or_default()
    }

    /// None if the making is known.
    #[must_use]
    pub fn if_any(self) -> Option<Self> {
        (self.day || self.place).then_some(self)
    }

    /// The record that gives one of our lots this mark. None if it has that, or if rules or mandate allow none.
    pub fn change(self, workspace: &Workspace, lot: &Subject) -> Result<Option<Change>> {
        // The subject of a new lot may have been that of a void one with a mark.
        let is_due = Self::of(&PendingView::new(workspace), lot)? != self
            && workspace.node.rule_status().current >= RuleSet::Two
            && may_sign(workspace, KindId::Published)?;
        Ok(is_due.then(|| publications::change(lot, "", self.if_any().as_ref())))
    }
}
