//! Verifies evidence files, and scanned codes against the local ledger, and summarises what they prove.

pub mod attested;
pub mod calls;
pub mod corrections;
pub mod evidence_file;
pub mod label_verdict;
pub(crate) mod later_recalls;
pub mod types;

use crate::labels::codes::{self, recalls_of_unit};
use crate::serials;
use crate::supply_chain::lot_identity::{LotIndex, number_in_records};
use crate::verified::{self, verified_evidence};
use base::convert::{decode_base64, parse_anchor, saturating_u32};
use base::error::{ErrorCode, Result, UserError};
use formats::gs1;
use ledger::disclosure::{Audience, Disclosure};
use ledger::evidence::ShownRecord;
use ledger::{Anchor, Evidence, Hash, Report, Subject, Time, Trust};
use node::NodeError;
use serde_json::Value;
use std::collections::BTreeMap;
use std::convert::Infallible;
use std::sync::Arc;
use systems::parties::sealed;
use systems::projection::AttestedFacts;
use systems::shared::goods::{LocalText, PartyRef};
use systems::supply_chain::records::Hazard;
use systems::supply_chain::view::RecallView;
use systems::view::ContractView;
use systems::{CommittedRecord, Entry, Lookup, Payload, State};
use systems::{HasSubjectType, SubjectType, sealed_texts};
use types::{Journey, Verdict};
use workspace::local::trusted_networks::{self, TrustStore};
use workspace::open_ledger::Workspace;
use workspace::query::evidence::with_names;
use workspace::query::timeline::{self, Backlinks};
use workspace::query::{disclosed, disclosures, names, recalls};
use workspace::records::subjects::parse_payload;
use workspace::records::{private, profiles, texts};
use workspace::signing::types::{RecordStatus, TimelineEntry};

/// Verifies a file against the given anchor, or else against the locally trusted networks.
pub(crate) fn verify(
    store: &TrustStore<'_>,
    bytes: &[u8],
    anchor: Option<&str>,
    not_before: Option<u32>,
) -> Result<Verdict> {
    let trust = match anchor {
        Some(anchor) => Trust::Expect(parse_anchor(&decode_base64(anchor, "anchor")?)?),
        None => pinned_trust(store)?,
    };
    build_verdict(bytes, &trust, not_before.map(u64::from))
}

fn pinned_trust(store: &TrustStore<'_>) -> Result<Trust> {
    let anchors: Vec<Anchor> = trusted_networks::trusted_anchors(store)?
        .into_iter()
        .map(|(anchor, _)| anchor)
        .collect();
    Ok(if anchors.is_empty() {
        Trust::Nothing
    } else {
        Trust::Pinned(anchors)
    })
}

/// Verifies a code against the local ledger by exporting evidence and checking it as a third party would.
pub(crate) fn verify_code(workspace: &Workspace, code: &str) -> Result<Verdict> {
    let unknown = || ErrorCode::UnknownCode.at("code").with("value", code);
    let mut resolved = codes::resolve(workspace, code)?;
    if resolved.known.is_empty() {
        resolved.known.extend(find_by_number(workspace, code)?);
    }
    // The ledger also knows recalls of the subject's origins, and recall records that the file omits.
    let mut recalls = recalls::collect_recalls(workspace, &resolved.known)?;
    recalls.extend(recalls_of_unit(workspace, resolved.label.as_ref())?);
    if resolved.needs_unlock() {
        return Err(ErrorCode::SerialsLocked.at("code").with("recalls", recalls.len()));
    }
    if let Some(goods) = &resolved.unknown {
        let code = if goods.r#type == SubjectType::Lot {
            ErrorCode::UnknownLot
        } else {
            ErrorCode::UnknownSerial
        };
        let error = UserError::new(code).at("code").with("value", &goods.number);
        return Err(error.with("product", &goods.product).with("recalls", recalls.len()));
    }
    let subject = resolved.exact_subject().ok_or_else(unknown)?;
    let evidence = readable_evidence(workspace, subject)?;
    let mut verdict = build_verdict(&evidence, &Trust::Expect(workspace.node.anchor()), None)?;
    for goods in verdict.attested.iter_mut().flat_map(|summary| &mut summary.goods) {
        if let Some(name) = disclosed::opened_maker(workspace, &goods.subject)? {
            goods.maker = name;
        }
        if goods.subject == *subject {
            verdict.maker = Some(goods.maker.clone());
        }
    }
    // A hidden recall has no record id by which to find duplicates. Evidence for an audience lists all of them anyway.
    recalls.retain(|known| !known.record.is_empty() || verdict.attested.is_none());
    verdict
        .recalls
        .retain(|shown| recalls.iter().all(|known| known.record != shown.record));
    recalls.append(&mut verdict.recalls);
    verdict.recalls = recalls;
    Ok(verdict)
}

