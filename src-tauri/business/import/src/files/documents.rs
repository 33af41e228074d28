//! Plans and signs the import of partners, lots, orders, packing lists and invoices. The rows of one of them form a
//! document, which is taken whole or refused whole.

use super::context::{Context, NewPartner};
use super::field_values::FieldValues;
use super::groups::{self, RowGroup};
use super::invoices::{invoice, supplier};
use super::lots::stock_questions::Counts;
use super::lots::{lot, stock_list};
use super::orders::order;
use super::packing::list;
use super::partners::completion::{self, Completion};
use super::partners::profile;
use super::preview::MAX_PREVIEW_ROWS;
use super::rows::{Remark, RowParser, SheetReader};
use super::shops::ImportShop;
use super::tally::{self, Outcomes};
use super::types::{ImportChange, ImportQuestion, ImportReport, ImportRow, ImportValues, RowProblem};
use super::{notes, questions, row_problem};
use base::convert::saturating_u32;
use base::error::{ErrorCode, Result, UserError};
use base::i18n::Language;
use base::sort::IndirectSort;
use formats::fields::SheetKind;
use formats::table;
use ledger::Subject;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use systems::Payload;
use systems::supply_chain::records::ProductDefined;
use trade::consumers;
use workspace::hooks;
use workspace::open_ledger::Workspace;
use workspace::records::compose::PrivateValues;
use workspace::records::details::Change;
use workspace::records::submit::sign_all;
use workspace::signing::late_entry;
use workspace::signing::plan::Plan;
use workspace::signing::review::sign_screened_changes;
use workspace::signing::sign::{compose_all, find_problems};
use workspace::signing::types::SignResult;

/// Rows that are checked or signed at once, unless one document has more.
const BATCH_ROWS: usize = 100;
/// The error of a valid row whose document has an invalid one.
pub(super) const REFUSED_WHOLE: &str = "import.refused-whole";
/// The warnings of a stored document that differs from the file and stays as it is.
const KEPT_CODES: [&str; 2] = ["import.value-kept", "import.stored-differs"];

/// Builds a document's records. It runs again just before signing, because a packing depends on the stock of the moment.
pub(super) type Build = Box<dyn Fn(&Workspace) -> Result<Vec<Change>> + Send>;

/// What the rows of one partner, lot, order or packing list come to.
#[derive(Default)]
pub(super) struct Document {
    /// Its number or name.
    pub(super) id: String,
    /// Its rows of the sheet.
    pub(super) rows: Vec<u32>,
    /// The values of each row, if it is new.
    pub(super) values: Vec<FieldValues>,
    /// If it is stored already, the fields in which the file differs.
    pub(super) differences: Option<Vec<ImportChange>>,
    /// A partner that must exist first.
    pub(super) partner: Option<NewPartner>,
    /// Likewise the shop of a consumer's order.
    pub(super) shop: Option<Arc<ImportShop>>,
    /// Likewise its new products.
    pub(super) products: Vec<(Subject, ProductDefined)>,
    pub(super) completion: Option<Completion>,
    /// None if there is nothing to sign.
    pub(super) build: Option<Build>,
    /// Records that refer to those of `build` by their ids, and so are signed after them.
    pub(super) follow_up: Option<Build>,
    /// A consumer's order that is then cancelled or changed on the ledger, as its sale says.
    pub(super) to_align: Option<Subject>,
    /// Whether the stock counts after its date included it. With an answer it is signed alone, with what follows for them.
    pub(super) in_count: Option<bool>,
}

impl Document {
    /// One that is stored as the file has it.
    pub(super) fn unchanged() -> Self {
        Self {
            differences: Some(Vec::new()),
            ..Self::default()
        }
    }

    /// One that only defines the new products that its rows name.
    pub(super) fn of_new_products() -> Self {
        Self {
            build: Some(Box::new(|_| Ok(Vec::new()))),
            ..Self::default()
        }
    }

