//! States what an audience learns of products, lots and items, and walks what they were made from.

use super::{
    AttestedCertificate, AttestedGoods, AttestedInspection, AttestedMaterial, AttestedSeries, Committed,
    ProjectionError, Projector, Result, content_key,
};
use crate::parties::records::Role;
use crate::shared::context::{Entry, type_of};
use crate::shared::corrections::Corrections;
use crate::shared::facts::GoodsFacts;
use crate::shared::goods::{EventTime, PartyRef};
use crate::supply_chain::making::Making;
use crate::supply_chain::records::{Corrected, CorrectionReason};
use crate::supply_chain::state::{GoodsStatus, first_link};
use crate::{KindId, Payload, State};
use ledger::{Hash, Party, Subject};
use std::collections::{BTreeSet, VecDeque};
use std::rc::Rc;

/// The kinds that describe goods. Those that take from a lot are never read here.
const DESCRIBING_KINDS: &[KindId] = &[
    KindId::ProductDefined,
    KindId::ProductAmended,
    KindId::Inspected,
    KindId::GoodsCorrected,
    KindId::SupplyChainVoided,
    KindId::Recalled,
    KindId::RecallEnded,
    KindId::Published,
    KindId::SeriesMade,
    KindId::Certified,
    KindId::CertificateRevoked,
];

/// The state of goods and their records of [`DESCRIBING_KINDS`].
pub(super) struct GoodsHistory {
    entry: Entry,
    links: Vec<Subject>,
    pub(super) records: Vec<Committed>,
}

impl GoodsHistory {
    pub(super) fn status(&self) -> Option<&GoodsStatus> {
        match &*self.entry.state {
            State::Product(product) => Some(&product.standing),
            State::Lot(lot) => Some(&lot.standing),
            State::Serial(item) => Some(&item.standing),
            _ => None,
        }
    }

    /// The record that made a lot or item.
    pub(super) fn founded(&self) -> Option<Hash> {
        match &*self.entry.state {
            State::Lot(lot) => Some(lot.founded),
            State::Serial(item) => Some(item.founded),
            _ => None,
        }
    }

    /// Whether a record made one of its series.
    pub(super) fn is_series(&self, record: Hash) -> bool {
        let mut records = self.records.iter();
        records.any(|one| matches!(one.payload, Payload::SeriesMade(_)) && one.record.id() == record)
    }

    /// Whether a record is one of its inspections.
    pub(super) fn is_inspection(&self, record: Hash) -> bool {
        let mut records = self.records.iter();
        records.any(|known| matches!(known.payload, Payload::Inspected(_)) && known.record.id() == record)
    }

    fn origin(&self) -> Option<String> {
        match self.entry.state.goods()? {
            GoodsFacts::Lot { origin, .. } => origin.map(str::to_owned),
            GoodsFacts::Serial { .. } => None,
        }
    }

    /// The corrections of a record, oldest first.
    fn corrections(&self, of: Hash) -> impl Iterator<Item = &Corrected> {
        self.records.iter().filter_map(move |one| match &one.payload {
            Payload::GoodsCorrected(correction) if correction.record == of => Some(correction),
            _ => None,
        })
    }

    fn is_undone(&self, record: Hash) -> bool {
        let mut voids = self.records.iter().filter_map(|known| known.payload.void());
        voids.any(|void| void.record == record)
            || self
                .corrections(record)
                .any(|correction| correction.reason == CorrectionReason::DidNotOccur)
    }

    fn corrected_time(&self, record: Hash, at: &EventTime) -> EventTime {
        let corrected = self.corrections(record).filter_map(|correction| correction.at.as_ref());
        corrected.last().unwrap_or(at).clone()
    }
}

/// Where, when and by which other firm a lot or item was made, after corrections.
struct Production {
    making: Making,
    supplier: Option<PartyRef>,
}

