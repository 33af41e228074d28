//! Lets two firms' desktops exchange records before the validators have confirmed them, and builds the page that shows
//! this. A *contact* is another firm's desktop, added from its *card* of keys and addresses. A record is *shared* once
//! both firms hold it, and *agreed* once both also hold its acceptance. If our record and a peer's cannot both be
//! confirmed, they *conflict*, and the user chooses.

pub mod calls;
mod confirmations;
pub mod types;

use crate::connection::running_network;
use base::convert::{any_language, saturating_u32};
use base::error::{ErrorCode, Result, UserError};
use base::logging::warn_on_error;
use base::sort::IndirectSort;
use ledger::{Hash, Party, Record, Subject};
use node::transport::Address;
use node::{Clock as _, Invitation, PeerCopy, PeerRefusal, RejectedRecord, SystemClock};
use serde::Deserialize;
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use std::net::{Ipv4Addr, SocketAddr};
use std::sync::Arc;
use systems::shared::goods::{LocalText, PartyRef};
use systems::{HasSubjectType, Payload, SubjectType};
use types::{
    ConflictLine, ContactLine, DirectExchangeOverview, ExchangePages, ExchangeStatus, ExchangeTotals,
    PendingRecordLine, RejectedRecordLine,
};
use workspace::local::contacts::{CONTACTS_NAMESPACE, CardVersion, ContactCard, contact_cards};
use workspace::open_ledger::Workspace;
use workspace::query::names::{self, contact_name};
use workspace::query::pending::PendingView;
use workspace::query::timeline;
use workspace::records::subjects::{created_subjects, main_subject, parse_payload, topic};
use workspace::records::{parts, private};
use workspace::{attachments, hooks};

/// Local store namespace of our own direct exchange settings.
const SETTINGS_NAMESPACE: &str = "own-desk";
/// The port we listen on.
const PORT_KEY: &str = "port";
/// The address at which others reach that port, if the user has given one.
const ADDRESS_KEY: &str = "address";
/// Maximum number of contacts.
const MAX_CONTACTS: usize = 200;
/// Pending or rejected records on a page.
const PAGE_SIZE: usize = 50;

/// Restores the contacts and the listening port after the ledger is opened. If binding fails, the user can retry.
pub fn open(workspace: &Workspace) -> Result<()> {
    let Some(network) = workspace.network() else {
        return Ok(());
    };
    if let Some(attachments) = workspace.attachments() {
        network.enable_disclosure(Arc::clone(attachments), Arc::clone(&workspace.private));
    }
    network.set_contacts(contact_cards(workspace)?.iter().map(ContactCard::contact).collect())?;
    if network.address().is_none()
        && let Some(port) = workspace
            .local_store
            .get(SETTINGS_NAMESPACE, PORT_KEY)?
            .and_then(|port| u16::try_from(port.as_u64()?).ok())
    {
        // The page shows that we are not listening.
        warn_on_error(
            "listen for desktops",
            network.listen(Some(SocketAddr::from((Ipv4Addr::UNSPECIFIED, port)))),
        );
    }
    Ok(())
}

/// Listens on a port (0 for any), or stops listening. `address` goes on our card, before the local one.
pub(crate) fn listen(workspace: &Workspace, port: Option<u16>, address: Option<&str>) -> Result<()> {
    let address = address.map(str::trim).filter(|text| !text.is_empty() && port.is_some());
    if let Some(text) = address.filter(|text| text.parse::<Address>().is_err()) {
        return Err(ErrorCode::BadAddress.at("address").with("value", text));
    }
    let network = running_network(workspace)?;
    let descriptors = Invitation::load(&workspace.path)?.map_or_else(Vec::new, |invitation| invitation.seats);
    if descriptors.iter().any(|descriptor| descriptor.node == *network.key()) {
        // Peers expect the validator on its advertised port.
        return Err(ErrorCode::DeskValidatorListens.at("port"));
    }
    let at = port.map(|port| SocketAddr::from((Ipv4Addr::UNSPECIFIED, port)));
    network.listen(at).map_err(|error| {
        let what = error.to_string();
        let value = port.map_or_else(String::new, |port| port.to_string());
        ErrorCode::DeskCannotListen
            .at("port")
            .with("value", value)
            .with("what", what)
    })?;
    workspace
        .local_store
        .put(SETTINGS_NAMESPACE, ADDRESS_KEY, &json!(address))?;
    match network.address().filter(|_| port.is_some()) {
        Some(address) => workspace
            .local_store
            .put(SETTINGS_NAMESPACE, PORT_KEY, &json!(address.port()))?,
        None => workspace.local_store.delete(SETTINGS_NAMESPACE, PORT_KEY)?,
    }
    Ok(())
}