    /// One that no import changes. Each `kept` field gets a warning with its stored value, and the document then does
    /// not count as unchanged.
    pub(super) fn keeping(group: &mut RowGroup<'_>, kept: Vec<(&'static str, String)>) -> Option<Self> {
        let unchanged = kept.is_empty().then(Self::unchanged);
        for (field, stored) in kept {
            let at = group.rows.iter().position(|row| row.cell(field).is_some());
            let row = &mut group.rows[at.unwrap_or_default()];
            let stored = if stored.is_empty() { "—".to_owned() } else { stored };
            row.warn_of_stored(field, &row.text(field).unwrap_or_default(), "import.value-kept", stored);
        }
        unchanged
    }

    /// One that is refused for a reason that no cell shows.
    pub(super) fn refused(error: UserError) -> Self {
        Self {
            build: Some(Box::new(move |_| Err(error.clone()))),
            ..Self::default()
        }
    }

    /// The errors of all its rows: `cause` at the line that it names, else at the first row.
    pub(super) fn refusal(&self, cause: &UserError, language: Language) -> Vec<RowProblem> {
        let path: Vec<&str> = cause.field.as_deref().unwrap_or_default().split('.').collect();
        let line = match path[..] {
            ["lines" | "rows", line, ..] => line.parse::<usize>().ok().filter(|line| *line < self.rows.len()),
            _ => None,
        };
        let field = path.iter().rev().find_map(|part| sheet_field(part)).unwrap_or_default();
        let problem = |(i, row): (usize, &u32)| {
            if i == line.unwrap_or_default() {
                RowProblem {
                    row: *row,
                    id: self.id.clone(),
                    field: field.to_owned(),
                    value: cause.values.get("value").cloned().unwrap_or_default(),
                    code: cause.code.clone(),
                    reason: cause.message(language),
                }
            } else {
                row_problem(*row, &self.id, &Remark::new("", &self.id, REFUSED_WHOLE), language)
            }
        };
        self.rows.iter().enumerate().map(problem).collect()
    }
}

/// The field of a sheet that fills this member of a record or input.
fn sheet_field(member: &str) -> Option<&'static str> {
    let same = "number name product quantity price currency freight reference address country place origin cartons \
        per_carton size pallet container incoterm";
    match member {
        "total" => Some("amount"),
        "due" => Some("due_date"),
        "at" => Some("made"),
        "by" => Some("due"),
        "buyer" | "party" => Some("customer"),
        "contacts" => Some("contact"),
        "schedule" => Some("payment_terms"),
        "net_grams" => Some("net"),
        "gross_grams" => Some("gross"),
        "from" | "to" => Some("carton_numbers"),
        _ => same.split(' ').find(|field| *field == member),
    }
}

/// The documents of a file that can be signed, with their preview.
pub(super) struct DocumentPlan {
    pub(super) ready: Vec<Document>,
    pub(super) values: ImportValues,
    pub(super) questions: Vec<ImportQuestion>,
    pub(super) outcomes: Outcomes,
}

fn read(
    context: &mut Context<'_>,
    group: &mut RowGroup<'_>,
    reader: &SheetReader<'_>,
    counts: Option<&Counts<'_>>,
) -> Result<Option<Document>> {
    let mut document = match reader.sheet {
        SheetKind::Partners => profile::read(context, group)?,
        SheetKind::Lots => lot::read(context, group)?,
        SheetKind::Orders => order::read(context, group)?,
        SheetKind::Packing => list::read(context, group, reader)?,
        SheetKind::Invoices => invoice::read(context, group)?,
        SheetKind::SupplierInvoices => supplier::read(context, group)?,
        SheetKind::Products | SheetKind::Shipments | SheetKind::Events => None,
    };
    let products = context.new_products.take();
    if let Some(document) = &mut document {
        document.products = products;
    }
    if let Some(document) = document.as_mut().filter(|_| reader.sheet.has_invoices()) {
        // Its lines and instalments are not stored, so they count as parts of its first row.
        document.rows = vec![group.first().line];
    }
    if let Some(counts) = counts
        && let Some(document) = &mut document
        && !group.has_errors()
    {
        document.in_count = counts.ask(context, group.first(), document)?;
    }
    Ok(document)
}

/// The rows to read. Each hidden row that is left out gets a warning.
fn visible_rows<'a>(reader: &'a SheetReader<'_>, language: Language, report: &mut ImportReport) -> Vec<RowParser<'a>> {
    let hidden = Remark::new("", "", "import.row-hidden");
    let mut rows = Vec::new();
    for (number, cells) in &reader.table.rows {
        if reader.skips(*number) {
            report.doubtful.push(row_problem(*number, "", &hidden, language))
        } else {
            rows.push(reader.row(*number, cells))
        }
    }
    rows
}

