//! Begins and ends a connection: the inviter sends a link, the other firm accepts it, and the inviter confirms after
//! both have compared a code. Each firm introduces itself by a partner file, its *card*, which names the keys of the
//! channel. So its identity is *pinned* (tied to our partner) by the same rules as with a file by mail.

use super::channel::{self, Channel, Stage};
use super::envelope::{self, KeyPair};
use super::exchange;
use super::link::InvitationLink;
use super::mailbag::Upload;
use super::post::{PUT_BINARY, Post};
use super::storage::{self, Own, VALIDITY_MILLIS, Writer};
use super::types::{LinkPreview, PartnerConnection};
use super::{outbox, status};
use crate::advice::ChannelKeys;
use crate::describe::Outgoing;
use crate::file::PartnerFile;
use crate::senders::is_our_partner;
use crate::sending;
use crate::types::{PartnerFileChoices, PartnerFileReport};
use base::convert::{any_language, decode_base64, encode_base64};
use base::error::{ErrorCode, Result};
use base::logging::warn_on_error;
use goods::passport::storage::access::Action;
use ledger::{Hash, Subject};
use membership::parties::mandates::require_root;
use serde::{Deserialize, Serialize};
use systems::shared::goods::PartyRef;
use workspace::backup::restores;
use workspace::open_ledger::Workspace;
use workspace::query::names;

/// Sealed to the key that follows from the link's secret.
#[derive(Serialize, Deserialize)]
pub(super) struct Invitation {
    card: String,
    /// Where the acceptance is put, and where it can be seen that there is one.
    upload: Upload,
    answer: String,
}

/// Sealed to the inviter's key.
#[derive(Serialize, Deserialize)]
pub(super) struct Acceptance {
    card: String,
    /// The secret of the link, which proves that the sender has received it.
    secret: Hash,
}

fn write_card(workspace: &Workspace, channel: &Channel) -> Result<String> {
    let mut outgoing = Outgoing::to(workspace, &channel.partner)?;
    outgoing.introduce(channel.keys()?.public())?;
    Ok(encode_base64(&sending::sign(workspace, outgoing)?))
}

fn keys_on(card: &str) -> Option<ChannelKeys> {
    let file = PartnerFile::read(decode_base64(card, "card").ok()?).ok()?;
    Some(file.advice.head.introduction?.keys)
}

fn preview_card(workspace: &Workspace, card: &str, partner: Option<Subject>) -> Result<PartnerFileReport> {
    let choices = PartnerFileChoices {
        partner,
        ..PartnerFileChoices::default()
    };
    crate::preview(workspace, decode_base64(card, "card")?, &choices)
}

/// Pins the card's sender, and returns our partner for it.
fn take_card(workspace: &Workspace, card: &str, partner: Option<Subject>, replace: Option<bool>) -> Result<Subject> {
    let planned = preview_card(workspace, card, partner.clone())?;
    let choices = PartnerFileChoices {
        code: Some(planned.code),
        partner: partner.clone(),
        replace,
        ..PartnerFileChoices::default()
    };
    let name = any_language(&planned.sender);
    crate::import_bytes(workspace, name, decode_base64(card, "card")?, &choices)?;
    let pinned = preview_card(workspace, card, partner)?.partner;
    pinned.ok_or_else(|| ErrorCode::BadSubject.at("subject").with("value", ""))
}

fn name_of(workspace: &Workspace, partner: &Subject) -> Result<String> {
    let name = names::display_name(workspace, &PartyRef::Partner(partner.clone()))?;
    Ok(any_language(&name).to_owned())
}

