//! Collects what the business systems derive from one subject.

use super::{Role, SharedReads};
use crate::hooks::home_entries::home_entry;
use crate::hooks::system::HomeColumn;
use crate::open_ledger::Workspace;
use crate::query::days;
use crate::query::list_types::TradeFacts;
use crate::query::pending::{PendingSubject, PendingView};
use crate::query::view_types::View;
use crate::query::{twins, views};
use crate::reads::is_unreadable;
use base::error::{ErrorCode, Result, UserError};
use chrono::{Days, NaiveDate};
use ledger::{Subject, Time};
use node::model::{DerivedRows, DocumentRow, MoneyEntry, Relation, SalesEntry, StockMove};
use node::{DOCUMENT_TYPES, Participation};
use std::any::Any;
use std::cell::{Cell, OnceCell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;
use systems::HasSubjectType;
use systems::view::Row;

/// How long after a storage error a subject is read again.
const RETRY_MILLIS: i64 = 60_000;

/// One subject on its way into the read model, with its unconfirmed records applied.
///
/// Read only through the workspace, on this thread and past no cache of your own. A query of the tables makes the subject stale
/// with every record, and one of the read model is refused. Whatever depends on the time, in a view too, must be
/// declared with [`Self::is_past`] or [`Self::expire_after`].
pub struct Derivation<'a> {
    pub workspace: &'a Workspace,
    pub pending: &'a PendingView<'a>,
    pub subject: &'a Subject,
    /// As we see it. The `place` of shipped goods is not tracked.
    pub row: &'a Row,
    /// What it shares with the subjects that are derived together with it.
    pub batch: Rc<SharedReads>,
    participation: Participation,
    now: Time,
    found: OnceCell<Result<Option<PendingSubject>>>,
    view: OnceCell<Result<Option<View>>>,
    shared: RefCell<Vec<Box<dyn Any>>>,
    is_marked: Cell<bool>,
    pub(super) rows: RefCell<DerivedRows>,
}

/// Asks every system for the rows of a subject. One that cannot be read says so on Home.
pub(super) fn derive(
    pending: &PendingView<'_>,
    subject: &Subject,
    row: &Row,
    participation: Participation,
    batch: &Rc<SharedReads>,
) -> Result<DerivedRows> {
    let workspace = pending.workspace;
    let mut derivation = Derivation::new(pending, subject, row, participation);
    derivation.batch = Rc::clone(batch);
    let mut result = Ok(());
    let mut inputs = node::record_inputs(|| {
        match derivation.or_mark_unreadable(twins::is_hidden(workspace, subject)) {
            Ok(Some(true)) => return derivation.relate(twins::HIDDEN, ""),
            Ok(_) => {}
            Err(error) => {
                result = Err(error);
                return;
            }
        }
        let systems = workspace.systems.derivation.iter();
        result = systems
            .filter(|system| system.derived_types().contains(&subject.subject_type()))
            .try_for_each(|system| derivation.or_mark_unreadable(system.derive(&derivation)).map(drop));
    });
    inputs.extend(row.pending.map(|_| node::Input::ANY_NAME));
    let mut rows = derivation.rows.into_inner();
    // Without one, a list that is sorted by amount would leave the subject out.
    if DOCUMENT_TYPES.contains(&subject.subject_type()) {
        rows.document.get_or_insert_default();
    }
    result.map(|()| DerivedRows { inputs, ..rows })
}

impl<'a> Derivation<'a> {
    /// One whose rows are stored only if the read model has asked for it.
    pub fn new(pending: &'a PendingView<'a>, subject: &'a Subject, row: &'a Row, participation: Participation) -> Self {
        Self {
            workspace: pending.workspace,
            pending,
            subject,
            row,
            batch: Rc::default(),
            participation,
            now: pending.workspace.clock.now(),
            found: OnceCell::new(),
            view: OnceCell::new(),
            shared: RefCell::default(),
            is_marked: Cell::new(false),
            rows: RefCell::default(),
        }
    }

