//! Sends and reads the sealed mail of recalls between the members of an alliance. A *notice* tells a direct customer
//! which of its goods are recalled. Its *answer* holds only totals, so that we do not learn its customers. Mail keeps
//! these pairs of firms off the ledger.

use super::buyer_recalls;
use super::types::{RecallHolding, RecallHoldings, RecallPage, RecallTotals};
use super::{file_answers, holdings, late_holders, page};
use base::convert::{parse_subject, saturating_u32};
use base::error::Result;
use base::logging::warn_on_error;
use goods::supply_chain::links;
use goods::supply_chain::recalls::recall_cases::{self, Case};
use goods::supply_chain::recalls::recall_types::{RecallAnswer, RecallStatus, RecallTerms};
use ledger::{Hash, Party, Subject, Time};
use node::Network;
use parking_lot::Mutex;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, Instant};
use systems::shared::goods::PartyRef;
use systems::{HasSubjectType, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::names::{self, resolve};
use workspace::query::twins;
use workspace::records::details::other_parties;
use workspace::records::private::find_record;
use workspace::signing::types::SignResult;

const NOTICE_TOPIC: &str = "supply-chain.recall-notice";
const ANSWER_TOPIC: &str = "supply-chain.recall-answer";
/// Local store namespace of the hash of the last mail that this device sent, by topic, recipient and recall.
const SENT_NAMESPACE: &str = "recall-mail-sent";
/// With the longest texts, this many still fit in one mail.
const LINES_PER_MAIL: usize = 80;
/// Bytes of the id and of the number of a recall. An answer repeats the id, and must still fit in a mail.
const MAX_ID_BYTES: usize = 64;
/// The least pause between two rounds in the background.
const ROUND_PAUSE: Duration = Duration::from_secs(1);
/// The pause is at least this many times as long as the round before it.
const PAUSE_FACTOR: u32 = 20;

/// The mail to a customer.
#[derive(Serialize, Deserialize)]
pub struct NoticeBody {
    recall: String,
    number: String,
    status: RecallStatus,
    terms: RecallTerms,
    /// Goods, each with the shipment that took them to the recipient.
    lines: Vec<(Subject, Subject)>,
}

impl NoticeBody {
    /// Reads another firm's notice. `Received` is refused: it is our own label for a notice, and no stage of a recall.
    pub fn parse(body: &Value) -> Option<Self> {
        let mut body = Self::deserialize(body).ok()?;
        body.lines.truncate(LINES_PER_MAIL);
        let is_short = body.recall.len().max(body.number.len()) <= MAX_ID_BYTES;
        (is_short && body.status != RecallStatus::Received).then_some(body)
    }
}

/// The mail to a supplier.
#[derive(Serialize, Deserialize)]
pub struct AnswerBody {
    recall: String,
    pub(super) totals: RecallTotals,
}

impl AnswerBody {
    /// Reads another firm's answer.
    pub fn parse(body: &Value) -> Option<Self> {
        let Self { recall, totals } = Self::deserialize(body).ok()?;
        // Summing drops what is no valid quantity.
        let totals = RecallTotals {
            in_stock: holdings::by_unit(&totals.in_stock),
            sent_on: holdings::by_unit(&totals.sent_on),
            recovered: holdings::by_unit(&totals.recovered),
            acknowledged: totals.acknowledged.min(totals.firms),
            ..totals
        };
        Some(Self { recall, totals })
    }
}

/// A supplier's recall, joined from its mails.
pub(super) struct Notice {
    pub(super) id: String,
    pub(super) from: PartyRef,
    /// The supplier's id for it.
    pub(super) recall: String,
    pub(super) number: String,
    pub(super) status: RecallStatus,
    pub(super) since: Time,
    /// The time of its newest file, if it came as one.
    pub(super) as_of: Option<Time>,
    pub(super) terms: RecallTerms,
    pub(super) goods: BTreeSet<Subject>,
    /// Our lots that may hold them too.
    pub(super) possible: BTreeSet<Subject>,
    /// Recalled serial numbers that are no items here, so that `goods` has their whole lots.
    pub(super) unlocated: BTreeSet<String>,
}

/// Whether a shipment comes to us, and `from` takes part in it. Any member can send mail that names any shipment.
fn is_from_supplier(workspace: &Workspace, shipment: &Subject, from: &Party) -> Result<bool> {
    let state = workspace.pending().state(shipment)?;
    let consignee = state
        .and_then(|state| Some(resolve(workspace, state.shipment()?.consignee)))
        .transpose()?;
    Ok(consignee == Some(PartyRef::Party(workspace.party())) && other_parties(workspace, shipment)?.contains(from))
}

/// The notices to our firm about goods that their senders have shipped to it.
pub(super) fn notices(workspace: &Workspace) -> Result<Vec<Notice>> {
    let us = workspace.party();
    let mut notices = Vec::<Notice>::new();
    for mail in node::read_mail(&workspace.local_store, NOTICE_TOPIC)? {
        let Some(body) = NoticeBody::parse(&mail.body).filter(|_| mail.from != us) else {
            continue;
        };
        let mut goods = BTreeSet::new();
        let mut unlocated = BTreeSet::new();
        for (subject, shipment) in body.lines {
            // If we entered this delivery as lots of our own, those stand for it. Otherwise the supplier's subject
            // counts, provided that we know it and that the supplier really shipped to us.
            let ours = super::met::bought_in(workspace, &mail.from, (&subject, &shipment), &mut unlocated)?;
            goods.extend(ours.goods);
            if ours.has_delivery {
                continue;
            }
            let is_known = matches!(subject.subject_type(), SubjectType::Lot | SubjectType::Item)
                && (workspace.node.disclosed_goods(&subject)?.is_some()
                    || workspace.confirmed_state(&subject)?.is_some());
            if is_known && is_from_supplier(workspace, &shipment, &mail.from)? {
                goods.insert(subject);
            }
        }
        let id = Hash::of(format!("{} {}", mail.from, body.recall).as_bytes()).to_string();
        match notices.iter_mut().find(|notice| notice.id == id) {
            Some(notice) => {
                notice.status = body.status;
                notice.terms = body.terms;
                notice.goods.extend(goods);
                notice.unlocated.extend(unlocated);
            }
            // A notice about nothing that we got is ignored.
            None if goods.is_empty() => {}
            None => notices.push(Notice {
                id,
                from: PartyRef::Party(mail.from),
                recall: body.recall,
                number: body.number,
                status: body.status,
                since: mail.sent,
                as_of: None,
                terms: body.terms,
                goods,
                possible: BTreeSet::new(),
                unlocated,
            }),
        }
    }
    for filed in super::by_file::notices(workspace)? {
        super::met::add_filed(workspace, &mut notices, filed)?;
    }
    Ok(notices)
}

/// The newest answers to our recalls, by recall and firm.
pub(super) struct Answers(BTreeMap<(String, Party), RecallTotals>);

impl Answers {
    pub(super) fn read(workspace: &Workspace) -> Result<Self> {
        let us = workspace.party();
        let mut answers = BTreeMap::new();
        for mail in node::read_mail(&workspace.local_store, ANSWER_TOPIC)? {
            if let Some(AnswerBody { recall, totals }) = AnswerBody::parse(&mail.body).filter(|_| mail.from != us) {
                answers.insert((recall, mail.from), totals);
            }
        }
        Ok(Self(answers))
    }

    /// What a holder has reported about a recall.
    pub(super) fn of(&self, workspace: &Workspace, recall: &str, holder: &str) -> Result<Option<&RecallTotals>> {
        Ok(party_of(workspace, holder)?.and_then(|party| self.0.get(&(recall.to_owned(), party))))
    }
}

/// The party to which a holder's mail goes.
pub(super) fn party_of(workspace: &Workspace, holder: &str) -> Result<Option<Party>> {
    if !workspace.is_alliance() {
        return Ok(None);
    }
    Ok(match (holder.parse::<Party>(), holder.parse::<Subject>()) {
        (Ok(party), _) => Some(party),
        (_, Ok(partner)) => workspace
            .confirmed_state(&partner)?
            .and_then(|state| state.linked_party()),
        _ => None,
    })
}

/// What we report to the supplier: our own figures, plus those that our customers have reported of the firms beyond
/// them.
pub fn totals(holdings: &RecallHoldings, closed: bool) -> RecallTotals {
    let customers = &holdings.customers;
    let beyond = || customers.iter().filter_map(|customer| customer.reported.as_ref());
    let sum = |direct: usize, of: fn(&RecallTotals) -> u32| {
        beyond()
            .map(of)
            .fold(saturating_u32(direct as u64), u32::saturating_add)
    };
    // Our own shop stands for its consumers and is no company.
    let firms = || customers.iter().filter(|customer| customer.is_shop.is_none());
    let answered = firms().filter(|customer| customer.answer != RecallAnswer::Awaited);
    // What a customer reports includes what we have entered for it.
    let entered = customers.iter().filter(|customer| {
        customer
            .reported
            .as_ref()
            .is_none_or(|totals| totals.recovered.is_empty())
    });
    let entered = entered.chain([&holdings.own]).flat_map(|holder| &holder.amounts);
    let recovered = entered
        .map(|amount| &amount.recovered)
        .chain(beyond().flat_map(|totals| &totals.recovered));
    let sent_on: Vec<_> = customers.iter().flat_map(holdings::amounts_held).collect();
    RecallTotals {
        closed,
        in_stock: holdings::by_unit(holdings.own.lines.iter().map(|line| &line.quantity)),
        sent_on: holdings::by_unit(sent_on.iter().map(|amount| &amount.affected)),
        firms: sum(firms().count(), |totals| totals.firms),
        acknowledged: sum(answered.count(), |totals| totals.acknowledged),
        recovered: holdings::by_unit(recovered),
    }
}

/// The goods that a notice names: whole lots, and the items that are affected without their lot.
fn notice_lines(
    workspace: &Workspace,
    page: &RecallPage,
    customers: &[&RecallHolding],
) -> Result<Vec<(Subject, Subject)>> {
    let mut items = BTreeMap::new();
    for item in page
        .scope
        .subjects
        .iter()
        .filter(|subject| subject.is_a(SubjectType::Item))
    {
        let item = parse_subject(item)?;
        if let Some((lot, serial)) = links::unit_of(workspace, &item)? {
            items.insert((lot, serial), item);
        }
    }
    let partial = page.holdings.partial_lots();
    let mut found = BTreeSet::new();
    for line in customers.iter().flat_map(|customer| &customer.lines) {
        let Some(shipment) = line
            .shipment
            .as_ref()
            .filter(|shipment| shipment.subject.is_a(SubjectType::Shipment))
        else {
            continue;
        };
        let Some(lot) = &line.goods.lot else { continue };
        let shipment = &shipment.subject;
        if partial.contains(lot) {
            let held = line
                .serials
                .iter()
                .filter_map(|serial| items.get(&(lot.clone(), serial.clone())));
            found.extend(held.map(|item| (item.clone(), shipment.clone())));
        } else {
            found.insert((lot.clone(), shipment.clone()));
        }
    }
    Ok(found.into_iter().collect())
}

fn notice_bodies(case: &Case, lines: &[(Subject, Subject)]) -> Vec<Value> {
    let body = |lines: &[(Subject, Subject)]| {
        json!(NoticeBody {
            recall: case.details.id.clone(),
            number: case.details.number.clone(),
            status: case.status(),
            terms: case.details.terms.clone(),
            lines: lines.to_vec(),
        })
    };
    lines.chunks(LINES_PER_MAIL).map(body).collect()
}

/// Sends these mails unless this device sent the same last time. Comparing with what the firm's other devices sent
/// would let two that know different things answer each other for ever.
fn send_if_changed(
    (workspace, network): (&Workspace, &Network),
    (topic, to, recall): (&str, Party, &str),
    bodies: Vec<Value>,
) -> Result<()> {
    let key = format!("{topic} {to} {recall}");
    let hash = json!(Hash::of(json!(bodies).to_string().as_bytes()));
    if workspace.local_store.get(SENT_NAMESPACE, &key)?.as_ref() == Some(&hash) {
        return Ok(());
    }
    for body in bodies {
        network.send_mail(&[to], topic, body)?;
    }
    Ok(workspace.local_store.put(SENT_NAMESPACE, &key, &hash)?)
}

/// A hash of all that calls for new mail about a recall that has ended.
fn fingerprint(workspace: &Workspace, case: &Case, notices: &[Notice], answers: &Answers) -> Result<Value> {
    let details = &case.details;
    let mut reported = Vec::new();
    for customer in &details.customers {
        let mailed = answers.of(workspace, &details.id, customer)?.cloned();
        reported.push(mailed.or_else(|| file_answers::of(case, customer)));
    }
    let late = late_holders::of_case(workspace, case, notices, answers)?;
    // A partner that has become a member since is told too.
    let met = twins::members_met(workspace)?;
    // Only a notice from a file has `as_of`. Once it also comes by mail, it is answered by mail.
    let is_mailed = notices
        .iter()
        .any(|notice| notice.as_of.is_none() && Some(&notice.id) == details.notice.as_ref());
    let facts = json!([details.closing, case.progress, reported, late, met, is_mailed]);
    Ok(json!(Hash::of(facts.to_string().as_bytes())))
}

/// Sends what has changed about our recalls. One that has ended is left alone while its [`fingerprint`] stays.
fn send_changes(workspace: &Workspace, network: &Network) -> Result<()> {
    let cases = recall_cases::all(workspace)?;
    if cases.is_empty() {
        return Ok(());
    }
    let notices = notices(workspace)?;
    let answers = Answers::read(workspace)?;
    for case in cases {
        let id = &case.details.id;
        let status = case.status();
        let ended = fingerprint(workspace, &case, &notices, &answers)?;
        if workspace.local_store.get(SENT_NAMESPACE, id)?.as_ref() == Some(&ended) {
            continue;
        }
        let page = page::of_case(workspace, &case, &notices, &answers)?;
        let mut recipients: BTreeMap<Party, Vec<&RecallHolding>> = BTreeMap::new();
        for customer in &page.holdings.customers {
            if let Some(party) = party_of(workspace, &customer.id)? {
                recipients.entry(party).or_default().push(customer);
            }
        }
        for (party, customers) in recipients {
            let bodies = notice_bodies(&case, &notice_lines(workspace, &page, &customers)?);
            send_if_changed((workspace, network), (NOTICE_TOPIC, party, id), bodies)?;
        }
        if let Some(notice) = page::notice_of(&case, &notices)
            && let PartyRef::Party(supplier) = notice.from
        {
            let body = json!(AnswerBody {
                recall: notice.recall.clone(),
                totals: totals(&page.holdings, status != RecallStatus::Open),
            });
            send_if_changed((workspace, network), (ANSWER_TOPIC, supplier, id), vec![body])?;
        }
        // A recall that began with us is reported to the suppliers of its goods.
        for (supplier, _) in &case.details.suppliers {
            if let Some(member) = party_of(workspace, &names::id_of(supplier))? {
                let report = buyer_recalls::stated_to(workspace, &case, supplier)?;
                send_if_changed(
                    (workspace, network),
                    (buyer_recalls::TOPIC, member, id),
                    vec![json!(report)],
                )?;
            }
        }
        if status != RecallStatus::Open {
            workspace.local_store.put(SENT_NAMESPACE, id, &ended)?;
        }
    }
    Ok(())
}

/// When the next round in the background may begin. Its lock keeps two rounds from sending the same.
#[derive(Default)]
struct NextRound(Mutex<Option<Instant>>);

/// Sends the notices and answers that records just signed here call for.
pub fn on_signed(workspace: &Workspace, signed: &SignResult) {
    let Some(network) = workspace.network() else { return };
    let last = signed
        .records
        .last()
        .and_then(|(id, _)| find_record(workspace, &id.parse().ok()?).transpose());
    // A record that cannot be read may call for a notice.
    if last.is_some_and(|read| read.as_ref().map_or(true, recall_cases::is_stored_by)) {
        // Notices need the sales to be derived. If that takes long, the background thread sends them instead.
        if crate::impact::are_sales_far_behind(workspace) == Ok(true) {
            return;
        }
        let next = workspace.extension::<NextRound>();
        let _exclusive = next.0.lock();
        // The background thread tries again.
        warn_on_error("send recall notices", send_changes(workspace, network));
    }
}

/// Passes on new totals and shipments, taking at most a twentieth of the time.
pub fn catch_up(workspace: &Workspace) -> Result<()> {
    let next = workspace.extension::<NextRound>();
    let mut next = next.0.lock();
    let started = Instant::now();
    let Some(network) = workspace.network() else {
        return Ok(());
    };
    if next.is_some_and(|due| started < due) {
        return Ok(());
    }
    let sent = send_changes(workspace, network);
    *next = Some(Instant::now() + ROUND_PAUSE.max(started.elapsed() * PAUSE_FACTOR));
    sent
}
