//! Compares imported rows with the ledger, so that a repeated import completes the first one and amends what has
//! changed.
//!
//! A row describes a product or a shipment, which forwarders call a *job*. A field is *set aside* if the file fills it
//! but it does not apply to the stored shipment; it then counts as neither changed nor emptied.

use super::amend;
use super::conflicts::Comparison;
use super::history::{FieldHistory, compared_values};
use super::last_cells::{EditedCells, LastCells};
use crate::files::check::violation_problem;
use crate::files::field_values::{self, FieldValues};
use crate::files::firms::matching::PartnerDirectory;
use crate::files::firms::named::COUNTRY_NEEDED;
use crate::files::products::product;
use crate::files::report::labels::field_label;
use crate::files::report::remark::{Remark, row_problem};
use crate::files::report::{notes, questions};
use crate::files::rows::parsed::ValidRow;
use crate::files::shipments::container_lines::{LISTED_FIELDS, SUMMED_FIELDS};
use crate::files::shipments::haulage;
use crate::files::shipments::repeats::{JobsAbove, follow_renumbered};
use crate::files::shipments::shared::Finder;
use crate::files::shipments::{actual_dates, firms};
use crate::files::source::ImportFile;
use crate::files::types::{ImportChange, ImportNote, ImportReport};
use crate::history::marks;
use base::error::Result;
use base::i18n::Language;
use formats::cell_value::ImportValue;
use ledger::Subject;
use parking_lot::Mutex;
use serde_json::Value;
use shipping::containers::replaced;
use shipping::journey::types::StatusEvent;
use shipping::logistics::former_readers;
use shipping::split::without_split_off;
use std::collections::{BTreeMap, BTreeSet};
use systems::logistics::plan::plan_of;
use systems::logistics::records::ShipmentPlanned;
use systems::logistics::state::Stage;
use systems::shared::amendment::{Amendable as _, Lifecycle};
use systems::shared::goods::PartyRef;
use systems::{Payload, State, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::amendment;
use workspace::query::pending::{PendingSubject, PendingView};
use workspace::records::subjects::created_subjects;
use workspace::signing::versions::is_version;

/// Maximum rows listed in one note.
const MAX_LISTED: usize = 100;

/// A row whose number is stored already.
pub(in crate::files) struct ExistingRow {
    pub(in crate::files) row: u32,
    pub(in crate::files) id: String,
    /// Neither cancelled nor archived.
    pub(in crate::files) is_active: bool,
    /// The fields in which it differs.
    pub(in crate::files) changes: Vec<ImportChange>,
}

/// Whether neither a row nor the user has stated its mode of transport.
fn lacks_mode(file: &ImportFile, row: &ValidRow) -> bool {
    let is_unstated = |warning: &Remark| warning.code == questions::MODE_UNSTATED;
    row.warnings.iter().any(is_unstated) && questions::chosen_mode(&file.options).is_none()
}

/// Reports the remarks on a row that is not signed.
fn report_dropped(row: &ValidRow, language: Language, report: &mut ImportReport) {
    for remark in &row.warnings {
        report.doubtful.push(row_problem(row.row, &row.id, remark, language));
    }
}

/// Points the rows of jobs at the shipments that customers have booked with us, and refuses those that are in doubt.
pub(in crate::files) fn follow_shared(
    mut finder: Finder<'_>,
    rows: &mut Vec<ValidRow>,
    language: Language,
    report: &mut ImportReport,
) -> Result<()> {
    for mut row in std::mem::take(rows) {
        match finder.follow(&mut row)? {
            Some(doubt) => report.refused.push(row_problem(row.row, &row.id, &doubt, language)),
            None => rows.push(row),
        }
    }
    Ok(())
}

/// Drops unchanged rows. A changed row becomes an amendment, with a note listing the fields.
pub(in crate::files) fn reconcile(
    workspace: &Workspace,
    file: &ImportFile,
    mut rows: Vec<ValidRow>,
    directory: &Mutex<PartnerDirectory>,
    language: Language,
    report: &mut ImportReport,
) -> Result<(Vec<ValidRow>, Vec<ExistingRow>, ReconcileSummary)> {
    follow_renumbered(workspace, &file.answers, &mut rows)?;
    let pending = workspace.pending();
    let mut reconciler = Reconciler::new(workspace, file, language);
    let mut jobs_above = JobsAbove::default();
    let mut remaining = Vec::new();
    let mut seen = BTreeSet::new();
    let subject_of = |row: &ValidRow| {
        let created = || created_subjects(&row.payload, &workspace.party()).into_iter().next();
        row.progress.shared.clone().or_else(created)
    };
    let subjects: Vec<Option<Subject>> = rows.iter().map(subject_of).collect();
    let distinct: BTreeSet<Subject> = subjects.iter().flatten().cloned().collect();
    let mut shipments = pending.find_shipments(&Vec::from_iter(distinct))?;
    compare_with_tracking(&pending, &mut rows, &subjects, &shipments)?;
    for (mut row, subject) in rows.into_iter().zip(subjects) {
        // Only the first row of a number is compared with what is stored.
        let found = match subject.filter(|subject| seen.insert(subject.clone())) {
            Some(subject) if plan_of(&row.payload).is_some() => shipments.remove(&subject),
            Some(subject) => pending.find(&subject)?,
            None => None,
        };
        let current = found
            .as_ref()
            .and_then(|found| amendment::initial_amendment(&found.entry.state, &found.records));
        let is_new = found.as_ref().is_none_or(is_removed);
        // A job that is cancelled already is not worth creating.
        if is_new && row.progress.is_cancelled {
            file.answers.leave_out(row.row, "cancelled");
            continue;
        }
        let stored = current.as_ref().filter(|_| !is_new).and_then(plan_of);
        let doubts = firms::resolve(workspace, &mut directory.lock(), &mut row, stored)?;
        for doubt in &doubts {
            report.doubtful.push(row_problem(row.row, &row.id, doubt, language));
        }
        if is_new && jobs_above.leaves_out(workspace, &file.answers, &mut row)? {
            continue;
        }
        let mut open = haulage::settle(&mut row, stored, &file.answers);
        if is_new && lacks_mode(file, &row) {
            open.push(questions::unstated("mode"));
        }
        if !open.is_empty() {
            let problems = open
                .iter()
                .map(|remark| row_problem(row.row, &row.id, remark, language));
            report.refused.extend(problems);
            report_dropped(&row, language, report);
            continue;
        }
        let has_new_container = adds_container(&row, stored);
        let is_signed = match found.zip(current) {
            // A voided number may be used again, unless a reader of the voided shipment could then read the new one.
            Some((found, _)) if found.entry.state.is_vacant() => {
                if let Some(error) = former_readers::find_conflict(workspace, &row.payload)? {
                    let problem = violation_problem((row.row, &row.id, &row.payload), &error, language);
                    report.refused.push(problem);
                    continue;
                }
                true
            }
            // Its import was undone, so an amendment brings it back.
            Some((_, current)) if is_new => marks::revive(current, &mut row.payload),
            Some((found, current)) => reconciler.convert_to_amendment(&found, current, &mut row)?,
            None => true,
        };
        if has_new_container && let Some(numbers) = replaced::find(&pending, &row.payload)? {
            let remark = Remark::new("container", &numbers.new, "import.container-replaced");
            row.warnings.push(remark.with_stored(numbers.old));
        }
        if is_signed {
            reconciler.summary.events.append(&mut row.progress.events);
            remaining.push(row);
            continue;
        }
        report_dropped(&row, language, report);
    }
    let has_cargo = |row: &ValidRow| plan_of(&row.payload).is_some_and(|plan| plan.cargo.is_some());
    // Cargo is no private field, so the user is told that an alliance's validators can read it.
    reconciler.summary.cargo_is_public = workspace.is_alliance() && remaining.iter().any(has_cargo);
    Ok((remaining, reconciler.existing, reconciler.summary))
}

/// Whether a row names a container that its stored shipment lacks.
fn adds_container(row: &ValidRow, stored: Option<&ShipmentPlanned>) -> bool {
    plan_of(&row.payload).zip(stored).is_some_and(|(plan, stored)| {
        plan.containers()
            .any(|number| stored.containers().all(|known| known != number))
    })
}

/// The values of a row as the sheet has them.
fn cells_of(row: &ValidRow) -> FieldValues {
    let mut values = field_values::private_values(&row.private);
    values.extend(compared_values(&row.payload));
    values.extend(row.progress.before_split.clone());
    values
}

/// Takes out of the rows of stored shipments what was split off them, the dates that are signed already, and what
/// holds for only some of their containers.
fn compare_with_tracking(
    pending: &PendingView<'_>,
    rows: &mut [ValidRow],
    subjects: &[Option<Subject>],
    shipments: &BTreeMap<Subject, PendingSubject>,
) -> Result<()> {
    let is_stored = |subject: &&Subject| shipments.get(*subject).is_some_and(|found| !is_removed(found));
    let mut stored = Vec::new();
    for (row, subject) in rows.iter_mut().zip(subjects) {
        let (Some(subject), Payload::ShipmentPlanned(in_file)) = (subject.as_ref().filter(is_stored), &row.payload)
        else {
            continue;
        };
        let mut plan = in_file.clone();
        // Its containers' rows name different vessels or dates, so none of these holds for the whole shipment.
        if row.progress.lines_differ {
            plan.conveyance = None;
            plan.eta = None;
            plan.legs.iter_mut().for_each(|leg| leg.departs = None);
        }
        let listed = plan.clone();
        if row.progress.lacks_line {
            // The row of one container is refused or hidden, so the list and the sums would be incomplete.
            plan.container = None;
            plan.more_containers = None;
            plan.cargo = None;
        }
        without_split_off(pending, subject, &mut plan)?;
        let is_kept = |number: &String| plan.containers().any(|kept| kept == number);
        row.progress
            .events
            .retain(|event| event.container.as_ref().is_none_or(is_kept));
        if plan != *in_file || row.progress.lacks_line {
            let is_whole = plan == listed;
            reduce_to(row, plan, is_whole);
        }
        stored.push(row);
    }
    actual_dates::drop_known(pending.workspace, stored)
}

/// Replaces a row's plan with a reduced one, and notes which cells that drops or changes. Fields that list or add up
/// all containers go too, unless the plan still has them all.
fn reduce_to(row: &mut ValidRow, plan: ShipmentPlanned, has_all_containers: bool) {
    let in_file = cells_of(row);
    row.payload = Payload::ShipmentPlanned(plan);
    if row.progress.lacks_line {
        row.private.remove("goods");
    }
    let is_of_all = |field: &str| LISTED_FIELDS.contains(&field) || SUMMED_FIELDS.contains(&field);
    row.private.retain(|field, _| has_all_containers || !is_of_all(field));
    let kept = cells_of(row);
    let dropped = in_file.keys().filter(|field| !kept.contains_key(*field));
    row.progress.set_aside = dropped.cloned().collect();
    let reduced = in_file
        .into_iter()
        .filter(|(field, value)| kept.get(field).is_some_and(|kept| kept != value));
    row.progress.before_split = reduced.collect();
}

/// Whether a row has the stored plan of its shipment, as most rows of a repeated sheet do.
fn repeats_plan(row: &ValidRow, stored: &Payload) -> bool {
    plan_of(&row.payload).is_some_and(|plan| Some(plan) == plan_of(stored))
}

/// Lists the new actual dates among the changes of a row, and cancels its shipment if the status says so.
fn apply_progress(row: &ValidRow, found: &PendingSubject, amendment: &mut Payload, changes: &mut Vec<ImportChange>) {
    let events = row.progress.events.iter();
    let day = |event: &StatusEvent| event.time.get(..10).map(|day| ImportValue::Day(day.to_owned()));
    let mut new_values = Vec::from_iter(events.map(|event| (actual_dates::field_of(event), day(event))));
    // The same sheet does not cancel again what somebody has restored.
    let was_restored = found.records.iter().any(|record| {
        matches!(&record.payload, Payload::ShipmentAmended(amended) if amended.lifecycle == Lifecycle::Cancelled)
    });
    let has_new_status = changes
        .iter()
        .any(|change| change.field == "job_status" && change.applied);
    if let Payload::ShipmentAmended(amendment) = amendment
        && row.progress.is_cancelled
        && (!was_restored || has_new_status)
    {
        amendment.lifecycle = Lifecycle::Cancelled;
        let mut words = field_values::private_values(&row.private);
        new_values.push((
            "job_status",
            words.remove("job_status").or_else(|| words.remove("remarks")),
        ));
    }
    for (field, new) in new_values {
        if changes.iter().all(|change| change.field != field) {
            changes.push(ImportChange {
                field: field.to_owned(),
                old: None,
                new,
                conflict: false,
                applied: true,
            });
        }
    }
}

/// Ignores a job status that only repeats the dates, as that of our own export does, so that it amends nothing.
fn set_aside_repeated_status(row: &mut ValidRow, history: &FieldHistory) {
    let is_news = row.progress.is_cancelled || row.warnings.iter().any(|warning| warning.field == "job_status");
    let is_before_departure = |status: &Value| status.as_str().map(formats::freight_words::is_before_departure);
    let stored = history.current_private.get("job_status").and_then(is_before_departure);
    let in_file = row.private.get("job_status").and_then(is_before_departure);
    // One word for "not yet departed" in place of another is no news either.
    let still_waits = stored == Some(true) && in_file == Some(true);
    if !is_news && (stored.is_none() || still_waits) {
        let repeated = row.private.remove_entry("job_status");
        row.progress.set_aside.extend(repeated.map(|(field, _)| field));
    }
}

/// Whether a subject was voided, or its import undone.
fn is_removed(found: &PendingSubject) -> bool {
    let newest = found.records.iter().rfind(|decoded| is_version(&decoded.payload));
    found.entry.state.is_vacant() || newest.is_some_and(|decoded| marks::removes(&decoded.payload))
}

/// One pass over the rows of a file.
struct Reconciler<'a> {
    workspace: &'a Workspace,
    file: &'a ImportFile,
    language: Language,
    existing: Vec<ExistingRow>,
    summary: ReconcileSummary,
}

