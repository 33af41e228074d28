//! The text that an inviter sends: where its storage is read, and the secret that finds and opens the invitation. Its
//! form is `sealroad-partner:<address in base64>.<secret in hex>`.

use base::error::{ErrorCode, Result};
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use ledger::Hash;
use node::transport::WebUrl;
use serde::{Deserialize, Serialize};
use std::fmt;

const PREFIX: &str = "sealroad-partner:";
const SECRET_DIGITS: usize = 64;

#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub(super) struct InvitationLink {
    /// The public address of the storage's folder, without a closing slash.
    pub public: String,
    pub secret: Hash,
}

impl InvitationLink {
    /// Finds the link in a message, whose lines a mail program may have broken and quoted.
    pub fn parse(message: &str) -> Result<Self> {
        let text: String = message.split(|one: char| one.is_whitespace() || one == '>').collect();
        let mut candidates = text.split(PREFIX).skip(1);
        let link = candidates.find_map(|rest| {
            let (address, rest) = rest.split_once('.')?;
            let public = String::from_utf8(URL_SAFE_NO_PAD.decode(address).ok()?).ok()?;
            let secret = rest.get(..SECRET_DIGITS)?.parse().ok()?;
            WebUrl::parse(&public).map(|_| Self { public, secret })
        });
        link.ok_or_else(|| ErrorCode::ConnectionsBadLink.at("link"))
    }

    /// The name of the invitation and of its answer in the storage.
    pub fn name(&self) -> Hash {
        Hash::of_parts(&[b"invitation", self.secret.as_bytes()])
    }
}

impl fmt::Display for InvitationLink {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{PREFIX}{}.{}", URL_SAFE_NO_PAD.encode(&self.public), self.secret)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_link_is_found_in_a_message_but_not_in_part() {
        let link = InvitationLink {
            public: "https://lamps.cos.ap-hongkong.myqcloud.com/trade".to_owned(),
            secret: Hash([7; 32]),
        };
        let text = link.to_string();
        let (first_line, second_line) = text.split_at(76);
        for message in [
            text.clone(),
            format!("链接以 {PREFIX} 开头。{text}谢谢"),
            format!("Hello,\r\n{first_line}\r\n{second_line} accept it."),
            format!("> {first_line}\n> {second_line}"),
        ] {
            assert!(InvitationLink::parse(&message).is_ok_and(|found| found == link));
        }
        for message in ["", first_line, second_line, &text[..text.len() - 1]] {
            assert!(InvitationLink::parse(message).is_err());
        }
    }
}
