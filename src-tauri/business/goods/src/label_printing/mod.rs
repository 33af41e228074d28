//! Makes the labels of our products, lots and units: a preview, a PDF or ZPL file, or a table for a print shop.
//!
//! A `Template` holds what all labels of one subject share, and a `Run` adds their serial numbers. One lot number may
//! cover several deliveries, each its own subject, so a file may have several runs. A *hidden code* is printed for the
//! buyer to enter on the passport, and derives from the lot's secret and the serial number.

pub mod calls;
mod render;
pub(crate) mod types;

use crate::labels::address::{self, Address, is_gs1_value};
use crate::passport::online::passport_state;
use crate::passport::printed::Printed;
use crate::serials::series::excerpt;
use crate::serials::{find_goods, require_series};
use crate::supply_chain::links;
use crate::supply_chain::lot_identity::lots_numbered;
use crate::supply_chain::serial_numbers::{self, CodeSecret, Labelled};
use base::convert::{in_language, parse_language};
use base::error::{ErrorCode, Result};
use base::i18n::{Language, translate};
use base::platform::file_name;
use base::replies::GeneratedFile;
use formats::csv;
use ledger::{Hash, Subject, ids};
use render::layout::ProductLabel;
use render::stock::Stock;
use render::symbol::{AI_GTIN, AI_LOT, AI_SERIAL, Code, Elements, element_string};
use systems::supply_chain::records::MAX_SERIALS;
use systems::{HasSubjectType, State, SubjectType};
use types::{LabelDrawing, LabelFile, LabelFormat, LabelRequest, LabelSymbol};
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::records::details;
use workspace::signing::review::sign_changes;

/// The most labels in one PDF or ZPL file.
const MAX_LABELS: u32 = 5_000;

/// Large labels at a high resolution reach this size before [`MAX_LABELS`].
const MAX_ZPL_BYTES: usize = 96 << 20;

/// The most characters of a GS1-128 symbol (General Specifications, 5.4).
const MAX_GS1_128_LENGTH: usize = 48;

const DEFAULT_ROLL: &str = "60x40";
const DEFAULT_SHEET: &str = "a4-24";
const DEFAULT_DPI: u32 = 203;

const CSV_HEADER: &str = "\u{feff}article,gtin,lot,serial,url,hidden_code\r\n";

/// What all labels of one subject have in common.
struct Template {
    /// The address of the product or lot. An item uses that of its lot.
    address: Address,
    /// An item's serial number.
    item: Option<String>,
    /// `None` until the firm has given one. Only barcodes that hold a web address need it.
    base_url: Option<String>,
    symbol: LabelSymbol,
    stock: Stock,
    language: Language,
    name: String,
    maker: String,
    article: Option<String>,
    captions: Captions,
}

/// The translated words before the numbers on a label.
struct Captions {
    article: String,
    lot: String,
    serial: String,
    hidden_code: String,
}

