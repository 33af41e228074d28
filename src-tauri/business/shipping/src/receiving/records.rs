//! The ordinary records that follow from a receipt: arrival, change of custody, delivery and exceptions. They are
//! signed only as far as we may: as the firm that holds the goods, is offered them, forwards them, or acts for a
//! partner without a key.

use super::count::Count;
use super::expected::Expected;
use super::scan::last_shipment;
use super::types::{GoodsReceipt, SealFinding};
use crate::freight::is_forwarder;
use base::error::{ErrorCode, Result};
use base::i18n::translate;
use ledger::{DAY_MILLIS, Subject, Time};
use systems::logistics::records::{
    Arrived, Confirmed, Content, CustodyStated, Delivered, ExceptionCode, ExceptionRaised, ExceptionResolved,
    HandoverAccepted, Leg, Package, Packed, ShipmentReceived,
};
use systems::shared::goods::{Mode, PartyRef, Place, Quantity, Unit};
use systems::view::{ShipmentView, Stage};
use systems::{KindId, Payload, State};
use workspace::local::settings;
use workspace::open_ledger::Workspace;
use workspace::signing::sign::may_sign;

/// Contents of one package on the ledger.
pub(super) const ITEMS_PER_PACKAGE: usize = 30;
/// Marks in one exception, and code points of each.
const MAX_EXCEPTION_MARKS: usize = 200;
const MAX_MARK_CHARS: usize = 40;
/// The UN/ECE code of a carton.
const CARTON: &str = "CT";

fn is_same(one: &Place, other: &Place) -> bool {
    match (&one.locode, &other.locode) {
        (Some(one), Some(other)) => one == other,
        _ => one.name == other.name,
    }
}

/// Where a shipment last was; nowhere before its first movement.
fn last_place(view: &ShipmentView) -> Option<&Place> {
    view.movements.last().map(|movement| &movement.place)
}

/// Whether goods are due at their destination and nobody has taken them over on the way, so that their movements were
/// probably not reported.
fn is_due(workspace: &Workspace, view: &ShipmentView) -> bool {
    let eta = view.expected.as_ref().or(view.due.as_ref());
    let eta = eta.and_then(|eta| eta.parse::<Time>().ok());
    view.custody.len() <= 1 && eta.is_some_and(|eta| eta <= workspace.clock.now().plus_millis(DAY_MILLIS))
}

/// The likely place of a count: that of an offered handover; the destination if the goods are under way, due or sent to
/// us; otherwise where they last were.
pub(super) fn likely_place(workspace: &Workspace, expected: &Expected) -> Result<Place> {
    let view = &expected.view;
    let origin = view.legs.first().map(|leg| &leg.from);
    let destination = view.legs.last().map(|leg| &leg.to);
    let is_awaited = view.consignee == PartyRef::Party(workspace.party()) || is_due(workspace, view);
    let place = match &view.offer {
        Some(offer) => Some(&offer.place),
        None if view.stage == Stage::UnderWay || (is_awaited && view.stage != Stage::Delivered) => destination,
        None => last_place(view).or(origin),
    };
    Ok(place.ok_or(ErrorCode::BadRecord)?.clone())
}

/// The packing of a return: the scanned items, each taken from the shipment that delivered it.
fn returned_items(
    workspace: &Workspace,
    count: &Count,
    expected: &Expected,
    receipt: &GoodsReceipt,
) -> Result<Option<Payload>> {
    let mut contents = Vec::new();
    for item in count.items().filter_map(|entry| entry.item.as_ref()) {
        contents.push(Content {
            subject: item.clone(),
            quantity: Quantity {
                value: 1,
                scale: 0,
                unit: Unit::H87,
            },
            received_in: last_shipment(workspace, item)?,
        });
    }
    let packages = contents
        .chunks(ITEMS_PER_PACKAGE)
        .zip(1_u32..)
        .map(|(contents, mark)| Package {
            mark: mark.to_string(),
            kind: CARTON.to_owned(),
            contents: contents.to_vec(),
            gross_grams: None,
            count: None,
        });
    let packed = Packed {
        shipment: expected.shipment.clone(),
        packages: packages.collect(),
        place: receipt.place.clone(),
        at: receipt.at.clone(),
        reserved: None,
    };
    Ok((!contents.is_empty()).then_some(Payload::Packed(packed)))
}

/// The arrival at the place of receipt, unless the shipment is known to be there.
fn arrival(expected: &Expected, receipt: &GoodsReceipt) -> Option<Payload> {
    let view = &expected.view;
    let rests_at = last_place(view).or_else(|| view.legs.first().map(|leg| &leg.from));
    let is_there = view.stage != Stage::UnderWay && rests_at.is_some_and(|place| is_same(place, &receipt.place));
    let leg = view.legs.iter().find(|leg| is_same(&leg.to, &receipt.place));
    let arrived = Arrived {
        shipment: expected.shipment.clone(),
        place: receipt.place.clone(),
        at: receipt.at.clone(),
        mode: leg.or(view.legs.last()).map_or(Mode::Truck, |leg: &Leg| leg.mode),
        // Nobody recorded the departure before it.
        reported: (view.stage != Stage::UnderWay).then_some(true),
    };
    (!is_there).then_some(Payload::Arrived(arrived))
}