/// Adds a contact from its card.
pub(crate) fn add_contact(workspace: &Workspace, card: &str) -> Result<()> {
    let network = running_network(workspace)?;
    let card = ContactCard::parse(card)?;
    if card.network != workspace.node.network() {
        return Err(ErrorCode::DeskOtherNetwork
            .at("card")
            .with("expected", workspace.node.genesis().name()));
    }
    if card.party == workspace.party() || card.node == *network.key() {
        return Err(ErrorCode::DeskOwnCard.at("card"));
    }
    let known = contact_cards(workspace)?;
    // A known contact's card can be replaced even when the list is full.
    if known.len() >= MAX_CONTACTS && known.iter().all(|one| one.node != card.node) {
        return Err(ErrorCode::DeskTooMany.with("expected", MAX_CONTACTS));
    }
    let value = serde_json::to_value(&card).map_err(UserError::bad_reply)?;
    workspace
        .local_store
        .put(CONTACTS_NAMESPACE, &card.node.to_string(), &value)?;
    open(workspace)
}

/// Removes a contact.
pub fn remove_contact(workspace: &Workspace, node: &str) -> Result<()> {
    workspace.local_store.delete(CONTACTS_NAMESPACE, node)?;
    open(workspace)?;
    Ok(workspace.private.remove_peer(node)?)
}

/// Resolves a conflict between our record and a peer's.
pub(crate) fn resolve_conflict(workspace: &Workspace, conflicting: &str, accept_theirs: bool) -> Result<()> {
    let id = parse_record_id(conflicting)?;
    if !workspace.node.resolve_conflict(id, accept_theirs)? {
        return Err(ErrorCode::DeskSettled.into());
    }
    if let Some(network) = workspace.network() {
        network.notify_outbox();
    }
    Ok(())
}

pub fn parse_record_id(text: &str) -> Result<Hash> {
    text.parse()
        .map_err(|_| ErrorCode::BadRecord.at("id").with("value", text))
}

/// The data from which the direct exchange page is built.
struct PageContext<'a> {
    workspace: &'a Workspace,
    pending: PendingView<'a>,
    own_party: Party,
    contact_cards: Vec<ContactCard>,
    held: Vec<PeerCopy>,
    outbox: Vec<Record>,
    to_confirm: BTreeMap<Hash, Payload>,
    peer_refusals: BTreeMap<Hash, PeerRefusal>,
}

/// Counts of actions required, by home page code: custody offers, confirmations, conflicts and rejected records. Other
/// pending answers have their own pages and Home entries.
pub fn action_counts(workspace: &Workspace) -> Result<Vec<(&'static str, usize)>> {
    let context = PageContext::new(workspace)?;
    let offers = context.outbox.iter().filter(|record| {
        let payload = parse_payload(record);
        payload.is_some_and(|payload| context.is_open_custody_offer(&record.id(), &payload))
    });
    let counts = [
        ("desk-offers", offers.count()),
        ("desk-statements", context.to_confirm.len()),
        ("desk-choices", context.conflict_lines()?.len()),
        ("aside", workspace.node.rejected_records()?.len()),
    ];
    Ok(counts.into_iter().filter(|(_, count)| *count > 0).collect())
}

/// The page with this number, or else the last; without a number, all.
fn page_of<T>(all: &[T], number: Option<u32>) -> &[T] {
    let page = number.and_then(|number| {
        all.chunks(PAGE_SIZE)
            .take((number as usize).saturating_add(1))
            .next_back()
    });
    page.unwrap_or(all)
}