impl<'a> Reconciler<'a> {
    fn new(workspace: &'a Workspace, file: &'a ImportFile, language: Language) -> Self {
        Self {
            workspace,
            file,
            language,
            existing: Vec::new(),
            summary: ReconcileSummary::default(),
        }
    }

    /// Turns a row into an amendment of its subject. Returns false if there is nothing to sign; the row then retains
    /// only warnings about unusable cells.
    fn convert_to_amendment(
        &mut self,
        found: &PendingSubject,
        mut amendment: Payload,
        row: &mut ValidRow,
    ) -> Result<bool> {
        let mut existing = ExistingRow {
            row: row.row,
            id: row.id.clone(),
            is_active: (found.entry.state.version()).is_none_or(|version| version.lifecycle == Lifecycle::Active),
            changes: Vec::new(),
        };
        // An import leaves what is cancelled or archived as it is.
        if !existing.is_active {
            self.summary.inactive.push(row.id.clone());
            self.existing.push(existing);
            row.warnings.clear();
            return Ok(false);
        }
        let mut history = FieldHistory::load_private(self.workspace, found)?;
        set_aside_repeated_status(row, &history);
        let mut incoming = field_values::private_values(&row.private);
        let mut stored = field_values::private_values(&history.current_private);
        let has_all_fields = repeats_plan(row, &amendment) && stored.keys().all(|field| incoming.contains_key(field));
        // The public values serve only to tell which cells are emptied or unusable.
        if !has_all_fields || !row.warnings.is_empty() {
            incoming.extend(field_values::public_values(&row.payload));
            stored.extend(field_values::public_values(&amendment));
            self.note_emptied_columns(row, &incoming, &stored);
        }
        product::keep_stored(self.workspace, &self.file.mapping, row, &amendment, &mut incoming)?;
        existing.changes = self.compare(found, &mut history, &mut amendment, row)?;
        apply_progress(row, found, &mut amendment, &mut existing.changes);
        let applied = change_labels(&existing.changes, true, self.language);
        let kept = change_labels(&existing.changes, false, self.language);
        self.summary.unchanged += u32::from(existing.changes.is_empty());
        if let Some(labels) = kept {
            self.summary.edited.push(format!("{} ({labels})", row.id));
        }
        self.existing.push(existing);
        // Nothing is signed, so only the warnings about cells that gave no value still matter.
        let Some(labels) = applied else {
            row.warnings.retain(|warning| {
                warning.code != COUNTRY_NEEDED && !incoming.contains_key(value_field(&warning.field))
            });
            return Ok(false);
        };
        self.summary.amended.push(format!("{} ({labels})", row.id));
        // A row without a usable mode keeps the stored one, so nothing is in doubt.
        row.warnings.retain(|warning| warning.field != "mode");
        // A conflict may have left the stored firm in place.
        let firms = plan_of(&amendment).map(|plan| [&plan.consignor, &plan.consignee]);
        let party = self.workspace.party();
        row.partners.retain(|partner| {
            let who = SubjectType::Partner
                .subject(&party, partner.number())
                .map(PartyRef::Partner);
            who.is_ok_and(|who| firms.is_some_and(|firms| firms.contains(&&who)))
        });
        row.payload = amendment;
        Ok(true)
    }

