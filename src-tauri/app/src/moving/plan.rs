//! The plan of a move, and its preview.

use super::archive::Archive;
use super::comparison::Comparison;
use super::copies::{Copies, Pair};
use super::types::{MoveObstacle, MovePreview};
use base::convert::any_language;
use base::error::{ErrorCode, Result, UserError};
use ledger::{Hash, Record};
use node::{Invitation, Node};
use systems::RuleSet;
use systems::parties::state::PartyState;
use workspace::keys;
use workspace::open_ledger::Workspace;
use workspace::query::{days, names};
use workspace::records::subjects::{display_subject, parse_payload};
use workspace::signing::outdated_rules::OLDEST_FOR_BUSINESS;

impl From<UserError> for MoveObstacle {
    fn from(why: UserError) -> Self {
        Self {
            record: None,
            name: None,
            why,
        }
    }
}

/// An obstacle in a record of the old ledger.
pub(super) fn obstacle(record: &Record, why: UserError) -> MoveObstacle {
    let number = display_subject(record).map(names::number_of).unwrap_or_default();
    MoveObstacle {
        record: Some(record.id().to_string()),
        name: Some(format!("{} {number}", days::day_of(record.claimed()))),
        why,
    }
}

/// An obstacle in the original of a pair.
pub(super) fn pair_obstacle(old: &Workspace, pair: &Pair, why: UserError) -> Result<MoveObstacle> {
    Ok(match old.node.record(&pair.original)? {
        Some(stored) => obstacle(&stored.record, why),
        None => why.into(),
    })
}

pub(crate) fn firm(workspace: &Workspace) -> Result<PartyState> {
    Ok(keys::party_state(workspace, &workspace.party())?.ok_or(ErrorCode::KeysPartyUnseen)?)
}

/// Whether this computer lacks the root key, and so can only follow the one that has it.
pub(crate) fn follows(workspace: &Workspace) -> Result<bool> {
    let firm = firm(workspace)?;
    Ok(!keys::local_keys(workspace)
        .values()
        .any(|key| Some(key) == firm.root_key()))
}

pub(crate) fn record_count(node: &Node) -> Result<u64> {
    Ok(node.records_between(None, None, None, 0, 1)?.1)
}

/// The old ledger's records with their copies, which are in a temporary file.
#[derive(Default)]
pub(crate) struct Plan {
    pub(crate) copies: Copies,
    /// Originals with their confirmed or archived copies.
    pub(crate) confirmed: Vec<Pair>,
    /// Originals with their unsigned copies, in order.
    pub(crate) missing: Vec<Pair>,
    pub(crate) obstacles: Vec<MoveObstacle>,
    /// The number of records that the old ledger had.
    pub(crate) seen: u64,
    /// How many of them a key signed after it was stolen.
    pub(super) suspect: u32,
    /// Whether another computer makes the move, or has made it.
    pub(crate) follows: bool,
    /// How many copies the alliance has.
    pub(crate) copied: u32,
    /// The finished deals, which the validators do not get.
    pub(super) archived: u32,
    /// On the main computer, their copies are not signed yet.
    pub(crate) archive: Option<Archive>,
}

impl Plan {
    /// `alliance` is our node in that network, once there is one. A computer that follows has `received` the archive.
    pub(crate) fn new(
        old: &Workspace,
        network: Hash,
        rules: RuleSet,
        alliance: Option<&Node>,
        received: Option<Archive>,
    ) -> Result<Self> {
        Comparison::run(old, network, rules, alliance, received)?.divide(alliance)
    }
}

fn compare_for<'a>(old: &'a Workspace, invitation: &Invitation) -> Result<Comparison<'a>> {
    let network = invitation.genesis.network();
    let refusals = [
        (old.is_sample(), ErrorCode::NotInTheSample),
        (old.is_locked(), ErrorCode::Locked),
        (network == old.node.network(), ErrorCode::MoveSameNetwork),
        // Without a checkpoint, only the validators can tell.
        (
            invitation.checkpoint.is_some() && invitation.rules < Some(OLDEST_FOR_BUSINESS.number()),
            ErrorCode::MoveRules,
        ),
    ];
    if let Some((_, code)) = refusals.into_iter().find(|(applies, _)| *applies) {
        return Err(code.into());
    }
    // The move plans again under the set that the validators have.
    let stated = RuleSet::ALL
        .into_iter()
        .find(|set| Some(set.number()) == invitation.rules);
    let rules = stated.unwrap_or(RuleSet::NEWEST).max(OLDEST_FOR_BUSINESS);
    Comparison::run(old, network, rules, None, None)
}

/// What stops a move. This is quicker than the preview, which also finds the finished deals.
pub(super) fn obstacles(old: &Workspace, invitation: &Invitation) -> Result<Vec<MoveObstacle>> {
    Ok(compare_for(old, invitation)?.plan.obstacles)
}

pub(crate) fn preview(old: &Workspace, invitation: &Invitation) -> Result<MovePreview> {
    let plan = compare_for(old, invitation)?.divide(None)?;
    let mut preview = MovePreview {
        network: invitation.genesis.name().to_owned(),
        validators: invitation.seats.iter().map(|one| one.name.clone()).collect(),
        follows: follows(old)?,
        new_party: plan.copies.1.as_ref().map(|renaming| renaming.party.clone()),
        suspect: plan.suspect,
        archived: plan.archived,
        obstacles: plan.obstacles,
        ..MovePreview::default()
    };
    for pair in &plan.missing {
        let Some(payload) = parse_payload(&pair.copy.read()?) else {
            continue;
        };
        *preview.kinds.entry(payload.kind_id().name().to_owned()).or_default() += 1;
        let is_clear = payload
            .partner()
            .is_some_and(|partner| !any_language(&partner.profile.name).is_empty());
        preview.clear_names += u32::from(is_clear);
    }
    Ok(preview)
}
