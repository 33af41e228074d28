//! Finds what erasing a person destroys, shows it, and starts the erasure. The person is a partner as a whole
//! (`contact` is `None`), or a contact person of a partner or of our firm. Their fields are destroyed in every
//! *version* of the profile. A *mention* is another private field, a sealed text, a message or a document that names
//! them, and is destroyed only if the user chooses it.

use super::erased_texts::{self, MentioningText};
use super::mentions::PersonalValues;
use super::statements::{MAX_FIELDS, Request, Signed};
use super::types::{ErasureLine, ErasurePreview, FieldId, Mention};
use super::{SharedProgress, destroy, receipts, set_aside, shipping_marks};
use crate::mailbox::messages;
use base::convert::saturating_u32;
use base::error::{ErrorCode, Result, UserError};
use formats::spelling::spelling_key;
use ledger::{Hash, Opening, Party, Record, Subject};
use node::PrivateValue;
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use systems::Payload;
use systems::parties::records::{ContactPerson, PartnerNamed, Profile, Visibility};
use systems::parties::sealed::{CONTACT_PREFIX, PROFILE_FIELD, is_sealed_field, profile_of};
use systems::sealed_texts::{TEXTS_FIELD, is_token};
use systems::shared::amendment::{Amendment, Lifecycle};
use systems::shared::goods::LocalText;
use workspace::backup::{BACKUP_FOLDER, erasures, list_folder, rotation};
use workspace::open_ledger::Workspace;
use workspace::query::{names, parties};
use workspace::records::private::find_record;
use workspace::records::profiles::{self, PendingVersions, Version};
use workspace::records::subjects::main_subject;
use workspace::records::submit::{signed_from_receipts, submit_with_timeout};
use workspace::signing::sign;

/// Characters shown of a text that mentions a person.
const MAX_EXCERPT_CHARS: usize = 200;
/// Local store namespace of the mentions that were not chosen when a partner was erased, by partner.
const SPARED_NAMESPACE: &str = "erasure-spared";

/// A person in one of our profiles.
struct Person {
    subject: Subject,
    /// All versions of that profile, not opened.
    versions: Vec<Version>,
    /// The private fields that hold the person.
    fields: Vec<FieldId>,
    /// Those that hold other persons of the same name.
    namesakes: Vec<FieldId>,
    values: PersonalValues,
    /// The mentions that an earlier erasure has left. They can no longer be found by the person's values.
    spared: BTreeSet<FieldId>,
}

impl Person {
    fn was_spared(&self, record: &Hash, name: &str) -> bool {
        self.spared.contains(&FieldId {
            name: name.to_owned(),
            record: *record,
        })
    }
}

/// How much two contact entries of one name agree. Fields compare in this order: an e-mail address counts most,
/// because colleagues may share the rest.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Likeness {
    is_identical: bool,
    same_email: bool,
    same_phone: bool,
    same_position: bool,
}

fn likeness(a: &ContactPerson, b: &ContactPerson) -> Likeness {
    let same =
        |a: &Option<String>, b: &Option<String>| matches!((a, b), (Some(a), Some(b)) if a.eq_ignore_ascii_case(b));
    Likeness {
        is_identical: a == b,
        same_email: same(&a.email, &b.email),
        same_phone: same(&a.phone, &b.phone),
        same_position: same(&a.position, &b.position),
    }
}

/// The entries that are somebody other than `meant`. Details change over time, so only entries of one version are
/// known to be different persons. Every other entry belongs to the one that it is most like.
fn namesakes_of(meant: &ContactPerson, entries: &[(FieldId, ContactPerson)]) -> Vec<FieldId> {
    let mut others = Vec::new();
    for version in entries.chunk_by(|(field, _), (next, _)| field.record == next.record) {
        let persons = version.iter().map(|(_, person)| person);
        let best = persons.clone().map(|person| likeness(person, meant)).max();
        others.extend(persons.filter(|person| Some(likeness(person, meant)) < best));
    }
    let spared = entries.iter().filter(|(_, person)| {
        others
            .iter()
            .any(|other| likeness(person, other) > likeness(person, meant))
    });
    spared.map(|(field, _)| field.clone()).collect()
}