    /// Applies a row to `amendment`, notes its edited cells, and returns its differences from what is stored.
    fn compare(
        &mut self,
        found: &PendingSubject,
        history: &mut FieldHistory,
        amendment: &mut Payload,
        row: &mut ValidRow,
    ) -> Result<Vec<ImportChange>> {
        let is_stored = |(field, value): (&String, &Value)| history.current_private.get(field) == Some(value);
        let differs = !row.private.iter().all(is_stored)
            || !(repeats_plan(row, amendment) || amend::apply(row, &mut amendment.clone(), &[]).is_empty());
        let mut changes = Vec::new();
        // The row equals the subject's only record, so no cell has been edited since.
        if !differs && found.records.len() == 1 {
            return Ok(changes);
        }
        let last = LastCells::load(self.workspace, found)?;
        let cells = cells_of(row);
        if differs {
            history.load_public(self.workspace, found, amendment)?;
            let comparison = Comparison {
                history,
                last: &last,
                cells: &cells,
                options: &self.file.options,
                is_delivered: matches!(&*found.entry.state, State::Shipment(state) if state.stage == Stage::Delivered),
            };
            changes = comparison.apply(amendment, row);
        }
        self.summary.edited_cells.extend(last.edited(row.row, &cells));
        Ok(changes)
    }

