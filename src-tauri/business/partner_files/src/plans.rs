//! Reads the freight details of a shipment (seals, marks, volume and the like), and tracks which came from a partner. A
//! value that we merely repeat is marked as such in our next file, so that the partner does not take it for our change.

use base::convert::any_language;
use base::error::{ErrorCode, Result, UserError};
use goods::supply_chain::foreign_keys::foreign_key;
use ledger::{Hash, Subject};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};
use std::collections::BTreeMap;
use std::fmt::Display;
use systems::Payload;
use systems::logistics::plan::plan_of;
use systems::logistics::records::Cargo;
use systems::shared::annotation::Annotation;
use systems::shared::goods::PartyRef;
use trade::packing::dangerous_goods;
use trade::shipments::packing_list;
use trade::shipments::types::PackingList;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::query::pending::PendingView;
use workspace::query::plan_fields::{FREIGHT_FIELDS, NO_VALUE, PackedContainer, PlanFields};
use workspace::query::timeline::DecodedRecord;
use workspace::reads::if_on_this_device;
use workspace::records::compose::PrivateValues;
use workspace::records::details::{self, Details, Merge};
use workspace::records::shape::Shape;

/// The [`FREIGHT_FIELDS`] that follow from a packing list.
pub(super) fn of_packing(pending: &PendingView<'_>, list: &PackingList) -> Result<BTreeMap<String, String>> {
    let listed = |of: fn(&PackedContainer) -> Option<&str>| {
        let values = Vec::from_iter(list.containers.iter().map(|one| of(one).unwrap_or(NO_VALUE)));
        values.iter().any(|value| *value != NO_VALUE).then(|| values.join(", "))
    };
    let volume = list.with_pallets.volume_mm3;
    // Rounded to whole litres, and stated in cubic metres.
    let litres = volume.map(|volume| volume.saturating_add(500_000) / 1_000_000);
    let litres = litres.filter(|litres| *litres > 0);
    let dangerous = dangerous_goods::packed(pending, list)?.join(dangerous_goods::SEPARATOR);
    let packed = [
        ("seal", listed(|one| one.seal.as_deref())),
        ("container_type", listed(|one| one.kind.as_deref())),
        (
            "volume",
            litres.map(|litres| format!("{}.{:03}", litres / 1_000, litres % 1_000)),
        ),
        ("marks", list.marks.as_ref().map(|marks| marks.replace('\n', " | "))),
        ("dangerous_goods", Some(dangerous).filter(|text| !text.is_empty())),
    ];
    let stated = packed
        .into_iter()
        .filter_map(|(name, text)| Some((name.to_owned(), text?)));
    Ok(stated.collect())
}

/// The fields that only our packing changes, once we have packed a shipment.
pub(super) const PACKED_FIELDS: [&str; 3] = ["volume", "marks", "dangerous_goods"];

/// A warning for each value that a partner has `changed` against our packing list. A forwarder may have weighed or
/// counted the cargo, and our papers would otherwise keep the wrong figure unnoticed.
pub(super) fn contradictions(
    workspace: &Workspace,
    shipment: &Subject,
    changed: &Map<String, Value>,
) -> Result<Vec<UserError>> {
    let Some(list) = if_on_this_device(packing_list(workspace, shipment))? else {
        return Ok(Vec::new());
    };
    let warning = |code: ErrorCode, stated: &dyn Display, ours: &dyn Display| {
        code.with("number", names::number_of(shipment))
            .with("value", stated)
            .with("ours", ours)
    };
    let mut found = Vec::new();
    if let Some(cargo) = changed.get("cargo").and_then(|cargo| Cargo::deserialize(cargo).ok()) {
        if cargo.packages != list.totals.packages {
            found.push(warning(
                ErrorCode::PartnerFilePackingCount,
                &cargo.packages,
                &list.totals.packages,
            ));
        }
        // Papers are often rounded to kilograms.
        let kilograms = |grams: i64| grams.saturating_add(500) / 1_000;
        if let (Some(stated), Some(ours)) = (cargo.gross_grams, list.totals.gross_grams)
            && kilograms(stated) != kilograms(ours)
        {
            found.push(warning(
                ErrorCode::PartnerFilePackingWeight,
                &kilograms(stated),
                &kilograms(ours),
            ));
        }
    }
    let packed = of_packing(&workspace.pending(), &list)?;
    for name in PACKED_FIELDS {
        if let Some(stated) = changed
            .get(name)
            .and_then(Value::as_str)
            .filter(|text| !text.is_empty())
        {
            let ours = packed.get(name).map_or(NO_VALUE, String::as_str);
            found.push(warning(ErrorCode::PartnerFilePackingText, &stated, &ours));
        }
    }
    Ok(found)
}

