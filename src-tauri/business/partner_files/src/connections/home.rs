//! The entries of Home about connections, and about letters that wait for a person. `home.now` lists our own tasks, and
//! `home.waiting` what we await from others.

use super::channel::{self, Channel, Stage};
use super::inbox::{self, QuestionKind};
use super::types::{ConnectionStage, PartnerConnection};
use super::{HOUR_MILLIS, documents, gaps, mailbag, notes, reclaim, status};
use base::error::Result;
use ledger::{DAY_MILLIS, Subject, Time};
use serde_json::json;
use systems::shared::goods::PartyRef;
use systems::{HasSubjectType, SubjectType};
use trade::billing::query::book::OrderBook;
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::home_types::{Home, HomeEntry};
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::reads::if_on_this_device;

/// A storage that does not answer, or a recall that has not arrived, is a task after this long.
const PATIENCE_MILLIS: i64 = HOUR_MILLIS;
/// Other unacknowledged letters become a task only after this long, which allows for a long weekend.
const SILENCE_MILLIS: i64 = 4 * DAY_MILLIS;
const MAX_NAMED_DOCUMENTS: usize = 10;

/// An entry about a subject that names a partner.
fn entry(
    workspace: &Workspace,
    (code, time): (&str, Option<String>),
    (about, partner): (Option<&Subject>, &Subject),
    values: &[(&str, String)],
) -> Result<HomeEntry> {
    let firm = names::survivor(workspace, &PartyRef::Partner(partner.clone()))?;
    let row = names::row(workspace, about.unwrap_or(&names::subject_of(&firm)))?;
    let mut entry = home_entry(code, Some(row), time, values);
    entry
        .names
        .insert("party".to_owned(), names::display_name(workspace, &firm)?);
    Ok(entry)
}

fn add_connection(workspace: &Workspace, home: &mut Home, connection: PartnerConnection) -> Result<()> {
    let partner = connection.partner;
    let entry = |code, time, values: &[(&str, String)]| entry(workspace, (code, time), (None, &partner), values);
    let has_lasted = |since: &Option<String>, millis: i64| {
        let since = since.as_ref().and_then(|since| since.parse::<Time>().ok());
        since.is_some_and(|since| since.plus_millis(millis) <= workspace.clock.now())
    };
    let has_problem = connection.problem.is_some();
    if let Some(error) = connection.problem
        // A temporary failure may pass by itself, so it becomes a task only once it has lasted.
        && (!error.retry || has_lasted(&connection.problem_since, PATIENCE_MILLIS))
    {
        let values = [("error", json!(error).to_string())];
        home.now
            .push(entry("connection-stuck", connection.problem_since, &values)?);
    }
    match connection.stage {
        ConnectionStage::Invited | ConnectionStage::Accepted => {
            home.waiting.push(entry("connection-awaited", None, &[])?)
        }
        ConnectionStage::ToConfirm => {
            let values = [("code", connection.code.unwrap_or_default())];
            home.now.push(entry("connection-confirm", None, &values)?);
        }
        ConnectionStage::Expired => home.now.push(entry("connection-expired", None, &[])?),
        ConnectionStage::Ended => home.now.push(entry("connection-ended", connection.heard, &[])?),
        ConnectionStage::Connected => {
            // A recall on a broken connection shows at once, so that a person can warn the partner in another way.
            if has_lasted(&connection.recall_since, if has_problem { 0 } else { PATIENCE_MILLIS }) {
                home.now.push(entry("connection-recall", connection.recall_since, &[])?);
            }
            // A known problem already explains the silence.
            if !has_problem && has_lasted(&connection.waiting_since, SILENCE_MILLIS) {
                let values = [("count", connection.waiting.to_string())];
                home.now
                    .push(entry("connection-silent", connection.waiting_since, &values)?);
            }
        }
    }
    Ok(())
}

