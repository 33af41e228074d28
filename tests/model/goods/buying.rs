//! Takes the steps of a purchase. The channels differ in what the supplier does, not in the importer's forms.

use super::book::{Book, Channel, MADE, PLENTY, Purchase, Return, SHIPPED, TODAY};
use super::clerk::{Clerk, IMPORTER, supplier_article};
use super::forms::{date, order_input, packing_row, route, time};
use super::recalls::recall_by_day;
use super::steps::{FIRST_ARRIVAL, Receipt, ReceiptLine};
use crate::answers::{same, whole};
use crate::clerk::{number, pieces, place};
use crate::office::{Office, Outcome, items};
use serde_json::{Value, json};
use test_support::poll;

impl Clerk {
    pub fn purchase_of(&self, delivery: usize, book: &Book) -> String {
        self.office
            .numbered("order", &format!("P{}", book.deliveries[delivery].purchase))
    }

    fn supplier_of(&self, delivery: usize, book: &Book) -> &Office {
        &self.suppliers[&book.channel_of(delivery)]
    }

    pub fn is_member(channel: Channel, book: &Book) -> bool {
        channel == Channel::Member || (channel == Channel::Joining && book.has_supplier_joined)
    }

    /// Orders under the importer's article number. Returns the order that the supplier ships.
    pub fn order(&self, purchase: Purchase, currency: &str, book: &Book) -> Outcome<Value> {
        let Purchase {
            channel,
            product,
            cents,
        } = purchase;
        let name = format!("{channel:?}");
        let party = match channel {
            Channel::Member => json!({ "party": self.suppliers[&channel].party }),
            _ => json!({ "partner": self.office.numbered("partner", &name) }),
        };
        let order_number = format!("P{}", book.purchases.len() - 1);
        let order = json!(self.office.numbered("order", &order_number));
        let mut input = order_input(&party, &self.office.subject("product", product), PLENTY, cents);
        input["purpose"] = json!("purchase");
        input["number"] = json!(order_number);
        input["currency"] = json!(currency);
        let mut request = json!({ "call": "order-review", "input": input });
        let Some(supplier) = self.suppliers.get(&channel) else {
            return self.office.sign(request).map(|_| order);
        };
        let theirs = supplier_article(product);
        if !Self::is_member(channel, book) {
            self.office.sign(request)?;
            let mut report = self
                .office
                .mail(&order, &name, supplier, &json!({ number(product): theirs }))?;
            let sale = report["entries"][0]["id"].take();
            supplier.mail(&sale, IMPORTER, &self.office, &json!({}))?;
            return Ok(sale);
        }
        request["articles"] = json!({ number(product): supplier.numbered("product", &theirs) });
        poll(|| self.office.sign(request.clone()));
        poll(|| {
            let offer = supplier.call(json!({ "call": "open", "subject": order }))?["timeline"][0].take();
            let accepted = json!({ "order": order, "offer": offer["id"], "prices": offer["committed"]["prices"] });
            supplier.record("marketplace.accepted", &accepted)
        });
        Ok(order)
    }

    /// The supplier sends the newest delivery, and reports nothing after its departure.
    pub fn dispatch(&self, new_lots: usize, book: &Book) -> Outcome {
        let at = book.deliveries.len() - 1;
        let delivery = &book.deliveries[at];
        let Purchase { channel, product, .. } = book.purchases[delivery.purchase];
        let Some(supplier) = self.suppliers.get(&channel) else {
            return Ok(());
        };
        let product = supplier.numbered("product", &supplier_article(product));
        for lot in book.lots.len() - new_lots..book.lots.len() {
            let made = json!({ "number": number(lot), "product": product, "quantity": pieces(PLENTY), "origin": "CN",
                "place": place("CNNBO"), "at": time(MADE) });
            let mut request = json!({ "call": "review-lot", "lot": made, "materials": [], "attached": [] });
            if let Some(day) = book.lots[lot].expires {
                request["expires"] = json!(date(day));
            }
            supplier.sign(request)?;
        }
        let rows = delivery
            .loads
            .iter()
            .map(|load| packing_row(&product, &number(load.lot), load.pieces));
        let order = &self.suppliers_orders[delivery.purchase];
        supplier.sign(supplier.packing(order, &format!("D{at}"), rows.collect(), SHIPPED)?)?;
        supplier.depart(&format!("D{at}"), SHIPPED)?;
        if Self::is_member(channel, book) {
            poll(|| self.is_under_way(at, book));
        } else if !delivery.is_file_late {
            self.mail_delivery(at, book)?;
        }
        Ok(())
    }

    pub fn receipt_draft(&self, delivery: usize, book: &Book) -> Outcome<Value> {
        self.office
            .call(json!({ "call": "goods-receipt-draft", "order": self.purchase_of(delivery, book) }))
    }

