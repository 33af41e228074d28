//! Builds the upstream and downstream trace graph of goods from states and records.

pub mod calls;
pub mod types;

use crate::supply_chain::events::links::EventLinks;
use crate::supply_chain::lots::making;
use base::convert::saturating_u32;
use base::error::{ErrorCode, Result};
use base::sort::IndirectSort;
use ledger::{Hash, Subject};
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use systems::shared::goods::{PartyRef, Quantity, Unit};
use systems::shared::state_parts::StoredPlace;
use systems::{HasSubjectType, KindId, Payload, State, SubjectType};
use types::{SharedInput, Trace, TraceEdge, TraceFirm, TraceNode};
use workspace::open_ledger::Workspace;
use workspace::query::origins::nearest_origins;
use workspace::query::timeline::{self, DecodedRecord};
use workspace::query::{corrected, disclosed, names, rows};
use workspace::records::subjects::creating_record;

/// Maximum nodes in a graph: a full shipment, and as many again.
const MAX_NODES: usize = 1_000;

/// Returns the goods that the subject derives from, transitively: its lot, product and input lots. Excludes the subject
/// itself.
pub fn origins(workspace: &Workspace, subject: &Subject) -> Result<Vec<Subject>> {
    nearest_origins(workspace, subject, 2 * MAX_NODES)
}

/// Goods that one record moved from one subject to another.
struct Flow {
    from: Subject,
    to: Subject,
    quantity: Quantity,
    /// How many lots share the quantity.
    lots: usize,
    record: Hash,
}

const ONE_PIECE: Quantity = Quantity {
    value: 1,
    scale: 0,
    unit: Unit::H87,
};

/// Returns the flows that a record describes.
fn record_flows(decoded: &DecodedRecord) -> Vec<Flow> {
    let record = &decoded.stored.record;
    let flow = |from: &Subject, to: &Subject, quantity: &Quantity, lots| Flow {
        from: from.clone(),
        to: to.clone(),
        quantity: quantity.clone(),
        lots,
        record: record.id(),
    };
    match &decoded.payload {
        Payload::Processed(step) => {
            let made = step.outputs.iter();
            let made = made.filter_map(|output| SubjectType::Lot.subject(record.party(), &output.number).ok());
            let mut flows = Vec::new();
            for lot in made {
                let inputs = step.inputs.iter();
                flows.extend(inputs.map(|input| flow(&input.lot, &lot, &input.quantity, step.outputs.len())));
            }
            flows
        }
        Payload::SerialMade(made) => {
            let pieces = record
                .subjects()
                .iter()
                .filter(|subject| subject.is_a(SubjectType::Item));
            pieces.map(|piece| flow(&made.lot, piece, &ONE_PIECE, 1)).collect()
        }
        Payload::Packed(packed) => {
            let contents = packed.total_contents();
            contents
                .map(|content| flow(&content.subject, &packed.shipment, &content.quantity, 1))
                .collect()
        }
        _ => Vec::new(),
    }
}

/// Returns the flows one step upstream, towards the raw material.
fn incoming_flows(workspace: &Workspace, subject: &Subject) -> Result<Vec<Flow>> {
    let records = match subject.subject_type() {
        SubjectType::Shipment => timeline::history_of_kinds(workspace, subject, &[KindId::Packed])?,
        SubjectType::Lot | SubjectType::Item
            if !workspace
                .confirmed_state(subject)?
                .is_some_and(|state| state.is_vacant()) =>
        {
            let founding = workspace.node.creation(subject)?;
            Vec::from_iter(founding.map(|one| timeline::decode_whole(workspace, one)).transpose()?)
        }
        _ => Vec::new(),
    };
    let flows = records.iter().flat_map(record_flows);
    Ok(flows.filter(|flow| flow.to == *subject).collect())
}

/// Returns the flows one step downstream, towards the buyer. A lot's serialised items are too many to draw, so they are
/// counted towards their shipments.
fn outgoing_flows(workspace: &Workspace, subject: &Subject) -> Result<Vec<Flow>> {
    const USES: [KindId; 4] = [
        KindId::Processed,
        KindId::InputsReserved,
        KindId::Packed,
        KindId::PackingReserved,
    ];
    if !matches!(subject.subject_type(), SubjectType::Lot | SubjectType::Item) {
        return Ok(Vec::new());
    }
    if workspace.node.disclosed_goods(subject)?.is_some() {
        return flows_of_withheld(workspace, subject);
    }
    let records = timeline::history_of_kinds(workspace, subject, &USES)?;
    let flows = records.iter().flat_map(record_flows);
    let mut flows: Vec<Flow> = flows.filter(|flow| flow.from == *subject).collect();
    if matches!(workspace.confirmed_state(subject)?.as_deref(), Some(State::Lot(lot)) if lot.items > 0) {
        flows.extend(flows_of_items(workspace, subject)?.into_iter().map(|flow| Flow {
            from: subject.clone(),
            ..flow
        }));
    }
    Ok(flows)
}