/// Names match however they are spelled. One that has no spelling key must match exactly.
fn name_key(name: &str) -> String {
    let key = spelling_key(name);
    if key.is_empty() { name.to_owned() } else { key }
}

/// Finds the private fields that hold a partner, or its contact person of this name. `meant` chooses among contact
/// persons of the same name.
fn find_person(
    workspace: &Workspace,
    subject: &Subject,
    contact: Option<&str>,
    meant: Option<&ContactPerson>,
) -> Result<Person> {
    let versions = PendingVersions::load(workspace, &[])?.versions(workspace, subject)?;
    // Our own firm can have a contact person erased, but not itself.
    let names_a_person = versions
        .first()
        .is_some_and(|(_, first)| first.partner().is_some() || contact.is_some());
    if subject.owner() != Some(workspace.party()) || !names_a_person {
        return Err(ErrorCode::ErasureNoPerson.at("subject").with("value", subject));
    }
    let mut fields = Vec::new();
    let mut entries = Vec::new();
    // A duplicate that was merged into the partner is the same person.
    let aliases = parties::with_duplicates(workspace, vec![subject.clone()])?;
    let mut merged = Vec::new();
    for duplicate in aliases.iter().skip(1).filter(|_| contact.is_none()) {
        merged.extend(profiles::confirmed_versions(&workspace.node, duplicate)?);
    }
    for (record, _) in versions.iter().chain(&merged) {
        let values = profiles::field_values(&profiles::held_openings(workspace, record)?);
        let holds_person = |name: &&String| match contact {
            None => is_sealed_field(name),
            Some(contact) => {
                let held = values.get(*name).and_then(|value| value["name"].as_str());
                name.starts_with(CONTACT_PREFIX) && held.is_some_and(|held| name_key(held) == name_key(contact))
            }
        };
        let names = record.commits().iter().map(|commitment| &commitment.name);
        for name in names.filter(holds_person) {
            let field = FieldId {
                name: name.clone(),
                record: record.id(),
            };
            if contact.is_some()
                && meant.is_some()
                && let Some(value) = values.get(name)
            {
                let person: ContactPerson = base::json::from_value(value.clone()).map_err(UserError::bad_reply)?;
                entries.push((field.clone(), person));
            }
            fields.push(field);
        }
    }
    if let Some(meant) = meant.filter(|meant| entries.iter().all(|(_, person)| person != *meant)) {
        return Err(ErrorCode::ErasureUnknownContact.at("person").with("value", &meant.name));
    }
    let namesakes = meant.map(|meant| namesakes_of(meant, &entries)).unwrap_or_default();
    fields.retain(|field| !namesakes.contains(field));
    if let Some(contact) = contact
        && fields.is_empty()
    {
        return Err(ErrorCode::ErasureUnknownContact.at("contact").with("value", contact));
    }
    if contact.is_none() {
        for alias in &aliases {
            fields.extend(fields_of_other_systems(workspace, alias)?);
        }
    }
    let values = destroy::personal_values(workspace, subject, contact.is_some(), &fields)?;
    let spared: Option<BTreeSet<FieldId>> = workspace.local_store.get_as(SPARED_NAMESPACE, subject.as_str())?;
    Ok(Person {
        spared: spared.filter(|_| contact.is_none()).unwrap_or_default(),
        subject: subject.clone(),
        versions,
        fields,
        namesakes,
        values,
    })
}

fn fields_of_other_systems(workspace: &Workspace, subject: &Subject) -> Result<Vec<FieldId>> {
    let mut fields = Vec::new();
    for system in workspace.systems.storage {
        let held = system.personal_fields(workspace, subject)?.into_iter();
        fields.extend(held.map(|(record, name)| FieldId {
            name: name.to_owned(),
            record,
        }));
    }
    Ok(fields)
}

fn party_names(workspace: &Workspace, parties: impl IntoIterator<Item = Party>) -> Result<Vec<LocalText>> {
    let others = parties.into_iter().filter(|party| *party != workspace.party());
    others.map(|party| receipts::firm_name(workspace, &party)).collect()
}

fn excerpt(text: &str) -> String {
    text.chars().take(MAX_EXCERPT_CHARS).collect()
}

