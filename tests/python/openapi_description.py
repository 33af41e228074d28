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
CALLS_PAGE = ROOT / "docs/reference/calls.md"
GENERATOR = ROOT / "ui/node_modules/ts-json-schema-generator/bin/ts-json-schema-generator.js"
EXAMPLE_PARTY = "did:key:z6MkhaXgBZDvotDkL5257faiztiGiC2QtKLGpbnnEGta2doK"
PREFIX = "#/components/schemas/"

Schema = dict[str, Any]


def ref(name: str) -> Schema:
    return {"$ref": PREFIX + name}


def type_name(words: str) -> str:
    return re.sub(r"[\W_]", "", words.title())


def parts(schema: Schema) -> Iterator[Schema]:
    """A schema and those within it, without following references."""
    yield schema
    inner = [schema.get("items"), schema.get("additionalProperties")]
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
        members[f"{type_name(call)}Request"] = f'Extract<Call, {{ call: "{call}" }}>'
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


def variant_name(variant: Schema) -> str:
    """What tells one of a choice of objects from the others: its tag, or its only required member."""
    tags = [member["const"] for member in variant["properties"].values() if "const" in member]
    [name] = tags or variant["required"]
    return type_name(name)


def name_objects(schemas: dict[str, Schema], name: str, schema: Schema) -> None:
    """Makes each object within a schema a component. Generators invent names for inline objects, or drop them."""
    inner = [(name + type_name(key), member) for key, member in schema.get("properties", {}).items()]
    inner += [(f"{name}Item", schema.get("items")), (f"{name}Value", schema.get("additionalProperties"))]
    options = [*schema.get("anyOf", []), *schema.get("oneOf", [])]
    is_choice = sum("properties" in option for option in options) > 1
    inner += [(name + (variant_name(one) if is_choice and "properties" in one else ""), one) for one in options]
    for part_name, part in inner:
        if not isinstance(part, dict):
            continue
        name_objects(schemas, part_name, part)
        if part.get("type") == "object":
            assert part_name not in schemas, f"two schemas are named {part_name}"
            schemas[part_name] = {key: part.pop(key) for key in list(part) if key != "description"}
            part |= ref(part_name)


def operation(call: str, description: str, schemas: dict[str, Schema], source: dict[str, Any]) -> dict[str, Any]:
    examples = {
        title.replace(" ", "-"): {"value": {key: value for key, value in example.items() if key != "call"}}
        for title, example in source["examples"].items()
        if example["call"] == call
    }
    request = {"schema": ref(f"{type_name(call)}Request"), "examples": examples}
    # A reply that has a name of its own, such as `Review`, goes by that.
    reply = f"{type_name(call)}Reply"
    content = {"application/json": {"schema": schemas[reply] if "$ref" in schemas[reply] else ref(reply)}}
    general = source["document"]["paths"]["/call"]["post"]
    return {
        "operationId": call.replace("-", "_"),
        "description": description,
        "parameters": general["parameters"],
        "requestBody": {"required": True, "content": {"application/json": request}},
        "responses": general["responses"] | {"200": {"description": "The reply.", "content": content}},
    }


def generate() -> str:
    text = Path(__file__).with_name("openapi_source.yaml").read_text("utf-8")
    source = yaml.safe_load(re.sub(r"\bUS\b", EXAMPLE_PARTY, text))
    requests = {example["call"]: f"{type_name(example['call'])}Request" for example in source["examples"].values()}
    schemas = from_bindings(list(requests))
    payloads = [one for one in schemas["Payload"]["anyOf"] if one["properties"]["kind"]["const"] in source["kinds"]]
    schemas["Payload"] = {"oneOf": payloads}
    for name in requests.values():
        del schemas[name]["properties"]["call"]
        schemas[name]["required"].remove("call")
    for name in reachable(schemas, list(requests.values())):
        refine_request_type(name, schemas[name], source)
    for name, schema in source["schemas"].items():
        schemas[name] = schemas.get(name, {}) | schema
    payloads.append(ref("OtherPayload"))
    schemas["OtherPayload"]["properties"]["kind"]["not"] = {"enum": source["kinds"]}
    schemas["UserError"]["properties"] |= source["error_members"]
    schemas["UserError"]["required"].append("message")
    schemas["Call"]["properties"]["call"]["enum"] = sorted(requests)

    document = source["document"]
    descriptions = dict(re.findall(r"^### `(.+)`\n\n(.+)", CALLS_PAGE.read_text("utf-8"), re.MULTILINE))
    paths = {}
    for call, name in requests.items():
        schemas[name]["properties"] |= {flag: ref(target) for flag, target in source["flags"].items()}
        paths[f"/call/{call}"] = {"post": operation(call, descriptions[call], schemas, source)}
    document["paths"] = paths | document["paths"]
    document["x-example-order"] = [title.replace(" ", "-") for title in source["examples"]]

    roots = sorted(set(re.findall(rf"{PREFIX}(\w+)", json.dumps(document))))
    for name in reachable(schemas, roots):
        name_objects(schemas, name, schemas[name])
    document["components"]["schemas"] = {name: schemas[name] for name in reachable(schemas, roots)}
    return json.dumps(document, ensure_ascii=False, indent=2) + "\n"


if __name__ == "__main__":
    DESCRIPTION.write_text(generate(), "utf-8", newline="\n")
