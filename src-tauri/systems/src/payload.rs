//! The `Payload` enum: the typed body of a record, with one variant per record kind.

use crate::shared::amendment::Amendment;
use crate::shared::annotation::Annotation;
use crate::shared::consent::{ConsentAnswered, ConsentAsked};
use crate::shared::context::{AccessSet, Lookup, Result, Violation};
use crate::shared::disclosure;
use crate::shared::goods::EventTime;
use crate::shared::propagation::{is_optional_subscriber, transitive_subscribers};
use crate::shared::provenance::Provenance;
use crate::shared::record_body::RecordBody;
use crate::shared::reservation::{Release, Reservation};
use crate::shared::void::{Remedy, Void};
use crate::{alliance, contracts, credit, customs, grants, logistics, marketplace, member_path, parties, supply_chain};
use ledger::{Kind, Party, Subject};
use serde::{Deserialize, Deserializer, Serialize, de};
use std::collections::BTreeSet;
use ts_rs::TS;

macro_rules! payloads {
    ($($variant:ident($type:ty) = $kind:literal => $remedy:ident $(($procedure:literal))?),+ $(,)?) => {
        /// A record's kind and body: `{"kind":"logistics.departed.1","body":{…}}`.
        #[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
        #[serde(tag = "kind", content = "body")]
        pub enum Payload {
            $(
                #[doc = concat!("`", $kind, "`.")]
                #[serde(rename = $kind)]
                $variant($type),
            )+
        }

        /// All record kinds, grouped by system.
        pub const KINDS: &[&str] = &[$($kind),+];

        /// A record kind without a body. Ordered as [`KINDS`] is, not by name.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum KindId {
            $(
                #[doc = concat!("`", $kind, "`.")]
                $variant,
            )+
        }

        impl KindId {
            /// All record kinds, grouped by system.
            pub const ALL: &[Self] = &[$(Self::$variant),+];

            /// How a mistake in a record of this kind is corrected.
            #[must_use]
            pub const fn remedy(self) -> Remedy {
                match self { $(Self::$variant => Remedy::$remedy $(($procedure))?),+ }
            }
        }

        impl Payload {
            /// Its kind, as an enum.
            #[must_use]
            pub const fn kind_id(&self) -> KindId {
                match self { $(Payload::$variant(_) => KindId::$variant),+ }
            }

            /// The body as JSON.
            #[must_use]
            pub fn body(&self) -> serde_json::Value {
                // A struct of text, integers and lists always has a JSON form.
                match self { $(Payload::$variant(body) => serde_json::to_value(body).unwrap_or_default()),+ }
            }

            pub(crate) fn record_body(&self) -> &dyn RecordBody {
                match self { $(Payload::$variant(body) => body),+ }
            }

            fn read(kind: &str, body: &str) -> Option<Result<Self, serde_json::Error>> {
                match kind {
                    $($kind => Some(serde_json::from_str(body).map(Payload::$variant)),)+
                    _ => None,
                }
            }
        }
    };
}

/// Goes through the text of the body. A derive would compile every body type again for each kind of input.
impl<'de> Deserialize<'de> for Payload {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        #[derive(Deserialize)]
        #[serde(expecting = "a record's kind and body")]
        struct Tagged {
            kind: String,
            body: serde_json::Value,
        }
        let Tagged { kind, body } = Tagged::deserialize(from)?;
        Self::from_members(&kind, &body).map_err(de::Error::custom)
    }
}

