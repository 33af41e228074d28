//! Applies a later export to a stored order. Exports carry no time, so a step back or an earlier value is a conflict. A
//! conflict is shown, but applied only if the user chooses to overwrite. `known` is the stored order; once it has a
//! `shipment`, its goods and address stay as shipped.

use super::head::Status;
use super::sale::{FileSale, SaleReader};
use super::sets;
use super::summary::{address_text, goods_text, status_text};
use crate::files::types::ImportChange;
use base::error::Result;
use formats::cell_value::ImportValue;
use formats::currencies::money_text;
use serde::de::DeserializeOwned;
use trade::consumers::types::{Consumer, ConsumerAddress, ConsumerOrder, ParcelNumbers, ShopLine, ShopSale};
use trade::consumers::{self, CONSUMER_FIELD, NUMBERS_FIELD, SALE_FIELD};
use workspace::query::pending::PendingView;
use workspace::records::details::Change;

/// The consumer in the file, completed with the stored values that the file leaves out.
fn completed(new: &Consumer, old: &Consumer) -> Consumer {
    let or_old = |new: &String, old: &String| if new.is_empty() { old.clone() } else { new.clone() };
    // A spreadsheet drops the plus and the leading zeros of a phone number.
    let phone = if old.phone.ends_with(&new.phone) {
        &old.phone
    } else {
        &new.phone
    };
    // Earlier releases stored no method, and their files must still count as unchanged.
    let method = new
        .shipping_method
        .clone()
        .filter(|_| old.shipping_method.is_some() || old.street.is_empty());
    Consumer {
        shipping_method: method.or_else(|| old.shipping_method.clone()),
        email: or_old(&new.email, &old.email),
        phone: phone.clone(),
        note: or_old(&new.note, &old.note),
        new_address: old.new_address.clone(),
        ..new.clone()
    }
}

/// Whether two sales agree in their total and lines. Products are compared only if the file's were looked up.
fn has_same_goods(stored: &ShopSale, in_file: &ShopSale, by_product: bool) -> bool {
    let [stored_goods, file_goods] = [stored, in_file].map(|sale| {
        // Lines that we added are in no export. Spreadsheets drop the leading zeros of a SKU.
        let lines = sale.lines.iter().filter(|line| line.is_added.is_none());
        let lines = lines.filter_map(|line| {
            if by_product {
                Some((
                    line.product.as_ref().map_or("", |product| product.as_str()),
                    line.quantity,
                ))
            } else {
                line.as_sold()
                    .map(|(sku, quantity)| (sku.trim_start_matches('0'), quantity))
            }
        });
        let mut lines: Vec<_> = lines.collect();
        lines.sort_unstable();
        (lines, sale.amounts.total, &sale.currency)
    });
    stored_goods == file_goods
}

/// Whether paid lines are gone while the total stays and nothing is refunded, as in a file that was cut or filtered.
fn has_lost_rows(old: &ShopSale, new: &ShopSale) -> bool {
    let [before, after] = [old, new].map(|sale| {
        let paid = sale.lines.iter().filter(|line| line.is_added.is_none() && line.net > 0);
        Vec::from_iter(paid.filter_map(|line| line.as_sold()))
    });
    let is_part = after.len() < before.len() && after.iter().all(|line| before.contains(line));
    is_part && new.amounts.total == old.amounts.total && new.refunded_in_shop == 0
}

/// The file's lines with the stored line ids. If its products were not looked up, the stored order supplies them too,
/// and the parts of its sets.
fn lines_with_stored_details(old: &ShopSale, new: &ShopSale, has_products: bool) -> Vec<ShopLine> {
    let mut lines = Vec::from_iter(new.lines.iter().flat_map(|line| match sets::stored(old, line) {
        parts if has_products || parts.is_empty() => vec![line.clone()],
        parts => sets::divide(line, parts),
    }));
    for line in &mut lines {
        let stored = old
            .lines
            .iter()
            .find(|stored| stored.sku == line.sku && (!line.sku.is_empty() || stored.title == line.title));
        line.line_id = line.line_id.take().or(stored.and_then(|stored| stored.line_id.clone()));
        if !has_products {
            line.product = stored.and_then(|stored| stored.product.clone());
        }
    }
    lines
}

