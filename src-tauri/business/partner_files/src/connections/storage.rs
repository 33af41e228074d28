//! Where letters lie in the inviter's storage, and the addresses at which each side reaches them.

use super::HOUR_MILLIS;
use super::channel::Channel;
use super::link::InvitationLink;
use super::mailbag::Upload;
use super::post::{Address, PUT_BINARY, Post};
use base::error::{ErrorCode, Result, UserError};
use goods::passport::storage::access::{Action, LONGEST_VALIDITY};
use goods::passport::storage::errors::s3_code;
use goods::passport::storage::letters::LetterStorage;
use goods::passport::storage::types::StorageSetting;
use ledger::{DAY_MILLIS, Hash, Time};
use membership::parties::mandates::require_root;
use node::transport::WebUrl;
use workspace::open_ledger::Workspace;

/// How long a presigned address holds.
pub(super) const VALIDITY_MILLIS: i64 = LONGEST_VALIDITY.as_secs().cast_signed() * 1000;
/// Addresses are signed ahead for about two months, so that a partner can write while the inviter is on holiday.
const UPLOADS_AHEAD: i64 = 10;
/// They overlap by a day, since the two firms' clocks differ.
const UPLOAD_STEP_MILLIS: i64 = VALIDITY_MILLIS - DAY_MILLIS;

/// Who writes a file. Only the inviter's files need to be publicly readable.
#[derive(Clone, Copy)]
pub(super) enum Writer {
    Inviter,
    Invited,
}

fn path(writer: Writer, name: &Hash) -> String {
    match writer {
        Writer::Inviter => format!("letters/out/{name}.bin"),
        Writer::Invited => format!("letters/in/{name}.bin"),
    }
}

/// An address in the inviter's storage. A loopback address is accepted only if the link itself has one.
pub(super) fn foreign(link: &InvitationLink, url: &str) -> Result<Address<'static>> {
    let is_local_link = WebUrl::parse(&link.public).is_some_and(|public| public.is_loopback());
    let url = WebUrl::parse(url).filter(|url| is_local_link || !url.is_loopback());
    Ok(Address {
        url: url.ok_or(ErrorCode::ConnectionsBadLink)?,
        refusal: Box::new(|response| {
            let cause = s3_code(&response.body).map_or_else(|| format!("HTTP {}", response.status), str::to_owned);
            ErrorCode::ConnectionsRefused.with("what", cause)
        }),
    })
}

/// Where anybody reads a file of the inviter.
pub(super) fn public(link: &InvitationLink, name: &Hash) -> Result<Address<'static>> {
    foreign(link, &format!("{}/{}", link.public, path(Writer::Inviter, name)))
}

/// The presigned upload address to use now. One that began at least 12 hours ago is preferred, since clocks differ.
pub(super) fn current_upload(uploads: &[Upload], now: Time) -> Result<&Upload> {
    let has_begun = |upload: &&Upload| upload.from <= now.plus_millis(-12 * HOUR_MILLIS);
    let upload = uploads.iter().rfind(has_begun).or(uploads.first());
    let upload = upload.filter(|upload| now < upload.from.plus_millis(VALIDITY_MILLIS));
    Ok(upload.ok_or(ErrorCode::ConnectionsInviterAway)?)
}

/// When the addresses that are signed today begin to hold, so that a partner whose clock is behind can use them.
pub(super) fn yesterday(now: Time) -> Time {
    now.plus_millis(-(now.millis() % DAY_MILLIS) - DAY_MILLIS)
}

/// Our own storage.
pub(super) struct Own {
    storage: LetterStorage,
}

impl Own {
    pub fn open(workspace: &Workspace) -> Result<Self> {
        let storage = LetterStorage::open(workspace)?.ok_or(ErrorCode::ConnectionsNoStorage)?;
        Ok(Self { storage })
    }

    /// `None` if the partner has invited us.
    pub fn of(workspace: &Workspace, channel: &Channel) -> Result<Option<Self>> {
        let Some(location) = &channel.own_storage else {
            return Ok(None);
        };
        let own = Self::open(workspace)?;
        if own.location() != *location {
            return Err(ErrorCode::ConnectionsOtherStorage.with("url", location));
        }
        Ok(Some(own))
    }