/// Builds the direct exchange page.
pub(crate) fn exchange_page(workspace: &Workspace, pages: Option<ExchangePages>) -> Result<DirectExchangeOverview> {
    let exchanges = workspace
        .network()
        .map(node::Network::contact_statuses)
        .unwrap_or_default();
    let context = PageContext::new(workspace)?;
    let now = SystemClock.now();
    let mut contacts = Vec::new();
    for card in &context.contact_cards {
        let exchange = exchanges.get(&card.node);
        let last_seen = exchange.and_then(|exchange| exchange.last_seen);
        let ago = |time: ledger::Time| u64::try_from(now.millis().saturating_sub(time.millis()) / 1000).unwrap_or(0);
        contacts.push(ContactLine {
            node: card.node.to_string(),
            party: card.party.to_string(),
            name: context.party_name(&card.party)?,
            addresses: card.addresses.iter().map(ToString::to_string).collect(),
            heard: last_seen.map(|time| saturating_u32(ago(time))),
            failed: exchange.and_then(|exchange| exchange.last_error.clone()),
            reads: card.reading.is_some(),
        });
    }
    contacts.order_by(|one, other| {
        any_language(&one.name)
            .cmp(any_language(&other.name))
            .then(one.node.cmp(&other.node))
    });
    // A large record is signed in parts, which get no lines of their own.
    let whole_records = context
        .outbox
        .iter()
        .filter(|record| !systems::parts::is_part_kind(record.kind()));
    let is_own = |record: &&Record| *record.party() == context.own_party;
    let own: Vec<Hash> = whole_records.clone().filter(is_own).map(Record::id).collect();
    let shown: BTreeSet<&Hash> = page_of(&own, pages.map(|pages| pages.waiting)).iter().collect();
    let rejected = workspace.node.rejected_records()?;
    // Only our own records are paged, since those of peers may need an answer.
    let waiting = whole_records
        .filter(|record| !is_own(record) || shown.contains(&record.id()))
        .map(|record| context.pending_line(record));
    let card = own_card(workspace)?.map(|card| card.to_text()).transpose()?;
    let attached = attachments::all(workspace);
    Ok(DirectExchangeOverview {
        listening: own_addresses(workspace)?.first().map(ToString::to_string),
        card,
        desks: contacts,
        waiting: waiting.collect::<Result<_, _>>()?,
        choices: context.conflict_lines()?,
        aside: context.rejected_lines(&rejected, pages.map(|pages| pages.aside))?,
        totals: pages.map(|_| ExchangeTotals {
            waiting: saturating_u32(own.len() as u64),
            aside: saturating_u32(rejected.len() as u64),
            documents: saturating_u32(attached.len() as u64),
        }),
        documents: attachments::lines_of(
            workspace,
            page_of(&attached, pages.map(|pages| pages.documents.unwrap_or(0))),
        )?,
    })
}

/// The addresses at which peers reach this desktop, best first; none unless it listens.
fn own_addresses(workspace: &Workspace) -> Result<Vec<Address>> {
    let Some(bound) = workspace.network().and_then(node::Network::address) else {
        return Ok(Vec::new());
    };
    let local = if bound.ip().is_unspecified() {
        SocketAddr::new(node::transport::own_address(), bound.port())
    } else {
        bound
    };
    let given = workspace.local_store.get(SETTINGS_NAMESPACE, ADDRESS_KEY)?;
    let given = given.and_then(|text| text.as_str()?.parse::<Address>().ok());
    let mut addresses: Vec<Address> = given.into_iter().chain([Address::from(local)]).collect();
    addresses.dedup();
    Ok(addresses)
}

fn own_card(workspace: &Workspace) -> Result<Option<ContactCard>> {
    let Some(network) = workspace.network() else {
        return Ok(None);
    };
    let party = workspace.party();
    Ok(Some(ContactCard {
        addresses: own_addresses(workspace)?,
        form: CardVersion::One,
        name: names::party_name(workspace, &party)?,
        network: workspace.node.network(),
        node: *network.key(),
        party,
        reading: attachments::encryption_key(workspace),
    }))
}

/// Whether a payload accepts or confirms another party's record.
fn is_acceptance(payload: &Payload) -> bool {
    match payload {
        Payload::HandoverAccepted(_)
        | Payload::ShipmentConfirmed(_)
        | Payload::GoodsConfirmed(_)
        | Payload::OrderAccepted(_)
        | Payload::OrderConfirmed(_) => true,
        Payload::ChangeAnswered(answer) => answer.agreed.is_some(),
        _ => false,
    }
}