/// The full evidence about a subject. If that would hold records that we may not read, the evidence for our firm
/// instead.
fn readable_evidence(workspace: &Workspace, subject: &Subject) -> Result<Vec<u8>> {
    let ours = || disclosures::build(workspace, subject, &Audience::Party(workspace.party()), Vec::new());
    if workspace.node.disclosed_goods(subject)?.is_some() {
        return ours();
    }
    match workspace.node.evidence(subject, Vec::new()) {
        Err(NodeError::Withheld(_)) => ours(),
        full => with_names(workspace, full?, |_| true),
    }
}

/// Returns the item, lot or shipment with this number, or the lot with this serial number, if there is exactly one.
fn find_by_number(workspace: &Workspace, code: &str) -> Result<Option<Subject>> {
    let code = gs1::without_symbology(code.trim());
    let rows = workspace.node.with_confirmed(|tables| tables.numbered(code))?;
    if rows.is_empty() {
        let mut lots = LotIndex::open(workspace)?.numbered(code)?;
        if lots.is_empty() {
            lots = serials::search::in_ranges(workspace, code)?;
            lots.extend(serials::search::in_lists(workspace, code)?);
        }
        return Ok(if lots.len() == 1 { lots.pop() } else { None });
    }
    let mut same = rows
        .iter()
        .filter(|row| !row.is_a(SubjectType::Code) && (row.number == code || row.code.as_deref() == Some(code)));
    let first = same.next().map(|row| row.subject.clone());
    Ok(if same.next().is_none() { first } else { None })
}

/// Verifies the bytes and returns the report, with the file's contents unless it was refused.
pub(crate) fn build_verdict(bytes: &[u8], trust: &Trust, not_before: Option<u64>) -> Result<Verdict> {
    let report = ledger::verify(bytes, trust, not_before);
    let mut verdict = Verdict {
        report: report_json(&report)?,
        named: refused_record(&report, bytes),
        ..Verdict::default()
    };
    if let Some(file) = verified::verified_disclosure(&report, bytes) {
        fill_attested_verdict(&file, &mut verdict);
    } else if let Some(evidence) = verified_evidence(&report, bytes) {
        fill_verdict(&evidence, &mut verdict)?;
    }
    Ok(verdict)
}

/// Fills the verdict with the contents of evidence for an audience that has passed every check.
fn fill_attested_verdict(file: &Disclosure, verdict: &mut Verdict) {
    let facts = AttestedFacts::of(&file.statement).unwrap_or_default();
    let about = &file.statement.about;
    let firms = facts
        .firms
        .iter()
        .map(|firm| (names::id_of(&firm.id), facts.firm_name(&firm.id)));
    let summary = attested::summary(file);
    if let Some(goods) = summary.goods.iter().find(|goods| goods.subject == *about) {
        verdict.name = goods.facts.as_ref().map(|facts| facts.name.clone());
        verdict.maker = Some(goods.maker.clone());
    }
    verdict.about = Some(about.clone());
    verdict.journey = attested::journey(&facts, about);
    verdict.timeline = timeline_of(&file.proofs(), &firms.collect());
    verdict.recalls = attested::recalls(file).into_iter().map(|(recall, _)| recall).collect();
    verdict.attested = Some(summary);
}

/// Returns the kind and claimed time of the record named in a refusal reason. They identify the record to ask about and
/// are not verified.
fn refused_record(report: &Report, bytes: &[u8]) -> Option<(String, String)> {
    let reason = report.checks().iter().find_map(|check| check.reason.as_deref())?;
    let evidence = Evidence::parse(bytes).or_else(|_| Disclosure::parse(bytes).map(|file| file.proofs()));
    let evidence = evidence.ok()?;
    let shown = evidence
        .records
        .iter()
        .find(|shown| reason.contains(&shown.record.id().to_string()))?;
    let kind = shown.record.kind().without_form().to_owned();
    Some((kind, shown.record.claimed().to_string()))
}

