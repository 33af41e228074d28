//! The calls of `temperature`.

use super::types::{TemperatureInput, TemperaturePage};
use base::error::Result;
use ledger::Subject;
use workspace::calls;
use workspace::open_ledger::Workspace;
use workspace::signing::types::SignResult;

calls!(
    /// A shipment's temperature series, limits and excursions.
    fn temperature(
        workspace: &Workspace,
        /// The shipment.
        subject: Subject,
    ) -> Result<TemperaturePage> {
        super::page(workspace, &subject)
    }

    /// The same after a change, which is not saved.
    fn temperature_preview(
        workspace: &Workspace,
        /// The change.
        input: Box<TemperatureInput>,
    ) -> Result<TemperaturePage> {
        super::preview(workspace, &input)
    }

    /// Sign that change. Null if it changes nothing.
    fn temperature_save(
        workspace: &Workspace,
        /// The change.
        input: Box<TemperatureInput>,
    ) -> Result<Option<SignResult>> {
        super::save(workspace, &input)
    }
);