impl<'a> PageContext<'a> {
    fn new(workspace: &'a Workspace) -> Result<Self> {
        let exchanges = workspace
            .network()
            .map(node::Network::contact_statuses)
            .unwrap_or_default();
        let refused = exchanges.into_values().flat_map(|exchange| exchange.refused);
        let pending = workspace.pending();
        Ok(Self {
            own_party: workspace.party(),
            contact_cards: contact_cards(workspace)?,
            held: workspace.node.peer_copies()?,
            outbox: pending.outbox()?.to_vec(),
            pending,
            to_confirm: confirmations::pending_confirmations(workspace)?,
            peer_refusals: refused.map(|one| (one.id, one)).collect(),
            workspace,
        })
    }

    fn party_name(&self, party: &Party) -> Result<LocalText> {
        contact_name(self.workspace, &self.contact_cards, party)
    }

    /// Firms whose desktops also hold a record.
    fn record_holders(&self, id: &Hash) -> BTreeSet<Party> {
        let nodes = self.held.iter().filter(|held| held.id == *id);
        let cards = nodes.filter_map(|held| self.contact_cards.iter().find(|card| card.node == held.node));
        cards.map(|card| card.party).collect()
    }

    /// Whether `answer` is an acceptance, and both firms hold it and the record that it accepts.
    fn is_agreed(&self, answer: &Record, payload: &Payload) -> Result<bool> {
        if !is_acceptance(payload) {
            return Ok(false);
        }
        // The other firm wrote the acceptance, so it holds both records, and we have received it.
        if *answer.party() != self.own_party {
            return Ok(true);
        }
        // A third firm holding the record does not make it agreed.
        let holders = self.record_holders(&answer.id());
        for id in answer.refers() {
            let answered = self.workspace.node.known_record(id)?;
            if answered.is_some_and(|record| holders.contains(record.party())) {
                return Ok(true);
            }
        }
        Ok(false)
    }

    fn exchange_status(&self, record: &Record, payload: &Payload) -> Result<ExchangeStatus> {
        let mut is_agreed = self.is_agreed(record, payload)?;
        for answer in self.outbox.iter().filter(|one| one.refers().contains(&record.id())) {
            if let Some(payload) = parse_payload(answer) {
                is_agreed |= self.is_agreed(answer, &payload)?;
            }
        }
        Ok(if is_agreed {
            ExchangeStatus::Agreed
        } else if *record.party() != self.own_party || !self.record_holders(&record.id()).is_empty() {
            ExchangeStatus::Shared
        } else {
            ExchangeStatus::Signed
        })
    }

    fn pending_line(&self, record: &Record) -> Result<PendingRecordLine> {
        let payload = Payload::parse(record.kind(), record.body_json())?;
        let payload = parts::join(self.workspace, payload, &[])?;
        let id = record.id();
        let to_confirm = self.to_confirm.get(&id).cloned();
        let mine = *record.party() == self.own_party;
        // Peers never accept a third firm's records from us.
        let refusal = self.peer_refusals.get(&id).filter(|_| mine);
        let refusal = refusal.map(|why| violation_error(why.rule.clone(), why.field.clone(), why.values.clone()));
        let holders = self.record_holders(&id);
        Ok(PendingRecordLine {
            id: id.to_string(),
            party: record.party().to_string(),
            name: self.party_name(record.party())?,
            mine,
            claimed: record.claimed().to_string(),
            progress: self.exchange_status(record, &payload)?,
            held_by: holders
                .iter()
                .map(|party| self.party_name(party))
                .collect::<Result<_, _>>()?,
            to_answer: to_confirm.is_some()
                || self.is_open_custody_offer(&id, &payload)
                || self.awaits_our_answer(record)?,
            to_confirm,
            subject: names::row(self.workspace, &main_subject(record)?)?,
            not_kept: refusal,
            payload,
            documents: attachments::for_record(self.workspace, &id)?,
            private: private::readable_fields(self.workspace, &id)?,
        })
    }

    /// Whether a record is an unanswered offer of custody to us.
    fn is_open_custody_offer(&self, id: &Hash, payload: &Payload) -> bool {
        let to_us = matches!(payload, Payload::HandoverOffered(offer) if offer.to == PartyRef::Party(self.own_party));
        to_us && !self.outbox.iter().any(|answer| answer.refers().contains(id))
    }

