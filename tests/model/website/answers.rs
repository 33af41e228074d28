//! Compares the stored files with the book, and what the product says of them with the files.

use super::book::{Book, FOREIGN_KEYS, LOTS, STATUSES};
use super::clerk::{Clerk, ERROR_PAGE, FOREIGN_TEXT, GTINS, SURNAME};
use crate::office::{Outcome, items};
use serde_json::{Value, json};
use std::collections::BTreeSet;

fn require(holds: bool, difference: String) -> Outcome {
    holds.then_some(()).ok_or(difference)
}

/// During an outage a page may differ from the book, but then it must wait and not count as online.
pub fn compare(clerk: &Clerk, book: &Book) -> Outcome {
    // Unlike the background upload, `website-sync` does not wait for the next retry.
    let call = if book.is_down { "website-status" } else { "website-sync" };
    let status = clerk.office.call(json!({ "call": call }))?;
    let is_current = status["waiting"] == 0;
    require(
        book.is_down || (is_current && status["error"].is_null()),
        format!("not current: {status}"),
    )?;
    let compare_page = |subject: &Value, is_wanted: bool, stored: Outcome| -> Outcome {
        let pages = clerk
            .office
            .call(json!({ "call": "website-pages", "subjects": [subject] }))?;
        let is_online = pages[0]["state"] == "online";
        if is_online || is_current {
            stored.map_err(|difference| format!("{difference}\n{pages}\n{status}"))?;
            require(is_online == is_wanted, format!("wrong state: {pages}"))?;
        }
        Ok(())
    };
    for lot in 0..LOTS {
        let subject = json!(clerk.office.subject("lot", lot));
        compare_page(&subject, book.lots[lot].is_labelled, passport(clerk, book, lot))?;
    }
    for (parcel, slip) in clerk.slips.iter().enumerate() {
        compare_page(
            &slip.order,
            !book.parcels[parcel].is_erased,
            parcel_page(clerk, book, parcel),
        )?;
    }
    other_files(clerk, book)
}

/// A website that is current needs no upload.
pub fn expect_no_upload(clerk: &Clerk) -> Outcome {
    clerk.store.take_writes();
    clerk.office.call(json!({ "call": "website-sync" }))?;
    let writes = clerk.store.take_writes();
    require(writes.is_empty(), format!("written without a change: {writes:?}"))
}

fn read(clerk: &Clerk, key: &str) -> Outcome<String> {
    clerk.store.file(key).ok_or(format!("{key} is missing"))
}

fn passport(clerk: &Clerk, book: &Book, lot: usize) -> Outcome {
    let key = format!("01/{}/10/N{lot}/index.html", GTINS[lot]);
    if !book.lots[lot].is_labelled {
        return require(
            clerk.store.file(&key).is_none(),
            format!("nobody chose to publish {key}"),
        );
    }
    let page = read(clerk, &key)?;
    let reason = book.last_reason(lot);
    require(
        page.contains(&reason) == book.lots[lot].is_recalled,
        format!("{key} is wrong about {reason}"),
    )
}

fn parcel_page(clerk: &Clerk, book: &Book, position: usize) -> Outcome {
    let parcel = &book.parcels[position];
    let key = &clerk.slips[position].key;
    if parcel.is_erased {
        return require(clerk.store.file(key).is_none(), format!("{key} is not deleted"));
    }
    let page = read(clerk, key)?;
    let (_, data) = page.split_once(r#"id="parcel-data">"#).unwrap();
    let data: Value = serde_json::from_str(data.split_once("</script>").unwrap().0).unwrap();
    let shown = BTreeSet::from_iter(items(&data["parcel"]["events"]).filter_map(|event| event["status"].as_str()));
    let reached = BTreeSet::from_iter(STATUSES[..parcel.statuses].iter().map(|(_, status)| *status));
    require(shown == reached, format!("{key} shows {shown:?}, not {reached:?}"))?;
    part(clerk, &data["shop"])?;
    let notices = part(clerk, &data["lots"][0])?["notices"].to_string();
    let is_right = if book.lots[parcel.lot].is_recalled {
        notices.contains(&book.last_reason(parcel.lot))
    } else {
        notices == "{}"
    };
    require(is_right, format!("{key} shows the recalls {notices}"))
}

/// What a page loads of its shop or lot.
fn part(clerk: &Clerk, name: &Value) -> Outcome<Value> {
    let script = read(clerk, &format!("t/{}.js", name.as_str().unwrap()))?;
    Ok(serde_json::from_str(script.split_once('=').unwrap().1).unwrap())
}

fn other_files(clerk: &Clerk, book: &Book) -> Outcome {
    for key in FOREIGN_KEYS[..book.foreign_files].iter().chain(&[ERROR_PAGE]) {
        require(read(clerk, key)? == FOREIGN_TEXT, format!("{key} was overwritten"))?;
    }
    for key in clerk.store.keys() {
        let text = read(clerk, &key)?;
        require(!text.contains(SURNAME), format!("{key} names a consumer"))?;
        let is_parcel_page = text.contains(r#"id="parcel-data">{"#);
        let is_on_slip = clerk.slips.iter().any(|slip| slip.key == key);
        require(is_parcel_page == is_on_slip, format!("{key} is no parcel's page"))?;
    }
    Ok(())
}
