//! Loads our completed trips, and keeps the journeys of shipments in memory until their rows change.

use super::journey::{self, Journey};
use base::convert::parse_subject;
use base::error::Result;
use ledger::{Party, Subject};
use node::RowQuery;
use parking_lot::Mutex;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use systems::view::Row;
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;

/// The most recently changed shipments among which completed trips are sought.
const MAX_SHIPMENTS: u32 = 2_000;
/// The cache is emptied at this size.
const MAX_CACHED: usize = 10_000;

/// The members of a row that tell whether its shipment has changed.
type RowVersion = (String, String, Option<String>);
type CachedJourney = (RowVersion, Option<Arc<Journey>>);
/// The height of the tables and the reader.
type HistoryVersion = (u64, Party);

#[derive(Default)]
struct Cache {
    journeys: Mutex<BTreeMap<String, CachedJourney>>,
    history: Mutex<Option<(HistoryVersion, Arc<History>)>>,
}

/// The journey of a listed shipment; none if it is cancelled.
pub(crate) fn journey_of_row(pending: &PendingView<'_>, row: &Row) -> Result<Option<Arc<Journey>>> {
    let cache = pending.workspace.extension::<Cache>();
    let version = (row.at.clone(), row.status.clone(), row.expected.clone());
    if let Some((known, journey)) = cache.journeys.lock().get(&row.subject)
        && *known == version
    {
        return Ok(journey.clone());
    }
    let loaded = journey::load(pending, &parse_subject(&row.subject)?)?;
    let journey = loaded.and_then(|(view, records)| Journey::new(&view, &records));
    let journey = journey.map(Arc::new);
    let mut journeys = cache.journeys.lock();
    if journeys.len() >= MAX_CACHED {
        journeys.clear();
    }
    journeys.insert(row.subject.clone(), (version, journey.clone()));
    Ok(journey)
}

/// Completed trips, the latest arrival first.
pub(crate) struct History(Vec<Arc<Journey>>);

impl History {
    /// Shipments that set out together on one lane are one trip: 41 containers on a train are a single observation.
    pub(super) fn new(mut journeys: Vec<Arc<Journey>>) -> Self {
        journeys.retain(|journey| journey.arrived.is_some());
        journeys.sort_by_key(|journey| Reverse(journey.arrived));
        let mut seen = BTreeSet::new();
        journeys.retain(|journey| {
            let start = journey.milestones.first().map(|first| first.time);
            seen.insert((journey.lane.clone(), start.or(journey.arrived)))
        });
        Self(journeys)
    }

    /// The trips of our newest confirmed shipments.
    pub(crate) fn load(workspace: &Workspace) -> Result<Arc<Self>> {
        let cache = workspace.extension::<Cache>();
        let version = (workspace.node.views_progress().0, workspace.party());
        if let Some((known, history)) = cache.history.lock().as_ref()
            && *known == version
        {
            return Ok(Arc::clone(history));
        }
        let (pending, mut journeys) = (PendingView::new(workspace), Vec::new());
        for row in finished_rows(workspace)? {
            journeys.extend(journey_of_row(&pending, &row)?);
        }
        let history = Arc::new(Self::new(journeys));
        *cache.history.lock() = Some((version, Arc::clone(&history)));
        Ok(history)
    }

    pub(super) fn trips(&self) -> impl Iterator<Item = &Journey> {
        self.0.iter().map(|trip| &**trip)
    }
}

/// Our shipments that are delivered or stand at their destination. A full node also holds those of strangers.
fn finished_rows(workspace: &Workspace) -> Result<Vec<Row>> {
    let us = workspace.party();
    let mut rows = Vec::new();
    for chip in ["delivered", "at-place"] {
        let all = RowQuery {
            type_filter: vec!["shipment".to_owned()],
            chip: chip.to_owned(),
            sort: "at".to_owned(),
            descending: true,
            limit: MAX_SHIPMENTS,
            ..RowQuery::default()
        };
        if !workspace.is_sample() && (!workspace.is_alliance() || workspace.node.is_light()?) {
            rows.extend(workspace.node.rows(&all)?.rows);
            continue;
        }
        let (mut planned, mut traded) = (all.clone(), all);
        planned.by = us.to_string();
        traded.filter.party = Some(Subject::party(&us).to_string());
        rows.extend(workspace.node.rows(&planned)?.rows);
        rows.extend(workspace.node.rows(&traded)?.rows);
    }
    rows.retain(|row| row.status == "delivered" || row.transport.as_ref().is_some_and(|one| one.at_destination));
    rows.sort_by(|a, b| (&b.at, &b.subject).cmp(&(&a.at, &a.subject)));
    rows.dedup_by(|a, b| a.subject == b.subject);
    rows.truncate(MAX_SHIPMENTS as usize);
    Ok(rows)
}