/// Reads all rows and checks each document against the rules.
pub(super) fn plan(
    mut context: Context<'_>,
    reader: &SheetReader<'_>,
    report: &mut ImportReport,
) -> Result<DocumentPlan> {
    let sheet = reader.sheet;
    let language = context.language;
    let mut values = ImportValues::default();
    let mut unchecked = Vec::new();
    let mut remarks = Vec::new();
    let rows = visible_rows(reader, language, report);
    let mut identical = 0;
    let mut outcomes = Outcomes::new();
    let counts = Counts::load(context.workspace, sheet)?;
    let mut groups = groups::group_rows(&mut context, sheet, rows);
    if sheet == SheetKind::Lots {
        stock_list::survey(&mut context, &mut groups)?;
    }
    for mut group in groups {
        let document = read(&mut context, &mut group, reader, counts.as_ref())?;
        // A reader that leaves rows out lists the others.
        let listed = document
            .as_ref()
            .map(|document| document.rows.clone())
            .filter(|rows| !rows.is_empty());
        let id = group.id.clone();
        let rows: Vec<u32> = listed.unwrap_or_else(|| group.rows.iter().map(|row| row.line).collect());
        let document = document.filter(|_| !group.has_errors());
        let warned = report.doubtful.len();
        remarks.extend(report_remarks(group, language, report));
        if report.doubtful[warned..]
            .iter()
            .any(|warning| KEPT_CODES.contains(&warning.code.as_str()))
        {
            outcomes.extend(rows.iter().map(|row| (*row, "kept")));
        }
        match document.map(|document| Document { id, rows, ..document }) {
            Some(document) if document.build.is_some() => unchecked.push(document),
            Some(document) => {
                if document.differences.as_ref().is_some_and(Vec::is_empty) {
                    identical += document.rows.len();
                }
                let outcome = tally::of_stored(document.differences.as_deref().unwrap_or_default());
                outcomes.extend(document.rows.iter().map(|row| (*row, outcome)));
                add_to_preview(&document, &mut values);
            }
            None => {}
        }
    }
    let ready = keep_valid(context.workspace, sheet, unchecked, language, report)?;
    let signed = ready.iter().flat_map(|document| &document.rows);
    outcomes.extend(signed.map(|row| (*row, tally::IMPORTED)));
    let partners = ready.iter().filter_map(|document| document.partner.as_ref());
    let partners: BTreeMap<_, _> = partners
        .map(|new| ((&new.record.number, &new.subject), &new.record.profile))
        .collect();
    values.partners = (partners.values())
        .map(|profile| (profile.name.clone(), profile.country.clone()))
        .collect();
    ready.iter().for_each(|document| add_to_preview(document, &mut values));
    let mut questions = reader.conventions.questions.clone();
    questions::explain_warnings(&questions, language, &mut report.refused);
    questions::explain_warnings(&questions, language, &mut report.doubtful);
    (report.notes).extend(notes::from_cell_remarks(&remarks, &context.file.mapping, language));
    stock_list::note_totals(&mut context);
    questions.extend(context.finish(report));
    summarize(&values, identical, language, report);
    Ok(DocumentPlan {
        ready,
        values,
        questions,
        outcomes,
    })
}

/// Reports the errors and warnings of a document's rows, and returns the remarks that become notes.
fn report_remarks(group: RowGroup<'_>, language: Language, report: &mut ImportReport) -> Vec<Remark> {
    let is_refused = group.has_errors();
    let mut notes = Vec::new();
    for row in group.rows {
        let line = row.line;
        let [mut errors, mut warnings, remarks] = row.into_remarks();
        warnings.dedup_by(|a, b| (&a.field, a.code, &a.value) == (&b.field, b.code, &b.value));
        if is_refused && errors.is_empty() {
            errors.push(Remark::new("", &group.id, REFUSED_WHOLE));
        }
        let problem = |remark: &Remark| row_problem(line, &group.id, remark, language);
        report.refused.extend(errors.iter().map(problem));
        report.doubtful.extend(warnings.iter().map(problem));
        notes.extend(remarks);
    }
    notes
}

