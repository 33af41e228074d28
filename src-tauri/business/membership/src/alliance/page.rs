//! Builds the network status page, and the invitations with which others join. Both draw on the stored invitation,
//! whose `seats` are the validators' *descriptors*: their names, keys and addresses. A *checkpoint* is the certified
//! header from which a new member's light node starts.

use super::local_state::read_validator_file;
use super::proposals::ProposalHistory;
use super::readiness::readiness;
use super::types::{
    InvitationReply, LightNodeStatus, MemberLine, MemberVouchers, NetworkPage, PeerLine, Quorum, ValidatorLine,
};
use super::validators::{current_validators, is_reachable, quorum_weight};
use super::{address, stamps, tally, upgrade};
use base::convert::{any_language, saturating_u32};
use base::error::{ErrorCode, Result};
use base::replies::GeneratedFile;
use ledger::{Checkpoint, CommitCertificate, Party, Profile, Subject, Validator, ValidatorSet};
use node::transport::{BanStatus, PeerView};
use node::{Clock as _, Invitation, InvitedFirm, LightStatus, SystemClock, ValidatorDescriptor};
use std::collections::BTreeMap;
use std::time::Duration;
use systems::alliance::state::is_operator;
use systems::alliance::view;
use systems::alliance::vouching::VouchedRole;
use systems::shared::goods::LocalText;
use systems::{Payload, State};
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::query::timeline::{self, DecodedRecord};

/// The network page: validators, members, sync progress and peers.
pub fn network_page(workspace: &Workspace) -> Result<NetworkPage> {
    let genesis = workspace.node.genesis();
    let invitation = Invitation::load(&workspace.path)?;
    let profile = profile_name(workspace, invitation.as_ref())?;
    let descriptors = invitation.map_or_else(Vec::new, |invitation| invitation.seats);
    let set = current_validators(&workspace.node)?;
    let newest = workspace.node.blocks(None, 1)?.pop();
    let time = newest.as_ref().map(|block| block.header.time);
    let now = SystemClock.now();
    let age = time.map(|time| u64::try_from(now.millis().saturating_sub(time.millis()) / 1000).unwrap_or(0));
    let certificate = newest.as_ref().and_then(|block| block.certificate.as_ref());
    // The latest certificate may be signed by a validator that has just left the set.
    let signing = match &newest {
        Some(block) => workspace.node.validators_of(block.header.height)?,
        None => set.clone(),
    };
    let party = workspace.party();
    let lines = set.validators().iter();
    let lines = lines.map(|validator| validator_line(workspace, &descriptors, validator, certificate));
    let records = timeline::history(workspace, &Subject::validators())?;
    let governed = validators_view(workspace, &set, &records)?;
    let seen = workspace.network().map(node::Network::status);
    let following = workspace.node.light_status()?;
    let (peers, faults) = seen.map_or_else(Default::default, |view| (view.peers, view.faults));
    let history = ProposalHistory::read(workspace)?;
    Ok(NetworkPage {
        profile: profile.to_owned(),
        name: genesis.name().to_owned(),
        network: workspace.node.network().to_string(),
        height: saturating_u32(newest.as_ref().map_or(0, |block| block.header.height)),
        catching_up: sync_target(workspace)?,
        time: time.map(|time| time.to_string()),
        age: age.map(saturating_u32),
        node: workspace.network().map(|network| network.key().to_string()),
        listen: workspace
            .network()
            .and_then(|network| Some(network.address()?.to_string())),
        operator: is_operator(&party, &set),
        seated: read_validator_file(&workspace.path)?.is_some_and(|descriptor| set.get(&descriptor.vote).is_some()),
        party: party.to_string(),
        validators: lines.collect::<Result<_, _>>()?,
        removed: removed_offenders(workspace, &descriptors, &set, &records)?,
        quorum: certificate_quorum(&signing, certificate),
        readiness: readiness(workspace)?,
        pending: governed.pending,
        proposals: history.with_candidates(governed.proposals),
        proposal_results: tally::proposal_results(workspace, &history)?,
        members: member_lines(workspace, &set)?,
        peers: peers.iter().map(|peer| peer_line(&descriptors, peer)).collect(),
        faults: faults
            .into_iter()
            .map(|(code, times)| (code.to_owned(), saturating_u32(times)))
            .collect(),
        unsent: saturating_u32(workspace.node.unsent_count(&workspace.local_store)? as u64),
        halted: workspace
            .node
            .halt_reason()
            .filter(|_| !workspace.is_locked())
            .map(|halt| halt.code().to_owned()),
        fork: following.as_ref().and_then(fork_proof),
        following: following.as_ref().map(light_node_status),
        rules: upgrade::rule_set_status(workspace)?,
        has_archive: workspace.node.archived_records(0, 1)?.first().map(|_| true),
        stamps: stamps::status(workspace)?,
    })
}

