//! The sheet from which a carrier or broker declares imports: one row for each item.

use base::error::{Result, UserError};
use base::i18n::{Language, translate};
use customs::trade_documents::{DeclarationDocument, DeclaredLine};
use formats::decimal::Decimal;
use formats::list_file::{Cell, Sheet, xlsx};
use trade::consumers::types::ConsumerOrder;

/// The message keys of the headers, in the order of the cells of [`rows`]. The quantity comes last.
const COLUMNS: &str = "order transport_document number consignee.name consignee.address consignee_postcode consignee_city \
    consignee_country ioss description tariff origin merchant manufacturer standard currency total freight net gross";

pub(super) fn rows(order: &ConsumerOrder, document: &DeclarationDocument) -> Vec<Vec<Cell>> {
    let person = order.consumer.clone().unwrap_or_default();
    let address = [person.name, person.street.join(" "), person.postcode, person.town].map(Some);
    let row = |line: &DeclaredLine| {
        let texts = [&document.order, &document.transport_document, &document.number]
            .into_iter()
            .chain(&address)
            .chain([
                &document.destination,
                &document.ioss,
                &line.description,
                &line.tariff,
                &line.origin,
            ])
            .chain([&line.merchant, &line.manufacturer, &line.standard, &document.currency]);
        // Freight is on the first row, so that the column adds up.
        let freight = document.freight.filter(|_| line.number == Some(1));
        let number = |number: Option<Decimal>| number.map_or(Cell::Empty, |number| Cell::Number(number.to_string()));
        let numbers = [line.total, freight, line.net, line.gross, line.quantity].map(number);
        texts
            .map(|text| text.clone().map_or(Cell::Empty, Cell::Text))
            .chain(numbers)
            .collect()
    };
    document.lines.iter().map(row).collect()
}

pub(super) fn write(rows: Vec<Vec<Cell>>, language: Language) -> Result<Vec<u8>> {
    let keys = COLUMNS
        .split(' ')
        .map(|name| format!("filings.elements.{name}"))
        .chain(["fields.quantity".to_owned()]);
    let sheet = Sheet {
        title: translate(language, "filings.data", &[]),
        headers: keys.map(|key| translate(language, &key, &[])).collect(),
        rows,
    };
    xlsx(&sheet).map_err(UserError::bad_reply)
}
