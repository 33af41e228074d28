//! Carries the files of shared notes, and large data sheets. A letter only announces such an [`Attachment`]. Its content travels once, in
//! *pieces* that are files of their own, so that a slow line resumes it and letters pass in between.
//!
//! The reader requests the pieces that it lacks, and fetches them when the writer has uploaded all. If one is then
//! missing or damaged, it requests the rest in a new *attempt*.

use super::channel::Channel;
use super::mailbag::{self, Attachment, Letter, MAX_PIECES, PIECE_BYTES, PieceRequest};
use super::post::{Address, PUT_BINARY, Post};
use super::storage::{self, Own, Writer};
use super::types::DeliveryState;
use super::{envelope, inbox, key_of, notes, outbox, sheets};
use base::convert::{decode_base64, encode_base64};
use base::error::{ErrorCode, Result};
use goods::passport::storage::access::Action;
use ledger::{Hash, Subject, Time};
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::BTreeMap;
use std::time::{Duration, Instant};
use workspace::open_ledger::Workspace;

/// Local store namespace of the pieces that have arrived, in base64.
pub(super) const PIECES_NAMESPACE: &str = "letters-pieces";
/// No further piece is begun after this long, so that letters get their turn.
const TRANSFER_TIME: Duration = Duration::from_secs(5);

/// How far an attachment has got. Both sides keep one, under the id of its letter.
#[derive(Clone, Serialize, Deserialize)]
pub(super) struct Transfer {
    topic: String,
    pieces: u32,
    attempt: u32,
    /// The first piece that is yet to be uploaded or fetched.
    next: u32,
}

impl Transfer {
    pub fn of(letter: &Letter) -> Option<Self> {
        Some(Self {
            topic: letter.topic.clone(),
            pieces: letter.attachment.as_ref()?.pieces(),
            attempt: 0,
            next: 0,
        })
    }

    const fn is_complete(&self) -> bool {
        self.next >= self.pieces
    }
}

/// The name of a piece in the storage. It is signed with the piece, so that no other can stand in for it.
fn piece_name(channel: &Channel, id: &str, piece: u32) -> Result<Hash> {
    Ok(Hash::of(json!([channel.name()?, id, piece]).to_string().as_bytes()))
}

fn piece_key(partner: &Subject, id: &str, piece: u32) -> String {
    key_of(partner, &format!("{id} {piece}"))
}

/// For our mailbag: each attachment that we send, with the attempt that is wholly uploaded.
pub(super) fn offers(channel: &Channel) -> BTreeMap<String, Option<u32>> {
    let all = channel.outgoing.transfers.iter();
    all.map(|(id, transfer)| (id.clone(), transfer.is_complete().then_some(transfer.attempt)))
        .collect()
}

/// For our mailbag: the pieces that we lack, of as many attachments as one mailbag has addresses for.
pub(super) fn requests(own: Option<&Own>, channel: &Channel, now: Time) -> Result<BTreeMap<String, PieceRequest>> {
    let mut requests = BTreeMap::new();
    let mut room = MAX_PIECES;
    for (id, transfer) in &channel.incoming.transfers {
        let Some(rest) = room.checked_sub(transfer.pieces.saturating_sub(transfer.next)) else {
            continue;
        };
        room = rest;
        let mut uploads = Vec::new();
        if let Some(own) = own {
            for piece in transfer.next..transfer.pieces {
                let name = piece_name(channel, id, piece)?;
                uploads.push(own.grant(PUT_BINARY, &name, storage::yesterday(now))?.url);
            }
        }
        let request = PieceRequest {
            attempt: transfer.attempt,
            first: transfer.next,
            uploads,
        };
        requests.insert(id.clone(), request);
    }
    Ok(requests)
}

/// Acts on the partner's mailbag: awaits what it announces, forgets what it no longer offers, and follows its requests.
pub(super) fn follow(workspace: &Workspace, channel: &mut Channel, announced: Vec<(String, Transfer)>) -> Result<()> {
    for (id, transfer) in announced {
        if inbox::is_under_way(workspace, &channel.partner, &transfer.topic)? {
            channel.incoming.transfers.entry(id).or_insert(transfer);
        }
    }
    for (id, transfer) in channel.incoming.transfers.clone() {
        if !channel.incoming.offers.contains_key(&id) {
            inbox::forget(workspace, &channel.partner, &transfer.topic, &id)?;
            discard_pieces(workspace, &channel.partner, &id, transfer.pieces)?;
            channel.incoming.transfers.remove(&id);
            channel.outgoing.posted = None;
        }
    }
    for (id, request) in &channel.incoming.requests {
        let Some(transfer) = channel.outgoing.transfers.get_mut(id) else {
            continue;
        };
        if transfer.attempt != request.attempt || transfer.next < request.first {
            transfer.attempt = request.attempt;
            transfer.next = request.first;
            channel.outgoing.posted = None;
        }
    }
    Ok(())
}