/// Returns the goods, route, shipper and consignee, if the file is about a shipment.
fn shipment_journey(evidence: &Evidence, names: &BTreeMap<String, LocalText>) -> Option<Journey> {
    let State::Shipment(state) = subject_state(evidence, &evidence.about)? else {
        return None;
    };
    let own = parse_payloads(evidence).filter(|(shown, _)| shown.record.subjects().contains(&evidence.about));
    let ends = own.filter_map(|(_, payload)| {
        let legs = &systems::logistics::plan::plan_of(&payload)?.legs;
        Some((legs.first()?.from.clone(), legs.last()?.to.clone()))
    });
    let ends = ends.last();
    let payloads = parse_payloads(evidence).map(|(_, payload)| payload);
    let published = Vec::from_iter(payloads.filter(|payload| matches!(payload, Payload::Published(_))));
    let goods = state
        .links
        .iter()
        .filter(|link| link.is_a(SubjectType::Lot) || link.is_a(SubjectType::Item))
        .map(|link| {
            (
                name_of(evidence, link).unwrap_or_default(),
                number_in_records(&published, link),
            )
        })
        .collect();
    Some(Journey {
        goods,
        ends,
        consignor: ref_name(evidence, names, &state.consignor),
        consignee: ref_name(evidence, names, &state.consignee),
    })
}

/// Builds the view of the contract that a file is about, as of its newest block.
pub fn contract_view(evidence: &Evidence) -> Option<ContractView> {
    let about = &evidence.about;
    let lookup = |subject: &Subject| subject_state(evidence, subject).map(Arc::new);
    let shown = evidence.subjects.iter().find(|shown| shown.subject == *about)?;
    let (value, _) = shown.present.as_ref()?;
    let entry = Entry {
        state: lookup(about)?,
        count: value.count,
        turn: value.turn,
        changed: value.changed,
    };
    build_contract_view(evidence, &entry, &lookup)
}

/// Builds the view of the contract that evidence for an audience is about, if it shows the contract's state.
#[must_use]
pub fn attested_contract_view(file: &Disclosure) -> Option<ContractView> {
    let deals = AttestedFacts::of(&file.statement).ok()?.deals;
    let lookup = |subject: &Subject| {
        let state = deals.iter().find(|deal| deal.subject == *subject)?.state.clone()?;
        base::json::from_value::<State>(state).ok().map(Arc::new)
    };
    // A statement has no counters, and the view needs none.
    let entry = Entry {
        state: lookup(&file.statement.about)?,
        count: 0,
        turn: 0,
        changed: file.statement.changed,
    };
    build_contract_view(&file.proofs(), &entry, &lookup)
}

fn build_contract_view(evidence: &Evidence, entry: &Entry, lookup: &Lookup<'_>) -> Option<ContractView> {
    let about = &evidence.about;
    let decoded = parse_payloads(evidence).filter(|(shown, _)| shown.record.subjects().contains(about));
    let decoded: Vec<(&ShownRecord, Payload)> = decoded.collect();
    let committed = decoded.iter().map(|(shown, payload)| {
        Some(CommittedRecord {
            record: &shown.record,
            payload,
            height: shown.height,
            time: systems::shared::dating::effective_time(&shown.record, witnessed_time(evidence, shown)?),
        })
    });
    let committed: Vec<CommittedRecord<'_>> = committed.collect::<Option<_>>()?;
    let opened = texts::listed_in(&evidence.openings);
    let find = |token: &str| Ok::<_, Infallible>(opened.get(token).cloned());
    let Ok(state) = sealed_texts::open_state(Arc::clone(&entry.state), find);
    systems::view::contract_view(
        about,
        &Entry { state, ..*entry },
        &committed,
        evidence.head.time,
        lookup,
    )
}

/// The report as `sealroad verify --json` prints it.
pub fn report_json(report: &Report) -> Result<Value> {
    serde_json::to_value(report).map_err(UserError::bad_reply)
}

/// Fills the verdict with the contents of evidence that has passed every check.
fn fill_verdict(evidence: &Evidence, verdict: &mut Verdict) -> Result<()> {
    let names = party_names(evidence);
    verdict.about = Some(evidence.about.clone());
    verdict.name = name_of(evidence, &evidence.about);
    verdict.maker = evidence
        .about
        .owner()
        .and_then(|owner| names.get(&owner.to_string()).cloned());
    verdict.journey = shipment_journey(evidence, &names);
    verdict.timeline = timeline_of(evidence, &names);
    verdict.corrections = Some(corrections::of_evidence(evidence)).filter(|found| !found.is_empty());
    verdict.recalls = open_recalls(evidence).into_iter().map(|(recall, _)| recall).collect();
    Ok(())
}

