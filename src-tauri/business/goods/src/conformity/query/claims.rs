//! Collects the suppliers' claims of goods and of all their inputs, and finds the *gaps*: claims that a rule requires
//! and that are missing.
//!
//! A claim's figures are published and travel with the lot. Its details are sealed, and reach a customer only by mail.
//! There are three kinds: the *plots* of land on which a commodity grew, emissions, and packaging. A published *digest*
//! lets the customer check the mailed details.

use super::{day_of, rules};
use crate::conformity::claim_types::{
    ClaimedGoods, SupplierClaimGap, SupplierClaimKind, SupplierClaimLine, SupplierClaimSet, SupplierClaims,
    SupplierFigures,
};
use crate::conformity::types::ConformityRule;
use crate::publications::{self, Publication};
use crate::supply_chain::goods::{Goods, shipments_of};
use base::convert::saturating_u32;
use base::error::{ErrorCode, Result};
use ledger::{Hash, Party, Subject};
use node::Mail;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use systems::shared::annotation::Annotation;
use systems::shared::goods::{LocalText, PartyRef};
use systems::shared::reservation::expand;
use systems::{HasSubjectType, Payload, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::origins::nearest_origins;
use workspace::records::details::{self, Change, Details, Merge, MergeRules, parse_merged};
use workspace::records::shape::Shape;

/// The topic of the mail that takes sealed claims to a customer.
pub(crate) const MAIL_TOPIC: &str = "supply-chain.claims";
/// The most lots that are followed upstream from one lot.
const MAX_LOTS: usize = 5_000;

impl Publication for SupplierFigures {
    const TOPIC: &'static str = "claim";
    const MERGE: Merge = Merge::Latest;
    const TRAVELS: bool = true;
}

/// The hash of the sealed claims. It does not travel: in a customer's passport it would identify the supplier.
#[derive(PartialEq, Serialize, Deserialize)]
pub struct ClaimDigest {
    sha256: Hash,
    /// The hash of the plots' producers. `sha256` omits them, because earlier versions drop them before they compare.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    producers: Option<Hash>,
}

impl Publication for ClaimDigest {
    const TOPIC: &'static str = "claim-digest";
    const MERGE: Merge = Merge::Latest;
}

impl Details for SupplierClaimSet {
    const NAME: &'static str = "supplier_claims";
    const KIND: fn(Annotation) -> Payload = Payload::SupplyChainAnnotated;
    // Two computers' edits are joined kind by kind. A claim is one value, since a mixture would state what nobody
    // declared. The salt changes with each save, so its conflict is not reported.
    const MERGE: Merge = Merge::Custom(&MergeRules {
        changes: Some(publish_merged),
        ..MergeRules::of(Shape::Group(&[("salt", Shape::WithoutConflictReport(&Shape::Atomic))]))
    });
}

/// Publishes the figures and digest again after a merge, since those of neither computer match the merged claims.
fn publish_merged(workspace: &Workspace, about: &Subject, merged: &Value) -> Result<Vec<Change>> {
    let kinds = [
        SupplierClaimKind::Plots,
        SupplierClaimKind::Emissions,
        SupplierClaimKind::Packaging,
    ];
    changes(workspace, about, parse_merged(merged)?, &kinds)
}

/// The body of a mail: one part of the JSON text of [`SupplierClaims`], which may be larger than a mail.
#[derive(Serialize, Deserialize)]
pub(crate) struct ClaimsMail {
    pub(crate) lot: Subject,
    /// Of the whole text.
    pub(crate) sha256: Hash,
    pub(crate) part: usize,
    pub(crate) text: String,
}

impl SupplierFigures {
    pub fn kind(&self) -> SupplierClaimKind {
        match self {
            Self::Plots { .. } => SupplierClaimKind::Plots,
            Self::Emissions { .. } => SupplierClaimKind::Emissions,
            Self::Packaging { .. } => SupplierClaimKind::Packaging,
        }
    }
}

impl SupplierClaimKind {
    /// The key of its publication.
    pub fn key(self) -> &'static str {
        match self {
            Self::Plots => "plots",
            Self::Emissions => "emissions",
            Self::Packaging => "packaging",
        }
    }
}