    /// Notes the columns in which the row has nothing although a value is stored.
    fn note_emptied_columns(&mut self, row: &ValidRow, incoming: &FieldValues, stored: &FieldValues) {
        for column in self.file.mapping.columns.values() {
            let has_warning = row.warnings.iter().any(|warning| warning.field == *column);
            let is_emptied = match value_field(column) {
                // A plan always has a mode, so only the warning shows that the row gave none.
                "mode" => has_warning,
                field if row.progress.set_aside.iter().any(|aside| aside == field) => false,
                field => !has_warning && stored.contains_key(field) && !incoming.contains_key(field),
            };
            if is_emptied {
                let rows = self.summary.emptied.entry(column.clone()).or_default();
                rows.push(row.id.clone());
            }
        }
    }
}

/// The field under which the value of a column is shown.
fn value_field(column: &str) -> &str {
    match column {
        "net_g" => "net_kg",
        other => other,
    }
}

/// The names of the fields that are applied, or of those that are not; none if there are none.
fn change_labels(changes: &[ImportChange], applied: bool, language: Language) -> Option<String> {
    let changes = changes.iter().filter(|change| change.applied == applied);
    let labels: Vec<String> = changes.map(|change| field_label(&change.field, language)).collect();
    (!labels.is_empty()).then(|| labels.join(", "))
}