    fn is_under_way(&self, delivery: usize, book: &Book) -> Outcome {
        let draft = self.receipt_draft(delivery, book)?;
        let page = self
            .office
            .call(json!({ "call": "open", "subject": draft["shipment"] }))?;
        same("stage", page["view"]["stage"].as_str(), Some("under-way"))?;
        let expected: i64 = items(&draft["lines"])
            .map(|line| whole(&line["expected"]["value"]))
            .sum();
        same(
            "expected",
            expected,
            book.deliveries[delivery].loads.iter().map(|load| load.pieces).sum(),
        )
    }

    pub fn mail_delivery(&self, delivery: usize, book: &Book) -> Outcome {
        let supplier = self.supplier_of(delivery, book);
        let shipment = json!(supplier.numbered("shipment", &format!("D{delivery}")));
        supplier.mail(&shipment, IMPORTER, &self.office, &json!({})).map(drop)
    }

    /// Enters a receipt, or corrects the one that the delivery has.
    pub fn receive(&mut self, receipt: &Receipt, book: &Book) -> Outcome {
        let order = self.purchase_of(receipt.delivery, book);
        let line = |line: &ReceiptLine| {
            let lot = &book.lots[line.lot];
            json!({ "product": self.office.subject("product", lot.product), "number": book.carton_number(line.lot),
                "received": pieces(line.accepted + line.rejected), "rejected": pieces(line.rejected),
                "expires": lot.expires.and_then(date) })
        };
        let input = json!({ "order": order, "shipment": self.received.get(&receipt.delivery), "origin": "CN",
            "made_on": date(MADE), "day": date(receipt.day), "lines": Vec::from_iter(receipt.lines.iter().map(line)) });
        self.sign_dated(
            json!({ "call": "review-goods-receipt", "input": input }),
            receipt.is_in_count,
        )?;
        let receipts = self.office.call(json!({ "call": "goods-receipts", "order": order }))?;
        let mut shipments = items(&receipts).map(|one| &one["shipment"]);
        if let Some(new) = shipments.find(|one| self.received.values().all(|known| known != *one)) {
            self.received.insert(receipt.delivery, new.clone());
        }
        recall_by_day(self, book, receipt)?;
        same(
            "the purchase lists its receipt",
            self.received.contains_key(&receipt.delivery),
            true,
        )
    }

    pub fn receive_by_product(&mut self, delivery: usize, has_number: bool, book: &Book) -> Outcome {
        let order = self.purchase_of(delivery, book);
        let load = book.deliveries[delivery].loads[0];
        let Purchase { channel, product, .. } = book.purchases[book.deliveries[delivery].purchase];
        let supplier = self.office.numbered("partner", &format!("{channel:?}"));
        let plan = json!({ "number": format!("IN{delivery}"), "consignor": { "partner": supplier },
            "consignee": { "party": self.office.party }, "legs": route(), "orders": [order] });
        self.office.record("logistics.shipment-planned", &plan)?;
        let shipment = self.office.numbered("shipment", &format!("IN{delivery}"));
        let product = self.office.subject("product", product);
        let line = json!({ "product": product, "number": has_number.then(|| number(load.lot)),
            "received": pieces(load.pieces) });
        let input = json!({ "order": order, "shipment": shipment, "day": date(FIRST_ARRIVAL), "origin": "CN",
            "packages": 1, "lines": [line] });
        self.received.insert(delivery, json!(shipment));
        let request = json!({ "call": "review-goods-receipt", "input": input });
        self.office.sign(request).map(drop)
    }

    /// A supplier by file hears of the receipt and then of its void. It hears of no other receipt.
    pub fn void_receipt(&mut self, delivery: usize, book: &Book) -> Outcome {
        let purchase = book.deliveries[delivery].purchase;
        let has_file = book.purchases[purchase].channel == Channel::File && !book.deliveries[delivery].is_file_late;
        let Some(shipment) = self.received.get(&delivery).filter(|_| has_file).cloned() else {
            return self.sign_receipt_void(delivery, book);
        };
        self.office
            .mail(&shipment, "File", self.supplier_of(delivery, book), &json!({}))?;
        self.sign_receipt_void(delivery, book)?;
        let supplier = self.supplier_of(delivery, book);
        self.office.mail(&shipment, "File", supplier, &json!({}))?;
        let sale = supplier.call(json!({ "call": "open", "subject": self.suppliers_orders[purchase] }))?;
        same(
            "received at the supplier",
            whole(&sale["view"]["lines"][0]["received"]["value"]),
            0,
        )
    }

    fn sign_receipt_void(&mut self, delivery: usize, book: &Book) -> Outcome {
        let order = self.purchase_of(delivery, book);
        let shipment = self.received.remove(&delivery);
        let request = json!({ "call": "review-goods-receipt-void", "order": order, "shipment": shipment });
        match self.office.sign(request.clone()) {
            Err(refusal) if refusal.contains("shared.void-consent") => {
                let receipt = self
                    .office
                    .call(json!({ "call": "goods-receipt-draft", "order": order, "shipment": shipment }))?;
                self.office
                    .get_consent(&receipt["record"], self.supplier_of(delivery, book))?;
                poll(|| self.office.sign(request.clone()));
                Ok(())
            }
            outcome => outcome.map(drop),
        }
    }

