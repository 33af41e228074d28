//! Imports the advices that alliance members mail to us. An advice that needs a decision waits on Home. An *advice* is
//! the member's statement of an order or shipment, as in a partner file. Only the newest mail about each subject is
//! read, since it states everything.

use super::{AMOUNTS_TOPIC, AdviceMail, ORDER_TOPIC, SHIPMENT_TOPIC, is_done, mark_done};
use crate::file::{PartnerFile, unreadable};
use crate::senders::Pin;
use crate::types::{EntryKind, PartnerFileChoices, PartnerFileOutcome, PartnerFileReport};
use crate::{import_file, preview_file};
use base::convert::any_language;
use base::error::{ErrorCode, Result};
use ledger::Subject;
use ledger::disclosure::Audience;
use node::Mail;
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::BTreeMap;
use systems::shared::goods::PartyRef;
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::home_types::Home;
use workspace::open_ledger::Workspace;
use workspace::query::{names, twins};
use workspace::records::transport_numbers;

/// Local store namespace of each [`Question`], by the sender's subject.
const QUESTIONS_NAMESPACE: &str = "partner-mail-questions";
/// Each import may wait for a block, so a round is kept short for the other work of the background thread.
const ADVICES_PER_ROUND: usize = 10;

/// A mail on which a person must decide.
#[derive(Serialize, Deserialize)]
struct Question {
    about: Subject,
    mail: Mail,
    report: PartnerFileReport,
}

fn is_new(workspace: &Workspace, mail: &Mail) -> Result<bool> {
    Ok(twins::partner_of(workspace, &mail.from)?.is_some() && !is_done(workspace, mail)?)
}

/// Stores the private values that linked members mail for records from before the link.
pub(super) fn keep_amounts(workspace: &Workspace) -> Result<()> {
    for mail in node::read_mail(&workspace.local_store, AMOUNTS_TOPIC)? {
        if is_new(workspace, &mail)? {
            transport_numbers::keep_any(
                workspace,
                Vec::from_iter(base::json::from_value(mail.body.clone()).ok()),
            )?;
            mark_done(workspace, &mail)?;
        }
    }
    Ok(())
}

fn file_of(workspace: &Workspace, mail: &Mail) -> Result<PartnerFile> {
    let audience = Pin::read(workspace, &mail.from.to_string())?.and_then(|pin| pin.audience());
    let advice = AdviceMail::deserialize(&mail.body).map_err(unreadable)?.advice;
    let (audience, advice) = audience.zip(advice).ok_or(ErrorCode::PartnerMailNeedsFile)?;
    let file = PartnerFile {
        network: workspace.node.network(),
        party: mail.from,
        audience: Audience::Partner(audience),
        as_of: mail.sent,
        advice,
        is_plain: false,
        proves_party: true,
        succession: crate::file::Succession::ByTime,
    };
    crate::aliases::resolve(workspace, file)
}

fn take(
    workspace: &Workspace,
    about: &Subject,
    file: &PartnerFile,
    choices: &PartnerFileChoices,
) -> Result<PartnerFileReport> {
    let name = format!(
        "{} {}",
        any_language(&file.advice.head.sender.name),
        names::number_of(about)
    );
    crate::require_chosen_products(workspace, file, choices)?;
    import_file(workspace, &name, file, choices, false)
}

/// Imports an advice and returns `None`, or returns its preview if a person must decide.
fn take_if_clear(workspace: &Workspace, about: &Subject, mail: &Mail) -> Result<Option<PartnerFileReport>> {
    let file = file_of(workspace, mail)?;
    let mut report = preview_file(workspace, &file, &PartnerFileChoices::default())?;
    // Our own changes are on their way to the sender, where a person decides on them.
    report
        .warnings
        .retain(|warning| warning.code != ErrorCode::PartnerFileDiffers);
    // Only a new shipment for an order is added unasked. Any other new document may duplicate one entered by hand.
    let is_ordered = file
        .advice
        .shipment
        .as_ref()
        .is_some_and(|one| one.ids.yours.is_none() && !one.orders.is_empty());
    let adds = report
        .entries
        .iter()
        .any(|entry| entry.kind != EntryKind::Lot && entry.outcome == PartnerFileOutcome::New);
    if report.warnings.iter().all(crate::is_repeated_later) && (is_ordered || !adds) {
        take(workspace, about, &file, &PartnerFileChoices::default()).map(|_| None)
    } else {
        Ok(Some(report))
    }
}

pub(super) fn receive(workspace: &Workspace) -> Result<()> {
    // Orders sort before their shipments.
    let store = &workspace.local_store;
    let mut newest = BTreeMap::new();
    let mut taken = 0;
    for topic in [ORDER_TOPIC, SHIPMENT_TOPIC] {
        for mail in node::read_mail(store, topic)? {
            let about = Subject::deserialize(&mail.body["about"]).ok();
            if let Some(about) = about.filter(|about| about.owner() == Some(mail.from)) {
                newest.insert(about, mail);
            }
        }
    }
    for (about, mail) in newest {
        if taken == ADVICES_PER_ROUND || !is_new(workspace, &mail)? {
            continue;
        }
        taken += 1;
        // A temporary failure is tried again, an overtaken advice is dropped, and any other error goes to a person.
        let open = match take_if_clear(workspace, &about, &mail) {
            Ok(open) => open,
            Err(error) if error.is_storage_failure() => return Err(error),
            Err(error) if crate::is_passing(&error) => continue,
            Err(error) if crate::is_outdated(&error) => None,
            Err(error) => Some(PartnerFileReport {
                warnings: vec![error],
                ..PartnerFileReport::default()
            }),
        };
        let key = about.to_string();
        match open {
            Some(report) => store.put(
                QUESTIONS_NAMESPACE,
                &key,
                &json!(Question {
                    about,
                    mail: mail.clone(),
                    report
                }),
            )?,
            None => store.delete(QUESTIONS_NAMESPACE, &key)?,
        }
        mark_done(workspace, &mail)?;
    }
    Ok(())
}

pub(super) fn add_home_entries(workspace: &Workspace, home: &mut Home) -> Result<()> {
    for (_, Question { about, mail, report }, _) in workspace.local_store.list_as::<Question>(QUESTIONS_NAMESPACE)? {
        let values = [("id", mail.id.to_string()), ("report", json!(report).to_string())];
        let mut entry = home_entry(
            "partner-mail-change",
            Some(names::row(workspace, &about)?),
            Some(mail.sent.to_string()),
            &values,
        );
        entry.names.insert(
            "party".to_owned(),
            names::display_name(workspace, &PartyRef::Party(mail.from))?,
        );
        home.now.push(entry);
    }
    Ok(())
}

/// Returns whether `id` is that of a mail that waits.
pub(super) fn answer(workspace: &Workspace, id: &str, accept: bool, choices: &PartnerFileChoices) -> Result<bool> {
    let mut all = workspace
        .local_store
        .list_as::<Question>(QUESTIONS_NAMESPACE)?
        .into_iter();
    let Some((key, question, _)) = all.find(|(_, question, _)| question.mail.id.to_string() == id) else {
        return Ok(false);
    };
    if accept {
        take(
            workspace,
            &question.about,
            &file_of(workspace, &question.mail)?,
            choices,
        )?;
    }
    workspace.local_store.delete(QUESTIONS_NAMESPACE, &key)?;
    Ok(true)
}
