//! Stops the sender, the validator and the reader at each of their save points in turn. From that point on none of its
//! mail is saved; it is then closed and opened again.

use super::*;
use node::SaveCountdown;

#[derive(Clone, Copy, PartialEq)]
enum Victim {
    Sender,
    Validator,
    Reader,
}

fn with_countdown<T>(machine: &Machine, victim: Victim, operation: impl FnOnce(&SaveCountdown) -> T) -> T {
    let workspace = machine.app().workspace().unwrap();
    operation(match victim {
        Victim::Validator => workspace.network().unwrap().mailbox_countdown(),
        Victim::Sender | Victim::Reader => workspace.local_store.countdown(),
    })
}

/// Signs an order; `None` if the user was told that it failed.
fn try_order(buyer: &Machine, seller: &Machine, number: &str, price: i64) -> Option<String> {
    let payloads = json!([{ "kind": "marketplace.ordered.1", "body": order_body(seller, number) }]);
    let review = buyer.call(json!({ "call": "review", "payloads": payloads, "private": [prices(price)] }));
    assert_eq!(review["problems"], json!([]));
    let signed = buyer
        .app()
        .call(json!({ "call": "sign", "review": review["review"], "draft": null }));
    Some(signed.ok()?["records"][0][0].as_str().unwrap().to_owned())
}

/// Sends one order for each save point, until the victim gets through. Returns the number of save points.
fn kill_at_every_save_point(victim: Victim) -> u32 {
    let mut network = TestNetwork::new(1);
    let (seller, _) = join_and_list(&network);
    let buyer = network.join("Rhine Home", "DE", "buyer");
    let offer = order(&buyer, &seller, "O-1", PRICE);
    wait_until_read(&seller, &buyer.subject("order", "O-1"), &offer, &prices(PRICE));
    let mut machines = [buyer, network.validators.remove(0), seller];
    for point in 0..40 {
        let [buyer, validator, seller] = &machines;
        let is_idle = || is_complete(buyer, 1) && is_complete(seller, 1);
        wait_for("the last order is settled", is_idle);
        let number = format!("K-{point}");
        let price = PRICE + 1 + i64::from(point);
        let subject = buyer.subject("order", &number);
        let has_fired = || with_countdown(&machines[victim as usize], victim, SaveCountdown::has_fired);
        with_countdown(&machines[victim as usize], victim, |countdown| countdown.arm(point));
        let record = try_order(buyer, seller, &number, price);
        let is_read = |record: &String| {
            let openings = seller
                .app()
                .workspace()
                .unwrap()
                .private
                .openings(&record.parse().unwrap());
            !openings.unwrap().is_empty()
        };
        wait_for("the kill, or the end", || {
            has_fired() || (record.as_ref().is_some_and(is_read) && is_idle())
        });
        if !has_fired() {
            return point;
        }
        if let Some(record) = record
            .as_ref()
            .filter(|record| victim == Victim::Sender && is_confirmed(validator, record))
        {
            // A confirmed order needs nothing more from its author.
            wait_until_read(seller, &subject, record, &prices(price));
        }
        machines[victim as usize].start();
        let [buyer, validator, seller] = &machines;
        buyer.wait_until_sent();
        match record {
            Some(record) => drop(wait_until_read(seller, &subject, &record, &prices(price))),
            None => assert!(
                validator
                    .app()
                    .workspace()
                    .unwrap()
                    .confirmed_state(&subject.parse().unwrap())
                    .unwrap()
                    .is_none()
            ),
        }
    }
    panic!("the save points do not end");
}

#[test]
fn sender_is_killed_at_every_save_point() {
    // The opening, the queue, the mark that it is stored, and a cursor for each firm.
    let points = kill_at_every_save_point(Victim::Sender);
    assert!(points >= 5, "{points}");
}

#[test]
fn validator_is_killed_at_every_save_point() {
    // Before and after the sender's deposit and the reader's copy.
    let points = kill_at_every_save_point(Victim::Validator);
    assert!(points >= 2, "{points}");
}

#[test]
fn reader_is_killed_at_every_save_point() {
    // The waiting field, the cursor and the opening at least.
    let points = kill_at_every_save_point(Victim::Reader);
    assert!(points >= 3, "{points}");
}
