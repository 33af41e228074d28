//! The `State` enum, with one variant per subject type, and the state transition function.

use crate::Payload;
use crate::alliance::state::{MemberState, ValidatorState, ValidatorsState};
use crate::contracts::state::{ContractState, DisputeState};
use crate::credit::state::{CreditState, FinanceState, GuaranteeState, InquiryState, LoanState};
use crate::customs::state::{DeclarationPartState, FilingState};
use crate::grants::state::GrantState;
use crate::logistics::state::ShipmentState;
use crate::marketplace::state::{
    CertificateState, InvoiceState, ListingState, OpinionState, OrderPartState, OrderState, PledgesState, ReviewState,
    TenderState,
};
use crate::parties::state::{PartnerState, PartyState};
use crate::shared::amendment::Version;
use crate::shared::annotation::NotesState;
use crate::shared::claims::CodeState;
use crate::shared::consent::ConsentState;
use crate::shared::context::{BlockContext, RecordMeta};
use crate::shared::facts::{
    CertificateFacts, ContractFacts, FilingFacts, GoodsFacts, InvoiceFacts, OrderFacts, ProductFacts, ShipmentFacts,
};
use crate::shared::goods::LocalText;
use crate::shared::overwritten::Figures;
use crate::shared::reservation::ReservationState;
use crate::shared::state_parts::PendingConfirmation;
use crate::shared::stock::StockState;
use crate::shared::subject_state::SubjectState;
use crate::shared::void::VoidState;
use crate::supply_chain::captured::EventState;
use crate::supply_chain::state::{LotState, ProductState, SerialState};
use ledger::{Hash, Party, Record, Subject, Time};
use serde::{Deserialize, Deserializer, Serialize, de};
use std::borrow::{Borrow, BorrowMut};
use std::sync::Arc;

macro_rules! states {
    ($($variant:ident($type:ty, $stored:ty) = $form:literal $subject:literal),+ $(,)?) => {
        /// The state of a subject, as read by rules and third parties (protocol section 7): at most 16 KiB and 128
        /// links by construction.
        #[derive(Clone, Debug, PartialEq, Eq, Serialize)]
        #[serde(tag = "form")]
        pub enum State {
            $(
                #[doc = $subject]
                #[serde(rename = $form)]
                $variant($stored),
            )+
        }

        impl State {
            /// `members` is the state's object without `form`. A derive would first copy it all in search of the tag.
            fn read(form: &str, members: &str) -> Result<Self, serde_json::Error> {
                match form {
                    $($form => serde_json::from_str(members).map(State::$variant),)+
                    _ => Err(de::Error::unknown_variant(form, &[$($form),+])),
                }
            }

            fn as_subject_state(&self) -> &dyn SubjectState {
                match self { $(State::$variant(state) => { let state: &$type = state.borrow(); state })+ }
            }

            fn create(subject: &Subject, meta: &RecordMeta<'_>, payload: &Payload, at: &BlockContext<'_>) -> Option<Self> {
                $(
                    if let Some(state) = <$type as SubjectState>::create(subject, meta, payload, at) {
                        return Some(State::$variant(state.into()));
                    }
                )+
                None
            }

            fn apply(&self, subject: &Subject, meta: &RecordMeta<'_>, payload: &Payload, at: &BlockContext<'_>) -> Self {
                match self {
                    $(State::$variant(state) => {
                        let state: &$type = state.borrow();
                        State::$variant(<$type as SubjectState>::apply(state, subject, meta, payload, at).into())
                    })+
                }
            }

            fn apply_in_place(&mut self, subject: &Subject, meta: &RecordMeta<'_>, payload: &Payload, at: &BlockContext<'_>) {
                match self {
                    $(State::$variant(state) => {
                        <$stored as BorrowMut<$type>>::borrow_mut(state).apply_in_place(subject, meta, payload, at);
                    })+
                }
            }
        }
    };
}