/// The decided set and the open proposals. These expire by the clock, even while no block is made.
fn validators_view(
    workspace: &Workspace,
    set: &ValidatorSet,
    records: &[DecodedRecord],
) -> Result<view::ValidatorsView> {
    let state = workspace.confirmed_state(&Subject::validators())?;
    let state = match state.as_deref() {
        Some(State::Validators(state)) => Some(state),
        _ => None,
    };
    Ok(view::validators_view(
        set,
        state,
        &as_committed(records),
        workspace.clock.now(),
    ))
}

fn profile_name(workspace: &Workspace, invitation: Option<&Invitation>) -> Result<&'static str> {
    Ok(match invitation.filter(|_| workspace.is_alliance()) {
        None => "solo",
        Some(invitation) if is_open(workspace, invitation)? => "open",
        Some(_) => "alliance",
    })
}

/// Whether anybody may write to the network. The invitation is believed only until the ledger has been read.
fn is_open(workspace: &Workspace, invitation: &Invitation) -> Result<bool> {
    // A ledger founded solo is opened by its first record on the validators, so without one we have not synced.
    let is_ledger_unread =
        invitation.genesis.profile() == Profile::Solo && workspace.node.entry(&Subject::validators())?.is_none();
    Ok((invitation.open && is_ledger_unread) || stamps::policy(workspace)?.is_some())
}

/// The target height while blocks are being synced.
fn sync_target(workspace: &Workspace) -> Result<Option<u32>> {
    let height = workspace.height();
    let peers = workspace.node.peer_heights()?.filter(|peers| peers.highest > height);
    Ok(peers.map(|peers| saturating_u32(peers.highest)))
}

fn fork_proof(following: &LightStatus) -> Option<String> {
    let fork = following.fork.as_ref()?;
    Some(String::from_utf8_lossy(&fork.to_bytes()).into_owned())
}

fn light_node_status(following: &LightStatus) -> LightNodeStatus {
    LightNodeStatus {
        subjects: saturating_u32(following.subjects),
        waiting: saturating_u32(following.waiting),
        good_until: following.trusted_until.to_string(),
    }
}

fn as_committed(records: &[DecodedRecord]) -> Vec<systems::view::CommittedRecord<'_>> {
    records.iter().map(DecodedRecord::as_committed).collect()
}

fn certificate_quorum(set: &ValidatorSet, certificate: Option<&CommitCertificate>) -> Quorum {
    let signed = certificate.into_iter().flat_map(|certificate| &certificate.signatures);
    let weight: u64 = signed.filter_map(|one| set.get(&one.key)).map(|one| one.weight).sum();
    Quorum {
        weight: saturating_u32(weight),
        of: saturating_u32(set.weight()),
        needed: saturating_u32(quorum_weight(set)),
    }
}