/// `identical` counts the rows that are stored as the file has them, which those with a conflict are not.
pub(super) fn summarize(values: &ImportValues, identical: usize, language: Language, report: &mut ImportReport) {
    report.accepted = values.new + values.changed;
    report.refused.order_by_key(|problem| problem.row);
    report.doubtful.order_by_key(|problem| problem.row);
    let whole = report.refused.iter().filter(|problem| problem.code == REFUSED_WHOLE);
    let whole: BTreeSet<String> = whole.map(|problem| problem.id.clone()).collect();
    let with = |applied: bool| {
        let rows = values.rows.iter();
        let rows = rows.filter(|row| row.changes.iter().any(|change| change.applied == applied));
        table::join_names(rows.map(|row| row.id.clone()))
    };
    let unchanged = (identical > 0).then(|| identical.to_string());
    for (code, value) in [
        ("import.documents-refused", table::join_names(whole.into_iter())),
        ("import.rows-amended", with(true)),
        ("import.documents-kept", with(false)),
        ("import.rows-unchanged", unchanged.unwrap_or_default()),
    ] {
        if !value.is_empty() {
            report.notes.push(notes::import_note(code, &value, language));
        }
    }
}

/// Counts a document's rows and lists them. One that is stored already is listed once.
pub(super) fn add_to_preview(document: &Document, all: &mut ImportValues) {
    let (state, count) = match (&document.differences, &document.build) {
        (None, _) => ("new", &mut all.new),
        (Some(_), Some(_)) => ("changed", &mut all.changed),
        (Some(_), None) => ("unchanged", &mut all.unchanged),
    };
    let changes = document.differences.clone().unwrap_or_default();
    let has_conflict = changes.iter().any(|change| change.conflict);
    all.conflicts += u32::from(has_conflict);
    let room = MAX_PREVIEW_ROWS.saturating_sub(*count) as usize;
    *count = count.saturating_add(saturating_u32(document.rows.len() as u64));
    let shown = match document.differences {
        None => room,
        Some(_) => usize::from(room > 0 || (has_conflict && all.conflicts <= MAX_PREVIEW_ROWS)),
    };
    for (i, row) in document.rows.iter().enumerate().take(shown) {
        all.rows.push(ImportRow {
            row: *row,
            id: document.id.clone(),
            state: state.to_owned(),
            values: document.values.get(i).cloned().unwrap_or_default(),
            changes: changes.clone(),
        });
    }
}

/// Splits documents into those that are signed together. A packing takes its goods from what the one before has left.
pub(super) fn batches(sheet: SheetKind, documents: &[Document]) -> impl Iterator<Item = &[Document]> {
    let longest = documents.iter().map(|document| document.rows.len()).max().unwrap_or(1);
    let chunks = documents.chunks(match sheet {
        SheetKind::Packing => 1,
        _ => (BATCH_ROWS / longest.max(1)).max(1),
    });
    chunks.flat_map(|chunk| chunk.chunk_by(|one, next| one.in_count.is_none() && next.in_count.is_none()))
}

/// Moves the documents that the rules refuse to the report.
pub(super) fn keep_valid(
    workspace: &Workspace,
    sheet: SheetKind,
    mut documents: Vec<Document>,
    language: Language,
    report: &mut ImportReport,
) -> Result<Vec<Document>> {
    let mut refused = BTreeSet::new();
    for batch in batches(sheet, &documents) {
        if batch.len() > 1 && first_problem(workspace, batch)?.is_none() {
            continue;
        }
        for document in batch {
            if let Some(problem) = first_problem(workspace, std::slice::from_ref(document))? {
                report.refused.extend(document.refusal(&problem, language));
                refused.insert(document.rows.first().copied());
            }
        }
    }
    documents.retain(|document| !refused.contains(&document.rows.first().copied()));
    Ok(documents)
}

