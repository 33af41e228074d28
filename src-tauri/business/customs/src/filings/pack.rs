//! Reads a user's customs rule pack, refusing one that would give wrong totals unnoticed.
//!
//! A rule pack is a JSON file of dated legal rules, such as duties, VAT rates and fees. It replaces the built-in pack
//! as a whole, so it must be complete.

use crate::cases::rule_files::PackFile;
use crate::packs::{DutyCalculation, Packs, RuleInfo};
use base::error::{ErrorCode, Result, UserError};
use base::sort::IndirectSort;
use serde_json::{Value, json};
use systems::shared::money::Bps;
use systems::shared::places::country_name;

const MAX_PACK_BYTES: usize = 1 << 20;
/// Far above any fee or limit, in euro cents.
const MAX_CENTS: i64 = 100_000_000;

/// Reads and checks the file of a rule pack.
///
/// # Errors
/// If it is no rule pack, or a rule in it is faulty.
pub fn read_pack(bytes: &[u8]) -> Result<Packs> {
    parse(bytes).map(Packs::from)
}

pub(super) fn parse(bytes: &[u8]) -> Result<PackFile> {
    if bytes.len() > MAX_PACK_BYTES {
        return Err(ErrorCode::FilingsPackFile.with("what", "> 1 MiB"));
    }
    let bytes = formats::text::without_bom(bytes);
    let unreadable = |error: serde_json::Error| ErrorCode::FilingsPackFile.with("what", error);
    let file: PackFile = serde_json::from_slice(bytes).map_err(unreadable)?;
    let written: Value = serde_json::from_slice(bytes).map_err(unreadable)?;
    check_members(&written, &json!(file), "")?;
    // This consumes `file`, so the result is parsed again.
    check_charges(&Packs::from(file))?;
    serde_json::from_slice(bytes).map_err(unreadable)
}

fn faulty(rule: &str, member: &str) -> UserError {
    ErrorCode::FilingsPackRule.with("rule", rule).with("member", member)
}

/// Compares the JSON as `written` with what was `understood` when it was parsed, and checks the common members. A
/// member that parsing dropped is refused, since it may be a misspelt date. `rule` is the id of the enclosing rule.
fn check_members(written: &Value, understood: &Value, rule: &str) -> Result<()> {
    let rule = written["id"].as_str().unwrap_or(rule);
    if let Some(written) = written.as_array()
        && let Some(understood) = understood.as_array()
    {
        for (written, understood) in written.iter().zip(understood) {
            check_members(written, understood, rule)?;
        }
    }
    for (name, value) in written.as_object().into_iter().flatten() {
        if value.is_null() {
            continue;
        }
        let is_valid = match name.as_str() {
            _ if understood.get(name).is_none() => false,
            "id" | "source" => value.as_str().is_some_and(|text| !text.trim().is_empty()),
            // ISO dates sort as text, and a missing `from` sorts first.
            "until" => written["from"].as_str() < value.as_str(),
            "country" => value.as_str().and_then(country_name).is_some(),
            // In basis points, at most 100 %.
            "rate" => value.as_u64() <= Some(Bps::WHOLE.0.into()),
            "cents" | "up_to" | "per-item" => value.as_i64().is_some_and(|cents| (0..=MAX_CENTS).contains(&cents)),
            _ => true,
        };
        if !is_valid {
            return Err(faulty(rule, name));
        }
        check_members(value, &understood[name], rule)?;
    }
    Ok(())
}

/// Requires a fallback duty and VAT scheme that apply to any consignment on any day, and refuses VAT rates of one
/// country whose periods overlap.
fn check_charges(packs: &Packs) -> Result<()> {
    let eu = &packs.eu;
    let is_undated = |rule: &RuleInfo| rule.from.is_none() && rule.until.is_none();
    let has_duty = eu.duties.iter().any(|duty| {
        let is_general = duty.up_to.is_none() && !duty.consumers && duty.except.is_empty();
        is_undated(&duty.rule) && is_general && duty.reckoning == DutyCalculation::ByTariff
    });
    // The fallback scheme must be the last, and not limited to consignments of low value.
    let has_vat = eu
        .vat_schemes
        .last()
        .is_some_and(|scheme| is_undated(&scheme.rule) && !scheme.low_value);
    let parts = [
        ("eu.duties", has_duty),
        ("eu.vat_schemes", has_vat),
        ("eu.vat_rates", !eu.vat_rates.is_empty()),
        ("eu.low_value", !eu.low_value.is_empty()),
        ("cn", !packs.cn.is_empty()),
        ("bases", !packs.bases.is_empty()),
    ];
    if let Some((part, _)) = parts.iter().find(|(_, is_present)| !is_present) {
        return Err(ErrorCode::FilingsPackGap.with("what", part));
    }
    let mut rates: Vec<_> = eu.vat_rates.iter().collect();
    rates.order_by_key(|rate| (rate.country.clone(), rate.rule.from));
    for pair in rates.windows(2).filter(|pair| pair[0].country == pair[1].country) {
        // `until` is the first day out of force, so the next rate may begin on it.
        if pair[0].rule.until.is_none_or(|until| Some(until) > pair[1].rule.from) {
            return Err(faulty(&pair[0].rule.id, "until"));
        }
    }
    Ok(())
}
