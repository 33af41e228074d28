//! The calls of `conformity`.

use super::claim_types::{SupplierClaimInput, SupplierClaims, SupplierClaimsFormat};
use super::query::{self, rules};
use super::ticket_types::{ServiceTicket, ServiceTicketLine};
use super::types::{ConformityChange, ConformityQuery, ConformityReport, ConformityRules};
use super::{claims, tickets};
use base::error::Result;
use base::replies::{Done, GeneratedFile};
use workspace::calls;
use workspace::open_ledger::Workspace;
use workspace::signing::types::SignResult;

calls!(
    /// Whether goods have the certificates that a market requires.
    fn conformity(
        workspace: &Workspace,
        /// The goods, market and day.
        query: ConformityQuery,
    ) -> Result<ConformityReport> {
        query::report(workspace, &query)
    }

    /// The rule pack in use.
    fn conformity_rules(workspace: &Workspace) -> Result<ConformityRules> {
        Ok(rules::load(workspace)?.0)
    }

    /// Sign a change to certificates or rules.
    fn conformity_change(
        workspace: &Workspace,
        /// The change.
        input: Box<ConformityChange>,
    ) -> Result<SignResult> {
        super::change(workspace, *input)
    }

    /// The suppliers' claims of goods and their inputs, and what is missing.
    fn supplier_claims(
        workspace: &Workspace,
        /// A product, lot or item.
        subject: String,
    ) -> Result<SupplierClaims> {
        claims::page(workspace, &subject)
    }

    /// Sign or withdraw a claim.
    fn supplier_claim_save(
        workspace: &Workspace,
        /// Our product or lot.
        subject: String,
        /// The claim.
        input: Box<SupplierClaimInput>,
    ) -> Result<SignResult> {
        claims::save(workspace, &subject, *input)
    }

    /// Send the sealed claims of a lot to a firm that we have shipped it to.
    fn supplier_claims_send(
        workspace: &Workspace,
        /// The lot.
        lot: String,
        /// The customer's did:key.
        to: String,
    ) -> Result<Done> {
        claims::send(workspace, &lot, &to)
    }

    /// The claims as a file for the buyer.
    fn supplier_claims_export(
        workspace: &Workspace,
        /// A product or lot.
        subject: String,
        /// Which file.
        format: SupplierClaimsFormat,
        /// `en`, `zh` or `de`.
        language: String,
    ) -> Result<GeneratedFile> {
        super::export_claims(workspace, &subject, format, &language)
    }

    /// Our warranty claims and service tickets.
    fn tickets(
        workspace: &Workspace,
        /// A product, lot or item; null for all.
        subject: Option<String>,
    ) -> Result<Vec<ServiceTicketLine>> {
        tickets::list(workspace, subject.as_deref())
    }

    /// Sign a ticket or its next version.
    fn ticket_save(
        workspace: &Workspace,
        /// The ticket.
        ticket: Box<ServiceTicket>,
    ) -> Result<SignResult> {
        tickets::save(workspace, &ticket)
    }
);
