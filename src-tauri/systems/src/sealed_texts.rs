//! Names the places and free texts that validators must not read, and opens them again (`docs/protocol.md`, section 27).
//!
//! A record carries a *token* in place of such a text. Rules compare tokens as they compare names, so the same text
//! must get the same token wherever it is compared. Forms, importers and screens work with the texts.

use crate::marketplace::records::Change;
use crate::shared::goods::{LocalText, Place, Point};
use crate::{Payload, State};
use ledger::Hash;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// The private field that lists the texts behind a record's tokens.
pub const TEXTS_FIELD: &str = "texts";

/// How every token begins.
const TOKEN_PREFIX: &str = "sealed:";
/// 160 bits, so that an author cannot find two texts with one token.
const TOKEN_DIGITS: usize = 40;
/// The bytes of a token.
pub const TOKEN_LENGTH: usize = TOKEN_PREFIX.len() + TOKEN_DIGITS;
const DOMAIN: &[u8] = b"sealroad-text.1";

/// The text behind a token. It proves itself, so anybody may pass it on.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SealedText {
    /// The coordinates of a place, which would give it away as well as its name.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub point: Option<Point>,
    /// Random, so that the token cannot be tested against a guess.
    pub salt: Hash,
    /// What was entered.
    pub text: String,
}

impl SealedText {
    /// What a record carries in its place.
    #[must_use]
    pub fn token(&self) -> String {
        let hash = Hash::of_parts(&[DOMAIN, self.salt.as_bytes(), self.text.as_bytes()]).to_string();
        format!("{TOKEN_PREFIX}{}", &hash[..TOKEN_DIGITS])
    }
}

/// Whether a name or text is a token.
#[must_use]
pub fn is_token(text: &str) -> bool {
    let is_digit = |byte: u8| matches!(byte, b'0'..=b'9' | b'a'..=b'f');
    text.strip_prefix(TOKEN_PREFIX)
        .is_some_and(|digits| digits.len() == TOKEN_DIGITS && digits.bytes().all(is_digit))
}

/// A member of a record that may be sealed.
pub enum Sealable<'a> {
    /// Its country and codes stay readable, since rules compare them.
    Place(&'a mut Place),
    /// Free text that no rule reads.
    Text(&'a mut String),
}

impl Sealable<'_> {
    /// The name or text, or its token.
    pub fn text(&mut self) -> &mut String {
        match self {
            Self::Place(place) => &mut place.name,
            Self::Text(text) => text,
        }
    }
}

#[derive(Default)]
struct Members<'a>(Vec<Sealable<'a>>);

impl<'a> Members<'a> {
    fn places(mut self, places: impl IntoIterator<Item = &'a mut Place>) -> Self {
        self.0.extend(places.into_iter().map(Sealable::Place));
        self
    }

    fn texts(mut self, texts: impl IntoIterator<Item = &'a mut String>) -> Self {
        self.0.extend(texts.into_iter().map(Sealable::Text));
        self
    }

    fn translations(self, text: &'a mut LocalText) -> Self {
        self.texts(&mut text.en).texts(&mut text.zh).texts(&mut text.de)
    }

    fn plan(self, plan: &'a mut crate::logistics::records::ShipmentPlanned) -> Self {
        self.places(plan.legs.iter_mut().flat_map(|leg| [&mut leg.from, &mut leg.to]))
            .texts(&mut plan.reference)
            .texts(&mut plan.carrier)
            .texts(plan.cargo.as_mut().map(|cargo| &mut cargo.description))
    }
}