/// The first entries of a list, and the number of the others.
#[derive(Default)]
struct ShortList {
    first: Vec<String>,
    more: usize,
}

impl ShortList {
    fn push(&mut self, entry: String) {
        if self.first.len() < MAX_LISTED {
            self.first.push(entry)
        } else {
            self.more += 1;
        }
    }

    fn append(&mut self, later: Self) {
        later.first.into_iter().for_each(|entry| self.push(entry));
        self.more += later.more;
    }

    fn join(&self, separator: &str) -> Option<String> {
        let more = (self.more > 0).then(|| format!("… +{}", self.more));
        let listed: Vec<String> = self.first.iter().cloned().chain(more).collect();
        (!listed.is_empty()).then(|| listed.join(separator))
    }
}

/// Data for the notes that cover the whole file.
#[derive(Default)]
pub(in crate::files) struct ReconcileSummary {
    /// The actual dates of the rows that are signed.
    pub(in crate::files) events: Vec<StatusEvent>,
    pub(in crate::files) edited_cells: Vec<EditedCells>,
    pub(in crate::files) unchanged: u32,
    /// Each row's number with its fields that differ.
    amended: ShortList,
    /// Likewise for the fields that keep their stored value against the file.
    edited: ShortList,
    /// The numbers of cancelled shipments and archived products.
    inactive: ShortList,
    /// Field → the numbers of the rows in which it is empty although a value is stored.
    emptied: BTreeMap<String, ShortList>,
    cargo_is_public: bool,
}

