//! Lists what awaits our firm's decision: applicants, votes on members, and proposed changes of validators. Only an
//! *operator*, a firm that runs a validator, votes on these, with its validators' weight; a firm decides alone on its
//! own devices. A *standing* is what a vote makes of a member: admitted, suspended or an authority.

use super::joining_types::{ApplicationsPage, DecisionKind, PendingDecision};
use super::page::{member_subjects, party_name};
use super::proposals::ProposalHistory;
use super::validator_watch::descriptor_from_change;
use super::validators::{current_validators, member_vote_weight, quorum_weight, weight_of};
use super::{application, stamps, tally, tickets};
use base::convert::saturating_u32;
use base::error::Result;
use ledger::{Hash, Party, PublicKey, Subject, ValidatorSet};
use node::{Applicant, ApplyResponse, Purpose, ValidatorDescriptor, short_code};
use parking_lot::Mutex;
use serde_json::json;
use std::collections::BTreeMap;
use systems::alliance::records::MemberVote;
use systems::alliance::state::{MemberState, MemberStatus, Proposal, ValidatorsState, is_operator};
use systems::alliance::view::key_of;
use systems::shared::goods::{LocalText, PartyRef};
use systems::{Payload, State, SubjectType};
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::home_types::Home;
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::query::{names, rows};
use workspace::read_model::{Derivation, Role};
use workspace::records::private::find_record;

const NAMESPACE: &str = "alliance";
/// The key of the last list number given out, and of the numbers of the listed decisions.
const NUMBERS_KEY: &str = "decision-numbers";
/// Indexes the members on which a vote is open. They form one list, under the target `""`.
pub(super) const VOTED_ON: Role = Role::new("open-member-vote", &[SubjectType::Alliance]);

/// A pending decision with the votes that a yes casts.
pub(crate) struct Decision {
    pub(crate) line: PendingDecision,
    /// Our vote on a member, unless it is cast or needless.
    pub(crate) member_vote: Option<(Party, MemberVote)>,
    /// The validators that it adds.
    pub(crate) candidates: Vec<ValidatorDescriptor>,
    pub(crate) proposal: Option<Hash>,
    /// Our partner whose invitation the applicant has used, and the applicant. A yes links the two.
    pub(crate) invited: Option<(Subject, Party)>,
    /// The codes that a no declines.
    pub(crate) codes: Vec<String>,
}

impl Decision {
    fn new(id: String, kind: DecisionKind, name: LocalText, party: &Party) -> Self {
        let line = PendingDecision {
            id: id.clone(),
            number: 0,
            kind,
            name,
            party: party.to_string(),
            key: None,
            code: None,
            country: String::new(),
            contact: String::new(),
            addresses: Vec::new(),
            since: None,
            member: true,
            votes: 0,
            needed: 0,
            voted: false,
            offers: None,
            own_approval: None,
            namesake: None,
            invited_as: None,
            unrecorded: None,
        };
        Self {
            line,
            member_vote: None,
            candidates: Vec::new(),
            proposal: None,
            invited: None,
            codes: vec![id],
        }
    }

    fn add_candidate(&mut self, candidate: ValidatorDescriptor) {
        let addresses = candidate.addresses.iter().map(ToString::to_string);
        self.line.addresses.extend(addresses);
        self.candidates.push(candidate);
    }
}

/// The id of the votes to give a party a standing.
fn vote_id(party: &Party, standing: MemberVote) -> String {
    short_code(&Hash::of(json!([party, standing]).to_string().as_bytes()))
}

/// The governance states with our outbox applied, so that a vote counts here as soon as it is signed.
struct Governance<'a> {
    workspace: &'a Workspace,
    set: ValidatorSet,
    pending: PendingView<'a>,
}

