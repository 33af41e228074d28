//! Imports a connected partner's letters. A letter that needs a decision becomes a [`Question`] and waits on Home. A
//! letter holds the present state of one *topic*: a document, a recall or a note. Our [`Receipt`] tells the partner
//! whether it is waiting, entered or ignored.

use super::channel::{self, Channel};
use super::mailbag::{self, Letter};
use super::types::DeliveryState;
use super::{documents, entries_of, gaps, key_of, letter_order, notes, reclaim, sheets, transfers};
use crate::file::{PartnerFile, Succession};
use crate::types::{EntryKind, PartnerFileChoices, PartnerFileOutcome, PartnerFileReport};
use crate::{import_file, preview_file};
use base::convert::{any_language, decode_base64};
use base::error::{ErrorCode, Result};
use base::sort::IndirectSort;
use goods::supply_chain::foreign_keys::own_subject;
use ledger::{Hash, Subject, Time};
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::BTreeMap;
use systems::SubjectType;
use workspace::open_ledger::Workspace;
use workspace::query::names;

/// Local store namespace of the [`Receipt`] for the newest letter of each topic.
const RECEIPTS_NAMESPACE: &str = "letters-received";
/// Local store namespace of the letters that are neither entered nor ignored.
const WAITING_NAMESPACE: &str = "letters-waiting";
/// Local store namespace of the [`Question`] about each waiting letter that could not be entered.
const QUESTIONS_NAMESPACE: &str = "letters-questions";
/// The answer that a partner's order is none of ours.
const NEW_ORDER: &str = "new";
/// Two clocks that are right differ by less.
const CLOCK_TOLERANCE_MILLIS: i64 = 5 * 60 * 1000;

#[derive(Serialize, Deserialize)]
struct Receipt {
    id: String,
    state: DeliveryState,
    /// The height and id of our newest block when the letter was settled.
    block: Option<(u64, Hash)>,
}

impl Receipt {
    /// For a letter that has added nothing to the ledger yet.
    fn open(letter: &Letter, state: DeliveryState) -> Self {
        Self {
            id: letter.id(),
            state,
            block: None,
        }
    }
}

/// A letter on which a person must decide.
#[derive(PartialEq, Serialize, Deserialize)]
pub(super) struct Question {
    pub id: String,
    pub partner: Subject,
    pub topic: String,
    pub kind: QuestionKind,
    /// Our copy of the document, if we have one.
    pub ours: Option<Subject>,
    /// A [`PartnerFileReport`].
    pub report: serde_json::Value,
    /// The numbers of our orders that may be the same as the order in the letter.
    pub orders: Vec<String>,
    /// The order that a person has chosen from `orders`. The next question is then whose terms hold.
    pub same_as: Option<String>,
    /// A person has ignored the letter. It is kept, since the two firms' books differ until that is settled.
    pub is_ignored: bool,
    /// Of [`QuestionKind::AheadOfClock`]: when our clock will have caught up with the letter.
    #[serde(default)]
    retry_at: Option<Time>,
}

impl Question {
    /// A customer's new order waits for a person, whatever else is entered.
    fn is_new_sale(&self) -> bool {
        let is_new_sale = |entry: &serde_json::Value| {
            entry["kind"] == json!(EntryKind::Sale) && entry["outcome"] == json!(PartnerFileOutcome::New)
        };
        let mut entries = self.report["entries"].as_array().into_iter().flatten();
        self.same_as.is_none() && entries.any(is_new_sale)
    }

    fn is_to_be_tried(&self, retry: Retry, now: Time) -> bool {
        match (self.retry_at, retry) {
            (Some(at), _) => at <= now,
            (None, Retry::None) => false,
            (None, Retry::Dependent) => !self.is_new_sale(),
            (None, Retry::All) => true,
        }
    }
}

/// Which of the letters that wait for a person are tried again.
#[derive(Clone, Copy)]
pub(super) enum Retry {
    None,
    /// Those that may have waited for another letter.
    Dependent,
    /// Also those that may have waited for a change to our own books.
    All,
}

#[derive(Clone, Copy, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(super) enum QuestionKind {
    Change,
    Recall,
    Withdrawn,
    /// A note or the data sheets of a document that we have not entered yet. It is entered automatically after the document.
    EarlyNote,
    /// Statuses that are in our future, since the partner's clock is ahead. The rest of the letter is entered.
    AheadOfClock,
}