/// Returns the flows from a lot's items to their shipments. Each item is read only if the index is behind.
fn flows_of_items(workspace: &Workspace, lot: &Subject) -> Result<Vec<Flow>> {
    let mut flows = Vec::new();
    if rows::catch_up(workspace) {
        let items = BTreeSet::from_iter(workspace.node.derived_from(lot)?);
        for shipment in workspace.node.shipments_of_items(lot)? {
            let packed = incoming_flows(workspace, &shipment)?.into_iter();
            flows.extend(packed.filter(|flow| flow.from.is_a(SubjectType::Item) && items.contains(&flow.from)));
        }
        return Ok(flows);
    }
    let made = timeline::history_of_kinds(workspace, lot, &[KindId::SerialMade])?;
    for flow in made.iter().flat_map(record_flows) {
        flows.extend(outgoing_flows(workspace, &flow.to)?);
    }
    Ok(flows)
}

/// Returns the flows out of withheld goods, which are found in the records of the shipments and lots that we read.
fn flows_of_withheld(workspace: &Workspace, subject: &Subject) -> Result<Vec<Flow>> {
    let mut sources = BTreeSet::from([subject.clone()]);
    let mut targets = BTreeSet::new();
    for derived in workspace.node.derived_from(subject)? {
        if derived.is_a(SubjectType::Item) {
            targets.extend(workspace.node.derived_from(&derived)?);
            sources.insert(derived);
        } else {
            targets.insert(derived);
        }
    }
    let mut flows = Vec::new();
    for target in &targets {
        let ours = incoming_flows(workspace, target)?.into_iter();
        flows.extend(ours.filter(|flow| sources.contains(&flow.from)).map(|flow| Flow {
            from: subject.clone(),
            ..flow
        }));
    }
    Ok(flows)
}

/// Returns the shipments that a lot or item was packed into.
pub fn shipments_containing(workspace: &Workspace, goods: &Subject) -> Result<BTreeSet<Subject>> {
    let targets = outgoing_flows(workspace, goods)?.into_iter().map(|flow| flow.to);
    Ok(targets.filter(|target| target.is_a(SubjectType::Shipment)).collect())
}

/// Upstream is towards the raw material, and downstream towards the buyer.
#[derive(Clone, Copy)]
enum Direction {
    Upstream,
    Downstream,
}

struct Graph<'a> {
    workspace: &'a Workspace,
    /// Each subject's distance from the start, negative upstream.
    steps: BTreeMap<Subject, i32>,
    /// The sum of all flows between two subjects.
    edges: BTreeMap<(Subject, Subject), Flow>,
    events: &'a EventLinks,
    /// The edges that only EPCIS events give, each with its event.
    event_edges: BTreeMap<(Subject, Subject), Subject>,
    limit: usize,
    truncated: bool,
}

impl Graph<'_> {
    fn add(&mut self, flow: Flow) {
        let ends = (flow.from.clone(), flow.to.clone());
        if let Some(sum) = self.edges.get_mut(&ends) {
            let unit = sum.quantity.unit;
            let total = sum
                .quantity
                .millionths_in(unit)
                .saturating_add(flow.quantity.millionths_in(unit));
            sum.quantity = Quantity::from_millionths(total, unit);
        } else {
            self.edges.insert(ends, flow);
        }
    }

    /// Queues a subject that is new; false if the graph has no place for it.
    fn visit(&mut self, subject: &Subject, step: i32, queue: &mut VecDeque<(Subject, i32)>) -> bool {
        if !self.steps.contains_key(subject) {
            if self.steps.len() >= self.limit {
                self.truncated = true;
                return false;
            }
            self.steps.insert(subject.clone(), step);
            queue.push_back((subject.clone(), step));
        }
        true
    }

    /// Walks breadth-first along the flows of records and the links of EPCIS events.
    fn walk(&mut self, starts: &BTreeSet<Subject>, direction: Direction) -> Result<()> {
        let is_upstream = matches!(direction, Direction::Upstream);
        let mut queue = VecDeque::from_iter(starts.iter().map(|start| (start.clone(), 0)));
        let flows_of = if is_upstream { incoming_flows } else { outgoing_flows };
        while let Some((subject, step)) = queue.pop_front() {
            let next_step = if is_upstream { step - 1 } else { step + 1 };
            for flow in flows_of(self.workspace, &subject)? {
                let neighbour = if is_upstream { &flow.from } else { &flow.to };
                if self.visit(neighbour, next_step, &mut queue) {
                    self.add(flow);
                }
            }
            let events = self.events;
            let links = if is_upstream {
                events.inputs(&subject)
            } else {
                events.outputs(&subject)
            };
            for link in links {
                let neighbour = if is_upstream { &link.from } else { &link.to };
                if self.visit(neighbour, next_step, &mut queue) {
                    self.event_edges
                        .insert((link.from.clone(), link.to.clone()), link.event.clone());
                }
            }
        }
        Ok(())
    }
}

