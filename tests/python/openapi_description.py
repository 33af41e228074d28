"""Writes docs/reference/openapi.json from the TypeScript bindings, the reference of calls and openapi_source.yaml."""

import json
import re
import subprocess
import tempfile
from collections.abc import Iterator
from fnmatch import fnmatchcase
from pathlib import Path
from typing import Any
from urllib.parse import unquote

import yaml

ROOT = Path(__file__).resolve().parents[2]
DESCRIPTION = ROOT / "docs/reference/openapi.json"
GENERATOR = ROOT / "ui/node_modules/ts-json-schema-generator/bin/ts-json-schema-generator.js"
EXAMPLE_PARTY = "did:key:z6MkhaXgBZDvotDkL5257faiztiGiC2QtKLGpbnnEGta2doK"
PREFIX = "#/components/schemas/"

Schema = dict[str, Any]


def ref(name: str) -> Schema:
    return {"$ref": PREFIX + name}


def type_name(call: str) -> str:
    return call.title().replace("-", "")


def parts(schema: Schema) -> Iterator[Schema]:
    """A schema and those within it, without following references."""
    yield schema
    inner = [schema.get("items"), schema.get("additionalProperties"), schema.get("x-reply")]
    inner += [*schema.get("properties", {}).values(), *schema.get("prefixItems", [])]
    for part in [*inner, *schema.get("anyOf", []), *schema.get("oneOf", [])]:
        if isinstance(part, dict):
            yield from parts(part)


def reachable(schemas: dict[str, Schema], roots: list[str]) -> list[str]:
    names = list(roots)
    for name in names:
        used = {part["$ref"].removeprefix(PREFIX) for part in parts(schemas[name]) if "$ref" in part}
        names += used.difference(names)
    return sorted(names)


def from_bindings(calls: list[str]) -> dict[str, Schema]:
    """The schemas of these calls, their replies, errors and the types in them, as JSON Schema 2020-12."""
    members = {"UserError": "UserError"}
    for call in calls:
        members[f"{type_name(call)}Call"] = f'Extract<Call, {{ call: "{call}" }}>'
        members[f"{type_name(call)}Reply"] = f'Replies["{call}"]'
    root = "export type Root = {" + "".join(f"{name}: {type_}," for name, type_ in members.items()) + "};"
    with tempfile.TemporaryDirectory() as folder:
        bindings = (ROOT / "ui/src/api/generated/index.ts").read_text("utf-8")
        Path(folder, "api.ts").write_text(bindings + root, "utf-8")
        flags = "--path api.ts --type Root --no-type-check --additional-properties --unstable --out api.json"
        subprocess.run(["node", str(GENERATOR), *flags.split()], cwd=folder, check=True)
        text = Path(folder, "api.json").read_text("utf-8")
    # The name of a component cannot have the brackets of `Amendment<ProductDefined>`.
    text = re.sub(r'"#/definitions/([^"]+)"', lambda found: f'"{PREFIX}{re.sub("[<>]", "", unquote(found[1]))}"', text)
    schemas = {re.sub("[<>]", "", name): schema for name, schema in json.loads(text)["definitions"].items()}
    roots = {name: root for name, root in schemas.pop("Root")["properties"].items() if root != ref(name)}
    assert not roots.keys() & schemas.keys(), "a type has the name of a call's schema"
    schemas |= roots
    for part in (part for schema in schemas.values() for part in parts(schema)):
        if isinstance(part.get("items"), list):
            part["prefixItems"] = part.pop("items")
        # No described type has a float.
        if part.get("type") == "number":
            part["type"] = "integer"
        elif isinstance(part.get("type"), list):
            part["type"] = [name.replace("number", "integer") for name in part["type"]]
    return schemas


def is_nullable(schema: Schema) -> bool:
    return any("null" in option.get("type", []) for option in schema.get("anyOf", [schema]))


def set_format(member: Schema, name: str | None) -> None:
    """Makes the strings or numbers of a member refer to a format."""
    for part in list(parts(member)):
        types = part.get("type", [])
        if "integer" in types or (name and "string" in types):
            del part["type"]
            target = ref(name or "Count")
            part |= {"anyOf": [target, {"type": "null"}]} if "null" in types else target


def refine_request_type(name: str, schema: Schema, source: dict[str, Any]) -> None:
    """Adds what TypeScript does not say of how the server reads a type."""
    for part in [part for part in parts(schema) if "properties" in part]:
        if name not in source["ignore_unknown_members"]:
            part.setdefault("additionalProperties", False)
        for key, member in part["properties"].items():
            path = f"{name}.{key}"
            if key in part.get("required", []) and (is_nullable(member) or path in source["defaulted"]):
                part["required"].remove(key)
            if path in source["keyed_by_subject"]:
                member["propertyNames"] = ref("Subject")
            if path in source["ignore_unknown_members"]:
                member["additionalProperties"] = True
            formats = source["formats"].items()
            set_format(member, next((f for f, globs in formats if any(fnmatchcase(path, g) for g in globs)), None))


def generate() -> str:
    text = Path(__file__).with_name("openapi_source.yaml").read_text("utf-8")
    source = yaml.safe_load(re.sub(r"\bUS\b", EXAMPLE_PARTY, text))
    calls = {example["call"]: type_name(example["call"]) for example in source["examples"].values()}
    schemas = from_bindings(list(calls))
    payloads = [one for one in schemas["Payload"]["anyOf"] if one["properties"]["kind"]["const"] in source["kinds"]]
    schemas["Payload"] = {"oneOf": payloads}
    for name in reachable(schemas, [f"{name}Call" for name in calls.values()]):
        refine_request_type(name, schemas[name], source)
    for name, schema in source["schemas"].items():
        schemas[name] = schemas.get(name, {}) | schema
    payloads.append(ref("OtherPayload"))
    schemas["OtherPayload"]["properties"]["kind"]["not"] = {"enum": source["kinds"]}

    reference = (ROOT / "docs/reference/calls.md").read_text("utf-8")
    summaries = dict(re.findall(r"^### `(.+)`\n\n(.+)", reference, re.MULTILINE))
    for call, name in calls.items():
        schemas[f"{name}Call"] |= {"description": summaries[call], "x-reply": ref(f"{name}Reply")}
        schemas[f"{name}Call"]["properties"] |= {flag: ref(target) for flag, target in source["flags"].items()}
    mapping = {call: f"{PREFIX}{name}Call" for call, name in calls.items()}
    schemas["Call"] = {
        "oneOf": [{"$ref": target} for target in mapping.values()],
        "discriminator": {"propertyName": "call", "mapping": mapping},
    }
    schemas["Reply"] = {"anyOf": [ref(f"{name}Reply") for name in calls.values()]}

    document = source["document"]
    document["paths"]["/call"]["post"]["requestBody"]["content"]["application/json"]["examples"] = {
        title.replace(" ", "-"): {"value": example} for title, example in source["examples"].items()
    }
    used = reachable(schemas, ["Call", "Reply", "UserError", "Event"])
    document["components"]["schemas"] = {name: schemas[name] for name in used}
    return json.dumps(document, ensure_ascii=False, indent=2) + "\n"


if __name__ == "__main__":
    DESCRIPTION.write_text(generate(), "utf-8", newline="\n")
