//! Finds the deliveries of the lot that a number on the command line means, and names other lots that bear it.

use crate::CliContext;
use crate::client::Client;
use app::Result;
use base::convert::in_language;
use goods::supply_chain::lot_identity::NumberedLot;
use ledger::Subject;
use serde_json::json;

/// The subjects of these deliveries; none if the text is not the number of a lot of ours.
pub(crate) fn deliveries(context: &CliContext, client: &Client, text: &str) -> Result<Vec<String>> {
    let lots: Vec<NumberedLot> = client.call_as(json!({ "call": "lots-numbered", "number": text }))?;
    for other in lots.iter().skip(1) {
        let subjects = Vec::from_iter(other.deliveries.iter().map(Subject::as_str)).join(", ");
        let values = [
            ("number", text),
            ("article", other.article.as_str()),
            ("supplier", in_language(&other.supplier, context.language)),
            ("subjects", subjects.as_str()),
        ];
        context.eprint("terminal.other-lot", &values);
    }
    let deliveries = lots.iter().take(1).flat_map(|lot| &lot.deliveries);
    Ok(deliveries.map(Subject::to_string).collect())
}

/// For a command that works on one delivery: names those that it leaves out.
pub(crate) fn note_later_deliveries(context: &CliContext, client: &Client, text: &str) -> Result<()> {
    for subject in deliveries(context, client, text)?.iter().skip(1) {
        context.eprint(
            "terminal.other-delivery",
            &[("number", text), ("subject", subject.as_str())],
        );
    }
    Ok(())
}

/// The later delivery that has a serial number, or else the text itself.
pub(crate) fn with_serial(context: &CliContext, client: &Client, text: &str, serial: &str) -> Result<String> {
    for subject in deliveries(context, client, text)?.into_iter().skip(1) {
        if client.call(json!({ "call": "serial-check", "subject": subject, "serial": serial }))?["made"] == true {
            return Ok(subject);
        }
    }
    Ok(text.to_owned())
}
