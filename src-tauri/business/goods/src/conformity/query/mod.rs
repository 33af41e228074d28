//! Assesses whether goods have the certificates that a market requires on a day.
//!
//! A *market* is a group of countries, such as the EU. Each of its rules that covers the goods' HS code is a
//! *requirement*, which is met by a certificate, a complete data sheet or an exemption.

pub(crate) mod certificates;
pub mod claims;
pub mod rules;

use super::types::{
    ConformityQuery, ConformityReport, ConformityRule, ConformityRules, ConformityStatus, GoodsCertificate,
    GoodsConformity, GoodsRequirement, MarketConformity, RequirementState,
};
use crate::data_sheets::missing_attributes;
use crate::supply_chain::goods::Goods;
use crate::supply_chain::lots::making::country_of;
use base::error::{ErrorCode, Result};
use formats::day::Day;
use ledger::{Subject, Time};
use node::RowQuery;
use rules::Choices;
use std::collections::BTreeSet;
use systems::marketplace::state::Validity;
use systems::shared::places::country_name;
use systems::{HasSubjectType, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::shipments::shipment_view;

/// How long before an expiry or a new rule the warning begins.
pub(super) const WARNING_DAYS: u64 = 90;
/// The most products or lots in one report.
const MAX_GOODS: usize = 20_000;

/// The local day of a time.
pub(crate) fn day_of(time: Time) -> Day {
    Day::local(time)
}

/// Whether a day is past, or within the time of warning.
fn is_near(later: Day, day: Day) -> bool {
    later <= day || later.days_between(day) <= WARNING_DAYS
}

/// Our active products, by number.
pub fn own_products(workspace: &Workspace) -> Result<Vec<Subject>> {
    let query = RowQuery {
        type_filter: vec![SubjectType::Product],
        by: workspace.party().to_string(),
        chip: "active".to_owned(),
        sort: "number".to_owned(),
        limit: u32::MAX,
        ..RowQuery::default()
    };
    let rows = workspace.node.rows(&query)?.rows;
    Ok(rows.into_iter().map(|row| row.subject).collect())
}

/// The certificates of a product, or of a lot and its product, as they stand today.
pub fn certificates_of(workspace: &Workspace, subject: &Subject) -> Result<Vec<GoodsCertificate>> {
    Goods::read(workspace, subject)?.certificates(workspace, day_of(workspace.clock.now()))
}

/// Assesses the goods of a query: those that it names, or else all our products. A single shipment stands for its lots,
/// which are assessed for its destination on the day of arrival.
pub(crate) fn report(workspace: &Workspace, query: &ConformityQuery) -> Result<ConformityReport> {
    if query.subjects.len() > MAX_GOODS {
        return Err(ErrorCode::ConformityTooMany.with("most", MAX_GOODS));
    }
    let named = query
        .subjects
        .iter()
        .map(|text| crate::supply_chain::goods::resolve(workspace, text));
    let named: Vec<Subject> = named.collect::<Result<_>>()?;
    let mut day = day_of(workspace.clock.now());
    let mut market = query.market.clone();
    let subjects = match named.as_slice() {
        [] => own_products(workspace)?,
        [shipment] if shipment.is_a(SubjectType::Shipment) => {
            let view = shipment_view(&workspace.pending(), shipment)?;
            let last = view.legs.last();
            market = market.or_else(|| country_of(&last?.to));
            let expected = view.expected.as_deref().and_then(|time| time.parse::<Time>().ok());
            if let Some(arrival) = expected.or(last.and_then(|leg| leg.arrives)) {
                day = day.max(day_of(arrival));
            }
            let contents = view.packages.iter().flat_map(|package| &package.contents);
            lots_of(workspace, contents.map(|content| &content.subject).collect())?
        }
        all => all.to_vec(),
    };
    assess(workspace, &subjects, market.as_deref(), query.day.unwrap_or(day))
}

/// The lots of packed goods, each once. An item whose lot is unknown stands for itself.
fn lots_of(workspace: &Workspace, packed: BTreeSet<&Subject>) -> Result<Vec<Subject>> {
    let mut lots = BTreeSet::new();
    for goods in packed {
        let lot = if goods.is_a(SubjectType::Item) {
            crate::supply_chain::goods::link(workspace, goods, SubjectType::Lot)?
        } else {
            None
        };
        lots.insert(lot.unwrap_or_else(|| goods.clone()));
    }
    Ok(lots.into_iter().collect())
}

/// Assesses products and lots for a market or country, or else for the firm's markets.
pub(crate) fn assess(
    workspace: &Workspace,
    subjects: &[Subject],
    market: Option<&str>,
    day: Day,
) -> Result<ConformityReport> {
    assess_under(workspace, &rules::load(workspace)?, subjects, market, day)
}

/// Like [`assess`], under rules that are loaded already.
pub(crate) fn assess_under(
    workspace: &Workspace,
    (rules, choices): &(ConformityRules, Choices),
    subjects: &[Subject],
    market: Option<&str>,
    day: Day,
) -> Result<ConformityReport> {
    let markets = match market {
        Some(name) => markets_named(rules, name)?,
        None => rules.markets.clone(),
    };
    let mut assessed = Vec::new();
    for subject in subjects {
        let goods = Goods::read(workspace, subject)?;
        let certificates = goods.certificates(workspace, day)?;
        let in_market = |market: &String| {
            let mut requirements = Vec::new();
            for rule in rules.pack.required_certificates(market, goods.hs.as_deref(), day) {
                let found = requirement(rule, &goods, &certificates, choices, day);
                requirements.push(with_data_sheet(workspace, rule, &goods, found)?);
            }
            Ok(MarketConformity {
                market: market.clone(),
                status: status(&requirements, goods.is_current),
                requirements,
            })
        };
        assessed.push(GoodsConformity {
            markets: markets.iter().map(in_market).collect::<Result<_>>()?,
            subject: goods.subject,
            number: goods.number,
            product: goods.product,
            name: goods.name,
            hs: goods.hs,
            certificates,
        });
    }
    Ok(ConformityReport {
        day,
        edition: rules.pack.edition,
        goods: assessed,
    })
}

/// The market of this name, or those of this country; a country without rules stands for itself.
fn markets_named(rules: &ConformityRules, name: &str) -> Result<Vec<String>> {
    let all = &rules.pack.markets;
    let country = name.to_uppercase();
    let is_meant = |market: &&String| market.eq_ignore_ascii_case(name) || all[*market].contains(&country);
    let found: Vec<String> = all.keys().filter(is_meant).cloned().collect();
    match (found.is_empty(), country_name(&country)) {
        (false, _) => Ok(found),
        (true, Some(_)) => Ok(vec![country]),
        (true, None) => {
            let known = all.keys().cloned().collect::<Vec<_>>().join(", ");
            Err(ErrorCode::ConformityMarket.with("value", name).with("expected", known))
        }
    }
}

/// Goods that no rule covers, or of which our copy is out of date, are not assessed and never conforming.
fn status(requirements: &[GoodsRequirement], is_current: bool) -> ConformityStatus {
    use super::types::RequirementState::{Early, Expired, Expiring, Missing, Revoked, Valid};
    let any = |states: &[RequirementState]| requirements.iter().any(|one| states.contains(&one.state));
    if any(&[Missing, Early, Expired, Revoked]) {
        ConformityStatus::NotConforming
    } else if is_current && any(&[Valid, Expiring]) {
        ConformityStatus::Conforming
    } else {
        ConformityStatus::NotAssessed
    }
}

/// How long certificates cover goods without a break.
enum Cover {
    Lacking,
    Until(Day),
    Unlimited,
}

/// The cover from the day `first` on. A renewal that begins on the day after an expiry leaves no break.
fn cover_from(certificates: &[&GoodsCertificate], first: Day) -> Cover {
    let usable = certificates.iter().filter(|one| one.validity != Validity::Revoked);
    let mut periods: Vec<_> = usable
        .map(|one| (one.terms.valid_from, one.terms.valid_until))
        .collect();
    periods.retain(|(_, until)| until.is_none_or(|until| first <= until));
    periods.sort();
    let mut end: Option<Day> = None;
    for (from, until) in periods {
        let follows = |from: Day| end.map_or(from <= first, |end| from <= end || from.days_between(end) == 1);
        if !from.is_none_or(follows) {
            break;
        }
        if until.is_none() {
            return Cover::Unlimited;
        }
        end = end.max(until);
    }
    end.map_or(Cover::Lacking, Cover::Until)
}

/// How goods stand under one rule. A rule that is yet to begin is judged for its first day.
fn requirement(
    rule: &ConformityRule,
    goods: &Goods,
    certificates: &[GoodsCertificate],
    choices: &Choices,
    day: Day,
) -> GoodsRequirement {
    let mut exemptions = choices.exemptions.iter();
    let exemption = exemptions.find(|one| one.rule == rule.id && one.product == goods.product.as_str());
    let matching = certificates.iter().filter(|one| rule.accepts(&one.terms.standard));
    let matching: Vec<&GoodsCertificate> = matching.collect();
    let first = rule.from.map_or(day, |from| from.max(day));
    // An expiry needs no warning if the rule has ended by then.
    let is_near_end = |end: Day| is_near(end, day) && rule.until.is_none_or(|until| end < until);
    // Without cover, the certificate that runs longest says why. One without an end sorts last.
    let newest = (matching.iter()).max_by_key(|one| (one.terms.valid_until.is_none(), one.terms.valid_until));
    let (state, stated_day) = match (cover_from(&matching, first), newest) {
        _ if exemption.is_some() => (RequirementState::Exempt, None),
        (Cover::Until(end), _) if is_near_end(end) => (RequirementState::Expiring, Some(end)),
        (Cover::Until(end), _) => (RequirementState::Valid, Some(end)),
        (Cover::Unlimited, _) => (RequirementState::Valid, None),
        (Cover::Lacking, _) if day < first => (RequirementState::Upcoming, Some(first)),
        (Cover::Lacking, None) => (RequirementState::Missing, None),
        (Cover::Lacking, Some(one)) => match one.validity {
            Validity::Revoked => (RequirementState::Revoked, None),
            Validity::Early => (RequirementState::Early, one.terms.valid_from),
            Validity::Valid | Validity::Expired => (RequirementState::Expired, one.terms.valid_until),
        },
    };
    GoodsRequirement {
        rule: rule.id.clone(),
        name: rule.name.clone(),
        standard: rule.standards.first().cloned().unwrap_or_default(),
        state,
        day: stated_day,
        reason: exemption.map(|one| one.reason.clone()),
        vouched: matching.iter().flat_map(|one| &one.badge).any(|badge| badge.trusted),
        missing_attributes: None,
    }
}

/// Lets a complete data sheet stand in for a missing certificate, if the rule names a template for that.
fn with_data_sheet(
    workspace: &Workspace,
    rule: &ConformityRule,
    goods: &Goods,
    mut found: GoodsRequirement,
) -> Result<GoodsRequirement> {
    let is_open = matches!(found.state, RequirementState::Missing | RequirementState::Upcoming);
    if is_open && let Some(template) = &rule.data_sheet {
        found.missing_attributes = missing_attributes(workspace, &goods.subject, template)?;
        if found.missing_attributes.as_ref().is_some_and(Vec::is_empty) {
            found.state = RequirementState::Valid;
            found.day = None;
        }
    }
    Ok(found)
}
