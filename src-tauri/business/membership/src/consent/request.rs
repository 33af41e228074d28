//! Reads a request for consent, in which one firm asks another to agree that some of its records become void. The page
//! shows these records, and how contract penalties would change without them.

use super::types::{PenaltyChange, VoidRequestPage, VoidRequestStatus};
use base::convert::saturating_u32;
use base::error::{ErrorCode, Result};
use ledger::{Hash, Party, Record, Subject};
use std::collections::BTreeSet;
use systems::contracts::evaluate::clause_outcome;
use systems::contracts::state::{ContractState, Term};
use systems::shared::consent::{ConsentAsked, ConsentStage, ConsentState};
use systems::shared::goods::{LocalText, PartyRef};
use systems::shared::money::Bps;
use systems::shared::void::voided_by;
use systems::{Alliance, BlockContext, HasSubjectType, Payload, State, SubjectType};
use workspace::hooks::effects::order_total_by_subject;
use workspace::open_ledger::Workspace;
use workspace::query::overwritten::void_with_figures;
use workspace::query::pending::PendingView;
use workspace::query::{names, timeline};
use workspace::records::private::read_private_field;
use workspace::records::subjects::topic;

/// A request, unconfirmed records included.
pub(super) struct Request {
    pub(super) asked: ConsentAsked,
    pub(super) state: ConsentState,
    asker: Party,
    /// The request's record and its answers.
    ids: Vec<Hash>,
}

impl Request {
    pub(super) fn read(pending: &PendingView<'_>, subject: &Subject) -> Result<Self> {
        if let Some(found) = pending.find(subject)?
            && let (State::Consent(state), Some(first)) = (&*found.entry.state, found.records.first())
            && let Payload::ConsentAsked(asked) = &first.payload
        {
            return Ok(Self {
                asked: asked.clone(),
                state: state.clone(),
                asker: *first.stored.record.party(),
                ids: found.records.iter().map(|decoded| decoded.stored.record.id()).collect(),
            });
        }
        Err(ErrorCode::UnknownSubject.at("request").with("value", subject))
    }

    pub(super) fn other_firm(&self, workspace: &Workspace) -> Result<LocalText> {
        let other = if self.asker == workspace.party() {
            self.asked.party
        } else {
            self.asker
        };
        names::display_name(workspace, &PartyRef::Party(other))
    }

    /// Whether the correction was made is read from the subject's history, because the firm that is asked cannot read
    /// the asker's `void:` subjects.
    pub(super) fn status(&self, pending: &PendingView<'_>, has_expired: bool) -> Result<VoidRequestStatus> {
        let history = pending.signed_history(&self.asked.about)?;
        let mut voided = history.iter().filter_map(|decoded| voided_by(&decoded.stored.record));
        let is_corrected = voided.any(|id| self.asked.voids.iter().any(|void| void.record == id));
        Ok(match self.state.stage {
            _ if is_corrected => VoidRequestStatus::Corrected,
            ConsentStage::Withdrawn => VoidRequestStatus::Withdrawn,
            _ if has_expired => VoidRequestStatus::Expired,
            ConsentStage::Asked => VoidRequestStatus::Asked,
            ConsentStage::Agreed => VoidRequestStatus::Agreed,
            ConsentStage::Declined => VoidRequestStatus::Declined,
        })
    }
}

pub(super) fn page(workspace: &Workspace, subject: &Subject) -> Result<VoidRequestPage> {
    let pending = workspace.pending();
    let request = Request::read(&pending, subject)?;
    let mut originals = Vec::new();
    let mut records = Vec::new();
    for void in &request.asked.voids {
        let original = workspace.node.known_record(&void.record)?;
        // A firm can void only its own records, so any other counts as unknown.
        if let Some(original) = original.filter(|original| *original.party() == request.asker) {
            let payload = Payload::parse(original.kind(), original.body_json())?;
            let entry = timeline::unconfirmed_entry(workspace, &original, payload)?;
            records.push((entry, names::row(workspace, &topic(&original)?)?));
            originals.push(original);
        }
    }
    let note = |id: Option<&Hash>| id.map_or(Ok(None), |id| read_private_field::<String>(workspace, id, "note"));
    let status = request.status(&pending, workspace.clock.now() > request.state.until)?;
    Ok(VoidRequestPage {
        is_ours: request.asker == workspace.party(),
        other: request.other_firm(workspace)?,
        status,
        until: request.state.until.to_string(),
        record: request.asked.record.to_string(),
        reason: note(request.ids.first())?,
        answer: note(request.ids.last().filter(|_| request.ids.len() > 1))?,
        unknown: saturating_u32((request.asked.voids.len() - records.len()) as u64),
        records,
        penalties: match status {
            // The contracts already reflect the voids.
            VoidRequestStatus::Corrected => Vec::new(),
            _ => penalty_changes(workspace, &originals)?,
        },
    })
}

/// The contracts that voiding a record affects: those of its orders, even if concluded after the record.
fn contracts_of(workspace: &Workspace, original: &Record) -> Result<BTreeSet<Subject>> {
    let mut contracts = BTreeSet::new();
    for subject in original.subjects() {
        if subject.is_a(SubjectType::Order)
            && let Some(state) = workspace.confirmed_state(subject)?
        {
            contracts.extend(state.order().and_then(|order| order.contract.cloned()));
        }
    }
    Ok(contracts)
}

/// The penalty clauses whose unmet share would change if these records were void.
fn penalty_changes(workspace: &Workspace, originals: &[Record]) -> Result<Vec<PenaltyChange>> {
    let genesis = workspace.node.genesis();
    let time = workspace.clock.now();
    let alliance = &Alliance {
        profile: genesis.profile(),
        validators: genesis.validators().clone(),
        rules: workspace.node.rule_status().current,
    };
    let at = BlockContext {
        height: workspace.height(),
        time,
        alliance,
    };
    // What has accrued under a clause and is not met yet, as a share of the contract's value.
    let unmet = |contract: &ContractState, term: &Term| {
        Bps(clause_outcome(term, contract, time).share.0.saturating_sub(term.met.0))
    };
    let affected = originals.iter().map(|original| contracts_of(workspace, original));
    let affected = affected.collect::<Result<Vec<_>>>()?;
    let mut changes = Vec::new();
    for subject in affected.iter().flatten().collect::<BTreeSet<_>>() {
        let Some(now) = workspace.confirmed_state(subject)? else {
            continue;
        };
        let mut voided = State::clone(&now);
        for (original, _) in originals
            .iter()
            .zip(&affected)
            .filter(|(_, contracts)| contracts.contains(subject))
        {
            let void = void_with_figures(workspace, original)?.into_payload();
            voided = systems::preview(Some(&voided), subject, original.party(), &void, &at);
        }
        let (State::Contract(now), State::Contract(voided)) = (&*now, &voided) else {
            continue;
        };
        let value = now
            .order()
            .map_or(Ok(None), |order| order_total_by_subject(workspace, order))?;
        for (clause, (old, new)) in (1..).zip(now.terms.iter().zip(&voided.terms)) {
            changes.push(PenaltyChange {
                contract: names::number_of(subject),
                clause,
                we_owe: *now.party(old.clause.debtor()) == workspace.party(),
                before: unmet(now, old),
                after: unmet(voided, new),
                value: value.clone(),
            });
        }
    }
    changes.retain(|change| change.before != change.after);
    Ok(changes)
}