/// All that mentions the person, beside their own fields.
fn find_mentions(workspace: &Workspace, person: &Person, texts: &[MentioningText]) -> Result<Vec<Mention>> {
    let mut mentions = field_mentions(workspace, person)?;
    for text in texts {
        mentions.extend(text_mentions(workspace, text)?);
    }
    let is_mention = |id: &Hash, text: &str| person.values.occur_in(text) || person.was_spared(id, messages::FIELD);
    for message in messages::matching(workspace, is_mention)? {
        mentions.push(Mention {
            field: FieldId {
                name: messages::FIELD.to_owned(),
                record: message.id,
            },
            row: Some(names::row(workspace, &message.subject)?),
            text: excerpt(&message.text),
            retained: false,
            readers: party_names(workspace, message.parties)?,
        });
    }
    Ok(mentions)
}

/// A sealed text, once for each subject that has it.
fn text_mentions(workspace: &Workspace, text: &MentioningText) -> Result<Vec<Mention>> {
    let mut by_subject = BTreeMap::new();
    for record in &text.records {
        by_subject.entry(Some(main_subject(record)?)).or_insert(Some(record));
    }
    if by_subject.is_empty() {
        by_subject.insert(None, None);
    }
    let retained = erased_texts::has_terms_of_trade(workspace, &text.records)?;
    let readers = party_names(workspace, destroy::holders(workspace, &Vec::from_iter(text.fields()))?)?;
    let mention = |(about, record): (Option<Subject>, Option<&Record>)| {
        Ok(Mention {
            field: text.field_in(record),
            row: about.map(|about| names::row(workspace, &about)).transpose()?,
            text: excerpt(&text.text),
            retained,
            readers: readers.clone(),
        })
    };
    by_subject.into_iter().map(mention).collect()
}

/// The other private fields and documents held here that mention the person, whoever wrote them.
fn field_mentions(workspace: &Workspace, person: &Person) -> Result<Vec<Mention>> {
    let us = workspace.party();
    let mentioning = |opening: &Opening| {
        let private = PrivateValue::from_opening(opening).filter(|_| opening.name != TEXTS_FIELD)?;
        let spared = person.was_spared(&opening.record, &opening.name);
        let spared = spared.then(|| private.value.as_str().unwrap_or(opening.name.as_str()));
        let text = person.values.find(&private.value).or(spared)?.to_owned();
        Some((opening.clone(), text, private.readers))
    };
    let mut found = workspace.private.find_readable(&us, mentioning)?;
    let documents = workspace.attachments().into_iter().flat_map(|index| index.all());
    let documents = documents.filter(|attachment| {
        let was_spared = person.was_spared(&attachment.opening.record, &attachment.opening.name);
        attachment.document.readers.contains(&us) && (was_spared || person.values.occur_in(&attachment.document.name))
    });
    found.extend(documents.map(|attachment| {
        (
            attachment.opening,
            attachment.document.name,
            attachment.document.readers,
        )
    }));
    let mut mentions = Vec::new();
    for (opening, text, readers) in found {
        let field = FieldId {
            name: opening.name.clone(),
            record: opening.record,
        };
        let record = find_record(workspace, &field.record)?;
        // Another firm's profile is no mention, even if that firm is named after the person.
        if person.fields.contains(&field)
            || person.namesakes.contains(&field)
            || (field.name == PROFILE_FIELD && record.is_some())
        {
            continue;
        }
        let about = record.as_ref().map(main_subject).transpose()?;
        let holders = destroy::holders(workspace, std::slice::from_ref(&field))?;
        // Contact persons, plain texts and shipping marks are no business documents.
        let retained = record.as_ref().is_some_and(|record| {
            !field.name.starts_with(CONTACT_PREFIX)
                && !destroy::is_text(&opening)
                && !shipping_marks::is_only_mention(workspace, record, &opening, &person.values)
        });
        mentions.push(Mention {
            row: about.map(|about| names::row(workspace, &about)).transpose()?,
            text: excerpt(&text),
            retained,
            readers: party_names(workspace, holders.into_iter().chain(readers).collect::<BTreeSet<_>>())?,
            field,
        });
    }
    Ok(mentions)
}

