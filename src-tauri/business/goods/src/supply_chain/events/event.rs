//! Reads the goods of an EPCIS event, with their lots and exact quantities.
//!
//! Sources: EPCIS 2.0, sections 7.3 and 7.4; CBV 2.0, section 9 (master data attributes).
//! An event names "instances" (one unit or container) and "classes" (an amount of a lot or product). Its `action` is
//! `ADD`, `OBSERVE` or `DELETE`, and its `step` is the business step, such as `shipping`.

use formats::gs1::label::escape;
use ledger::{Hash, Subject};
use serde_json::Value;
use std::sync::Arc;
use systems::shared::goods::{EventTime, Quantity, Unit};
use systems::supply_chain::epcis::{self, EpcRef, EventSummary, EventType};
use systems::view::Row;
use systems::{HasSubjectType, SubjectType};

/// The namespace of our extensions, and of goods that have no GS1 key.
pub const OWN_NAMESPACE: &str = "urn:sealroad:";
/// Attributes that name a product, the most fitting first.
pub const NAME_ATTRIBUTES: [&str; 4] = [
    "descriptionShort",
    "productName",
    "regulatedProductName",
    "tradeItemDescription",
];
/// GS1 application identifiers.
const AI_GTIN: &str = "01";
const AI_LOT: &str = "10";
const AI_SERIAL: &str = "21";
pub(crate) const ONE_PIECE: Quantity = Quantity {
    value: 1,
    scale: 0,
    unit: Unit::H87,
};

/// A lot as events name it.
#[derive(Clone, Debug, Default)]
pub struct LotName {
    pub id: String,
    pub number: String,
    pub gtin: Option<String>,
    /// The article number, which only our own exports state.
    pub article: Option<String>,
    pub product_name: Option<String>,
    pub origin: Option<String>,
}

impl LotName {
    pub fn of_gtin(gtin: &str, number: &str) -> Self {
        Self {
            id: format!("https://id.gs1.org/01/{gtin}/10/{}", escape(number)),
            number: number.to_owned(),
            gtin: Some(gtin.to_owned()),
            ..Self::default()
        }
    }

    /// What identifies its product.
    pub fn product_key(&self) -> Option<&String> {
        self.gtin.as_ref().or(self.article.as_ref())
    }
}

/// One identifier of an event: a unit, a container, or an amount of a lot or product.
#[derive(Clone, Debug)]
pub struct Goods {
    pub id: String,
    /// True for one physical thing (a unit or container), false for an amount of a lot or product.
    pub is_instance: bool,
    pub gtin: Option<String>,
    pub serial: Option<String>,
    pub lot: Option<Arc<LotName>>,
    /// None if the event gives none, or one in a unit that the ledger lacks.
    pub quantity: Option<Quantity>,
}

/// How an error declaration withdraws an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Retraction {
    DidNotOccur,
    /// A corrective event may follow.
    Incorrect,
}

/// An event, reduced to what bears on goods. It shares its goods with the replay, since they may be millions.
#[derive(Clone, Debug)]
pub struct Event {
    pub subject: Subject,
    pub kind: EventType,
    pub at: EventTime,
    pub action: String,
    pub step: String,
    pub place: Option<String>,
    pub source: Option<String>,
    pub destination: Option<String>,
    pub parent: Option<Arc<Goods>>,
    /// The objects or children, or the outputs of a transformation.
    pub goods: Vec<Arc<Goods>>,
    pub inputs: Vec<Arc<Goods>>,
    /// Shared by the events of one transformation.
    pub transformation: String,
    pub retraction: Option<Retraction>,
    /// The record that it was exported from.
    pub exported_from: Option<Hash>,
    /// Whether a Sealroad export introduces a lot with this stocktaking event, because its making is unknown.
    pub opens_stock: bool,
    /// Its position in the order of capture.
    pub arrival: usize,
}

impl Event {
    /// None if the ledger cannot represent its time.
    pub fn read(subject: Subject, summary: &EventSummary, arrival: usize) -> Option<Self> {
        let extensions: Value = serde_json::from_str(&summary.extensions).unwrap_or_default();
        let described = described_lots(&extensions);
        let list = |instances: &[EpcRef], classes: &[epcis::Quantity]| -> Vec<Arc<Goods>> {
            let classes = classes.iter().map(|class| Goods {
                is_instance: false,
                quantity: parse_quantity(class),
                ..identify(&class.class, &described)
            });
            let instances = instances.iter().map(|one| identify(one, &described));
            instances.chain(classes).map(Arc::new).collect()
        };
        let mut goods = list(&summary.epcs, &summary.quantities);
        goods.extend(list(&summary.outputs, &summary.output_quantities));
        let place = summary.biz_location.as_ref().or(summary.read_point.as_ref());
        let transformation = attribute(&extensions, "transformationID");
        let mut event = Self {
            kind: summary.event_type,
            at: EventTime {
                time: summary.time.parse().ok()?,
                zone: summary.time_zone.clone(),
            },
            action: summary.action.clone().unwrap_or_default(),
            step: summary.biz_step.clone().unwrap_or_default(),
            place: place.map(|place| place.canonical.clone()),
            source: counterparty(&summary.sources),
            destination: counterparty(&summary.destinations),
            parent: summary.parent.as_ref().map(|parent| Arc::new(identify(parent, &[]))),
            goods,
            inputs: list(&summary.inputs, &summary.input_quantities),
            transformation: transformation.unwrap_or_else(|| subject.to_string()),
            retraction: extensions.get("errorDeclaration").map(Retraction::declared_by),
            opens_stock: summary.biz_step.as_deref() == Some("stock_taking") && !described.is_empty(),
            exported_from: attribute(&extensions, "record").and_then(|id| id.parse().ok()),
            subject,
            arrival,
        };
        if event.creates_goods() {
            apply_master_data(&mut event.goods, &extensions["ilmd"], &described);
        }
        Some(event)
    }

