//! Reads the mode and the route of a shipment row: place of receipt, ports and final destination.

use super::route;
use crate::files::report::questions::MODE_UNSTATED;
use crate::files::rows::parser::RowParser;
use formats::freight_words::{Service, parse_service};
use formats::gazetteer::{self, is_same_place};
use formats::spelling::tokenize;
use formats::vocabulary;
use systems::logistics::records::Leg;
use systems::shared::goods::{Mode, Place};
use trade::shipments::stated_route::PLACEHOLDER_MODE;

/// FCL is a full container load, and LCL a share of a container.
const MODE_CHOICES: [&str; 7] = ["sea-fcl", "sea-lcl", "sea", "air", "rail", "road", "barge"];
/// Towns from which a container leaves by train as likely as by ship.
const RAIL_HUBS: &str = "Xi'an Chengdu Chongqing Zhengzhou Yiwu Wuhan Changsha Hefei Changchun Harbin Shenyang Urumqi \
    Lanzhou Jinan Duisburg Malaszewicze Lodz Budapest";
/// Words of headers that only one mode uses.
const HEADER_WORDS: [(Mode, &str); 3] = [
    (Mode::Vessel, "vessel vsl schiff schiffsname seeschiff 船名"),
    (
        Mode::Air,
        "flight flug flugnummer mawb hawb airport airline abflughafen abgangsflughafen 航班 机场 航空公司",
    ),
    (Mode::Rail, "train zug zugnummer 车次 班列"),
];
const PORT_WORDS: &str = "pol port ladehafen verladehafen abgangshafen verschiffungshafen 港";

/// Whether a header has a word of the space-separated list. Chinese has no spaces, so it matches within a token.
fn has_word(header: &str, list: &str) -> bool {
    let is_listed = |token: &String| {
        list.split(' ')
            .any(|word| word == token || (!word.is_ascii() && token.contains(word)))
    };
    tokenize(header).iter().any(is_listed)
}

fn is_rail_hub(place: &Place) -> bool {
    let mut hubs = RAIL_HUBS.split(' ').flat_map(gazetteer::trade_places_named);
    hubs.any(|hub| is_same_place(&hub.to_place(), place))
}