pub(super) struct Merge<'a> {
    reader: &'a SaleReader<'a>,
    pending: &'a PendingView<'a>,
    known: &'a ConsumerOrder,
    /// The file's status or refund is behind the stored one, so its other values are doubtful too.
    is_older: bool,
    pub(super) sale: ShopSale,
    pub(super) differences: Vec<ImportChange>,
}

impl<'a> Merge<'a> {
    pub(super) fn new(reader: &'a SaleReader<'a>, pending: &'a PendingView<'a>, known: &'a ConsumerOrder) -> Self {
        Self {
            reader,
            pending,
            known,
            is_older: false,
            sale: known.sale.clone(),
            differences: Vec::new(),
        }
    }

    /// The records that bring the order up to date.
    pub(super) fn changes(&mut self, file: &FileSale) -> Result<Vec<Change>> {
        self.merge_status(file)?;
        if file.has_goods {
            self.merge_goods(&file.sale)?;
            self.merge_sent_ahead(&file.sale);
        }
        let consumer = self.merge_consumer()?;
        let numbers = self.merge_numbers()?;
        if self.differences.iter().all(|difference| !difference.applied) {
            return Ok(Vec::new());
        }
        self.complete_line_ids(&file.sale);
        self.sale.ioss = self.sale.ioss.take().or(file.sale.ioss.clone());
        let mut changes = consumers::update(self.pending, self.known, &self.sale, consumer.as_ref())?;
        if let Some(person) = &consumer {
            changes.extend(consumers::readdress_further(
                self.pending,
                self.known,
                person,
                &self.sale.country,
            )?);
        }
        if let Some(numbers) = numbers {
            changes.push(parcels::tracking::set_numbers(self.pending, self.known, &numbers)?);
        }
        Ok(changes)
    }

    /// One of Amazon's two reports lacks the line ids that a shipping confirmation needs, so the other adds them.
    fn complete_line_ids(&mut self, in_file: &ShopSale) {
        let mut unmatched: Vec<_> = in_file.lines.iter().collect();
        for line in self
            .sale
            .lines
            .iter_mut()
            .filter(|line| line.line_id.is_none() && line.is_added.is_none())
        {
            let at = unmatched
                .iter()
                .position(|own| own.sku == line.sku && own.quantity == line.quantity);
            line.line_id = at.and_then(|at| unmatched.remove(at).line_id.clone());
        }
    }

    /// Whether any stored version of the order's private field `name` satisfies `fits`.
    fn has_had<T: DeserializeOwned>(&self, name: &'static str, fits: impl Fn(&T) -> bool) -> Result<bool> {
        Ok(consumers::versions(self.pending, &self.known.order, name)?
            .iter()
            .any(fits))
    }

    /// Returns whether the file's value is taken. A conflict needs the user's consent.
    fn note_difference(&mut self, field: &str, [old, new]: [String; 2], conflict: bool) -> bool {
        let applied = !conflict || self.reader.context.overwrites(self.reader.rows.first_row, field);
        let old = Some(ImportValue::Text(old));
        let new = Some(ImportValue::Text(new));
        self.differences.push(ImportChange {
            field: field.to_owned(),
            old,
            new,
            conflict,
            applied,
        });
        applied
    }

    fn merge_status(&mut self, file: &FileSale) -> Result<()> {
        let stored = &self.known.sale;
        let language = self.reader.context.language;
        let old = Status::of(stored);
        let new = Status::of(&file.sale);
        if new != old {
            // `Held` sorts before `Paid`, but a shop may put a paid order on hold at any time.
            let is_put_on_hold = old == Status::Paid && new == Status::Held;
            self.is_older = new < old && !is_put_on_hold;
            // Many shops call an order shipped as soon as it has one tracking number.
            let may_mean_part = new == Status::Shipped && !self.is_older && self.known.has_part_gone_ahead();
            if may_mean_part {
                self.reader.rows.warn("", "", "import.shop.part-shipped");
            }
            let conflict =
                self.is_older || may_mean_part || self.has_had(SALE_FIELD, |sale| Status::of(sale) == new)?;
            if self.note_difference(
                "status",
                [old, new].map(|status| status_text(status, language)),
                conflict,
            ) {
                new.apply(&mut self.sale);
                if new == Status::Shipped {
                    self.sale.shipped_on.clone_from(&file.sale.shipped_on);
                }
                if new == Status::Cancelled && (self.known.shipment.is_some() || self.known.has_part_gone_ahead()) {
                    self.reader.rows.warn("", "", "import.shop.cancelled-late");
                }
            }
        }
        let old = stored.refunded_in_shop;
        let new = file.sale.refunded_in_shop;
        if file.states_refunds && new != old {
            self.is_older |= new < old;
            if self.note_difference(
                "refunded",
                [old, new].map(|amount| money_text(amount, &stored.currency)),
                new < old,
            ) {
                self.sale.refunded_in_shop = new;
                self.sale.refunds.clone_from(&file.sale.refunds);
            }
        }
        Ok(())
    }

