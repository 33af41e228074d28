//! Reads what disclosures say of goods: the view of a withheld lot or item, and recalls as the screens show them.

use crate::open_ledger::Workspace;
use base::convert::in_language;
use base::error::Result;
use base::i18n::{Language, translate};
use ledger::{Subject, Time};
use serde_json::json;
use systems::projection::{AttestedMaterial, AttestedNotice, DisclosedGoods};
use systems::shared::goods::LocalText;
use systems::shared::places::country_name;
use systems::supply_chain::records::Hazard;
use systems::supply_chain::view::RecallView;
use systems::{HasSubjectType, SubjectType};

/// Where the local store holds the time up to which all current disclosures were found unchanged.
const CHECKED_KEY: (&str, &str) = ("disclosures-checked", "until");

/// Notes that no disclosure which counts as current had changed at this time.
pub fn note_checked(workspace: &Workspace, until: Time) -> Result<()> {
    Ok(workspace.local_store.put(CHECKED_KEY.0, CHECKED_KEY.1, &json!(until))?)
}

/// What is known of a lot or item whose records are withheld; `None` for any other subject.
pub fn view(workspace: &Workspace, subject: &Subject) -> Result<Option<DisclosedGoods>> {
    let Some(mut goods) = workspace.node.disclosed_goods(subject)? else {
        return Ok(None);
    };
    if subject.is_a(SubjectType::Lot) {
        goods.number = super::names::shown_number(&workspace.pending(), subject)?;
    }
    goods.maker = opened_maker(workspace, subject)?.unwrap_or(goods.maker);
    // Goods that only a listing cites are not checked in every round.
    if goods.current && !workspace.node.derived_from(subject)?.is_empty() {
        let checked = workspace.local_store.get(CHECKED_KEY.0, CHECKED_KEY.1)?;
        goods.as_of = goods
            .as_of
            .max(checked.and_then(|time| base::json::from_value(time).ok()));
    }
    Ok(Some(goods))
}

/// The name of the unlisted owner of goods, if it has been opened to us. No statement has it.
pub fn opened_maker(workspace: &Workspace, goods: &Subject) -> Result<Option<LocalText>> {
    let Some(owner) = goods.owner() else { return Ok(None) };
    let opened = workspace.node.opened_name(&Subject::party(&owner))?;
    Ok(opened.map(|opened| opened.name))
}

/// The recalls that affect disclosed goods, each with the recalled subject. A hidden one counts as their lot's.
pub fn recalls(goods: &DisclosedGoods) -> Vec<(String, RecallView)> {
    let lot = goods.facts.as_ref().and_then(|facts| facts.lot.as_ref());
    let with_source = |notice: &AttestedNotice| {
        let source = notice.names.first().or(lot).unwrap_or(&goods.subject);
        (source.to_string(), recall_view(notice))
    };
    goods.recalls().map(with_source).collect()
}

/// A recall notice as a recall. A hidden one has an empty `record`, and texts that say what is known instead.
pub fn recall_view(notice: &AttestedNotice) -> RecallView {
    let reason = |language| match &notice.material {
        Some(material) => {
            let material = material_text(material, language);
            translate(language, "disclosed.hidden-recall-of", &[("material", &material)])
        }
        None => translate(language, "disclosed.hidden-recall", &[]),
    };
    let instruction = |language| translate(language, "disclosed.hidden-recall-advice", &[]);
    RecallView {
        record: notice.record.map(|record| record.to_string()).unwrap_or_default(),
        hazard: notice.hazard.unwrap_or(Hazard::Other),
        reason: notice.reason.clone().unwrap_or_else(|| in_each_language(reason)),
        instruction: (notice.instruction.clone()).unwrap_or_else(|| in_each_language(instruction)),
        since: notice.since.to_string(),
    }
}

/// A kind of input by its name, or else by its tariff heading, with its origin.
pub fn material_text(material: &AttestedMaterial, language: Language) -> String {
    let what = match (&material.name, &material.hs) {
        (Some(name), _) => in_language(name, language).to_owned(),
        (None, Some(hs)) => translate(language, "disclosed.material-hs", &[("hs", hs)]),
        (None, None) => translate(language, "disclosed.material-unnamed", &[]),
    };
    match material.origin.as_deref().and_then(country_name) {
        Some(country) => {
            let values = [("what", what.as_str()), ("country", in_language(&country, language))];
            translate(language, "disclosed.material-from", &values)
        }
        None => what,
    }
}

fn in_each_language(text: impl Fn(Language) -> String) -> LocalText {
    LocalText {
        en: Some(text(Language::En)),
        zh: Some(text(Language::Zh)),
        de: Some(text(Language::De)),
    }
}
