//! Reads the records that describe a lot. Unlike the lot's view, they do not grow with each packing.

use crate::history;
use base::error::Result;
use ledger::{Subject, Time};
use systems::shared::corrections::Corrections;
use systems::shared::goods::PartyRef;
use systems::supply_chain::making::Making;
use systems::supply_chain::state::LotState;
use systems::{HasSubjectType, SubjectType};
use systems::{KindId, Payload, State};
use workspace::query::pending::PendingView;
use workspace::query::searches;
use workspace::query::timeline::{self, DecodedRecord};

/// When the processing that made `output` first entered the books. A corrected processing keeps its original's position
/// relative to the stock counts, unless it is dated later. `signed` is when the present version was signed, and `at`
/// when it says that the processing took place.
pub(crate) fn first_booked(pending: &PendingView<'_>, output: &Subject, signed: Time, at: Time) -> Result<Time> {
    let waiting = pending.unconfirmed(output)?.into_iter();
    let waiting = waiting.filter(|decoded| matches!(decoded.payload, Payload::Processed(_)));
    let confirmed = searches::of_kinds(pending.workspace, output, &[KindId::Processed])?;
    let first = confirmed
        .into_iter()
        .chain(waiting.map(|decoded| decoded.stored))
        .next();
    Ok(first.map_or(signed, |first| first.record.claimed().max(at).min(signed)))
}

/// The making of a lot, with unconfirmed records applied.
pub struct LotRecords {
    /// When and where it was made, as far as anybody has said.
    pub making: Making,
    /// The making as the corrected record states it, before a stocktaking mark hides the day or the place.
    pub(crate) recorded: Making,
    /// The supplier that made it, after corrections.
    pub maker: Option<PartyRef>,
    /// The record that made the lot.
    pub(crate) founding: DecodedRecord,
    /// Its corrections, inspections, counts, scrap and publications, oldest first.
    pub(crate) later: Vec<DecodedRecord>,
    corrections: Corrections,
}

impl LotRecords {
    /// `None` for a lot whose records are withheld.
    pub fn read(pending: &PendingView<'_>, lot: &Subject) -> Result<Option<Self>> {
        let workspace = pending.workspace;
        let mut waiting = pending.unconfirmed(lot)?.into_iter();
        let unconfirmed = waiting.rfind(|new| new.payload.creates(new.stored.record.party(), lot));
        let confirmed = match workspace.node.entry(lot)?.as_ref().map(|entry| &*entry.state) {
            Some(State::Lot(state)) => workspace.node.record(&state.founded)?,
            _ => None,
        };
        let confirmed = confirmed
            .map(|stored| timeline::decode_whole(workspace, stored))
            .transpose()?;
        // A making in the outbox wins: it makes the lot again after a void.
        let Some(founding) = unconfirmed.or(confirmed) else {
            return Ok(None);
        };
        if lot.owner() != Some(*founding.stored.record.party()) {
            return Ok(None);
        }
        let kinds = [
            KindId::GoodsCorrected,
            KindId::Inspected,
            KindId::Published,
            KindId::StockAdjusted,
        ];
        let later = history::standing(pending, lot, &kinds)?;
        let id = founding.stored.record.id();
        let payloads = later.iter().map(|decoded| &decoded.payload);
        let corrections = Corrections::among(payloads.clone());
        let making = Making::of(&id, &founding.payload, payloads);
        let Some((making, recorded)) = making.zip(corrections.making(&id, &founding.payload)) else {
            return Ok(None);
        };
        Ok(Some(Self {
            making,
            recorded,
            maker: corrections.maker(&id, &founding.payload),
            founding,
            later,
            corrections,
        }))
    }

    /// When the certificate of the newest inspection that has one expires.
    pub fn certified_until(&self) -> Option<Time> {
        self.later.iter().rev().find_map(|decoded| {
            match &*self.corrections.apply(&decoded.stored.record.id(), &decoded.payload)? {
                Payload::Inspected(inspection) => Some(inspection.certificate.as_ref()?.valid_until),
                _ => None,
            }
        })
    }
}

pub(crate) fn product_of(lot: &LotState) -> Option<&Subject> {
    lot.links.iter().find(|link| link.is_a(SubjectType::Product))
}