pub(super) fn invite(workspace: &Workspace, partner: &Subject) -> Result<PartnerConnection> {
    require_root(workspace)?;
    if !is_our_partner(workspace, partner)? {
        return Err(ErrorCode::UnknownSubject.at("partner").with("value", partner));
    }
    let partner = channel::holder_for(workspace, partner)?;
    let turn = channel::turn_of(workspace, &partner);
    let mut next_poll = turn.lock();
    let earlier = Channel::load(workspace, &partner)?;
    if matches!(earlier.as_ref().map(|one| &one.stage), Some(Stage::Connected)) {
        return Err(ErrorCode::ConnectionsConnected.with("name", name_of(workspace, &partner)?));
    }
    let post = Post::for_call(workspace);
    let own = Own::open(workspace)?;
    // `Expired` is a placeholder: the real stage holds the card, which needs the channel's keys.
    let mut channel = Channel::new(workspace, &partner, own.test(&post)?, Stage::Expired)?;
    channel.own_storage = Some(own.location());
    channel.stage = Stage::Invited {
        card: write_card(workspace, &channel)?,
        restores: restores::all_letters(workspace)?.len(),
    };
    if let Some(mut earlier) = earlier {
        warn_on_error("withdraw an invitation", leave(&post, &mut earlier));
    }
    channel.save(workspace)?;
    *next_poll = None;
    post_invitation(&post, &own, &channel)?;
    status::one(workspace, &partner)
}

fn post_invitation(post: &Post<'_>, own: &Own, channel: &Channel) -> Result<()> {
    let Stage::Invited { card, .. } = &channel.stage else {
        return Ok(());
    };
    let name = channel.link.name();
    let invitation = Invitation {
        card: card.clone(),
        upload: own.grant(PUT_BINARY, &name, channel.since)?,
        answer: own.grant(Action::Get, &name, channel.since)?.url,
    };
    let reader = KeyPair::from_seed(&channel.link.secret)?.public().reading;
    let sealed = envelope::seal(&invitation, &channel.keys()?, &reader)?;
    post.write(&own.address(PUT_BINARY, Writer::Inviter, &name)?, &sealed)
}

/// Looks for the acceptance of our link, and keeps the invitation in place until there is one.
pub(super) fn watch(post: &Post<'_>, channel: &mut Channel) -> Result<()> {
    let workspace = post.workspace;
    let (Stage::Invited { restores, .. } | Stage::ToConfirm { restores, .. }) = channel.stage else {
        return Ok(());
    };
    let own = Own::of(workspace, channel)?.ok_or(ErrorCode::ConnectionsNoStorage)?;
    let name = channel.link.name();
    // After a restore the link expires, since it may have been used or withdrawn after the backup was made.
    if restores != restores::all_letters(workspace)?.len() {
        channel.enter(workspace, Stage::Expired);
        return own.delete_both(post, &name);
    }
    if matches!(channel.stage, Stage::ToConfirm { .. }) {
        return Ok(());
    }
    if let Some(sealed) = post.read(&own.address(Action::Get, Writer::Invited, &name)?)? {
        let author = |acceptance: &Acceptance| Some(keys_on(&acceptance.card)?.signing);
        let acceptance = envelope::open(&sealed, &channel.keys()?.reading, author);
        if let Some(Acceptance { card, .. }) = acceptance.filter(|one| one.secret == channel.link.secret) {
            let report = preview_card(workspace, &card, Some(channel.partner.clone()))?;
            channel.peer = keys_on(&card);
            let stage = Stage::ToConfirm {
                card,
                name: report.sender,
                conflict: report.conflict,
                restores,
            };
            channel.enter(workspace, stage);
            channel.save(workspace)?;
            return own.delete_both(post, &name);
        }
        post.delete(&own.address(Action::Delete, Writer::Invited, &name)?)?;
    }
    if workspace.clock.now() > channel.since.plus_millis(VALIDITY_MILLIS) {
        channel.enter(workspace, Stage::Expired);
        return own.delete_both(post, &name);
    }
    // The invitation is posted again from time to time: the bucket may have been emptied, or its secret key changed.
    let edition = exchange::edition(workspace, true, &[own.grant(PUT_BINARY, &name, channel.since)?]);
    if channel.outgoing.posted != Some(edition) {
        post_invitation(post, &own, channel)?;
        channel.outgoing.posted = Some(edition);
    }
    Ok(())
}

