//! Compares the totals of events with the ledger, and decides for each product and lot what to sign.
//!
//! A lot is *bought in* if events receive or use it but none makes it. It is *managed* while its quantity is one that
//! an import gave it; only then may events correct it. A *series* is a set of serial numbers issued for a lot. Each
//! product, lot and series gets a line in the report, and `line` is its position there.

use super::master_data::MasterData;
use super::steps::{self, GoodsPlan, NewLot, Step};
use super::totals::{self, LotTotals, larger, pieces};
use super::{choice, processing};
use crate::history::marks;
use base::convert::{in_language, saturating_u32};
use base::error::{ErrorCode, Result};
use base::i18n::{self, Language};
use base::sort::IndirectSort;
use formats::{countries, places};
use goods::supply_chain::events::event::{Event, Goods, LotName, Retraction, amount_in, combine};
use goods::supply_chain::events::log::EventLog;
use goods::supply_chain::events::replay::{Named, Role};
use goods::supply_chain::events::resolver::Resolver;
use goods::supply_chain::events::types::EventGoodsState::{Changed, Matched, New, Skipped, Voided};
use goods::supply_chain::lots::lot_numbers::qualified_number;
use goods::supply_chain::lots::origin::Origin;
use goods::supply_chain::lots::stocktaking::Stocktaking;
use ledger::Subject;
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::codes::Gtin;
use systems::shared::goods::{LocalText, Place, Quantity, Unit};
use systems::supply_chain::records::{Corrected, CorrectionReason, LotMade, ProductDefined};
use systems::supply_chain::state::LotState;
use systems::view::Row;
use systems::{Payload, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::views;
use workspace::reads::Lookups;
use workspace::signing::versions;

/// The message code of a remark in the report, such as why nothing is created.
type Reason = &'static str;

/// One of our products, stored or new.
#[derive(Clone)]
struct Product {
    subject: Subject,
    name: String,
    unit: Unit,
}

/// The state of one pass over a file.
pub(super) struct Planner<'a> {
    pub(super) workspace: &'a Workspace,
    pub(super) resolver: Resolver<'a>,
    master: MasterData,
    choices: BTreeMap<String, String>,
    /// The lots whose numbers the user gave.
    pub(super) chosen_lots: BTreeSet<String>,
    /// By GTIN or article number.
    products: BTreeMap<String, Product>,
    /// The name that events give a product with any of its lots.
    names: BTreeMap<String, String>,
    /// The subject and unit of each new lot, by its identifier.
    pub(super) created: BTreeMap<String, (Subject, Unit)>,
    /// So that no two lots get the same number.
    new_lot_subjects: BTreeSet<Subject>,
    pub(super) plan: GoodsPlan,
}

impl<'a> Planner<'a> {
    pub(super) fn new(
        workspace: &'a Workspace,
        resolver: Resolver<'a>,
        master: MasterData,
        choices: BTreeMap<String, String>,
        language: Language,
    ) -> Result<Self> {
        views::party_view(workspace, &Subject::party(&workspace.party()))?.ok_or(ErrorCode::SharedNotRegistered)?;
        let mut origins = choices.iter().filter(|(key, _)| key.starts_with("origin"));
        if let Some((key, value)) = origins.find(|(_, value)| countries::parse_exact(value).is_none()) {
            let error = ErrorCode::UnknownChoice.at(key).with("value", value);
            return Err(error.with("expected", "CN, DE, … (ISO 3166-1)"));
        }
        Ok(Self {
            workspace,
            resolver,
            master,
            choices,
            chosen_lots: BTreeSet::new(),
            products: BTreeMap::new(),
            names: BTreeMap::new(),
            created: BTreeMap::new(),
            new_lot_subjects: BTreeSet::new(),
            plan: GoodsPlan::new(language),
        })
    }

    /// Plans the goods that the events in `file` name. Processing comes last, since its inputs may be new lots.
    pub(super) fn plan(mut self, log: &EventLog, file: &BTreeSet<Subject>) -> Result<GoodsPlan> {
        let named = totals::named_by(log, file);
        let mut new_lots = Vec::new();
        let lots = named.iter().filter_map(|named| named.goods.lot.as_deref());
        let names = lots.filter_map(|lot| lot.product_key().cloned().zip(lot.product_name.clone()));
        self.names = names.collect();
        for lot in totals::lots(log, &named) {
            match self.resolver.lot(lot.name)? {
                Some(subject) => self.update_lot(&lot, subject)?,
                None => new_lots.extend(self.create_lot(&lot)?),
            }
        }
        self.add_goods_without_lot(log, &named)?;
        let containers = log
            .events
            .iter()
            .filter(|event| event.is_containment() && file.contains(&event.subject));
        let containers: BTreeSet<&String> = containers
            .filter_map(|event| Some(&event.parent.as_ref()?.id))
            .collect();
        self.plan.containers = saturating_u32(containers.len() as u64);
        let runs = processing::runs(&mut self, log, &new_lots)?;
        self.plan.check(self.workspace, &new_lots, runs)?;
        Ok(self.plan)
    }

