//! Tells the computers whose edits conflicted which value counts and which does not.

use super::reversal::Reversal;
use base::error::{ErrorCode, Result, UserError};
use base::sort::IndirectSort;
use goods::labels::mentions;
use ledger::{Hash, Kind, PublicKey, Subject, Time};
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::BTreeSet;
use systems::shared::annotation::Annotation;
use systems::{Payload, SubjectType};
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::home_types::{Home, HomeEntry};
use workspace::keys::local_keys;
use workspace::open_ledger::Workspace;
use workspace::query::{clerks, names};
use workspace::records::details::{self, Change, Details, DetailsReader, Merge, MergeRules};
use workspace::records::merge::Conflict;
use workspace::records::private::{find_record, read_private_field};
use workspace::signing::review;

/// The local store's namespace for the notices that were dismissed here.
const SEEN: &str = "edit-conflicts-seen";
/// A longer text, such as a picture, is named but not repeated.
const MAX_VALUE_BYTES: usize = 4_000;
/// What the lists of one notice share, such as two packing sheets.
const MAX_LISTS_BYTES: usize = 200_000;

#[derive(Serialize, Deserialize)]
pub(super) struct Notice {
    pub(super) about: Subject,
    /// The keys that signed the edits. The values of the last were dropped.
    pub(super) editors: Vec<PublicKey>,
    /// A notice without any says that the dropped values of the one with its subject and time were taken.
    pub(super) fields: Vec<Conflict>,
    pub(super) at: Option<Time>,
    pub(super) reversal: Option<Reversal>,
}

/// A notice as JSON text, because a text that names a person can be erased.
#[derive(Serialize, Deserialize)]
pub(super) struct NoticeText(String);

impl Details for NoticeText {
    const NAME: &'static str = "edit_conflict";
    const KIND: fn(Annotation) -> Payload = Payload::LogisticsAnnotated;
    const MERGE: Merge = Merge::EveryVersion;
}

fn register(workspace: &Workspace) -> Result<Subject> {
    SubjectType::Conflicts
        .subject(&workspace.party(), "all")
        .map_err(|error| ErrorCode::ProgramFault.with("what", error))
}

/// Conflicts as a notice shows them. One that is in no member is named after the details.
pub(super) fn readable(mut conflicts: Vec<Conflict>, name: &str, rules: &MergeRules) -> Vec<Conflict> {
    for conflict in &mut conflicts {
        if conflict.name.is_empty() {
            name.clone_into(&mut conflict.name);
        }
        conflict.kept = (rules.readable)(&conflict.name, &conflict.kept);
        conflict.dropped = (rules.readable)(&conflict.name, &conflict.dropped);
    }
    conflicts
}

impl Notice {
    /// Its record, of the edit's own system, so that only those read the values who may read the edit.
    pub(super) fn change(mut self, workspace: &Workspace, edit: &Kind) -> Result<Change> {
        let share = (MAX_LISTS_BYTES / (2 * self.fields.len()).max(1)).max(MAX_VALUE_BYTES);
        for field in &mut self.fields {
            for value in [&mut field.kept, &mut field.dropped] {
                let most = if value.is_string() { MAX_VALUE_BYTES } else { share };
                if value.to_string().len() > most {
                    *value = json!("…");
                }
            }
        }
        let kind = match edit.system() {
            "customs" => Payload::CustomsAnnotated,
            "marketplace" => Payload::MarketplaceAnnotated,
            "parties" => Payload::PartiesAnnotated,
            "supply-chain" => Payload::SupplyChainAnnotated,
            _ => NoticeText::KIND,
        };
        let field = (NoticeText::NAME.to_owned(), json!(NoticeText(json!(self).to_string())));
        Ok((
            kind(details::annotation(workspace, &register(workspace)?, false)?),
            [field].into(),
        ))
    }
}

fn read(workspace: &Workspace, record: &Hash) -> Result<Option<Notice>> {
    let text = read_private_field::<NoticeText>(workspace, record, NoticeText::NAME)?;
    text.map(|text| serde_json::from_str(&text.0).map_err(UserError::bad_reply))
        .transpose()
}