impl Projector<'_> {
    pub(super) fn history(&mut self, goods: &Subject) -> Result<Rc<GoodsHistory>> {
        if let Some(known) = self.histories.get(goods) {
            return Ok(Rc::clone(known));
        }
        let entry = self.require(goods)?;
        let mut records = self.source.records(goods, Some(DESCRIBING_KINDS))?;
        // The void of a count or of a use would tell of the owner's stock.
        records.retain(|known| match known.payload.voided() {
            None | Some(Payload::Inspected(_) | Payload::SeriesMade(_)) => true,
            Some(original) => original.creates(known.record.party(), goods),
        });
        let history = Rc::new(GoodsHistory {
            links: self.expand(&entry.state)?.links,
            records,
            entry,
        });
        self.histories.insert(goods.clone(), Rc::clone(&history));
        Ok(history)
    }

    /// The goods themselves, their product and all that they were made from, nearest first, each as a material.
    pub(super) fn upstream(&mut self, goods: &Subject) -> Result<Vec<(Subject, AttestedMaterial)>> {
        self.walk_links(goods, false)
    }

    /// Like [`Self::upstream`], with the lots of which a surplus was found: it has their recalls, but not their claims.
    pub(super) fn notice_sources(&mut self, goods: &Subject) -> Result<Vec<(Subject, AttestedMaterial)>> {
        self.walk_links(goods, true)
    }

    fn walk_links(&mut self, goods: &Subject, follows_surplus: bool) -> Result<Vec<(Subject, AttestedMaterial)>> {
        let mut found = Vec::new();
        let mut seen = BTreeSet::from([goods.clone()]);
        let mut waiting = VecDeque::from([(goods.clone(), 0_u32)]);
        while let Some((subject, tier)) = waiting.pop_front() {
            let history = self.history(&subject)?;
            let is_surplus = matches!(&*history.entry.state, State::Lot(lot) if lot.found_with.is_some());
            for link in &history.links {
                let step = match (type_of(link), type_of(&subject)) {
                    ("lot", _) if is_surplus && !follows_surplus => continue,
                    ("lot", "lot") => 1,
                    ("lot" | "product", _) => 0,
                    _ => continue,
                };
                if seen.insert(link.clone()) {
                    waiting.push_back((link.clone(), tier.saturating_add(step)));
                }
            }
            let product = first_link(&history.links, "product").unwrap_or(&subject);
            let state = self.history(product)?;
            let facts = state.entry.state.product();
            let own = facts.filter(|_| product.owner() == goods.owner());
            let material = AttestedMaterial {
                hs: facts.and_then(|facts| facts.hs).map(str::to_owned),
                name: own.map(|facts| facts.name.clone()),
                origin: history.origin(),
                tier,
            };
            found.push((subject, material));
        }
        Ok(found)
    }

    pub(super) fn state_goods(&mut self) -> Result<()> {
        for subject in self.scope.goods.clone() {
            let goods = self.describe_goods(&subject)?;
            self.firms.extend(subject.owner().map(PartyRef::Party));
            self.facts.goods.push(goods);
        }
        Ok(())
    }

    fn describe_goods(&mut self, subject: &Subject) -> Result<AttestedGoods> {
        let history = self.history(subject)?;
        let product = first_link(&history.links, "product");
        let defined = self.history(product.unwrap_or(subject))?;
        let not_a_product = || ProjectionError::Unreadable(format!("{subject} has no product"));
        let facts = defined.entry.state.product().ok_or_else(not_a_product)?;
        let details = history.records.iter().rev().find_map(|one| one.payload.product());
        let production = self.production(&history)?;
        let supplier = production.as_ref().and_then(|made| made.supplier.clone());
        let is_lot = type_of(subject) == "lot";
        let own_place = production
            .as_ref()
            .and_then(|made| made.making.place.as_ref())
            .filter(|_| supplier.is_none());
        // An item's place is that of its lot, which alone knows whether a supplier made it.
        let own_place = own_place.filter(|_| is_lot);
        let mut materials: Vec<AttestedMaterial> = Vec::new();
        if is_lot {
            let inputs = self.upstream(subject)?.into_iter().skip(1);
            materials.extend(
                inputs
                    .filter(|(input, _)| type_of(input) == "lot")
                    .map(|(_, kind)| kind),
            );
            materials.sort_by_cached_key(|material| (material.tier, content_key(material)));
            materials.dedup();
        }
        Ok(AttestedGoods {
            at: production.as_ref().and_then(|made| made.making.at()),
            certificates: self.certificates(&history),
            code: first_link(&history.links, "gs1").cloned(),
            counted: production.as_ref().and_then(|made| made.making.counted()),
            description: details.and_then(|details| details.description.clone()),
            hs: facts.hs.map(str::to_owned),
            inspections: self.inspections(subject, &history, supplier.as_ref())?,
            locode: own_place.and_then(|place| place.locode.clone()),
            lot: first_link(&history.links, "lot").filter(|_| !is_lot).cloned(),
            materials,
            name: facts.name.clone(),
            origin: history.origin().or_else(|| own_place?.country.clone()),
            product: product.filter(|product| product.owner() == subject.owner()).cloned(),
            publications: self.publications(subject)?,
            series: self.series(&history),
            subject: subject.clone(),
            unit: facts.unit,
            void: history.founded().is_some_and(|founded| history.is_undone(founded)),
        })
    }

    fn production(&mut self, history: &GoodsHistory) -> Result<Option<Production>> {
        let Some(founded) = history.founded() else {
            return Ok(None);
        };
        let missing = || ProjectionError::Unreadable(format!("record {founded} is missing"));
        let made = self.source.record(&founded)?.ok_or_else(missing)?;
        self.reflect(made.height);
        let corrections = Corrections::among(history.records.iter().map(|known| &known.payload));
        let maker = corrections.maker(&founded, &made.payload);
        // Every release must attest the same statement, so the mark of unstated members is left to its reader.
        Ok(corrections.making(&founded, &made.payload).map(|making| Production {
            making,
            supplier: maker.filter(|maker| *maker != PartyRef::Party(*made.record.party())),
        }))
    }

    fn series(&mut self, history: &GoodsHistory) -> Vec<AttestedSeries> {
        let mut found: Vec<AttestedSeries> = Vec::new();
        for one in &history.records {
            match &one.payload {
                Payload::SeriesMade(made) => found.push(AttestedSeries {
                    record: one.record.id(),
                    series: made.series.clone(),
                }),
                Payload::GoodsCorrected(correction) if history.is_series(correction.record) => {
                    found.retain(|known| known.record != correction.record);
                }
                Payload::SupplyChainVoided(void) if history.is_series(void.record) => {
                    found.retain(|known| known.record != void.record);
                }
                _ => continue,
            }
            self.reflect(one.height);
        }
        found
    }

    fn certificates(&mut self, history: &GoodsHistory) -> Vec<AttestedCertificate> {
        let mut found: Vec<AttestedCertificate> = Vec::new();
        for one in &history.records {
            match &one.payload {
                Payload::Certified(record) => {
                    let issuer = one.record.party();
                    self.reflect(one.height);
                    self.firms.insert(PartyRef::Party(*issuer));
                    let subject = Subject::owned("certificate", issuer, &record.number);
                    found.extend(subject.map(|subject| AttestedCertificate {
                        revoked: false,
                        standard: record.standard.clone(),
                        subject,
                        valid_from: record.valid_from,
                        valid_until: record.valid_until,
                    }));
                }
                Payload::CertificateRevoked(record) => {
                    let revoked = found.iter_mut().filter(|known| known.subject == record.certificate);
                    revoked.for_each(|known| known.revoked = true);
                }
                _ => {}
            }
        }
        found
    }

    /// Only the newest of each sort is stated, or inspections for each order would count the sales.
    fn inspections(
        &mut self,
        goods: &Subject,
        history: &GoodsHistory,
        supplier: Option<&PartyRef>,
    ) -> Result<Vec<AttestedInspection>> {
        let mut found = Vec::new();
        let mut sorts = BTreeSet::new();
        for one in history.records.iter().rev() {
            let id = one.record.id();
            let party = *one.record.party();
            let Payload::Inspected(record) = &one.payload else {
                continue;
            };
            let inspector = record.inspector.clone().unwrap_or(PartyRef::Party(party));
            let by_supplier = supplier == Some(&inspector);
            let is_named = goods.owner() == Some(party) || (!by_supplier && self.is_inspector(&party)?);
            let author = is_named.then_some(party);
            let certificate = record.certificate.clone().filter(|_| is_named && !by_supplier);
            let standard = certificate.as_ref().map(|certificate| certificate.standard.clone());
            if history.is_undone(id) || !sorts.insert((author, content_key(&record.outcome), standard)) {
                continue;
            }
            self.reflect(one.height);
            self.firms.extend(author.map(PartyRef::Party));
            found.push(AttestedInspection {
                at: history.corrected_time(id, &record.at),
                author,
                certificate,
                outcome: record.outcome,
            });
        }
        Ok(found)
    }

    fn is_inspector(&self, party: &Party) -> Result<bool> {
        let inspects = |role: &Role| matches!(role, Role::Inspector | Role::Authority);
        let state = self.require(&Subject::party(party))?.state;
        Ok(matches!(&*state, State::Party(party) if party.roles.iter().any(inspects)))
    }
}