    /// Takes the file's lines and amounts. Once the order has a shipment, a change is only warned of.
    fn merge_goods(&mut self, new: &ShopSale) -> Result<()> {
        let old = &self.known.sale;
        let has_products = new.lines.iter().any(|line| line.product.is_some());
        let is_same = has_same_goods(old, new, has_products);
        // An export that states no VAT may have come first.
        let adds_vat = old.amounts.vat == 0 && new.amounts.vat > 0 && self.known.shipment.is_none();
        if is_same && !adds_vat {
            return Ok(());
        }
        // We took refunded pieces off the order, and the file still lists them.
        if old.refund_assigned.is_some() && has_same_goods(&self.known.sale_before_refunds(), new, has_products) {
            return Ok(());
        }
        let repeats_former_value =
            !is_same && self.has_had(SALE_FIELD, |sale| has_same_goods(sale, new, has_products))?;
        if self.known.shipment.is_some() {
            // An older export or a refund explains the difference, and needs no warning.
            if !repeats_former_value && new.refunded_in_shop == 0 {
                self.reader
                    .rows
                    .warn("goods", &goods_text(new), "import.shop.changed-late");
            }
            return Ok(());
        }
        let mut lines = lines_with_stored_details(old, new, has_products);
        let text = |sale: &ShopSale| {
            if is_same {
                return money_text(sale.amounts.vat, &sale.currency);
            }
            format!(
                "{} · {}",
                goods_text(sale),
                money_text(sale.amounts.total, &sale.currency)
            )
        };
        let is_file_truncated = !is_same && has_lost_rows(old, new);
        if is_file_truncated {
            self.reader.rows.warn("", "", "import.shop.rows-lost");
        }
        // A file never leaves an order with nothing to ship.
        if lines.iter().any(|line| line.product.is_some())
            && self.note_difference(
                if is_same { "total_tax" } else { "goods" },
                [old, new].map(text),
                self.is_older || repeats_former_value || is_file_truncated,
            )
        {
            // A shop that takes refunded pieces off the order lowers its total by as much. `refund_assigned` is the
            // refunded amount up to which it is known what is still to be shipped.
            let covered = old.amounts.total - new.amounts.total + old.refund_assigned.unwrap_or_default();
            let is_covered = new.amounts.total < old.amounts.total && (1..=covered).contains(&new.refunded_in_shop);
            self.sale.refund_assigned = new.refund_assigned.or(is_covered.then_some(new.refunded_in_shop));
            lines.extend(old.lines.iter().filter(|line| line.is_added.is_some()).cloned());
            self.sale.lines = lines;
            self.sale.amounts = new.amounts.clone();
            self.sale.currency.clone_from(&new.currency);
        }
        Ok(())
    }

    /// Notes that the shop has sent a line which is in no parcel of ours.
    fn merge_sent_ahead(&mut self, new: &ShopSale) {
        let language = self.reader.context.language;
        for ahead in new.sent_ahead.iter().flatten() {
            let mut lines = self.sale.lines.iter();
            if lines.any(|line| ahead.is_of(line) && self.sale.product_ahead(line).is_none()) {
                let sent = format!("{}: {}", ahead.title, status_text(Status::Shipped, language));
                self.note_difference("product", [ahead.title.clone(), sent], false);
                self.sale.sent_ahead.get_or_insert_default().push(ahead.clone());
            }
        }
    }