/// The records to sign with a receipt, in order.
pub(super) struct ReceiptSteps {
    pub steps: Vec<Payload>,
    /// The delivery can be signed with them.
    pub may_deliver: bool,
}

impl ReceiptSteps {
    const fn without_delivery(steps: Vec<Payload>) -> Self {
        Self {
            steps,
            may_deliver: false,
        }
    }
}

/// Whether a member has sent us back goods that we had shipped, and our count can put them into stock. No purchase
/// books them, and only their holder can report the delivery.
fn may_take_back(workspace: &Workspace, view: &ShipmentView) -> Result<bool> {
    let us = workspace.party();
    let mut contents = view.packages.iter().flat_map(|package| &package.contents);
    let is_return = !view.packages.is_empty()
        && contents.all(|content| content.received_in.as_ref().and_then(Subject::owner) == Some(us));
    let state = workspace.pending().state(&view.subject)?;
    let Some(State::Shipment(state)) = state.as_deref() else {
        return Ok(false);
    };
    let is_on_its_way = state.has_left_sender(&view.subject) && !state.is_with_consignee();
    let is_for_us = state.consignee == PartyRef::Party(us);
    Ok(is_return && is_on_its_way && is_for_us && may_sign(workspace, KindId::ShipmentReceived)?)
}

/// The records by which we take the goods over.
fn taking_over(
    workspace: &Workspace,
    expected: &Expected,
    receipt: &GoodsReceipt,
    remark: String,
) -> Result<ReceiptSteps> {
    let view = &expected.view;
    let us = PartyRef::Party(workspace.party());
    let shipment = expected.shipment.clone();
    let at = receipt.at.clone();
    let id = |record: &String| record.parse().map_err(|_| ErrorCode::BadRecord);
    let is_at_end = view.legs.last().is_some_and(|leg| is_same(&leg.to, &receipt.place));
    if view.stage == Stage::Delivered {
        // The delivery is signed already. If only its sender vouches for it (`single_sourced`), we confirm it.
        let delivery = view.custody.last().filter(|link| link.single_sourced && link.to == us);
        // Our confirmation would contradict a receipt of fewer packages.
        let Some(delivery) = delivery.filter(|link| link.packages == receipt.counted) else {
            return Ok(ReceiptSteps::without_delivery(Vec::new()));
        };
        let confirmed = Confirmed {
            shipment,
            record: id(&delivery.record)?,
            partner: None,
        };
        return Ok(ReceiptSteps::without_delivery(vec![Payload::ShipmentConfirmed(
            confirmed,
        )]));
    }
    if let Some(offer) = &view.offer {
        if offer.to != us {
            return Ok(ReceiptSteps::without_delivery(Vec::new()));
        }
        let accepted = HandoverAccepted {
            shipment,
            offer: id(&offer.record)?,
            at,
            packages: receipt.counted,
            remark: (receipt.short > 0).then_some(remark),
        };
        // Accepting is also the delivery if we are the consignee, or receive at the destination for a partner.
        let is_for_us = view.consignee == us || (is_at_end && matches!(view.consignee, PartyRef::Partner(_)));
        let may_deliver = is_for_us && view.stage == Stage::AtPlace && is_same(&offer.place, &receipt.place);
        return Ok(ReceiptSteps {
            steps: vec![Payload::HandoverAccepted(accepted)],
            may_deliver,
        });
    }
    let acts_for_holder = matches!(view.holder, PartyRef::Partner(_)) && shipment.owner() == Some(workspace.party());
    if view.holder != us && !acts_for_holder && !is_forwarder(view, workspace.party()) {
        let takes_back = is_at_end && receipt.short == 0 && may_take_back(workspace, view)?;
        let received = takes_back.then_some(Payload::ShipmentReceived(ShipmentReceived { shipment }));
        return Ok(ReceiptSteps::without_delivery(Vec::from_iter(received)));
    }
    let mut steps: Vec<Payload> = arrival(expected, receipt).into_iter().collect();
    let has_arrived = !steps.is_empty() || view.stage == Stage::AtPlace;
    // A partner cannot sign an offer, so we state that it has handed the goods to us.
    if acts_for_holder && receipt.counted > 0 {
        steps.push(Payload::CustodyStated(CustodyStated {
            shipment,
            from: view.holder.clone(),
            to: us,
            place: receipt.place.clone(),
            at,
            packages: receipt.counted,
        }));
    }
    Ok(ReceiptSteps {
        steps,
        may_deliver: has_arrived && is_at_end,
    })
}