payloads! {
    Registered(parties::records::Registered) = "parties.registered.1" => Amend,
    Updated(parties::records::Updated) = "parties.updated.1" => Amend,
    MandateGranted(parties::records::MandateGranted) = "parties.mandate-granted.1" => Procedure("keys"),
    MandateRevoked(parties::records::MandateRevoked) = "parties.mandate-revoked.1" => Procedure("keys"),
    RootReplaced(parties::records::RootReplaced) = "parties.root-replaced.1" => Procedure("keys"),
    RecoveryNamed(parties::records::RecoveryNamed) = "parties.recovery-named.1" => Procedure("keys"),
    PartnerNamed(parties::records::PartnerNamed) = "parties.partner-named.1" => Amend,
    PartnerLinked(parties::records::PartnerLinked) = "parties.partner-linked.1" => Procedure("link"),
    PartnerMerged(parties::merge::PartnerMerged) = "parties.partner-merged.1" => Void,
    PartnerAmended(Amendment<parties::records::PartnerNamed>) = "parties.partner-amended.1" => Amend,
    AccountStated(parties::records::AccountStated) = "parties.account-stated.1" => Amend,
    ProductAmended(Amendment<supply_chain::records::ProductDefined>) = "supply-chain.product-amended.1" => Amend,
    ProductDefined(supply_chain::records::ProductDefined) = "supply-chain.product-defined.1" => Amend,
    LotMade(supply_chain::records::LotMade) = "supply-chain.lot-made.1" => Void,
    SerialMade(supply_chain::records::SerialMade) = "supply-chain.serial-made.1" => Void,
    Processed(supply_chain::records::Processed) = "supply-chain.processed.1" => Void,
    InputsReserved(Reservation) = "supply-chain.reserved.1" => Final,
    InputsReleased(Release) = "supply-chain.released.1" => Final,
    EventCaptured(supply_chain::records::EventCaptured) = "supply-chain.event-captured.1" => Void,
    Inspected(supply_chain::records::Inspected) = "supply-chain.inspected.1" => Void,
    StockAdjusted(supply_chain::records::StockAdjusted) = "supply-chain.adjusted.1" => Void,
    GoodsCorrected(supply_chain::records::Corrected) = "supply-chain.corrected.1" => Amend,
    Recalled(supply_chain::records::Recalled) = "supply-chain.recalled.1" => Procedure("recall"),
    RecallEnded(supply_chain::records::RecallEnded) = "supply-chain.recall-ended.1" => Procedure("recall"),
    GoodsConfirmed(supply_chain::records::Confirmed) = "supply-chain.confirmed.1" => Final,
    Published(supply_chain::records::Published) = "supply-chain.published.1" => Amend,
    SeriesMade(supply_chain::records::SeriesMade) = "supply-chain.series-made.1" => Void,
    ShipmentPlanned(logistics::records::ShipmentPlanned) = "logistics.shipment-planned.1" => Amend,
    ShipmentAmended(Amendment<logistics::records::ShipmentPlanned>) = "logistics.shipment-amended.1" => Amend,
    Packed(logistics::records::Packed) = "logistics.packed.1" => Void,
    PackingReserved(Reservation) = "logistics.reserved.1" => Final,
    PackingReleased(Release) = "logistics.released.1" => Final,
    Departed(logistics::records::Departed) = "logistics.departed.1" => Void,
    Arrived(logistics::records::Arrived) = "logistics.arrived.1" => Void,
    Delivered(logistics::records::Delivered) = "logistics.delivered.1" => Void,
    ShipmentReceived(logistics::records::ShipmentReceived) = "logistics.received.1" => Void,
    HandoverOffered(logistics::records::HandoverOffered) = "logistics.handover-offered.1" => Void,
    HandoverAccepted(logistics::records::HandoverAccepted) = "logistics.handover-accepted.1" => Void,
    HandoverEnded(logistics::records::HandoverEnded) = "logistics.handover-ended.1" => Procedure("handover"),
    CustodyStated(logistics::records::CustodyStated) = "logistics.custody-stated.1" => Void,
    ExceptionRaised(logistics::records::ExceptionRaised) = "logistics.exception-raised.1" => Void,
    ExceptionResolved(logistics::records::ExceptionResolved) = "logistics.exception-resolved.1" => Void,
    ShipmentCorrected(logistics::records::Corrected) = "logistics.corrected.1" => Amend,
    ShipmentConfirmed(logistics::records::Confirmed) = "logistics.confirmed.1" => Final,
    Listed(marketplace::records::Listed) = "marketplace.listed.1" => Amend,
    ListingChanged(marketplace::records::ListingChanged) = "marketplace.listing-changed.1" => Amend,
    ListingEnded(marketplace::records::ListingEnded) = "marketplace.listing-ended.1" => Procedure("listing"),
    Certified(marketplace::records::Certified) = "marketplace.certified.1" => Procedure("certificate"),
    CertificateRevoked(marketplace::records::CertificateRevoked) = "marketplace.certificate-revoked.1" => Procedure("certificate"),
    Enquired(marketplace::records::Enquired) = "marketplace.enquired.1" => Procedure("order"),
    Quoted(marketplace::records::Quoted) = "marketplace.quoted.1" => Procedure("order"),
    QuotationIssued(marketplace::records::QuotationIssued) = "marketplace.quotation-issued.1" => Procedure("order"),
    Ordered(marketplace::records::Ordered) = "marketplace.ordered.1" => Procedure("order"),
    OrderAccepted(marketplace::records::Accepted) = "marketplace.accepted.1" => Procedure("order"),
    OrderDeclined(marketplace::records::Declined) = "marketplace.declined.1" => Procedure("order"),
    OrderEntered(marketplace::records::OrderEntered) = "marketplace.order-entered.1" => Procedure("order"),
    ChangeOffered(marketplace::records::ChangeOffered) = "marketplace.change-offered.1" => Procedure("order"),
    ChangeAnswered(marketplace::records::ChangeAnswered) = "marketplace.change-answered.1" => Procedure("order"),
    GoodsReceived(marketplace::records::Received) = "marketplace.received.1" => Void,
    Invoiced(marketplace::records::Invoiced) = "marketplace.invoiced.1" => Void,
    InvoiceAnswered(marketplace::records::InvoiceAnswered) = "marketplace.invoice-answered.1" => Void,
    InvoicePaid(marketplace::records::Paid) = "marketplace.paid.1" => Void,
    PaymentConfirmed(marketplace::records::PaymentConfirmed) = "marketplace.payment-confirmed.1" => Void,
    Credited(marketplace::records::Credited) = "marketplace.credited.1" => Void,
    ReturnAsked(marketplace::records::ReturnAsked) = "marketplace.return-asked.1" => Void,
    ReturnAnswered(marketplace::records::ReturnAnswered) = "marketplace.return-answered.1" => Void,
    ReturnClosed(marketplace::records::ReturnClosed) = "marketplace.return-closed.1" => Void,
    RefundAnswered(marketplace::records::RefundAnswered) = "marketplace.refund-answered.1" => Void,
    Reviewed(marketplace::records::Reviewed) = "marketplace.reviewed.1" => Final,
    ReviewAnswered(marketplace::records::ReviewAnswered) = "marketplace.review-answered.1" => Final,
    OrderConfirmed(marketplace::records::Confirmed) = "marketplace.confirmed.1" => Procedure("order"),
    OrderPart(marketplace::records::OrderPart) = "marketplace.part.1" => Final,
    OpinionStated(marketplace::records::OpinionStated) = "marketplace.opinion-stated.1" => Amend,
    TenderOpened(marketplace::records::TenderOpened) = "marketplace.tender-opened.1" => Procedure("listing"),
    TenderClosed(marketplace::records::TenderClosed) = "marketplace.tender-closed.1" => Procedure("listing"),
    ContractOffered(contracts::records::ContractOffered) = "contracts.offered.1" => Procedure("contract"),
    ContractAccepted(contracts::records::ContractAccepted) = "contracts.accepted.1" => Procedure("contract"),
    ContractDeclined(contracts::records::ContractDeclined) = "contracts.declined.1" => Procedure("contract"),
    CertificateShown(contracts::records::CertificateShown) = "contracts.shown.1" => Procedure("contract"),
    ContractClaimed(contracts::records::ContractClaimed) = "contracts.claimed.1" => Procedure("contract"),
    ClaimDisputed(contracts::records::ClaimDisputed) = "contracts.disputed.1" => Procedure("contract"),
    SettlementOffered(contracts::records::SettlementOffered) = "contracts.settlement-offered.1" => Procedure("contract"),
    SettlementAccepted(contracts::records::SettlementAccepted) = "contracts.settlement-accepted.1" => Procedure("contract"),
    ObligationMet(contracts::records::ObligationMet) = "contracts.met.1" => Void,
    ContractPart(marketplace::records::OrderPart) = "contracts.part.1" => Final,
    FactsStated(contracts::records::FactsStated) = "contracts.facts-stated.1" => Procedure("contract"),
    AmendmentOffered(contracts::records::AmendmentOffered) = "contracts.amendment-offered.1" => Procedure("contract"),
    AmendmentAnswered(contracts::records::AmendmentAnswered) = "contracts.amendment-answered.1" => Procedure("contract"),
    ClaimReferred(contracts::records::ClaimReferred) = "contracts.referred.1" => Procedure("contract"),
    EntryContested(contracts::records::EntryContested) = "contracts.contested.1" => Procedure("contract"),
    DisputeStatement(contracts::records::DisputeStatement) = "contracts.statement.1" => Procedure("contract"),
    DisputeAnswered(contracts::records::DisputeAnswered) = "contracts.dispute-answered.1" => Procedure("contract"),
    FilingMade(customs::records::FilingMade) = "customs.filed.1" => Procedure("customs"),
    FilingAmended(customs::records::FilingAmended) = "customs.amended.1" => Procedure("customs"),
    DeclarationPart(customs::records::DeclarationPart) = "customs.part.1" => Final,
    FilingWithdrawn(customs::records::FilingWithdrawn) = "customs.withdrawn.1" => Procedure("customs"),
    DocumentRequested(customs::records::DocumentRequested) = "customs.requested.1" => Procedure("customs"),
    DocumentSupplied(customs::records::DocumentSupplied) = "customs.supplied.1" => Procedure("customs"),
    CustomsDecided(customs::records::CustomsDecided) = "customs.decided.1" => Procedure("customs"),
    DecisionAppealed(customs::records::DecisionAppealed) = "customs.appealed.1" => Procedure("customs"),
    AppealAnswered(customs::records::AppealAnswered) = "customs.appeal-answered.1" => Procedure("customs"),
    CreditInquired(credit::records::CreditInquired) = "credit.inquired.1" => Procedure("credit"),
    CreditAnswered(credit::records::CreditAnswered) = "credit.answered.1" => Procedure("credit"),
    CreditRead(credit::records::CreditRead) = "credit.read.1" => Final,
    GuaranteeOffered(credit::records::GuaranteeOffered) = "credit.guarantee-offered.1" => Procedure("credit"),
    GuaranteeAccepted(credit::records::GuaranteeAccepted) = "credit.guarantee-accepted.1" => Procedure("credit"),
    GuaranteeCalled(credit::records::GuaranteeCalled) = "credit.guarantee-called.1" => Procedure("credit"),
    GuaranteeReleased(credit::records::GuaranteeReleased) = "credit.guarantee-released.1" => Procedure("credit"),
    GuaranteePayment(credit::records::GuaranteePayment) = "credit.guarantee-payment.1" => Void,
    FinanceAsked(credit::records::FinanceRequested) = "credit.finance-asked.1" => Procedure("credit"),
    FinanceOffered(credit::records::FinanceOffered) = "credit.finance-offered.1" => Procedure("credit"),
    FinanceAccepted(credit::records::FinanceAccepted) = "credit.finance-accepted.1" => Procedure("credit"),
    FinanceDrawn(credit::records::FinanceDrawn) = "credit.finance-drawn.1" => Void,
    FinanceRepaid(credit::records::FinanceRepaid) = "credit.finance-repaid.1" => Void,
    FinanceEnded(credit::records::FinanceEnded) = "credit.finance-ended.1" => Procedure("credit"),
    FinanceDeclined(credit::records::FinanceDeclined) = "credit.finance-declined.1" => Procedure("credit"),
    LoanProposed(credit::records::LoanProposed) = "credit.loan-proposed.1" => Procedure("credit"),
    LoanUpdated(credit::records::LoanUpdated) = "credit.loan-updated.1" => Void,
    GrantGiven(grants::records::GrantGiven) = "grants.given.1" => Procedure("grant"),
    GrantEnded(grants::records::GrantEnded) = "grants.ended.1" => Procedure("grant"),
    PartiesAnnotated(Annotation) = "parties.annotated.1" => Void,
    SupplyChainAnnotated(Annotation) = "supply-chain.annotated.1" => Void,
    LogisticsAnnotated(Annotation) = "logistics.annotated.1" => Void,
    MarketplaceAnnotated(Annotation) = "marketplace.annotated.1" => Void,
    CustomsAnnotated(Annotation) = "customs.annotated.1" => Void,
    ConsentAsked(ConsentAsked) = "parties.consent-asked.1" => Procedure("consent"),
    ConsentAnswered(ConsentAnswered) = "parties.consent-answered.1" => Procedure("consent"),
    PartiesVoided(Void) = "parties.voided.1" => Final,
    SupplyChainVoided(Void) = "supply-chain.voided.1" => Final,
    LogisticsVoided(Void) = "logistics.voided.1" => Final,
    MarketplaceVoided(Void) = "marketplace.voided.1" => Final,
    ContractsVoided(Void) = "contracts.voided.1" => Final,
    CustomsVoided(Void) = "customs.voided.1" => Final,
    CreditVoided(Void) = "credit.voided.1" => Final,
    MemberVoted(alliance::records::MemberVoted) = "alliance.member-voted.1" => Procedure("vote"),
    MemberVouched(alliance::records::MemberVouched) = "alliance.member-vouched.1" => Procedure("vouching"),
    ValidatorsProposed(alliance::records::ValidatorsProposed) = "alliance.validators-proposed.1" => Procedure("vote"),
    ValidatorsVoted(alliance::records::ValidatorsVoted) = "alliance.validators-voted.1" => Procedure("vote"),
    DoubleVoted(alliance::records::DoubleVoted) = "alliance.double-voted.1" => Final,
    DifficultyVoted(alliance::records::DifficultyVoted) = "alliance.difficulty-voted.1" => Procedure("vote"),
}

