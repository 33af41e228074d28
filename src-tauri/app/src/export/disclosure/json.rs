//! Scans exported JSON (evidence, credentials, EPCIS, DCSA, customs data) for disclosed information. Values are recognised by
//! shape, so new record kinds need no change here.

use super::DisclosureScan;
use crate::export::credential::EVIDENCE_URL_PREFIX;
use base::convert::{any_language, decode_base64};
use ledger::{Opening, Party, Subject};
use serde::Deserialize as _;
use serde_json::{Map, Value};
use systems::parties::sealed::PROFILE_FIELD;
use systems::shared::goods::{LocalText, Quantity};
use systems::view::Row;
use systems::{HasSubjectType, SubjectType};
use workspace::records::texts;

pub(super) const DIGITAL_LINK_PREFIX: &str = "https://id.gs1.org/";
/// Private fields that hold money.
const MONEY_FIELDS: [&str; 4] = ["prices", "amount", "values", "enclosed"];
/// Members that hold a place.
const PLACE_MEMBERS: [&str; 5] = ["place", "from", "to", "origin", "destination"];
/// Members that name the goods to which a quantity beside them refers, most specific first.
const GOODS_MEMBERS: [&str; 5] = ["subject", "goods", "lot", "number", "product"];

impl DisclosureScan {
    /// Scans a JSON file.
    pub fn scan_json(&mut self, bytes: &[u8]) {
        if let Ok(value) = serde_json::from_slice::<Value>(bytes) {
            let openings: Vec<Opening> = base::json::from_value(value["openings"].clone()).unwrap_or_default();
            self.texts.extend(texts::listed_in(&openings));
            self.scan_value(&value);
        }
    }

    fn scan_value(&mut self, value: &Value) {
        match value {
            Value::String(text) => self.scan_text(text),
            Value::Array(list) => {
                self.scan_customs_elements(list);
                list.iter().for_each(|one| self.scan_value(one));
            }
            Value::Object(members) => self.scan_object(members),
            _ => {}
        }
    }

    fn scan_object(&mut self, members: &Map<String, Value>) {
        let has_address = members.get("address").is_some_and(Value::is_string);
        let is_firm = || members.contains_key("country") || members.contains_key("identifiers");
        match members.get("name") {
            // It counts as the firm that it names.
            Some(Value::String(field)) if field == PROFILE_FIELD => {}
            Some(Value::String(field)) if members.contains_key("salt") => {
                if MONEY_FIELDS.contains(&field.as_str()) {
                    self.prices = true;
                } else {
                    self.confidential = true;
                }
            }
            // A profile, sealed or not, or a firm in a statement.
            Some(name) if members.contains_key("roles") || (name.is_object() && is_firm()) => {
                self.add_firm(&LocalText::deserialize(name).unwrap_or_default(), has_address);
            }
            _ => {}
        }
        self.scan_goods_and_places(members);
        for (member, value) in members {
            match (member.as_str(), value.get("name").and_then(Value::as_str)) {
                // Keys that sign are not firms.
                ("key" | "issuer" | "verificationMethod", _) if value.is_string() => {}
                // The persons of a declaration.
                ("exporter" | "consignee", Some(name)) => {
                    let has_address = value.get("address").is_some_and(Value::is_string);
                    self.add_firm(&LocalText::in_all_languages(name), has_address);
                }
                _ => self.scan_value(value),
            }
        }
    }

    fn scan_goods_and_places(&mut self, members: &Map<String, Value>) {
        let text = |name: &str| members.get(name).and_then(Value::as_str);
        if let Some(locode) = text("locode") {
            self.add_place_named(text("name").unwrap_or(locode), Some(locode));
        }
        if let Some(name) = text("locationName") {
            self.add_place_named(name, text("UNLocationCode"));
        }
        for place in PLACE_MEMBERS.iter().filter_map(|name| members.get(*name)) {
            if let (Some(name), None) = (place["name"].as_str(), place["locode"].as_str()) {
                self.add_place_named(name, None);
            }
        }
        if members.contains_key("tier") {
            let name = members.get("name").and_then(|name| LocalText::deserialize(name).ok());
            let heading = text("hs").map(|hs| format!("HS {hs}"));
            let label = name.as_ref().map(|name| any_language(name).to_owned()).or(heading);
            if let Some(label) = label {
                self.add_number("material", &label);
            }
        }
        let Some(goods) = GOODS_MEMBERS.iter().find_map(|name| members.get(*name)?.as_str()) else {
            return;
        };
        // An item is one piece.
        for value in members
            .values()
            .filter(|value| value.is_object() && !goods.is_a(SubjectType::Item))
        {
            if let Ok(quantity) = Quantity::deserialize(value) {
                let number = goods.parse().map(|subject: Subject| Row::from_subject(&subject).number);
                self.add_quantity(number.as_deref().unwrap_or(goods), &quantity);
            }
        }
    }

    fn scan_text(&mut self, text: &str) {
        let bare = text.strip_prefix("urn:sealroad:").unwrap_or(text);
        if let Some(encoded) = text.strip_prefix(EVIDENCE_URL_PREFIX) {
            self.scan_json(&decode_base64(encoded, "evidence").unwrap_or_default());
        } else if text.starts_with('{') {
            // A captured EPCIS event is stored as text.
            self.scan_json(text.as_bytes());
        } else if text.starts_with(DIGITAL_LINK_PREFIX) || text.starts_with("urn:epc:") {
            self.links.insert(text.to_owned());
        } else if let Ok(party) = bare.parse::<Party>() {
            self.add_subject(&Subject::party(&party));
        } else if let Ok(subject) = bare.parse::<Subject>() {
            self.add_identifier(&subject);
        }
    }

    /// The data elements of a declaration or of one of its lines: a list of `{name, value}`.
    fn scan_customs_elements(&mut self, list: &[Value]) {
        let element = |name: &str| {
            let found = list.iter().find(|one| one.get("name").is_some_and(|its| its == name));
            found.and_then(|one| one.get("value")).filter(|value| !value.is_null())
        };
        let text = |name: &str| element(name).and_then(Value::as_str);
        for side in ["exporter", "consignee"] {
            if let Some(name) = text(&format!("{side}.name")) {
                self.add_firm(
                    &LocalText::in_all_languages(name),
                    text(&format!("{side}.address")).is_some(),
                );
            }
        }
        if let Some(description) = text("description") {
            let item = text("item").unwrap_or(description);
            let article = item.parse().ok().map(|product| Row::from_subject(&product).number);
            self.add_number("product", article.as_deref().unwrap_or(item)).name =
                Some(LocalText::in_all_languages(description));
        }
        for (name, r#type) in [("order", "order"), ("transport_document", "shipment")] {
            if let Some(number) = text(name) {
                self.add_number(r#type, number);
            }
        }
        self.prices |= element("goods").or_else(|| element("total")).is_some();
    }
}
