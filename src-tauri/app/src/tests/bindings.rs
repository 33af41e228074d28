//! Generates the UI's types and the reference of calls from the calls' declarations, and fails when a committed file
//! differs. `SEALROAD_WRITE_BINDINGS=1 cargo xtask test app bindings` rewrites them.

use std::any::TypeId;
use std::collections::BTreeSet;
use std::path::PathBuf;
use systems::shared::money::{Money, Prices};
use ts_rs::{Config, TS, TypeVisitor};
use workspace::call::{Catalogue, call_name};

const GENERATED_HEADER: &str = "// Written by `cargo xtask test app bindings` from the Rust types; do not edit.\n";

/// Hand-written types for the report of `sealroad verify --json`, since `ledger` has no TypeScript bindings.
const MANUAL_TYPES: [&str; 2] = [
    "export type VerifyCheck = { name: string, passed: boolean, reason: string | null, };",
    "export type VerifyReport = { verdict: \"accepted\" | \"consistent\" | \"refused\" | \"unreadable\", \
network: string | null, as_of: { height: number, time: string } | null, first_failed: string | null, \
checks: Array<VerifyCheck>, not_proved: Array<string>, };",
];

const REFERENCE_HEADER: &str = "\
<!-- Written by `cargo xtask test app bindings` from the declarations of the calls; do not edit. -->

# Calls

Every call of the [HTTP API](http-api.md), by the module that declares it. A member that has a `?` or may be `null` \
can be left out. The types are defined in `ui/src/api/generated/index.ts`.
";

struct Declaration {
    /// Its crate and folder: `trade/invoicing`.
    module: String,
    name: String,
    docs: String,
    /// TypeScript with comments, without the braces.
    members: String,
    reply: String,
}

struct Api {
    config: Config,
    seen: BTreeSet<TypeId>,
    types: Vec<String>,
    calls: Vec<Declaration>,
}

impl TypeVisitor for Api {
    fn visit<T: TS + 'static + ?Sized>(&mut self) {
        if T::output_path().is_none() || !self.seen.insert(TypeId::of::<T>()) {
            return;
        }
        self.types.push(format!("export {}", T::decl(&self.config)));
        T::visit_dependencies(self);
    }
}

impl Catalogue for Api {
    fn add<Request: TS + 'static, Reply: TS + 'static>(&mut self, module: &str, function: &str, docs: &[&str]) {
        Request::visit_dependencies(self);
        self.visit::<Reply>();
        Reply::visit_generics(self);
        let object = Request::inline(&self.config);
        // A request without members is a `Record` of nothing.
        let members = object.strip_prefix('{').and_then(|rest| rest.strip_suffix('}'));
        self.calls.push(Declaration {
            module: module.trim_end_matches("::calls").replace("::", "/"),
            name: call_name(function),
            docs: docs.concat().trim().to_owned(),
            members: members.unwrap_or(" ").to_owned(),
            reply: Reply::name(&self.config),
        });
    }
}

impl Api {
    fn collect() -> Self {
        let mut api = Self {
            config: Config::default().with_large_int("number"),
            seen: BTreeSet::new(),
            types: MANUAL_TYPES.map(str::to_owned).to_vec(),
            calls: Vec::new(),
        };
        crate::dispatch::bindings::describe(&mut api);
        api.visit::<base::error::UserError>();
        // Types of private fields.
        api.visit::<Prices>();
        api.visit::<Money>();
        api.visit::<customs::cases::types::DeclarationDetails>();
        api
    }

    /// The bindings file, sorted by type name.
    fn typescript(&self) -> String {
        let mut requests = String::new();
        let mut replies = String::new();
        for call in &self.calls {
            requests += &format!("\n| {{ \"call\": \"{}\",{}}}", call.name, call.members);
            replies += &format!("\"{}\": {},\n", call.name, call.reply);
        }
        // The JSON type is declared twice: for a value and for a map of values.
        let mut types = BTreeSet::from_iter(self.types.clone());
        types.insert(format!("export type Call ={requests};"));
        types.insert(format!("export type Replies = {{\n{replies}}};"));
        format!("{GENERATED_HEADER}\n{}\n", Vec::from_iter(types).join("\n\n"))
    }

    fn reference(&self) -> String {
        let mut page = REFERENCE_HEADER.to_owned();
        for calls in self.calls.chunk_by(|a, b| a.module == b.module) {
            page += &format!("\n## {}\n", calls[0].module);
            for call in calls {
                page += &format!("\n### `{}`\n\n{}\n\n", call.name, call.docs);
                for member in call.members.split("/**").filter(|member| !member.trim().is_empty()) {
                    let (docs, member) = member.split_once("*/").expect("every member has a comment");
                    let docs = docs.replace("\n *", "");
                    page += &format!("- `{}` {}\n", member.trim().trim_end_matches(','), docs.trim());
                }
                page += &format!("- Reply: `{}`\n", call.reply);
            }
        }
        page
    }
}

#[test]
fn committed_bindings_are_up_to_date() {
    let api = Api::collect();
    for (name, rendered) in [
        (
            "ui/src/api/generated/index.ts",
            api.typescript() + &super::binding_tables::typescript(),
        ),
        ("docs/reference/calls.md", api.reference()),
    ] {
        let path = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("../..").join(name);
        if std::env::var_os("SEALROAD_WRITE_BINDINGS").is_some() {
            std::fs::write(&path, &rendered).unwrap();
        }
        let is_current = std::fs::read_to_string(&path).unwrap() == rendered;
        assert!(
            is_current,
            "{name}: run SEALROAD_WRITE_BINDINGS=1 cargo xtask test app bindings"
        );
    }
}

#[test]
fn every_call_is_declared_once() {
    let mut names = BTreeSet::new();
    for call in Api::collect().calls {
        assert!(names.insert(call.name.clone()), "{} is declared twice", call.name);
    }
}

#[test]
fn every_name_is_declared_once() {
    let rendered = Api::collect().typescript();
    let names: Vec<&str> = rendered
        .lines()
        .filter_map(|line| line.strip_prefix("export type ")?.split([' ', '<']).next())
        .collect();
    let unique: BTreeSet<&str> = names.iter().copied().collect();
    assert_eq!(
        unique.len(),
        names.len(),
        "two Rust types have one name: give one of them #[ts(rename = …)]"
    );
}