impl Template {
    fn new(workspace: &Workspace, request: &LabelRequest) -> Result<Self> {
        let goods = find_goods(workspace, &request.subject)?;
        let is_void = match workspace.pending().state(&goods)?.as_deref() {
            Some(State::Lot(lot)) => lot.void,
            Some(State::Serial(item)) => item.void,
            _ => false,
        };
        if is_void || goods.owner() != Some(workspace.party()) {
            return Err(ErrorCode::LabelsNotOurs.at("subject"));
        }
        let unit = links::unit_of(workspace, &goods)?.filter(|_| goods.is_a(SubjectType::Item));
        let address = Address::of(workspace, unit.as_ref().map_or(&goods, |(lot, _)| lot))?;
        let product = links::product_of(workspace, &goods)?;
        let product = product.or_else(|| Some(goods.clone()).filter(|goods| goods.is_a(SubjectType::Product)));
        let product_state = match &product {
            Some(product) => workspace.pending().state(product)?,
            None => None,
        };
        let name = match product_state.as_deref() {
            Some(State::Product(product)) => product.name.clone(),
            _ => names::row(workspace, &goods)?.name,
        };
        let language = parse_language(request.language.as_deref().unwrap_or("en"))?;
        let is_zpl = request.format == Some(LabelFormat::Zpl);
        let stock = request
            .stock
            .as_deref()
            .unwrap_or(if is_zpl { DEFAULT_ROLL } else { DEFAULT_SHEET });
        let stock = Stock::parse(&excerpt(stock), request.dpi.unwrap_or(DEFAULT_DPI))?;
        if is_zpl && stock.positions() > 1 {
            return Err(ErrorCode::LabelsZplNeedsRoll.at("stock"));
        }
        let caption = |name: &str| translate(language, &format!("labels.caption.{name}"), &[]);
        Ok(Self {
            address,
            item: unit.map(|(_, serial)| serial),
            base_url: match request.base_url.as_deref() {
                None => address::base_url(workspace)?,
                given => Some(address::require_base_url(workspace, given)?),
            },
            symbol: request.symbol.unwrap_or_default(),
            stock,
            language,
            name: in_language(&name, language).to_owned(),
            maker: in_language(&names::party_name(workspace, &workspace.party())?, language).to_owned(),
            article: product.map(|product| ids::decode(links::local_part(&product))),
            captions: Captions {
                article: caption("article"),
                lot: caption("lot"),
                serial: caption("serial"),
                hidden_code: caption("code"),
            },
        })
    }

    fn lot(&self) -> Option<&str> {
        let is_lot = self.address.goods.is_a(SubjectType::Lot);
        is_lot.then_some(self.address.printed.as_str())
    }

    fn url(&self, serial: Option<&str>) -> Result<String> {
        let base_url = self.base_url.as_deref();
        let base_url = base_url.ok_or_else(|| ErrorCode::LabelsNoBaseUrl.at("base_url"))?;
        Ok(self.address.url(base_url, serial))
    }

    /// The GS1 element strings that can identify a label, the fullest first. Empty if the goods have no GTIN. With a
    /// serial number, the lot may be left out to save room.
    fn elements(&self, serial: Option<&str>) -> Vec<Elements> {
        let all = [
            (AI_GTIN, self.address.gtin.as_deref()),
            (AI_LOT, self.lot()),
            (AI_SERIAL, serial),
        ];
        let all: Elements = all
            .into_iter()
            .filter_map(|(ai, value)| Some((ai, value?.to_owned())))
            .collect();
        let without_lot: Elements = all.iter().filter(|(ai, _)| *ai != AI_LOT).cloned().collect();
        let mut choices = vec![all];
        if serial.is_some() {
            choices.push(without_lot);
        }
        choices.retain(|choice| self.address.gtin.is_some() && choice.iter().all(|(_, value)| is_gs1_value(value)));
        choices
    }

    /// The barcodes that a label may have, the preferred one first. Goods that GS1 element strings cannot name get the
    /// plain form of the chosen symbol.
    fn codes(&self, serial: Option<&str>) -> Result<Vec<Code>> {
        let mut elements = self.elements(serial);
        Ok(match self.symbol {
            LabelSymbol::Qr => vec![Code::Qr(self.url(serial)?)],
            LabelSymbol::Datamatrix if elements.is_empty() => vec![Code::DataMatrix(self.url(serial)?)],
            LabelSymbol::Datamatrix => elements.into_iter().map(Code::Gs1DataMatrix).collect(),
            LabelSymbol::Gs1128 if elements.is_empty() => {
                vec![Code::Code128(serial.unwrap_or(&self.address.printed).to_owned())]
            }
            LabelSymbol::Gs1128 => {
                elements.retain(|choice| element_string(choice).len() <= MAX_GS1_128_LENGTH);
                elements.into_iter().map(Code::Gs1128).collect()
            }
        })
    }

    fn draw(&self, serial: Option<&str>, hidden: Option<String>) -> Result<LabelDrawing> {
        let captions = &self.captions;
        let numbers = [
            (captions.article.as_str(), self.article.as_deref()),
            ("GTIN", self.address.gtin.as_deref()),
            (captions.lot.as_str(), self.lot()),
            (captions.serial.as_str(), serial),
        ];
        let label = ProductLabel {
            codes: self.codes(serial)?,
            name: &self.name,
            maker: &self.maker,
            numbers: numbers
                .into_iter()
                .filter_map(|(caption, number)| Some((caption, number?)))
                .collect(),
            hidden: hidden.map(|hidden| (captions.hidden_code.as_str(), hidden)),
        };
        render::draw(&self.stock, &label)
    }