fn validator_line(
    workspace: &Workspace,
    descriptors: &[ValidatorDescriptor],
    validator: &Validator,
    certificate: Option<&CommitCertificate>,
) -> Result<ValidatorLine> {
    let subject = Subject::validator(&validator.key);
    let entry = workspace.node.entry(&subject)?;
    let offences = entry.and_then(|entry| view::offences_view(&subject, &entry));
    let signed = |certificate: &CommitCertificate| certificate.signatures.iter().any(|one| one.key == validator.key);
    let descriptor = descriptors.iter().find(|descriptor| descriptor.vote == validator.key);
    Ok(ValidatorLine {
        name: party_name(
            workspace,
            &validator.party,
            descriptor.map(|descriptor| descriptor.name.as_str()),
        )?,
        party: validator.party.to_string(),
        key: validator.key.to_string(),
        weight: saturating_u32(validator.weight),
        mine: validator.party == workspace.party(),
        agreed: certificate.is_some_and(signed),
        reached: is_reachable(workspace, certificate, &validator.key),
        offences: offences.map_or_else(Vec::new, |view| view.offences),
    })
}

/// Former validators with a proven double vote; the proof outlives their removal.
fn removed_offenders(
    workspace: &Workspace,
    descriptors: &[ValidatorDescriptor],
    set: &ValidatorSet,
    decoded: &[DecodedRecord],
) -> Result<Vec<ValidatorLine>> {
    let mut removed = BTreeMap::new();
    for decoded in decoded {
        if let Payload::ValidatorsProposed(proposed) = &decoded.payload {
            // A removal is valid only for a current validator and must name the party that runs it.
            // Weight 0 removes a validator.
            let out = proposed.changes.iter().filter(|change| change.weight == 0);
            removed.extend(out.map(|change| (change.key, change.party)));
        }
    }
    removed.retain(|key, _| set.get(key).is_none());
    let lines = removed
        .into_iter()
        .map(|(key, party)| validator_line(workspace, descriptors, &Validator { key, party, weight: 0 }, None));
    let mut lines = lines.collect::<Result<Vec<_>, _>>()?;
    lines.retain(|line| !line.offences.is_empty());
    Ok(lines)
}

/// The party's registered name, read from its state so that it works without indexes; otherwise the name in its
/// validator file.
pub(super) fn party_name(workspace: &Workspace, party: &Party, descriptor: Option<&str>) -> Result<LocalText> {
    if let Some(State::Party(state)) = workspace.confirmed_state(&Subject::party(party))?.as_deref() {
        return Ok(state.name.clone());
    }
    Ok(descriptor.map_or_else(LocalText::default, LocalText::in_all_languages))
}

/// The name of a validator's operator.
pub(super) fn validator_name(workspace: &Workspace, validator: &Validator) -> Result<LocalText> {
    let descriptors = Invitation::load(&workspace.path)?.map_or_else(Vec::new, |invitation| invitation.seats);
    let descriptor = descriptors.iter().find(|descriptor| descriptor.vote == validator.key);
    party_name(workspace, &validator.party, descriptor.map(|one| one.name.as_str()))
}

/// The subjects of the parties that were voted on, sorted.
pub(super) fn member_subjects(workspace: &Workspace) -> Result<Vec<Subject>> {
    let mut subjects = workspace.node.governance_subjects(u32::MAX)?;
    subjects.retain(|subject| subject.as_str().starts_with("alliance:member/"));
    subjects.sort();
    Ok(subjects)
}

/// Those who vouch for a member and are still operators; `None` if nobody has vouched.
fn member_vouchers(state: &State, set: &ValidatorSet) -> Option<MemberVouchers> {
    let State::Member(member) = state else {
        return None;
    };
    let operators = |role| -> Vec<String> {
        let vouchers = member.vouchers.of(role).into_iter();
        vouchers
            .filter(|party| is_operator(party, set))
            .map(|party| party.to_string())
            .collect()
    };
    (!member.vouchers.is_empty()).then(|| MemberVouchers {
        trader: operators(VouchedRole::Trader),
        inspector: operators(VouchedRole::Inspector),
    })
}

fn member_lines(workspace: &Workspace, set: &ValidatorSet) -> Result<Vec<MemberLine>> {
    let mut members = Vec::new();
    for subject in member_subjects(workspace)? {
        let Some(entry) = workspace.node.entry(&subject)? else {
            continue;
        };
        let history = timeline::history(workspace, &subject)?;
        if let Some(member) = view::member_view(&subject, &entry, &as_committed(&history)) {
            let party = member
                .party
                .parse()
                .map_err(|_| ErrorCode::BadReply.with("what", &member.party))?;
            members.push(MemberLine {
                name: party_name(workspace, &party, None)?,
                party: member.party,
                standing: member.standing,
                votes: member.votes,
                vouchers: member_vouchers(&entry.state, set),
            });
        }
    }
    Ok(members)
}