/// The address that the inviter has signed for the next piece.
fn granted_url<'a>(channel: &'a Channel, id: &str, transfer: &Transfer) -> Option<&'a String> {
    let request = channel.incoming.requests.get(id)?;
    request.uploads.get(transfer.next.checked_sub(request.first)? as usize)
}

fn can_upload(channel: &Channel, id: &str, transfer: &Transfer) -> bool {
    !transfer.is_complete() && (channel.own_storage.is_some() || granted_url(channel, id, transfer).is_some())
}

fn can_fetch(channel: &Channel, id: &str, transfer: &Transfer) -> bool {
    channel.incoming.offers.get(id) == Some(&Some(transfer.attempt))
}

/// Whether a further round would move a piece without waiting for the partner.
pub(super) fn can_go_on(channel: &Channel) -> bool {
    let mut outgoing = channel.outgoing.transfers.iter();
    let mut incoming = channel.incoming.transfers.iter();
    outgoing.any(|(id, one)| can_upload(channel, id, one)) || incoming.any(|(id, one)| can_fetch(channel, id, one))
}

/// The content that a letter has announced, if it is still the same.
fn content_of(workspace: &Workspace, channel: &Channel, id: &str, topic: &str) -> Result<Option<Vec<u8>>> {
    let Some(shipment) = mailbag::shipment_of_sheets(topic) else {
        return notes::content(workspace, topic, &channel.partner);
    };
    let content = sheets::content(workspace, channel, shipment)?;
    Ok(content.filter(|content| sheets::letter(shipment, content).id() == id))
}

/// One round's work on the attachments of a channel.
pub(super) struct Carrier<'a> {
    post: &'a Post<'a>,
    own: Option<&'a Own>,
    started: Instant,
}

impl<'a> Carrier<'a> {
    pub fn new(post: &'a Post<'a>, own: Option<&'a Own>) -> Self {
        Self {
            post,
            own,
            started: Instant::now(),
        }
    }

    fn has_time(&self) -> bool {
        self.started.elapsed() < TRANSFER_TIME && !(self.post.is_stopped)()
    }

    /// Fetches and uploads pieces for about [`TRANSFER_TIME`].
    pub fn carry(&self, channel: &mut Channel) -> Result<()> {
        let mut fetched = Ok(());
        for (id, transfer) in channel.incoming.transfers.clone() {
            fetched = fetched.and_then(|()| self.fetch(channel, &id, transfer));
        }
        for (id, transfer) in channel.outgoing.transfers.clone() {
            self.upload(channel, &id, transfer)?;
        }
        fetched
    }