/// The backups that somebody has made in the data folder. No erasure reaches them.
pub fn backups_here(workspace: &Workspace) -> Result<u32> {
    let own = workspace.data_path().join(BACKUP_FOLDER);
    match list_folder(&own) {
        Err(error) if error.code == ErrorCode::FileNotFound => Ok(0),
        listed => {
            // Neither the folder of requests to erase nor the automatic backups count.
            let all = listed?.into_iter().filter(|(name, _)| name != erasures::FOLDER).count();
            Ok(saturating_u32(
                all.saturating_sub(rotation::made_unasked(&own)?.len()) as u64
            ))
        }
    }
}

/// The numbers of the business that still needs the address of the partner or its merged duplicates, by kind.
fn unfinished_business(workspace: &Workspace, partner: &Subject) -> Result<BTreeMap<String, Vec<String>>> {
    let mut found = BTreeSet::new();
    for alias in parties::with_duplicates(workspace, vec![partner.clone()])? {
        for system in workspace.systems.storage {
            found.extend(system.unfinished_with(workspace, &alias)?);
        }
    }
    let mut by_kind = BTreeMap::<String, Vec<String>>::new();
    for (kind, number) in found {
        by_kind.entry(kind.to_owned()).or_default().push(number);
    }
    Ok(by_kind)
}

/// What erasing a partner, or a contact person of it or of our own firm, would destroy.
pub(crate) fn preview_erasure(
    workspace: &Workspace,
    subject: &Subject,
    contact: Option<&str>,
    meant: Option<&ContactPerson>,
) -> Result<ErasurePreview> {
    let person = find_person(workspace, subject, contact, meant)?;
    let of_profile = person.fields.iter().filter(|field| is_sealed_field(&field.name));
    let records: BTreeSet<_> = of_profile.map(|field| field.record).collect();
    let mut profiles = person.versions.iter().filter_map(|(_, payload)| profile_of(payload));
    let texts = erased_texts::mentioning(workspace, subject, &person.values, &person.spared)?;
    let copies = set_aside::holding(workspace, &person.values, &person.fields)?;
    Ok(ErasurePreview {
        name: match contact {
            Some(name) => LocalText::in_all_languages(name),
            None => names::row(workspace, &person.subject)?.name,
        },
        values: person.values.texts.clone(),
        versions: saturating_u32(records.len() as u64),
        mentions: find_mentions(workspace, &person, &texts)?,
        local_entries: saturating_u32(person.values.count_local_entries(workspace)? as u64),
        holders: party_names(workspace, destroy::holders(workspace, &person.fields)?)?,
        in_clear: contact.is_none() && profiles.any(|profile| !profile.is_unlisted()),
        backups: backups_here(workspace)?,
        set_aside: copies.into_iter().map(|copy| copy.name).collect(),
        unfinished: match contact {
            Some(_) => BTreeMap::new(),
            None => unfinished_business(workspace, &person.subject)?,
        },
    })
}

/// The validated amendment that archives a partner and leaves it no name.
fn archiving_record(workspace: &Workspace, person: &Person) -> Result<Vec<Record>> {
    let newest = person.versions.last().and_then(|(_, payload)| payload.partner());
    let Some((partner, state)) = newest.zip(workspace.pending().state(&person.subject)?) else {
        return Ok(Vec::new());
    };
    let unlisted = Profile {
        visibility: Some(Visibility::Unlisted),
        ..partner.profile.clone()
    };
    let details = PartnerNamed {
        profile: unlisted.public_part(),
        brought: None,
        ..partner.clone()
    };
    let amendment = Amendment {
        lifecycle: Lifecycle::Archived,
        ..Amendment::following(state.version(), details)
    };
    let records = sign::sign_payloads(workspace, &[Payload::PartnerAmended(amendment)])?;
    match sign::find_problems(workspace, &records)?.into_iter().next() {
        Some(problem) => Err(problem),
        None => Ok(records),
    }
}

