//! Numbers the documents and partners that a file creates. Two computers that import the same file while offline derive
//! the same number, so their records conflict and the document is not entered twice.

use super::advice::Firm;
use super::file::PartnerFile;
use base::convert::any_language;
use base::error::Result;
use goods::supply_chain::foreign_keys::own_subject;
use ledger::{Hash, Subject};
use membership::parties::new_partner::new_partner;
use serde_json::json;
use systems::parties::records::{Role, Visibility};
use systems::parties::sealed;
use systems::shared::goods::LocalText;
use systems::{Payload, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::numbering;
use workspace::records::compose::PrivateValues;
use workspace::signing::plan::Plan;

/// Without vowels, so that they spell no word.
const LETTERS: &[u8] = b"BCDFGHJKLMNPQRSTVWXZ";

/// Hashes `source` again and again until `spell` turns the hash into an unused number.
fn derived(
    workspace: &Workspace,
    subject_type: SubjectType,
    source: &str,
    spell: impl Fn(&Hash) -> String,
) -> Result<String> {
    let mut hash = Hash::of(format!("number {} {source}", workspace.party()).as_bytes());
    while workspace
        .pending()
        .state(&own_subject(workspace, subject_type, &spell(&hash))?)?
        .is_some()
    {
        hash = Hash::of(hash.as_bytes());
    }
    Ok(spell(&hash))
}

pub(super) fn is_only_computer(workspace: &Workspace) -> Result<bool> {
    Ok(numbering::own_letter(workspace)?.is_none() && numbering::other_letters(workspace)?.is_empty())
}

/// The next of the series in a firm with one computer; otherwise one like `IN-KFQXBT`.
pub(super) fn document(workspace: &Workspace, subject_type: SubjectType, prefix: &str, source: &str) -> Result<String> {
    if is_only_computer(workspace)? {
        return numbering::next_number(workspace, subject_type, prefix);
    }
    let letter = |byte: &u8| char::from(LETTERS[usize::from(*byte) % LETTERS.len()]);
    derived(workspace, subject_type, source, |hash| {
        format!(
            "{prefix}-{}",
            hash.as_bytes().iter().take(6).map(letter).collect::<String>()
        )
    })
}

/// The id of a new partner. Only those who have a file of this sender for us can work it out.
fn partner_id(workspace: &Workspace, file: &PartnerFile, name: &LocalText) -> Result<String> {
    let source = format!("{} {} {}", file.network, file.audience, json!(name));
    derived(workspace, SubjectType::Partner, &source, |hash| {
        sealed::partner_id(std::array::from_fn(|at| hash.as_bytes()[at]))
    })
}

pub(super) fn add_partner(plan: &mut Plan, file: &PartnerFile, firm: &Firm, role: Role) -> Result<Subject> {
    let id = partner_id(plan.after(), file, &firm.name)?;
    let subject = own_subject(plan.after(), SubjectType::Partner, &id)?;
    let mut named = new_partner(any_language(&firm.name), role, firm.country.clone());
    named.id = Some(id);
    named.profile.visibility = Some(Visibility::Unlisted);
    named.profile.name = firm.name.clone();
    named.profile.address = firm.address.clone();
    named.profile.identifiers.clone_from(&firm.identifiers);
    plan.add(vec![(Payload::PartnerNamed(named), PrivateValues::new())])?;
    Ok(subject)
}