impl KindId {
    /// The full text, including the version: `credit.guarantee-called.1`.
    #[must_use]
    pub const fn text(self) -> &'static str {
        KINDS[self as usize]
    }

    /// The name without the version: `credit.guarantee-called`.
    #[must_use]
    pub fn name(self) -> &'static str {
        self.text().rsplit_once('.').map_or(self.text(), |(name, _)| name)
    }

    /// The kind with this full text or name.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let mut kinds = Self::ALL.iter().copied();
        kinds.find(|kind| kind.text() == text || kind.name() == text)
    }
}

impl Payload {
    fn from_members(kind: &str, body: &serde_json::Value) -> Result<Self, serde_json::Error> {
        let text = body.to_string();
        let unknown = || member_path::within(&"kind", &<serde_json::Error as de::Error>::unknown_variant(kind, KINDS));
        Self::read(kind, &text).ok_or_else(unknown)?.map_err(|error| {
            let located = member_path::locate(&error, &text, &|start| Self::read(kind, start)?.err());
            member_path::within(&"body", &located)
        })
    }

    /// Parses and validates the body of a record of this kind.
    ///
    /// # Errors
    /// `shared.kind-unknown`, `shared.body` (a member is missing, unknown or of the wrong type), or the rule of the
    /// first malformed field.
    pub fn parse(kind: &Kind, body_json: &str) -> Result<Self> {
        let unknown = || Violation::new("shared.kind-unknown", "kind").with("kind", kind);
        let payload = Self::read(kind.as_str(), body_json)
            .ok_or_else(unknown)?
            .map_err(|error| Violation::new("shared.body", "").with("error", error))?;
        payload.record_body().validate()?;
        Ok(payload)
    }

