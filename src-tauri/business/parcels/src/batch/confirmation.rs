//! Decides which parcels are confirmed to their shops, and how. A confirmation is a file of tracking numbers that the
//! user uploads to a shop, which then marks those orders as shipped. A sale may travel in several parcels; a
//! replacement is not confirmed, as the shop has no order for it.

use super::confirmation_layout::{ConfirmedParcel, layout_of};
use super::types::{ShopConfirmation, ShopConfirmations, ShopKeyQuestion};
use crate::page;
use crate::related::{goods_text, is_replacement, other_parts};
use crate::selection::{Run, problem};
use base::convert::saturating_u32;
use base::error::Result;
use base::replies::GeneratedFile;
use goods::passport::online::types::PageState;
use ledger::Subject;
use std::collections::BTreeSet;
use trade::consumers;
use trade::consumers::types::{ConsumerOrder, Shop, ShopLine};
use workspace::open_ledger::Workspace;
use workspace::query::days::today;
use workspace::query::pending::PendingView;

/// Whether this is one of several parcels and holds none of the shop's lines. Such a parcel gets no row, which the shop
/// would take as confirming the whole order.
fn is_only_accessory(order: &ConsumerOrder) -> bool {
    let is_sold = |line: &ShopLine| line.product.is_some() && line.as_sold().is_some();
    !order.further.is_empty() && !order.parcel_lines().iter().any(is_sold)
}

/// The carrier, or the message key of why the parcel is not confirmed.
fn carrier_of<'a>(
    order: &'a ConsumerOrder,
    shop: &'a Shop,
    typed: Option<&'a str>,
) -> std::result::Result<&'a str, &'static str> {
    if is_replacement(order) {
        return Err("parcel-batch.confirm-replacement");
    }
    if order.paid_sale().is_cancelled {
        return Err("parcel-batch.cancelled");
    }
    if is_only_accessory(order) {
        return Err("parcel-batch.confirm-accessory");
    }
    if order.shipment.is_none() {
        return Err("parcel-batch.not-shipped");
    }
    if order.numbers.tracking.is_none() {
        return Err("parcel-batch.no-number");
    }
    let carriers = [order.numbers.carrier.as_deref(), shop.carrier.as_deref(), typed];
    let mut names = carriers.into_iter().flatten().map(str::trim);
    names.find(|name| !name.is_empty()).ok_or("parcel-batch.no-carrier")
}

/// Asks whether a WooCommerce shop identifies orders by ID or by number, if the two differ and the user has not said.
/// With the wrong key, its tracking plug-in would complete another customer's order.
fn key_question(order: &ConsumerOrder, shop: &Shop) -> Option<ShopKeyQuestion> {
    let sale = order.paid_sale();
    let id = sale.platform_id.as_ref()?;
    let is_open = shop.platform == "woocommerce" && shop.confirm_by.is_none();
    (is_open && id != sale.number.trim_start_matches('#')).then(|| ShopKeyQuestion {
        shop: shop.clone(),
        number: sale.number.clone(),
        id: id.clone(),
    })
}

/// The address of the parcel's page, unless nobody publishes it.
fn page_link(pending: &PendingView<'_>, order: &ConsumerOrder) -> Result<Option<String>> {
    if page::online::state(pending, order)? == PageState::NotPublished {
        return Ok(None);
    }
    page::address(pending.workspace, &order.sale.page_token)
}

struct Writer<'a> {
    run: Run<'a>,
    pending: PendingView<'a>,
    reply: ShopConfirmations,
    has_links: bool,
}

impl Writer<'_> {
    /// Whether a later parcel will complete the order. Unshipped parts get a warning.
    fn is_partial(&mut self, order: &ConsumerOrder) -> Result<bool> {
        let mut open = other_parts(&self.pending, order)?;
        open.retain(|part| part.shipment.is_none() && !part.sale.is_shipped_elsewhere);
        if !open.is_empty() {
            let goods = goods_text(std::slice::from_ref(order));
            let reason = self.run.text(
                "parcel-batch.confirm-part",
                &[("goods", &goods), ("open", &goods_text(&open))],
            );
            self.reply.warnings.push(problem(order, reason));
        }
        // An accessory gets no row, so nothing would complete the order later.
        Ok(!open.iter().all(is_only_accessory))
    }

    fn add_file(&mut self, shop: &Shop, orders: &[&ConsumerOrder], carrier: Option<&str>) -> Result<()> {
        let layout = layout_of(shop);
        let mut parcels = Vec::new();
        for order in orders {
            match carrier_of(order, shop, carrier) {
                Err(key) => self.run.skip(order, key),
                Ok(carrier) => parcels.push(ConfirmedParcel {
                    order,
                    carrier,
                    is_partial: self.is_partial(order)?,
                    link: if self.has_links && layout.has_link() {
                        page_link(&self.pending, order)?
                    } else {
                        None
                    },
                }),
            }
        }
        if !parcels.is_empty() {
            let name = format!(
                "confirmation-{}-{}.{}",
                shop.code,
                today(self.run.workspace),
                layout.extension
            );
            self.reply.files.push(ShopConfirmation {
                shop: shop.name.clone(),
                parcels: saturating_u32(parcels.len() as u64),
                file: GeneratedFile::inline(name, &layout.write(&parcels)?),
            });
        }
        Ok(())
    }
}

pub(super) fn write(
    workspace: &Workspace,
    orders: &[Subject],
    carrier: Option<&str>,
    has_links: bool,
) -> Result<ShopConfirmations> {
    let mut writer = Writer {
        run: Run::new(workspace)?,
        pending: workspace.pending(),
        reply: ShopConfirmations::default(),
        has_links,
    };
    let orders = writer.run.read(&writer.pending, orders)?;
    for partner in BTreeSet::from_iter(orders.iter().map(|order| &order.shop)) {
        let shop = consumers::shop(workspace, partner)?.unwrap_or_default();
        let own = Vec::from_iter(orders.iter().filter(|order| order.shop == *partner));
        match own.iter().find_map(|order| key_question(order, &shop)) {
            Some(question) => writer.reply.questions.push(question),
            None => writer.add_file(&shop, &own, carrier)?,
        }
    }
    writer.reply.problems = writer.run.problems;
    Ok(writer.reply)
}
