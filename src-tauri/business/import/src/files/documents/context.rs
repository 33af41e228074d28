//! What the readers of partners, lots, orders and packing lists share: our firm, its products and partners, and the
//! defaults and questions for what a sheet leaves out.

use super::customer_articles::CustomerArticles;
use super::packed_for_orders::PackedForOrders;
use super::running_totals::{SignedFigures, StockList};
use crate::files::firms::matching::PartnerDirectory;
use crate::files::products::catalog::{Catalog, Product};
use crate::files::products::similar::{NEW_PRODUCT, SIMILAR_PRODUCT, topic_and_choices};
use crate::files::report::labels::field_label;
use crate::files::report::remark::Remark;
use crate::files::report::{notes, questions};
use crate::files::rows::parser::RowParser;
use crate::files::source::ImportFile;
use crate::files::types::{ImportNote, ImportQuestion, ImportReport};
use base::convert::in_language;
use base::error::{ErrorCode, Result};
use base::i18n::{self, Language};
use chrono::NaiveDate;
use formats::cell_value::ImportValue;
use formats::units::Measure;
use formats::values::Decimal;
use formats::{places, table};
use goods::supply_chain::lot_identity::LotIndex;
use goods::supply_chain::products::product_index::Match;
use ledger::Subject;
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use systems::KindId;
use systems::parties::records::Profile;
use systems::shared::goods::Place;
use systems::supply_chain::records::ProductDefined;
use trade::shipments::types::UsualPacking;
use workspace::open_ledger::Workspace;
use workspace::query::{days, views};
use workspace::signing::sign::may_sign;

/// A row's product, or what the user chose instead when asked about an unknown one.
pub(in crate::files) enum ProductAnswer {
    Product(Product),
    Choice(&'static str),
}

/// The state of one pass over a file.
pub(in crate::files) struct Context<'a> {
    pub(in crate::files) workspace: &'a Workspace,
    pub(in crate::files) file: &'a ImportFile,
    pub(in crate::files) language: Language,
    pub(in crate::files) today: NaiveDate,
    /// This very file was imported before, so a stored document that differs has been changed since.
    pub(in crate::files) is_repeated: bool,
    pub(in crate::files) profile: Profile,
    pub(in crate::files) firms: PartnerDirectory,
    /// Whether this computer has the authority to change partners.
    pub(in crate::files) may_amend_partners: bool,
    /// The spelling keys of the names that several firms or lots of the file have, each after the field that shows it.
    pub(in crate::files) namesakes: BTreeSet<(&'static str, String)>,
    /// The products that the file has so far given a lot of each number.
    pub(in crate::files) lots: BTreeMap<String, BTreeSet<Subject>>,
    /// By product, the origins beside its own that the user has confirmed so far.
    pub(in crate::files) confirmed_origins: BTreeMap<Subject, BTreeSet<String>>,
    /// By supplier and spelling key, the purchases or the supplier on which the file has so far entered an invoice.
    pub(in crate::files) supplier_invoices: BTreeMap<(Subject, String), BTreeSet<Subject>>,
    /// By purchase and currency, what the file has so far invoiced, and deducted of the deposit.
    pub(in crate::files) purchases: BTreeMap<(Subject, String), (i64, i64)>,
    /// Opened for the first row of a lot.
    pub(in crate::files) lot_index: Option<LotIndex<'a>>,
    pub(in crate::files) stock_list: StockList,
    pub(in crate::files) packed: SignedFigures,
    pub(in crate::files) packed_for_orders: PackedForOrders,
    /// By product, the millionths that the packing lists so far need.
    pub(in crate::files) stock_needed: BTreeMap<Subject, i64>,
    /// By customer, once an order has named it.
    pub(in crate::files) customer_articles: BTreeMap<Subject, Arc<CustomerArticles>>,
    pub(in crate::files) catalog: Catalog,
    /// The products that answers make of the document that is being read.
    pub(in crate::files) new_products: RefCell<Vec<(Subject, ProductDefined)>>,
    /// By article key, the number of each new product as the file first wrote it.
    pub(in crate::files) new_numbers: RefCell<BTreeMap<String, String>>,
    notes: BTreeMap<&'static str, Vec<String>>,
    /// Field → the values that stand in for it.
    defaults: BTreeMap<&'static str, BTreeSet<String>>,
    questions: BTreeMap<&'static str, ImportQuestion>,
}

impl<'a> Context<'a> {
    pub(in crate::files) fn load(
        workspace: &'a Workspace,
        file: &'a ImportFile,
        language: Language,
        is_repeated: bool,
    ) -> Result<Self> {
        let us = workspace.party();
        let own = views::party_view(workspace, &Subject::party(&us))?.ok_or(ErrorCode::SharedNotRegistered)?;
        let firms = PartnerDirectory::load(workspace, language)?;
        Ok(Self {
            workspace,
            file,
            language,
            today: days::today(workspace),
            is_repeated,
            profile: own.profile,
            firms,
            may_amend_partners: may_sign(workspace, KindId::PartnerAmended)?,
            namesakes: BTreeSet::new(),
            lots: BTreeMap::new(),
            confirmed_origins: BTreeMap::new(),
            supplier_invoices: BTreeMap::new(),
            purchases: BTreeMap::new(),
            lot_index: None,
            stock_list: StockList::default(),
            packed: SignedFigures::default(),
            packed_for_orders: PackedForOrders::default(),
            stock_needed: BTreeMap::new(),
            customer_articles: BTreeMap::new(),
            catalog: Catalog::load(workspace, language)?,
            new_products: RefCell::default(),
            new_numbers: RefCell::default(),
            notes: BTreeMap::new(),
            defaults: BTreeMap::new(),
            questions: BTreeMap::new(),
        })
    }

