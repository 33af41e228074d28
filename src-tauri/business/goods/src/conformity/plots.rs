//! Reads plots of land from GeoJSON (RFC 7946) or typed coordinates, and writes them as GeoJSON.
//!
//! A *plot* is where a commodity grew, as the EU's deforestation regulation asks: a point, or an outline. Properties
//! such as `ProducerCountry` are those of the EU's information system.

use super::claim_types::LandPlot;
use super::one_line;
use super::outline::is_simple;
use base::error::{ErrorCode, Result, UserError};
use formats::decimal::Decimal;
use serde::Deserialize;
use serde_json::value::RawValue;
use serde_json::{Value, json};
use unicode_normalization::UnicodeNormalization as _;

const MAX_TEXT_BYTES: usize = 16 * 1024 * 1024;
const MAX_PLOTS: usize = 5_000;
const MAX_POINTS: usize = 35_000;
const MAX_NAME_CHARS: usize = 60;
const MAX_PRODUCER_CHARS: usize = 200;
/// A larger plot needs its outline (Regulation (EU) 2023/1115, Article 2).
const MAX_POINT_HECTARES: u32 = 4;
/// The precision that the same article requires. Programs drop trailing zeros, so it suffices that one coordinate in
/// the whole input has this many decimals.
const DECIMALS: usize = 6;
/// Each plot needs a coordinate with this many decimals, since dropped zeros cannot explain fewer.
const MIN_DECIMALS: usize = 4;

/// A plot, and the largest number of decimals among its coordinates as they were written.
type WrittenPlot = (LandPlot, usize);
/// Longitude, latitude and perhaps a height, as they are written.
type Position<'a> = Vec<&'a RawValue>;

/// Any object of GeoJSON.
#[derive(Default, Deserialize)]
#[serde(default)]
struct GeoObject {
    r#type: String,
    features: Vec<GeoObject>,
    geometries: Vec<GeoObject>,
    geometry: Option<Box<GeoObject>>,
    properties: Value,
    coordinates: Option<Box<RawValue>>,
}

fn bad(code: ErrorCode, number: usize) -> UserError {
    code.at("locations").with("plot", number)
}

/// Reads GeoJSON, or lines of latitude, longitude and optionally hectares, for a claim about this country.
pub fn parse(text: &str, country: &str) -> Result<Vec<LandPlot>> {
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
        let root: GeoObject = serde_json::from_str(text).map_err(|_| ErrorCode::ClaimNoPlots.at("locations"))?;
        add_geojson(&root, &Value::Null, country, &mut plots)?;
    } else {
        let lines = (1..).zip(text.lines()).filter(|(_, line)| !line.trim().is_empty());
        // Enough for a header and one plot too many, which is refused below.
        for (number, line) in lines.take(MAX_PLOTS + 2) {
            // A pasted block may begin with its headers.
            if number > 1 || line.contains(|c: char| c.is_ascii_digit()) {
                plots.push(typed_plot(line).ok_or_else(|| bad(ErrorCode::ClaimPlot, plots.len() + 1))?);
            }
        }
    }
    let (plots, decimals): (Vec<LandPlot>, Vec<usize>) = plots.into_iter().unzip();
    if plots.len() > MAX_PLOTS || plots.iter().map(|plot| plot.points.len()).sum::<usize>() > MAX_POINTS {
        return Err(too_many());
    }
    let most_decimals = *decimals
        .iter()
        .max()
        .ok_or_else(|| ErrorCode::ClaimNoPlots.at("locations"))?;
    for (number, (plot, decimals)) in (1..).zip(plots.iter().zip(decimals)) {
        if plot.points.len() == 1 && plot.hectares > Some(MAX_POINT_HECTARES.into()) {
            return Err(bad(ErrorCode::ClaimPlotLarge, number));
        }
        if most_decimals < DECIMALS || decimals < MIN_DECIMALS {
            return Err(bad(ErrorCode::ClaimPlotDecimals, number));
        }
        if !is_simple(&plot.points) {
            return Err(bad(ErrorCode::ClaimPlotCrossing, number));
        }
    }
    Ok(plots)
}

fn decimals_of(number: &str) -> usize {
    let (_, fraction) = number.split_once('.').unwrap_or_default();
    fraction.bytes().take_while(u8::is_ascii_digit).count()
}

/// Longitude and latitude in millionths of a degree.
fn point(longitude: f64, latitude: f64) -> Option<(i32, i32)> {
    let millionths = |degrees: f64| (degrees * 1e6).round() as i32;
    (longitude.abs() <= 180.0 && latitude.abs() <= 90.0).then(|| (millionths(longitude), millionths(latitude)))
}

/// Reads a line such as `5.123456, -3.654321, 2.5`: latitude, longitude and optionally hectares.
fn typed_plot(line: &str) -> Option<WrittenPlot> {
    let line: String = line.nfkc().collect();
    // Between tabs or semicolons, a comma is a decimal comma.
    let line = if line.contains(['\t', ';']) {
        line.replace(',', ".")
    } else {
        line
    };
    let cells = line.split(['\t', ';', ',', ' ']).filter(|cell| !cell.is_empty());
    let cells: Vec<&str> = cells.collect();
    let degrees = |cell: &str| cell.parse::<f64>().ok().filter(|_| decimals_of(cell) >= MIN_DECIMALS);
    let (latitude, longitude, hectares) = match cells[..] {
        [latitude, longitude] => (latitude, longitude, None),
        [latitude, longitude, area] => {
            let hectares = Decimal::parse(area).ok().filter(|area| *area > Decimal::ZERO)?;
            (latitude, longitude, Some(hectares))
        }
        _ => return None,
    };
    let plot = LandPlot {
        name: String::new(),
        producer: None,
        hectares,
        points: vec![point(degrees(longitude)?, degrees(latitude)?)?],
    };
    Some((plot, decimals_of(longitude).max(decimals_of(latitude))))
}