impl Governance<'_> {
    fn member(&self, party: &Party) -> Result<MemberState> {
        Ok(match self.pending.state(&Subject::member(party))?.as_deref() {
            Some(State::Member(member)) => member.clone(),
            _ => MemberState::default(),
        })
    }

    /// The decided set and the proposals that are still open.
    fn validators(&self) -> Result<ValidatorsState> {
        let mut state = match self.pending.state(&Subject::validators())?.as_deref() {
            Some(State::Validators(state)) => state.clone(),
            _ => ValidatorsState::default(),
        };
        state
            .proposals
            .retain(|proposal| proposal.is_open(self.workspace.clock.now()));
        Ok(state)
    }

    fn count_member_votes(
        &self,
        decision: &mut Decision,
        party: Party,
        member: &MemberState,
        standing: MemberVote,
    ) -> Result<()> {
        let wants = |operator: &Party| member.vote_of(operator) == Some(standing);
        let line = &mut decision.line;
        line.votes = saturating_u32(weight_of(&self.set, wants));
        line.needed = saturating_u32(member_vote_weight(&self.set, standing));
        line.voted = wants(&self.workspace.party());
        line.member = member.standing.may_submit();
        let confirmed_vote = match self.workspace.confirmed_state(&Subject::member(&party))?.as_deref() {
            Some(State::Member(confirmed)) => confirmed.vote_of(&self.workspace.party()),
            _ => None,
        };
        line.unrecorded = (line.voted && confirmed_vote != Some(standing)).then_some(true);
        decision.member_vote = (!line.voted).then_some((party, standing));
        Ok(())
    }

    /// The decision on an application. `None` if it is not ours to decide, is granted, or awaits only the vote on a
    /// proposal.
    fn on_applicant(&self, applicant: &Applicant, validators: &ValidatorsState) -> Result<Option<Decision>> {
        let party = applicant.party;
        let application = &applicant.application;
        let code = applicant.code(&self.workspace.node.network());
        let mut decision = Decision::new(code.clone(), DecisionKind::Member, application.name.clone(), &party);
        let line = &mut decision.line;
        line.key = Some(applicant.key.to_string());
        line.code = Some(code);
        line.country.clone_from(&application.country);
        line.since = Some(application.made.to_string());
        // An invited applicant's contact field holds the proof of its ticket, which is nothing to show.
        if tickets::proof_in(&application.contact).is_none() {
            line.contact.clone_from(&application.contact);
        }
        if let Some(partner) = tickets::partner_of(self.workspace, applicant)? {
            line.invited_as = Some(names::display_name(
                self.workspace,
                &PartyRef::Partner(partner.clone()),
            )?);
            decision.invited = Some((partner, party));
        }
        if application.purpose == Purpose::Device {
            line.kind = DecisionKind::Device;
            let own = self.pending.state(&Subject::party(&party))?;
            let is_granted = match own.as_deref() {
                Some(State::Party(firm)) => firm.keys.iter().any(|granted| granted.key == applicant.key),
                _ => false,
            };
            return Ok((party == self.workspace.party() && !is_granted).then_some(decision));
        }
        let member = self.member(&party)?;
        // An open network, which has a stamp policy, takes anybody who is not suspended.
        let needs_no_admission = validators.stamps.is_some() && member.standing != MemberStatus::Suspended;
        let is_member = needs_no_admission || member.standing.may_submit() || is_operator(&party, &self.set);
        if !is_member {
            self.count_member_votes(&mut decision, party, &member, MemberVote::Admitted)?;
            decision.codes.push(vote_id(&party, MemberVote::Admitted));
        }
        let is_proposed = |key: &PublicKey| {
            let mut changes = validators.proposals.iter().flat_map(|proposal| &proposal.changes);
            changes.any(|change| change.key == *key)
                || validators.set.as_ref().is_some_and(|set| set.get(key).is_some())
        };
        let offered = application.validator();
        let offered = offered.filter(|offered| offered.party == party && !is_proposed(&offered.vote));
        // The line then counts the votes for the offered validator, of which there are none until it is proposed.
        if let Some(offered) = offered {
            decision.add_candidate(offered.clone());
            let line = &mut decision.line;
            line.kind = DecisionKind::Validator;
            line.voted = false;
            line.unrecorded = None;
            line.votes = 0;
            line.needed = saturating_u32(quorum_weight(&self.set));
        }
        let is_ours_to_decide = is_operator(&self.workspace.party(), &self.set);
        Ok((is_ours_to_decide && (!is_member || offered.is_some())).then_some(decision))
    }

    /// One decision for each standing that an operator wants a party to have.
    fn on_member(&self, party: Party) -> Result<Vec<Decision>> {
        let member = self.member(&party)?;
        let mut decisions = Vec::new();
        for standing in [MemberVote::Admitted, MemberVote::Suspended, MemberVote::Authority] {
            if member.votes.iter().any(|vote| vote.standing == standing) {
                let name = tally::display_name(self.workspace, &party, None)?;
                let mut decision = Decision::new(vote_id(&party, standing), standing.into(), name, &party);
                self.count_member_votes(&mut decision, party, &member, standing)?;
                decisions.push(decision);
            }
        }
        Ok(decisions)
    }

    fn on_proposal(
        &self,
        proposal: &Proposal,
        applicants: &[Applicant],
        history: &ProposalHistory,
    ) -> Result<Decision> {
        let id = proposal.id.to_string();
        let mut decision = Decision::new(id, DecisionKind::Proposal, LocalText::default(), &proposal.by);
        // Only the record has the addresses.
        let record = find_record(self.workspace, &proposal.id)?;
        let changes = match record.and_then(|record| Payload::parse(record.kind(), record.body_json()).ok()) {
            Some(Payload::ValidatorsProposed(proposed)) => proposed.changes,
            _ => proposal.changes.clone(),
        };
        let mut codes = Vec::new();
        for change in &changes {
            let is_new = self.set.get(&change.key).is_none();
            if let Some(candidate) = descriptor_from_change(change).filter(|_| is_new) {
                let offers = |applicant: &&Applicant| {
                    applicant.party == change.party && applicant.application.validator() == Some(&candidate)
                };
                let applicant = applicants.iter().find(offers);
                codes.extend(applicant.map(|applicant| applicant.code(&self.workspace.node.network())));
                decision.add_candidate(candidate);
            }
        }
        let line = &mut decision.line;
        line.name = tally::describe_changes(self.workspace, &self.set, &changes)?;
        line.code = (!codes.is_empty()).then(|| codes.join(", "));
        // Each change adds a validator that an applicant has offered, with the ordinary weight of 1.
        let is_as_offered = codes.len() == changes.len() && changes.iter().all(|change| change.weight == 1);
        line.offers = is_as_offered.then_some(codes);
        let approval = history.find(&proposal.id).and_then(|tracked| tracked.own_approval);
        // A later vote against it may still be in the outbox.
        let approves = proposal.vote_of(&self.workspace.party()) == Some(true);
        let approval = approval.filter(|_| approves);
        line.unrecorded = (approves && approval.is_none()).then_some(true);
        line.own_approval = approval.map(|record| record.to_string());
        let (yes_weight, _) = proposal.tally(&self.set);
        line.votes = saturating_u32(yes_weight);
        line.needed = saturating_u32(quorum_weight(&self.set));
        line.voted = proposal.vote_of(&self.workspace.party()).is_some();
        decision.proposal = Some(proposal.id);
        // A no to a proposal is a vote on the ledger, so there is no code to decline.
        decision.codes.clear();
        Ok(decision)
    }
}

