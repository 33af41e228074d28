//! Counts on Home the products whose certificates have lapsed or soon will.

use super::query::{self, WARNING_DAYS};
use super::tickets;
use super::types::RequirementState::{self, Expired, Expiring, Revoked, Upcoming};
use super::types::{ConformityRules, GoodsConformity};
use base::error::{ErrorCode, Result};
use chrono::{Datelike as _, Days, NaiveDate};
use formats::day::Day;
use systems::SubjectType;
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::home_types::Home;
use workspace::hooks::system::HomeColumn;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::read_model::{Derivation, Role};

/// Indexes our products under the code of their warning, the earliest first. An entry's data is the day concerned.
const WARNED: Role = Role::new("conformity-warning", &[SubjectType::Product]);

/// The code of each warning, the states of a requirement that raise it, and its column on Home.
const WARNINGS: [(&str, [RequirementState; 2], HomeColumn); 2] = [
    ("conformity-lost", [Expired, Revoked], HomeColumn::Now),
    ("conformity-ending", [Expiring, Upcoming], HomeColumn::Watch),
];

fn date_of(day: Day) -> Option<NaiveDate> {
    day.to_string().parse().ok()
}

/// Lists one of our active products under its warnings.
pub(crate) fn derive(derivation: &Derivation<'_>) -> Result<()> {
    let Derivation {
        workspace,
        subject,
        row,
        ..
    } = *derivation;
    let is_active = derivation.is_ours() && !row.is_out_of_use();
    // A product whose only record is its definition has no certificate.
    if !is_active || workspace.node.entry(subject)?.is_none_or(|entry| entry.count == 1) {
        return Ok(());
    }
    let rules = match query::rules::load(workspace) {
        // The firm's rules have not reached this computer, so nothing can be judged yet.
        Err(error) if error.code == ErrorCode::DetailsNotHere => return Ok(()),
        rules => rules?,
    };
    let today = query::day_of(workspace.clock.now());
    let mut report = query::assess_under(workspace, &rules, std::slice::from_ref(subject), None, today)?;
    let Some(goods) = report.goods.pop() else { return Ok(()) };
    for (code, states, _) in WARNINGS {
        let requirements = goods.markets.iter().flat_map(|market| &market.requirements);
        let flagged = requirements.filter(|requirement| states.contains(&requirement.state));
        if let Some(day) = flagged.map(|requirement| requirement.day).min() {
            let rank = day.and_then(date_of).map_or(0, |date| date.num_days_from_ce());
            derivation.relate_ranked(WARNED, code, rank.into(), day.map(String::from));
        }
    }
    watch_days(derivation, &rules.0, &goods);
    Ok(())
}

/// Has the product derived again whenever the start or end of a certificate or rule may change its warnings: when the
/// time of warning begins, when the day itself begins, and when it ends.
fn watch_days(derivation: &Derivation<'_>, rules: &ConformityRules, goods: &GoodsConformity) {
    let mut limits = Vec::new();
    for held in &goods.certificates {
        limits.extend([held.terms.valid_from, held.terms.valid_until]);
    }
    for rule in rules.pack.rules.iter().filter(|rule| rule.covers(goods.hs.as_deref())) {
        limits.extend([rule.from, rule.until]);
    }
    for date in limits.into_iter().flatten().filter_map(date_of) {
        for days_before in [WARNING_DAYS + 1, 1, 0] {
            derivation.is_day_past(date.checked_sub_days(Days::new(days_before)).unwrap_or(date));
        }
    }
}

/// Adds the products whose certificates have lapsed or soon will, and the open tickets.
pub fn add_home_entries(workspace: &Workspace, home: &mut Home) -> Result<()> {
    tickets::add_home_entries(workspace, home)?;
    for (code, _, column) in WARNINGS {
        let mut page = WARNED.page(workspace, code, 0, 1)?;
        let Some(first) = page.rows.pop() else { continue };
        let only_product = if page.total == 1 {
            Some(names::row(workspace, &first.subject)?)
        } else {
            None
        };
        let values = [
            ("count", page.total.to_string()),
            ("day", first.data.unwrap_or_default()),
        ];
        home.column(column).push(home_entry(code, only_product, None, &values));
    }
    Ok(())
}