    /// The header of the column that fills a field.
    pub(in crate::files) fn header(&self, field: &str) -> Option<&'a str> {
        let mut columns = self.file.mapping.columns.iter();
        let found = columns.find(|(_, mapped)| *mapped == field);
        found.map(|(header, _)| header.as_str())
    }

    /// The product of a row. The column of names counts only where that of numbers is empty.
    pub(in crate::files) fn product(&self, row: &mut RowParser<'_>) -> Option<Product> {
        match self.product_or(row, &[])? {
            ProductAnswer::Product(product) => Some(product),
            ProductAnswer::Choice(_) => None,
        }
    }

    /// Like [`Self::product`], but the question about an unknown product also offers `choices`.
    pub(in crate::files) fn product_or(
        &self,
        row: &mut RowParser<'_>,
        choices: &[&'static str],
    ) -> Option<ProductAnswer> {
        let answer = self.find_product(row, choices)?;
        // A quantity in cartons without their content is converted by the product's usual packing.
        if let ProductAnswer::Product(product) = &answer
            && row.counts_usual_cartons()
            && let Some(UsualPacking { per_carton, .. }) = self.usual_packing(product)
        {
            let digits = per_carton.value;
            let scale = per_carton.scale;
            row.usual_carton = Measure::of(per_carton.unit).times(Decimal { digits, scale });
        }
        Some(answer)
    }

    /// `None` also if the packing cannot be read on this computer. The user is then asked what a carton holds.
    pub(in crate::files) fn usual_packing(&self, product: &Product) -> Option<UsualPacking> {
        trade::packing::usual::usual(self.workspace, &product.subject).ok()?
    }

    fn find_product(&self, row: &mut RowParser<'_>, choices: &[&'static str]) -> Option<ProductAnswer> {
        let named = row.cell("product").is_none() && row.cell("name").is_some();
        let field = if named { "name" } else { "product" };
        let text = row.require(field)?;
        let found = self.catalog.find(&text);
        let code = match found {
            Match::Exact(product) => return Some(ProductAnswer::Product(product.clone())),
            Match::Ambiguous => "import.product-ambiguous",
            Match::Similar(_) | Match::Unknown => "import.product-unknown",
        };
        let (topic, mut offered) = topic_and_choices(&found, "product", &text, &self.file.answers);
        if offered.is_empty() {
            offered = self.catalog.proposals(&text);
        }
        offered.extend_from_slice(choices);
        offered.push(NEW_PRODUCT);
        // Another customer may mean other goods by the same number.
        let asked = match &row.numbered_by {
            Some(customer) => format!("{text} ({customer})"),
            None => text.clone(),
        };
        let answer = row.ask_for_text(field, topic, &asked, &offered, |answer| {
            if answer == NEW_PRODUCT {
                return Some(ProductAnswer::Choice(NEW_PRODUCT));
            }
            let product = self.catalog.answered(answer, topic).cloned();
            let choice = choices.iter().copied().find(|choice| *choice == answer);
            product
                .map(ProductAnswer::Product)
                .or(choice.map(ProductAnswer::Choice))
        });
        if matches!(answer, Some(ProductAnswer::Choice(NEW_PRODUCT))) {
            return self.new_product(row, field, &text).map(ProductAnswer::Product);
        }
        if answer.is_none() && topic == SIMILAR_PRODUCT {
            row.push_error(Remark::open_question(field, topic, &asked, ""));
        } else if answer.is_none() {
            row.add_error(field, &text, code);
        }
        answer
    }

