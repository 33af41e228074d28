//! Enters a lot with its materials and attachments in one review, and creates any products, suppliers and lots that the
//! materials need.

mod clues;
mod from_stock;
pub mod last_lot;

use super::expiry;
use super::lot_identity::{entered_lot, new_delivery};
use super::lots::making::{self, country_as_place};
use super::lots::stocktaking::Stocktaking;
use super::stocks::Stock;
use base::error::{ErrorCode, Result, UserError};
use base::i18n::{Language, translate};
use formats::spelling::spelling_key;
use ledger::Subject;
use node::RowQuery;
use serde::Deserialize;
use serde_json::{Value, json};
use std::cmp::Ordering;
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::goods::{EventTime, LocalText, PartyRef, Quantity};
use systems::supply_chain::records::{CorrectionReason, LotMade, Processed};
use systems::supply_chain::state::LotState;
use systems::{Payload, State, SubjectType};
use ts_rs::TS;
use workspace::notes;
use workspace::open_ledger::Workspace;
use workspace::query::{numbering, parties};
use workspace::records::compose::PrivateValues;
use workspace::records::details::Change;
use workspace::signing::plan::Plan;
use workspace::signing::review;
use workspace::signing::types::{Correcting, Review, SigningEffect};

/// A material of a new lot. Products, suppliers and lots that do not exist yet are created.
#[derive(Clone, Debug, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct LotMaterial {
    /// The number or name of its product; not needed for a lot that exists.
    pub material: Option<String>,
    /// The number of its lot. Without it, lots of `material` are picked from stock.
    pub number: Option<String>,
    /// How much was used.
    pub quantity: Option<Quantity>,
    /// How much of its lot was received in all, if that is more than is recorded.
    pub received: Option<Quantity>,
    /// The supplier's name.
    pub supplier: Option<String>,
    /// Its country of origin.
    pub origin: Option<String>,
}

/// Collects the records that enter a lot, beginning with those that its materials need.
struct Batch<'a> {
    workspace: &'a Workspace,
    /// When the lot enters the books.
    at: EventTime,
    changes: Vec<Change>,
    /// The products and suppliers that the batch creates, by type, spelling and country.
    created: BTreeMap<(SubjectType, String, Option<String>), Subject>,
    /// The stored numbers of the lots that it creates.
    new_lots: BTreeSet<String>,
    /// The millionths that earlier materials take of each stock.
    taken: BTreeMap<Stock, i64>,
    warnings: Vec<SigningEffect>,
}

/// Reviews a new lot. With materials it is recorded as a processing of them. `attached` files become an internal note.
pub(crate) fn review_lot(
    workspace: &Workspace,
    lot: &LotMade,
    materials: &[LotMaterial],
    difference: Option<String>,
    attached: Vec<String>,
    expires: Option<&str>,
) -> Result<Review> {
    let (number, numbering) = entered_lot(workspace, lot)?;
    let mut lot = LotMade { number, ..lot.clone() };
    let mut batch = Batch {
        workspace,
        at: lot.booked().cloned().map_or_else(|| making::now(workspace), Ok)?,
        changes: Vec::new(),
        created: BTreeMap::new(),
        new_lots: BTreeSet::new(),
        taken: BTreeMap::new(),
        warnings: Vec::new(),
    };
    batch.at = batch.after_materials(materials)?;
    lot.at = lot.at.map(|_| batch.at.clone());
    let mut inputs = Vec::new();
    let mut row_of_input = Vec::new();
    for (row, material) in materials.iter().enumerate() {
        inputs.extend(batch.inputs_of(row, material)?);
        row_of_input.resize(inputs.len(), row);
    }
    if inputs.is_empty() {
        batch.add("supply-chain.lot-made.1", json!(lot))?;
    } else {
        batch.add(
            "supply-chain.processed.1",
            processing(&lot, &inputs, difference.as_deref())?,
        )?;
    }
    batch.changes.extend(numbering);
    if let Ok(subject) = SubjectType::Lot.subject(&workspace.party(), &lot.number) {
        batch
            .changes
            .extend(Stocktaking::default().change(workspace, &subject)?);
    }
    if let Some(typed) = expires {
        let subject = batch.own(SubjectType::Lot, &lot.number)?;
        batch
            .changes
            .extend(expiry::restate(workspace, &subject, typed, "expires")?);
    }
    if !attached.is_empty() {
        let subject = batch.own(SubjectType::Lot, &lot.number)?;
        batch.changes.push(notes::note_change(workspace, &subject, "", false)?);
    }
    let (payloads, private): (Vec<_>, Vec<_>) = batch.changes.into_iter().unzip();
    let mut review = review::review(workspace, &payloads, attached, &private)?;
    review.warn(batch.warnings);
    let shortage = review
        .problems
        .iter()
        .find_map(|problem| shortage(problem, materials, &row_of_input));
    shortage.map_or(Ok(review), Err)
}

