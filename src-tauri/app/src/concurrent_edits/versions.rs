//! Turns the versions of a product, partner, shipment, sealed details or publication into fields to merge, and back.

use super::values;
use base::error::{ErrorCode, Result, UserError};
use ledger::{Hash, Record};
use node::ATTACHMENT_PREFIX;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use systems::parties::sealed::is_sealed_field;
use systems::sealed_texts::TEXTS_FIELD;
use systems::shared::void::voided_by;
use systems::{KindId, Payload};
use workspace::open_ledger::Workspace;
use workspace::query::amendment;
use workspace::query::pending::PendingView;
use workspace::query::searches;
use workspace::records::compose::PrivateValues;
use workspace::records::details::Change;
use workspace::records::edits::Target;
use workspace::records::private::readable_fields;
use workspace::records::shape::Shape;
use workspace::records::texts;
use workspace::records::{pieces, profiles};

const VERSION_KINDS: [KindId; 6] = [
    KindId::ProductDefined,
    KindId::ProductAmended,
    KindId::PartnerNamed,
    KindId::PartnerAmended,
    KindId::ShipmentPlanned,
    KindId::ShipmentAmended,
];

/// The confirmed versions, oldest first. An amendment's index is its revision.
pub(super) fn confirmed(workspace: &Workspace, target: &Target) -> Result<Vec<Record>> {
    let stored = match target.details {
        Some(_) if target.is_publication() => searches::of_kinds(workspace, &target.subject, &[KindId::Published])?,
        Some(_) => workspace.node.history(&target.subject, 0, u32::MAX)?,
        None => searches::of_kinds(workspace, &target.subject, &VERSION_KINDS)?,
    };
    let is_version =
        |record: &Record| target.details.is_none() || Target::of(workspace, record).as_ref() == Some(target);
    // A shipment that is created again counts its revisions afresh.
    let created = stored
        .iter()
        .rposition(|stored| stored.record.kind().as_str() == KindId::ShipmentPlanned.text());
    Ok(stored
        .into_iter()
        .skip(created.unwrap_or(0))
        .map(|stored| stored.record)
        .filter(is_version)
        .collect())
}

/// The versions of sealed details that have been voided, unconfirmed voids included.
pub(super) fn voided(pending: &PendingView<'_>, target: &Target) -> Result<BTreeSet<Hash>> {
    let mut voided = BTreeSet::new();
    if target.details.is_some() && !target.is_publication() {
        voided.extend(pending.outbox_of(&target.subject)?.iter().filter_map(voided_by));
        let history = pending.workspace.node.history(&target.subject, 0, u32::MAX)?;
        voided.extend(history.iter().filter_map(|stored| voided_by(&stored.record)));
    }
    Ok(voided)
}

/// The payload of a version, with its sealed profile and texts opened.
pub(super) fn opened(workspace: &Workspace, record: &Record) -> Result<Payload> {
    let mut payload = texts::opened_payload(workspace, record)?;
    profiles::open_with([(record, &mut payload)], |record| {
        profiles::held_openings(workspace, record)
    })?;
    Ok(payload)
}

/// Whether all private fields of a version have reached this computer, or were erased.
pub(super) fn has_arrived(workspace: &Workspace, record: &Record) -> Result<bool> {
    let held = readable_fields(workspace, &record.id())?;
    for name in record.commits().iter().map(|commitment| &commitment.name) {
        let is_field = !name.starts_with(ATTACHMENT_PREFIX) && !pieces::is_piece(name);
        let is_held =
            held.contains_key(name) || (name == TEXTS_FIELD && texts::held_opening(workspace, record)?.is_some());
        if is_field && !is_held && !workspace.private.is_erased(&record.id(), name)? {
            return Ok(false);
        }
    }
    Ok(true)
}

/// Whether a private field of a version was erased.
pub(super) fn is_erased(workspace: &Workspace, record: &Record) -> Result<bool> {
    let mut is_erased = false;
    for commitment in record.commits() {
        is_erased |= workspace.private.is_erased(&record.id(), &commitment.name)?;
    }
    Ok(is_erased)
}

/// The row that a version of a register holds; null for any other version.
pub(super) fn row_id(workspace: &Workspace, target: &Target, record: &Record) -> Result<Value> {
    let Shape::Register(list) = target.rules(workspace)?.shape else {
        return Ok(Value::Null);
    };
    Ok(readable_fields(workspace, &record.id())?
        .get(target.name().unwrap_or_default())
        .map_or(Value::Null, |row| list.key_of(row)))
}

/// The fields of a version. An amendment signs only the private fields that it changes, and has the others of `before`.
pub(super) fn fields(workspace: &Workspace, target: &Target, record: &Record, before: &Value) -> Result<Value> {
    let mut signed = readable_fields(workspace, &record.id())?;
    if let Some(name) = target.name() {
        let value = match Payload::parse(record.kind(), record.body_json())? {
            Payload::Published(published) => published.value,
            _ => signed.remove(name).unwrap_or_default(),
        };
        return Ok(values::to_fields(name, &target.rules(workspace)?, value, before));
    }
    let body = opened(workspace, record)?.body();
    let mut fields = body
        .get("details")
        .unwrap_or(&body)
        .as_object()
        .cloned()
        .unwrap_or_default();
    let mut private = before["private"].as_object().cloned().unwrap_or_default();
    private.extend(signed.into_iter().filter(|(name, _)| !is_sealed_field(name)));
    fields.remove("brought");
    fields.insert(
        "lifecycle".to_owned(),
        body["lifecycle"].as_str().unwrap_or("active").into(),
    );
    fields.insert("private".to_owned(), private.into());
    Ok(fields.into())
}

/// The records that replace the `current` fields by the `wanted` ones. `ours` is the last edit that they stand for.
pub(super) fn changes(
    workspace: &Workspace,
    target: &Target,
    ours: &Payload,
    current: &Value,
    wanted: &Value,
    revision: usize,
) -> Result<Vec<Change>> {
    if let Some(name) = target.name() {
        return values::changes(workspace, name, &target.rules(workspace)?, ours, current, wanted);
    }
    let next = amendment::after_confirmed(workspace, &target.subject)?;
    let mut body = next.ok_or(ErrorCode::BadRecord)?.body();
    // Only what differs, since the next amendment also holds the ETA of a later exception.
    for name in [current, wanted]
        .into_iter()
        .filter_map(Value::as_object)
        .flat_map(|fields| fields.keys())
    {
        match name.as_str() {
            "lifecycle" => body[name] = wanted[name].clone(),
            _ if name == "private" || wanted[name] == current[name] => {}
            _ => body["details"][name] = wanted[name].clone(),
        }
    }
    if let Some(details) = body["details"].as_object_mut() {
        details.retain(|_, value| !value.is_null());
    }
    // If yet another amendment has arrived, this one must be refused.
    body["revision"] = revision.into();
    body["reason"] = ours.body()["reason"].take();
    let payload = base::json::from_value(json!({ "kind": ours.kind_id().text(), "body": body }));
    let mut private = PrivateValues::from_iter(wanted["private"].as_object().cloned().unwrap_or_default());
    private.retain(|name, value| current["private"][name] != *value);
    Ok(vec![(payload.map_err(UserError::bad_reply)?, private)])
}