/// The entries of the records that concern a file's subject.
fn timeline_of(evidence: &Evidence, names: &BTreeMap<String, LocalText>) -> Vec<TimelineEntry> {
    let decoded: Vec<_> = parse_payloads(evidence).collect();
    let backlinks = Backlinks::from_records(decoded.iter().map(|(shown, payload)| (&shown.record, payload)));
    let mut entries = Vec::new();
    for (shown, payload) in decoded {
        if shown.record.subjects().contains(&evidence.about) || is_journey_record(evidence, shown) {
            let lookup = |part: &Subject| subject_state(evidence, part).map(Arc::new);
            let payload = systems::parts::join(&payload, &lookup).unwrap_or(payload);
            let mut entry = timeline_entry(evidence, (shown, payload), names);
            backlinks.annotate(&shown.record.id(), &mut entry);
            entries.push(entry);
        }
    }
    entries
}

/// Returns whether this is a logistics record in a file about a lot or item; such records belong in its timeline.
fn is_journey_record(evidence: &Evidence, shown: &ShownRecord) -> bool {
    let goods = matches!(evidence.about.subject_type(), SubjectType::Item | SubjectType::Lot);
    goods && shown.record.kind().system() == "logistics"
}

fn timeline_entry(
    evidence: &Evidence,
    (shown, payload): (&ShownRecord, Payload),
    names: &BTreeMap<String, LocalText>,
) -> TimelineEntry {
    let name = names
        .get(&shown.record.party().to_string())
        .cloned()
        .unwrap_or_default();
    let on_behalf = names::represented_parties(shown.record.party(), &payload);
    let mut entry = timeline::base_entry(&shown.record, payload, name);
    for who in on_behalf {
        entry.on_behalf = Some(names::id_of(&who));
        entry.on_behalf_name = ref_name(evidence, names, &who);
    }
    if let Some(time) = witnessed_time(evidence, shown) {
        entry.witnessed = Some(time.to_string());
        entry.self_dated = (systems::shared::dating::effective_time(&shown.record, time) != time).then_some(true);
    }
    entry.height = Some(saturating_u32(shown.height));
    entry.status = RecordStatus::Confirmed;
    let id = shown.record.id();
    let opened = evidence.openings.iter().filter(|opening| opening.record == id);
    let find = |id: &Hash| {
        let shown = evidence.records.iter().find(|shown| shown.record.id() == *id)?;
        Some(shown.record.clone())
    };
    timeline::reveal_private_fields(&mut entry, private::values_of(opened, find));
    entry
}

/// Returns the witnessed time of a record: the time of its block.
fn witnessed_time(evidence: &Evidence, shown: &ShownRecord) -> Option<Time> {
    let blocks = evidence.blocks.iter().map(|block| &block.header);
    let mut headers = blocks.chain([&evidence.head]);
    let header = headers.find(|header| header.height == shown.height)?;
    Some(header.time)
}

fn parse_payloads(evidence: &Evidence) -> impl Iterator<Item = (&ShownRecord, Payload)> {
    let opened = texts::listed_in(&evidence.openings);
    evidence.records.iter().filter_map(move |shown| {
        let mut payload = parse_payload(&shown.record)?;
        let Ok(()) = sealed_texts::open(&mut payload, |token| Ok::<_, Infallible>(opened.get(token).cloned()));
        Some((shown, payload))
    })
}

/// The name of each party whose profile is in the file, by did:key.
fn party_names(evidence: &Evidence) -> BTreeMap<String, LocalText> {
    let mut names = BTreeMap::new();
    for (shown, payload) in parse_payloads(evidence) {
        let profile = match payload {
            Payload::Registered(registered) => registered.profile,
            Payload::Updated(updated) => updated.profile,
            _ => continue,
        };
        let party = shown.record.party();
        names.insert(
            party.to_string(),
            firm_name(evidence, &Subject::party(party), profile.name),
        );
    }
    names
}