    fn upload_address(&self, channel: &Channel, id: &str, transfer: &Transfer, name: &Hash) -> Result<Address<'a>> {
        let Some(own) = self.own else {
            let url = granted_url(channel, id, transfer).ok_or(ErrorCode::ConnectionsInviterAway)?;
            return storage::foreign(&channel.link, url);
        };
        own.address(PUT_BINARY, Writer::Inviter, name)
    }

    fn upload(&self, channel: &mut Channel, id: &str, mut transfer: Transfer) -> Result<()> {
        let workspace = self.post.workspace;
        let sent = outbox::sent(workspace, &channel.partner, &transfer.topic)?;
        if sent.is_none_or(|sent| sent.id != id || sent.state != DeliveryState::UnderWay) {
            return self.end_upload(channel, id, &transfer);
        }
        if !can_upload(channel, id, &transfer) || !self.has_time() {
            return Ok(());
        }
        // Writing the letter again reports why its file cannot be read, unless it was changed or taken back.
        let Ok(Some(content)) = content_of(workspace, channel, id, &transfer.topic) else {
            outbox::write_again(workspace, channel, &transfer.topic)?;
            return self.end_upload(channel, id, &transfer);
        };
        let reader = channel.peer.ok_or(ErrorCode::ConnectionsLinkGone)?.reading;
        loop {
            let piece = content.chunks(PIECE_BYTES).nth(transfer.next as usize);
            let name = piece_name(channel, id, transfer.next)?;
            let sealed = envelope::seal_piece(&name, piece.unwrap_or_default(), &channel.keys()?, &reader)?;
            let address = self.upload_address(channel, id, &transfer, &name)?;
            self.post.write(&address, &sealed)?;
            transfer.next += 1;
            if transfer.is_complete() {
                channel.outgoing.posted = None;
            }
            channel.active = workspace.clock.now();
            channel.outgoing.transfers.insert(id.to_owned(), transfer.clone());
            channel.save(workspace)?;
            if !can_upload(channel, id, &transfer) || !self.has_time() {
                return Ok(());
            }
        }
    }

    fn end_upload(&self, channel: &mut Channel, id: &str, transfer: &Transfer) -> Result<()> {
        self.delete(channel, Writer::Inviter, id, transfer.pieces)?;
        channel.outgoing.transfers.remove(id);
        channel.outgoing.posted = None;
        Ok(())
    }

    fn fetch(&self, channel: &mut Channel, id: &str, mut transfer: Transfer) -> Result<()> {
        let workspace = self.post.workspace;
        while can_fetch(channel, id, &transfer) && !transfer.is_complete() && self.has_time() {
            let name = piece_name(channel, id, transfer.next)?;
            let address = match self.own {
                Some(own) => own.address(Action::Get, Writer::Invited, &name)?,
                None => storage::public(&channel.link, &name)?,
            };
            let sealed = self.post.read(&address)?.unwrap_or_default();
            let author = channel.peer.ok_or(ErrorCode::ConnectionsLinkGone)?.signing;
            let piece = envelope::open_piece(&name, &sealed, &channel.keys()?.reading, &author);
            if let Some(piece) = piece.filter(|piece| piece.len() <= PIECE_BYTES) {
                let key = piece_key(&channel.partner, id, transfer.next);
                (workspace.local_store).put(PIECES_NAMESPACE, &key, &json!(encode_base64(&piece)))?;
                transfer.next += 1;
            } else {
                transfer.attempt = transfer.attempt.wrapping_add(1);
                channel.outgoing.posted = None;
            }
            channel.active = workspace.clock.now();
            channel.incoming.transfers.insert(id.to_owned(), transfer.clone());
            channel.save(workspace)?;
        }
        if transfer.is_complete() {
            self.delete(channel, Writer::Invited, id, transfer.pieces)?;
            inbox::note_arrival(workspace, channel, &transfer.topic, id)?;
            channel.incoming.transfers.remove(id);
        }
        Ok(())
    }

    /// Only the inviter deletes, since the storage is its own.
    fn delete(&self, channel: &Channel, writer: Writer, id: &str, pieces: u32) -> Result<()> {
        let Some(own) = self.own else { return Ok(()) };
        for piece in 0..pieces {
            let name = piece_name(channel, id, piece)?;
            self.post.delete(&own.address(Action::Delete, writer, &name)?)?;
        }
        Ok(())
    }

    /// Removes the pieces of a connection that has ended from the storage.
    pub fn abandon(&self, channel: &mut Channel) -> Result<()> {
        for (id, transfer) in channel.outgoing.transfers.clone() {
            self.end_upload(channel, &id, &transfer)?;
        }
        for (id, transfer) in channel.incoming.transfers.clone() {
            self.delete(channel, Writer::Invited, &id, transfer.pieces)?;
            inbox::forget(self.post.workspace, &channel.partner, &transfer.topic, &id)?;
            discard_pieces(self.post.workspace, &channel.partner, &id, transfer.pieces)?;
            channel.incoming.transfers.remove(&id);
        }
        Ok(())
    }
}

/// The content of an attachment whose pieces have all arrived.
pub(super) fn assemble(workspace: &Workspace, partner: &Subject, id: &str, attachment: &Attachment) -> Result<Vec<u8>> {
    let mut content = Vec::new();
    for piece in 0..attachment.pieces() {
        let stored = (workspace.local_store).get_as::<String>(PIECES_NAMESPACE, &piece_key(partner, id, piece))?;
        content.extend(decode_base64(&stored.ok_or(ErrorCode::DocumentsGone)?, "file")?);
    }
    Ok(content)
}

pub(super) fn discard_pieces(workspace: &Workspace, partner: &Subject, id: &str, pieces: u32) -> Result<()> {
    let keys = (0..pieces).map(|piece| piece_key(partner, id, piece));
    Ok(workspace.local_store.delete_all(PIECES_NAMESPACE, keys)?)
}
