//! The parts that all trade documents share: letterhead, title, and the boxes for parties, transport and signature.
//! A *fact* is a box with a label and a value, which is left out if empty; `code` names the label's message. The
//! *issuer* is the seller, or the buyer of a purchase order. What any other firm prints is a *copy*.

use super::consignment::{CARTON, Consignment, Transport};
use super::table::text;
use super::{Printer, Stationery, TradeDocument, TradeKind};
use crate::orders::types::NamedAddress;
use crate::wording::Languages;
use print::letterhead::Letterhead;
use print::page::{Align, Cell, Paper, SectionKind, Sheet, Style};
use systems::marketplace::records::Delivery;
use systems::shared::goods::Mode;

/// The greatest width and height of the pictures, in points.
const LOGO_BOUNDS: [u16; 2] = [90, 50];
const STAMP_BOUNDS: [u16; 2] = [130, 78];
const SIGNATURE_BOUNDS: [u16; 2] = [110, 44];
/// Room to sign by hand.
const SIGNING_SPACE: &str = "\n\n\n\n";

/// A document that is being laid out.
pub(super) struct Form<'a> {
    pub(super) sheet: Sheet,
    pub(super) words: Languages,
    pub(super) document: &'a TradeDocument,
    pub(super) trade: &'a Consignment,
}

impl<'a> Form<'a> {
    /// Starts a document with its issuer's letterhead and the title.
    pub(super) fn new(document: &'a TradeDocument, words: Languages) -> Self {
        let code = document.kind.code();
        let name = words.formats().next().map(|f| f.message(code)).unwrap_or_default();
        let mut form = Self {
            sheet: Sheet::form(&name, &document.number, Paper::Portrait),
            words,
            document,
            trade: &document.consignment,
        };
        form.add_letterhead();
        let mut titles = words.formats().map(|f| f.message(code).to_uppercase());
        let title = Cell::new(Style::FormTitle, titles.next().unwrap_or_default());
        form.sheet
            .add_form_title(title.with_line(Style::Heading, titles.next().unwrap_or_default()));
        // So that a carrier's or buyer's printout is not mistaken for the seller's.
        let copier = match (&document.printer, &document.kind) {
            (Printer::Seller(_), _) | (Printer::Buyer(_), TradeKind::SalesContract(_) | TradeKind::PurchaseOrder) => {
                None
            }
            (Printer::Buyer(_), _) => Some(&document.consignment.buyer.name),
            (Printer::Other(name), _) => Some(name),
        };
        if let Some(name) = copier {
            form.add_notice(words.join("\n", |f| f.translate("copy", &[("by", f.localize(name))])));
        }
        form.add_marks();
        form
    }

    /// Says below the title, and at the foot of every page, which revision it is and whether it still counts.
    fn add_marks(&mut self) {
        let marks = &self.document.marks;
        let trade = self.trade;
        let words = self.words;
        let worded = |code: &str, number: &str| words.join(" / ", |f| f.translate(code, &[("number", number)]));
        // The revisions of a copy are not those of the seller.
        let is_original = self.stationery().is_some();
        let revision = marks
            .later_revision()
            .filter(|_| is_original)
            .map(|number| worded("revision", number));
        // Only the weightiest status is shown: void, then superseded, then draft.
        let status = match &marks.superseded_by {
            _ if trade.is_void => Some(words.label("void")),
            Some(number) if is_original => Some(worded("superseded", number)),
            Some(_) => Some(words.label("superseded-copy")),
            None => marks.is_draft.then(|| words.label("draft")),
        };
        for mark in revision.iter().chain(&status) {
            self.sheet.title = format!("{} · {mark}", self.sheet.title);
        }
        self.sheet
            .add_text(Cell::new(Style::Heading, status.unwrap_or_default()).aligned(Align::Centre));
        let replaces = trade.replaces.as_ref().map(|number| worded("replaces", number));
        self.add_notice(Vec::from_iter(revision.into_iter().chain(replaces)).join(" · "));
    }