/// The name of a party or partner: the public one, or else the newest that the file opens, or else a neutral label.
fn firm_name(evidence: &Evidence, subject: &Subject, public: LocalText) -> LocalText {
    if public.texts().next().is_some() {
        return public;
    }
    let records = evidence.records.iter().rev().map(|shown| &shown.record);
    let mut versions = records.filter(|record| record.subjects().first() == Some(subject));
    let opened = versions.find_map(|record| {
        let id = record.id();
        let mut payload = parse_payload(record)?;
        let fields = profiles::field_values(evidence.openings.iter().filter(|opening| opening.record == id));
        sealed::open(&mut payload, record.party(), &fields);
        let profile = sealed::profile_of(&payload).filter(|profile| profile.is_unlisted())?;
        profile.name.texts().next().map(|_| profile.name.clone())
    });
    opened.unwrap_or_else(|| sealed::neutral_name(subject))
}

/// Returns a subject's state from the file.
pub fn subject_state(evidence: &Evidence, subject: &Subject) -> Option<State> {
    let shown = evidence.subjects.iter().find(|shown| shown.subject == *subject)?;
    let (_, state) = shown.present.as_ref()?;
    State::parse(state.bytes()).ok()
}

/// Returns a subject's name, or that of its product.
fn name_of(evidence: &Evidence, subject: &Subject) -> Option<LocalText> {
    let direct = subject_state(evidence, subject)?;
    let product = match &direct {
        State::Product(product) => return Some(product.name.clone()),
        State::Party(party) => return Some(firm_name(evidence, subject, party.name.clone())),
        State::Partner(partner) => return Some(firm_name(evidence, subject, partner.name.clone())),
        State::Lot(lot) => lot.links.iter().find(|link| link.is_a(SubjectType::Product)),
        State::Serial(item) => item.links.iter().find(|link| link.is_a(SubjectType::Product)),
        _ => None,
    }?;
    match subject_state(evidence, product)? {
        State::Product(product) => Some(product.name),
        _ => None,
    }
}

/// Returns the open recalls on any goods in the file (the subject and its origins), each with the affected goods.
/// States and bodies are read as untyped JSON, so that neither an unknown form nor an omitted record hides a recall.
pub fn open_recalls(evidence: &Evidence) -> Vec<(RecallView, Vec<&str>)> {
    let mut found: BTreeMap<&str, (RecallView, Vec<&str>)> = BTreeMap::new();
    for shown in &evidence.subjects {
        let Some((_, state)) = &shown.present else { continue };
        let recalls = state.value().pointer("/standing/recalls").and_then(Value::as_array);
        for open in recalls.into_iter().flatten() {
            let id = open.get("record").and_then(Value::as_str).unwrap_or_default();
            let (_, goods) = found
                .entry(id)
                .or_insert_with(|| (recall_view(evidence, id, open), Vec::new()));
            goods.push(shown.subject.as_str());
        }
    }
    found.into_values().collect()
}

/// Builds a recall from its entry in the goods' state, with the texts of its record if the file includes it.
fn recall_view(evidence: &Evidence, id: &str, open: &Value) -> RecallView {
    let record: Option<Hash> = id.parse().ok();
    let shown = evidence.records.iter().find(|shown| Some(shown.record.id()) == record);
    let body: Value = shown
        .and_then(|shown| serde_json::from_str(shown.record.body_json()).ok())
        .unwrap_or_default();
    let localised = |name: &str| {
        let text = |language: &str| Some(body.get(name)?.get(language)?.as_str()?.to_owned());
        LocalText {
            en: text("en"),
            zh: text("zh"),
            de: text("de"),
        }
    };
    let hazard = open.get("hazard").cloned().map(base::json::from_value);
    RecallView {
        record: id.to_owned(),
        hazard: hazard.and_then(Result::ok).unwrap_or(Hazard::Other),
        reason: localised("reason"),
        instruction: localised("instruction"),
        since: shown
            .and_then(|shown| witnessed_time(evidence, shown))
            .map(|time| time.to_string())
            .unwrap_or_default(),
    }
}

fn ref_name(evidence: &Evidence, names: &BTreeMap<String, LocalText>, who: &PartyRef) -> Option<LocalText> {
    match who {
        PartyRef::Party(party) => names.get(&party.to_string()).cloned(),
        PartyRef::Partner(partner) => name_of(evidence, partner).or_else(|| names.get(partner.as_str()).cloned()),
    }
}