/// Everything that awaits our firm's decision, as far as is known without asking the validators.
pub(crate) fn pending(workspace: &Workspace) -> Result<Vec<Decision>> {
    pending_among(workspace, || member_subjects(workspace))
}

/// Like [`pending`], with votes only on `members`. These are read only for an operator, since nobody else votes.
fn pending_among(workspace: &Workspace, members: impl FnOnce() -> Result<Vec<Subject>>) -> Result<Vec<Decision>> {
    let Some(network) = workspace.network() else {
        return Ok(Vec::new());
    };
    let ApplyResponse { applicants, declined } = network.applications().pending()?;
    let set = current_validators(&workspace.node)?;
    let we_operate = is_operator(&workspace.party(), &set);
    if applicants.is_empty() && !we_operate {
        return Ok(Vec::new());
    }
    let pending = workspace.pending();
    let governance = Governance {
        workspace,
        set,
        pending,
    };
    let validators = governance.validators()?;
    let mut decisions = Vec::new();
    for applicant in &applicants {
        decisions.extend(governance.on_applicant(applicant, &validators)?);
    }
    if !we_operate {
        return Ok(decisions);
    }
    for subject in members()? {
        let Some(party) = key_of(subject.as_str()).and_then(|key| key.parse::<Party>().ok()) else {
            continue;
        };
        for decision in governance.on_member(party)? {
            let id = &decision.line.id;
            // The votes on an applicant are shown with its application.
            if !declined.contains(id) && decisions.iter().all(|listed| !listed.codes.contains(id)) {
                decisions.push(decision);
            }
        }
    }
    let history = ProposalHistory::read(workspace)?;
    for proposal in &validators.proposals {
        decisions.push(governance.on_proposal(proposal, &applicants, &history)?);
    }
    Ok(decisions)
}

/// Serialises the giving out of list numbers.
#[derive(Default)]
struct Numbering(Mutex<()>);