/// What a person has decided about a letter.
pub(crate) struct Decision {
    pub is_accepted: bool,
    pub choices: PartnerFileChoices,
    /// The number of our order that the letter's is, or `new`.
    pub order: Option<String>,
}

pub(super) fn questions(workspace: &Workspace) -> Result<Vec<(Question, Time)>> {
    let all = workspace.local_store.list_as::<Question>(QUESTIONS_NAMESPACE)?;
    Ok(all.into_iter().map(|(_, question, at)| (question, at)).collect())
}

/// Whether a partner's version of our document waits for a person, or was ignored.
pub(super) fn has_other_version(workspace: &Workspace, partner: &Subject, ours: &str) -> Result<bool> {
    let asked = entries_of::<Question>(workspace, QUESTIONS_NAMESPACE, partner)?;
    Ok(asked.iter().any(|(_, question)| {
        question.kind == QuestionKind::Change && question.ours.as_ref().map(Subject::as_str) == Some(ours)
    }))
}

pub(super) fn receipts(workspace: &Workspace, partner: &Subject) -> Result<BTreeMap<String, DeliveryState>> {
    let all = entries_of::<Receipt>(workspace, RECEIPTS_NAMESPACE, partner)?;
    Ok(all
        .into_iter()
        .map(|(_, receipt)| (receipt.id, receipt.state))
        .collect())
}

/// The topic of each letter that we have a receipt for.
pub(super) fn topics_by_id(workspace: &Workspace, partner: &Subject) -> Result<BTreeMap<String, String>> {
    let all = entries_of::<Receipt>(workspace, RECEIPTS_NAMESPACE, partner)?;
    Ok(all.into_iter().map(|(topic, receipt)| (receipt.id, topic)).collect())
}

/// After a restore or repair the local store may be newer than the ledger. Drops the receipts whose records are gone,
/// so that the partner sends those letters again.
pub(super) fn drop_lost_receipts(workspace: &Workspace, channel: &mut Channel) -> Result<()> {
    let restored = workspace.local_store.restored_at()?;
    if channel.incoming.restored == restored {
        return Ok(());
    }
    let mut lost = Vec::new();
    for (topic, receipt) in entries_of::<Receipt>(workspace, RECEIPTS_NAMESPACE, &channel.partner)? {
        let Some((height, id)) = receipt.block else { continue };
        let is_replaced = workspace.node.block(height)?.is_some_and(|ours| ours.header.id() != id);
        if is_replaced || height > workspace.height() {
            lost.push(key_of(&channel.partner, &topic));
        }
    }
    workspace.local_store.delete_all(RECEIPTS_NAMESPACE, lost.into_iter())?;
    channel.incoming.restored = restored;
    channel.incoming.etag = None;
    channel.incoming.hash = None;
    channel.outgoing.posted = None;
    channel.save(workspace)
}

/// Marks our posted mailbag as outdated. Call it before a receipt changes, so that a crash cannot lose the mark.
fn expect_receipt(workspace: &Workspace, channel: &mut Channel) -> Result<()> {
    channel.active = workspace.clock.now();
    match channel.outgoing.posted.take() {
        Some(_) => channel.save(workspace),
        None => Ok(()),
    }
}

/// Keeps the letters that are new. Each replaces the earlier one of its topic.
pub(super) fn store(workspace: &Workspace, channel: &mut Channel, letters: Vec<Letter>) -> Result<()> {
    let store = &workspace.local_store;
    let mut new = Vec::new();
    for letter in letters {
        let key = key_of(&channel.partner, &letter.topic);
        if store
            .get_as::<Receipt>(RECEIPTS_NAMESPACE, &key)?
            .is_none_or(|known| known.id != letter.id())
        {
            new.push((key, letter));
        }
    }
    if new.is_empty() {
        return Ok(());
    }
    expect_receipt(workspace, channel)?;
    reclaim::keep_copies(workspace, &mut new)?;
    store.put_all(
        WAITING_NAMESPACE,
        new.iter().map(|(key, letter)| (key.clone(), json!(letter))),
    )?;
    store.delete_all(QUESTIONS_NAMESPACE, new.iter().map(|(key, _)| key.clone()))?;
    let receipt = |letter: &Letter| match letter.attachment {
        Some(_) => json!(Receipt::open(letter, DeliveryState::UnderWay)),
        None => json!(Receipt::open(letter, DeliveryState::Waiting)),
    };
    let receipts = new.iter().map(|(key, letter)| (key.clone(), receipt(letter)));
    Ok(store.put_all(RECEIPTS_NAMESPACE, receipts)?)
}

