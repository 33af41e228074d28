//! Writes the days of a stored document as `YYYY-MM-DD`, for `#[serde(with)]`.

use chrono::NaiveDate;
use serde::de::{DeserializeOwned, Error as _};
use serde::{Deserialize as _, Deserializer, Serialize, Serializer};

/// A value that holds days.
pub(crate) trait Days: Sized {
    type Text: Serialize + DeserializeOwned;
    fn to_text(&self) -> Self::Text;
    fn from_text(text: Self::Text) -> chrono::ParseResult<Self>;
}

impl Days for NaiveDate {
    type Text = String;

    fn to_text(&self) -> String {
        self.to_string()
    }

    fn from_text(text: String) -> chrono::ParseResult<Self> {
        text.parse()
    }
}

impl Days for Option<NaiveDate> {
    type Text = Option<String>;

    fn to_text(&self) -> Self::Text {
        self.map(|day| day.to_string())
    }

    fn from_text(text: Self::Text) -> chrono::ParseResult<Self> {
        text.map(|day| day.parse()).transpose()
    }
}

impl Days for Vec<(String, NaiveDate)> {
    type Text = Vec<(String, String)>;

    fn to_text(&self) -> Self::Text {
        self.iter()
            .map(|(number, day)| (number.clone(), day.to_string()))
            .collect()
    }

    fn from_text(text: Self::Text) -> chrono::ParseResult<Self> {
        text.into_iter()
            .map(|(number, day)| Ok((number, day.parse()?)))
            .collect()
    }
}

pub(crate) fn serialize<T: Days, S: Serializer>(days: &T, serializer: S) -> Result<S::Ok, S::Error> {
    days.to_text().serialize(serializer)
}

pub(crate) fn deserialize<'de, T: Days, D: Deserializer<'de>>(deserializer: D) -> Result<T, D::Error> {
    T::from_text(T::Text::deserialize(deserializer)?).map_err(D::Error::custom)
}