impl SupplierClaimSet {
    pub fn figures(&self) -> Vec<SupplierFigures> {
        let plots = self.plots.as_ref().map(|claim| SupplierFigures::Plots {
            country: claim.country.clone(),
            count: saturating_u32(claim.plots.len() as u64),
            deforestation_free: claim.deforestation_free,
        });
        let emissions = self.emissions.as_ref().map(|claim| SupplierFigures::Emissions {
            direct: claim.direct,
            indirect: claim.indirect,
            default_values: claim.default_values,
        });
        let packaging = self.packaging.as_ref().map(|claim| SupplierFigures::Packaging {
            parts: claim.parts.clone(),
            within_limits: claim.within_limits,
        });
        [plots, emissions, packaging].into_iter().flatten().collect()
    }

    /// `None` if a text has no canonical form.
    pub fn digest(&self) -> Option<ClaimDigest> {
        let mut rest = self.clone();
        let plots = rest.plots.iter_mut().flat_map(|claim| &mut claim.plots);
        let names: Vec<String> = plots.map(|plot| plot.producer.take().unwrap_or_default()).collect();
        let producers = Hash::of(format!("{}\n{}", self.salt, names.join("\n")).as_bytes());
        Some(ClaimDigest {
            sha256: Hash::of(&ledger::canonical::to_bytes(&rest).ok()?),
            producers: names.iter().any(|name| !name.is_empty()).then_some(producers),
        })
    }

    /// Whether these claims match a published digest. Claims without producers match too, since an earlier version
    /// drops the producers when it passes claims on.
    pub fn has_digest_in(&self, published: &[ClaimDigest]) -> bool {
        self.digest().is_some_and(|own| {
            let mut same = published.iter().filter(|digest| digest.sha256 == own.sha256);
            same.any(|digest| own.producers.is_none() || digest.producers == own.producers)
        })
    }
}

/// A product or lot with its claims. For another firm's lot, these include the claims of all its inputs.
struct Node {
    goods: ClaimedGoods,
    claims: SupplierClaims,
    inputs: Vec<Subject>,
    /// Whether the supplier has mailed us its claims, and so has named the gaps itself.
    is_reported: bool,
}

/// The claims of goods and their inputs, and the gaps. `customers` is empty.
pub(crate) fn collect(workspace: &Workspace, subject: &Subject) -> Result<SupplierClaims> {
    let root = Goods::read(workspace, subject)?.subject;
    let mail = node::read_mail(&workspace.local_store, MAIL_TOPIC)?;
    let mut nodes = BTreeMap::new();
    let mut queue = VecDeque::from([root.clone()]);
    let mut all = SupplierClaims::default();
    while let Some(next) = queue.pop_front() {
        if nodes.contains_key(&next) {
            continue;
        }
        if nodes.len() >= MAX_LOTS {
            return Err(ErrorCode::ConformityTooMany.with("most", MAX_LOTS));
        }
        let node = read_node(workspace, &next, next != root, &mail)?;
        for line in &node.claims.lines {
            // Several lots may share a product, whose claims are listed once.
            let is_of_product = line
                .goods
                .subject
                .as_ref()
                .is_some_and(|goods| goods.is_a(SubjectType::Product));
            let is_same =
                |known: &SupplierClaimLine| known.goods.subject == line.goods.subject && known.figures == line.figures;
            if !is_of_product || !all.lines.iter().any(is_same) {
                all.lines.push(line.clone());
            }
        }
        queue.extend(node.inputs.iter().cloned());
        nodes.insert(next, node);
    }
    let (rules, choices) = rules::load(workspace)?;
    let today = day_of(workspace.clock.now());
    let (product, hs) = Goods::read(workspace, &root).map(|goods| (goods.product, goods.hs))?;
    for rule in &rules.pack.rules {
        let mut exemptions = choices.exemptions.iter();
        let is_exempt = exemptions.any(|one| one.rule == rule.id && one.product == product.as_str());
        if !is_exempt && rules.markets.contains(&rule.market) && rule.is_due(today) && rule.covers(hs.as_deref()) {
            // An input may fall under an earlier rule for the same claim than the goods that are made of it.
            let alike = rules
                .pack
                .rules
                .iter()
                .filter(|other| (&other.market, other.claim) == (&rule.market, rule.claim));
            let covers = |hs: Option<&str>| alike.clone().any(|other| other.is_due(today) && other.covers(hs));
            add_gaps(rule, &covers, &root, &nodes, &mut all.gaps);
        }
    }
    Ok(all)
}