    /// The subject's state and records; read once for all systems.
    pub fn found(&self) -> Result<Option<&PendingSubject>> {
        let found = self.found.get_or_init(|| self.pending.find(self.subject));
        found.as_ref().map(Option::as_ref).map_err(UserError::clone)
    }

    /// The subject's view; built once for all systems.
    pub fn view(&self) -> Result<Option<&View>> {
        let view = self.view.get_or_init(|| match self.found()? {
            Some(found) => views::build_view(self.pending, self.subject, &found.entry, &found.records),
            None => Ok(None),
        });
        view.as_ref().map(Option::as_ref).map_err(UserError::clone)
    }

    /// The subject as a type of a higher crate; read once for all systems that ask for that type.
    pub fn read_once<T: Any + Clone>(&self, read: impl FnOnce() -> Result<T>) -> Result<T> {
        if let Some(known) = self.shared.borrow().iter().find_map(|value| value.downcast_ref::<T>()) {
            return Ok(known.clone());
        }
        read().inspect(|value| self.shared.borrow_mut().push(Box::new(value.clone())))
    }

    /// Whether we have created the subject.
    pub fn is_ours(&self) -> bool {
        self.subject.owner() == Some(self.workspace.party())
    }

    /// Whether it is business of ours with another firm, on which somebody can still act.
    pub fn is_open(&self) -> bool {
        self.participation != Participation::None
    }

    /// Whether it has been finished or lapsed for half a year.
    pub fn is_dormant(&self) -> bool {
        matches!(self.participation, Participation::Until(until) if self.is_past(until))
    }

    /// Whether it is later than `time`. If not, the subject is derived again when it is.
    pub fn is_past(&self, time: Time) -> bool {
        self.expire_after(time);
        self.now > time
    }

    /// Whether it is late by the dates on the ledger; like [`Self::is_past`].
    pub fn is_late_by_row(&self) -> bool {
        // What is no time means that it is late already.
        node::late_after(self.row).is_some_and(|after| after.parse().ok().is_none_or(|after| self.is_past(after)))
    }

    /// Whether a day has ended; like [`Self::is_past`].
    pub fn is_day_past(&self, day: NaiveDate) -> bool {
        // The end of the last possible day may be no valid time.
        days::end_of(day).is_ok_and(|end| self.is_past(end))
    }

    /// Derives the subject again once it is later than `time`, unless it is already.
    pub fn expire_after(&self, time: Time) {
        if time >= self.now {
            let expires = &mut self.rows.borrow_mut().expires;
            *expires = expires.iter().copied().chain([time.plus_millis(1)]).min();
        }
    }