    /// Whether its goods came into being with it.
    pub fn creates_goods(&self) -> bool {
        self.kind == EventType::Transformation || (self.kind == EventType::Object && self.action == "ADD")
    }

    /// Whether it says what is in its parent.
    pub fn is_containment(&self) -> bool {
        matches!(self.kind, EventType::Aggregation | EventType::Association)
    }

    /// Whether goods enter a firm's stock with it.
    pub fn is_receipt(&self) -> bool {
        self.step == "receiving" || self.opens_stock
    }

    pub fn all_goods(&self) -> impl Iterator<Item = &Arc<Goods>> {
        self.parent.iter().chain(&self.goods).chain(&self.inputs)
    }
}

impl Retraction {
    /// Reads the member `errorDeclaration`.
    fn declared_by(declaration: &Value) -> Self {
        match attribute(declaration, "reason") {
            Some(reason) if reason.ends_with("did_not_occur") => Self::DidNotOccur,
            _ => Self::Incorrect,
        }
    }
}

/// The last part of a name, in whatever namespace.
pub fn local_name(name: &str) -> &str {
    // The XML namespace of the CBV ends without a separator.
    let name = name.strip_prefix("urn:epcglobal:cbv:mda").unwrap_or(name);
    name.rsplit([':', '/', '#']).next().unwrap_or(name)
}

fn member<'a>(object: &'a Value, name: &str) -> Option<&'a Value> {
    let mut members = object.as_object()?.iter();
    members.find(|(key, _)| local_name(key) == name).map(|(_, value)| value)
}

fn attribute(object: &Value, name: &str) -> Option<String> {
    let text = member(object, name)?.as_str()?.trim();
    (!text.is_empty()).then(|| text.to_owned())
}

/// The lots that an export of ours describes in `sealroad:goods`.
fn described_lots(extensions: &Value) -> Vec<Arc<LotName>> {
    let lots = match &extensions[format!("{OWN_NAMESPACE}goods")] {
        Value::Array(lots) => lots.as_slice(),
        // XML cannot tell a list of one from its element.
        one => std::slice::from_ref(one),
    };
    let read = |lot: &Value| {
        Some(Arc::new(LotName {
            id: attribute(lot, "class").map(|id| normalize_id(&id))?,
            number: attribute(lot, "lot")?,
            gtin: attribute(lot, "gtin"),
            article: attribute(lot, "article"),
            product_name: attribute(lot, "name"),
            origin: attribute(lot, "origin"),
        }))
    };
    lots.iter().filter_map(read).collect()
}

/// The form in which the log holds an identifier.
pub fn normalize_id(text: &str) -> String {
    let Ok(link) = systems::shared::codes::DigitalLink::parse(text) else {
        return text.to_owned();
    };
    let reference = EpcRef {
        given: String::new(),
        canonical: link.canonical_or_error(),
        key: (link.elements().map(|(ai, value)| (ai.to_owned(), value.to_owned()))).collect(),
        instance: link.is_instance(),
    };
    identify(&reference, &[]).id
}

/// The subject behind one of our own names.
pub(crate) fn named_subject(id: &str) -> Option<Subject> {
    id.strip_prefix(OWN_NAMESPACE)?.parse().ok()
}

/// The goods behind an identifier. A unit's id leaves out the lot, so that all mentions of the unit share one id.
fn identify(reference: &EpcRef, described: &[Arc<LotName>]) -> Goods {
    let value = |ai: &str| {
        let found = reference.key.iter().find(|(name, _)| name == ai);
        found.map(|(_, value)| value.clone())
    };
    let gtin = value(AI_GTIN);
    let serial = value(AI_SERIAL);
    let own = named_subject(&reference.canonical).filter(|subject| subject.is_a(SubjectType::Lot));
    let lot = match (&gtin, value(AI_LOT), own) {
        (Some(gtin), Some(number), _) => Some(LotName::of_gtin(gtin, &number)),
        (.., Some(own)) => Some(LotName {
            id: reference.canonical.clone(),
            number: Row::from_subject(&own).number,
            ..LotName::default()
        }),
        _ => None,
    };
    let id = match (&gtin, &serial, &lot) {
        (Some(gtin), Some(serial), _) => format!("https://id.gs1.org/01/{gtin}/21/{}", escape(serial)),
        (.., Some(lot)) if !reference.instance => lot.id.clone(),
        _ => reference.canonical.clone(),
    };
    let description = described.iter().find(|lot| lot.id == id).cloned();
    Goods {
        id,
        is_instance: reference.instance,
        gtin,
        serial,
        lot: description.or(lot.map(Arc::new)),
        quantity: reference.instance.then_some(ONE_PIECE),
    }
}

