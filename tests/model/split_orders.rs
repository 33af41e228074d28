//! Compares both parcels of a split order with a book, while the clerk and the shop act in various sequences.

use crate::answers::same;
use crate::office::{Office, Outcome, items};
use node::{Clock, SystemClock};
use serde_json::{Value, json};

const HEADER: &str = "Name,Email,Financial Status,Fulfillment Status,Created at,Currency,Subtotal,Shipping,Taxes,Total,\
Lineitem quantity,Lineitem name,Lineitem price,Lineitem sku,Shipping Name,Shipping Address1,Shipping Zip,\
Shipping City,Shipping Country";

#[derive(Clone, Copy, Debug)]
enum Step {
    /// 0 is the order's own parcel, and 1 its part.
    Ship(usize),
    TypeAddress,
    /// The shop's next export has a new address, and calls the order shipped if any parcel is.
    Export,
}

struct Book {
    number: usize,
    street: &'static str,
    has_left: [bool; 2],
}

fn import(office: &Office, book: &Book) -> Outcome {
    let status = if book.has_left.contains(&true) {
        "fulfilled"
    } else {
        "unfulfilled"
    };
    let head = format!("#{},a@example.org,paid,{status},2025-03-01,EUR,20,0,0,20", book.number);
    let sheet = format!("{HEADER}\n{head},2,Lamp,10,N0,Ada Roth,{},89073,Ulm,DE\n", book.street);
    let (_, report) = office.import("orders", &sheet, &json!({}))?;
    same("refused rows", &report["refused"], &json!([]))
}

fn read(office: &Office, parcel: &Value) -> Outcome<Value> {
    Ok(office.call(json!({ "call": "parcel", "order": parcel }))?["order"].take())
}

fn take(office: &Office, parcels: &[Value; 2], book: &mut Book, step: Step) -> Outcome {
    match step {
        Step::Ship(at) => {
            book.has_left[at] = true;
            let reply = office.call(json!({ "call": "parcels-ship", "orders": [parcels[at]] }))?;
            same("warnings", &reply["warnings"], &json!([]))
        }
        Step::TypeAddress => {
            book.street = "Gasse 2";
            let mut person = read(office, &parcels[0])?["consumer"].take();
            person["street"] = json!([book.street]);
            let edit = json!({ "call": "parcel-edit", "order": parcels[0], "changes": { "consumer": person } });
            office.call(edit).map(drop)
        }
        Step::Export => {
            book.street = "Allee 3";
            import(office, book)
        }
    }
}

fn compare(office: &Office, parcels: &[Value; 2], book: &Book) -> Outcome {
    for (parcel, has_left) in parcels.iter().zip(book.has_left) {
        let order = read(office, parcel)?;
        let stage = if has_left { "shipped" } else { "to-ship" };
        same(parcel, order["stage"].as_str(), Some(stage))?;
        let person = &order["consumer"];
        let address = person.get("new_address").filter(|_| has_left).unwrap_or(person);
        same(parcel, address["street"][0].as_str(), Some(book.street))?;
    }
    Ok(())
}

fn play(office: &Office, number: usize, steps: &[Step]) -> Outcome {
    let mut book = Book {
        number,
        street: "Weg 1",
        has_left: [false; 2],
    };
    import(office, &book)?;
    let order = office.call(json!({ "call": "parcels-select", "filter": { "stage": "to-ship" } }))?[0].take();
    let parts = json!([{ "order": order, "lines": [[0, 1]] }]);
    let mut split = office.call(json!({ "call": "parcels-further", "parts": parts, "is_replacement": false }))?;
    let parcels = [order, split["orders"][0].take()];
    for step in steps {
        take(office, &parcels, &mut book, *step)?;
        compare(office, &parcels, &book).map_err(|difference| format!("after {step:?} of {steps:?}: {difference}"))?;
    }
    Ok(())
}

fn import_cut_export(office: &Office) -> Outcome {
    let product = json!({ "number": "N1", "name": { "en": "Cable" }, "unit": "H87" });
    office.record("supply-chain.product-defined", &product)?;
    let head = "#1009,b@example.org,paid,unfulfilled,2025-03-01,EUR,25,0,0,25";
    let cut = format!("{HEADER}\n{head},2,Lamp,10,N0,Bo Lang,Weg 9,89073,Ulm,DE\n");
    office.import(
        "orders",
        &format!("{cut}#1009,,,,,,,,,,1,Cable,5,N1,,,,,\n"),
        &json!({}),
    )?;
    office.import("orders", &cut, &json!({}))?;
    let orders = office.call(json!({ "call": "parcels-select", "filter": { "stage": "to-ship" } }))?;
    same(
        "lines after a cut export",
        items(&read(office, &orders[0])?["sale"]["lines"]).count(),
        2,
    )
}

fn deliver_undeclared(office: &Office) -> Outcome {
    let shipped = office.call(json!({ "call": "parcels-select", "filter": { "stage": "shipped" } }))?;
    let orders = json!([shipped[0]]);
    office.call(json!({ "call": "parcels-sent-from", "orders": orders, "country": "CN" }))?;
    office.call(json!({ "call": "parcels-set-status", "orders": orders, "status": "delivered" }))?;
    let listed = office.call(json!({ "call": "parcels-select", "filter": { "undeclared": "h7" } }))?;
    same("undeclared after delivery", listed, orders)
}

fn erase_and_restore(office: &mut Office) -> Outcome {
    let parcels = office.call(json!({ "call": "parcels-select", "filter": { "stage": "shipped" } }))?;
    office.restore_after(|office| {
        office
            .call(json!({ "call": "parcels-erase", "orders": parcels }))
            .map(drop)
    })?;
    items(&parcels).try_for_each(|parcel| same(parcel, &read(office, parcel)?["consumer"], &Value::Null))
}

#[test]
fn split_orders_equal_the_model_after_every_step() -> Outcome {
    let mut office = Office::alone();
    let product = json!({ "number": "N0", "name": { "en": "Lamp" }, "unit": "H87" });
    office.record("supply-chain.product-defined", &product)?;
    let lot = json!({ "number": "N0", "product": office.subject("product", 0), "origin": "DE",
        "quantity": { "value": 100, "scale": 0, "unit": "H87" }, "place": { "name": "Köln", "country": "DE" },
        "at": { "time": SystemClock.now(), "zone": "+01:00" } });
    office.record("supply-chain.lot-made", &lot)?;
    // An address changes before, between and after the two parcels, whichever leaves first.
    let mut steps = [Step::Ship(0), Step::TypeAddress, Step::Ship(1), Step::Export];
    for round in 0..2 * steps.len() {
        if round == steps.len() {
            steps.reverse();
        }
        play(&office, 1_001 + round, &steps)?;
        steps.rotate_left(1);
    }
    import_cut_export(&office)?;
    deliver_undeclared(&office)?;
    erase_and_restore(&mut office)
}
