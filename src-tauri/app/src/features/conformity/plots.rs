//! Reads plots of land from GeoJSON (RFC 7946) or typed coordinates, and writes them as GeoJSON.

use super::one_line;
use crate::api::LandPlot;
use crate::error::{ErrorCode, Result, UserError};
use serde_json::{Value, json};
use systems::customs::trade_documents::Decimal;
use unicode_normalization::UnicodeNormalization as _;

const MAX_TEXT_BYTES: usize = 16 * 1024 * 1024;
const MAX_PLOTS: usize = 5_000;
const MAX_POINTS: usize = 35_000;
const MAX_NAME_CHARS: usize = 60;
/// A larger plot needs its outline (Regulation (EU) 2023/1115, Article 2).
const MAX_POINT_HECTARES: u32 = 4;
/// The law asks for six decimals, but spreadsheets drop trailing zeros. Fewer than this is no plot's position.
const MIN_DECIMALS: usize = 4;

fn bad(code: ErrorCode, number: usize) -> UserError {
    code.at("locations").with("plot", number)
}

/// Reads GeoJSON, or lines of latitude, longitude and optionally hectares.
pub(crate) fn parse(text: &str) -> Result<Vec<LandPlot>> {
    let too_many = || {
        let error = ErrorCode::ClaimTooManyPlots.at("locations");
        error.with("most", MAX_PLOTS).with("points", MAX_POINTS)
    };
    if text.len() > MAX_TEXT_BYTES {
        return Err(too_many());
    }
    let text = text.trim_start_matches('\u{feff}').trim();
    let mut plots = Vec::new();
    if text.starts_with('{') {
        let root: Value = serde_json::from_str(text).map_err(|_| ErrorCode::ClaimNoPlots.at("locations"))?;
        add_geojson(&root, &Value::Null, &mut plots)?;
    } else {
        let lines = (1..).zip(text.lines()).filter(|(_, line)| !line.trim().is_empty());
        for (number, line) in lines.take(MAX_PLOTS + 2) {
            // A pasted block may begin with its headers.
            if number > 1 || line.contains(|c: char| c.is_ascii_digit()) {
                plots.push(typed_plot(line).ok_or_else(|| bad(ErrorCode::ClaimPlot, plots.len() + 1))?);
            }
        }
    }
    if plots.len() > MAX_PLOTS || plots.iter().map(|plot| plot.points.len()).sum::<usize>() > MAX_POINTS {
        return Err(too_many());
    }
    let is_large = |plot: &LandPlot| plot.points.len() == 1 && plot.hectares > Some(MAX_POINT_HECTARES.into());
    match plots.iter().position(is_large) {
        Some(index) => Err(bad(ErrorCode::ClaimPlotLarge, index + 1)),
        None if plots.is_empty() => Err(ErrorCode::ClaimNoPlots.at("locations")),
        None => Ok(plots),
    }
}

/// Longitude and latitude in millionths of a degree.
fn point(longitude: f64, latitude: f64) -> Option<(i32, i32)> {
    let millionths = |degrees: f64| (degrees * 1e6).round() as i32;
    (longitude.abs() <= 180.0 && latitude.abs() <= 90.0).then(|| (millionths(longitude), millionths(latitude)))
}

fn typed_plot(line: &str) -> Option<LandPlot> {
    let line: String = line.nfkc().collect();
    // Between tabs or semicolons, a comma is a decimal comma.
    let line = if line.contains(['\t', ';']) {
        line.replace(',', ".")
    } else {
        line
    };
    let cells = line.split(['\t', ';', ',', ' ']).filter(|cell| !cell.is_empty());
    let cells: Vec<&str> = cells.collect();
    let degrees = |cell: &str| {
        let (_, decimals) = cell.split_once('.')?;
        cell.parse::<f64>().ok().filter(|_| decimals.len() >= MIN_DECIMALS)
    };
    let (latitude, longitude, hectares) = match cells[..] {
        [latitude, longitude] => (latitude, longitude, None),
        [latitude, longitude, area] => {
            let hectares = Decimal::parse(area).ok().filter(|area| *area > Decimal::ZERO)?;
            (latitude, longitude, Some(hectares))
        }
        _ => return None,
    };
    Some(LandPlot {
        name: String::new(),
        hectares,
        points: vec![point(degrees(longitude)?, degrees(latitude)?)?],
    })
}