/// Adds the claims that one rule requires and that are missing. Plots are required of the raw materials at the start of
/// each chain, emissions of the goods and their precursors, and packaging of the goods alone. An input without an HS
/// code may be a commodity, so it counts for plots.
fn add_gaps(
    rule: &ConformityRule,
    covers: &dyn Fn(Option<&str>) -> bool,
    root: &Subject,
    nodes: &BTreeMap<Subject, Node>,
    gaps: &mut Vec<SupplierClaimGap>,
) {
    // A product has no inputs, and plots differ from lot to lot.
    let is_asked = |kind: &SupplierClaimKind| *kind != SupplierClaimKind::Plots || !root.is_a(SubjectType::Product);
    let Some(kind) = rule.claim.filter(is_asked) else {
        return;
    };
    let is_relevant = |node: &Node| match kind {
        SupplierClaimKind::Plots => node.goods.hs.is_none() || covers(node.goods.hs.as_deref()),
        SupplierClaimKind::Emissions => covers(node.goods.hs.as_deref()),
        SupplierClaimKind::Packaging => false,
    };
    let mut seen = BTreeSet::from([root]);
    let mut queue = VecDeque::from([root]);
    while let Some(node) = queue.pop_front().and_then(|next| nodes.get(next)) {
        let has_kind = |line: &&SupplierClaimLine| line.figures.iter().any(|one| one.kind() == kind);
        let lines: Vec<&SupplierClaimLine> = node.claims.lines.iter().filter(has_kind).collect();
        // A line without a subject is about an input of another firm's goods, not about the goods themselves.
        let is_stated = lines.iter().any(|line| line.goods.subject.is_some());
        let inputs = node
            .inputs
            .iter()
            .filter(|one| nodes.get(*one).is_some_and(is_relevant));
        let inputs: Vec<&Subject> = inputs.collect();
        let mut is_missing = !is_stated;
        let mut unsent = false;
        if kind == SupplierClaimKind::Plots {
            // Goods with inputs need no plots of their own: the gap is reported at the inputs.
            is_missing = lines.is_empty() && inputs.is_empty();
            // Coordinates come only by mail, and so does the news of gaps among a supplier's inputs.
            let lacks_coordinates = lines.iter().any(|line| line.details.is_none());
            let may_hide_gaps = !lines.is_empty() && !is_stated && !node.is_reported;
            unsent = lacks_coordinates || may_hide_gaps;
        }
        let own = (is_missing || unsent).then(|| SupplierClaimGap {
            goods: node.goods.clone(),
            kind,
            unsent,
        });
        let reported = node.claims.gaps.iter().filter(|gap| gap.kind == kind).cloned();
        for gap in own.into_iter().chain(reported) {
            if !gaps.contains(&gap) {
                gaps.push(gap);
            }
        }
        // Plots that are stated for the goods themselves cover their inputs.
        if kind != SupplierClaimKind::Plots || !is_stated {
            queue.extend(inputs.into_iter().filter(|one| seen.insert(*one)));
        }
    }
}