fn peer_line(descriptors: &[ValidatorDescriptor], peer: &PeerView) -> PeerLine {
    let seconds = |time: Duration| saturating_u32(time.as_secs());
    let (status, remaining) = match peer.ban_status {
        BanStatus::Allowed => ("heard", peer.wait),
        BanStatus::Throttled(remaining) => ("slowed", remaining),
        BanStatus::Banned(remaining) => ("dropped", remaining),
    };
    let counts = |counts: &BTreeMap<String, u64>| {
        let counts = counts.iter();
        counts
            .map(|(code, times)| (code.clone(), saturating_u32(*times)))
            .collect()
    };
    PeerLine {
        key: peer.key.to_string(),
        name: descriptors
            .iter()
            .find(|descriptor| descriptor.node == peer.key)
            .map(|descriptor| descriptor.name.clone()),
        addresses: peer.addresses.iter().map(ToString::to_string).collect(),
        seen: peer.seen.map(seconds),
        standing: status.to_owned(),
        wait: seconds(remaining),
        points: peer.points,
        refused_by_us: counts(&peer.refused_by_us),
        refused_by_them: counts(&peer.refused_by_peer),
    }
}

/// Creates an invitation to our network, as a file and as a link. An invitation `for_device` names our firm. Only the
/// link carries the ticket for `partner`.
pub(crate) fn invite(workspace: &Workspace, for_device: bool, partner: Option<&Subject>) -> Result<InvitationReply> {
    let invitation = current_invitation(workspace, for_device)?;
    let mut for_partner = invitation.clone();
    for_partner.ticket = partner
        .map(|partner| super::tickets::issue(workspace, partner))
        .transpose()?;
    let link = for_partner.to_link();
    let text = invitation.to_text();
    Ok(InvitationReply {
        file: GeneratedFile::inline("invitation.json".to_owned(), text.as_bytes()),
        link,
    })
}

pub(crate) fn current_invitation(workspace: &Workspace, for_device: bool) -> Result<Invitation> {
    let mut invitation = Invitation::load(&workspace.path)?.ok_or(ErrorCode::NotInAnAlliance)?;
    invitation.checkpoint = latest_checkpoint(workspace)?;
    invitation.open = is_open(workspace, &invitation)?;
    let rules = workspace.node.rule_status().current;
    // The checkpoint's block is stored a moment before the node reports its height.
    let has_block = invitation.checkpoint.is_some() || workspace.height() > 0;
    invitation.rules = has_block.then(|| rules.number());
    if for_device {
        let party = workspace.party();
        let name = any_language(&names::party_name(workspace, &party)?).to_owned();
        invitation.firm = Some(InvitedFirm {
            name,
            party,
            ticket: None,
        });
    }
    let set = current_validators(&workspace.node)?;
    let is_validator = |descriptor: &ValidatorDescriptor| set.get(&descriptor.vote).is_some();
    if invitation.checkpoint.is_some() && invitation.seats.iter().any(is_validator) {
        // A new member learns of validator changes before its checkpoint only from this list.
        invitation.seats.retain(is_validator);
    }
    address::update(workspace, &mut invitation, for_device)?;
    Ok(invitation)
}

/// The latest header as a checkpoint for new members; `None` if that header changes the validator set.
fn latest_checkpoint(workspace: &Workspace) -> Result<Option<Checkpoint>> {
    let Some(newest) = workspace.node.blocks(None, 1)?.pop() else {
        return Ok(None);
    };
    let header = newest.header;
    if header.next_validators != header.validators {
        return Ok(None);
    }
    let Some(commit) = newest.certificate else {
        return Ok(None);
    };
    let set = workspace.node.validators_of(header.height)?;
    Ok(Some(Checkpoint::of(
        workspace.node.genesis().clone(),
        header,
        commit,
        set,
    )))
}
