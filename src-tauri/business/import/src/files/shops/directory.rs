//! Finds the shop that an export belongs to, or makes a new one. Orders are stored by shop and number, so a wrong shop
//! would enter them twice or mix two orders. In doubt the user is asked.

use super::head::Head;
use super::layout;
use super::sheet::{OrderRows, question};
use crate::files::documents::shop::ImportShop;
use base::error::Result;
use formats::answers::{Question, normalize, question_id};
use formats::shop_layouts::ShopLayout;
use std::cmp::Ordering;
use std::sync::Arc;
use trade::consumers;
use trade::consumers::types::{Consumer, ConsumerOrder, Shop};
use workspace::query::pending::PendingView;

/// Stored orders that suffice to recognise a shop. Each order is checked again when it is read.
const COMPARED_ORDERS: u32 = 50;
/// How far apart the numbers of two exports of one shop may be, since exports omit drafts and filtered orders.
const MAX_NUMBER_GAP: i64 = 10;

/// Whether a stored order is a different order that merely has the same number. Shops that count their own numbers
/// can collide, so the platform's id decides, then the buyer's email address, then the day with the name or street.
pub(super) fn is_another_order(
    pending: &PendingView<'_>,
    rows: &OrderRows<'_>,
    head: &Head,
    known: &ConsumerOrder,
) -> Result<bool> {
    // A marketplace issues the numbers for all its shops, so they never collide.
    if !rows.export.layout.has_trait("own-numbers") && !rows.export.layout.is_custom() {
        return Ok(false);
    }
    if let (Some(id), Some(stored)) = (&head.platform_id, &known.sale.platform_id)
        && id != stored
    {
        return Ok(true);
    }
    let new = &head.consumer;
    let is_same_day = head.day.as_ref().is_none_or(|day| *day == known.sale.ordered_on);
    let fits = |old: &Consumer| {
        let is_alike = new.name.is_empty()
            || old.name.is_empty()
            || new.name == old.name
            || (!new.street.is_empty() && new.street == old.street);
        (!new.email.is_empty() && new.email == old.email) || (is_same_day && is_alike)
    };
    // An older export may show the buyer before a correction. Of an erased buyer, only the day is left to compare.
    Ok(match &known.consumer {
        Some(old) => {
            !fits(old)
                && !consumers::versions(pending, &known.order, consumers::CONSUMER_FIELD)?
                    .iter()
                    .any(fits)
        }
        None => !is_same_day,
    })
}

/// Adds `by` to the last digits of a number: `DE-0099-A` and 1 give `DE-0100-A`.
fn shifted(number: &str, by: i64) -> Option<String> {
    let (start, suffix) = number.split_at(number.rfind(|c: char| c.is_ascii_digit())? + 1);
    let (prefix, digits) = start.split_at(start.trim_end_matches(|c: char| c.is_ascii_digit()).len());
    let count = digits.parse::<u64>().ok()?.checked_add_signed(by)?;
    let width = if digits.starts_with('0') { digits.len() } else { 0 };
    Some(format!("{prefix}{count:0width$}{suffix}"))
}

