//! Exports EPCIS as XML, converted from the JSON export.

use super::disclosure::DisclosureScan;
use super::export_reply;
use super::types::ExportReply;
use base::error::{ErrorCode, Result};
use formats::epcis;
use formats::epcis::xml_write::Schema;
use systems::supply_chain::epcis::Json;
use workspace::open_ledger::Workspace;

/// The schema of an export format, if that is EPCIS XML.
pub(super) fn schema(kind: &str) -> Option<Schema> {
    match kind {
        "epcis-xml" => Some(Schema::V2),
        "epcis-xml-1.2" => Some(Schema::V1),
        _ => None,
    }
}

/// Converts the JSON file of this name.
pub(super) fn export(workspace: &Workspace, name: &str, json: &[u8], schema: Schema) -> Result<ExportReply> {
    let document = epcis::read_as(json, |event| Ok(event.text));
    if let Some(error) = document.errors.first() {
        return Err(ErrorCode::ExportInvalid.with("what", &error.path));
    }
    let texts = document.events.into_iter().map(|(_, text)| text);
    let events = texts.map(|text| Json::parse(text.as_bytes()).unwrap_or(Json::Null));
    let xml = epcis::write_xml(events, schema, false, &workspace.clock.now().to_string());
    let xml = xml.map_err(|what| ErrorCode::ExportNotXml.with("value", what))?;
    let mut findings = DisclosureScan::default();
    findings.scan_json(json);
    let name = format!("{}.xml", name.trim_end_matches(".json"));
    export_reply(workspace, name, xml.as_bytes(), findings)
}
