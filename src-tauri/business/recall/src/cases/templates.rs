//! Standard wordings of common risks in all three languages, so that a customer can read a letter that its supplier
//! could not have written.

use super::types::RecallTemplate;
use base::error::Result;
use base::i18n::{Language, translate};
use goods::supply_chain::recalls::recall_cases;
use goods::supply_chain::recalls::recall_types::RecallTerms;
use std::collections::BTreeSet;
use systems::shared::goods::LocalText;
use systems::supply_chain::records::{Hazard, RecallRemedy};
use workspace::open_ledger::Workspace;
use workspace::reads::if_on_this_device;

/// The codes of the messages `recall.risk.CODE` and `recall.reason.CODE`.
pub(super) const RISKS: [(&str, Hazard); 8] = [
    ("shock", Hazard::Serious),
    ("fire", Hazard::Serious),
    ("chemical", Hazard::Serious),
    ("choking", Hazard::Serious),
    ("contamination", Hazard::Serious),
    ("injury", Hazard::Serious),
    ("requirements", Hazard::Other),
    ("quality", Hazard::Quality),
];

fn message(key: &str) -> LocalText {
    let text = |language| Some(translate(language, key, &[]));
    LocalText {
        en: text(Language::En),
        zh: text(Language::Zh),
        de: text(Language::De),
    }
}

/// The terms to propose for each risk, with the contact of our last recall, or the one that our shops share.
pub(crate) fn templates(workspace: &Workspace) -> Result<Vec<RecallTemplate>> {
    let last = recall_cases::all(workspace)?.pop();
    let shops = if_on_this_device(trade::consumers::shops(workspace))?.unwrap_or_default();
    let mut of_shops = BTreeSet::from_iter(shops.into_iter().filter_map(|(_, shop)| shop.contact));
    let shared = if of_shops.len() == 1 {
        of_shops.pop_first()
    } else {
        None
    };
    let contact = last
        .map(|case| case.details.terms.contact)
        .or(shared)
        .unwrap_or_default();
    let template = |(risk, hazard): (&str, Hazard)| RecallTemplate {
        risk: risk.to_owned(),
        terms: RecallTerms {
            hazard,
            reason: message(&format!("recall.reason.{risk}")),
            instruction: message(match hazard {
                Hazard::Quality => "recall.instruction.quality",
                Hazard::Serious | Hazard::Other => "recall.instruction.safety",
            }),
            remedies: vec![RecallRemedy::Replacement, RecallRemedy::Refund],
            contact: contact.clone(),
        },
    };
    Ok(RISKS.map(template).into())
}
