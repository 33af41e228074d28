//! Sends sealed profiles to the firms that need them, and stores those that other firms send us. The ledger holds only
//! hashes of such a profile and of each contact person; an *opening* is the value with its salt. An *introduction* says
//! that a record makes a firm need a profile, as a carrier needs the consignee's.

use super::destroy::{self, OwnedFields};
use super::types::FieldId;
use base::error::Result;
use ledger::{Hash, Opening, Party, Record, Subject};
use node::{Mail, Network, PrivateValue};
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use systems::parties::introductions::{Introduction, introductions};
use systems::parties::sealed::{CONTACT_PREFIX, PROFILE_FIELD};
use systems::{HasSubjectType, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::reads::Lookups;
use workspace::records::profiles::{self, PendingVersions};
use workspace::records::subjects::parse_payload;

/// The topic of mail with one opening of a profile.
const TOPIC: &str = "profile";
/// Local store namespace of the firms that need a profile, by its subject.
const READERS_NAMESPACE: &str = "profile-readers";

/// The body of such mail. Each opening goes by itself, so that one person can be erased alone.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct ProfileMail {
    opening: Opening,
    subject: Subject,
}

impl ProfileMail {
    fn is_among(&self, fields: &OwnedFields) -> bool {
        let field = FieldId {
            name: self.opening.name.clone(),
            record: self.opening.record,
        };
        self.subject
            .owner()
            .is_some_and(|owner| fields.contains(&(owner, field)))
    }
}

/// A firm that needs a profile.
#[derive(Clone, Copy, Default, PartialEq, Serialize, Deserialize)]
struct Reader {
    /// Whether it needs the contact persons too.
    contacts: bool,
    /// The last version that it was sent, and whether with the contact persons.
    sent: Option<(Hash, bool)>,
}

type Readers = BTreeMap<Party, Reader>;

fn load_readers(workspace: &Workspace, subject: &Subject) -> Result<Readers> {
    Ok(workspace
        .local_store
        .get_as(READERS_NAMESPACE, subject.as_str())?
        .unwrap_or_default())
}

/// The firms to which this device has sent a field of this name of any version of a profile.
pub(super) fn recipients(workspace: &Workspace, subject: &Subject, name: &str) -> Result<BTreeSet<Party>> {
    // Every reader gets the profile itself, but only some get the contact persons.
    let was_sent = |reader: &Reader| {
        reader
            .sent
            .is_some_and(|(_, contacts)| contacts || name == PROFILE_FIELD)
    };
    let readers = load_readers(workspace, subject)?.into_iter();
    Ok(readers
        .filter(|(_, reader)| was_sent(reader))
        .map(|(party, _)| party)
        .collect())
}

/// Sends profiles to the firms that our records introduce to each other, and new versions of our own profiles to their
/// earlier readers.
pub(super) fn share_for(workspace: &Workspace, records: &[Record]) -> Result<()> {
    let Some(network) = workspace.network() else {
        return Ok(());
    };
    let us = workspace.party();
    let states = workspace.pending();
    let mut needs: BTreeMap<Subject, Vec<Introduction>> = BTreeMap::new();
    for record in records.iter().filter(|record| *record.party() == us) {
        let Some(payload) = parse_payload(record) else { continue };
        for introduction in
            Lookups::run(|lookups| introductions(&payload, &us, &|subject| lookups.value(states.state(subject))))?
        {
            needs
                .entry(introduction.profile.clone())
                .or_default()
                .push(introduction);
        }
        // A new version introduces nobody, but is due to the earlier readers.
        if let Some(subject) = profiles::sealed_subject(record) {
            needs.entry(subject.clone()).or_default();
        }
    }
    send_all(workspace, network, &needs)
}

/// Adds the introduced firms to the readers of each profile, and sends its newest version to the readers that lack it.
pub(super) fn send_all(
    workspace: &Workspace,
    network: &Network,
    needs: &BTreeMap<Subject, Vec<Introduction>>,
) -> Result<()> {
    if needs.is_empty() {
        return Ok(());
    }
    let pending = PendingVersions::load(workspace, &[])?;
    for (subject, introductions) in needs {
        let before = load_readers(workspace, subject)?;
        let mut readers = before.clone();
        for introduction in introductions {
            readers.entry(introduction.reader).or_default().contacts |= introduction.contacts;
        }
        let mut due = Vec::new();
        if !readers.is_empty() {
            let newest = pending.versions(workspace, subject)?.pop();
            if let Some((record, _)) = newest {
                due = mark_as_sent(workspace, &record, &mut readers)?;
            }
        }
        for (opening, to) in due {
            let subject = subject.clone();
            network.send_mail(&to, TOPIC, json!(ProfileMail { opening, subject }))?;
        }
        if readers != before {
            workspace
                .local_store
                .put(READERS_NAMESPACE, subject.as_str(), &json!(readers))?;
        }
    }
    Ok(())
}