fn read_node(workspace: &Workspace, subject: &Subject, is_input: bool, mail: &[Mail]) -> Result<Node> {
    let goods = Goods::read(workspace, subject)?;
    let named = |about: &Subject| ClaimedGoods {
        subject: Some(about.to_string()),
        number: if *about == goods.subject {
            goods.number.clone()
        } else {
            workspace::query::names::number_of(about)
        },
        name: goods.name.clone(),
        hs: goods.hs.clone(),
        is_input,
    };
    let mut node = Node {
        goods: named(subject),
        claims: SupplierClaims::default(),
        inputs: Vec::new(),
        is_reported: false,
    };
    if subject.owner() != Some(workspace.party()) {
        add_foreign(workspace, &goods, mail, &mut node)?;
        return Ok(node);
    }
    for about in goods.with_product() {
        let details: Option<SupplierClaimSet> = details::read(workspace, about)?;
        let figures: Vec<SupplierFigures> = match &details {
            Some(set) => set.figures(),
            None => publications::read::<SupplierFigures>(workspace, about)?
                .into_values()
                .collect(),
        };
        if !figures.is_empty() {
            let goods = named(about);
            node.claims.lines.push(SupplierClaimLine {
                goods,
                figures,
                details,
            });
        }
    }
    if let Some(state) = workspace.pending().entry(subject)?.map(|entry| entry.state)
        && matches!(&*state, systems::State::Lot(lot) if lot.has_inputs())
    {
        node.inputs = expand(&state, |one| workspace.confirmed_state(one))?.links;
        node.inputs.retain(|link| link.is_a(SubjectType::Lot));
    }
    Ok(node)
}

/// An input of another firm's goods. It has no subject of its own, so it bears the number of those goods.
fn input_of(goods: &ClaimedGoods, name: LocalText, hs: Option<String>) -> ClaimedGoods {
    ClaimedGoods {
        subject: None,
        number: goods.number.clone(),
        name,
        hs,
        is_input: true,
    }
}

/// What another firm has published of its goods and their inputs.
struct PublishedClaims {
    figures: Vec<(ClaimedGoods, SupplierFigures)>,
    /// The digests of the goods themselves. Those of inputs do not travel.
    digests: Vec<ClaimDigest>,
}

fn read_published(workspace: &Workspace, goods: &Goods, own: &ClaimedGoods) -> Result<PublishedClaims> {
    let mut published = Vec::new();
    let mut digests = Vec::new();
    for attested in goods.disclosed.iter().flat_map(|facts| &facts.publications) {
        // Tier 0 is the goods' own product, and a higher tier an input.
        let about = match attested.material.as_ref().filter(|material| material.tier > 0) {
            Some(material) => input_of(own, material.name.clone().unwrap_or_default(), material.hs.clone()),
            None => own.clone(),
        };
        published.extend(publications::attested::<SupplierFigures>(attested).map(|(_, figures)| (about, figures)));
        if attested.material.is_none() {
            digests.extend(publications::attested::<ClaimDigest>(attested).map(|(_, digest)| digest));
        }
    }
    if goods.disclosed.is_none() {
        let origins = nearest_origins(workspace, &goods.subject, usize::MAX)?;
        for about in std::iter::once(&goods.subject).chain(&origins) {
            let mut named = own.clone();
            if goods.with_product().any(|one| one == about) {
                digests.extend(publications::read::<ClaimDigest>(workspace, about)?.into_values());
            } else {
                named = input_of(own, LocalText::default(), Goods::read(workspace, about)?.hs);
            }
            let figures = publications::read::<SupplierFigures>(workspace, about)?.into_values();
            published.extend(figures.map(|figures| (named.clone(), figures)));
        }
    }
    Ok(PublishedClaims {
        figures: published,
        digests,
    })
}

/// Adds the claims of another firm's goods. A mailed claim counts only if it agrees with what is published.
fn add_foreign(workspace: &Workspace, goods: &Goods, mail: &[Mail], node: &mut Node) -> Result<()> {
    let own = node.goods.clone();
    let mut published = read_published(workspace, goods, &own)?;
    let received = received(workspace, &goods.subject, mail)?;
    node.is_reported = received.is_some();
    let received = received.unwrap_or_default();
    for line in received.lines {
        let Some(set) = line.details else { continue };
        let figures = set.figures();
        let is_input = line.goods.is_input;
        let is_published = |sent: &SupplierFigures| published.figures.iter().any(|(_, known)| known == sent);
        // An input's digest does not travel, so only its figures can be compared.
        if figures.iter().all(is_published) && (is_input || set.has_digest_in(&published.digests)) {
            node.claims.lines.push(SupplierClaimLine {
                goods: if is_input {
                    input_of(&own, line.goods.name, line.goods.hs)
                } else {
                    own.clone()
                },
                figures,
                details: Some(set),
            });
        }
    }
    // Only the supplier sees the gaps among its inputs. Those of the goods themselves are found by `add_gaps`.
    for gap in received.gaps.into_iter().filter(|gap| gap.goods.is_input) {
        let goods = input_of(&own, gap.goods.name, gap.goods.hs);
        node.claims.gaps.push(SupplierClaimGap { goods, ..gap });
    }
    // Published figures that no mailed claim covers are listed without details.
    let lines = &mut node.claims.lines;
    published.figures.retain(|(about, figures)| {
        let is_alike = |line: &SupplierClaimLine| line.goods.subject == about.subject && line.figures.contains(figures);
        !lines.iter().any(is_alike)
    });
    lines.extend(published.figures.into_iter().map(|(goods, figures)| SupplierClaimLine {
        goods,
        figures: vec![figures],
        details: None,
    }));
    Ok(())
}