fn read_invitation(post: &Post<'_>, link: &InvitationLink) -> Result<Invitation> {
    let gone = || ErrorCode::ConnectionsLinkGone.at("link");
    let sealed = post.read(&storage::public(link, &link.name())?)?.ok_or_else(gone)?;
    let author = |invitation: &Invitation| Some(keys_on(&invitation.card)?.signing);
    let invitation = envelope::open(&sealed, &KeyPair::from_seed(&link.secret)?.reading, author).ok_or_else(gone)?;
    let is_expired = post.workspace.clock.now() > invitation.upload.from.plus_millis(VALIDITY_MILLIS);
    // A link serves once, so an existing answer means that it is used up.
    if is_expired || post.read(&storage::foreign(link, &invitation.answer)?)?.is_some() {
        return Err(gone());
    }
    Ok(invitation)
}

/// The channel in which we have already accepted this link. Fails if the link is our own.
fn channel_with(workspace: &Workspace, link: &InvitationLink) -> Result<Option<Channel>> {
    for partner in channel::partners(workspace)? {
        match Channel::load(workspace, &partner)?.filter(|channel| channel.link == *link) {
            Some(channel) if channel.own_storage.is_some() => return Err(ErrorCode::ConnectionsOwnLink.at("link")),
            Some(channel) if matches!(channel.stage, Stage::Accepted { .. } | Stage::Connected) => {
                return Ok(Some(channel));
            }
            _ => {}
        }
    }
    Ok(None)
}

pub(super) fn preview(workspace: &Workspace, link: &str, partner: Option<Subject>) -> Result<LinkPreview> {
    require_root(workspace)?;
    let link = InvitationLink::parse(link)?;
    if let Some(channel) = channel_with(workspace, &link)? {
        return Err(ErrorCode::ConnectionsAccepted
            .at("link")
            .with("name", name_of(workspace, &channel.partner)?));
    }
    let invitation = read_invitation(&Post::for_call(workspace), &link)?;
    let report = preview_card(workspace, &invitation.card, partner)?;
    Ok(LinkPreview {
        inviter: report.sender,
        invited: report.recipient,
        partner: report.partner,
        conflict: report.conflict,
    })
}

pub(super) fn accept(
    workspace: &Workspace,
    link: &str,
    partner: Option<Subject>,
    replace: Option<bool>,
) -> Result<PartnerConnection> {
    require_root(workspace)?;
    let link = InvitationLink::parse(link)?;
    let partner = match channel_with(workspace, &link)? {
        Some(channel) => channel.partner,
        None => begin_as_invited(workspace, link, partner, replace)?,
    };
    exchange::sync_now(workspace, Some(&partner))?;
    let connection = status::one(workspace, &partner)?;
    connection.problem.clone().map_or(Ok(connection), Err)
}

fn begin_as_invited(
    workspace: &Workspace,
    link: InvitationLink,
    partner: Option<Subject>,
    replace: Option<bool>,
) -> Result<Subject> {
    let post = Post::for_call(workspace);
    let invitation = read_invitation(&post, &link)?;
    let partner = take_card(workspace, &invitation.card, partner, replace)?;
    let partner = channel::holder_for(workspace, &partner)?;
    let turn = channel::turn_of(workspace, &partner);
    let _alone = turn.lock();
    if let Some(mut earlier) = Channel::load(workspace, &partner)? {
        // If two firms invite each other and both accept, each would wait for the other's confirmation.
        warn_on_error("look for an acceptance", watch(&post, &mut earlier));
        if matches!(earlier.stage, Stage::ToConfirm { .. }) {
            return Err(ErrorCode::ConnectionsConfirmInstead.with("name", name_of(workspace, &partner)?));
        }
        warn_on_error("end the earlier connection", leave(&post, &mut earlier));
    }
    let mut channel = Channel::new(workspace, &partner, link, Stage::Expired)?;
    let inviter = keys_on(&invitation.card).ok_or(ErrorCode::ConnectionsLinkGone)?;
    let acceptance = Acceptance {
        card: write_card(workspace, &channel)?,
        secret: channel.link.secret,
    };
    let sealed = envelope::seal(&acceptance, &channel.keys()?, &inviter.reading)?;
    channel.peer = Some(inviter);
    channel.stage = Stage::Accepted {
        unsent: Some((invitation.upload, sealed)),
    };
    channel.save(workspace)?;
    Ok(partner)
}