/// Returns each opening of a version with the readers that lack it, and marks those readers as served. Another firm's
/// profile is passed on only once, since its owner decides who learns of changes.
fn mark_as_sent(workspace: &Workspace, record: &Record, readers: &mut Readers) -> Result<Vec<(Opening, Vec<Party>)>> {
    let id = record.id();
    let is_ours = *record.party() == workspace.party();
    // A reader was sent nothing yet, or our own profile or its need of the contact persons has changed since.
    let is_due = |reader: &Reader| reader.sent.is_none_or(|sent| is_ours && sent != (id, reader.contacts));
    let mut due = Vec::new();
    for opening in profiles::held_openings(workspace, record)? {
        let is_contact = opening.name.starts_with(CONTACT_PREFIX);
        let is_for = |reader: &Reader| opening.name == PROFILE_FIELD || (is_contact && reader.contacts);
        let to = readers.iter().filter(|(_, reader)| is_due(reader) && is_for(reader));
        let to: Vec<Party> = to.map(|(party, _)| *party).collect();
        if !to.is_empty() {
            due.push((opening, to));
        }
    }
    for party in due.iter().flat_map(|(_, to)| to) {
        let reader = readers.entry(*party).or_default();
        reader.sent = Some((id, reader.contacts));
    }
    Ok(due)
}

/// Stores the openings in new mail. Mail whose record has not arrived stays unhandled.
pub(super) fn receive(workspace: &Workspace, network: &Network, handled: &mut BTreeSet<Hash>) -> Result<()> {
    let mut inbox = network.inbox(TOPIC)?;
    inbox.retain(|mail| !handled.contains(&mail.id));
    if inbox.is_empty() {
        return Ok(());
    }
    let erased = destroy::erased_fields(workspace)?;
    let mut changed = BTreeSet::new();
    let mut wanted = BTreeSet::new();
    let mut done = Vec::new();
    let mut has_erased = false;
    for mail in inbox {
        match ProfileMail::deserialize(&mail.body) {
            Ok(body) if body.is_among(&erased) => has_erased = true,
            Ok(body) if is_foreign_firm(workspace, &body.subject) => {
                let Some(stored) = workspace.node.record(&body.opening.record)? else {
                    wanted.insert(body.subject);
                    continue;
                };
                changed.extend(accept(workspace, &stored.record, body)?);
            }
            _ => {}
        }
        done.push(mail.id);
    }
    if has_erased {
        // The request to erase has overtaken mail that holds the erased values.
        erase_mail(network, &erased)?;
        workspace.local_store.scrub()?;
    }
    workspace.request_subjects(wanted.into_iter().collect())?;
    profiles::refresh_names(workspace, &changed, &[])?;
    // Besides our screens, the firms to which we have introduced these profiles may be waiting for them.
    if !changed.is_empty() {
        workspace.listeners.emit_session_changed();
    }
    send_all(
        workspace,
        network,
        &changed.into_iter().map(|subject| (subject, Vec::new())).collect(),
    )?;
    handled.extend(done);
    Ok(())
}

fn is_foreign_firm(workspace: &Workspace, subject: &Subject) -> bool {
    let is_firm = matches!(subject.subject_type(), SubjectType::Party | SubjectType::Partner);
    is_firm && subject.owner() != Some(workspace.party())
}

/// Stores an opening if it is that of another firm's profile, and returns the profile's subject. Whoever sent it, the
/// commitment proves that it is the owner's.
fn accept(workspace: &Workspace, record: &Record, mail: ProfileMail) -> Result<Option<Subject>> {
    let ProfileMail { opening, subject } = mail;
    let is_valid = profiles::sealed_subject(record) == Some(&subject)
        && (opening.name == PROFILE_FIELD || opening.name.starts_with(CONTACT_PREFIX))
        && record.commits().iter().any(|commitment| opening.opens(commitment))
        && PrivateValue::from_opening(&opening).is_some();
    if is_valid && !profiles::copies(workspace, &record.id())?.contains(&opening) {
        profiles::set_copy(workspace, &record.id(), &opening.name.clone(), Some(opening))?;
    }
    Ok(is_valid.then_some(subject))
}

/// Destroys the mail, received or sent, that holds these fields of these firms.
pub(super) fn erase_mail(network: &Network, fields: &OwnedFields) -> Result<()> {
    let holds_one = |mail: &Mail| ProfileMail::deserialize(&mail.body).is_ok_and(|body| body.is_among(fields));
    Ok(network.erase_mail(TOPIC, holds_one)?)
}