/// Whether a topic's letter has come, and its attachment has not.
pub(super) fn is_under_way(workspace: &Workspace, partner: &Subject, topic: &str) -> Result<bool> {
    let receipt = (workspace.local_store).get_as::<Receipt>(RECEIPTS_NAMESPACE, &key_of(partner, topic))?;
    Ok(receipt.is_some_and(|receipt| receipt.state == DeliveryState::UnderWay))
}

/// Notes that all pieces of a letter's attachment are here.
pub(super) fn note_arrival(workspace: &Workspace, channel: &mut Channel, topic: &str, id: &str) -> Result<()> {
    expect_receipt(workspace, channel)?;
    let key = key_of(&channel.partner, topic);
    let letter = workspace.local_store.get_as::<Letter>(WAITING_NAMESPACE, &key)?;
    if let Some(letter) = letter.filter(|letter| letter.id() == id) {
        let receipt = Receipt::open(&letter, DeliveryState::Waiting);
        workspace.local_store.put(RECEIPTS_NAMESPACE, &key, &json!(receipt))?;
    }
    Ok(())
}

/// Drops a letter whose attachment will not come, unless a later one has replaced it.
pub(super) fn forget(workspace: &Workspace, partner: &Subject, topic: &str, id: &str) -> Result<()> {
    let receipt = (workspace.local_store).get_as::<Receipt>(RECEIPTS_NAMESPACE, &key_of(partner, topic))?;
    if receipt.is_some_and(|receipt| receipt.id != id) {
        return Ok(());
    }
    for namespace in [WAITING_NAMESPACE, RECEIPTS_NAMESPACE] {
        workspace.local_store.delete(namespace, &key_of(partner, topic))?;
    }
    Ok(())
}

fn settle(workspace: &Workspace, partner: &Subject, letter: &Letter, state: DeliveryState) -> Result<()> {
    let store = &workspace.local_store;
    let key = key_of(partner, &letter.topic);
    let receipt = Receipt {
        id: letter.id(),
        state,
        block: workspace.node.head().map(|head| (head.height, head.block)),
    };
    store.put(RECEIPTS_NAMESPACE, &key, &json!(receipt))?;
    store.delete(QUESTIONS_NAMESPACE, &key)?;
    store.delete(WAITING_NAMESPACE, &key)?;
    if state == DeliveryState::Ignored {
        gaps::note_ignored(workspace, partner, &letter.topic)?;
    }
    if let Some(attachment) = &letter.attachment {
        transfers::discard_pieces(workspace, partner, &letter.id(), attachment.pieces())?;
    }
    workspace.listeners.emit_session_changed();
    Ok(())
}

/// Deletes a partner's letters that are neither entered nor ignored.
pub(super) fn discard_waiting(workspace: &Workspace, partner: &Subject) -> Result<()> {
    let namespaces = [QUESTIONS_NAMESPACE, WAITING_NAMESPACE, transfers::PIECES_NAMESPACE];
    (namespaces.iter()).try_for_each(|namespace| super::delete_entries(workspace, namespace, partner))
}

/// Whatever firm a file names, it counts only as that of the connection's partner.
fn choices_for(partner: &Subject, choices: PartnerFileChoices) -> PartnerFileChoices {
    PartnerFileChoices {
        partner: Some(partner.clone()),
        ..choices
    }
}

fn read(workspace: &Workspace, file: &str, question: &Question) -> Result<PartnerFile> {
    let mut file = crate::read(workspace, decode_base64(file, "file")?, &PartnerFileChoices::default())?;
    file.succession = letter_order::succession(workspace, &question.partner, &question.topic)?;
    // An order is found by its reference.
    if let Some(number) = &question.same_as {
        file.advice.head.terms.get_or_insert_default().reference = Some(number.clone());
    }
    Ok(file)
}

/// The name in the history of imports.
fn title(file: &PartnerFile, topic: &str) -> String {
    let number = topic.parse().ok().as_ref().map(names::number_of);
    let number = number.or_else(|| file.advice.recalls.first()?.number.clone());
    format!(
        "{} {}",
        any_language(&file.advice.head.sender.name),
        number.unwrap_or_default()
    )
}