/// Uploads our acceptance, unless that is done.
pub(super) fn post_acceptance(post: &Post<'_>, channel: &mut Channel) -> Result<()> {
    if let Stage::Accepted { unsent } = &mut channel.stage
        && let Some((upload, sealed)) = unsent
    {
        post.write(&storage::foreign(&channel.link, &upload.url)?, sealed)?;
        *unsent = None;
    }
    Ok(())
}

pub(super) fn confirm(
    workspace: &Workspace,
    partner: &Subject,
    code: Option<&str>,
    replace: Option<bool>,
) -> Result<PartnerConnection> {
    require_root(workspace)?;
    let partner = channel::holder_for(workspace, partner)?;
    let name = name_of(workspace, &partner)?;
    let turn = channel::turn_of(workspace, &partner);
    let alone = turn.lock();
    let channel = Channel::load(workspace, &partner)?;
    let mut channel = channel.ok_or_else(|| ErrorCode::ConnectionsNone.with("name", &name))?;
    let watched = watch(&Post::for_call(workspace), &mut channel);
    channel.save(workspace)?;
    match channel.stage.clone() {
        Stage::ToConfirm { card, .. } => {
            let digits = |code: &str| code.split_whitespace().collect::<String>().to_uppercase();
            let ours = digits(&channel.code()?);
            if let Some(code) = code.filter(|code| digits(code) != ours) {
                return Err(ErrorCode::ConnectionsOtherCode.at("code").with("value", code));
            }
            take_card(workspace, &card, Some(partner.clone()), replace)?;
            channel.enter(workspace, Stage::Connected);
            channel.save(workspace)?;
        }
        Stage::Connected => {}
        _ => return watched.and(Err(ErrorCode::ConnectionsNotAccepted.with("name", name))),
    }
    drop(alone);
    exchange::sync_briefly(workspace, &partner)?;
    status::one(workspace, &partner)
}

/// Tells the partner that a channel is over, or takes its invitation out of the storage.
pub(super) fn leave(post: &Post<'_>, channel: &mut Channel) -> Result<()> {
    let can_write = channel.own_storage.is_some() || !channel.incoming.uploads.is_empty();
    match channel.stage {
        Stage::Invited { .. } => {
            let own = Own::of(post.workspace, channel)?;
            own.map_or(Ok(()), |own| own.delete_both(post, &channel.link.name()))
        }
        Stage::ToConfirm { .. } | Stage::Connected | Stage::Leaving if can_write => exchange::post_last(post, channel),
        _ => Ok(()),
    }
}

pub(super) fn disconnect(workspace: &Workspace, partner: &Subject) -> Result<()> {
    require_root(workspace)?;
    let partner = channel::holder_for(workspace, partner)?;
    let turn = channel::turn_of(workspace, &partner);
    let _alone = turn.lock();
    let Some(mut channel) = Channel::load(workspace, &partner)? else {
        return status::withdraw_lost(workspace, &partner, &name_of(workspace, &partner)?);
    };
    outbox::discard_unsent(workspace, &partner)?;
    let post = Post::for_call(workspace);
    // A firm that has accepted has no address to write to until it is confirmed.
    let is_told = !matches!(channel.stage, Stage::Accepted { .. }) && leave(&post, &mut channel).is_ok();
    // Without a peer nobody needs telling. Otherwise the channel stays, so that later rounds can try again.
    if is_told || channel.peer.is_none() {
        return Channel::remove(workspace, &partner);
    }
    channel.enter(workspace, Stage::Leaving);
    channel.save(workspace)
}