/// The members of a record that are sealed. Left out is what is meant for publication (listings, tenders, reviews,
/// products, certificates, recalls and the alliance's votes), and what a void or correction repeats as it was signed.
pub fn sealable(payload: &mut Payload) -> Vec<Sealable<'_>> {
    let none = Members::default();
    let members = match payload {
        Payload::MandateGranted(grant) => none.texts([&mut grant.label]),
        Payload::MandateRevoked(revocation) => none.texts([&mut revocation.reason]),
        Payload::RootReplaced(replacement) => none.texts([&mut replacement.reason]),
        Payload::ProductAmended(amendment) => none.texts(&mut amendment.reason),

        Payload::LotMade(lot) => none.places(&mut lot.place),
        Payload::SerialMade(item) => none.places([&mut item.place]),
        Payload::Processed(processing) => none.places([&mut processing.place]).texts(&mut processing.difference),
        Payload::Inspected(inspection) => none.places(&mut inspection.place).texts(&mut inspection.note),
        Payload::GoodsCorrected(correction) => none.places(&mut correction.place).texts([&mut correction.note]),

        Payload::ShipmentPlanned(plan) => none.plan(plan),
        Payload::ShipmentAmended(amendment) => none.plan(&mut amendment.details).texts(&mut amendment.reason),
        Payload::Packed(packing) => none.places([&mut packing.place]),
        Payload::Departed(departure) => none.places([&mut departure.place]),
        Payload::Arrived(arrival) => none.places([&mut arrival.place]),
        Payload::Delivered(delivery) => none.places([&mut delivery.place]),
        Payload::HandoverOffered(offer) => none.places([&mut offer.place]).texts(&mut offer.condition),
        Payload::HandoverAccepted(acceptance) => none.texts(&mut acceptance.remark),
        Payload::HandoverEnded(end) => none.texts([&mut end.reason]),
        Payload::CustodyStated(statement) => none.places([&mut statement.place]),
        Payload::ExceptionRaised(exception) => none.places([&mut exception.place]).texts([&mut exception.note]),
        Payload::ExceptionResolved(resolution) => none.texts([&mut resolution.note]),
        Payload::ShipmentCorrected(correction) => none.places(&mut correction.place).texts([&mut correction.note]),
        Payload::LogisticsVoided(void) => none.places(void.restores.as_mut().and_then(|before| before.place.as_mut())),

        Payload::Enquired(enquiry) => none.places([&mut enquiry.delivery.place]),
        Payload::Quoted(quote) => none.places([&mut quote.delivery.place]),
        Payload::QuotationIssued(quotation) => none.places([&mut quotation.delivery.place]),
        Payload::Ordered(order) => none.places([&mut order.delivery.place]),
        Payload::OrderEntered(order) => none.places([&mut order.delivery.place]),
        Payload::ChangeOffered(offer) => none.places(place_of_change(&mut offer.change)),
        Payload::ChangeAnswered(answer) => none.places(answer.agreed.as_mut().and_then(place_of_change)),
        Payload::ContractOffered(offer) => none.places([&mut offer.place]),

        Payload::FilingAmended(amendment) => none.texts([&mut amendment.reason]),
        Payload::FilingWithdrawn(withdrawal) => none.texts([&mut withdrawal.reason]),
        Payload::DocumentRequested(request) => none.translations(&mut request.what),
        Payload::CustomsDecided(decision) => none.places(&mut decision.place).translations(&mut decision.reason),
        Payload::DecisionAppealed(appeal) => none.translations(&mut appeal.grounds),
        Payload::AppealAnswered(answer) => none.translations(&mut answer.reason),
        _ => none,
    };
    members.0
}

const fn place_of_change(change: &mut Change) -> Option<&mut Place> {
    match change {
        Change::Delivery(delivery) => Some(&mut delivery.place),
        _ => None,
    }
}

/// Replaces the tokens of a record by the texts that `find` knows. The others stay, so that nothing is lost if the
/// record is amended by somebody who cannot read them.
///
/// # Errors
/// That of `find`.
pub fn open<E>(payload: &mut Payload, mut find: impl FnMut(&str) -> Result<Option<SealedText>, E>) -> Result<(), E> {
    for mut member in sealable(payload) {
        if is_token(member.text())
            && let Some(sealed) = find(member.text())?
        {
            *member.text() = sealed.text;
            if let Sealable::Place(place) = member {
                place.point = place.point.or(sealed.point);
            }
        }
    }
    Ok(())
}

/// The names and labels that a state has taken over from sealable members.
#[must_use]
pub fn texts_of_state(state: &State) -> Vec<&String> {
    match state {
        State::Party(party) => party.keys.iter().map(|mandate| &mandate.label).collect(),
        State::Lot(lot) => lot.place.iter().map(|place| &place.name).collect(),
        State::Serial(item) => vec![&item.place.name],
        State::Shipment(shipment) => {
            let places = [&shipment.destination, &shipment.origin].into_iter();
            places.chain(&shipment.place).map(|place| &place.name).collect()
        }
        State::Order(order) => vec![&order.delivery.place.name],
        State::Contract(contract) => vec![&contract.place.name],
        _ => Vec::new(),
    }
}

fn texts_of_state_mut(state: &mut State) -> Vec<&mut String> {
    match state {
        State::Party(party) => party.keys.iter_mut().map(|mandate| &mut mandate.label).collect(),
        State::Lot(lot) => lot.place.iter_mut().map(|place| &mut place.name).collect(),
        State::Serial(item) => vec![&mut item.place.name],
        State::Shipment(shipment) => {
            let places = [&mut shipment.destination, &mut shipment.origin].into_iter();
            places.chain(&mut shipment.place).map(|place| &mut place.name).collect()
        }
        State::Order(order) => vec![&mut order.delivery.place.name],
        State::Contract(contract) => vec![&mut contract.place.name],
        _ => Vec::new(),
    }
}

/// Like [`open`], for a state. One without tokens is not copied.
///
/// # Errors
/// That of `find`.
pub fn open_state<E>(
    mut state: Arc<State>,
    mut find: impl FnMut(&str) -> Result<Option<SealedText>, E>,
) -> Result<Arc<State>, E> {
    if texts_of_state(&state).into_iter().any(|text| is_token(text)) {
        for text in texts_of_state_mut(Arc::make_mut(&mut state)) {
            if is_token(text)
                && let Some(sealed) = find(text)?
            {
                *text = sealed.text;
            }
        }
    }
    Ok(state)
}
