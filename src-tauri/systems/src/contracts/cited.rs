//! Applies the movements that a void or correction cites, where the contract has not kept their records.

use super::observations::{EventReport, is_same_record};
use super::state::ContractState;
use crate::logistics::records::{CitedMovement, Corrected, CorrectionReason};
use crate::shared::goods::Place;
use crate::shared::state_parts::StoredPlace;
use ledger::Subject;

impl ContractState {
    /// Whether a movement with this place is an arrival. The buyer's delivery is one anywhere.
    fn is_arrival(&self, cited: &CitedMovement, place: &Place) -> bool {
        self.place.is_same(&StoredPlace::from_place(place)) || (cited.delivery && cited.party == self.buyer)
    }

    /// How many reports of a shipment's arrival it holds: the first, and the confirmation of the seller's.
    pub(super) fn count_reports(&mut self, shipment: &Subject) -> u8 {
        self.shipment_mut(shipment).map_or(0, |tracked| {
            u8::from(tracked.here) + u8::from(tracked.confirmed.is_some())
        })
    }

    /// Lets these movements fill in for a report that the record has removed. Validators cannot see that a cited place
    /// was corrected, so a citation alone must not make an arrival.
    pub(super) fn restore_arrival<'a>(
        &mut self,
        shipment: &Subject,
        reports_before: u8,
        cites: impl Iterator<Item = &'a CitedMovement>,
    ) {
        if self.count_reports(shipment) >= reports_before {
            return;
        }
        for cited in cites {
            let own = cited.party == self.seller;
            let report = EventReport {
                at: cited.time,
                record: cited.record,
            };
            if self.is_arrival(cited, &cited.place)
                && let Some(tracked) = self.shipment_mut(shipment)
            {
                if !tracked.here && !own {
                    // A confirmation that becomes the first report is kept only once.
                    tracked.confirmed.take_if(|time| *time == cited.time);
                }
                tracked.apply_location(report, own, true);
            }
        }
    }

    /// Corrects the confirmation of a seller's report, of which the contract keeps only the time.
    pub(super) fn correct_confirmation(&mut self, corrected: &Corrected) {
        let mut cites = corrected.cites.iter().flatten();
        let Some(cited) = cites.find(|cited| cited.record == corrected.record && cited.party != self.seller) else {
            return;
        };
        let was_arrival = self.is_arrival(cited, &cited.place);
        let place = corrected.place.as_ref().unwrap_or(&cited.place);
        let is_arrival = corrected.reason != CorrectionReason::DidNotOccur && self.is_arrival(cited, place);
        let time = corrected.at.as_ref().map_or(cited.time, |at| at.time);
        let Some(tracked) = self.shipment_mut(&corrected.shipment) else {
            return;
        };
        if tracked
            .moved
            .is_some_and(|report| is_same_record(report.record, cited.record))
        {
            return;
        }
        tracked
            .confirmed
            .take_if(|confirmed| was_arrival && *confirmed == cited.time);
        if is_arrival {
            tracked.apply_location(
                EventReport {
                    at: time,
                    record: cited.record,
                },
                false,
                true,
            );
        }
    }
}
