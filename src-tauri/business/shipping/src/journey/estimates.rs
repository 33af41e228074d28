//! Chooses a container's ETAs between those reported for it and that of its shipment. An ETA is for the port of
//! discharge (`Section::Discharge`) or for the destination after it (`Section::Beyond`). A shipment has only one signed
//! ETA, while carriers may report both for each container.

use super::log::Report;
use super::route::{Section, main_carriage, port_of_discharge};
use super::{Journey, times};
use formats::status_words::StatusKind;
use ledger::Time;
use systems::shared::goods::EventTime;

impl Journey {
    fn planned_discharge(&self) -> Option<Time> {
        main_carriage(self.legs()).last()?.arrives
    }

    pub(crate) fn logged_etas(&self, section: Section) -> impl Iterator<Item = &Report> {
        let etas = self.logged().filter(|report| report.kind() == StatusKind::Eta);
        etas.filter(move |report| self.section_of(report) == Some(section))
    }

    /// Which place the shipment's own ETA is for. It is the port of discharge, unless the route goes on from there and
    /// is overland, was planned without a port, or has separate ETAs for port and destination.
    pub(crate) fn eta_section(&self) -> Section {
        let has_both = || self.planned_discharge().is_some() || self.logged_etas(Section::Beyond).next().is_some();
        if self.has_on_carriage() && (self.is_overland() || self.is_planned_direct() || has_both()) {
            Section::Beyond
        } else {
            Section::Discharge
        }
    }

    /// The newest ETA reported for a container. A later edit of the shipment's ETA outdates it, unless the container
    /// travels apart.
    pub(crate) fn reported_eta(&self, container: Option<&String>, section: Section, is_apart: bool) -> Option<&Report> {
        let is_logged = |eta: Time| {
            self.logged_etas(section)
                .chain(&self.log.removed_entries)
                .any(|report| report.time() == eta)
        };
        let mut edits = self
            .eta_changes
            .iter()
            .filter(|_| !is_apart && section == self.eta_section());
        // A signed ETA that matches no report was entered by a person.
        let edited = edits.rfind(|change| !is_logged(change.eta)).map(|change| change.noted);
        let own = self.logged_etas(section).filter(|report| report.concerns(container));
        let own = own.filter(|report| report.noted >= edited && (!is_apart || report.container.is_some()));
        own.max_by_key(|report| report.noted)
    }

    /// The ETA of containers that have none of their own.
    pub(crate) fn planned_eta(&self, section: Section) -> Option<EventTime> {
        let is_final = |eta: &Time| self.logged_etas(Section::Beyond).any(|report| report.time() == *eta);
        // The shipment's ETA was for the port until an ETA for the destination replaced it.
        let earlier = || {
            self.etas
                .iter()
                .flatten()
                .copied()
                .take_while(|eta| !is_final(eta))
                .last()
        };
        let own = self.etas.last().copied().flatten();
        let (time, place) = match (section, self.eta_section()) {
            (Section::Beyond, Section::Beyond) => (own, self.stops().last().copied()),
            // The shipment's ETA is for the port, and says nothing of the destination.
            (Section::Beyond, _) => return None,
            // An overland route has no ETA for a port.
            (_, Section::Beyond) if self.is_overland() => return None,
            (_, Section::Beyond) => (
                self.planned_discharge().or_else(earlier),
                port_of_discharge(self.legs()),
            ),
            _ => (own, port_of_discharge(self.legs())),
        };
        Some(times::at_place(time?, place?))
    }
}
