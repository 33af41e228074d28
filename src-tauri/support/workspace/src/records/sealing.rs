//! Replaces the unknown places and the free text of a new record by tokens.

use super::texts;
use crate::open_ledger::Workspace;
use base::error::Result;
use formats::gazetteer;
use ledger::Hash;
use std::collections::BTreeMap;
use systems::Payload;
use systems::sealed_texts::{self, Sealable, SealedText, is_token};

/// How the ledger already has the texts with which rules may compare a new record's: as a token or, if they were signed
/// before rule set 6, in clear.
#[derive(Default)]
pub(super) struct SignedForms(BTreeMap<String, String>);

impl SignedForms {
    /// Notes a token or a text as it was signed. Of two forms of one text the first counts.
    pub(super) fn add(&mut self, workspace: &Workspace, signed: &str) -> Result<()> {
        let sealed = is_token(signed).then(|| texts::find(workspace, signed)).transpose()?;
        let text = sealed.flatten().map_or_else(|| signed.to_owned(), |sealed| sealed.text);
        self.0.entry(text).or_insert_with(|| signed.to_owned());
        Ok(())
    }
}

/// Whether a member is sealed. A town, port or country tells nothing of a firm or person; any other name may.
fn is_secret(member: &Sealable<'_>) -> bool {
    match member {
        Sealable::Place(place) => !gazetteer::knows_name(place),
        Sealable::Text(text) => !text.is_empty(),
    }
}

/// Whether [`seal`] has anything to do.
pub(super) fn has_secrets(payload: &mut Payload) -> bool {
    sealed_texts::sealable(payload).iter().any(is_secret)
}

/// Seals a payload and returns the texts behind its tokens. A text keeps the token that it has on this device.
pub(super) fn seal(workspace: &Workspace, payload: &mut Payload, forms: &SignedForms) -> Result<Vec<SealedText>> {
    let mut listed = BTreeMap::new();
    for mut member in sealed_texts::sealable(payload).into_iter().filter(is_secret) {
        let signed = signed_form(workspace, member.text(), forms)?;
        if !is_token(&signed) {
            continue;
        }
        member.text().clone_from(&signed);
        // Without it, the token was taken over from a record that we cannot read.
        let Some(mut sealed) = texts::find(workspace, &signed)? else {
            continue;
        };
        if let Sealable::Place(place) = member
            && let Some(point) = place.point.take()
        {
            sealed.point = Some(point);
            texts::remember(workspace, sealed.clone());
        }
        listed.insert(signed, sealed);
    }
    Ok(listed.into_values().collect())
}

fn signed_form(workspace: &Workspace, text: &str, forms: &SignedForms) -> Result<String> {
    if is_token(text) {
        return Ok(text.to_owned());
    }
    if let Some(signed) = forms.0.get(text) {
        return Ok(signed.clone());
    }
    if let Some(token) = texts::token_of(workspace, text)? {
        return Ok(token);
    }
    let sealed = SealedText {
        point: None,
        salt: Hash(node::random()?),
        text: text.to_owned(),
    };
    let token = sealed.token();
    texts::remember(workspace, sealed);
    Ok(token)
}
