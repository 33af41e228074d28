//! The calls of `sales`.

use super::supplier_articles::{self, ChosenArticles, SupplierArticle};
use crate::dispatches::goods_issue::types::GoodsIssue;
use crate::orders::query::{customer_terms, order_sheet};
use crate::orders::types::{
    CustomerTerms, OrderDraft, OrderInput, OrderPurpose, OrderSheet, OrderStep, PriceList, PriceLists, ReturnableLot,
};
use crate::pricing::{Calculation, Pricing};
use base::error::Result;
use goods::supply_chain::products::articles::our_number;
use std::collections::BTreeMap;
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
        super::customers::order_draft(workspace, purpose, party.as_ref())
    }

    /// Review an enquiry, quotation, order or change, with its new products.
    fn order_review(
        workspace: &Workspace,
        /// The document.
        input: Box<OrderInput>,
        /// In a purchase from a member, its products by our article numbers; they are remembered.
        #[ts(optional, type = "Record<string, string>")]
        articles: Option<ChosenArticles>,
    ) -> Result<Review> {
        super::customers::review_order(workspace, *input, &articles.unwrap_or_default())
    }

    /// Review the changes that turn `input.order` into the input. For a partner without a key they hold at once.
    fn order_correction_review(
        workspace: &Workspace,
        /// The whole document as it should be. Without `party` or `delivery`, these stay.
        input: Box<OrderInput>,
        /// In a purchase from a member, its products by our article numbers; they are remembered.
        #[ts(optional, type = "Record<string, string>")]
        articles: Option<ChosenArticles>,
    ) -> Result<Review> {
        super::change::review_correction(workspace, *input, &articles.unwrap_or_default())
    }

    /// The products of a member that a purchase of our articles would name.
    fn supplier_articles(
        workspace: &Workspace,
        /// The member.
        #[ts(type = "string")]
        seller: ledger::Party,
        /// Our article numbers.
        numbers: Vec<String>,
    ) -> Result<Vec<SupplierArticle>> {
        supplier_articles::propose(workspace, &seller, numbers)
    }

    /// Our article number for a member's product, if it has one.
    fn our_article(
        workspace: &Workspace,
        /// The member's product.
        product: ledger::Subject,
    ) -> Result<Option<String>> {
        our_number(&workspace.pending(), &product)
    }

    /// Count what we hold and receive of a member's product as stock of one of ours; signs at once.
    fn our_article_save(
        workspace: &Workspace,
        /// The member's product.
        product: ledger::Subject,
        /// Our article number; none: it is a product of its own again.
        #[ts(optional)]
        ours: Option<String>,
    ) -> Result<SignResult> {
        supplier_articles::save(workspace, &product, ours.as_deref())
    }

    /// Review cancelling, closing or reopening orders. A firm with a key is asked to agree.
    fn order_step_review(
        workspace: &Workspace,
        /// The orders, 1–100.
        orders: Vec<ledger::Subject>,
        /// What happens to them.
        step: OrderStep,
        /// Why.
        #[ts(optional)]
        reason: Option<String>,
        /// By sale that is closed: whether its invoiced and unshipped goods have left. Required if we keep them in
        /// stock.
        #[ts(optional, type = "Record<string, GoodsIssue>")]
        goods: Option<BTreeMap<ledger::Subject, GoodsIssue>>,
    ) -> Result<Review> {
        super::change::review_step(workspace, &orders, step, reason.as_deref(), &goods.unwrap_or_default())
    }

    /// The lots of an order that a customer without a key can send back.
    fn returnable_lots(
        workspace: &Workspace,
        /// The order, or an invoice that has none.
        order: ledger::Subject,
    ) -> Result<Vec<ReturnableLot>> {
        super::returned_goods::returnable(workspace, &order)
    }

    /// Review the shipment by which such lots have come back. It closes an order that is delivered.
    fn return_review(
        workspace: &Workspace,
        /// The order, or an invoice that has none.
        order: ledger::Subject,
        /// The `goods` of returnable lots, with the quantities that are back.
        goods: Vec<systems::logistics::records::Content>,
        /// The day on which they came back; without it, today.
        #[ts(optional)]
        day: Option<String>,
        /// Whether they are a return that the customer's file has entered. Required if it has entered these lots.
        #[ts(optional)]
        same_as_file: Option<bool>,
    ) -> Result<Review> {
        super::returned_goods::review(workspace, &order, &goods, day.as_deref(), same_as_file)
    }

    /// The amounts of a quotation or order that is being written; none without prices.
    fn order_amounts(
        workspace: &Workspace,
        /// Without `vat`, its customer and delivery decide whether domestic VAT is added.
        input: Box<OrderInput>,
    ) -> Result<Option<Calculation>> {
        super::order::preview(workspace, &input)
    }

    /// The amounts of a record's commercial lines; none unless they give its lines and prices.
    fn pricing_amounts(
        _workspace: &Workspace,
        /// The member of its private `terms`.
        pricing: Box<Pricing>,
        /// Its lines.
        lines: Vec<systems::marketplace::records::Line>,
        /// Its private `prices`.
        prices: systems::shared::money::Prices,
    ) -> Result<Option<Calculation>> {
        let lines = lines.iter().map(|line| (&line.product, &line.quantity));
        Ok(Some(pricing.calculate()?).filter(|amounts| amounts.agrees_with(lines, &prices)))
    }

    /// A quotation or order with unit prices, payment schedule and terms.
    fn order_sheet(
        workspace: &Workspace,
        /// The order.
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
        super::customers::save_terms(workspace, &customer, &terms)
    }

    /// Our price lists.
    fn price_lists(workspace: &Workspace) -> Result<PriceLists> {
        super::customers::price_lists(workspace)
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
        super::customers::save_price_list(workspace, replaces.as_deref(), list)
    }
);