    /// The serial numbers to print: at most `most`, and one more that shows where the next file begins. `None` if the
    /// labels have no serial numbers.
    fn select_serials(
        &self,
        workspace: &Workspace,
        request: &LabelRequest,
        most: usize,
    ) -> Result<Option<Vec<String>>> {
        let lot = &self.address.goods;
        // An item has its own serial number, and a product has none. Only a lot has several to choose from.
        if self.item.is_some() || self.lot().is_none() || request.without_serials.unwrap_or(false) {
            return Ok(self.item.clone().map(|serial| vec![serial]));
        }
        let all = match &request.series {
            Some(record) => vec![require_series(workspace, lot, record)?],
            None => Vec::from_iter(
                serial_numbers::series(workspace, lot)?
                    .into_iter()
                    .map(|issued| issued.series),
            ),
        };
        let items = request
            .series
            .is_none()
            .then(|| serial_numbers::item_numbers(workspace, lot));
        let groups = all.iter().map(|series| serial_numbers::numbers(workspace, lot, series));
        let from = request.from.as_deref().map(str::trim).filter(|from| !from.is_empty());
        let mut found: Vec<String> = Vec::new();
        for group in groups.chain(items) {
            // `from` applies only until it is found; later groups are taken from their beginning.
            let start = if found.is_empty() { from } else { None };
            let rest = group?
                .into_iter()
                .skip_while(|serial| start.is_some_and(|start| serial != start));
            found.extend(rest.take(most + 1 - found.len()));
            if found.len() > most {
                break;
            }
        }
        match from {
            Some(from) if found.is_empty() => Err(ErrorCode::SerialsUnknown.at("from").with("value", excerpt(from))),
            _ => Ok(Some(found).filter(|found| !found.is_empty())),
        }
    }

    /// A CSV row for each label. A print shop prints the cells as they are, so one that a spreadsheet would run as a
    /// formula is refused rather than escaped.
    fn csv_rows(&self, units: &[Option<String>], secret: Option<&CodeSecret>) -> Result<String> {
        let mut rows = Vec::new();
        for serial in units.iter().map(Option::as_deref) {
            let url = self.url(serial)?;
            let code = secret.zip(serial).map(|(secret, serial)| secret.code(serial));
            let article = self.article.as_deref();
            let gtin = self.address.gtin.as_deref();
            let cells = [article, gtin, self.lot(), serial, Some(url.as_str()), code.as_deref()];
            let cells = cells.map(Option::unwrap_or_default);
            if let Some(formula) = cells.into_iter().find(|cell| cell.starts_with(['=', '+', '-', '@'])) {
                return Err(ErrorCode::LabelsFormula.at("format").with("value", formula));
            }
            rows.push(cells.map(str::to_owned));
        }
        csv::write(rows, ',', csv::Quoting::Necessary)
    }
}

/// The first label of a request, or one with the serial number `sample`. It signs nothing and shows no hidden code.
pub(crate) fn preview(workspace: &Workspace, request: &LabelRequest, sample: Option<&str>) -> Result<LabelDrawing> {
    let template = Template::new(workspace, request)?;
    let serial = match sample {
        Some(sample) => Some(excerpt(sample)),
        None => template
            .select_serials(workspace, request, 0)?
            .and_then(|mut found| found.pop()),
    };
    let has_code = request.hidden_code.unwrap_or(false) && serial.is_some();
    template.draw(serial.as_deref(), has_code.then(|| "0000-0000".to_owned()))
}