#[derive(Clone, Copy, PartialEq)]
enum NoticeStatus {
    /// It concerns an edit of this computer, and nobody here has dismissed it.
    Open,
    Seen,
    /// The dropped values were signed after all.
    Taken,
}

impl NoticeStatus {
    const fn name(self) -> &'static str {
        match self {
            Self::Open => "open",
            Self::Seen => "seen",
            Self::Taken => "taken",
        }
    }
}

fn entry(workspace: &Workspace, record: &Hash, notice: &Notice, status: NoticeStatus) -> Result<HomeEntry> {
    let fields = [json!(notice.fields)];
    let late = notice.editors.last();
    let earlier = notice.editors.iter().filter(|key| Some(*key) != late);
    let values = [
        ("id", record.to_string()),
        ("fields", fields[0].to_string()),
        (
            "names",
            json!(mentions::mentioned_rows(workspace, &fields)?).to_string(),
        ),
        ("kept_by", clerks::holders(workspace, earlier)?),
        ("dropped_by", clerks::holders(workspace, late)?),
        ("status", status.name().to_owned()),
        (
            "can_take",
            (notice.reversal.is_some() && status != NoticeStatus::Taken).to_string(),
        ),
    ];
    let row = names::row(workspace, &notice.about)?;
    let time = notice.at.as_ref().map(Time::to_string);
    Ok(home_entry("edit-conflict", Some(row), time, &values))
}

/// All conflicts about a subject, newest first. Without one, those of this computer's edits that are still open.
pub(super) fn entries(workspace: &Workspace, about: Option<&Subject>) -> Result<Vec<HomeEntry>> {
    let records = DetailsReader::new(workspace)?.versions::<NoticeText>(&register(workspace)?)?;
    let mut notices = Vec::new();
    let mut taken = Vec::new();
    for record in BTreeSet::from_iter(records) {
        match read(workspace, &record)? {
            Some(notice) if notice.fields.is_empty() => taken.push((notice.at, notice.about)),
            notice => notices.extend(notice.map(|notice| (record, notice))),
        }
    }
    notices.order_by_key(|(_, notice)| notice.at);
    let our_keys = local_keys(workspace);
    let mut found = Vec::new();
    for (record, notice) in notices.iter().rev() {
        let is_ours = our_keys.values().any(|key| notice.editors.contains(key));
        let status = match () {
            () if taken.contains(&(notice.at, notice.about.clone())) => NoticeStatus::Taken,
            () if is_ours && workspace.local_store.get(SEEN, &record.to_string())?.is_none() => NoticeStatus::Open,
            () => NoticeStatus::Seen,
        };
        if about.map_or(status == NoticeStatus::Open, |about| *about == notice.about) {
            found.push(entry(workspace, record, notice, status)?);
        }
    }
    Ok(found)
}

pub(crate) fn add_home_entries(workspace: &Workspace, home: &mut Home) -> Result<()> {
    home.now.extend(entries(workspace, None)?);
    Ok(())
}

fn unknown(id: &str) -> UserError {
    ErrorCode::UnknownRecord.at("id").with("value", id)
}

/// Removes a conflict from Home on this computer.
pub(crate) fn mark_seen(workspace: &Workspace, id: &str) -> Result<()> {
    let record: Hash = id.parse().map_err(|_| unknown(id))?;
    Ok(workspace.local_store.put(SEEN, &record.to_string(), &json!(true))?)
}

/// Signs the dropped values, which ends the conflict on all computers. Returns false if they no longer apply.
pub(super) fn take_dropped(workspace: &Workspace, id: &str) -> Result<bool> {
    let hash: Hash = id.parse().map_err(|_| unknown(id))?;
    let record = find_record(workspace, &hash)?.filter(|record| *record.party() == workspace.party());
    let (record, mut notice) = record.zip(read(workspace, &hash)?).ok_or_else(|| unknown(id))?;
    let changes = notice
        .reversal
        .take()
        .map(|reversal| reversal.changes(workspace, &notice.about));
    let Some(mut changes) = changes.transpose()?.flatten() else {
        return Ok(false);
    };
    notice.fields.clear();
    changes.push(notice.change(workspace, record.kind())?);
    review::sign_changes(workspace, changes)?;
    Ok(true)
}
