//! Warns where a supplier's HS code or net mass contradicts ours. A file never changes our product.

use super::advice::Product;
use super::intake::Intake;
use super::links::{CustomsData, Links};
use base::error::{ErrorCode, Result, UserError};
use goods::supply_chain::foreign_keys::own_subject;
use ledger::{DAY_MILLIS, Subject};
use systems::{State, SubjectType};
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::system::HomeColumn;
use workspace::query::names::number_of;
use workspace::read_model::Derivation;
use workspace::reads::if_on_this_device;

/// How long Home shows a difference. Our value may differ on purpose, so the entry expires.
const ON_HOME_MILLIS: i64 = 30 * DAY_MILLIS;

impl CustomsData {
    fn differences(&self, product: &Subject, state: Option<&State>) -> Vec<UserError> {
        let Some(State::Product(ours)) = state else {
            return Vec::new();
        };
        let mut found = Vec::new();
        if let Some((stated, own)) = self.hs.as_ref().zip(ours.hs.as_ref())
            && stated != own
        {
            let warning = ErrorCode::PartnerFileProductCode.with("number", number_of(product));
            found.push(warning.with("value", stated).with("ours", own));
        }
        if let Some((stated, own)) = self.net_grams.zip(ours.net_grams)
            && stated != own
            // The net mass is per unit, so it is comparable only for the same unit.
            && self.unit == ours.unit
        {
            let warning = ErrorCode::PartnerFileProductMass.with("number", number_of(product));
            found.push(warning.with("value", stated).with("ours", own));
        }
        found
    }
}

/// Warns the first time that a supplier states values which differ from ours, and stores them for Home.
pub(super) fn compare(intake: &mut Intake<'_>, theirs: &Product, number: &str) -> Result<()> {
    let workspace = intake.plan.after();
    let ours = own_subject(workspace, SubjectType::Product, number)?;
    let stated = CustomsData {
        hs: theirs.hs.clone(),
        net_grams: theirs.net_grams,
        unit: theirs.unit,
    };
    let found = stated.differences(&ours, workspace.pending().state(&ours)?.as_deref());
    let differing = (!found.is_empty()).then_some(stated);
    let mut link = intake.stored_link(&ours)?;
    if link.customs_data == differing {
        return Ok(());
    }
    intake.report.warnings.extend(found);
    link.customs_data = differing;
    link.as_of = Some(workspace.clock.now());
    intake.store_link(&ours, link, None)
}

/// Whether a warning is one of [`compare`].
pub(super) fn is_difference(warning: &UserError) -> bool {
    warning.code == ErrorCode::PartnerFileProductCode || warning.code == ErrorCode::PartnerFileProductMass
}

/// Lists the recent differences of a product on Home.
pub(super) fn derive(derivation: &Derivation<'_>) -> Result<()> {
    let links = if_on_this_device(Links::read(derivation.workspace, derivation.subject))?.unwrap_or_default();
    for (stated, since) in links
        .by
        .into_values()
        .filter_map(|link| link.customs_data.zip(link.as_of))
    {
        if derivation.is_past(since.plus_millis(ON_HOME_MILLIS)) {
            continue;
        }
        let state = derivation.pending.state(derivation.subject)?;
        for difference in stated.differences(derivation.subject, state.as_deref()) {
            let is_code = difference.code == ErrorCode::PartnerFileProductCode;
            let code = if is_code {
                "supplier-hs-code"
            } else {
                "supplier-net-mass"
            };
            let mut entry = home_entry(code, None, Some(since.to_string()), &[]);
            entry.values = difference.values;
            derivation.add_news(HomeColumn::Watch, entry);
        }
    }
    Ok(())
}