/// Whether a report changes nothing in our books.
fn is_known(report: &PartnerFileReport) -> bool {
    let outcomes = [PartnerFileOutcome::Same, PartnerFileOutcome::Accepted];
    report.events == 0 && report.entries.iter().all(|entry| outcomes.contains(&entry.outcome))
}

/// Whether our own records have kept a part of a file out of our books.
fn is_partly_refused(report: &PartnerFileReport) -> bool {
    (report.warnings.iter()).any(|warning| warning.code == ErrorCode::PartnerFileKept)
}

fn import_letter(
    workspace: &Workspace,
    question: &Question,
    file: &PartnerFile,
    choices: &PartnerFileChoices,
    can_ask: bool,
) -> Result<PartnerFileReport> {
    let report = import_file(workspace, &title(file, &question.topic), file, choices, can_ask)?;
    letter_order::note_entered(workspace, &question.partner, &question.topic, file.as_of)?;
    gaps::note_entered(workspace, &question.partner, &question.topic)?;
    Ok(report)
}

/// Enters a file if nothing about it is in doubt. Returns whether it did; if not, `question` has the doubts.
fn enter_if_clear(workspace: &Workspace, file: &str, question: &mut Question) -> Result<bool> {
    let mut file = read(workspace, file, question)?;
    if !file.advice.recalls.is_empty() {
        question.kind = QuestionKind::Recall;
    }
    let choices = choices_for(&question.partner, PartnerFileChoices::default());
    let mut report = match preview_file(workspace, &file, &choices) {
        // A file that came another way has a later time, and only a person knows which of the two holds.
        Err(error) if error.code == ErrorCode::PartnerFileOlder => {
            file.succession = Succession::Newest;
            let mut report = preview_file(workspace, &file, &choices)?;
            let is_in_books = is_known(&report) && report.conflict.is_none();
            report.conflict = Some(ErrorCode::ConnectionsLetterOlder.into());
            question.report = json!(report);
            return Ok(is_in_books);
        }
        previewed => previewed?,
    };
    // A conflict ends the preview, but a person must see what accepting the letter would do. If that cannot be planned,
    // accepting gives the reason.
    if report.conflict.is_some() {
        let accepting = PartnerFileChoices {
            replace: Some(true),
            ..choices.clone()
        };
        report = preview_file(workspace, &file, &accepting).unwrap_or(report);
    }
    // Our own changes are on their way to the sender, where a person decides on them.
    report
        .warnings
        .retain(|warning| warning.code != ErrorCode::PartnerFileDiffers);
    let mut new = report
        .entries
        .iter()
        .filter(|entry| entry.outcome == PartnerFileOutcome::New);
    // An order that is new by its ids may still be one that a person has typed.
    if new.any(|entry| matches!(entry.kind, EntryKind::Sale | EntryKind::Purchase)) {
        question.orders = documents::orders_like(workspace, &question.partner, &file.advice)?;
    }
    if crate::needs_person(&report) || !question.orders.is_empty() {
        question.report = json!(report);
        return Ok(false);
    }
    let imported = import_letter(workspace, question, &file, &choices, false)?;
    if is_partly_refused(&imported) {
        question.report = json!(imported);
        return Ok(false);
    }
    let has_held_statuses = (imported.warnings.iter()).any(|warning| warning.code == ErrorCode::PartnerFileStatuses);
    if has_held_statuses && file.as_of > workspace.clock.now().plus_millis(CLOCK_TOLERANCE_MILLIS) {
        question.kind = QuestionKind::AheadOfClock;
        question.retry_at = Some(file.as_of);
        return Ok(false);
    }
    Ok(true)
}

/// What has become of a letter without a person.
enum Tried {
    Settled(DeliveryState),
    Asked(Box<Question>),
}