/// Adds a task for each letter that could not be written.
fn add_unwritten(workspace: &Workspace, home: &mut Home, channel: &Channel) -> Result<()> {
    for (topic, error) in &channel.outgoing.failed {
        let document = notes::document_of(topic)
            .parse::<Subject>()
            .ok()
            .filter(|_| !mailbag::is_recall(topic));
        let code = document.as_ref().map_or("connection-recall", |_| "letter-unsent");
        let values = [("error", json!(error).to_string())];
        home.now.push(entry(
            workspace,
            (code, None),
            (document.as_ref(), &channel.partner),
            &values,
        )?);
    }
    Ok(())
}

/// Whether goods are still to come, or an invoice of ours is unsettled.
fn is_open(workspace: &Workspace, document: &Subject) -> Result<bool> {
    if !documents::is_finished(&names::row(workspace, document)?) {
        return Ok(true);
    }
    if !document.is_a(SubjectType::Order) {
        return Ok(false);
    }
    let book = if_on_this_device(OrderBook::find(&workspace.pending(), document))?.flatten();
    let standing = book.iter().flat_map(|book| &book.invoices).filter(|sheet| !sheet.void);
    Ok(standing
        .filter_map(|sheet| sheet.balance.as_ref())
        .any(|balance| balance.open != 0))
}

/// While a partner ignores our version of open business, we may be working to terms that it does not share.
fn add_ignored(workspace: &Workspace, home: &mut Home, channel: &Channel) -> Result<()> {
    let topics = channel.outgoing.ignored.iter().filter_map(|topic| topic.parse().ok());
    for document in topics.filter(|topic: &Subject| documents::TYPES.contains(&topic.subject_type())) {
        if is_open(workspace, &document)? {
            let about = (Some(&document), &channel.partner);
            home.now.push(entry(workspace, ("letter-ignored", None), about, &[])?);
        }
    }
    Ok(())
}

fn add_gaps(workspace: &Workspace, home: &mut Home, channel: &Channel) -> Result<()> {
    for (document, gap) in gaps::by_document(workspace, channel)? {
        let about = (Some(&document), &channel.partner);
        if !gap.documents.is_empty() {
            let numbers = Vec::from_iter(gap.documents.into_iter().take(MAX_NAMED_DOCUMENTS));
            let values = [("documents", numbers.join(", "))];
            home.now.push(entry(workspace, ("letter-gap", None), about, &values)?);
        }
        if gap.is_receipt_lost {
            home.now
                .push(entry(workspace, ("letter-receipt-gap", None), about, &[])?);
        }
    }
    Ok(())
}

pub fn add_entries(workspace: &Workspace, home: &mut Home) -> Result<()> {
    for connection in status::all(workspace)? {
        add_connection(workspace, home, connection)?;
    }
    for partner in channel::partners(workspace)? {
        if let Some(channel) = Channel::load(workspace, &partner)? {
            add_unwritten(workspace, home, &channel)?;
            add_ignored(workspace, home, &channel)?;
            add_gaps(workspace, home, &channel)?;
            if reclaim::awaits_copies(&channel) && matches!(channel.stage, Stage::Connected) {
                let code = ("connection-reclaiming", None);
                home.waiting.push(entry(workspace, code, (None, &partner), &[])?);
            }
        }
    }
    for (question, since) in inbox::questions(workspace)? {
        let code = match (question.kind, &question.ours) {
            // What has come early is entered by itself, and a difference ends with the business.
            (QuestionKind::EarlyNote | QuestionKind::AheadOfClock, _) => continue,
            (_, Some(ours)) if question.is_ignored && !is_open(workspace, ours)? => continue,
            _ if question.is_ignored => "partner-mail-ignored",
            (QuestionKind::Recall, _) => "partner-mail-recall",
            (QuestionKind::Withdrawn, _) => "partner-mail-withdrawn",
            (QuestionKind::Change, Some(_)) => "partner-mail-change",
            (QuestionKind::Change, None) => "partner-mail-letter",
        };
        let mut values = vec![("id", question.id), ("report", question.report.to_string())];
        if !question.orders.is_empty() {
            values.push(("orders", json!(question.orders).to_string()));
        }
        let about = (question.ours.as_ref(), &question.partner);
        let list = if question.is_ignored {
            &mut home.waiting
        } else {
            &mut home.now
        };
        list.push(entry(workspace, (code, Some(since.to_string())), about, &values)?);
    }
    Ok(())
}
