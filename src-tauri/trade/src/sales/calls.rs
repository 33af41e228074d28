//! The calls of `sales`.

use super::query::{customer_terms, order_sheet};
use super::types::{CustomerTerms, OrderDraft, OrderInput, OrderPurpose, OrderSheet, PriceList, PriceLists};
use base::error::Result;
use workspace::calls;
use workspace::open_ledger::Workspace;
use workspace::signing::types::{Review, SignResult};

calls!(
    /// The next number and the customer's usual terms for a new quotation or order.
    fn order_draft(
        workspace: &Workspace,
        /// What is being written.
        purpose: OrderPurpose,
        /// The other side, once chosen.
        #[ts(optional)]
        party: Option<systems::shared::goods::PartyRef>,
    ) -> Result<OrderDraft> {
        super::order_draft(workspace, purpose, party.as_ref())
    }

    /// Review an enquiry, quotation, order or change, with its new products.
    fn order_review(
        workspace: &Workspace,
        /// The document.
        input: Box<OrderInput>,
    ) -> Result<Review> {
        super::review_order(workspace, *input)
    }

    /// A quotation or order with unit prices, payment schedule and terms.
    fn order_sheet(
        workspace: &Workspace,
        /// The order.
        #[ts(type = "string")]
        order: ledger::Subject,
    ) -> Result<OrderSheet> {
        order_sheet(workspace, &order)
    }

    /// Our terms for a customer.
    fn customer_terms(
        workspace: &Workspace,
        /// The party or partner.
        customer: systems::shared::goods::PartyRef,
    ) -> Result<CustomerTerms> {
        Ok(customer_terms(workspace, &customer)?.unwrap_or_default())
    }

    /// Replace our terms for a customer; signs at once.
    fn customer_terms_save(
        workspace: &Workspace,
        /// The party or partner.
        customer: systems::shared::goods::PartyRef,
        /// All its terms.
        terms: Box<CustomerTerms>,
    ) -> Result<SignResult> {
        super::save_terms(workspace, &customer, &terms)
    }

    /// Our price lists.
    fn price_lists(workspace: &Workspace) -> Result<PriceLists> {
        super::price_lists(workspace)
    }

    /// Add, replace or delete a price list; signs at once.
    fn price_list_save(
        workspace: &Workspace,
        /// The name of the list to remove.
        #[ts(optional)]
        replaces: Option<String>,
        /// The list to add.
        #[ts(optional)]
        list: Option<PriceList>,
    ) -> Result<SignResult> {
        super::save_price_list(workspace, replaces.as_deref(), list)
    }
);
