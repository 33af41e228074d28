//! Reads a status file of the watched folder, which nobody previews.

use super::open::parse_file;
use super::pass;
use super::readings::columns::apply_decisions;
use super::readings::store;
use super::readings::usage::used_in;
use super::report::remark::QUESTION_OPEN;
use super::source::ImportContent;
use super::source::imported::was_completed;
use super::statuses::parcel_status::SheetParcels;
use super::statuses::sheet::SheetEvents;
use super::statuses::status::read;
use super::types::ImportOptions;
use base::convert::saturating_u32;
use base::error::{ErrorCode, Result};
use base::i18n::Language;
use formats::fields::SheetKind;
use formats::status_layout;
use formats::table::{MAX_FILE_BYTES, ReadOptions};
use shipping::journey::types::StatusEvent;
use workspace::open_ledger::Workspace;

/// Reads a status file unattended, and notes its new readings for Home. Returns:
/// - the events of freight, with unreadable rows and their errors, but without rows that wait for an answer;
/// - the rows about parcels;
/// - the number of open questions, in which all refused rows of parcels count as one;
/// - the keys of the readings that it uses.
pub fn read_file(
    workspace: &Workspace,
    name: &str,
    bytes: &[u8],
    confirmed_only: bool,
) -> Result<(Vec<StatusEvent>, SheetParcels, u32, Vec<String>)> {
    if bytes.len() > MAX_FILE_BYTES {
        return Err(ErrorCode::ImportTooLarge.with("expected", MAX_FILE_BYTES));
    }
    let choices = ReadOptions {
        kind: Some(SheetKind::Events.name()),
        ..ReadOptions::default()
    };
    let options = ImportOptions {
        confirmed_only: Some(confirmed_only),
        ..ImportOptions::default()
    };
    let mut file = parse_file(
        &workspace.local_store,
        name.to_owned(),
        bytes.to_vec(),
        &choices,
        options,
    )?;
    apply_decisions(&workspace.local_store, &mut file, false)?;
    let (mut read, pass) = pass::run(&file, &[], Language::En, |file| read(workspace, file, &[]))?;
    let reading = pass.reading(Language::En).unwrap_or_default();
    // Hidden rows and further sheets are left out, as in every import. Nobody would see a note on them, so they count
    // as a question.
    let leaves_out = matches!(&file.content, ImportContent::Sheet(_, table)
        if !table.source.hidden.is_empty() || !table.source.similar_sheets.is_empty());
    let is_held = (confirmed_only && reading.new > 0) || leaves_out;
    let asked = pass.file.answers.asked();
    let open = asked.iter().filter(|asked| asked.answer.is_none()).count() + usize::from(is_held);
    // A person has imported this very file in full, which settled its questions.
    let open = if was_completed(&workspace.local_store, &file)? {
        0
    } else {
        saturating_u32((open + read.questions.len() + usize::from(read.parcels.has_errors())) as u64)
    };
    read.unread.retain(|(_, remark)| remark.code != QUESTION_OPEN);
    if read.events.is_empty()
        && read.parcels.is_empty()
        && matches!(&file.content, ImportContent::Sheet(_, table) if !status_layout::fits(&table.headers))
    {
        return Err(ErrorCode::StatusNotASheet.into());
    }
    // An open format holds the whole file, as in every import.
    if !read.questions.is_empty() {
        read = SheetEvents::default();
    }
    let used = used_in(&reading, &[]);
    store::note_unconfirmed(&workspace.local_store, reading.unconfirmed)?;
    // Unreadable rows go on as events with an error, since there is no report to show them.
    for (mut event, remark) in read.unread {
        let is_time = !remark.value.is_empty() && remark.value == event.time;
        let code = if is_time {
            ErrorCode::StatusTime
        } else {
            ErrorCode::StatusUnread
        };
        event.error = Some(code.with("value", remark.value));
        read.events.push(event);
    }
    Ok((read.events, read.parcels, open, used))
}