/// Signs what must outlast the labels: the base URL, that the goods are labelled, and a new secret.
fn sign_label_details(workspace: &Workspace, template: &Template, new_secret: Option<&CodeSecret>) -> Result<()> {
    let goods: &Subject = &template.address.goods;
    let mut changes = Vec::new();
    if let Some(secret) = new_secret {
        changes.push(details::change(workspace, goods, secret)?);
    }
    if let Some(url) = &template.base_url {
        changes.extend(address::base_url_change(workspace, url)?);
    }
    if !serial_numbers::is_labelled(workspace, goods)? {
        changes.push(details::change(workspace, goods, &Labelled {})?);
    }
    if changes.is_empty() {
        Ok(())
    } else {
        sign_changes(workspace, changes).map(|_| ())
    }
}

fn zpl_file(stock: &Stock, labels: impl Iterator<Item = Result<LabelDrawing>>) -> Result<Vec<u8>> {
    let mut file = Vec::new();
    let (count, _) = labels.size_hint();
    for label in labels {
        let format = render::write_zpl(stock, &label?)?;
        // Labels are alike in size, so the first decides.
        if file.is_empty() && format.len() * count > MAX_ZPL_BYTES {
            return Err(ErrorCode::LabelsCount
                .at("count")
                .with("most", MAX_ZPL_BYTES / format.len()));
        }
        file.extend(format.into_bytes());
    }
    Ok(file)
}

fn csv_file(runs: &[Run]) -> Result<Vec<u8>> {
    let mut text = CSV_HEADER.to_owned();
    for run in runs {
        text += &run.template.csv_rows(&run.units, run.secret.as_ref())?;
    }
    Ok(text.into_bytes())
}

/// The labels of one subject.
struct Run {
    template: Template,
    /// The serial number of each.
    units: Vec<Option<String>>,
    secret: Option<CodeSecret>,
    is_secret_new: bool,
}

impl Run {
    fn new(
        workspace: &Workspace,
        request: &LabelRequest,
        template: Template,
        units: Vec<Option<String>>,
    ) -> Result<Self> {
        let mut secret = None;
        let mut is_secret_new = false;
        if request.hidden_code.unwrap_or(false) {
            // The lot's secret is used again, so that a reprint has the same codes.
            let known = serial_numbers::code_secrets(workspace, &template.address.goods)?
                .into_iter()
                .next();
            is_secret_new = known.is_none();
            let fresh = Hash(node::random()?);
            secret = Some(known.unwrap_or(CodeSecret { secret: fresh }));
        }
        Ok(Self {
            template,
            units,
            secret,
            is_secret_new,
        })
    }

    /// Whether a phone that scans one of its barcodes opens a page.
    fn has_web_address(&self) -> bool {
        let mut codes = self
            .units
            .iter()
            .flat_map(|serial| self.template.codes(serial.as_deref()))
            .flatten();
        codes.any(|code| matches!(code, Code::Qr(_) | Code::DataMatrix(_)))
    }

    fn draw(&self, serial: Option<&str>) -> Result<LabelDrawing> {
        let secret = self.secret.as_ref();
        let code = secret.zip(serial).map(|(secret, serial)| secret.code(serial));
        self.template.draw(serial, code)
    }
}

/// The labels with serial numbers that go into one file.
struct SerialRuns {
    runs: Vec<Run>,
    /// Where the next file begins, if any labels are left.
    next_serial: Option<String>,
}

/// At most `most` labels with serial numbers, in one run for each delivery of the lot.
fn serial_runs(workspace: &Workspace, request: &LabelRequest, mut most: usize) -> Result<SerialRuns> {
    let lot = lots_numbered(workspace, &request.subject)?.into_iter().next();
    let subjects = lot.map_or_else(
        || vec![request.subject.clone()],
        |lot| lot.deliveries.iter().map(Subject::to_string).collect(),
    );
    let mut request = request.clone();
    let mut runs = Vec::new();
    let mut refusal = None;
    for subject in subjects {
        request.subject = subject;
        let template = Template::new(workspace, &request)?;
        let serials = match template.select_serials(workspace, &request, most) {
            // Another delivery may have the series or the first number.
            Err(error) if error.code == ErrorCode::SerialsNoSeries || error.code == ErrorCode::SerialsUnknown => {
                refusal = Some(error);
                continue;
            }
            selected => selected?.unwrap_or_default(),
        };
        // This delivery had the first number, so the following ones start at their beginning.
        request.from = None;
        let next_serial = serials.get(most).cloned();
        let units = Vec::from_iter(serials.into_iter().take(most).map(Some));
        most -= units.len();
        if !units.is_empty() {
            runs.push(Run::new(workspace, &request, template, units)?);
        }
        if next_serial.is_some() {
            return Ok(SerialRuns { runs, next_serial });
        }
    }
    match refusal {
        Some(error) if runs.is_empty() => Err(error),
        _ => Ok(SerialRuns {
            runs,
            next_serial: None,
        }),
    }
}