    pub(super) fn place(&self, event: &Event) -> Place {
        match &event.place {
            Some(id) => self.master.place(id),
            None => places::unlisted_place(&i18n::translate(self.plan.language, "mapping.no-place", &[]), None),
        }
    }

    /// The stored name, or else that in the events or their header, or else the GTIN or article number.
    fn product_name(&self, name: &LotName) -> String {
        let stored = self.resolver.products(name).first();
        let stored = stored.map(|(_, row)| in_language(&row.name, self.plan.language));
        let stated = name
            .product_key()
            .and_then(|key| self.names.get(key))
            .map(String::as_str);
        let stated = stated.or(self.master.product_name(&name.id, name.gtin.as_ref()));
        let text = stored.or(stated).map(|text| text.chars().take(200).collect::<String>());
        let code = name.gtin.as_ref().map(|gtin| format!("GTIN {gtin}"));
        text.or(code).or(name.article.clone()).unwrap_or_default()
    }

    /// Why we can have no product for this lot.
    fn product_problem(&self, name: &LotName) -> Option<Reason> {
        let us = Some(self.workspace.party());
        match self.resolver.products(name).first() {
            Some((product, _)) => (product.owner() != us).then_some("mapping.other-firm"),
            None if name.product_key().is_none() => Some("mapping.no-gtin"),
            None => (name.gtin.iter().any(|gtin| Gtin::parse(gtin).is_err())).then_some("mapping.bad-gtin"),
        }
    }

    /// Our product of a lot that has no [`Self::product_problem`]; a new one is counted in `unit`.
    fn product(&mut self, name: &LotName, unit: Unit) -> Result<Product> {
        let key = name.product_key().cloned().unwrap_or_default();
        if let Some(known) = self.products.get(&key) {
            return Ok(known.clone());
        }
        let label = self.product_name(name);
        // A product whose import was undone counts as new, and is revived below.
        if let Some(article) = &name.article
            && let Some((product, _)) = self.resolver.with_article(article)
            && marks::is_removed(self.workspace, product)?
        {
            self.resolver.forget_article(article);
        }
        let (subject, unit) = match self.resolver.products(name).first() {
            Some((subject, row)) => {
                self.plan.add_line("product", Matched, &row.number, &label);
                (
                    subject.clone(),
                    row.quantity.as_ref().map_or(unit, |quantity| quantity.unit),
                )
            }
            None => {
                // The article number becomes the product's number, unless another product has it.
                let article = name.article.as_ref();
                let number = article.filter(|article| self.resolver.with_article(article).is_none());
                let number = number.unwrap_or(&key).clone();
                let subject = SubjectType::Product.subject(&self.workspace.party(), &number);
                let line = self.plan.add_line("product", New, &number, &label);
                let product = ProductDefined {
                    number,
                    gtin: name.gtin.clone(),
                    name: LocalText::in_all_languages(&label),
                    description: None,
                    unit,
                    net_grams: None,
                    hs: None,
                    tariff: None,
                    brought: None,
                };
                let mut payload = Payload::ProductDefined(product);
                if let Ok(subject) = &subject
                    && marks::is_removed(self.workspace, subject)?
                {
                    marks::revive(
                        versions::next_amendment(&versions::load(self.workspace, subject)?)?,
                        &mut payload,
                    );
                }
                self.plan.steps.push(Step::new(payload, line));
                (subject.map_err(|_| ErrorCode::BadSubject.with("value", &key))?, unit)
            }
        };
        let product = Product {
            subject,
            name: label,
            unit,
        };
        self.products.insert(key, product.clone());
        Ok(product)
    }

    /// The origin that the events or their header give a lot.
    fn stated_origin(&self, name: &LotName) -> Option<String> {
        let stated = self.master.of_goods(&name.id, name.gtin.as_ref(), "countryOfOrigin");
        name.origin.as_deref().or(stated).and_then(countries::parse_exact)
    }