impl RowParser<'_> {
    /// The modes in `Road + Sea + Rail`, as an export writes them; empty for any other text.
    pub(super) fn modes_by_leg(&self) -> Vec<Mode> {
        let text = self.text("mode").unwrap_or_default();
        if !text.contains(" + ") {
            return Vec::new();
        }
        let modes: Option<Vec<Mode>> = text.split(" + ").map(vocabulary::parse_mode).collect();
        modes.unwrap_or_default()
    }

    /// The mode that the row's other cells leave no doubt about.
    fn implied_mode(&self, is_containerised: bool) -> Option<Mode> {
        let start = if self.given_text("loading").is_some() {
            "loading"
        } else {
            "from"
        };
        let origin = self.text(start)?;
        let has_box = is_containerised || self.given_text("container").is_some();
        let is_named = |words: &str| {
            let mut fields = ["conveyance", "master_bill", "bill_of_lading", "carrier", start].into_iter();
            fields.any(|field| self.given_text(field).is_some() && has_word(self.column(field), words))
        };
        let named = Vec::from_iter(HEADER_WORDS.iter().filter(|(_, words)| is_named(words)));
        // Flights and trains are often entered under `Vessel`: `CA1041`, `X8426`.
        let is_numbered = self
            .given_text("conveyance")
            .is_some_and(|name| name.is_ascii() && name.chars().filter(char::is_ascii_alphabetic).count() <= 2);
        let is_airport_code = origin.len() == 3 && origin.bytes().all(|byte| byte.is_ascii_uppercase());
        // A header decides only if it alone names a mode and the cells agree: a ship has a name, a train a number, and
        // air freight no container. Otherwise a number from an airport code is a flight, and a container goes by sea
        // unless it starts at a rail hub.
        match named[..] {
            [(Mode::Vessel, _)] if !is_numbered => Some(Mode::Vessel),
            [(Mode::Air, _)] if !has_box => Some(Mode::Air),
            [(Mode::Rail, _)] if is_numbered => Some(Mode::Rail),
            _ if is_numbered => (is_airport_code && !has_box).then_some(Mode::Air),
            _ => {
                let is_by_sea = is_containerised || (has_box && has_word(self.column(start), PORT_WORDS));
                (is_by_sea && !is_rail_hub(&self.conventions.place_by_name(&origin))).then_some(Mode::Vessel)
            }
        }
    }

    /// Reads FCL or LCL from the column `load`. Air and road freight are neither, so their cell raises no question.
    fn parse_load_column(&mut self) -> Option<Service> {
        let text = self.given_text("load")?;
        let mode = self.text("mode").and_then(|mode| parse_service(&mode)?.mode);
        let service = parse_service(&text);
        if service.is_some() || matches!(mode, Some(Mode::Air | Mode::Truck)) {
            return service;
        }
        parse_service(&self.ask("load", "load", &text, &["FCL", "LCL", "neither"])?)
    }

    /// A leg must have a mode. If the row gives none, this uses the chosen one or else a placeholder, and marks the row.
    /// It leaves `FCL`, `LCL` or nothing in the cell `load`.
    pub(in crate::files) fn parse_mode(&mut self) -> Mode {
        let text = self.given_text("mode");
        let by_load = self.parse_load_column().unwrap_or_default();
        let parse = |text: &str| self.conventions.services.get(text, || parse_service(text));
        let stated = text.as_deref().map_or(Some(Service::default()), parse);
        let mut load = stated.and_then(|stated| stated.load).or(by_load.load);
        let known = stated.and_then(|stated| {
            if let Some(mode) = stated.mode.or(by_load.mode) {
                return Some(mode);
            }
            // In a row without a mode, the user's choice for the file wins over what other cells imply.
            let is_chosen = text.is_none() && self.conventions.mode.is_some();
            let implied = self.implied_mode(stated.is_containerised || by_load.is_containerised);
            if is_chosen { None } else { implied }
        });
        let mode = known.or_else(|| {
            let Some(text) = &text else {
                self.warn("mode", &self.text("mode").unwrap_or_default(), MODE_UNSTATED);
                return self.conventions.mode;
            };
            let answered = parse_service(&self.ask("mode", "mode", text, &MODE_CHOICES)?)?;
            load = load.or(answered.load);
            answered.mode
        });
        self.replace_cell("load", load.filter(|_| mode != Some(Mode::Air)));
        mode.unwrap_or(PLACEHOLDER_MODE)
    }

    /// The port in a field, unless it is the same place as `end`, the origin or destination of the route.
    fn parse_port(&mut self, field: &'static str, end: &Place, mode: Mode) -> Option<Place> {
        let text = self.given_text(field)?;
        let (port, doubt) = self.conventions.place(&text, false);
        if is_same_place(&port, end) {
            return None;
        }
        // `POD` also means proof of delivery, so an unlisted text is a port only by sea and if it looks like a name.
        let is_listed = port.country.is_some() && doubt.is_none();
        if !is_listed && (mode != Mode::Vessel || text.len() < 4 || text.contains(char::is_numeric)) {
            self.discard_cell(field, &text, "import.port-unknown");
            return None;
        }
        Some(self.parse_place_text(field, &text))
    }

    /// The legs from end to end. Those to and from the ports hold a placeholder until `haulage` settles their modes.
    pub(in crate::files) fn parse_legs(&mut self, from: Place, to: Place) -> Vec<Leg> {
        // A row that gives a mode for each leg lists its ports among the stops.
        let modes = self.modes_by_leg();
        let (mode, loading, discharge) = if let Some(first) = modes.first() {
            let load = self.parse_load_column().and_then(|service| service.load);
            self.replace_cell("load", load);
            (*first, None, None)
        } else {
            let mode = self.parse_mode();
            (
                mode,
                self.parse_port("loading", &from, mode),
                self.parse_port("discharge", &to, mode),
            )
        };
        let departs = self.parse_date("departs", Some(loading.as_ref().unwrap_or(&from)));
        let leg = |from: &Place, to: &Place, mode, departs| Leg {
            from: from.clone(),
            to: to.clone(),
            mode,
            departs,
            arrives: None,
        };
        let main = leg(
            loading.as_ref().unwrap_or(&from),
            discharge.as_ref().unwrap_or(&to),
            mode,
            departs,
        );
        let is_by_land = modes
            .iter()
            .chain([&mode])
            .all(|mode| matches!(mode, Mode::Rail | Mode::Truck));
        let stops = self.parse_stops(&main.from, &main.to, is_by_land);
        // Lists take a shipment's ETD from its first leg, and that of its vessel from the main one.
        let mut legs = Vec::from_iter(loading.map(|port| leg(&from, &port, PLACEHOLDER_MODE, departs)));
        legs.extend(route::split_at_stops(main, stops));
        legs.extend(discharge.map(|port| leg(&port, &to, PLACEHOLDER_MODE, None)));
        if !modes.is_empty() && modes.len() != legs.len() {
            self.add_error("mode", &self.text("mode").unwrap_or_default(), "import.mode-unknown");
        }
        legs.iter_mut().zip(modes).for_each(|(leg, mode)| leg.mode = mode);
        legs
    }
}