fn position(value: &Value) -> Option<(i32, i32)> {
    point(value.get(0)?.as_f64()?, value.get(1)?.as_f64()?)
}

/// A closed ring of at least three corners. A polygon with holes is none: it is not one plot's outline.
fn outline(polygon: &Value) -> Option<Vec<(i32, i32)>> {
    let [ring] = polygon.as_array()?.as_slice() else {
        return None;
    };
    let mut points: Vec<(i32, i32)> = ring.as_array()?.iter().map(position).collect::<Option<_>>()?;
    points.dedup();
    (points.len() >= 4 && points.first() == points.last()).then_some(points)
}

fn add_geojson(value: &Value, properties: &Value, plots: &mut Vec<LandPlot>) -> Result<()> {
    let list = |member: &str| value[member].as_array().into_iter().flatten();
    let shapes: Vec<Option<Vec<(i32, i32)>>> = match value["type"].as_str().unwrap_or_default() {
        "FeatureCollection" => return list("features").try_for_each(|one| add_geojson(one, properties, plots)),
        "GeometryCollection" => return list("geometries").try_for_each(|one| add_geojson(one, properties, plots)),
        "Feature" => return add_geojson(&value["geometry"], &value["properties"], plots),
        "Point" => vec![position(&value["coordinates"]).map(|one| vec![one])],
        "MultiPoint" => list("coordinates").map(|one| Some(vec![position(one)?])).collect(),
        "Polygon" => vec![outline(&value["coordinates"])],
        "MultiPolygon" => list("coordinates").map(outline).collect(),
        _ => vec![None],
    };
    let name = properties["ProductionPlace"].as_str().or(properties["name"].as_str());
    let name: String = one_line(name.unwrap_or_default())
        .chars()
        .take(MAX_NAME_CHARS)
        .collect();
    let area = &properties["Area"];
    let area = area.as_f64().or_else(|| area.as_str()?.parse().ok());
    // The area of several shapes is not that of each.
    let area = area.filter(|area| *area > 0.0 && shapes.len() == 1);
    let hectares = area.and_then(|area| Decimal::parse(&format!("{area:.6}")).ok());
    for points in shapes {
        let points = points.ok_or_else(|| bad(ErrorCode::ClaimPlot, plots.len() + 1))?;
        plots.push(LandPlot {
            name: name.clone(),
            hectares,
            points,
        });
    }
    Ok(())
}

/// A plot as the text of a feature, with all six decimals, which a JSON writer would shorten.
pub(crate) fn feature(plot: &LandPlot, producer: Option<&str>, country: &str) -> String {
    let degrees = |millionths: i32| {
        let (sign, size) = (if millionths < 0 { "-" } else { "" }, millionths.unsigned_abs());
        format!("{sign}{}.{:06}", size / 1_000_000, size % 1_000_000)
    };
    let position = |(longitude, latitude): &(i32, i32)| format!("[{},{}]", degrees(*longitude), degrees(*latitude));
    let positions = plot.points.iter().map(position).collect::<Vec<_>>().join(",");
    let geometry = match plot.points.len() {
        1 => format!(r#"{{"type":"Point","coordinates":{positions}}}"#),
        _ => format!(r#"{{"type":"Polygon","coordinates":[[{positions}]]}}"#),
    };
    let mut properties = vec![format!(r#""ProducerCountry":{}"#, json!(country))];
    properties.extend(producer.map(|name| format!(r#""ProducerName":{}"#, json!(name))));
    properties.extend((!plot.name.is_empty()).then(|| format!(r#""ProductionPlace":{}"#, json!(plot.name))));
    properties.extend(plot.hectares.map(|area| format!(r#""Area":{area}"#)));
    let properties = properties.join(",");
    format!(r#"{{"type":"Feature","properties":{{{properties}}},"geometry":{geometry}}}"#)
}
