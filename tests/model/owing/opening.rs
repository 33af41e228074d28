//! A December in which a little of everything happens. Random steps need several times as long for that.

use super::book::Arrival::{Sent, TypedFirst};
use super::book::{Confirmation, Credit, Holder, Invoice, Means, Payment, Step};

fn invoice(purchase: usize, pieces: i64, deposit: i64) -> Invoice {
    Invoice {
        purchase,
        pieces,
        deposit,
        overlooked: 0,
        day: -20,
        age: 2 - purchase,
        revision: 1,
    }
}

fn transfer(id: usize, parts: &[(Holder, i64)]) -> Payment {
    Payment {
        id,
        day: -10,
        currency: "USD",
        means: Means::Transfer,
        parts: parts.to_vec(),
        confirmation: Confirmation::NotYet,
    }
}

pub fn steps() -> Vec<Step> {
    let first = Holder::Invoice(0);
    let second = Holder::Invoice(1);
    let account = Holder::Account("USD");
    let mut deposit = transfer(0, &[(Holder::Deposit(0), 90_000)]);
    deposit.day = -30;
    deposit.confirmation = Confirmation::Early;
    let credit = Credit {
        invoice: 0,
        day: -5,
        amount: 16_000,
    };
    let mut revised = invoice(0, 44, 60_000);
    revised.revision = 2;
    let mut allocation = transfer(2, &[(second, 40_000), (account, -40_000)]);
    allocation.means = Means::Allocated;
    vec![
        Step::Pay(deposit),
        Step::Bill(invoice(0, 40, 60_000), TypedFirst),
        Step::Bill(invoice(2, 20, 0), Sent),
        Step::Pay(transfer(1, &[(first, 100_000)])),
        Step::CorrectPayment(transfer(1, &[(first, 300_000), (second, 150_000), (account, 45_678)])),
        Step::Credit(credit, TypedFirst),
        Step::Revise(0, revised, Sent),
        Step::Bill(invoice(1, 30, 0), TypedFirst),
        Step::SupplierJoins,
        Step::ConfirmLate(1),
        Step::Pay(allocation),
        Step::Bill(invoice(0, 10, 30_000), Sent),
    ]
}