/// The body that makes a lot from its inputs. Such a lot is ours, and originates where it was processed.
fn processing(lot: &LotMade, inputs: &[Value], difference: Option<&str>) -> Result<Value> {
    let at = lot.at.as_ref().ok_or_else(|| ErrorCode::MaterialMaking.at("at"))?;
    let mut place = lot.place.clone().ok_or_else(|| ErrorCode::MaterialMaking.at("place"))?;
    if lot.maker.is_some() || place.country.as_ref().is_some_and(|country| *country != lot.origin) {
        return Err(ErrorCode::MaterialMaker.into());
    }
    place.country = Some(lot.origin.clone());
    let output = json!({ "number": lot.number, "product": lot.product, "quantity": lot.quantity });
    Ok(json!({ "inputs": inputs, "outputs": [output], "place": place, "at": at, "difference": difference }))
}

/// Reviews a processing with the expiry dates of its outputs, by their numbers.
pub(crate) fn review_processing(
    workspace: &Workspace,
    processing: Processed,
    expires: &BTreeMap<String, String>,
    corrects: Option<&Correcting>,
) -> Result<Review> {
    let mut changes = Vec::new();
    for (number, typed) in expires {
        let unknown = || ErrorCode::BadSubject.at("expires").with("value", number);
        let row = processing
            .outputs
            .iter()
            .position(|output| output.number == *number)
            .ok_or_else(unknown)?;
        let lot = SubjectType::Lot
            .subject(&workspace.party(), number)
            .map_err(|_| unknown())?;
        let field = format!("outputs.{row}.expires");
        changes.extend(expiry::restate(workspace, &lot, typed, &field)?);
    }
    changes.insert(0, (Payload::Processed(processing), PrivateValues::new()));
    Plan::replacing(workspace, corrects)?.review_with(changes)
}

/// Turns the rules' refusal of an input's quantity into an error at the row of the material that is short.
fn shortage(problem: &UserError, materials: &[LotMaterial], rows: &[usize]) -> Option<UserError> {
    let input = problem
        .field
        .as_deref()?
        .strip_prefix("inputs.")?
        .strip_suffix(".quantity")?;
    let row = *rows.get(input.parse::<usize>().ok()?)?;
    let number = typed(materials.get(row)?.number.as_ref())?;
    let error = ErrorCode::MaterialShort.at(&format!("materials.{row}.quantity"));
    Some(error.with("value", number).with("left", problem.values.get("left")?))
}

fn typed(text: Option<&String>) -> Option<&str> {
    text.map(|text| text.trim()).filter(|text| !text.is_empty())
}

