//! States the recalls, revocations, voidings and corrections of everything that is shown or lies behind it.

use super::goods::GoodsHistory;
use super::scope::{is_goods, is_published};
use super::{AttestedMaterial, AttestedNotice, Committed, NoticeKind, Projector, Result, content_key};
use crate::shared::context::type_of;
use crate::shared::goods::LocalText;
use crate::shared::state_parts::insert_link;
use crate::supply_chain::records::CorrectionReason;
use crate::{KindId, Payload};
use ledger::{DAY_MILLIS, Hash, Subject};

/// A notice with all that its record says, before it is known what it affects.
pub(super) fn notice_of(kind: NoticeKind, committed: &Committed) -> AttestedNotice {
    AttestedNotice {
        affects: Vec::new(),
        contact: None,
        corrects: None,
        hazard: None,
        hidden: false,
        instruction: None,
        kind,
        material: None,
        names: Vec::new(),
        reason: None,
        record: Some(committed.record.id()),
        remedies: None,
        since: committed.time,
        standard: None,
    }
}

/// The notice of a correction or void of `record`. Goods that were made again since are corrected, not void.
fn correction_notice(
    history: &GoodsHistory,
    correction: &Committed,
    record: Hash,
    is_undone: bool,
) -> Option<AttestedNotice> {
    let corrects = match &correction.payload {
        _ if history.is_series(record) => return None,
        _ if history.is_inspection(record) => "inspection",
        Payload::GoodsCorrected(body) if body.origin.is_some() => "origin",
        _ => "production",
    };
    let kind = if is_undone && history.founded() == Some(record) {
        NoticeKind::Voiding
    } else {
        NoticeKind::Correction
    };
    Some(AttestedNotice {
        corrects: Some(corrects.to_owned()),
        ..notice_of(kind, correction)
    })
}

/// Removes whatever could identify the subject of a notice that names nothing shown.
fn conceal(notice: AttestedNotice) -> AttestedNotice {
    if !notice.names.is_empty() {
        return AttestedNotice {
            material: None,
            ..notice
        };
    }
    AttestedNotice {
        contact: None,
        hidden: true,
        instruction: None,
        reason: None,
        record: None,
        remedies: None,
        since: notice.since.plus_millis(-(notice.since.millis() % DAY_MILLIS)),
        ..notice
    }
}

impl Projector<'_> {
    pub(super) fn state_notices(&mut self) -> Result<()> {
        for goods in self.scope.goods.clone() {
            for (source, material) in self.notice_sources(&goods)? {
                self.note_goods(&source, &goods, Some(&material))?;
            }
        }
        let shown = self.scope.deals.iter().map(|deal| (deal.clone(), deal.clone()));
        let covered: Vec<(Subject, Subject)> = shown.chain(self.scope.behind.iter().cloned()).collect();
        for (subject, affected) in covered {
            if is_goods(&subject) {
                for (source, _) in self.notice_sources(&subject)? {
                    self.note_goods(&source, &affected, None)?;
                }
            } else if type_of(&subject) == "certificate" {
                self.note_certificate(&subject, &affected)?;
            }
        }
        let mut notices: Vec<_> = std::mem::take(&mut self.notices).into_values().map(conceal).collect();
        notices.sort_by_cached_key(|notice| (notice.kind, notice.since, content_key(notice)));
        notices.dedup_by(|next, previous| next == previous && next.kind != NoticeKind::Recall);
        self.facts.notices = notices;
        Ok(())
    }

    /// Adds a notice, or more subjects to the one of the same record. `named` is the shown subject that the record names.
    pub(super) fn add_notice(
        &mut self,
        committed: &Committed,
        notice: AttestedNotice,
        named: Option<&Subject>,
        affected: &Subject,
    ) {
        self.reflect(committed.height);
        let known = self.notices.entry(committed.record.id()).or_insert(notice);
        insert_link(&mut known.affects, affected.clone());
        if let Some(named) = named {
            insert_link(&mut known.names, named.clone());
        }
    }

    fn note_goods(&mut self, goods: &Subject, affected: &Subject, material: Option<&AttestedMaterial>) -> Result<()> {
        let history = self.history(goods)?;
        let named = Some(goods).filter(|goods| self.scope.goods.contains(*goods));
        for one in &history.records {
            if one.payload.product().is_some() || matches!(one.payload, Payload::RecallEnded(_)) {
                self.reflect(one.height);
            }
            let Some(mut notice) = self.goods_notice(&history, one)? else {
                continue;
            };
            notice.material = material.cloned();
            self.add_notice(one, notice, named, affected);
            let is_shown = |goods: &Subject| self.scope.goods.contains(goods);
            if matches!(&one.payload, Payload::Recalled(recall) if recall.about.iter().all(is_shown)) {
                self.show_record(one);
            }
        }
        Ok(())
    }

    fn goods_notice(&self, history: &GoodsHistory, one: &Committed) -> Result<Option<AttestedNotice>> {
        Ok(match &one.payload {
            Payload::Recalled(recall) => {
                let mut open = history.status().into_iter().flat_map(|status| &status.recalls);
                open.any(|open| open.record == one.record.id()).then(|| AttestedNotice {
                    contact: recall.contact.clone(),
                    hazard: Some(recall.hazard),
                    instruction: Some(recall.instruction.clone()),
                    reason: Some(recall.reason.clone()),
                    remedies: recall.remedies.clone(),
                    ..notice_of(NoticeKind::Recall, one)
                })
            }
            Payload::GoodsCorrected(correction) => {
                let is_undone = correction.reason == CorrectionReason::DidNotOccur;
                correction_notice(history, one, correction.record, is_undone)
            }
            Payload::SupplyChainVoided(void) => correction_notice(history, one, void.record, true),
            _ => self.revocation(one)?,
        })
    }

    fn revocation(&self, one: &Committed) -> Result<Option<AttestedNotice>> {
        let Payload::CertificateRevoked(revoked) = &one.payload else {
            return Ok(None);
        };
        let state = self.require(&revoked.certificate)?.state;
        Ok(Some(AttestedNotice {
            reason: Some(LocalText::in_all_languages(&revoked.reason)),
            standard: state.certificate().map(|facts| facts.standard.to_owned()),
            ..notice_of(NoticeKind::Revocation, one)
        }))
    }

    /// States the revocation of a certificate that a filing or listing cites, or that is itself shown.
    fn note_certificate(&mut self, certificate: &Subject, affected: &Subject) -> Result<()> {
        let is_open = self.reader.is_some() || is_published(affected);
        let is_cited = certificate == affected || self.require(affected)?.state.links().contains(certificate);
        for one in self
            .source
            .records(certificate, Some(&[KindId::CertificateRevoked][..]))?
        {
            if let Some(notice) = self.revocation(&one)? {
                self.add_notice(
                    &one,
                    notice,
                    Some(certificate).filter(|_| is_open && is_cited),
                    affected,
                );
            }
        }
        Ok(())
    }
}