    /// [`Self::expire_after`] for times in views and rows.
    pub fn expire_after_each<'t>(&self, times: impl IntoIterator<Item = &'t String>) {
        let times = times.into_iter().filter_map(|time| time.parse().ok());
        times.for_each(|time| self.expire_after(time));
    }

    /// The rank that puts the most recently changed subject first.
    pub fn newest_first(&self) -> i64 {
        self.row.at.parse().map_or(0, |at: Time| -at.millis())
    }

    /// Lists the subject under a target, once, the most recently changed first.
    pub fn relate(&self, role: Role, target: &str) {
        self.relate_ranked(role, target, self.newest_first(), None);
    }

    /// Like [`Self::relate`], with a rank and data of the caller's.
    pub fn relate_ranked(&self, role: Role, target: &str, rank: i64, data: Option<String>) {
        debug_assert!(role.types.contains(&self.subject.subject_type()), "{role:?}");
        let relation = Relation {
            role: role.name,
            target: target.to_owned(),
            rank,
            data,
        };
        let relations = &mut self.rows.borrow_mut().relations;
        if !relations.contains(&relation) {
            relations.push(relation);
        }
    }

    /// Like [`Self::relate_ranked`], without looking for an equal relation among what may be thousands.
    pub fn add_relation(&self, role: Role, target: &str, rank: i64, data: String) {
        self.rows.borrow_mut().relations.push(Relation {
            role: role.name,
            target: target.to_owned(),
            rank,
            data: Some(data),
        });
    }

    /// Stores what its list shows, for sorting and filtering. From the day after `running_after`, its delay grows daily.
    pub fn set_facts(&self, facts: TradeFacts, running_after: Option<NaiveDate>) {
        let is_running = running_after.is_some_and(|day| self.is_day_past(day));
        let today = days::day_of(self.now);
        // The facts may be those of the next day already.
        if days::today(self.workspace) != today {
            self.expire_after(self.now);
        }
        let late_since = facts
            .days_late
            .and_then(|late| today.checked_sub_days(Days::new(late.into())));
        let changed = facts.unreadable.is_none().then(|| days::day_of_text(&self.row.at));
        let document = &mut self.rows.borrow_mut().document;
        *document = Some(DocumentRow {
            day: facts.date.and_then(|day| day.parse().ok()).or(changed),
            total: facts.amount.as_ref().map(|money| money.amount),
            open: facts.balance.as_ref().map(|money| money.amount),
            currency: facts.amount.or(facts.balance).map(|money| money.currency),
            late_since: late_since.filter(|_| is_running),
            days_late: facts.days_late.filter(|_| !is_running),
            is_cancelled: document.as_ref().is_some_and(|document| document.is_cancelled),
            orders: facts.order,
            container: facts.container,
            reference: facts.reference,
            bill_of_lading: facts.bill_of_lading,
            sort_keys: document.as_mut().and_then(|document| document.sort_keys.take()),
        });
    }

    /// Adds an object of further values to sort by to the facts.
    pub fn set_sort_keys(&self, keys: &serde_json::Value) {
        // An absent key sorts like one that is null, and most are.
        let stated = keys.as_object().into_iter().flatten().filter(|(_, key)| !key.is_null());
        let stated = serde_json::json!(BTreeMap::from_iter(stated)).to_string();
        self.rows.borrow_mut().document.get_or_insert_default().sort_keys = Some(stated);
    }

    /// Marks an invoice as credited in full.
    pub fn set_cancelled(&self) {
        self.rows.borrow_mut().document.get_or_insert_default().is_cancelled = true;
    }

    /// Outdates what has read an earlier revision of the subject through [`node::with_revisions`].
    pub fn set_revision(&self, revision: usize) {
        self.rows.borrow_mut().revision = revision;
    }

    pub fn add_money(&self, entry: MoneyEntry) {
        self.rows.borrow_mut().money.push(entry);
    }

    pub fn add_sales(&self, entry: SalesEntry) {
        self.rows.borrow_mut().sales.push(entry);
    }

    pub fn add_stock(&self, moved: StockMove) {
        self.rows.borrow_mut().stock.push(moved);
    }

    /// The moves of stocks of loose goods that were added so far.
    pub fn stock_moves(&self) -> Vec<StockMove> {
        let rows = self.rows.borrow();
        rows.stock
            .iter()
            .filter(|moved| moved.place.is_of_stock())
            .cloned()
            .collect()
    }

    /// Says on Home, once, that the subject cannot be read in full, if it concerns us.
    pub fn mark_unreadable(&self) {
        if (self.is_open() || self.is_ours()) && !self.is_marked.replace(true) {
            self.add_task(HomeColumn::Watch, home_entry("unreadable", None, None, &[]));
        }
    }

    /// Passes on what was read, or marks the subject. Only a failure of the whole node stays an error, so that one
    /// subject cannot stop the read model.
    pub fn or_mark_unreadable<T>(&self, read: Result<T>) -> Result<Option<T>> {
        let error = match read {
            Err(error) if is_unreadable(&error) || !error.code.as_str().starts_with("node.") => error,
            read => return read.map(Some),
        };
        if is_unreadable(&error) && error.code != ErrorCode::DetailsNotHere {
            self.expire_after(self.now.plus_millis(RETRY_MILLIS));
        }
        self.mark_unreadable();
        Ok(None)
    }
}
