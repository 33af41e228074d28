//! Makes the values that lost a conflict count after all, as a new version.

use super::{values, versions};
use base::error::{ErrorCode, Result};
use ledger::Subject;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use workspace::open_ledger::Workspace;
use workspace::query::amendment;
use workspace::records::details::Change;
use workspace::records::edits::Target;
use workspace::records::merge::{Merger, rows};
use workspace::records::shape::Shape;

/// A larger one, as of two pictures, is left out of its notice.
const MAX_BYTES: usize = 100_000;

/// The edit that leads from the kept values to the dropped ones.
#[derive(Serialize, Deserialize)]
pub(super) struct Reversal {
    target: Target,
    kept: Value,
    dropped: Value,
}

impl Reversal {
    /// `kept` is the merge of `ours` into `theirs`.
    pub(super) fn new(
        target: &Target,
        shape: Shape,
        ours: &[(Value, Value)],
        theirs: &Value,
        mut kept: Value,
    ) -> Option<Self> {
        let mut dropped = theirs.clone();
        let mut merger = Merger::new(shape);
        merger.prefers_ours = true;
        for (base, edited) in ours {
            dropped = merger.merge(base, edited, &dropped);
        }
        if matches!(shape, Shape::Group(_))
            && let (Some(kept), Some(dropped)) = (kept.as_object_mut(), dropped.as_object_mut())
        {
            kept.retain(|name, value| {
                let differs = dropped.get(name) != Some(&*value);
                if !differs {
                    dropped.remove(name);
                }
                differs
            });
        }
        let reversal = Self {
            target: target.clone(),
            kept,
            dropped,
        };
        (json!(reversal).to_string().len() <= MAX_BYTES).then_some(reversal)
    }

    /// Its records; `None` if the fields have changed again, or the values do not fit the others.
    pub(super) fn changes(&self, workspace: &Workspace, about: &Subject) -> Result<Option<Vec<Change>>> {
        let target = &self.target;
        let rules = target.rules(workspace)?;
        let mut pending = workspace.node.outbox()?;
        let mut history = versions::confirmed(workspace, target)?;
        pending.retain(|record| {
            Target::of(workspace, record).as_ref() == Some(target)
                && history.iter().all(|known| known.id() != record.id())
        });
        history.extend(pending);
        let voided = versions::voided(&workspace.pending(), target)?;
        history.retain(|version| !voided.contains(&version.id()));
        let newest = history.last().ok_or(ErrorCode::DetailsNotHere)?;
        if !versions::has_arrived(workspace, newest)? {
            return Err(ErrorCode::DetailsNotHere.into());
        }
        let mut our_rows = Vec::new();
        if let Shape::Register(list) = rules.shape {
            let kept = rows(&self.kept[target.name().unwrap_or_default()]);
            our_rows.extend(kept.iter().map(|row| list.key_of(row)));
        }
        let mut current = Value::Null;
        for version in &history {
            let id = versions::row_id(workspace, target, version)?;
            if id.is_null() || our_rows.contains(&id) {
                current = versions::fields(workspace, target, version, &current)?;
            }
        }
        let mut merger = Merger::new(rules.shape);
        let wanted = merger.merge(&self.kept, &self.dropped, &current);
        if !merger.conflicts.is_empty() || versions::is_erased(workspace, newest)? {
            return Ok(None);
        }
        let edit = match target.name() {
            _ if wanted == current => return Ok(Some(Vec::new())),
            Some(_) if !values::is_consistent(workspace, &rules, about, &wanted)? => return Ok(None),
            Some(_) => versions::opened(workspace, newest)?,
            None => {
                let next = amendment::after_confirmed(workspace, &target.subject)?;
                next.ok_or(ErrorCode::BadRecord)?
            }
        };
        versions::changes(workspace, target, &edit, &current, &wanted, history.len()).map(Some)
    }
}