/// Applies an event's instance/lot master data (`ilmd`) to the goods that it creates: their lot, origin and name.
fn apply_master_data(goods: &mut [Arc<Goods>], ilmd: &Value, described: &[Arc<LotName>]) {
    let number = attribute(ilmd, "lotNumber");
    let origin = attribute(ilmd, "countryOfOrigin");
    let product_name = NAME_ATTRIBUTES.iter().find_map(|name| attribute(ilmd, name));
    let classes = goods.iter().filter(|one| !one.is_instance);
    let classes: Vec<Arc<LotName>> = classes.filter_map(|one| one.lot.clone()).collect();
    for created in goods.iter_mut().map(Arc::make_mut) {
        // A Sealroad export describes the one lot of its units, and numbers an item `ARTICLE.SERIAL`.
        if let [lot] = described
            && created.is_instance
        {
            let number = named_subject(&created.id).map(|item| Row::from_subject(&item).number);
            let prefix = format!("{}.", lot.article.as_deref().unwrap_or_default());
            let serial = number.and_then(|number| Some(number.strip_prefix(&prefix)?.to_owned()));
            created.serial = created.serial.take().or(serial);
            created.lot = Some(Arc::clone(lot));
        }
        // Only a Sealroad export states an article, and its description of the lot is complete.
        let is_described = created.lot.as_ref().is_some_and(|lot| lot.article.is_some());
        if is_described {
            continue;
        }
        let Some(gtin) = &created.gtin else { continue };
        // Units that are listed beside the only lot of their product belong to it.
        let mut of_product = classes.iter().filter(|lot| lot.gtin.as_ref() == Some(gtin));
        let only_lot = match (of_product.next(), of_product.next()) {
            (Some(lot), None) if created.is_instance => Some(&lot.number),
            _ => None,
        };
        let stated = created.lot.as_ref().map(|lot| &lot.number).or(number.as_ref());
        let Some(number) = stated.or(only_lot) else { continue };
        let lot = LotName {
            origin: origin.as_ref().map(|code| code.to_ascii_uppercase()),
            product_name: product_name.clone(),
            ..LotName::of_gtin(gtin, number)
        };
        if !created.is_instance {
            created.id.clone_from(&lot.id);
        }
        created.lot = Some(Arc::new(lot));
    }
}

/// The owner, else the possessor, else the place.
fn counterparty(list: &[(String, EpcRef)]) -> Option<String> {
    let of_kind = |kind: &&str| list.iter().find(|(name, _)| name == kind);
    let found = ["owning_party", "possessing_party", "location"]
        .iter()
        .find_map(of_kind);
    found.or(list.first()).map(|(_, id)| id.canonical.clone())
}

fn parse_quantity(element: &epcis::Quantity) -> Option<Quantity> {
    let unit = match element.uom.as_deref() {
        // UN/ECE Recommendation 20 has several codes for a count.
        None | Some("EA" | "C62" | "NAR") => Unit::H87,
        Some(code) => base::json::from_value(Value::from(code)).ok()?,
    };
    let amount = element.amount.as_deref()?;
    let (whole, part) = amount.split_once('.').unwrap_or((amount, ""));
    let quantity = Quantity {
        value: format!("{whole}{part}").parse().ok()?,
        scale: u8::try_from(part.len()).ok()?,
        unit,
    };
    quantity.millionths().map(|_| quantity)
}

/// The amount in millionths of `unit`, if it can be converted. A count is the same in pieces, pairs and sets.
pub fn amount_in(quantity: &Quantity, unit: Unit) -> Option<i64> {
    let is_mass = quantity.unit.grams().is_some() && unit.grams().is_some();
    let is_count = quantity.unit == Unit::H87 && matches!(unit, Unit::PR | Unit::SET);
    (quantity.unit == unit || is_mass || is_count).then(|| quantity.millionths_in(unit))
}

/// `total + sign * more`, at least zero; `None` if either is unknown or their units do not match. `sign` is 1 or -1.
pub fn combine(total: Option<&Quantity>, more: Option<&Quantity>, sign: i64) -> Option<Quantity> {
    let total = total?;
    let sum = (total.millionths()?).checked_add(amount_in(more?, total.unit)?.checked_mul(sign)?)?;
    Some(Quantity::from_millionths(sum.max(0), total.unit))
}

/// The GLN in the Digital Link of a place (application identifier 414) or a party (417).
pub fn gln_of(id: &str) -> Option<&str> {
    let path = id.strip_prefix("https://id.gs1.org/")?;
    path.strip_prefix("414/").or(path.strip_prefix("417/"))?.get(..13)
}