/// Asks for the name of a shop. Each order asks, so that all of them wait for the answer.
fn ask_for_all(orders: &[(OrderRows<'_>, Head)], asked: Question<'_>) -> Option<String> {
    let mut answer = None;
    for (rows, _) in orders {
        answer = rows.ask("shop", asked, |name| Some(name.to_owned()));
    }
    answer
}

pub(super) struct Directory<'a> {
    pending: PendingView<'a>,
    shops: Vec<Arc<ImportShop>>,
    /// The shops that the file's rows name, normalised.
    named: Vec<String>,
    /// The name of the shop that was taken although it has no order of the file.
    pub(super) assumed: Option<String>,
}

impl<'a> Directory<'a> {
    pub(super) fn load(pending: &PendingView<'a>, named: Vec<String>) -> Result<Self> {
        let stored = |(partner, details)| {
            Arc::new(ImportShop {
                partner,
                details,
                creation: Vec::new(),
            })
        };
        let shops = consumers::shops(pending.workspace)?.into_iter().map(stored).collect();
        Ok(Self {
            pending: pending.clone(),
            shops,
            named,
            assumed: None,
        })
    }

    fn find(&self, name: &str) -> Option<Arc<ImportShop>> {
        let is_named = |shop: &&Arc<ImportShop>| normalize(&shop.details.name) == normalize(name);
        let has_code = |shop: &&Arc<ImportShop>| shop.details.code == name;
        self.shops
            .iter()
            .find(is_named)
            .or(self.shops.iter().find(has_code))
            .cloned()
    }

    /// The shop of these orders; none while that is an open question. `stated` is the name in their rows, which may be
    /// empty, and `chosen` the name that the user gave for the whole file.
    pub(super) fn shop_of(
        &mut self,
        stated: &str,
        chosen: Option<&str>,
        orders: &[(OrderRows<'_>, Head)],
    ) -> Result<Option<Arc<ImportShop>>> {
        let Some((first, _)) = orders.first() else {
            return Ok(None);
        };
        if first.export.layout.is_custom() {
            return self.shop_of_custom(stated, chosen, orders);
        }
        let layout = first
            .text("platform")
            .and_then(|name| ShopLayout::named(&name))
            .unwrap_or(first.export.layout);
        let mut candidates = self.shops.clone();
        // A shop that some rows name is accounted for, and cannot be the shop of other rows.
        candidates.retain(|shop| {
            shop.details.platform == layout.platform && !self.named.contains(&normalize(&shop.details.name))
        });
        let mut choices: Vec<&str> = candidates.iter().map(|shop| shop.details.name.as_str()).collect();
        let name = match (stated, chosen) {
            ("", Some(chosen)) => Some(chosen.to_owned()),
            ("", None) if candidates.is_empty() => Some(layout.name().to_owned()),
            ("", None) => match self.recognize(&candidates, orders)? {
                Some(shop) => return Ok(Some(shop)),
                None => ask_for_all(
                    orders,
                    Question {
                        is_remembered: false,
                        ..question("shop", layout.name(), &choices)
                    },
                ),
            },
            _ if candidates.is_empty() || self.find(stated).is_some() => Some(stated.to_owned()),
            // Its orders may have come from the platform's own export, and would be shipped twice.
            _ => {
                choices.push(stated);
                ask_for_all(orders, question("shop-name", stated, &choices))
            }
        };
        name.map(|name| self.find_or_add(&name, layout.platform)).transpose()
    }

    /// Like [`Self::shop_of`], for a firm's own layout. The answer that names its shop saves the layout.
    fn shop_of_custom(
        &mut self,
        stated: &str,
        chosen: Option<&str>,
        orders: &[(OrderRows<'_>, Head)],
    ) -> Result<Option<Arc<ImportShop>>> {
        let Some(export) = orders.first().map(|(rows, _)| rows.export) else {
            return Ok(None);
        };
        let platform = export.platform.as_str();
        let id = question_id(layout::TOPIC, platform);
        let shops = self.shops.clone();
        let mut names: Vec<&str> = shops.iter().map(|shop| shop.details.name.as_str()).collect();
        let mut name = chosen.map(str::to_owned).or_else(|| export.answers.given(&id));
        if !stated.is_empty() {
            name = Some(stated.to_owned());
            // An unknown name beside stored shops (those with no `creation` to sign) may be one of them, whose orders
            // would then be shipped twice.
            if self.find(stated).is_none() && shops.iter().any(|shop| shop.creation.is_empty()) {
                names.push(stated);
                name = ask_for_all(orders, question("shop-name", stated, &names));
                if name.is_none() {
                    return Ok(None);
                }
            }
        }
        if let Some(name) = &name {
            export.answers.give(id, name);
        }
        let keys = layout::header_keys(&export.table.headers);
        let asked = Question {
            column: &keys,
            ..question(layout::TOPIC, platform, &names)
        };
        let Some(saved) = ask_for_all(orders, asked) else {
            return Ok(None);
        };
        // The saved shop may have been renamed since, or share the layout with another.
        let mut candidates = shops.clone();
        candidates
            .retain(|shop| shop.details.platform == platform || normalize(&shop.details.name) == normalize(&saved));
        if name.is_some() || candidates.is_empty() {
            return self.find_or_add(&name.unwrap_or(saved), platform).map(Some);
        }
        if let Some(shop) = self.recognize(&candidates, orders)? {
            return Ok(Some(shop));
        }
        let asked = Question {
            is_remembered: false,
            ..question("shop-of-layout", platform, &names)
        };
        ask_for_all(orders, asked)
            .map(|name| self.find_or_add(&name, platform))
            .transpose()
    }

    /// The one shop that has orders of the file, or the only shop if the file continues its numbers.
    fn recognize(
        &mut self,
        shops: &[Arc<ImportShop>],
        orders: &[(OrderRows<'_>, Head)],
    ) -> Result<Option<Arc<ImportShop>>> {
        let mut fitting = Vec::new();
        for shop in shops {
            let mut same = 0;
            let mut other = 0;
            for (rows, head) in orders {
                match shop.stored(&self.pending, &rows.number)? {
                    Some(known) if is_another_order(&self.pending, rows, head, &known)? => other += 1,
                    Some(_) => same += 1,
                    None => {}
                }
                if same + other == COMPARED_ORDERS {
                    break;
                }
            }
            // A majority suffices, since single numbers may collide or an order may have been edited.
            if same > other || (shops.len() == 1 && other == 0 && self.continues(shop, orders)?) {
                self.assumed = (same == 0).then(|| shop.details.name.clone());
                fitting.push(Arc::clone(shop));
            }
        }
        Ok(if fitting.len() == 1 { fitting.pop() } else { None })
    }

    /// Whether the file continues a shop's orders: a stored number lies just below or above the file's, and its day is
    /// in the same sequence. A shop without orders fits, as does a marketplace, whose numbers tell nothing.
    fn continues(&self, shop: &ImportShop, orders: &[(OrderRows<'_>, Head)]) -> Result<bool> {
        let counted = orders
            .iter()
            .filter(|(rows, _)| rows.export.layout.has_trait("own-numbers") && !rows.number.is_empty());
        let counted = counted.map(|(rows, head)| (rows.number.len(), &rows.number, &head.day));
        let (Some(lowest), Some(highest)) = (counted.clone().min(), counted.max()) else {
            return Ok(true);
        };
        // An order just below the file's lowest must not be later than it, nor one just above its highest earlier.
        for ((_, number, day), step, wrong) in [(lowest, -1, Ordering::Greater), (highest, 1, Ordering::Less)] {
            for near in (1..=MAX_NUMBER_GAP).filter_map(|gap| shifted(number, gap * step)) {
                if let Some(known) = shop.stored(&self.pending, &near)? {
                    return Ok(day.as_ref().is_none_or(|day| known.sale.ordered_on.cmp(day) != wrong));
                }
            }
        }
        // No stored number is near, which fits only a shop without orders.
        Ok(consumers::roles::PARCEL_SHOP
            .first(self.pending.workspace, shop.partner.as_str())?
            .is_none())
    }

    fn find_or_add(&mut self, name: &str, platform: &str) -> Result<Arc<ImportShop>> {
        if let Some(shop) = self.find(name) {
            return Ok(shop);
        }
        let stem = consumers::free_code(self.pending.workspace, name)?;
        // Another new shop of the file may have it.
        let mut code = stem.clone();
        let mut count = 1;
        while self.shops.iter().any(|shop| shop.details.code == code) {
            count += 1;
            code = format!("{stem}{count}");
        }
        let details = Shop {
            name: name.to_owned(),
            code,
            platform: platform.to_owned(),
            ..Shop::default()
        };
        let (partner, creation) = consumers::new_shop(self.pending.workspace, &details)?;
        let shop = Arc::new(ImportShop {
            partner,
            creation,
            details,
        });
        self.shops.push(Arc::clone(&shop));
        Ok(shop)
    }
}
