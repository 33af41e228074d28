//! Reads options of the form `NAME=VALUE`.

/// Splits at the first equals sign.
pub(crate) fn parse_pair<T: for<'a> From<&'a str>>(text: &str) -> Result<(String, T), String> {
    let (name, value) = text.split_once('=').ok_or("write it like NAME=VALUE")?;
    Ok((name.to_owned(), value.into()))
}