    /// The issuer's stationery, if it is the issuer that prints.
    pub(super) const fn stationery(&self) -> Option<&'a Stationery> {
        match (&self.document.printer, &self.document.kind) {
            (Printer::Seller(stationery), _) | (Printer::Buyer(stationery), TradeKind::PurchaseOrder) => {
                Some(stationery)
            }
            _ => None,
        }
    }

    const fn issuer(&self) -> &'a Letterhead {
        match self.document.kind {
            TradeKind::PurchaseOrder => &self.trade.buyer,
            _ => &self.trade.seller,
        }
    }

    fn add_letterhead(&mut self) {
        let issuer = self.issuer();
        let stationery = self.stationery();
        let contact = stationery.map(|stationery| stationery.contact.replace('\n', " · "));
        let name = Cell::new(Style::Heading, self.words.local(&issuer.name))
            .with_line(Style::Compact, issuer.address.as_deref().unwrap_or_default())
            .with_line(Style::Compact, contact.unwrap_or_default())
            .aligned(Align::Centre);
        match stationery.and_then(|stationery| stationery.logo.as_ref()) {
            Some(logo) => {
                let logo = Cell::default().with_picture(Some(logo), LOGO_BOUNDS);
                self.sheet
                    .add_row(SectionKind::Text, &[1.0, 5.0, 1.0], vec![logo, name]);
            }
            None => self.sheet.add_text(name),
        }
    }

    /// Adds a centred remark.
    pub(super) fn add_notice(&mut self, notice: String) {
        self.sheet
            .add_text(Cell::new(Style::CompactStrong, notice).aligned(Align::Centre));
    }

    /// A value below its label; empty if there is no value.
    pub(super) fn boxed(&self, code: &str, value: Cell) -> Cell {
        if value.is_empty() {
            value
        } else {
            Cell::new(Style::Muted, self.words.label(code)).with_lines_of(value)
        }
    }

    /// Like [`Self::boxed`], for a text.
    pub(super) fn fact(&self, code: &str, value: impl Into<String>) -> Cell {
        self.boxed(code, text(value))
    }

    /// A box that stays on the form without a value, to be filled in by hand.
    pub(super) fn field(&self, code: &str, value: Option<&str>) -> Cell {
        self.fact(code, value.filter(|value| !value.is_empty()).unwrap_or(" "))
    }

    /// Adds the boxes that are not empty, `per_row` in a row. The last box of a shorter row takes the remaining width.
    /// With more than three in a row, a single box that is left over joins the row before.
    pub(super) fn add_boxes(&mut self, per_row: usize, cells: impl IntoIterator<Item = Cell>) {
        let cells: Vec<Cell> = cells.into_iter().filter(|cell| !cell.is_empty()).collect();
        let mut rest = cells.as_slice();
        while !rest.is_empty() {
            let count = if per_row > 3 && rest.len() == per_row + 1 {
                rest.len()
            } else {
                per_row.min(rest.len())
            };
            let (row, others) = rest.split_at(count);
            rest = others;
            let mut shares = vec![1.0; row.len() - 1];
            shares.push((per_row.saturating_sub(row.len()) + 1) as f32);
            self.sheet.add_boxes(&shares, row.to_vec());
        }
    }

    /// The document's own number under this label, and its date.
    pub(super) fn heading_facts(&self, code: &str) -> [Cell; 2] {
        [
            self.boxed(code, Cell::new(Style::CompactStrong, self.document.number.as_str())),
            self.fact("date", self.words.day(self.document.date)),
        ]
    }

    /// The numbers of the orders and of the contract that are not the document's own, the buyer's references and its
    /// letter of credit.
    pub(super) fn order_facts(&self) -> [Cell; 4] {
        let other = |number: String| Some(number).filter(|number| *number != self.document.number);
        [
            self.fact("order-number", other(self.trade.orders.join(", ")).unwrap_or_default()),
            self.fact("reference", self.trade.references.join(", ")),
            self.fact(
                "contract-number",
                self.trade.contract.clone().and_then(other).unwrap_or_default(),
            ),
            self.credit_fact(),
        ]
    }

    pub(super) fn credit_fact(&self) -> Cell {
        self.fact(
            "letter-of-credit",
            self.trade.letter_of_credit.as_deref().unwrap_or_default(),
        )
    }

    /// The numbers and dates of the invoices.
    pub(super) fn invoice_fact(&self) -> Cell {
        let dated = self.trade.invoices.iter();
        let dated = dated.map(|(number, day)| format!("{number}\n{}", self.words.day(*day)));
        self.fact("invoice-and-date", dated.collect::<Vec<_>>().join("\n"))
    }

    pub(super) fn party(&self, code: &str, firm: &Letterhead) -> Cell {
        let mut cell = Cell::new(Style::CompactStrong, self.words.local(&firm.name))
            .with_line(Style::Compact, firm.address.as_deref().unwrap_or_default())
            .with_line(Style::Compact, self.words.country(&firm.country));
        for identifier in &firm.identifiers {
            let register = self.words.join(" / ", |f| f.enum_name("register", identifier.scheme));
            cell = cell.with_line(Style::Compact, format!("{register}: {}", identifier.value));
        }
        if let Some(number) = &firm.tax_number {
            cell = cell.with_line(Style::Compact, format!("{}: {number}", self.words.label("tax-number")));
        }
        self.boxed(code, cell)
    }

    pub(super) fn address(&self, code: &str, address: Option<&NamedAddress>) -> Cell {
        let cell = address.map(|named| {
            Cell::new(Style::CompactStrong, named.name.as_str()).with_line(Style::Compact, named.address.as_str())
        });
        self.boxed(code, cell.unwrap_or_default())
    }

    /// The firm to which the goods are consigned.
    pub(super) fn consignee(&self) -> &'a Letterhead {
        self.trade.consignee.as_ref().unwrap_or(&self.trade.buyer)
    }

    /// The consignee, or the words that a letter of credit asks for in its place.
    pub(super) fn consignee_fact(&self) -> Cell {
        match &self.trade.consigned_to {
            Some(words) => self.boxed("consignee", Cell::new(Style::CompactStrong, words.as_str())),
            None => self.party("consignee", self.consignee()),
        }
    }

    /// Goods that are consigned to order need somebody whom the carrier tells of their arrival.
    pub(super) fn notify_fact(&self) -> Cell {
        match (&self.trade.notify, &self.trade.consigned_to) {
            (None, Some(_)) => self.party("notify", self.consignee()),
            (notify, _) => self.address("notify", notify.as_ref()),
        }
    }

    /// Adds seller and buyer, and the other addresses that the trade has.
    pub(super) fn add_parties(&mut self) {
        let trade = self.trade;
        let consignee = (trade.consignee.is_some() || trade.consigned_to.is_some()).then(|| self.consignee_fact());
        let cells = [
            self.party("seller", &trade.seller),
            self.party("buyer", &trade.buyer),
            consignee.unwrap_or_default(),
            self.address("ship-to", trade.ship_to.as_ref()),
            self.notify_fact(),
        ];
        self.add_boxes(2, cells);
    }

    fn delivery_terms(&self, delivery: &Delivery) -> String {
        format!("{:?} {}", delivery.incoterm, self.words.town(&delivery.place))
    }

    /// `FOB Ningbo`; empty without common terms.
    pub(super) fn incoterm(&self) -> String {
        let delivery = self.trade.delivery.as_ref();
        let terms = delivery.map(|delivery| self.delivery_terms(delivery));
        terms.unwrap_or_default()
    }

    pub(super) fn incoterm_fact(&self) -> Cell {
        let by_order = self
            .trade
            .deliveries
            .iter()
            .map(|(order, delivery)| format!("{order}: {}", self.delivery_terms(delivery)));
        let common = self.trade.delivery.iter().map(|delivery| self.delivery_terms(delivery));
        let terms = common
            .chain(by_order)
            .map(|terms| format!("{terms}, Incoterms®\u{a0}2020"));
        self.fact("terms", terms.collect::<Vec<_>>().join("\n"))
    }

    pub(super) fn payment_fact(&self) -> Cell {
        let terms = self.trade.payment_terms.as_ref().map(|terms| self.words.local(terms));
        self.fact("payment-terms", terms.unwrap_or_default())
    }

    pub(super) fn origin_fact(&self) -> Cell {
        let origins = self.trade.origins().into_iter().map(|code| self.words.country(code));
        self.fact("origin-country", origins.collect::<Vec<_>>().join(", "))
    }

    /// The route, the means of transport and the transport document.
    pub(super) fn transport_facts(&self) -> Vec<Cell> {
        self.trade
            .transport
            .iter()
            .flat_map(|transport| self.facts_of(transport))
            .collect()
    }

    pub(super) fn facts_of(&self, transport: &Transport) -> Vec<Cell> {
        let words = self.words;
        let [loading, discharge, conveyance, document] = match transport.mode {
            Some(Mode::Vessel | Mode::Barge) => ["loading-port", "discharge-port", "vessel", "bill-of-lading"],
            _ => ["departure-place", "arrival-place", "conveyance", "waybill"],
        };
        let mode = transport
            .mode
            .map(|mode| words.join(" / ", |f| f.enum_name("mode", mode)));
        // The ends of the route are named only where they are not the ports of the main carriage.
        let beyond = |place, end| if place == end { String::new() } else { words.port(place) };
        vec![
            self.fact("receipt-place", beyond(&transport.from, &transport.loading)),
            self.fact(loading, words.port(&transport.loading)),
            self.fact(discharge, words.port(&transport.discharge)),
            self.fact("final-destination", beyond(&transport.to, &transport.discharge)),
            match &transport.conveyance {
                Some(name) => self.fact(conveyance, name.as_str()),
                None => self.fact("transport-mode", mode.unwrap_or_default()),
            },
            self.fact(document, transport.document.as_deref().unwrap_or_default()),
            self.fact(
                "departure",
                transport.departure.map(|day| words.day(day)).unwrap_or_default(),
            ),
        ]
    }

    /// The containers with their types and seals.
    pub(super) fn container_fact(&self) -> Cell {
        let containers = self.trade.packing.containers.iter().map(|container| {
            let parts = [&container.number, &container.kind, &container.seal];
            parts.into_iter().flatten().cloned().collect::<Vec<_>>().join(" / ")
        });
        let seals = self
            .trade
            .transport
            .iter()
            .chain(&self.trade.more_transports)
            .map(|transport| transport.seals.join(", "));
        let lines: Vec<String> = containers.chain(seals).filter(|line| !line.is_empty()).collect();
        self.fact("containers", lines.join("\n"))
    }

    /// The shipping marks; the trade writes N/M for none.
    pub(super) fn marks_fact(&self) -> Cell {
        let marks = self
            .trade
            .transport
            .as_ref()
            .map(|_| self.trade.packing.marks.as_deref().unwrap_or("N/M"));
        self.fact("marks", marks.unwrap_or_default())
    }

    /// The number and kind of packages, and the totals that the carrier is told.
    pub(super) fn package_facts(&self) -> [Cell; 4] {
        let words = self.words;
        let packing = &self.trade.packing;
        let kind = if packing.cargo.is_none() && packing.ranges.iter().all(|range| range.kind == CARTON) {
            "cartons-count"
        } else {
            "packages-count"
        };
        let counted = words.join("\n", |f| {
            let packages = f.translate(kind, &[("count", &f.count(packing.totals.packages))]);
            match packing.pallets.len() as u64 {
                0 => packages,
                count => f.translate("on-pallets", &[("packages", &packages), ("count", &f.count(count))]),
            }
        });
        let measured = |code: &str, mut cell: Cell, unit: &str| {
            cell.lines.iter_mut().for_each(|(_, number)| number.push_str(unit));
            self.boxed(code, cell)
        };
        let totals = packing.with_pallets;
        // A bank compares the gross weight with the cartons' total, so the label says when pallets are included.
        let gross = if packing.pallets.is_empty() {
            "gross-weight"
        } else {
            "gross-with-pallets"
        };
        [
            self.fact("packages", if totals.packages > 0 { counted } else { String::new() }),
            measured("net-weight", words.mass(totals.net_grams, false), " kg"),
            measured(gross, words.mass(totals.gross_grams, false), " kg"),
            measured("volume", words.volume(totals.volume_mm3), " m³"),
        ]
    }

    pub(super) fn note_fact(&self) -> Cell {
        self.fact("note", self.trade.note.as_deref().unwrap_or_default())
    }

    /// The box in which a firm signs, with its stamp and signature if they are given.
    pub(super) fn signature(&self, code: &str, firm: &Letterhead, stationery: Option<&Stationery>) -> Cell {
        let signatory = stationery.map(|stationery| stationery.signatory.as_str());
        let cell = Cell::new(Style::CompactStrong, self.words.local(&firm.name));
        let cell = self
            .boxed(code, cell.with_line(Style::Compact, signatory.unwrap_or_default()))
            .with_picture(stationery.and_then(|own| own.stamp.as_ref()), STAMP_BOUNDS)
            .with_picture(stationery.and_then(|own| own.signature.as_ref()), SIGNATURE_BOUNDS);
        if cell.pictures.is_empty() {
            cell.with_line(Style::Compact, SIGNING_SPACE)
        } else {
            cell
        }
    }

    /// Closes the document with this box and, unless it is a copy, the issuer's signature beside it.
    pub(super) fn close(&mut self, beside: Cell) {
        match self.stationery() {
            Some(stationery) => {
                let signature = self.signature("signature", self.issuer(), Some(stationery));
                self.sheet.add_boxes(&[1.0, 1.0], vec![beside, signature]);
            }
            None => self.add_boxes(1, [beside]),
        }
    }
}
