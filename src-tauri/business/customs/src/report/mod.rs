//! Lays out the PDF of a customs case: the declaration, the goods' origins, the findings, and every step with its
//! reason.
//!
//! A case is a filing with the authority's handling of it. The history cites the signed record of each step.

pub mod pdf;

use crate::trade_documents::{NamedParty, Persons};
use crate::valuation::Basis;
use ledger::{Hash, Subject, Time};
use print::format::LocaleFormat;
use print::letterhead::Letterhead;
use print::page::{Cell, Section, Sheet, Style, left_column, right_column};
use print::report::{DocumentSource, SourceRecord};
use systems::customs::records::FilingLine;
use systems::customs::view::{FilingDecisionView, FilingView};
use systems::shared::goods::{LocalText, Place};
use systems::shared::money::{Money, Prices};
use systems::view::Row;

/// A customs case.
#[derive(Clone, Debug)]
pub struct CustomsCase {
    pub filing: FilingView,
    pub declarant: Letterhead,
    /// The deciding authority, if it is on the ledger.
    pub authority: Option<Letterhead>,
    /// Number of the shipment.
    pub shipment: String,
    /// The declared values; `None` if they are not disclosed to us.
    pub values: Option<Prices>,
    /// The FOB value or that at the EU border; `None` under H7, or while a cost is missing.
    pub customs_value: Option<(Basis, Money)>,
    /// The declared exporter and consignee; `None` if they are not disclosed to us.
    pub persons: Option<Persons>,
    /// The risk findings.
    pub findings: Vec<LocalText>,
    /// Where the goods come from.
    pub origins: Vec<Origin>,
}

/// The production of a lot.
#[derive(Clone, Debug)]
pub struct Origin {
    /// The name of the goods.
    pub name: LocalText,
    /// Number of the lot.
    pub lot: String,
    pub maker: LocalText,
    /// Place of production, if it is stated.
    pub place: Option<Place>,
    /// The end of the day of production, if it is stated.
    pub at: Option<Time>,
    /// The production record, unless it is withheld.
    pub record: Option<Hash>,
}

impl CustomsCase {
    /// The whole report, in the language and number formats of `f`.
    pub fn build_sheet(&self, f: &LocaleFormat, source: &DocumentSource) -> Sheet {
        let filing = &self.filing;
        let declaration = &self.filing.declaration;
        let mut sheet = source.new_sheet(f, "customs-case", &filing.number, &[&source.by]);
        let authority = self.authority.as_ref().map(|authority| authority.to_cell(f));
        let status = Cell::new(Style::Strong, f.enum_name("filing", filing.status));
        let clock = filing.clock.as_ref();
        let gross = format!("{} kg", f.kilograms(declaration.gross_grams));
        sheet.add_parties([
            f.labelled_cell("declarant", self.declarant.to_cell(f)),
            f.labelled_cell("authority", authority.unwrap_or_default()),
        ]);
        if let Some(persons) = &self.persons {
            sheet.add_parties([
                f.labelled_cell("exporter", person_cell(persons.exporter.as_ref())),
                f.labelled_cell("consignee", person_cell(persons.consignee.as_ref())),
            ]);
        }
        sheet.add_facts(vec![
            f.labelled_cell(
                "standing",
                status.with_line(Style::Plain, filing.withdrawn.as_deref().unwrap_or_default()),
            ),
            f.labelled_cell("regime", f.enum_name("regime", declaration.regime)),
            f.labelled_cell("shipment", &self.shipment),
            f.labelled_cell("document", &declaration.transport_document),
            f.labelled_cell("packages", f.count(declaration.packages)),
            f.labelled_cell("gross", gross),
            f.labelled_cell(
                // The time until the final decision; `held` is the time for which the goods were inspected, held or
                // detained.
                "waited",
                clock.map(|clock| f.duration(clock.waited)).unwrap_or_default(),
            ),
            f.labelled_cell("held", clock.map(|clock| f.duration(clock.held)).unwrap_or_default()),
            f.labelled_cell("rules", &declaration.rules),
        ]);
        sheet.add_heading(f.message("declared-goods"));
        sheet.add_table(self.goods_table(f));
        if let Some((basis, value)) = &self.customs_value {
            let label = match basis {
                Basis::Fob => "value-fob",
                Basis::EuBorder => "value-eu-border",
            };
            sheet.add_text(f.labelled_cell(label, f.money(value.amount, &value.currency)));
        }
        if !self.findings.is_empty() {
            sheet.add_heading(f.message("findings"));
            let finding = |text: &LocalText| vec![f.localize(text).into()];
            sheet.add_table(Section::table(
                vec![(left_column(1.0), String::new())],
                self.findings.iter().map(finding).collect(),
            ));
        }
        if !self.origins.is_empty() {
            sheet.add_heading(f.message("origins"));
            sheet.add_table(self.origins_table(f, source));
        }
        sheet.add_heading(f.message("course"));
        sheet.add_table(self.history_table(f, source));
        sheet
    }

