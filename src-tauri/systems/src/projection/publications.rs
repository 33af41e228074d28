//! States what owners have published about goods, and what travels to them from their inputs.

use super::{AttestedMaterial, AttestedPublication, Projector, Result, content_key};
use crate::Payload;
use crate::shared::context::type_of;
use ledger::Subject;
use std::collections::BTreeMap;

impl Projector<'_> {
    /// The goods' own publications by topic, then the distinct ones of a lot's inputs.
    pub(super) fn publications(&mut self, goods: &Subject) -> Result<Vec<AttestedPublication>> {
        let mut found = self.current_publications(goods, None)?;
        if type_of(goods) == "lot" {
            for (input, material) in self.upstream(goods)?.into_iter().skip(1) {
                // The lot's own product is shown with its publications.
                if material.tier > 0 || input.owner() != goods.owner() {
                    found.extend(self.current_publications(&input, Some(&material))?);
                }
            }
        }
        found.sort_by_cached_key(|one| (one.material.is_some(), one.topic.clone(), content_key(one)));
        found.dedup();
        Ok(found)
    }

    /// The newest value of each topic; for a `material`, only those that travel.
    fn current_publications(
        &mut self,
        goods: &Subject,
        material: Option<&AttestedMaterial>,
    ) -> Result<Vec<AttestedPublication>> {
        let history = self.history(goods)?;
        let mut current = BTreeMap::new();
        for one in &history.records {
            let Payload::Published(record) = &one.payload else {
                continue;
            };
            let was_shown = current.remove(&record.topic).is_some();
            let is_shown = !record.value.is_null() && (record.travels || material.is_none());
            if was_shown || is_shown {
                self.reflect(one.height);
            }
            if is_shown {
                let publication = AttestedPublication {
                    material: material.cloned(),
                    since: material.is_none().then_some(one.time),
                    topic: record.topic.clone(),
                    value: record.value.clone(),
                };
                current.insert(&record.topic, publication);
            }
        }
        Ok(current.into_values().collect())
    }
}
