//! Collects the concerns that were found, the kinds that were checked, and the kinds that could not be checked.

use super::types::{Concern, ConcernKind, Concerns};
use base::error::Result;
use chrono::NaiveDate;
use ledger::{Party, Subject};
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::goods::LocalText;
use workspace::query::names;
use workspace::query::pending::PendingView;

#[derive(Default)]
pub(super) struct Findings {
    found: BTreeMap<(ConcernKind, Subject), Vec<Concern>>,
    pub(super) checked: BTreeSet<ConcernKind>,
    pub(super) unknown: BTreeSet<ConcernKind>,
    /// The days at whose end the answer may change.
    pub(super) last_days: BTreeSet<NaiveDate>,
}

impl Findings {
    /// Adds a fact once, however many lots lead to it.
    pub(super) fn add(&mut self, concern: Concern) {
        let known = self.found.entry((concern.kind, concern.subject.clone())).or_default();
        let is_repeated = known
            .iter()
            .any(|other| other.what == concern.what && other.by == concern.by);
        if !is_repeated {
            known.push(concern);
        }
    }

    pub(super) fn has(&self, kind: ConcernKind, subject: &Subject) -> bool {
        self.found.contains_key(&(kind, subject.clone()))
    }

    pub(super) fn merge(&mut self, other: &Self) {
        for concern in other.found.values().flatten() {
            self.add(concern.clone());
        }
        self.checked.extend(&other.checked);
        self.unknown.extend(&other.unknown);
        self.last_days.extend(&other.last_days);
    }

    /// Notes that there are goods which the reader cannot see. Holds stay known, since they are read from the shipment.
    pub(super) fn add_unseen_goods(&mut self) {
        let kinds = ConcernKind::ALL.into_iter();
        self.unknown.extend(kinds.filter(|kind| !kind.stops_shipment()));
    }

    /// Puts each kind in one list: found goes before unknown, and unknown before clear.
    pub(super) fn into_concerns(self) -> Concerns {
        let found_kinds: BTreeSet<ConcernKind> = self.found.keys().map(|(kind, _)| *kind).collect();
        let not_clear = &found_kinds | &self.unknown;
        Concerns {
            found: self.found.into_values().flatten().collect(),
            unknown: self.unknown.difference(&found_kinds).copied().collect(),
            clear: self.checked.difference(&not_clear).copied().collect(),
        }
    }
}

/// A concern with its subject and author, to which the caller adds the reason and time.
pub(super) fn concern(
    pending: &PendingView<'_>,
    kind: ConcernKind,
    subject: &Subject,
    author: Option<Party>,
) -> Result<Concern> {
    let name = author.map(|party| names::party_name(pending.workspace, &party));
    Ok(Concern {
        kind,
        subject: subject.clone(),
        number: names::shown_number(pending, subject)?,
        what: LocalText::default(),
        // A firm whose profile we lack has an empty name.
        by: name.transpose()?.filter(|name| name.texts().next().is_some()),
        since: None,
        hazard: None,
    })
}