    pub fn location(&self) -> String {
        self.storage.access.location()
    }

    pub fn address(&self, action: Action, writer: Writer, name: &Hash) -> Result<Address<'_>> {
        Ok(Address {
            url: self.storage.access.sign_now(action, &path(writer, name))?,
            refusal: Box::new(|response| self.storage.access.refusal(response)),
        })
    }

    /// An address of the invited firm's file that this firm may use for a week.
    pub fn grant(&self, action: Action, name: &Hash, from: Time) -> Result<Upload> {
        let url = self
            .storage
            .access
            .sign_from(action, &path(Writer::Invited, name), from)?;
        Ok(Upload {
            from,
            url: url.as_str().to_owned(),
        })
    }

    /// The addresses for the invited firm's mailbag. They are the same all day.
    pub fn uploads(&self, name: &Hash, now: Time) -> Result<Vec<Upload>> {
        let starts = (0..UPLOADS_AHEAD).map(|step| yesterday(now).plus_millis(step * UPLOAD_STEP_MILLIS));
        starts.map(|from| self.grant(PUT_BINARY, name, from)).collect()
    }

    pub fn delete_both(&self, post: &Post<'_>, name: &Hash) -> Result<()> {
        post.delete(&self.address(Action::Delete, Writer::Inviter, name)?)?;
        post.delete(&self.address(Action::Delete, Writer::Invited, name)?)
    }

    /// Sends a file each way, and returns a link with the public address at which ours was read.
    pub fn test(&self, post: &Post<'_>) -> Result<InvitationLink> {
        let name = Hash(node::random()?);
        let tested = self.round_trip(post, &name);
        let deleted = self.delete_both(post, &name);
        tested.and_then(|link| deleted.map(|()| link))
    }

    fn round_trip(&self, post: &Post<'_>, name: &Hash) -> Result<InvitationLink> {
        let content = name.to_string();
        let has_content = |read: Option<Vec<u8>>| read.is_some_and(|bytes| bytes == content.as_bytes());
        for writer in [Writer::Inviter, Writer::Invited] {
            post.write(&self.address(PUT_BINARY, writer, name)?, &content)?;
        }
        if !has_content(post.read(&self.address(Action::Get, Writer::Invited, name)?)?) {
            return Err(ErrorCode::StorageDenied.at("access_key").with("url", self.location()));
        }
        // The bucket's own address comes first: it has no cache, and outlasts a change of the website's domain.
        for address in [Some(self.location()), self.storage.base_url.clone()]
            .into_iter()
            .flatten()
        {
            let link = InvitationLink {
                public: address,
                secret: Hash(node::random()?),
            };
            if post.read(&public(&link, name)?).is_ok_and(has_content) {
                return Ok(link);
            }
        }
        Err(self.not_public())
    }

    pub fn not_public(&self) -> UserError {
        let url = self.storage.base_url.clone().unwrap_or_else(|| self.location());
        ErrorCode::ConnectionsNotPublic.with("url", url)
    }
}

/// Tests a storage, and keeps letters there from now on.
pub(super) fn connect(workspace: &Workspace, setting: &StorageSetting, secret: Option<&str>) -> Result<()> {
    require_root(workspace)?;
    let own = Own {
        storage: LetterStorage::typed(workspace, setting, secret)?,
    };
    own.test(&Post::for_call(workspace))?;
    own.storage.save(workspace)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn some_address_holds_at_every_hour_of_two_months_and_none_after() {
        let start = Time::from_millis(20_000 * DAY_MILLIS).unwrap();
        let upload = |step: i64| Upload {
            from: start.plus_millis(step * UPLOAD_STEP_MILLIS),
            url: String::new(),
        };
        let uploads = Vec::from_iter((0..UPLOADS_AHEAD).map(upload));
        for hour in 24..61 * 24 {
            let now = start.plus_millis(hour * HOUR_MILLIS);
            assert!(current_upload(&uploads, now).is_ok_and(|upload| upload.from < now));
        }
        assert!(current_upload(&uploads, start.plus_millis(61 * DAY_MILLIS)).is_err());
    }
}
