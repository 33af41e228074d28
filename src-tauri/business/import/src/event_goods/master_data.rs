//! Reads the names of products and places from the header of an EPCIS document (CBV 2.0, sections 9 and 10).

use formats::epcis::members::values;
use formats::{countries, places};
use goods::supply_chain::events::event::{NAME_ATTRIBUTES, OWN_NAMESPACE, gln_of, local_name, normalize_id};
use std::collections::BTreeMap;
use systems::shared::codes::Gln;
use systems::shared::goods::Place;
use systems::supply_chain::epcis::Json;

/// Simple attributes by identifier and local name.
pub(super) struct MasterData(BTreeMap<(String, String), String>);

fn list<'a>(object: &'a Json, name: &str) -> &'a [Json] {
    object.get(name).map(values).unwrap_or_default()
}

impl MasterData {
    pub(super) fn read(header: Option<&Json>) -> Self {
        let data = header.and_then(|header| header.get("epcisMasterData"));
        let vocabularies = data.into_iter().flat_map(|data| list(data, "vocabularyList"));
        let mut all = BTreeMap::new();
        for element in vocabularies.flat_map(|one| list(one, "vocabularyElementList")) {
            let id = normalize_id(element.get("id").and_then(Json::text).unwrap_or_default());
            for attribute in list(element, "attributes") {
                let text = |name: &str| attribute.get(name)?.text().map(str::trim);
                if let Some((name, value)) = text("id").zip(text("attribute").filter(|value| !value.is_empty())) {
                    all.insert((id.clone(), local_name(name).to_owned()), value.to_owned());
                }
            }
        }
        Self(all)
    }

    fn get(&self, id: &str, name: &str) -> Option<&str> {
        self.0.get(&(id.to_owned(), name.to_owned())).map(String::as_str)
    }

    /// An attribute of a lot, or else of its product.
    pub(super) fn of_goods(&self, id: &str, gtin: Option<&String>, name: &str) -> Option<&str> {
        let of_product = || self.get(&format!("https://id.gs1.org/01/{}", gtin?), name);
        self.get(id, name).or_else(of_product)
    }

    pub(super) fn product_name(&self, id: &str, gtin: Option<&String>) -> Option<&str> {
        NAME_ATTRIBUTES.iter().find_map(|name| self.of_goods(id, gtin, name))
    }

    /// A place by the name that the header gives it, or else by its identifier.
    pub(super) fn place(&self, id: &str) -> Place {
        let own = |kind: &str| id.strip_prefix(OWN_NAMESPACE)?.strip_prefix(kind);
        // Identifiers in our own namespace hold a UN/LOCODE or the place's name.
        if let Some(code) = own("locode:") {
            return places::parse(code, true).0;
        }
        let gln = gln_of(id).filter(|gln| Gln::parse(gln).is_ok());
        // The header may describe the site under the GS1 Digital Link of its GLN, in which 414 means a location.
        let site = gln
            .map(|gln| format!("https://id.gs1.org/414/{gln}"))
            .unwrap_or_default();
        let attribute = |name: &str| self.get(id, name).or(self.get(&site, name));
        let name = (attribute("name").map(str::to_owned))
            .or(own("place:").map(ledger::ids::decode))
            .or(gln.map(|gln| format!("GLN {gln}")));
        Place {
            name: name.as_deref().unwrap_or(id).chars().take(100).collect(),
            country: attribute("countryCode").and_then(countries::parse_exact),
            locode: None,
            gln: gln.map(str::to_owned),
            point: None,
        }
    }
}
