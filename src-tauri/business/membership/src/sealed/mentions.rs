//! Finds a person's name, address and numbers in other texts, and removes them from local data.

use base::error::Result;
use formats::spelling::{is_han, tokenize};
use serde_json::Value;
use workspace::attachments::attach;
use workspace::firm_data::erased_keys;
use workspace::local::{drafts, import_history, saved_views};
use workspace::open_ledger::Workspace;

/// Members of a profile or contact person that identify nobody.
const IMPERSONAL_MEMBERS: [&str; 6] = ["country", "number", "position", "roles", "scheme", "visibility"];
/// Shorter values, in bytes, would match by chance. Two Chinese characters are a name.
const MIN_TERM_BYTES: usize = 4;
/// Shorter words beside a number, such as `Flat 4`, name no street.
const MIN_STREET_BYTES: usize = 6;
/// The fewest digits of a postcode without letters.
const POSTCODE_DIGITS: usize = 4;
/// What ends the province, city and district before the street of a Chinese address.
const CHINESE_AREAS: [char; 5] = ['省', '市', '区', '县', '镇'];
/// The key of the only saved views that can search for consumers.
const ORDER_VIEWS: &str = "orders";

/// The values by which a person is recognised.
#[derive(Default)]
pub(super) struct PersonalValues {
    /// As they were entered.
    pub(super) texts: Vec<String>,
    /// As they are searched for.
    terms: Vec<String>,
    /// The words of each consumer's name. A name would match namesakes too, so it is searched only in saved views.
    consumer_names: Vec<Vec<String>>,
}

/// The words of a text between spaces, without case, accents or punctuation.
fn normalise(text: &str) -> String {
    format!(" {} ", tokenize(text).join(" "))
}

/// The street and house number of an address, which identify a person without the town.
fn street_of(address: &str) -> Option<String> {
    let digits = |text: &str| text.chars().filter(char::is_ascii_digit).count();
    let is_british_postcode = |word: &str| word.starts_with(|c: char| c.is_ascii_uppercase()) && digits(word) > 0;
    let is_town = |line: &str| {
        !line.contains(is_han) && (digits(line) >= POSTCODE_DIGITS || line.split(' ').any(is_british_postcode))
    };
    let lines = address.split([',', '，', ';', '\n']).enumerate();
    let streets = lines.filter(|(at, line)| *at == 0 || !is_town(line)).map(|(_, line)| {
        let words = line.rsplit(CHINESE_AREAS).next().unwrap_or(line).split_whitespace();
        // The town may follow without a comma.
        let words = words
            .enumerate()
            .take_while(|(at, word)| *at < 2 || digits(word) < POSTCODE_DIGITS);
        Vec::from_iter(words.map(|(_, word)| word)).join(" ")
    });
    let has_name = |street: &String| street.replace(|c: char| !c.is_alphabetic(), "").len() >= MIN_STREET_BYTES;
    streets
        .filter(|street| digits(street) > 0)
        .filter(has_name)
        .max_by_key(String::len)
}

fn searched_namespaces(workspace: &Workspace) -> impl Iterator<Item = &'static str> {
    let systems = workspace.systems.storage.iter();
    let of_systems = systems.flat_map(|system| system.personal_namespaces());
    let general = [drafts::NAMESPACE, saved_views::NAMESPACE].into_iter();
    general.chain(import_history::NAMESPACES).chain(of_systems)
}

/// An entry of the local store.
struct LocalEntry {
    namespace: &'static str,
    key: String,
    value: Value,
}

impl PersonalValues {
    /// Adds the texts of a profile or contact person.
    pub(super) fn add(&mut self, value: &Value) {
        match value {
            Value::String(text) if !self.texts.contains(text) => {
                self.texts.push(text.clone());
                self.add_term(text);
            }
            Value::Array(list) => list.iter().for_each(|one| self.add(one)),
            Value::Object(members) => {
                let personal = members
                    .iter()
                    .filter(|(name, _)| !IMPERSONAL_MEMBERS.contains(&name.as_str()));
                personal.for_each(|(_, one)| self.add(one));
                if let Some(street) = value["address"].as_str().and_then(street_of) {
                    self.add_term(&street);
                }
            }
            _ => {}
        }
    }

    fn add_term(&mut self, text: &str) {
        let words = tokenize(text).join(" ");
        // Chinese has no spaces around a name.
        let before = if words.starts_with(is_han) { "" } else { " " };
        let after = if words.ends_with(is_han) { "" } else { " " };
        if words.len() >= MIN_TERM_BYTES {
            self.terms.push(format!("{before}{words}{after}"));
        }
    }

