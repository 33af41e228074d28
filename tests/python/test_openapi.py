"""Holds docs/reference/openapi.json against its sources, the OpenAPI specification and a real server."""

import io
import re
import time
import unittest
from collections.abc import Iterator
from contextlib import redirect_stdout
from typing import Any
from unittest.mock import patch

from openapi_description import CALLS_PAGE, DESCRIPTION, PREFIX, Schema, generate, is_nullable, parts, ref
from openapi_server import CALLS, DOCUMENT, PROGRAM, SCHEMAS, pause, post, schema_of, serve, three_users, validator
from openapi_spec_validator import OpenAPIV31SpecValidator

POST = three_users.Sealroad.post


def validated_post(server: three_users.Sealroad, request: dict[str, Any]) -> tuple[int, Any]:
    validator(ref("Call")).validate(request)
    members = dict(request)
    operation = CALLS[members.pop("call")]
    validator(schema_of(operation["requestBody"])).validate(members)
    status, reply = POST(server, request)
    validator(schema_of(operation["responses"][str(status)])).validate(reply)
    return status, reply


def probes(schema: Schema, seen: set[str]) -> Iterator[tuple[list[str], Any]]:
    """The least valid value, and then valid and invalid ones that differ from it in one place, with that path."""
    if "$ref" in schema:
        name = schema["$ref"].removeprefix(PREFIX)
        for probe in probes(SCHEMAS[name], seen):
            yield probe
            if name in seen and "properties" in SCHEMAS[name]:
                return
        seen.add(name)
    elif options := schema.get("anyOf", schema.get("oneOf")):
        for option in options:
            if option != ref("OtherPayload"):
                yield from probes(option, seen)
    elif "properties" in schema:
        members = schema["properties"]
        least = {key: next(probes(members[key], seen))[1] for key in schema.get("required", [])}
        yield [], least
        yield ["surplus"], {**least, "surplus": 1}
        for key in members:
            yield [key], {other: value for other, value in least.items() if other != key}
            yield from (([key, *path], {**least, key: value}) for path, value in probes(members[key], seen))
    elif "items" in schema:
        yield from ((["0", *path], [value]) for path, value in probes(schema["items"], seen))
    elif "prefixItems" in schema:
        yield [], [next(probes(item, seen))[1] for item in schema["prefixItems"]]
    elif schema.get("type") == "object":
        yield [], {}
        if values := schema.get("additionalProperties"):
            key = next(probes(schema.get("propertyNames", {"type": "string"}), seen))[1]
            yield from (([key, *path], {key: value}) for path, value in probes(values, seen))
    else:
        yield from (([], value) for value in scalars(schema))


def scalars(schema: Schema) -> list[Any]:
    if "const" in schema:
        return [schema["const"]]
    values: list[Any]
    if "integer" in schema["type"]:
        values = [schema.get("minimum", -1), schema.get("maximum", 2**53 - 1)]
    elif "string" in schema["type"]:
        values = schema.get("enum") or schema.get("examples") or ["text"]
    else:
        values = [False] if "boolean" in schema["type"] else []
    return [*values, *([None] if is_nullable(schema) else []), 1.5]


class Description(unittest.TestCase):
    def test_openapi_description_is_current(self) -> None:
        is_current = DESCRIPTION.read_text("utf-8") == generate()
        self.assertTrue(is_current, "run target/python/bin/python3 tests/python/openapi_description.py")

    def test_openapi_description_is_valid(self) -> None:
        OpenAPIV31SpecValidator(DOCUMENT).validate()

    def test_openapi_objects_have_names(self) -> None:
        for call, operation in CALLS.items():
            for body in [operation["requestBody"], operation["responses"]["200"]]:
                self.assertEqual(list(schema_of(body)), ["$ref"], call)
        for name, schema in SCHEMAS.items():
            inline = [part for part in parts(schema) if part is not schema and "object" in part.get("type", [])]
            self.assertEqual(inline, [], name)

    def test_openapi_describes_exactly_the_calls_with_a_path(self) -> None:
        every_call = re.findall(r"^### `(.+)`", CALLS_PAGE.read_text("utf-8"), re.MULTILINE)
        with serve() as server:
            with_path = {call for call in every_call if post(server, f"/call/{call}", {"surplus": 1})[0] != 404}
        self.assertEqual(with_path, set(CALLS))

    def test_openapi_schemas_accept_what_the_server_reads(self) -> None:
        seen: set[str] = set()
        with serve() as server:
            # Otherwise a probe of `set-up` would use the system's keychain.
            server.set_up("Ningbo Lamps", "CN", "exporter")
            for call, operation in CALLS.items():
                schema = schema_of(operation["requestBody"])
                is_valid = validator(schema).is_valid
                for path, request in probes(schema, seen):
                    status, reply = post(server, f"/call/{call}", request)
                    is_malformed = status != 200 and reply["code"] == "bad-call"
                    with self.subTest(call=call, request=request, reply=reply):
                        self.assertIn(status, [200, 422])
                        self.assertEqual(is_valid(request), not is_malformed)
                        if is_malformed:
                            # Within a map or a choice of objects, the server may name the whole.
                            field = reply["field"].split(".")
                            self.assertEqual(field, path[: len(field)])
        self.assertLessEqual({"LotMade", "Point", "ShipmentPlanned", "Instalment", "IssueLine"}, seen)

    @patch.object(time, "sleep", pause)
    @patch.object(three_users.Sealroad, "post", validated_post)
    def test_openapi_describes_the_three_users_example(self) -> None:
        with redirect_stdout(io.StringIO()) as output:
            three_users.main(PROGRAM)
        expected = ["S-1: arrived, Hamburg", "Desk lamp: made by Ningbo Lamps in Ningbo from AL-77"]
        self.assertEqual(output.getvalue().splitlines(), expected)
