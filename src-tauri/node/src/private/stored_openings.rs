//! The form in which the local store holds the openings of a record. What they have in common is written once; the
//! entries of earlier releases repeat it in each.

use ledger::{Hash, Opening, Party};
use serde::{Deserialize, Serialize, Serializer};
use serde_json::{Value, json};
use std::borrow::Cow;

/// The openings of a record.
#[derive(Deserialize)]
#[serde(try_from = "Entry<'static>")]
pub(crate) struct StoredOpenings {
    pub author: Party,
    pub openings: Vec<Opening>,
}

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Entry<'a> {
    author: Party,
    openings: Vec<Field<'a>>,
    record: Option<Hash>,
}

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Field<'a> {
    name: Cow<'a, str>,
    /// In the place of `value`, a text that only the author reads.
    #[serde(skip_serializing_if = "Option::is_none")]
    own: Option<Cow<'a, str>>,
    /// Unless it is that of the entry.
    #[serde(skip_serializing_if = "Option::is_none")]
    record: Option<Hash>,
    salt: Hash,
    #[serde(skip_serializing_if = "Option::is_none")]
    value: Option<Cow<'a, Value>>,
}

impl Serialize for StoredOpenings {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        let author = self.author;
        let record = self.openings.first().map(|opening| opening.record);
        let alone = json!([author]);
        let mut openings = Vec::new();
        for opening in &self.openings {
            let value = &opening.value;
            let is_own = value.as_object().is_some_and(|members| members.len() == 2) && value["readers"] == alone;
            let own = value["value"].as_str().filter(|_| is_own);
            openings.push(Field {
                name: Cow::Borrowed(&opening.name),
                own: own.map(Cow::Borrowed),
                record: Some(opening.record).filter(|own| Some(*own) != record),
                salt: opening.salt,
                value: own.is_none().then_some(Cow::Borrowed(value)),
            });
        }
        Entry {
            author,
            openings,
            record,
        }
        .serialize(to)
    }
}

impl TryFrom<Entry<'_>> for StoredOpenings {
    type Error = &'static str;

    fn try_from(
        Entry {
            author,
            openings,
            record,
        }: Entry<'_>,
    ) -> Result<Self, Self::Error> {
        let opening = |field: Field<'_>| {
            let own = field.own.map(|text| json!({ "readers": [author], "value": text }));
            Some(Opening {
                name: field.name.into_owned(),
                record: field.record.or(record)?,
                salt: field.salt,
                // A value of `null` is read as none. The commitment shows whether that is right.
                value: own.or(field.value.map(Cow::into_owned)).unwrap_or_default(),
            })
        };
        let openings: Option<Vec<Opening>> = openings.into_iter().map(opening).collect();
        let openings = openings.ok_or("an opening lacks its record")?;
        Ok(Self { author, openings })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_short_form_and_that_of_the_releases_give_the_same_openings() {
        let [author, other] = [1, 2].map(|seed| Party::of(ledger::SecretKey::from_seed(&[seed; 32]).public()));
        let values = [
            json!({ "readers": [author], "value": "40HQ" }),
            json!({ "readers": [author], "value": null }),
            json!({ "readers": [author, other], "value": "40HQ" }),
            json!({ "readers": [author], "value": "40HQ", "more": 1 }),
            json!({ "checksum": "00", "encrypted": "00" }),
            Value::Null,
        ];
        let openings = values.map(|value| Opening {
            name: "note".to_owned(),
            record: Hash([3; 32]),
            salt: Hash([4; 32]),
            value,
        });
        let released = json!({ "author": author, "openings": openings });
        let short = json!(StoredOpenings::deserialize(&released).unwrap());
        assert_eq!(
            short["openings"][0],
            json!({ "name": "note", "own": "40HQ", "salt": Hash([4; 32]) })
        );
        assert_eq!(StoredOpenings::deserialize(&short).unwrap().openings, openings);
    }
}