/// The points or polygons of a geometry, each as its rings; a point is one ring of one position.
fn shapes_of(geometry: &GeoObject) -> Option<Vec<Vec<Vec<Position<'_>>>>> {
    let text = geometry.coordinates.as_ref()?.get();
    Some(match geometry.r#type.as_str() {
        "Point" => vec![vec![vec![serde_json::from_str(text).ok()?]]],
        "MultiPoint" => {
            let positions: Vec<Position<'_>> = serde_json::from_str(text).ok()?;
            positions.into_iter().map(|position| vec![vec![position]]).collect()
        }
        "Polygon" => vec![serde_json::from_str(text).ok()?],
        "MultiPolygon" => serde_json::from_str(text).ok()?,
        _ => return None,
    })
}

/// A point, or a closed ring of at least three corners. A polygon with holes is refused: it is not one plot's outline.
fn points_of(rings: &[Vec<Position<'_>>], is_point: bool) -> Option<Vec<(i32, i32)>> {
    let [ring] = rings else {
        return None;
    };
    let read = |position: &Position<'_>| {
        point(
            position.first()?.get().parse().ok()?,
            position.get(1)?.get().parse().ok()?,
        )
    };
    let mut points: Vec<(i32, i32)> = ring.iter().map(read).collect::<Option<_>>()?;
    points.dedup();
    (is_point || points.len() >= 4 && points.first() == points.last()).then_some(points)
}

/// A property on one line, unless it is empty.
fn property(properties: &Value, name: &str, most: usize) -> Option<String> {
    let text = match &properties[name] {
        Value::Number(number) => number.to_string(),
        other => one_line(other.as_str()?),
    };
    (!text.is_empty()).then(|| text.chars().take(most).collect())
}

fn add_geojson(object: &GeoObject, properties: &Value, country: &str, plots: &mut Vec<WrittenPlot>) -> Result<()> {
    let mut add_all = |parts: &[GeoObject]| {
        parts
            .iter()
            .try_for_each(|part| add_geojson(part, properties, country, plots))
    };
    match (object.r#type.as_str(), &object.geometry) {
        ("FeatureCollection", _) => return add_all(&object.features),
        ("GeometryCollection", _) => return add_all(&object.geometries),
        ("Feature", Some(geometry)) => return add_geojson(geometry, &object.properties, country, plots),
        _ => {}
    }
    let shapes = shapes_of(object).ok_or_else(|| bad(ErrorCode::ClaimPlot, plots.len() + 1))?;
    let text = |name: &str| property(properties, name, MAX_NAME_CHARS);
    // The public figures of a claim name one country.
    if let Some(other) = text("ProducerCountry").filter(|stated| !stated.eq_ignore_ascii_case(country)) {
        let conflict = bad(ErrorCode::ClaimPlotCountry, plots.len() + 1);
        return Err(conflict.with("value", other).with("expected", country));
    }
    let name = text("ProductionPlace").or_else(|| text("name")).unwrap_or_default();
    let producer = property(properties, "ProducerName", MAX_PRODUCER_CHARS);
    let area = &properties["Area"];
    let area = area.as_f64().or_else(|| area.as_str()?.parse().ok());
    // The area of several shapes is not that of each.
    let area = area.filter(|area| *area > 0.0 && shapes.len() == 1);
    let hectares = area.and_then(|area| Decimal::parse(&format!("{area:.6}")).ok());
    for rings in shapes {
        let points = points_of(&rings, object.r#type.ends_with("Point"));
        let plot = LandPlot {
            name: name.clone(),
            producer: producer.clone(),
            hectares,
            points: points.ok_or_else(|| bad(ErrorCode::ClaimPlot, plots.len() + 1))?,
        };
        let coordinates = rings.iter().flatten().flat_map(|position| position.iter().take(2));
        plots.push((
            plot,
            coordinates.fold(0, |most, number| decimals_of(number.get()).max(most)),
        ));
    }
    Ok(())
}

/// A plot as the text of a feature, with all six decimals, which a JSON writer would shorten. `producer` stands
/// in if the plot has none of its own.
pub fn feature(plot: &LandPlot, producer: Option<&str>, country: &str) -> String {
    let degrees = |millionths: i32| {
        let sign = if millionths < 0 { "-" } else { "" };
        let size = millionths.unsigned_abs();
        format!("{sign}{}.{:06}", size / 1_000_000, size % 1_000_000)
    };
    let position = |(longitude, latitude): &(i32, i32)| format!("[{},{}]", degrees(*longitude), degrees(*latitude));
    let positions = plot.points.iter().map(position).collect::<Vec<_>>().join(",");
    let geometry = match plot.points.len() {
        1 => format!(r#"{{"type":"Point","coordinates":{positions}}}"#),
        _ => format!(r#"{{"type":"Polygon","coordinates":[[{positions}]]}}"#),
    };
    let mut properties = vec![format!(r#""ProducerCountry":{}"#, json!(country))];
    let producer = plot.producer.as_deref().or(producer);
    properties.extend(producer.map(|name| format!(r#""ProducerName":{}"#, json!(name))));
    if !plot.name.is_empty() {
        properties.push(format!(r#""ProductionPlace":{}"#, json!(plot.name)));
    }
    properties.extend(plot.hectares.map(|area| format!(r#""Area":{area}"#)));
    let properties = properties.join(",");
    format!(r#"{{"type":"Feature","properties":{{{properties}}},"geometry":{geometry}}}"#)
}