    fn goods_table(&self, f: &LocaleFormat) -> Section {
        let values = self.values.as_ref();
        let currency = values.map(|values| values.currency.as_str()).unwrap_or_default();
        let row = |(place, line): (usize, &FilingLine)| {
            let value = values.and_then(|values| values.lines.get(place));
            let ids = &line.identifiers;
            // The EU's document codes for the three product identifiers.
            let ids = [
                ("C127", &ids.merchant),
                ("C128", &ids.manufacturer),
                ("C129", &ids.standard),
            ];
            let ids = ids
                .into_iter()
                .filter_map(|(code, id)| Some(format!("{code}\u{a0}{}", id.as_deref()?)));
            let codes: Vec<String> = line.procedures.iter().cloned().chain(ids).collect();
            let certificates = certificate_numbers(f, line.certificates.iter());
            vec![
                (place + 1).to_string().into(),
                Cell::from(line.description.as_str())
                    .with_line(Style::Muted, codes.join(", "))
                    .with_line(Style::Muted, certificates),
                line.tariff.as_str().into(),
                f.country(&line.origin).into(),
                f.quantity(&line.quantity),
                f.kilograms(line.net_grams).into(),
                f.kilograms(line.gross_grams).into(),
                value.map(|value| f.amount(*value, currency)).unwrap_or_default().into(),
            ]
        };
        let columns = vec![
            f.left_column(0.4, "no"),
            f.left_column(2.5, "goods"),
            f.left_column(1.15, "tariff"),
            f.left_column(0.95, "origin"),
            f.right_column(1.1, "quantity"),
            f.right_column(0.85, "net"),
            f.right_column(0.85, "gross-kg"),
            (right_column(1.2), format!("{} ({currency})", f.message("value"))),
        ];
        let mut rows: Vec<Vec<Cell>> = self.filing.declaration.lines.iter().enumerate().map(row).collect();
        let sums = self.total_rows(f);
        let count = sums.len();
        rows.extend(sums);
        Section::table(columns, rows).with_total_rows(count)
    }

    /// The total rows, with the invoiced freight.
    fn total_rows(&self, f: &LocaleFormat) -> Vec<Vec<Cell>> {
        // Positions among the columns of `goods_table`.
        const GOODS: usize = 1;
        const NET: usize = 5;
        const GROSS: usize = 6;
        const VALUE: usize = 7;
        let lines = &self.filing.declaration.lines;
        let row = |name: Cell, value: Cell| {
            let mut row = vec![Cell::default(); VALUE + 1];
            row[GOODS] = name;
            row[VALUE] = value;
            row
        };
        let strong = |text: String| Cell::new(Style::Strong, text);
        let mut rows = Vec::new();
        let mut total = row(strong(f.message("total")), Cell::default());
        if let Some(values) = &self.values {
            let amount = |amount: i64| f.amount(amount, &values.currency);
            if values.freight != 0 {
                rows.push(row(
                    f.message("goods-value").into(),
                    amount(values.goods_total()).into(),
                ));
                rows.push(row(f.message("freight").into(), amount(values.freight).into()));
            }
            total[VALUE] = strong(amount(values.total()));
        }
        total[NET] = strong(f.kilograms(lines.iter().map(|line| line.net_grams).sum()));
        total[GROSS] = strong(f.kilograms(lines.iter().map(|line| line.gross_grams).sum()));
        rows.push(total);
        rows
    }

    fn origins_table(&self, f: &LocaleFormat, source: &DocumentSource) -> Section {
        let row = |origin: &Origin| {
            let lot = f.translate("lot-number", &[("number", &origin.lot)]);
            vec![
                Cell::from(f.localize(&origin.name)).with_line(Style::Muted, lot),
                f.localize(&origin.maker).into(),
                origin
                    .place
                    .as_ref()
                    .map_or_else(|| "—".to_owned(), |place| f.place(place))
                    .into(),
                origin.at.map_or_else(|| "—".to_owned(), |at| f.local_date(at)).into(),
                Cell::new(Style::Muted, source.record_numbers(origin.record.as_slice())),
            ]
        };
        let columns = vec![
            f.left_column(2.3, "goods"),
            f.left_column(2.0, "maker"),
            f.left_column(1.7, "place"),
            f.left_column(1.55, "when"),
            f.left_column(0.65, "records"),
        ];
        Section::table(columns, self.origins.iter().map(row).collect())
    }