    /// The town in a firm's address, else its country by the English name, which pages and papers translate.
    pub(in crate::files) fn seat_of(&self, address: Option<&str>, country: &str) -> Option<Place> {
        let town = address.and_then(|address| places::town_in(address, country));
        let name = systems::shared::places::country_name(country)?;
        let mut place = town.unwrap_or_else(|| places::unlisted_place(in_language(&name, Language::En), None));
        place.country = Some(country.to_owned());
        Some(place)
    }

    /// Where our firm is; a dash while it has not said so.
    pub(in crate::files) fn own_seat(&self) -> Place {
        let seat = self.seat_of(self.profile.address.as_deref(), &self.profile.country);
        seat.unwrap_or_else(|| places::unlisted_place("—", None))
    }

    /// Adds a value to the note with this code.
    pub(in crate::files) fn note(&mut self, code: &'static str, value: String) {
        let values = self.notes.entry(code).or_default();
        let is_repeat = values.last() == Some(&value);
        // An empty value only makes the note appear.
        if !is_repeat && (values.is_empty() || !value.is_empty()) {
            values.push(value);
        }
    }

    /// Notes that `value` stands in for a field that the sheet leaves out.
    pub(in crate::files) fn state_default(&mut self, field: &'static str, value: &str) {
        self.defaults.entry(field).or_default().insert(value.to_owned());
    }

    /// Asks once for a field that the sheet leaves out. Until it is answered, the row waits.
    pub(in crate::files) fn ask(
        &mut self,
        row: &mut RowParser<'_>,
        field: &'static str,
        choices: &[&'static str],
    ) -> Option<&'static str> {
        let answer = (self.file.options.formats.as_ref()).and_then(|formats| formats.get(field));
        let chosen = choices
            .iter()
            .copied()
            .find(|choice| Some(*choice) == answer.map(String::as_str));
        let label = |choice: &str| {
            let label = i18n::catalog(self.language).get(&format!("import.choices.{choice}"));
            label.map_or(choice, String::as_str).to_owned()
        };
        if chosen.is_none() {
            row.push_error(questions::unstated(field));
        }
        let reading = |choice: &&str| {
            let mode = formats::vocabulary::parse_mode(choice).filter(|_| field == "mode");
            let value = mode.map_or_else(|| ImportValue::Text(label(choice)), ImportValue::Mode);
            ((*choice).to_owned(), value)
        };
        let question = ImportQuestion {
            field: field.to_owned(),
            column: String::new(),
            example: String::new(),
            readings: choices.iter().map(reading).collect(),
            chosen: chosen.map(str::to_owned),
        };
        self.questions.insert(field, question);
        chosen
    }

    /// Whether a row has asked for a field, and has no answer.
    pub(in crate::files) fn is_asking(&self, field: &str) -> bool {
        self.questions.get(field).is_some_and(|asked| asked.chosen.is_none())
    }

    /// Whether the user takes the file's value in this conflict.
    pub(in crate::files) fn overwrites(&self, row: u32, field: &str) -> bool {
        self.file.options.takes_cell(row, field, true)
    }

    /// Adds the notes to the report and returns the questions.
    pub(in crate::files) fn finish(self, report: &mut ImportReport) -> Vec<ImportQuestion> {
        for (field, values) in self.defaults {
            let code = "import.default-used";
            let value = table::join_names(values.into_iter());
            let label = field_label(field, self.language);
            report.notes.push(ImportNote {
                code: code.to_owned(),
                reason: i18n::translate(self.language, code, &[("field", &label), ("value", &value)]),
                value,
            });
        }
        for (code, values) in self.notes {
            let value = table::join_names(values.into_iter());
            report.notes.push(notes::import_note(code, &value, self.language));
        }
        self.questions.into_values().collect()
    }
}
