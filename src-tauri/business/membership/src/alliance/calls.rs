//! The calls of `alliance`.

use super::addresses::{self, AddressReach};
use super::joining_types::{ApplicationsPage, DecisionAnswer};
use super::tally_types::VoteResults;
use super::types::{InvitationReply, NetworkPage};
use super::vouching::{PartyVouching, party_vouching};
use super::{admission, decisions, page, tally, upgrade};
use base::error::Result;
use ledger::Subject;
use workspace::call::Host;
use workspace::calls;
use workspace::open_ledger::Workspace;
use workspace::signing::types::SignResult;

calls!(
    /// Network status: validators, sync progress and peers.
    fn network(workspace: &Workspace) -> Result<NetworkPage> {
        page::network_page(workspace)
    }

    /// As a validator's operator, approve the newest rule set, after a backup.
    fn approve_rules(workspace: &Workspace) -> Result<NetworkPage> {
        upgrade::approve(workspace)?;
        page::network_page(workspace)
    }

    /// The operators that vouch for a member.
    fn vouchers(
        workspace: &Workspace,
        /// did:key of the member.
        party: String,
    ) -> Result<PartyVouching> {
        party_vouching(workspace, &party)
    }

    /// Create an invitation to our network.
    fn invite(
        workspace: &Workspace,
        /// For another device of our own firm, which the invitation then names.
        #[ts(optional)]
        device: Option<bool>,
        /// Our partner that `link` is for. For seven days an application with it is shown to us as that partner's.
        #[ts(optional)]
        partner: Option<Subject>,
    ) -> Result<InvitationReply> {
        page::invite(workspace, device == Some(true), partner.as_ref())
    }

    /// Take the validators' present addresses from a newer invitation to our network.
    fn network_addresses(
        workspace: &Workspace,
        /// The link, or the text of the file.
        link: String,
    ) -> Result<NetworkPage> {
        addresses::adopt(&workspace.path, &node::Invitation::parse(link.as_bytes())?)?;
        page::network_page(workspace)
    }

    /// Who could reach this computer at an address, as far as the address tells.
    fn address_reach(
        _host: &dyn Host,
        /// `host:port`.
        address: String,
    ) -> Result<AddressReach> {
        addresses::reach(&address)
    }

    /// Our application, and the applicants and votes that await our decision.
    fn applications(
        workspace: &Workspace,
        /// Wait for the validators' answers, instead of showing their last ones.
        #[ts(optional)]
        fresh: Option<bool>,
    ) -> Result<ApplicationsPage> {
        decisions::page(workspace, fresh == Some(true))
    }

    /// Answer pending decisions, signing the votes without a review.
    fn decide(
        workspace: &Workspace,
        /// From `PendingDecision`.
        ids: Vec<String>,
        /// Our answer to all of them.
        answer: DecisionAnswer,
        /// Also vouch for the firms that we vote to admit, as trading members.
        #[ts(optional)]
        vouch_trader: Option<bool>,
        /// Also vouch for them as inspectors.
        #[ts(optional)]
        vouch_inspector: Option<bool>,
    ) -> Result<SignResult> {
        let vouching = admission::Vouching {
            trader: vouch_trader == Some(true),
            inspector: vouch_inspector == Some(true),
        };
        admission::decide(workspace, &ids, answer, vouching)
    }

    /// Where votes stand, and which proposals have lapsed.
    fn vote_results(
        workspace: &Workspace,
        /// RecordIds of votes or proposals.
        records: Vec<String>,
    ) -> Result<VoteResults> {
        tally::vote_results(workspace, &records)
    }

    /// End this computer's reminders of a lapsed proposal.
    fn proposal_dismiss(
        workspace: &Workspace,
        /// From `ProposalResult`.
        id: String,
    ) -> Result<()> {
        tally::dismiss_lapsed(workspace, &id)
    }
);
