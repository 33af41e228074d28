//! Finds, adds and changes our web shops. On the ledger a shop is one partner that stands for all its consumers, so
//! that no person is named there. The partner's number is a prefix and the shop's code, and its private details hold
//! the settings.

use super::types::Shop;
use crate::checks::{check_currency, check_text, out_of_bounds};
use base::error::{ErrorCode, Result};
use formats::dangerous_goods::un_numbers;
use ledger::Subject;
use node::RowQuery;
use systems::parties::records::{PartnerNamed, Profile, Role};
use systems::shared::amendment::Lifecycle;
use systems::shared::annotation::Annotation;
use systems::shared::goods::LocalText;
use systems::{Payload, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::query::parties::{SHOP_PREFIX, is_shop};
use workspace::records::compose::PrivateValues;
use workspace::records::details::{self, Change, Details, Merge};
use workspace::records::shape::Shape;
use workspace::signing::versions::next_amendment;

const MAX_CODE: usize = 20;

impl Details for Shop {
    const NAME: &'static str = "shop";
    const KIND: fn(Annotation) -> Payload = Payload::MarketplaceAnnotated;
    // Each setting merges by itself, so two colleagues can change different ones at the same time.
    const MERGE: Merge = Merge::Fields(&Shape::FLAT);
}

/// The partners that stand for our shops, by code, whether or not this device can read their settings.
pub fn shop_partners(workspace: &Workspace) -> Result<Vec<Subject>> {
    let query = RowQuery {
        type_filter: vec![SubjectType::Partner],
        text: SHOP_PREFIX.trim_end_matches('.').to_owned(),
        by: workspace.party().to_string(),
        sort: "number".to_owned(),
        limit: u32::MAX,
        ..RowQuery::default()
    };
    let rows = workspace.node.page(&query)?.rows;
    Ok(rows.into_iter().map(|row| row.subject).filter(is_shop).collect())
}

/// Our shops with their partners.
pub fn shops(workspace: &Workspace) -> Result<Vec<(Subject, Shop)>> {
    workspace.node.wait_for_views();
    let mut found = Vec::new();
    for partner in shop_partners(workspace)? {
        found.extend(shop(workspace, &partner)?.map(|shop| (partner, shop)));
    }
    Ok(found)
}

pub fn shop(workspace: &Workspace, partner: &Subject) -> Result<Option<Shop>> {
    details::read(workspace, partner)
}

fn partner_of(workspace: &Workspace, code: &str) -> Result<Subject> {
    let partner = SubjectType::Partner.subject(&workspace.party(), &format!("{SHOP_PREFIX}{code}"));
    partner.map_err(|_| out_of_bounds("shared.text-length", "code", 1, MAX_CODE))
}

/// A code that resembles the name and that no shop has.
pub fn free_code(workspace: &Workspace, name: &str) -> Result<String> {
    let letters: String = name.chars().filter(char::is_ascii_alphanumeric).take(12).collect();
    let stem = if letters.is_empty() {
        "SHOP".to_owned()
    } else {
        letters.to_uppercase()
    };
    let mut code = stem.clone();
    let mut counter = 1;
    while shop(workspace, &partner_of(workspace, &code)?)?.is_some() {
        counter += 1;
        code = format!("{stem}{counter}");
    }
    Ok(code)
}

/// The partner and the records of a shop whose code is free.
pub fn new_shop(workspace: &Workspace, new: &Shop) -> Result<(Subject, Vec<Change>)> {
    match shop(workspace, &partner_of(workspace, &new.code)?)? {
        Some(_) => Err(ErrorCode::SalesNumberTaken.at("code").with("value", &new.code)),
        None => save_shop(workspace, new),
    }
}

/// The partner of the shop with this code, and the records that give it these settings.
pub fn save_shop(workspace: &Workspace, shop: &Shop) -> Result<(Subject, Vec<Change>)> {
    check(shop)?;
    let partner = partner_of(workspace, &shop.code)?;
    let name = LocalText::in_all_languages(&shop.name);
    let named = match workspace.pending().find(&partner)? {
        None => Some(Payload::PartnerNamed(PartnerNamed {
            number: format!("{SHOP_PREFIX}{}", shop.code),
            id: None,
            profile: Profile {
                name,
                country: names::row(workspace, &Subject::party(&workspace.party()))?
                    .country
                    .unwrap_or_default(),
                address: None,
                identifiers: Vec::new(),
                roles: vec![Role::Buyer],
                visibility: None,
                contacts: None,
            },
            brought: None,
        })),
        // An existing partner takes the shop's name and is made active, since undoing a first import archives it.
        Some(found) => match next_amendment(&found)? {
            Payload::PartnerAmended(mut next)
                if next.lifecycle != Lifecycle::Active || next.details.profile.name != name =>
            {
                next.lifecycle = Lifecycle::Active;
                next.details.profile.name = name;
                Some(Payload::PartnerAmended(next))
            }
            _ => None,
        },
    };
    let mut changes = Vec::from_iter(named.map(|payload| (payload, PrivateValues::new())));
    changes.push(details::change(workspace, &partner, shop)?);
    Ok((partner, changes))
}

/// Whether a number has the form of the EU's Import One-Stop Shop: `IM` and ten digits.
pub fn is_ioss_number(number: &str) -> bool {
    let digits = number.trim().strip_prefix("IM").unwrap_or_default();
    digits.len() == 10 && digits.bytes().all(|byte| byte.is_ascii_digit())
}

fn check(shop: &Shop) -> Result<()> {
    check_text(Some(&shop.name), 100, "name")?;
    check_text(Some(&shop.code), MAX_CODE, "code")?;
    check_text(shop.carrier.as_deref(), 60, "carrier")?;
    check_text(shop.contact.as_deref(), 200, "contact")?;
    check_text(shop.return_address.as_deref(), 300, "return_address")?;
    shop.currency.as_deref().map_or(Ok(()), check_currency)?;
    if let Some(number) = shop.ioss.as_ref().filter(|number| !is_ioss_number(number)) {
        return Err(ErrorCode::ConsumerIoss.at("ioss").with("value", number));
    }
    check_text(shop.dangerous_goods.as_deref(), 300, "dangerous_goods")?;
    if let Some(list) = shop.dangerous_goods.as_ref().filter(|list| un_numbers(list).is_none()) {
        return Err(ErrorCode::DangerousGoodsValue.at("dangerous_goods").with("value", list));
    }
    // Consumers have at least 14 days to withdraw (Directive 2011/83/EU, Article 9).
    match shop.withdrawal_days {
        None | Some(14..=100) => Ok(()),
        Some(_) => Err(out_of_bounds("shared.range", "withdrawal_days", 14, 100)),
    }
}