/// The records of these documents, after those of their partners that are new or incomplete.
pub(super) fn changes_of(workspace: &Workspace, documents: &[Document]) -> Result<Vec<Change>> {
    let mut changes = Vec::new();
    let mut partners = BTreeSet::new();
    let mut products = BTreeSet::new();
    let mut stated = BTreeMap::<_, Vec<&Completion>>::new();
    for completion in documents.iter().filter_map(|document| document.completion.as_ref()) {
        stated.entry(&completion.partner).or_default().push(completion);
    }
    for document in documents {
        if let Some(new) = &document.partner
            && partners.insert(&new.subject)
            && workspace.pending().entry(&new.subject)?.is_none()
        {
            let record = completion::completed(&new.record, &stated.remove(&new.subject).unwrap_or_default());
            changes.push((Payload::PartnerNamed(record), PrivateValues::new()));
        }
        if let Some(shop) = &document.shop
            && partners.insert(&shop.partner)
            && consumers::shop(workspace, &shop.partner)?.is_none()
        {
            changes.extend(shop.creation.iter().cloned());
        }
        for (product, defined) in &document.products {
            if products.insert(product) && workspace.pending().entry(product)?.is_none() {
                changes.push((Payload::ProductDefined(defined.clone()), PrivateValues::new()));
            }
        }
        if let Some(Completion { partner, .. }) = &document.completion
            && let Some(all) = stated.remove(partner)
        {
            let amendment = completion::amendment(workspace, partner, &all)?;
            changes.extend(amendment.map(|payload| (payload, PrivateValues::new())));
        }
        if let Some(build) = &document.build {
            changes.extend(build(workspace)?);
        }
    }
    Ok(changes)
}

/// What the user has said of the counts after a batch.
fn in_count(batch: &[Document]) -> Option<bool> {
    batch.first()?.in_count
}

/// Why these documents could not be signed now.
pub(super) fn first_problem(workspace: &Workspace, documents: &[Document]) -> Result<Option<UserError>> {
    let identity = workspace.identity();
    let sign = || {
        if let Some(answer) = in_count(documents) {
            return late_entry::answering(workspace, Some(answer), |workspace| {
                let changes = changes_of(workspace, documents)?;
                let mut steps = Plan::new(workspace);
                steps.add(changes)?;
                // Each step is checked as it is added.
                steps.into_records().map(|_| Vec::new())
            });
        }
        let (payloads, private): (Vec<_>, Vec<_>) = changes_of(workspace, documents)?.into_iter().unzip();
        for payload in &payloads {
            hooks::check_before_review(workspace, payload)?;
        }
        let (drafts, _) = compose_all(workspace, &identity, &payloads, &private)?;
        sign_all(workspace, &identity, &drafts)
    };
    match sign() {
        Ok(records) => Ok(find_problems(workspace, &records)?.into_iter().next()),
        // A missing key or a full disk is an error of the import, not of its rows.
        Err(error) if error.is_storage_failure() => Err(error),
        Err(error) if error.code == ErrorCode::Locked || error.code == ErrorCode::NoKey => Err(error),
        Err(error) => Ok(Some(error)),
    }
}

/// Signs a batch. If the rules refuse it, its documents are signed one by one; returns the errors of the refused ones.
pub(super) fn sign(
    workspace: &Workspace,
    batch: &[Document],
    language: Language,
    on_signed: &dyn Fn(SignResult) -> Result<()>,
) -> Result<Vec<RowProblem>> {
    let sign = |documents: &[Document]| {
        let sign = |workspace: &Workspace| sign_screened_changes(workspace, changes_of(workspace, documents)?);
        match in_count(documents) {
            None => sign(workspace),
            answer => late_entry::answering(workspace, answer, sign),
        }
    };
    match sign(batch) {
        Ok(signed) => {
            on_signed(signed)?;
            return sign_follow_ups(workspace, batch).map(|()| Vec::new());
        }
        Err(error) if error.is_storage_failure() => return Err(error),
        Err(_) => {}
    }
    let mut refused = Vec::new();
    for document in batch {
        let alone = std::slice::from_ref(document);
        match first_problem(workspace, alone)? {
            Some(problem) => refused.extend(document.refusal(&problem, language)),
            None => {
                on_signed(sign(alone)?)?;
                sign_follow_ups(workspace, alone)?;
            }
        }
    }
    Ok(refused)
}

fn sign_follow_ups(workspace: &Workspace, signed: &[Document]) -> Result<()> {
    let mut changes = Vec::new();
    for build in signed.iter().filter_map(|document| document.follow_up.as_ref()) {
        changes.extend(build(workspace)?);
    }
    if !changes.is_empty() {
        sign_screened_changes(workspace, changes)?;
    }
    let orders: Vec<Subject> = signed.iter().filter_map(|document| document.to_align.clone()).collect();
    consumers::align(workspace, &orders)
}