fn trace_firm(workspace: &Workspace, who: &PartyRef) -> Result<TraceFirm> {
    Ok(TraceFirm {
        id: names::id_of(who),
        name: names::display_name(workspace, who)?,
    })
}

fn country_of(place: &StoredPlace) -> Option<String> {
    place.locode.as_deref()?.get(..2).map(str::to_owned)
}

fn trace_node(workspace: &Workspace, subject: &Subject, step: i32) -> Result<TraceNode> {
    let mut node = TraceNode {
        row: names::row(workspace, subject)?,
        step,
        firm: None,
        sender: None,
        country: None,
        day: None,
    };
    let (time, origin, place) = match workspace.confirmed_state(subject)?.as_deref() {
        Some(State::Lot(lot)) => (lot.at, lot.origin.clone(), lot.place.as_ref().and_then(country_of)),
        Some(State::Serial(item)) => (item.at, None, country_of(&item.place)),
        Some(State::Shipment(shipment)) => {
            let transport = node.row.transport.as_ref();
            let named = transport.and_then(|transport| transport.destination.country.clone());
            node.country = named.or_else(|| country_of(&shipment.destination));
            node.day = transport.map(|transport| transport.date.clone());
            node.firm = Some(trace_firm(workspace, &shipment.consignee)?);
            node.sender = Some(trace_firm(workspace, &shipment.consignor)?);
            return Ok(node);
        }
        _ => return Ok(node),
    };
    let founding = workspace.node.creation(subject)?;
    let founding = Vec::from_iter(founding.map(|stored| timeline::decode(workspace, stored)).transpose()?);
    let founding = corrected::apply(workspace, founding)?
        .pop()
        .map(|decoded| decoded.payload);
    let pending = workspace.pending();
    let is_maker_unknown = making::is_maker_unknown(&pending, subject)?;
    let maker = making::maker(subject, founding.as_ref()).filter(|_| !is_maker_unknown);
    node.firm = maker.as_ref().map(|maker| trace_firm(workspace, maker)).transpose()?;
    if let (Some(firm), Some(goods)) = (&mut node.firm, disclosed::view(workspace, subject)?) {
        firm.name = goods.maker;
    }
    let day = match &founding {
        Some(Payload::SerialMade(made)) => Some(making::local_day(Some(&made.at), time)),
        _ if subject.is_a(SubjectType::Item) => Some(making::local_day(None, time)),
        _ => making::stated_day(&pending, subject)?,
    };
    node.day = day.map(|day| day.to_string());
    let named = match &founding {
        Some(Payload::Processed(step)) => step.place.country.clone(),
        Some(Payload::SerialMade(made)) => made.place.country.clone(),
        _ => None,
    };
    node.country = origin.or(place).or(named);
    Ok(node)
}

fn trace_edge(flow: Flow) -> TraceEdge {
    let shared = (flow.lots > 1).then(|| SharedInput {
        quantity: flow.quantity.clone(),
        lots: saturating_u32(flow.lots as u64),
    });
    TraceEdge {
        from: flow.from,
        to: flow.to,
        quantity: shared.is_none().then_some(flow.quantity),
        shared,
        record: flow.record.to_string(),
    }
}

/// Returns the graph around subjects in both directions, with all its nodes if `is_whole`.
pub(crate) fn trace(workspace: &Workspace, first: &Subject, others: &[Subject], is_whole: bool) -> Result<Trace> {
    let mut starts = BTreeSet::new();
    for subject in others.iter().chain([first]) {
        if workspace.node.entry(subject)?.is_none() && workspace.node.disclosed_goods(subject)?.is_none() {
            return Err(ErrorCode::UnknownSubject.at("subject").with("value", subject));
        }
        starts.insert(subject.clone());
    }
    let events = EventLinks::load(workspace)?;
    let mut graph = Graph {
        workspace,
        events: &events,
        event_edges: BTreeMap::new(),
        steps: starts.iter().map(|start| (start.clone(), 0)).collect(),
        edges: BTreeMap::new(),
        limit: if is_whole { usize::MAX } else { MAX_NODES },
        truncated: false,
    };
    graph.walk(&starts, Direction::Upstream)?;
    graph.walk(&starts, Direction::Downstream)?;
    let mut nodes = Vec::with_capacity(graph.steps.len());
    for (subject, step) in &graph.steps {
        nodes.push(trace_node(workspace, subject, *step)?);
    }
    nodes.order_by(|a, b| a.step.cmp(&b.step).then_with(|| a.row.subject.cmp(&b.row.subject)));
    let mut edges: Vec<TraceEdge> = graph.edges.into_values().map(trace_edge).collect();
    for ((from, to), event) in graph.event_edges {
        edges.extend(creating_record(workspace, &event)?.map(|record| TraceEdge {
            from,
            to,
            quantity: None,
            shared: None,
            record: record.id().to_string(),
        }));
    }
    Ok(Trace {
        nodes,
        edges,
        cut: graph.truncated,
    })
}
