//! The ETAs that a shipment's records have stated, each with the place that it is for. They are the baseline against
//! which a later ETA has slipped. A plan's own ETA names no place, so this file decides whether it means the port of
//! discharge or the destination.

use super::Journey;
use super::route::{Section, main_carriage};
use ledger::{DAY_MILLIS, Time};
use serde::{Deserialize, Serialize};
use systems::shared::goods::Place;

/// An ETA that a plan or a delay has stated.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct SignedEta {
    pub(crate) time: Time,
    pub(crate) place: Place,
    /// None for the first plan, which precedes all reports.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) noted: Option<Time>,
}

impl Journey {
    /// The ETAs that are in force, without those that precede the planned departure by a day or more.
    pub(crate) fn etas_in_force(&self, noted: Option<Time>) -> Vec<SignedEta> {
        let legs = &self.plan.legs;
        let Some((main, last)) = main_carriage(legs).last().zip(legs.last()) else {
            return Vec::new();
        };
        let own = self.etas.last().copied().flatten();
        let at_port = main.arrives.filter(|_| self.has_on_carriage());
        // The shipment's own ETA is for the destination if there is no port, if the port has an ETA of its own, or if a
        // source has reported that very time for a place beyond the port.
        let is_final = self.is_overland()
            || at_port.is_some()
            || self
                .logged_etas(Section::Beyond)
                .any(|report| Some(report.time()) == own);
        let own_place = if is_final { &last.to } else { &main.to };
        let departs = legs.first().and_then(|leg| leg.departs);
        let stated = [(own, own_place), (at_port, &main.to)].into_iter();
        let possible = stated.filter_map(|(time, place)| {
            Some(SignedEta {
                time: time.filter(|time| Some(time.plus_millis(DAY_MILLIS)) > departs)?,
                place: place.clone(),
                noted,
            })
        });
        possible.collect()
    }

    /// Lets a part that is split off slip against the ETAs of the whole.
    pub(crate) fn inherit_etas(&mut self, whole: &Self) {
        let inherited = &mut self.log.inherited_etas;
        for eta in &whole.signed_etas {
            if inherited
                .iter()
                .all(|known| known.time != eta.time || known.place != eta.place)
            {
                inherited.push(eta.clone());
            }
        }
        self.log.accepted_slips.clone_from(&whole.log.accepted_slips);
        self.log.mistaken_etas.clone_from(&whole.log.mistaken_etas);
    }
}