states! {
    Party(PartyState, PartyState) = "party.1" "`party:…:self`.",
    Partner(PartnerState, PartnerState) = "partner.1" "`partner:…`.",
    Product(ProductState, ProductState) = "product.1" "`product:…`.",
    Lot(LotState, LotState) = "lot.1" "`lot:…`.",
    Serial(SerialState, SerialState) = "item.1" "`item:…`.",
    Event(EventState, EventState) = "event.1" "`event:…`.",
    Code(CodeState, CodeState) = "code.1" "`gs1:…`, `container:…`, `tracking:…`.",
    Stock(StockState, StockState) = "stock.1" "`stock:…`.",
    Reservation(ReservationState, Box<ReservationState>) = "reservation.1" "`reservation:…`.",
    Shipment(ShipmentState, Box<ShipmentState>) = "shipment.1" "`shipment:…`.",
    Listing(ListingState, Box<ListingState>) = "listing.1" "`listing:…`.",
    Certificate(CertificateState, Box<CertificateState>) = "certificate.1" "`certificate:…`.",
    Review(ReviewState, ReviewState) = "review.1" "`review:…`.",
    Opinion(OpinionState, Box<OpinionState>) = "opinion.1" "`opinion:…`.",
    Tender(TenderState, Box<TenderState>) = "tender.1" "`tender:…`.",
    Pledges(PledgesState, PledgesState) = "pledges.1" "`pledges:…`.",
    Order(OrderState, Box<OrderState>) = "order.1" "`order:…`.",
    OrderPart(OrderPartState, OrderPartState) = "order-part.1" "`part:…` of a document about an order.",
    Invoice(InvoiceState, Box<InvoiceState>) = "invoice.1" "`invoice:…`.",
    Contract(ContractState, Box<ContractState>) = "contract.1" "`contract:…`.",
    Dispute(DisputeState, Box<DisputeState>) = "dispute.1" "`dispute:…`.",
    Filing(FilingState, Box<FilingState>) = "filing.1" "`filing:…`.",
    DeclarationPart(DeclarationPartState, DeclarationPartState) = "declaration-part.1" "`part:…` of a declaration.",
    Credit(CreditState, Box<CreditState>) = "credit.1" "`credit:…:self`.",
    Inquiry(InquiryState, Box<InquiryState>) = "inquiry.1" "`inquiry:…`.",
    Guarantee(GuaranteeState, Box<GuaranteeState>) = "guarantee.1" "`guarantee:…`.",
    Finance(FinanceState, Box<FinanceState>) = "finance.1" "`finance:…`.",
    Loan(LoanState, Box<LoanState>) = "loan.1" "`loan:…`.",
    Grant(GrantState, GrantState) = "grant.1" "`grant:…`.",
    Notes(NotesState, NotesState) = "notes.1" "`notes:…`.",
    Consent(ConsentState, ConsentState) = "consent.1" "`consent:…`.",
    Void(VoidState, VoidState) = "void.1" "`void:…`.",
    Member(MemberState, MemberState) = "member.1" "`alliance:member/…`.",
    Validators(ValidatorsState, ValidatorsState) = "validators.1" "`alliance:validators`.",
    Validator(ValidatorState, ValidatorState) = "validator.1" "`alliance:validator/…`.",
}

impl<'de> Deserialize<'de> for State {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        let mut members = serde_json::Map::deserialize(from)?;
        let form = members.remove("form").ok_or_else(|| de::Error::missing_field("form"))?;
        let members = serde_json::Value::Object(members).to_string();
        Self::read(form.as_str().unwrap_or_default(), &members).map_err(de::Error::custom)
    }
}

