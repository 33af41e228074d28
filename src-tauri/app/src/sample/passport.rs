//! Completes the passport of the sample's travelled goods: a data sheet, and the statements of its witnesses.

use super::script_resolver;
use base::error::{Result, UserError};
use base::i18n::Language;
use goods::data_sheets::types::DataSheetChange;
use goods::passport::types::PassportPermissions;
use goods::passport::{partners, witnesses};
use partner_files::members::statements::WitnessMail;
use serde::Deserialize;
use std::collections::BTreeMap;
use systems::shared::goods::PartyRef;
use workspace::open_ledger::{Identity, Workspace};

const AGREED: PassportPermissions = PassportPermissions {
    witnesses: Some(true),
    restricted_values: None,
};

/// `assets/sample/passport.json`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Script {
    brand: String,
    product: String,
    data_sheet: DataSheetChange,
    /// Each witness, with the subject from which its statement follows.
    witnesses: BTreeMap<String, String>,
    /// The subjects that the statements are about.
    about: Vec<String>,
}

/// The sample has no mailbox, so each firm's statements are handed over directly. They say what has happened so far.
pub fn complete_passport(workspace: &Workspace) -> Result<()> {
    let script: Script =
        serde_json::from_str(include_str!("../../../../assets/sample/passport.json")).map_err(UserError::bad_reply)?;
    let resolver = script_resolver(workspace, workspace.clock.now(), BTreeMap::new());
    let before = workspace.identity();
    let act_as = |name: &str| {
        let party = resolver.party(name)?;
        let key = name.to_owned();
        workspace.switch_identity(Identity { party, key });
        Ok::<_, UserError>(party)
    };
    let brand = resolver.party(&script.brand)?;
    let mut mails = Vec::new();
    for (name, ground) in &script.witnesses {
        let witness = act_as(name)?;
        partners::save(workspace, &PartyRef::Party(brand), AGREED)?;
        mails.extend(WitnessMail::of(workspace, &resolver.subject(ground)?)?.map(|mail| (witness, mail)));
    }
    act_as(&script.brand)?;
    for (witness, mail) in mails {
        partners::save(workspace, &PartyRef::Party(witness), AGREED)?;
        mail.keep(workspace, witness)?;
    }
    for about in &script.about {
        witnesses::publish(workspace, &resolver.subject(about)?)?;
    }
    goods::data_sheets::save(workspace, &script.product, None, script.data_sheet, Language::En)?;
    workspace.switch_identity(before);
    Ok(())
}