    /// The origin of a lot whose events state none: the user's choice, or else the product's origin with a remark.
    fn other_origin(&self, lot: &LotTotals<'_>) -> Result<Option<(String, Option<Reason>)>> {
        let Some(key) = lot.name.product_key() else {
            return Ok(None);
        };
        if let Some(chosen) = choice(&self.choices, "origin", key).and_then(countries::parse_exact) {
            return Ok(Some((chosen, None)));
        }
        let origin = match self.resolver.products(lot.name).first() {
            Some((product, _)) => Origin::decide(&self.resolver.pending, product, None)?,
            None => Origin::Unknown,
        };
        Ok(match origin {
            Origin::OfProduct(country) => Some((country, Some("mapping.origin-of-product"))),
            _ => None,
        })
    }

    /// The number and subject for a new lot: the events' number, or else that number qualified by the product, since
    /// lots of two products may share one. `None` if neither can be used.
    fn free_number(&self, lookups: &Lookups, name: &LotName) -> Option<(String, Subject)> {
        let numbers = [name.number.clone(), qualified_number(&name.number, name.product_key()?)];
        numbers.into_iter().find_map(|number| {
            let subject = SubjectType::Lot.subject(&self.workspace.party(), &number).ok()?;
            let is_free =
                !self.new_lot_subjects.contains(&subject) && lookups.value(self.resolver.lot_state(&subject)).is_none();
            is_free.then_some((number, subject))
        })
    }

    /// Plans a lot that the ledger lacks. `None` if it is skipped; its line then says why.
    fn create_lot(&mut self, lot: &LotTotals<'_>) -> Result<Option<NewLot>> {
        let name = lot.name;
        let label = self.product_name(lot.name);
        let key = name.product_key().cloned().unwrap_or_default();
        let line = self.plan.add_line("lot", Skipped, &name.number, &label);
        self.plan.lines[line].quantity.clone_from(&lot.quantity);
        let quantity = lot.quantity.as_ref().filter(|quantity| quantity.value > 0);
        let free = Lookups::run(|lookups| self.free_number(lookups, name))?;
        let (first, quantity, (number, subject)) = match (self.product_problem(name), lot.first, quantity, free) {
            (None, Some(first), Some(quantity), Some(free)) => (first, quantity, free),
            (Some(problem), ..) => return Ok(self.plan.skip(line, problem)),
            (_, None, ..) if lot.retraction.is_some() => return Ok(self.plan.skip(line, "mapping.retracted")),
            (_, None, ..) => return Ok(self.plan.skip(line, "mapping.only-seen")),
            (_, _, None, _) => return Ok(self.plan.skip(line, "mapping.no-quantity")),
            (.., None) => return Ok(self.plan.skip(line, "mapping.number-taken")),
        };
        let place = self.place(first);
        let stated = self.stated_origin(name).map(|origin| (origin, None));
        self.plan.lines[line].option = stated.is_none().then(|| format!("origin.{key}"));
        let found = if stated.is_some() {
            stated
        } else {
            self.other_origin(lot)?
        };
        let (origin, remark) = found.unzip();
        // A lot that we make may still come from a processing, which needs no origin. A bought-in one cannot.
        if origin.is_none() && lot.is_bought_in {
            return Ok(self.plan.skip(line, "mapping.no-origin"));
        }
        let product = self.product(name, quantity.unit)?;
        let Some(amount) = amount_in(quantity, product.unit) else {
            return Ok(self.plan.skip(line, "mapping.other-unit"));
        };
        let quantity = Quantity::from_millionths(amount, product.unit);
        let shown = &mut self.plan.lines[line];
        shown.state = New;
        shown.number.clone_from(&number);
        shown.origin.clone_from(&origin);
        if let Some(remark) = remark.flatten() {
            self.plan.remark(line, remark, "");
        }
        if number != name.number {
            self.plan.remark(line, "mapping.renumbered", &name.number);
        }
        let serials = self.new_serials(lot)?;
        self.add_series(lot, &subject, serials, (&product.name, product.unit), Some(line));
        self.new_lot_subjects.insert(subject.clone());
        self.created.insert(name.id.clone(), (subject.clone(), product.unit));
        Ok(Some(NewLot {
            id: name.id.clone(),
            subject,
            line,
            transformations: lot.transformations.iter().copied().cloned().collect(),
            // The event that receives or uses goods tells nothing of their making.
            unstated: Stocktaking {
                day: lot.is_bought_in,
                place: lot.is_bought_in || first.place.is_none(),
            },
            made: LotMade {
                number,
                product: product.subject,
                quantity,
                net_grams: None,
                place: Some(place),
                at: Some(first.at.clone()),
                counted: None,
                origin: origin.unwrap_or_default(),
                maker: None,
                serials: None,
                brought: None,
            },
        }))
    }