/// An error in parsing a state.
#[derive(Debug, thiserror::Error)]
pub enum StateError {
    /// Not canonical JSON.
    #[error("state is not canonical: {0}")]
    Canonical(#[from] ledger::CanonicalError),
    /// The form is unknown, or the members do not match it.
    #[error("state has no form we know: {0}")]
    Form(#[from] serde_json::Error),
}

impl State {
    /// Parses a state from its canonical bytes.
    ///
    /// # Errors
    /// When the bytes are not canonical or have no form this version knows.
    pub fn parse(bytes: &[u8]) -> Result<Self, StateError> {
        ledger::canonical::check(bytes, ledger::limits::DEPTH)?;
        let text = std::str::from_utf8(bytes).unwrap_or_default();
        let members = ledger::canonical::members(text).unwrap_or_default();
        let form = members.iter().find(|member| member.key == "form");
        let form = form.ok_or_else(|| StateError::Form(de::Error::missing_field("form")))?;
        // `links` always follows.
        let after = text[form.span.end..].trim_start_matches(',');
        let name = serde_json::from_str(&text[form.value.clone()])?;
        Ok(Self::read(name, &[&text[..form.span.start], after].concat())?)
    }

    /// The canonical bytes: `form`, `links` and the state's own members.
    #[must_use]
    pub fn to_canonical(&self) -> Vec<u8> {
        // Texts were checked when the body was, integers are bounded by rules: a state always has canonical bytes.
        ledger::canonical::to_bytes(self).unwrap_or_default()
    }

    /// The subjects that evidence for this one must include; sorted, at most 128.
    #[must_use]
    pub fn links(&self) -> Vec<Subject> {
        self.as_subject_state().links().to_vec()
    }

    /// Records entered on behalf of others that they have not confirmed.
    #[must_use]
    pub fn awaiting(&self) -> &[PendingConfirmation] {
        self.as_subject_state().awaiting()
    }

    /// The subjects to which this one's records propagate; sorted.
    #[must_use]
    pub fn subscribers(&self) -> &[Subject] {
        self.as_subject_state().subscribers()
    }

    /// A short status at `now` beyond that of its row: a message key and its numeric argument (days, basis points or a
    /// count).
    #[must_use]
    pub fn summary(&self, now: Time) -> Option<(&'static str, i64)> {
        self.as_subject_state().summary(now)
    }

    /// The record that holds its current details, once it has been amended.
    #[must_use]
    pub fn version(&self) -> Option<Version> {
        self.as_subject_state().version()
    }

    /// Whether its creation is void, and the subject can be created again.
    #[must_use]
    pub fn is_vacant(&self) -> bool {
        self.as_subject_state().is_vacant()
    }

    /// Its name, if it is a party, partner or product.
    pub(crate) fn name(&self) -> Option<&LocalText> {
        self.as_subject_state().name()
    }

    /// The party a named partner has been linked to.
    #[must_use]
    pub fn linked_party(&self) -> Option<Party> {
        self.as_subject_state().linked_party()
    }

    /// The partner that a duplicate is merged into.
    #[must_use]
    pub const fn merged_into(&self) -> Option<&Subject> {
        match self {
            Self::Partner(partner) => partner.merged.as_ref(),
            _ => None,
        }
    }

    /// Whether this member of the alliance decides as a public authority.
    #[must_use]
    pub fn is_authority(&self) -> bool {
        self.as_subject_state().is_authority()
    }

    /// The figures that a record with this payload may overwrite here, if its void must state them.
    #[must_use]
    pub fn figures(&self, payload: &Payload) -> Option<Figures> {
        match (self, payload) {
            (Self::Loan(loan), Payload::LoanUpdated(_)) => Some(loan.figures()),
            (Self::Finance(finance), Payload::FinanceDrawn(_) | Payload::FinanceRepaid(_)) => Some(finance.figures()),
            (Self::Contract(contract), Payload::ObligationMet(met)) => {
                Some(contract.terms.get(usize::from(met.clause))?.figures())
            }
            _ => None,
        }
    }

    /// Facts of a product.
    #[must_use]
    pub fn product(&self) -> Option<ProductFacts<'_>> {
        self.as_subject_state().product()
    }

    /// Facts of a lot or item.
    #[must_use]
    pub fn goods(&self) -> Option<GoodsFacts<'_>> {
        self.as_subject_state().goods()
    }

