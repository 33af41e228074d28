//! Annotations: sealed details, notes and files about any subject (protocol section 29).
//!
//! No rule reads them. They neither write nor read the subject that they are about, so its other readers do not learn
//! of them and its evidence does not change.

use super::check;
use super::context::{AccessSet, BlockContext, Lookup, RecordMeta, Result, require, type_of};
use super::goods::PartyRef;
use super::record_body::RecordBody;
use super::subject_state::SubjectState;
use crate::Payload;
use ledger::{Party, Subject};
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// With the author, the readers of a private field are at most 16.
const MAX_READERS: usize = 15;
/// Hex digits of a subject's index key that name its annotations.
const MARK_DIGITS: usize = 32;

/// `SYSTEM.annotated.1`: private fields and attachments about a subject. Each system has this kind, so that a mandate
/// decides which a device writes and reads. Subject: [`notes_subject`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Annotation {
    /// The subject that it is about.
    #[ts(type = "string")]
    pub about: Subject,
    /// The other firms that read it: sorted, 0–15. Absent if it is internal; empty if it is meant for partners without
    /// a key.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "Array<string>")]
    pub shared_with: Option<Vec<Party>>,
}

/// The subject that holds an author's internal or shared annotations about a subject.
#[must_use]
pub fn notes_subject(author: &Party, about: &Subject, is_shared: bool) -> Subject {
    let mark: String = about.index_key().to_string().chars().take(MARK_DIGITS).collect();
    let suffix = if is_shared { "-shared" } else { "" };
    owned_notes(author, &format!("{mark}{suffix}"))
}

#[expect(clippy::expect_used, reason = "a key and a mark have a fixed length")]
fn owned_notes(author: &Party, mark: &str) -> Subject {
    Subject::owned("notes", author, mark).expect("a key and a mark fit in a subject")
}

impl RecordBody for Annotation {
    fn validate(&self) -> Result<()> {
        let readers = self.shared_with.as_deref().unwrap_or_default();
        check::list(readers, 0, MAX_READERS, "shared_with")?;
        check::sorted(readers, "shared_with")
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<()> {
        access.upserts(notes_subject(author, &self.about, self.shared_with.is_some()));
        for reader in self.shared_with.iter().flatten() {
            require(reader != author, "marketplace.same-sides", "shared_with")?;
            access.reads(&Subject::party(reader));
        }
        Ok(())
    }

    fn readers(&self, _author: &Party, _lookup: &Lookup<'_>) -> Vec<PartyRef> {
        self.shared_with
            .iter()
            .flatten()
            .copied()
            .map(PartyRef::Party)
            .collect()
    }
}

/// A party's annotations about one subject: `notes:…`. Only its records matter.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct NotesState {
    /// Always empty.
    pub links: Vec<Subject>,
}

impl SubjectState for NotesState {
    fn create(subject: &Subject, _meta: &RecordMeta<'_>, _payload: &Payload, _at: &BlockContext<'_>) -> Option<Self> {
        (type_of(subject) == "notes").then(Self::default)
    }

    fn apply(&self, _subject: &Subject, _meta: &RecordMeta<'_>, _payload: &Payload, _at: &BlockContext<'_>) -> Self {
        self.clone()
    }

    fn links(&self) -> &[Subject] {
        &self.links
    }
}

#[cfg(test)]
mod tests {
    use crate::RuleSet;
    use crate::testing::World;
    use serde_json::json;

    #[test]
    fn every_system_annotates_any_subject_from_set_2_on() {
        for system in ["parties", "supply-chain", "logistics", "marketplace", "customs"] {
            let verdict = |rules, readers: Option<[&str; 1]>| {
                let mut body = json!({"about": "lot:@C:UNKNOWN"});
                if let Some(readers) = readers {
                    body["shared_with"] = json!(readers);
                }
                let outcome = World::with_rule_set(rules).submit("", "M", &format!("{system}.annotated"), body);
                outcome.map_err(|violation| violation.rule)
            };
            assert_eq!(verdict(RuleSet::One, None), Err("shared.rule-set"));
            assert_eq!(verdict(RuleSet::Two, None), Ok(()));
            assert_eq!(verdict(RuleSet::Two, Some(["@B"])), Ok(()));
            assert_eq!(verdict(RuleSet::Two, Some(["@M"])), Err("marketplace.same-sides"));
        }
    }

    #[test]
    fn an_annotation_is_voided_once() {
        let mut world = World::with_rule_set(RuleSet::Three);
        let note = json!({"about": "lot:@C:UNKNOWN"});
        world.submit("note", "M", "customs.annotated", note).unwrap();
        let verdicts = [(); 2].map(|()| {
            let outcome = world.submit("", "M", "customs.voided", json!({"record": "#note", "agreed": []}));
            outcome.map_err(|violation| violation.rule)
        });
        assert_eq!(verdicts, [Ok(()), Err("shared.void-again")]);
    }
}