    /// Corrects a lot that an earlier import made and nobody has corrected since. Any other stays as it is.
    fn update_lot(&mut self, lot: &LotTotals<'_>, subject: Subject) -> Result<()> {
        let Some(state) = self.resolver.lot_state(&subject)? else {
            return Ok(());
        };
        let label = self.product_name(lot.name);
        let made = Quantity::from_millionths(state.made, state.unit);
        let line = (self.plan).add_line("lot", Matched, &Row::from_subject(&subject).number, &label);
        self.plan.lines[line].quantity = Some(made).filter(|_| !state.void);
        if state.void && lot.first.is_some() {
            self.plan.skip(line, "mapping.void");
        }
        if state.void || subject.owner() != Some(self.workspace.party()) {
            return Ok(());
        }
        let serials = self.new_serials(lot)?;
        self.remark_on_retracted_serials(lot, line)?;
        let is_managed = steps::is_managed(self.workspace, &subject, &state)?;
        // A lot holds at least as many pieces as it has serial numbers, old and new.
        let units = pieces(
            serials
                .len()
                .saturating_add(usize::try_from(state.serials()).unwrap_or_default()),
        );
        let quantity = larger(lot.quantity.clone(), Some(units).filter(|_| !lot.serials.is_empty()));
        let amount = quantity.and_then(|quantity| amount_in(&quantity, state.unit));
        let amount = amount.filter(|amount| *amount > 0);
        // Earlier events do not name a lot that the user numbered, so a smaller total is only a part of the lot.
        let is_partial = self.chosen_lots.contains(&lot.name.id) && amount < Some(state.made);
        match (lot.first, amount.filter(|_| !is_partial), lot.retraction) {
            // The events give another quantity or an earlier time.
            (Some(first), Some(amount), _) if is_managed && (amount != state.made || first.at.time < state.at) => {
                let quantity = Quantity::from_millionths(amount, state.unit);
                self.correct(line, &subject, &state, Some((quantity, first)));
            }
            // A quantity entered by hand stays. Receipts need not cover a whole bought-in lot, so it gets no remark.
            (Some(_), Some(amount), _) if amount != state.made && !lot.is_bought_in => {
                let stated = Quantity::from_millionths(amount, state.unit).to_string();
                let number = stated.split(' ').next().unwrap_or_default();
                self.plan.remark(line, "mapping.differs", number);
            }
            // All its events are retracted as never having happened, so it is voided.
            (None, _, Some(Retraction::DidNotOccur)) if is_managed => self.correct(line, &subject, &state, None),
            // A corrective event may still follow, or the lot is not managed.
            (None, _, Some(_)) => self.plan.remark(line, "mapping.kept", ""),
            _ => {}
        }
        self.add_series(lot, &subject, serials, (&label, state.unit), None);
        Ok(())
    }

    /// Serial numbers that are issued stay, although their events are retracted.
    fn remark_on_retracted_serials(&mut self, lot: &LotTotals<'_>, line: usize) -> Result<()> {
        let mut kept = Vec::new();
        for serial in &lot.retracted_serials {
            if self.resolver.lot_of_unit(lot.name, serial)?.is_some() {
                kept.push((*serial).clone());
            }
        }
        if !kept.is_empty() {
            self.plan.remark(
                line,
                "mapping.serials-kept",
                &formats::table::join_names(kept.into_iter()),
            );
        }
        Ok(())
    }

    /// Corrects a lot to a quantity and its first event, or voids it.
    fn correct(&mut self, line: usize, lot: &Subject, state: &LotState, to: Option<(Quantity, &Event)>) {
        let (quantity, first) = to.unzip();
        let earlier_event = first.filter(|first| first.at.time < state.at);
        let (outcome, reason) = match quantity {
            Some(_) => (Changed, CorrectionReason::IncorrectEntry),
            None => (Voided, CorrectionReason::DidNotOccur),
        };
        let shown = &mut self.plan.lines[line];
        shown.state = outcome;
        shown.quantity.clone_from(&quantity);
        let correction = Corrected {
            about: lot.clone(),
            record: state.founded,
            origin: None,
            maker: None,
            reason,
            quantity,
            // An earlier event replaces only what the lot states; a lot from stocktaking has a time of counting.
            place: earlier_event
                .filter(|_| state.place.is_some())
                .map(|first| self.place(first)),
            at: earlier_event.filter(|_| !state.counted).map(|first| first.at.clone()),
            counted: earlier_event.filter(|_| state.counted).map(|first| first.at.clone()),
            note: i18n::translate(self.plan.language, "mapping.correction-note", &[]),
        };
        self.plan
            .steps
            .push(Step::new(Payload::GoodsCorrected(correction), line));
    }

