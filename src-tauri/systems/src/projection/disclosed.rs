//! What a statement says of one product, lot or item, for a reader that has none of its records.

use super::{AttestedFacts, AttestedGoods, AttestedNotice, NoticeKind};
use crate::RowStatus;
use crate::State;
use crate::shared::context::type_of;
use crate::shared::goods::{LocalText, PartyRef, Place};
use crate::shared::places;
use crate::shared::row::{Row, neutral_name};
use crate::shared::state_parts::{Inspection, StoredPlace, subject_number, subject_of};
use crate::supply_chain::state::{GoodsStatus, LotState, OpenRecall, SerialState};
use ledger::{Hash, Subject, Time};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use ts_rs::TS;

/// Goods as their disclosure shows them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct DisclosedGoods {
    /// The subject.
    #[ts(type = "string")]
    pub subject: Subject,
    /// Its lot, serial or article number.
    pub number: String,
    /// None until a disclosure has arrived. An item has the origin, place and materials of its lot, and both have the
    /// certificates and publications of their product, after their own.
    pub facts: Option<AttestedGoods>,
    /// The name of its owner.
    pub maker: LocalText,
    /// The notices that affect it; of what each `names`, only the nearest.
    pub notices: Vec<AttestedNotice>,
    /// The time up to which `notices` is complete.
    #[ts(type = "string | null")]
    pub as_of: Option<Time>,
    /// False if there is no disclosure, or a newer one could not be obtained. It may then be recalled without a notice.
    pub current: bool,
}

impl AttestedFacts {
    /// The name of a firm, or a neutral one if the statement does not give it.
    #[must_use]
    pub fn firm_name(&self, id: &PartyRef) -> LocalText {
        let named = self.firms.iter().find(|firm| firm.id == *id);
        let name = named
            .map(|firm| &firm.name)
            .filter(|name| name.texts().next().is_some());
        name.cloned().unwrap_or_else(|| neutral_name(&subject_of(id)))
    }

    /// All shown goods, in a statement attested at `as_of`.
    #[must_use]
    pub fn disclosed_goods(&self, as_of: Time) -> Vec<DisclosedGoods> {
        let by_subject: BTreeMap<&Subject, &AttestedGoods> = self.goods.iter().map(|one| (&one.subject, one)).collect();
        let disclose = |goods: &AttestedGoods| {
            let [lot, product] = [&goods.lot, &goods.product].map(|part| by_subject.get(part.as_ref()?).copied());
            let mut facts = goods.clone();
            if let Some(lot) = lot {
                facts.origin.clone_from(&lot.origin);
                facts.locode.clone_from(&lot.locode);
                facts.materials.clone_from(&lot.materials);
                facts.void |= lot.void;
            }
            for whole in [lot, product].into_iter().flatten() {
                facts.certificates.extend(whole.certificates.iter().cloned());
                facts.publications.extend(whole.publications.iter().cloned());
                facts.description = facts.description.take().or_else(|| whole.description.clone());
            }
            let subject = &goods.subject;
            let affecting = self.notices.iter().filter(|notice| notice.affects.contains(subject));
            let owner = subject.owner().map(PartyRef::Party);
            DisclosedGoods {
                subject: subject.clone(),
                number: subject_number(subject),
                facts: Some(facts),
                maker: owner.map(|owner| self.firm_name(&owner)).unwrap_or_default(),
                notices: affecting.map(|notice| narrowed(notice, goods)).collect(),
                as_of: Some(as_of),
                current: true,
            }
        };
        self.goods.iter().map(disclose).collect()
    }
}

/// A notice without the other goods that it concerns, of which there may be thousands.
fn narrowed(notice: &AttestedNotice, goods: &AttestedGoods) -> AttestedNotice {
    let mut parts = [Some(&goods.subject), goods.lot.as_ref(), goods.product.as_ref()]
        .into_iter()
        .flatten();
    let nearest = parts.find(|part| notice.names.contains(*part)).or(notice.names.first());
    AttestedNotice {
        affects: vec![goods.subject.clone()],
        names: nearest.into_iter().cloned().collect(),
        contact: notice.contact.clone(),
        corrects: notice.corrects.clone(),
        instruction: notice.instruction.clone(),
        material: notice.material.clone(),
        reason: notice.reason.clone(),
        remedies: notice.remedies.clone(),
        standard: notice.standard.clone(),
        ..*notice
    }
}