fn try_letter(workspace: &Workspace, partner: &Subject, letter: &Letter, asked: Option<&Question>) -> Result<Tried> {
    // Its carbon copy was kept on arrival.
    if letter.copy_version.is_some() {
        return Ok(Tried::Settled(DeliveryState::Entered));
    }
    let document = notes::document_of(&letter.topic);
    let same_as = asked.and_then(|asked| asked.same_as.clone());
    let named = same_as
        .as_ref()
        .map(|number| own_subject(workspace, SubjectType::Order, number));
    let mut question = Question {
        id: letter.id(),
        partner: partner.clone(),
        topic: letter.topic.clone(),
        kind: QuestionKind::Change,
        ours: gaps::copy_of(workspace, partner, document)?.or(named.transpose()?),
        report: json!(PartnerFileReport::default()),
        orders: Vec::new(),
        same_as,
        is_ignored: asked.is_some_and(|asked| asked.is_ignored),
        retry_at: None,
    };
    let is_note = letter.note.is_some() || letter.attachment.is_some();
    let are_sheets = mailbag::shipment_of_sheets(&letter.topic).is_some();
    // The shipment's letter may bring the lots that the sheets are for.
    let is_early = are_sheets
        && (workspace
            .local_store
            .get(WAITING_NAMESPACE, &key_of(partner, document))?)
        .is_some();
    let entered = match (&letter.file, is_note, question.ours.clone().filter(|_| !is_early)) {
        (Some(file), ..) => enter_if_clear(workspace, file, &mut question),
        (None, true, Some(_)) if are_sheets => sheets::enter(workspace, partner, document, letter).map(|()| true),
        (None, true, Some(ours)) => notes::enter(workspace, partner, &ours, letter).map(|()| true),
        (None, true, None) => {
            question.kind = QuestionKind::EarlyNote;
            Ok(false)
        }
        // An empty letter withdraws its document, which concerns a person only if we have a copy.
        (None, false, ours) => {
            question.kind = QuestionKind::Withdrawn;
            Ok(ours.is_none())
        }
    };
    match entered {
        Ok(true) => Ok(Tried::Settled(DeliveryState::Entered)),
        Ok(false) => Ok(Tried::Asked(Box::new(question))),
        Err(error) if error.code == ErrorCode::PartnerFileFormerForwarder => Ok(Tried::Settled(DeliveryState::Ignored)),
        Err(error) if crate::is_passing(&error) => Err(error),
        Err(error) => {
            if error.code == ErrorCode::PartnerFileShipmentLost {
                gaps::note_lost_shipment(workspace, partner, &letter.topic, &error)?;
            }
            question.report["warnings"] = json!([error]);
            Ok(Tried::Asked(Box::new(question)))
        }
    }
}

/// Tries the letters that are new, and those that `retry` names. Returns whether it has entered any.
fn try_letters(workspace: &Workspace, channel: &Channel, retry: Retry, is_stopped: &dyn Fn() -> bool) -> Result<bool> {
    let partner = &channel.partner;
    let store = &workspace.local_store;
    let prefix = key_of(partner, "");
    let mut keys = store.newest_keys(WAITING_NAMESPACE, u32::MAX)?;
    keys.retain(|key| key.starts_with(&prefix));
    if !keys.is_empty() && reclaim::holds_letters(workspace, channel)? {
        keys.retain(|key| mailbag::is_recall(&key[prefix.len()..]));
    }
    keys.order_by_key(|key| mailbag::priority(&key[prefix.len()..]));
    let mut has_entered = false;
    let mut outcome = Ok(());
    for key in keys.iter().take_while(|_| !is_stopped()) {
        let asked = store.get_as::<Question>(QUESTIONS_NAMESPACE, key)?;
        let is_passed_over = |asked: &Question| !asked.is_to_be_tried(retry, workspace.clock.now());
        if asked.as_ref().is_some_and(is_passed_over) || is_under_way(workspace, partner, &key[prefix.len()..])? {
            continue;
        }
        let Some(letter) = store.get_as::<Letter>(WAITING_NAMESPACE, key)? else {
            continue;
        };
        match try_letter(workspace, partner, &letter, asked.as_ref()) {
            Ok(Tried::Settled(state)) => {
                settle(workspace, partner, &letter, state)?;
                has_entered = true;
            }
            Ok(Tried::Asked(question)) if Some(&*question) == asked.as_ref() => {}
            Ok(Tried::Asked(question)) => {
                store.put(QUESTIONS_NAMESPACE, key, &json!(question))?;
                workspace.listeners.emit_session_changed();
            }
            Err(error) => outcome = outcome.and(Err(error)),
        }
    }
    outcome.map(|()| has_entered)
}

/// Tries the questions again until none is cleared: an order may be what its shipment has waited for.
fn clear_questions(workspace: &Workspace, channel: &Channel, is_stopped: &dyn Fn() -> bool) -> Result<()> {
    while try_letters(workspace, channel, Retry::Dependent, is_stopped)? {}
    Ok(())
}