    /// Adds a consumer's full name. A single word is ignored unless it is Chinese, since it may name a firm or product.
    pub(super) fn add_consumer_name(&mut self, name: &str) {
        let words = tokenize(name);
        if words.len() > 1 || (name.len() >= MIN_TERM_BYTES && name.chars().all(is_han)) {
            self.consumer_names.push(words);
        }
    }

    /// Deletes the saved views that search for one of the consumers, or are named after one.
    fn delete_consumer_views(&self, workspace: &Workspace) -> Result<()> {
        if self.consumer_names.is_empty() {
            return Ok(());
        }
        let Some(Value::Array(mut views)) = workspace.local_store.get(saved_views::NAMESPACE, ORDER_VIEWS)? else {
            return Ok(());
        };
        let has_name = |text: &Value| {
            let words = tokenize(text.as_str().unwrap_or_default());
            self.consumer_names
                .iter()
                .any(|name| name.iter().all(|word| words.contains(word)))
        };
        let count = views.len();
        views.retain(|view| !has_name(&view["name"]) && !has_name(&view["query"]["text"]));
        if views.len() < count {
            workspace
                .local_store
                .put(saved_views::NAMESPACE, ORDER_VIEWS, &Value::Array(views))?;
        }
        Ok(())
    }

    /// Whether a text mentions the person.
    pub(super) fn occur_in(&self, text: &str) -> bool {
        let words = normalise(text);
        self.terms.iter().any(|term| words.contains(term))
    }

    /// The first text within a value that mentions the person.
    pub(super) fn find<'a>(&self, value: &'a Value) -> Option<&'a str> {
        match value {
            Value::String(text) => self.occur_in(text).then_some(text.as_str()),
            Value::Array(list) => list.iter().find_map(|one| self.find(one)),
            Value::Object(members) => members.values().find_map(|one| self.find(one)),
            _ => None,
        }
    }

    /// Whether an entry of a local store mentions the person.
    pub(super) fn occur_in_entry(&self, key: &str, value: &Value) -> bool {
        self.occur_in(key) || self.find(value).is_some()
    }

    /// Empties every text within a value that mentions the person.
    fn redact(&self, value: &mut Value) {
        match value {
            Value::String(text) if self.occur_in(text) => text.clear(),
            Value::Array(list) => list.iter_mut().for_each(|one| self.redact(one)),
            Value::Object(members) => members.values_mut().for_each(|one| self.redact(one)),
            _ => {}
        }
    }

    /// The drafts, saved views, remembered customs particulars, notes on sanctions hits and entries of the import history
    /// that mention the person.
    fn local_entries(&self, workspace: &Workspace) -> Result<Vec<LocalEntry>> {
        let mut found = Vec::new();
        for namespace in searched_namespaces(workspace) {
            let entries = workspace.local_store.list(namespace)?.into_iter();
            let entries = entries.filter(|(key, value, _)| self.occur_in_entry(key, value));
            found.extend(entries.map(|(key, value, _)| LocalEntry { namespace, key, value }));
        }
        Ok(found)
    }

    /// How many entries and files [`Self::redact_local_entries`] would change.
    pub(super) fn count_local_entries(&self, workspace: &Workspace) -> Result<usize> {
        let files = attach::ids_by_name(workspace, |name| self.occur_in(name))?;
        Ok(self.local_entries(workspace)?.len() + files.len())
    }

    /// Removes the person from all [`Self::local_entries`]. Deletes the entries and the files of drafts that are named
    /// after them.
    pub(super) fn redact_local_entries(&self, workspace: &Workspace) -> Result<()> {
        self.delete_consumer_views(workspace)?;
        for id in attach::ids_by_name(workspace, |name| self.occur_in(name))? {
            attach::detach(workspace, &id)?;
        }
        for namespace in searched_namespaces(workspace) {
            erased_keys::erase_keys(workspace, namespace, |key| self.occur_in(key))?;
        }
        let mut found = self.local_entries(workspace)?;
        for entry in &mut found {
            self.redact(&mut entry.value);
        }
        for entries in found.chunk_by(|entry, next| entry.namespace == next.namespace) {
            let redacted = entries.iter().map(|entry| (entry.key.clone(), entry.value.clone()));
            workspace.local_store.put_all(entries[0].namespace, redacted)?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn matches_whole_values_in_any_spelling() {
        let mut person = PersonalValues::default();
        person.add(&json!([{ "name": "Jörg Weiß", "position": "Sales", "phone": "7" }, { "name": "王芳" }]));
        let texts = ["Call JORG WEISS.", "请联系王芳女士", "Jörg Weißmann", "Sales 7"];
        assert_eq!(texts.map(|text| person.occur_in(text)), [true, true, false, false]);
    }
}