impl ReconcileSummary {
    pub(in crate::files) fn append(&mut self, later: Self) {
        self.events.extend(later.events);
        self.edited_cells.extend(later.edited_cells);
        self.unchanged += later.unchanged;
        self.amended.append(later.amended);
        self.edited.append(later.edited);
        self.inactive.append(later.inactive);
        for (field, rows) in later.emptied {
            self.emptied.entry(field).or_default().append(rows);
        }
        self.cargo_is_public |= later.cargo_is_public;
    }

    pub(in crate::files) fn notes(&self, language: Language) -> impl Iterator<Item = ImportNote> {
        let mut emptied = ShortList::default();
        for (field, rows) in &self.emptied {
            let rows = rows.join(", ").unwrap_or_default();
            emptied.push(format!("{} ({rows})", field_label(field, language)));
        }
        let notes = [
            ("import.rows-amended", self.amended.join("; ")),
            ("import.rows-edited", self.edited.join("; ")),
            ("import.rows-inactive", self.inactive.join(", ")),
            ("import.cells-emptied", emptied.join("; ")),
            (
                "import.rows-unchanged",
                (self.unchanged > 0).then(|| self.unchanged.to_string()),
            ),
            (
                "import.actual-dates",
                (!self.events.is_empty()).then(|| self.events.len().to_string()),
            ),
            ("import.cargo-public", self.cargo_is_public.then(String::new)),
        ];
        let note = move |(code, value): (&str, Option<String>)| Some(notes::import_note(code, &value?, language));
        notes.into_iter().filter_map(note)
    }
}
