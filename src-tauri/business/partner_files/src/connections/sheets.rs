//! Carries the large data sheets of a shipment's lots as an attachment under a topic of their own. In the shipment's
//! letter they would travel again with each status, and could exceed what it holds.

use super::channel::Channel;
use super::documents::{self, News};
use super::mailbag::{Attachment, Letter, SHEETS_PREFIX};
use super::{outbox, transfers};
use crate::advice::Advice;
use crate::{data_sheets, packed};
use base::convert::{parse_subject, saturating_u32};
use base::error::Result;
use goods::data_sheets::travel::{self, DeliveredSheet};
use goods::supply_chain::suppliers::delivered_lot;
use ledger::{Hash, Subject};
use workspace::open_ledger::Workspace;
use workspace::signing::plan::Plan;

/// Smaller sheets cost less in each letter than the further exchange that an attachment needs.
const MAX_BYTES_IN_LETTER: usize = 32 << 10;
/// The space for the values of single units.
const UNIT_BYTES: usize = 47 << 20;

pub(super) fn topic_of(shipment: &str) -> String {
    format!("{SHEETS_PREFIX}{shipment}")
}

/// Adds the sheets to a shipment's advice, or makes their own topic due. Once they have gone apart they always do, so
/// that no older version can overtake a newer one.
pub(super) fn add_or_set_apart(workspace: &Workspace, channel: &mut Channel, advice: &mut Advice) -> Result<()> {
    let Some(shipment) = advice.shipment.as_ref().filter(|_| !advice.lots.is_empty()) else {
        return Ok(());
    };
    let topic = topic_of(shipment.ids.id.as_str());
    if channel.writers.is_partner_outdated() {
        return data_sheets::add_to_advice(workspace, advice, &channel.partner);
    }
    if outbox::sent(workspace, &channel.partner, &topic)?.is_none() {
        let sheets = data_sheets::of_lots(workspace, &advice.lots, &channel.partner, UNIT_BYTES)?;
        if data_sheets::json_bytes(&sheets) <= MAX_BYTES_IN_LETTER {
            advice.sheets = sheets;
            return Ok(());
        }
    }
    channel.outgoing.due.insert(topic);
    Ok(())
}

/// The attachment's content; `None` if the partner does not get the shipment.
pub(super) fn content(workspace: &Workspace, channel: &Channel, shipment: &str) -> Result<Option<Vec<u8>>> {
    let News::Advice(outgoing) = documents::news_of(workspace, channel, shipment, true)? else {
        return Ok(None);
    };
    let sheets = data_sheets::of_lots(workspace, &outgoing.advice.lots, &channel.partner, UNIT_BYTES)?;
    data_sheets::pack(&sheets, packed::MAX_JSON_BYTES).map(Some)
}

/// The letter that announces this content.
pub(super) fn letter(shipment: &str, content: &[u8]) -> Letter {
    Letter {
        attachment: Some(Attachment {
            name: String::new(),
            media_type: String::new(),
            size: saturating_u32(content.len() as u64),
            hash: Some(Hash::of(content)),
        }),
        ..Letter::empty(topic_of(shipment))
    }
}

/// Gives our lots the sheets that have arrived for the partner's shipment.
pub(super) fn enter(workspace: &Workspace, partner: &Subject, shipment: &str, letter: &Letter) -> Result<()> {
    let Some(attachment) = &letter.attachment else {
        return Ok(());
    };
    let shipment = parse_subject(shipment)?;
    let content = transfers::assemble(workspace, partner, &letter.id(), attachment)?;
    for sheet in packed::unpack::<Vec<DeliveredSheet>>(&content)? {
        // Lot by lot, since a plan reads all its steps for each further one. Entering a sheet again signs nothing.
        let mut plan = Plan::new(workspace);
        if let Some(ours) = delivered_lot(workspace, partner, &sheet.lot, &shipment)? {
            travel::take(&mut plan, &ours, &sheet)?;
        }
        if !plan.added.is_empty() {
            plan.sign()?;
        }
    }
    Ok(())
}