impl Batch<'_> {
    fn add(&mut self, kind: &str, body: Value) -> Result<()> {
        let payload = base::json::from_value(json!({ "kind": kind, "body": body })).map_err(UserError::bad_reply)?;
        self.changes.push((payload, PrivateValues::new()));
        Ok(())
    }

    fn own(&self, subject_type: SubjectType, number: &str) -> Result<Subject> {
        subject_type
            .subject(&self.workspace.party(), number)
            .map_err(|_| ErrorCode::BadSubject.with("value", number))
    }

    /// The inputs of the processing for one row of materials.
    fn inputs_of(&mut self, row: usize, material: &LotMaterial) -> Result<Vec<Value>> {
        let field = |name: &str| format!("materials.{row}.{name}");
        let missing = |name: &str| ErrorCode::MaterialIncomplete.at(&field(name)).with("row", row + 1);
        let quantity = material.quantity.as_ref().ok_or_else(|| missing("quantity"))?;
        quantity.check_positive(&field("quantity"))?;
        self.check_source(material)
            .map_err(|error| error.at(&field("number")))?;
        let picked = self.pick(material, quantity);
        if let Some(inputs) = picked.map_err(|error| error.at(&field("quantity")))? {
            return Ok(inputs);
        }
        let lot = self.input_lot(material, quantity, missing)?;
        Ok(vec![json!({ "lot": lot, "quantity": quantity })])
    }

    /// The lot of a material: our lot with that number, or else a new lot of the quantity received or used.
    fn input_lot(
        &mut self,
        material: &LotMaterial,
        quantity: &Quantity,
        missing: impl Fn(&str) -> UserError,
    ) -> Result<Subject> {
        let number = typed(material.number.as_ref()).ok_or_else(|| missing("number"))?;
        let lot = self.own(SubjectType::Lot, number)?;
        let name = typed(material.material.as_ref());
        if let Some(state) = self.workspace.pending().state(&lot)?.filter(|state| !state.is_vacant()) {
            // Two suppliers may use the same number.
            if !self.is_of_material(&lot, material)? {
                return Err(ErrorCode::MaterialDiffers.with("value", number));
            }
            if let (State::Lot(state), Some(received)) = (&*state, &material.received) {
                self.raise_quantity(&lot, state, received)
                    .map_err(|error| error.with("value", number))?;
            }
            return Ok(lot);
        }
        if let Some(similar) = self.similar_number(material, number)? {
            return Err(ErrorCode::MaterialSimilar
                .with("value", number)
                .with("expected", similar));
        }
        self.check_is_delivery(material, number)?;
        let quantity = material.received.as_ref().unwrap_or(quantity);
        let origin = typed(material.origin.as_ref()).ok_or_else(|| missing("origin"))?;
        let product = self.product(name.ok_or_else(|| missing("material"))?, quantity)?;
        let supplier = typed(material.supplier.as_ref()).map(|name| self.supplier(name, origin));
        let new = new_delivery(self.workspace, &product, number, &mut self.new_lots)?;
        let made = LotMade {
            number: new.number,
            product,
            quantity: quantity.clone(),
            net_grams: None,
            place: Some(country_as_place(origin)),
            at: Some(self.at.clone()),
            counted: None,
            origin: origin.to_owned(),
            maker: supplier.transpose()?.map(PartyRef::Partner),
            serials: None,
            brought: None,
        };
        // Of the making of bought goods, only the country is known.
        let unstated = Stocktaking {
            day: true,
            place: false,
        };
        self.changes.extend(unstated.lot_records(self.workspace, made)?);
        self.changes.extend(new.changes);
        Ok(new.lot)
    }

    /// Corrects a lot to the quantity received. A smaller one more likely means a further delivery, and is refused.
    fn raise_quantity(&mut self, lot: &Subject, state: &LotState, received: &Quantity) -> Result<()> {
        let recorded = Quantity::from_millionths(state.made, state.unit);
        match received.millionths_in(state.unit).cmp(&state.made) {
            Ordering::Less => Err(ErrorCode::MaterialReceived.with("expected", recorded)),
            Ordering::Equal => Ok(()),
            Ordering::Greater => {
                // The note is stored as text, so it is written in every language.
                let notes =
                    [Language::En, Language::Zh, Language::De].map(|one| translate(one, "materials.raised", &[]));
                let body = json!({ "about": lot, "record": state.founded, "reason": CorrectionReason::IncorrectEntry,
                    "quantity": received, "note": notes.join(" / ") });
                self.add("supply-chain.corrected.1", body)
            }
        }
    }

    /// Our product or partner with this number, or else with this name. A namesake in another country does not count.
    fn find(&self, subject_type: SubjectType, name: &str, country: Option<&str>) -> Result<Option<Subject>> {
        let key = spelling_key(name);
        if let Some(created) = self
            .created
            .get(&(subject_type, key.clone(), country.map(str::to_owned)))
        {
            return Ok(Some(created.clone()));
        }
        let query = RowQuery {
            type_filter: vec![subject_type],
            by: self.workspace.party().to_string(),
            text: name.to_owned(),
            limit: u32::MAX,
            ..RowQuery::default()
        };
        let mut rows = self.workspace.node.with_outbox(|tables| tables.rows(&query))?.rows;
        rows.retain(|row| {
            let countries = row.country.as_deref().filter(|known| !known.is_empty()).zip(country);
            countries.is_none_or(|(known, stated)| known == stated)
                || row.name.texts().all(|text| spelling_key(text) != key)
        });
        let numbered = rows.iter().find(|row| row.number.eq_ignore_ascii_case(name));
        let mut named = rows
            .iter()
            .filter(|row| row.name.texts().any(|text| spelling_key(text) == key));
        match (numbered, named.next(), named.next()) {
            (Some(row), ..) | (None, Some(row), None) => Ok(Some(row.subject.clone())),
            (None, Some(_), Some(_)) => Err(ErrorCode::MaterialAmbiguous.with("value", name)),
            (None, None, _) => Ok(None),
        }
    }

    /// Finds our product by number or name, or creates it.
    fn product(&mut self, name: &str, quantity: &Quantity) -> Result<Subject> {
        if let Some(product) = self.find(SubjectType::Product, name, None)? {
            return Ok(product);
        }
        let number = self.free_number(SubjectType::Product, "M")?;
        let body = json!({ "number": number, "name": LocalText::in_all_languages(name), "unit": quantity.unit });
        self.add("supply-chain.product-defined.1", body)?;
        let product = self.own(SubjectType::Product, &number)?;
        self.created
            .insert((SubjectType::Product, spelling_key(name), None), product.clone());
        Ok(product)
    }

    /// Finds our partner by number or name, or creates it as a manufacturer.
    fn supplier(&mut self, name: &str, country: &str) -> Result<Subject> {
        if let Some(partner) = self.find(SubjectType::Partner, name, Some(country))? {
            return Ok(partner);
        }
        let id = systems::parties::sealed::partner_id(node::random()?);
        let profile = json!({ "name": LocalText::in_all_languages(name), "country": country, "identifiers": [],
            "roles": ["manufacturer"], "visibility": "unlisted" });
        let ahead = self
            .created
            .keys()
            .filter(|(kind, ..)| *kind == SubjectType::Partner)
            .count();
        let number = parties::next_partner_number(self.workspace, ahead)?;
        self.add(
            "parties.partner-named.1",
            json!({ "number": number, "id": id, "profile": profile }),
        )?;
        let partner = self.own(SubjectType::Partner, &id)?;
        self.created.insert(
            (SubjectType::Partner, spelling_key(name), Some(country.to_owned())),
            partner.clone(),
        );
        Ok(partner)
    }

    /// The first number of the series `M-001`, `M-002` … that is not in use.
    fn free_number(&self, subject_type: SubjectType, prefix: &str) -> Result<String> {
        let stem = numbering::own_stem(self.workspace, &format!("{prefix}-"))?;
        let mut count = 0;
        loop {
            count += 1;
            let number = format!("{stem}{count:03}");
            let subject = self.own(subject_type, &number)?;
            if !self.created.values().any(|one| *one == subject) && self.workspace.pending().state(&subject)?.is_none()
            {
                return Ok(number);
            }
        }
    }
}