impl DisclosedGoods {
    /// Goods of which nothing is known yet.
    #[must_use]
    pub fn unknown(subject: &Subject) -> Self {
        Self {
            subject: subject.clone(),
            number: subject_number(subject),
            facts: None,
            maker: LocalText::default(),
            notices: Vec::new(),
            as_of: None,
            current: false,
        }
    }

    /// The open recalls of the goods and of all that they were made from.
    pub fn recalls(&self) -> impl Iterator<Item = &AttestedNotice> {
        self.notices.iter().filter(|notice| notice.kind == NoticeKind::Recall)
    }

    /// Where it was made: the town, or else the country of origin.
    #[must_use]
    pub fn place(&self) -> Option<Place> {
        let facts = self.facts.as_ref()?;
        let name = match &facts.locode {
            Some(locode) => places::localised_name(&stored_place(Some(locode))),
            None => places::country_name(facts.origin.as_deref()?)?,
        };
        Some(Place {
            name: name.en?,
            country: facts.origin.clone().filter(|_| facts.locode.is_none()),
            locode: facts.locode.clone(),
            gln: None,
            point: None,
        })
    }

    /// A lot or item in the form of a state, for look-ups of its product, origin and inspections. Amounts and inputs are
    /// withheld, so they are zero and absent: it must not be used to check a rule.
    #[must_use]
    pub fn as_state(&self) -> Option<State> {
        let facts = self.facts.as_ref()?;
        let at = facts.booked()?.time;
        let founded = Hash([0; 32]);
        let place = stored_place(facts.locode.as_ref());
        let links = [&facts.code, &facts.lot, &facts.product];
        let links = links.into_iter().flatten().cloned().collect();
        let mut standing = GoodsStatus::default();
        let inspections = facts.inspections.iter().rev();
        standing.inspections.last.extend(inspections.filter_map(|one| {
            Some(Inspection {
                outcome: one.outcome,
                party: one.author?,
                record: founded,
            })
        }));
        let own = self.recalls().filter(|recall| recall.names.contains(&self.subject));
        standing.recalls.extend(own.filter_map(|recall| {
            Some(OpenRecall {
                hazard: recall.hazard?,
                record: recall.record?,
            })
        }));
        Some(match type_of(&self.subject) {
            "item" => State::Serial(SerialState {
                at,
                founded,
                links,
                place,
                remade: false,
                standing,
                undone: false,
                void: facts.void,
            }),
            _ => State::Lot(LotState {
                at,
                confirmed_by: None,
                counted: facts.at.is_none(),
                found_with: None,
                founded,
                items: 0,
                left: 0,
                links,
                made: 0,
                missing: 0,
                net: None,
                origin: facts.origin.clone(),
                packed: 0,
                place: facts.locode.is_some().then_some(place),
                processed: false,
                remade: false,
                scrapped: 0,
                series: None,
                singled: 0,
                standing,
                undone: false,
                unit: facts.unit,
                used: 0,
                void: facts.void,
            }),
        })
    }

    /// Its table row, which has no quantity.
    #[must_use]
    pub fn row(&self) -> Row {
        let mut row = Row {
            status: RowStatus::Ok.into(),
            owner: self.maker.clone(),
            ..Row::from_subject(&self.subject)
        };
        if let Some(facts) = &self.facts {
            row.name = facts.name.clone();
            row.code = facts.code.as_ref().map(subject_number);
            row.at = facts.booked().map(|at| at.time.to_string()).unwrap_or_default();
            let town = facts.locode.as_ref().map(|locode| stored_place(Some(locode)));
            row.place = town.as_ref().map(places::localised_name);
            row.mark_inspection(facts.inspections.first().map(|newest| newest.outcome));
        }
        if self.recalls().next().is_some() {
            row.inherit_recall();
        } else if !self.current {
            row.mark_recall_unknown();
        }
        row
    }
}

fn stored_place(locode: Option<&String>) -> StoredPlace {
    StoredPlace {
        gln: None,
        locode: locode.cloned(),
        name: locode.cloned().unwrap_or_default(),
    }
}
