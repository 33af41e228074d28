//! Reads by whom, when and where goods were made.

use super::lot_records::LotRecords;
use base::error::Result;
use chrono::NaiveDate;
use ledger::{Subject, Time};
use node::calendar::{day_of, day_of_event};
use systems::projection::AttestedGoods;
use systems::shared::goods::{EventTime, PartyRef, Place};
use systems::shared::places::country_name;
use systems::supply_chain::making::Making;
use systems::{HasSubjectType, Payload, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::days::{start_of, today};
use workspace::query::pending::PendingView;

/// The day of `time` in the zone of `event`, or in our firm's without one. The time is given apart, because a
/// correction may have changed it.
pub fn local_day(event: Option<&EventTime>, time: Time) -> NaiveDate {
    let Some(event) = event else { return day_of(time) };
    let zone = event.zone.clone();
    day_of_event(&EventTime { time, zone })
}

/// When and where a lot was made, as far as anybody has said. If the lot's records are withheld, its disclosure is
/// read. `None` for other subjects, and for a lot of which we have neither.
pub fn of(pending: &PendingView<'_>, lot: &Subject) -> Result<Option<Making>> {
    if !lot.is_a(SubjectType::Lot) {
        return Ok(None);
    }
    let Some(mut goods) = pending.workspace.node.disclosed_goods(lot)? else {
        return Ok(LotRecords::read(pending, lot)?.map(|records| records.making));
    };
    // Releases up to 0.4.0 stored disclosures without applying the stocktaking mark.
    goods.facts.iter_mut().for_each(AttestedGoods::apply_mark);
    Ok(goods.facts.as_ref().and_then(|facts| {
        Some(Making {
            booked: facts.booked()?.clone(),
            is_dated: facts.at.is_some(),
            // Only a disclosed UN/LOCODE counts as a stated place of making.
            place: goods.place().filter(|_| facts.locode.is_some()),
        })
    }))
}

/// The day on which a lot was made, if anybody has said.
pub fn stated_day(pending: &PendingView<'_>, lot: &Subject) -> Result<Option<NaiveDate>> {
    let at = of(pending, lot)?.and_then(|making| making.at());
    Ok(at.as_ref().map(day_of_event))
}

/// The firm on whose behalf goods were entered, or else their owner.
pub fn maker(goods: &Subject, founding: Option<&Payload>) -> Option<PartyRef> {
    let named = match founding {
        Some(Payload::LotMade(made)) => made.maker.clone(),
        _ => None,
    };
    named.or_else(|| goods.owner().map(PartyRef::Party))
}

/// Whether a lot was only found in stock. A record that names no maker means its author, but not if it says neither
/// when nor where the goods were made.
pub(crate) fn is_maker_unknown(pending: &PendingView<'_>, lot: &Subject) -> Result<bool> {
    if !lot.is_a(SubjectType::Lot) || pending.workspace.node.disclosed_goods(lot)?.is_some() {
        return Ok(false);
    }
    let records = LotRecords::read(pending, lot)?;
    Ok(records.is_some_and(|lot| lot.maker.is_none() && !lot.making.is_dated && lot.making.place.is_none()))
}

/// The country of a place: that of its UN/LOCODE, or else the stated one.
pub(crate) fn country_of(place: &Place) -> Option<String> {
    let coded = place.locode.as_deref().and_then(|locode| locode.get(..2));
    coded.or(place.country.as_deref()).map(str::to_owned)
}

/// The place of goods of which only the country of origin is known.
#[must_use]
pub fn country_as_place(origin: &str) -> Place {
    Place {
        name: country_name(origin)
            .and_then(|name| name.en)
            .unwrap_or_else(|| origin.to_owned()),
        country: Some(origin.to_owned()),
        locode: None,
        gln: None,
        point: None,
    }
}

/// The present time, in our firm's zone.
pub(crate) fn now(workspace: &Workspace) -> Result<EventTime> {
    Ok(EventTime {
        time: workspace.clock.now(),
        zone: start_of(today(workspace))?.zone,
    })
}