/// The forwarder's name. It is empty if the forwarder was removed, and `None` if it is us or there never was one.
fn forwarder_name(workspace: &Workspace, history: &[DecodedRecord]) -> Result<Option<String>> {
    let mut named = history
        .iter()
        .rev()
        .filter_map(|record| Some(&plan_of(&record.payload)?.forwarder));
    Ok(match named.next() {
        Some(Some(firm)) if *firm == PartyRef::Party(workspace.party()) => None,
        Some(Some(firm)) => Some(any_language(&names::display_name(workspace, firm)?).to_owned()),
        _ => named.any(Option::is_some).then(String::new),
    })
}

/// The [`FREIGHT_FIELDS`] of a shipment, from its plan or else its packing. A field that was cleared is an empty text.
pub(super) fn freight(workspace: &Workspace, shipment: &Subject) -> Result<PrivateValues> {
    let pending = workspace.pending();
    let history = pending.history(shipment)?;
    let fields = PlanFields::read(workspace, &history)?;
    let mut texts = BTreeMap::new();
    if let Some(list) = if_on_this_device(packing_list(workspace, shipment))? {
        texts = of_packing(&pending, &list)?;
    }
    if !fields.departure_seals.is_empty() {
        texts
            .entry("seal".to_owned())
            .or_insert_with(|| fields.departure_seals.join(", "));
    }
    let packed_dangerous = texts.remove("dangerous_goods");
    texts.extend(fields.all().clone());
    // For dangerous goods the packed products overrule the plan, which may hold a partner's copy.
    texts.extend(packed_dangerous.map(|text| ("dangerous_goods".to_owned(), text)));
    texts.extend(forwarder_name(workspace, &history)?.map(|name| ("forwarder_name".to_owned(), name)));
    Ok(freight_in(
        &texts.into_iter().map(|(name, text)| (name, json!(text))).collect(),
    ))
}

/// The members of a stated plan that are private fields.
pub(super) fn freight_in(plan: &Map<String, Value>) -> PrivateValues {
    let text = |name: &str| Some((name.to_owned(), json!(plan.get(name)?.as_str()?)));
    FREIGHT_FIELDS.into_iter().filter_map(text).collect()
}

/// The hash of each plan value that we took from a partner. It is forgotten once we send that partner another value.
#[derive(Default, Serialize, Deserialize)]
pub(super) struct Adopted(pub BTreeMap<String, Hash>);

impl Details for Adopted {
    const NAME: &'static str = "exchange_adopted";
    const KIND: fn(Annotation) -> Payload = Payload::PartiesAnnotated;
    /// Two computers' versions are merged value by value, and no conflict is shown to a person.
    const MERGE: Merge = Merge::Fields(&Shape::WithoutConflictReport(&Shape::Map(&Shape::Atomic)));
}

fn hash(value: &Value) -> Hash {
    Hash::of(&ledger::canonical::to_bytes(value).unwrap_or_default())
}

impl Adopted {
    /// Also returns the subject under which the values are stored.
    pub fn read(workspace: &Workspace, partner: &Subject, thread: &Hash) -> Result<(Subject, Self)> {
        let key = foreign_key(workspace, &format!("{partner} {thread}"))?;
        let adopted = details::read(workspace, &key)?.unwrap_or_default();
        Ok((key, adopted))
    }

    pub fn add(&mut self, values: &Map<String, Value>) {
        self.0
            .extend(values.iter().map(|(name, value)| (name.clone(), hash(value))));
    }

    /// Forgets the values that our plan no longer has, and returns whether there were any.
    pub fn forget_changed(&mut self, plan: &Map<String, Value>) -> bool {
        let before = self.0.len();
        self.0.retain(|name, known| plan.get(name).map(hash) == Some(*known));
        self.0.len() < before
    }
}
