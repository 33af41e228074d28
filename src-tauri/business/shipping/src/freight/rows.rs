//! Puts the working status into the rows of shipments, which the tables store without it. The *working status* tells
//! where the cargo is by the carriers' reports; a row knows only the ledger's stage.

use super::facts::Freight;
use base::error::Result;
use systems::shared::goods::LocalText;
use systems::shared::places::localised_name;
use systems::shared::state_parts::StoredPlace;
use systems::view::{Row, Stage};
use workspace::query::parallel::read_each;
use workspace::query::pending::PendingView;
use workspace::reads::{if_on_this_device, or_mark_row_unreadable};

impl Freight {
    /// Reads the freight of a board row, and completes the row with it. A row that cannot be read is marked.
    pub fn of_row(pending: &PendingView<'_>, row: &mut Row) -> Result<Option<Self>> {
        if row.transport.is_none() {
            return Ok(None);
        }
        let freight = or_mark_row_unreadable(Self::read(pending, &row.subject).map(Some), row)?;
        if let Some(freight) = &freight {
            freight.show_in(row);
            freight.end_delay_of(row);
        }
        Ok(freight)
    }

    /// Where the cargo of an open row was last reported.
    pub(crate) fn reported_place(&self, row: &Row) -> Option<LocalText> {
        let place = self
            .progress
            .place
            .as_ref()
            .filter(|_| !row.has_status(Stage::Delivered))?;
        Some(localised_name(&StoredPlace::from_place(place)))
    }

    /// Gives a row its working status, and moves it to where the cargo was last reported.
    fn show_in(&self, row: &mut Row) {
        if let Some(place) = self.reported_place(row) {
            row.place = Some(place);
        }
        if let Some(transport) = &mut row.transport {
            transport.working.clone_from(&self.working);
        }
    }

    /// A row is late by its dates, so they are cleared once the reports show that nothing is awaited.
    fn end_delay_of(&self, row: &mut Row) {
        if self.ends_delay_of(row) {
            row.due = None;
            row.expected = None;
        }
    }
}

/// A row whose sealed details are still on their way keeps only its stage.
fn show_if_here(pending: &PendingView<'_>, row: &mut Row) -> Result<Option<Freight>> {
    let freight = or_mark_row_unreadable(if_on_this_device(Freight::read(pending, &row.subject)), row)?;
    Ok(freight.inspect(|freight| freight.show_in(row)))
}

/// Completes the row of a subject's own page.
pub fn show_on_page(pending: &PendingView<'_>, row: &mut Row) -> Result<()> {
    if row.transport.is_some()
        && let Some(freight) = show_if_here(pending, row)?
    {
        freight.end_delay_of(row);
    }
    Ok(())
}

/// Completes the shipments among rows of any type.
pub fn show_in_all<'a>(pending: &PendingView<'_>, rows: impl IntoIterator<Item = &'a mut Row>) -> Result<()> {
    let shipments = Vec::from_iter(rows.into_iter().filter(|row| row.transport.is_some()));
    let completed = read_each(&shipments, |row| {
        let mut row = Row::clone(row);
        show_if_here(pending, &mut row)?;
        Ok(row)
    })?;
    for (row, completed) in shipments.into_iter().zip(completed) {
        *row = completed;
    }
    Ok(())
}