/// The consignor and consignee of each shipment of a lot, where both have a key.
pub(crate) fn deliveries(workspace: &Workspace, lot: &Subject) -> Result<BTreeSet<(Party, Party)>> {
    let party = |who: &PartyRef| -> Result<Option<Party>> {
        Ok(match who {
            PartyRef::Party(party) => Some(*party),
            PartyRef::Partner(partner) => workspace
                .confirmed_state(partner)?
                .and_then(|state| state.linked_party()),
        })
    };
    let mut sides = BTreeSet::new();
    for shipment in shipments_of(workspace, lot)? {
        let state = workspace.confirmed_state(&shipment)?;
        if let Some(facts) = state.as_ref().and_then(|state| state.shipment()) {
            sides.extend(party(facts.consignor)?.zip(party(facts.consignee)?));
        }
    }
    Ok(sides)
}

/// The position of a text's newest mail, and its parts by number.
type Parts = (usize, BTreeMap<usize, String>);

/// The newest complete claims that were mailed to us about a lot. Any member can send mail, so only that of the lot's
/// owner, or of a firm that has shipped the lot to us, counts.
fn received(workspace: &Workspace, lot: &Subject, mail: &[Mail]) -> Result<Option<SupplierClaims>> {
    let us = workspace.party();
    let mut senders = None;
    let mut texts = BTreeMap::<(Party, Hash), Parts>::new();
    let about_lot = mail
        .iter()
        .filter(|one| one.to == us && one.body["lot"] == lot.as_str());
    for (order, one) in about_lot.enumerate() {
        if senders.is_none() {
            senders = Some(deliveries(workspace, lot)?);
        }
        let has_shipped = senders.as_ref().is_some_and(|all| all.contains(&(one.from, us)));
        if let Ok(body) = ClaimsMail::deserialize(&one.body)
            && (has_shipped || lot.owner() == Some(one.from))
        {
            let (newest, parts) = texts.entry((one.from, body.sha256)).or_default();
            *newest = order;
            parts.insert(body.part, body.text);
        }
    }
    let whole = texts.into_iter().filter_map(|((_, sha256), (order, parts))| {
        let text: String = parts.into_values().collect();
        (Hash::of(text.as_bytes()) == sha256).then_some((order, text))
    });
    Ok(whole.max().and_then(|(_, text)| serde_json::from_str(&text).ok()))
}

/// The records that seal claims, and publish their digest and the figures of these kinds.
pub fn changes(
    workspace: &Workspace,
    about: &Subject,
    mut set: SupplierClaimSet,
    kinds: &[SupplierClaimKind],
) -> Result<Vec<Change>> {
    // The salt keeps anyone from guessing the details from their public digest.
    set.salt = hex::encode(node::random::<16>()?);
    let figures = set.figures();
    let digest: Option<ClaimDigest> = set.digest().filter(|_| !figures.is_empty());
    let mut changes = Vec::new();
    for kind in kinds {
        let of_kind = figures.iter().find(|claim| claim.kind() == *kind);
        changes.push(publications::change(about, kind.key(), of_kind));
    }
    changes.push(publications::change(about, "", digest.as_ref()));
    changes.push(details::change(workspace, about, &set)?);
    Ok(changes)
}