/// The run of labels without serial numbers, which are all alike.
fn run_of_copies(workspace: &Workspace, request: &LabelRequest) -> Result<Run> {
    if request.hidden_code.unwrap_or(false) {
        return Err(ErrorCode::LabelsNeedSerials.at("hidden_code"));
    }
    let copies = vec![None; request.count.unwrap_or(1) as usize];
    let template = Template::new(workspace, request)?;
    Run::new(workspace, request, template, copies)
}

/// Notes the labels whose page is not online, and returns whether there are any. Only labels with a web address count,
/// and a CSV row always has one.
fn note_missing_pages(workspace: &Workspace, runs: &[Run], format: LabelFormat) -> Result<bool> {
    let linked = runs
        .iter()
        .filter(|run| format == LabelFormat::Csv || run.has_web_address());
    let goods = linked.map(|run| &run.template.address.goods);
    let pages = goods.map(|goods| (goods, passport_state(workspace, goods)));
    Ok(Printed::Labels.note(workspace, pages)? > 0)
}

/// One file of labels.
pub(crate) fn print(workspace: &Workspace, request: &LabelRequest) -> Result<LabelFile> {
    let template = Template::new(workspace, request)?;
    let format = request.format.unwrap_or_default();
    let limit = if format == LabelFormat::Csv {
        MAX_SERIALS
    } else {
        MAX_LABELS
    };
    let too_many = || ErrorCode::LabelsCount.at("count").with("most", limit);
    if request.count.is_some_and(|count| !(1..=limit).contains(&count)) {
        return Err(too_many());
    }
    let start = request.start.unwrap_or(1) as usize;
    let positions = template.stock.positions();
    if !(1..=positions).contains(&start) {
        return Err(ErrorCode::LabelsStart.at("start").with("most", positions));
    }
    let most = request.count.unwrap_or(limit) as usize;
    let SerialRuns { mut runs, next_serial } = serial_runs(workspace, request, most)?;
    // Without a count the user wants all labels, and must not silently get only some.
    if next_serial.is_some() && request.count.is_none() {
        return Err(too_many());
    }
    if runs.is_empty() {
        runs.push(run_of_copies(workspace, request)?);
    }
    let mut units: Vec<(&Run, Option<&str>)> = Vec::new();
    for run in &runs {
        units.extend(run.units.iter().map(|serial| (run, serial.as_deref())));
    }
    let labels = units.iter().map(|(run, serial)| run.draw(*serial));
    let first = units.first().and_then(|(_, serial)| *serial);
    let number = Vec::from_iter([Some(template.address.printed.as_str()), first].into_iter().flatten()).join("-");
    let (ending, content) = match format {
        LabelFormat::Pdf => {
            let title = translate(template.language, "labels.file-title", &[("number", &number)]);
            let about = (title.as_str(), template.language, workspace.clock.now());
            ("pdf", render::write_pdf(&template.stock, labels, start - 1, about)?)
        }
        LabelFormat::Zpl => ("zpl", zpl_file(&template.stock, labels)?),
        LabelFormat::Csv => ("csv", csv_file(&runs)?),
    };
    for run in &runs {
        // Signed only once the file is complete, so that a refused request leaves no record.
        let new_secret = run.secret.as_ref().filter(|_| run.is_secret_new);
        sign_label_details(workspace, &run.template, new_secret)?;
    }
    Ok(LabelFile {
        file: GeneratedFile::inline(file_name("labels", &number, ending), &content),
        count: units.len() as u32,
        next: next_serial,
        is_page_missing: note_missing_pages(workspace, &runs, format)?,
    })
}