    /// The consumer to store, if the file changes it. An erased person stays erased, and a masked or missing address
    /// replaces nothing.
    fn merge_consumer(&mut self) -> Result<Option<Consumer>> {
        let known = self.known;
        let head = self.reader.head;
        let is_stated = !head.consumer.name.is_empty() && !head.consumer.street.is_empty();
        let (Some(old), Some(country), true) = (&known.consumer, &head.country, is_stated) else {
            return Ok(None);
        };
        let new = completed(&head.consumer, old);
        let address = new.address_in(country);
        let has_moved = !address.is_like(&old.address_in(&known.sale.country));
        if !has_moved && let Some(reported) = &old.new_address {
            // Either the file is an older one, or the buyer has gone back to the first address.
            let texts = [
                address_text(&old.with_address(reported.clone()), &reported.country),
                address_text(old, country),
            ];
            return Ok(self
                .note_difference("ship_to", texts, true)
                .then(|| old.with_address(address)));
        }
        if new == *old && *country == known.sale.country {
            return Ok(None);
        }
        // A new note or phone number in the shop must not bring back the old street.
        let has_address = |known: &Consumer| {
            (&known.name, &known.street, &known.postcode, &known.town)
                == (&new.name, &new.street, &new.postcode, &new.town)
        };
        let fits = |earlier: &Consumer| {
            completed(&head.consumer, earlier) == *earlier || (has_address(earlier) && !has_address(old))
        };
        // The file repeats a recipient and a country that the order had before, so it may be an older export.
        let repeats_former_value = self.has_had(CONSUMER_FIELD, fits)?
            && self.has_had(SALE_FIELD, |sale: &ShopSale| sale.country == *country)?;
        if known.shipment.is_some() {
            if repeats_former_value || !has_moved {
                return Ok(None);
            }
            return self.keep_new_address(old, address);
        }
        // An older export may still fill in an address that was masked or missing.
        let texts = [address_text(old, &known.sale.country), address_text(&new, country)];
        let is_taken = self.note_difference(
            "ship_to",
            texts,
            repeats_former_value || (self.is_older && !old.street.is_empty()),
        );
        if is_taken {
            self.sale.country.clone_from(country);
        }
        Ok(is_taken.then_some(Consumer {
            new_address: None,
            ..new
        }))
    }

    /// The order keeps the address to which its parcel went, and the new one beside it.
    fn keep_new_address(&mut self, old: &Consumer, address: ConsumerAddress) -> Result<Option<Consumer>> {
        if self.has_had(CONSUMER_FIELD, |earlier: &Consumer| {
            earlier.new_address.as_ref() == Some(&address)
        })? {
            return Ok(None);
        }
        self.reader.rows.warn("ship_to", "", "import.shop.changed-late");
        let texts = [
            address_text(old, &self.known.sale.country),
            address_text(&old.with_address(address.clone()), &address.country),
        ];
        let is_taken = self.note_difference("ship_to", texts, self.is_older);
        Ok(is_taken.then(|| Consumer {
            new_address: Some(address),
            ..old.clone()
        }))
    }

    /// The tracking number to store, if the file has a new one. Numbers of the order's related parcels do not count.
    fn merge_numbers(&mut self) -> Result<Option<ParcelNumbers>> {
        let old = &self.known.numbers;
        let mut stated = self.reader.head.numbers.clone();
        // An order whose consumer is erased takes no further numbers.
        if self.known.consumer.is_none() {
            return Ok(None);
        }
        let is_of = |parcel: &ParcelNumbers, listed: &ParcelNumbers| {
            parcel.tracking == listed.tracking || parcel.last_mile_tracking == listed.tracking
        };
        for other in self.known.related() {
            let other = consumers::require(self.pending, other)?.numbers;
            stated.retain(|listed| !is_of(&other, listed));
        }
        let own = stated.iter().find(|listed| is_of(old, listed));
        let all = own
            .into_iter()
            .chain(stated.iter().filter(|listed| !is_of(old, listed)));
        // If the file still lists our number, that stays, and the others are only warned of.
        let (Some(new), None) = (self.reader.rows.first_number(all), own) else {
            return Ok(None);
        };
        // Only a first number is taken unasked, and not one that the order has had before.
        let conflict = old.tracking.is_some()
            || self.has_had(NUMBERS_FIELD, |earlier: &ParcelNumbers| {
                earlier.tracking == new.tracking
            })?;
        let is_taken = self.note_difference(
            "tracking",
            [old, new].map(|numbers| numbers.tracking.clone().unwrap_or_default()),
            conflict,
        );
        Ok(is_taken.then(|| ParcelNumbers {
            carrier: new.carrier.clone().or(old.carrier.clone()),
            tracking: new.tracking.clone(),
            ..old.clone()
        }))
    }
}
