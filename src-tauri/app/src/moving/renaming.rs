//! Under another party every subject has another name. Finds the hashes that derive from those names.

use super::copies::Copies;
use base::convert::parse_subject;
use base::error::{ErrorCode, Result, UserError};
use goods::serials::series;
use goods::supply_chain::recalls::supplier_notices::SupplierNotice;
use goods::supply_chain::serial_numbers;
use ledger::{Hash, Party, Record};
use serde::Deserialize;
use serde_json::{Value, json};
use std::collections::HashMap;
use systems::shared::parts::Parts;
use systems::supply_chain::records::SeriesMade;
use systems::{Payload, State, brought};
use workspace::open_ledger::Workspace;
use workspace::records::details::Details;
use workspace::records::private::read_private_field;
use workspace::records::subjects::parse_payload;

/// Digits of a subject's hash in the subjects of its notes and stocks.
const MARK_DIGITS: usize = 32;
/// Digits of a serial list's root in the name of its file.
const FILE_DIGITS: usize = 16;

/// The change of party.
pub(crate) struct Renaming {
    pub(super) former: String,
    pub(super) party: String,
    /// The new beginnings of hashes, by the old ones.
    pub(super) marks: HashMap<String, String>,
}

impl Copies {
    pub(crate) fn between(former: Party, party: Party) -> Self {
        let renaming = (former != party).then(|| Renaming {
            former: former.to_string(),
            party: party.to_string(),
            marks: HashMap::new(),
        });
        Self(HashMap::new(), renaming)
    }

    /// Must see each record before it is copied, or with the copy that the alliance has.
    pub(crate) fn derive(&mut self, old: &Workspace, record: &Record, copy: Option<&Record>) -> Result<()> {
        if self.1.is_none() {
            return Ok(());
        }
        if let Some(Payload::SeriesMade(made)) = parse_payload(record) {
            self.derive_list(old, &made, copy)?;
        }
        // Our recall names the supplier's notice that it answers.
        if record.commits().iter().any(|field| field.name == SupplierNotice::NAME)
            && let Some(notice) = read_private_field::<SupplierNotice>(old, &record.id(), SupplierNotice::NAME)?
        {
            let renamed: SupplierNotice = self.rewritten(&notice)?;
            if let Some(renaming) = &mut self.1 {
                renaming.marks.insert(notice.id(), renamed.id());
            }
        }
        let body: Value = serde_json::from_str(record.body_json()).map_err(UserError::bad_reply)?;
        self.derive_in(old, &body)
    }

    fn add_mark(&mut self, hashes: [Hash; 2], digits: usize) {
        let [before, after] = hashes.map(|hash| hash.to_string().chars().take(digits).collect::<String>());
        if let Some(renaming) = &mut self.1 {
            renaming.marks.insert(before, after);
        }
    }

    fn derive_in(&mut self, old: &Workspace, value: &Value) -> Result<()> {
        match value {
            Value::String(text) if text.contains(":did:key:") => {
                let hashes = [Hash::of(text.as_bytes()), Hash::of(self.rewrite(text).as_bytes())];
                self.add_mark(hashes, MARK_DIGITS);
                Ok(())
            }
            Value::Array(list) => list.iter().try_for_each(|one| self.derive_in(old, one)),
            Value::Object(members) => match Parts::deserialize(value) {
                Ok(parts) => self.derive_digest(old, &parts),
                Err(_) => members.values().try_for_each(|one| self.derive_in(old, one)),
            },
            _ => Ok(()),
        }
    }

    /// The lines of a long order or declaration name our products.
    fn derive_digest(&mut self, old: &Workspace, parts: &Parts) -> Result<()> {
        if self.0.contains_key(&brought::prefix(&parts.digest)) {
            return Ok(());
        }
        let mut name = None;
        let mut lines = Vec::<Value>::new();
        for subject in parts.subjects() {
            match old.pending().state(&subject)?.as_deref() {
                Some(State::DeclarationPart(part)) => lines.extend(self.rewritten::<Vec<Value>>(&part.lines)?),
                Some(State::OrderPart(part)) => {
                    for (list, entries) in self.rewritten::<HashMap<String, Vec<Value>>>(&part.content)? {
                        name = Some(list);
                        lines.extend(entries);
                    }
                }
                // A colleague's computer need not hold the parts of what others have signed.
                _ => return Ok(()),
            }
        }
        let whole = name.map_or_else(|| json!(lines), |name| json!({ name: lines }));
        let bytes = ledger::canonical::to_bytes(&whole).map_err(UserError::bad_reply)?;
        self.0.insert(brought::prefix(&parts.digest), Hash::of(&bytes));
        Ok(())
    }

    /// The root of a serial list depends on its lot.
    fn derive_list(&mut self, old: &Workspace, made: &SeriesMade, copy: Option<&Record>) -> Result<()> {
        let Some(before) = made
            .series
            .root
            .filter(|root| !self.0.contains_key(&brought::prefix(root)))
        else {
            return Ok(());
        };
        let lot = parse_subject(&self.rewrite(made.lot.as_str()))?;
        let renamed = match copy.and_then(parse_payload) {
            Some(Payload::SeriesMade(copied)) => copied.series,
            _ => match serial_numbers::numbers(old, &made.lot, &made.series) {
                // A lost list must not stop the move. Its numbers stay undecided.
                Err(error) if error.code == ErrorCode::DocumentsNotHere => return Ok(()),
                numbers => series::series_of(&lot, &numbers?)?.0,
            },
        };
        if let Some(after) = renamed.root {
            self.0.insert(brought::prefix(&before), after);
            self.add_mark([before, after], FILE_DIGITS);
        }
        Ok(())
    }
}
