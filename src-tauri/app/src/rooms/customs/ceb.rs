//! The messages of a filing for China's customs client, and what only that client asks. What is the same for each consignment of a firm is
//! remembered on the desk.

use super::case::papers_of;
use super::goods::Goods;
use super::papers::{Carried, Side, named};
use crate::App;
use crate::call::{CebExport, FileMade};
use crate::error::UserError;
use crate::firm::Firm;
use crate::rooms::paper::number;
use crate::{session, settings};
use serde_json::json;
use systems::customs::formats::ceb::{Document, Message, Particulars, write};
use systems::customs::papers::{Day, Decimal, DeclaredLine, Measure, Named, Papers};
use systems::shared::goods::{Mode, Who};

const SPACE: &str = "customs";
const KEPT: &str = "ceb";
/// Most characters of what the carrier is told.
const CARRIED: usize = 200;

/// Writes the messages; with particulars these are remembered, without them those of last time count.
pub(crate) fn export(app: &App, filing: &str, given: Option<Particulars>) -> Result<CebExport, UserError> {
    let firm = app.firm()?;
    let (carried, papers) = papers_of(&firm, &super::find(&firm, filing)?, &[])?;
    let particulars = match given {
        Some(given) => {
            let at = firm.clock.now();
            let given = Particulars { at, ..given };
            remember(&firm, &given)?;
            given
        }
        None => proposed(&firm, &carried, &papers)?,
    };
    let papers = as_customs_write(&carried, papers)?;
    let (mut files, mut problems) = (Vec::new(), Vec::new());
    for message in [Message::Order, Message::Waybill, Message::Declaration] {
        match write(message, &papers, &particulars) {
            Ok(document) => files.push(file(document)),
            Err(errors) => {
                for problem in errors.into_iter().map(UserError::from) {
                    if !problems.contains(&problem) {
                        problems.push(problem);
                    }
                }
            }
        }
    }
    Ok(CebExport {
        particulars,
        problems,
        files,
    })
}

/// These are proposed the next time.
pub(crate) fn remember(firm: &Firm, particulars: &Particulars) -> Result<(), UserError> {
    Ok(firm.desk.put(SPACE, KEPT, &json!(particulars))?)
}

fn file(document: Document) -> FileMade {
    FileMade {
        name: document.name,
        content: settings::encode(document.text.as_bytes()),
        path: None,
        size: session::small(document.text.len() as u64),
    }
}

/// What was used last, and what follows from this consignment.
fn proposed(firm: &Firm, carried: &Carried, papers: &Papers) -> Result<Particulars, UserError> {
    let us = named(firm, &Who::Party(firm.acting().party), Side::China)?;
    let kept = firm.desk.get(SPACE, KEPT)?;
    let kept: Option<Particulars> = kept.and_then(|kept| serde_json::from_value(kept).ok());
    let kept = kept.unwrap_or_else(|| Particulars {
        at: firm.clock.now(),
        sender: us.clone(),
        exchange: String::new(),
        platform: us.clone(),
        carrier: Named::default(),
        agent: us.clone(),
        producer: us,
        office: String::new(),
        border: String::new(),
        leaves: Day::of(firm.clock.now()),
        transport: Mode::Rail,
        port: String::new(),
        simplified: true,
        models: Vec::new(),
    });
    let leg = carried.shipment.legs.first();
    let movements = &carried.shipment.movements;
    let left = movements.iter().find(|movement| movement.event == "departed");
    let leaves = left.map(|left| left.at.time).or(leg.and_then(|leg| leg.departs));
    let declared = papers.declaration.iter().flat_map(|declared| &declared.lines);
    let goods = |line: &DeclaredLine| {
        let same = |goods: &&Goods| line.item.as_ref() == Some(&goods.product.view.subject);
        carried.goods.iter().find(same).map(model).unwrap_or_default()
    };
    Ok(Particulars {
        at: firm.clock.now(),
        leaves: Day::of(leaves.unwrap_or_else(|| firm.clock.now())),
        transport: leg.map_or(kept.transport, |leg| leg.mode),
        models: declared.map(goods).collect(),
        ..kept
    })
}

/// Brand and materials, as the tariff of China asks for them.
fn model(goods: &Goods) -> String {
    let page = goods.product.page.as_ref().map(|(_, page)| page);
    let brand = page
        .and_then(|page| page.brand.clone())
        .unwrap_or_else(|| "无品牌".to_owned());
    let materials = page.into_iter().flat_map(|page| &page.materials);
    let material = materials.map(|material| {
        let name = crate::names::in_language(&material.name, Side::China.language());
        format!("{}%{name}", material.percent)
    });
    std::iter::once(brand).chain(material).collect::<Vec<_>>().join("|")
}

/// Our papers with what these messages need beside: our own numbers of goods in the place of subjects, prices for one piece, amounts in
/// the units of the tariff, and what the carrier is told.
fn as_customs_write(carried: &Carried, mut papers: Papers) -> Result<Papers, UserError> {
    let own = |item: &mut Option<String>| -> Result<(), UserError> {
        *item = item.as_deref().map(number).transpose()?;
        Ok(())
    };
    for line in papers.orders.iter_mut().flat_map(|order| &mut order.lines) {
        own(&mut line.item)?;
        line.price = price(line.total, line.quantity);
    }
    let Some(declared) = &mut papers.declaration else {
        return Ok(papers);
    };
    // Freight is said with insurance in it.
    declared.insurance = declared.freight.map(|_| Decimal::ZERO);
    for line in &mut declared.lines {
        own(&mut line.item)?;
        line.price = price(line.total, line.quantity);
        line.measures = measures(line);
    }
    if let Some(waybill) = &mut papers.waybill {
        let names = carried.goods.iter().map(|goods| {
            let name = &goods.product.view.name;
            crate::names::in_language(name, Side::China.language())
        });
        let told: String = names.collect::<Vec<_>>().join("、").chars().take(CARRIED).collect();
        waybill.description = Some(told).filter(|told| !told.is_empty());
        waybill.number = waybill.number.take().or_else(|| declared.transport_document.clone());
        (waybill.freight, waybill.insurance) = (declared.freight, declared.insurance);
        waybill.currency.clone_from(&declared.currency);
    }
    Ok(papers)
}

/// The price of one, to four decimals: customs take five.
fn price(total: Option<Decimal>, quantity: Option<Decimal>) -> Option<Decimal> {
    let one = total?.share(1.into(), quantity?).minor(4)?;
    Some(Decimal::of_minor(one, 4))
}

/// As many as declared, and how heavy: one of the two is the unit that the tariff asks for.
fn measures(line: &DeclaredLine) -> Vec<Measure> {
    let mass = Measure {
        quantity: line.net,
        unit: Some("KGM".to_owned()),
    };
    let counted = Measure {
        quantity: line.quantity,
        unit: line.unit.clone(),
    };
    match line.unit.as_deref() {
        Some("KGM" | "GRM" | "TNE") => vec![mass],
        _ => vec![counted, mass],
    }
}