/// Erases a person and the chosen mentions here, and asks all who hold copies to do so.
pub(crate) fn erase(
    workspace: &Workspace,
    subject: &Subject,
    contact: Option<&str>,
    meant: Option<&ContactPerson>,
    chosen: Vec<FieldId>,
) -> Result<Vec<ErasureLine>> {
    let progress = workspace.extension::<SharedProgress>();
    let _exclusive = progress.lock();
    let person = find_person(workspace, subject, contact, meant)?;
    let texts = erased_texts::mentioning(workspace, subject, &person.values, &person.spared)?;
    let mentions: BTreeSet<FieldId> = find_mentions(workspace, &person, &texts)?
        .into_iter()
        .map(|mention| mention.field)
        .collect();
    if let Some(other) = chosen.iter().find(|field| !mentions.contains(field)) {
        let error = ErrorCode::ErasureUnknownMention.at("mentions");
        return Err(error.with("value", format!("{} {}", other.record, other.name)));
    }
    if contact.is_none() {
        let spared = &mentions - &BTreeSet::from_iter(chosen.iter().cloned());
        let store = &workspace.local_store;
        store.put(SPARED_NAMESPACE, subject.as_str(), &json!(spared))?;
    }
    let (chosen_texts, mut further): (BTreeSet<_>, _) = chosen.into_iter().partition(|field| is_token(&field.name));
    let tokens = BTreeSet::from_iter(chosen_texts.into_iter().map(|field| field.name));
    for text in texts.iter().filter(|text| tokens.contains(&text.token)) {
        further.extend(text.fields());
    }
    let fields: Vec<FieldId> = person.fields.iter().cloned().chain(further).collect();
    // Signing and archiving may be refused, so they come before anything is destroyed.
    let requests = sign_requests(workspace, &person.subject, contact.is_some(), &fields)?;
    shipping_marks::replace(workspace, &fields, &person.values)?;
    if contact.is_none() {
        signed_from_receipts(submit_with_timeout(workspace, archiving_record(workspace, &person)?)?)?;
    }
    for request in requests {
        destroy::save_request(workspace, request, true)?;
    }
    destroy::resume(workspace)?;
    receipts::erasure_lines(workspace)
}

fn sign_requests(
    workspace: &Workspace,
    subject: &Subject,
    contact: bool,
    fields: &[FieldId],
) -> Result<Vec<Signed<Request>>> {
    let mut requests = Vec::new();
    // A partner that was never sealed has no fields. It still gets one request, since drafts may name it.
    for fields in fields.chunks(MAX_FIELDS).chain(fields.is_empty().then_some(fields)) {
        let request = Request {
            contact,
            fields: fields.to_vec(),
            height: workspace.height() + 1,
            party: workspace.party(),
            subject: subject.clone(),
            time: workspace.clock.now(),
        };
        let request = Signed::new(workspace, request)?;
        // Others would ignore a request that this key's mandate does not cover.
        if request.verify(workspace)? != Some(true) {
            return Err(UserError::relayed("shared.mandate"));
        }
        requests.push(request);
    }
    Ok(requests)
}

/// An order from which its consumer is erased.
pub struct ConsumerOrder {
    pub order: Subject,
    /// The personal fields that are left.
    pub fields: Vec<FieldId>,
    /// The records about it that have sealed texts.
    pub with_texts: Vec<Record>,
}

/// Erases the personal fields of our consumers' orders, on all our devices. A request names the first of its orders.
pub fn erase_from_orders(workspace: &Workspace, orders: Vec<ConsumerOrder>) -> Result<()> {
    let progress = workspace.extension::<SharedProgress>();
    let _exclusive = progress.lock();
    // An order stays in one request where it fits, so a crash leaves none half erased.
    let mut groups: Vec<(Subject, Vec<FieldId>)> = Vec::new();
    for ConsumerOrder {
        order,
        mut fields,
        with_texts,
    } in orders.into_iter().filter(|one| !one.fields.is_empty())
    {
        if !with_texts.is_empty() {
            fields.extend(erased_texts::of_consumer(workspace, &fields, &with_texts)?);
        }
        match groups.last_mut() {
            Some((_, group)) if group.len() + fields.len() <= MAX_FIELDS => group.extend(fields),
            _ => groups.push((order, fields)),
        }
    }
    for (order, fields) in groups {
        for request in sign_requests(workspace, &order, true, &fields)? {
            destroy::save_request(workspace, request, true)?;
        }
    }
    destroy::resume(workspace)
}
