//! Reads the boxes and cells of an export declaration, and converts them to and from the particulars of its messages.
//!
//! *Boxes* are the fields of the form's head, and *cells* those of one product. *Particulars* are what China's
//! e-commerce customs messages (CEB) need beyond the declaration. The tariff prescribes one or two *statutory units*
//! for each kind of goods; a *factor* converts the declared quantity into such a unit.

use super::codes::{POST, mode_of, unit_code, unit_name};
use super::types::{DeclarationBox as B, DeclarationCell as C, DeclarationDetails};
use crate::messages::ceb::{BondedZone, Particulars, StatutoryUnit, StatutoryUnits};
use crate::trade_documents::{DeclaredLine, NamedParty};
use formats::decimal::Decimal;
use std::collections::BTreeMap;

pub(crate) type Boxes = BTreeMap<B, String>;
pub(crate) type Cells = BTreeMap<C, String>;

/// The cells of the two statutory units, each with its factor.
pub(crate) const UNITS: [(C, C); 2] = [(C::FirstUnit, C::FirstFactor), (C::SecondUnit, C::SecondFactor)];

/// The text of a box or cell; empty if it has none.
pub(crate) fn text_of<K: Ord>(values: &BTreeMap<K, String>, key: K) -> &str {
    values.get(&key).map_or("", String::as_str)
}

impl DeclarationDetails {
    /// The cells of each product.
    pub(crate) fn cells_by_product(&self) -> BTreeMap<&str, &Cells> {
        let products = self.goods.iter();
        products.map(|goods| (goods.product.as_str(), &goods.cells)).collect()
    }
}

/// The statutory units that a product's cells name for one of its lines; `None` if a named unit is unknown.
pub(crate) fn statutory_units(cells: &Cells, line: &DeclaredLine) -> Option<StatutoryUnits> {
    let stated = |unit: C, factor: C| {
        Some(StatutoryUnit {
            code: unit_code(cells.get(&unit)?)?,
            factor: Decimal::parse(text_of(cells, factor)).ok(),
        })
    };
    let first = stated(C::FirstUnit, C::FirstFactor)?;
    let second = stated(C::SecondUnit, C::SecondFactor);
    if second.is_none() && cells.contains_key(&C::SecondUnit) {
        return None;
    }
    Some(StatutoryUnits {
        first,
        second,
        ..StatutoryUnits::blank(line)
    })
}

/// The inverse of [`statutory_units`].
pub(crate) fn unit_cells(units: &StatutoryUnits) -> Cells {
    let mut cells = Cells::new();
    for ((name, factor), unit) in UNITS.into_iter().zip([Some(&units.first), units.second.as_ref()]) {
        cells.extend(unit.map(|unit| (name, unit_name(&unit.code))));
        cells.extend(unit.and_then(|unit| Some((factor, unit.factor?.to_string()))));
    }
    cells
}

/// Replaces the particulars for which a declaration has a value.
pub(super) fn apply_details(particulars: &mut Particulars, details: &DeclarationDetails, lines: &[DeclaredLine]) {
    let boxes = &details.boxes;
    let cells = details.cells_by_product();
    let party = |name: B, code: B| {
        Some(NamedParty {
            name: Some(boxes.get(&name)?.clone()),
            number: boxes.get(&code).cloned(),
            ..NamedParty::default()
        })
    };
    for (target, name, code) in [
        (&mut particulars.platform, B::Platform, B::PlatformCode),
        (&mut particulars.carrier, B::Carrier, B::CarrierCode),
        (&mut particulars.agent, B::Agent, B::AgentCode),
        (&mut particulars.producer, B::Producer, B::ProducerCode),
    ] {
        if let Some(party) = party(name, code) {
            *target = party;
        }
    }
    // The shipper's credit code (China's company number) is the sender's only if they are the same firm.
    if particulars.sender.number.is_none() && particulars.sender.name.as_ref() == boxes.get(&B::Shipper) {
        particulars.sender.number = boxes.get(&B::CreditCode).cloned();
    }
    for (target, name) in [
        (&mut particulars.office, B::Office),
        (&mut particulars.border, B::Border),
        (&mut particulars.port, B::PortCode),
        (&mut particulars.exchange, B::Exchange),
    ] {
        if let Some(text) = boxes.get(&name) {
            target.clone_from(text);
        }
    }
    let transport = text_of(boxes, B::Transport);
    particulars.transport = mode_of(transport).or(particulars.transport);
    // Post is a choice in the transport box but no mode of transport, so it has a flag of its own.
    particulars.by_post = (transport == POST).then_some(true);
    let cells_of = |line: &DeclaredLine| cells.get(line.item.as_deref()?).copied();
    let column = |cell: C| -> Vec<String> {
        let text = |line| cells_of(line).map_or("", |cells| text_of(cells, cell)).to_owned();
        lines.iter().map(text).collect()
    };
    particulars.models = column(C::Elements);
    for units in lines.iter().filter_map(|line| statutory_units(cells_of(line)?, line)) {
        let mut known = particulars.units.iter_mut().flatten();
        if let Some(known) = known.find(|known| known.product == units.product && known.key() == units.key()) {
            *known = units;
        }
    }
    if let Some(operator) = party(B::Zone, B::ZoneCode) {
        particulars.zone = Some(BondedZone {
            operator,
            book: text_of(boxes, B::Book).to_owned(),
            items: column(C::BookItem),
        });
    }
}

/// The boxes that the particulars of earlier messages fill.
pub(crate) fn boxes_of(particulars: &Particulars) -> Boxes {
    let mut boxes = Boxes::from([
        (B::Office, particulars.office.clone()),
        (B::Exchange, particulars.exchange.clone()),
    ]);
    // The office of exit is filled in only where it differs from the office of declaration.
    if particulars.border != particulars.office {
        boxes.insert(B::Border, particulars.border.clone());
    }
    for (party, name, code) in [
        (&particulars.platform, B::Platform, B::PlatformCode),
        (&particulars.carrier, B::Carrier, B::CarrierCode),
        (&particulars.agent, B::Agent, B::AgentCode),
        (&particulars.producer, B::Producer, B::ProducerCode),
    ] {
        boxes.extend(party.name.clone().map(|text| (name, text)));
        boxes.extend(party.number.clone().map(|text| (code, text)));
    }
    boxes.retain(|_, text| !text.is_empty());
    boxes
}