    /// The table of the declarant's and the authority's actions, with reasons.
    fn history_table(&self, f: &LocaleFormat, source: &DocumentSource) -> Section {
        let steps = source
            .records
            .iter()
            .filter_map(|source_record| Some((source_record, source_record.kind.strip_prefix("customs.")?)));
        let row = |(source_record, kind): (&SourceRecord, &str)| {
            let record = source_record.record.to_string();
            let decision = self.filing.decisions.iter().find(|decision| decision.record == record);
            let (what, why) = match decision {
                Some(decision) => (
                    f.enum_name("decision", decision.decision),
                    decision_details(f, decision),
                ),
                None => (
                    f.enum_name("course", self.step_key(kind)),
                    self.step_details(f, kind, &record),
                ),
            };
            vec![
                f.date_time(source_record.at).into(),
                f.localize(&source_record.by).into(),
                Cell::new(Style::Strong, what).with_lines_of(why),
                Cell::new(Style::Muted, source.record_numbers(&[source_record.record])),
            ]
        };
        let columns = vec![
            f.left_column(1.5, "when"),
            f.left_column(1.9, "by"),
            f.left_column(4.2, "what"),
            f.left_column(0.7, "records"),
        ];
        Section::table(columns, steps.map(row).collect())
    }

    /// The message key of a step, which is usually its record's kind. An answer to an appeal is labelled with its
    /// outcome only if all answers agree, since the filing does not say which record answered which appeal.
    fn step_key<'k>(&self, kind: &'k str) -> &'k str {
        let decisions = self.filing.decisions.iter();
        let mut outcomes = decisions.filter_map(|decision| decision.appeal.as_ref()?.upheld);
        let first = outcomes.next();
        let all_the_same = outcomes.all(|other| Some(other) == first);
        match first.filter(|_| all_the_same && kind == "appeal-answered") {
            Some(true) => "appeal-upheld",
            Some(false) => "appeal-rejected",
            None => kind,
        }
    }

    /// The certificates, reason, request or grounds of a step that is not a decision.
    fn step_details(&self, f: &LocaleFormat, kind: &str, record: &str) -> Cell {
        let filing = &self.filing;
        let mut answers = filing.requests.iter().filter_map(|request| request.answer.as_ref());
        if let Some(answer) = answers.find(|answer| answer.record == record) {
            return certificate_numbers(f, answer.certificates.iter()).into();
        }
        let amended = filing.versions.iter().find(|version| version.record == record);
        if let Some(reason) = amended.and_then(|version| version.reason.as_deref()) {
            return reason.into();
        }
        // The filing keeps no record id for its withdrawal, so the kind identifies it.
        if kind == "withdrawn"
            && let Some(reason) = filing.withdrawn.as_deref()
        {
            return reason.into();
        }
        if let Some(request) = filing.requests.iter().find(|request| request.record == record) {
            let until = request
                .until
                .parse()
                .map(|until| f.translate("until", &[("time", &f.date_time(until))]));
            return Cell::from(f.localize(&request.what)).with_line(Style::Muted, until.unwrap_or_default());
        }
        let mut appeals = filing.decisions.iter().filter_map(|decision| decision.appeal.as_ref());
        match appeals.find(|appeal| appeal.record == record) {
            Some(appeal) => f.localize(&appeal.grounds).into(),
            None => Cell::default(),
        }
    }
}

/// Certificates by their numbers.
fn certificate_numbers<'s>(f: &LocaleFormat, certificates: impl Iterator<Item = &'s Subject>) -> String {
    let numbers: Vec<String> = certificates
        .map(|certificate| Row::from_subject(certificate).number)
        .collect();
    if numbers.is_empty() {
        String::new()
    } else {
        f.translate("certificates", &[("numbers", &numbers.join(", "))])
    }
}

/// A firm or person as the declaration names it.
fn person_cell(who: Option<&NamedParty>) -> Cell {
    let Some(who) = who else {
        return Cell::default();
    };
    Cell::new(Style::Strong, who.name.as_deref().unwrap_or_default())
        .with_line(Style::Plain, who.address.as_deref().unwrap_or_default())
        .with_line(Style::Muted, who.number.as_deref().unwrap_or_default())
        .with_line(Style::Muted, who.phone.as_deref().unwrap_or_default())
}

/// A decision's reason, legal basis and appeal outcome.
fn decision_details(f: &LocaleFormat, decision: &FilingDecisionView) -> Cell {
    let cause = if decision.at_fault {
        f.message("at-fault")
    } else {
        String::new()
    };
    let appeal = decision
        .appeal
        .as_ref()
        .and_then(|appeal| Some((appeal.upheld?, appeal.reason.as_ref()?)));
    let appeal = appeal.map(|(upheld, reason)| {
        let outcome = if upheld { "appeal-upheld" } else { "appeal-rejected" };
        f.translate(outcome, &[("reason", f.localize(reason))])
    });
    Cell::from(f.localize(&decision.reason))
        .with_line(Style::Muted, decision.basis.as_str())
        .with_line(Style::Muted, cause)
        .with_line(Style::Plain, appeal.unwrap_or_default())
}
