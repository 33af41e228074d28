//! Decides whether a sheet holds a shop's orders. A firm's own layout is saved as the answer that names its shop. A
//! *layout* is a set of headers with their meanings: a known platform's, or the *custom* one for any other shop.

use super::buyers;
use crate::files::readings::answers;
use crate::files::readings::columns::MEANING;
use crate::files::source::mappings::saved_mapping;
use crate::files::types::ImportOptions;
use base::error::Result;
use formats::answers::{Answers, normalize, question_id};
use formats::fields::SheetKind;
use formats::shop_layouts::{SHOP_ORDERS, ShopLayout};
use formats::spelling::spelling_key;
use formats::table::{Mapping, ReadOptions};
use ledger::Hash;
use node::LocalStore;
use std::collections::BTreeSet;

pub(super) const TOPIC: &str = "shop-layout";

/// A sheet keeps its layout while at most one in so many headers is added or dropped.
const HEADERS_PER_CHANGE: usize = 5;

/// The sorted keys of the headers. The answer that saves a layout keeps them as its column.
pub(super) fn header_keys(headers: &[String]) -> String {
    let mut keys: Vec<String> = headers.iter().map(|header| spelling_key(header)).collect();
    keys.sort();
    keys.join(" ")
}

/// The id of a new layout. The shops that the layout creates store it as their platform.
fn id(keys: &str) -> String {
    let digest: String = Hash::of(keys.as_bytes()).to_string().chars().take(8).collect();
    format!("sheet-{digest}")
}

/// The id of the saved layout with the most similar headers, or else a new id. A layout whose headers differ does not
/// count if the user names another shop, or if these headers have a saved mapping of their own.
pub(in crate::files) fn find_id(
    local_store: &LocalStore,
    sheet: SheetKind,
    headers: &[String],
    options: &ImportOptions,
) -> Result<String> {
    let keys = header_keys(headers);
    let own: BTreeSet<&str> = keys.split(' ').collect();
    let named = options.defaults.as_ref().and_then(|all| all.get("shop"));
    let is_other_sheet = saved_mapping(local_store, sheet, headers)?.is_some();
    let mut near = Vec::new();
    for [id, saved, shop] in answers::of_topic(local_store, TOPIC)? {
        let changes = own.symmetric_difference(&saved.split(' ').collect()).count();
        let is_other_shop = named.is_some_and(|name| normalize(name) != normalize(&shop));
        if changes == 0 || (changes * HEADERS_PER_CHANGE <= own.len() && !is_other_sheet && !is_other_shop) {
            near.push((changes, id));
        }
    }
    Ok(near.into_iter().min().map_or_else(|| id(&keys), |(_, id)| id))
}

fn has_columns(choices: &ReadOptions<'_>) -> bool {
    choices.mapping.is_some_and(|mapping| !mapping.columns.is_empty())
}

/// Whether the user has chosen a shop's orders, or named a shop.
pub(in crate::files) fn is_requested(choices: &ReadOptions<'_>, options: &ImportOptions) -> bool {
    let mut defaults = options
        .defaults
        .iter()
        .chain(choices.mapping.map(|mapping| &mapping.defaults));
    choices.kind == Some(SHOP_ORDERS) || (!has_columns(choices) && defaults.any(|all| all.contains_key("shop")))
}

/// Whether a sheet that looks like a list of partners has the columns of orders, so that its names are buyers'.
/// Headers such as `Number` and `Name` fit both, so at least one of those columns must mean nothing for a partner.
fn lists_orders(headers: &[String]) -> bool {
    let columns = ShopLayout::custom()
        .map(|custom| custom.columns(headers))
        .unwrap_or_default();
    let fields = ["number", "product", "quantity"];
    let typical = Vec::from_iter(fields.into_iter().filter_map(|field| columns.get(field)));
    let of_partners = SheetKind::Partners.guess_mapping(headers).columns;
    let is_unexplained = |at: &usize| !of_partners.contains_key(&headers[*at]);
    typical.len() > 1 && typical.into_iter().flatten().any(is_unexplained)
}

/// The layout in which a sheet is read as a shop's orders; none for any other sheet. A platform's layout wins. The
/// custom layout applies if the user asks for it or says that the buyers are consumers, or else if that is likely.
pub(in crate::files) fn choose(
    guessed: SheetKind,
    choices: &ReadOptions<'_>,
    headers: &[String],
    options: &ImportOptions,
    answers: &Answers,
    id: &str,
) -> Option<&'static ShopLayout> {
    if choices
        .kind
        .is_some_and(|kind| kind != SHOP_ORDERS && kind != SheetKind::Orders.name())
    {
        return None;
    }
    if is_requested(choices, options) {
        return ShopLayout::recognize(headers).or_else(ShopLayout::custom);
    }
    // An answer given for this import always decides. A remembered answer or a guess yields to a mapping of columns.
    let is_custom = match answers.given(&question_id(buyers::TOPIC, id)) {
        Some(answer) => answer.eq_ignore_ascii_case(buyers::CONSUMERS),
        None => {
            let is_for_consumers = answers
                .answer_to(&question_id(buyers::TOPIC, id))
                .map(|answer| answer == buyers::CONSUMERS);
            // The layout was saved for a shop before, or a seeming list of partners has the columns of orders.
            let is_likely = || {
                answers.has_answer(&question_id(TOPIC, id)) || (guessed == SheetKind::Partners && lists_orders(headers))
            };
            !has_columns(choices) && is_for_consumers.unwrap_or_else(is_likely)
        }
    };
    choices
        .shop_layout(headers)
        .or(ShopLayout::custom().filter(|_| is_custom))
}

/// Turns a mapping of a shop's columns into answers, because their meanings are stored as answers to questions.
pub(in crate::files) fn answer_with_mapping(
    kind: Option<&str>,
    mapping: Option<&Mapping>,
    options: &mut ImportOptions,
) {
    if let (Some(SHOP_ORDERS), Some(mapping)) = (kind, mapping) {
        let answers = mapping
            .columns
            .iter()
            .map(|(header, field)| (question_id(MEANING, header), field.clone()));
        options.answers.get_or_insert_default().extend(answers);
    }
}
