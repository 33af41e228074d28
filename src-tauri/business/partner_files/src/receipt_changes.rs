//! When a goods receipt is corrected or voided, applies again any supplier's file that arrived after the receipt. The
//! lots of such a *late* file are kept. If a receipt remains, they are matched to its lots again; if none does, they
//! are entered as lots of their own.

use super::advice::Advice;
use super::file::PartnerFile;
use super::intake::{Intake, SenderStatuses};
use super::late_lots::{self, Cause};
use super::links::{Link, Links};
use super::types::PartnerFileReport;
use super::{lots, notices, receipts};
use base::error::{ErrorCode, Result};
use ledger::Subject;
use ledger::disclosure::Audience;
use systems::KindId;
use systems::shared::goods::PartyRef;
use trade::purchases::{changed_receipts, drop_made_shipment};
use workspace::hooks::effects::effect_message;
use workspace::hooks::traits::CorrectionHooks;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::reads::if_on_this_device;
use workspace::signing::plan::Plan;
use workspace::signing::sign::may_sign;

/// Makes the books independent of whether the file or the receipt came first.
pub struct LateFiles;

impl CorrectionHooks for LateFiles {
    fn complete_correction(&self, correction: &mut Plan) -> Result<()> {
        for changed in changed_receipts(correction) {
            let Some(links) = if_on_this_device(Links::read(correction.after(), &changed))? else {
                continue;
            };
            let shipment = links.part_of.unwrap_or(changed);
            for (partner, link) in Links::read(correction.after(), &shipment)?.by {
                if link.with_further().any(|one| one.late.statement.is_some()) {
                    apply_again(correction, &shipment, partner, link)?;
                }
            }
        }
        Ok(())
    }
}

/// Rebuilds a file from the lots stored in a link. Unlike the original, it names our own products.
fn kept_file(workspace: &Workspace, partner: &Subject, link: &Link) -> Result<PartnerFile> {
    let mut advice = Advice {
        lots: late_lots::stated_lots(workspace, link)?,
        ..Advice::default()
    };
    advice.head.sender.country = names::row(workspace, partner)?.country.unwrap_or_default();
    // The oldest, so that each of the files can be imported again.
    let as_of = link.with_further().filter_map(|one| one.as_of).min();
    Ok(PartnerFile {
        network: workspace.node.network(),
        party: workspace.party(),
        audience: Audience::Public,
        as_of: as_of.ok_or(ErrorCode::BadRecord)?,
        advice,
        is_plain: false,
        proves_party: false,
        succession: crate::file::Succession::ByTime,
    })
}

fn apply_again(plan: &mut Plan, shipment: &Subject, partner: Subject, mut link: Link) -> Result<()> {
    let file = kept_file(plan.after(), &partner, &link)?;
    let products = file
        .advice
        .lots
        .iter()
        .map(|lot| (lot.product.clone(), lot.product.clone()));
    let mut intake = Intake {
        file: &file,
        sender: names::survivor(plan.after(), &PartyRef::Partner(partner.clone()))?,
        partner,
        products: products.collect(),
        bought: file.advice.lots.clone(),
        plan,
        statuses: SenderStatuses::default(),
        receipts: Vec::new(),
        late_orders: Vec::new(),
        report: PartnerFileReport::default(),
    };
    lots::choose_numbers(&mut intake, None)?;
    if late_lots::received(intake.plan.after(), shipment, &link)?.is_none() {
        advise(&mut intake, shipment, &mut link)?;
        notices::import_notices(&mut intake)?;
    } else if may_sign(intake.plan.after(), KindId::PartiesAnnotated)? {
        late_lots::match_lots(&mut intake, shipment, &mut link, Cause::Receipt)?;
    }
    for part in receipts::awaited_parts(intake.plan.after(), shipment, &link)? {
        let effect = effect_message("consequence.purchase-part-awaited", []);
        intake
            .plan
            .explain(effect.with_value("number", names::number_of(&part)));
    }
    intake.store_link(shipment, link, None)
}

/// Enters the late lots as the file would have without a receipt.
fn advise(intake: &mut Intake<'_>, shipment: &Subject, link: &mut Link) -> Result<()> {
    for part in std::mem::take(&mut link.parts) {
        intake.set_part_of(&part, None)?;
        drop_made_shipment(intake.plan, &part)?;
    }
    let file = intake.file;
    let late = Vec::from_iter(file.advice.lots.iter().filter(|lot| link.is_late(lot)));
    // All of them first, since a new lot may get the subject of a void one.
    for lot in &late {
        late_lots::set_delivery(intake, &lot.id, &lot.shipment, None)?;
    }
    for lot in late {
        lots::import_lot(intake, lot, Some(shipment))?;
    }
    link.lots.extend(std::mem::take(&mut link.late).lots);
    for further in &mut link.further {
        further.lots.extend(std::mem::take(&mut further.late).lots);
    }
    Ok(())
}
