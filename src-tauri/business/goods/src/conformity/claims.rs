//! Signs suppliers' claims about our goods (plots of land, emissions and packaging), and mails their sealed parts to
//! direct customers.
//!
//! A claim's figures, such as the number of plots, are public. Its details, such as their coordinates, are *sealed*. A
//! *gap* is a claim that a rule requires and that is missing.

use super::claim_types::{
    ClaimRecipient, ClaimedGoods, EmissionsClaim, PackagingClaim, PlotsClaim, SupplierClaimInput, SupplierClaimKind,
    SupplierClaimSet, SupplierClaims,
};
use super::query::claims::{self, ClaimsMail, MAIL_TOPIC, changes};
use super::{optional, own_goods, plots, required};
use base::error::{ErrorCode, Result};
use base::replies::Done;
use formats::decimal::Decimal;
use ledger::{Hash, Party, Subject};
use serde_json::json;
use systems::shared::places::country_name;
use systems::{HasSubjectType, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::records::details;
use workspace::signing::review;
use workspace::signing::types::SignResult;

const MATERIALS: [&str; 8] = [
    "paper",
    "plastic",
    "wood",
    "glass",
    "steel",
    "aluminium",
    "composite",
    "other",
];
const MAX_PARTS: usize = 20;
/// Characters in one mail: 60,000 bytes at most.
const MAIL_CHARS: usize = 15_000;
const MAX_MAILS: usize = 400;
const MAX_PART_GRAMS: u32 = 10_000_000;

/// The claims of goods for their page, without the coordinates of plots.
pub(crate) fn page(workspace: &Workspace, subject: &str) -> Result<SupplierClaims> {
    let subject = crate::supply_chain::goods::resolve(workspace, subject)?;
    let mut all = claims::collect(workspace, &subject)?;
    let customers = customers(workspace, &subject)?;
    if !customers.is_empty() && all.lines.iter().any(|line| line.details.is_some()) {
        // A customer is up to date if our newest mail about the lot has the hash of the current text.
        let sha256 = json!(Hash::of(mail_text(&all).as_bytes()));
        let mail = node::read_mail(&workspace.local_store, MAIL_TOPIC)?;
        let us = workspace.party();
        for party in customers {
            let mut sent = mail.iter().filter(|one| (one.from, one.to) == (us, party));
            let newest = sent.rfind(|one| one.body["lot"] == subject.as_str());
            all.customers.push(ClaimRecipient {
                party: party.to_string(),
                name: names::contact_name(workspace, &[], &party)?,
                sent: newest.is_some_and(|one| one.body["sha256"] == sha256),
            });
        }
    }
    for set in all.lines.iter_mut().filter_map(|line| line.details.as_mut()) {
        if let Some(claim) = &mut set.plots {
            claim.plots.clear();
        }
    }
    Ok(all)
}

/// The firms with a key to which we have shipped a lot.
fn customers(workspace: &Workspace, lot: &Subject) -> Result<Vec<Party>> {
    if workspace.network().is_none() || !lot.is_a(SubjectType::Lot) {
        return Ok(Vec::new());
    }
    let us = workspace.party();
    let all = claims::deliveries(workspace, lot)?;
    Ok(all
        .into_iter()
        .filter(|(from, to)| *from == us && *to != us)
        .map(|(_, to)| to)
        .collect())
}

/// What a customer gets: the sealed claims and the gaps, without the ids and lot numbers of our inputs.
fn mail_text(all: &SupplierClaims) -> String {
    let mut sent = all.clone();
    sent.lines.retain(|line| line.details.is_some());
    let of_gaps = sent.gaps.iter_mut().map(|gap| &mut gap.goods);
    for goods in sent.lines.iter_mut().map(|line| &mut line.goods).chain(of_gaps) {
        *goods = ClaimedGoods {
            subject: None,
            number: String::new(),
            ..std::mem::take(goods)
        };
    }
    json!(sent).to_string()
}

/// Sends the sealed claims of a lot and its inputs to a firm that we have shipped it to.
pub(crate) fn send(workspace: &Workspace, lot: &str, to: &str) -> Result<Done> {
    if workspace.is_locked() {
        return Err(ErrorCode::Locked.into());
    }
    let network = workspace.network().ok_or(ErrorCode::NotInAnAlliance)?;
    let lot = crate::supply_chain::goods::resolve(workspace, lot)?;
    let customer = customers(workspace, &lot)?
        .into_iter()
        .find(|one| one.to_string() == to);
    let customer = customer.ok_or_else(|| ErrorCode::ClaimRecipient.at("to"))?;
    let text = mail_text(&claims::collect(workspace, &lot)?);
    let sha256 = Hash::of(text.as_bytes());
    let letters = text.chars().collect::<Vec<char>>();
    if letters.len() > MAX_MAILS * MAIL_CHARS {
        return Err(ErrorCode::ClaimMailLarge.into());
    }
    for (part, letters) in letters.chunks(MAIL_CHARS).enumerate() {
        let body = ClaimsMail {
            lot: lot.clone(),
            sha256,
            part,
            text: letters.iter().collect(),
        };
        network.send_mail(&[customer], MAIL_TOPIC, json!(body))?;
    }
    Ok(Done {})
}

/// Signs a claim: its figures and the digest in public, and the whole of it sealed.
pub(crate) fn save(workspace: &Workspace, subject: &str, input: SupplierClaimInput) -> Result<SignResult> {
    let about = own_goods(workspace, subject)?;
    let mut set: SupplierClaimSet = details::read(workspace, &about)?.unwrap_or_default();
    let kind = match &input {
        SupplierClaimInput::Plots { .. } => SupplierClaimKind::Plots,
        SupplierClaimInput::Emissions(_) => SupplierClaimKind::Emissions,
        SupplierClaimInput::Packaging(_) => SupplierClaimKind::Packaging,
        SupplierClaimInput::Withdraw(kind) => *kind,
    };
    match input {
        SupplierClaimInput::Plots { claim, locations } => {
            set.plots = Some(checked_plots(&claim, &locations, set.plots.take())?);
        }
        SupplierClaimInput::Emissions(claim) => set.emissions = Some(checked_emissions(&claim)?),
        SupplierClaimInput::Packaging(claim) => set.packaging = Some(checked_packaging(claim)?),
        SupplierClaimInput::Withdraw(SupplierClaimKind::Plots) => set.plots = None,
        SupplierClaimInput::Withdraw(SupplierClaimKind::Emissions) => set.emissions = None,
        SupplierClaimInput::Withdraw(SupplierClaimKind::Packaging) => set.packaging = None,
    }
    review::sign_changes(workspace, changes(workspace, &about, set, &[kind])?)
}

fn check_figure(figure: Decimal, most: u32, field: &str) -> Result<()> {
    if (Decimal::ZERO..=Decimal::from(most)).contains(&figure) {
        Ok(())
    } else {
        Err(ErrorCode::ClaimFigure
            .at(field)
            .with("value", figure)
            .with("most", most))
    }
}

/// Validates a claim about plots. If no `locations` are entered, it keeps the plots that it had `before`.
fn checked_plots(claim: &PlotsClaim, locations: &str, before: Option<PlotsClaim>) -> Result<PlotsClaim> {
    if country_name(&claim.country).is_none() {
        return Err(ErrorCode::ClaimCountry.at("country").with("value", &claim.country));
    }
    if claim.until < claim.from {
        return Err(ErrorCode::ConformityDays.at("until"));
    }
    Ok(PlotsClaim {
        declared_by: optional(claim.declared_by.as_deref(), 200, "declared_by")?,
        country: claim.country.clone(),
        plots: match before {
            Some(before) if locations.trim().is_empty() => before.plots,
            _ => plots::parse(locations, &claim.country)?,
        },
        ..*claim
    })
}

fn checked_emissions(claim: &EmissionsClaim) -> Result<EmissionsClaim> {
    // Tonnes of CO₂ per tonne of goods. No real product comes near this, so a larger figure is in kilograms.
    const MAX_TONNES: u32 = 100;
    check_figure(claim.direct, MAX_TONNES, "direct")?;
    check_figure(claim.indirect.unwrap_or_default(), MAX_TONNES, "indirect")?;
    if !(2000..2200).contains(&claim.year) {
        return Err(ErrorCode::ClaimYear.at("year").with("value", claim.year));
    }
    Ok(EmissionsClaim {
        declared_by: optional(claim.declared_by.as_deref(), 200, "declared_by")?,
        installation: required(&claim.installation, 300, "installation")?,
        ..*claim
    })
}

fn checked_packaging(claim: PackagingClaim) -> Result<PackagingClaim> {
    let is_known = claim
        .parts
        .iter()
        .all(|part| MATERIALS.contains(&part.material.as_str()));
    if !is_known || !(1..=MAX_PARTS).contains(&claim.parts.len()) {
        return Err(ErrorCode::ClaimParts.at("parts").with("most", MAX_PARTS));
    }
    for (row, part) in claim.parts.iter().enumerate() {
        check_figure(part.grams, MAX_PART_GRAMS, &format!("parts.{row}.grams"))?;
        let recycled = part.recycled_percent.unwrap_or_default();
        check_figure(recycled, 100, &format!("parts.{row}.recycled_percent"))?;
    }
    Ok(PackagingClaim {
        declared_by: optional(claim.declared_by.as_deref(), 200, "declared_by")?,
        declaration: optional(claim.declaration.as_deref(), 60, "declaration")?,
        ..claim
    })
}