    pub fn send_back(&mut self, delivery: usize, lot: usize, rejected: i64, accepted: i64, book: &Book) -> Outcome {
        let order = self.purchase_of(delivery, book);
        let returnable = json!({ "call": "supplier-returnable", "order": order });
        let offered = self.office.call(returnable.clone())?;
        let is_meant = |stock: &&Value| {
            stock["delivery"] == self.received[&delivery] && stock["number"] == book.carton_number(lot)
        };
        let stock = items(&offered["goods"])
            .find(is_meant)
            .ok_or(format!("not offered: {offered}"))?;
        let goods = json!([{ "lot": stock["lot"], "received_in": stock["received_in"],
            "rejected": pieces(rejected), "accepted": pieces(accepted) }]);
        self.office
            .sign(json!({ "call": "review-supplier-return", "order": order, "goods": goods }))?;
        let sent = self.office.call(returnable)?;
        let newest = items(&sent["returns"]).next_back().ok_or("the return is not listed")?;
        self.returns.push(newest["subject"].clone());
        Ok(())
    }

    pub fn mail_return(&mut self, at: usize) -> Outcome {
        let supplier = &self.suppliers[&Channel::File];
        let report = self.office.mail(&self.returns[at], "File", supplier, &json!({}))?;
        if let Some(entry) = items(&report["entries"]).find(|entry| entry["kind"] == "shipment") {
            self.mailed_returns.insert(at, entry["id"].clone());
        }
        Ok(())
    }

    pub fn deliver_return(&self, at: usize) -> Outcome {
        let supplier = &self.suppliers[&Channel::File];
        let shipment = self.mailed_returns.get(&at).ok_or("the file has brought no shipment")?;
        let page = supplier.call(json!({ "call": "open", "subject": shipment }))?;
        supplier.deliver(shipment, &page["view"]["legs"][0]["to"], 1, TODAY)
    }

    /// Only delivered goods can come back, so the supplier first records that.
    pub fn type_return(&self, at: usize, book: &Book) -> Outcome {
        let Return { delivery, load, .. } = book.returns[at];
        let supplier = &self.suppliers[&Channel::File];
        let shipment = json!(supplier.numbered("shipment", &format!("D{delivery}")));
        if supplier.call(json!({ "call": "open", "subject": shipment }))?["view"]["stage"] != "delivered" {
            let cartons = book.deliveries[delivery].loads.len();
            supplier.deliver(&shipment, &place("DEHAM"), cartons, FIRST_ARRIVAL)?;
        }
        let order = &self.suppliers_orders[book.deliveries[delivery].purchase];
        let goods = json!([{ "subject": supplier.subject("lot", load.lot), "quantity": pieces(load.pieces),
            "received_in": shipment }]);
        supplier
            .sign(json!({ "call": "return-review", "order": order, "goods": goods }))
            .map(drop)
    }

    /// A supplier without Sealroad telephones, and the importer enters the recall. Returns the id of the case.
    pub fn supplier_recall(&self, lot: usize, book: &Book) -> Outcome<Value> {
        let channel = book.lots[lot].supplier.unwrap();
        let Some(supplier) = self.suppliers.get(&channel) else {
            return self
                .office
                .recall(&self.importer(book).listed_lot(lot, TODAY)?["lot"], &number(lot));
        };
        let id = supplier.recall(&json!(supplier.subject("lot", lot)), &number(lot))?;
        if !Self::is_member(channel, book) {
            supplier.mail(&id, IMPORTER, &self.office, &json!({}))?;
        }
        Ok(poll(|| {
            let cases = self.office.call(json!({ "call": "recall-cases" }))?;
            let notice = items(&cases).find(|case| case["terms"]["reason"]["en"] == number(lot));
            Ok(notice.ok_or("no notice of the recall")?["id"].clone())
        }))
    }

    pub fn supplier_joins(&self) -> Outcome {
        let operator = &self.suppliers[&Channel::Member];
        let supplier = &self.suppliers[&Channel::Joining];
        operator.admit(&supplier.party)?;
        let invitation = operator.call(json!({ "call": "invite" }))?["file"]["content"].take();
        supplier.call(json!({ "call": "move-start", "invitation": invitation }))?;
        poll(|| {
            same(
                "move",
                supplier.call(json!({ "call": "move-status" }))?["stage"].as_str(),
                Some("done"),
            )
        });
        let party = json!({ "partner": self.office.numbered("partner", "Joining") });
        poll(|| {
            let draft = self
                .office
                .call(json!({ "call": "order-draft", "purpose": "purchase", "party": party }))?;
            same(
                "the partner's member",
                &draft["survivor"]["party"],
                &json!(supplier.party),
            )
        });
        Ok(())
    }
}
