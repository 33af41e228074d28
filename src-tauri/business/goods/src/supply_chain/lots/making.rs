//! Reads by whom and on which day goods were made, from their state and the record that made them.

use super::stocktaking::Stocktaking;
use base::error::Result;
use chrono::NaiveDate;
use ledger::{Subject, Time};
use node::calendar::{day_of, day_of_event};
use systems::Payload;
use systems::shared::goods::{EventTime, PartyRef, Place};
use workspace::query::pending::PendingView;

/// The day of an event where it happened. `time` is that of the state, which a correction may have changed.
pub fn local_day(event: Option<&EventTime>, time: Time) -> NaiveDate {
    let Some(event) = event else { return day_of(time) };
    let zone = event.zone.clone();
    day_of_event(&EventTime { time, zone })
}

/// The day on which a lot or item was made. `founding` is absent for withheld goods.
pub fn made_on(time: Time, founding: Option<&Payload>) -> NaiveDate {
    let event = match founding {
        Some(Payload::LotMade(made)) => Some(&made.at),
        Some(Payload::Processed(step)) => Some(&step.at),
        Some(Payload::SerialMade(made)) => Some(&made.at),
        _ => None,
    };
    local_day(event, time)
}

/// Like [`made_on`]; none if the record has only the day of a count.
pub fn stated_day(
    pending: &PendingView<'_>,
    goods: &Subject,
    time: Time,
    founding: Option<&Payload>,
) -> Result<Option<NaiveDate>> {
    Ok((!Stocktaking::of(pending, goods)?.day).then(|| made_on(time, founding)))
}

/// The firm on whose behalf goods were entered, or else their owner.
pub fn maker(goods: &Subject, founding: Option<&Payload>) -> Option<PartyRef> {
    let named = match founding {
        Some(Payload::LotMade(made)) => made.maker.clone(),
        _ => None,
    };
    named.or_else(|| goods.owner().map(PartyRef::Party))
}

/// The country of a place, in which goods that were processed there originate.
pub(crate) fn country_of(place: &Place) -> Option<String> {
    let coded = place.locode.as_deref().and_then(|locode| locode.get(..2));
    coded.or(place.country.as_deref()).map(str::to_owned)
}
