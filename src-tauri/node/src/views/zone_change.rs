//! Updates the views when the firm's time zone changes. Only the rows of shipments hold days.

use super::Views;
use super::rows::RowWriter;
use crate::error::Result;
use crate::store::{Sql, Store};
use crate::time_zone::firm_zone;

impl Views {
    /// Rewrites the rows whose days were counted in another zone.
    pub fn follow_firm_zone(&self, ledger: &Store) -> Result<()> {
        let zone = firm_zone().name();
        let counted_in: String =
            self.read_unindexed(|views| Ok(views.query_value("SELECT zone FROM progress", [])?))?;
        if counted_in == zone {
            return Ok(());
        }
        self.write(|views| {
            let shipments: Vec<String> = views.query_column("SELECT subject FROM rows WHERE type = 'shipment'", [])?;
            let subjects = shipments
                .iter()
                .filter_map(|subject| subject.parse::<ledger::Subject>().ok());
            RowWriter::new(views, ledger).rewrite(subjects.collect())?;
            views.execute("UPDATE progress SET zone = ?1", [zone])?;
            Ok(())
        })
    }
}