    /// The full text of its kind, including the version.
    #[must_use]
    pub const fn kind_text(&self) -> &'static str {
        self.kind_id().text()
    }

    /// Its kind.
    #[must_use]
    #[expect(clippy::expect_used, reason = "the text is one of KINDS, and a test parses them all")]
    pub fn kind(&self) -> Kind {
        self.kind_text().parse().expect("every kind of KINDS is a kind")
    }

    /// Validates the body and returns what it writes, reads and refers to when `party` signs it.
    ///
    /// # Errors
    /// The rule of the first malformed field.
    pub fn access_set(&self, party: &Party) -> Result<AccessSet> {
        self.record_body().validate()?;
        self.access_set_unchecked(party)
    }

    /// Like [`Payload::access_set`], for a body that is already validated.
    pub(crate) fn access_set_unchecked(&self, party: &Party) -> Result<AccessSet> {
        let mut access = AccessSet::default();
        self.record_body().declare_access(party, &mut access)?;
        if let Some(closing) = marketplace::records::closing_of(self) {
            closing.declare_access(&mut access)?;
        }
        access.normalise()
    }

    /// Whether it creates this subject when `party` signs it.
    #[must_use]
    pub fn creates(&self, party: &Party, subject: &Subject) -> bool {
        let access = self.access_set_unchecked(party).unwrap_or_default();
        let mut writes = access.writes.iter();
        writes.any(|write| write.access == crate::Access::Create && write.subject == *subject)
    }

    /// Whether the record propagates to the subscribers of the subjects it writes.
    #[must_use]
    pub fn propagates(&self) -> bool {
        self.record_body().propagates()
    }

    /// Like [`Payload::access_set`], including all subscribers. `subscribers_of` returns a subject's
    /// [`State::subscribers`](crate::State::subscribers), or `None` for an unknown subject.
    ///
    /// # Errors
    /// The rule of the first malformed field; `shared.subjects-many`.
    pub fn access_set_with_subscribers(
        &self,
        party: &Party,
        subscribers_of: impl Fn(&Subject) -> Option<Vec<Subject>>,
    ) -> Result<AccessSet> {
        let access = self.access_set(party)?;
        if self.propagates() {
            let mut notified = transitive_subscribers(&access.subjects(), &subscribers_of);
            notified.retain(|subject| !is_optional_subscriber(subject) || subscribers_of(subject).is_some());
            access.with_subscribers(notified.into_iter())
        } else {
            Ok(access)
        }
    }

    /// The parties that may read the private fields, including `author`. `lookup` returns a subject's state.
    #[must_use]
    pub fn readers(&self, author: &Party, lookup: &Lookup<'_>) -> BTreeSet<Party> {
        let recipients = self.record_body().readers(author, lookup);
        let parties = recipients
            .iter()
            .filter_map(|who| disclosure::resolve_party(who, lookup));
        parties.chain([*author]).collect()
    }

    /// The firms that its private fields are meant for, including partners without a key.
    pub(crate) fn recipients(&self, author: &Party, lookup: &Lookup<'_>) -> Vec<crate::shared::goods::PartyRef> {
        self.record_body().readers(author, lookup)
    }

    /// The details of a product, as defined or amended.
    #[must_use]
    pub const fn product(&self) -> Option<&supply_chain::records::ProductDefined> {
        match self {
            Self::ProductDefined(details) | Self::ProductAmended(Amendment { details, .. }) => Some(details),
            _ => None,
        }
    }

    /// The details of a partner, as named or amended.
    #[must_use]
    pub const fn partner(&self) -> Option<&parties::records::PartnerNamed> {
        match self {
            Self::PartnerNamed(details) | Self::PartnerAmended(Amendment { details, .. }) => Some(details),
            _ => None,
        }
    }

    /// The body, if it reserves goods.
    #[must_use]
    pub const fn reservation(&self) -> Option<&Reservation> {
        match self {
            Self::PackingReserved(body) | Self::InputsReserved(body) => Some(body),
            _ => None,
        }
    }

    /// The reservation that it releases, if it does.
    #[must_use]
    pub const fn release(&self) -> Option<&Reservation> {
        match self {
            Self::PackingReleased(Release(body)) | Self::InputsReleased(Release(body)) => Some(body),
            _ => None,
        }
    }

    /// The body, if it is an annotation of any system.
    #[must_use]
    pub const fn annotation(&self) -> Option<&Annotation> {
        match self {
            Self::PartiesAnnotated(body)
            | Self::SupplyChainAnnotated(body)
            | Self::LogisticsAnnotated(body)
            | Self::MarketplaceAnnotated(body)
            | Self::CustomsAnnotated(body) => Some(body),
            _ => None,
        }
    }

    /// The body, if it is a void of any system.
    #[must_use]
    pub const fn void(&self) -> Option<&Void> {
        match self {
            Self::PartiesVoided(body)
            | Self::SupplyChainVoided(body)
            | Self::LogisticsVoided(body)
            | Self::MarketplaceVoided(body)
            | Self::ContractsVoided(body)
            | Self::CustomsVoided(body)
            | Self::CreditVoided(body) => Some(body),
            _ => None,
        }
    }

    /// The payload that it takes back, if it is a void.
    #[must_use]
    pub fn voided(&self) -> Option<&Self> {
        self.void().map(|void| &*void.original)
    }

    /// Whether it is a reported departure or arrival, which may be older than the movements before it.
    #[must_use]
    pub const fn is_reported(&self) -> bool {
        match self {
            Self::Departed(record) => record.reported.is_some(),
            Self::Arrived(record) => record.reported.is_some(),
            _ => false,
        }
    }

    /// The event time, if the record is an event.
    pub(crate) fn event_time(&self) -> Option<&EventTime> {
        self.record_body().event_time()
    }

    /// Provenance, if the record was migrated from another ledger.
    #[must_use]
    pub fn provenance(&self) -> Option<&Provenance> {
        self.record_body().provenance()
    }
}

/// Whether a mandate's pattern (`*`, `logistics.*`, `logistics.departed`) covers a kind that exists.
pub(crate) fn covers_a_kind(pattern: &str) -> bool {
    KINDS
        .iter()
        .any(|kind| kind.parse::<Kind>().is_ok_and(|kind| kind.matches(pattern)))
}