    /// The serial numbers that no lot of the product has yet.
    fn new_serials(&mut self, lot: &LotTotals<'_>) -> Result<Vec<String>> {
        let mut new = Vec::new();
        for serial in &lot.serials {
            if self.resolver.lot_of_unit(lot.name, serial)?.is_none() {
                new.push((*serial).clone());
            }
        }
        // In numerical order, so that a range is recognised.
        new.order_by_key(String::len);
        Ok(new)
    }

    /// Plans the series of a lot's new serial numbers. `lot_line` is the line of the lot, if that is new too.
    fn add_series(
        &mut self,
        lot: &LotTotals<'_>,
        subject: &Subject,
        serials: Vec<String>,
        (product, unit): (&str, Unit),
        lot_line: Option<usize>,
    ) {
        if serials.is_empty() {
            return;
        }
        let line = (self.plan).add_line("serials", New, &Row::from_subject(subject).number, product);
        self.plan.lines[line].quantity = Some(pieces(serials.len()));
        if self.chosen_lots.contains(&lot.name.id) {
            self.plan.lines[line].option = lot.name.gtin.as_ref().map(|gtin| format!("lot.{gtin}"));
        }
        let is_counted_in_pieces = matches!(unit, Unit::H87 | Unit::PR | Unit::SET);
        if is_counted_in_pieces {
            self.plan.add_series(subject.clone(), serials, line, lot_line);
        } else {
            self.plan.skip(line, "supply-chain.piece-unit");
        }
    }

    /// Accounts for the goods that are in no lot, with one line for each product.
    fn add_goods_without_lot(&mut self, log: &EventLog, all_named: &[&Named]) -> Result<()> {
        let mut products = BTreeMap::<&String, (&Goods, Vec<Option<Quantity>>)>::new();
        for named in all_named.iter().copied().filter(|named| named.goods.lot.is_none()) {
            let is_container = named.goods.is_instance && named.goods.gtin.is_none();
            if is_container || self.resolver.lot_of(&named.goods)?.is_some() {
                continue;
            }
            let is_active = |event: usize| log.events.get(event).is_some_and(|event| event.retraction.is_none());
            let made = (named.mentions.iter()).filter(|mention| mention.role == Role::Made && is_active(mention.event));
            let key = named.goods.gtin.as_ref().unwrap_or(&named.goods.id);
            let (_, amounts) = products.entry(key).or_insert((named.goods.as_ref(), Vec::new()));
            amounts.extend(made.map(|mention| mention.quantity.clone()));
        }
        for (key, (goods, amounts)) in products {
            let name = LotName {
                id: goods.id.clone(),
                gtin: goods.gtin.clone(),
                ..LotName::default()
            };
            let label = self.product_name(&name);
            let problem = self.product_problem(&name);
            let is_known = !self.resolver.products(&name).is_empty() || self.products.contains_key(key);
            let total = amounts
                .into_iter()
                .reduce(|sum, more| combine(sum.as_ref(), more.as_ref(), 1));
            match (problem, total) {
                // Events made some: the product is created, and the user is asked for a lot number.
                (None, Some(total)) => {
                    self.product(&name, total.as_ref().map_or(Unit::H87, |total| total.unit))?;
                    let line = self.plan.add_line("lot", Skipped, "", &label);
                    let shown = &mut self.plan.lines[line];
                    shown.quantity = total;
                    shown.option = Some(format!("lot.{key}"));
                    self.plan.skip(line, "mapping.no-lot");
                }
                // Events only mention a product of ours, which is reported as matched.
                (None, None) if is_known => drop(self.product(&name, Unit::H87)?),
                (problem, _) => {
                    let line = self.plan.add_line("product", Skipped, key, &label);
                    self.plan.skip(line, problem.unwrap_or("mapping.only-seen"));
                }
            }
        }
        Ok(())
    }
}