/// Enters the letters that need no person.
pub(super) fn take_waiting(
    workspace: &Workspace,
    channel: &mut Channel,
    retry: Retry,
    is_stopped: &dyn Fn() -> bool,
) -> Result<()> {
    let entered = try_letters(workspace, channel, retry, is_stopped);
    // Even a failed pass may have entered some letters.
    if entered != Ok(false) {
        expect_receipt(workspace, channel)?;
    }
    if entered? {
        clear_questions(workspace, channel, is_stopped)?;
    }
    Ok(())
}

/// The order of ours that a person has named as the letter's, if that was the question.
fn chosen_order(question: &Question, decision: &Decision) -> Result<Option<String>> {
    match decision.order.as_deref() {
        _ if question.orders.is_empty() || !decision.is_accepted => Ok(None),
        Some(NEW_ORDER) => Ok(None),
        Some(number) if question.orders.iter().any(|offered| offered == number) => Ok(Some(number.to_owned())),
        _ => {
            let numbers = question.orders.join(", ");
            Err(ErrorCode::ConnectionsWhichOrder.at("order").with("expected", numbers))
        }
    }
}

fn enter_as_decided(
    workspace: &Workspace,
    question: &Question,
    file: &str,
    choices: PartnerFileChoices,
) -> Result<PartnerFileReport> {
    let mut file = read(workspace, file, question)?;
    if question.report["conflict"]["code"] == ErrorCode::ConnectionsLetterOlder.as_str() {
        file.succession = Succession::Newest;
    }
    let choices = PartnerFileChoices {
        code: Some(crate::file::sender_code(&file.network, &file.party)),
        // Only a conflict that was shown is overridden.
        replace: Some(!question.report["conflict"].is_null()),
        ..choices_for(&question.partner, choices)
    };
    crate::require_chosen_products(workspace, &file, &choices)?;
    import_letter(workspace, question, &file, &choices, true)
}

fn decide(workspace: &Workspace, mut question: Question, letter: &Letter, decision: Decision) -> Result<()> {
    let partner = question.partner.clone();
    let key = key_of(&partner, &letter.topic);
    let store = &workspace.local_store;
    if let Some(number) = chosen_order(&question, &decision)? {
        question.same_as = Some(number);
        return Ok(store.put(QUESTIONS_NAMESPACE, &key, &json!(question))?);
    }
    let is_in_books = match &letter.file {
        Some(file) if decision.is_accepted => {
            let report = enter_as_decided(workspace, &question, file, decision.choices)?;
            question.report = json!(report);
            !is_partly_refused(&report)
        }
        Some(_) => false,
        // That a document is withdrawn can only be noted. Notes and sheets wait only if they cannot be entered.
        None => question.kind == QuestionKind::Withdrawn,
    };
    if is_in_books {
        return settle(workspace, &partner, letter, DeliveryState::Entered);
    }
    if letter.file.is_none() || question.kind != QuestionKind::Change || question.ours.is_none() {
        return settle(workspace, &partner, letter, DeliveryState::Ignored);
    }
    // A change that our copy lacks is kept, because the two firms' books then differ.
    question.is_ignored = true;
    let receipt = Receipt::open(letter, DeliveryState::Ignored);
    store.put(RECEIPTS_NAMESPACE, &key, &json!(receipt))?;
    Ok(store.put(QUESTIONS_NAMESPACE, &key, &json!(question))?)
}

/// Returns whether `id` is that of a letter that waits.
pub(crate) fn answer(workspace: &Workspace, id: &str, decision: Decision) -> Result<bool> {
    let Some((question, _)) = questions(workspace)?
        .into_iter()
        .find(|(question, _)| question.id == id)
    else {
        return Ok(false);
    };
    let partner = &question.partner.clone();
    let turn = channel::turn_of(workspace, partner);
    let mut next_poll = turn.lock();
    let letter = workspace
        .local_store
        .get_as::<Letter>(WAITING_NAMESPACE, &key_of(partner, &question.topic))?;
    let Some(letter) = letter.filter(|letter| letter.id() == id) else {
        return Ok(false);
    };
    let mut channel = Channel::load(workspace, partner)?;
    if let Some(channel) = &mut channel {
        expect_receipt(workspace, channel)?;
    }
    decide(workspace, question, &letter, decision)?;
    *next_poll = None;
    let cleared = channel.map_or(Ok(()), |channel| clear_questions(workspace, &channel, &|| false));
    cleared.map(|()| true)
}