    /// Whether this is the latest record on a subject, is by another firm, and awaits our answer.
    fn awaits_our_answer(&self, record: &Record) -> Result<bool> {
        let about = main_subject(record)?;
        let last = self.outbox.iter().rfind(|one| one.subjects().contains(&about));
        if *record.party() == self.own_party || last.map(Record::id) != Some(record.id()) {
            return Ok(false);
        }
        // Two firms can agree on a deal without a validator. Anything else asks for an answer once it is confirmed.
        let is_deal = matches!(
            about.subject_type(),
            SubjectType::Order
                | SubjectType::Invoice
                | SubjectType::Contract
                | SubjectType::Inquiry
                | SubjectType::Guarantee
                | SubjectType::Finance
                | SubjectType::Loan
        );
        let view = if is_deal {
            self.pending.view(&about)?
        } else {
            workspace::query::views::confirmed_view(self.workspace, &about)?
        };
        let owed = view
            .as_ref()
            .map(|view| hooks::pending_actions(self.workspace, view))
            .unwrap_or_default();
        Ok(owed.iter().any(|owed| owed.by == PartyRef::Party(self.own_party)))
    }

    fn conflict_lines(&self) -> Result<Vec<ConflictLine>> {
        let mut conflicts = Vec::new();
        for conflicting in self
            .workspace
            .node
            .conflicting_records()?
            .into_iter()
            .filter(|conflicting| !conflicting.dismissed)
        {
            if let Some(ours) = self.outbox.iter().find(|record| record.id() == conflicting.against) {
                conflicts.push(ConflictLine {
                    ours: self.pending_line(ours)?,
                    theirs: self.pending_line(&conflicting.record)?,
                });
            }
        }
        Ok(conflicts)
    }

    fn rejected_lines(&self, rejected: &[RejectedRecord], page: Option<u32>) -> Result<Vec<RejectedRecordLine>> {
        let mut lines = Vec::new();
        let shown = page_of(rejected, page);
        let topics = shown
            .iter()
            .map(|line| topic(&line.record))
            .collect::<Result<BTreeSet<_>>>()?;
        // The subjects that the rejected records would have created.
        let uncreated: BTreeSet<Subject> = rejected
            .iter()
            .map(|line| &line.record)
            .filter(|record| record.subjects().iter().any(|subject| topics.contains(subject)))
            .filter_map(|record| Some(created_subjects(&parse_payload(record)?, record.party())))
            .flatten()
            .collect();
        for rejection in shown {
            let about = topic(&rejection.record)?;
            // Our record failed to create this subject, so the stored row belongs to whatever took its number.
            let subject = if uncreated.contains(&about) && self.workspace.node.entry(&about)?.is_some() {
                systems::view::Row::from_subject(&about)
            } else {
                names::row(self.workspace, &about)?
            };
            // Nothing has taken the place of a record that merely expired.
            let newest = latest_record_id(self.workspace, &main_subject(&rejection.record)?)?;
            let instead = newest.filter(|_| !rejection.violates("node.too-late"));
            let payload = Payload::parse(rejection.record.kind(), rejection.record.body_json())?;
            let opened = timeline::unconfirmed_entry(self.workspace, &rejection.record, payload)?;
            lines.push(RejectedRecordLine {
                id: rejection.record.id().to_string(),
                payload: opened.payload,
                subject,
                why: parse_violation(&rejection.violation),
                at: rejection.at.to_string(),
                instead: instead.map(|id| id.to_string()),
                private: opened.private,
            });
        }
        Ok(lines)
    }
}

/// The newest confirmed record about a subject.
fn latest_record_id(workspace: &Workspace, subject: &Subject) -> Result<Option<Hash>> {
    let count = workspace.node.entry(subject)?.map_or(0, |entry| entry.count);
    let last = workspace.node.history(subject, count.saturating_sub(1), 1)?.pop();
    Ok(last.map(|stored| stored.record.id()))
}

/// A rule violation, local or reported by a peer, as an error.
fn violation_error(rule: String, field: String, values: BTreeMap<String, String>) -> UserError {
    UserError {
        code: rule,
        field: (!field.is_empty()).then_some(field),
        values,
        retry: false,
    }
}

/// Parses the violation that was stored with a rejected record.
#[must_use]
pub fn parse_violation(stored: &[u8]) -> UserError {
    #[derive(Deserialize)]
    struct StoredViolation {
        field: String,
        rule: String,
        values: BTreeMap<String, String>,
    }
    match serde_json::from_slice::<StoredViolation>(stored) {
        Ok(stored) => violation_error(stored.rule, stored.field, stored.values),
        Err(_) => UserError::new(ErrorCode::BadReply),
    }
}
