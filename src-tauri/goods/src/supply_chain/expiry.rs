//! The last day on which the goods of a lot may be used. It is a publication, so buyers and passports read it too.

use crate::history;
use crate::publications::{self, Publication};
use base::error::Result;
use chrono::NaiveDate;
use ledger::Subject;
use serde::{Deserialize, Serialize};
use systems::{KindId, Payload, State};
use workspace::query::pending::PendingView;
use workspace::records::details::Change;

/// The published expiry date of a lot.
#[derive(Serialize, Deserialize)]
pub struct Expiry {
    /// `YYYY-MM-DD`.
    pub day: String,
}

impl Publication for Expiry {
    const TOPIC: &'static str = "expiry";
}

/// The record that gives one of our lots its expiry date, or with `None` removes it.
pub fn change(lot: &Subject, day: Option<NaiveDate>) -> Change {
    let expiry = day.map(|day| Expiry { day: day.to_string() });
    publications::change(lot, "", expiry.as_ref())
}

/// The expiry date of a lot, with unconfirmed records applied. A surplus has that of the lot with which it was found.
pub fn of(pending: &PendingView<'_>, lot: &Subject) -> Result<Option<NaiveDate>> {
    if let Some(day) = published(pending, lot)? {
        return Ok(Some(day));
    }
    match pending.try_state(lot)?.as_deref() {
        Some(State::Lot(state)) => state
            .found_with
            .as_ref()
            .map_or(Ok(None), |lot| published(pending, lot)),
        _ => Ok(None),
    }
}

fn published(pending: &PendingView<'_>, lot: &Subject) -> Result<Option<NaiveDate>> {
    let workspace = pending.workspace;
    let expiry = if workspace.node.disclosed_goods(lot)?.is_some() {
        publications::read::<Expiry>(workspace, lot)?.remove("")
    } else {
        // Unlike `publications::read`, this does not go through all packings of the lot again.
        let records = history::standing(pending, lot, &[KindId::Published])?;
        let newest = records.into_iter().rev().find_map(|decoded| match decoded.payload {
            Payload::Published(published) if published.topic == Expiry::TOPIC => Some(published.value),
            _ => None,
        });
        newest.and_then(|value| Expiry::deserialize(value).ok())
    };
    Ok(expiry.and_then(|expiry| expiry.day.parse().ok()))
}