    /// Facts of a shipment.
    #[must_use]
    pub fn shipment(&self) -> Option<ShipmentFacts<'_>> {
        self.as_subject_state().shipment()
    }

    /// How much of a lot or item a shipment still holds, in millionths of the unit.
    #[must_use]
    pub fn amount_held(&self, goods: &Subject) -> Option<i64> {
        self.as_subject_state().amount_held(goods)
    }

    /// Facts of a certificate.
    #[must_use]
    pub fn certificate(&self) -> Option<CertificateFacts<'_>> {
        self.as_subject_state().certificate()
    }

    /// Facts of an order.
    #[must_use]
    pub fn order(&self) -> Option<OrderFacts<'_>> {
        self.as_subject_state().order()
    }

    /// Facts of an invoice.
    #[must_use]
    pub fn invoice(&self) -> Option<InvoiceFacts<'_>> {
        self.as_subject_state().invoice()
    }

    /// Facts of a contract.
    #[must_use]
    pub fn contract(&self) -> Option<ContractFacts<'_>> {
        self.as_subject_state().contract()
    }

    /// Facts of a customs filing.
    #[must_use]
    pub fn filing(&self) -> Option<FilingFacts<'_>> {
        self.as_subject_state().filing()
    }
}

/// The state of `subject` after a record that passed [`check`](crate::check) against `state`. Total: an unrelated
/// record changes nothing, and one that cannot create a missing subject yields the state of an unclaimed code.
#[must_use]
pub fn apply(
    state: Option<&State>,
    subject: &Subject,
    record: &Record,
    payload: &Payload,
    at: &BlockContext<'_>,
) -> State {
    let time = crate::shared::dating::effective_time(record, at.time);
    let at = &BlockContext { time, ..*at };
    let mut next = transition(state, subject, &RecordMeta::from_record(record), payload, at);
    crate::brought::track_move(&mut next, subject, record, at.alliance.rules);
    next
}

/// Like [`apply`], for an existing state. A shared state that the record does not change keeps its allocation, by which
/// the caller can tell. One that is not shared is changed in place.
pub fn advance(state: &mut Arc<State>, subject: &Subject, record: &Record, payload: &Payload, at: &BlockContext<'_>) {
    if let Some(unshared) = Arc::get_mut(state).filter(|state| !state.is_vacant()) {
        let time = crate::shared::dating::effective_time(record, at.time);
        let at = &BlockContext { time, ..*at };
        unshared.apply_in_place(subject, &RecordMeta::from_record(record), payload, at);
        crate::brought::track_move(unshared, subject, record, at.alliance.rules);
        return;
    }
    let next = apply(Some(&**state), subject, record, payload, at);
    if next != **state {
        *state = Arc::new(next);
    }
}

/// The state of `subject` after a record that `party` has not signed yet, as far as it can be known. Callers that
/// compose dependent records use it to find their subscribers.
#[must_use]
pub fn preview(
    state: Option<&State>,
    subject: &Subject,
    party: &Party,
    payload: &Payload,
    at: &BlockContext<'_>,
) -> State {
    let unsigned = RecordMeta {
        commits: &[],
        id: Hash::of(b""),
        party,
        key: party.root_key(),
        network: Hash::of(b""),
    };
    transition(state, subject, &unsigned, payload, at)
}

pub(crate) fn transition(
    state: Option<&State>,
    subject: &Subject,
    meta: &RecordMeta<'_>,
    payload: &Payload,
    at: &BlockContext<'_>,
) -> State {
    // Goods keep their recalls and inspections, so their own transition makes them again.
    match state.filter(|state| !(state.is_vacant() && state.goods().is_none() && payload.creates(meta.party, subject)))
    {
        None => State::create(subject, meta, payload, at).unwrap_or_else(|| State::Code(CodeState::default())),
        Some(state) => state.apply(subject, meta, payload, at),
    }
}