/// The exceptions for a receipt's findings. Validators read them, so they name no seal and no weight.
pub(super) fn exceptions(
    expected: &Expected,
    receipt: &GoodsReceipt,
    note: impl Fn(&str, u32) -> String,
) -> Vec<Payload> {
    let no_marks = Vec::new();
    let is_seal_off = matches!(receipt.seal, SealFinding::Differs | SealFinding::Broken);
    let findings = [
        (ExceptionCode::Shortage, "short", receipt.short, &receipt.missing_marks),
        (
            ExceptionCode::Damage,
            "damaged",
            receipt.damaged,
            &receipt.damaged_marks,
        ),
        (ExceptionCode::Seal, "seal", is_seal_off.into(), &no_marks),
        // A foreign mark is another customer's.
        (ExceptionCode::Other, "surplus", receipt.surplus, &no_marks),
        // Missing or surplus packages explain another weight.
        (
            ExceptionCode::Other,
            "weight",
            (receipt.weight_differs && receipt.short + receipt.surplus == 0).into(),
            &no_marks,
        ),
    ];
    let found = findings.into_iter().filter(|(_, _, count, _)| *count > 0);
    let raised = found.map(|(code, name, count, marks)| {
        // If more marks are unscanned than packages are missing, it is not known which are missing, so none is named.
        let are_known = marks.len() <= count as usize;
        let marks = marks
            .iter()
            .filter(|mark| are_known && mark.chars().count() <= MAX_MARK_CHARS);
        ExceptionRaised {
            shipment: expected.shipment.clone(),
            code,
            packages: marks.take(MAX_EXCEPTION_MARKS).cloned().collect(),
            place: receipt.place.clone(),
            at: receipt.at.clone(),
            note: note(name, count),
            expected: None,
        }
    });
    let is_new = |new: &ExceptionRaised| {
        let mut open = expected.view.exceptions.iter();
        !open.any(|open| open.code == new.code && open.packages == new.packages && open.note == new.note)
    };
    raised.filter(is_new).map(Payload::ExceptionRaised).collect()
}

/// Ends the shortages that we have reported, once a count of ours finds all packages.
fn resolved_shortages(
    workspace: &Workspace,
    expected: &Expected,
    receipt: &GoodsReceipt,
    note: &impl Fn(&str, u32) -> String,
) -> Result<Vec<Payload>> {
    let us = workspace.party().to_string();
    let open = expected.view.exceptions.iter();
    let outdated = open.filter(|open| receipt.short == 0 && open.code == ExceptionCode::Shortage && open.author == us);
    let resolutions = outdated.map(|open| {
        Ok(Payload::ExceptionResolved(ExceptionResolved {
            shipment: expected.shipment.clone(),
            exception: open.record.parse().map_err(|_| ErrorCode::BadRecord)?,
            note: note("found", 0),
        }))
    });
    resolutions.collect()
}

/// A function that words a finding in the firm's language, given its name and how many of `all` packages it concerns.
pub(super) fn notes(workspace: &Workspace, all: u32) -> Result<impl Fn(&str, u32) -> String> {
    let language = settings::language(&workspace.local_store)?;
    let all = all.to_string();
    Ok(move |name: &str, count: u32| {
        let values = [("n", &*count.to_string()), ("all", &*all)];
        translate(language, &format!("receiving.note.{name}"), &values)
    })
}

/// A possible delivery is among the steps unless the user has declined it.
pub(super) fn steps(
    workspace: &Workspace,
    count: &Count,
    expected: &Expected,
    receipt: &GoodsReceipt,
    delivers: Option<bool>,
) -> Result<ReceiptSteps> {
    let note = notes(workspace, receipt.expected.saturating_add(expected.counted_before))?;
    // A partial receipt only raises its findings; custody and delivery wait for the last container.
    if receipt.awaited.is_some() {
        return Ok(ReceiptSteps::without_delivery(exceptions(expected, receipt, note)));
    }
    let whole = GoodsReceipt {
        counted: receipt.counted.saturating_add(expected.counted_before),
        ..receipt.clone()
    };
    let ReceiptSteps { mut steps, may_deliver } =
        taking_over(workspace, expected, &whole, note("short", receipt.short))?;
    if expected.is_open_return {
        match returned_items(workspace, count, expected, receipt)? {
            Some(packed) => steps.insert(0, packed),
            None => return Ok(ReceiptSteps::without_delivery(exceptions(expected, receipt, note))),
        }
    }
    if may_deliver && delivers.unwrap_or(true) {
        steps.push(Payload::Delivered(Delivered {
            shipment: expected.shipment.clone(),
            place: receipt.place.clone(),
            at: receipt.at.clone(),
            packages: whole.counted,
        }));
    }
    // Exceptions go before the delivery, after which we may no longer be a party that can raise them.
    let before_delivery = steps.len() - usize::from(matches!(steps.last(), Some(Payload::Delivered(_))));
    let mut findings = resolved_shortages(workspace, expected, receipt, &note)?;
    findings.extend(exceptions(expected, receipt, note));
    steps.splice(before_delivery..before_delivery, findings);
    Ok(ReceiptSteps { steps, may_deliver })
}
