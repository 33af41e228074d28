//! Follows the subjects that other firms grant to our party.

use super::LightClient;
use crate::error::Result;
use crate::store::{RecordPosition, Store};
use ledger::{Record, Subject};
use systems::grants::grant_reader;
use systems::{Payload, State};

impl LightClient {
    /// If `subject` holds grants to us, requests the subjects that its new records name. One whose grant has ended is
    /// requested too, so that the validators' refusal marks our copy as not current.
    pub(super) fn follow_granted(
        &mut self,
        store: &Store,
        subject: &Subject,
        state: &State,
        records: &[(Record, RecordPosition)],
    ) -> Result<()> {
        let State::Grant(grants) = state else { return Ok(()) };
        if grant_reader(subject) != self.party {
            return Ok(());
        }
        let has_room = self.has_room(store, &[])?;
        for (record, _) in records {
            let granted = match Payload::parse(record.kind(), record.body_json()) {
                Ok(Payload::GrantGiven(given)) => given.subject,
                Ok(Payload::GrantEnded(ended)) => ended.subject,
                _ => continue,
            };
            // A granted credit file is never served.
            let is_new = has_room && !systems::is_sink(&granted) && grants.covers(&granted, self.trusted.time());
            if is_new || store.synced_height(&granted)?.is_some() {
                self.follow(store, [granted])?;
            }
        }
        Ok(())
    }
}
