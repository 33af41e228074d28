//! Follows a change of consignor or consignee in a shipment that we carry for the sender.

use super::advice::Side;
use super::describe::next_version;
use super::intake::Intake;
use super::links::Link;
use super::numbers;
use base::error::{ErrorCode, Result};
use ledger::{Hash, Subject};
use serde_json::json;
use systems::Payload;
use systems::parties::records::Role;
use systems::shared::goods::PartyRef;
use workspace::query::names::number_of;

/// What the link remembers of a third firm, to notice a change. `None` if the side is the sender or us.
fn name_hash(side: &Side) -> Option<Hash> {
    let Side::Other(firm) = side else { return None };
    Some(Hash::of(json!(firm.name).to_string().as_bytes()))
}

/// Amends our shipment if the file names another consignor or consignee than the previous file, and returns whether it
/// did. `known` holds our partners for the file's consignor and consignee, in that order.
pub(super) fn follow(
    intake: &mut Intake<'_>,
    ours: &Subject,
    known: &[Option<Subject>; 2],
    link: &mut Link,
) -> Result<bool> {
    let file = intake.file;
    // Only a shipment that the sender's file created follows it, and only an advice counts.
    if !link.is_source || file.is_plain {
        return Ok(false);
    }
    let Some(sides) = &file.advice.head.sides else {
        return Ok(false);
    };
    let stated = sides.each_ref().map(name_hash);
    let Some(before) = link.third_firms.replace(stated).filter(|before| *before != stated) else {
        return Ok(false);
    };
    let Some(mut next) = next_version(intake.plan.after(), ours)? else {
        return Ok(false);
    };
    let current = next.details.clone();
    let firms = [
        (&mut next.details.consignor, Role::Exporter),
        (&mut next.details.consignee, Role::Buyer),
    ];
    for (index, (firm, role)) in firms.into_iter().enumerate() {
        // Only one third firm replaces another; a side that was or becomes the sender or us stays.
        if let Side::Other(named) = &sides[index]
            && before[index].is_some()
            && before[index] != stated[index]
        {
            *firm = PartyRef::Partner(match &known[index] {
                Some(partner) => partner.clone(),
                None => numbers::add_partner(intake.plan, file, named, role)?,
            });
        }
    }
    if next.details == current {
        return Ok(false);
    }
    let amended = intake.add(Payload::ShipmentAmended(next));
    let is_amended = intake.or_warn(ours, amended)?;
    if is_amended {
        intake
            .report
            .warnings
            .push(ErrorCode::PartnerFileChangesOurs.with("number", number_of(ours)));
    } else {
        // The next file then differs again, and retries the amendment.
        link.third_firms = Some(before);
    }
    Ok(is_amended)
}
