//! Attributes a deal's customs holds to the party at fault, and extends the deadline by the excused ones.

use super::verdict::SupportingRecords;
use super::{Deal, DealEvent, DealEventKind};
use crate::customs::records::Decision;
use ledger::{Hash, Party, Subject, Time};

impl Deal {
    /// The holds that this party caused.
    pub(super) fn holds_caused_by(&self, cause: Party) -> SupportingRecords {
        self.records_where(|event| match &event.word {
            DealEventKind::Decided {
                filing,
                decision,
                at_fault: true,
                undone: None,
                ..
            } => decision.holds_goods() && filing.owner() == Some(cause),
            _ => false,
        })
    }

    /// The deadline for goods that arrived at `came`, extended by holds that were not the seller's fault; overlaps
    /// count once.
    pub(super) fn extended_deadline(&self, came: Option<Time>) -> Time {
        let came = came.unwrap_or(Time::MIN);
        let holds = self
            .said
            .iter()
            .filter_map(|(record, event)| self.excused_interval(record, event, came));
        let mut holds: Vec<[Time; 2]> = holds.collect();
        holds.sort_unstable();
        let mut sum = 0;
        let mut until = Time::MIN;
        for [from, to] in holds {
            sum += (to.millis() - from.max(until).millis()).max(0);
            until = until.max(to);
        }
        self.by.plus_millis(sum)
    }

    /// The start and end of a decision's hold, if the seller was not at fault. A refusal is not excused, since other
    /// goods can be sent, unless it was overturned.
    fn excused_interval(&self, record: &Hash, event: &DealEvent, came: Time) -> Option<[Time; 2]> {
        let DealEventKind::Decided {
            filing,
            at,
            decision,
            at_fault,
            undone,
        } = &event.word
        else {
            return None;
        };
        let by_buyer = *at_fault && filing.owner() == Some(self.buyer);
        // A refusal ends a filing. A hold caused by the buyer then lasts until customs decides on another of its
        // filings.
        let must_refile = by_buyer && *decision == Decision::Refuse;
        let goes_on = |next: &Subject| next == filing || (must_refile && next.owner() == Some(self.buyer));
        let excused = by_buyer || undone.is_some() || !(*at_fault || *decision == Decision::Refuse);
        let next = self.said.iter().filter_map(|(other, event)| match &event.word {
            DealEventKind::Decided {
                filing: next,
                at: later,
                ..
            } if goes_on(next) && other != record && later >= at => Some(*later),
            _ => None,
        });
        let until = next.chain(*undone).chain([came]).min()?;
        (decision.holds_goods() && excused).then_some([*at, until])
    }
}