/// Numbers the lines. A number is never reused, so a list that changes cannot redirect a vote.
fn number(workspace: &Workspace, lines: &mut [PendingDecision]) -> Result<()> {
    let numbering = workspace.extension::<Numbering>();
    let _exclusive = numbering.0.lock();
    let stored = workspace.local_store.get(NAMESPACE, NUMBERS_KEY)?;
    let stored = stored.and_then(|value| base::json::from_value::<(u32, BTreeMap<String, u32>)>(value).ok());
    let (stored_last, known) = stored.unwrap_or_default();
    let mut last = stored_last;
    for line in lines.iter_mut() {
        line.number = known.get(&line.id).copied().unwrap_or_else(|| {
            last = last.saturating_add(1);
            last
        });
    }
    if last != stored_last {
        let listed: BTreeMap<&str, u32> = lines.iter().map(|line| (line.id.as_str(), line.number)).collect();
        let value = json!([last, listed]);
        workspace.local_store.put(NAMESPACE, NUMBERS_KEY, &value)?;
    }
    Ok(())
}

/// Marks the applicants that could be taken for another firm.
fn mark_namesakes(workspace: &Workspace, lines: &mut [PendingDecision]) -> Result<()> {
    let is_applicant = |line: &PendingDecision| matches!(line.kind, DecisionKind::Member | DecisionKind::Validator);
    if !lines.iter().any(is_applicant) {
        return Ok(());
    }
    let set = current_validators(&workspace.node)?;
    let mut parties: Vec<Party> = set.validators().iter().map(|validator| validator.party).collect();
    for subject in member_subjects(workspace)? {
        parties.extend(key_of(subject.as_str()).and_then(|key| key.parse::<Party>().ok()));
    }
    let mut parties_by_name: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for party in parties {
        for name in comparable_names(&party_name(workspace, &party, None)?) {
            parties_by_name.entry(name).or_default().push(party.to_string());
        }
    }
    for line in lines.iter_mut().filter(|line| is_applicant(line)) {
        let names = comparable_names(&line.name);
        let mut named = names.iter().filter_map(|name| parties_by_name.get(name)).flatten();
        line.namesake = named.any(|party| *party != line.party).then_some(true);
    }
    Ok(())
}

/// A name in each of its languages, without case, spaces and punctuation.
fn comparable_names(name: &LocalText) -> Vec<String> {
    let texts = [&name.en, &name.zh, &name.de].into_iter().flatten();
    texts
        .map(|text| text.to_lowercase().replace(|sign: char| !sign.is_alphanumeric(), ""))
        .collect()
}

/// Our application and the pending decisions. `fresh` waits for the validators' lists.
pub fn page(workspace: &Workspace, fresh: bool) -> Result<ApplicationsPage> {
    let own = application::status(workspace)?;
    // The validators list nothing to a device that still waits for its mandate.
    let has_mandate = own.as_ref().is_none_or(|own| own.kind != DecisionKind::Device);
    if let Some(network) = workspace.network() {
        network.applications().watch();
        if fresh
            && has_mandate
            && workspace
                .confirmed_state(&Subject::party(&workspace.party()))?
                .is_some()
        {
            network.applications().review(&[])?;
        }
    }
    let mut lines: Vec<PendingDecision> = pending(workspace)?.into_iter().map(|one| one.line).collect();
    number(workspace, &mut lines)?;
    mark_namesakes(workspace, &mut lines)?;
    Ok(ApplicationsPage { own, pending: lines })
}

pub(super) fn derive(derivation: &Derivation<'_>) -> Result<()> {
    let state = derivation.pending.state(derivation.subject)?;
    if matches!(state.as_deref(), Some(State::Member(member)) if !member.votes.is_empty()) {
        derivation.relate(VOTED_ON, "");
    }
    Ok(())
}

/// Adds the decisions on which we have not voted.
pub fn add_home_entries(workspace: &Workspace, home: &mut Home) -> Result<()> {
    let decisions = pending_among(workspace, || {
        // A validator may run without views.
        if rows::catch_up(workspace) {
            VOTED_ON.subjects(workspace, "")
        } else {
            member_subjects(workspace)
        }
    })?;
    for Decision { line, .. } in decisions.into_iter().filter(|decision| !decision.line.voted) {
        let code = format!("decide-{}", json!(line.kind).as_str().unwrap_or_default());
        let mut entry = home_entry(&code, None, line.since, &[]);
        entry.names.insert("party".to_owned(), line.name);
        home.now.push(entry);
    }
    tally::add_home_entries(workspace, home)?;
    stamps::add_home_entry(workspace, home)
}
